//! On how many fresh formulas each solver crashes or is wrong (`FuzzSMT`'s Tables 1 and 2), and
//! each finding.

use super::layout::{Table, grouped, or_none};
use crate::defects::hunt::outcome::Outcome;
use crate::defects::oracle::correctness::FindingKind;
use crate::experiments::{
    Arm, ExperimentError, ExperimentFolder, HuntRun, Hunts, Plan, Published, PublishedSolver, Task,
};
use msf_solvers::solver::profile::SolverSpec;
use msf_support::order::Order;

/// The finished hunts of an experiment that compares solvers.
#[derive(Clone, Debug)]
pub(super) struct Answered<'a> {
    plan: &'a Plan,
    /// The solvers, in the order of the plan.
    solvers: Vec<SolverSpec>,
    runs: Vec<(Task<'a>, Outcome)>,
}

/// What a solver came to in an arm, over all repeats.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
struct Counts {
    /// Formulas that it was asked about.
    formulas: u64,
    /// Of these, those to which it said `sat` or `unsat`.
    answered: u64,
    timeouts: u64,
    crashes: u64,
    /// `unsat` to what is satisfiable, or `sat` to what is not.
    wrong: u64,
    /// A wrong model of what may be satisfiable.
    invalid_models: u64,
    /// It contradicts others, and nothing tells who is wrong.
    undecided: u64,
}

impl<'a> Answered<'a> {
    pub(super) fn read(
        folder: &'a ExperimentFolder,
        hunts: &Hunts,
    ) -> Result<Self, ExperimentError> {
        let plan = &folder.plan;
        let mut solvers: Vec<SolverSpec> = Vec::new();
        for arm in &plan.arms {
            let further = hunts
                .config_of(arm)?
                .solvers
                .into_iter()
                .filter(|solver| !solvers.contains(solver));
            solvers.extend(further.collect::<Vec<_>>());
        }

        let mut runs = Vec::new();
        for task in folder.finished_tasks()? {
            // A finished hunt has an outcome.
            runs.extend(HuntRun::new(&folder.run_of(&task)).outcome()?.map(|it| (task, it)));
        }
        Ok(Answered { plan, solvers, runs })
    }

    fn of_arm(&self, arm: &Arm) -> impl Iterator<Item = &Outcome> {
        self.runs.iter().filter(|(task, _)| task.arm.name == arm.name).map(|(_, outcome)| outcome)
    }

    /// The names that the solvers have in the records, with the versions that they printed, in the
    /// order of the plan.
    fn names(&self) -> Vec<String> {
        let mut names: Vec<String> = self
            .runs
            .iter()
            .flat_map(|(_, outcome)| outcome.tally.answers.keys().cloned())
            .collect();
        names.sort_unstable();
        names.dedup();
        names.order_by_key(|name| self.solvers.iter().position(|spec| is_of(spec, name)));
        names
    }

    /// What a solver came to in an arm; none if it was not asked.
    fn counts(&self, arm: &Arm, solver: &str) -> Option<Counts> {
        let mut counts = Counts::default();
        for outcome in self.of_arm(arm) {
            let Some(answers) = outcome.tally.answers.get(solver) else { continue };
            let answer = |name: &str| answers.get(name).copied().unwrap_or_default();
            let accused = outcome.tally.accused.get(solver);
            let of = |kind: FindingKind| {
                accused.and_then(|accused| accused.get(&kind)).copied().unwrap_or_default()
            };
            counts.formulas += answers.values().sum::<u64>();
            counts.answered += answer("sat") + answer("unsat");
            counts.timeouts += answer("timeout");
            counts.crashes += of(FindingKind::Crash);
            counts.wrong +=
                of(FindingKind::RefutationUnsoundness) + of(FindingKind::SolutionUnsoundness);
            counts.invalid_models += of(FindingKind::InvalidModel);
            counts.undecided += of(FindingKind::Disagreement);
        }
        (counts.formulas > 0).then_some(counts)
    }

    /// A table of all runs, one row each, for those who compute on.
    pub(super) fn runs_table(&self) -> Table {
        Table::of_runs()
            .fill(&self.runs)
            .store("arm", |(task, _)| &task.arm.name)
            .store("repeat", |(task, _)| task.repeat)
            .store("seed", |(task, _)| self.plan.seed_of(task.repeat))
            .store("formulas", |(_, it)| it.tally.scripts)
            .store("judged", |(_, it)| it.tally.judged)
            .store("findings", |(_, it)| it.defects.len())
            .store("solver_seconds", |(_, it)| it.tally.solver_seconds)
            .store("minimising_seconds", |(_, it)| it.tally.minimising_seconds)
            .store("wall_seconds", |(_, it)| it.wall_seconds)
            .finish()
    }
}

/// Whether a record's name is this solver's, whose version it may say more or less of.
fn is_of(spec: &SolverSpec, name: &str) -> bool {
    name.parse::<SolverSpec>().is_ok_and(|named| {
        let versions = spec.version.as_ref().zip(named.version.as_ref());
        named.name == spec.name
            && named.options == spec.options
            && versions.is_none_or(|(wanted, own)| wanted.agrees_with(own))
    })
}

pub(super) fn tables(answered: &Answered<'_>) -> [Table; 2] {
    [answers(answered), findings(answered)]
}

/// What a solver came to in each arm, here or in the paper.
struct Row {
    solver: String,
    is_ours: bool,
    by_arm: Vec<Option<Counts>>,
}

fn answers(answered: &Answered<'_>) -> Table {
    let arms = &answered.plan.arms;
    let mut rows = Vec::new();
    for solver in answered.names() {
        let by_arm = arms.iter().map(|arm| answered.counts(arm, &solver)).collect();
        rows.push(Row { solver, is_ours: true, by_arm });
    }
    // The papers' solvers stand in the order in which the arms name them first.
    for PublishedSolver { name, .. } in
        arms.iter().flat_map(|arm| &arm.published).flat_map(|it| &it.solvers)
    {
        if rows.iter().all(|row| row.is_ours || row.solver != *name) {
            let by_arm = arms.iter().map(|arm| published(arm, name)).collect();
            rows.push(Row { solver: name.clone(), is_ours: false, by_arm });
        }
    }

    let title = "Formulas on which each solver crashes, or is wrong";
    let mut table = Table::new("answers", title, &note(answered));
    let mut columns = table.fill(&rows);
    columns.show("Solver", |it| it.solver.clone() + if it.is_ours { "" } else { " (paper)" });
    for (index, arm) in arms.iter().enumerate() {
        // Nothing is said of a solver that answered no formula.
        let said =
            |row: &Row| row.by_arm[index].filter(|it| !row.is_ours || it.answered + it.crashes > 0);
        columns.show(&format!("{}: crash", arm.label()), |row| {
            or_none(said(row), |it| count(it.crashes))
        });
        columns.show(&format!("{}: wrong", arm.label()), |row| or_none(said(row), describe_wrong));
    }

    let asked = rows.iter().flat_map(|row| {
        arms.iter().zip(&row.by_arm).filter_map(move |(arm, counts)| Some((row, arm, (*counts)?)))
    });
    table
        .fill(asked)
        .store("solver", |(row, ..)| &row.solver)
        .store("arm", |(_, arm, _)| &arm.name)
        .store("source", |(row, ..)| if row.is_ours { "ours" } else { "paper" })
        .store("formulas", |(.., it)| it.formulas)
        .store_some("answered", |(row, _, it)| row.is_ours.then_some(it.answered))
        .store_some("timeouts", |(row, _, it)| row.is_ours.then_some(it.timeouts))
        .store("crash", |(.., it)| it.crashes)
        .store("wrong", |(.., it)| it.wrong)
        .store_some("invalid_model", |(row, _, it)| row.is_ours.then_some(it.invalid_models))
        .store_some("undecided", |(row, _, it)| row.is_ours.then_some(it.undecided))
        .finish()
}

fn count(number: u64) -> String {
    grouped(number as f64, 0)
}

fn describe_wrong(Counts { wrong, invalid_models, undecided, .. }: Counts) -> String {
    let besides = [(invalid_models, "models"), (undecided, "undecided")];
    let besides = besides.iter().filter(|(number, _)| *number > 0);
    besides.fold(count(wrong), |text, (number, what)| format!("{text} + {} {what}", count(*number)))
}

/// What the paper says of a solver in an arm.
fn published(arm: &Arm, name: &str) -> Option<Counts> {
    let Published { formulas, solvers } = arm.published.as_ref()?;
    let solver = solvers.iter().rfind(|it| it.name == name)?;
    Some(Counts {
        formulas: *formulas,
        crashes: solver.crash,
        wrong: solver.wrong,
        ..Counts::default()
    })
}

fn note(answered: &Answered<'_>) -> String {
    let of_arm = |arm: &Arm| {
        let sum = |of: fn(&Outcome) -> u64| answered.of_arm(arm).map(of).sum::<u64>();
        let (formulas, judged) =
            (sum(|outcome| outcome.tally.scripts), sum(|outcome| outcome.tally.judged));
        let paper = arm.published.as_ref().map_or_else(String::new, |published| {
            format!(", {} in the paper", count(published.formulas))
        });
        format!("{}: {} ({} judged{paper})", arm.label(), count(formulas), count(judged))
    };
    let arms: Vec<String> = answered.plan.arms.iter().map(of_arm).collect();
    format!(
        "Formulas: {}. Wrong: `unsat` although a model satisfies the formula, or `sat` with an \
         invalid model while another solver says `unsat`. Models: `sat` with an invalid model \
         while no solver says `unsat`. Undecided: the solvers disagree, and no model shows which \
         is wrong. –: the solver was not run, or answered no formula. {} of {} runs are finished.",
        arms.join("; "),
        answered.runs.len(),
        answered.plan.tasks().count()
    )
}

fn findings(answered: &Answered<'_>) -> Table {
    let note = "Like: an earlier finding of the same run that is probably the same defect.";
    let runs = answered.runs.iter();
    let all = runs.flat_map(|(task, outcome)| outcome.defects.iter().map(move |it| (task, it)));

    Table::new("findings", "Reduced findings", note)
        .fill(all)
        .add("Finding", "finding", |(task, it)| format!("{task}/{}", it.number))
        .add("Kind", "kind", |(_, it)| it.kind)
        .add("Solver", "solver", |(_, it)| it.solvers.join(" "))
        .add("Like", "like", |(_, it)| it.like.as_deref().unwrap_or_default())
        .add_count("Times", "times", |(_, it)| it.times)
        .add_count("Bytes as found", "bytes_before", |(_, it)| it.bytes_before as u64)
        .add_count("Bytes", "bytes", |(_, it)| it.bytes as u64)
        .finish()
}
