//! Multiplies the widths of bit-vectors: sorts, literals, and the indices of operators.

use msf_smt::operator::declarations::is_status;
use msf_smt::smtlib::script::{Command, Definition, Script};
use msf_smt::smtlib::signature::{Op, table};
use msf_smt::smtlib::sort::Sort;
use msf_smt::smtlib::term::{Head, LiteralKind, Parts, TermId, Terms};

/// No copy has a bit-vector of more bits.
const WIDEST: u32 = 4096;

/// Multiplies every width but 1, which usually stands for a truth value. `None` if the script has
/// no other, would have too wide ones, or needs its widths as they are, as the parts of a
/// floating-point number do.
pub(super) fn widen(script: &Script, factor: u32) -> Option<Script> {
    let mut copy = script.compacted();
    copy.commands.retain(|command| !matches!(command, Command::Other(text) if is_status(*text)));

    let old = std::mem::take(&mut copy.terms);
    let all = || (0..old.len() as u32).map(TermId);
    let widest = width(all().filter_map(|term| old.sort(term).width()).max()?, factor);
    if !(2..=WIDEST).contains(&widest) {
        return None;
    }

    // Arguments precede their terms in an arena.
    let mut made: Vec<TermId> = Vec::with_capacity(old.len());
    for parts in all().map(|term| old.parts(term)) {
        let arguments: Vec<TermId> =
            parts.arguments.iter().map(|argument| made[argument.0 as usize]).collect();
        made.push(term(&mut copy.terms, Parts { arguments: &arguments, ..parts }, factor)?);
    }
    for command in &mut copy.commands {
        scale_sorts(command, factor)?;
        command.terms_mut().into_iter().for_each(|term| *term = made[term.0 as usize]);
    }
    Some(copy)
}

fn width(bits: u32, factor: u32) -> u32 {
    if bits == 1 { 1 } else { bits.saturating_mul(factor) }
}

fn sort(old: Sort, factor: u32) -> Sort {
    if let Some(bits) = old.width() {
        return Sort::bit_vec(width(bits, factor));
    }
    let expression = old.expression();
    let arguments: Vec<Sort> =
        expression.arguments.iter().map(|&argument| sort(argument, factor)).collect();
    Sort::new(expression.name, &expression.indices, &arguments)
}

/// `None` for a command that is kept as text and names a width.
fn scale_sorts(command: &mut Command, factor: u32) -> Option<()> {
    let scale = |old: &mut Sort| *old = sort(*old, factor);
    let define = |definition: &mut Definition| {
        definition.parameters.iter_mut().for_each(|(_, sort)| scale(sort));
        scale(&mut definition.sort);
    };
    match command {
        Command::Declare(declared) => {
            declared.parameters.iter_mut().chain([&mut declared.sort]).for_each(scale);
        }
        Command::Define(definition) => define(definition),
        Command::DefineRecursive(definitions) => definitions.iter_mut().for_each(define),
        Command::Other(text) if text.as_str().contains("BitVec") => return None,
        _ => {}
    }
    Some(())
}

/// The scaled term, from parts of which only the arguments are scaled already.
fn term(terms: &mut Terms, parts: Parts<'_>, factor: u32) -> Option<TermId> {
    let wanted = sort(parts.sort, factor);
    match parts.head {
        Head::Literal(kind) if wanted != parts.sort => {
            let digits = resized(&binary_digits(kind, parts.words), wanted.width()? as usize)?;
            Some(terms.literal(LiteralKind::Binary, wanted, &digits))
        }
        Head::Operator(op) if !parts.arguments.is_empty() => {
            let indices = indices(op, parts.words, terms.sort(parts.arguments[0]), wanted, factor)?;
            let applied = applied(terms, op, &indices, parts.arguments)?;
            fitted(terms, applied, wanted)
        }
        Head::Verbatim(_) => None,
        _ => {
            let binders: Vec<_> =
                parts.binders.iter().map(|&(name, old)| (name, sort(old, factor))).collect();
            Some(terms.intern(Parts { sort: wanted, binders: &binders, ..parts }))
        }
    }
}

/// The indices with which an operator turns a first argument of the sort `from` into a term of the
/// sort `to`.
fn indices(op: Op, old: &[u32], from: Sort, to: Sort, factor: u32) -> Option<Vec<u32>> {
    Some(match (op.name(), old) {
        ("extract", &[_, low]) => {
            let low = low.saturating_mul(factor).min(from.width()?.checked_sub(to.width()?)?);
            vec![low + to.width()? - 1, low]
        }
        ("zero_extend" | "sign_extend", _) => vec![to.width()?.checked_sub(from.width()?)?],
        ("rotate_left" | "rotate_right", &[bits]) => vec![bits.saturating_mul(factor)],
        ("int2bv", _) => vec![to.width()?],
        _ => old.to_vec(),
    })
}

fn applied(terms: &mut Terms, op: Op, indices: &[u32], arguments: &[TermId]) -> Option<TermId> {
    let sorts: Vec<Sort> = arguments.iter().map(|&argument| terms.sort(argument)).collect();
    Some(terms.apply_indexed(op, indices, arguments, op.signature().apply(indices, &sorts)?))
}

/// The term, extended or cut to the wanted sort: a single bit stays one, so the parts of a `concat`
/// need not add up.
fn fitted(terms: &mut Terms, term: TermId, wanted: Sort) -> Option<TermId> {
    if terms.sort(term) == wanted {
        return Some(term);
    }
    let (given, wanted) = (terms.sort(term).width()?, wanted.width()?);
    let (name, indices) = if given < wanted {
        ("zero_extend", vec![wanted - given])
    } else {
        ("extract", vec![wanted - 1, 0])
    };
    applied(terms, table().canonical(name)?, &indices, &[term])
}

fn binary_digits(kind: LiteralKind, digits: &[u32]) -> Vec<u32> {
    let bits = if kind == LiteralKind::Hexadecimal { 4 } else { 1 };
    let values = digits.iter().filter_map(|&digit| char::from_u32(digit)?.to_digit(16));
    values
        .flat_map(|value| (0..bits).rev().map(move |bit| u32::from(b'0') + (value >> bit & 1)))
        .collect()
}

/// Repeats the bit after the sign. So 0, 1, -1, the least and the greatest
/// number stay what they are, from three bits on.
fn resized(digits: &[u32], width: usize) -> Option<Vec<u32>> {
    let (&sign, rest) = digits.split_first()?;
    let filling = if rest.len() > 1 { rest[0] } else { sign };
    let mut resized: Vec<u32> =
        rest.iter().rev().copied().chain(std::iter::repeat(filling)).take(width - 1).collect();
    resized.push(sign);
    resized.reverse();
    Some(resized)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use msf_smt::generator::grammar;
    use msf_smt::smtlib::dialect::Dialect;
    use msf_smt::smtlib::fragment::Fragment;
    use msf_support::random::rng_for;

    fn double(assertion: &str) -> Option<String> {
        let declarations = "(declare-fun a () (_ BitVec 8))(declare-fun b () (_ BitVec 5))";
        let script =
            Script::read_as(&format!("{declarations}(assert {assertion})"), Dialect::SmtLib26);

        let text = widen(&script, 2)?.print();
        text.lines().find_map(|line| line.strip_circumfix("(assert ", ')')).map(str::to_owned)
    }

    #[test]
    fn special_numbers_stay_special_at_other_widths() {
        assert_eq!(
            double("(distinct b #b00001 #b01111)").unwrap(),
            "(distinct b #b0000000001 #b0111111111)"
        );
    }

    #[test]
    fn slices_and_extensions_follow_the_widths_and_single_bits_stay() {
        for (assertion, doubled) in [
            ("(= b ((_ extract 6 2) a))", "(= b ((_ extract 13 4) a))"),
            ("(= a ((_ sign_extend 3) b))", "(= a ((_ sign_extend 6) b))"),
            ("(= (bvcomp a a) ((_ extract 4 4) b))", "(= (bvcomp a a) ((_ extract 8 8) b))"),
            (
                "(= #b000000 (concat b #b1))",
                "(= #b000000000000 ((_ zero_extend 1) (concat b #b1)))",
            ),
        ] {
            assert_eq!(double(assertion).unwrap(), doubled);
        }
        assert_eq!(double("(fp.isNaN (fp #b0 a b))"), None, "the widths decide the sort");
    }

    proptest! {
        #![proptest_config(ProptestConfig { cases: 60, ..ProptestConfig::default() })]

        #[test]
        fn formulas_of_bit_vectors_and_arrays_are_well_sorted_at_every_width(
            slot in any::<u32>(),
            arrays in any::<bool>(),
            factor in 2..5_u32,
        ) {
            let logic = if arrays { "QF_AUFBV" } else { "QF_BV" };
            let script = grammar(&Fragment::standard().in_logic(logic)).generate(&mut rng_for(1, 0, slot));
            let used = script.compacted().terms;
            let has_width = (0..used.len() as u32).any(|it| used.sort(TermId(it)).width() > Some(1));

            let copy = widen(&script, factor);
            prop_assert_eq!(copy.is_some(), has_width);

            let text = copy.unwrap_or(script).print();
            let again = Script::read_as(&text, Dialect::SmtLib26).to_text(Dialect::SmtLib26);
            prop_assert_eq!(again.expect("printable"), text);
        }
    }
}
