//! One job at a time looks for rewrites in which target and reference differ. The probes that it
//! finds go into the next generation that is bred. The paper's variants have none.

use super::error::FuzzRunError;
use super::jobs::{Finished, Jobs, Probed};
use super::monitor::Doing;
use super::running::FuzzRun;
use super::setup::Setup;
use crate::defects::oracle::OracleError;
use crate::defects::store::{Event, Probing, Settled};
use msf_smt::smtlib::script::Script;
use msf_support::pool::Priority;
use msf_support::random::{FuzzRng, rng_for};

/// Makes the scripts that are compared independent of those that are bred.
const STREAM: u64 = 0x6b6e_6f77_6e00;

impl<'a> FuzzRun<'a> {
    pub(super) fn begin_probing(&mut self, jobs: &Jobs<'_, 'a>) {
        let setup = self.setup;
        let examiner = jobs.examiner.solvers;
        let generation = self.state.next_generation();
        let share = self.preset.sources.iter().find_map(|(source, _)| source.probing_share());

        let is_wanted = generation > 0
            && jobs.examiner.learns
            && examiner.setting().compares_rewrites()
            && self.state.knowledge.probes.is_empty();
        let Some(first_share) = share.filter(|_| is_wanted) else { return };
        let Some(mut prober) = self.prober.take() else { return };

        let settled = Settled::in_store(&self.store);
        let searched = self.searched_seconds();
        let halt = jobs.search_halt.clone();
        jobs.submit(Priority::Ordinary, Doing::Searching, move || {
            let probing = Probing {
                searched,
                first_share,
                listed: setup.general.examples() + setup.seeds.len(),
                script: &|number, rng| script_to_compare(&setup, number, rng),
                rng: &mut rng_for(setup.config.seed ^ STREAM, generation, u32::MAX),
            };
            let (probes, expense) = prober.find_probes(&settled, examiner, probing, &halt);
            Finished::Probing(Probed { prober, probes, expense })
        });
    }

    pub(super) fn is_probing(&self) -> bool {
        self.prober.is_none()
    }

    pub(super) fn finish_probing(&mut self, probed: Probed) -> Result<(), FuzzRunError> {
        self.prober = Some(probed.prober);

        // The search pays for the comparison, whether or not a defect follows.
        if probed.expense.spent.solver_seconds > 0.0 {
            self.store.append(Event::Spent(probed.expense));
            self.store.save()?;
            self.has_news = true;
        }
        match probed.probes {
            Err(OracleError::Interrupted) => {}
            probes => self.state.knowledge.probes = probes?,
        }
        Ok(())
    }
}

/// The generator's examples come first, then the seeds, then fresh scripts. An earlier run's
/// corpus is among the seeds, and has a script for each rewrite that it reached.
fn script_to_compare(setup: &Setup<'_>, number: usize, rng: &mut FuzzRng) -> Script {
    let Some(seed) = number.checked_sub(setup.general.examples()) else {
        return setup.general.example(number, rng);
    };
    setup.seeds.get(seed).map_or_else(|| setup.fresh.generate(rng), |(_, script)| script.clone())
}
