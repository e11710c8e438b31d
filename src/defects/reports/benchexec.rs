//! A triage as BenchExec reads it: each confirmed defect is a task, and the target has the limit at
//! which it was confirmed.
//!
//! The property is that a script is satisfiable: BenchExec's tools for SMT solvers say `true` for
//! `sat` and `false` for `unsat`.

use std::time::Duration;

use crate::defects::oracle::ledger::Step;
use crate::defects::oracle::performance::Confirmed;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::installed::SAFE_MODE;

/// The benchmark definition, beside the list of defects.
pub(crate) const BENCHMARK: &str = "benchexec.xml";
/// The property file, there too.
pub(crate) const PROPERTY: &str = "satisfiable.prp";
/// The task definition, in a defect's folder two levels below.
pub(crate) const TASK: &str = "task.yml";

/// What [`PROPERTY`] holds. BenchExec looks only at the file's name.
pub(crate) const PROPERTY_TEXT: &str =
    "The script is satisfiable: `true` is `sat`, `false` is `unsat`.\n";

/// The task definition of a defect whose script is in the file `input` beside it: what the
/// reference answers is expected.
pub(crate) fn task(input: &str, confirmed: &Confirmed) -> String {
    let verdict = confirmed
        .verification
        .is_verified()
        .then(|| format!("    expected_verdict: {}\n", confirmed.answer == Answer::Sat));
    format!(
        "format_version: \"2.0\"\ninput_files: \"{input}\"\n\
         properties:\n  - property_file: ../../{PROPERTY}\n{}",
        verdict.unwrap_or_default()
    )
}

/// The target's arguments in these confirmations, with those that only some scripts need.
pub(crate) fn arguments<'a>(confirmations: impl Iterator<Item = &'a Confirmed>) -> Vec<String> {
    let mut all = Vec::new();
    for run in confirmations.flat_map(|it| &it.runs).filter(|run| run.step == Step::Confirm(0)) {
        if let Some([_program, arguments @ .., _script]) = shlex::split(&run.command).as_deref() {
            let new = arguments.iter().filter(|it| *it != SAFE_MODE && !all.contains(*it));
            all.extend(Vec::from_iter(new.cloned()));
        }
    }
    all
}

/// The benchmark definition of all tasks for a target of this family with these arguments, under
/// these limits.
///
/// BenchExec itself knows `z3`; of other families it needs a module of that name.
pub(crate) fn benchmark(
    family: &str,
    arguments: &[String],
    limit: Duration,
    memory_bytes: u64,
) -> String {
    let option = |word: &String| {
        let escaped = word.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;");
        format!("  <option>{escaped}</option>\n")
    };
    let options: String = arguments.iter().map(option).collect();
    // A user's profile may have any name; that of a module is a word.
    let word = |c: char| c.is_ascii_alphanumeric() || c == '_';
    let tool = if family.starts_with("z3") {
        "z3".to_owned()
    } else {
        family.chars().filter(|c| word(*c)).collect()
    };
    let (seconds, megabytes) = (limit.as_secs_f64().ceil(), memory_bytes.div_ceil(1_000_000));
    format!(
        r#"<?xml version="1.0"?>
<!DOCTYPE benchmark PUBLIC "+//IDN sosy-lab.org//DTD BenchExec benchmark 1.9//EN" "https://www.sosy-lab.org/benchexec/benchmark-1.9.dtd">
<benchmark tool="{tool}" timelimit="{seconds} s" memlimit="{megabytes} MB" cpuCores="1">
{options}  <rundefinition name="defects"/>
  <tasks name="defects">
    <include>clusters/*/{TASK}</include>
  </tasks>
  <propertyfile>{PROPERTY}</propertyfile>
</benchmark>
"#
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_benchmark_has_the_limits_of_the_confirmation_in_whole_units() {
        insta::assert_snapshot!(benchmark("z3str3", &[], Duration::from_millis(2500), 2 << 30), @r#"
        <?xml version="1.0"?>
        <!DOCTYPE benchmark PUBLIC "+//IDN sosy-lab.org//DTD BenchExec benchmark 1.9//EN" "https://www.sosy-lab.org/benchexec/benchmark-1.9.dtd">
        <benchmark tool="z3" timelimit="3 s" memlimit="2148 MB" cpuCores="1">
          <rundefinition name="defects"/>
          <tasks name="defects">
            <include>clusters/*/task.yml</include>
          </tasks>
          <propertyfile>satisfiable.prp</propertyfile>
        </benchmark>
        "#);
        let hostile = benchmark("my\"/><x", &[], Duration::from_secs(1), 1);
        assert!(hostile.contains("<benchmark tool=\"myx\" "), "{hostile}");
        assert!(
            benchmark("cvc5", &[], Duration::from_secs(20), 1)
                .contains(r#"tool="cvc5" timelimit="20 s" memlimit="1 MB""#)
        );
    }
}
