"""What ten times the size of a script costs the subcommands that need no solver.

`scripts/measurements/bench.sh scale` runs it. It fails if time or memory grows more than twelvefold.
"""

import argparse
import os
import random
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path

MOST_RATIO = 12
# Some mutations refuse some shapes as bad input, which must be quick too.
EXPECTED_CODES = (0, 2)

# A shape yields its script in pieces, because a child's peak memory starts at that of this process.
Text = Iterator[str]


def declare(count: int) -> Text:
    return (f"(declare-const v{i} Int)\n" for i in range(count))


def draw_atom(variables: int) -> str:
    a, b, c = (f"v{random.randrange(variables)}" for _ in range(3))
    return random.choice([f"(< (- {a} {b}) (+ {c} {random.randrange(500)}))", f"(or (= {a} 1) (> {b} {c}))"])


def draw_link(i: int) -> str:
    """A term that uses its predecessor and any earlier one, so that many names stay alive."""
    return f"(ite (< t{random.randrange(i)} {i}) v0 t{i - 1})" if i else "v0"


def assertions(n: int) -> Text:
    yield from declare(n)
    yield from (f"(assert {draw_atom(n)})\n" for _ in range(n))


def arguments(n: int) -> Text:
    yield from declare(n)
    yield "(assert (and"
    yield from (f" {draw_atom(n)}" for _ in range(n))
    yield "))\n"


def nested_lets(n: int) -> Text:
    yield from declare(1)
    yield "(assert "
    yield from (f"(let ((t{i} {draw_link(i)})) " for i in range(n))
    yield f"(< t{n - 1} 1){')' * n})\n"


def wide_let(n: int) -> Text:
    yield from declare(1)
    yield "(assert (let ("
    yield from (f"(t{i} (- v0 {i}))" for i in range(n))
    yield ") (< 0 (+"
    yield from (f" t{i}" for i in range(n))
    yield "))))\n"


def doubling_lets(n: int) -> Text:
    yield from declare(1)
    yield "(assert (let ((t0 v0)) "
    yield from (f"(let ((t{i + 1} (+ t{i} t{i}))) " for i in range(n))
    yield f"(< t{n} 1){')' * n}))\n"


def quantifier(n: int) -> Text:
    yield "(assert (forall ("
    yield from (f"(t{i} Int)" for i in range(n))
    yield ") (or"
    yield from (f" (<= t{i} t{i})" for i in range(n))
    yield ")))\n"


def definitions(n: int) -> Text:
    yield from declare(1)
    yield from (f"(define-fun t{i} () Int {draw_link(i)})\n(assert (< t{i} 1))\n" for i in range(n))


def levels(n: int) -> Text:
    yield from declare(20)
    for _ in range(n):
        yield f"(push 1)(declare-const t Int)(assert (< t v0))(assert {draw_atom(20)})(check-sat)(pop 1)\n"


def unrolling(n: int) -> Text:
    for i in range(n):
        yield f"(declare-const v{i} Int)(assert (< v{i} 9))(push 1)(assert (< {i} v{i}))(check-sat)(pop 1)\n"


def log(n: int) -> Text:
    return (f"(set-logic QF_LIA)(declare-const v0 Int)(assert (< v0 {i}))(check-sat)\n(exit)\n" for i in range(n))


def names(n: int) -> Text:
    yield from declare(50)
    yield from (f"(assert (! {draw_atom(50)} :named t{i}))\n" for i in range(n))


def constructors(n: int) -> Text:
    yield "(declare-datatype T ("
    yield from (f"(t{i})" for i in range(n))
    yield "))\n(declare-const t T)\n"
    yield from (f"(assert (not ((_ is t{i}) t)))\n" for i in range(1, n))


def sorts(n: int) -> Text:
    for i in range(n):
        yield f"(declare-sort T{i} 0)(declare-const t{i} T{i})(declare-fun f{i} (T{i}) Int)(assert (< (f{i} t{i}) 1))\n"


def negations(n: int) -> Text:
    yield from declare(1)
    yield f"(assert {'(not ' * n}(< v0 1){')' * n})\n"


def numeral(n: int) -> Text:
    yield from declare(1)
    yield f"(assert (< v0 {'3' * n}))\n"


def width(n: int) -> Text:
    yield f"(declare-const t (_ BitVec {n}))\n(assert (bvult t (_ bv3 {n})))\n"


SHAPES: list[Callable[[int], Text]] = [
    assertions, arguments, nested_lets, wide_let, doubling_lets, quantifier, definitions, levels,
    unrolling, log, names, constructors, sorts, negations, numeral, width,
]
COMMANDS = {
    "check": ["check"],
    "convert": ["convert", "--dialect", "smtlib-2.6"],
    "eval": ["eval", "--model", "model"],
    "typefuzz": ["mutate", "typefuzz"],
    "storm": ["mutate", "storm"],
}


@dataclass
class Cost:
    seconds: float
    megabytes: float


def write_inputs(shape: Callable[[int], Text], size: int, folder: Path) -> None:
    random.seed(1)
    folder.mkdir(exist_ok=True)

    with (folder / "script.smt2").open("w") as script:
        script.writelines(shape(size))
        script.write("" if shape in (levels, unrolling, log) else "(check-sat)\n")

    with (folder / "model").open("w") as model:
        model.write("(")
        model.writelines(f"(define-fun v{i} () Int 0)\n" for i in range(size))
        model.write(")")


def run(command: list[str], folder: Path) -> Cost:
    with subprocess.Popen(command, cwd=folder, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as child:
        _, status, usage = os.wait4(child.pid, 0)
        child.returncode = os.waitstatus_to_exitcode(status)

    if child.returncode not in EXPECTED_CODES:
        sys.exit(f"{' '.join(command)} ended with {child.returncode}")
    return Cost(usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024)


def measure(command: list[str], folder: Path, runs: int) -> Cost:
    """The quickest run, which other work has disturbed least."""
    return min((run(command, folder) for _ in range(runs)), key=lambda cost: cost.seconds)


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path)
    parser.add_argument("--size", type=int, default=3000, help="the smaller size")
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--shape", action="append", choices=[shape.__name__ for shape in SHAPES])
    parser.add_argument("--command", action="append", choices=COMMANDS)
    return parser.parse_args()


def compare_sizes(shape: Callable[[int], Text], options: argparse.Namespace, scratch: Path) -> list[float]:
    """Prints a row for each command, and returns their ratios."""
    write_inputs(shape, options.size, scratch / "small")
    write_inputs(shape, 10 * options.size, scratch / "large")

    ratios = []
    for name in options.command or COMMANDS:
        command = [str(options.program.resolve()), *COMMANDS[name], "script.smt2"]
        small = measure(command, scratch / "small", options.runs)
        large = measure(command, scratch / "large", options.runs)

        time = large.seconds / small.seconds
        memory = large.megabytes / small.megabytes
        ratios += [time, memory]
        print(
            f"| {shape.__name__} | {name} | {small.seconds:.2f} → {large.seconds:.2f} | {time:.1f} "
            f"| {small.megabytes:.0f} → {large.megabytes:.0f} | {memory:.1f} |",
            flush=True,
        )
    return ratios


def main() -> None:
    options = parse_arguments()
    shapes = [shape for shape in SHAPES if not options.shape or shape.__name__ in options.shape]

    print("| shape | command | CPU, s | ratio | memory, MB | ratio |\n| --- | --- | --- | ---: | --- | ---: |")
    with tempfile.TemporaryDirectory() as scratch:
        worst = max(max(compare_sizes(shape, options, Path(scratch))) for shape in shapes)

    if worst > MOST_RATIO:
        sys.exit(f"the worst ratio is {worst:.1f}, above {MOST_RATIO}")


if __name__ == "__main__":
    main()
