//! Crossover for scripts of any theory: one script takes a term, the assertions or the settings of
//! another.

use super::crossover::conjoined;
use super::declarations::{assertion_point, tidy, widen_logic};
use super::mutation::{has_own_sort, is_free_place, is_movable};
use super::position::Occurrences;
use super::round_trip::read_back;
use super::seed::remove_annotations;
use crate::smtlib::fragment::Fragment;
use crate::smtlib::script::{Command, Script};
use crate::smtlib::term::{TermId, Terms};
use msf_support::random::{FuzzRng, chance, pick};

/// How likely the guest gives its settings if it has any, and otherwise all its assertions.
const SETTINGS: f64 = 0.5;
const ASSERTIONS: f64 = 0.25;

/// `home` with something of `guest`; `None` if nothing fits, or if the child leaves `fragment`.
pub fn spliced(
    home: &Script,
    guest: &Script,
    fragment: Option<&Fragment>,
    rng: &mut FuzzRng,
) -> Option<Script> {
    let has_settings = guest.commands.iter().any(|it| is_option(it) || it.has_tactic());
    let child = if has_settings && chance(rng, SETTINGS) {
        with_settings(home, guest)
    } else {
        with_terms(home, guest, rng)?
    };
    fragment.is_none_or(|it| it.admits(&child).is_ok()).then_some(child)
}

/// `home` with the assertions of `guest`, or with one of their terms.
fn with_terms(home: &Script, guest: &Script, rng: &mut FuzzRng) -> Option<Script> {
    // Both may have given the same name to a term, and a pattern would keep the old name of a
    // renamed function.
    let mut guest = guest.clone();
    remove_annotations(&mut guest);
    let mut child = conjoined(home, &guest);
    let received = child
        .assertions()
        .count()
        .checked_sub(home.assertions().count())
        .filter(|count| *count > 0)?;
    if !chance(rng, ASSERTIONS) {
        graft(&mut child, received, rng)?;
    }
    if home.logic() != guest.logic() {
        widen_logic(&mut child.commands);
    }

    // A grafted term may come before the declaration of its variable, and a received definition may
    // need a sort that only the guest declares.
    read_back(&child).map(|_| child)
}

fn is_option(command: &Command) -> bool {
    command.is_other("set-option")
}

/// `home` with the options and the tactic of `guest`.
fn with_settings(home: &Script, guest: &Script) -> Script {
    let options = guest.commands.iter().filter(|it| is_option(it));
    let mut commands: Vec<Command> =
        options.chain(home.commands.iter().filter(|it| !is_option(it))).cloned().collect();
    // A tactic ignores objectives.
    let tactic = guest
        .commands
        .iter()
        .find(|it| it.has_tactic())
        .filter(|_| !commands.iter().any(Command::is_optimised));
    if let (Some(tactic), Some(last)) = (tactic, commands.last_mut())
        && (*last == Command::CheckSat || last.has_tactic())
    {
        last.clone_from(tactic);
    }
    Script { commands, terms: home.terms.clone() }
}

/// Removes the assertions that were received last, and puts one of their terms in the place of a
/// term of its sort.
fn graft(script: &mut Script, received: usize, rng: &mut FuzzRng) -> Option<()> {
    let end = assertion_point(script);
    let roots: Vec<TermId> =
        script.commands.drain(end.checked_sub(received)?..end).flat_map(|it| it.terms()).collect();
    let terms = &script.terms;
    let mut given: Vec<TermId> =
        terms.subterms(roots.into_iter()).filter(|&it| is_movable(terms, it)).collect();
    let fits = |terms: &Terms, place| {
        has_own_sort(terms, place) && given.iter().any(|&it| terms.sort(it) == terms.sort(place))
    };
    let (position, old) = Occurrences::new(script, fits, is_free_place).draw(script, rng)?;
    given.retain(|&it| terms.sort(it) == terms.sort(old));
    position.replace(script, *pick(rng, &given)?);
    tidy(script);
    Some(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use msf_support::random::rng_for;

    #[test]
    fn no_child_has_a_name_twice() {
        let home = Script::read(
            "(declare-datatypes ((E 0)) (((a) (b))))(declare-const e E)\
             (assert (! (= e b) :named n))",
        );
        let guest = Script::read("(declare-const a Int)(assert (> a 0))");
        let children = |guest: &Script| -> Vec<_> {
            (0..40).filter_map(|it| spliced(&home, guest, None, &mut rng_for(0, 0, it))).collect()
        };
        let children = [
            children(&guest),
            children(&Script::read("(declare-const p Bool)(assert (! p :named n))")),
        ]
        .concat();
        assert!(children.len() >= 40);
        for child in &children {
            let text = child.print();
            assert!(text.matches(":named").count() <= 1 && !text.contains(" a ()"), "{text}");
        }
    }

    #[test]
    fn children_are_well_sorted_and_take_each_kind_of_part() {
        let home = Script::read(
            "(set-logic QF_LIA)(declare-const x Int)(push 1)(assert (> x 1))(check-sat)",
        );
        let guest = Script::read(
            "(set-option :smt.mbqi false)(declare-const x String)(assert (= (str.len x) 7))\
             (check-sat-using smt)",
        );
        let child = |slot| {
            spliced(&home, &guest, None, &mut rng_for(0, 0, slot)).expect("both have an integer")
        };
        let texts: Vec<String> = (0..300).map(|slot| child(slot).print()).collect();
        for text in &texts {
            assert_eq!(Script::read(text).queries().count(), 1, "{text}");
            assert!(!(text.contains("str.len") && text.contains("QF_LIA")), "{text}");
        }
        for parts in [
            &["smt.mbqi", "(> x 1)", "check-sat-using"][..],
            &["(> x 1)", "(= (str.len"],
            &["(> x (str.len"],
        ] {
            assert!(texts.iter().any(|text| parts.iter().all(|it| text.contains(it))), "{parts:?}");
        }
    }
}
