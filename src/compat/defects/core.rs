//! The released ways to reduce a slow script and to learn its pattern.

use crate::defects::known::{Modulo, Pattern, Trial};
use crate::defects::oracle::OracleError;
use crate::defects::reduce::{Reduction, reduce};
pub use crate::defects::store::analysis::cores::Cores;
use crate::smt::smtlib::script::Script;

#[cfg_attr(test, deprecated = "only for users of a release")]
impl Cores<'_> {
    /// Reduces a script so that none of these patterns occurs in what is left, from where an
    /// earlier reduction was stopped if what that left is slow too; `Err` inside says why the
    /// script is not slow.
    ///
    /// # Errors
    /// [`OracleError`]
    pub fn reduced(
        &self,
        script: &Script,
        known: &[Pattern],
        started: Option<&Script>,
    ) -> Result<Result<Reduction, String>, OracleError> {
        let slow = self.slow();
        let property = Modulo { property: &slow, known };
        let plan = self.plan();
        for script in started.into_iter().chain([script]) {
            if let Some(reduction) =
                reduce(script, &property, &plan, &|_, _, _| {}, self.interrupt)?
            {
                return Ok(Ok(reduction));
            }
        }
        Ok(Err(slow.lack(script, self.interrupt)?))
    }

    /// The pattern of a core, which gets this name; none if none is slow on half of the fresh
    /// scripts with it. If it is only to explain `others`, it is none if it occurs in none of them.
    ///
    /// # Errors
    /// [`OracleError`]; [`OracleError::Interrupted`] if there is no more time, too.
    pub fn learned(
        &self,
        core: &Script,
        name: &str,
        others: Option<&[&Script]>,
    ) -> Result<Option<Trial>, OracleError> {
        self.learned_by(&self.slow(), core, name, others)
    }
}
