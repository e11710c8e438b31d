//! Smaller terms, from the outside in: constants, variables and subterms in the place of terms of
//! their sort.

use std::collections::VecDeque;

use rustc_hash::{FxHashMap, FxHashSet};

use super::edit::{Draft, Edit, takes_any_number};
use super::search::{Search, Stop};
use msf_smt::smtlib::bit_vector::WIDEST;
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::signature::table;
use msf_smt::smtlib::sort::Sort;
use msf_smt::smtlib::symbol::Symbol;
use msf_smt::smtlib::term::{Head, LiteralKind, Parts, TermId};

/// How many subterms, beyond its arguments, may stand for a term: the nearest ones.
const MOST_DESCENDANTS: usize = 6;
/// They are sought among so many, so that a level costs linear time.
const MOST_VISITED: usize = 500;

impl Search<'_> {
    /// One pass over the levels of the terms, from the roots down.
    pub(super) fn simplify_terms(&mut self) -> Result<(), Stop> {
        let mut level = 0;
        let mut tidied = None;

        while self.simplify_level(level, None, &StandIn::ALL)? {
            // Only an accepted step leaves new constants behind.
            if tidied != Some(self.tally().accepted) {
                self.drop_neutral_constants()?;
                tidied = Some(self.tally().accepted);
            }
            self.shorten_spine_below(level)?;
            level += 1;
        }
        self.simplify_occurrences()
    }

    /// Simplifies the terms of one level, or those of one sort, and says whether there is such a
    /// level. It replaces all terms together: of several ways for each, all first ways, then all
    /// second ways… Once no constant has taken a term's place, it drops arguments, halves first.
    pub(super) fn simplify_level(
        &mut self,
        level: usize,
        sort: Option<Sort>,
        kinds: &[StandIn],
    ) -> Result<bool, Stop> {
        let mut draft = self.draft();
        let Some(mut terms) = levels(&draft.script).into_iter().nth(level) else {
            return Ok(false);
        };
        terms.retain(|&term| sort.is_none_or(|sort| draft.script.terms.sort(term) == sort));

        let mut made: Vec<Edit> = Vec::new();
        for kind in kinds {
            let ways: Vec<Vec<Edit>> =
                terms.iter().map(|&term| kind.edits(&mut draft, term)).collect();

            for round in 0..ways.iter().map(Vec::len).max().unwrap_or(0) {
                let done: FxHashSet<_> = made.iter().map(|it| it.subject()).collect();
                let batch = ways.iter().filter_map(|ways| ways.get(round)).copied();
                let batch: Vec<Edit> = batch.filter(|it| !done.contains(&it.subject())).collect();
                self.make_on_top(&draft, &mut made, &batch)?;
            }

            if *kind == StandIn::Constant {
                self.drop_arguments(&draft, &mut made, &terms)?;
            }
        }
        Ok(true)
    }

    fn drop_arguments(
        &mut self,
        draft: &Draft,
        made: &mut Vec<Edit>,
        level: &[TermId],
    ) -> Result<(), Stop> {
        let terms = &draft.script.terms;
        let replaced: FxHashSet<_> = made.iter().map(|it| it.subject()).collect();
        let stays = |term| !replaced.contains(&Edit::Replace(term, term).subject());

        for &term in level.iter().filter(|&&it| takes_any_number(terms.parts(it)) && stays(it)) {
            let places = 0..terms.arguments(term).len();
            let edits: Vec<Edit> = places.map(|place| Edit::DropArgument(term, place)).collect();
            self.make_on_top(draft, made, &edits)?;
        }
        Ok(())
    }

    /// Terms that stand in several places: each place by itself, since all together could not be
    /// simplified.
    fn simplify_occurrences(&mut self) -> Result<(), Stop> {
        for kind in StandIn::ALL {
            let draft = &mut self.draft();
            let mut uses = vec![0_u32; draft.script.terms.len()];
            let reached = levels(&draft.script).concat();
            for &term in &reached {
                draft
                    .script
                    .terms
                    .arguments(term)
                    .iter()
                    .for_each(|argument| uses[argument.0 as usize] += 1);
            }
            let mut edits = Vec::new();
            for &parent in &reached {
                for (place, argument) in
                    draft.script.terms.arguments(parent).to_vec().into_iter().enumerate()
                {
                    if uses[argument.0 as usize] > 1 {
                        let ways = kind.edits(draft, argument);
                        edits.extend(ways.into_iter().filter_map(|way| match way {
                            Edit::Replace(_, by) => Some(Edit::ReplaceArgument(parent, place, by)),
                            _ => None,
                        }));
                    }
                }
            }
            self.make(draft, &edits)?;
        }
        Ok(())
    }
}

/// The subterms of all commands, by their distance from the root that is nearest.
pub(crate) fn levels(script: &Script) -> Vec<Vec<TermId>> {
    let mut seen = vec![false; script.terms.len()];
    let others = script.commands.iter().filter(|it| !matches!(it, Command::Assert(_)));
    let roots = script.assertions().chain(others.flat_map(Command::terms));
    let mut queue: VecDeque<(TermId, usize)> = roots.map(|root| (root, 0)).collect();
    let mut levels: Vec<Vec<TermId>> = Vec::new();
    while let Some((term, level)) = queue.pop_front() {
        if std::mem::replace(&mut seen[term.0 as usize], true) {
            continue;
        }
        if levels.len() <= level {
            levels.push(Vec::new());
        }
        levels[level].push(term);
        queue.extend(script.terms.arguments(term).iter().map(|&argument| (argument, level + 1)));
    }
    levels
}

/// What may stand in the place of a term, the simplest first.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum StandIn {
    /// A constant of its sort.
    Constant,
    /// A variable that the script has.
    Variable,
    /// One of its arguments.
    Argument,
    /// A subterm further down: chains of operators are skipped at once.
    Descendant,
    /// A variable of its own.
    Fresh,
}

impl StandIn {
    /// All kinds, in the order in which they are tried.
    pub(crate) const ALL: [StandIn; 5] = [
        StandIn::Constant,
        StandIn::Variable,
        StandIn::Argument,
        StandIn::Descendant,
        StandIn::Fresh,
    ];

    /// The ways to simplify `term` so.
    pub(crate) fn edits(self, draft: &mut Draft, term: TermId) -> Vec<Edit> {
        let sort = draft.script.terms.sort(term);
        let by: Vec<TermId> = match self {
            StandIn::Constant => constants(draft, sort),
            StandIn::Variable => {
                let variables =
                    draft.variables.get_or_insert_with(|| list_variables(&draft.script));
                variables.get(&sort).cloned().unwrap_or_default()
            }
            StandIn::Argument => {
                let terms = &draft.script.terms;
                terms
                    .arguments(term)
                    .iter()
                    .copied()
                    .filter(|&argument| can_stand_for(&draft.script, argument, term))
                    .collect()
            }
            StandIn::Descendant => descendants(&draft.script, term),
            StandIn::Fresh => {
                if draft.script.terms.arguments(term).is_empty()
                    || sort == Sort::UNKNOWN
                    || sort == Sort::REGLAN
                {
                    Vec::new()
                } else {
                    vec![draft.fresh(sort)]
                }
            }
        };
        let is_leaf = |term: &TermId| draft.script.terms.arguments(*term).is_empty();
        // Constants and variables for variables make no cycle: a variable never stands for a
        // constant.
        let is_constant = is_leaf(&term)
            && !matches!(draft.script.terms.head(term), Head::Constant(_) | Head::Bound(_));
        if is_constant && matches!(self, StandIn::Variable | StandIn::Fresh) {
            return Vec::new();
        }
        by.into_iter().filter(|&by| by != term).map(|by| Edit::Replace(term, by)).collect()
    }
}

/// Whether `inner` may stand where `outer` stands: its sort is the same, and it needs no variable
/// that is bound between.
pub(super) fn can_stand_for(script: &Script, inner: TermId, outer: TermId) -> bool {
    let terms = &script.terms;
    // What could not be typed, such as the name of a named term, is boolean where a boolean stands
    // around it.
    let fits = terms.sort(inner) == terms.sort(outer)
        || (terms.sort(inner) == Sort::UNKNOWN && terms.sort(outer) == Sort::BOOL);
    fits && (terms.is_closed(inner) || {
        let outside = terms.free_variables(outer);
        terms.free_variables(inner).iter().all(|variable| outside.contains(variable))
    })
}

/// Subterms of the term's sort below its arguments: the nearest, and the end of a chain of
/// operators with one.
fn descendants(script: &Script, term: TermId) -> Vec<TermId> {
    let terms = &script.terms;
    let mut queue: VecDeque<TermId> = terms.arguments(term).iter().copied().collect();
    let arguments = queue.len();
    let mut seen = FxHashSet::default();
    let mut found = Vec::new();
    while let Some(next) = queue.pop_front().filter(|_| seen.len() < arguments + MOST_VISITED) {
        if !seen.insert(next) {
            continue;
        }
        if seen.len() > arguments && can_stand_for(script, next, term) {
            found.push(next);
        }
        queue.extend(terms.arguments(next).iter().copied());
    }
    if found.len() > MOST_DESCENDANTS {
        // The last ones are the deepest: the end of a chain is among them.
        found.drain(MOST_DESCENDANTS - 1..found.len() - 1);
    }
    found
}

/// The simplest values of a sort, the simplest first.
pub(crate) fn constants(draft: &mut Draft, sort: Sort) -> Vec<TermId> {
    let terms = &mut draft.script.terms;
    let nullary = |terms: &mut msf_smt::smtlib::term::Terms, name: &str| {
        table().canonical(name).map(|op| terms.apply(op, &[], sort))
    };
    match sort {
        Sort::BOOL => {
            ["true", "false"].into_iter().filter_map(|name| nullary(terms, name)).collect()
        }
        Sort::INT => vec![terms.numeral(0), terms.numeral(1)],
        Sort::REAL => {
            let digits = |text: &str| text.chars().map(u32::from).collect::<Vec<u32>>();
            vec![
                terms.literal(LiteralKind::Decimal, sort, &digits("0.0")),
                terms.literal(LiteralKind::Decimal, sort, &digits("1.0")),
            ]
        }
        // The empty string makes most operators trivial, so that it seldom keeps what is wrong with
        // a script.
        Sort::STRING => vec![terms.string(&[u32::from('a')]), terms.string(&[])],
        Sort::REGLAN => {
            let empty = terms.string(&[]);
            let word = table().canonical("str.to_re").map(|op| terms.apply(op, &[empty], sort));
            word.into_iter().chain(nullary(terms, "re.allchar")).collect()
        }
        other => match other.width() {
            // The parser keeps such a literal as text too: its digits would take more room than
            // what it stands for.
            Some(width) if width > WIDEST => {
                let literal = |value| {
                    let head = Head::Verbatim(Symbol::new(&format!("(_ bv{value} {width})")));
                    terms.intern(Parts { head, sort, arguments: &[], words: &[], binders: &[] })
                };
                [0, 1].map(literal).to_vec()
            }
            Some(width) => {
                // Four bits are one hexadecimal digit, which is shorter.
                let (kind, length) = match width % 4 {
                    0 => (LiteralKind::Hexadecimal, width / 4),
                    _ => (LiteralKind::Binary, width),
                };
                let digits = |last: char| {
                    let mut digits = vec![u32::from('0'); length as usize];
                    digits.pop();
                    digits.push(u32::from(last));
                    digits
                };
                ['0', '1'].map(|last| terms.literal(kind, sort, &digits(last))).to_vec()
            }
            None => Vec::new(),
        },
    }
}

/// The first two declared variables of each sort. So an earlier one stands for later ones, never the
/// other way round. A defined name is none, because it could get into its own definition.
fn list_variables(script: &Script) -> FxHashMap<Sort, Vec<TermId>> {
    let defined: FxHashSet<Symbol> = (script.commands.iter())
        .filter_map(|it| if let Command::Define(it) = it { Some(it.name) } else { None })
        .collect();
    let mut reached = levels(script).concat();
    reached.sort_unstable();

    let mut variables = FxHashMap::<Sort, Vec<TermId>>::default();
    for term in reached {
        if matches!(script.terms.head(term), Head::Constant(name) if !defined.contains(&name)) {
            let of_sort = variables.entry(script.terms.sort(term)).or_default();
            of_sort.extend((of_sort.len() < 2).then_some(term));
        }
    }
    variables
}
