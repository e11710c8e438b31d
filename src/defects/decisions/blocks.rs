//! Edits the file of decisions line by line, so that a team's comments stay where they are.

use std::collections::BTreeMap;

use toml::Spanned;

/// The line with which each decision begins.
pub(super) const HEADER: &str = "[[decision]]";
/// How the tables of a decision's original begin.
const SAME_AS: &str = "[decision.same-as";
/// The keys before the first table that `mark` sets.
const KEYS: [&str; 2] = ["wont-fix", "filed"];

/// The text before the first decision, and the lines of each up to the next.
pub(super) fn split_blocks(text: &str) -> (String, Vec<String>) {
    let mut preamble = String::new();
    let mut blocks: Vec<String> = Vec::new();

    for line in text.split_inclusive('\n') {
        if begins(line, HEADER) {
            blocks.push(String::new());
        }
        blocks.last_mut().unwrap_or(&mut preamble).push_str(line);
    }
    (preamble, blocks)
}

pub(super) fn keep_comments(block: &str) -> String {
    block.split_inclusive('\n').filter(|it| begins(it, "#")).collect()
}

/// The block of a decision with the values of its `printed` new form.
pub(super) fn update(mut block: String, printed: &str) -> String {
    if !block.ends_with('\n') {
        block.push('\n');
    }
    let mut lines: Vec<String> = block.split_inclusive('\n').map(str::to_owned).collect();

    for key in KEYS {
        let Some(new) = printed.lines().find(|it| begins(it, key)) else { continue };
        if let Some(line) = lines.iter_mut().find(|it| begins(it, key)) {
            *line = replace_value(line, new).unwrap_or_default();
        } else {
            let table = lines.iter().skip(1).position(|it| begins(it, "["));
            let place = find_end(&lines[..table.map_or(lines.len(), |it| it + 1)]);
            lines.insert(place, format!("{new}\n"));
        }
    }

    if let Some(start) = printed.find(SAME_AS) {
        replace_original(&mut lines, &printed[start..]);
    }
    lines.concat()
}

/// The line `key = value # comment` with the value of the line `new`.
fn replace_value(line: &str, new: &str) -> Option<String> {
    let find_value = |line| {
        let table: BTreeMap<String, Spanned<String>> = toml::from_str(line).ok()?;
        Some(table.into_values().next()?.span())
    };

    let old = find_value(line)?;
    Some([&line[..old.start], &new[find_value(new)?], &line[old.end..]].concat())
}

/// Puts these tables in the place of those that name the original, unless they say the same.
fn replace_original(lines: &mut Vec<String>, tables: &str) {
    let mut is_within = false;
    let mut belongs = |line: &String| {
        if begins(line, "[") {
            is_within = begins(line, SAME_AS);
        }
        is_within && is_content(line)
    };
    let (old, others): (Vec<String>, Vec<String>) = lines.iter().cloned().partition(&mut belongs);

    let parse = |text: &str| toml::from_str::<toml::Table>(text).ok();
    if parse(&old.concat()) != parse(tables) {
        *lines = others;
        lines.insert(find_end(lines), format!("\n{tables}"));
    }
}

/// The position after the last key. The comments that follow are about what comes next.
fn find_end(lines: &[String]) -> usize {
    lines.iter().rposition(|it| is_content(it)).map_or(0, |last| last + 1)
}

fn is_content(line: &str) -> bool {
    !line.trim().is_empty() && !begins(line, "#")
}

fn begins(line: &str, start: &str) -> bool {
    line.trim_start().starts_with(start)
}
