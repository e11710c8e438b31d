//! An explanation: why one script is slow for the target, in a solver developer's terms.

mod premise;
mod template;

use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};
use std::time::Duration;

use super::input::read;
use super::place::check_folder_of_page;
use super::users_script::Reader;
use crate::defects::explain::explainer::{Explainer, Observed};
use crate::defects::explain::variants::{self, Variant};
use crate::defects::explain::{
    Advice, Contrast, FLAME_GRAPH, Location, MemoryGrowth, Query, Sampler, WhereTime,
};
use crate::defects::oracle::commands::with_only;
use crate::defects::oracle::judge::{Judge, RunLog};
use crate::defects::oracle::prover::InstalledProver;
use crate::defects::reduce::property::Meter;
use crate::defects::reports::explanation::where_time_goes;
use crate::defects::reports::growth::GrowthReport;
use crate::defects::reports::markdown;
use crate::defects::reports::names::with_short_names;
use crate::report;
use msf_smt::text::log::find_origin;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::SolverSpec;
use msf_solvers::solver::provision::{Cache, find_working, known_profiles};
use msf_support::duration::{format_duration, parse_duration};
use msf_support::failure::NotWritten;
use msf_support::note;
use msf_support::number::positive;
use msf_support::storage::{rendered, write_atomically};

/// CPU time for which stacks are sampled, unless the limit is shorter.
const SAMPLED: Duration = Duration::from_secs(1);
/// Runs at the whole limit that come before any other: of the target, of the reference, and
/// the one that counts instantiations.
const FIRST_RUNS: u32 = 3;
/// The explanation as Markdown, in the folder of the results.
pub(crate) const EXPLANATION: &str = "explanation.md";
const NO_TEMPLATE: &str = "No law is known. It needs a part that repeats with names and numbers \
                           that follow a rule, on which only the target's time grows too fast, \
                           and enough of the budget to time that.\n";

// No doc comment: it would replace the description of the subcommand.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct ExplainRequest {
    /// The script that is slow for the target
    #[arg(value_name = "FILE")]
    pub file: PathBuf,
    /// The solver that is slow: "NAME OPTION…", "NAME@VERSION OPTION…", or an executable,
    /// "./build/z3 like=NAME"
    #[arg(long, value_name = "SOLVER", default_value = "z3str3", help_heading = "Solvers")]
    pub target: SolverSpec,
    /// The solver that is fast
    #[arg(long, value_name = "SOLVER", default_value = "cvc4", help_heading = "Solvers")]
    pub reference: SolverSpec,
    /// A similar script that is fast for the target; its counts are the baseline [default: none]
    #[arg(long, value_name = "FILE")]
    pub against: Option<PathBuf>,
    /// The instrumented build of the target [default: NAME-gcov at the target's version, if it is
    /// installed]
    #[arg(long, value_name = "SOLVER", help_heading = "Solvers")]
    pub instrumented: Option<SolverSpec>,
    /// CPU time of each solver run on FILE
    #[arg(
        long,
        value_name = "TIME",
        default_value = "5s",
        value_parser = parse_duration,
        help_heading = "Limits"
    )]
    pub limit: Duration,
    /// CPU time of each solver run that counts lines
    #[arg(
        long,
        value_name = "TIME",
        default_value = "5s",
        value_parser = parse_duration,
        help_heading = "Limits"
    )]
    pub observe_limit: Duration,
    /// A resource limit for those runs, in the target's own units (Z3: rlimit). It makes counts
    /// repeatable, but may end a run early; 0 for none
    #[arg(long, value_name = "N", default_value_t = 0, help_heading = "Limits")]
    pub observe_soft_limit: u64,
    /// CPU time of all solver runs together
    #[arg(
        long,
        value_name = "TIME",
        default_value = "60s",
        value_parser = parse_duration,
        help_heading = "Limits"
    )]
    pub budget: Duration,
    /// Equivalent forms to try at once
    #[arg(
        long,
        short,
        value_name = "N",
        default_value = "1",
        value_parser = positive::<NonZeroUsize>,
        help_heading = "Limits"
    )]
    pub jobs: NonZeroUsize,
    /// The random seed of the target [default: its own]
    #[arg(long, value_name = "N", help_heading = "Solvers")]
    pub seed: Option<u32>,
    /// A file with more solver profiles
    #[arg(long, value_name = "FILE", help_heading = "Solvers")]
    pub profiles: Option<PathBuf>,
    /// Write explanation.md, flamegraph.svg, and a template's growth.svg and grow.py to this folder
    #[arg(long, short, value_name = "DIR", help_heading = "Output")]
    pub out: Option<PathBuf>,
}

impl ExplainRequest {
    pub(crate) fn seeded_target(&self) -> SolverSpec {
        self.target.seeded(self.seed)
    }
}

/// Where the solver is stuck, where its time goes, and how that time grows.
pub(crate) struct Explained {
    where_time_goes: WhereTime,
    /// The labels of the target and the reference.
    solvers: [String; 2],
    location: Location,
    against: Option<Contrast>,
    variants: Vec<Variant>,
    /// The CPU seconds of each variant's run.
    limit_seconds: f64,
    advice: Advice,
    /// Of a script that is slow by its size.
    template: Option<GrowthReport>,
}

impl Explained {
    pub(crate) fn markdown(&self, has_graph: bool) -> String {
        let [target, reference] = &self.solvers;
        let law = self.template.as_ref().map(|it| it.markdown(target, reference));
        let growth = format!("## How it grows\n\n{}", law.as_deref().unwrap_or(NO_TEMPLATE));

        let mut sections = vec![self.location.markdown(has_graph)];
        sections.extend(self.against.as_ref().map(Contrast::markdown));

        // A user can change an axiom or a query, but no function of the solver.
        let place = if self.advice.describe().is_some() { 0 } else { sections.len() };
        sections.splice(place..place, self.advice.list_sections());

        let variants = markdown::variants(self.variants.iter(), self.limit_seconds);
        sections.push(variants.trim_start().to_owned());
        sections.push(where_time_goes(&self.where_time_goes));

        // A law and its chain say more than the samples of one size.
        sections.insert(if law.is_some() { 0 } else { sections.len() }, growth);
        sections.join("\n")
    }

    fn write(&self, folder: &Path) -> anyhow::Result<()> {
        // This comes first, because it shows whose the other files are.
        write_atomically(&folder.join(EXPLANATION), self.markdown(true).as_bytes())?;

        let solvers = self.solvers.each_ref().map(String::as_str);
        if let Some(template) = &self.template {
            report::write_growth(template, solvers, folder)?;
        }

        if let Some(graph) = self.location.flame_graph() {
            let graph = with_short_names(&graph, &solvers);
            write_atomically(&folder.join(FLAME_GRAPH), graph.as_bytes())?;
        }
        Ok(())
    }

    pub(crate) fn json(&self) -> serde_json::Result<String> {
        let json = serde_json::json!({
            "where_time_goes": self.where_time_goes,
            "stuck": self.location.json(),
            "against": self.against,
            "variants": self.variants,
            "quantifiers": self.advice.quantifiers,
            "queries": self.advice.queries,
            "template": self.template,
        });
        Ok(serde_json::to_string_pretty(&json)? + "\n")
    }
}

/// The request with limits at which the budget pays for the first runs.
fn fit_to_budget(args: &ExplainRequest) -> ExplainRequest {
    let most = Duration::from_secs((args.budget / FIRST_RUNS).as_secs()).max(SAMPLED);
    if most < args.limit {
        let most = format_duration(most);
        note::once(&format!("each run gets only {most}: raise --budget for the whole --limit"));
    }
    ExplainRequest {
        limit: args.limit.min(most),
        observe_limit: args.observe_limit.min(most),
        ..args.clone()
    }
}

/// Explains, and writes what is drawn into the folder that is asked for.
pub(crate) fn explained(args: &ExplainRequest, interrupt: &Interrupt) -> anyhow::Result<Explained> {
    let args = &fit_to_budget(args);
    let interrupt = &interrupt.with_budget(None);
    let log = RunLog::default();
    let judge = Judge::new(interrupt).with_log(&log);

    let spec = args.seeded_target();
    let reader = Reader::new(std::slice::from_ref(&spec), args.profiles.as_deref(), interrupt)
        .with_judge(judge);
    let text = read(&args.file)?;
    let script = reader.slow_part(&args.file, &text, args.limit)?;
    let relative =
        args.against.as_deref().map(|file| reader.whole(file, &read(file)?)).transpose()?;
    let relative = relative.map(|script| with_only(&script, &[]).into_owned());
    if let Some(folder) = &args.out {
        check_folder_of_page(folder, "an explanation", EXPLANATION, "## Where the time goes")?;
        // What cannot be written must show now, not after a minute of runs.
        std::fs::create_dir_all(folder)
            .map_err(|source| NotWritten { path: folder.clone(), source })?;
    }

    let cache = Cache::locate()?;
    let profiles = known_profiles(args.profiles.as_deref(), &cache)?;
    let target = find_working(&spec, &profiles, &cache, interrupt)?;
    let reference =
        InstalledProver::new(find_working(&args.reference, &profiles, &cache, interrupt)?);
    let prover = InstalledProver::new(target.clone());
    let run = premise::check(args, &script, relative.as_ref(), &prover, &reference, judge)?;

    let left = || args.budget.saturating_sub(interrupt.spent());
    let fit = |limit: Duration| limit.min(left().max(SAMPLED));
    let named = args.instrumented.as_ref();
    let observed = Observed { cpu: fit(args.observe_limit), soft: args.observe_soft_limit };
    let explainer = Explainer::open(&target, named, observed, &profiles, &cache, interrupt)?;
    let where_time_goes = explainer.where_time_goes(&script, relative.as_ref(), interrupt)?;

    let sampler = Sampler::default();
    let limit = args.limit.min(SAMPLED);
    let meter = Meter::default();
    let gives_up =
        matches!(run.answer, Answer::Unknown(_)) && run.cpu_seconds < limit.as_secs_f64();
    let mut location = if gives_up {
        Location::of_giving_up(&target)
    } else {
        Location::of(&script, &target, reference.solver(), &sampler, limit, &meter, interrupt)?
    };
    location.add_counters(&script, &target, &meter, interrupt)?;
    location.memory = MemoryGrowth::measure(&script, &prover, &run, judge)?;

    let contrast =
        |fast| Contrast::of([&script, fast], &location, (&target, &sampler), limit, interrupt);
    let against = relative.as_ref().map(contrast).transpose()?;

    // A changed script is quick if it saves half of the time.
    let twins_limit = limit.min(Duration::from_secs_f64(run.cpu_seconds / 2.0)).max(limit / 10);
    let query = Query {
        script: &script,
        text: &text,
        start: find_origin(&args.file).1,
        target: &prover,
        limit: fit(args.limit),
        timing_limit: fit(args.limit),
        quick_limit: twins_limit,
        meter: &meter,
        judge,
    };
    let advice = Advice::of(&query, relative.as_ref())?;

    let pool = msf_support::threads::thread_pool(args.jobs.get())?;
    let variants = variants::run(&script, &prover, twins_limit, &pool, judge)?;

    let solvers = [&target, reference.solver()];
    let mut growing = template::find(&script, solvers, args.limit, left(), interrupt)?;
    if let Some(growing) = &mut growing {
        growing.add_places(&explainer);
    }

    let template = growing.as_ref().and_then(|it| GrowthReport::of(it, target.profile.dialect));
    let explained = Explained {
        where_time_goes,
        solvers: solvers.map(Solver::label),
        location,
        against,
        variants,
        limit_seconds: twins_limit.as_secs_f64(),
        advice,
        template,
    };

    if let Some(folder) = &args.out {
        explained.write(folder)?;
        let programs =
            growing.map(|it| template::make_programs(&it, solvers, args.limit, interrupt));
        let programs = programs.transpose()?.into_iter().flatten();

        // An earlier program may have had the user's words.
        let files = programs.map(|(name, text)| (name.to_owned(), text)).collect();
        rendered::write(folder, &files, &template::PROGRAMS, &|_| false)?;
    }
    Ok(explained)
}
