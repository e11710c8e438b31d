//! What scripts may be made of: the table's operators by the sort that they belong to, constructs,
//! logics and settings.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use super::construct::{Construct, LIKELIHOODS};
use super::parts::{self, Part};
use crate::smtlib::fragment::Fragment;
use crate::smtlib::signature::{Op, Signature, SortPattern, Table, table};
use crate::smtlib::sort::Sort;
use crate::smtlib::symbol::Symbol;

/// The reader knows these without a line in the table.
const UNLISTED: &str = "(theory Sequences)(par (A) (seq.empty (Seq A)))
    (theory Extensions :extension)(par (X Y) (const Y (Array X Y)))";
static WITH_UNLISTED: LazyLock<Table> =
    LazyLock::new(|| table().extended(UNLISTED, "").unwrap_or_default());

/// The vocabulary of solvers that have all of the standard.
static STANDARD: LazyLock<Vocabulary> =
    LazyLock::new(|| Vocabulary::whole(&Fragment::standard(), Settings::default()));

/// What only one solver reads. A vocabulary has these if both solvers are versions of it.
#[derive(Clone, Debug, Default, serde::Serialize, serde::Deserialize)]
pub struct Settings {
    /// Commands that each give one option another value than its default.
    pub options: Vec<String>,
    pub tactics: Vec<String>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Operator {
    pub(super) signature: &'static Signature,
    /// `None` of an unlisted one.
    pub(super) op: Option<Op>,
    /// The arguments from this position on are literals, because a solver refuses other terms.
    pub(super) literals_from: usize,
}

/// What the solvers can do with a sort.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Use {
    /// It has variables, so it can also be bound, or be part of another sort.
    Variables,
    Equality,
    Lambda,
    Objective,
}

/// All sorts of one name.
#[derive(Clone, Debug)]
pub(super) struct SortGroup {
    pub(super) name: Symbol,
    /// An operator belongs to the last kind that its signature names.
    pub(super) operators: Vec<Operator>,
    /// Those that make a term of this kind from none. A logic keeps them even if it lacks their
    /// arguments' sorts.
    pub(super) constructors: Vec<Operator>,
    /// If the table defines names for some of these sorts, such as `Float32`, no others are used.
    pub(super) defined: Vec<Sort>,
    pub(super) uses: BTreeSet<Use>,
    /// The logic that a script with this kind must set.
    pub(super) logic: Option<&'static str>,
}

#[derive(Clone, Debug)]
pub struct Vocabulary {
    /// In the order of the table, without `Bool`.
    pub(super) kinds: Vec<SortGroup>,
    /// The operators that name no sort but `Bool`.
    pub(super) core: Vec<Operator>,
    /// Each with how likely a script has it.
    pub(super) constructs: BTreeMap<Construct, f64>,
    /// The logics that the solvers know. Within a part it is only the part's own.
    pub(super) logics: Vec<&'static str>,
    /// The logic of all other scripts, if a solver needs one.
    pub(super) default_logic: Option<&'static str>,
    pub(super) settings: Settings,
    /// The kind that every script is mainly about.
    pub(super) topic: Option<Symbol>,
    /// Whether it is that of a logic, in which sorts do not nest.
    pub(super) is_limited: bool,
}

impl Vocabulary {
    /// All that the table and the solvers' profiles allow, before any solver was asked.
    pub(crate) fn whole(fragment: &Fragment, settings: Settings) -> Self {
        let fragment = fragment.in_logic(parts::LOGIC);
        let mut whole = Vocabulary {
            kinds: Vec::new(),
            core: Vec::new(),
            constructs: LIKELIHOODS.into(),
            logics: parts::of(parts::ALL).iter().map(|part| part.logic).collect(),
            default_logic: None,
            settings,
            topic: None,
            is_limited: false,
        };
        let mut listed = table().operators();
        for signature in WITH_UNLISTED.signatures() {
            let operator = Operator { signature, op: listed.next(), literals_from: usize::MAX };
            let is_allowed =
                signature.extension || operator.op.is_none_or(|op| fragment.operators.contains(op));
            let place = sort_names(signature).into_iter().map(|name| whole.place_of(name)).max();
            match place {
                _ if !is_allowed => {}
                Some(place) => whole.kinds[place].operators.push(operator),
                None => whole.core.push(operator),
            }
        }
        whole.kinds.iter_mut().for_each(SortGroup::find_constructors);
        whole.kinds.retain(|kind| !kind.operators.is_empty());
        whole
    }

    /// The place of the kind of this name, which is added if it is new.
    fn place_of(&mut self, name: Symbol) -> usize {
        self.kinds.iter().position(|kind| kind.name == name).unwrap_or_else(|| {
            let mut defined: Vec<Sort> = table().defined_sorts().collect();
            defined.retain(|sort| {
                sort.expression().name == name && !sort.expression().indices.is_empty()
            });
            defined.sort_by_key(|sort| &sort.expression().indices);
            let uses = [Use::Variables, Use::Equality].into();
            self.kinds.push(SortGroup {
                name,
                operators: Vec::new(),
                constructors: Vec::new(),
                defined,
                uses,
                logic: None,
            });
            self.kinds.len() - 1
        })
    }

    pub(super) fn kind_of(&self, sort: Sort) -> Option<&SortGroup> {
        let name = sort.expression().name;
        self.kinds.iter().find(|kind| kind.name == name)
    }

    /// What a part has of it; `None` if the solvers lack something that each of the part's scripts
    /// needs.
    pub(super) fn within(&self, part: &Part, fragment: &Fragment) -> Option<Vocabulary> {
        let (mut within, mut always) = (self.clone(), part.always.to_vec());
        within.logics.retain(|&logic| logic == part.logic && logic != parts::LOGIC);
        if within.logics.is_empty() {
            within.constructs.remove(&Construct::Logic);
        }
        if let Some(limits) = part.limits(fragment) {
            let in_standard = part.limits(&Fragment::standard())?;
            if self.last_kind_in(&limits) != STANDARD.last_kind_in(&in_standard) {
                return None;
            }
            always.extend(within.limit_to(&limits));
            within.topic = part.topic.map(Symbol::new).or(within.topic);
        }
        for construct in always {
            *within.constructs.get_mut(&construct)? = 1.0;
        }
        (within.has_simple_kind() || within.constructs.contains_key(&Construct::DeclaredSort))
            .then_some(within)
    }

    /// The name of the last kind that has an operator of a logic: what that logic is about.
    fn last_kind_in(&self, limits: &Fragment) -> Option<Symbol> {
        let is_listed = |kind: &&SortGroup| kind.operators.iter().any(|it| it.is_in(limits));
        self.kinds.iter().rfind(is_listed).map(|kind| kind.name)
    }

    /// Drops what a logic lacks, and returns the constructs that the logic is about.
    fn limit_to(&mut self, limits: &Fragment) -> Vec<Construct> {
        self.core.retain(|it| it.is_in(limits));
        self.kinds.retain(|kind| kind.operators.iter().any(|it| it.is_in(limits)));
        let names: Vec<Symbol> = self.kinds.iter().map(|kind| kind.name).collect();
        (self.topic, self.is_limited) = (names.last().copied(), true);
        for kind in &mut self.kinds {
            let has_its_sorts =
                |it: &Operator| sort_names(it.signature).iter().all(|name| names.contains(name));
            kind.operators.retain(|it| it.is_in(limits) && has_its_sorts(it));
            kind.constructors.retain(|it| !it.signature.extension);
        }
        let decided = [
            (Construct::Linear, limits.linear),
            (Construct::Quantifiers, limits.quantifiers),
            (Construct::Functions, limits.functions),
            (Construct::DeclaredSort, !self.has_simple_kind()),
            (Construct::Lambdas, false),
            (Construct::Recursion, false),
        ];
        // A datatype is for the part to ask for.
        self.constructs.entry(Construct::Datatype).and_modify(|likelihood| *likelihood = 0.0);
        self.constructs.retain(|construct, _| !decided.contains(&(*construct, false)));
        decided
            .into_iter()
            .filter_map(|(construct, is_there)| is_there.then_some(construct))
            .collect()
    }

    /// The same about each kind of the standard, and once more about any kind, with extensions.
    pub(super) fn by_topic(&self) -> Vec<Vocabulary> {
        let is_standard =
            |it: &Operator| !it.signature.extension && !it.signature.parameters.is_empty();
        let topics = self.kinds.iter().filter(|kind| kind.operators.iter().any(is_standard));
        let mut extended = self.clone();
        extended.constructs.insert(Construct::Extensions, 1.0);
        topics
            .map(|kind| Vocabulary { topic: Some(kind.name), ..self.clone() })
            .chain([extended])
            .collect()
    }

    /// The same without constructs, but those that its terms cannot do without.
    pub(super) fn plain(&self) -> Vocabulary {
        let mut plain = self.clone();
        let is_about_functions = !self.has_simple_kind();
        plain.constructs.retain(|construct, _| match construct {
            Construct::DeclaredSort | Construct::Functions => is_about_functions,
            _ => *construct == Construct::Linear,
        });
        plain
    }

    fn has_simple_kind(&self) -> bool {
        self.kinds.iter().any(SortGroup::is_simple)
    }
}

impl Operator {
    fn is_in(&self, fragment: &Fragment) -> bool {
        self.op.is_some_and(|op| fragment.operators.contains(op))
    }
}

impl SortGroup {
    /// The sorts of this kind in a signature.
    pub(super) fn patterns(
        &self,
        signature: &'static Signature,
    ) -> impl Iterator<Item = &'static SortPattern> {
        signature
            .parameters
            .iter()
            .chain([&signature.result])
            .filter(|pattern| pattern.name() == Some(self.name))
    }

    /// Whether its sorts have variables and contain no others.
    pub(super) fn is_simple(&self) -> bool {
        self.uses.contains(&Use::Variables)
            && self.operators.iter().any(|it| it.signature.variables.is_empty())
    }

    pub(super) fn find_constructors(&mut self) {
        let constructs = |it: &&Operator| {
            it.signature.result.name() == Some(self.name)
                && self.patterns(it.signature).count() == 1
        };
        self.constructors = self.operators.iter().filter(constructs).copied().collect();
    }
}

/// The names of the sorts of a signature's parameters and result, but `Bool`.
pub(super) fn sort_names(signature: &Signature) -> Vec<Symbol> {
    let patterns = signature.parameters.iter().chain([&signature.result]);
    patterns
        .filter(|pattern| pattern.ground() != Some(Sort::BOOL))
        .filter_map(SortPattern::name)
        .collect()
}
