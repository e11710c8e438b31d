//! Tables as LaTeX. A table that is wider than a page continues below itself.

use std::ops::Range;

use super::Table;
use super::label::{escape, without_math};

/// In points: the width of a paper's text, the room between two columns, and the width beyond
/// which a cell is broken into lines.
const PAGE: f64 = 7.0 * 72.27;
const GAP: f64 = 5.0;
const WIDEST_CELL: f64 = 170.0;
/// Lines that fit on a page below a caption.
const MOST_LINES: usize = 52;

/// The whole table, for `\input`.
pub(super) fn tabulars(table: &Table) -> String {
    let widths = measure_columns(table);
    format!("% {}\n{}", table.title.replace('\n', " "), render(table, &widths, &table.rows))
}

/// The table with its caption, in as many floats as its rows need.
pub(crate) fn floats(table: &Table) -> String {
    let widths = measure_columns(table);
    let blocks = split_columns(&widths);
    let widest = widths.iter().copied().fold(1.0, f64::max);
    let lines_of_row = blocks.len() * (widest / WIDEST_CELL).ceil() as usize;
    let rows = (MOST_LINES.saturating_sub(3 * blocks.len()) / lines_of_row).max(1);

    let render_float = |(number, rows)| {
        let caption = match number {
            0 => format!(
                "{}}}\n\\label{{tab:{}",
                escape(&format!("{}. {}", table.title, table.note)),
                table.name
            ),
            _ => escape(&format!("{}, continued.", table.title)),
        };
        let body = render(table, &widths, rows);
        format!(
            "\\begin{{table*}}[!tp]\n\\centering\n\\caption{{{caption}}}\n\\smallskip\n{body}\\end{{table*}}\n"
        )
    };
    table.rows.chunks(rows).enumerate().map(render_float).collect()
}

/// The columns after the first, in blocks that fit beside it.
fn split_columns(widths: &[f64]) -> Vec<Range<usize>> {
    let width = |column: usize| widths[column].min(WIDEST_CELL);
    let mut blocks = vec![Range { start: 1, end: 1 }];
    let mut used = width(0);

    for column in 1..widths.len() {
        used += GAP + width(column);
        match blocks.last_mut() {
            Some(block) if used <= PAGE => block.end += 1,
            _ => {
                blocks.push(column..column + 1);
                used = width(0) + GAP + width(column);
            }
        }
    }
    blocks
}

fn render(table: &Table, widths: &[f64], rows: &[Vec<String>]) -> String {
    let align = |column: usize| match widths[column] {
        WIDEST_CELL.. => format!("p{{{WIDEST_CELL}pt}}"),
        _ if column == 0 => "l".to_owned(),
        _ => "r".to_owned(),
    };
    let render_block = |block: &Range<usize>| {
        let columns = || std::iter::once(0).chain(block.clone());
        let render_row = |row: &Vec<String>| {
            let cells: Vec<String> =
                columns().filter_map(|it| Some(escape(row.get(it)?))).collect();
            cells.join(" & ") + " \\\\\n"
        };

        let aligned: String = columns().map(align).collect();
        let headings = render_row(&table.headings);
        let body: String = rows.iter().map(render_row).collect();
        format!(
            "\\begin{{tabular}}{{@{{}}{aligned}@{{}}}}\n\\toprule\n{headings}\\midrule\n{body}\
             \\bottomrule\n\\end{{tabular}}"
        )
    };

    let blocks: Vec<String> = split_columns(widths).iter().map(render_block).collect();
    let blocks = blocks.join("\\par\\medskip\n");
    format!("{{\\footnotesize\\setlength{{\\tabcolsep}}{{{}pt}}%\n{blocks}}}\n", GAP / 2.0)
}

/// About the points of each column's widest cell in Computer Modern of 8 pt. Times is narrower.
fn measure_columns(table: &Table) -> Vec<f64> {
    let measure = |letter| match letter {
        '.' | ',' | ':' | ';' | 'i' | 'l' => 2.4,
        ' ' | '-' | 'j' | 'f' => 2.85,
        '(' | ')' | 'r' | 's' | 't' | '_' => 3.4,
        'c' | 'e' | 'z' => 3.8,
        '0'..='9' | 'a' | 'g' | 'o' | '–' => 4.26,
        'm' | 'w' | 'M' | 'W' | '%' => 7.5,
        'a'..='z' => 4.73,
        _ => 6.65,
    };
    // The first column is set even if the table has none.
    let mut widths = vec![0.0; table.headings.len().max(1)];
    for row in table.rows.iter().chain([&table.headings]) {
        for (width, cell) in widths.iter_mut().zip(row) {
            *width = f64::max(*width, without_math(cell).chars().map(measure).sum());
        }
    }
    widths
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wide_table_continues_below_with_its_first_column() {
        let mut table = Table::new("t", "T", "");
        let mut columns = table.fill([(); 30]);
        columns.show("Method", |()| "mine");
        for _ in 0..9 {
            columns.show("Lines", |()| "25,130.0 (21,188.5)");
        }

        assert_eq!(split_columns(&measure_columns(&table)), [1..7, 7..10]);
        assert_eq!(tabulars(&table).matches("mine &").count(), 60);
        assert_eq!(floats(&table).matches(r"\begin{table*}").count(), 2);
    }
}
