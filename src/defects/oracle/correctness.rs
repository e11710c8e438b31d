//! Who is wrong: from what is known of a script, and what several solvers say about it.
//!
//! Nobody is accused by a vote alone: an `unsat` is wrong if some assignment satisfies the script
//! by our evaluator, and a `sat` if its model does not hold. Where neither is there, solvers that
//! contradict each other are reported as that.

use std::collections::BTreeSet;
use std::fmt;

use serde::{Deserialize, Serialize};

use super::queries::{query_in, to_query};
use super::testimony::{CrashOn, Testimony};
use super::worth::ModelVerdict;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::likeness;
use msf_solvers::solver::profile::SolverSpec;

/// The kinds of defect.
#[derive(
    Clone,
    Copy,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Debug,
    Serialize,
    Deserialize,
    clap::ValueEnum,
)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum FindingKind {
    /// `unsat`, although an assignment satisfies the script.
    RefutationUnsoundness,
    /// `sat` with an invalid model, where another solver says `unsat`.
    SolutionUnsoundness,
    /// An invalid model, for a script that may still be satisfiable.
    InvalidModel,
    /// A crash, a failed internal check, a signal.
    Crash,
    /// Solvers contradict each other, and no model shows which is wrong.
    Disagreement,
    /// `unknown` in a logic that is decidable.
    Incompleteness,
    /// An error during solving, on a user's script that another solver answers.
    Error,
    /// An optimum that a model beats, or that no model reaches.
    WrongOptimum,
}

impl FindingKind {
    /// The name in tables and folders: `refutation-unsoundness` and so on.
    pub(crate) fn name(self) -> &'static str {
        match self {
            FindingKind::RefutationUnsoundness => "refutation-unsoundness",
            FindingKind::SolutionUnsoundness => "solution-unsoundness",
            FindingKind::InvalidModel => "invalid-model",
            FindingKind::Crash => "crash",
            FindingKind::Disagreement => "disagreement",
            FindingKind::Incompleteness => "incompleteness",
            FindingKind::Error => "error",
            FindingKind::WrongOptimum => "wrong-optimum",
        }
    }

    /// The kind without what may change as a script shrinks: whether another solver says `unsat`
    /// where a model is wrong.
    pub(crate) fn family(self) -> Self {
        if self == FindingKind::SolutionUnsoundness { FindingKind::InvalidModel } else { self }
    }

    /// Whether a solver is wrong for certain: not where nothing tells which of two it is, nor where
    /// one gives up.
    pub(crate) fn is_wrong(self) -> bool {
        !matches!(
            self,
            FindingKind::Disagreement | FindingKind::Incompleteness | FindingKind::Error
        )
    }

    pub(crate) fn is_about_model(self) -> bool {
        self.family() == FindingKind::InvalidModel
    }

    /// Whether the solver's message tells its defects apart, and not the script's operators.
    pub(crate) fn is_told_by_message(self) -> bool {
        matches!(self, FindingKind::Crash | FindingKind::Error)
    }

    /// The answers of which another solver must give one against the guilty solver's `own`. The
    /// first is preferred. Empty if the kind needs no other solver.
    pub(crate) fn list_opposing_answers(self, own: &Answer) -> &'static [&'static str] {
        match self {
            FindingKind::Disagreement if *own != Answer::Sat => &["sat"],
            FindingKind::Disagreement | FindingKind::SolutionUnsoundness => &["unsat"],
            FindingKind::Error => &["sat", "unsat"],
            _ => &[],
        }
    }
}

impl fmt::Display for FindingKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// One defect of one solver on one script.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct Finding {
    /// Its kind.
    pub kind: FindingKind,
    /// The solver that is wrong; of a disagreement those in the minority, or all that contradict
    /// each other.
    pub solvers: Vec<String>,
    /// Why, in one sentence.
    pub because: String,
    /// The lines that prove it: an assertion that a model refutes, a crash's message, and what a
    /// crash that came once printed.
    pub evidence: Vec<String>,
}

impl Finding {
    /// A finding about one solver. `does` follows its name in the sentence.
    pub(crate) fn new(kind: FindingKind, solver: &str, does: &str, evidence: Vec<String>) -> Self {
        let because = format!("{solver} {does}");
        Finding { kind, solvers: vec![solver.to_owned()], because, evidence }
    }

    /// A wrong `unsat`. `place` names the query, if the script has several.
    pub(super) fn wrong_unsat(solver: &str, place: &str, proof: &str, model: &str) -> Self {
        let does = format!("answers unsat{place}, but {proof}");
        let evidence = model.lines().map(str::to_owned).collect();
        Finding::new(FindingKind::RefutationUnsoundness, solver, &does, evidence)
    }

    /// The solvers that it is about, without their options, each once.
    pub(crate) fn programs(&self) -> Vec<String> {
        programs(&self.solvers)
    }

    /// The query that it is about.
    pub(crate) fn query(&self) -> usize {
        query_in(&self.because)
    }

    /// The first line of the evidence: of a crash, its message.
    pub(crate) fn message(&self) -> &str {
        self.evidence.first().map_or("", String::as_str)
    }

    /// Whether another finding, on a smaller script, is the same one: the same solver is wrong in
    /// the same way. A wrong model is one whether another solver says `unsat` or nobody does; who
    /// is in the minority may change with the script.
    pub(crate) fn is_like(&self, other: &Finding) -> bool {
        let is_of_same = match self.kind {
            FindingKind::Disagreement => self.solvers.iter().any(|it| other.solvers.contains(it)),
            _ => self.solvers == other.solvers,
        };
        is_of_same && self.kind.family() == other.kind.family()
    }
}

/// The program, with its version, of which this is a configuration.
pub(crate) fn program(solver: &str) -> String {
    let without_options = |spec| SolverSpec { options: Vec::new(), ..spec }.to_string();
    SolverSpec::parse(solver).map_or_else(|_| solver.to_owned(), without_options)
}

/// The programs of these configurations, sorted, each once.
pub(crate) fn programs(solvers: &[String]) -> Vec<String> {
    let programs: BTreeSet<String> = solvers.iter().map(|solver| program(solver)).collect();
    programs.into_iter().collect()
}

/// The names of these solvers without folders, versions and options, each once. The builds and
/// releases of one solver share their mistakes.
pub(crate) fn name_solvers(solvers: &[String]) -> Vec<String> {
    let name = |solver: &String| {
        let path = SolverSpec::parse(solver).map_or_else(|_| solver.clone(), |it| it.name);
        path.rsplit('/').next().unwrap_or_default().to_owned()
    };
    solvers.iter().map(name).collect::<BTreeSet<_>>().into_iter().collect()
}

/// What is known of a script before anybody is asked.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Truth {
    /// Nothing.
    Unknown,
    /// An assignment satisfies it, at every question.
    Satisfied,
}

/// Logics in which every script is decidable. Strings with lengths and quantifiers beyond them are
/// not known to be.
const DECIDABLE: &[&str] = &[
    "QF_UF",
    "QF_BV",
    "QF_UFBV",
    "QF_ABV",
    "QF_AUFBV",
    "QF_AX",
    "QF_IDL",
    "QF_RDL",
    "QF_LIA",
    "QF_LRA",
    "QF_LIRA",
    "QF_UFLIA",
    "QF_UFLRA",
    "QF_UFIDL",
    "QF_ALIA",
    "QF_AUFLIA",
    "LIA",
    "LRA",
    "BV",
];

/// Words of the reasons for an `unknown` that came of a bound on time or work.
const LIMITS: [&str; 5] = ["limit", "resource", "cancel", "interrupt", "max-conflicts"];

/// Accuses the solvers that are wrong about a script of this logic.
pub(crate) fn judge(truth: Truth, logic: Option<&str>, testimonies: &[Testimony]) -> Vec<Finding> {
    let mut findings = Vec::new();
    let evidence = Evidence { truth, all: testimonies };
    for testimony in testimonies {
        findings.extend(crash(testimony));
        findings.extend(evidence.find_wrong_unsat(testimony));
        findings.extend(evidence.find_wrong_model(testimony));
        findings.extend(incomplete(testimony, logic));
    }
    findings.extend(disagreement(evidence));
    findings
}

/// All that is known about the queries of one script.
#[derive(Clone, Copy)]
struct Evidence<'a> {
    truth: Truth,
    all: &'a [Testimony],
}

impl Evidence<'_> {
    fn is_satisfiable(self, query: usize) -> bool {
        self.truth == Truth::Satisfied || self.all.iter().any(|it| it.holds(query))
    }

    /// A solver that has stopped early has fewer answers than the script has queries.
    fn name_query(self, query: usize) -> String {
        to_query(query, self.all.iter().map(|it| it.answers.len()).fold(query + 1, usize::max))
    }

    fn find_wrong_unsat(self, testimony: &Testimony) -> Option<Finding> {
        let is_wrong =
            |&query: &usize| testimony.says(query, "unsat") && self.is_satisfiable(query);
        let query = (0..testimony.answers.len()).find(is_wrong)?;
        let place = self.name_query(query);

        let holder =
            self.all.iter().find(|it| it.holds(query)).filter(|_| self.truth == Truth::Unknown);
        let (proof, model) = match holder {
            None => ("the assignment that comes with it satisfies every assertion".to_owned(), ""),
            // The report of a single query has the model as its assignment.
            Some(it) if place.is_empty() => {
                (format!("{}'s model satisfies every assertion", it.solver), "")
            }
            Some(it) => (
                format!("{}'s model satisfies every assertion in force", it.solver),
                it.model(query),
            ),
        };

        Some(Finding::wrong_unsat(&testimony.solver, &place, &proof, model))
    }

    /// A wrong model that another solver's `unsat` opposes comes before the others.
    fn find_wrong_model(self, testimony: &Testimony) -> Option<Finding> {
        let find_opponent = |query| {
            self.all
                .iter()
                .find(|it| it.says(query, "unsat"))
                .filter(|_| !self.is_satisfiable(query))
        };
        let wrong = testimony.list_wrong_models();
        let query = *wrong.iter().find(|&&it| find_opponent(it).is_some()).or(wrong.first())?;

        let mut evidence = match testimony.find_model(query).map(|it| &it.verdict) {
            Some(ModelVerdict::Refuted(lines)) => lines.clone(),
            _ => Vec::new(),
        };
        let own = testimony.own_refutation().filter(|_| testimony.refuted_query == query);
        evidence.extend(own.map(|it| format!("its own check: {it}")));

        let does = format!("answers sat{} with a model that does not hold", self.name_query(query));
        let Some(other) = find_opponent(query) else {
            return Some(Finding::new(
                FindingKind::InvalidModel,
                &testimony.solver,
                &does,
                evidence,
            ));
        };

        let does = format!("{does}, and {} answers unsat", other.solver);
        Some(Finding::new(FindingKind::SolutionUnsoundness, &testimony.solver, &does, evidence))
    }
}

fn crash(testimony: &Testimony) -> Option<Finding> {
    let (message, on) = testimony.crash()?;
    let when = match on {
        CrashOn::Script => "crashes",
        CrashOn::Model => "crashes, but only when it is asked for its model",
        CrashOn::OwnCheck => "crashes when it checks its own model",
        CrashOn::Once => "crashed once, and not when it was asked again",
    };
    let printed = testimony.crashed_once.iter().flat_map(|printed| printed.lines());
    let evidence = std::iter::once(message)
        .chain(printed.filter(|line| *line != message))
        .map(str::to_owned)
        .collect();
    Some(Finding::new(FindingKind::Crash, &testimony.solver, when, evidence))
}

fn incomplete(testimony: &Testimony, logic: Option<&str>) -> Option<Finding> {
    let logic = logic.filter(|logic| DECIDABLE.contains(logic))?;
    let Answer::Unknown(reason) = &testimony.timed.answer else { return None };
    // What we make of an output that is too long is no word of the solver.
    let place = to_query(
        testimony.answers.iter().position(|answer| answer == "unknown")?,
        testimony.answers.len(),
    );
    // A tactic may be a simplification that leaves most of what it is given open.
    if SolverSpec::parse(&testimony.solver).is_ok_and(|solver| solver.tactic().is_some()) {
        return None;
    }
    // A bound that somebody set says nothing about what the solver can decide.
    if LIMITS.iter().any(|limit| reason.to_lowercase().contains(limit))
        || testimony.command.split(' ').any(|word| word.contains("limit") && !word.contains('/'))
    {
        return None;
    }
    let does = format!("answers unknown{place}, and {logic} is decidable");
    Some(Finding::new(FindingKind::Incompleteness, &testimony.solver, &does, vec![reason.clone()]))
}

/// Solvers that contradict each other although nothing speaks against the models of those that say
/// `sat`.
fn disagreement(evidence: Evidence<'_>) -> Option<Finding> {
    let testimonies = evidence.all;
    let questions = testimonies.iter().map(|each| each.answers.len()).max()?;
    for question in (0..questions).filter(|&it| !evidence.is_satisfiable(it)) {
        let saying = |answer: &str| -> Vec<String> {
            let counts =
                |it: &&Testimony| it.says(question, answer) && !it.has_wrong_model(question);
            testimonies.iter().filter(counts).map(|it| it.solver.clone()).collect()
        };
        let (sat, unsat) = (saying("sat"), saying("unsat"));
        if sat.is_empty() || unsat.is_empty() {
            continue;
        }
        let solvers = match name_solvers(&sat).len().cmp(&name_solvers(&unsat).len()) {
            std::cmp::Ordering::Less => sat.clone(),
            std::cmp::Ordering::Greater => unsat.clone(),
            std::cmp::Ordering::Equal => [sat.clone(), unsat.clone()].concat(),
        };
        return Some(Finding {
            kind: FindingKind::Disagreement,
            solvers,
            because: format!(
                "sat{} by {}; unsat by {}; no model decides",
                to_query(question, questions),
                sat.join(", "),
                unsat.join(", ")
            ),
            evidence: Vec::new(),
        });
    }
    None
}

/// With how many options a configuration is run, by its name.
pub(crate) fn options(solver: &str) -> usize {
    let is_one = |option: &&String| !likeness::is_likeness(option);
    SolverSpec::parse(solver).map_or(0, |spec| spec.options.iter().filter(is_one).count())
}

#[cfg(test)]
mod tests;
