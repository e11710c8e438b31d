//! Building and running the test program.

pub(crate) mod solver;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use super::fixture::built_once;
use super::gcov::{Gcc, compiler, compilers};
use super::sweep::Sweep;

const SHAPES_H: &str = include_str!("../../coverage_program/shapes.h");
const MAIN_CPP: &str = include_str!("../../coverage_program/main.cpp");
const OTHER_CPP: &str = include_str!("../../coverage_program/other.cpp");
const POINT_C: &str = include_str!("../../coverage_program/point.c");

/// A built program: its folder has `stock`, `stock-no-pie`, `stock-stripped` and `stock-static`
/// (the ordinary gcov runtime), `shared` and `shared-pie` (ours).
pub(crate) struct Program {
    folder: PathBuf,
    _scratch: Option<tempfile::TempDir>,
}

impl Program {
    /// One that a test may change, built by the machine's GCC.
    pub(crate) fn build(optimisation: &str) -> Program {
        let scratch = tempfile::tempdir().expect("a scratch folder");
        let program = Program { folder: scratch.path().to_owned(), _scratch: Some(scratch) };
        program.compile(&compiler(), optimisation);
        program
    }

    /// One for tests that do not change it: it is built only once for all of them.
    pub(crate) fn shared(gcc: &Gcc, optimisation: &str) -> Program {
        let runtime = [
            include_str!("../../../gcov-tools/runtime.c"),
            include_str!("../../../gcov-tools/shared_counters.h"),
        ];
        let sources = [SHAPES_H, MAIN_CPP, OTHER_CPP, POINT_C, include_str!("coverage_program.rs")];
        let at = |folder: PathBuf| Program { folder, _scratch: None };
        let inputs = (gcc, optimisation, sources, runtime);
        at(built_once("program", inputs, |folder| at(folder.to_owned()).compile(gcc, optimisation)))
    }

    /// The shared one of every GCC that is here, at each of these optimisations or a drawn one.
    pub(crate) fn of_every_compiler(optimisations: &[&str]) -> impl Iterator<Item = Program> {
        compilers().into_iter().flat_map(move |gcc| {
            Sweep::one_in(optimisations.len()).with_seed(gcc.major.into()).draw(optimisations).map(
                move |optimisation| {
                    eprintln!("GCC {} {optimisation}", gcc.major);
                    Program::shared(&gcc, optimisation)
                },
            )
        })
    }

    fn compile(&self, Gcc { compiler, .. }: &Gcc, optimisation: &str) {
        for (name, text) in [
            ("shapes.h", SHAPES_H),
            ("main.cpp", MAIN_CPP),
            ("other.cpp", OTHER_CPP),
            ("point.c", POINT_C),
        ] {
            fs::write(self.path().join(name), text).expect("a source file");
        }
        let runtime = Path::new(env!("CARGO_MANIFEST_DIR")).join("gcov-tools/runtime.c");
        let flags = ["-g0", optimisation];
        self.run(compiler, &[&flags[..], &["--coverage", "-c", "main.cpp"]].concat());
        self.run(compiler, &[&flags[..], &["--coverage", "-c", "other.cpp"]].concat());
        self.run(compiler, &["-x", "c", "-c", "point.c"]);
        let runtime = runtime.to_str().expect("a UTF-8 path");
        self.run(compiler, &["-x", "c", "-O2", "-Wall", "-Wextra", "-Werror", "-c", runtime]);
        let objects = ["main.o", "other.o", "point.o"];
        for (name, flag) in
            [("", "-pie"), ("-no-pie", "-no-pie"), ("-stripped", "-s"), ("-static", "-static")]
        {
            self.run(
                compiler,
                &[&objects[..], &["--coverage", flag, "-o", &format!("stock{name}")]].concat(),
            );
        }
        self.run(
            compiler,
            &[&objects[..], &["runtime.o", "--coverage", "-no-pie", "-o", "shared"]].concat(),
        );
        self.run(
            compiler,
            &[&objects[..], &["runtime.o", "--coverage", "-pie", "-o", "shared-pie"]].concat(),
        );
    }

    pub(crate) fn run(&self, command: &str, arguments: &[&str]) {
        let status = Command::new(command).args(arguments).current_dir(self.path()).status();
        assert!(status.expect("the compiler starts").success(), "{command} {arguments:?}");
    }

    pub(crate) fn path(&self) -> &Path {
        &self.folder
    }

    /// A program of which one unit is in a shared library; its name.
    pub(crate) fn link_with_library(&self) -> &'static str {
        let compiler = compiler().compiler;
        self.run(
            &compiler,
            &["-g0", "-fPIC", "--coverage", "-shared", "other.cpp", "-o", "libother.so"],
        );
        let objects = ["main.o", "point.o", "libother.so", "-Wl,-rpath,$ORIGIN"];
        self.run(&compiler, &[&objects[..], &["--coverage", "-o", "with-library"]].concat());
        "with-library"
    }

    /// Runs the program with the ordinary runtime; its data files are in the folder that is
    /// returned.
    pub(crate) fn stock_run(&self, point: Option<&str>) -> tempfile::TempDir {
        let data = tempfile::tempdir().expect("a scratch folder");
        let mut command = Command::new(self.path().join("stock"));
        command.env("GCOV_PREFIX", data.path()).env_remove("POINT");
        if let Some(point) = point {
            command.env("POINT", point);
        }
        let code = command.stdout(Stdio::null()).status().expect("the program starts").code();
        assert_eq!(code, Some(if point == Some("exit") { 42 } else { 0 }));
        data
    }
}
