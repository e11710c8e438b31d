#!/usr/bin/env python3
"""Reproduces results/searches/breakpoints.csv: the same search on Z3, with and without block coverage.

    scripts/measurements/breakpoints.py PROGRAM

The two runs of each seed go side by side, so keep two cores free. Set up z3@5.5.0 and z3@5.4.2 first.
"""

import json
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from releases import call
from searches import SEEDS, Row, write_table

ONLY_SEARCH = ["fuzz", "--jobs=1", "--no-triage", "--no-hunt", "--no-learn", "--no-confirm", "--instrumented=none"]
FIRST_MINUTE = 60
TABLE = Path("results/searches/breakpoints.csv")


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
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    program = sys.argv[1]

    rows: list[Row] = []
    with tempfile.TemporaryDirectory() as scratch, ThreadPoolExecutor(2) as pool:
        folder = Path(scratch)
        targets = copies_of_z3(program, folder)
        for seed in SEEDS:
            runs = {it.name: pool.submit(on_z3, program, it, seed, folder / f"{it.name}{seed}") for it in targets}
            rows += [{"side": name, "seed": seed, **run.result()} for name, run in runs.items()]
            write_table(TABLE, rows)


if __name__ == "__main__":
    main()
