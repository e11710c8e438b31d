"""Whole runs of this build beside those of release df47eb4a. `scripts/measurements/bench.sh jobs` runs it."""

import argparse
import itertools
import os
import random
import shutil
import struct
import subprocess
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from statistics import mean

from search import ROOT, read_json, row, rows, run, table

PAIRS = {"z3": ("z3@5.5.0", "z3@5.4.2"), "cvc5": ("cvc5@1.5.0", "cvc5@1.4.2")}
SEARCH_ALONE = ["--no-learn", "--no-confirm", "--no-triage", "--no-hunt"]


def name_solvers(pair: str) -> list[str]:
    target, reference = PAIRS[pair]
    return ["--target", target, "--reference", reference]


def find_processes_of(owner: int) -> list[Path]:
    """The living processes that work in a scratch folder of this process."""
    found = []
    for process in Path("/proc").glob("[0-9]*"):
        try:
            if f"mulstringfuzz-run-{owner}-" in str((process / "cwd").readlink()):
                found.append(process)
        except OSError:
            continue
    return found


def read_defects(out: Path) -> set[str]:
    return {folder.parent.name for folder in out.glob("defects/[0-9]*/defect.json")}


def write_hard_scripts() -> dict[str, str]:
    """Unsatisfiable scripts that Z3 and cvc5 both find hard."""
    prime = f"(_ bv{2**61 - 1} 62)"
    factor = (
        f"(set-logic QF_BV)(declare-const a (_ BitVec 62))(assert (bvult (_ bv1 62) a))(assert (bvult a {prime}))"
        f"(assert (= (bvurem {prime} a) (_ bv0 62)))"
    )

    words = "".join(f"(declare-const {name} (_ BitVec 48))" for name in "ab")
    parts = "(bvadd (bvmul (bvand a b) (bvor a b)) (bvmul (bvand a (bvnot b)) (bvand (bvnot a) b)))"
    identity = f"(assert (distinct (bvmul a b) {parts}))"

    places = [[f"p{pigeon}_{hole}" for hole in range(14)] for pigeon in range(15)]
    pigeons = [f"(declare-const {place} Bool)" for holes in places for place in holes]
    pigeons += [f"(assert (or {' '.join(holes)}))" for holes in places]
    pigeons += [f"(assert (not (and {a} {b})))" for hole in zip(*places) for a, b in itertools.combinations(hole, 2)]

    return {
        "factor": f"{factor}(check-sat)(get-model)",
        "product": f"(set-logic QF_BV){words}(check-sat){identity}(check-sat)",
        "pigeons": f"(set-logic QF_UF){''.join(pigeons)}(check-sat)",
    }


@dataclass
class Bench:
    ours: Path
    release: Path
    folder: Path
    seconds: int
    seeds: list[int]
    pairs: list[str]

    def run_whole(self, which: str, pair: str, seed: int) -> Path:
        """A default search with two jobs. One that is in the folder already is not made again."""
        out = self.folder / f"{which}-{pair}-{seed}-{self.seconds}"
        times = out / "times.txt"
        if not times.exists():
            shutil.rmtree(out, ignore_errors=True)
            program = self.ours if which == "ours" else self.release
            options = ["--generator", "all", "--seed", seed, "--budget", f"{self.seconds}s", "--jobs", 2]
            used = run(program, "fuzz", *name_solvers(pair), *options, "--out", out)
            times.write_text(f"{used.cpu} {used.wall}\n")
        return out

    def count_changes(self, out: Path, pair: str) -> int:
        """The release lists one change many times, so our triage groups the defects of both programs."""
        scripts = sorted(out.glob("defects/[0-9]*/reduced.smt2"))
        if not scripts:
            return 0

        grouped = out.with_name(f"{out.name}-grouped")
        options = ["--limit", "1s", "--confirm-limit", "5s", "--no-explain", "--jobs", 2]
        run(self.ours, "triage", *scripts, *name_solvers(pair), *options, "--out", grouped)
        return sum(bool(defect["confirmed"]) for defect in read_json(grouped / "triage.json")["defects"])

    def compare_changes(self) -> None:
        table("solver, seed, program", "defects", "changes", "wrong answers and crashes")
        for pair, seed, which in self.list_runs():
            out = self.run_whole(which, pair, seed)
            summary = read_json(out / "summary.json")
            changes = self.count_changes(out, pair)
            row(f"{pair}, {seed}, {which}", summary["defects"], changes, summary["wrong_answers"] or 0)

    def list_runs(self) -> list[tuple[str, int, str]]:
        return [(pair, seed, which) for seed in self.seeds for pair in self.pairs for which in ("release", "ours")]

    def compare_scripts(self) -> None:
        table("solver, seed, program", "scripts", "mean bytes", "offspring", "busy cores", "seconds")
        for pair, seed, which in self.list_runs():
            out = self.run_whole(which, pair, seed)
            cpu, wall = map(float, (out / "times.txt").read_text().split())
            scripts = rows(out / "evaluations.csv")
            row(
                f"{pair}, {seed}, {which}",
                f"{len(scripts):,}",
                f"{mean(int(each['bytes']) for each in scripts):.0f}",
                f"{100 * mean(each['origin'] != 'generated' for each in scripts):.0f} %",
                f"{cpu / wall:.2f}",
                f"{wall:.0f}",
            )

    def simulate_jobs(self) -> None:
        """Solvers that sleep for the times of a real run, or a multiple of them, need no cores."""
        recorded = rows(self.run_whole("ours", "z3", self.seeds[0]) / "evaluations.csv")
        program = self.folder / "stand-in"
        run("gcc", "-O2", ROOT / "benches/stand_in.c", "-o", program)

        table("times", "scripts a second, one job", "64 jobs", "ratio", "busy cores")
        for factor in (1, 10):
            times = self.folder / "times.bin"
            microseconds = [int(1e6 * factor * float(each["solver_seconds"])) for each in recorded]
            times.write_bytes(struct.pack(f"{len(microseconds)}I", *microseconds))
            one, _ = self.sleep_with(program, times, 1)
            many, cores = self.sleep_with(program, times, 64)
            row(f"{factor}×", f"{one:.1f}", f"{many:.0f}", f"{many / one:.1f}", f"{cores:.1f}")

    def sleep_with(self, program: Path, times: Path, jobs: int) -> tuple[float, float]:
        """Scripts a second and busy cores."""
        profiles = self.folder / "stand-in.toml"
        profiles.write_text(
            f'[[solver]]\nname = "stand-in"\nversion = "1.0"\nsource = {{ kind = "path", path = "{program}" }}\n'
            f'probe = ["--version"]\ndialect = "smtlib-2.6"\narguments = ["{times}"]\n'
        )
        out = self.folder / f"sleeping-{jobs}"
        shutil.rmtree(out, ignore_errors=True)

        solvers = ["--profiles", profiles, "--target", "stand-in", "--reference", "stand-in"]
        limits = ["--seed", 1, "--jobs", jobs, "--budget", "60s"]
        used = run(self.ours, "fuzz", *solvers, *SEARCH_ALONE, *limits, "--out", out)
        return read_json(out / "summary.json")["evaluations"] / used.wall, used.cpu / used.wall

    def count_missed(self) -> None:
        """How many of 200 slow scripts the ladder does not take for candidates."""
        seeds = self.collect_candidates(700)

        # A seed loses its options, so only a run can tell whether it is still slow. This ladder ends at 0.5 s.
        slow = sorted(self.find_candidates(seeds, "process", "--limit", "4s"))[:200]

        table("executor", "slow in a new process", "missed")
        for executor in ("fork", "auto"):
            found = self.find_candidates(seeds, executor)
            row(executor, len(slow), len(set(slow) - found))

    def collect_candidates(self, most: int) -> Path:
        """A folder of the release's candidates on Z3, and then ours."""
        folder = self.folder / "candidates"
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir()

        runs = [self.run_whole(which, "z3", seed) for which in ("release", "ours") for seed in self.seeds]
        scripts = [script for out in runs for script in sorted(out.glob("candidates/*/instance.smt2"))]
        for number, script in enumerate(scripts[:most]):
            shutil.copy(script, folder / f"{number:04}.smt2")
        return folder

    def find_candidates(self, seeds: Path, executor: str, *further: str) -> set[str]:
        """The files among these seeds that only the reference answers."""
        out = self.folder / f"missed-{executor}"
        shutil.rmtree(out, ignore_errors=True)

        population = len(list(seeds.iterdir()))
        search = ["--generator", "seeds", "--seeds", seeds, "--pop", population, "--generations", 0]
        options = ["--jobs", 2, "--executor", executor, *further]
        run(self.ours, "fuzz", *name_solvers("z3"), *SEARCH_ALONE, *search, *options, "--out", out)

        tried = [each for each in rows(out / "evaluations.csv") if each["origin"] == "seed"]
        slow = [each for each in tried if each["target_result"] == "timeout"]
        return {each["seed_file"] for each in slow if each["reference_result"] in ("sat", "unsat")}

    def kill_at_random(self) -> None:
        out = self.folder / "killed"
        shutil.rmtree(out, ignore_errors=True)
        shutil.copytree(self.run_whole("ours", "z3", self.seeds[0]), out)
        moments = random.Random(1)
        resume = [str(self.ours), "fuzz", "--resume", str(out), "--jobs", "16", "--quiet"]

        seen = read_defects(out)
        at_first = len(seen)
        left = 0
        for _ in range(20):
            child = subprocess.Popen([*resume, "--budget", "1h"], stdout=subprocess.DEVNULL)
            time.sleep(moments.uniform(0.5, 15))
            if child.poll() is not None:
                raise SystemExit(f"the run ended by itself, with {child.returncode}")
            child.kill()
            child.wait()
            time.sleep(0.5)
            left += len(find_processes_of(child.pid))
            seen |= read_defects(out)

        run(*resume, "--budget", "1s")
        table("kills", "defects at first", "seen in all", "lost", "processes left")
        row(20, at_first, len(seen), len(seen - read_defects(out)), left)

    def exceed_budgets(self) -> None:
        solvers = ["--target", "z3@5.5.0", "--reference", "cvc5@1.5.0"]
        commands: dict[str, list[str]] = {
            "fuzz": ["fuzz", *solvers, "--generator", "all", "--seeds"],
            "compare": ["compare", *solvers],
            "reduce": ["reduce", "--keep", "slow", *solvers],
            "triage": ["triage", *solvers],
            "triage without a reference": ["triage", *solvers[:2]],
            "explain": ["explain", *solvers],
            "hunt": ["hunt", "--strategy", "none", "--solver", solvers[1], "--solver", solvers[3], "--seeds"],
        }
        out = self.folder / "budget"
        options = ["--budget", "3s", "--limit", "5s", "--jobs", "2", "--out", str(out)]

        table("command, script", "elapsed seconds", "CPU seconds")
        for (name, words), (stem, text) in itertools.product(commands.items(), write_hard_scripts().items()):
            script = self.folder / f"{stem}.smt2"
            script.write_text(text)
            shutil.rmtree(out, ignore_errors=True)

            # `reduce` fails, because its budget ends before it has checked the input.
            began, before = time.monotonic(), os.times()
            subprocess.run([self.ours, *words, script, *options], capture_output=True, check=name != "reduce")
            cpu = sum(os.times()[2:4]) - sum(before[2:4])
            row(f"{name}, {stem}", f"{time.monotonic() - began:.1f}", f"{cpu:.1f}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("ours", type=Path)
    parser.add_argument("release", type=Path)
    parser.add_argument("folder", type=Path, help="keeps the runs, so that the parts can be made one by one")
    parser.add_argument("parts", nargs="*", help="scripts, changes, simulation, missed, kills, budgets; default: all")
    parser.add_argument("--seconds", type=int, default=600, help="the budget of each whole run")
    parser.add_argument("--seed", type=int, action="append", help="default: 1, 2 and 3")
    parser.add_argument("--pair", choices=PAIRS, action="append", help="for scripts and changes; default: both")
    args = parser.parse_args()

    args.folder.mkdir(parents=True, exist_ok=True)
    seeds = args.seed or [1, 2, 3]
    pairs = args.pair or list(PAIRS)
    bench = Bench(args.ours.resolve(), args.release.resolve(), args.folder.resolve(), args.seconds, seeds, pairs)
    parts: dict[str, Callable[[], None]] = {
        "scripts": bench.compare_scripts,
        "changes": bench.compare_changes,
        "simulation": bench.simulate_jobs,
        "missed": bench.count_missed,
        "kills": bench.kill_at_random,
        "budgets": bench.exceed_budgets,
    }
    if unknown := set(args.parts) - set(parts):
        parser.error(f"there is no part {unknown.pop()}; choose among {', '.join(parts)}")
    for part in args.parts or parts:
        parts[part]()


if __name__ == "__main__":
    main()
