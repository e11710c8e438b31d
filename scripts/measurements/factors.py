#!/usr/bin/env python3
"""Prints the factors of results/niches: the causes that niches with learning keep, over those of the paper's search.

    scripts/measurements/factors.py runs/table1-afternoon
"""

import csv
import json
import sys
from pathlib import Path

LEARNING, PAPER = "niches-learn", "default"
# This arm begins with the same scripts as the one that learns, so their times compare the machine's speeds.
CONTROL = "niches"
# The census may split a cause that has one of these operators.
SPLIT = ["str.replace", "str.indexof"]


def table(path: Path) -> list[dict[str, str]]:
    with path.open(newline="") as file:
        return list(csv.DictReader(file))


def causes_kept(run: Path, generation: int | None = None) -> list[str]:
    """The causes in the population of this generation, or else in the result set."""
    census = json.loads((run / "census.json").read_text())
    members = set(census["result_set"])
    if generation is not None:
        members = {int(it["id"]) for it in table(run / "populations.csv") if int(it["generation"]) == generation}
    return [cause["name"] for cause in census["causes"] if members.intersection(cause["individuals"])]


def merged(causes: list[str]) -> set[str]:
    return {next((operator for operator in SPLIT if operator in cause), cause) for cause in causes}


def first_times(run: Path) -> dict[str, float]:
    """The target's time on each script of generation 0 that it answers."""
    rows = [it for it in table(run / "evaluations.csv") if it["generation"] == "0"]
    return {it["fingerprint"]: float(it["target_seconds"]) for it in rows if it["target_result"] in ("sat", "unsat")}


def speed(run: Path, control: Path) -> float:
    """How many times as fast the target was in `run` as in `control`."""
    own, other = first_times(run), first_times(control)
    common = own.keys() & other.keys()
    return sum(other[it] for it in common) / sum(own[it] for it in common)


def last_generation(run: Path, share: float) -> int:
    """The last generation that ended within this share of the run's charged time."""
    rows = table(run / "generations.csv")
    budget = share * float(rows[-1]["charged_seconds"])
    return max(int(it["generation"]) for it in rows if float(it["charged_seconds"]) <= budget)


def main() -> None:
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    runs = Path(sys.argv[1], "runs")
    learning, paper = ([it.parent for it in sorted(runs.glob(f"{arm}/*/census.json"))] for arm in (LEARNING, PAPER))
    if not learning or len(learning) != len(paper):
        sys.exit(f"{runs} needs equally many finished runs of {LEARNING} and {PAPER}")

    speeds = [speed(run, runs / CONTROL / run.name) for run in learning]
    print(f"the target was {min(speeds):.2f} to {max(speeds):.2f} times as fast as in {CONTROL}", file=sys.stderr)
    slowed = [causes_kept(run, last_generation(run, 1 / it)) for run, it in zip(learning, speeds, strict=True)]
    ours, theirs = ([causes_kept(run) for run in arm] for arm in (learning, paper))

    print("count,niches_with_learning,paper,factor")
    for name, own, other in [
        ("as measured", sum(map(len, ours)), sum(map(len, theirs))),
        ("merged causes", sum(len(merged(it)) for it in ours), sum(len(merged(it)) for it in theirs)),
        ("equal speed", sum(map(len, slowed)), sum(map(len, theirs))),
    ]:
        print(f"{name},{own},{other},{own / other:.2f}")


if __name__ == "__main__":
    main()
