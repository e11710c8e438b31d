#!/usr/bin/env python3
"""Measures the growth defects of runs, for results/growth.

count RUN...                     prints a CSV row of each run's templates and defects
list RUN...                      prints each growth defect of the runs or triages, the first of the list first
check RUN TARGET REFERENCE       times the programs of the first five on two executables, without MulStringFuzz
"""

import argparse
import csv
import json
import resource
import shlex
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

Json = dict[str, Any]

CHECKED = 5
LIMIT_SECONDS = 4


def read_json(path: Path) -> Json:
    value: Json = json.loads(path.read_text())
    return value


def read_defects(run: Path) -> list[Json]:
    """The confirmed defects of a run or a triage, in the order of its list."""
    files = [*run.glob("defects/*/report.json"), *run.glob("clusters/*/report.json")]
    confirmed = [it for it in map(read_json, files) if it["confirmed"]]
    return sorted(confirmed, key=lambda it: it["cause"]["rank"])


def read_growth_defects(run: Path) -> list[Json]:
    return [it for it in read_defects(run) if it["kind"] == "growth"]


def count(run: Path) -> Json:
    templates = read_json(run / "templates.json") if (run / "templates.json").exists() else {}
    growing = [it["cause"] for it in read_growth_defects(run)]
    others = [it["cause"] for it in read_defects(run) if it["kind"] != "growth"]
    return {
        "run": run.name,
        "templates": templates.get("tried", 0),
        "slow_templates": templates.get("slow", 0),
        "functions": len({it["function"] for it in growing}),
        "functions_not_ranked_last": len({it["function"] for it in growing if not it["folded"]}),
        "other_defects": len(others),
        "others_not_ranked_last": sum(not it["folded"] for it in others),
    }


def list_defects(run: Path) -> None:
    for defect in read_growth_defects(run):
        cause = defect["cause"]
        example = len(cause["growth"]["example"])
        cells = [run.name, defect["number"], cause["summary"], cause["function"], f"{example} bytes", cause["folded"]]
        print(*cells, sep=" | ")


def time_solver(command: str, script: Path) -> float:
    """CPU seconds of one run."""

    def limit() -> None:
        resource.setrlimit(resource.RLIMIT_CPU, (LIMIT_SECONDS, LIMIT_SECONDS))

    def spent() -> float:
        usage = resource.getrusage(resource.RUSAGE_CHILDREN)
        return usage.ru_utime + usage.ru_stime

    before = spent()
    subprocess.run([*shlex.split(command), str(script)], capture_output=True, preexec_fn=limit, check=False)
    return spent() - before


def check(run: Path, solvers: list[str]) -> None:
    for defect in read_growth_defects(run)[:CHECKED]:
        growth = defect["cause"]["growth"]
        print(defect["number"], defect["cause"]["summary"])

        with tempfile.TemporaryDirectory() as folder:
            script = Path(folder, "instance.smt2")
            for point in growth["sizes"][-5:]:
                program = [sys.executable, "-c", growth["python"], str(point["size"])]
                script.write_bytes(subprocess.run(program, capture_output=True, check=True).stdout)
                times = [f"{time_solver(it, script):.3f} s" for it in solvers]
                print(f"  n = {point['size']}:", *times, f"(reported: {point['target']['seconds']:.3f} s)")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    steps = parser.add_subparsers(dest="step", required=True)
    for name in ["count", "list"]:
        steps.add_parser(name).add_argument("runs", type=Path, nargs="+")
    checking = steps.add_parser("check")
    checking.add_argument("run", type=Path)
    checking.add_argument("solvers", nargs=2)
    arguments = parser.parse_args()

    if arguments.step == "count":
        rows = [count(run) for run in arguments.runs]
        table = csv.DictWriter(sys.stdout, list(rows[0]), lineterminator="\n")
        table.writeheader()
        table.writerows(rows)
    elif arguments.step == "list":
        for run in arguments.runs:
            list_defects(run)
    else:
        check(arguments.run, arguments.solvers)


if __name__ == "__main__":
    main()
