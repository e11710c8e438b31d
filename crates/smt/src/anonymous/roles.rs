//! Tells the user's tokens from those of SMT-LIB and the solvers.

use rustc_hash::{FxHashMap, FxHashSet};

use super::numbers::is_number;
use crate::operator::perturbation::{OF_OWN_WORDS, is_built_in};
use crate::smtlib::symbol::Symbol;

/// The words of solvers that the table of operators lacks.
const RESERVED: &str = "! _ -> @ as let forall exists lambda choice match case par is update model \
    declare-fun define-fun /0 true false Bool Int Real String RegLan RegEx Array BitVec \
    FloatingPoint Float16 Float32 Float64 Float128 RoundingMode FiniteField List nil head tail \
    implies iff if bv ff fp oo epsilon root-obj +oo -oo +zero -zero NaN real.pi sep.emp tuple.unit";
/// What comes before the dot in the operators of solvers, which get new ones in each release.
const NAMESPACES: &str = "bag char ff fp int nullable re real rel sep seq set str table tuple";
const ATTRIBUTES: &str = ":named :pattern :no-pattern :qid :skolemid :weight :lblpos :lblneg \
    :fun-def :pool :inst-add-to-pool :skolem-add-to-pool :quant-inst-max-level";
const INDEXED_BY_VALUES: &str = "re.loop re.^ divisible char pble pbge pbeq";
/// How the options end whose value is a file.
const OF_FILES: [&str; 7] = ["file", "file_name", "channel", "log", "prefix", "out", ":err"];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Role {
    Kept,
    Name,
    /// The keyword of an attribute that the user has made up.
    Attribute,
    Literal,
    Number,
    /// A part of a command that only holds text.
    Dropped,
}

fn is_among(list: &str, word: &str) -> bool {
    list.split(' ').any(|it| it == word)
}

pub(super) fn is_solvers_word(name: &str) -> bool {
    is_among(RESERVED, name) || is_built_in(Symbol::new(name))
}

/// The role of each token of a script or model.
pub(crate) fn assign_roles(words: &[&str]) -> Vec<Role> {
    let bound = find_bound_names(words);
    let mut is_own: FxHashMap<&str, bool> = FxHashMap::default();
    let mut roles = Vec::with_capacity(words.len());

    for command in split_commands(words) {
        if is_only_text(command) {
            roles.extend(command.iter().map(|_| Role::Dropped));
            continue;
        }

        let has_own_words =
            is_among("get-info get-option", command[1]) || OF_OWN_WORDS.contains(&command[1]);
        let mut depth = 0;
        for (place, &word) in command.iter().enumerate() {
            depth += depth_change(word);
            let name = word.trim_matches('|');

            roles.push(match word.as_bytes()[0] {
                b'"' => Role::Literal,
                _ if has_own_words || place == 1 => Role::Kept,
                b':' if depth > 1 && !is_among(ATTRIBUTES, word) => Role::Attribute,
                _ if is_value(command, place) => Role::Number,
                _ if !is_symbol(word) || command[place - 1] == "_" => Role::Kept,
                _ if has_namespace(name) && !bound.contains(name) => Role::Kept,
                _ if *is_own.entry(name).or_insert_with(|| is_solvers_word(name)) => Role::Kept,
                _ => Role::Name,
            });
        }
    }
    roles
}

/// Whether the word is a number that a term computes with. Widths and the like are none.
fn is_value(command: &[&str], place: usize) -> bool {
    let word = command[place];
    if !is_number(word) {
        return false;
    }

    match command[..place] {
        _ if word.starts_with("bv") => command[place - 1] == "_",
        [.., "_", name] => is_among(INDEXED_BY_VALUES, name),
        [.., "_", name, index] if index != ")" => is_among(INDEXED_BY_VALUES, name),
        [_, name, ..] => !is_among("push pop set-info declare-sort declare-datatypes", name),
        _ => false,
    }
}

fn depth_change(word: &str) -> i64 {
    i64::from(word == "(") - i64::from(word == ")")
}

/// A stray word counts as a command.
fn split_commands<'a>(words: &'a [&'a str]) -> impl Iterator<Item = &'a [&'a str]> {
    let mut depth = 0_i64;
    words.split_inclusive(move |word| {
        depth = (depth + depth_change(word)).max(0);
        depth == 0
    })
}

fn is_only_text(command: &[&str]) -> bool {
    match command {
        ["(", "set-info", ":status" | ":smt-lib-version", ..] => false,
        ["(", "set-option", option, value, ..] => {
            let is_tactic = value.starts_with("|(");
            let is_text = value.starts_with(['"', '|']) || value.contains('/');
            let is_file = is_symbol(value)
                && !is_among("true false", value)
                && OF_FILES.iter().any(|end| option.ends_with(end));
            is_file || (is_text && !is_tactic)
        }
        ["(", "set-info" | "echo", ..] | [] | [_] => true,
        _ => false,
    }
}

/// Solvers read `-5` and `ff3` as numbers.
fn is_symbol(word: &str) -> bool {
    let unsigned = word.strip_prefix('-').or_else(|| word.strip_prefix("ff")).unwrap_or(word);
    let is_number = unsigned.starts_with(|it: char| it.is_ascii_digit())
        && unsigned.bytes().all(|it| it.is_ascii_digit() || b"./".contains(&it));
    !is_number && !word.starts_with(['(', ')', ':', '#', '"'])
}

fn has_namespace(name: &str) -> bool {
    name.split_once('.').is_some_and(|(namespace, _)| is_among(NAMESPACES, namespace))
}

/// The names with a solver's namespace that the script itself introduces.
fn find_bound_names<'a>(words: &[&'a str]) -> FxHashSet<&'a str> {
    let mut bound = FxHashSet::default();
    // Of each open list: its first word, and whether its items are bindings.
    let mut open: Vec<(&str, bool)> = Vec::new();

    for (place, &word) in words.iter().enumerate() {
        let before = place.checked_sub(1).map_or("", |it| words[it]);
        if word == "(" {
            let is_in_command = open.len() == 1 && is_declaring(open[0].0);
            let has_bindings = is_among("let forall exists lambda choice", before)
                || (is_in_command && open[0].0.starts_with("define-") && before != ")");
            open.push((words.get(place + 1).copied().unwrap_or_default(), has_bindings));
        } else if word == ")" {
            open.pop();
        } else if has_namespace(word.trim_matches('|')) {
            let is_binding = before == "(" && open.iter().rev().nth(1).is_some_and(|it| it.1);
            let is_in_datatype = open.first().is_some_and(|it| it.0.contains("datatype"));
            // An unknown word of a solver is an operator, or has its sort beside it.
            let is_operator = is_among("( as _", before);
            if is_binding || is_in_datatype || !is_operator {
                bound.insert(word.trim_matches('|'));
            }
        }
    }
    bound
}

fn is_declaring(command: &str) -> bool {
    command.starts_with("declare-") || command.starts_with("define-")
}
