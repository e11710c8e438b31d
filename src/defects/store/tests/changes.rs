//! Grouping by the changed functions that scripts run.

use super::*;
use crate::defects::explain::Change;

/// A store of these atoms. Each runs the functions with these names and hashes.
fn running(atoms: &[(&str, &[(&str, u64)])]) -> Store {
    let mut store = empty(Path::new(""));
    for (atom, changes) in atoms {
        add_with_signature(&mut store, atom, |it| {
            let changes =
                changes.iter().map(|&(name, hash)| Change { function: name.into(), hash });
            it.changes = changes.collect();
        });
    }
    store
}

fn grouped(atoms: &[(&str, &[(&str, u64)])]) -> Vec<Vec<usize>> {
    groups(&running(atoms))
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

#[test]
fn a_report_names_a_changed_function_only_if_its_own_script_runs_no_other() {
    let mut store = running(&[(AT, &[("f", 1)]), (BOTH, &[("f", 1), ("g", 2)])]);
    let named = |store: &Store| List::of(store, None).defects[0].cause.changed_function.clone();

    confirm(&mut store, 1);
    assert_eq!(groups(&store), [[0, 1]]);
    assert_eq!(named(&store), None);

    confirm(&mut store, 0);
    assert_eq!(named(&store).as_deref(), Some("f"));
}
