//! Stories of several nights on scripted solvers: faults come, widen, get marked, get fixed and
//! return, and nights are cut short, killed or deleted. Only the search is left out.
//!
//! `PROPTEST_CASES=10000` plays more stories.

mod nights;
mod solvers;

use std::collections::BTreeSet;

use proptest::prelude::*;

use self::nights::{Ending, Nights, Verdict};
use self::solvers::{Build, Fault, Harm, OPERATORS, make_seed};

#[derive(Clone, Debug)]
enum Event {
    /// A fault comes or widens, unless its operator has another one.
    Break(Fault),
    Fix(usize),
    /// The seeds, as an operator and whether only a wide fault shows on it.
    Night(Vec<(usize, bool)>, Ending),
    /// All that the last night with a summary has found gets a decision.
    Mark,
    /// Only the last night with a summary, and those after it, are kept.
    Prune,
    /// All nights are lost, but neither the decisions nor the builds.
    Forget,
    /// From now on no earlier build can be asked.
    Evict,
}

fn draw_event() -> impl Strategy<Value = Event> {
    let operator = || 0..OPERATORS.len();
    let harm = prop_oneof![Just(Harm::Crash), Just(Harm::Unsat), Just(Harm::Loop)];
    let fault = (operator(), harm, any::<bool>());
    let seeds = prop::collection::vec((operator(), any::<bool>()), 0..4);
    let ending = prop_oneof![
        6 => Just(Ending::Whole),
        1 => (0..4usize).prop_map(Ending::OutOfTime),
        1 => (0..8usize).prop_map(Ending::Killed),
    ];

    prop_oneof![
        4 => fault.prop_map(|(operator, harm, is_wide)| Event::Break(Fault { operator, harm, is_wide })),
        2 => operator().prop_map(Event::Fix),
        6 => (seeds, ending).prop_map(|(seeds, ending)| Event::Night(seeds, ending)),
        2 => Just(Event::Mark),
        1 => Just(Event::Prune),
        1 => Just(Event::Forget),
        1 => Just(Event::Evict),
    ]
}

/// What the user knows, without any of the product's logic. A wide fault counts as two: that of
/// the narrow scripts, and that of the others.
#[derive(Default)]
struct Reader {
    /// The faults that a failed night has shown, and that no build has lacked since.
    told: BTreeSet<Fault>,
    /// All faults of the builds of failed nights that do a harm which was reported. An earlier build
    /// excuses those, even if no night ran their scripts.
    old: BTreeSet<Fault>,
    /// The same at the time of a decision.
    marked: BTreeSet<Fault>,
    /// The faults that any night has run a script of.
    met: BTreeSet<Fault>,
}

impl Reader {
    fn check(&mut self, build: &Build, ending: Ending, verdict: &Verdict) -> Result<(), String> {
        let faults = build.list_parts();
        let failed: BTreeSet<Fault> =
            verdict.ran.iter().filter_map(|it| build.find_part(it)).collect();
        self.met.extend(&failed);

        // Only a run can tell the parts of one fault apart.
        let is_old = |it: &Fault| {
            self.old.iter().any(|old| old == it || (build.is_alone && old.is_part_of_one_with(it)))
        };
        if verdict.code == Some(0)
            && let Some(new) = failed.iter().find(|it| !is_old(it))
        {
            return Err(format!("it passes with {new:?}"));
        }
        // A reduction may come upon the wider part of a fault.
        let is_met = |it: &&Fault| self.met.iter().any(|met| met.is_part_of_one_with(it));
        let is_all_told = faults.iter().filter(is_met).all(|it| self.told.contains(it));
        if ending == Ending::Whole && is_all_told && verdict.code != Some(0) {
            return Err(format!("it ends with {:?} without a new fault", verdict.code));
        }

        self.note(&faults, &failed, ending, verdict.code);
        Ok(())
    }

    fn note(
        &mut self,
        faults: &BTreeSet<Fault>,
        failed: &BTreeSet<Fault>,
        ending: Ending,
        code: Option<i32>,
    ) {
        // A fault that was told of by itself and is gone now will be new when it returns.
        let is_gone = |it: &Fault| !faults.contains(&Fault { is_wide: false, ..*it });
        let fixed: Vec<Fault> = self.told.iter().copied().filter(is_gone).collect();
        if code.is_some() {
            self.old.retain(|it| !fixed.iter().any(|fixed| fixed.is_part_of_one_with(it)));
        }

        let has_shrunk: Vec<Fault> = self.told.difference(faults).copied().collect();
        self.told.retain(|it| !has_shrunk.iter().any(|gone| gone.is_part_of_one_with(it)));
        if code == Some(1) {
            let is_reported = |it: &&Fault| self.met.iter().any(|met| met.harm == it.harm);
            self.old.extend(faults.iter().filter(is_reported));
            self.told.extend(failed.iter().filter(|_| ending == Ending::Whole));
        }
    }

    fn forget(&mut self) {
        self.told.clear();
        self.old.clone_from(&self.marked);
    }
}

fn play(story: &[Event]) -> Result<(), String> {
    let mut nights = Nights::begin();
    let mut build = Build::default();
    let mut reader = Reader::default();

    for (place, event) in story.iter().enumerate() {
        match event {
            Event::Break(fault) => build.add(*fault),
            Event::Fix(operator) => build.fix(*operator),
            Event::Night(seeds, ending) => {
                let seeds = seeds.iter().map(|&(operator, is_wide)| make_seed(operator, is_wide));
                let verdict = nights.run(&build, seeds.collect(), *ending);
                let checked = reader.check(&build, *ending, &verdict);
                checked.map_err(|why| format!("event {place}: {why}\n{}", verdict.summary))?;
            }
            Event::Mark => {
                nights.mark_last();
                reader.marked.extend(&reader.old);
            }
            Event::Evict => build.is_alone = true,
            Event::Prune => nights.prune(),
            Event::Forget => {
                nights.forget();
                reader.forget();
            }
        }
    }
    Ok(())
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: std::env::var("PROPTEST_CASES").map_or(64, |it| it.parse().expect("a number")),
        rng_seed: proptest::test_runner::RngSeed::Fixed(131),
        ..ProptestConfig::default()
    })]

    #[test]
    fn a_night_passes_unless_it_has_run_a_new_fault_or_is_cut_short(
        story in prop::collection::vec(draw_event(), 4..14),
    ) {
        play(&story).map_err(TestCaseError::fail)?;
    }
}

#[test]
fn a_decision_excuses_no_wider_fault_of_a_build_that_it_has_let_pass() {
    for harm in [Harm::Crash, Harm::Unsat, Harm::Loop] {
        let fault = |is_wide| Event::Break(Fault { operator: 0, harm, is_wide });
        let night = |is_wide| Event::Night(vec![(0, is_wide)], Ending::Whole);
        let first = [fault(false), night(false), Event::Mark, Event::Forget];
        let later = [fault(true), night(false), night(true), night(true)];

        assert_eq!(play(&[first, later].concat()), Ok(()), "{harm:?}");
    }
}

#[test]
fn a_decision_on_a_known_crash_excuses_no_further_crash_of_a_later_build() {
    let fault = |operator| Event::Break(Fault { operator, harm: Harm::Crash, is_wide: false });
    let night = |operator| Event::Night(vec![(operator, false)], Ending::Whole);

    assert_eq!(play(&[fault(0), night(0), fault(1), night(0), Event::Mark, night(1)]), Ok(()));
}

#[test]
fn crashes_with_one_message_are_listed_once() {
    let mut build = Build::default();
    (0..2).for_each(|operator| build.add(Fault { operator, harm: Harm::Crash, is_wide: true }));

    let seeds = vec![make_seed(0, false), make_seed(1, false)];
    let summary = Nights::begin().run(&build, seeds, Ending::Whole).summary;
    assert!(summary.starts_with("# 0 new defects, 1 new finding, 1 regression"), "{summary}");
}
