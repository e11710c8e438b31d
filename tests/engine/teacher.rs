//! Learns the patterns of slow scripts without a solver.

use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use crate::defects::known::{self, Pattern, Trial};
use crate::defects::store::{Entry, Fact, Work};

/// What scripts are slow for, the first that occurs.
pub(crate) const CULPRITS: [&str; 4] = [
    "(define-fun NAME ((s String) (t String)) Bool (str.prefixof s t))",
    "(define-fun NAME ((s String) (t String)) Bool (str.contains s t))",
    "(define-fun NAME ((s String)) Int (str.len s))",
    "(define-fun NAME ((s String) (n Int)) String (str.at s n))",
];

/// Learns one of the culprits; each lesson costs a second.
#[derive(Default)]
pub(crate) struct Teacher {
    pub(crate) lessons: AtomicU32,
    /// How long a lesson takes.
    pause: Duration,
}

impl Teacher {
    /// One whose lessons take time, in which a process can be killed.
    pub(crate) fn pausing(pause: Duration) -> Self {
        Teacher { pause, ..Teacher::default() }
    }

    /// Notes the pattern of a candidate. `told` are the patterns that the user has given.
    pub(crate) fn teach(&self, entry: &Entry, told: &[Pattern], work: &mut Work<'_>) {
        self.lessons.fetch_add(1, Ordering::Relaxed);
        std::thread::sleep(self.pause);

        let script = entry.script();
        assert!(
            told.iter().all(|pattern| !pattern.occurs(script)),
            "what is known is out of the way"
        );

        let name = entry.found.pattern_name();
        let named = |text: &&str| {
            known::read(&text.replace("NAME", &name), "culprit").expect("a pattern").remove(0)
        };
        let culprit = CULPRITS.iter().map(named).find(|pattern| pattern.occurs(script));
        let trial = culprit.map(|pattern| Trial { pattern, slow: 10, tried: 12 });

        work.meter.charge(1.0);
        work.facts.push(Fact::Generalised(trial.map(Into::into)));
    }
}
