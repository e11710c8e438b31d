#!/usr/bin/env python3
"""Mutation testing with one build: runs the tests on the mutants that cargo-mutants lists.

cargo-mutants builds the crate for each mutant, which takes days here. This script puts all mutants into one copy of the
crate, each behind a switch (mutant schemata; Untch, Offutt and Harrold, 1993), and runs only the tests that reach the mutated
function. A second call goes on with the mutants that are not caught yet. Run scripts/test.sh first: it installs the solvers.
"""

import argparse
import collections
import concurrent.futures
import contextlib
import json
import math
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
TARGET = Path(os.environ.get("CARGO_TARGET_DIR", ROOT / "target")).resolve()
WORK = TARGET / "mutants"
COPY = WORK / "crate"
MODULES = ["fuzzing/search", "solvers/evaluate", "solvers/coverage", "smt/semantics", "defects/known"]
MODULES += ["defects/oracle/judge", "defects/store"]
CRATES = ["support", "smt", "solvers"]
# The integration tests that are quick enough to run on mutants.
INTEGRATION_TESTS = ["ground_terms", "coverage_equals_gcov", "evaluate_real", "written_real"]
# A test is not used if one of its processes takes more CPU seconds than this without a mutant.
LONGEST_TEST = 3

SWITCH = """
pub mod mutant {
    use std::io::Write;
    use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};

    /// The chosen mutant. The first call in each function notes that the function was reached.
    pub fn chosen(known: &AtomicUsize, function: &str) -> usize {
        if known.load(Relaxed) == usize::MAX {
            known.store(std::env::var("MUTANT").map_or(0, |number| number.parse().unwrap()), Relaxed);
            if let Ok(path) = std::env::var("REACHED") {
                std::fs::File::options().append(true).open(path).unwrap().write_all(function.as_bytes()).unwrap();
            }
        }
        known.load(Relaxed)
    }

    /// Gives all versions of a function that returns `impl Iterator` one type.
    pub fn listed<T>(items: impl Iterator<Item = T>) -> std::vec::IntoIter<T> {
        items.collect::<Vec<_>>().into_iter()
    }
}
"""


class Mutant:
    """One change of one function. Offsets count the characters of its file."""

    def __init__(self, number, listed, seen):
        self.number, self.name, self.file = number, listed["name"], listed["file"]
        text = (COPY / self.file).read_text()
        lines = text.split("\n")

        def offsets(span):
            ends = (span["start"], span["end"])
            return [sum(len(line) + 1 for line in lines[: at["line"] - 1]) + at["column"] - 1 for at in ends]

        # Without the line number, so that a verdict outlasts changes elsewhere in the file.
        what = f"{self.file}: {self.name.split(': ', 1)[1]}: {lines[listed['span']['start']['line'] - 1].strip()}"
        seen[what] += 1
        self.key = f"{what} #{seen[what]}"
        self.body = None
        if function := listed["function"]:
            first, last = offsets(function["span"])
            head = re.compile(r"^ *(?:pub\S* (?:\S+\) )?)?(const )?(?:unsafe )?fn \w+(?s:.*?)\{$", re.M).search(
                text, text.rfind("\n", 0, first) + 1
            )
            if not head[1]:
                start, end = offsets(listed["span"])
                self.extent = (head.end(), last - 1)
                self.function = f"{self.file} {function['function_name']}"
                self.iterates = function["return_type"].startswith("-> impl Iterator")
                self.body = f"{text[head.end():start]} {listed['replacement']} {text[end:last - 1]}"


def write(path, content):
    """Leaves an equal file alone, so that cargo does not build again."""
    if not path.exists() or path.read_bytes() != content:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content)


def copy_project():
    names = subprocess.check_output(["git", "ls-files", "-zco", "--exclude-standard"], cwd=ROOT, text=True)
    for name in filter(lambda name: (ROOT / name).is_file(), names.split("\0")):
        write(COPY / name, (ROOT / name).read_bytes())
        shutil.copymode(ROOT / name, COPY / name)
    with contextlib.suppress(FileExistsError):
        (COPY / "crates/solvers/gcov-tools").symlink_to("../../gcov-tools")


def source(module):
    """The path of a module such as smt/semantics, without its extension."""
    first, _, rest = module.partition("/")
    return f"crates/{first}/src/{rest}".rstrip("/") if first in CRATES else f"src/{module}"


def list_mutants(modules):
    files = [f"--file={source(module)}{rest}" for module in modules for rest in ("/**/*.rs", ".rs")]
    tool = subprocess.check_output([ROOT / "scripts/tool.sh", "cargo-mutants"], text=True).strip()
    listed = json.loads(subprocess.check_output([tool, "mutants", "--workspace", "--list", "--json", *files], cwd=COPY))
    seen = collections.Counter()
    return [Mutant(number, each, seen) for number, each in enumerate(listed, 1)]


def woven(text, mutants):
    """The file with a `match` at the top of each function, which returns what the chosen mutant's body yields."""
    functions = collections.defaultdict(list)
    for mutant in mutants:
        functions[mutant.extent].append(mutant)
    insertions = []
    for (start, end), own in functions.items():
        opening = "msf_support::mutant::listed({" if own[0].iterates else "({"
        arms = "".join(f"\n// mutant {it.number}\n{it.number} => return {opening}{it.body}}})," for it in own)
        switch = "static CHOSEN: std::sync::atomic::AtomicUsize = std::sync::atomic::AtomicUsize::new(usize::MAX);"
        name = json.dumps(own[0].function + "\n")
        switch += f"match msf_support::mutant::chosen(&CHOSEN, {name}) {{{arms}\n// mutant 0\n_ => {{}} }};"
        insertions += [(start, switch + opening), (end, "})")] if own[0].iterates else [(start, switch)]
    for place, insertion in sorted(insertions, reverse=True):
        text = text[:place] + insertion + text[place:]
    return text


def blamed(message):
    """The numbers of the mutants that a compiler error points at."""
    for span in message["spans"]:
        is_primary = span["is_primary"]
        while span["expansion"]:
            span = span["expansion"]["span"]
        if is_primary:
            before = (COPY / span["file_name"]).read_bytes()[: span["byte_start"]]
            yield from map(int, re.findall(rb"\n// mutant (\d+)", before)[-1:])


def build(mutants, verdicts):
    """Builds the tests, and drops mutants until they compile. Returns the test programs by their crates."""
    library = COPY / "crates/support/src/lib.rs"
    library.write_text(library.read_text() + "extern crate self as msf_support;" + SWITCH)
    originals = {it.file: (COPY / it.file).read_text() for it in mutants}
    packages = ["mulstringfuzz", *(f"msf-{name}" for name in CRATES)]
    profile = [f"--config=profile.test.package.{package}.opt-level=0" for package in packages]
    while True:
        mutants = [it for it in mutants if verdicts.get(it.key) != "unviable"]
        print(f"building with {len(mutants)} mutants", flush=True)
        for file, text in originals.items():
            write(COPY / file, woven(text, [it for it in mutants if it.file == file]).encode())
        command = ["cargo", "test", "-q", "--lib", "--test=integration", "--no-run", "--message-format=json", *profile]
        built = subprocess.run([*command, f"--target-dir={WORK / 'target'}"], cwd=COPY, stdout=subprocess.PIPE)
        said = [json.loads(line) for line in built.stdout.splitlines()]
        if built.returncode == 0:
            tests = [each for each in said if each.get("executable") and each["profile"]["test"]]
            return {each["target"]["name"].removeprefix("msf_"): each["executable"] for each in tests}
        errors = [each["message"] for each in said if each.get("message", {}).get("level") == "error"]
        unviable = {number for error in errors for number in blamed(error)} - {0}
        if not unviable:
            sys.exit("".join(error["rendered"] for error in errors) + "mutants.py: the tests do not compile")
        verdicts.update({it.key: "unviable" for it in mutants if it.number in unviable})


def run_test(programs, test, cpu_seconds, **variables):
    """Runs one test under limits. Returns its exit code (negative: a signal) and its CPU seconds."""
    crate, name = test.split("::", 1)
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as scratch:
        # A cache of its own, with the solvers: a mutant must not leave a wrong coverage map behind.
        cache = Path(os.environ.get("XDG_CACHE_HOME", Path.home() / ".cache")) / "mulstringfuzz"
        Path(scratch, "packages").symlink_to(Path(os.environ.get("MULSTRINGFUZZ_CACHE", cache)) / "tests/packages")
        variables.update(TMPDIR=scratch, MULSTRINGFUZZ_CACHE=scratch, RUST_MIN_STACK=str(32 << 20), RUST_BACKTRACE="0")
        variables.update(INSTA_UPDATE="no", INSTA_WORKSPACE_ROOT=str(COPY))
        variables.update(PROPTEST_CASES="48", PROPTEST_RNG_SEED="1", PROPTEST_MAX_SHRINK_ITERS="0")
        variables.update(PROPTEST_DISABLE_FAILURE_PERSISTENCE="1")
        limits = ["prlimit", f"--cpu={math.ceil(cpu_seconds)}:", f"--data={4 << 30}:", "--core=0"]
        quiet = {"stdout": subprocess.DEVNULL, "stderr": subprocess.DEVNULL}
        child = subprocess.Popen(
            [*limits, programs[crate], "--exact", name], cwd=COPY, env={**os.environ, **variables}, process_group=0, **quiet
        )
        guard = threading.Timer(20 + 5 * cpu_seconds, os.kill, [child.pid, signal.SIGXCPU])
        guard.start()
        _, status, usage = os.wait4(child.pid, 0)
        guard.cancel()
        child.returncode = os.waitstatus_to_exitcode(status)
        with contextlib.suppress(ProcessLookupError):
            os.killpg(child.pid, signal.SIGKILL)
        return child.returncode, usage.ru_utime + usage.ru_stime


def survey(programs, test):
    """What a test costs without a mutant, and which functions it reaches; none if it fails or takes too long."""
    if test.startswith("integration::"):
        # The first run may build what later ones share.
        run_test(programs, test, LONGEST_TEST)
    with tempfile.NamedTemporaryFile("r") as reached:
        code, seconds = run_test(programs, test, LONGEST_TEST, REACHED=reached.name)
        return {"code": code, "seconds": seconds, "reaches": sorted(set(reached.read().splitlines())) if code == 0 else []}


def try_function(programs, mutants, state, budget):
    """Tries the mutants of one function: first the tests that caught another one, then those that are near and cheap."""
    tests = {name: test["seconds"] for name, test in state["tests"].items() if mutants[0].function in test["reaches"]}
    path = re.sub(r"^crates/(\w+)/src|^src", lambda it: it[1] or "mulstringfuzz", mutants[0].file[:-3]).split("/")
    catches = collections.Counter()

    def rank(test):
        parts = test.split("::")
        nearness = 2 if parts[0] == "integration" else len(os.path.commonprefix([parts, path]))
        return tests[test] / 6**nearness / (1 + 20 * catches[test])

    def exit_code(test, number):
        return run_test(programs, test, 0.8 + 4 * tests[test], MUTANT=str(number))[0]

    for mutant in mutants:
        passed = state["passed"].setdefault(mutant.key, [])
        verdict, spent = "missed", 0
        for test in sorted(tests, key=rank):
            if spent > budget:
                break
            spent += tests[test]
            if test in passed:
                continue
            # A failure may be the machine's, so it counts only if it repeats, and only with the mutant.
            if exit_code(test, mutant.number) and (code := exit_code(test, mutant.number)) and not exit_code(test, 0):
                verdict = "timeout" if code == -signal.SIGXCPU else "caught"
                catches[test] += 1
                del state["passed"][mutant.key]
                break
            passed.append(test)
        state["verdicts"][mutant.key] = verdict
        print(verdict, mutant.name, flush=True)


def try_all(mutants, state, options):
    def still_open():
        return [it for it in mutants if it.body and state["verdicts"].get(it.key, "missed") == "missed"]

    programs = build(still_open(), state["verdicts"])
    names = []
    for crate, program in programs.items():
        listed = re.findall(r"^(.*): test$", subprocess.check_output([program, "--list"], text=True), re.M)
        names += [f"{crate}::{it}" for it in listed if crate != "integration" or it.split("::")[0] in INTEGRATION_TESTS]
    # A test that failed may have been mended since.
    state["tests"] = {name: test for name, test in state["tests"].items() if name in names and test["code"] <= 0}
    new = [name for name in names if name not in state["tests"]]
    functions = collections.defaultdict(list)
    for mutant in still_open():
        functions[mutant.function].append(mutant)
    with concurrent.futures.ThreadPoolExecutor(options.jobs) as pool:
        state["tests"].update(zip(new, pool.map(lambda name: survey(programs, name), new)))
        for name in new:
            if code := state["tests"][name]["code"]:
                print(f"not used, because it {'is slow' if code == -signal.SIGXCPU else 'fails'}: {name}", flush=True)
        list(pool.map(lambda own: try_function(programs, own, state, options.seconds), functions.values()))


def report(mutants, verdicts, modules):
    """Prints the counts, and writes the mutants of each verdict into a file."""
    kinds = ["caught", "timeout", "missed", "unviable", "untried"]
    of_kind = {kind: [it.name for it in mutants if verdicts.get(it.key, "untried") == kind] for kind in kinds}
    print("| module |", " | ".join(kinds), "|\n| --- |" + " ---: |" * len(kinds))
    for module in sorted(modules):
        counts = [sum(name.startswith((f"{source(module)}/", f"{source(module)}.rs")) for name in names) for names in of_kind.values()]
        print(f"| `{module}` |", " | ".join(map(str, counts)), "|")
    for kind, names in of_kind.items():
        (WORK / f"{kind}.txt").write_text("".join(name + "\n" for name in names))
    print(f"see {WORK / 'missed.txt'}")


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("modules", nargs="*", default=MODULES, help=f"modules (default: {' '.join(MODULES)})")
    parser.add_argument("--seconds", type=float, default=5, help="start no test on a mutant after this CPU time (default: 5)")
    parser.add_argument("--jobs", type=int, default=os.cpu_count(), help="tests at once (default: all cores)")
    parser.add_argument("--fresh", action="store_true", help="forget earlier calls; needed after changing code or a test")
    options = parser.parse_args()
    saved = WORK / f"{'-'.join(options.modules).replace('/', '-')}.json"
    state = {"verdicts": {}, "tests": {}, "passed": {}}
    if saved.exists() and not options.fresh:
        state = json.loads(saved.read_text())
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    copy_project()
    mutants = list_mutants(options.modules)
    try:
        try_all(mutants, state, options)
    finally:
        saved.write_text(json.dumps(state))
    report(mutants, state["verdicts"], options.modules)


if __name__ == "__main__":
    main()
