//! The steps on a suspect and on a finding: all solvers are heard, the script is reduced, and the
//! finding gets its origin and its report. Runs, triages, comparisons and hunts share them.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use super::choices::Minimise;
use super::findings::{Fact, Findings, Progress, Report, Sighting};
use super::found::Found;
use super::likeness::{Likeness, list_commands};
use super::outcome::{Defect, Origin, names};
use super::plainest::plainest;
use super::shown::Shown;
use super::shown::report::Remarks;
use super::small::{STOPPED, Small};
use super::source::Case;
use super::{InternalError, Screening, Tally};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::correctness::{FindingKind, options};
use crate::defects::oracle::each_query::AnswerCheck;
use crate::defects::oracle::prover::Prover;
use crate::defects::reports::growth::PROGRAM;
use crate::defects::reports::public::PRIVATE_NAMES;
use crate::defects::shape::shape;
use msf_smt::operator::storm::Bounds;
use msf_smt::smtlib::canonical::canonical_hash;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::parser::{ParseOptions, parse_keeping};
use msf_support::isolate::isolated;
use msf_support::storage::internal_errors::file_name;

/// CPU time, in limits of a run, for asking configurations with fewer options about a finding.
const MOST_LIMITS_FOR_OPTIONS: u32 = 20;

/// The solvers of one step, and what it may spend.
pub(crate) struct Jury<'a> {
    pub(crate) check: AnswerCheck<'a>,
    /// The names of those that the user did not name, and that only verify answers.
    pub(crate) helpers: Vec<&'a str>,
    /// Earlier releases of the first solver, the oldest first.
    pub(crate) releases: Vec<&'a dyn Prover>,
    pub(crate) minimise: Minimise,
    /// The bounds and the seed of STORM's minimising.
    pub(crate) storm: (Bounds, u64),
    /// Whether the script comes from no file of the user's.
    pub(crate) is_generated: bool,
    /// CPU time after which a reduction pauses.
    pub(crate) left: Option<Duration>,
    /// It pauses then too, so that a deadline leaves time for the report.
    pub(crate) pauses_at: Option<Instant>,
    /// Whether a hunt that goes on will find it again, so that it must take no number yet.
    pub(crate) is_provisional: bool,
    pub(crate) findings: &'a Findings,
    seconds: Cell<f64>,
    failures: RefCell<Vec<InternalError>>,
}

impl<'a> Jury<'a> {
    pub(crate) fn new(check: AnswerCheck<'a>, findings: &'a Findings) -> Self {
        Jury {
            check,
            helpers: Vec::new(),
            releases: Vec::new(),
            minimise: Minimise::Reduction,
            storm: (Bounds::default(), 0),
            is_generated: false,
            left: None,
            pauses_at: None,
            is_provisional: false,
            findings,
            seconds: Cell::default(),
            failures: RefCell::default(),
        }
    }

    pub(super) fn charge(&self, seconds: f64) {
        self.seconds.update(|it| it + seconds);
    }

    /// Adds the time and the failures of its examinations.
    pub(crate) fn count_in(self, tally: &mut Tally) {
        tally.minimising_seconds += self.seconds.get();
        tally.internal_errors.extend(self.failures.into_inner());
    }

    /// Hears all solvers on a suspect, and examines what that shows.
    pub(crate) fn try_suspect(&self, case: &Case, tally: &mut Tally) -> anyhow::Result<Vec<Fact>> {
        let heard = self.check.hear(case, &Screening::Off)?;
        tally.count(case, &heard);

        let mut facts = Vec::new();
        for found in &heard.found {
            tally.accuse(&found.finding);
            facts.extend(self.examine(found)?);
        }
        Ok(facts)
    }

    /// What a finding adds to the others. An interrupt leaves it unfinished, and is no error.
    pub(crate) fn examine(&self, found: &Found) -> anyhow::Result<Option<Fact>> {
        let sighting = Sighting::of(found);
        if found.finding.solvers.iter().all(|it| self.helpers.contains(&it.as_str())) {
            return self.report_on_helper(found);
        }

        let repeated = self.findings.find_by_seed(found);
        if let Some(position) = repeated.filter(|&it| self.findings.is_repeated(it, found)) {
            return Ok(Some(Fact::Repeated(sighting, position)));
        }
        self.reduce_and_report(found, sighting).map(Some)
    }

    /// Goes on with a paused reduction.
    pub(crate) fn resume(&self, earlier: &Report) -> anyhow::Result<Fact> {
        let unchanged = |progress| Fact::Reported(Box::new(Report { progress, ..earlier.clone() }));
        let found = match self.find_again(earlier) {
            Ok(Some(found)) => found,
            Err(OracleError::Interrupted) => return Ok(unchanged(earlier.progress.clone())),
            Err(error) => return Err(error.into()),
            Ok(None) => {
                // Nobody has seen an unfinished one twice.
                let once = earlier.defect.once || earlier.defect.unfinished;
                let defect = Defect { unfinished: false, once, ..earlier.defect.clone() };
                let report = Report { defect, progress: None, ..earlier.clone() };
                return Ok(Fact::Reported(Box::new(report)));
            }
        };

        let mut report = match self.reduce_and_report(&found, earlier.sighting.clone())? {
            Fact::Reported(report) if report.defect.unfinished => {
                return Ok(unchanged(report.progress));
            }
            // Its new note would call a partly reduced script not reduced.
            Fact::Reported(report)
                if report.progress.is_some() && report.defect.bytes >= earlier.defect.bytes =>
            {
                return Ok(unchanged(report.progress));
            }
            Fact::Reported(report) => report,
            fact => return Ok(fact),
        };

        let Defect { logic, incremental, original, bytes_before, .. } = earlier.defect.clone();
        report.defect = Defect { logic, incremental, original, bytes_before, ..report.defect };
        let as_found = earlier.files.get_key_value(names::SCRIPT);
        report.files.extend(as_found.map(|(name, text)| (name.clone(), text.clone())));
        Ok(Fact::Reported(report))
    }

    /// The finding on the script at which its reduction has paused, if it still shows there.
    fn find_again(&self, earlier: &Report) -> Result<Option<Found>, OracleError> {
        let Some(Progress { script, assignment, grown }) = &earlier.progress else {
            return Ok(None);
        };
        let options = ParseOptions { dialect: Some(Dialect::SmtLib26) };
        let Ok((script, _)) = parse_keeping(script, "", options) else { return Ok(None) };

        let Sighting { seed, script: number, kind, programs, .. } = &earlier.sighting;
        let mut case = Case::open(seed.clone(), *number, script.clone());
        case = case.move_to(&script, assignment.as_deref());
        case.tests_options = true;
        case.seeks_all_kinds = true;
        case.grown.clone_from(grown);

        let heard = self.check.hear(&case, &Screening::Off)?;
        self.charge(heard.seconds);
        let is_same = |it: &Found| {
            it.finding.programs() == *programs
                && [*kind, earlier.defect.kind].contains(&it.finding.kind)
        };
        Ok(heard.found.into_iter().find(is_same))
    }

    fn reduce_and_report(&self, found: &Found, sighting: Sighting) -> anyhow::Result<Fact> {
        let reduce = || {
            let found = self.use_fewest_options(found)?;
            anyhow::Ok((self.make_small(&found)?, found))
        };
        let (mut small, found) = isolated(reduce).unwrap_or_else(|message| {
            self.failures.borrow_mut().push(InternalError::on(&found.case, message));
            Ok((Small::not_at_all(&found.case, Some("this program failed on it")), found.clone()))
        })?;

        // A defect that has its number keeps it, whatever its script becomes.
        let is_new = self.findings.find(&sighting).is_none_or(|it| it.defect.unfinished);
        let shape = format!("{:032x}", shape(&small.script));
        let alike = self.findings.find_by_shape(&found, &shape).filter(|_| is_new);
        if let Some(position) = alike.filter(|&it| self.findings.is_repeated(it, &found)) {
            return Ok(Fact::Repeated(sighting, position));
        }

        let progress = small.save_progress(&found, self.check.provers);
        let shown = self.show(&found, &mut small)?;
        // One that was seen once must not hide one that can be repeated.
        let earlier = self.findings.find_by_seed(&found).or(alike);
        if let Some(position) = earlier.filter(|_| is_new && shown.is_once()) {
            return Ok(Fact::Repeated(sighting, position));
        }

        let (mut defect, files) = self.describe(&found, &shown, &small, shape)?;
        defect.unfinished = self.check.interrupt.is_set() || self.is_provisional;
        Ok(Fact::Reported(Box::new(Report {
            progress: progress.filter(|_| small.is_paused || defect.unfinished),
            details: shown.list_details(self.check, self.is_generated),
            sighting,
            defect,
            files,
        })))
    }

    fn use_fewest_options(&self, found: &Found) -> Result<Found, OracleError> {
        let AnswerCheck { provers, limit, interrupt } = self.check;
        let allowance = self.left.unwrap_or(Duration::MAX).min(limit * MOST_LIMITS_FOR_OPTIONS);

        let (plainer, seconds) = match plainest(found, provers, (limit, allowance), interrupt) {
            Err(OracleError::Interrupted) => (found.clone(), 0.0),
            plainer => plainer?,
        };
        self.charge(seconds);
        Ok(plainer)
    }

    /// The finding on the small script if all solvers were asked about that and it shows there;
    /// else as it was found.
    fn show<'f>(&self, found: &'f Found, small: &mut Small) -> Result<Shown<'f>, OracleError> {
        for script in [small.script.clone(), found.case.script.clone()] {
            match self.pay(|seconds| Shown::asked(found, &script, self.check, seconds)) {
                Ok(Some(shown)) => return Ok(shown),
                Err(OracleError::Interrupted) => break,
                Err(error) => return Err(error),
                Ok(None) => {
                    let why = "the reduced script did not reproduce the finding";
                    *small = Small::not_at_all(&found.case, Some(why));
                }
            }
        }

        *small = Small::not_at_all(&found.case, Some(STOPPED));
        Ok(Shown::as_found(found, self.check.provers))
    }

    /// Charges the seconds that `work` counts.
    pub(super) fn pay<T>(&self, work: impl FnOnce(&mut f64) -> T) -> T {
        let mut seconds = 0.0;
        let result = work(&mut seconds);
        self.charge(seconds);
        result
    }

    /// The row of a finding in the list, and the files of its folder.
    fn describe(
        &self,
        found: &Found,
        shown: &Shown<'_>,
        small: &Small,
        shape: String,
    ) -> anyhow::Result<(Defect, BTreeMap<String, String>)> {
        let finding = shown.finding();
        let has_culprit = finding.kind != FindingKind::Disagreement;
        let origin = match (has_culprit && !shown.is_once()).then(|| self.find_origin(shown)) {
            None | Some(Err(OracleError::Interrupted)) => Origin::default(),
            Some(origin) => origin?,
        };

        let remarks = Remarks {
            grown: small.grown.as_ref(),
            origin: &origin.describe(),
            size_note: small.note.as_deref(),
            is_generated: self.is_generated,
        };
        let page = self.pay(|seconds| shown.public_page(remarks, self.check, seconds))?;
        let whole = Shown::as_found(found, self.check.provers).text(self.check.provers)?;
        let reduced = shown.text(self.check.provers)?;

        let operators = shown.script().telling_operators().into_iter().map(str::to_owned);
        let defect = Defect {
            number: String::new(),
            kind: finding.kind,
            found_as: Some(found.finding.kind).filter(|&it| it != finding.kind),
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
            like: None,
            likeness: Likeness::of(&found.finding, shown.script()),
            shape,
            original: Some(format!("{:032x}", canonical_hash(&found.case.script))),
            bytes: reduced.len(),
            lines: reduced.lines().count(),
            bytes_before: whole.len(),
            size_note: small.note.clone(),
            origin,
            operators: operators.filter(|_| finding.kind == FindingKind::Crash).collect(),
            commands: Some(list_commands(shown.script())),
        };

        let files = [
            (names::SCRIPT, Some(whole)),
            (names::REDUCED, Some(reduced)),
            (names::ASSIGNMENT, Some(shown.assignment()).filter(|it| !it.is_empty())),
            (PROGRAM, small.grown.as_ref().map(|it| it.template.python())),
            (PRIVATE_NAMES, page.names),
            (names::REPORT, Some(page.markdown)),
        ];
        let files = files.into_iter().filter_map(|(name, text)| Some((name.to_owned(), text?)));
        Ok((defect, files.collect()))
    }

    /// The first finding of each kind about a helper gets a page. It is neither reduced nor counted.
    fn report_on_helper(&self, found: &Found) -> anyhow::Result<Option<Fact>> {
        let finding = &found.finding;
        let name = file_name(&format!("{}-{}", finding.programs().join("-"), finding.kind)) + ".md";
        if self.findings.of_helpers.contains_key(&name) {
            return Ok(None);
        }

        let remarks = Remarks { is_generated: self.is_generated, ..Remarks::default() };
        let shown = Shown::as_found(found, self.check.provers);
        let page = self.pay(|seconds| shown.public_page(remarks, self.check, seconds))?;
        Ok(Some(Fact::OfHelper(name, page.markdown)))
    }
}
