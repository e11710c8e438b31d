"""What the measurement scripts share: the releases that `setup` can get, and which of them answer a script.

As a program, it prints each release that is named, and all later ones.
"""

import json
import subprocess
import sys
from pathlib import Path
from typing import Any

RELEASES = {
    "z3": """4.8.9 4.8.10 4.8.11 4.8.12 4.8.13 4.8.14 4.8.15 4.8.16 4.8.17 4.9.0 4.9.1 4.10.0 4.10.1 4.10.2 4.11.0 4.11.1
        4.11.2 4.12.0 4.12.1 4.12.2 4.12.3 4.12.4 4.12.5 4.12.6 4.13.0 4.13.1 4.13.2 4.13.3 4.13.4 4.14.0 4.14.1 4.15.0
        4.15.1 4.15.3 4.15.4 4.15.8 4.16.0 5.0.0 5.1.0 5.3.0 5.3.1 5.3.2 5.3.3 5.4.0 5.4.1 5.4.2 5.5.0""",
    "cvc5": "1.2.1 1.3.0 1.3.1 1.3.2 1.3.3 1.3.4 1.4.0 1.4.1 1.4.2 1.5.0",
}
# Later releases have no Z3str3.
RELEASES["z3str3"] = RELEASES["z3"].split("4.15.3")[0]


def call(program: str, *arguments: str) -> Any:
    return json.loads(subprocess.run([program, *arguments, "--json", "-q"], stdout=subprocess.PIPE, check=True).stdout)


def since(release: str) -> list[str]:
    """This release, such as `z3@5.0.0`, and all later ones."""
    solver, version = release.split("@")
    versions = RELEASES[solver].split()
    return [f"{solver}@{it}" for it in versions[versions.index(version) :]]


def answers(program: str, script: Path, releases: list[str], limit: str) -> list[bool]:
    """For each release, whether it answers within the limit."""
    matrix = call(program, "matrix", str(script), *(f"--solver={it}" for it in releases), f"--limit={limit}")
    return [cell["verdict"] == "answers" for cell in matrix["rows"][0]["cells"]]


if __name__ == "__main__":
    print(*(later for named in sys.argv[1:] for later in since(named)), sep="\n")
