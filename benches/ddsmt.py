"""`reduce` beside ddSMT, with one command as the property of both.

A script has the property if it applies its three rarest operators, and Z3 reads it without an error.
`scripts/measurements/bench.sh ddsmt` runs this.
"""

import argparse
import json
import re
import shlex
import subprocess
import tempfile
from collections import Counter
from pathlib import Path

from search import row, run, table

OPERATORS = re.compile(r"\((and|or|xor|not|=>|ite|distinct|select|store|concat|bv[a-z]+|div|mod|[-+*/]|[<>]=?) ")


def write_property(script: Path, solver: str, out: Path) -> Path:
    counts = Counter(OPERATORS.findall(script.read_text()))
    rarest = sorted(counts, key=lambda name: (counts[name], name))[:3]

    applies = "".join(f'grep -qF {shlex.quote(f"({name} ")} "$1" || exit 1\n' for name in rarest)
    reads = f"""! sed 's/(check-sat)//' "$1" | {shlex.quote(solver)} -in 2>&1 | grep -q '(error'\n"""

    command = out / f"{script.stem}.sh"
    command.write_text(f"#!/bin/sh\n{applies}{reads}")
    command.chmod(0o755)
    return command


def check(command: Path, script: Path) -> None:
    if subprocess.run([command, script], check=False).returncode != 0:
        raise SystemExit(f"{script} lacks the property of {command}")


def count_tokens(script: Path) -> int:
    """The two tools choose other names and layouts, so bytes would not compare."""
    return len(re.findall(r'\|[^|]*\||"[^"]*"|[()]|[^\s()]+', script.read_text()))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("ours", type=Path)
    parser.add_argument("ddsmt", type=Path)
    parser.add_argument("scripts", type=Path, nargs="+")
    parser.add_argument("--seconds", type=int, default=900, help="after which a reducer is interrupted")
    args = parser.parse_args()

    solver = json.loads(subprocess.check_output([args.ours, "setup", "z3@5.5.0", "--json", "-q"]))[0]["path"]
    out = Path(tempfile.mkdtemp(prefix="reduced-"))
    stop = ["sh", "-c", f'timeout -s INT {args.seconds} "$@" || [ $? = 124 ]', "sh"]

    table("script", "kB", "`reduce`: tokens", "CPU seconds", "ddSMT: tokens", "CPU seconds")
    for script in args.scripts:
        command = write_property(script, solver, out)
        check(command, script)

        ours = out / f"{script.stem}.ours.smt2"
        theirs = out / f"{script.stem}.ddsmt.smt2"
        reducers: dict[Path, list[object]] = {
            ours: [args.ours, "reduce", script, "--keep", f"script:{command}", "--out", ours],
            theirs: [args.ddsmt, "--jobs", 1, "--timeout", 5, script, theirs, command],
        }

        cells: list[object] = []
        for result, reducer in reducers.items():
            used = run(*stop, *reducer)
            # ddSMT writes its result only after its first success.
            smallest = result if result.exists() else script
            check(command, smallest)

            stopped = ", stopped" if used.wall >= args.seconds else ""
            cells += [f"{count_tokens(smallest):,}", f"{used.cpu:.1f}{stopped}"]
        row(f"`{script.stem}`", script.stat().st_size // 1000, *cells)


if __name__ == "__main__":
    main()
