#!/usr/bin/env python3
"""Reproduces the speeds in results/searches. The two runs of each seed go side by side, so keep two cores free.

    scripts/search_speed.py PROGRAM release OLD_PROGRAM    both default searches on cvc5
    scripts/search_speed.py PROGRAM breakpoints            the same search on Z3, with and without block coverage

Each run gets a row in results/searches/release.csv or breakpoints.csv. Set up z3@5.5.0, z3@5.4.2 and cvc5@1.4.2 first.
"""

import json
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from releases import call
from searches import SEEDS, Row, table, write_table

ONLY_SEARCH = ["fuzz", "--jobs=1", "--no-triage", "--no-hunt", "--no-learn", "--no-confirm", "--instrumented=none"]
FIRST_MINUTE = 60


def on_cvc5(program: str, seed: int, out: Path) -> Row:
    options = ["--target=cvc5@1.4.2", "--reference=z3@5.5.0", "--solver-budget=2m"]
    summary = call(program, *ONLY_SEARCH, *options, f"--seed={seed}", f"--out={out}")
    seconds = float(table(out / "generations.csv")[-1]["solver_seconds"])
    return {"scripts": summary["evaluations"], "solver_seconds": round(seconds, 1)}


def on_z3(program: str, target: Path, seed: int, out: Path) -> Row:
    # The control draws alike with and without blocks.
    options = [f"--target={target}", "--reference=z3@5.4.2", "--variant=fresh", "--generator=all", "--budget=2m"]
    began = time.monotonic()
    summary = call(program, *ONLY_SEARCH, *options, f"--seed={seed}", f"--out={out}")
    around_search = time.monotonic() - began - summary["wall_seconds"]
    log = [json.loads(line)["fields"] for line in (out / "log.jsonl").read_text().splitlines()]
    first = next(it for it in log if it["message"] == "generation ended" and it["wall_seconds"] >= FIRST_MINUTE)
    return {
        "has_blocks": (out / "blocks.csv").exists(),
        "seconds_around_search": round(around_search, 1),
        "first_scripts": first["evaluations"],
        "first_seconds": round(first["wall_seconds"], 1),
        "later_scripts": summary["evaluations"] - first["evaluations"],
        "later_seconds": round(summary["wall_seconds"] - first["wall_seconds"], 1),
    }


def copies_of_z3(program: str, folder: Path) -> list[Path]:
    """Two that run alike. In the second, we cannot find the unwind table, so it gets no breakpoints."""
    code = Path(call(program, "solvers", "z3@5.5.0")[0]["path"]).read_bytes()
    copies = {folder / "with": code, folder / "without": code.replace(b"\0.eh_frame\0", b"\0.eh_frane\0")}
    for path, content in copies.items():
        path.write_bytes(content)
        path.chmod(0o755)
    return list(copies)


def main() -> None:
    if (sys.argv[2:3], len(sys.argv)) not in ((["release"], 4), (["breakpoints"], 3)):
        sys.exit(__doc__)
    program, part = sys.argv[1:3]
    rows: list[Row] = []
    with tempfile.TemporaryDirectory() as scratch, ThreadPoolExecutor(2) as pool:
        folder = Path(scratch)
        targets = copies_of_z3(program, folder) if part == "breakpoints" else []
        for seed in SEEDS:
            if part == "release":
                programs = {"new": program, "old": sys.argv[3]}
                runs = {name: pool.submit(on_cvc5, it, seed, folder / f"{name}{seed}") for name, it in programs.items()}
            else:
                runs = {it.name: pool.submit(on_z3, program, it, seed, folder / f"{it.name}{seed}") for it in targets}
            rows += [{"side": name, "seed": seed, **run.result()} for name, run in runs.items()]
            write_table(part, rows)


if __name__ == "__main__":
    main()
