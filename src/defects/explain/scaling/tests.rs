//! Tests of scaling: worked examples, and that every copy of every generated script is well-sorted.

use proptest::prelude::*;

use super::*;
use msf_smt::generator::{Generator, Parameters, StringGenerator, grammar};
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::fragment::Fragment;
use msf_smt::smtlib::term::TermId;
use msf_support::random::rng_for;

fn asserting(assertions: &str) -> Script {
    let declarations =
        "(declare-fun n () Int)\n(declare-fun s () String)\n(declare-fun n_2 () Int)\n";
    let text = format!(
        "(set-logic QF_S)\n(set-info :status sat)\n{declarations}(assert {assertions})\n\
         (check-sat)\n"
    );
    Script::read_as(&text, Dialect::SmtLib25)
}

/// The assertions of the copies, each with its size.
fn copies(assertions: &str, dimension: Dimension) -> Vec<(f64, String)> {
    let shown = |copy: &Scaled| {
        let text = copy.script.print_as(Dialect::SmtLib25);
        let lines =
            text.lines().filter_map(|line| line.strip_prefix("(assert ")?.strip_suffix(')'));
        (copy.size, lines.collect::<Vec<_>>().join(" "))
    };
    scaled(&asserting(assertions), dimension).iter().map(shown).collect()
}

#[test]
fn strings_become_their_beginnings_and_repetitions() {
    let found = copies("(= s (str.++ \"abcd\" \"\"))", Dimension::StringLengths);
    let sizes: Vec<f64> = found.iter().map(|copy| copy.0).collect();
    assert_eq!(sizes, [0.0, 1.0, 2.0, 3.0, 4.0, 6.0, 8.0, 12.0, 16.0, 24.0, 32.0]);
    assert_eq!(found[1].1, "(= s (str.++ \"a\" \"\"))");
    assert_eq!(found[5].1, "(= s (str.++ \"abcdab\" \"\"))");
}

#[test]
fn bounds_of_ranges_stay_characters() {
    let found = copies(
        "(str.in.re s (re.++ (re.range \"a\" \"b\") (str.to.re \"ab\")))",
        Dimension::StringLengths,
    );
    assert!(found.iter().all(|(_, text)| text.contains("(re.range \"a\" \"b\")")), "{found:?}");
    assert_eq!(found.last().map(|copy| copy.0), Some(16.0));
    assert!(copies("(str.in.re s (re.range \"a\" \"b\"))", Dimension::StringLengths).is_empty());
}

#[test]
fn integers_of_the_same_size_are_asked_once() {
    let found = copies("(< (str.len s) 2)", Dimension::Integers);
    let sizes: Vec<f64> = found.iter().map(|copy| copy.0).collect();
    assert_eq!(sizes, [0.0, 1.0, 2.0, 3.0, 4.0, 6.0, 8.0, 12.0, 16.0]);
    assert!(copies("(< (str.len s) 0)", Dimension::Integers).is_empty(), "nothing to scale");
}

#[test]
fn copies_of_assertions_have_variables_of_their_own() {
    let found = copies("(= (str.len s) n)", Dimension::Assertions);
    assert_eq!(found.iter().map(|copy| copy.0).collect::<Vec<_>>(), [1.0, 2.0, 3.0, 4.0, 6.0, 8.0]);
    assert_eq!(found[1].1, "(= (str.len s) n) (= (str.len s_2) n_2_)");
    assert!(copies("(= 1 1)", Dimension::Assertions).is_empty());
}

#[test]
fn arguments_are_repeated_or_left_out_but_not_of_connectives() {
    let found = copies("(or (= s (str.++ s \"a\" \"b\" s)) (< n (- n 1)))", Dimension::Arguments);
    assert_eq!(
        found.iter().map(|copy| copy.0).collect::<Vec<_>>(),
        [1.0, 2.0, 4.0, 8.0, 12.0, 16.0, 24.0, 32.0]
    );
    assert_eq!(found[0].1, "(or (= s s) (< n (- n 1)))");
    assert_eq!(found[1].1, "(or (= s (str.++ s \"a\")) (< n (- n 1)))");
    assert!(copies("(< n (- n (* 2 n)))", Dimension::Arguments).is_empty());
}

#[test]
fn what_a_script_says_of_its_status_goes() {
    let all = scaled(&asserting("(= s \"ab\")"), Dimension::StringLengths);
    assert!(all.iter().all(|copy| {
        !copy.script.commands.iter().any(|command| matches!(command, Command::Other(_)))
    }));
    let empty = without_assertions(&asserting("(= s \"ab\")"));
    assert_eq!((empty.assertions().count(), empty.declarations().count()), (0, 3));
}

/// The assertion about `a` of 8 bits and `b` of 5 bits, with all widths scaled.
fn at_width(assertion: &str, factor: f64) -> Option<String> {
    let text = format!(
        "(declare-fun a () (_ BitVec 8))(declare-fun b () (_ BitVec 5))(assert {assertion})"
    );
    let copy = scaled(&Script::read_as(&text, Dialect::SmtLib26), Dimension::Widths)
        .into_iter()
        .find(|it| it.factor == factor)?;
    let text = copy.script.print();
    text.lines()
        .find_map(|line| line.strip_prefix("(assert ")?.strip_suffix(')'))
        .map(str::to_owned)
}

#[test]
fn special_numbers_stay_special_at_other_widths() {
    let special = "(distinct a #x00 #x01 #xff #x80 #x7f)";
    assert_eq!(at_width(special, 0.5).unwrap(), "(distinct a #b0000 #b0001 #b1111 #b1000 #b0111)");
    assert_eq!(
        at_width("(distinct b #b00001 #b01111)", 2.0).unwrap(),
        "(distinct b #b0000000001 #b0111111111)"
    );
}

#[test]
fn slices_and_extensions_follow_the_widths_and_single_bits_stay() {
    for (assertion, doubled) in [
        ("(= b ((_ extract 6 2) a))", "(= b ((_ extract 13 4) a))"),
        ("(= a ((_ sign_extend 3) b))", "(= a ((_ sign_extend 6) b))"),
        ("(= (bvcomp a a) ((_ extract 4 4) b))", "(= (bvcomp a a) ((_ extract 8 8) b))"),
        ("(= #b000000 (concat b #b1))", "(= #b000000000000 ((_ zero_extend 1) (concat b #b1)))"),
    ] {
        assert_eq!(at_width(assertion, 2.0).unwrap(), doubled);
    }
    assert_eq!(at_width("(fp.isNaN (fp #b0 a b))", 2.0), None, "the widths decide the sort");
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 60, ..ProptestConfig::default() })]

    #[test]
    fn formulas_of_bit_vectors_and_arrays_are_well_sorted_at_every_width(
        slot in any::<u32>(),
        arrays in any::<bool>(),
    ) {
        let fragment = Fragment::standard().in_logic(if arrays { "QF_AUFBV" } else { "QF_BV" });
        let script = grammar(&fragment).generate(&mut rng_for(1, 0, slot));
        let copies = scaled(&script, Dimension::Widths);
        let used = script.compacted().terms;
        let has_width =
            (0..used.len() as u32).any(|term| used.sort(TermId(term)).width() > Some(1));
        prop_assert_eq!(copies.iter().any(|copy| copy.factor == 2.0), has_width);
        for copy in copies {
            let text = copy.script.print();
            let again = Script::read_as(&text, Dialect::SmtLib26).to_text(Dialect::SmtLib26);
            prop_assert_eq!(again.expect("printable"), text);
        }
    }

    #[test]
    fn every_copy_is_well_sorted_and_the_script_is_among_them(
        slot in any::<u32>(),
        paper in any::<bool>(),
    ) {
        let (fragment, dialect) = if paper {
            (Fragment::paper(), Dialect::SmtLib25)
        } else {
            (Fragment::standard(), Dialect::SmtLib26)
        };
        let generator = StringGenerator::new(Parameters::default(), &fragment);
        let script = Generator::generate(&generator, &mut rng_for(1, 0, slot));
        for dimension in Dimension::ALL {
            let copies = scaled(&script, dimension);
            prop_assert!(copies.is_sorted_by(|one, other| one.size < other.size));
            let original = copies.iter().find(|copy| copy.factor == 1.0);
            prop_assert!(copies.is_empty() || original.is_some_and(|copy| copy.script == script));
            for copy in copies {
                let text =
                    copy.script.print_as(dialect);
                prop_assert_eq!(&Script::read_as(&text, dialect), &copy.script, "{}", text);
            }
        }
    }
}
