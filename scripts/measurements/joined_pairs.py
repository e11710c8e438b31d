#!/usr/bin/env python3
"""Checks the grouping between old releases: does the same later release cure the scripts of one defect?

It draws 20 of all pairs of scripts that share a confirmed defect in these triages. For each script it finds the first
release after the target that answers within 1 s, or `none`. It prints CSV. The later releases must be set up.

    scripts/measurements/joined_pairs.py PROGRAM SEED TRIAGE…
"""

import functools
import itertools
import json
import random
import sys
from collections.abc import Iterator
from pathlib import Path

from releases import answers, since

PAIRS = 20


def joined_pairs(triage: Path) -> Iterator[tuple[str, str, Path, Path]]:
    """The target, the defect and the two scripts of each pair."""
    listed = json.loads((triage / "triage.json").read_text())
    for number in sorted(it["number"] for it in listed["defects"] if it["confirmed"]):
        folder = triage / "clusters" / f"{number:03}"
        scripts = [folder / "reduced.smt2", *sorted(folder.glob("witnesses/*.smt2"))]
        for one, other in itertools.combinations(scripts, 2):
            yield listed["conditions"]["target"], folder.name, one, other


@functools.cache
def first_cure(program: str, target: str, script: Path) -> str:
    later = since(target)[1:]
    return next((it for it in later if answers(program, script, [it], "1s")[0]), "none")


def main() -> None:
    if len(sys.argv) < 4:
        sys.exit(__doc__)
    program, seed, *triages = sys.argv[1:]

    pairs = [pair for triage in triages for pair in joined_pairs(Path(triage))]
    drawn = random.Random(int(seed)).sample(pairs, min(PAIRS, len(pairs)))

    print("target,defect,one,other,one_cured_by,other_cured_by,same")
    for target, defect, one, other in sorted(drawn):
        cures = [first_cure(program, target, script) for script in (one, other)]
        print(target, defect, one.stem, other.stem, *cures, str(cures[0] == cures[1]).lower(), sep=",", flush=True)


if __name__ == "__main__":
    main()
