//! The options and tactics that a solver lists itself.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::answer::Answer;
use super::installed::Solver;
use super::process::{Interrupt, Limits, ProcessError};

/// CPU seconds for one list.
const LIST_SECONDS: f64 = 20.0;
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
/// An option or tactic with one of these as whole words in its name reads, prints, checks or starts
/// threads, instead of choosing a procedure.
const NOT_SOLVING: &str = "checking checks dag dbg debug dimacs drat dump early-exit fail fresh \
                           global-declarations help incremental interactive log logic opt-pp \
                           parallel parse parsing partition pqffd preprocess-only print produce \
                           profile proof proofs psat psmt safe seed sls statistics stats sygus \
                           threads trace validate warnings";
/// Z3's maintainers take no reports on these tactics: the first two are only for finite domains,
/// and the third is for tests.
pub const UNSUPPORTED_TACTICS: [&str; 3] = ["smtfd", "qffd", "subpaving"];
/// An option with one of these in its name is a divisor, so 0 is no valid value.
const DIVISORS: [&str; 3] = ["frequency", "period", "ratio"];
/// Z3's list of tactics has over 1 MiB.
const LIST_BYTES: usize = 16 << 20;
/// A number up to this one mostly chooses a procedure; a larger one is a threshold.
const LARGEST_CHOICE: u32 = 6;

/// An option, and a value other than its default.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setting {
    pub name: String,
    value: String,
}

impl Setting {
    pub fn command(&self) -> String {
        format!("(set-option :{} {})", self.name, self.value)
    }
}

/// The default of each option that changes how a solver solves, by name.
type Defaults = BTreeMap<String, String>;

/// An option that differs between two versions of a solver.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct OptionChange {
    /// The argument that restores the older default, or flips the new switch.
    pub argument: String,
    pub kind: OptionChangeKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum OptionChangeKind {
    ChangedDefault,
    NewSwitchOn,
    NewSwitchOff,
}

impl Solver {
    /// The regular options that change how it solves, but those on its command line. Only Z3 and
    /// cvc5 tell theirs.
    pub fn regular_options(&self, interrupt: &Interrupt) -> Result<Vec<Setting>, ProcessError> {
        let defaults = self.defaults(interrupt)?;
        let all = if self.is_z3() {
            defaults.iter().flat_map(|(name, default)| other_values(name, default)).collect()
        } else {
            self.safe_switches(&defaults, interrupt)?
        };

        for setting in &all {
            self.note_known(setting.command());
        }
        Ok(all)
    }

    /// The tactics that `check-sat-using` takes.
    pub fn listed_tactics(&self, interrupt: &Interrupt) -> Result<Vec<String>, ProcessError> {
        let help = self.printed(&[], "(help-tactic)\n", interrupt)?;
        let list = help
            .lines()
            .skip_while(|line| *line != "builtin tactics:")
            .take_while(|it| *it != "builtin probes:");
        let names = list.filter_map(|line| line.strip_prefix("- ")?.split(' ').next());
        let is_wanted = |name: &&str| is_solving(name) && !UNSUPPORTED_TACTICS.contains(name);
        Ok(names.filter(is_wanted).map(str::to_owned).collect())
    }

    /// The defaults that have changed since an older version, and the switches that are new.
    pub fn option_changes_since(
        &self,
        older: &Solver,
        interrupt: &Interrupt,
    ) -> Result<Vec<OptionChange>, ProcessError> {
        let spell = if self.is_z3() { z3_argument } else { cvc5_argument };
        Ok(compare_defaults(&older.defaults(interrupt)?, &self.defaults(interrupt)?, spell))
    }

    fn is_z3(&self) -> bool {
        self.profile.family().starts_with("z3")
    }

    /// Leaves out the options on its command line. Only Z3 and cvc5 tell their defaults.
    fn defaults(&self, interrupt: &Interrupt) -> Result<Defaults, ProcessError> {
        let mut defaults = match self.profile.family() {
            _ if self.is_z3() => z3_defaults(&self.printed(&["-p"], "", interrupt)?),
            "cvc5" => self.cvc5_defaults(interrupt)?,
            _ => Defaults::new(),
        };

        let given = || self.profile.arguments.iter().chain(self.spec.arguments());
        defaults.retain(|name, _| !given().any(|argument| argument.contains(name)));
        Ok(defaults)
    }

    fn cvc5_defaults(&self, interrupt: &Interrupt) -> Result<Defaults, ProcessError> {
        let help = self.printed(&["--help"], "", interrupt)?;
        let names = help
            .lines()
            .filter_map(|line| line.trim_start().strip_prefix("--")?.split([' ', '=']).next());
        let ask = |name: &str| format!("(echo \"--{name}\")\n(get-option :{name})\n");
        let questions: String = names.filter(|name| is_solving(name)).map(ask).collect();

        let answers = self.printed(&[], &questions, interrupt)?;
        let lines: Vec<&str> = answers.lines().collect();
        let default = |pair: &[&str]| {
            let name = pair[0].trim_matches('"').strip_prefix("--")?;
            is_value(pair[1]).then(|| (name.to_owned(), pair[1].to_owned()))
        };
        Ok(lines.windows(2).filter_map(default).collect())
    }

    /// The switches of cvc5 that its safe mode allows, which are its regular ones.
    fn safe_switches(
        &self,
        defaults: &Defaults,
        interrupt: &Interrupt,
    ) -> Result<Vec<Setting>, ProcessError> {
        let Some(safe) = self.in_default_safe_mode() else { return Ok(Vec::new()) };
        let safe = safe.for_screening(interrupt);

        let mut regular = Vec::new();
        for (name, default) in defaults {
            let Ok(default) = default.parse::<bool>() else { continue };
            let setting = Setting { name: name.clone(), value: (!default).to_string() };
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
        let limits = Limits { output_bytes: LIST_BYTES, ..Limits::cpu(LIST_SECONDS) };
        let (answer, run) = solver.solve(script, &limits, interrupt)?;

        match run.whole_output() {
            Some([output, _]) => Ok(output),
            None if answer == Answer::Interrupted => Ok(String::new()),
            None => Err(ProcessError::Watch {
                program: self.executable.clone(),
                source: std::io::Error::other(format!(
                    "its list of options or tactics is incomplete, because it ends in {answer}"
                )),
            }),
        }
    }
}

fn is_solving(name: &str) -> bool {
    let words = format!("-{}-", name.replace(['.', '_'], "-"));
    // Later in a name, this word is a step of a procedure, as in `strings-check-entail-len`.
    let checks_result = name.rsplit('.').next().is_some_and(|it| it.starts_with("check"));

    !checks_result && !NOT_SOLVING.split(' ').any(|word| words.contains(&format!("-{word}-")))
}

/// Whether a text is a number, a truth value or a mode, and not a path, an address or an error.
fn is_value(text: &str) -> bool {
    let is_word = text.chars().all(|it| it.is_ascii_alphanumeric() || "-_.".contains(it));
    is_word && !["", "unsupported"].contains(&text) && !text.starts_with("0x")
}

/// Reads the output of `z3 -p`.
fn z3_defaults(list: &str) -> Defaults {
    let mut module = "";
    let mut defaults = Defaults::new();
    for line in list.lines() {
        if let Some(rest) = line.strip_prefix("[module] ") {
            module = rest.split(',').next().unwrap_or_default();
        }
        let Some((name, rest)) = line.trim().split_once(' ') else { continue };
        let Some((_, default)) = rest.split_once("(default: ") else { continue };

        let name = format!("{module}.{name}");
        let default = default.trim_end_matches(')');
        if SOLVING_MODULES.contains(&module) && is_solving(&name) && is_value(default) {
            defaults.insert(name, default.to_owned());
        }
    }
    defaults
}

/// The values that a search tries for an option of Z3: the other side of a switch, and the lower
/// choices of a small number.
fn other_values(name: &str, default: &str) -> Vec<Setting> {
    let setting = |value: String| Setting { name: name.to_owned(), value };
    if let Ok(is_on) = default.parse::<bool>() {
        return vec![setting((!is_on).to_string())];
    }

    let Ok(default @ ..=LARGEST_CHOICE) = default.parse() else { return Vec::new() };
    let least = u32::from(name.split(['.', '_']).any(|word| DIVISORS.contains(&word)));
    (least..default).map(|value| setting(value.to_string())).collect()
}

fn compare_defaults(
    older: &Defaults,
    newer: &Defaults,
    spell: fn(&str, &str) -> String,
) -> Vec<OptionChange> {
    let change = |(name, default): (&String, &String)| {
        let (kind, value) = match (older.get(name), default.as_str()) {
            (Some(former), _) if former != default => {
                (OptionChangeKind::ChangedDefault, former.as_str())
            }
            (None, "true") => (OptionChangeKind::NewSwitchOn, "false"),
            (None, "false") => (OptionChangeKind::NewSwitchOff, "true"),
            _ => return None,
        };
        Some(OptionChange { argument: spell(name, value), kind })
    };

    // Without the older list, every switch would seem new.
    if older.is_empty() { Vec::new() } else { newer.iter().filter_map(change).collect() }
}

fn z3_argument(name: &str, value: &str) -> String {
    format!("{name}={value}")
}

fn cvc5_argument(name: &str, value: &str) -> String {
    match value {
        "true" => format!("--{name}"),
        "false" => format!("--no-{name}"),
        _ => format!("--{name}={value}"),
    }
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
        let settings =
            z3_defaults(list).into_iter().flat_map(|(name, it)| other_values(&name, &it));
        let commands: Vec<String> = settings.map(|it| it.command()).collect();
        let expected = ["smt.mbqi false", "smt.relevancy 0", "smt.relevancy 1"];
        assert_eq!(commands, expected.map(|it| format!("(set-option :{it})")));
    }

    #[test]
    fn a_part_of_a_word_hides_no_switch() {
        let solving = "smt.seq.regex_precheck smt.arith.nl.nra_check_assignment static-learning \
                       strings-check-entail-len smt.ff.sparse_witness strings-lazy-pp";
        let others = "check-models nlsat.check_lemmas type-checking stats-all opt.pp.neat \
                      parse-only force-logic smt.threads early-exit";

        assert!(solving.split(' ').all(is_solving));
        assert!(!others.split(' ').any(is_solving));
    }

    #[test]
    fn a_divisor_is_never_set_to_zero() {
        let settings = other_values("smt.arith.nl.horner_frequency", "3");
        assert!(settings.iter().map(|it| &it.value).eq(["1", "2"]));
    }

    #[test]
    fn two_lists_give_the_changed_defaults_and_the_new_switches() {
        let defaults = |text: &str| -> Defaults {
            let pairs = text.split(' ').filter_map(|it| it.split_once('='));
            pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).collect()
        };
        let older = defaults("engine=old gone=true same=true");
        let newer = defaults("engine=new limit=7 off=false on=true same=true");

        let changes = compare_defaults(&older, &newer, cvc5_argument);
        assert!(changes.iter().map(|it| (it.argument.as_str(), it.kind)).eq([
            ("--engine=old", OptionChangeKind::ChangedDefault),
            ("--off", OptionChangeKind::NewSwitchOff),
            ("--no-on", OptionChangeKind::NewSwitchOn),
        ]));
        assert_eq!(compare_defaults(&Defaults::new(), &newer, cvc5_argument), []);
    }
}
