//! The chain of calls of a growth defect, as Markdown.

use crate::defects::excerpts::MOST_IN_LINE;
use crate::defects::growth::{Chain, Step};
use msf_support::markdown::{Table, cell, code, plain_cell};
use msf_support::number::grouped;

/// The rest of a run with this share in the loop is mostly linear work.
const MOST_OF_RUN: f64 = 0.7;
/// The functions that run one command after the other, and are not at fault for that.
const COMMAND_LOOPS: [&str; 2] = ["smt2::parser::operator()", "main"];

pub(super) fn markdown(chain: &Chain) -> String {
    let [small, large] = chain.sizes;
    let table = Table::of(&chain.steps).left("function", |it| code(&cell(&shorten(&it.function))));

    let (sentence, mut table) = match &chain.not_counted {
        None => (
            describe_loop(chain),
            table
                .right(&format!("calls at n = {small}"), |it| describe_calls(it, 0))
                .right(&format!("at n = {large}"), |it| describe_calls(it, 1))
                .right("cost of one call", |it| {
                    it.growth().map_or("new".to_owned(), |it| format!("× {it:.1}"))
                }),
        ),
        Some(why) => (
            format!(
                "The time grows most in {}. These are samples without counts of calls, because \
                 {why}.",
                code(&chain.function)
            ),
            table
                .right(&format!("samples at n = {small}"), |it| it.cost[0])
                .right(&format!("at n = {large}"), |it| it.cost[1]),
        ),
    };

    if chain.steps.iter().any(|it| it.place.is_some()) {
        table = table.left("place", |it| plain_cell(it.place.as_deref().unwrap_or("")));
    }
    format!(
        "{sentence} Each function runs inside the one above it.\n\n{table}{}",
        describe_rest(chain)
    )
}

fn describe_loop(Chain { function, repeater, .. }: &Chain) -> String {
    let finding = if function == repeater {
        format!("The loop is in {}, whose cost per call grows", code(function))
    } else if COMMAND_LOOPS.contains(&repeater.as_str()) {
        format!("The script's commands repeat {}, whose cost per call grows", code(function))
    } else {
        format!("{} repeats {}, whose cost per call grows", code(repeater), code(function))
    };
    format!(
        "{finding}. A factor compares callgrind's instructions per call, with the callees, \
         at the two sizes."
    )
}

/// Whoever fixes the loop should know if the script will still be slow.
fn describe_rest(Chain { function, share, .. }: &Chain) -> String {
    if *share >= MOST_OF_RUN {
        return String::new();
    }
    format!(
        "\n{} has only {:.0} % of the samples of a slow run, so a second loop may remain.\n",
        code(function),
        100.0 * share
    )
}

fn describe_calls(step: &Step, size: usize) -> String {
    let calls = grouped(&step.calls[size].to_string());
    // A recursion that does not grow says nothing.
    if step.recursive_calls[1] > step.recursive_calls[0] {
        format!("{calls} + {} recursive", grouped(&step.recursive_calls[size].to_string()))
    } else {
        calls
    }
}

fn shorten(name: &str) -> String {
    match name.split_once('<').zip(name.rsplit_once(">::")) {
        Some(((class, _), (_, member))) if name.len() > MOST_IN_LINE => {
            format!("{class}<…>::{}", member.split('<').next().unwrap_or(member))
        }
        _ if name.len() > MOST_IN_LINE => name.split('<').next().unwrap_or(name).to_owned(),
        _ => name.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_chain_says_who_repeats_what() {
        let step = |function: &str, calls, recursive_calls| Step {
            function: function.to_owned(),
            calls,
            recursive_calls,
            cost: [1_000, 4_000],
            place: (function == "walk").then(|| "tree.cpp:21".to_owned()),
        };
        let long = format!("std::map<{}>::find", "key, ".repeat(30));
        let chain = Chain {
            sizes: [64, 128],
            steps: vec![
                step("all", [1, 1], [2, 2]),
                step("walk", [64, 128], [4_032, 16_256]),
                step(&long, [4_096, 16_384], [0, 0]),
            ],
            function: "walk".to_owned(),
            repeater: "all".to_owned(),
            share: 0.9,
            not_counted: None,
        };

        insta::assert_snapshot!(markdown(&chain), @r"
        `all` repeats `walk`, whose cost per call grows. A factor compares callgrind's instructions per call, with the callees, at the two sizes. Each function runs inside the one above it.

        | function | calls at n = 64 | at n = 128 | cost of one call | place |
        | --- | ---: | ---: | ---: | --- |
        | `all` | 1 | 1 | × 4.0 |  |
        | `walk` | 64 + 4,032 recursive | 128 + 16,256 recursive | × 2.0 | tree.cpp:21 |
        | `std::map<…>::find` | 4,096 | 16,384 | × 1.0 |  |
        ");

        let partial = markdown(&Chain { share: 0.61, ..chain.clone() });
        assert!(partial.contains("`walk` has only 61 % of the samples"));

        let sampled = markdown(&Chain { not_counted: Some("it is so".to_owned()), ..chain });
        assert!(sampled.contains("because it is so.") && sampled.contains("| samples at n = 64 |"));
    }
}
