//! The state of the search as a checkpoint, and back.

use std::sync::Arc;

use super::error::FuzzRunError;
use super::population::{Known, Member};
use super::setup::{Setup, Source};
use super::state::State;
use crate::fuzzing::record::format::{CheckpointRecord, EvaluationRow, MemberRecord};
use crate::fuzzing::record::{Checkpoint, Recorder};
use msf_smt::smtlib::canonical::{canonical_hash, hash_without_bound};
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::parser::{self, ParseOptions};
use msf_solvers::coverage::Archive;
use msf_solvers::evaluate::behaviour::Behaviour;
use msf_solvers::evaluate::evaluation::{BredScript, Evaluated};
use msf_support::storage::{each_row, names};

/// The dialect in which checkpoints hold scripts: the one that spells every operator.
const DIALECT: Dialect = Dialect::SmtLib26;

/// The checkpoint of a state between two generations.
pub(crate) fn checkpoint(state: &State) -> Checkpoint {
    let record = CheckpointRecord {
        generation: state.generation.unwrap_or(0),
        next_id: state.next_id,
        population: state.population.iter().map(member_record).collect(),
        totals: state.totals,
        best_mean_t_score: state.best_mean_t_score,
    };
    Checkpoint { record, archive: state.archive.encode() }
}

fn member_record(member: &Member) -> MemberRecord {
    let bred = member.bred();
    MemberRecord {
        id: bred.id.0,
        generation: bred.generation,
        slot: bred.slot,
        origin: bred.origin.clone(),
        operator: bred.operator.clone(),
        parents: bred.parents.iter().map(|parent| parent.0).collect(),
        fingerprint: format!("{:032x}", bred.fingerprint),
        // A script that cannot be printed leaves a text that cannot be read: the run is then
        // resumed from the log.
        script: bred.script.to_text(DIALECT).unwrap_or_default(),
        rank: member.rank,
        crowding: member.crowding.map(f64::to_bits),
        coverage_score: member.coverage_score,
        fruitless: member.fruitless,
        breeds: member.breeds,
    }
}

/// The state in which an earlier run goes on: that of its checkpoint if that fits the record.
/// Otherwise it is the first one, and the loop goes through the recorded evaluations.
pub(crate) fn resumed(
    checkpoint: Option<&Checkpoint>,
    setup: &Setup<'_>,
    recorder: &mut Recorder,
) -> Result<State, FuzzRunError> {
    let Some(checkpoint) = checkpoint else { return Ok(State::new(setup)) };
    // No checkpoint holds the state of an added objective, so that must see every script again.
    if !setup.extensions.has_state() {
        match state(checkpoint, setup, recorder) {
            Err(error @ FuzzRunError::Checkpoint(_)) => {
                setup.warn(&format!("{error}; going through the recorded evaluations instead"));
            }
            restored => return with_evaluations(restored?, setup, recorder),
        }
    }
    recorder.begin_anew()?;
    Ok(State::new(setup))
}

/// The state that a checkpoint holds, with the evaluations of its members from the record.
pub(crate) fn state(
    checkpoint: &Checkpoint,
    setup: &Setup<'_>,
    recorder: &mut Recorder,
) -> Result<State, FuzzRunError> {
    let Checkpoint { record, archive } = checkpoint;
    let unfit = |what: &dyn std::fmt::Display| FuzzRunError::Checkpoint(what.to_string());
    let mut state = State::new(setup);
    state.archive = Archive::decode(archive, Arc::clone(&setup.lines.file_of_slot))
        .map_err(|error| unfit(&error))?;
    for each in &record.population {
        state.population.push(member(each, setup, recorder)?);
    }
    // Everybody who was bred up to the checkpoint was evaluated, and what was evaluated after it is
    // bred again.
    state.seen = recorder.fingerprints_before(record.next_id)?.into_iter().collect();
    state.generation = Some(record.generation);
    state.next_id = record.next_id;
    state.totals = record.totals;
    state.best_mean_t_score = record.best_mean_t_score;
    for lesson in recorder.lessons().iter().filter(|lesson| lesson.generation <= record.generation)
    {
        state.knowledge.learn(lesson).map_err(|error| unfit(&error))?;
    }
    Ok(state)
}

fn member(
    record: &MemberRecord,
    setup: &Setup<'_>,
    recorder: &mut Recorder,
) -> Result<Member, FuzzRunError> {
    let unfit = |what: String| FuzzRunError::Checkpoint(format!("script {}: {what}", record.id));
    let options = ParseOptions { dialect: Some(DIALECT) };
    let script = parser::parse(&record.script, "checkpoint", &options)
        .map_err(|error| unfit(error.to_string()))?;
    let bred = record
        .bred_script(script.compacted())
        .ok_or_else(|| unfit("its fingerprint is not a number".to_owned()))?;
    if [canonical_hash, hash_without_bound].iter().all(|it| it(&bred.script) != bred.fingerprint) {
        return Err(unfit("its script does not match its fingerprint".to_owned()));
    }
    let known = known(Arc::new(bred), setup, recorder)?;
    Ok(Member {
        known,
        coverage_score: record.coverage_score,
        rank: record.rank,
        crowding: record.crowding.map(f64::from_bits),
        fruitless: record.fruitless,
        breeds: record.breeds,
    })
}

/// The evaluation of a script from the record. One that is lost is made again, and shows
/// perhaps something else; all others that the checkpoint depends on stay what they were.
fn known(
    bred: Arc<BredScript>,
    setup: &Setup<'_>,
    recorder: &mut Recorder,
) -> Result<Known, FuzzRunError> {
    if let Some(mut known) = recorded(Arc::clone(&bred), setup, recorder)? {
        let trace = known.trace_lines.and_then(|lines| recorder.traces().load(known.id(), lines));
        Arc::make_mut(&mut known.evaluated).observation.trace = trace.map(Arc::new);
        return Ok(known);
    }
    let Source::Solvers { evaluate, .. } = setup.source else {
        return Err(FuzzRunError::Checkpoint(format!(
            "the evaluation of script {} is lost",
            bred.id
        )));
    };
    setup.warn(&format!("the evaluation of script {} is lost; it is made again", bred.id));
    let observation = evaluate.observe(&bred, setup.interrupt)?;
    let evaluated = Evaluated::new(bred, observation, setup.config.limit);
    let trace_lines = recorder.evaluation_again(&evaluated, recorder.log().spent())?;
    Ok(Known::new(evaluated, trace_lines, Behaviour::default()).without_partial_counts(setup))
}

/// The recorded evaluation of a script, without its trace.
fn recorded(
    bred: Arc<BredScript>,
    setup: &Setup<'_>,
    recorder: &Recorder,
) -> Result<Option<Known>, FuzzRunError> {
    let Some(found) = recorder.log().find(bred.fingerprint)? else {
        return Ok(None);
    };

    let evaluated = Evaluated::new(bred, found.observation, setup.config.limit);
    let known = Known::new(evaluated, found.trace_lines, found.details.behaviour);
    Ok(Some(known.without_partial_counts(setup)))
}

/// The state with what follows from the recorded generations: schedule, seeds, blocks and corpus.
fn with_evaluations(
    mut state: State,
    setup: &Setup<'_>,
    recorder: &Recorder,
) -> Result<State, FuzzRunError> {
    let next = state.next_generation();
    if state.schedule.is_none() && !setup.config.variant.takes_any_theory() {
        return Ok(state);
    }
    // The generation of each script that was ever in the corpus.
    let mut births = Vec::new();
    for row in each_row::<EvaluationRow>(&recorder.directory().path(names::EVALUATIONS))? {
        let Some(row) = Some(row?).filter(|row| row.generation < next) else { continue };
        state.note_row(&row, setup);
        if setup.code.is_some() {
            let blocks = recorded_blocks(&row, recorder)?;
            setup.breakpoints.inspect(|breakpoints| breakpoints.count(&blocks));
            state.exploration.note(&row, &blocks, setup);
            births
                .extend(state.exploration.is_in_corpus(row.id).then_some((row.id, row.generation)));
        }
    }
    births.retain(|&(id, _)| state.exploration.is_in_corpus(id));
    births.dedup_by_key(|&mut (_, generation)| generation);
    for (_, generation) in births {
        for bred in recorder.scripts().generation(generation)?.unwrap_or_default() {
            if state.exploration.is_in_corpus(bred.id.0)
                && let Some(script) = recorded(bred, setup, recorder)?
            {
                state.exploration.keep(&script);
            }
        }
    }
    Ok(state)
}

/// None if the log has lost the evaluation: its blocks then count as new when they are reached
/// again.
fn recorded_blocks(row: &EvaluationRow, recorder: &Recorder) -> Result<Vec<u32>, FuzzRunError> {
    let Ok(fingerprint) = u128::from_str_radix(&row.fingerprint, 16) else { return Ok(Vec::new()) };
    Ok(recorder.log().find(fingerprint)?.map_or_default(|found| found.details.behaviour.blocks))
}
