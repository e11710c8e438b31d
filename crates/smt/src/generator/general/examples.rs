//! Small applications of each operator, on which two solvers' rewriters are compared. Random
//! scripts have some operators too seldom for that, and too few literals.

use super::construct::Construct;
use super::draft::Draft;
use super::vocabulary::{Operator, SortGroup, Use, Vocabulary};
use crate::smtlib::sort::Sort;
use msf_support::random::FuzzRng;

/// The applications in one script.
const APPLICATIONS: usize = 6;
/// Most rewrites need a literal, a repeated argument, or one further operator.
const VARIABLE_LIKELIHOOD: f64 = 0.4;
const LARGEST: u32 = 3;

/// An operator with arguments, and the first vocabulary that has it.
#[derive(Debug)]
pub(super) struct Subject {
    pub(super) vocabulary: usize,
    /// Its kind, with no other operator; `None` of a connective.
    kind: Option<SortGroup>,
    operator: Operator,
}

impl Subject {
    pub(super) fn all_of(vocabularies: &[Vocabulary]) -> Vec<Subject> {
        let mut all: Vec<Subject> = Vec::new();
        for (vocabulary, Vocabulary { kinds, core, .. }) in vocabularies.iter().enumerate() {
            let of_kinds = kinds
                .iter()
                .flat_map(|kind| kind.operators.iter().map(move |&it| (Some(kind), it)));
            for (kind, operator) in of_kinds.chain(core.iter().map(|&it| (None, it))) {
                let is_new =
                    all.iter().all(|it| !std::ptr::eq(it.operator.signature, operator.signature));
                if is_new && !operator.signature.parameters.is_empty() {
                    let kind =
                        kind.map(|kind| SortGroup { operators: vec![operator], ..kind.clone() });
                    all.push(Subject { vocabulary, kind, operator });
                }
            }
        }
        all
    }

    /// A script that has the operator in each assertion; `None` if the drawn sorts do not fit.
    pub(super) fn script(&self, vocabulary: &Vocabulary, rng: &mut FuzzRng) -> Option<String> {
        let mut draft = Draft {
            size: LARGEST,
            variable_likelihood: VARIABLE_LIKELIHOOD,
            ..Draft::new(vocabulary, rng)
        };
        draft.constructs.extend(self.operator.signature.extension.then_some(Construct::Extensions));
        draft.declare_sort();
        let sort = self.kind.as_ref().map_or(Some(Sort::BOOL), |kind| draft.sort_of(kind))?;
        let rule = draft.rule(self.operator, sort)?;
        draft.add_rule(rule.clone());
        for &sort in &rule.parameters {
            draft.add_operator(sort, |_| true);
        }
        let mut assertions = Vec::new();
        for _ in 0..APPLICATIONS {
            let size = draft.between(1, LARGEST);
            let term = draft.applied(&rule, size);
            assertions.push(match rule.result {
                Sort::BOOL => format!("(assert {term})"),
                Sort::REGLAN => {
                    format!("(assert (str.in_re {} {term}))", draft.term(Sort::STRING, 0))
                }
                sort if draft.allows(sort, Use::Equality) => {
                    format!("(assert (= {term} {}))", draft.term(sort, 0))
                }
                _ => return None,
            });
        }
        Some([draft.settings(), draft.declarations, assertions].concat().join("\n"))
    }
}
