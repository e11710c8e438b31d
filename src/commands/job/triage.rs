//! A triage: from the raw findings of runs to few, distinct, confirmed, small defects with a report
//! each.

pub(crate) mod defaults;
mod decisions;
mod findings;
mod gather;
mod solvers;

use std::collections::HashMap;
use std::fs;
use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, Instant};

use self::decisions::note_decisions;
use self::findings::{Hunts, link_findings, list_own};
use self::gather::Runs;
use super::decisions::in_force;
use super::recorded::keep;
use crate::commands::gate::{Gate, describe_gap};
use crate::commands::job::excuses::{Excuses, Hearings};
use crate::commands::job::fuzz::aftermath::update_summary;
use crate::commands::job::fuzz::earlier::Earlier;
use crate::commands::job::recorded::recorded;
use crate::commands::job::users_script::Reader;
use crate::defects::excuse::Trial;
use crate::defects::hunt::outcome::Outcome;
use crate::defects::oracle::judge::{Judge, RunLog};
use crate::defects::reports::{DefectReport, Reason, Stopped};
use crate::defects::store::import::Scope;
use crate::defects::store::reuse::Inputs;
use crate::defects::store::views::{self, CLUSTERS, HuntFolder, List, RunFolders};
use crate::defects::store::{
    CountedCause, Dismissal, Ended, Examine, Goal, Plan, ProbableMembers, Session, Step, Store,
    Suspect, census, import,
};
use crate::experiments::ExperimentFolder;
use crate::fuzzing::config::RunConfig;
use crate::migrations;
use crate::report;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::SolverSpec;
use msf_support::failure::NotWritten;
use msf_support::number::counted;
use msf_support::offer::Offer;
use msf_support::stderr::{progress, say};
use msf_support::storage::{RunDirectory, names, version};

/// The list of a large merge takes seconds to write, so that gets one part in so many of the time.
const WRITING_ONE_IN: u32 = 10;

/// What a triage is asked for.
#[derive(Clone, Debug)]
pub(crate) struct TriageRequest {
    /// Run directories (their candidates and defects), folders of scripts, or scripts.
    pub inputs: Vec<PathBuf>,
    /// Where the result goes: a new folder, or that of an earlier triage, whose facts are kept as
    /// far as they still hold.
    pub out: PathBuf,
    /// The solver under test, as "NAME OPTION…" or "NAME@VERSION OPTION…".
    pub target: SolverSpec,
    /// The solver that is quick.
    pub reference: SolverSpec,
    /// Another version of the target, on which the defects are tried too; may be repeated.
    pub also: Vec<SolverSpec>,
    /// CPU time in which the target must fail to answer.
    pub limit: Duration,
    /// CPU time of the runs that confirm, the limit at least [default: four times the limit].
    pub confirm_limit: Option<Duration>,
    /// CPU time of solvers after which nothing is begun any more, but for the list of what there
    /// is.
    pub budget: Option<Duration>,
    /// What is known already: earlier runs and triages, patterns or scripts. Their causes are left
    /// out.
    pub known: Vec<PathBuf>,
    /// Leave out where the time goes.
    pub no_explain: bool,
    /// Scripts to reduce at once.
    pub jobs: NonZeroUsize,
    /// A file with more solver profiles.
    pub profiles: Option<PathBuf>,
    /// How far it goes.
    pub extent: Extent,
}

impl TriageRequest {
    /// The triage of a run in the run's own folder, with its solvers and limits, on one core and
    /// without a budget.
    pub(crate) fn of_run(
        root: &Path,
        config: &RunConfig,
        profiles: Option<&Path>,
    ) -> anyhow::Result<Self> {
        Ok(TriageRequest {
            inputs: vec![root.to_owned()],
            out: root.join(names::TRIAGE),
            target: config.target.parse()?,
            reference: config.reference.parse()?,
            also: Vec::new(),
            limit: config.limit,
            confirm_limit: Some(config.confirm.limit),
            budget: None,
            known: Vec::new(),
            no_explain: false,
            jobs: NonZeroUsize::MIN,
            profiles: profiles.map(Path::to_owned),
            extent: Extent::Reports,
        })
    }

    /// The command that continues it, with twice the budget, because a stopped step begins again.
    pub(crate) fn continuation(&self, reference: Option<&SolverSpec>) -> Offer {
        Offer::of_runs("triage", self.limit, self.profiles.as_deref())
            .on(&self.inputs)
            .with_time("--confirm-limit", self.confirm_limit)
            .with_time("--budget", self.budget.map(|budget| budget.saturating_mul(2)))
            .with("--target", [&self.target])
            .with("--reference", reference)
            .with("--also", &self.also)
            .with_paths("--known", &self.known)
            .with_flag(self.no_explain.then_some("--no-explain"))
            .with("--jobs", Some(self.jobs).filter(|jobs| jobs.get() > 1))
            .with_paths("--out", [&self.out])
    }
}

/// How far a triage goes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Extent {
    /// Reports on defects, as good as the budget allows. What an earlier triage has reduced costs
    /// nothing.
    #[default]
    Reports,
    /// The number of distinct defects that a budget pays for, and nothing else. What an earlier
    /// triage has reduced costs what it did, so that one that was stopped comes to what it would
    /// have come to without the stop.
    Counts,
    /// No step on a slow script. A run's list is written only if it `lists`.
    Answers { lists: bool },
}

/// What a triage gets from the job that it is a part of.
#[derive(Debug, Default)]
pub(super) struct Given {
    /// At this time solvers are stopped, and the list is written.
    pub(super) deadline: Option<Instant>,
    pub(super) log: Arc<RunLog>,
    /// The files on which a comparison has found the target worse.
    pub(super) losses: HashMap<PathBuf, Loss>,
    /// The queries on which it has found a solver wrong, and where their findings go.
    pub(super) suspects: Vec<Suspect>,
    pub(super) findings: Option<PathBuf>,
    /// CPU time for the suspects of a run's search.
    pub(super) hunt: Option<Duration>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Loss {
    pub(super) limit: Duration,
    /// The last query that only the reference decides, if it is stuck on a later one.
    pub(super) last_query: Option<usize>,
}

/// These inputs, with the searches of each experiment in its place.
pub(crate) fn with_runs_of_experiments(inputs: &[PathBuf]) -> anyhow::Result<Vec<PathBuf>> {
    let mut all = Vec::new();
    for input in inputs {
        let runs = ExperimentFolder::searches_in(input)?.unwrap_or_else(|| vec![input.clone()]);
        anyhow::ensure!(
            !runs.is_empty(),
            "the experiment in {} has begun no search: continue it with `experiment run`, or name \
             a folder of scripts",
            input.display()
        );
        all.extend(runs);
    }
    Ok(all)
}

/// Triages the scripts. A triage of a run into the run's own folder brings that run up to date.
pub(crate) fn listed(request: &TriageRequest, interrupt: &Interrupt) -> anyhow::Result<List> {
    gather::check(request)?;
    let run = gather::own_run(request).filter(|root| !RunDirectory::is_in_use(root));
    let run = run.map(|root| RunDirectory::open(&root)).transpose()?;
    let mut folders = run.as_ref().map(|run| RunFolders::new(run.root()));
    let (list, _) = triaged(request, folders.as_mut(), interrupt, &Given::default())?;
    if let Some(run) = run {
        let tally = folders.and_then(|it| it.tally());
        update_summary(&run, tally, request.profiles.as_deref(), interrupt)?;
    }
    Ok(list)
}

/// What `--fail-on-defect` goes by.
pub(crate) fn sum_up(list: &List) -> Gate {
    let count = |is: fn(&Reason) -> bool| list.dropped.iter().filter(|it| is(&it.reason)).count();
    let unmarked = || list.defects.iter().filter(|it| !list.marked.contains_key(&it.number));
    let unconfirmed = unmarked().filter(|it| !it.is_confirmed());
    let open = count(Reason::is_open) + unconfirmed.map(|it| it.members.len()).sum::<usize>();
    let failed = count(Reason::is_failed_check);

    let gaps = [
        describe_gap(open, "left unsettled"),
        describe_gap(failed, "could not be read or run (see triage.md)"),
        (list.stopped.is_some() && list.confirmed() == 0).then(|| "the budget ended".to_owned()),
    ];
    Gate {
        has_found: unmarked().any(DefectReport::is_confirmed)
            || !list.uncovered.is_empty()
            || list.findings.iter().any(|it| it.fails_check),
        has_checked: list.scripts > count(Reason::is_open) + failed,
        gaps: gaps.into_iter().flatten().collect(),
    }
}

/// Triages the inputs, or advances the store of `run`.
pub(super) fn triaged(
    args: &TriageRequest,
    run: Option<&mut RunFolders>,
    interrupt: &Interrupt,
    given: &Given,
) -> anyhow::Result<(List, Outcome)> {
    interrupt.until(given.deadline, |halt| {
        let reading = halt.with_budget(args.budget.map(|budget| budget / 2));
        let reader =
            Reader::new(std::slice::from_ref(&args.target), args.profiles.as_deref(), halt)
                .with_judge(Judge::new(&reading).with_log(&*given.log));
        let runs = Runs::among_inputs(args);
        let known = Earlier::at(&args.known, Scope::Unrefuted)?;
        let hunts = Hunts::merge(&runs.merged(), &known, interrupt)?;
        let read_inputs = |probable| {
            let inputs = gather::inputs(args, &runs, given, &reader, probable)?;
            if hunts.findings.is_empty() && given.suspects.is_empty() {
                gather::require_scripts(args, &inputs)?;
            }
            anyhow::Ok(inputs)
        };

        let inputs =
            run.is_none().then(|| read_inputs(runs.choose_for_probable(args))).transpose()?;
        let mut session = solvers::session(args, gather::known_patterns(args, &runs)?, halt)?;
        session.log = Arc::clone(&given.log);
        session.has_users_scripts |= !given.suspects.is_empty();

        // What cannot be written must show now, not after runs.
        let lists = args.extent != Extent::Answers { lists: false };
        let _alone = lists.then(|| RunDirectory::claim(&args.out)).transpose()?;

        let of_run = run.as_ref().map(|run| store_of_run(run.root(), &args.out, &session, halt));
        let of_run = of_run.transpose()?.flatten();
        let run = run.filter(|_| of_run.is_some());
        // On another build, the scripts of one probable cause may differ.
        let inputs = inputs.filter(|it| it.holds_for(&session, halt));
        let probable = inputs.as_ref().map_or(ProbableMembers::Checked, Inputs::probable);
        let mut store = match (of_run, inputs) {
            (Some(store), _) => store,
            (None, Some(inputs)) => gather::store(args, inputs, given, &session, halt)?,
            (None, None) => gather::store(args, read_inputs(probable)?, given, &session, halt)?,
        };
        store.save()?;
        let has_untimed_commands = reading.is_set();

        let taken_over = if run.is_some() { 0 } else { store.defects().count() };
        let goal = match args.extent {
            Extent::Answers { .. } => Goal::Nothing,
            Extent::Counts => Goal::Counts,
            Extent::Reports if probable == ProbableMembers::Counted => Goal::Reports,
            Extent::Reports if run.is_some() || taken_over > 0 => Goal::Evidence,
            Extent::Reports => Goal::Retries,
        };
        let earlier = if args.extent == Extent::Counts { store.seconds() } else { 0.0 };
        let spent = reading.spent() + Duration::try_from_secs_f64(earlier).unwrap_or_default();
        let budget = args.budget.map(|budget| budget.saturating_sub(spent));

        let of_findings = || run.as_ref().map_or(&*args.out, |it| it.root()).join(names::HUNT);
        let findings = HuntFolder::new(given.findings.clone().unwrap_or_else(of_findings));
        let mut triaging =
            Triaging { args, run, session: &session, probable, hunts, findings, known, interrupt };
        triaging.advance_all(&mut store, goal, budget, given, halt)?;
        if !lists {
            return Ok((List::of(&store, None), store.sum_up_answers()));
        }

        let required = if goal == Goal::Counts { goal } else { Goal::Reports };
        let required = Plan::of_triage(&store, &session, None, required);
        let required = required.for_inputs(probable, &store);
        let is_cut = has_untimed_commands || store.is_pending(&session, &required);
        let stopped = if interrupt.is_set() { Stopped::Interrupted } else { Stopped::Budget };
        let list = triaging.write(&mut store, is_cut.then_some(stopped), taken_over)?;
        if store.build().is_some() && store.defects().next().is_some() {
            keep(session.target.solver());
        }

        let internal = store
            .entries()
            .iter()
            .filter(|it| matches!(it.dismissed, Some(Dismissal::Internal(_))))
            .count();
        if internal > 0 {
            let folder = args.out.join(names::INTERNAL_ERRORS);
            say!(
                "internal error on {}, kept in {}: please report it",
                counted(internal, "script"),
                folder.display()
            );
        }
        Ok((list, store.sum_up_answers()))
    })
}

/// The causes of all candidates of the run in `root`, which the caller has locked. The run's own
/// store stays as it is.
pub(super) fn causes_of_run(
    root: &Path,
    profiles: Option<&Path>,
    interrupt: &Interrupt,
) -> anyhow::Result<Vec<CountedCause>> {
    let (config, _) = recorded(root)?;
    let confirm_limit = Some(2 * config.limit);
    let request = TriageRequest {
        confirm_limit,
        no_explain: true,
        ..TriageRequest::of_run(root, &config, profiles)?
    };
    let session = solvers::session(&request, Vec::new(), interrupt)?;
    let folder = root.join(names::CENSUS_STORE);
    fs::create_dir_all(&folder).map_err(|source| NotWritten { path: folder.clone(), source })?;
    let mut store = Store::read(&folder)?.unwrap_or_else(|| Store::new(&folder, session.setting()));
    let run = migrations::read_store(root, &session.setting())?;
    let causes = census(&run, &mut store, &session, interrupt)?;
    views::write_triage(&store, &List::of(&store, None), &folder)?;
    Ok(causes)
}

/// `None` if a solver has changed since the run.
fn store_of_run(
    root: &Path,
    out: &Path,
    session: &Session,
    halt: &Interrupt,
) -> anyhow::Result<Option<Store>> {
    let mut store = migrations::read_store(root, &session.setting())?;
    if !session.has_made(&store, halt) {
        say!(
            "warning: a solver has changed since the run, so the run's own defects stay as they \
             are"
        );
        return Ok(None);
    }
    version::stamp(root)?;
    migrations::complete_answers(&mut store, root)?;
    store.set(session.setting());
    // A triage with other options may have used this folder. From now on it is a view of the run's
    // store.
    if let Some(earlier) = Store::read(out)? {
        import::adopt(&mut store, vec![earlier], &[]);
        store.save()?;
        gather::set_aside(out)?;
    }
    Ok(Some(store))
}

struct Triaging<'a> {
    args: &'a TriageRequest,
    run: Option<&'a mut RunFolders>,
    session: &'a Session,
    probable: ProbableMembers,
    /// Those of the runs that it merges.
    hunts: Hunts,
    findings: HuntFolder,
    /// It has the findings of `--known`.
    known: Earlier,
    /// A budget does not stop the runs that decide on an excuse.
    interrupt: &'a Interrupt,
}

impl Triaging<'_> {
    fn advance_all(
        &mut self,
        store: &mut Store,
        goal: Goal,
        budget: Option<Duration>,
        Given { deadline, hunt, .. }: &Given,
        halt: &Interrupt,
    ) -> anyhow::Result<()> {
        let session = self.session;
        let probable = self.probable;
        let halt = &halt.with_budget_for_own_work_too(budget);
        let began = Instant::now();
        let for_suspects = hunt.map_or(0.0, |it| store.answer_seconds() + it.as_secs_f64());
        let plan = |store: &Store| {
            // Until the deadline, solvers will likely get the cores that they have had so far.
            let cores = (1.0 + halt.spent().as_secs_f64()) / (1.0 + began.elapsed().as_secs_f64());
            let in_time = deadline.map(|end| cores * (end - Instant::now()).as_secs_f64());
            let in_budget = budget.map(|budget| budget.saturating_sub(halt.spent()).as_secs_f64());
            let left = in_time.into_iter().chain(in_budget).reduce(f64::min);

            let plan = Plan::of_triage(store, session, left, goal);
            plan.for_inputs(probable, store).with_suspects(store, for_suspects)
        };

        let mut next_write = began;
        let mut on_end = |store: &mut Store, Ended { step, id, result }| {
            if let Step::Hear(_) = step {
                result.inspect(|line| progress!("{line}"));
                return Ok(self.findings.update(store)?);
            }
            if let Some(result) = result {
                progress!("{}: {result}", store.entries()[id].found.name);
            }
            // If the program is killed now, this is what it leaves.
            let now = Instant::now();
            if step == Step::Locate && (probable == ProbableMembers::Checked || now >= next_write) {
                self.write(store, Some(Stopped::Interrupted), 0)?;
                next_write = now + WRITING_ONE_IN * now.elapsed();
            }
            Ok(())
        };
        store.advance(session, &plan, &mut on_end, halt)
    }

    fn write(
        &mut self,
        store: &mut Store,
        stopped: Option<Stopped>,
        taken_over: usize,
    ) -> anyhow::Result<List> {
        if let Some(run) = &mut self.run {
            run.update(store)?;
        } else {
            store.note_build(self.session.builds.name_own());
        }
        // A list that shows more than the saved store would count as a loss of records.
        store.save()?;

        let mut list = List::of(store, stopped);
        list.taken_over = taken_over.min(list.confirmed());
        self.findings.update(store)?;
        let builds = &self.session.builds;
        let limit = self.args.confirm_limit.unwrap_or(self.args.limit);
        let trial = Trial { builds: Some(builds), limit, interrupt: self.interrupt };
        let excuses = Excuses { earlier: &self.known, decisions: in_force(), trial };
        let hearings = Hearings {
            folder: &self.findings.path,
            store: Some(store),
            target: &store.setting().conditions.target,
            build: builds.name_own(),
        };

        list.findings = [list_own(store, hearings, excuses), self.hunts.findings.clone()].concat();
        link_findings(&mut list.findings, &self.args.out);

        note_decisions(&mut list, store, hearings.build, excuses);
        list.unchecked_suspects = self.hunts.unchecked_suspects;
        views::write_triage(store, &list, &self.args.out)?;
        for defect in &list.defects {
            self.plot_growth(defect)?;
        }
        Ok(list)
    }

    fn plot_growth(&self, defect: &DefectReport) -> anyhow::Result<()> {
        let name = format!("{:03}", defect.number);
        let cluster = self.args.out.join(CLUSTERS).join(&name);

        if let Some((growth, confirmed)) =
            defect.cause.growth.as_ref().zip(defect.confirmed.as_ref())
        {
            let of_run = self.run.iter().map(|run| run.root().join(names::DEFECTS).join(&name));
            for folder in of_run.chain([cluster]).filter(|it| it.is_dir()) {
                let solvers = [&*confirmed.target, &confirmed.reference];
                report::write_growth(growth, solvers, &folder)?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests;
