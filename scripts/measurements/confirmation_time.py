#!/usr/bin/env python3
"""Prints the CPU time that two programs take to confirm scripts that are slow on all seeds, as CSV.

    scripts/measurements/confirmation_time.py PROGRAM OLD_PROGRAM

The scripts are the first ones in the lists of results/regressions. Set up z3@5.5.0, z3@4.15.4, cvc5@1.4.2 and cvc5@1.3.2 first.
"""

import re
import sys
import tempfile
from pathlib import Path

from releases import call

LISTS = Path(__file__).parents[2] / "results/regressions"
PAIRS = {"z3": ("z3@5.5.0", "z3@4.15.4"), "cvc5": ("cvc5@1.4.2", "cvc5@1.3.2")}
OF_EACH_LIST = 3


def seconds(program: str, script: Path, target: str, reference: str) -> float:
    with tempfile.TemporaryDirectory() as folder:
        solvers = [f"--target={target}", f"--reference={reference}"]
        result = call(program, "triage", str(script), *solvers, "--limit=2s", "--no-explain", f"--out={folder}/out")
    return float(sum(it["solver_seconds"] for it in result["spent"] if it["purpose"] == "confirmation"))


def main() -> None:
    program, old = sys.argv[1:]
    print("script,seconds,old_seconds")
    for name, pair in PAIRS.items():
        listed = (LISTS / name / "README.md").read_text()
        for number in re.findall(r"^\| (\d+) \| (?:stable|confirmed) \|", listed, re.MULTILINE)[:OF_EACH_LIST]:
            now, before = (seconds(it, LISTS / name / number / "reduced.smt2", *pair) for it in (program, old))
            print(f"{name}/{number},{now:.1f},{before:.1f}", flush=True)


if __name__ == "__main__":
    main()
