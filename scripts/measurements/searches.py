#!/usr/bin/env python3
"""Reproduces results/searches/defects.csv: the default search beside `corpus` and random scripts, at equal CPU time.

    scripts/measurements/searches.py PROGRAM

Each search has a core of its own, so keep the machine idle. Finished searches in runs/searches are kept, and so are
rows of the table; remove both before you measure another build. The sums are printed at the end.
"""

import csv
import json
import os
import shutil
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from queue import SimpleQueue
from typing import Any

from releases import answers, call, since

TABLE = Path("results/searches/defects.csv")
SEEDS = range(5)
VARIANTS = ["work", "corpus", "fresh-no-blocks"]
BUDGET = "4m"
# The reference and the generator of each target.
PAIRS = {
    "z3str3@4.8.10": ("cvc4@1.6", "strings"),
    "z3@4.8.10": ("z3@4.8.9", "all"),
    "cvc5@1.3.0": ("cvc5@1.2.1", "all"),
}
# Three times what the reference of a defect may take.
CURED_WITHIN = "300ms"
# A single release that answers may be lucky.
IN_A_ROW = 3
SUMMED = ["core_seconds", "search_seconds", "scripts", "confirmed", "surviving", "listed", "curing_releases", "uncured"]

Row = dict[str, object]


@dataclass(frozen=True)
class Run:
    target: str
    variant: str
    seed: int

    @property
    def folder(self) -> Path:
        return Path("runs/searches", f"{self.target}-{self.variant}-{self.seed}")

    @property
    def summary(self) -> Path:
        """It exists once the search has ended by its budget."""
        return self.folder / "finished.json"


def read_table(path: Path) -> list[dict[str, str]]:
    with path.open(newline="") as file:
        return list(csv.DictReader(file))


def write_table(path: Path, rows: list[Row]) -> None:
    with path.open("w", newline="") as file:
        writer = csv.DictWriter(file, list(rows[0]), lineterminator="\n")
        writer.writeheader()
        writer.writerows(rows)


def search(program: str, run: Run) -> None:
    reference, generator = PAIRS[run.target]
    shutil.rmtree(run.folder, ignore_errors=True)

    options = [f"--target={run.target}", f"--reference={reference}", f"--generator={generator}"]
    options += [f"--variant={run.variant}", f"--seed={run.seed}", f"--budget={BUDGET}", "--jobs=1"]
    options += ["--limit=1s", "--confirm-limit=1s", "--instrumented=none", "--no-triage", "--no-hunt"]
    summary = call(program, "fuzz", *options, f"--out={run.folder}")

    if summary["stop_reason"] != "budget":
        raise RuntimeError(f"{run.folder} was stopped by: {summary['stop_reason']}")
    run.summary.write_text(json.dumps(summary))


def first_cure(program: str, target: str, script: Path) -> str | None:
    """The first of three later releases in a row that answer. Fewer do if no further release follows."""
    later = since(target)[1:]
    first = 0
    while first < len(later):
        # From the last one back, because a slow release rules out all rows that have it.
        row = range(first, min(first + IN_A_ROW, len(later)))
        slow = next((it for it in reversed(row) if not all(answers(program, script, [later[it]], CURED_WITHIN))), None)
        if slow is None:
            return later[first]
        first = slow + 1
    return None


def survives_other_seeds(report: Any) -> bool:
    """Whether the target fails with other random seeds too, and its difference from an older release is no luck."""
    profile = (report["confirmed"] or {}).get("profile") or {}
    if profile.get("stability") == "seed-sensitive":
        return False

    test = report.get("comparison")
    return not test or test["significant"] or (test["target_fails"] == test["forms"] and test["other_fails"] == 0)


def measure(program: str, run: Run) -> Row:
    summary = json.loads(run.summary.read_text())

    reports = {it.parent: json.loads(it.read_text()) for it in sorted(run.folder.glob("defects/*/report.json"))}
    surviving = [folder for folder, report in reports.items() if survives_other_seeds(report)]
    cures = [first_cure(program, run.target, it / "reduced.smt2") for it in surviving]
    searched = sum(float(it["solver_seconds"]) for it in read_table(run.folder / "evaluations.csv"))

    return {
        "target": run.target,
        "variant": run.variant,
        "seed": run.seed,
        "core_seconds": round(summary["total_core_seconds"]),
        "search_seconds": round(searched),
        "scripts": summary["evaluations"],
        "confirmed": len(reports),
        "surviving": len(surviving),
        "listed": sum(not reports[it]["cause"].get("folded") for it in surviving),
        "curing_releases": len(set(cures) - {None}),
        "uncured": cures.count(None),
    }


def print_sums() -> None:
    rows = read_table(TABLE)
    print("target", "variant", "runs", *SUMMED, sep=",")
    for target in [*PAIRS, "all"]:
        for variant in VARIANTS:
            own = [it for it in rows if it["variant"] == variant and target in (it["target"], "all")]
            print(target, variant, len(own), *(sum(int(it[name]) for it in own) for name in SUMMED), sep=",")


def main() -> None:
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    program = sys.argv[1]

    solvers = {it for target, (reference, _) in PAIRS.items() for it in [reference, *since(target)]}
    subprocess.run([program, "setup", "cvc4@1.8", *sorted(solvers)], stdout=subprocess.DEVNULL, check=True)

    earlier = read_table(TABLE) if TABLE.exists() else []
    done = {Run(it["target"], it["variant"], int(it["seed"])) for it in earlier}
    runs = [Run(target, variant, seed) for seed in SEEDS for target in PAIRS for variant in VARIANTS]
    runs = [it for it in runs if it not in done]

    cores: SimpleQueue[int] = SimpleQueue()
    for core in os.sched_getaffinity(0):
        cores.put(core)

    # The processes of a thread inherit its core.
    with ThreadPoolExecutor(cores.qsize(), initializer=lambda: os.sched_setaffinity(0, {cores.get()})) as pool:
        searches = [pool.submit(search, program, it) for it in runs if not it.summary.exists()]
        failures = [str(it.exception()) for it in searches if it.exception()]
        if failures:
            sys.exit("\n".join(failures))

        rows: list[Row] = [dict(it) for it in earlier]
        for row in pool.map(lambda run: measure(program, run), runs):
            rows.append(row)
            write_table(TABLE, rows)
    print_sums()


if __name__ == "__main__":
    main()
