"""Checks verdicts of `compare`, drawn by seed, by running the solvers directly on the files."""

import argparse
import json
import os
import random
import shlex
import subprocess
from dataclasses import dataclass
from pathlib import Path
from typing import Any

DIFFERENCES = ("opposite", "crash", "lost", "slower", "faster", "won")
# An unstable or unsettled query claims nothing about the file as it is.
CLAIMS = (*DIFFERENCES, "same", "refused")


@dataclass
class Run:
    answers: list[str]
    seconds: float
    has_error: bool
    has_crashed: bool

    def list_decided(self) -> set[int]:
        return {place for place, answer in enumerate(self.answers) if answer != "unknown"}

    def is_slower_than(self, other: "Run", factor: float) -> bool:
        return bool(self.list_decided()) and self.seconds > factor * (other.seconds + 0.1)


def run_directly(command: str, path: str, limit: int) -> Run:
    words = ["prlimit", f"--cpu={limit}", f"--as={4 << 30}", *shlex.split(command), path]
    with subprocess.Popen(words, stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as process:
        assert process.stdout
        lines = process.stdout.read().decode(errors="replace").splitlines()
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)

    seconds = usage.ru_utime + usage.ru_stime
    return Run(
        answers=[line for line in lines if line in ("sat", "unsat", "unknown")],
        seconds=seconds,
        has_error=any(line.startswith("(error") or line == "unsupported" for line in lines),
        has_crashed=seconds < 0.9 * limit and (process.returncode < 0 or process.returncode > 100),
    )


def holds(verdict: str, target: Run, reference: Run) -> bool:
    """Times are noisy, so a ratio between 2 and 4 fits both `same` and `slower`."""
    decide_alike = target.list_decided() == reference.list_decided()
    is_apart = target.is_slower_than(reference, 4) or reference.is_slower_than(target, 4)
    pairs = zip(target.answers, reference.answers)
    return {
        "opposite": any({one, other} == {"sat", "unsat"} for one, other in pairs),
        "crash": target.has_crashed or reference.has_crashed,
        "lost": bool(reference.list_decided() - target.list_decided()),
        "won": bool(target.list_decided() - reference.list_decided()),
        "slower": decide_alike and target.is_slower_than(reference, 2),
        "faster": decide_alike and reference.is_slower_than(target, 2),
        "same": decide_alike and not is_apart,
        "refused": target.has_error or reference.has_error,
    }[verdict]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("comparison", type=Path, help="the folder; start where compare was started")
    parser.add_argument("target", help="a command that takes a file")
    parser.add_argument("reference")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--count", type=int, default=20)
    parser.add_argument("--differences", action="store_true", help="leave out same and refused")
    arguments = parser.parse_args()

    compared: dict[str, Any] = json.loads((arguments.comparison / "compare.json").read_text())
    verdicts = DIFFERENCES if arguments.differences else CLAIMS
    queries = sorted((it for it in compared["queries"] if it["verdict"] in verdicts), key=lambda it: it["path"])
    drawn = random.Random(arguments.seed).sample(queries, min(arguments.count, len(queries)))

    held = 0
    limit = round(compared["limit_seconds"])
    for query in drawn:
        target = run_directly(arguments.target, query["path"], limit)
        reference = run_directly(arguments.reference, query["path"], limit)
        if holds(query["verdict"], target, reference):
            held += 1
        else:
            print(f"{query['path']} is not {query['verdict']}: {target}, {reference}")
    print(f"{held} of {len(drawn)} verdicts hold")


if __name__ == "__main__":
    main()
