//! A jury makes the script of a finding small.

use super::choices::Minimise;
use super::found::Found;
use super::jury::Jury;
use super::kept::KeptFinding;
use super::minimise::{by_bounds, shrunk};
use super::shown::Shown;
use super::small::{BUDGET_USED_UP, Small, reduce_template};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::each_query::AnswerCheck;
use crate::defects::oracle::prover::Prover;
use crate::defects::reduce::size::FEW_TOKENS;
use msf_smt::smtlib::dialect::Dialect;
use msf_solvers::solver::process::Interrupt;

impl<'a> Jury<'a> {
    /// The smallest script that still shows the finding: by its template, by STORM's bounds and by
    /// our reducer, all under the truth.
    pub(super) fn make_small(&self, found: &Found) -> Result<Small, OracleError> {
        if self.minimise == Minimise::None {
            return Ok(Small::not_at_all(&found.case, None));
        }
        let provers = self.choose_provers(found)?;
        let Some(kept) = KeptFinding::of(found, &provers, self.check.limit, self.left) else {
            return Ok(Small::not_at_all(&found.case, Some("its evidence is missing")));
        };

        let small = self.check.interrupt.until(self.pauses_at, |halt| {
            let small = self.reduce(found, &kept, halt)?;
            let note = halt.is_set().then(|| format!("only partly reduced: {BUDGET_USED_UP}"));
            Ok(Small {
                is_paused: small.is_paused || halt.is_set(),
                note: note.or(small.note),
                ..small
            })
        });
        self.charge(kept.spent());
        small
    }

    /// A finding about one of several queries asks all its solvers about each smaller script. So
    /// it does without the helpers if it can.
    fn choose_provers(&self, found: &Found) -> Result<Vec<&'a dyn Prover>, OracleError> {
        let mut named = self.check.provers.to_vec();
        named.retain(|it| !self.helpers.contains(&it.name()));

        let check = AnswerCheck { provers: &named, ..self.check };
        let ask =
            || self.pay(|seconds| Shown::is_shown_by(found, &found.case.script, check, seconds));
        let is_by_query = KeptFinding::of(found, self.check.provers, self.check.limit, None)
            .is_some_and(|it| it.is_by_query());
        let suffice = match (is_by_query && !self.helpers.is_empty()).then(ask) {
            None | Some(Err(OracleError::Interrupted)) => false,
            Some(is_shown) => is_shown?,
        };
        Ok(if suffice { named } else { self.check.provers.to_vec() })
    }

    fn reduce(
        &self,
        found: &Found,
        kept: &KeptFinding<'_>,
        interrupt: &Interrupt,
    ) -> Result<Small, OracleError> {
        let case = &found.case;
        let is_guilty = |it: &&&dyn Prover| found.finding.solvers[0] == it.name();
        let guilty = self.check.provers.iter().find(is_guilty);
        let dialect = guilty.map_or(Dialect::SmtLib26, |it| it.dialect());

        let mut script = case.script.clone();
        if self.minimise != Minimise::Reduction {
            script = by_bounds(case, self.storm.0, kept, self.storm.1, interrupt)?;
        }
        if self.minimise == Minimise::Bounds {
            return Ok(Small::of(case, script, kept, dialect));
        }

        if let Some(grown) = reduce_template(&script, case.grown.as_ref(), kept, interrupt)? {
            script = grown.script();
            if script.tokens() > FEW_TOKENS {
                let small = Small::of(case, script.clone(), kept, dialect);
                return Ok(Small { script, grown: Some(grown), ..small });
            }
        }

        // What was found by bounds holds; what came with the finding may be seen once only.
        match shrunk(&script, kept, dialect, interrupt) {
            Ok(Some(reduction)) => Ok(Small::of(case, reduction.script, kept, dialect)),
            Ok(None) if script == case.script && !kept.is_spent() && !interrupt.is_set() => {
                Ok(Small::not_at_all(case, Some("the first check of its reduction failed")))
            }
            Ok(None) | Err(OracleError::Interrupted) => Ok(Small::of(case, script, kept, dialect)),
            Err(error) => Err(error),
        }
    }
}
