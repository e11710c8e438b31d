#!/usr/bin/env python3
"""Tests the claims of the MulStringFuzz paper on the runs of experiments, and prints a Markdown table.

Each claim compares the paper's search with one other arm by an exact, two-sided Mann-Whitney U test. A machine's speed
changes what a run finds, so only runs of the same experiment are compared, and their U statistics are added up.
Holm's method corrects for all claims. The difference is the Hodges-Lehmann estimate, with an uncorrected interval.
"""

import argparse
import csv
import math
import statistics
from collections import Counter
from dataclasses import dataclass
from enum import Enum
from pathlib import Path

BASELINE = "default"
ALPHA = 0.05
POWER = 0.8

Run = dict[str, str]
# How many assignments of the runs to the two arms give each value of 2 U. The factor keeps ties whole.
Distribution = Counter[int]


class Direction(Enum):
    MORE = "more"
    LESS = "less"


@dataclass(frozen=True)
class Claim:
    """The paper's search has more, or less, in a column of runs.csv than another arm."""

    question: str
    direction: Direction
    column: str
    arm: str


CLAIMS = [
    Claim("RQ1", Direction.MORE, "timeouts", "stringfuzz"),
    Claim("RQ1", Direction.MORE, "timeouts", "stringfuzz-runtime-difference"),
    Claim("RQ1", Direction.LESS, "mean_complexity", "stringfuzz"),
    Claim("RQ1", Direction.MORE, "total_lines", "stringfuzz"),
    Claim("RQ2", Direction.MORE, "timeouts", "only-time"),
    Claim("RQ2", Direction.MORE, "timeouts", "no-coverage"),
    Claim("RQ2", Direction.MORE, "total_lines", "no-coverage"),
    Claim("RQ2", Direction.LESS, "mean_complexity", "no-complexity"),
    Claim("RQ3", Direction.MORE, "timeouts", "default-crowding"),
    Claim("RQ3", Direction.MORE, "causes_kept", "default-crowding"),
]


@dataclass(frozen=True)
class Stratum:
    """One experiment's values of the paper's search and of the other arm."""

    ours: list[float]
    theirs: list[float]

    def list_differences(self) -> list[float]:
        return [one - other for one in self.ours for other in self.theirs]


@dataclass(frozen=True)
class Test:
    runs: int
    difference: float
    interval: tuple[float, float]
    a12: float
    p: float


def read_runs(path: Path) -> list[Run]:
    with path.open(newline="") as file:
        return list(csv.DictReader(file))


def list_values(runs: list[Run], arm: str, column: str) -> list[float]:
    return [float(run[column]) for run in runs if run["arm"] == arm]


def find_strata(experiments: list[list[Run]], claim: Claim) -> list[Stratum]:
    strata = [
        Stratum(list_values(runs, BASELINE, claim.column), list_values(runs, claim.arm, claim.column))
        for runs in experiments
    ]
    return [it for it in strata if it.ours and it.theirs]


def count_assignments(values: list[float], chosen: int) -> Distribution:
    """The distribution of 2 U if any `chosen` of the values may be the first arm's."""
    sums: list[Distribution] = [Counter() for _ in range(chosen + 1)]
    sums[0][0] = 1

    for value in values:
        doubled_rank = 2 * sum(other < value for other in values) + values.count(value) + 1
        for size in range(chosen, 0, -1):
            for total, count in sums[size - 1].items():
                sums[size][total + doubled_rank] += count

    least = chosen * (chosen + 1)
    return Counter({total - least: count for total, count in sums[chosen].items()})


def add_up(distributions: list[Distribution]) -> Distribution:
    result: Distribution = Counter({0: 1})
    for distribution in distributions:
        before = result
        result = Counter()
        for one, ways in before.items():
            for other, further_ways in distribution.items():
                result[one + other] += ways * further_ways
    return result


def find_interval(strata: list[Stratum], differences: list[float]) -> tuple[float, float]:
    """The shifts that the test would not reject. `differences` are sorted."""
    sizes = [(len(it.ours), len(it.theirs)) for it in strata]
    without_ties = add_up([count_assignments(list(range(ours + theirs)), ours) for ours, theirs in sizes])

    rejected = 0
    tail = without_ties[0]
    while tail <= ALPHA / 2 * without_ties.total():
        rejected += 1
        tail += without_ties[2 * rejected]

    if rejected == 0:
        return -math.inf, math.inf
    return differences[rejected - 1], differences[-rejected]


def run_test(strata: list[Stratum]) -> Test:
    differences = sorted(it for stratum in strata for it in stratum.list_differences())
    doubled_u = sum(2 * (it > 0) + (it == 0) for it in differences)

    distribution = add_up([count_assignments(it.ours + it.theirs, len(it.ours)) for it in strata])
    distance = abs(doubled_u - len(differences))
    as_extreme = sum(count for value, count in distribution.items() if abs(value - len(differences)) >= distance)

    return Test(
        runs=sum(len(it.theirs) for it in strata),
        difference=statistics.median(differences),
        interval=find_interval(strata, differences),
        a12=doubled_u / (2 * len(differences)),
        p=as_extreme / distribution.total(),
    )


def correct_by_holm(values: list[float]) -> list[float]:
    ordered = sorted(values)
    scaled = [(len(ordered) - position) * value for position, value in enumerate(ordered)]
    return [min(1.0, max(scaled[: ordered.index(value) + 1])) for value in values]


def estimate_needed_runs(a12: float) -> float:
    """Noether's estimate of the runs of each arm that show this effect, at the strictest level of Holm's method."""
    if a12 == 0.5:
        return math.inf

    quantile = statistics.NormalDist().inv_cdf
    deviations = quantile(1 - ALPHA / len(CLAIMS) / 2) + quantile(POWER)
    return math.ceil(deviations**2 / (6 * (a12 - 0.5) ** 2))


def describe_verdict(claim: Claim, test: Test, corrected_p: float) -> str:
    if corrected_p > ALPHA:
        return f"undecided; about {estimate_needed_runs(test.a12):,} runs would decide it"

    found = Direction.MORE if test.a12 > 0.5 else Direction.LESS
    return "**reproduced**" if found is claim.direction else "**the opposite holds**"


def format_row(claim: Claim, test: Test, corrected_p: float) -> str:
    lower, upper = test.interval
    cells = [
        claim.question,
        f"{claim.direction.value} `{claim.column}` than `{claim.arm}`",
        str(test.runs),
        f"{test.difference:+,.1f}",
        f"{lower:+,.1f} to {upper:+,.1f}",
        f"{test.a12:.2f}",
        f"{test.p:.2g}",
        f"{corrected_p:.2g}",
        describe_verdict(claim, test, corrected_p),
    ]
    return f"| {' | '.join(cells)} |"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("tables", nargs="+", type=Path, help="the tables/runs.csv of each experiment")
    paths = parser.parse_args().tables

    try:
        experiments = [read_runs(path) for path in paths]
        all_strata = [find_strata(experiments, claim) for claim in CLAIMS]
    except OSError as error:
        parser.error(str(error))
    except (KeyError, ValueError) as error:
        parser.error(f"a file is no tables/runs.csv of an experiment with coverage and a census: {error}")

    for claim, strata in zip(CLAIMS, all_strata, strict=True):
        if not strata:
            parser.error(f"no file has runs of both `{BASELINE}` and `{claim.arm}`: add those of table1")

    tests = [run_test(strata) for strata in all_strata]
    corrected = correct_by_holm([test.p for test in tests])

    print("| question | the paper's search has | runs | difference | 95 % interval | A12 | p | p (Holm) | verdict |")
    print("| --- | --- | ---: | ---: | ---: | ---: | ---: | ---: | --- |")
    for row in zip(CLAIMS, tests, corrected, strict=True):
        print(format_row(*row))


if __name__ == "__main__":
    main()
