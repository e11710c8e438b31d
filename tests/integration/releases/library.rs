//! Promise 1 for the library: what the first release offered at paths that the second had moved. `scripts/api.sh` compares
//! everything else with the last release.

use mulstringfuzz::cmd::hunt::StormArgs;
use mulstringfuzz::cmd::output::Destination;
use mulstringfuzz::cmd::reduce::Keep;
use mulstringfuzz::oracle::testimony::questions_only;
use mulstringfuzz::report::figure::chart::text_width;
use mulstringfuzz::report::figure::palette::Ink;
use mulstringfuzz::smtlib::fragment::{BEYOND_THE_STANDARD, REJECTED_BY_PAPER_PAIR};
use mulstringfuzz::smtlib::parser::{ParseOptions, parse};
use mulstringfuzz::solver::profile::SelfTest;
use mulstringfuzz::triage::report::overview;
#[expect(unused_imports, reason = "that these paths compile is the test")]
use mulstringfuzz::{
    cmd::output::OutputError,
    generator::stringfuzz::InvalidParameters,
    oracle::report::{DefectReport, Instance},
    oracle::testimony::{ModelVerdict, shown_evidence, worth},
    report::figure::canvas::{Shape, Stroke},
    solver::profile::Pin,
    triage::cluster::SAME_TRACE,
};

use super::Left;

#[test]
fn items_of_the_first_release_work_at_their_paths() {
    assert_eq!(StormArgs { depth: 3, assertions: 4, incremental: 0.0 }.bounds().depth, 3);
    assert!(Destination::open(None, 1).expect("standard output").is_stream());
    assert!(matches!("slow".parse(), Ok(Keep::Slow)));
    assert!(text_width("ab", 10.0) > text_width("a", 10.0));
    assert_eq!(Ink::Alarm.light(), [0xd5, 0x5e, 0x00]);
    assert!(BEYOND_THE_STANDARD.iter().all(|name| REJECTED_BY_PAPER_PAIR.contains(name)));
    let text = SelfTest::Strings.script();
    assert_eq!(text, "(set-logic ALL)\n(declare-fun x () String)\n(assert (= x \"a\"))\n(check-sat)\n");
    let read = |text: &str| parse(text, "test", &ParseOptions::default()).expect("a script");
    assert_eq!(questions_only(&read(&format!("{text}(get-model)"))), questions_only(&read(text)));
    let list = overview(&[], 1, &[("quick".into(), "it is answered".into())], Some("It was stopped."));
    assert!(list.contains("it is answered") && list.ends_with("It was stopped.\n"), "{list}");
}

#[test]
fn methods_of_the_first_release_read_its_results() {
    let left = Left::by(super::RELEASES[0]);
    assert!(mulstringfuzz::report::study::Run::is_at(&left.path("paper")));
    let hunt: mulstringfuzz::hunt::outcome::Outcome =
        serde_json::from_value(left.json("hunt/hunt.json")).expect("a hunt");
    assert_eq!(hunt.distinct(), 1);
    let defects = mulstringfuzz::record::open_defects(&left.path("paper")).expect("candidates");
    assert!(defects.known_runs(1).expect("readable").is_empty(), "nobody began to confirm it");
}
