//! A script as a pattern of itself, for a defect of which nothing more general is known.

use rustc_hash::FxHashSet;

use super::asserted::conjuncts;
use super::pattern::{Pattern, PlaceholderKind};
use super::text::read;
use msf_smt::smtlib::script::Script;
use msf_smt::smtlib::symbol::Symbol;
use msf_smt::smtlib::term::{Head, Terms};

/// The pattern that occurs wherever all that `script` asserts is asserted, with any terms for its
/// variables; none if that cannot be said as a pattern.
pub(crate) fn of_whole(script: &Script, name: &str) -> Option<Pattern> {
    let mut script = script.clone();
    let parts = conjuncts(&script);
    let root = if let [only] = parts[..] { only } else { script.terms.applied("and", &parts)? };
    let (mut terms, mut places, mut seen) = (Terms::new(), Vec::new(), FxHashSet::default());
    let root = terms.rebuild(&script.terms, root, &mut |terms, term| {
        let Head::Constant(variable) = script.terms.head(term) else { return None };
        places.extend(seen.insert(variable).then_some((variable, PlaceholderKind::NotLiteral)));
        Some(terms.bound(variable, script.terms.sort(term)))
    });
    let pattern =
        Pattern { name: Symbol::new(name), places, terms, root, wider: false, asserted: true };
    // A run stores its patterns as text.
    read(&pattern.to_string(), name).ok()?.pop()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn script(assertions: &str) -> Script {
        let text = format!(
            "(declare-fun s () String)(declare-fun t () String)(declare-fun p () Bool){assertions}"
        );
        Script::read(&text)
    }

    #[test]
    fn a_script_occurs_where_all_of_it_is_asserted() {
        let both = "(assert (str.prefixof s \"a\"))(assert (str.contains t s))";
        let pattern = of_whole(&script(both), "both").expect("a pattern");
        let renamed = "(assert p)(assert (str.contains s t))(assert (str.prefixof t \"a\"))";
        assert!(pattern.occurs(&script(renamed)));

        let one = script("(assert (str.contains t s))");
        assert!(!pattern.occurs(&one));
        assert!(of_whole(&one, "one").is_some_and(|one| one.occurs(&script(both))));
        assert!(of_whole(&script("(assert p)"), "everything").is_none());
        assert!(of_whole(&script(""), "nothing").is_none());
    }
}
