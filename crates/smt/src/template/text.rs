//! Writes a template: as the script of one size, and as a Python program that prints any size.

use std::fmt::Write;

use super::word::{Number, Part, Word};
use super::{MOST_BYTES, Template};

/// A run of words with the blanks between them.
struct Segment {
    written: Written,
    parts: Vec<Part>,
}

#[derive(Clone, Copy)]
enum Written {
    Once,
    ForEachIndex,
    ForEachPair,
}

impl Written {
    fn of(run: &[Word]) -> Self {
        if run.iter().any(Word::has_inner_index) {
            Written::ForEachPair
        } else if run.iter().any(Word::is_repeated) {
            Written::ForEachIndex
        } else {
            Written::Once
        }
    }

    /// The index and the inner index of each copy.
    fn list_copies(self, size: u32) -> impl Iterator<Item = [u32; 2]> {
        let [indices, inner_indices] = match self {
            Written::Once => [1, 1],
            Written::ForEachIndex => [size, 1],
            Written::ForEachPair => [size, size],
        };
        (0..indices).flat_map(move |index| (0..inner_indices).map(move |inner| [index, inner]))
    }
}

impl Template {
    /// The script in SMT-LIB 2.6; `None` if it has more than [`MOST_BYTES`].
    pub fn text(&self, size: u32) -> Option<String> {
        let mut text = String::new();
        for Segment { written, parts } in self.lay_out() {
            for copy in written.list_copies(size) {
                for part in &parts {
                    write_part(&mut text, part, copy, size)?;
                }
            }
        }
        Some(text)
    }

    /// A program whose argument is the size. It prints exactly [`Template::text`].
    pub fn python(&self) -> String {
        let mut program = String::from("import sys\nn = int(sys.argv[1])\nw = sys.stdout.write\n");
        for Segment { written, parts } in self.lay_out() {
            let lines = split_lines(parts);
            let (header, indent) = match written {
                Written::Once => ("", ""),
                Written::ForEachIndex if lines.len() == 1 => ("for i in range(n): ", ""),
                Written::ForEachIndex => ("for i in range(n):\n", "    "),
                Written::ForEachPair => {
                    ("for i in range(n):\n    for j in range(n):\n", "        ")
                }
            };

            program += header;
            for line in lines {
                let _ = writeln!(program, "{indent}w({})", python_text(&line));
            }
        }
        program
    }

    /// Each command gets a line, and so does each level of a chain of `let`.
    fn lay_out(&self) -> Vec<Segment> {
        let mut segments = Vec::new();
        let mut depth = 0;
        let mut is_list_empty = false;

        for run in self.runs() {
            let is_repeated = run[0].is_repeated();
            let mut parts = Vec::new();
            for (position, word) in run.iter().enumerate() {
                let begins_copy = is_repeated && position == 0;
                let blank = match run.get(1) {
                    _ if depth == 0 || word.is(")") => "",
                    Some(head) if begins_copy && head.is("let") => "\n",
                    _ if is_list_empty && !begins_copy => "",
                    _ => " ",
                };
                depth += word.depth_change();
                is_list_empty = word.is("(");

                parts.push(Part::Text(blank.to_owned()));
                parts.extend_from_slice(&word.parts);
                parts.extend((depth == 0).then(|| Part::Text("\n".to_owned())));
            }
            segments.push(Segment { written: Written::of(run), parts: Word::of(parts).parts });
        }
        segments
    }
}

/// `None` if the text gets too long.
fn write_part(text: &mut String, part: &Part, copy: [u32; 2], size: u32) -> Option<()> {
    match part {
        Part::Text(plain) => text.push_str(plain),
        Part::Number(number) => write!(text, "{}", number.value(copy, size)).ok()?,
        Part::Copies { copies } if copies.len().saturating_mul(size as usize) <= MOST_BYTES => {
            text.push_str(&copies.repeat(size as usize));
        }
        Part::Copies { .. } => return None,
    }
    (text.len() <= MOST_BYTES).then_some(())
}

/// Splits after each line break that ends a command.
fn split_lines(parts: Vec<Part>) -> Vec<Vec<Part>> {
    let mut lines = Vec::new();
    let mut line = Vec::new();
    for part in parts {
        let Part::Text(text) = part else {
            line.push(part);
            continue;
        };
        for piece in text.split_inclusive(")\n") {
            line.push(Part::Text(piece.to_owned()));
            if piece.ends_with(")\n") {
                lines.push(std::mem::take(&mut line));
            }
        }
    }
    lines.extend((!line.is_empty()).then_some(line));
    lines
}

/// A Python expression for these parts.
fn python_text(parts: &[Part]) -> String {
    let is_copies = |part: &Part| matches!(part, Part::Copies { .. });
    let pieces = parts.chunk_by(|one, other| !is_copies(one) && !is_copies(other));
    pieces.map(python_string).collect::<Vec<_>>().join(" + ")
}

fn python_string(parts: &[Part]) -> String {
    if let [Part::Text(text)] = parts {
        return format!("'{}'", escape(text));
    }

    let mut inside = String::new();
    for part in parts {
        match part {
            Part::Text(text) => inside += &escape(text).replace('{', "{{").replace('}', "}}"),
            Part::Number(number) => inside += &python_field(*number),
            Part::Copies { copies } => return format!("'{}' * n", escape(copies)),
        }
    }
    format!("f'{inside}'")
}

fn escape(text: &str) -> String {
    let mut escaped = String::new();
    for character in text.chars() {
        match character {
            '\\' | '\'' => escaped.extend(['\\', character]),
            '\n' => escaped += "\\n",
            ' '..='~' => escaped.push(character),
            _ => drop(write!(escaped, "\\U{:08x}", u32::from(character))),
        }
    }
    escaped
}

/// The field of an f-string, such as `{i+1}`.
fn python_field(Number { per_index, per_inner, per_size, offset, modulus }: Number) -> String {
    let term = |(factor, name): (i64, &str)| match (factor, name) {
        (0, _) => String::new(),
        (_, "") => format!("{factor:+}"),
        (1, _) => format!("+{name}"),
        (-1, _) => format!("-{name}"),
        _ => format!("{factor:+}*{name}"),
    };
    let sum =
        [(per_size, "n"), (per_index, "i"), (per_inner, "j"), (offset, "")].map(term).concat();
    let sum = sum.trim_start_matches('+');

    match modulus {
        None => format!("{{{sum}}}"),
        Some(modulus) if sum.len() == 1 => format!("{{{sum}%{modulus}}}"),
        Some(modulus) => format!("{{({sum})%{modulus}}}"),
    }
}
