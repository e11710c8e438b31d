//! What a hunt finds, kept as it is.

use std::time::Duration;

use mulstringfuzz::hunt::{Found, Keeper, Kept, State};
use mulstringfuzz::oracle::OracleError;

/// Keeps findings in their order.
#[derive(Default)]
pub(crate) struct List(pub(crate) Vec<Found>);

impl Keeper<OracleError> for List {
    fn keep(&mut self, found: Found, _: Option<Duration>) -> Result<Kept, OracleError> {
        self.0.push(found);
        Ok(Kept::default())
    }

    fn settle(&mut self, _: &State) -> Result<(), OracleError> {
        Ok(())
    }
}
