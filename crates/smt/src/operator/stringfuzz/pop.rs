//! `pop`: one assertion less, the last one.

use crate::operator::declarations;
use crate::operator::mutation::Named;

/// The last assertion goes. One stays, unlike in `stringbreak`, because a script without assertions
/// asks nothing.
pub const POP: Named = Named("pop", |script, _, _| {
    let [.., _, last] = *declarations::assertion_indices(script) else { return None };
    script.commands.remove(last);
    Some(())
});
