//! Where scripts come from: the seeds themselves, STORM's scripts from them, or (`chains.rs`)
//! mutants.

use std::fmt::Debug;

use super::seeds::{Prepared, Seeds, Unusable};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::correctness::Truth;
use crate::defects::oracle::model::as_judged;
use crate::defects::oracle::queries::NO_QUERY;
use crate::defects::oracle::suspicion::Grown;
use crate::defects::oracle::worth::{ModelVerdict, worth};
use msf_smt::operator::declarations::is_status;
use msf_smt::operator::storm::assignment::Assignments;
use msf_smt::operator::storm::{Bounds, Pools, has_fragments, prepared, scripts_for};
use msf_smt::semantics::evaluate::Limits;
use msf_smt::semantics::interpretation::Interpretation;
use msf_smt::semantics::model;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::script::{Command, Script};
use msf_support::random::{FuzzRng, chance, rng_for};

/// Seeds that have their turns at once; not the number of threads, so that nothing depends on that.
pub(super) const SEEDS_AT_ONCE: usize = 8;
/// A script to ask about.
#[derive(Clone, Debug)]
pub(crate) struct Case {
    pub seed: String,
    /// Which script of the seed it is, from 1.
    pub number: u32,
    pub script: Script,
    /// An assignment that satisfies it by construction, if there is one.
    pub assignment: Option<Interpretation>,
    /// What `(set-info :status …)` of the seed says of its only question: `sat` or `unsat`. Whoever
    /// wrote it may be wrong.
    pub status: Option<String>,
    /// CPU seconds of solvers that making it took.
    pub seconds: f64,
    /// Whether its assignment satisfies it, by our evaluator.
    satisfied: bool,
    /// Whether the script's own options and tactics are part of the test.
    pub(super) tests_options: bool,
    /// Whether the kinds with a finder of their own count, such as an error during solving.
    /// Generated scripts often use what a solver does not support, and it may say so only then.
    pub(crate) seeks_all_kinds: bool,
    /// The template that the script is one size of, if that is known.
    pub(crate) grown: Option<Grown>,
}

impl Case {
    /// A script of which nothing is known.
    pub(crate) fn open(seed: String, number: u32, script: Script) -> Case {
        Case {
            seed,
            number,
            script,
            assignment: None,
            status: None,
            seconds: 0.0,
            satisfied: true,
            tests_options: false,
            seeks_all_kinds: false,
            grown: None,
        }
    }

    /// A script as somebody has written it; `None` if it has no query.
    pub(crate) fn unchanged(name: String, script: &Script) -> Option<Case> {
        let open = Case::open(name, 1, as_judged(script)?);
        Some(Case { status: status_of(script), tests_options: true, ..open })
    }

    /// The same case with another script. A printed assignment counts only if it satisfies that.
    pub(super) fn move_to(&self, script: &Script, assignment: Option<&str>) -> Case {
        let values = assignment.and_then(|it| model::read(it, "", script, Dialect::SmtLib26).ok());
        let holds =
            |it: &Interpretation| worth(script, it, Limits::SMALL) == ModelVerdict::Satisfies;

        let case = self.with_script(script.clone());
        Case { assignment: values.filter(holds), status: None, grown: None, ..case }
    }

    /// A script that an assignment satisfies; that is made sure of.
    pub(crate) fn satisfied(
        seed: String,
        number: u32,
        script: Script,
        assignment: Interpretation,
    ) -> Case {
        let satisfied = worth(&script, &assignment, Limits::SMALL) == ModelVerdict::Satisfies;
        Case { assignment: Some(assignment), satisfied, ..Case::open(seed, number, script) }
    }

    /// The same case with a script of the same assertions.
    pub(super) fn with_script(&self, script: Script) -> Case {
        Case { script, ..self.clone() }
    }

    pub(super) fn truth(&self) -> Truth {
        if self.assignment.is_some() { Truth::Satisfied } else { Truth::Unknown }
    }

    /// Whether its assignment satisfies it; `true` if it has none.
    pub(crate) fn is_satisfied(&self) -> bool {
        self.satisfied
    }
}

/// What makes scripts.
pub(crate) trait Source: Sync {
    fn seeds(&self) -> usize;

    fn name(&self, seed: usize) -> String;

    /// The scripts of a seed in a round; `None` if it gives none. Equal arguments give equal
    /// scripts.
    ///
    /// # Errors
    /// Why the seed gives none in any round.
    fn cases(&self, seed: usize, round: u32) -> Result<Option<Vec<Case>>, Unusable>;

    /// How many of its scripts are so small that they may be asked about in one process.
    fn together(&self) -> usize {
        1
    }
}

/// The seeds themselves, once each.
#[derive(Debug)]
pub(crate) struct Themselves<'a>(pub(crate) &'a dyn Seeds);

/// What a script that asks once says of the answer.
fn status_of(script: &Script) -> Option<String> {
    let mut said = script.commands.iter().filter_map(|command| match command {
        Command::Other(text) if is_status(*text) => Some(text.as_str()),
        _ => None,
    });
    let (only, None) = (said.next()?, said.next()) else { return None };
    let asks_once = script.queries().count() == 1;
    let word = only
        .split(|c: char| c.is_whitespace() || "()".contains(c))
        .rfind(|word| !word.is_empty())?;
    (asks_once && ["sat", "unsat"].contains(&word)).then(|| word.to_owned())
}

impl Source for Themselves<'_> {
    fn seeds(&self) -> usize {
        self.0.count()
    }

    fn name(&self, seed: usize) -> String {
        self.0.name(seed)
    }

    fn cases(&self, seed: usize, round: u32) -> Result<Option<Vec<Case>>, Unusable> {
        if round > 0 {
            return Ok(None);
        }
        let script = self.0.read(seed)?;
        let name = self.0.name(seed);
        let unfit = Unusable::Unfit(format!("{name} {NO_QUERY}"));
        Ok(Some(vec![Case::unchanged(name, &script).ok_or(unfit)?]))
    }
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct StormSettings {
    pub bounds: Bounds,
    /// The part of the scripts that ask several times.
    pub incremental: f64,
    /// NM, the scripts of each seed; by the size of its pool if `None`.
    pub scripts: Option<u32>,
    /// Decides all that is random.
    pub seed: u64,
}

/// Scripts of one assignment, before the next seed's turn comes: a round.
pub(crate) const SCRIPTS_A_ROUND: u32 = 10;

/// Further assignments that are tried in a round if no fragment's truth is known under its own.
/// Whether the evaluator can decide a quantified formula depends on the assignment, and a round
/// without scripts is a seed's last.
const FURTHER_ASSIGNMENTS: usize = 30;

/// The largest NM, whatever a seed's pool is.
const MOST_SCRIPTS: u32 = 1000;

/// Who gives the first assignment of a seed, as a solver does in STORM's paper. It need not be a
/// model: what holds under it is computed.
pub(crate) trait FirstAssignment: Debug + Sync {
    /// An assignment for a script, if there is one, and how many CPU seconds of solvers it took.
    fn of(&self, script: &Script) -> Result<(Option<Interpretation>, f64), OracleError>;
}

/// STORM's scripts: each round has an assignment of its own, of which the first is inclined to
/// satisfy the seed, the second is any, the third is inclined to refute it, and so on.
#[derive(Debug)]
pub(crate) struct Storm<'a> {
    seeds: &'a dyn Seeds,
    settings: StormSettings,
    pub(crate) first: Option<&'a dyn FirstAssignment>,
    /// The seeds as they are used: without `let`s and questions.
    prepared: Prepared<Script>,
}

impl<'a> Storm<'a> {
    /// STORM on these seeds; those that [`prepared`] does not take give nothing.
    pub(crate) fn new(seeds: &'a dyn Seeds, settings: StormSettings) -> Self {
        Storm { seeds, settings, first: None, prepared: Prepared::new() }
    }

    /// The assignment of a round, and how many CPU seconds of solvers it took.
    fn assignment(
        &self,
        script: &Script,
        round: u32,
        rng: &mut FuzzRng,
    ) -> Result<(Interpretation, f64), OracleError> {
        let assignments = Assignments::of(script);
        let mut seconds = 0.0;
        if let Some(first) = self.first.filter(|_| round == 0) {
            let (given, took) = first.of(script)?;
            seconds = took;
            if let Some(mut given) = given {
                given.complete(script);
                return Ok((given, seconds));
            }
        }
        let own = match round % 3 {
            0 => assignments.inclined(true, rng),
            1 => assignments.draw(rng),
            _ => assignments.inclined(false, rng),
        };
        Ok((own, seconds))
    }
}

/// The pools of a seed under this assignment, or else under the first further one that gives any.
fn pools_under(
    script: &Script,
    assignment: Interpretation,
    bounds: Bounds,
    rng: &mut FuzzRng,
) -> Option<(Interpretation, Pools)> {
    let under = |assignment: Interpretation, rng: &mut FuzzRng| {
        Pools::under(script.clone(), &assignment, bounds, rng).map(|pools| (assignment, pools))
    };
    under(assignment, rng).or_else(|| {
        let assignments = Assignments::of(script);
        (0..FURTHER_ASSIGNMENTS).find_map(|_| under(assignments.draw(rng), rng))
    })
}

impl Source for Storm<'_> {
    fn seeds(&self) -> usize {
        self.seeds.count()
    }

    fn name(&self, seed: usize) -> String {
        self.seeds.name(seed)
    }

    fn cases(&self, seed: usize, round: u32) -> Result<Option<Vec<Case>>, Unusable> {
        let StormSettings { bounds, incremental, scripts, seed: master } = self.settings;
        let first = round.saturating_mul(SCRIPTS_A_ROUND);
        if first >= scripts.unwrap_or(MOST_SCRIPTS) {
            return Ok(None);
        }
        let name = self.seeds.name(seed);
        let script = self.prepared.of(self.seeds, seed, |script| {
            let unfit = "its let bindings are too large to expand, or a name changes its meaning";
            prepared(&script).ok_or_else(|| Unusable::Unfit(format!("{name}: {unfit}")))
        })?;
        if !has_fragments(&script, bounds) {
            return Ok(None);
        }
        let mut rng = rng_for(master, seed as u32, round);
        let (assignment, seconds) = self.assignment(&script, round, &mut rng)?;
        let Some((assignment, pools)) = pools_under(&script, assignment, bounds, &mut rng) else {
            return Ok(None);
        };
        // NM scripts of a seed in all, over its rounds.
        let most = scripts.unwrap_or_else(|| scripts_for(pools.initial().len()) as u32);
        let case_of = |number: u32| {
            let asks_often = chance(&mut rng, incremental);
            let made = pools.script(bounds, asks_often, &mut rng).compacted();
            let case = Case::satisfied(name.clone(), number + 1, made, assignment.clone());
            Case { seconds: if number == first { seconds } else { 0.0 }, ..case }
        };
        let numbers = first..first.saturating_add(SCRIPTS_A_ROUND).min(most.max(first));
        Ok((!numbers.is_empty()).then(|| numbers.map(case_of).collect()))
    }
}
