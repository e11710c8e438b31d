//! Finds out what solvers accept, with one tiny script for each sort, operator and construct. Lists
//! by hand would be wrong for most releases, and for a developer's own build.

use rayon::prelude::*;

use super::construct::Construct;
use super::draft::Draft;
use super::parts::{self, Part};
use super::read;
use super::vocabulary::{Operator, Settings, SortGroup, Use, Vocabulary, sort_names};
use crate::smtlib::fragment::Fragment;
use crate::smtlib::script::Script;
use crate::smtlib::sort::Sort;
use msf_support::random::{FuzzRng, rng_for};

/// Some solvers take functions as values only in this logic.
const HIGHER_ORDER: &str = "HO_ALL";

/// Operators that are first tried in one script. Most are accepted, and a run of a solver costs the
/// same for one.
const AT_ONCE: usize = 8;

struct Trials<'a> {
    /// What is not tried yet counts as accepted.
    vocabulary: Vocabulary,
    /// The sort inside other sorts.
    base: Sort,
    accepts: &'a (dyn Fn(&Script) -> bool + Sync),
}

impl Vocabulary {
    /// What these parts need of the whole vocabulary, as far as the solvers accept it. Trials that
    /// do not depend on each other run side by side.
    pub fn accepted(
        fragment: &Fragment,
        parts: &[&Part],
        settings: Settings,
        accepts: &(dyn Fn(&Script) -> bool + Sync),
    ) -> Self {
        let mut vocabulary = Vocabulary::whole(fragment, settings);
        let needed: Vec<Vocabulary> =
            parts.iter().filter_map(|part| vocabulary.within(part, fragment)).collect();
        vocabulary
            .kinds
            .retain(|kind| needed.iter().flat_map(|it| &it.kinds).any(|it| it.name == kind.name));
        let takes = |text: String| read(&text).is_some_and(|script| accepts(&script));
        if !takes("(declare-const p Bool)(assert p)(check-sat)".to_owned()) {
            vocabulary.default_logic = Some(parts::LOGIC);
        }
        let mut trials = Trials { vocabulary, base: Sort::BOOL, accepts };
        trials.try_kinds();
        trials.try_core();
        trials.try_constructs();
        let is_known = |part: &&&Part| trials.knows_logic(part, fragment);
        Vocabulary {
            logics: parts.par_iter().filter(is_known).map(|part| part.logic).collect(),
            ..trials.vocabulary
        }
    }
}

impl Trials<'_> {
    /// Whether the solvers accept the commands that `write` returns, after what it has declared.
    fn accept(&self, write: impl FnOnce(&mut Draft<'_>) -> Option<String>) -> bool {
        let rng = &mut rng_for(0, 0, 0);
        let mut draft = self.draft(rng);
        let Some(commands) = write(&mut draft) else { return false };
        let text = [draft.settings(), draft.declarations, vec![commands]].concat().join("\n");
        read(&format!("{text}\n(check-sat)")).is_some_and(|script| (self.accepts)(&script))
    }

    fn draft<'a>(&'a self, rng: &'a mut FuzzRng) -> Draft<'a> {
        let constructs = [Construct::Extensions].into();
        Draft {
            constructs,
            sorts: vec![self.base],
            has_one_sort: true,
            ..Draft::new(&self.vocabulary, rng)
        }
    }

    /// A sort of this kind that the operator takes.
    fn sample(&self, kind: &SortGroup, operator: Operator) -> Option<Sort> {
        let only = SortGroup {
            operators: vec![operator],
            defined: kind.defined.iter().copied().take(1).collect(),
            ..kind.clone()
        };
        // Not so narrow that an operator takes no indices, nor so wide that a solver takes long.
        let is_usual = |sort: &Sort| {
            !only.defined.is_empty()
                || sort.expression().indices.iter().all(|&index| (4..=16).contains(&index))
        };
        (0..32)
            .find_map(|slot| self.draft(&mut rng_for(0, 0, slot)).sort_of(&only).filter(is_usual))
    }

    fn try_kinds(&mut self) {
        let mut place = 0;
        while place < self.vocabulary.kinds.len() {
            if self.try_kind(place) {
                place += 1;
            } else {
                self.vocabulary.kinds.remove(place);
            }
        }
    }

    /// Narrows the kind at this place to what is accepted, and says whether anything is.
    fn try_kind(&mut self, place: usize) -> bool {
        let mut kind = self.vocabulary.kinds[place].clone();
        kind.defined.retain(|&sort| self.has(sort, Use::Variables));
        if kind.defined.is_empty() != self.vocabulary.kinds[place].defined.is_empty() {
            return false;
        }
        let Some(sort) = kind.operators.iter().find_map(|&it| self.sample(&kind, it)) else {
            return false;
        };

        let mut has_variables = self.has(sort, Use::Variables);
        if !has_variables && sort.is_function() {
            kind.logic = Some(HIGHER_ORDER);
            self.vocabulary.kinds[place] = kind.clone();
            has_variables = self.has(sort, Use::Variables);
        }
        if !has_variables {
            kind.uses.remove(&Use::Variables);
        }
        self.vocabulary.kinds[place] = kind.clone();

        // Without variables, the other trials need constructors that are accepted.
        kind.constructors = kind
            .constructors
            .par_iter()
            .filter_map(|&it| self.tried(&kind, it, has_variables))
            .collect();
        if !has_variables && kind.constructors.is_empty() {
            return false;
        }
        self.vocabulary.kinds[place] = kind.clone();
        kind.uses.remove(&Use::Equality);
        kind.uses.extend(
            [Use::Equality, Use::Lambda, Use::Objective]
                .into_iter()
                .filter(|&it| self.has(sort, it)),
        );
        self.vocabulary.kinds[place] = kind.clone();
        kind.operators = kind
            .operators
            .par_chunks(AT_ONCE)
            .flat_map(|some| self.tried_together(&kind, some))
            .collect();
        kind.find_constructors();
        if self.base == Sort::BOOL && kind.is_simple() {
            self.base = sort;
        }
        let is_left = !kind.operators.is_empty();
        self.vocabulary.kinds[place] = kind;
        is_left
    }

    fn has(&self, sort: Sort, wanted: Use) -> bool {
        self.accept(|draft| {
            draft.add_sort(sort);
            Some(match wanted {
                Use::Variables => {
                    format!(
                        "(assert (distinct {} {}))",
                        draft.new_variable(sort),
                        draft.new_variable(sort)
                    )
                }
                Use::Equality => {
                    format!("(assert (= {} {}))", argument(draft, sort), argument(draft, sort))
                }
                Use::Lambda => {
                    format!("(assert (= {} {}))", draft.lambda(sort, 0)?, argument(draft, sort))
                }
                Use::Objective if sort.expression().arguments.is_empty() => {
                    format!(
                        "(assert (= {0} {1}))(minimize {0})",
                        draft.new_variable(sort),
                        draft.literal(sort)?
                    )
                }
                Use::Objective => return None,
            })
        })
    }

    fn tried_together(&self, kind: &SortGroup, operators: &[Operator]) -> Vec<Operator> {
        let are_accepted = self.accept(|draft| {
            let asserted = |&operator: &Operator| {
                let sort = self.sample(kind, operator).filter(|_| self.has_sorts_of(operator))?;
                commands(draft, operator, sort, true)
            };
            operators.iter().map(asserted).collect()
        });
        if are_accepted {
            operators.to_vec()
        } else {
            operators.par_iter().filter_map(|&it| self.tried(kind, it, true)).collect()
        }
    }

    fn has_sorts_of(&self, operator: Operator) -> bool {
        sort_names(operator.signature)
            .into_iter()
            .all(|name| self.vocabulary.kinds.iter().any(|kind| kind.name == name))
    }

    /// The operator with as few literal arguments as the solvers allow. Unless `is_asserted`, its
    /// application is only read.
    fn tried(&self, kind: &SortGroup, operator: Operator, is_asserted: bool) -> Option<Operator> {
        self.tried_at(
            self.sample(kind, operator).filter(|_| self.has_sorts_of(operator))?,
            operator,
            is_asserted,
        )
    }

    fn tried_at(&self, sort: Sort, operator: Operator, is_asserted: bool) -> Option<Operator> {
        let with_literals_from = |literals_from: usize| {
            let operator = Operator { literals_from, ..operator };
            self.accept(|draft| commands(draft, operator, sort, is_asserted)).then_some(operator)
        };
        let last = operator.signature.parameters.len().checked_sub(1);
        with_literals_from(usize::MAX).or_else(|| {
            let all_literals = last.and_then(|_| with_literals_from(0))?;
            last.filter(|&last| last > 0).and_then(with_literals_from).or(Some(all_literals))
        })
    }

    /// Z3 takes any name for a logic, so the trial also has a variable of the part's topic.
    fn knows_logic(&self, part: &Part, fragment: &Fragment) -> bool {
        let Some(within) = self.vocabulary.within(part, fragment).filter(|it| it.is_limited) else {
            return false;
        };
        let topic = within.kinds.last().filter(|_| within.kinds.iter().any(SortGroup::is_simple));
        let sort = topic.and_then(|kind| Draft::new(&within, &mut rng_for(0, 0, 0)).sort_of(kind));
        self.accept(|draft| {
            draft.logic = Some(part.logic);
            draft.new_variable(sort.unwrap_or(Sort::BOOL));
            Some(String::new())
        })
    }

    fn try_core(&mut self) {
        let core = self.vocabulary.core.par_iter().filter_map(|&operator| {
            if operator.signature.extension {
                self.tried_at(Sort::BOOL, operator, true)
            } else {
                Some(operator)
            }
        });
        self.vocabulary.core = core.collect();
    }

    fn try_constructs(&mut self) {
        let is_accepted = |construct: Construct| match (construct.trial(), construct.option()) {
            (Some(commands), _) => {
                let variables = "(declare-const a S)(declare-const b S)";
                self.accept(|_| {
                    Some(format!("{variables}{commands}").replace('S', &self.base.to_string()))
                })
            }
            (_, Some(_)) => {
                self.accept(|draft| draft.constructs.insert(construct).then(String::new))
            }
            _ => true,
        };
        let mut constructs = self.vocabulary.constructs.clone();
        constructs.retain(|&construct, _| is_accepted(construct));
        self.vocabulary.constructs = constructs;
    }
}

/// A new variable, which no solver can simplify away, or else any leaf.
fn argument(draft: &mut Draft<'_>, sort: Sort) -> String {
    let has_variables = draft.allows(sort, Use::Variables) && sort != Sort::REGLAN;
    if has_variables { draft.new_variable(sort) } else { draft.value(sort) }
}

/// A command with an application of the operator at this sort: an assertion, or else a definition.
fn commands(
    draft: &mut Draft<'_>,
    operator: Operator,
    sort: Sort,
    is_asserted: bool,
) -> Option<String> {
    let rule = draft.rule(operator, sort)?;
    rule.parameters.iter().chain([&rule.result]).for_each(|&it| draft.add_sort(it));
    let each = |(place, &sort)| {
        if place < rule.literals_from { argument(draft, sort) } else { draft.value(sort) }
    };
    let term = rule.applied(&rule.parameters.iter().enumerate().map(each).collect::<Vec<_>>());
    if is_asserted {
        assertion(draft, &term, rule.result)
    } else {
        Some(format!("(define-fun t () {} {term})", rule.result))
    }
}

/// Asserts something about a term: a predicate of its sort, if that has no equality.
fn assertion(draft: &mut Draft<'_>, term: &str, sort: Sort) -> Option<String> {
    if sort == Sort::BOOL {
        return Some(format!("(assert {term})"));
    }
    if draft.allows(sort, Use::Equality) {
        // A solver would only substitute the term for a variable that it equals.
        return Some(format!("(assert (distinct {term} {}))", argument(draft, sort)));
    }
    draft.add_predicate(sort);
    let predicate = draft.rules.pop()?;
    let each = |&its: &Sort| if its == sort { term.to_owned() } else { argument(draft, its) };
    let arguments: Vec<String> = predicate.parameters.iter().map(each).collect();
    Some(format!("(assert {})", predicate.applied(&arguments)))
}
