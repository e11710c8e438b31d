//! Learning a pattern from a reduced core, by intervention: which application in it makes the
//! target slow, and what of that matters.
//!
//! An application is *needed* if the target is quick with a fresh variable in its place. Of each of
//! its arguments it is asked whether a fresh variable keeps the target slow, and of those of which
//! it does, whether literals do, too: beside variables, since of two arguments of which one has to
//! be a variable, each may be a literal. A pattern then has to prove itself on fresh scripts that
//! contain it ([`super::sample`]): where most of them are quick, it is not the application alone
//! that is slow, and the next larger one is tried. Where no application is slow by itself, it is
//! what the core asserts together ([`assertions`]).

mod assertions;
mod study;

use self::study::Study;
use super::pattern::{Pattern, PlaceholderKind};
use super::sample::Sampler;
use super::wider::widened;
use crate::defects::oracle::OracleError;
use msf_smt::generator::{PRESETS, Preset};
use msf_smt::smtlib::fragment::Fragment;
use msf_smt::smtlib::script::Script;
use msf_smt::smtlib::symbol::Symbol;
use msf_smt::smtlib::term::{Head, TermId, Terms};
use msf_support::order::Order;
use msf_support::random::{FuzzRng, between};

/// Whether the target is slow on a script.
pub(super) type IsSlow<'a> = &'a mut dyn FnMut(&Script) -> Result<bool, OracleError>;

/// Fresh scripts on which a pattern has to prove itself.
pub(super) const SAMPLES: u32 = 20;
/// Where the target is slow on all of the first scripts, so many decide. Quick ones cost nothing,
/// and all are tried.
const FIRST_SAMPLES: u32 = 6;
/// How many scripts with wider bit-vectors are tried; most of them decide.
const WIDER_SAMPLES: u32 = 5;
/// By how many bits they are wider, at most.
const WIDER_BITS: u32 = 16;
/// Applications that only say how others hang together.
const CONNECTIVES: [&str; 6] = ["not", "and", "or", "=>", "xor", "ite"];
/// Applications that are tried in a core, the smallest first: a reduced core has few.
const MOST_APPLICATIONS: usize = 12;

#[derive(Clone, Debug, Default)]
pub(crate) struct Lesson {
    /// The pattern that proved itself; none if none did.
    pub pattern: Option<Trial>,
    /// Those that were too general, in the order in which they were tried.
    pub refused: Vec<Trial>,
}

/// A pattern, and how it did on fresh scripts that contain it.
#[derive(Clone, Debug)]
pub(crate) struct Trial {
    pub pattern: Pattern,
    /// Scripts on which the target is slow.
    pub slow: u32,
    /// Scripts that were tried: no more than it takes to decide.
    pub tried: u32,
}

impl Trial {
    /// Whether the target is slow on half of the scripts at least.
    pub(crate) fn is_passed(&self) -> bool {
        self.tried > 0 && 2 * self.slow >= self.tried
    }
}

/// Asks the target about scripts of a fragment, and keeps what comes of that.
struct Learner<'a> {
    sampler: Sampler,
    rng: &'a mut FuzzRng,
    is_slow: IsSlow<'a>,
    lesson: Lesson,
}

impl<'a> Learner<'a> {
    fn new(fragment: &Fragment, rng: &'a mut FuzzRng, is_slow: IsSlow<'a>) -> Self {
        Learner { sampler: Sampler::new(fragment), rng, is_slow, lesson: Lesson::default() }
    }

    /// Whether a pattern proves itself, and so is what was learned.
    fn takes(&mut self, pattern: &Pattern) -> Result<bool, OracleError> {
        let mut trial = self.try_out(pattern)?;
        let is_passed = trial.is_passed();
        if is_passed {
            trial.pattern.wider = self.is_slow_when_wider(pattern)?;
            self.lesson.pattern = Some(trial);
        } else {
            self.lesson.refused.push(trial);
        }
        Ok(is_passed)
    }

    /// Tries a pattern on fresh scripts that contain it, [`SAMPLES`] at most.
    fn try_out(&mut self, pattern: &Pattern) -> Result<Trial, OracleError> {
        let mut trial = Trial { pattern: pattern.clone(), slow: 0, tried: 0 };
        while trial.tried < SAMPLES {
            let Some(script) = self.sampler.script(pattern, self.rng) else { break };
            trial.tried += 1;
            trial.slow += u32::from((self.is_slow)(&script)?);
            let quick = trial.tried - trial.slow;
            let is_plain = trial.slow == FIRST_SAMPLES && quick == 0;
            if is_plain || 2 * trial.slow >= SAMPLES || 2 * quick > SAMPLES {
                break;
            }
        }
        Ok(trial)
    }

    /// Whether the target is slow on most of a few fresh scripts that contain a pattern with wider
    /// bit-vectors; not so if it has none that could be wider.
    fn is_slow_when_wider(&mut self, pattern: &Pattern) -> Result<bool, OracleError> {
        let (mut slow, mut quick) = (0, 0);
        while slow.max(quick) <= WIDER_SAMPLES / 2 {
            let wide = widened(pattern, between(self.rng, 1, WIDER_BITS));
            let Some(script) = wide.and_then(|wide| self.sampler.script(&wide, self.rng)) else {
                return Ok(false);
            };
            if (self.is_slow)(&script)? { slow += 1 } else { quick += 1 }
        }
        Ok(slow > quick)
    }
}

/// The fragment in the logic that a core sets, if that has a grammar of its own: its pattern is
/// tried on scripts of that. Reduction mostly drops `set-logic`, so a core outside the fragment
/// gets the first such logic that admits it.
fn in_logic_of(core: &Script, fragment: &Fragment) -> Fragment {
    let own = core.logic().filter(|logic| Preset::of_logic(logic.as_str()).is_some());
    if let Some(logic) = own {
        return fragment.in_logic(logic.as_str());
    }
    let others = PRESETS.iter().map(|preset| fragment.in_logic(preset.logic));
    std::iter::once(fragment.clone())
        .chain(others)
        .find(|it| it.admits(core).is_ok())
        .unwrap_or_else(|| fragment.clone())
}

/// Learns the pattern of a reduced core, which gets this name. Every question is one script for
/// `is_slow`.
pub(crate) fn learn(
    core: &Script,
    name: &str,
    fragment: &Fragment,
    rng: &mut FuzzRng,
    is_slow: IsSlow<'_>,
) -> Result<Lesson, OracleError> {
    let fragment = in_logic_of(core, fragment).admitting(core);
    let mut learner = Learner::new(&fragment, rng, is_slow);
    let mut tried: Vec<String> = Vec::new();
    for term in applications(core).into_iter().take(MOST_APPLICATIONS) {
        let mut study = Study { core: core.clone(), root: term, learner: &mut learner };
        if !study.is_needed()? {
            continue;
        }
        let pattern = study.generalised(Symbol::new(name))?;
        let text = pattern.to_string();
        if tried.contains(&text) {
            continue;
        }
        tried.push(text);
        if learner.takes(&pattern)? {
            return Ok(learner.lesson);
        }
    }
    assertions::learn(core, Symbol::new(name), &mut learner)?;
    Ok(learner.lesson)
}

/// The closed applications of theory operators in what a script asserts, the smallest first.
fn applications(script: &Script) -> Vec<TermId> {
    let terms = &script.terms;
    let is_one = |&term: &TermId| {
        let Head::Operator(op) = terms.head(term) else { return false };
        terms.is_closed(term) && !is_value(terms, term) && !CONNECTIVES.contains(&op.name())
    };
    let mut found: Vec<TermId> = terms.subterms(script.assertions()).filter(is_one).collect();
    let tokens = terms.written_sums(|_| 1);
    found.order_by_key(|&term| (tokens[term.0 as usize], term));
    found
}

/// Whether no variable occurs in a term, so that a solver can evaluate it.
fn is_value(terms: &Terms, term: TermId) -> bool {
    !PlaceholderKind::NotLiteral.takes(terms, term)
}

#[cfg(test)]
mod tests;
