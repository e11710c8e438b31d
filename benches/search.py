"""The search of this build beside that of release 6aea6c8, and beside the floor.

`scripts/measurements/bench.sh search` runs it.
"""

import argparse
import csv
import json
import os
import shutil
import socket
import struct
import subprocess
import tempfile
import time
import tomllib
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from statistics import median
from typing import Any

ROOT = Path(__file__).resolve().parent.parent
PAIRS = [("cvc5@1.4.2", "z3@5.4.2"), ("z3@5.5.0", "cvc5@1.4.2"), ("z3str3", "cvc4")]
SEEDS = [1, 2, 3]
SEARCH_ALONE = ["--variant", "diverse", "--no-learn", "--no-confirm", "--no-triage", "--no-hunt"]
TRIVIAL = '(declare-fun x () String)\n(assert (= x "a"))\n(check-sat)\n'
# The preambles of crates/solvers/src/solver/executor/preamble.rs: the header, the command, and the blanks behind a script.
WARM_UP = {
    "z3": ("(set-logic QF_S)", "(define-sort |warm up| () Bool)", 2048),
    "cvc5": ("(set-logic QF_SLIA)", "(simplify true)", 0),
}


@dataclass
class Used:
    """What a command took, with all that it started."""

    cpu: float
    wall: float
    peak_megabytes: float


def run(*command: object) -> Used:
    begun = time.monotonic()
    with tempfile.TemporaryFile() as errors:
        child = subprocess.Popen([str(word) for word in command], stdout=subprocess.DEVNULL, stderr=errors)
        _, status, usage = os.wait4(child.pid, 0)
        child.returncode = os.waitstatus_to_exitcode(status)
        if child.returncode != 0:
            errors.seek(0)
            raise SystemExit(f"{command} ended with {child.returncode}: {errors.read().decode()}")
    return Used(usage.ru_utime + usage.ru_stime, time.monotonic() - begun, usage.ru_maxrss / 1024)


def read_json(path: Path) -> Any:
    return json.loads(path.read_text())


def rows(path: Path) -> list[dict[str, str]]:
    with path.open() as table:
        return list(csv.DictReader(table))


def table(*columns: str) -> None:
    print("\n| " + " | ".join(columns) + " |\n| --- |" + " ---: |" * (len(columns) - 1))


def row(*cells: object) -> None:
    print("| " + " | ".join(map(str, cells)) + " |", flush=True)


def compared(old: float, new: float) -> str:
    return f"{old:,.0f} → {new:,.0f} ({new / old:.1f}×)" if old else f"0 → {new:,.0f}"


@dataclass
class Bench:
    ours: Path
    release: Path
    scratch: Path
    seconds: int

    def fuzz(self, program: Path, pair: tuple[str, str], name: str, *options: object) -> tuple[Path, Used]:
        out = self.scratch / name
        solvers = ["--target", pair[0], "--reference", pair[1]]
        return out, run(program, "fuzz", *solvers, *SEARCH_ALONE, "--out", out, *options)

    def still_slow(self, out: Path, target: str) -> list[Path]:
        """The candidates of a run on which a new process has no answer after a second."""
        folder = out / "checked"
        folder.mkdir()
        for found in (out / "candidates").iterdir():
            shutil.copy(found / "instance.smt2", folder / f"{found.name}.smt2")
        if not any(folder.iterdir()):
            return []
        run(self.release, "matrix", folder, "--solver", target, "--limit", "1s", "--jobs", 2, "--out", out / "matrix")
        with (out / "matrix/matrix.csv").open() as verdicts:
            return [folder / f"{line[0]}.smt2" for line in csv.reader(verdicts) if line[2] in ("timeout", "memout")]

    def lost(self, pair: tuple[str, str], scripts: list[Path], name: str) -> str:
        """What the ladder makes of scripts that are slow: how many its first step, and its short reference limit, lose."""
        folder = self.scratch / f"{name}-seeds"
        folder.mkdir()
        for number, script in enumerate(scripts):
            shutil.copy(script, folder / f"{number}.smt2")
        out, _ = self.fuzz(self.ours, pair, name, "--seeds", folder, "--pop", len(scripts), "--generations", 0)
        seeds = [each for each in rows(out / "evaluations.csv") if each["origin"] == "seed"]
        short = tomllib.loads((out / "config.toml").read_text())["screening"]["ladder"]["reference-short"]
        quick = sum(each["target_result"] not in ("timeout", "memout") for each in seeds)
        answered = [float(each["reference_seconds"]) for each in seeds if each["reference_result"] in ("sat", "unsat")]
        late = sum(seconds > short for seconds in answered)
        return f"{len(seeds)} | {quick} | {len(seeds) - len(answered)} | {late}"

    def floor(self, out: Path) -> float:
        """Trivial scripts for each CPU second of a bare fork loop, without limits or records."""
        target = read_json(out / "environment.json")["solvers"]["target"]
        header, command, blanks = WARM_UP["cvc5" if target["name"] == "cvc5" else "z3"]
        folder, library = self.scratch / f"floor-{target['name']}", self.scratch / "fork_server.so"
        folder.mkdir()
        run("gcc", "-O2", "-shared", "-fPIC", ROOT / "crates/solvers/launchers/fork_server.c", "-ldl", "-o", library)
        (folder / "instance.smt2").write_text((header + command).ljust(1 << 16))
        ours, theirs = socket.socketpair(socket.AF_UNIX, socket.SOCK_SEQPACKET)
        control = os.dup2(theirs.fileno(), 198)
        variables = {"LD_PRELOAD": str(library), "LD_BIND_NOW": "1", "MULSTRINGFUZZ_SERVER": "1"}
        arguments = [target["executable"], *target["arguments"], "instance.smt2"]
        with open(os.devnull, "w") as nowhere, ours, theirs:
            server = subprocess.Popen(arguments, cwd=folder, env=variables, pass_fds=[control], stdout=nowhere)
            os.close(control)
            ours.recv(4)
            (folder / "instance.smt2").write_text(f"{header}\n{TRIVIAL}")
            no_core_files = struct.pack("3Q", 4, 0, 0) * 6
            request = no_core_files + struct.pack("3Q", len(header), blanks, 0) + bytes(folder) + b"\0"
            count, seconds = 500, 0.0
            for _ in range(count):
                socket.send_fds(ours, [request], [nowhere.fileno()] * 2)
                usage = os.wait4(struct.unpack("i", ours.recv(4))[0], 0)[2]
                seconds += usage.ru_utime + usage.ru_stime
        server.wait()
        return count / seconds

    def search(self, targets: list[str]) -> None:
        losses = []
        table("target, reference", "scripts", "without small ones", "slow at 1 s", "candidates", "our CPU", "floor")
        for number, pair in enumerate(each for each in PAIRS if not targets or each[0] in targets):
            runs: list[list[Path]] = [[], []]
            slow: list[list[list[Path]]] = [[], []]
            for seed in SEEDS:
                options = ["--seed", seed, "--jobs", 1, "--solver-budget", f"{self.seconds}s"]
                with ThreadPoolExecutor(2) as both:
                    begun = [
                        both.submit(self.fuzz, program, pair, f"{number}-{seed}-{which}", *options)
                        for which, program in enumerate([self.release, self.ours])
                    ]
                for which, each in enumerate(begun):
                    runs[which].append(each.result()[0])
                    slow[which].append(self.still_slow(each.result()[0], pair[0]))
            old, new = [[read_json(out / "summary.json") for out in each] for each in runs]
            scripts = [median(each["evaluations"] for each in summaries) for summaries in (old, new)]
            large = median(sum(each["operator"] != "small" for each in rows(out / "evaluations.csv")) for out in runs[1])
            row(
                ", ".join(pair),
                compared(*scripts),
                f"{large / scripts[0]:.1f}×",
                compared(*(median(map(len, each)) for each in slow)),
                median(each["candidates"] for each in new),
                f"{100 * (1 - median(each['solver_share'] for each in new)):.1f} %",
                f"{self.seconds * self.floor(runs[1][0]):,.0f}",
            )
            losses.append((", ".join(pair), self.lost(pair, [one for each in slow[0] for one in each], f"lost-{number}")))
        for name, pair in [("cvc5", PAIRS[1][::-1]), ("z3", PAIRS[1])]:
            defects = sorted((ROOT / "benches/slow" / name).glob("*.smt2"))
            losses.append((f"benches/slow/{name}", self.lost(pair, defects, f"today-{name}")))
        table("slow scripts of the release", "all", "target quick", "no reference", "reference over its short limit")
        for loss in losses:
            row(*loss)

    def jobs(self) -> None:
        table("target, reference", "scripts a second, one job", "two jobs", "ratio")
        for number, pair in enumerate(PAIRS[:2]):
            rates: list[list[float]] = [[], []]
            for seed in SEEDS:
                for jobs in (1, 2):
                    options = ["--seed", seed, "--jobs", jobs, "--budget", f"{self.seconds / 2 / jobs}s"]
                    out, _ = self.fuzz(self.ours, pair, f"jobs-{number}-{seed}-{jobs}", *options)
                    rates[jobs - 1].append(read_json(out / "summary.json")["evaluations_per_minute"] / 60)
            one, two = map(median, rates)
            row(", ".join(pair), f"{one:.0f}", f"{two:.0f}", f"{median(b / a for a, b in zip(*rates, strict=True)):.2f}")

    def storm(self, seeds: Path) -> None:
        table("STORM hunt", "instances", "answered", "wrong")
        for number, solvers in enumerate([["z3@5.5.0"], ["cvc5@1.4.2"], ["z3@5.5.0", "cvc5@1.4.2"], ["z3str3"]]):
            counts: list[list[tuple[int, int, int]]] = [[], []]
            for seed in SEEDS:
                options = [word for solver in solvers for word in ("--solver", solver)] + ["--minimise", "none"]
                options += ["--seed", str(seed), "--jobs", "1", "--budget", f"{self.seconds // 3}s", "-n", "1000000"]
                outs = [self.scratch / f"storm-{number}-{seed}-{which}" for which in (0, 1)]
                with ThreadPoolExecutor(2) as both:
                    begun = [
                        both.submit(run, program, "hunt", "--strategy", "storm", "--seeds", seeds, *options, "-o", out)
                        for program, out in zip([self.release, self.ours], outs, strict=True)
                    ]
                for each, out, count in zip(begun, outs, counts, strict=True):
                    each.result()
                    hunt = read_json(out / "hunt.json")
                    count.append((hunt["instances"], hunt["judged"], sum(hunt["findings"].values())))
            cells = (compared(*(median(one[column] for one in each) for each in counts)) for column in range(3))
            row(", ".join(solvers), *cells)

    def reduce(self, folder: Path) -> None:
        table("script", "CPU seconds, release", "ours", "bytes, release", "ours")
        totals = [0.0, 0.0]
        for script in sorted(folder.glob("*.smt2")):
            outs = [self.scratch / f"{which}-{script.name}" for which in (0, 1)]
            options = ["--keep", "slow", "--jobs", "1", "--confirm-limit", "0s", "--out"]
            with ThreadPoolExecutor(2) as both:
                pairs = zip([self.release, self.ours], outs, strict=True)
                begun = [both.submit(run, program, "reduce", script, *options, out) for program, out in pairs]
            seconds = [each.result().cpu for each in begun]
            totals = [total + each for total, each in zip(totals, seconds, strict=True)]
            row(script.name, *(f"{each:.1f}" for each in seconds), *(out.stat().st_size for out in outs))
        row("all", *(f"{each:.1f}" for each in totals), "", "")

    def scale(self, evaluations: int) -> None:
        program, profiles, out = self.scratch / "stand-in", self.scratch / "stand-in.toml", self.scratch / "long"
        run("gcc", "-O2", ROOT / "benches/stand_in.c", "-o", program)
        profiles.write_text(
            f'[[solver]]\nname = "stand-in"\nversion = "1.0"\nsource = {{ kind = "path", path = "{program}" }}\n'
            'probe = ["--version"]\ndialect = "smtlib-2.6"\n'
        )
        common: list[object] = [self.ours, "fuzz", "--profiles", profiles, "--no-triage", "--no-hunt", "--evaluations"]
        start: list[object] = ["--target", "stand-in", "--reference", "stand-in", "--out", out]
        table("evaluations", "disk", "fuzz", "--resume", "status", "report")
        for count in (evaluations // 10, evaluations):
            used = [run(*common, count, *(["--resume", out] if out.exists() else start))]
            disk = sum(file.stat().st_blocks for file in out.rglob("*")) * 512 / 1e6
            used += [run(*common, count + 100, "--resume", out), run(self.ours, "status", out)]
            used.append(run(self.ours, "report", out, "--out", self.scratch / f"report-{count}"))
            row(f"{count:,}", f"{disk:.0f} MB", *(f"{each.wall:.1f} s, {each.peak_megabytes:.0f} MB" for each in used))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("ours", type=Path)
    parser.add_argument("release", type=Path)
    parser.add_argument("parts", nargs="*", default=["search", "jobs", "storm"], help="also: reduce, scale")
    parser.add_argument("--seconds", type=int, default=60, help="solver CPU time of each run")
    parser.add_argument("--target", action="append", choices=[pair[0] for pair in PAIRS], help="for search")
    parser.add_argument("--seeds", type=Path, default=ROOT / "experiments/storm", help="for storm")
    parser.add_argument("--slow", type=Path, help="for reduce: a folder of scripts that are slow for z3str3")
    parser.add_argument("--evaluations", type=int, default=3_000_000, help="for scale")
    args = parser.parse_args()
    if "reduce" in args.parts and args.slow is None:
        parser.error("reduce needs --slow FOLDER")
    with tempfile.TemporaryDirectory() as scratch:
        bench = Bench(args.ours, args.release, Path(scratch), args.seconds)
        parts: dict[str, Callable[[], None]] = {
            "search": lambda: bench.search(args.target),
            "jobs": bench.jobs,
            "storm": lambda: bench.storm(args.seeds),
            "reduce": lambda: bench.reduce(args.slow),
            "scale": lambda: bench.scale(args.evaluations),
        }
        if unknown := set(args.parts) - set(parts):
            parser.error(f"there is no part {unknown.pop()}; choose among {', '.join(parts)}")
        for part in args.parts:
            parts[part]()


if __name__ == "__main__":
    main()
