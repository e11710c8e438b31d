//! What a script can have beside sorts and operators.

/// A feature that the signature table does not describe.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Construct {
    /// Operators that only some solvers have.
    Extensions,
    /// Products and quotients have a literal on one side.
    Linear,
    DeclaredSort,
    Datatype,
    Functions,
    Definition,
    Recursion,
    Quantifiers,
    Patterns,
    Lambdas,
    /// All assertions are Horn clauses.
    Horn,
    /// The script sets the logic of its part.
    Logic,
    /// `push`, `pop` and several queries.
    Scopes,
    Assumptions,
    Objectives,
    SoftAssertions,
    Tactic,
    Models,
    Cores,
    Proofs,
    Options,
}

/// How likely a script has each construct, unless its part says otherwise. About one script in four
/// has no command or definition, and few have more than two.
pub(super) const LIKELIHOODS: [(Construct, f64); 21] = [
    (Construct::Extensions, 0.3),
    (Construct::Linear, 0.2),
    (Construct::DeclaredSort, 0.03),
    (Construct::Datatype, 0.08),
    (Construct::Functions, 0.2),
    (Construct::Definition, 0.04),
    (Construct::Recursion, 0.12),
    (Construct::Quantifiers, 0.2),
    (Construct::Patterns, 0.4),
    (Construct::Lambdas, 0.3),
    (Construct::Horn, 0.0),
    (Construct::Logic, 0.3),
    (Construct::Scopes, 0.25),
    (Construct::Assumptions, 0.05),
    (Construct::Objectives, 0.1),
    (Construct::SoftAssertions, 0.02),
    (Construct::Tactic, 0.04),
    (Construct::Models, 0.02),
    (Construct::Cores, 0.06),
    (Construct::Proofs, 0.03),
    (Construct::Options, 0.1),
];

impl Construct {
    /// Commands that a solver accepts only if it has the construct. They may use the variables `a`
    /// and `b` of the sort `S`.
    pub(super) fn trial(self) -> Option<&'static str> {
        Some(match self {
            Construct::DeclaredSort => {
                "(declare-sort U 0)(declare-const u U)(declare-const v U)(assert (= u v))"
            }
            Construct::Datatype => {
                "(declare-datatypes ((D 0)) (((c) (d (s S)))))(declare-const u D)\
                 (assert ((_ is d) u))"
            }
            Construct::Functions => "(declare-fun f (S) S)(assert (= (f a) b))",
            Construct::Definition => "(define-fun f ((x S)) S x)(assert (= (f a) b))",
            Construct::Recursion => "(define-fun-rec f ((x S)) S x)(assert (= (f a) b))",
            Construct::Quantifiers => "(assert (forall ((x S)) (= x a)))",
            Construct::Patterns => {
                "(declare-fun f (S) S)(assert (forall ((x S)) (! (= (f x) a) :pattern ((f x)))))"
            }
            Construct::Scopes => "(push 1)(assert (= a b))(check-sat)(pop 1)",
            Construct::Assumptions => "(declare-const p Bool)(check-sat-assuming (p))",
            Construct::SoftAssertions => "(assert-soft (= a b) :weight 2)",
            _ => return None,
        })
    }

    /// The option that makes a solver produce it.
    pub(super) fn option(self) -> Option<&'static str> {
        match self {
            Construct::Models => Some("(set-option :produce-models true)"),
            Construct::Cores => Some("(set-option :produce-unsat-cores true)"),
            Construct::Proofs => Some("(set-option :produce-proofs true)"),
            _ => None,
        }
    }
}
