//! Hunts with solvers made up of rules.

use std::sync::LazyLock;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Instant;

use super::found::Found;
use super::lists::Lists;
use super::minimise::{by_bounds, shrunk};
use super::source::{Storm, StormSettings, Themselves};
use super::*;
use crate::defects::hunt::kept::KeptFinding;
use crate::defects::oracle::correctness::FindingKind;
use crate::defects::oracle::scripted::Scripted;
use crate::defects::oracle::testimony::Testimony;
use msf_smt::operator::storm::{Bounds, depth};
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::script::{Command, Script};
use msf_solvers::solver::answer::Answer;

/// Says `unsat` to every script with this word, and nothing of all others.
fn refuted(text: &str, word: &str) -> Answer {
    if text.contains(word) { Answer::Unsat } else { Answer::Unknown(String::new()) }
}

const ALLERGIC: Scripted = Scripted::new("allergic", |it| refuted(it, "str.contains")).taking(0.5);
const QUIET: Scripted = Scripted::new("quiet", |_| Answer::Unknown(String::new())).taking(0.5);

fn parsed(text: &str) -> Vec<(String, Script)> {
    vec![("seed".to_owned(), Script::read(text))]
}

fn seeds() -> Vec<(String, Script)> {
    let text = "(declare-fun a () String)\n(declare-fun x () Int)\n\
                (assert (or (= x 4) (str.contains a \"needle\")))\n\
                (assert (not (= (str.len a) (+ x 1))))\n\
                (assert (= (str.replace a \"b\" \"c\") a))\n(check-sat)\n";
    parsed(text)
}

fn run(
    source: &dyn Source,
    provers: &[&dyn Prover],
    scripts: u64,
    jobs: usize,
) -> (Tally, Vec<Found>) {
    run_by(&plan(scripts, &threads(jobs)), source, provers)
}

fn threads(jobs: usize) -> rayon::ThreadPool {
    rayon::ThreadPoolBuilder::new().num_threads(jobs).build().expect("threads")
}

/// A hunt that only the number of its scripts bounds.
fn plan(scripts: u64, pool: &rayon::ThreadPool) -> Plan<'_> {
    static LISTS: LazyLock<Lists> = LazyLock::new(Lists::default);
    Plan {
        scripts,
        budget: None,
        until: None,
        limit: Duration::from_secs(1),
        pool,
        order: None,
        configurations: None,
        lists: &LISTS,
        heard: &|_: &[Testimony]| {},
    }
}

fn run_by(plan: &Plan<'_>, source: &dyn Source, provers: &[&dyn Prover]) -> (Tally, Vec<Found>) {
    let (mut list, mut state) = (List::default(), State::default());
    hunt(source, provers, plan, &Screening::Off, &mut list, &mut state, &Interrupt::new())
        .expect("no solver runs");
    (state.tally, list.kept)
}

/// Keeps findings as they are, each for a second, and knows which are counted.
#[derive(Default)]
struct List {
    kept: Vec<Found>,
    counted: usize,
    /// After so many findings somebody interrupts.
    stop: Option<(usize, Interrupt)>,
}

impl Keeper for List {
    fn keep(
        &mut self,
        found: Found,
        _: bool,
        tally: &mut Tally,
        _: Option<Duration>,
    ) -> anyhow::Result<()> {
        self.kept.push(found);
        if let Some((after, interrupt)) = &self.stop
            && self.kept.len() >= *after
        {
            interrupt.set();
        }
        tally.minimising_seconds += 1.0;
        Ok(())
    }

    fn settle(&mut self, _: &State) -> anyhow::Result<()> {
        self.counted = self.kept.len();
        Ok(())
    }
}

fn settings(incremental: f64, seed: u64) -> StormSettings {
    StormSettings { bounds: Bounds::default(), incremental, scripts: None, seed }
}

fn storm(seed: u64) -> Storm<'static> {
    static SEEDS: LazyLock<Vec<(String, Script)>> = LazyLock::new(seeds);
    Storm::new(&*SEEDS, settings(0.5, seed))
}

#[test]
fn an_assignment_that_decides_no_fragment_does_not_end_a_seed() {
    let seeds = parsed(include_str!("../../../experiments/typefuzz/quantifiers-alternate.smt2"));
    let storm = Storm::new(&seeds, settings(0.0, 1));
    for round in 0..10 {
        assert!(storm.cases(0, round).expect("a usable seed").is_some(), "round {round}");
    }
}

#[test]
fn every_script_of_storm_is_satisfied_and_a_wrong_unsat_is_found() {
    let allergic = Scripted::new("allergic", |text| refuted(text, "str.replace")).taking(0.5);
    let (tally, found) = run(&storm(1), &[&allergic], 100, 2);
    assert_eq!((tally.scripts, tally.unsatisfied, tally.barren_seeds), (100, 0, 0));
    assert!(!found.is_empty());
    assert!(found.iter().all(|each| each.finding.kind == FindingKind::RefutationUnsoundness));
    assert_eq!(tally.findings[&FindingKind::RefutationUnsoundness], found.len() as u64);
    assert_eq!(tally.answers["allergic"]["unsat"], found.len() as u64);
}

#[test]
fn a_budget_binds_asking_and_minimising() {
    let pool = threads(1);
    let plan = Plan { budget: Some(Duration::from_secs(4)), ..plan(100, &pool) };

    // Half a second an answer: eight answers are four seconds, and no group of scripts is asked
    // about beyond them.
    let (tally, _) = run_by(&plan, &storm(1), &[&QUIET]);
    assert_eq!((tally.scripts, tally.solver_seconds), (8, 4.0));
    // Each finding takes a second more.
    let allergic = Scripted::new("allergic", |text| refuted(text, "(")).taking(0.5);
    let (tally, found) = run_by(&plan, &storm(1), &[&allergic]);
    assert_eq!((tally.minimising_seconds, found.len()), (8.0, 8), "what was asked about is kept");
    assert_eq!(tally.scripts, 8);
}

#[test]
fn minimising_gets_what_is_left_and_waits_little_longer_than_for_the_finding() {
    let first = &first_found(&ALLERGIC, 0.5, |_| true);
    let kept =
        |limit, left| KeptFinding::of(first, &[&ALLERGIC], limit, left).expect("it can be kept");
    let nothing = kept(Duration::from_secs(1), Some(Duration::ZERO));
    assert!(nothing.is_spent());
    let small = shrunk(&first.case.script, &nothing, Dialect::SmtLib26, &Interrupt::new())
        .expect("no solver runs");
    assert!(nothing.spent() <= 1.0, "hardly anybody is asked");
    assert!(small.is_none_or(|small| small.script.tokens() > 5));
    // It was answered in half a second.
    assert_eq!(kept(Duration::from_secs(10), None).limit, Duration::from_secs(2));
    assert_eq!(kept(Duration::from_secs(1), None).limit, Duration::from_secs(1));
}

#[test]
fn a_hunt_does_not_depend_on_the_number_of_threads() {
    let texts = |jobs| {
        let (_, found) = run(&storm(3), &[&ALLERGIC], 60, jobs);
        found.iter().map(|each| each.case.script.to_text(Dialect::SmtLib26)).collect::<Vec<_>>()
    };
    assert_eq!(texts(1), texts(4));
}

#[test]
fn later_steps_are_asked_about_while_one_script_waits() {
    static ASKED: AtomicUsize = AtomicUsize::new(0);
    let waits_for_the_others = |text: &str| {
        ASKED.fetch_add(1, Ordering::Relaxed);
        let patience = Instant::now() + Duration::from_mins(1);
        while text.contains("slow") && ASKED.load(Ordering::Relaxed) < 100 {
            assert!(Instant::now() < patience, "the other job has waited too");
            std::thread::sleep(Duration::from_millis(1));
        }
        Answer::Unknown(String::new())
    };

    let script = |name| parsed(&format!("(declare-const {name} Bool)(assert {name})(check-sat)"));
    let names = std::iter::once("slow").chain(["quick"; 99]);
    let seeds: Vec<_> = names.flat_map(script).collect();

    let prover = Scripted::new("waiting", waits_for_the_others);
    let (tally, _) = run(&Themselves(&seeds), &[&prover], u64::MAX, 2);
    assert_eq!((tally.scripts, tally.internal_errors.len()), (100, 0));
}

#[test]
fn a_finding_shrinks_under_its_truth() {
    let first = &first_found(&ALLERGIC, 0.5, |_| true);
    let kept =
        KeptFinding::of(first, &[&ALLERGIC], Duration::from_secs(1), None).expect("it can be kept");
    let reduction = shrunk(&first.case.script, &kept, Dialect::SmtLib26, &Interrupt::new())
        .expect("no solver runs");
    let script = reduction.expect("the instance shows it").script;
    assert_eq!(script.assertions().count(), 1);
    assert!(script.commands.contains(&Command::CheckSat), "the instance asks by itself");
    assert!(script.tokens() <= 5, "str.contains of two leaves, negated perhaps");
    let witness = kept.witness.as_ref().and_then(|it| it.carried_to(&script));
    assert!(witness.expect("it is satisfied still").model().starts_with("(\n"));
}

#[test]
fn a_storm_ends_when_its_seeds_have_had_their_scripts() {
    let (tally, _) = run(&storm(7), &[&QUIET], 100_000, 2);
    assert_eq!(tally.scripts, 300, "NM of a small pool");
}

#[test]
fn seeds_themselves_are_asked_about_once() {
    let (tally, found) = run(&Themselves(&seeds()), &[&ALLERGIC, &QUIET], 100, 1);
    assert_eq!((tally.scripts, found.len()), (1, 0), "unsat against unknown is no contradiction");
}

/// A bit-vector script with these own words before the question.
fn bit_vectors(option: &str, question: &str) -> Vec<(String, Script)> {
    let script = "(set-logic QF_BV)\n(declare-fun x () (_ BitVec 8))\n(assert (bvult x #x07))\n";
    parsed(&format!("{option}{script}{question}\n"))
}

#[test]
fn nobody_is_accused_of_giving_up_as_the_script_itself_told_it_to() {
    let gives_up = |text: &str| {
        let is_told =
            ["(set-option :smt.relevancy", "check-sat-using"].iter().any(|own| text.contains(own));
        if is_told { Answer::Unknown(String::new()) } else { Answer::Sat }
    };
    let solver = Scripted::new("obedient", gives_up);
    for (option, question) in
        [("(set-option :smt.relevancy 0)\n", "(check-sat)"), ("", "(check-sat-using skip)")]
    {
        let (tally, found) = run(&Themselves(&bit_vectors(option, question)), &[&solver], 10, 1);
        assert!(found.is_empty(), "{question}: {:?}", found[0].finding);
        assert_eq!((tally.scripts, tally.excused), (1, 1));
        assert_eq!(tally.answers["obedient"]["unknown"], 1, "it was asked as the script is");
    }
    // Limits are part of the test, and excused. A theory that is switched off is switched on.
    for option in [
        ":rlimit 10",
        ":smt.max_conflicts 1",
        ":tlimit 5",
        ":smt.string_solver none",
        ":smt.arith.solver 0",
    ] {
        let seeds = bit_vectors(&format!("(set-option {option})\n"), "(check-sat)");
        let never = Scripted::new("never", |text| {
            let is_told =
                ["set-option :r", "set-option :smt", ":tlimit"].iter().any(|it| text.contains(it));
            if is_told { Answer::Unknown(String::new()) } else { Answer::Sat }
        });
        let (tally, found) = run(&Themselves(&seeds), &[&never], 10, 1);
        let excused = u64::from(!option.contains("solver"));
        assert_eq!((found.len(), tally.excused), (0, excused), "{option}");
    }
}

#[test]
fn a_defect_that_persists_without_own_options_is_reported_without_them() {
    let stubborn = Scripted::new("stubborn", |_| Answer::Unknown(String::new()));
    let seeds = bit_vectors("(set-option :smt.relevancy 0)\n", "(check-sat-using smt)");
    let (tally, found) = run(&Themselves(&seeds), &[&stubborn], 10, 1);
    assert_eq!((found.len(), tally.excused), (1, 0));
    assert_eq!(found[0].finding.kind, FindingKind::Incompleteness);
    let text = found[0].case.script.print();
    assert!(
        text.contains("(check-sat)") && !text.contains("using") && !text.contains("relevancy"),
        "{text}"
    );
}

#[test]
fn a_crash_keeps_the_options_under_which_it_was_seen() {
    let fragile = Scripted::new("fragile", |text| {
        if text.contains("relevancy") { Answer::Crash("signal 11".to_owned()) } else { Answer::Sat }
    });
    let seeds = bit_vectors("(set-option :smt.relevancy 0)\n", "(check-sat)");
    let (_, found) = run(&Themselves(&seeds), &[&fragile], 10, 1);
    assert_eq!(found.len(), 1);
    let text = found[0].case.script.print();
    assert!(text.contains("relevancy"), "{text}");
}

#[test]
fn an_answer_against_the_status_of_a_seed_is_mentioned_and_accuses_nobody() {
    let seeds = bit_vectors("(set-info :status sat)\n", "(check-sat)");
    let (agrees, differs) =
        (Scripted::new("agrees", |_| Answer::Unsat), Scripted::new("differs", |_| Answer::Unsat));
    let (tally, found) = run(&Themselves(&seeds), &[&agrees, &differs], 10, 1);
    assert!(found.is_empty());
    let line = |solver: &str| format!("{solver} answers unsat to seed, which says :status sat");
    assert_eq!(tally.against_status, [line("agrees"), line("differs")]);
    let outcome = outcome::Outcome { complete: true, tally, ..Default::default() };
    assert!(outcome.text().contains(&format!("note: {}\n", line("agrees"))), "{}", outcome.text());
    let (yes, no) = (Scripted::new("yes", |_| Answer::Sat), Scripted::new("no", |_| Answer::Unsat));
    let (_, found) = run(&Themselves(&seeds), &[&yes, &no], 10, 1);
    assert_eq!(found[0].finding.kind, FindingKind::Disagreement);
    let shown = shown::Shown::as_found(&found[0], &[]);
    let page = shown::report::markdown(
        &found[0],
        &shown,
        "",
        Dialect::SmtLib26,
        shown::report::Remarks::default(),
    );
    assert!(page.contains("no answers unsat to a seed, which says :status sat.\n"), "{page}");
}

#[test]
fn a_hunt_that_is_stopped_at_any_finding_goes_on_as_if_it_had_not_been() {
    let (whole, found) = run(&storm(3), &[&ALLERGIC], 60, 3);
    let text = |found: &Found| found.case.script.print();
    let texts = |found: &[Found]| found.iter().map(text).collect::<Vec<_>>();
    let pool = threads(3);
    let plan = plan(60, &pool);
    let (mut state, mut counted, mut stops) = (State::default(), Vec::new(), 0);
    loop {
        let interrupt = Interrupt::new();
        // Once at each finding, then after two, so that it gets on.
        let stop = Some((1 + stops % 2, interrupt.clone()));
        let mut list = List { stop, ..List::default() };
        let source = storm(3);
        let ended =
            hunt(&source, &[&ALLERGIC], &plan, &Screening::Off, &mut list, &mut state, &interrupt)
                .expect("no solver runs");
        list.kept.truncate(list.counted);
        counted.append(&mut list.kept);
        if ended != Ended::Interrupted {
            break;
        }
        stops += 1;
    }
    assert!(stops > found.len(), "{stops} stops");
    assert_eq!((state.tally, texts(&counted)), (whole, texts(&found)));
}

#[test]
fn a_seed_that_cannot_be_read_is_counted_and_the_others_have_their_turns() {
    #[derive(Debug)]
    struct OneInTwo(Vec<(String, Script)>);
    impl seeds::Seeds for OneInTwo {
        fn count(&self) -> usize {
            24
        }

        fn name(&self, seed: usize) -> String {
            format!("{seed}.smt2")
        }

        fn read(&self, seed: usize) -> Result<Script, seeds::Unusable> {
            let broken = || seeds::Unusable::Unreadable(format!("{seed}.smt2: the file is empty"));
            (seed % 2 == 1).then(|| self.0[0].1.clone()).ok_or_else(broken)
        }
    }
    let seeds = OneInTwo(bit_vectors("", "(check-sat)"));
    let says_sat = Scripted::new("says sat", |_| Answer::Sat);
    let (tally, _) = run(&Themselves(&seeds), &[&says_sat], 100, 2);
    assert_eq!((tally.scripts, tally.unreadable_seeds, tally.barren_seeds), (12, 12, 0));
    assert_eq!(tally.left_out.len(), 10);
    assert_eq!(tally.left_out[1], "2.smt2: the file is empty");
    assert!(tally.reasons().ends_with("  and 2 more\n"), "{}", tally.reasons());
    let pool = threads(1);
    let order: Vec<usize> = (0..20).rev().collect();
    let plan = Plan { order: Some(&order), ..plan(1, &pool) };
    let (tally, _) = run_by(&plan, &Themselves(&seeds), &[&says_sat]);
    assert_eq!((tally.scripts, tally.left_out.len()), (1, 0), "seed 19 comes first");
}

/// A finding of STORM's, of which this part of the scripts asks several times.
fn first_found(solver: &dyn Prover, incremental: f64, shows: impl Fn(&Script) -> bool) -> Found {
    let (_, found) = run(&Storm::new(&seeds(), settings(incremental, 5)), &[solver], 60, 1);
    found.into_iter().find(|found| shows(&found.case.script)).expect("a finding")
}

fn least_by_bounds(found: &Found, solver: &dyn Prover) -> Script {
    let kept =
        KeptFinding::of(found, &[solver], Duration::from_secs(1), None).expect("it can be kept");
    by_bounds(&found.case, Bounds::default(), &kept, 3, &Interrupt::new()).expect("no solver runs")
}

#[test]
fn the_least_bounds_that_show_a_defect_are_those_of_what_shows_it() {
    let found = first_found(&ALLERGIC, 0.0, |script| script.assertions().count() > 5);
    let least = least_by_bounds(&found, &ALLERGIC);
    assert_eq!(least.assertions().count(), 1);
    assert!(depth(&least) <= 1, "an atom, or its negation");
    assert!(least.print().contains("str.contains"));
}

#[test]
fn a_defect_of_incremental_mode_stays_one_within_its_bounds() {
    let allergic = Scripted::new("allergic", |text| refuted(text, "(push")).taking(0.5);
    let found = first_found(&allergic, 1.0, |script| {
        script.is_incremental() && script.assertions().count() > 5
    });
    let least = least_by_bounds(&found, &allergic);
    assert!(least.is_incremental());
    assert_eq!(least.assertions().count(), 2, "one before the first question, and one after it");
    // The assignment satisfies one assertion as it is, or its negation.
    assert!(depth(&least) <= 1);
}
