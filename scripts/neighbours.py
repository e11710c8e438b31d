#!/usr/bin/env python3
"""Measures how often the script with the most similar trace has the same cause: by names, and by Eq. 3 on lines.

The scripts are a seeded sample of the candidates of runs that have a census. Take runs of random scripts, because in
a search a script's neighbour is its parent. MULSTRINGFUZZ names the program.
"""

import argparse
import itertools
import json
import os
import random
import subprocess
import tempfile
from pathlib import Path

PROGRAM = os.environ.get("MULSTRINGFUZZ", "mulstringfuzz")
# Each similarity's options, and Z3's limit of work for its traces in a search with --observe-limit 250ms.
SIMILARITIES: dict[str, tuple[list[str], int]] = {"names": (["--names"], 2500), "Eq. 3": ([], 10000)}


def output(*command: str | Path) -> str:
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True, timeout=600).stdout


def scripts_of(run: Path) -> list[tuple[str, set[str]]]:
    """The candidates that have a cause, each with the names of its causes."""
    causes = json.loads((run / "census.json").read_text())["causes"]
    events = map(json.loads, (run / "defects.jsonl").read_text().splitlines())
    scripts = []
    for candidate in (event["candidate"][1] for event in events if "candidate" in event):
        names = {cause["name"] for cause in causes if candidate["individual"][0] in cause["individuals"]}
        if names:
            scripts.append((candidate["text"], names))
    return scripts


def neighbours(z3: str, texts: list[str], options: list[str], work: int) -> list[int]:
    """For each script, the position of the most similar other one."""
    table = [[-1.0] * len(texts) for _ in texts]
    with tempfile.TemporaryDirectory() as folder:
        script = Path(folder, "script.smt2")
        for index, text in enumerate(texts):
            script.write_text(text)
            traced = ["trace=true", f"trace_file_name={folder}/{index}"]
            output(z3, "smt.string_solver=z3str3", f"rlimit={work}", "-T:2", *traced, script)
        for one, other in itertools.combinations(range(len(texts)), 2):
            similarity = float(output(PROGRAM, "similarity", f"{folder}/{one}", f"{folder}/{other}", *options))
            table[one][other] = table[other][one] = similarity
    return [row.index(max(row)) for row in table]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("runs", nargs="+", type=Path, help="run directories with Z3str3 4.8.10 as the target")
    parser.add_argument("--sample", type=int, default=100, help="scripts to compare (default 100)")
    arguments = parser.parse_args()
    scripts = [script for run in arguments.runs for script in scripts_of(run)]
    scripts = random.Random(0).sample(scripts, min(arguments.sample, len(scripts)))
    texts, causes = [text for text, _ in scripts], [names for _, names in scripts]
    z3 = output(PROGRAM, "setup", "z3str3").split(maxsplit=2)[2].strip()

    def print_row(name: str, pairs: list[tuple[int, int]]) -> None:
        shared = sum(bool(causes[one] & causes[other]) for one, other in pairs)
        equal = sum(causes[one] == causes[other] for one, other in pairs)
        print(f"{name},{len(pairs)},{shared},{equal}", flush=True)

    print("neighbour,pairs,share_a_cause,have_equal_causes")
    print_row("any other script", list(itertools.combinations(range(len(texts)), 2)))
    for name, (options, work) in SIMILARITIES.items():
        print_row(name, list(enumerate(neighbours(z3, texts, options, work))))


if __name__ == "__main__":
    main()
