//! Concatenations without brackets: `(str.++ (str.++ a "b") "c")` becomes `(str.++ a "bc")`.
//! Otherwise one defect has as many reduced forms as there are ways to bracket it.

use super::edit::{Draft, Edit};
use super::search::{Search, Stop};
use super::terms::levels;
use msf_smt::smtlib::script::Script;
use msf_smt::smtlib::sort::Sort;
use msf_smt::smtlib::term::{Head, TermId, Terms};

impl Search<'_> {
    /// Takes one level of brackets out of each concatenation, and joins literals that stand side by
    /// side.
    pub(super) fn flatten_concatenations(&mut self) -> Result<(), Stop> {
        let (draft, edits) = flattening(self.best());
        self.make(&draft, &edits).map(drop)
    }
}

fn flattening(script: &Script) -> (Draft, Vec<Edit>) {
    let mut draft = Draft::new(script);
    let used = levels(&draft.script).concat();
    let edit = |term| Some(Edit::Replace(term, flatter(&mut draft.script.terms, term)?));
    let edits = used.into_iter().filter_map(edit).collect();
    (draft, edits)
}

/// The script with up to two levels of brackets taken out. More could blow up concatenations that
/// share their parts.
pub(crate) fn flattened(script: &Script) -> Script {
    (0..2).fold(script.clone(), |script, _| {
        let (draft, edits) = flattening(&script);
        draft.with(&edits).compacted()
    })
}

/// The same string with fewer brackets or literals; `None` if `term` is no concatenation, or has
/// none to spare.
fn flatter(terms: &mut Terms, term: TermId) -> Option<TermId> {
    let head @ Head::Operator(op) = terms.head(term) else { return None };
    if op.name() != "str.++" || terms.sort(term) != Sort::STRING {
        return None;
    }
    let opened = |&inner: &TermId| {
        if terms.head(inner) == head { terms.arguments(inner).to_vec() } else { vec![inner] }
    };
    let pieces: Vec<TermId> = terms.arguments(term).iter().flat_map(opened).collect();
    let mut joined: Vec<TermId> = Vec::new();
    for piece in pieces {
        match joined.last_mut() {
            Some(last)
                if [*last, piece]
                    .iter()
                    .all(|&each| matches!(terms.head(each), Head::Literal(_))) =>
            {
                let text = [terms.text(*last), terms.text(piece)].concat();
                *last = terms.string(&text);
            }
            _ => joined.push(piece),
        }
    }
    let flat = if let [only] = joined[..] { only } else { terms.apply(op, &joined, Sort::STRING) };
    (flat != term).then_some(flat)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn brackets_go_and_neighbouring_literals_join() {
        for (nested, flat) in [
            (r#"(str.++ (str.++ a "b") "c" (str.++ a a))"#, r#"(str.++ a "bc" a a)"#),
            (r#"(str.++ "b" "c")"#, r#""bc""#),
        ] {
            let text = format!("(declare-const a String)(assert (= {nested} {flat}))");
            let mut script = Script::read(&text);
            let sides =
                script.terms.arguments(script.assertions().next().expect("an assertion")).to_vec();
            assert_eq!(flatter(&mut script.terms, sides[0]), Some(sides[1]));
            assert_eq!(flatter(&mut script.terms, sides[1]), None);
        }
    }
}
