//! Changes of a script that test what it needs: an operator is masked by variables, or hidden from
//! rewriters.

use rustc_hash::{FxHashMap, FxHashSet};

use crate::defects::cause::operators::{
    MEMBERSHIP, OPEN_RANGE, Operators, applications, has_all, is_named,
};
use msf_smt::operator::declarations::{
    assertion_indices, assertion_point, fresh_variable, taken_names, tidy,
};
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::sort::Sort;
use msf_smt::smtlib::term::{Head, TermId};

/// A script is split into so many pieces at most, and by its variables only if it has at most so
/// many assertions.
const MOST_PIECES: usize = 6;
const MOST_GROUPED: usize = 100;

/// The script with these terms of its assertions replaced.
pub(super) fn replaced(mut script: Script, by: &FxHashMap<TermId, TermId>) -> Script {
    script.substitute_in_assertions(|term| by.get(&term).copied());
    tidy(&mut script);
    script.compacted()
}

/// The script with a fresh variable for each application of `operator` that it asserts; `None` if
/// there is none.
pub(super) fn masked(script: &Script, operator: &str) -> Option<Script> {
    let mut masked = script.clone();
    let mut taken = taken_names(script);
    let mut variables = FxHashMap::default();
    for term in script.terms.subterms(script.assertions()) {
        if is_named(&script.terms, term, operator) && script.terms.is_closed(term) {
            let by = match script.terms.sort(term) {
                // A variable for a regular expression would be another cause.
                Sort::REGLAN if operator != MEMBERSHIP => {
                    let bounds = ['0', '9'].map(|it| masked.terms.string(&[it.into()]));
                    masked.terms.applied("re.range", &bounds)?
                }
                sort => fresh_variable(&mut masked, &mut taken, sort),
            };
            variables.insert(term, by);
        }
    }
    (!variables.is_empty()).then(|| replaced(masked, &variables))
}

/// An equivalent script in which no rewriter sees the arguments of `operator`. Each is a fresh
/// variable, and only the search finds out that this equals the argument: the equation is asserted
/// once for each value of a fresh Boolean.
pub(super) fn hidden(script: &Script, operator: &str) -> Option<Script> {
    let mut out = script.clone();
    let mut taken = taken_names(script);
    let mut fresh = |out: &mut Script, sort| fresh_variable(out, &mut taken, sort);
    let switch = fresh(&mut out, Sort::BOOL);
    let cases = [switch, out.terms.applied("not", &[switch])?];

    let mut by = FxHashMap::default();
    for (term, name) in applications(script) {
        // Variables as its bounds would make a range hard for another reason.
        let is_literal_range = name != OPEN_RANGE
            && matches!(script.terms.head(term), Head::Operator(op) if op.name() == OPEN_RANGE);
        if is_literal_range
            || !is_named(&script.terms, term, operator)
            || !script.terms.is_closed(term)
        {
            continue;
        }

        let mut arguments = script.terms.arguments(term).to_vec();
        for argument in
            arguments.iter_mut().filter(|argument| script.terms.sort(**argument) != Sort::REGLAN)
        {
            let variable = fresh(&mut out, script.terms.sort(*argument));
            let equation =
                out.terms.applied("=", &[variable, std::mem::replace(argument, variable)])?;
            for case in cases {
                let clause = out.terms.applied("or", &[case, equation])?;
                let place = assertion_point(&out);
                out.commands.insert(place, Command::Assert(clause));
            }
        }
        by.insert(term, out.terms.with_arguments(term, &arguments));
    }
    Some(replaced(out, &by))
}

/// The script with only some of its assertions, by their positions among the commands.
pub(super) fn with_assertions(script: &Script, is_kept: &dyn Fn(&usize) -> bool) -> Script {
    let mut part = script.clone();
    let mut indices = 0..;
    part.commands.retain(|it| {
        indices.next().is_some_and(|index| is_kept(&index)) || !matches!(it, Command::Assert(_))
    });
    tidy(&mut part);
    part.compacted()
}

/// The groups of assertions that share no variable; else the two halves. A single assertion has no
/// pieces.
pub(super) fn pieces(script: &Script) -> Vec<Script> {
    let all = assertion_indices(script);
    let terms = &script.terms;
    let grouped = if all.len() <= MOST_GROUPED { &all[..] } else { &[] };

    let mut groups: Vec<(Vec<usize>, FxHashSet<TermId>)> = Vec::new();
    for &index in grouped {
        let own: FxHashSet<TermId> = terms
            .subterms(script.commands[index].terms().into_iter())
            .filter(|&it| matches!(terms.head(it), Head::Constant(_)))
            .collect();
        let mut joined = (vec![index], own.clone());
        for (indices, variables) in
            groups.extract_if(.., |(_, variables)| !variables.is_disjoint(&own))
        {
            joined.0.extend(indices);
            joined.1.extend(variables);
        }
        groups.push(joined);
    }

    let chosen: Vec<&[usize]> = match (all.len(), groups.len()) {
        (..2, _) => Vec::new(),
        (count, ..2) => all.chunks(count.div_ceil(2)).collect(),
        _ => groups.iter().map(|(indices, _)| &indices[..]).take(MOST_PIECES).collect(),
    };
    chosen
        .into_iter()
        .map(|indices| with_assertions(script, &|index| indices.contains(index)))
        .collect()
}

/// The script with nothing asserted or asked. It keeps all terms.
pub(super) fn declarations(script: &Script) -> Script {
    let mut declarations = script.clone();
    declarations.commands.retain(|it| match it {
        Command::SetLogic(_)
        | Command::Declare(_)
        | Command::Define(_)
        | Command::DefineRecursive(_) => true,
        _ => it.is_other("declare-") || it.is_other("define-"),
    });
    declarations
}

/// The script with one operator masked of each set that it has whole; `None` if it has none.
pub(super) fn without_cause(script: &Script, avoided: &[Operators]) -> Option<Script> {
    without_causes(script, avoided, |operators| operators.first().cloned())
}

/// Masks the `chosen` operator of each set that the script has whole; `None` if nothing changes.
pub(super) fn without_causes(
    script: &Script,
    causes: &[Operators],
    chosen: impl Fn(&Operators) -> Option<String>,
) -> Option<Script> {
    causes.iter().fold(None, |without, operators| {
        let script = without.as_ref().unwrap_or(script);
        let operator = chosen(operators).filter(|_| has_all(script, operators));
        operator.and_then(|operator| masked(script, &operator)).or(without)
    })
}
