//! Tests of the sections: what a reader is told in each case.

use super::*;
use crate::defects::explain::Ranking;
use crate::defects::explain::rank::HotLine;

fn hot(fast: Option<RunTotals>) -> Hot {
    let function = |name: &str, fast, ratio| HotFunction {
        name: name.into(),
        file: "smt/theory_str.cpp".into(),
        line: 12,
        slow: 1_234_567,
        fast,
        ratio,
        share: 0.25,
    };
    let line = HotLine {
        file: "smt/theory_str.cpp".into(),
        line: 14,
        function: "operator|".into(),
        slow: 1000,
        fast: 0,
        ratio: None,
        share: 0.125,
    };
    Hot {
        instrumented: "z3str3-gcov@4.8.10".into(),
        limit_seconds: 5.0,
        slow: RunTotals { cpu_seconds: 5.01, executions: 9_000_000 },
        fast,
        ranking: Ranking {
            functions: vec![function("smt::theory_str::f", 100, Some(12345.67))],
            lines: vec![line],
            generic: vec![function("vector<int>::push_back", 0, None)],
            generic_share: 0.5,
        },
    }
}

#[test]
fn the_place_of_the_time_is_told_in_three_tables() {
    let fast = Some(RunTotals { cpu_seconds: 0.05, executions: 1000 });
    insta::assert_snapshot!(where_time_goes(&WhereTime::Counted(hot(fast))), @r#"
## Where the time goes

z3str3-gcov@4.8.10, 5 s of CPU time each: 9,000,000 line executions in 5.01 s; the fast script, 1,000 line executions in 0.05 s.
Counts are exact and exclude callees. They are ranked by growth: the count minus that of the fast script. 50 % of all growth is in generic code, listed last: code in a `util` folder, or code that also runs without assertions.

| Function | defined at | slow | fast | ratio | of growth |
| --- | --- | ---: | ---: | ---: | ---: |
| `smt::theory_str::f` | smt/theory_str.cpp:12 | 1,234,567 | 100 | 12345.7 | 25.0 % |

| Line | in | slow | fast | ratio | of growth |
| --- | --- | ---: | ---: | ---: | ---: |
| smt/theory_str.cpp:14 | `operator\|` | 1,000 | 0 | new | 12.5 % |

| Generic function | defined at | slow | fast | ratio | of growth |
| --- | --- | ---: | ---: | ---: | ---: |
| `vector<int>::push_back` | smt/theory_str.cpp:12 | 1,234,567 | 0 | new | 25.0 % |
"#);
}

#[test]
fn a_reason_stands_in_for_the_tables() {
    let text = where_time_goes(&WhereTime::NotCounted { reason: "No build.".into() });
    assert_eq!(text, "## Where the time goes\n\nNo build.\n");
}
