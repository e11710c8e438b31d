//! Brings a run of format 1 or 2 to where this program can go on with it.
//!
//! Those formats keep only the scripts of survivors, candidates and suspects, and their programs bred the others again. Today's
//! generators make other scripts, so the generation within which such a run stopped cannot be completed. It ends where it is:
//! its evaluations, coverage and solver time count, and the population is the one that the run left.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::sync::Arc;

use super::population::Known;
use super::selection::ranked;
use super::{Campaign, CampaignError, Setup, restore, statistics};
use crate::evaluate::individual::{Evaluated, Individual, IndividualId, Origin};
use crate::record::format::{EvaluationRow, FrontRow, GenerationRow};
use crate::record::{Checkpoint, RecordError, Recorder, RunDirectory, names, read_population, read_rows, read_summary};
use crate::search::Objectives;
use crate::smtlib::parser::{ParseOptions, parse};
use crate::smtlib::script::Script;

/// What a run that stopped in good order left of its population.
struct Survivors {
    scripts: BTreeMap<u32, Script>,
    front: Vec<FrontRow>,
}

/// Moves the checkpoint of the run in `directory` behind its last evaluation. It can be stopped and called again at any point.
///
/// # Errors
/// [`CampaignError`] if the record cannot be read or written.
pub(crate) fn migrate(setup: Setup<'_>, directory: RunDirectory) -> Result<RunDirectory, CampaignError> {
    let root = directory.root().to_owned();
    let checkpoint = Checkpoint::read(&root.join(names::CHECKPOINT)).ok().flatten();
    let mut campaign = Campaign::new(setup, Recorder::open(directory)?);
    if let Some(checkpoint) = &checkpoint {
        match restore::state(checkpoint, &campaign.setup, &mut campaign.recorder) {
            Ok(state) => campaign.state = state,
            Err(CampaignError::Checkpoint(_)) => {}
            Err(error) => return Err(error),
        }
    }
    let mut rows: Vec<EvaluationRow> = read_rows(&root.join(names::EVALUATIONS))?;
    let is_over = read_summary(&root).ok().flatten().is_some_and(|summary| summary.evaluations == rows.len() as u64);
    let first = campaign.state.next_generation();
    rows.retain(|row| row.generation >= first);
    let recorded: Vec<GenerationRow> = read_rows(&root.join(names::GENERATIONS))?;
    let last = rows.iter().map(|row| row.generation).chain(recorded.last().map(|row| row.generation)).max();
    let Some(last) = last.filter(|last| *last >= first) else { return Ok(campaign.recorder.into_directory()) };
    // Without checkpoint and population, only breeding again can tell who is alive.
    let survivors = if is_over { Some(Survivors::read(&root, &campaign.setup)?) } else { None };
    let may_close = survivors.is_some() || last == first;
    if may_close && let Some(generations) = campaign.evaluations(&rows, survivors.as_ref())? {
        for generation in first..=last {
            let has_row = recorded.iter().any(|row| row.generation == generation);
            let of_it = generations.iter().filter(|(_, row)| row.generation == generation).cloned();
            campaign.close(of_it.unzip(), survivors.as_ref(), has_row)?;
        }
        campaign.recorder.checkpoint(&restore::checkpoint(&campaign.state))?;
    }
    Ok(campaign.recorder.into_directory())
}

impl Survivors {
    fn read(root: &Path, setup: &Setup<'_>) -> Result<Self, RecordError> {
        let mut scripts = BTreeMap::new();
        for (id, path) in read_population(root)? {
            let text = fs::read_to_string(&path).map_err(RecordError::read(&path))?;
            let script = parse(&text, names::POPULATION, &ParseOptions { dialect: Some(setup.dialect) });
            scripts.insert(id, script.map_err(|error| RecordError::damaged(&path, error))?.compacted());
        }
        Ok(Survivors { scripts, front: read_rows(&root.join(names::FRONT))? })
    }
}

impl Campaign<'_> {
    /// The evaluations of these rows; who did not survive has an empty script. None if the log has lost one.
    fn evaluations(
        &self,
        rows: &[EvaluationRow],
        survivors: Option<&Survivors>,
    ) -> Result<Option<Vec<(Known, EvaluationRow)>>, CampaignError> {
        let mut found = Vec::new();
        for row in rows {
            let script = survivors.and_then(|survivors| survivors.scripts.get(&row.id)).cloned();
            let Some(individual) = individual(row, script.unwrap_or_default()) else { return Ok(None) };
            let Some(recorded) = self.recorder.log().find(individual.fingerprint)? else { return Ok(None) };
            let evaluated = Evaluated::new(Arc::new(individual), recorded.observation, self.setup.config.limit);
            let evaluated = Arc::new(Evaluated { complexity: row.complexity, ..evaluated });
            found.push((Known { evaluated, trace_lines: recorded.trace_lines }, row.clone()));
        }
        Ok(Some(found))
    }

    /// Ends the next generation with these offspring. Of a run that was killed only the parents have scripts, so they survive.
    fn close(
        &mut self,
        (offspring, rows): (Vec<Known>, Vec<EvaluationRow>),
        survivors: Option<&Survivors>,
        has_row: bool,
    ) -> Result<(), CampaignError> {
        let (config, generation) = (self.setup.config, self.state.next_generation());
        let lessons = self.recorder.lessons().iter().filter(|lesson| lesson.generation == generation);
        for lesson in lessons.cloned().collect::<Vec<_>>() {
            self.take_in(&lesson)?;
        }
        for known in &offspring {
            self.state.totals.count(&known.evaluated);
            self.state.totals.candidates += u64::from(known.evaluated.valid && known.is_slow(config.limit));
            self.state.next_id = self.state.next_id.max(known.id() + 1);
        }
        self.pay_for(&offspring);
        let parents = self.state.population.len();
        let contenders = self.score(offspring);
        let survives = |index: &usize| match survivors {
            Some(survivors) => survivors.scripts.contains_key(&contenders[*index].known.id()),
            None => *index < parents,
        };
        let objectives: Vec<Objectives> =
            contenders.iter().map(|each| self.state.objectives(&each.known, each.coverage_score, config)).collect();
        let mut ranked = ranked(&objectives, &(0..contenders.len()).filter(survives).collect::<Vec<_>>());
        let fronts = ranked.iter().map(|each| each.rank + 1).max().unwrap_or(0);
        for (contender, ranked) in contenders.iter().zip(&mut ranked) {
            let id = contender.known.id();
            let on_front = survivors.and_then(|survivors| survivors.front.iter().find(|row| row.id == id));
            let in_row = || rows.iter().find(|row| row.id == id)?.crowding;
            ranked.crowding = on_front.map_or_else(in_row, |row| row.crowding);
        }
        let alive = contenders.into_iter().zip(&ranked).filter(|(_, ranked)| ranked.survives);
        self.state.population = alive.map(|(contender, ranked)| contender.member(ranked)).collect();
        self.state.generation = Some(generation);
        let row = statistics::generation_row(&self.state, config, &rows, fronts);
        self.state.note_mean_t_score(row.mean_t_score, generation);
        Ok(self.recorder.close_generation(generation, rows.len(), (!has_row).then_some(&row))?)
    }
}

/// The individual of a row; none if the row is damaged.
fn individual(row: &EvaluationRow, script: Script) -> Option<Individual> {
    let origins = [
        Origin::Seed(row.seed_file.clone()),
        Origin::Generated,
        Origin::Crossover,
        Origin::Mutation,
        Origin::CrossoverMutation,
    ];
    Some(Individual {
        id: IndividualId(row.id),
        generation: row.generation,
        slot: row.slot,
        script,
        origin: origins.into_iter().find(|origin| origin.label() == row.origin)?,
        operator: row.operator.clone(),
        parents: row.parents.split_whitespace().map(|id| id.parse().ok().map(IndividualId)).collect::<Option<_>>()?,
        fingerprint: u128::from_str_radix(&row.fingerprint, 16).ok()?,
    })
}
