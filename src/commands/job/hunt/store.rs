//! The folder of a hunt: DIR/findings/NNN for each defect, repetitions counted, and DIR/hunt.json.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use anyhow::Context;

use super::defects::{Defects, Key};
use super::small::Small;
use super::watch::Watch;
use crate::defects::hunt::choices::Minimise;
use crate::defects::hunt::likeness::Likeness;
use crate::defects::hunt::outcome::{Defect, Outcome, names};
use crate::defects::hunt::plainest::{options, plainest};
use crate::defects::hunt::shown::Shown;
use crate::defects::hunt::{Ended, Found, InternalError, Keeper, Kept, State};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::each_query::AnswerCheck;
use crate::defects::oracle::prover::Prover;
use crate::defects::reports::public::PRIVATE_NAMES;
use crate::defects::shape::shape;
use msf_smt::operator::storm::Bounds;
use msf_smt::smtlib::dialect::Dialect;
use msf_solvers::solver::process::Interrupt;
use msf_support::failure::NotWritten;
use msf_support::isolate::isolated;
use msf_support::storage::{internal_errors, names as record_names, rendered, write_atomically};

/// How often the summary is written, but for when there is a new defect: a hunt that is killed
/// repeats what came after.
const SAVE_INTERVAL: Duration = Duration::from_secs(1);

/// CPU time, in limits of a run, for asking configurations with fewer options about a finding.
const MOST_LIMITS_FOR_OPTIONS: u32 = 20;

/// How findings are kept.
#[derive(Clone, Debug)]
pub(in crate::commands::job) struct Keeping {
    /// The folder.
    pub(in crate::commands::job) out: PathBuf,
    /// CPU time of each run.
    pub(in crate::commands::job) limit: Duration,
    /// How scripts are made small.
    pub(in crate::commands::job) minimise: Minimise,
    /// The bounds that STORM's minimising begins with.
    pub(in crate::commands::job) bounds: Bounds,
    /// Decides what is random.
    pub(in crate::commands::job) seed: u64,
    /// What an earlier hunt in this folder came to, which goes on.
    pub(in crate::commands::job) before: Outcome,
    /// Solvers that the user did not name, and that only verify answers.
    pub(in crate::commands::job) helpers: Vec<String>,
    /// Whether no script comes from a user's file.
    pub(in crate::commands::job) is_generated: bool,
    /// When it has to end.
    pub(in crate::commands::job) deadline: Option<Instant>,
}

/// Keeps findings as they come.
pub(super) struct Store<'a> {
    pub(super) keeping: Keeping,
    pub(super) provers: &'a [&'a dyn Prover],
    pub(super) interrupt: &'a Interrupt,
    watch: &'a dyn Watch,
    folder: PathBuf,
    /// The defects, and how each is told from others.
    defects: Defects,
    /// Where the hunt is: the defects are counted up to there.
    state: State,
    begun: Instant,
    saved: Option<Instant>,
}

impl<'a> Store<'a> {
    /// A store in a folder that need not exist. What it holds of an earlier hunt stays, but for
    /// what that hunt has not counted.
    pub(super) fn create(
        keeping: Keeping,
        provers: &'a [&'a dyn Prover],
        watch: &'a dyn Watch,
        interrupt: &'a Interrupt,
    ) -> anyhow::Result<Self> {
        let folder = keeping.out.join(names::FINDINGS);
        fs::create_dir_all(&folder)
            .map_err(|source| NotWritten { path: folder.clone(), source })?;
        let Outcome { tally, position, defects, seen, .. } = &keeping.before;
        let state = State { tally: tally.clone(), position: *position };
        let defects = Defects::new(defects, seen);
        for (name, path) in rendered::list(&folder) {
            let is_counted = defects.list().iter().any(|defect| *defect.number == *name);
            if name.parse::<u32>().is_ok() && !is_counted {
                rendered::give_up(&path, &is_of_finding)?;
            }
        }
        let begun = Instant::now();
        Ok(Store { keeping, provers, interrupt, watch, folder, defects, state, begun, saved: None })
    }

    /// Keeps a finding, or counts it as a repetition; minimising may take what is `left` of CPU
    /// time.
    fn kept(&mut self, found: &Found, left: Option<Duration>) -> anyhow::Result<Kept> {
        let key = Key::of(found);
        if let Some(index) =
            self.defects.known(&key).filter(|&index| self.defects.is_repeated(index, found))
        {
            self.defects.repeat(index, found);
            return Ok(Kept::default());
        }
        let mut internal_error = None;
        let limit = self.keeping.limit;
        let allowance = left.map_or(limit * MOST_LIMITS_FOR_OPTIONS, |left| {
            left.min(limit * MOST_LIMITS_FOR_OPTIONS)
        });
        let plainer =
            isolated(|| plainest(found, self.provers, (limit, allowance), self.interrupt));
        let (found, asking) = match plainer {
            Ok(Err(OracleError::Interrupted)) => (found.clone(), 0.0),
            Ok(plainer) => plainer?,
            Err(message) => {
                internal_error = Some(InternalError::on(&found.case, message));
                (found.clone(), 0.0)
            }
        };
        let (found, left) =
            (&found, left.map(|left| left.saturating_sub(Duration::from_secs_f64(asking))));
        let mut small = isolated(|| self.made_small(found, left)).unwrap_or_else(|message| {
            internal_error = Some(InternalError::on(&found.case, message));
            Ok(Small::not_at_all(&found.case.script, 0.0, Some("this program failed on it")))
        })?;
        let kept = |seconds| Kept { seconds: seconds + asking, internal_error };
        let shape = format!("{:032x}", shape(&small.script));
        let same_shape = self.defects.of_shape(found, &shape);
        if let Some(index) = same_shape.filter(|&index| self.defects.is_repeated(index, found)) {
            self.defects.repeat(index, found);
            self.defects.remember(key, index);
            return Ok(kept(small.seconds));
        }
        let shown = self.shown(found, &mut small)?;
        let mut seconds = small.seconds;
        // One that was seen once must not hide one that can be repeated.
        if let Some(index) = self.defects.known(&key).or(same_shape).filter(|_| shown.is_once()) {
            self.defects.repeat(index, found);
            return Ok(kept(seconds));
        }
        if self.interrupt.is_set() {
            small
                .note
                .get_or_insert_with(|| "only partly reduced: the hunt was stopped".to_owned());
        }
        let likeness = Likeness::of(found, shown.script());
        let like = self.defects.like(likeness.as_ref());
        let marks = Marks { like, likeness, shape };
        let defect = self.write(found, &shown, small.note, marks, &mut seconds)?;
        let note = defect.size_note.as_ref().map(|note| format!(" ({note})")).unwrap_or_default();
        self.watch
            .say(&format!("{}: {}; {} bytes{note}", defect.number, defect.because, defect.bytes));
        self.defects.add(key, defect, found);
        Ok(kept(seconds))
    }

    /// The dialect of the solver that is wrong.
    pub(super) fn dialect(&self, found: &Found) -> Dialect {
        let guilty = found.finding.solvers.first();
        let prover =
            self.provers.iter().find(|prover| Some(prover.name()) == guilty.map(String::as_str));
        prover.map_or(Dialect::SmtLib26, |prover| prover.dialect())
    }

    fn judge(&self) -> AnswerCheck<'a> {
        AnswerCheck { provers: self.provers, limit: self.keeping.limit, interrupt: self.interrupt }
    }

    /// The finding on the small script if all solvers were asked about that and it shows there;
    /// else as it was found.
    fn shown<'f>(&self, found: &'f Found, small: &mut Small) -> anyhow::Result<Shown<'f>> {
        for script in [&small.script, &found.case.script] {
            match Shown::asked(found, script, self.judge(), &mut small.seconds) {
                Ok(Some(shown)) => return Ok(shown),
                Ok(None) => {
                    small.note = Some(
                        "not reduced: the reduced script did not reproduce the finding".to_owned(),
                    );
                }
                Err(OracleError::Interrupted) => break,
                Err(error) => return Err(error.into()),
            }
        }
        small.note = Some("not reduced: the hunt was stopped".to_owned());
        Ok(Shown::as_found(found, self.provers))
    }

    /// Writes the first finding of each kind about a helper solver. It is neither reduced nor
    /// counted as a defect.
    fn keep_apart(&self, found: &Found) -> anyhow::Result<()> {
        let folder = self.keeping.out.join(names::HELPERS);
        let name = internal_errors::file_name(&format!(
            "{}-{}",
            found.finding.programs().join("-"),
            found.finding.kind
        )) + ".md";
        if folder.join(&name).exists() {
            return Ok(());
        }
        fs::create_dir_all(&folder)
            .map_err(|source| NotWritten { path: folder.clone(), source })?;

        let shown = Shown::as_found(found, self.provers);
        let page = shown.public_page(self.keeping.is_generated, None, self.judge(), &mut 0.0)?;
        write(&folder, &name, &page.markdown)
    }

    /// Writes a defect's folder.
    fn write(
        &self,
        found: &Found,
        shown: &Shown<'_>,
        note: Option<String>,
        marks: Marks,
        seconds: &mut f64,
    ) -> anyhow::Result<Defect> {
        let number = format!("{:03}", self.defects.list().len() + 1);
        let folder = self.folder.join(&number);
        // What a hunt that was killed within a finding left.
        if folder.exists() {
            rendered::give_up(&folder, &is_of_finding)?;
        }
        fs::create_dir_all(&folder)
            .map_err(|source| NotWritten { path: folder.clone(), source })?;
        let (finding, assignment) = (shown.finding(), shown.assignment());
        let (whole, reduced) =
            (Shown::as_found(found, self.provers).text(self.provers)?, shown.text(self.provers)?);
        let defect = Defect {
            number,
            kind: finding.kind,
            found_as: (found.finding.kind != finding.kind).then_some(found.finding.kind),
            logic: found.case.script.logic().map(|logic| logic.as_str().to_owned()),
            incremental: found.case.script.is_incremental(),
            options: found.finding.solvers.first().map_or(0, |solver| options(solver)),
            solvers: found.finding.solvers.clone(),
            because: finding.because.clone(),
            evidence: finding.evidence.clone(),
            seed: found.case.seed.clone(),
            script_number: u64::from(found.case.number),
            times: 1,
            once: shown.is_once(),
            unfinished: false,
            like: marks.like,
            likeness: marks.likeness,
            shape: marks.shape,
            bytes: reduced.len(),
            lines: reduced.lines().count(),
            bytes_before: whole.len(),
            size_note: note,
        };
        let is_generated = self.keeping.is_generated;
        let page =
            shown.public_page(is_generated, defect.size_note.as_deref(), self.judge(), seconds)?;
        write(&folder, names::SCRIPT, &whole)?;
        write(&folder, names::REDUCED, &reduced)?;
        if !assignment.is_empty() {
            write(&folder, ASSIGNMENT, &assignment)?;
        }
        if let Some(names) = &page.names {
            write(&folder, PRIVATE_NAMES, names)?;
        }
        write(&folder, names::REPORT, &page.markdown)?;
        let support = shown.measure_support(self.judge());
        write(&folder, names::FINDING_JSON, &shown.json(&defect, support, is_generated)?)?;
        Ok(defect)
    }

    /// Writes what there is so far.
    fn summarise(&mut self, ended: Option<Ended>) -> anyhow::Result<Outcome> {
        self.saved = Some(Instant::now());
        let outcome = Outcome {
            complete: ended.is_some_and(|ended| ended != Ended::Interrupted),
            ended,
            position: self.state.position,
            wall_seconds: self.keeping.before.wall_seconds + self.begun.elapsed().as_secs_f64(),
            tally: self.state.tally.clone(),
            defects: self.defects.list().to_vec(),
            seen: self.defects.seen(),
        };
        write(&self.keeping.out, names::HUNT, &serde_json::to_string_pretty(&outcome)?)?;
        Ok(outcome)
    }

    /// Writes all that the hunt came to, and the scripts on which this program itself failed.
    /// `ended` is why it is over; none if it failed.
    pub(super) fn finish(mut self, ended: Option<Ended>) -> anyhow::Result<Outcome> {
        self.defects.take_back();
        let outcome = self.summarise(ended)?;
        write(&self.keeping.out, names::TABLES, &outcome.tables())?;
        let folder = self.keeping.out.join(record_names::INTERNAL_ERRORS);
        for (number, error) in (1..).zip(&outcome.tally.internal_errors) {
            internal_errors::keep(&folder, &format!("{number:03}"), &error.message, &error.script)?;
        }
        Ok(outcome)
    }
}

impl Keeper<anyhow::Error> for Store<'_> {
    fn keep(&mut self, found: Found, left: Option<Duration>) -> anyhow::Result<Kept> {
        if found.finding.solvers.iter().all(|solver| self.keeping.helpers.contains(solver)) {
            return self.keep_apart(&found).map(|()| Kept::default());
        }
        self.watch.minimising(Some(&found));
        let kept = self.kept(&found, left);
        self.watch.minimising(None);
        kept
    }

    fn settle(&mut self, state: &State) -> anyhow::Result<()> {
        self.state.clone_from(state);
        self.watch.stands(state, self.defects.list());
        let is_new = self.defects.settle();
        if is_new || self.saved.is_none_or(|saved| saved.elapsed() >= SAVE_INTERVAL) {
            // What cannot be written now shows at the end, too.
            if let Err(error) = self.summarise(None) {
                tracing::warn!(
                    error = format!("{error:#}"),
                    "the hunt so far could not be summarised"
                );
            }
        }
        Ok(())
    }
}

/// By what a defect is told from others.
struct Marks {
    like: Option<String>,
    likeness: Option<Likeness>,
    shape: String,
}

const ASSIGNMENT: &str = "assignment.smt2";

/// Whether we write a file of this name in the folder of a finding.
fn is_of_finding(name: &str) -> bool {
    [names::SCRIPT, names::REDUCED, ASSIGNMENT, PRIVATE_NAMES, names::REPORT, names::FINDING_JSON]
        .contains(&name)
}

fn write(folder: &Path, name: &str, text: &str) -> anyhow::Result<()> {
    write_atomically(&folder.join(name), text.as_bytes()).context("the finding is lost")
}
