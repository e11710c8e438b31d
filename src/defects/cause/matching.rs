//! The one comparison of causes.

use std::cmp::Reverse;

use super::clues::{Agreement, Clue, Clues};

/// How sure it is that two failures have one cause. The surer is the greater.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Match {
    Different,
    /// One fix may cure both. A list shows the others first.
    Related,
    /// The failure needs all that the cause needs, and more. A store joins the two, because it can
    /// run the solvers and correct that.
    Possible,
    /// The strongest clue that both have agrees. Lists and the history join the two, and a check
    /// asks the earlier build.
    Probable,
    /// Two clues agree too, and none differs but the script. A check needs no run for it.
    Same,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Ruling {
    pub(crate) strength: Match,
    /// `None` if no clue can tell.
    pub(crate) by: Option<Clue>,
}

impl Ruling {
    const OPEN: Ruling = Ruling { strength: Match::Different, by: None };

    /// The ruling on a cause with several scripts, from those on each. The strongest clue counts.
    /// The scripts of one cause can differ in first bad release, manner or operators, so only a clue
    /// to the faulty change or code itself speaks against all of them.
    pub(crate) fn of_all(rulings: impl IntoIterator<Item = Ruling>) -> Ruling {
        use Clue::{ChangedFunction, Commit, HotFunction, Loop, Onset, Rewrite};
        let counts = |it: &Ruling| {
            it.strength >= Match::Possible
                || matches!(
                    it.by,
                    Some(Commit | ChangedFunction | Loop | HotFunction | Onset | Rewrite)
                )
        };

        let told = rulings.into_iter().filter(counts);
        told.min_by_key(|it| (it.by, Reverse(it.strength))).unwrap_or(Ruling::OPEN)
    }
}

/// Whether a failure has a cause.
pub(crate) fn compare(cause: &Clues<'_>, failure: &Clues<'_>) -> Ruling {
    let mut near = None;

    for (clue, agreement) in list_shared(cause, failure) {
        let rule = |strength| Ruling { strength, by: Some(clue) };
        if agreement == Agreement::Near {
            near.get_or_insert(rule(Match::Related));
        }

        match agreement {
            _ if !decides(clue, agreement) => {}
            Agreement::Near | Agreement::Different => {
                return near.unwrap_or(rule(Match::Different));
            }
            Agreement::More | Agreement::Empty => return rule(Match::Possible),
            _ if is_beyond_doubt(cause, failure) => return rule(Match::Same),
            _ => return rule(Match::Probable),
        }
    }
    near.unwrap_or(Ruling::OPEN)
}

fn list_shared(cause: &Clues<'_>, failure: &Clues<'_>) -> impl Iterator<Item = (Clue, Agreement)> {
    Clue::STRONGEST_FIRST.into_iter().filter_map(|it| Some((it, it.compare(cause, failure)?)))
}

/// Whether a weaker clue has nothing to add.
fn decides(clue: Clue, agreement: Agreement) -> bool {
    let differs = agreement == Agreement::Different;

    match clue {
        // One cause has many of these.
        Clue::Original | Clue::Shape | Clue::Cure | Clue::SufficientRewrite | Clue::Operators => {
            !differs
        }
        // Many causes have one of these.
        Clue::Kind | Clue::Release | Clue::Onset | Clue::Manner | Clue::Commands | Clue::Place => {
            differs
        }
        Clue::Workaround | Clue::Stacks => false,
        Clue::Commit
        | Clue::ChangedFunction
        | Clue::Message
        | Clue::Loop
        | Clue::HotFunction
        | Clue::Rewrite
        | Clue::Component
        | Clue::KnownLimit
        | Clue::Theory
        | Clue::SharedCode => true,
    }
}

fn is_beyond_doubt(cause: &Clues<'_>, failure: &Clues<'_>) -> bool {
    use Clue::{Kind, Manner, Onset, Original, Release, Shape, SufficientRewrite};
    let mut equal = 0;

    for (clue, agreement) in list_shared(cause, failure) {
        // Nearly all failures of a night share the first four, and the last is a rewrite again.
        let is_telling = !matches!(clue, Kind | Release | Onset | Manner | SufficientRewrite);

        match agreement {
            Agreement::Equal => equal += usize::from(is_telling),
            Agreement::Compatible | Agreement::Empty => {}
            _ if matches!(clue, Original | Shape) => {}
            _ => return false,
        }
    }
    equal >= 2
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_clues_are_asked_in_the_order_of_their_strength() {
        assert!(Clue::STRONGEST_FIRST.is_sorted_by(|one, next| one < next));
    }

    #[test]
    fn a_counted_loop_of_one_script_outweighs_the_samples_of_another() {
        let rule = |strength, clue| Ruling { strength, by: Some(clue) };
        let counted = rule(Match::Probable, Clue::Loop);
        let others =
            [rule(Match::Different, Clue::HotFunction), rule(Match::Different, Clue::Loop)];

        assert_eq!(Ruling::of_all([Ruling::OPEN, counted].into_iter().chain(others)), counted);
    }
}
