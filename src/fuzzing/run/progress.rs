//! Where a run stands, for whoever watches it.

use std::time::Duration;

use super::monitor::Progress;
use super::running::FuzzRun;
use super::usage::Usage;
use crate::defects::store::views::Tally;
use crate::fuzzing::record::format::Spent;

impl FuzzRun<'_> {
    /// Where the run stands.
    pub(super) fn progress(&self) -> Progress {
        let stop = &self.setup.config.stop;
        let Tally { defects, candidates, explained, refuted } =
            self.folders.tally().unwrap_or_default();
        let members = self.state.population.iter().map(|member| member.known.evaluated.t_score);
        let standing = Progress {
            generation: if self.setup.config.searches_only_templates() {
                self.templates.generation
            } else {
                self.state.next_generation()
            },
            blocks: self.setup.code.and(self.state.exploration.history.last()).map(|it| it.blocks),
            defects,
            candidates,
            explained,
            refuted,
            learns: self.setup.config.learn,
            lines: (!self.setup.lines.line_of_slot.is_empty())
                .then(|| self.state.archive.covered_lines() as u64),
            front: self.state.population.iter().filter(|member| member.rank == 0).count() as u64,
            best_t_score: members.fold(0.0, f64::max),
            solver_left: stop.solver_budget.map(|budget| {
                budget.saturating_sub(Duration::from_secs_f64(self.charged_seconds().max(0.0)))
            }),
            generations: stop.generations,
            ..Progress::default()
        };
        self.advanced(standing, self.clock.spent())
    }

    pub(super) fn usage(&self) -> Usage {
        let spent = self.clock.spent();
        Usage {
            elapsed: Duration::from_secs_f64(spent.wall_seconds.max(0.0)),
            all: spent.core_seconds,
            searching: self.state.totals.solver_seconds - self.state.knowledge.seconds
                + self.templates.solver_seconds,
            examining: self.store.seconds(),
            checking: self.store.answer_seconds(),
        }
    }

    /// An earlier progress with what each evaluation changes. The rest takes a pass over all
    /// candidates.
    pub(super) fn advanced(&self, earlier: Progress, spent: Spent) -> Progress {
        let elapsed = Duration::from_secs_f64(spent.wall_seconds.max(0.0));
        Progress {
            evaluations: self.state.totals.evaluations,
            templates: self.templates.tried,
            invalid: self.state.totals.invalid,
            timeouts: self.state.totals.timeouts,
            solver_share: (spent.core_seconds > 0.0)
                .then(|| spent.solver_seconds / spent.core_seconds),
            elapsed,
            left: self.setup.config.stop.budget.map(|budget| budget.saturating_sub(elapsed)),
            ..earlier
        }
    }
}
