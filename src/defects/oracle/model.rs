//! What a script asks: its questions alone, its question for a model, and a reference's model as a
//! script of its own, in which the values that it gives are asserted.

use super::commands::{OPTIMA_QUESTION, blocks_models, computes, list_optimising};
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::expression::children;
use msf_smt::smtlib::parser::{self, ParseOptions};
use msf_smt::smtlib::printer::print_term;
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::symbol::Symbol;
use msf_solvers::solver::profile::ModelQuestion;
use msf_support::order::Order;

/// A model: the value of each declared constant, as the reference spells both.
#[derive(Clone, PartialEq, Eq, Debug, Default, serde::Serialize, serde::Deserialize)]
pub(crate) struct Model {
    /// Names and values, in the order of their declaration.
    pub values: Vec<(String, String)>,
}

/// The script that asks for the values of all declared constants; `None` if there are none, or if
/// it declares functions, whose interpretation no list of values can hold.
pub(crate) fn asking_for_values(script: &Script) -> Option<Script> {
    if has_unknown_meaning(script)
        || script.declarations().any(|declaration| !declaration.parameters.is_empty())
    {
        return None;
    }
    let mut asking = single_question(script);
    let constants: Vec<_> = script.declarations().map(|each| (each.name, each.sort)).collect();
    if constants.is_empty() {
        return None;
    }
    let terms = constants.iter().map(|&(name, sort)| asking.terms.constant(name, sort)).collect();
    asking.commands.insert(0, Command::Other(Symbol::new("(set-option :produce-models true)")));
    asking.commands.push(Command::GetValue(terms));
    Some(asking)
}

/// Whether a model of its assertions says nothing about its answer. Nobody is called wrong by one.
pub(crate) fn has_unknown_meaning(script: &Script) -> bool {
    script.commands.iter().any(Command::is_unknown) || lists_optima(script, "")
}

/// Whether Z3 gives one optimum after another to repeated queries, and `unsat` after the last. The
/// script or the solver's `options` may ask for that.
pub(crate) fn lists_optima(script: &Script, options: &str) -> bool {
    let asks = |text: &str| {
        let text = text.to_lowercase();
        text.contains("opt.priority") && ["pareto", "box"].iter().any(|it| text.contains(it))
    };
    let is_asking = |it: &Command| matches!(it, Command::Other(text) if asks(text.as_str()));
    asks(options) || script.commands.iter().any(is_asking)
}

/// Whether the script forgets what it asserted before.
fn resets(script: &Script) -> bool {
    script.commands.iter().any(
        |command| matches!(command, Command::Other(text) if text.as_str().starts_with("(reset")),
    )
}

/// Options that change what a script means: a solver that is right with them is wrong without, and
/// nobody else has them.
const OPTIONS_OF_MEANING: [&str; 8] = [
    "hi_div0",
    "bv-div-zero-const",
    "strings-alpha-card",
    ":encoding",
    "solve-real-as-int",
    "solve-int-as-bv",
    "ignore_int",
    "fmf-fun",
];
/// Options that make a solver give up: they bound its work, or take away the part of it that
/// decides a theory.
const OPTIONS_OF_GIVING_UP: [&str; 8] = [
    "rlimit",
    "resource-limit",
    "timeout",
    "tlimit",
    "max_conflicts",
    "string_solver",
    "arith.solver",
    "max_restarts",
];
/// Options that limit work, time or memory, without their module.
const LIMITS: [&str; 8] = [
    "rlimit",
    "rlimit-per",
    "reproducible-resource-limit",
    "timeout",
    "tlimit",
    "tlimit-per",
    "memory_max_size",
    "max_memory",
];
/// Settings under which a solver ignores a theory, or a part of one.
const THEORIES_OFF: [&str; 6] = [
    "extensional false",
    "enable_int2bv false",
    "hi_fp_unspecified",
    "string_solver none",
    "string_solver empty",
    "arith.solver 0",
];
/// Options that decide what is printed and where, which whoever reads an output decides.
const OPTIONS_OF_OUTPUT: [&str; 6] = [
    ":pp.decimal",
    ":produce-models",
    ":print-success",
    ":regular-output-channel",
    ":diagnostic-output-channel",
    ":verbosity",
];

/// Whether a command prints something that is no answer, or ends the script.
fn only_prints(command: &Command) -> bool {
    match command {
        Command::GetValue(_) => true,
        _ => ["get-", "exit", "echo", "eval", "labels", "display"]
            .iter()
            .any(|name| command.is_other(name)),
    }
}

/// Whether a command sets an option that changes what the script means, or whether it is answered
/// at all.
fn changes_meaning(command: &Command) -> bool {
    is_option_of_solver(command)
        && mentions_any(command, OPTIONS_OF_MEANING.iter().chain(&OPTIONS_OF_GIVING_UP))
}

/// Z3 takes an option's name in any case, and with hyphens for its underscores.
fn mentions_any<'a>(command: &Command, mut settings: impl Iterator<Item = &'a &'a str>) -> bool {
    let Command::Other(text) = command else { return false };
    let normalise = |text: &str| {
        Vec::from_iter(text.split_whitespace()).join(" ").to_lowercase().replace('-', "_")
    };

    let text = normalise(text.as_str());
    settings.any(|it| text.contains(&normalise(it)))
}

/// Removes the options by which a script limits its solver's work, time or memory.
pub(crate) fn remove_own_limits(script: &mut Script) {
    let is_limit = |name: &str| LIMITS.contains(&name.rsplit('.').next().unwrap_or(name));
    script.commands.retain(|command| !command.option_name().is_some_and(is_limit));
}

/// Whether solvers that know the script's options are asked something else than those that do not.
pub(crate) fn has_option_of_meaning(script: &Script) -> bool {
    script.commands.iter().any(is_option_of_meaning)
}

fn is_option_of_meaning(command: &Command) -> bool {
    (is_option_of_solver(command) || command.has_tactic())
        && mentions_any(command, OPTIONS_OF_MEANING.iter().chain(&THEORIES_OFF))
}

/// Whether a command sets an option of a solver that may change its answers or its speed.
pub(super) fn is_option_of_solver(command: &Command) -> bool {
    matches!(command, Command::Other(text) if text.as_str().starts_with("(set-option")
        && !OPTIONS_OF_OUTPUT.iter().any(|option| text.as_str().contains(option)))
}

/// Removes what prints something that is no answer to a question: `(get-model)`, `(echo …)`, and
/// what ends the script. A solver that refuses such a command would seem to refuse the script.
/// Options of the script's own stay, but for those that decide what is printed.
pub(crate) fn remove_printing(script: &mut Script) {
    let needs_models = blocks_models(script);
    remove_printing_but(script, |command| {
        needs_models && command.is_other("set-option :produce-models")
    });
}

/// The same, but the commands that may take a solver long stay, and so does the option that they
/// need. It can change an answer too. It moves to the front, where every solver takes it.
pub(crate) fn remove_idle_printing(script: &mut Script) {
    remove_printing_but(script, |command| !prints_idly(command));
    for part in script.commands.split_mut(|command| command.is_other("reset)")) {
        part.order_by_key(|command| !command.is_other("set-option :produce-models true"));
    }
}

/// Whether a command only prints or decides what is printed, and takes no solver long.
pub(super) fn prints_idly(command: &Command) -> bool {
    !computes(command) && !command.is_other("set-option :produce-models") && is_of_output(command)
}

fn is_of_output(command: &Command) -> bool {
    only_prints(command) || (command.is_other("set-option") && !is_option_of_solver(command))
}

fn remove_printing_but(script: &mut Script, stays: impl Fn(&Command) -> bool) {
    script.commands.truncate(
        script.commands.iter().position(|command| command.is_other("exit")).unwrap_or(usize::MAX),
    );
    script.commands.retain(|command| stays(command) || !is_of_output(command));
}

/// The script as every solver takes it: without options, which belong to one solver, and with the
/// standard's question in place of one with a tactic. `None` if it has neither.
pub(crate) fn without_own_options(script: &Script) -> Option<Script> {
    let mut plain = script.clone();
    // This option decides what `pop` and `reset-assertions` forget.
    plain.commands.retain(|command| {
        !is_option_of_solver(command) || command.sets_global_declarations().is_some()
    });
    for command in &mut plain.commands {
        if command.has_tactic() {
            *command = Command::CheckSat;
        }
    }
    (plain.commands != script.commands).then_some(plain)
}

/// The script without what is not a question: remarks, and commands that print or end. Options of
/// the script's own stay, but for those that change what it means: other solvers have none of them,
/// and would be asked something else. A single question stands at the end, so that all that is
/// asked of the script is about all its assertions.
pub(crate) fn questions_only(script: &Script) -> Script {
    let mut script = script.clone();
    remove_printing(&mut script);
    let is_remark = |command: &Command| {
        matches!(
            command,
            Command::Other(text) if text.as_str().starts_with("(set-info")
        )
    };
    script.commands.retain(|command| !is_remark(command) && !changes_meaning(command));
    let first = script.queries().next();
    match first {
        None => script.commands.push(Command::CheckSat),
        Some(_) if script.is_incremental() || resets(&script) => {}
        Some(only) => script.commands[only..].rotate_left(1),
    }
    script
}

/// A user's script as its answers are judged: up to its last query, with its own options and
/// tactics. Options under which a solver may rightly answer otherwise are dropped. `None` if it has
/// no query.
pub(crate) fn as_judged(script: &Script) -> Option<Script> {
    let mut script = script.clone();
    remove_printing(&mut script);
    let last = script.queries().next_back()?;
    script.commands.truncate(last + 1);
    script.commands.retain(|command| !command.is_other("set-info"));
    remove_options_of_meaning(&mut script);
    Some(script)
}

/// Makes the script mean the same to all solvers, with a note for each option or tactic that goes.
pub(crate) fn remove_options_of_meaning(script: &mut Script) {
    script.commands.retain_mut(|command| {
        let (Command::Other(text), true) = (&*command, is_option_of_meaning(command)) else {
            return true;
        };
        msf_support::note::on_script(&format!(
            "{} changes what a script means, so answers are compared without it",
            text.as_str()
        ));
        std::mem::replace(command, Command::CheckSat).has_tactic()
    });
}

/// Whether the script asks at most once, and then about all its assertions and nothing else.
pub(crate) fn is_one_plain_query(script: &Script) -> bool {
    let assumes = |command: &Command| matches!(command, Command::CheckSatAssuming(_));
    !script.is_incremental()
        && !resets(script)
        && !has_unknown_meaning(script)
        && !script.commands.iter().any(assumes)
}

/// The script that asks for the model and the optima after some of its queries, as a solver is
/// asked. `None` if the solver prints no model, or a model says nothing. The script's own options
/// stay.
pub(crate) fn ask_for_models(
    script: &Script,
    how: &ModelQuestion,
    is_asked: &dyn Fn(usize) -> bool,
) -> Option<Script> {
    if !how.can_be_asked() || script.commands.iter().any(Command::is_unknown) {
        return None;
    }

    let mut asking = script.clone();
    remove_printing(&mut asking);
    if asking.queries().next().is_none() {
        asking.commands.push(Command::CheckSat);
    }

    let other = |text: &str| Command::Other(Symbol::new(text));
    let option = (!how.option.is_empty()).then(|| other(&how.option));
    let mut queries = list_optimising(&asking).into_iter().enumerate();
    let mut commands = Vec::from_iter(option.clone());

    for command in asking.commands {
        let query = command.is_query().then(|| queries.next()).flatten();
        let forgets_options = command.is_other("reset") && !command.is_other("reset-assertions");
        commands.push(command);

        commands.extend(option.clone().filter(|_| forgets_options));
        if let Some((_, is_optimising)) = query.filter(|&(number, _)| is_asked(number)) {
            commands.extend(is_optimising.then(|| other(OPTIMA_QUESTION)));
            commands.push(other(&how.command));
        }
    }
    Some(Script { commands, terms: asking.terms })
}

/// The script with one `check-sat`, at its end, and without commands that ask for or end anything.
fn single_question(script: &Script) -> Script {
    let mut single = script.clone();
    remove_printing(&mut single);
    single.commands.retain(|command| !command.is_query() && !is_option_of_solver(command));
    single.commands.push(Command::CheckSat);
    single
}

/// The script that is `unsat` if a printed model satisfies `script`: it has the model's definitions
/// in place of the declarations, and negates the assertions.
pub(super) fn negate_under(model: &str, script: &Script, dialect: Dialect) -> Option<Script> {
    let mut definitions = std::collections::HashMap::new();
    for text in children(model)? {
        if let Some(["define-fun", name, ..]) = children(text).as_deref() {
            definitions.insert(name.trim_matches('|'), Command::Other(Symbol::new(text)));
        }
    }

    let mut negated = single_question(script);
    negated.remove_logic();
    negated.commands.retain(|it| !matches!(it, Command::Assert(_) | Command::CheckSat));
    for command in &mut negated.commands {
        if let Command::Declare(declared) = command
            && let Some(definition) = definitions.remove(declared.name.as_str())
        {
            *command = definition;
        }
    }

    let assertions = script.assertions().map(|it| print_term(&script.terms, it, dialect).ok());
    let assertions = assertions.collect::<Option<Vec<_>>>()?.join(" ");
    let text = negated.to_text(dialect).ok()?;
    let text = format!("{text}(assert (not (and true {assertions})))(check-sat)");

    let options = ParseOptions { dialect: Some(dialect) };
    parser::parse(&text, "model", &options).ok().filter(|_| !has_unknown_meaning(script))
}

impl Model {
    /// Reads the answer to `get-value` out of a solver's output, `sat` and then `((name value) …)`.
    /// `None` if it is not there.
    pub(crate) fn read(output: &str) -> Option<Model> {
        let list = output.trim_start().strip_prefix("sat")?.trim_start();
        let values = children(list)?.into_iter().map(|pair| match children(pair)?.as_slice() {
            [name, value] => Some(((*name).to_owned(), (*value).to_owned())),
            _ => None,
        });
        values.collect::<Option<Vec<_>>>().map(|values| Model { values })
    }

    /// The script with the model asserted: `sat` if and only if the model satisfies it. The values
    /// are read in the dialect of the solver that gave them, so that each verifier gets its own
    /// spelling of the same strings.
    pub(crate) fn asserted(&self, script: &Script, dialect: Dialect) -> Result<Script, String> {
        let mut with_values = single_question(script);
        let question = with_values.commands.pop();
        for (name, value) in &self.values {
            let text = format!("(assert (= {name} {value}))");
            with_values.commands.push(Command::Other(Symbol::new(&text)));
        }
        with_values.commands.extend(question);
        let text = with_values.to_text(dialect).map_err(|error| error.to_string())?;
        let options = ParseOptions { dialect: Some(dialect) };
        parser::parse(&text, "model", &options).map_err(|error| error.to_string())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_answers_of_both_solvers_are_read() {
        let model = Model::read("sat\n((a \"x\\n\"\"(\\\\\") (b (- 5))\n (|c d| false))\n");
        let values = [("a", "\"x\\n\"\"(\\\\\""), ("b", "(- 5)"), ("|c d|", "false")];
        let values = values.map(|(name, value)| (name.to_owned(), value.to_owned()));
        assert_eq!(model, Some(Model { values: values.to_vec() }));
    }

    fn script(text: &str) -> Script {
        Script::read_as(text, Dialect::SmtLib26)
    }

    fn ask_after_all(script: &Script) -> Option<Script> {
        ask_for_models(script, &ModelQuestion::default(), &|_| true)
    }

    #[test]
    fn a_model_is_asked_for_as_the_solver_has_it_and_own_options_stay() {
        let own = "(set-option :produce-models false)(set-option :rewriter.flat false)\
                   (declare-const p Bool)(assert p)(check-sat-using smt)\
                   (get-model)(echo \"sat\")(exit)";
        insta::assert_snapshot!(ask_after_all(&script(own)).expect("a question").print(), @r"
        (set-option :produce-models true)
        (set-option :rewriter.flat false)
        (declare-fun p () Bool)
        (assert p)
        (check-sat-using smt)
        (get-model)
        ");
        let none = ModelQuestion { command: String::new(), ..ModelQuestion::default() };
        assert_eq!(ask_for_models(&script(own), &none, &|_| true), None);
    }

    #[test]
    fn a_model_is_asked_for_with_the_earlier_queries_in_place() {
        let log = "(check-sat)(reset)(declare-const x Int)(push 1)(maximize x)(check-sat)(pop 1)";
        let asking = ask_for_models(&script(log), &ModelQuestion::default(), &|it| it == 1);
        insta::assert_snapshot!(asking.expect("a question").print(), @r"
        (set-option :produce-models true)
        (check-sat)
        (reset)
        (set-option :produce-models true)
        (declare-fun x () Int)
        (push 1)
        (maximize x)
        (check-sat)
        (get-objectives)
        (get-model)
        (pop 1)
        ");
    }

    #[test]
    fn what_belongs_to_one_solver_is_left_away_for_those_that_refuse_it() {
        let own = "(set-option :rewriter.flat false)(set-option :global-declarations true)\
                   (declare-const p Bool)(assert p)(check-sat-using smt)";
        let shared = without_own_options(&script(own)).expect("it has its own");
        insta::assert_snapshot!(shared.print(), @r"
        (set-option :global-declarations true)
        (declare-fun p () Bool)
        (assert p)
        (check-sat)
        ");
        let means = without_own_options(&script(
            "(set-option :rewriter.hi_div0 false)(declare-const p Bool)(check-sat)",
        ));
        assert_eq!(
            means.map(|script| script.commands.len()),
            Some(2),
            "what changes the meaning goes too"
        );
        assert!(
            without_own_options(&script("(declare-const p Bool)(assert p)(check-sat)")).is_none()
        );
    }

    #[test]
    fn questions_are_kept_and_everything_else_that_prints_goes() {
        let noisy = script(
            "(set-option :a true)(set-info :status sat)(declare-fun p () Bool)(assert p)\
             (get-model)(exit)",
        );
        let kinds: Vec<bool> = questions_only(&noisy)
            .commands
            .iter()
            .map(|command| *command == Command::CheckSat)
            .collect();
        assert_eq!(
            kinds,
            [false, false, false, true],
            "its own option, a declaration, an assertion and the question"
        );
    }

    #[test]
    fn an_option_that_changes_what_a_script_means_is_nobodys() {
        let means =
            "(set-option :rewriter.hi_div0 false)(declare-const p Bool)(assert p)(check-sat)";
        let is_option = |command: &Command| matches!(command, Command::Other(_));
        assert!(!questions_only(&script(means)).commands.iter().any(is_option));
        let mut timed = script(means);
        remove_printing(&mut timed);
        assert!(
            timed.commands.iter().any(is_option),
            "a run of one solver is as the user wrote it"
        );
    }

    #[test]
    fn a_script_that_forgets_is_no_plain_query_and_a_single_question_comes_last() {
        let forgets = "(set-option :global-declarations true)(declare-const x Int)\
                       (assert (> x 0))(reset-assertions)(assert (< x 0))(check-sat)";
        let forgets = questions_only(&script(forgets));
        assert!(!is_one_plain_query(&forgets));
        assert_eq!(forgets.commands.len(), 6, "the option decides what is forgotten");
        let early = questions_only(&script(
            "(declare-const x Int)(assert (> x 0))(check-sat)(assert (< x 0))",
        ));
        assert_eq!(early.commands.last(), Some(&Command::CheckSat));
    }

    #[test]
    fn what_is_no_model_is_none() {
        for output in [
            "",
            "unsat",
            "sat",
            "sat\n(error \"no\")",
            "sat\n((a 1)",
            "sat\n((a))",
            "unknown\n((a 1))",
        ] {
            assert_eq!(Model::read(output), None, "{output}");
        }
    }

    #[test]
    fn an_option_of_meaning_is_known_in_each_spelling() {
        for name in ["rewriter.hi_div0", "rewriter.hi-div0", "REWRITER.HI_DIV0"] {
            let text = format!("(set-option :{name} false)(check-sat)");
            let script = parser::parse(&text, "", &ParseOptions::default()).expect("a script");
            assert!(has_option_of_meaning(&script), "{name}");
        }
    }
}
