//! Grouping by the changed functions that scripts run.

use super::*;
use crate::defects::explain::Change;

/// The groups of these atoms. Each runs the functions with these names and hashes.
fn grouped(atoms: &[(&str, &[(&str, u64)])]) -> Vec<Vec<usize>> {
    let mut store = empty(Path::new(""));
    for (atom, changes) in atoms {
        witness(&mut store, atom, |it| {
            let changes =
                changes.iter().map(|&(name, hash)| Change { function: name.into(), hash });
            it.form.signature.as_mut().expect("one").changes = changes.collect();
        });
    }
    groups(&store)
}

#[test]
fn one_changed_function_is_one_cause_whatever_the_operators_until_it_changes_again() {
    assert_eq!(grouped(&[(AT, &[("f", 1)]), (NUMBER, &[("f", 1)])]), [[0, 1]]);
    assert_eq!(grouped(&[(AT, &[("f", 1)]), (NUMBER, &[("f", 2)])]), [[0], [1]]);
}

#[test]
fn scripts_that_share_no_changed_function_have_different_causes() {
    assert_eq!(grouped(&[(AT, &[("f", 1)]), (BOTH, &[("g", 2)])]), [[0], [1]]);
    assert_eq!(grouped(&[(AT, &[("f", 1)]), (BOTH, &[("f", 2)])]), [[0, 1]]);
    assert_eq!(grouped(&[(AT, &[("f", 1)]), (BOTH, &[])]), [[0, 1]]);
    assert_eq!(grouped(&[(AT, &[]), (BOTH, &[("f", 1)])]), [[0, 1]]);
}

#[test]
fn a_script_that_runs_several_changes_is_new_only_if_one_of_them_is_no_cause_yet() {
    let both = ("(str.< a a)", &[("f", 1), ("g", 2)][..]);
    assert_eq!(grouped(&[both, (AT, &[("f", 1)])]).len(), 2);
    assert_eq!(grouped(&[both, (AT, &[("f", 1)]), (NUMBER, &[("g", 2)])]).len(), 2);
}
