//! The page of `compare`.

use std::fmt::Write;

use super::smt::highlight;
use super::table::{Cell, Table};
use super::{close_page, open_page, write_figures};
use crate::defects::compare::{Change, Compared, Row, Run, Verdict};
use crate::report::escape::{escape, link, prose};
use crate::report::figure::Figure;
use crate::support::text::shortened;

const SECTIONS: [(&str, &str); 4] =
    [("verdicts", "Verdicts"), ("changes", "Causes"), ("times", "Times"), ("queries", "Queries")];
/// Characters of an example that the page shows. An unreduced query may have millions.
const MOST_OF_EXAMPLE: usize = 4000;

pub(in crate::report) fn html(compared: &Compared, figures: &[Figure]) -> String {
    let mut out = open_page(&compared.title(), &SECTIONS);
    for (name, title) in SECTIONS {
        // A string cannot fail to be written to; so below.
        let _ = writeln!(out, "<section id=\"{name}\"><h2>{title}</h2>");
        match name {
            "verdicts" => write_verdicts(&mut out, compared),
            "changes" => write_causes(&mut out, compared),
            "times" => write_figures(&mut out, figures),
            _ => write_queries(&mut out, compared),
        }
        out.push_str("</section>\n");
    }
    close_page(&out)
}

fn write_verdicts(out: &mut String, compared: &Compared) {
    out.push_str("<div class=\"cards\">");
    for verdict in compared.shown_verdicts() {
        let count = compared.count(verdict);
        let is_bad = count > 0 && (verdict.is_suspect() || verdict.is_loss());
        let class = if is_bad { " class=\"alarm\"" } else { "" };
        let meaning = explain(verdict);
        let _ = write!(
            out,
            "<div class=\"card\"><b{class}>{count}</b><span>{verdict}</span><small>{meaning}</small></div>"
        );
    }
    out.push_str("</div>\n");

    Table::of(["target", "reference"].into_iter().zip(compared.scores.both()))
        .column("solver", |(role, it)| Cell::text(&format!("{} ({role})", it.solver)))
        .column("solved", |(_, it)| Cell::count(it.solved as u64))
        .column("PAR-2 [s]", |(_, it)| {
            Cell::number(&format!("{:.1}", it.par2_seconds), it.par2_seconds)
        })
        .write(out);

    for remark in compared.remarks() {
        let _ = writeln!(out, "<p class=\"quiet\">{}</p>", prose(&remark));
    }
    let notes = compared.group_notes();
    if !notes.is_empty() {
        Table::of(&notes)
            .column("left out or changed", |(note, _)| Cell::text(note))
            .column("queries", |(_, rows)| Cell::count(rows.len() as u64))
            .write(out);
    }
    if compared.stopped.is_some() {
        out.push_str("<p class=\"alarm\">The comparison is not finished.</p>\n");
    }
}

fn explain(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Opposite => "sat against unsat, or two optima",
        Verdict::Wrong => "only one answers, and is refuted",
        Verdict::Crash => "one of the two crashes",
        Verdict::Lost => "only the reference answers",
        Verdict::Slower => "the target takes 3 times as long",
        Verdict::Same => "no clear difference",
        Verdict::Faster => "the reference takes 3 times as long",
        Verdict::Won => "only the target answers",
        Verdict::Unstable => "an equivalent form shows no difference",
        Verdict::Refused => "one of the two reports an error",
        Verdict::Unsettled => "not run to its end, or killed",
    }
}

fn write_causes(out: &mut String, compared: &Compared) {
    for finding in &compared.findings {
        let _ = writeln!(
            out,
            "<p><span class=\"alarm\">{}</span>: <a href=\"{}\">report</a></p>",
            prose(&finding.because),
            link(&finding.report)
        );
    }

    out.push_str("<div class=\"defects\">");
    compared.changes.iter().for_each(|change| write_change(out, change));
    out.push_str("</div>\n");
    for effect in &compared.options {
        let _ = writeln!(out, "<p>{}</p>", prose(&compared.describe_option(effect)));
    }

    let open = compared.new_regressions().filter(|row| row.change.is_none());
    match open.filter(|row| row.outcome.verdict.is_loss()).count() {
        0 if compared.changes.is_empty() => out.push_str("<p>No new loss needs a cause.</p>\n"),
        0 => {}
        count => {
            let _ = writeln!(out, "<p>Lost or slower queries without a cause: {count}.</p>");
        }
    }
}

fn write_change(out: &mut String, change: &Change) {
    let stuck = change.function.as_ref();
    let stuck = stuck.map(|it| format!("<p>Stuck in <code>{}</code></p>", escape(it)));
    let _ = writeln!(
        out,
        "<article><h3>Defect {:03}</h3><p>{}</p>{}<div class=\"copyable\"><button type=\"button\" \
         class=\"copy\">copy</button><pre>{}</pre></div><details><summary>Queries: {}</summary>\
         <p>{}</p></details><p><a href=\"{}\">report</a></p></article>",
        change.number,
        prose(&change.describe()),
        stuck.unwrap_or_default(),
        highlight(&shortened(&change.example, MOST_OF_EXAMPLE)),
        change.queries.len(),
        escape(&change.queries.join(", ")),
        link(&change.report)
    );
}

fn write_queries(out: &mut String, compared: &Compared) {
    Table::of(&compared.queries)
        .column("verdict", |it| {
            Cell::tight(&format!(
                "{}{}",
                it.outcome.verdict,
                if it.known { " (known)" } else { "" }
            ))
        })
        .column("query", |it| {
            Cell::html(format!("<span class=\"name\">{}</span>", escape(&it.name)))
        })
        .column("target", |it| time(it.outcome.runs.as_ref().map(|runs| &runs.target)))
        .column("reference", |it| time(it.outcome.runs.as_ref().map(|runs| &runs.reference)))
        .column("ratio", ratio)
        .column("defect", |it| {
            it.change.map_or(Cell::missing(), |it| Cell::number(&format!("{it:03}"), it as f64))
        })
        .column("detail", |it| Cell::text(&describe_fully(it)))
        .write(out);

    if !compared.left_out.is_empty() {
        out.push_str("<h3>Skipped scripts</h3><ul>");
        for file in &compared.left_out {
            let _ = write!(out, "<li>{}</li>", escape(&file.reason));
        }
        out.push_str("</ul>\n");
    }
}

fn describe_fully(row: &Row) -> String {
    let cure = row.cure.as_ref().map(|it| format!("with {}: {}", it.option, it.run));
    let parts = [row.describe()].into_iter().chain(cure).chain(row.outcome.notes.clone());
    parts.filter(|it| !it.is_empty()).collect::<Vec<_>>().join("; ")
}

fn time(run: Option<&Run>) -> Cell {
    run.map_or(Cell::missing(), |run| Cell::number(&run.to_string(), run.seconds()))
}

fn ratio(row: &Row) -> Cell {
    let ratio = row.solving_seconds().and_then(|it| Some(it.target? / it.reference?));
    let ratio = ratio.filter(|it| it.is_finite());
    ratio.map_or(Cell::missing(), |it| Cell::number(&format!("{it:.2}"), it))
}
