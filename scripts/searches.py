#!/usr/bin/env python3
"""Reproduces results/searches: the default search beside its control and without its parts, at equal solver time.

    scripts/searches.py PROGRAM blocks|causes|parts SUITES [JOBS]

SUITES is a folder with the tests of Z3 and cvc5; only `blocks` reads it. JOBS runs go side by side, 2 by default. Runs
are kept in runs/searches, and an interrupted one goes on. Each finished run gets a row in results/searches/PART.csv.
"""

import csv
import json
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from typing import Any

SEEDS = range(5)
BUDGET = "10m"
COMPARED = ["fresh", "work"]
ABLATIONS = ["work-no-difference", "work-no-coverage", "work-no-complexity", "work-no-crowding"]
# Each is a target and its reference. The search was not tuned on the old ones.
NEWEST = [("z3@5.5.0", "z3@5.4.2"), ("cvc5@1.4.2", "cvc5@1.4.1")]
OLD = [("z3@4.12.2", "z3@4.11.2"), ("z3@4.14.1", "z3@4.13.0"), ("cvc5@1.3.0", "cvc5@1.2.0")]
LATER = {
    "z3": "4.12.3 4.12.6 4.13.0 4.13.4 4.14.1 4.15.0 4.15.4 4.16.0 5.0.0 5.1.0 5.3.0 5.4.2 5.5.0",
    "cvc5": "1.3.1 1.3.2 1.3.4 1.4.0 1.4.2",
}


@dataclass(frozen=True)
class Run:
    part: str
    target: str
    reference: str
    variant: str
    seed: int

    @property
    def folder(self) -> Path:
        return Path("runs/searches", self.part, f"{self.target}-{self.variant}-{self.seed}")


def call(program: str, *arguments: str) -> Any:
    return json.loads(subprocess.run([program, *arguments, "--json", "-q"], stdout=subprocess.PIPE, check=True).stdout)


def table(path: Path) -> list[dict[str, str]]:
    with path.open(newline="") as file:
        return list(csv.DictReader(file))


def search(program: str, run: Run, suites: str) -> Any:
    common = ["fuzz", "--jobs=1", "--no-triage", "--no-hunt"]
    if run.folder.exists():
        return call(program, *common, f"--resume={run.folder}")
    options = [f"--target={run.target}", f"--reference={run.reference}", f"--variant={run.variant}"]
    options += ["--generator=all", "--instrumented=none", f"--solver-budget={BUDGET}", f"--seed={run.seed}"]
    if run.part == "blocks":
        options += [f"--seeds={suites}", "--no-learn", "--no-confirm"]
    else:
        options += ["--limit=1s", "--confirm-limit=1s"]
    return call(program, *common, *options, f"--out={run.folder}")


def later_releases(target: str) -> list[str]:
    solver, version = target.split("@")
    numbers = [int(it) for it in version.split(".")]
    return [f"{solver}@{it}" for it in LATER[solver].split() if [int(part) for part in it.split(".")] > numbers]


def curing_releases(program: str, run: Run, defects: list[Path]) -> int:
    """How many different releases are the first to answer one of the defects."""
    releases = later_releases(run.target)
    if not defects or not releases:
        return 0
    solvers = [f"--solver={it}" for it in releases]
    rows = call(program, "matrix", *map(str, defects), "--limit=1s", "--jobs=1", *solvers)["rows"]
    verdicts = [[cell["verdict"] for cell in row["cells"]] for row in rows]
    return len({it.index("answers") for it in verdicts if "answers" in it})


def measure(program: str, run: Run, suites: str) -> dict[str, object]:
    kept = run.folder.with_name(run.folder.name + ".json")
    if not kept.exists():
        summary = search(program, run, suites)
        defects = sorted(run.folder.glob("defects/*/reduced.smt2"))
        row = {"target": run.target, "variant": run.variant, "seed": run.seed}
        row |= {"scripts": summary["evaluations"], "candidates": summary["candidates"]}
        row["blocks"] = table(run.folder / "blocks.csv")[-1]["blocks"]
        if run.part != "blocks":
            row |= {"causes": len(defects), "curing_releases": curing_releases(program, run, defects)}
        kept.write_text(json.dumps(row))
    return dict(json.loads(kept.read_text()))


def main() -> None:
    if len(sys.argv) < 4 or sys.argv[2] not in ("blocks", "causes", "parts"):
        sys.exit(__doc__)
    program, part, suites = sys.argv[1:4]
    pairs, variants = {"blocks": (NEWEST, COMPARED), "causes": (OLD, COMPARED), "parts": (OLD[:1], ABLATIONS)}[part]
    solvers = {it for pair in pairs for it in (*pair, *later_releases(pair[0]))}
    subprocess.run([program, "setup", *sorted(solvers)], stdout=subprocess.DEVNULL, check=True)
    runs = [Run(part, *pair, variant, seed) for seed in SEEDS for pair in pairs for variant in variants]
    rows = []
    with ThreadPoolExecutor(int(sys.argv[4]) if len(sys.argv) > 4 else 2) as pool:
        for row in pool.map(lambda run: measure(program, run, suites), runs):
            rows.append(row)
            with Path(f"results/searches/{part}.csv").open("w", newline="") as file:
                writer = csv.DictWriter(file, list(row), lineterminator="\n")
                writer.writeheader()
                writer.writerows(rows)


if __name__ == "__main__":
    main()
