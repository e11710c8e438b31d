//! A hunt, from what is asked for to what was found: searches for wrong answers, models that
//! do not hold, and crashes.

mod display;
mod lists;
mod models;
mod record;
mod request;
mod seeds;
mod solvers;
mod store;
mod strategy;

use std::path::PathBuf;
use std::time::{Duration, Instant};

use super::solvers::provided;
use crate::commands::console::Console;
use crate::commands::gate::{Gate, describe_gap};
use crate::commands::job::decisions::in_force;
use crate::defects::hunt::choices::StrategyName;
use crate::defects::hunt::lists::Lists;
use crate::defects::hunt::outcome::Outcome;
use crate::defects::hunt::plan::Plan;
use crate::defects::hunt::progress::{Ended, State};
use crate::defects::hunt::seeds::Seeds;
use crate::defects::hunt::{Screening, Tally, hunt};
use crate::defects::oracle::each_query::AnswerCheck;
use crate::defects::oracle::prover::{InstalledProver, Prover};
use display::Display;
pub(crate) use lists::lists_in_force;
use models::Models;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::{Interrupt, Scratch};
use msf_solvers::solver::profile::Profiles;
use msf_solvers::solver::provision::{Cache, known_profiles};
use msf_support::storage::file::remove_folder;
use record::{Asked, Begun};
pub(crate) use request::HuntRequest;
pub(in crate::commands::job) use seeds::SeedFiles;
use solvers::Solvers;
use store::Keeping;
use strategy::source;

/// What a hunt came to.
#[derive(Debug)]
pub(crate) struct Hunted {
    /// What was found.
    pub outcome: Outcome,
    /// The folder that has it.
    pub out: PathBuf,
    strategy: StrategyName,
}

impl Hunted {
    /// Whether the user interrupted it.
    pub(crate) fn is_interrupted(&self) -> bool {
        self.outcome.ended == Some(Ended::Interrupted)
    }

    /// What `--fail-on-defect` goes by. Only without a strategy are the seeds themselves to be
    /// checked. Otherwise they are material for a search, which has no end.
    pub(crate) fn sum_up(&self) -> Gate {
        let Outcome { tally, defects, ended, .. } = &self.outcome;
        let has_checked = tally.judged > 0 || !defects.is_empty() || !tally.known.is_empty();

        let mut gaps = Vec::new();
        if self.strategy == StrategyName::None {
            let failed = tally.unreadable_seeds as usize + tally.internal_errors.len();
            gaps.extend(describe_gap(failed, "could not be read or run"));
            gaps.extend(describe_gap(tally.refused as usize, "refused by too many solvers"));

            let unjudged = tally.scripts.saturating_sub(tally.judged + tally.refused);
            gaps.extend(describe_gap(unjudged as usize, "without enough answers to judge them"));
            gaps.extend(tally.describe_unchecked());
            if *ended != Some(Ended::Seeds) {
                gaps.push("the hunt reached -n or its budget, so seeds may be left".to_owned());
            }
        }
        if !has_checked {
            gaps.push("no script got enough answers to judge them".to_owned());
        }

        let has_found =
            defects.iter().any(|it| in_force().find_in(&it.folder(&self.out)).is_none());
        Gate { has_found, has_checked, gaps }
    }
}

/// Hunts; what is found is in the hunt's folder.
///
/// # Errors
/// No seeds, a solver that cannot be got, or a result that cannot be written. An interrupt is none:
/// what was found stands.
pub(crate) fn run(request: &HuntRequest, interrupt: &Interrupt) -> anyhow::Result<Hunted> {
    let asked = Asked::of(request)?;
    let profiles = known_profiles(asked.args.profiles.as_deref(), &Cache::locate()?)?;
    let lists = lists::read(asked.args.lists.as_deref())?;
    let solvers = Solvers::of(&asked.args, &profiles, &lists, interrupt)?;
    let strategy = asked.args.strategy;
    let begun = asked.begin(&solvers.provers)?;
    let (outcome, result) = begun.hunt(&solvers, &profiles, &lists, interrupt)?;
    result?;
    begun.check_that_seeds_were_read(&outcome)?;
    Ok(Hunted { outcome, out: begun.out, strategy })
}

impl Begun {
    /// The inner error has ended the hunt before its time, and what was found before stands.
    fn hunt(
        &self,
        Solvers { provers, configurations }: &Solvers,
        profiles: &Profiles,
        lists: &Lists,
        interrupt: &Interrupt,
    ) -> anyhow::Result<(Outcome, anyhow::Result<()>)> {
        let Begun { args, seeds, before, .. } = self;
        let pool = msf_support::threads::thread_pool(args.jobs.get())?;
        let order = args.shuffle.then(|| seeds.shuffled(args.seed));
        let spent = Duration::try_from_secs_f64(before.wall_seconds).unwrap_or(Duration::MAX);
        let left = args.time.map(|time| time.saturating_sub(spent));
        let deadline = left.and_then(|left| Instant::now().checked_add(left));

        let model_prover =
            args.models_from.as_ref().filter(|_| args.strategy == StrategyName::Storm);
        let models = model_prover
            .map(|spec| {
                let prover = InstalledProver::new(provided(spec, profiles, interrupt)?);
                anyhow::Ok(Models { prover, limit: args.limit(), interrupt })
            })
            .transpose()?;
        let source = source(args, seeds, provers, models.as_ref())?;
        let provers: Vec<&dyn Prover> =
            provers.iter().map(|prover| prover as &dyn Prover).collect();
        let console = Console::new(args.jobs.get());
        let names: Vec<&str> = provers.iter().map(|prover| prover.name()).collect();
        console.title(&format!("{}, seed {}", names.join(", "), args.seed));
        let mut state = State { tally: before.tally.clone(), position: before.position };
        let display = Display::new(&console, seeds, args, before);
        display.stands(&state, before.defects.iter());
        let screening = args.screening();
        let plan = Plan {
            scripts: args.scripts(),
            budget: args.budget,
            until: args.until,
            limit: args.limit(),
            pool: &pool,
            order: order.as_deref(),
            configurations: configurations.as_ref(),
            lists,
            heard: &|testimonies| display.heard(testimonies),
        };

        // This keeps the root of the scratch folders, which each run would otherwise make and remove.
        let _scratch = Scratch::new()?;
        let hunted = interrupt.until(deadline, |halt| {
            let check = AnswerCheck { provers: &provers, limit: args.limit(), interrupt: halt };
            let mut keeping = Keeping::open(self, check, &display)?;
            let mut run = || {
                keeping.continue_reductions(&mut state.tally, false)?;
                let source = source.as_ref();
                let ended =
                    hunt(source, &provers, &plan, &screening, &mut keeping, &mut state, halt)?;

                if ended == Ended::Seeds {
                    keeping.continue_reductions(&mut state.tally, true)?;
                }
                anyhow::Ok(ended)
            };
            let result = run();

            let is_late = |&it: &Ended| it == Ended::Interrupted && !interrupt.is_set();
            let ended = result.as_ref().ok().map(|it| if is_late(it) { Ended::Time } else { *it });
            anyhow::Ok((keeping.write(&state, ended)?, result.map(drop)))
        });

        // Where nothing was compared, that is said with the same words.
        if state.tally.nothing_compared().is_none() {
            state.tally.warnings().iter().for_each(|it| console.warn(&format!("warning: {it}")));
        }
        seeds.last_note().iter().for_each(|note| console.warn(note));
        if let (Screening::Adaptive(_), Ok((outcome, _))) = (&screening, &hunted)
            && outcome.tally.answers.values().any(|it| it.contains_key(Answer::Timeout.name()))
        {
            console.say(
                "the hunt stopped slow runs early, and counted them as timeouts; with --limit, a \
                 new hunt gives every run the same time",
            );
        }
        console.close();
        hunted
    }

    /// Checks that a hunt that had no more seeds had any.
    ///
    /// # Errors
    /// No script at all: then what is wrong with the first files.
    fn check_that_seeds_were_read(&self, outcome: &Outcome) -> anyhow::Result<()> {
        let Tally { unreadable_seeds, .. } = outcome.tally;
        if outcome.ended != Some(Ended::Seeds) || unreadable_seeds < self.seeds.count() as u64 {
            return Ok(());
        }
        if !self.is_resumed {
            // It must not be in the way of the next try.
            remove_folder(&self.out)?;
        }
        let reasons = outcome.tally.reasons();
        anyhow::bail!("no seed script can be read:\n{}", reasons.trim_end())
    }
}
