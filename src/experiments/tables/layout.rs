//! A table of texts, and how it is written: Markdown for people, LaTeX for papers, CSV for scripts.

use statrs::statistics::Statistics;

use super::latex;
use crate::experiments::statistics::mean;
use msf_support::markdown::{plain, plain_cell};
use msf_support::{number, spreadsheet};

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Table {
    /// Its name in files.
    pub name: String,
    pub title: String,
    /// What the reader must know to read it: one paragraph, which may hold names from the
    /// specification.
    pub note: String,
    /// The headings, the first of the row's name.
    pub headings: Vec<String>,
    /// The rows as people read them: as many texts as headings.
    pub rows: Vec<Vec<String>>,
    /// The columns of the CSV file.
    pub columns: Vec<String>,
    /// The rows of the CSV file: numbers are not rounded.
    pub records: Vec<Vec<String>>,
}

impl Table {
    pub(in crate::experiments) fn new(name: &str, title: &str, note: &str) -> Table {
        Table { name: name.into(), title: title.into(), note: note.into(), ..Table::default() }
    }

    /// A table for all runs, one record each, for those who compute on: it is written as CSV alone.
    pub(in crate::experiments) fn of_runs() -> Table {
        Table::new("runs", "", "")
    }

    pub(crate) fn csv(&self) -> Vec<u8> {
        spreadsheet::csv(&self.columns, &self.records)
    }

    /// The table as JSON: its title and note, and one object a row, with the columns of the CSV
    /// file as keys; numbers are numbers, and what is not there is null.
    pub(crate) fn json(&self) -> serde_json::Value {
        let value = |text: &String| match text.parse::<f64>() {
            _ if text.is_empty() => serde_json::Value::Null,
            Ok(number) => serde_json::json!(number),
            Err(_) => serde_json::json!(text),
        };
        // The first column is a name, whatever it looks like.
        let cell = |(column, (key, text)): (usize, (&String, &String))| {
            let value = if column == 0 { serde_json::json!(text) } else { value(text) };
            (key.clone(), value)
        };
        let row = |record: &Vec<String>| -> serde_json::Map<String, serde_json::Value> {
            self.columns.iter().zip(record).enumerate().map(cell).collect()
        };
        let rows: Vec<_> = self.records.iter().map(row).collect();
        serde_json::json!({
            "name": self.name, "title": self.title, "note": self.note, "rows": rows
        })
    }
}

/// How to write a table.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, clap::ValueEnum)]
pub(crate) enum Format {
    /// A Markdown table with title and note.
    #[default]
    Markdown,
    /// Comma-separated values, unrounded.
    Csv,
    /// A LaTeX `tabular` (needs `booktabs`).
    Latex,
}

impl Format {
    /// The extension of its files.
    pub(crate) fn extension(self) -> &'static str {
        match self {
            Format::Markdown => "md",
            Format::Csv => "csv",
            Format::Latex => "tex",
        }
    }

    pub(crate) fn of(self, table: &Table) -> String {
        match self {
            Format::Markdown => markdown(table),
            Format::Csv => String::from_utf8(table.csv()).unwrap_or_default(),
            Format::Latex => latex::tabulars(table),
        }
    }

    /// All tables, one after the other.
    pub(crate) fn document(self, tables: &[Table]) -> String {
        tables.iter().map(|table| self.of(table)).collect::<Vec<_>>().join("\n")
    }
}

/// What stands where there is no number.
pub(super) const NONE: &str = "–";

/// The text of a value, or [`NONE`].
pub(super) fn or_none<V>(value: Option<V>, text: impl FnOnce(V) -> String) -> String {
    value.map_or_else(|| NONE.to_owned(), text)
}

/// A number with so many digits after the point, or [`NONE`].
pub(in crate::experiments) fn rounded(value: Option<f64>, digits: usize) -> String {
    or_none(value, |value| format!("{value:.digits$}"))
}

/// A number with its thousands grouped: `12,345.6`.
pub(super) fn grouped(value: f64, digits: usize) -> String {
    number::grouped(&format!("{value:.digits$}"))
}

/// A number without the zeros at the end of its decimals.
pub(crate) fn trim_zeros(number: &str) -> &str {
    if number.contains('.') { number.trim_end_matches('0').trim_end_matches('.') } else { number }
}

/// A mean, and the standard deviation if there are several values.
pub(super) fn with_spread(values: &[f64], text: impl Fn(f64) -> String) -> String {
    let spread =
        if values.len() > 1 { format!(" ± {}", text(values.std_dev())) } else { String::new() };
    or_none(mean(values), &text) + &spread
}

/// A median of counts: whole, or a half.
pub(super) fn halves(value: f64) -> String {
    grouped(value, usize::from(value.fract() > 0.0))
}

fn markdown(table: &Table) -> String {
    let escape = |text: &String| plain_cell(text);
    let mut all: Vec<Vec<String>> = [&table.headings]
        .into_iter()
        .chain(&table.rows)
        .map(|row| row.iter().map(escape).collect())
        .collect();
    let width =
        |column: usize| all.iter().map(|row| row[column].chars().count()).max().unwrap_or(0).max(3);
    let widths: Vec<usize> = (0..table.headings.len()).map(width).collect();

    let render_row = |row: &Vec<String>| {
        let cell = |(column, cell): (usize, &String)| {
            let width = widths[column];
            // The first column is text, the others are numbers.
            if column == 0 { format!("{cell:<width$}") } else { format!("{cell:>width$}") }
        };
        format!("| {} |\n", row.iter().enumerate().map(cell).collect::<Vec<_>>().join(" | "))
    };
    let rule = |(column, width): (usize, &usize)| {
        "-".repeat(width - 1) + if column == 0 { "-" } else { ":" }
    };
    all.insert(1, widths.iter().enumerate().map(rule).collect());

    let note =
        if table.note.is_empty() { String::new() } else { format!("{}\n\n", plain(&table.note)) };
    let rows: String = all.iter().map(render_row).collect();
    format!("### {}\n\n{note}{rows}", plain(&table.title))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn table() -> Table {
        Table {
            name: "t".into(),
            title: "A title".into(),
            note: "A note.".into(),
            headings: vec!["Method".into(), "Tot_lines".into()],
            rows: vec![vec!["a|b & c".into(), "1,234.5".into()]],
            columns: vec!["arm".into(), "total_lines".into()],
            records: vec![vec!["a|b, c".into(), "1234.5".into()]],
        }
    }

    #[test]
    fn each_format_escapes_what_it_must() {
        assert_eq!(
            Format::Markdown.of(&table()),
            "### A title\n\nA note.\n\n| Method   | Tot_lines |\n| -------- | --------: |\n\
             | a\\|b & c |   1,234.5 |\n"
        );
        assert_eq!(Format::Csv.of(&table()), "arm,total_lines\n\"a|b, c\",1234.5\n");
        assert_eq!(
            Format::Latex.of(&table()),
            "% A title\n{\\footnotesize\\setlength{\\tabcolsep}{2.5pt}%\n\\begin{tabular}{@{}lr@{}}\n\
             \\toprule\nMethod & Tot\\_lines \\\\\n\\midrule\na\\textbar{}b \\& c & 1,234.5 \\\\\n\
             \\bottomrule\n\\end{tabular}}\n"
        );
    }

    #[test]
    fn title_and_note_are_no_markup() {
        let hostile = Table { title: "<b>".into(), note: "<i> [a](b)".into(), ..table() };
        assert!(Format::Markdown.of(&hostile).starts_with("### &lt;b>\n\n&lt;i> [a]\\(b)\n"));
    }

    #[test]
    fn only_decimals_lose_their_zeros() {
        assert_eq!(["100", "100.0", "1,200.50"].map(trim_zeros), ["100", "100", "1,200.5"]);
    }

    #[test]
    fn thousands_are_grouped() {
        let cases = [
            (0.0, 0, "0"),
            (999.96, 1, "1,000.0"),
            (1_234_567.0, 0, "1,234,567"),
            (-1234.5, 1, "-1,234.5"),
        ];
        for (value, digits, text) in cases {
            assert_eq!(grouped(value, digits), text);
        }
    }
}
