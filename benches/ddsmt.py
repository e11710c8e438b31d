"""`reduce --keep result` beside ddSMT, with the same solvers, property and limit.

`scripts/measurements/bench.sh ddsmt` runs it.
"""

import argparse
import json
import re
import subprocess
import tempfile
from pathlib import Path

from search import run

LIMIT = 2
ANSWERS = ["unknown", "sat", "unsat"]


def executable(ours: Path, solver: str) -> str:
    return str(json.loads(subprocess.check_output([ours, "setup", solver, "--json", "-q"]))[0]["path"])


def answer(solver: str, query: Path) -> str:
    """The answer that is kept: `unknown` if any query has it."""
    lines = subprocess.run([solver, query], capture_output=True, text=True, check=False, timeout=60).stdout.splitlines()
    return next(word for word in ANSWERS if word in lines)


def size(script: Path) -> str:
    """Tokens, and their bytes: the two tools lay a script out differently."""
    tokens = re.findall(r'\|[^|]*\||"[^"]*"|[()]|[^\s()]+', script.read_text())
    return f"{len(tokens)} tokens of {sum(map(len, tokens))} bytes"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("ours", type=Path)
    parser.add_argument("ddsmt", type=Path)
    parser.add_argument("queries", type=Path, nargs="+")
    parser.add_argument("--target", default="z3@4.8.17")
    parser.add_argument("--reference", default="z3@5.5.0")
    parser.add_argument("--minutes", type=int, default=15, help="after which ddSMT is interrupted")
    parser.add_argument("--only", choices=["ours", "ddsmt"])
    args = parser.parse_args()
    target, reference = (executable(args.ours, name) for name in [args.target, args.reference])
    out = Path(tempfile.mkdtemp(prefix="reduced-"))
    for query in args.queries:
        kept = {solver: answer(solver, query) for solver in [target, reference]}
        checks = ["--match-out", kept[target] + "\n", "--timeout", LIMIT]
        # `reduce` ignores a reference that does not decide the query.
        if kept[reference] == "unknown":
            del kept[reference]
        else:
            checks += ["-c", reference, "--match-out-cc", kept[reference] + "\n", "--timeout-cc", LIMIT]
        for tool in [args.only] if args.only else ["ours", "ddsmt"]:
            result = out / f"{query.stem}.{tool}.smt2"
            if tool == "ours":
                solvers = ["--target", args.target, "--reference", args.reference, "--limit", f"{LIMIT}s"]
                used = run(args.ours, "reduce", query, "--keep", "result", *solvers, "--out", result)
            else:
                stop = ["sh", "-c", f'timeout -s INT {args.minutes}m "$@" || [ $? = 124 ]', "sh"]
                used = run(*stop, args.ddsmt, *checks, query, result, target)
            if any(answer(solver, result) != word for solver, word in kept.items()):
                raise SystemExit(f"{result} has lost the property")
            stopped = ", interrupted" if tool == "ddsmt" and used.wall >= 60 * args.minutes else ""
            print(f"{result}: {size(result)} in {used.cpu:.1f} s of CPU time{stopped}", flush=True)


if __name__ == "__main__":
    main()
