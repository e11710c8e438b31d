//! Releases 1 to 4 of a solver that answers by a rule, so that an analysis starts no process.

use std::collections::BTreeSet;
use std::path::Path;
use std::time::Duration;

use super::super::{Analysis, Fit, Result, SolverAccess};
use crate::defects::explain::stacks::Stacks;
use crate::defects::explain::{Change, Sampled};
use crate::defects::oracle::judge::{RunLog, Source, Symptom, Thresholds};
use crate::defects::oracle::prover::{Prover, Question, Reply};
use crate::defects::store::signature::Pairing;
use crate::defects::store::tests::empty;
use crate::defects::store::{Setting, Work};
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::fragment::Fragment;
use msf_smt::smtlib::printer::print_term;
use msf_smt::smtlib::script::Script;
use msf_smt::smtlib::term::TermId;
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::settings::{OptionChange, OptionChangeKind};

/// One run, as the rule sees it.
pub(super) struct Call<'a> {
    pub(super) release: u32,
    pub(super) arguments: &'a [String],
    pub(super) seed: u32,
    pub(super) text: &'a str,
}

impl Call<'_> {
    pub(super) fn has(&self, argument: &str) -> bool {
        self.arguments.iter().any(|it| it == argument)
    }
}

pub(super) type Rule = fn(&Call<'_>) -> Answer;

#[derive(Clone, Debug)]
struct Release {
    name: String,
    number: u32,
    version: String,
    arguments: Vec<String>,
    rule: Rule,
    /// CPU seconds after which a timeout of the rule ends in `sat`.
    slow_seconds: f64,
}

impl Prover for Release {
    fn name(&self) -> &str {
        &self.name
    }

    fn version(&self) -> &str {
        &self.version
    }

    fn dialect(&self) -> Dialect {
        Dialect::SmtLib26
    }

    fn with_options(&self, options: &str) -> Option<Box<dyn Prover>> {
        let arguments = options.split(' ').map(str::to_owned).collect();
        Some(Box::new(Release { name: format!("z3 {options}"), arguments, ..self.clone() }))
    }

    fn ask(&self, question: &Question<'_>, _: &Interrupt) -> Result<Reply> {
        let text = question.script.print_as(self.dialect());
        let mut answer = (self.rule)(&Call {
            release: self.number,
            arguments: &self.arguments,
            seed: question.seed.unwrap_or(0),
            text: &text,
        });

        let needed = match answer {
            Answer::Timeout => self.slow_seconds,
            // Giving up takes longer than a quick check.
            Answer::Unknown(_) => 0.4,
            _ => 0.01,
        };
        let cpu_seconds = needed.min(question.limit.as_secs_f64());
        if cpu_seconds < needed {
            answer = Answer::Timeout;
        } else if answer == Answer::Timeout {
            answer = Answer::Sat;
        }

        let output = format!("{}\n()\n", answer.name());
        let timed = Timed::new(answer, cpu_seconds);
        Ok(Reply { timed, command: String::new(), output })
    }
}

pub(super) struct Releases {
    all: [Release; 4],
    options: Vec<OptionChange>,
    /// What the target and the reference simplify the text of a term to.
    pub(super) simplified: fn(&str) -> [&str; 2],
}

impl Releases {
    /// Release 4 is the target. It has the changed default `old`, and the switches `0` to `39`.
    pub(super) fn new(rule: Rule) -> Self {
        let release = |number| Release {
            name: "z3".to_owned(),
            number,
            version: format!("{number}.0"),
            arguments: Vec::new(),
            rule,
            slow_seconds: f64::INFINITY,
        };
        let switch = |number: u32| OptionChange {
            argument: number.to_string(),
            kind: OptionChangeKind::NewSwitchOn,
        };
        let default =
            OptionChange { argument: "old".into(), kind: OptionChangeKind::ChangedDefault };

        Releases {
            all: [1, 2, 3, 4].map(release),
            options: (0..40).map(switch).chain([default]).collect(),
            simplified: |term| [term, term],
        }
    }

    /// Lets each slow run answer after so many CPU seconds.
    pub(super) fn answer_after(mut self, seconds: f64) -> Self {
        for release in &mut self.all {
            release.slow_seconds = seconds;
        }
        self
    }

    /// Runs a step on a search's script, with a limit of 1 s.
    pub(super) fn analyse<T>(&self, step: impl FnOnce(Analysis<'_>) -> Result<T>) -> T {
        let setting = empty(Path::new("")).setting().clone();
        let interrupt = Interrupt::new();
        let threads = msf_support::threads::thread_pool(1).expect("a thread");
        let analysis = Analysis {
            solvers: self,
            setting: &Setting { has_versions: true, family: "z3".into(), ..setting },
            pairing: Pairing::Releases,
            log: &RunLog::default(),
            thresholds: Thresholds {
                source: Source::Search,
                limit: Duration::from_secs(1),
                confirm_limit: Duration::from_secs(4),
            },
            fit: Fit::default(),
            symptom: Symptom::NoAnswer,
            known: &[],
            fragment: &Fragment::standard(),
            work: &Work::new(&threads, &interrupt),
        };
        step(analysis).expect("no interrupt")
    }
}

impl SolverAccess for Releases {
    fn target(&self) -> &dyn Prover {
        &self.all[3]
    }

    fn reference(&self) -> &dyn Prover {
        &self.all[0]
    }

    fn any_reference(&self) -> &dyn Prover {
        self.reference()
    }

    fn releases(&self) -> Vec<&dyn Prover> {
        vec![&self.all[1], &self.all[2]]
    }

    fn verifiers(&self) -> Vec<&dyn Prover> {
        Vec::new()
    }

    fn target_build(&self, _: &Work<'_>) -> Result<Option<String>> {
        Ok(Some("tonight".into()))
    }

    fn option_changes(&self, _: &Work<'_>) -> Result<&[OptionChange]> {
        Ok(&self.options)
    }

    fn quick_limit(&self, _: &Work<'_>) -> Result<Duration> {
        Ok(Duration::from_millis(60))
    }

    fn sample_target(&self, _: &Script, _: Duration, _: &Work<'_>) -> Result<Sampled> {
        let mut stacks = Stacks::default();
        stacks.add(&["smt::theory_seq::branch".to_owned()]);
        Ok(Sampled { run: None, stacks: Ok(stacks) })
    }

    fn simplify(
        &self,
        script: &Script,
        terms: &[TermId],
        _: &Work<'_>,
    ) -> Result<Vec<Option<[String; 2]>>> {
        let results = |&term: &TermId| {
            let text = print_term(&script.terms, term, Dialect::SmtLib26).ok()?;
            Some((self.simplified)(&text).map(str::to_owned))
        };
        Ok(terms.iter().map(results).collect())
    }

    fn changes_run(
        &self,
        _: &Script,
        _: Option<&[TermId]>,
        _: Duration,
        _: &Work<'_>,
    ) -> Result<BTreeSet<Change>> {
        Ok(BTreeSet::new())
    }
}
