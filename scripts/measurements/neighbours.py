#!/usr/bin/env python3
"""Measures how often the script with the most similar trace has the same cause: by names, and by Eq. 3 on lines.

The scripts are a seeded sample of the candidates of runs that have a census. A neighbour must come from a run with
another seed, because the scripts of one seed have common ancestors. MULSTRINGFUZZ names the program.
"""

import argparse
import itertools
import json
import os
import random
import subprocess
import sys
import tempfile
from pathlib import Path
from statistics import mean
from typing import NamedTuple

PROGRAM = os.environ.get("MULSTRINGFUZZ", "mulstringfuzz")
# Each similarity's options, and Z3's limit of work for its traces in a search with --observe-limit 250ms.
SIMILARITIES: dict[str, tuple[list[str], int]] = {"names": (["--names"], 2500), "Eq. 3": ([], 10000)}


class Script(NamedTuple):
    text: str
    causes: frozenset[str]
    seed: int


def output(*command: str | Path) -> str:
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True, timeout=600).stdout


def scripts_of(run: Path) -> list[Script]:
    """The candidates that have a cause."""
    seed = json.loads((run / "summary.json").read_text())["seed"]
    causes = json.loads((run / "census.json").read_text())["causes"]
    if not causes:
        return []
    events = map(json.loads, (run / "defects.jsonl").read_text().splitlines())
    scripts = []
    for candidate in (event["candidate"][1] for event in events if "candidate" in event):
        names = {cause["name"] for cause in causes if candidate["individual"][0] in cause["individuals"]}
        if names:
            scripts.append(Script(candidate["text"], frozenset(names), seed))
    return scripts


def undisputed(scripts: list[Script]) -> list[Script]:
    """Each text once, unless two censuses disagree about it. The arms of one seed begin with the same scripts."""
    copies: dict[str, list[Script]] = {}
    for script in scripts:
        copies.setdefault(script.text, []).append(script)
    agreed = [same[0] for same in copies.values() if len({it.causes for it in same}) == 1]
    if len(agreed) < len(copies):
        disputed, repeated = len(copies) - len(agreed), sum(len(same) > 1 for same in copies.values())
        print(f"left out {disputed} of {repeated} repeated scripts: their censuses disagree", file=sys.stderr)
    return agreed


def causes_of(scripts: list[Script]) -> list[str]:
    return sorted({cause for script in scripts for cause in script.causes})


def sample(scripts: list[Script], size: int) -> list[Script]:
    return random.Random(0).sample(scripts, min(size, len(scripts)))


def sample_by_cause(scripts: list[Script], size: int) -> list[Script]:
    """Up to `size` scripts of each cause and seed, without a second cause. One cause would fill a plain sample."""
    chosen = []
    for cause in causes_of(scripts):
        own = [script for script in scripts if script.causes == {cause}]
        seeds = sorted({script.seed for script in own})
        if len(seeds) < 2:
            print(f"left out {cause}: it is a script's only cause in fewer than two seeds", file=sys.stderr)
            continue
        for seed in seeds:
            chosen += sample([script for script in own if script.seed == seed], size)
    return chosen


def unrelated_pairs(scripts: list[Script]) -> list[tuple[int, int]]:
    pairs = itertools.combinations(range(len(scripts)), 2)
    return [(one, other) for one, other in pairs if scripts[one].seed != scripts[other].seed]


def nearest(scripts: list[Script], similarities: list[float]) -> list[Script]:
    best = max(similarities)
    return [script for script, similarity in zip(scripts, similarities, strict=True) if similarity == best]


def neighbours(z3: str, scripts: list[Script], options: list[str], work: int) -> list[list[Script]]:
    """For each script, the most similar ones of other seeds: several if they tie."""
    table = [[-1.0] * len(scripts) for _ in scripts]
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, "script.smt2")
        for index, script in enumerate(scripts):
            file.write_text(script.text)
            traced = ["trace=true", f"trace_file_name={folder}/{index}"]
            output(z3, "smt.string_solver=z3str3", f"rlimit={work}", "-T:20", *traced, file)
        for one, other in unrelated_pairs(scripts):
            similarity = float(output(PROGRAM, "similarity", f"{folder}/{one}", f"{folder}/{other}", *options))
            table[one][other] = table[other][one] = similarity
    return [nearest(scripts, row) for row in table]


def print_rows(name: str, scripts: list[Script], others: list[list[Script]]) -> None:
    """Prints how many scripts agree with a random one of their `others`: of all scripts, and of each cause's."""
    for cause in ["all", *causes_of(scripts)]:
        rows = [(it.causes, near) for it, near in zip(scripts, others, strict=True) if cause in {"all", *it.causes}]
        shared = sum(mean(bool(causes & it.causes) for it in near) for causes, near in rows)
        equal = sum(mean(causes == it.causes for it in near) for causes, near in rows)
        print(f"{name},{cause},{len(rows)},{shared:.1f},{equal:.1f}", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("runs", nargs="+", type=Path, help="run directories with Z3str3 4.8.10 as the target")
    sizes = parser.add_mutually_exclusive_group()
    sizes.add_argument("--sample", type=int, default=100, metavar="N", help="compare N scripts (default 100)")
    sizes.add_argument("--per-cause", type=int, metavar="N", help="up to N single-cause scripts per cause and seed")
    arguments = parser.parse_args()
    size = arguments.sample if arguments.per_cause is None else arguments.per_cause
    if size < 1:
        parser.error("N must be at least 1")
    for run in arguments.runs:
        if not (run / "census.json").is_file():
            parser.error(f"{run} has no census.json: name finished runs of an experiment with a census")
    scripts = undisputed([script for run in sorted(arguments.runs) for script in scripts_of(run)])
    scripts = sample(scripts, size) if arguments.per_cause is None else sample_by_cause(scripts, size)
    if not unrelated_pairs(scripts) or len({script.causes for script in scripts}) < 2:
        parser.error("the sample needs two seeds and two causes: name more runs, or raise N")
    z3 = output(PROGRAM, "setup", "z3str3").split(maxsplit=2)[2].strip()

    print("neighbour,cause,scripts,share_a_cause,have_equal_causes")
    print_rows("any script", scripts, [[it for it in scripts if it.seed != script.seed] for script in scripts])
    for name, (options, work) in SIMILARITIES.items():
        print_rows(name, scripts, neighbours(z3, scripts, options, work))


if __name__ == "__main__":
    main()
