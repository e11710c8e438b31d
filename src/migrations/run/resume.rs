//! Brings a run of format 1 or 2 to where this program can go on with it.
//!
//! Those formats keep only some of their scripts, and their programs bred the others again. Where
//! today's generators make other scripts, the generations behind the checkpoint cannot be repeated
//! or completed. They end as they are recorded: their evaluations, coverage and solver time count,
//! and the population is the one that the run left.

use std::path::Path;
use std::sync::Arc;

use super::kept::Kept;
use super::mark;
use crate::fuzzing::record::format::{EvaluationRow, GenerationRow};
use crate::fuzzing::record::{Checkpoint, Recorder};
use crate::fuzzing::run::population::{Known, Member};
use crate::fuzzing::run::scheduler::ranked;
use crate::fuzzing::run::{FuzzRun, FuzzRunError, Setup, Source, breeding, restore, statistics};
use crate::fuzzing::search::nsga2::Ranked;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::behaviour::Behaviour;
use msf_solvers::evaluate::evaluation::{BredScript, Evaluated, Origin, ScriptId};
use msf_support::order::Order;
use msf_support::storage::{RecordError, RunDirectory, names, read_sound_rows};

/// Moves the checkpoint of the run in `directory` behind its last evaluation, unless the ordinary
/// loop can get there. It can be stopped and called again at any point.
///
/// # Errors
/// [`FuzzRunError`] if the record cannot be read or written, or is so damaged that going on would
/// lose evaluations.
pub(crate) fn upgrade_checkpoint(
    setup: Setup<'_>,
    directory: RunDirectory,
) -> Result<RunDirectory, FuzzRunError> {
    let root = directory.root().to_owned();
    if !mark::lacks_scripts(&root)? {
        return Ok(directory);
    }
    let mut run = FuzzRun::new(setup, Recorder::open(directory, setup.config)?);
    upgrade(&mut run, &root)?;
    Ok(run.recorder.into_directory())
}

fn upgrade(run: &mut FuzzRun<'_>, root: &Path) -> Result<(), FuzzRunError> {
    let mut rows: Vec<EvaluationRow> = read_sound_rows(&root.join(names::EVALUATIONS))?;
    let recorded: Vec<GenerationRow> = read_sound_rows(&root.join(names::GENERATIONS))?;
    // The ordinary loop repairs damaged tables by beginning anew, which needs the scripts.
    let can_begin_anew = run.can_repeat_next()?;
    let unrepairable = |name: &str| {
        let why = "it lacks what the rest of the run has, and the run's format keeps too few \
                   scripts to make that again; restore the file, or begin a new run with --known";
        FuzzRunError::from(RecordError::damaged(&root.join(name), why))
    };
    if let Ok(Some(checkpoint)) = Checkpoint::read(&root.join(names::CHECKPOINT)) {
        match restore::state(&checkpoint, &run.setup, &mut run.recorder) {
            Ok(state) => run.state = state,
            Err(FuzzRunError::Checkpoint(_)) => {}
            Err(error) => return Err(error),
        }
    }
    let (first, all) = (run.state.next_generation(), rows.len());
    rows.retain(|row| row.generation >= first);
    let ended = run.recorder.log().last_generation().map_or(0, |last| last + 1).max(first);
    let last = rows.last().map(|row| row.generation).max(recorded.last().map(|row| row.generation));
    let is_cut = ((all - rows.len()) as u64) < run.state.totals.evaluations
        || last.map_or(0, |last| last + 1) < ended;
    if is_cut || (recorded.len() as u32) < first {
        let table = if is_cut { names::EVALUATIONS } else { names::GENERATIONS };
        return if can_begin_anew { Ok(()) } else { Err(unrepairable(table)) };
    }
    let Some(last) = last.filter(|last| *last >= first) else { return Ok(()) };
    run.take_in_recorded()?;
    let may_repeat = matches!(run.setup.source, Source::Solvers { .. })
        && (last == first || run.recorder.scripts().has(first));
    if may_repeat && run.can_repeat_next()? {
        return Ok(());
    }
    let kept = Kept::read(root, run, all)?;
    let Some(evaluations) = run.evaluations(&rows, &kept)? else {
        // With a checkpoint, no more than the unfinished generation is at stake.
        let is_safe = last == first || can_begin_anew;
        return if is_safe { Ok(()) } else { Err(unrepairable("observations/log")) };
    };
    if kept.survivors.is_none() {
        run.setup.monitor.note(&format!(
            "the run's format keeps only some of its scripts: generation {last} ends as it is \
             recorded, and the best of the scripts that were kept go on"
        ));
    }
    mark::mark_migrated(root)?;
    for generation in first..=last {
        let has_row = recorded.iter().any(|row| row.generation == generation);
        let of_it = evaluations.iter().filter(|(_, row)| row.generation == generation).cloned();
        if generation > first {
            run.take_in_recorded()?;
        }
        let (offspring, rows): (_, Vec<_>) = of_it.unzip();
        run.close(offspring, &rows, &kept, has_row)?;
    }
    Ok(run.recorder.checkpoint(&restore::checkpoint(&run.state))?)
}

impl FuzzRun<'_> {
    /// Whether the scripts of the next generation are recorded, or are those that are bred today.
    fn can_repeat_next(&self) -> Result<bool, FuzzRunError> {
        let recorded = self.recorder.scripts().generation(self.state.next_generation())?;
        let scripts = recorded
            .unwrap_or_else(|| breeding::generation(&self.setup, &self.preset, &self.state));
        let pairs = scripts.iter().map(|each| (each.id.0, each.fingerprint));
        Ok(self.recorder.log().agrees(pairs))
    }

    /// The evaluations of these rows; whose script is not stored has an empty one. None if the log
    /// has lost one.
    fn evaluations(
        &self,
        rows: &[EvaluationRow],
        kept: &Kept,
    ) -> Result<Option<Vec<(Known, EvaluationRow)>>, FuzzRunError> {
        let mut found = Vec::new();
        for row in rows {
            let Some(mut bred) = bred_script(row) else { return Ok(None) };
            let Some(recorded) = self.recorder.log().find(bred.fingerprint)? else {
                return Ok(None);
            };
            bred.script = kept.scripts.get(&bred.fingerprint).cloned().unwrap_or_default();
            let evaluated =
                Evaluated::new(Arc::new(bred), recorded.observation, self.setup.config.limit);
            let evaluated = Evaluated { complexity: row.complexity, ..evaluated };
            let known = Known::new(evaluated, recorded.trace_lines, Behaviour::default());
            found.push((known, row.clone()));
        }
        Ok(Some(found))
    }

    /// Ends the next generation with these offspring.
    fn close(
        &mut self,
        offspring: Vec<Known>,
        rows: &[EvaluationRow],
        kept: &Kept,
        has_row: bool,
    ) -> Result<(), FuzzRunError> {
        let (config, generation) = (self.setup.config, self.state.next_generation());
        for known in &offspring {
            self.state.totals.count(&known.evaluated);
            self.state.totals.candidates +=
                u64::from(known.evaluated.valid && known.is_slow(config));
            self.state.next_id = self.state.next_id.max(known.id() + 1);
        }
        self.pay_for(&offspring);
        let size = self.state.population.len().max(config.population as usize);
        let contenders = self.score(offspring);
        let mut ranked = self.survival(&contenders, kept, size);
        for (contender, ranked) in contenders.iter().zip(&mut ranked) {
            let id = contender.known.id();
            let in_row = || rows.iter().find(|row| row.id == id)?.crowding;
            ranked.crowding =
                kept.front.iter().find(|row| row.id == id).map_or_else(in_row, |row| row.crowding);
        }
        self.state.keep_survivors(contenders, &ranked);
        self.state.generation = Some(generation);
        let row = statistics::generation_row(&self.state, &self.setup, rows, &ranked);
        self.state.note_mean_t_score(row.mean_t_score, generation);
        Ok(self.recorder.close_generation(generation, rows.len(), (!has_row).then_some(&row))?)
    }

    /// Who survives: those that the run left as its population, else the `size` best whose scripts
    /// are stored.
    fn survival(&self, contenders: &[Member], kept: &Kept, size: usize) -> Vec<Ranked> {
        let mut ranked = ranked(&self.state.points(contenders, self.setup.config), &[]);
        let may_survive = |index: &usize| {
            let bred = &contenders[*index].known.evaluated.bred;
            kept.scripts.contains_key(&bred.fingerprint)
                && kept.survivors.as_ref().is_none_or(|ids| ids.contains(&bred.id.0))
        };
        let mut best: Vec<usize> = (0..contenders.len()).filter(may_survive).collect();
        best.order_by_key(|&index| ranked[index].rank);
        for index in best.into_iter().take(if kept.survivors.is_some() { usize::MAX } else { size })
        {
            ranked[index].survives = true;
        }
        ranked
    }
}

/// The script of a row, without its commands; none if the row is damaged.
fn bred_script(row: &EvaluationRow) -> Option<BredScript> {
    let origins = [
        Origin::Seed(row.seed_file.clone()),
        Origin::Generated,
        Origin::Crossover,
        Origin::Mutation,
        Origin::CrossoverMutation,
    ];
    let parents = row.parents.split_whitespace().map(|id| id.parse().ok().map(ScriptId));
    Some(BredScript {
        id: ScriptId(row.id),
        generation: row.generation,
        slot: row.slot,
        script: Script::new(),
        origin: origins.into_iter().find(|origin| origin.label() == row.origin)?,
        operator: row.operator.clone(),
        parents: parents.collect::<Option<_>>()?,
        fingerprint: u128::from_str_radix(&row.fingerprint, 16).ok()?,
    })
}
