//! Compiles many sources as one unit. A unit compiles only once the headers and templates that
//! its sources share.
//!
//! Z3 is not written for this: two sources may have one static name. No list says which. A unit
//! that the compiler refuses is split before the source that it complains of, so that any release
//! builds.

use std::collections::BTreeSet;
use std::fs;
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicUsize, Ordering};

use msf_support::parallel;
use msf_support::threads::thread_pool;

use super::super::compiler::Compiler;
use super::super::{ProvisionError, Setup, Step, record, tool};
use super::header::Header;
use crate::solver::process::{Command, Run};

/// The folder, in the build, of the objects and their notes.
pub(super) const OBJECTS: &str = "objects";
/// A unit ends with the source that takes it past this size. GCC then needs under 1 GB, and Z3 has
/// a unit for each of 30 cores.
const UNIT_BYTES: u64 = 450_000;
/// GCC names this flag when it stops at a fault in a source, in any language.
const STOP_AT_FAULT: &str = "-Wfatal-errors";

/// The sources of a program, and how they are compiled.
pub(super) struct Sources<'a> {
    pub(super) compiler: &'a Compiler,
    /// The compiler's working folder.
    pub(super) work: &'a Path,
    pub(super) flags: &'a [String],
    /// As seen from `work`, with the sources of one folder side by side.
    pub(super) files: &'a [PathBuf],
}

/// A compilation that is under way.
struct Compilation<'a> {
    sources: &'a Sources<'a>,
    setup: &'a Setup<'a>,
    purpose: &'a str,
    /// The header that units of several sources begin with; none if each source is a unit.
    shared: Option<Header>,
    compiled: AtomicUsize,
}

impl Sources<'_> {
    /// Fills [`OBJECTS`], and keeps what an interrupted call has left there. Without a `shared`
    /// header, each source is a unit.
    pub(super) fn compile(
        &self,
        setup: &Setup<'_>,
        purpose: &str,
        shared: Option<Header>,
    ) -> Result<(), ProvisionError> {
        let objects = self.work.join(OBJECTS);
        fs::create_dir_all(&objects).map_err(ProvisionError::files(&objects))?;

        let size = |file: &PathBuf| self.work.join(file).metadata().map_or(0, |it| it.len());
        let sizes: Vec<u64> = self.files.iter().map(size).collect();
        let units = group(&sizes, shared.map_or(0, |_| UNIT_BYTES));
        setup.tell(&format!("compiling {} sources, with {} jobs", sizes.len(), setup.jobs));

        let compilation =
            Compilation { sources: self, setup, purpose, shared, compiled: AtomicUsize::new(0) };
        let pool = thread_pool(setup.jobs).map_err(std::io::Error::other);
        let pool = pool.map_err(ProvisionError::files(&objects))?;
        let names = pool.install(|| parallel::try_map(units, |it| compilation.compile(it)))?;

        // A refused unit leaves notes.
        let names: BTreeSet<String> = names.into_iter().flatten().collect();
        for file in record::files(&objects) {
            if !names.contains(&*file.file_stem().unwrap_or_default().to_string_lossy()) {
                fs::remove_file(&file).map_err(ProvisionError::files(&file))?;
            }
        }
        Ok(())
    }
}

impl Compilation<'_> {
    /// Compiles these sources in as few units as the compiler takes. Returns their names.
    fn compile(&self, unit: Range<usize>) -> Result<Vec<String>, ProvisionError> {
        let name = format!("unit-{:04}-{}", unit.start, unit.len());
        let header = self.shared.unwrap_or(Header::Standard);
        let files = &self.sources.files[unit.clone()];

        if let Some(refusal) = self.compile_as(&name, files, header)? {
            if files.len() > 1 {
                let split = unit.start + find_split(&refusal.stderr_text(), &name, files.len());
                let mut names = self.compile(unit.start..split)?;
                names.extend(self.compile(split..unit.end)?);
                return Ok(names);
            }

            // The source may clash with a header that it does not include itself.
            if let Some(refusal) = self.compile_as(&name, files, Header::Standard)? {
                tool::check(refusal, self.purpose)?;
            }
        }

        for file in files {
            (self.setup.progress)(Step::Object {
                done: self.compiled.fetch_add(1, Ordering::Relaxed) + 1,
                total: self.sources.files.len(),
                name: &file.file_name().unwrap_or_default().to_string_lossy(),
            });
        }
        Ok(vec![name])
    }

    /// Makes the object `name`, unless it is there. Returns the compiler's run if it finds a fault in
    /// the sources. A lack of memory or disk is an error instead: other units would have other lines.
    fn compile_as(
        &self,
        name: &str,
        files: &[PathBuf],
        header: Header,
    ) -> Result<Option<Run>, ProvisionError> {
        let Sources { compiler, work, flags, .. } = self.sources;
        let object = work.join(OBJECTS).join(name).with_extension("o");
        if object.exists() {
            return Ok(None);
        }

        let source = match files {
            [file] => file.clone(),
            _ => write_unit(work, name, files)?,
        };
        // The compiler names the notes after the object, without its extension.
        let unfinished = object.with_extension("unfinished");
        let command = Command::new(&compiler.path)
            .args(flags.iter().map(String::as_str))
            .args(["-w", STOP_AT_FAULT, "-fdiagnostics-plain-output", "-pipe"])
            .args(["-include", header.name(), "-c"])
            .arg(source)
            .arg("-o")
            .arg(&unfinished)
            .in_folder(work);
        let run = tool::attempt(command, self.setup.interrupt)?;
        if !run.succeeded() && run.stderr_text().contains(STOP_AT_FAULT) {
            return Ok(Some(run));
        }

        tool::check(run, self.purpose)?;
        fs::rename(&unfinished, &object).map_err(ProvisionError::files(&object))?;
        Ok(None)
    }
}

/// Runs of sources, each of which ends with the source that takes it past `bytes`.
fn group(sizes: &[u64], bytes: u64) -> Vec<Range<usize>> {
    let mut units = Vec::new();
    let mut start = 0;
    for end in 1..=sizes.len() {
        if end == sizes.len() || sizes[start..end].iter().sum::<u64>() >= bytes {
            units.push(start..end);
            start = end;
        }
    }
    units
}

/// Writes the source of a unit. Returns its path as seen from `work`.
fn write_unit(work: &Path, name: &str, files: &[PathBuf]) -> Result<PathBuf, ProvisionError> {
    let mut text = String::new();
    for (number, file) in files.iter().enumerate() {
        let path = work.join(file);
        let source = fs::read(&path).map_err(ProvisionError::files(&path))?;
        text += &include(number, file, &String::from_utf8_lossy(&source));
    }

    let unit = PathBuf::from(format!("{name}.cpp"));
    fs::write(work.join(&unit), text).map_err(ProvisionError::files(&work.join(&unit)))?;
    Ok(unit)
}

/// Includes source `number` of a unit in the line `number + 1`, so that an error names it. Its
/// macros end with it: they would silently change the sources behind it.
fn include(number: usize, file: &Path, source: &str) -> String {
    let macros: BTreeSet<&str> = source.lines().filter_map(find_defined).collect();
    let pragmas = |action: &str| -> String {
        let lines = macros.iter().map(|name| format!("#pragma {action}_macro(\"{name}\")\n"));
        lines.collect::<Vec<_>>().concat()
    };

    let (line, file) = (number + 1, file.display());
    format!("{}#line {line}\n#include \"{file}\"\n{}", pragmas("push"), pragmas("pop"))
}

/// The macro that a line defines or removes.
fn find_defined(line: &str) -> Option<&str> {
    let directive = line.trim_start().strip_prefix('#')?.trim_start();
    let rest = directive.strip_prefix("define").or_else(|| directive.strip_prefix("undef"))?;
    rest.trim_start().split(|it: char| !it.is_ascii_alphanumeric() && it != '_').next()
}

/// Where to split the unit `name` of so many sources, which the compiler has refused with this
/// `output`: before the source of the error, or else in the middle.
fn find_split(output: &str, name: &str, sources: usize) -> usize {
    let line = output.split_once(&format!("{name}.cpp:")).and_then(|(_, rest)| {
        rest.split(|it: char| !it.is_ascii_digit()).next()?.parse::<usize>().ok()
    });
    line.map_or(sources / 2, |line| line.saturating_sub(1).clamp(1, sources - 1))
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::super::super::Cache;
    use super::*;
    use crate::solver::process::Interrupt;
    use crate::solver::profile::Profiles;

    #[test]
    fn a_unit_ends_with_the_source_that_fills_it() {
        assert_eq!(group(&[4, 4, 4, 20, 1], 10), [0..3, 3..4, 4..5]);
        assert_eq!(group(&[4, 4], 0), [0..1, 1..2]);
    }

    #[test]
    fn sources_that_clash_are_parted_and_no_macro_reaches_a_neighbour() {
        let texts = [
            "#define two 7\nstatic int own() { return 1; }\nint a() { return own(); }",
            "int two = 2;\nint b() { return two; }",
            "static int own() { return 3; }\nint c() { return own(); }",
            "int a(), b(), c(), d();\nint main() { return a() + b() + c() + d(); }",
            "static int common = 4;\nint d() { return common; }",
        ];
        let folder = tempfile::tempdir().expect("a folder");
        let work = folder.path();
        let files: Vec<PathBuf> = (0..texts.len()).map(|it| format!("{it}.cpp").into()).collect();
        for (file, text) in files.iter().zip(texts) {
            fs::write(work.join(file), text).expect("room");
        }
        fs::write(work.join(Header::Standard.name()), "").expect("room");
        fs::write(work.join(Header::Common.name()), "void common();").expect("room");

        let interrupt = Interrupt::new();
        let setup = Setup {
            profiles: &Profiles::built_in(),
            cache: &Cache::at("none"),
            progress: Arc::new(|_| {}),
            interrupt: &interrupt,
            jobs: 2,
        };
        let compiler = Compiler::find(&interrupt).expect("no interrupt").expect("a GCC");
        let flags = ["--coverage".to_owned()];
        let sources = Sources { compiler: &compiler, work, flags: &flags, files: &files };
        sources.compile(&setup, "compile", Some(Header::Common)).expect("it compiles");

        let mut made = record::files(&work.join(OBJECTS));
        made.sort();
        let units =
            ["unit-0000-2", "unit-0002-2", "unit-0004-1"].map(|it| work.join(OBJECTS).join(it));
        let expected =
            units.iter().flat_map(|it| ["gcno", "o"].map(|kind| it.with_extension(kind)));
        assert_eq!(made, expected.collect::<Vec<_>>());

        let objects = units.map(|it| it.with_extension("o"));
        let link = Command::new(&compiler.path).args(objects).arg("--coverage").in_folder(work);
        tool::succeed(link, "link", &interrupt).expect("it links");
        let ended = tool::succeed(Command::new(work.join("a.out")), "run", &interrupt);
        assert!(ended.expect_err("a sum").to_string().contains("exit code 10"));
    }
}
