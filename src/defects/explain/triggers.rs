//! Which quantifier's instances trigger which, from Z3's trace.
//!
//! An instance makes terms, and a later match names the terms that its pattern has met. Here the
//! instance of `older` makes term 55, which triggers the next one:
//!
//! ```text
//! [mk-quant] #39 older 1 #26 #36
//! [new-match] 26458 #39 #26 #32 ; #33
//! [instance] 26458 ; 1
//! [attach-enode] #55 1
//! [end-of-instance]
//! [new-match] 18370 #39 #26 #54 ; #55
//! ```

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{Read, Seek};
use std::time::Duration;

use nix::sys::memfd::{MFdFlags, memfd_create};
use rustc_hash::FxHashMap;

use super::sampler::MOST_BYTES;
use crate::defects::oracle::OracleError;
use crate::defects::reduce::property::Meter;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::installed::{RunOptions, Solver};
use msf_solvers::solver::process::{Interrupt, Limits, ProcessError};

/// What became of one quantifier.
#[derive(Debug, Default, PartialEq)]
pub(crate) struct Usage {
    pub(super) instances: u64,
    /// The longest chain of instances that ends in one of its own.
    pub(super) depth: u32,
    /// How many instances of each quantifier it has triggered.
    pub(super) triggered: BTreeMap<String, u64>,
}

#[derive(Clone, Copy)]
struct Instance<'a> {
    quantifier: &'a str,
    depth: u32,
}

/// The usage of each quantifier in a run of Z3, by its `:qid`.
pub(super) fn trace(
    z3: &Solver,
    text: &str,
    limit: Duration,
    meter: &Meter,
    interrupt: &Interrupt,
) -> Result<BTreeMap<String, Usage>, OracleError> {
    let fail = |source| ProcessError::Start { program: z3.executable.clone(), source };
    let memory = memfd_create("trace", MFdFlags::MFD_CLOEXEC).map_err(|it| fail(it.into()))?;
    let mut file = File::from(memory);

    let limits = Limits { file_bytes: MOST_BYTES, ..Limits::cpu(limit.as_secs_f64()) };
    let trace = Some(file.try_clone().map_err(fail)?.into());
    let options = RunOptions { trace, ..RunOptions::default() };
    let (answer, run) = z3.solve_with(text, &limits, interrupt, options)?;
    meter.charge(run.cpu_seconds);
    if answer == Answer::Interrupted {
        return Err(OracleError::Interrupted);
    }

    let mut bytes = Vec::new();
    file.rewind().and_then(|()| file.read_to_end(&mut bytes)).map_err(fail)?;
    Ok(read_triggers(&String::from_utf8_lossy(&bytes)))
}

pub(crate) fn read_triggers(trace: &str) -> BTreeMap<String, Usage> {
    let mut reader = Reader::default();
    for line in trace.lines() {
        let (kind, rest) = line.split_once(' ').unwrap_or((line, ""));
        reader.read(kind, rest);
    }
    reader.usages
}

#[derive(Default)]
struct Reader<'a> {
    /// By the quantifiers' numbers.
    names: FxHashMap<&'a str, &'a str>,
    /// The instance that has made each term.
    origins: FxHashMap<&'a str, Instance<'a>>,
    /// The quantifier of each match, with the deepest instance that it needs.
    matches: FxHashMap<&'a str, (&'a str, Option<Instance<'a>>)>,
    /// The instances that have begun. Those of a theory's axioms are `None`.
    open: Vec<Option<Instance<'a>>>,
    usages: BTreeMap<String, Usage>,
}

impl<'a> Reader<'a> {
    fn read(&mut self, kind: &str, line: &'a str) {
        let (first, rest) = line.split_once(' ').unwrap_or((line, ""));

        match kind {
            "[mk-quant]" => {
                // The number of variables and the numbers of terms follow the name.
                let head = rest.split(" #").next().unwrap_or_default();
                let name = head.rsplit_once(' ').map_or(head, |(name, _)| name);
                self.names.insert(first, name.trim_matches('|'));
            }
            // Z3 gives the numbers of deleted terms to new ones.
            "[mk-app]" => _ = self.origins.remove(first),
            "[attach-enode]" if let Some(&instance) = self.open.iter().flatten().last() => {
                self.origins.entry(first).or_insert(instance);
            }
            "[new-match]" => self.add_match(first, rest),
            "[inst-discovered]" if let Some((number, rest)) = rest.split_once(' ') => {
                self.add_match(number, rest);
            }
            "[instance]" => {
                let instance = self.add_instance(first);
                self.open.push(instance);
            }
            "[end-of-instance]" => _ = self.open.pop(),
            _ => {}
        }
    }

    fn add_match(&mut self, number: &'a str, line: &'a str) {
        let Some(&quantifier) = line.split(' ').next().and_then(|it| self.names.get(it)) else {
            self.matches.remove(number);
            return;
        };

        let needed = line.split_once(';').map_or("", |(_, terms)| terms).split([' ', '(', ')']);
        let parent = needed.filter_map(|it| self.origins.get(it)).max_by_key(|it| it.depth);
        self.matches.insert(number, (quantifier, parent.copied()));
    }

    fn add_instance(&mut self, number: &str) -> Option<Instance<'a>> {
        let &(quantifier, parent) = self.matches.get(number)?;
        let depth = parent.map_or(0, |it| it.depth) + 1;

        let usage = self.usages.entry(quantifier.to_owned()).or_default();
        usage.instances += 1;
        usage.depth = usage.depth.max(depth);

        if let Some(parent) = parent.and_then(|it| self.usages.get_mut(it.quantifier)) {
            *parent.triggered.entry(quantifier.to_owned()).or_default() += 1;
        }
        Some(Instance { quantifier, depth })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_instance_is_triggered_by_the_one_that_made_its_term() {
        let trace = "[mk-quant] #1 |my axiom| 1 #7 #8\n[mk-quant] #2 leaf 1 #7 #9\n\
                     [new-match] 10 #1 #7 #3 ; #4\n[instance] 10 ; 1\n[attach-enode] #5 1\n\
                     [inst-discovered] theory-solving 0 arith# ; #5\n[instance] 0\n\
                     [attach-enode] #6 1\n[end-of-instance]\n[end-of-instance]\n\
                     [new-match] 11 #2 #7 #3 ; #4 (#6 #3)\n[instance] 11 ; 2\n[end-of-instance]\n\
                     [mk-app] #5 f\n[new-match] 12 #2 #7 #3 ; #5\n[instance] 12 ; 1\n[end-of";

        let usages = read_triggers(trace);
        let triggered = BTreeMap::from([("leaf".to_owned(), 1)]);
        assert_eq!(usages["my axiom"], Usage { instances: 1, depth: 1, triggered });
        assert_eq!(usages["leaf"], Usage { instances: 2, depth: 2, ..Usage::default() });
    }
}
