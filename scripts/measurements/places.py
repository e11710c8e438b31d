#!/usr/bin/env python3
"""Measures the provisional places of runs, for results/grouping.

count RUN...                    prints a CSV row of each run's scripts, places and defects
hold PROGRAM RUN COUNT OUT      examines provisional places, drawn by seed, until COUNT scripts are really slow
merge PROGRAM RUN COUNT OUT …   merges altered copies of the run with COUNT candidates in all; … are options of triage
"""

import argparse
import csv
import json
import random
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

Json = dict[str, Any]

STORE = "defects.jsonl"
PROBABLY = "not tried: probably defect "
RESEMBLES = "not tried: it resembles "
UNREDUCED = "not tried further"
NOT_SLOW = ["not slow", "is not quick"]
# So many scripts are drawn for each that is to be really slow.
DRAWN_FOR_ONE = 3


def read_json(path: Path) -> Json:
    value: Json = json.loads(path.read_text())
    return value


def read_rows(path: Path) -> list[dict[str, str]]:
    return list(csv.DictReader(path.read_text().splitlines())) if path.exists() else []


def read_reasons(triage: Json) -> dict[str, str]:
    return {it["instance"]: it["reason"] for it in triage["dropped"]}


def is_placed(reason: str) -> bool:
    return reason.startswith((PROBABLY, RESEMBLES))


def count(run: Path) -> Json:
    triage = read_json(run / "triage/triage.json")
    untried = [it for it in read_reasons(triage).values() if it.startswith("not tried")]
    confirmed = [it for it in triage["defects"] if it["confirmed"]]

    hunt = run / "hunt/hunt.json"
    checked = len(read_json(hunt).get("asked", {})) if hunt.exists() else 0
    suspects = len(read_rows(run / "suspects.csv"))
    return {
        "run": run.name,
        "scripts": read_json(run / "summary.json")["evaluations"],
        "candidates": triage["instances"],
        "without_place": sum(not is_placed(it) and not it.startswith(UNREDUCED) for it in untried),
        "suspects": suspects,
        "suspects_without_place": suspects - checked - len(read_rows(run / "hunt/probable.csv")),
        "defects": len(confirmed),
        "not_ranked_last": sum(not it["cause"].get("folded") for it in confirmed),
    }


def copy_run(run: Path, copy: Path, is_kept: Callable[[str], bool], alter: Callable[[Json], None]) -> None:
    """Copies what a triage reads: the store, with each candidate altered, and the scripts of the kept folders."""
    copy.mkdir(parents=True)
    for name in ["format", "config.toml", "environment.json"]:
        shutil.copy(run / name, copy)

    for script in [*run.glob("defects/*/instance.smt2"), *run.glob("candidates/*/instance.smt2")]:
        if is_kept(script.parent.name):
            link = copy / script.relative_to(run)
            link.parent.mkdir(parents=True)
            link.hardlink_to(script)

    with (run / STORE).open() as lines, (copy / STORE).open("w") as store:
        for event in map(json.loads, lines):
            if "candidate" in event:
                alter(event["candidate"][1])
            print(json.dumps(event, separators=(",", ":")), file=store)


def are_examined(store: Path, names: list[str]) -> bool:
    whole_lines = store.read_text().split("\n")[:-1] if store.exists() else []
    events = [it for it in map(json.loads, whole_lines) if isinstance(it, dict)]

    entries = [it["found"]["name"] for it in events if "found" in it]
    return {entries[it["fact"][0]] for it in events if "fact" in it} >= set(names)


def restore_places(store: Path, names: list[str]) -> None:
    events = [json.loads(line) for line in store.read_text().splitlines()]
    for event in events:
        if "found" in event and event["found"]["name"] in names:
            event["found"]["place"] = {}
    store.write_text("".join(json.dumps(it) + "\n" for it in events))


def hold(program: str, run: Path, wanted: int, out: Path) -> None:
    listed = read_json(run / "triage/triage.json")
    reasons = read_reasons(listed)
    # A cause that is not confirmed may get another number, so its reported script stands for it.
    reported = {f"{it['number']:03}": it["members"][0]["name"] for it in listed["defects"]}
    placed = sorted(name for name, reason in reasons.items() if is_placed(reason))
    drawn = random.Random(101).sample(placed, min(len(placed), DRAWN_FOR_ONE * wanted))
    individuals = {read_json(run / "candidates" / name / "defect.json")["id"] for name in drawn}

    def forget_place(candidate: Json) -> None:
        if candidate["individual"][0] in individuals:
            del candidate["place"]

    def is_kept(name: str) -> bool:
        return name in drawn or not is_placed(reasons.get(name, ""))

    # A script without a place is examined before all other steps, and those are not needed here.
    copy_run(run, out / "run", is_kept, forget_place)
    command = [program, "triage", str(out / "run"), "--no-explain", "--jobs", "2", "--out", str(out / "triage")]
    with subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as triage:
        while triage.poll() is None and not are_examined(out / "triage" / STORE, drawn):
            time.sleep(2)
        triage.send_signal(signal.SIGINT)

    # Only a search's scripts are grouped while they are unreduced, and a place marks them as such.
    restore_places(out / "triage" / STORE, drawn)
    subprocess.run([*command, "--budget", "1ms"], capture_output=True, check=True)

    examined = read_json(out / "triage/triage.json")
    results = {name: {reason.split(":")[0]} for name, reason in read_reasons(examined).items()}
    for number, cause in enumerate(examined["unreduced"]):
        for name in cause["members"]:
            results.setdefault(name, set()).add(f"unreduced cause {number}")
    for defect in examined["defects"]:
        for member in defect["members"]:
            results.setdefault(member["name"], set()).add(f"defect {defect['number']:03}")

    table = csv.writer(sys.stdout, lineterminator="\n")
    slow = [name for name in drawn if not any(words in it for it in results[name] for words in NOT_SLOW)]
    for name in slow[:wanted]:
        reason = reasons[name]
        like = reported[reason.removeprefix(PROBABLY)] if reason.startswith(PROBABLY) else reason.removeprefix(RESEMBLES)
        # That script may have a second cause.
        expected = results[like] & {reason.removeprefix("not tried: probably ")} or results[like]
        holds = bool(expected & results[name] - {"not tried", UNREDUCED})
        table.writerow([run.name, name, "; ".join(sorted(expected)), "; ".join(sorted(results[name])), holds])


def read_peak_megabytes(process: int) -> int:
    """The largest resident size of a process so far, without its solvers."""
    lines = Path(f"/proc/{process}/status").read_text().splitlines()
    return sum(int(line.split()[1]) for line in lines if line.startswith("VmHWM:")) // 1000


def merge(program: str, run: Path, candidates: int, out: Path, options: list[str]) -> None:
    each = read_json(run / "triage/triage.json")["instances"]
    copies = [out / f"runs/{number:03}" for number in range(-(-candidates // each))]

    for number, copy in enumerate(copies):
        # The assertion spells the copy's number, so that no script is dropped as equal to another.
        bits = " ".join("true" if bit == "1" else "false" for bit in f"{number:b}")
        mark = f"(declare-fun copy_ () Bool)\n(assert (xor copy_ {bits}))\n(check-sat"

        def alter(candidate: Json, mark: str = mark) -> None:
            for key in ["script", "text"]:
                candidate[key] = candidate[key].replace("(check-sat", mark, 1)

        copy_run(run, copy, lambda _: True, alter)

    began = time.monotonic()
    command = [program, "triage", *map(str, copies), "--jobs", "2", "--out", str(out / "triage"), *options]
    megabytes = 0
    with (out / "log").open("w") as log, subprocess.Popen(command, stdout=log, stderr=log) as triage:
        while triage.poll() is None:
            megabytes = max(megabytes, read_peak_megabytes(triage.pid))
            time.sleep(0.1)
    if triage.returncode != 0:
        sys.exit(f"the merge has failed: see {out / 'log'}")

    merged = read_json(out / "triage/triage.json")
    print(
        f"{len(copies)} runs, {merged['instances']} candidates, {len(merged['defects'])} causes: "
        f"{time.monotonic() - began:.0f} s, {merged['solver_seconds']:.0f} solver seconds, {megabytes} MB"
    )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    steps = parser.add_subparsers(dest="step", required=True)
    steps.add_parser("count").add_argument("runs", type=Path, nargs="+")
    for name in ["hold", "merge"]:
        step = steps.add_parser(name)
        step.add_argument("program")
        step.add_argument("run", type=Path)
        step.add_argument("count", type=int)
        step.add_argument("out", type=Path)
        step.add_argument("options", nargs=argparse.REMAINDER)
    arguments = parser.parse_args()

    if arguments.step == "count":
        rows = [count(run) for run in arguments.runs]
        table = csv.DictWriter(sys.stdout, list(rows[0]), lineterminator="\n")
        table.writeheader()
        table.writerows(rows)
    elif arguments.step == "hold":
        hold(arguments.program, arguments.run, arguments.count, arguments.out)
    else:
        merge(arguments.program, arguments.run, arguments.count, arguments.out, arguments.options)


if __name__ == "__main__":
    main()
