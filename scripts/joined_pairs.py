#!/usr/bin/env python3
"""Checks the grouping of results/regressions: do joined scripts fail in the same releases?

After `scripts/causes.sh regressions`, it draws pairs of a defect's reduced script and another of its scripts, and runs
both on every release from the reference to the target. It prints CSV, with an x for each release without an answer.

    scripts/joined_pairs.py PROGRAM [SEED]
"""

import json
import random
import subprocess
import sys
from pathlib import Path

RUNS = Path("runs/regressions")
RELEASES = {
    "z3": "4.15.4 4.15.8 4.16.0 5.0.0 5.1.0 5.3.0 5.3.1 5.3.2 5.3.3 5.4.0 5.4.1 5.4.2 5.5.0",
    "cvc5": "1.3.2 1.3.3 1.3.4 1.4.0 1.4.1 1.4.2",
}
PAIRS = 20


def failures(program: str, solver: str, script: Path) -> str:
    solvers = [f"--solver={solver}@{release}" for release in RELEASES[solver].split()]
    command = [program, "matrix", str(script), "--limit=1s", "--json", "--quiet", *solvers]
    cells = json.loads(subprocess.run(command, stdout=subprocess.PIPE, check=True).stdout)["rows"][0]["cells"]
    return "".join("." if cell["verdict"] == "answers" else "x" for cell in cells)


def main() -> None:
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    program, seed = sys.argv[1], int(sys.argv[2]) if len(sys.argv) > 2 else 0
    joined = [(it, path) for it in RELEASES for path in sorted((RUNS / it).glob("triage/clusters/*/witnesses/*.smt2"))]
    print("solver,defect,script,reduced_fails_in,script_fails_in,same")
    for solver, script in sorted(random.Random(seed).sample(joined, PAIRS)):
        defect = script.parent.parent
        first, second = (failures(program, solver, it) for it in (defect / "reduced.smt2", script))
        print(solver, defect.name, script.stem, first, second, str(first == second).lower(), sep=",", flush=True)


if __name__ == "__main__":
    main()
