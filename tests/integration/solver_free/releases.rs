//! Promise 1 for the library and the scripts: what a release offered and a later one had moved or
//! removed. `scripts/releases/api.sh` compares the rest of the library with the last release.

use std::panic::{RefUnwindSafe, UnwindSafe};
use std::path::Path;
use std::process::Command;

use mulstringfuzz::campaign::Similarity;
use mulstringfuzz::cmd::hunt::StormArgs;
use mulstringfuzz::cmd::output::Destination;
use mulstringfuzz::cmd::reduce::Keep;
use mulstringfuzz::experiment::{Runs, Spec};
use mulstringfuzz::generator::{Parameters, Scope, StringGenerator};
use mulstringfuzz::hunt::source::{Source, Storm, StormSettings, Themselves};
use mulstringfuzz::operator::Context;
use mulstringfuzz::operator::storm::{Bounds, Formula, Pools};
use mulstringfuzz::oracle::testimony::questions_only;
use mulstringfuzz::random::rng_for;
use mulstringfuzz::report::figure::canvas::{Align, Canvas, Shape, Stroke};
use mulstringfuzz::report::figure::chart::text_width;
use mulstringfuzz::report::figure::chart::{Axis, Chart, Frame};
use mulstringfuzz::report::figure::palette::Ink;
use mulstringfuzz::report::figure::png::{Letters, PngError};
use mulstringfuzz::report::figure::scale::{Layout, Scale};
use mulstringfuzz::report::series;
use mulstringfuzz::semantics::interpretation::Interpretation;
use mulstringfuzz::semantics::regex::{Budget, Regex, Regexes};
use mulstringfuzz::semantics::value::Value;
use mulstringfuzz::smtlib::fragment::Fragment;
use mulstringfuzz::smtlib::fragment::{BEYOND_THE_STANDARD, REJECTED_BY_PAPER_PAIR};
use mulstringfuzz::smtlib::parser::{ParseOptions, parse};
use mulstringfuzz::smtlib::script::Script;
use mulstringfuzz::smtlib::sort::Sort;
use mulstringfuzz::smtlib::symbol::Symbol;
use mulstringfuzz::solver::profile::SelfTest;
use mulstringfuzz::trace::{TraceLines, read_trace};
use mulstringfuzz::triage::report::overview;
#[expect(unused_imports, reason = "that these paths compile is the test")]
use mulstringfuzz::{
    cmd::output::OutputError,
    generator::stringfuzz::InvalidParameters,
    oracle::report::{DefectReport, Instance},
    oracle::testimony::{ModelVerdict, shown_evidence, worth},
    solver::profile::Pin,
    triage::cluster::SAME_TRACE,
};

fn read(text: &str) -> Script {
    parse(text, "test", &ParseOptions::default()).expect("a script")
}

#[test]
fn items_of_the_first_release_work_at_their_paths() {
    assert_eq!(StormArgs { depth: 3, assertions: 4, incremental: 0.0 }.bounds().depth, 3);
    assert!(Destination::open(None, 1).expect("standard output").is_stream());
    assert!(matches!("slow".parse(), Ok(Keep::Slow)));
    assert!(text_width("ab", 10.0) > text_width("a", 10.0));
    assert_eq!(Ink::Alarm.light(), [0xd5, 0x5e, 0x00]);
    assert!(BEYOND_THE_STANDARD.iter().all(|name| REJECTED_BY_PAPER_PAIR.contains(name)));
    let text = SelfTest::Strings.script();
    assert_eq!(
        text,
        "(set-logic ALL)\n(declare-fun x () String)\n(assert (= x \"a\"))\n(check-sat)\n"
    );
    assert_eq!(questions_only(&read(&format!("{text}(get-model)"))), questions_only(&read(text)));
    let list =
        overview(&[], 1, &[("quick".into(), "it is answered".into())], Some("It was stopped."));
    assert!(list.contains("it is answered") && list.ends_with("It was stopped.\n"), "{list}");
}

#[test]
fn methods_that_the_program_no_longer_calls_still_answer() {
    let profiles = mulstringfuzz::solver::profile::Profiles::built_in();
    let (z3str3, _) = profiles.get(&"z3str3".parse().expect("a name")).expect("a profile");
    assert!(z3str3.rejects_operator("str.replace_all") && !z3str3.rejects_operator("str.replace"));

    let text = r#"(define-fun long ((s String)) Bool (str.prefixof "aaaa" (str.++ s s)))"#;
    let pattern = mulstringfuzz::known::read(text, "test").expect("a pattern").remove(0);
    let with = |prefix| {
        read(&format!("(declare-const a String)(assert (str.prefixof {prefix} (str.++ a a)))"))
    };
    assert!(pattern.is_resembled_in(&with("\"b\"")) && !pattern.is_resembled_in(&with("a")));
}

#[test]
fn the_string_generator_needs_no_trait_in_scope() {
    let fragment = Fragment::paper();
    let generator = StringGenerator::new(Parameters::default(), &fragment);
    let (mut script, mut reused) =
        (generator.generate(&mut rng_for(1, 0, 0)), read("(assert true)"));
    generator.generate_into(&mut reused, &mut rng_for(1, 0, 0));
    assert_eq!(script, reused);
    assert_eq!(fragment.admits(&script), Ok(()));

    let (scope, rng) = (Scope::of(&mut script), &mut rng_for(2, 0, 0));
    let (terms, (variable, _)) = (&mut script.terms, scope.all().next().expect("a variable"));
    let assertion = generator.assertion(terms, &scope, rng);
    assert_eq!(terms.sort(assertion), Sort::BOOL);
    let using = generator
        .assertion_using(terms, &scope, variable, rng)
        .expect("an operator takes its sort");
    assert!(terms.contains(using, variable));
    let number = generator.term(terms, &scope, Sort::INT, 2, rng).expect("a sort of the logic");
    assert_eq!(terms.sort(number), Sort::INT);
}

#[test]
fn a_pool_builds_regular_languages_and_answers_questions_about_them() {
    let word = |text: &str| text.chars().map(u32::from).collect::<Vec<u32>>();
    let (mut pool, budget) = (Regexes::new(), &mut Budget::default());
    let (a, b, both) =
        (pool.literal(&word("a")), pool.literal(&word("b")), pool.range(&word("a"), &word("b")));
    assert_eq!(pool.union(&[a, b]), both);
    assert_eq!(pool.complement(Regex::NONE), Regex::ALL);
    let (ab, only_b, neither) =
        (pool.concat(&[a, b]), pool.difference(both, a), pool.intersection(&[a, b]));
    assert_eq!(pool.equivalent(only_b, b, budget), Ok(true));
    assert_eq!(pool.is_empty(neither, budget), Ok(true));
    assert_eq!(pool.derivative(a, u32::from('a'), budget), Ok(Regex::EPSILON));

    let (star, plus, twice) = (pool.star(ab), pool.plus(ab), pool.power(ab, 2));
    let optional = pool.optional(plus);
    assert_eq!(pool.equivalent(optional, star, budget), Ok(true));
    assert_eq!(pool.witness(twice, budget), Ok(Some(word("abab"))));
    let short = pool.repeat(Regex::ALLCHAR, 1, Some(2));
    assert_eq!(
        ["", "xy", "xyz"].map(|text| pool.matches(&word(text), short, budget)),
        [Ok(false), Ok(true), Ok(false)]
    );

    let (text, by) = (word("xabab"), word("-"));
    assert_eq!(pool.replace(&text, ab, &by, budget).expect("short"), word("x-ab"));
    assert_eq!(pool.replace_all(&text, ab, &by, budget).expect("short"), word("x--"));
    assert_eq!(pool.index_of(&text, ab, &2.into(), budget), Ok(3.into()));
}

#[test]
fn storm_lists_its_usable_seeds_and_begins_with_the_model_that_is_set() {
    let seeds = vec![
        (
            "overloaded".to_owned(),
            read("(declare-const x Int)(reset)(declare-const x Bool)(assert x)"),
        ),
        (
            "usable".to_owned(),
            read("(declare-const n Int)(assert (let ((m n)) (> m 7)))(check-sat)"),
        ),
    ];
    let settings =
        StormSettings { bounds: Bounds::default(), incremental: 0.0, instances: None, seed: 1 };
    let mut storm = Storm::new(&seeds, settings);
    let [(name, script)] = storm.prepared() else { panic!("one seed is usable") };
    assert_eq!((name.as_str(), script), ("usable", &read("(declare-const n Int)(assert (> n 7))")));

    let (n, value, mut model) =
        (Symbol::new("n"), Value::Int(123_456.into()), Interpretation::new());
    model.set(n, value.clone());
    storm.set_model(0, model);
    let has_the_model = |round| {
        let cases = storm.cases(1, round).expect("usable").expect("instances");
        assert!(cases.iter().all(mulstringfuzz::hunt::source::Case::is_satisfied));
        cases[0].assignment.as_ref().expect("an assignment").value(n) == Some(&value)
    };
    assert_eq!([0, 1].map(has_the_model), [true, false]);
}

#[test]
fn a_formula_of_storm_has_three_fields() {
    let seed = read("(declare-const p Bool)(assert p)");
    let term = seed.assertions().next().expect("an assertion");
    let pools = Pools::of(seed, Bounds::default(), |_| Some(true), &mut rng_for(1, 0, 0))
        .expect("a fragment");
    assert_eq!(pools.initial(), [Formula { term, holds: true, depth: 0 }]);
}

#[test]
fn a_canvas_is_placed_on_another() {
    let drawn = |right: f64, down: f64| {
        let canvas = Canvas::new(100.0, 100.0);
        canvas.path(vec![(right, down), (right + 5.0, down + 5.0)], Stroke::solid(Ink::Text, 1.0));
        canvas.bar((right, down), (right + 3.0, down + 4.0), Ink::Grid, 0.5);
        canvas.marker((right + 9.0, down + 9.0), Shape::Circle, 2.0, Ink::Alarm, "a title");
        canvas.text((right, down + 20.0), "a text", 12.0, Align::Start, Ink::Text);
        canvas
    };
    let whole = Canvas::new(100.0, 100.0);
    whole.part((10.0, 0.0), (90.0, 100.0)).place(drawn(0.0, 0.0), (20.0, 40.0));
    assert_eq!(whole, drawn(30.0, 40.0));
    assert_ne!(whole, drawn(0.0, 0.0));
}

#[test]
fn a_chart_has_a_frame_and_the_font_measures_texts() {
    let axis = Axis::new("share", Scale { layout: Layout::Linear, low: 0.0, high: 1.0 });
    let chart = Chart::new((400.0, 300.0), &axis, &axis, &[]);
    let Frame { left, top, right, bottom } = chart.frame;
    assert_eq!([chart.at((0.0, 1.0)), chart.at((1.0, 0.0))], [(left, top), (right, bottom)]);
    // The first release had these margins.
    assert_eq!([top, right, bottom].map(f64::round), [12.0, 370.0, 254.0]);

    let letters = Letters::built_in().expect("the font");
    assert!(
        (22.0..31.0).contains(&letters.width("1.0 s", 12.0)),
        "{}",
        letters.width("1.0 s", 12.0)
    );
    assert!(letters.width("i", 12.0) < letters.width("m", 12.0));
    assert!(PngError::from(ab_glyph::InvalidFont).to_string().ends_with("the font cannot be read"));
}

#[test]
fn configurations_of_hunts_are_compared() {
    let spec = Spec::read(&Path::new(env!("CARGO_MANIFEST_DIR")).join("experiments/storm.toml"))
        .expect("a spec");
    let plan = spec.plan("smoke").expect("a plan");
    let Runs::Hunts(hunts) = &plan.runs else { panic!("hunts") };
    let config = hunts.config(&plan.arms[0]).expect("a configuration");
    let mut other = config.clone();
    assert_eq!(config, other);
    other.instances += 1;
    assert_ne!(config, other);
}

#[test]
fn aliases_and_auto_traits_of_the_first_release_hold() {
    fn crosses_a_panic<T: UnwindSafe + RefUnwindSafe>() {}
    crosses_a_panic::<(Context<'_>, Storm<'_>, Themselves<'_>, Canvas, Chart)>();

    let trace = |text: &str| read_trace(text.as_bytes(), TraceLines::Raw, None).expect("a trace");
    let compare: Similarity<'_> = &mulstringfuzz::trace::similarity;
    assert_eq!(compare(&trace("a\nb\n"), &trace("a\nc\n")), 0.5);
    let curve: series::Trace = vec![(0.0, 1.0), (2.0, 3.0)];
    assert_eq!(series::band(&[curve], &[2.0])[0].median, 3.0);
}

#[test]
fn the_scripts_that_a_manual_offered_to_users_answer_at_their_old_paths() {
    let scripts = Path::new(env!("CARGO_MANIFEST_DIR")).join("scripts");

    for (name, usage) in
        [("overnight.sh", "expected restore"), ("wheel.sh", "[FOLDER]"), ("slurm.sh", "start")]
    {
        let output = Command::new(scripts.join(name)).arg("--help").output().expect(name);
        let said = String::from_utf8_lossy(&output.stderr);
        assert!(said.contains(usage), "{name}: {said}");
    }
}
