//! Writes a whole script: its assertions, and the commands that change a solver's path.

use super::construct::Construct;
use super::draft::{Draft, Rule};
use super::vocabulary::Use;
use crate::smtlib::sort::Sort;

const CHECK: &str = "(check-sat)";

impl Draft<'_> {
    /// A script by the rules that were drawn. Each call gives another.
    pub(super) fn script(&mut self) -> String {
        let (declarations, variables) = (self.declarations.clone(), self.variables.len());
        let formulas =
            if self.has(Construct::Horn) { self.horn_clauses() } else { self.formulas() };
        let (mut commands, mut assumptions) = (Vec::new(), Vec::new());
        let (last, mut is_pushed) = (formulas.len() - 1, false);
        for (number, mut formula) in formulas.into_iter().enumerate() {
            if self.has(Construct::Scopes) && !is_pushed && (number == last || self.chance(0.5)) {
                commands.push("(push 1)".to_owned());
                is_pushed = true;
            }
            if self.has(Construct::Assumptions) && (number == last || self.chance(0.5)) {
                let switch = self.new_variable(Sort::BOOL);
                formula = format!("(=> {switch} {formula})");
                assumptions.push(switch);
            }
            if self.has(Construct::Cores) {
                formula = format!("(! {formula} :named n{number})");
            }
            commands.push(format!("(assert {formula})"));
            if self.has(Construct::Scopes) && number < last && self.chance(0.5) {
                commands.push(CHECK.to_owned());
                if is_pushed && self.chance(0.5) {
                    commands.push("(pop 1)".to_owned());
                    is_pushed = false;
                }
            }
        }
        let objectives = self.objectives();
        let question = if !assumptions.is_empty() {
            format!("(check-sat-assuming ({}))", assumptions.join(" "))
        } else if objectives.is_empty() {
            self.question()
        } else {
            CHECK.to_owned()
        };
        let settings = self.settings();
        let declarations = std::mem::replace(&mut self.declarations, declarations);
        self.variables.truncate(variables);
        self.earlier.clear();
        [settings, declarations, commands, objectives, vec![question]].concat().join("\n")
    }

    fn formulas(&mut self) -> Vec<String> {
        let count = self.between(1, (2 + self.size / 4).min(self.size));
        (0..count).map(|_| self.formula(self.size.div_ceil(count))).collect()
    }

    /// A fact, a step and a query about one predicate.
    fn horn_clauses(&mut self) -> Vec<String> {
        let sorts: Vec<Sort> =
            (0..self.between(1, 3)).filter_map(|_| self.sort_with(Use::Variables)).collect();
        let predicate = Rule::function("p".to_owned(), sorts.clone(), Sort::BOOL);
        self.declare(&predicate);
        let list = self.bind(&sorts);
        let holds = predicate.applied(&self.last_bound(sorts.len()));
        let [fact, step] = [0, 1].map(|size| {
            let arguments: Vec<String> = sorts.iter().map(|&sort| self.term(sort, size)).collect();
            predicate.applied(&arguments)
        });
        let clauses = [("true", fact), (&holds, step), (&holds, "false".to_owned())].map(
            |(premise, head)| {
                format!(
                    "(forall {list} (=> (and {premise} {}) {head}))",
                    self.formula(self.size.div_ceil(3))
                )
            },
        );
        self.scope.clear();
        clauses.into()
    }

    fn objectives(&mut self) -> Vec<String> {
        let mut commands = Vec::new();
        if self.has(Construct::SoftAssertions) {
            for _ in 0..self.between(1, 3) {
                commands.push(format!(
                    "(assert-soft {} :weight {})",
                    self.formula(2),
                    self.between(1, 3)
                ));
            }
        }
        for _ in 0..if self.chance(0.2) { 2 } else { 1 } {
            if let Some(sort) =
                self.sort_with(Use::Objective).filter(|_| self.has(Construct::Objectives))
            {
                let command = if self.chance(0.5) { "minimize" } else { "maximize" };
                commands.push(format!("({command} {})", self.small_term(sort)));
            }
        }
        commands
    }

    fn question(&mut self) -> String {
        let tactic =
            self.one_of(&self.vocabulary.settings.tactics).filter(|_| self.has(Construct::Tactic));
        // A tactic fails on the goals that it is not made for, and most leave the answer to another
        // one.
        tactic.map_or_else(
            || CHECK.to_owned(),
            |it| format!("(check-sat-using (then (or-else {it} skip) smt))"),
        )
    }

    /// The options and the logic.
    pub(super) fn settings(&mut self) -> Vec<String> {
        let mut commands: Vec<String> =
            self.constructs.iter().filter_map(|it| it.option()).map(Into::into).collect();
        if self.has(Construct::Options) {
            for _ in 0..self.between(1, 2) {
                commands.extend(self.one_of(&self.vocabulary.settings.options));
            }
        }
        // Z3's automatic configuration would turn MBQI on again.
        if commands.iter().any(|it| it == "(set-option :smt.mbqi false)") {
            commands.push("(set-option :smt.auto_config false)".to_owned());
        }

        let of_part =
            self.vocabulary.logics.first().copied().filter(|_| self.has(Construct::Logic));
        let logic = self.logic.or(of_part).or(self.vocabulary.default_logic);
        commands.extend(logic.map(|logic| format!("(set-logic {logic})")));
        commands
    }
}
