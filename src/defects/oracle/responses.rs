//! A solver's output, query by query: each answer, and what the solver prints after it.

use msf_smt::smtlib::expression::expression_length;
use msf_solvers::solver::answer::Answer;

const ERROR: &str = "(error";

#[derive(Clone, Debug)]
pub(crate) struct Response<'a> {
    pub(crate) answer: Answer,
    /// All that follows the answer, up to the next one.
    pub(crate) text: &'a str,
}

impl<'a> Response<'a> {
    /// The lists in its text. One that does not end takes the rest.
    pub(crate) fn list_expressions(&self) -> impl Iterator<Item = &'a str> {
        let mut rest = self.text;
        let next = move || {
            let text = Some(rest.trim_start()).filter(|it| !it.is_empty())?;
            let (expression, after) = text.split_at(expression_length(text).unwrap_or(text.len()));
            rest = after;
            Some(expression)
        };
        std::iter::from_fn(next).filter(|it| it.starts_with('('))
    }

    /// The model, which is empty if the solver has printed none.
    pub(crate) fn model(&self) -> &'a str {
        self.list_expressions().find(|it| is_model(it)).unwrap_or_default()
    }

    /// Whether the solver refuses more than the question for a model.
    fn has_other_error(&self) -> bool {
        let errors = self.list_expressions().filter(|it| it.starts_with(ERROR)).count();
        errors > usize::from(self.model().is_empty())
    }
}

/// Whether a printed list may be a model, and is no error, optimum or statistic.
pub(crate) fn is_model(expression: &str) -> bool {
    ![ERROR, "(objectives", "(:"].iter().any(|it| expression.starts_with(it))
}

/// What comes before the first answer, and a response for each answer.
pub(crate) fn split_output(output: &str) -> (&str, Vec<Response<'_>>) {
    let mut responses = Vec::new();
    let mut end = output.len();
    let mut start = end;

    for line in output.split_inclusive('\n').rev() {
        if let Some(answer) = Answer::said(line) {
            responses.push(Response { answer, text: &output[start..end] });
            end = start - line.len();
        }
        start -= line.len();
    }

    responses.reverse();
    (&output[..end], responses)
}

/// The responses of a solver that was asked for models, up to the first other command that it has
/// refused. Z3 goes on without such a command, so its later answers are about another script.
pub(crate) fn list_valid_responses(output: &str) -> Vec<Response<'_>> {
    let (before, mut responses) = split_output(output);
    if before.contains(ERROR) {
        return Vec::new();
    }

    if let Some(last) = responses.iter().position(Response::has_other_error) {
        responses.truncate(last + 1);
    }
    responses
}

#[cfg(test)]
mod tests {
    use super::*;

    fn list_models(output: &str) -> Vec<&str> {
        list_valid_responses(output).iter().map(Response::model).collect()
    }

    #[test]
    fn each_answer_has_its_own_model() {
        let first = "(\n  ;; universe (of A:\n  (define-fun |a)b| () String\n    \"x)\")\n)";
        let output = format!(
            "sat\n{first}\nunsat\n(error \"no model\")\nsat\n(objectives (x 1))\n(model)\n\
             (:reason-unknown \"\")\nsat"
        );
        assert_eq!(list_models(&output), [first, "", "(model)", ""]);
    }

    #[test]
    fn no_answer_counts_after_another_refused_command() {
        assert_eq!(list_models("sat\n(model)\n(error \"unknown x\")\nsat\n()"), ["(model)"]);
        assert_eq!(list_models("unsat\n(error \"none\")\n(error \"unknown x\")\nsat\n()"), [""]);
        assert!(list_models("(error \"unknown x\")\nsat\n()").is_empty());
    }

    #[test]
    fn a_constructor_on_a_line_of_its_own_is_no_answer() {
        let model = "(\n  (define-fun s () State\n    (both\n      unknown\n      sat))\n)";
        assert_eq!(list_models(&format!("sat\n{model}\nsat\n()")), [model, "()"]);
    }
}
