//! One generator for all that a solver reads. Sorts and operators come from the signature table,
//! and the solvers say which of them they accept. Each script takes a few features at random, and
//! most scripts are small.

// A module uses only those above it.
mod construct;
pub mod parts;
mod vocabulary;
mod draft;
mod literals;
mod sorts;
mod terms;
mod definitions;
mod commands;
mod examples;
mod trials;

pub use vocabulary::{Settings, Vocabulary};

use super::Generator;
use crate::smtlib::dialect::Dialect;
use crate::smtlib::fragment::Fragment;
use crate::smtlib::parser::{ParseOptions, parse};
use crate::smtlib::script::Script;
use crate::smtlib::symbol::Symbol;
use draft::Draft;
use examples::Subject;
use msf_support::random::{FuzzRng, pick};
use parts::Part;

/// Features that are drawn for one script, at most. Our reader refuses a few that solvers take,
/// such as some lambdas.
const ATTEMPTS: usize = 16;
/// Scripts with the same features among which one is chosen, because most random scripts are
/// trivial.
const CHOICES: usize = 8;
/// Examples of each operator. They differ in their sorts, and in the operators of their arguments.
const EXAMPLES: usize = 8;

/// A kind of script that gets its own share of the time.
#[derive(Debug)]
pub struct Family {
    /// That of its part. The mixed part has a family for each topic, such as `mixed-Int`.
    pub name: &'static str,
    pub theory: &'static str,
    vocabulary: Vocabulary,
}

impl Family {
    /// The first of a few scripts that is wanted, or else the last. They have the same features, so
    /// the choice favours none.
    pub fn script(&self, is_wanted: impl FnMut(&Script) -> bool, rng: &mut FuzzRng) -> Script {
        script_of(&self.vocabulary, is_wanted, rng)
    }
}

/// The generator for some parts of a vocabulary.
#[derive(Debug, Default)]
pub struct General {
    /// Only those that the solvers accept.
    pub families: Vec<Family>,
    /// Their vocabularies without commands, definitions and binders.
    plain: Vec<Vocabulary>,
    subjects: Vec<Subject>,
}

impl General {
    pub fn new(vocabulary: &Vocabulary, parts: &[&'static Part], fragment: &Fragment) -> Self {
        let mut families = Vec::new();
        for part in parts {
            let Some(vocabulary) = vocabulary.within(part, fragment) else { continue };
            if part.name == parts::MIXED {
                families.extend(vocabulary.by_topic().into_iter().map(|vocabulary| {
                    let topic = vocabulary.topic.map_or("extensions", Symbol::as_str);
                    Family {
                        name: Symbol::new(&format!("{}-{topic}", part.name)).as_str(),
                        theory: part.theory,
                        vocabulary,
                    }
                }));
            } else {
                families.push(Family { name: part.name, theory: part.theory, vocabulary });
            }
        }
        let plain: Vec<_> = families.iter().map(|family| family.vocabulary.plain()).collect();
        General { families, subjects: Subject::all_of(&plain), plain }
    }

    /// The number of its [examples](Self::example).
    pub fn examples(&self) -> usize {
        EXAMPLES * self.subjects.len()
    }

    /// A few small applications of one operator. The numbers go round all operators.
    pub fn example(&self, number: usize, rng: &mut FuzzRng) -> Script {
        let subject = &self.subjects[number % self.subjects.len()];
        (0..ATTEMPTS)
            .find_map(|_| read(&subject.script(&self.plain[subject.vocabulary], rng)?))
            .unwrap_or_default()
    }

    /// That of a generator's name, if no solver can be asked.
    pub fn unasked(generator: &str, fragment: &Fragment) -> Self {
        match &parts::of(generator)[..] {
            [] => General::default(),
            parts => {
                General::new(&Vocabulary::whole(fragment, Settings::default()), parts, fragment)
            }
        }
    }
}

/// Its scripts have only declarations and assertions, so that several can be joined.
impl Generator for General {
    fn generate_into(&self, script: &mut Script, rng: &mut FuzzRng) {
        *script = pick(rng, &self.plain)
            .map_or_default(|vocabulary| script_of(vocabulary, |_| true, rng));
    }
}

fn script_of(
    vocabulary: &Vocabulary,
    mut is_wanted: impl FnMut(&Script) -> bool,
    rng: &mut FuzzRng,
) -> Script {
    let attempt = |_| {
        let mut draft = Draft::new(vocabulary, rng);
        draft.draw_rules();
        let mut script = read(&draft.script())?;
        for _ in 1..CHOICES {
            if is_wanted(&script) {
                break;
            }
            script = read(&draft.script()).unwrap_or(script);
        }
        Some(script)
    };
    (0..ATTEMPTS).find_map(attempt).unwrap_or_default()
}

fn read(text: &str) -> Option<Script> {
    let dialect = Some(Dialect::SmtLib26);
    parse(text, "", &ParseOptions { dialect }).ok()
}

#[cfg(test)]
mod tests;
