//! Delete assertion: any but the last one left.

use super::Named;
use crate::operator::declarations;
use msf_support::random::pick;

/// "We delete an assertion randomly"; one stays, because a script without assertions asks nothing.
pub const DELETE_ASSERTION: Named = Named("delete-assertion", |script, rng, _| {
    let assertions = declarations::assertion_indices(script);
    let &index = pick(rng, &assertions).filter(|_| assertions.len() >= 2)?;
    script.commands.remove(index);
    Some(())
});
