#!/usr/bin/env python3
"""Checks the grouping of results/regressions: do joined scripts fail in the same releases?

After `scripts/causes.sh regressions`, it draws pairs of a defect's reduced script and another of its scripts, and runs
both on every release from the reference to the target. It prints CSV, with an x for each release without an answer.

    scripts/joined_pairs.py PROGRAM [SEED]
"""

import random
import sys
from pathlib import Path

from releases import answers, since

RUNS = Path("runs/regressions")
REFERENCES = {"z3": "z3@4.15.4", "cvc5": "cvc5@1.3.2"}
WITNESSES = "triage/clusters/*/witnesses/*.smt2"
PAIRS = 20


def failures(program: str, solver: str, script: Path) -> str:
    return "".join("." if it else "x" for it in answers(program, script, since(REFERENCES[solver]), "1s"))


def main() -> None:
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    program, seed = sys.argv[1], int(sys.argv[2]) if len(sys.argv) > 2 else 0
    joined = [(it, path) for it in REFERENCES for path in sorted((RUNS / it).glob(WITNESSES))]
    print("solver,defect,script,reduced_fails_in,script_fails_in,same")
    for solver, script in sorted(random.Random(seed).sample(joined, PAIRS)):
        defect = script.parent.parent
        first, second = (failures(program, solver, it) for it in (defect / "reduced.smt2", script))
        print(solver, defect.name, script.stem, first, second, str(first == second).lower(), sep=",", flush=True)


if __name__ == "__main__":
    main()
