#!/usr/bin/env python3
"""Reproduces results/searches: the default search beside its control and without its parts, at equal solver time.

    scripts/searches.py PROGRAM blocks|causes|parts SUITES [JOBS]

SUITES is a folder with the tests of Z3 and cvc5; only `blocks` reads it. JOBS runs go side by side, 2 by default. Only
the runs without a row in results/searches/PART.csv are made, and an interrupted one goes on from runs/searches.
Remove both before you measure another build.
"""

import csv
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from releases import answers, call, since

SEEDS = range(5)
COMPARED = ["fresh", "corpus"]
ABLATIONS = ["work", "work-no-difference", "work-no-coverage", "work-no-complexity", "work-no-crowding"]
# Each is a target and its reference. The ablations on the first old pair chose the default; the others chose nothing.
NEWEST = [("z3@5.5.0", "z3@5.4.2"), ("cvc5@1.4.2", "cvc5@1.4.1")]
OLD = [("z3@4.8.10", "z3@4.8.9"), ("z3@4.11.0", "z3@4.10.2"), ("cvc5@1.3.0", "cvc5@1.2.1")]
# Three times what the reference of a defect may take.
CURED_WITHIN = "300ms"

Row = dict[str, object]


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

    @property
    def budget(self) -> str:
        # Shorter runs on two pairs keep the whole comparison within 18 core-hours.
        return "5m" if (self.target, self.reference) in OLD[1:] else "10m"


def table(path: Path) -> list[dict[str, str]]:
    with path.open(newline="") as file:
        return list(csv.DictReader(file))


def results(name: str) -> Path:
    return Path(f"results/searches/{name}.csv")


def write_table(name: str, rows: list[Row]) -> None:
    with results(name).open("w", newline="") as file:
        writer = csv.DictWriter(file, list(rows[0]), lineterminator="\n")
        writer.writeheader()
        writer.writerows(rows)


def search(program: str, run: Run, suites: str) -> Any:
    common = ["fuzz", "--jobs=1", "--no-triage", "--no-hunt"]
    if run.folder.exists():
        return call(program, *common, f"--resume={run.folder}")
    options = [f"--target={run.target}", f"--reference={run.reference}", f"--variant={run.variant}"]
    options += ["--generator=all", "--instrumented=none", f"--solver-budget={run.budget}", f"--seed={run.seed}"]
    if run.part == "blocks":
        options += [f"--seeds={suites}", "--no-learn", "--no-confirm"]
    else:
        options += ["--limit=1s", "--confirm-limit=1s"]
    return call(program, *common, *options, f"--out={run.folder}")


def first_cure(program: str, target: str, defect: Path) -> str | None:
    """The first of three later releases in a row that answer. A single one may be lucky."""
    in_a_row: list[str] = []
    for release in since(target)[1:]:
        in_a_row = [*in_a_row, release] if all(answers(program, defect, [release], CURED_WITHIN)) else []
        if len(in_a_row) == 3:
            break
    return in_a_row[0] if in_a_row else None


def measure(program: str, run: Run, suites: str) -> Row:
    summary = search(program, run, suites)
    blocks = table(run.folder / "blocks.csv")
    row: Row = {"target": run.target, "variant": run.variant, "seed": run.seed}
    row |= {"scripts": summary["evaluations"], "blocks": blocks[-1]["blocks"]}
    if run.part == "blocks":
        last_seed = [it for it in table(run.folder / "evaluations.csv") if it["origin"] == "seed"][-1]
        return row | {"blocks_of_seeds": blocks[int(last_seed["generation"])]["blocks"]}
    defects = sorted(run.folder.glob("defects/*/reduced.smt2"))
    row["causes"] = len(defects)
    if run.part == "causes":
        cures = [first_cure(program, run.target, it) for it in defects]
        row |= {"uncured": cures.count(None), "curing_releases": len(set(cures) - {None})}
    return row


def main() -> None:
    if len(sys.argv) < 4 or sys.argv[2] not in ("blocks", "causes", "parts"):
        sys.exit(__doc__)
    program, part, suites = sys.argv[1:4]
    pairs, variants = {"blocks": (NEWEST, COMPARED), "causes": (OLD, COMPARED), "parts": (OLD[:1], ABLATIONS)}[part]
    solvers = {it for pair in pairs for it in pair}
    if part == "causes":
        solvers |= {it for target, _ in pairs for it in since(target)}
    subprocess.run([program, "setup", *sorted(solvers)], stdout=subprocess.DEVNULL, check=True)
    runs = [Run(part, *pair, variant, seed) for seed in SEEDS for pair in pairs for variant in variants]
    earlier = table(results(part)) if results(part).exists() else []
    done = {Run(part, it["target"], dict(pairs)[it["target"]], it["variant"], int(it["seed"])) for it in earlier}
    rows: list[Row] = [dict(it) for it in earlier]
    with ThreadPoolExecutor(int(sys.argv[4]) if len(sys.argv) > 4 else 2) as pool:
        for row in pool.map(lambda run: measure(program, run, suites), [it for it in runs if it not in done]):
            rows.append(row)
            write_table(part, rows)


if __name__ == "__main__":
    main()
