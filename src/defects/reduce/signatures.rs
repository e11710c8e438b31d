//! Simpler signatures and binders: fewer datatypes, sorts, parameters, bound variables and
//! patterns.

use super::search::{Search, Stop};
use super::size::MANY_TOKENS;
use super::tokens::{Patch, Tokens};
use msf_smt::operator::declarations::drop_unused;
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::term::{Head, TermId};

type Pass = fn(&Tokens) -> Vec<Patch>;

const UNUSED: [Pass; 4] = [remarks, bindings, constructors, datatypes];
const USED: [Pass; 5] = [lets, patterns, parameters, sorts, pattern_terms];

/// Whether a script has more than variables and operators.
pub(super) fn has_signatures(script: &Script) -> bool {
    let is_plain = |term| {
        matches!(script.terms.head(term), Head::Literal(_) | Head::Constant(_) | Head::Operator(_))
    };
    let mut terms = script.terms.subterms(script.commands.iter().flat_map(Command::terms));
    script.commands.iter().any(|it| it.is_other("declare-"))
        || !terms.all(|term: TermId| is_plain(term))
}

impl Search<'_> {
    pub(super) fn simplify_signatures(&mut self) -> Result<(), Stop> {
        self.drop_unused_signatures()?;
        self.patch(if self.size().tokens <= MANY_TOKENS { &USED } else { &[] })
    }

    pub(super) fn drop_unused_signatures(&mut self) -> Result<(), Stop> {
        self.patch(&UNUSED)
    }

    fn patch(&mut self, passes: &[Pass]) -> Result<(), Stop> {
        for pass in passes {
            let Some(tokens) = Tokens::of(self.best()) else { break };
            let patches = pass(&tokens);
            let with = |patches: &[&Patch]| {
                let mut script = tokens.patched(patches.iter().copied())?;
                drop_unused(&mut script);
                Some(script)
            };
            self.make_by(&with, &mut Vec::new(), &patches.iter().collect::<Vec<_>>())?;
        }
        Ok(())
    }
}

/// The attributes of an annotation, each as its keyword and its last expression.
fn attributes(tokens: &Tokens, items: &[usize]) -> Vec<(usize, usize)> {
    let each = items[1..].chunk_by(|_, &next| !tokens.word(next).starts_with(':'));
    each.map(|attribute| (attribute[0], attribute[attribute.len() - 1])).collect()
}

fn without_attributes(
    tokens: &Tokens,
    list: usize,
    items: &[usize],
    goes: impl Fn(usize) -> bool,
) -> Patch {
    let (gone, kept): (Vec<_>, Vec<_>) =
        attributes(tokens, items).into_iter().partition(|&(keyword, _)| goes(keyword));
    let ranges = if kept.is_empty() {
        vec![list..items[0], tokens.span(items[0]).end..tokens.span(list).end]
    } else {
        gone.into_iter().map(|(keyword, last)| keyword..tokens.span(last).end).collect()
    };
    ranges.into_iter().map(|range| (range, String::new())).collect()
}

/// Attributes other than patterns.
fn remarks(tokens: &Tokens) -> Vec<Patch> {
    let each = tokens.lists(&["!"]).map(|(list, items)| {
        without_attributes(tokens, list, &items, |it| tokens.word(it) != ":pattern")
    });
    each.filter(|patch| !patch.is_empty()).collect()
}

fn patterns(tokens: &Tokens) -> Vec<Patch> {
    let mut patches = Vec::new();
    for (list, items) in tokens.lists(&["!"]) {
        for (keyword, last) in attributes(tokens, &items) {
            patches.push(without_attributes(tokens, list, &items, |it| it == keyword));
            if let terms @ [_, _, ..] = &tokens.items(last)[..] {
                patches.extend(terms.iter().map(|&term| vec![tokens.without(term)]));
            }
        }
    }
    patches
}

/// A term of a pattern becomes one of its arguments, in the pattern and wherever else it stands.
fn pattern_terms(tokens: &Tokens) -> Vec<Patch> {
    let patterns = tokens.all().filter(|&at| tokens.word(at) == ":pattern");
    let terms = patterns.flat_map(|at| tokens.span(at + 1).skip(1));
    let pairs = terms.flat_map(|term| {
        tokens.items(term).into_iter().skip(1).map(move |argument| (term, argument))
    });
    pairs
        .map(|(term, argument)| {
            tokens.replacing(term, tokens.all(), &tokens.words(argument).join(" "))
        })
        .collect()
}

/// A list that introduces names, such as a `let` or a declaration, by the positions of itself and
/// its first two items.
#[derive(Clone, Copy)]
struct Binder {
    list: usize,
    bound: usize,
    body: usize,
}

/// Takes some bindings away, and with the last one the binder.
fn unbound(tokens: &Tokens, binder: Binder, gone: &[usize]) -> Patch {
    let Binder { list, bound, body } = binder;
    if gone.len() < tokens.items(bound).len() {
        return gone.iter().map(|&binding| tokens.without(binding)).collect();
    }
    vec![(list..body, String::new()), tokens.without(tokens.span(body).end)]
}

fn binders<'a>(tokens: &'a Tokens, heads: &'a [&str]) -> impl Iterator<Item = Binder> + 'a {
    tokens.lists(heads).filter_map(|(list, items)| {
        Some(Binder { list, bound: *items.first()?, body: *items.get(1)? })
    })
}

fn bindings(tokens: &Tokens) -> Vec<Patch> {
    // A scan of each body would take quadratic time on nested binders.
    let mut places = rustc_hash::FxHashMap::<&str, Vec<usize>>::default();
    tokens.all().for_each(|at| places.entry(tokens.word(at)).or_default().push(at));
    let occurs = |name: usize, body: usize| {
        let places = &places[tokens.word(name)];
        places
            .get(places.partition_point(|&at| at < body))
            .is_some_and(|at| tokens.span(body).contains(at))
    };
    let each = binders(tokens, &["let", "forall", "exists"]).map(
        |binder @ Binder { bound, body, .. }| {
            let mut unused = tokens.items(bound);
            unused.retain(|&binding| !occurs(binding + 1, body));
            unbound(tokens, binder, &unused)
        },
    );
    each.filter(|patch| !patch.is_empty()).collect()
}

/// Writes the value of a `let` in the place of its name.
fn lets(tokens: &Tokens) -> Vec<Patch> {
    let each = binders(tokens, &["let"]).flat_map(|binder @ Binder { bound, body, .. }| {
        tokens.items(bound).into_iter().filter(|&it| tokens.items(it).len() == 2).map(
            move |binding| {
                let uses = tokens.replacing(
                    binding + 1,
                    tokens.span(body),
                    &tokens.words(binding + 2).join(" "),
                );
                [uses, unbound(tokens, binder, &[binding])].concat()
            },
        )
    });
    each.collect()
}

/// A declared datatype, by the positions of its name and constructors, and what takes its
/// declaration away.
pub(super) struct Datatype {
    pub(super) name: usize,
    pub(super) constructors: Vec<usize>,
    removal: Patch,
}

pub(super) fn declared_datatypes(tokens: &Tokens) -> Vec<Datatype> {
    let mut found = Vec::new();
    for Binder { list: command, bound: names, body: bodies } in
        binders(tokens, &["declare-datatypes", "declare-datatype"])
    {
        let (whole, heads, each) =
            (vec![tokens.without(command)], tokens.items(names), tokens.items(bodies));
        if tokens.word(names) != "(" {
            found.push(Datatype { name: names, constructors: each, removal: whole });
            continue;
        }
        for (place, &body) in each.iter().enumerate() {
            // Z3's older form has the name before the constructors.
            let head = heads.get(place).copied().filter(|&head| tokens.word(head) == "(");
            let constructors =
                tokens.items(body).into_iter().skip(usize::from(head.is_none())).collect();
            let removal = if each.len() == 1 {
                whole.clone()
            } else {
                head.into_iter().chain([body]).map(|it| tokens.without(it)).collect()
            };
            found.push(Datatype { name: head.unwrap_or(body) + 1, constructors, removal });
        }
    }
    found
}

/// The positions of the names of a constructor and its selectors.
pub(super) fn constructor_names(tokens: &Tokens, constructor: usize) -> Vec<usize> {
    let mut items = tokens.items(constructor).into_iter();
    std::iter::once(items.next().unwrap_or(constructor))
        .chain(items.map(|field| field + 1))
        .collect()
}

/// Tells whether a name stands only at one position.
fn is_unused(tokens: &Tokens) -> impl Fn(usize) -> bool {
    let mut counts = rustc_hash::FxHashMap::<&str, u32>::default();
    tokens
        .all()
        .for_each(|at| *counts.entry(tokens.word(at).trim_start_matches("is-")).or_default() += 1);
    move |at| counts.get(tokens.word(at)) == Some(&1)
}

/// Unused constructors go, and of the last one its fields.
fn constructors(tokens: &Tokens) -> Vec<Patch> {
    let (is_unused, mut patches) = (is_unused(tokens), Vec::new());
    for Datatype { constructors, .. } in declared_datatypes(tokens) {
        let mut gone = constructors.clone();
        gone.retain(|&it| constructor_names(tokens, it).into_iter().all(&is_unused));
        if gone.len() == constructors.len()
            && let Some(last) = gone.pop()
        {
            gone.extend(tokens.items(last).into_iter().skip(1));
        }
        patches.extend(gone.into_iter().map(|it| vec![tokens.without(it)]));
    }
    patches
}

fn declared_sorts(tokens: &Tokens) -> impl Iterator<Item = Datatype> {
    let plain = tokens.lists(&["declare-sort"]).map(|(command, _)| Datatype {
        name: command + 2,
        constructors: Vec::new(),
        removal: vec![tokens.without(command)],
    });
    plain.chain(declared_datatypes(tokens))
}

fn datatypes(tokens: &Tokens) -> Vec<Patch> {
    let is_unused = is_unused(tokens);
    declared_sorts(tokens).filter(|it| is_unused(it.name)).map(|it| it.removal).collect()
}

/// A declared sort becomes `Int`.
fn sorts(tokens: &Tokens) -> Vec<Patch> {
    declared_sorts(tokens)
        .map(|it| [tokens.replacing(it.name, tokens.all(), "Int"), it.removal].concat())
        .collect()
}

/// A function or constructor loses a parameter, and each of its applications the argument.
fn parameters(tokens: &Tokens) -> Vec<Patch> {
    let functions =
        binders(tokens, &["declare-fun", "define-fun"]).map(|it| (it.bound, tokens.items(it.body)));
    let constructors = declared_datatypes(tokens).into_iter().flat_map(|it| it.constructors);
    let mut patches = Vec::new();
    for (name, parameters) in functions
        .chain(constructors.map(|it| (it + 1, tokens.items(it).into_iter().skip(1).collect())))
    {
        let head = [tokens.word(name)];
        let uses: Vec<_> = tokens
            .lists(&head)
            .filter(|(at, items)| at + 1 != name && items.len() == parameters.len())
            .collect();
        for (place, &parameter) in parameters.iter().enumerate() {
            let shorter = |(at, items): &(usize, Vec<usize>)| {
                if items.len() == 1 {
                    (tokens.span(*at), head[0].to_owned())
                } else {
                    tokens.without(items[place])
                }
            };
            patches.push(uses.iter().map(shorter).chain([tokens.without(parameter)]).collect());
        }
    }
    patches
}
