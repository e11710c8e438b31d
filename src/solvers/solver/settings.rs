//! The options and tactics that a solver lists itself.

use super::installed::Solver;
use super::process::{Interrupt, Limits, ProcessError};

/// CPU seconds for one list.
const LIST_SECONDS: f64 = 5.0;
/// The modules of Z3 that decide how it solves an SMT-LIB script.
const SOLVING_MODULES: [&str; 10] = [
    "smt",
    "sat",
    "rewriter",
    "tactic",
    "nlsat",
    "algebraic",
    "lp",
    "opt",
    "pi",
    "combined_solver",
];
/// An option or tactic with one of these in its name reads, prints, checks or starts threads,
/// instead of choosing a procedure.
const NOT_SOLVING: &str = "check dag dbg debug dimacs drat dump early-exit fail fresh global-decl \
                           help incremental interactive log parallel pars pp. pqffd \
                           preprocess-only print produce profile proof psat psmt safe seed sls \
                           stat sygus thread trace validate warning";
/// A number up to this one mostly chooses a procedure; a larger one is a threshold.
const LARGEST_CHOICE: u32 = 6;

/// An option, and a value other than its default.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Setting {
    pub(crate) name: String,
    value: String,
}

impl Setting {
    pub(crate) fn command(&self) -> String {
        format!("(set-option :{} {})", self.name, self.value)
    }
}

impl Solver {
    /// The regular options that change how it solves, but those on its command line. Only Z3 and
    /// cvc5 tell theirs.
    pub(crate) fn regular_options(
        &self,
        interrupt: &Interrupt,
    ) -> Result<Vec<Setting>, ProcessError> {
        let mut all = match self.profile.family() {
            family if family.starts_with("z3") => of_z3(&self.printed(&["-p"], "", interrupt)?),
            _ => self.safe_options(interrupt)?,
        };
        let given: Vec<&String> =
            self.profile.arguments.iter().chain(self.spec.arguments()).collect();
        all.retain(|it| !given.iter().any(|argument| argument.contains(&it.name)));
        for setting in &all {
            self.note_known(setting.command());
        }
        Ok(all)
    }

    /// The tactics that `check-sat-using` takes.
    pub(crate) fn listed_tactics(
        &self,
        interrupt: &Interrupt,
    ) -> Result<Vec<String>, ProcessError> {
        let help = self.printed(&[], "(help-tactic)\n", interrupt)?;
        let list = help
            .lines()
            .skip_while(|line| *line != "builtin tactics:")
            .take_while(|it| *it != "builtin probes:");
        let names = list.filter_map(|line| line.strip_prefix("- ")?.split(' ').next());
        Ok(names.filter(|name| is_solving(name)).map(str::to_owned).collect())
    }

    /// The switches of cvc5 that its safe mode allows, which are its regular ones.
    fn safe_options(&self, interrupt: &Interrupt) -> Result<Vec<Setting>, ProcessError> {
        let Some(safe) = self.in_safe_mode() else { return Ok(Vec::new()) };
        let help = self.printed(&["--help"], "", interrupt)?;
        let names = help
            .lines()
            .filter_map(|line| line.trim_start().strip_prefix("--")?.split([' ', '=']).next());
        let ask = |name: &str| format!("(echo \"{name}\")\n(get-option :{name})\n");
        let questions: Vec<String> = names.filter(|name| is_solving(name)).map(ask).collect();
        let values = self.printed(&[], &questions.concat(), interrupt)?;
        let (lines, safe): (Vec<&str>, _) =
            (values.lines().collect(), safe.for_screening(interrupt));
        let mut regular = Vec::new();
        for pair in lines.windows(2) {
            let Ok(default) = pair[1].parse::<bool>() else { continue };
            let setting = Setting {
                name: pair[0].trim_matches('"').to_owned(),
                value: (!default).to_string(),
            };
            // One line, so that all these scripts share a fork server.
            let is_taken =
                safe.printed(&[], &format!("{}(exit)\n", setting.command()), interrupt)?.is_empty();
            regular.extend(is_taken.then_some(setting));
        }
        Ok(regular)
    }

    /// What it prints for a script, with further arguments.
    fn printed(
        &self,
        arguments: &[&str],
        script: &str,
        interrupt: &Interrupt,
    ) -> Result<String, ProcessError> {
        let mut solver = self.clone();
        solver.profile.arguments.extend(arguments.iter().map(|&argument| argument.to_owned()));
        Ok(solver.solve(script, &Limits::cpu(LIST_SECONDS), interrupt)?.1.stdout_text())
    }
}

fn is_solving(name: &str) -> bool {
    !NOT_SOLVING.split(' ').any(|word| name.contains(word))
}

/// Reads the output of `z3 -p`.
fn of_z3(list: &str) -> Vec<Setting> {
    let (mut module, mut all) = ("", Vec::new());
    for line in list.lines() {
        if let Some(rest) = line.strip_prefix("[module] ") {
            module = rest.split(',').next().unwrap_or_default();
        }
        let Some((name, rest)) = line.trim().split_once(' ') else { continue };
        let name = format!("{module}.{name}");
        let values: Vec<String> =
            match rest.strip_suffix(')').and_then(|it| it.split_once(" (default: ")) {
                _ if !SOLVING_MODULES.contains(&module) || !is_solving(&name) => continue,
                Some(("(bool)", default)) => vec![(default == "false").to_string()],
                Some(("(unsigned int)", default)) => match default.parse() {
                    Ok(default @ 1..=LARGEST_CHOICE) => {
                        (0..default).map(|value| value.to_string()).collect()
                    }
                    _ => continue,
                },
                _ => continue,
            };
        all.extend(values.into_iter().map(|value| Setting { name: name.clone(), value }));
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_switches_and_choices_of_solving_modules_are_changed() {
        let list = "Global parameters\n    model (bool) (default: true)\n\
                    [module] pp, description: printer\n    decimal (bool) (default: false)\n\
                    [module] smt, description: solver\n    mbqi (bool) (default: true)\n    \
                    mbqi.trace (bool) (default: false)\n\
                    \x20   relevancy (unsigned int) (default: 2)\n    qi.max_instances (unsigned \
                    int) (default: 4294967295)\n";
        let commands: Vec<String> = of_z3(list).iter().map(Setting::command).collect();
        let expected = ["smt.mbqi false", "smt.relevancy 0", "smt.relevancy 1"];
        assert_eq!(commands, expected.map(|it| format!("(set-option :{it})")));
    }
}
