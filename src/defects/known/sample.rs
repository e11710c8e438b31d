//! Fresh scripts that contain a pattern: one assertion, a random predicate about a random instance
//! of it; or, of a pattern of assertions, these and a random one about a variable of theirs.

use super::asserted::parts;
use super::pattern::{Pattern, PlaceholderKind};
use msf_smt::generator::layered::parameters::Parameters as LayeredParameters;
use msf_smt::generator::{Grammar, Layered, Parameters, Preset, Scope, StringGenerator};
use msf_smt::smtlib::fragment::Fragment;
use msf_smt::smtlib::script::{Command, Declaration, Script};
use msf_smt::smtlib::sort::Sort;
use msf_smt::smtlib::symbol::Symbol;
use msf_smt::smtlib::term::{Head, TermId, Terms};
use msf_support::random::{FuzzRng, chance, pick};

/// How often a place that takes anything gets a literal.
const LITERAL: f64 = 0.5;
/// How often an instance that is a predicate stands negated.
const NEGATED: f64 = 0.2;
/// Sorts of the variables beside an instance, in logics of strings.
const BESIDE: [Sort; 2] = [Sort::STRING, Sort::INT];

/// Makes scripts that contain a pattern.
#[derive(Debug)]
pub(super) struct Sampler {
    logic: Symbol,
    grammar: Box<dyn Grammar>,
    /// Sorts of the variables beside an instance; none if they are drawn.
    beside: &'static [Sort],
}

impl Sampler {
    /// For the solvers of a fragment.
    pub(super) fn new(fragment: &Fragment) -> Self {
        let layered = |preset| Layered::new(preset, LayeredParameters::small(), fragment).ok();
        if let Some(layered) = Preset::of_logic(fragment.logic.as_str()).and_then(layered) {
            return Sampler { logic: fragment.logic, grammar: Box::new(layered), beside: &[] };
        }
        let parameters = Parameters {
            assertions: 1,
            depth: 1,
            string_length: 3,
            short_string_probability: 1.0,
            related_string_probability: 0.0,
            ..Parameters::default()
        };
        let grammar = Box::new(StringGenerator::new(parameters, fragment));
        Sampler { logic: fragment.logic, grammar, beside: &BESIDE }
    }

    /// A fresh script; `None` if a place takes only literals, and its sort has none.
    pub(super) fn script(&self, pattern: &Pattern, rng: &mut FuzzRng) -> Option<Script> {
        let mut script = Script::new();
        script.commands.push(Command::SetLogic(self.logic));
        let mut variables = Variables::default();
        let mut scope = Scope::default();
        for sort in self.beside(rng) {
            let variable = add_variable(&mut variables, &mut script.terms, sort);
            scope.add(variable, sort);
        }
        let beside = variables.len();
        let instance = self.instance(pattern, &mut script.terms, &mut variables, rng)?;
        let sort = script.terms.sort(instance);
        let roots = if pattern.asserted {
            let mut roots = parts(&script.terms, instance);
            // Scripts that assert this assert something else of the same variables, too.
            let about = pick(rng, &variables[beside..]).map(|&(.., variable)| variable);
            let other = about.map(|variable| {
                self.grammar.assertion_using(&mut script.terms, &scope, variable, rng)
            });
            roots.extend(other.flatten());
            roots
        } else if sort == Sort::BOOL {
            vec![negated_at_times(&mut script.terms, instance, rng)]
        } else {
            let stand_in = script.terms.constant(Symbol::new("instance"), sort);
            let using = self.grammar.assertion_using(&mut script.terms, &scope, stand_in, rng);
            let root = using.or_else(|| {
                let other = add_variable(&mut variables, &mut script.terms, sort);
                script.terms.applied("=", &[stand_in, other])
            })?;
            vec![script.terms.substitute(root, |_, term| (term == stand_in).then_some(instance))]
        };
        let mut used = vec![false; script.terms.len()];
        script.terms.mark_used(roots.iter().copied(), &mut used);
        for (name, sort, term) in variables {
            if used[term.0 as usize] {
                let declaration = Declaration { name, parameters: Vec::new(), sort };
                script.commands.push(Command::Declare(declaration));
            }
        }
        script.commands.extend(roots.into_iter().map(Command::Assert));
        script.commands.push(Command::CheckSat);
        Some(script.compacted())
    }

    /// Sorts of the variables beside an instance.
    fn beside(&self, rng: &mut FuzzRng) -> Vec<Sort> {
        if self.beside.is_empty() {
            return (0..BESIDE.len())
                .filter_map(|_| self.grammar.variable_sort(&Scope::default(), rng))
                .collect();
        }
        self.beside.to_vec()
    }

    /// A random literal, or for a sort without literals, a random term without variables; `None`
    /// for a sort of which nothing is known.
    pub(super) fn literal(
        &self,
        terms: &mut Terms,
        sort: Sort,
        rng: &mut FuzzRng,
    ) -> Option<TermId> {
        if sort == Sort::REGLAN {
            return self.grammar.term(terms, &Scope::default(), sort, 1, rng);
        }
        self.grammar.term(terms, &Scope::default(), sort, 0, rng)
    }

    fn instance(
        &self,
        pattern: &Pattern,
        terms: &mut Terms,
        variables: &mut Variables,
        rng: &mut FuzzRng,
    ) -> Option<TermId> {
        let mut fillings: Vec<(Symbol, TermId)> = Vec::new();
        for (name, sort, place) in pattern.places() {
            let with_literal = match place {
                // No solver declares variables of this sort.
                _ if sort == Sort::REGLAN => true,
                PlaceholderKind::Any => chance(rng, LITERAL),
                PlaceholderKind::NotLiteral => false,
                PlaceholderKind::Literal => true,
            };
            let filling = match with_literal.then(|| self.literal(terms, sort, rng)).flatten() {
                Some(literal) => literal,
                None if place == PlaceholderKind::Literal => return None,
                None => add_variable(variables, terms, sort),
            };
            fillings.push((name, filling));
        }
        let other = &pattern.terms;
        Some(terms.rebuild(other, pattern.root, &mut |_, term| {
            let Head::Bound(name) = other.head(term) else { return None };
            fillings.iter().find(|(place, _)| *place == name).map(|&(_, filling)| filling)
        }))
    }
}

/// The negation of a predicate, now and then.
fn negated_at_times(terms: &mut Terms, instance: TermId, rng: &mut FuzzRng) -> TermId {
    chance(rng, NEGATED).then(|| terms.applied("not", &[instance])).flatten().unwrap_or(instance)
}

/// The variables of a fresh script.
type Variables = Vec<(Symbol, Sort, TermId)>;

fn add_variable(variables: &mut Variables, terms: &mut Terms, sort: Sort) -> TermId {
    let name = Symbol::new(&format!("var{}", variables.len()));
    let term = terms.constant(name, sort);
    variables.push((name, sort, term));
    term
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::defects::known::text::read_one as pattern;
    use msf_support::random::rng_for;

    /// Fresh scripts about strings for a pattern, those that can be made of 40.
    fn scripts(text: &str) -> Vec<Script> {
        let (sampler, pattern) = (Sampler::new(&Fragment::standard()), pattern(text));
        (0..40).filter_map(|slot| sampler.script(&pattern, &mut rng_for(1, 0, slot))).collect()
    }

    #[test]
    fn what_is_no_predicate_stands_in_one_at_times_beside_a_variable() {
        let closed = "(define-fun f ((n Int)) String (str.from_int (! n :literal)))";
        let (made, wanted) = (scripts(closed), pattern(closed));
        for script in &made {
            assert!(wanted.occurs(script));
            assert!(script.assertions().all(|root| script.terms.sort(root) == Sort::BOOL));
        }
        assert!(made.iter().any(|script| script.declarations().next().is_some()));
    }

    #[test]
    fn no_variable_stands_for_a_regular_expression() {
        let made = scripts("(define-fun f ((s String) (r RegLan)) Bool (str.in_re s r))");
        assert_eq!(made.len(), 40);
        assert!(made.iter().flat_map(Script::declarations).all(|it| it.sort != Sort::REGLAN));
    }

    #[test]
    fn there_is_no_script_where_a_place_needs_a_literal_that_the_logic_lacks() {
        let less = |first: &str| {
            format!("(define-fun f ((x (_ BitVec 8)) (y (_ BitVec 8))) Bool (bvult {first} y))")
        };
        assert_eq!(scripts(&less("x")).len(), 40);
        assert!(scripts(&less("(! x :literal)")).is_empty());
    }
}
