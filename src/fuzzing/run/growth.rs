//! Searches templates beside the scripts, one generation at a time, and gives the slow ones to the
//! defect store.

use std::sync::Arc;

use super::error::FuzzRunError;
use super::jobs::{Finished, Jobs, ScreenedTemplate};
use super::ledger::weigh_causes;
use super::monitor::Doing;
use super::running::FuzzRun;
use super::templates::Templates;
use crate::defects::growth::Measured;
use crate::defects::growth::{Screening, Slow};
use crate::defects::reduce::property::Meter;
use crate::defects::reports::candidate::{SearchResult, SearchRun};
use crate::defects::shape::class_of;
use crate::defects::store::{Candidate, Form, Origin, Owner, Place, Stored};
use crate::fuzzing::search::templates::Member;
use msf_support::isolate::isolated;
use msf_support::pool::Priority;
use msf_support::storage::{RecordError, names, read_json, write_atomically};

/// CPU seconds of search before the first template. A shorter run could confirm none.
const FIRST_SECONDS: f64 = 20.0;
/// The time of templates for each second of scripts, while neither has shown a cause. Both times
/// include the examination.
const FIRST_SHARE: f64 = 0.5;
/// Files are named by number, so those of templates begin above those of all scripts.
const FIRST_ID: u32 = 1 << 31;

impl<'a> FuzzRun<'a> {
    pub(super) fn read_templates(&mut self) -> Result<(), FuzzRunError> {
        let path = self.recorder.directory().path(names::TEMPLATES);
        self.templates = match read_json(&path) {
            // The slow templates are in the store, so only the population and the counts are lost.
            Err(error @ RecordError::Damaged { .. }) => {
                let note = format!("warning: {error}; the search for templates begins again");
                self.setup.monitor.note(&note);
                Templates::default()
            }
            read => read?.unwrap_or_default(),
        };
        Ok(())
    }

    pub(super) fn is_screening_templates(&self) -> bool {
        !self.screened.is_empty()
    }

    /// Whether templates have had less time than their yield deserves, by the rule of the ledger.
    pub(super) fn are_templates_due(&self, jobs: &Jobs<'_, '_>) -> bool {
        let examiner = jobs.examiner;
        let is_wanted = self.setup.config.searches_templates()
            && examiner.learns
            && examiner.templates.is_some();
        let searched = self.searched_seconds();
        if !is_wanted || searched - self.templates.solver_seconds < FIRST_SECONDS {
            return false;
        }

        let of_templates = self.templates.solver_seconds + self.store.template_seconds();
        let of_scripts =
            searched + self.store.seconds() + self.store.answer_seconds() - of_templates;

        let templates = weigh_causes(self.store.count_causes_of_templates() as u32);
        let scripts = weigh_causes(self.store.first_script_ids().count() as u32);
        of_templates < FIRST_SHARE * of_scripts * templates / scripts
    }

    /// Gives the jobs the next generation, and says whether there is one.
    pub(super) fn begin_templates(&mut self, jobs: &Jobs<'_, 'a>) -> bool {
        let Some(solvers) = jobs.examiner.templates else { return false };
        let counted = self.templates.population.counted_functions();
        let counted = self.templates.are_counts_due().then(|| Arc::new(counted));

        for (slot, (template, family)) in
            self.templates.breed(&self.setup, &self.state).into_iter().enumerate()
        {
            let halt = jobs.search_halt.clone();
            let counted = counted.clone();
            self.screened.push(None);

            jobs.submit(Priority::Ordinary, Doing::Searching, move || {
                let meter = Meter::default();
                let screening = isolated(|| {
                    solvers.screen_template(&template, counted.as_deref(), &meter, &halt)
                });
                let screening = screening.unwrap_or_else(|message| {
                    tracing::error!(message, "this program failed on a template");
                    Ok(Screening::default())
                });

                let seconds = meter.spent().solver_seconds;
                let incident = meter.lookout.take_incident();
                let screened = ScreenedTemplate { template, family, screening, incident, seconds };
                Finished::Template(slot, Box::new(screened))
            });
        }
        self.is_screening_templates()
    }

    /// Takes the generation in when its last template has ended, in the order of the slots.
    pub(super) fn finish_template(
        &mut self,
        slot: usize,
        screened: ScreenedTemplate,
    ) -> Result<(), FuzzRunError> {
        self.screened[slot] = Some(screened);
        if self.screened.iter().any(Option::is_none) {
            return Ok(());
        }

        let mut offspring = Vec::new();
        self.template_failures.clear();
        for ScreenedTemplate { template, family, screening, incident, seconds } in
            std::mem::take(&mut self.screened).into_iter().flatten()
        {
            self.templates.solver_seconds += seconds;
            self.templates.source_of(family).solver_seconds += seconds;

            // An incident is named after its template, so that counts even if it was interrupted.
            self.templates.tried += u64::from(screening.is_ok() || incident.is_some());
            if let Some(incident) = incident {
                let id = self.number_template();
                self.store.add_incident(incident, (id, 0), Owner::of(self.setup.is_generated));
            }

            let Screening { difference, slow, counted, failure } = match screening {
                Err(error) if error.is_interrupt() => continue,
                screening => screening?,
            };

            self.template_failures.push(failure);
            let function = slow.map(|it| self.note_slow(it, family)).transpose()?;
            offspring.push(Member { template, family, difference, function, counted });
        }

        // The control keeps no population, so all its templates are fresh.
        if self.setup.config.variant.is_guided() {
            self.templates.population.select(offspring);
        } else {
            self.templates.population.note_counts(&offspring);
        }
        self.templates.generation += 1;

        self.folders.update_suspects(&mut self.store)?;
        let json = serde_json::to_vec(&self.templates).unwrap_or_default();
        Ok(write_atomically(&self.recorder.directory().path(names::TEMPLATES), &json)?)
    }

    /// The number of the template that was counted last.
    fn number_template(&self) -> u32 {
        FIRST_ID.saturating_add(self.templates.tried as u32)
    }

    /// Returns where the template is slow. For each function, the store gets one template of the
    /// first, second, fourth… family. One fix cures them all, and relatives mostly fare alike.
    fn note_slow(&mut self, slow: Slow, family: u64) -> Result<String, FuzzRunError> {
        // Without a name, nothing shows that an offspring is slow for a new reason.
        let named = slow.growing.function.group().map(str::to_owned);
        let function = named.unwrap_or_else(|| format!("unnamed in family {family}"));

        self.templates.slow += 1;
        let families = self.templates.population.count(&function, family);
        if families == Some(1) {
            self.templates.source_of(family).add_function();
        }

        if families.is_some_and(usize::is_power_of_two) {
            self.save_template(slow)?;
        }
        Ok(function)
    }

    fn save_template(&mut self, slow: Slow) -> Result<(), FuzzRunError> {
        let Slow { growing, target, reference } = slow;
        let class = class_of(&growing.template.example());
        let config = self.setup.config;
        let describe = |solver: &str, run: &Measured| SearchRun {
            solver: solver.to_owned(),
            answer: run.result.clone(),
            cpu_seconds: run.seconds,
            wall_seconds: run.seconds,
            peak_memory_bytes: 0,
        };

        let candidate = Candidate {
            bred_as: (self.number_template(), class),
            script: Stored(growing.script()),
            text: growing.text(self.setup.dialect),
            search: SearchResult {
                generation: 0,
                limit_seconds: (target.seconds * 1e3).floor() / 1e3,
                target: describe(&config.target, &target),
                reference: describe(&config.reference, &reference),
                imported: None,
            },
            origin: Origin::Template,
            is_generated: self.setup.is_generated,
            place: Some(Place::default()),
        };
        self.has_news = true;
        Ok(self.folders.add(&mut self.store, candidate, Some(Form::of_template(growing)))?)
    }
}
