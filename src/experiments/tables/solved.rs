//! How much of the result sets the target solves: what the paper's RQ1 says of its Fig. 3, in
//! numbers.

use super::collect::Collected;
use super::layout::{Table, or_none};
use super::measure::Measure;
use crate::experiments::PaperRow;
use crate::experiments::statistics::mean;
use msf_support::duration::format_duration;

/// A share with its key, and the key and value of what the paper prints of it.
type Share = (Measure, &'static str, &'static str, fn(&PaperRow) -> Option<f64>);

const SHARES: [Share; 2] = [
    (
        Measure::SOLVED_IN_A_SECOND,
        "solved_in_a_second_percent",
        "paper_solved_in_a_second_percent",
        |paper| paper.solved_in_a_second,
    ),
    (Measure::SOLVED, "solved_percent", "paper_solved_percent", |paper| paper.solved),
];

pub(super) fn table(collected: &Collected<'_>) -> Table {
    let limit = format_duration(collected.searches.measure_limit);
    let title = "How much of the result sets the target solves (RQ1, Fig. 3)";
    let has_paper =
        collected.arms.iter().any(|it| it.arm.paper.is_some_and(|it| it.solved.is_some()));
    let published = if has_paper {
        "; the paper's values for Fig. 3 (within 40m) are in parentheses"
    } else {
        ""
    };
    let note = format!(
        "Percentage of the result set that the target answers with sat or unsat within a second \
         and within {limit} of CPU time. Means over the runs{published}. {}.",
        collected.finished()
    );

    let mut table = Table::new("solved", title, &note);
    let mut columns = collected.fill(&mut table);
    for (within, (measure, key, paper_key, of_paper)) in ["1 s", &limit].into_iter().zip(SHARES) {
        columns.store_some(key, |it| mean(&it.values(&measure)));
        columns.store_some(paper_key, |it| of_paper(&it.arm.paper?));
        columns.show(&format!("Solved in {within}"), |it| {
            let ours = or_none(mean(&it.values(&measure)), |ours| measure.text(ours) + " %");
            match it.arm.paper.as_ref().and_then(of_paper) {
                Some(theirs) => format!("{ours} ({theirs:.1} %)"),
                None => ours,
            }
        });
    }
    table
}
