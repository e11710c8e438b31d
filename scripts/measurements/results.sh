#!/usr/bin/env bash
# Reproduces results/NAME: runs experiments/NAME.toml and replaces the folder's plan and tables, and for campaigns also
# its plots and versions. After an interrupt it continues where it was. results/README.md lists the commands.
#
#   scripts/measurements/results.sh [NAME [SCALE [FOLDER [further options of `experiment run`]]]]
#
# The defaults are table1, the scale that results/NAME has (else evening), and results/NAME.
# MULSTRINGFUZZ names the program; the default is a release build.
set -euo pipefail
cd "$(dirname "$0")/../.."
name=${1:-table1}
scale=${2:-}
if [ -z "$scale" ] && [ -f "results/$name/experiment.toml" ]; then
    scale=$(sed -n 's/^scale = "\(.*\)"$/\1/p' "results/$name/experiment.toml")
fi
scale=${scale:-evening}
runs=runs/$name-$scale
results=${3:-results/$name}
shift $(($# < 3 ? $# : 3))

# Fail now, not after half an hour of the other arms.
if grep -q '^[^#]*minimise-with.*ddsmt' "experiments/$name.toml" && ! command -v ddsmt >/dev/null; then
    echo "results.sh: experiments/$name.toml needs ddsmt on the PATH: \`pip install ddsmt\` brings it" >&2
    exit 1
fi
scripts/requirements.sh
[ -n "${MULSTRINGFUZZ:-}" ] || cargo build --release --locked
program=${MULSTRINGFUZZ:-${CARGO_TARGET_DIR:-target}/release/mulstringfuzz}
"$program" setup
"$program" experiment run "experiments/$name.toml" --scale "$scale" --out "$runs" "$@"
"$program" experiment tables --out "$runs" >/dev/null

mkdir -p "$results"
rm -rf "$results/tables" "$results/plots"
# Make the paths relative to the repository.
sed "s|$PWD/||g" "$runs/experiment.toml" >"$results/experiment.toml"
cp -R "$runs/tables" "$results/"
if grep -qE '^\[(hunt|coverage)\]' "$results/experiment.toml"; then
    echo "results.sh: wrote $results; its README.md is not generated, so update it from the tables"
    exit
fi
"$program" report "$runs"
cp -R "$runs/report/plots" "$results/"
# These have a row for each script, and `report` makes them again from the runs.
rm -f "$results"/plots/{defects,scatter}.csv
scripts/measurements/arm-plots.sh "$program" "results/$name/arm-plots.txt" "$runs" "$results/plots"
# The pages show the PNG of each plot.
find "$results/plots" -name '*.svg' -delete
first=$(find "$runs/runs" -name environment.json | sort | head -n 1)
python3 - "$first" >"$results/environment.json" <<'PYTHON'
"""The machine and the solvers, without the paths and the command line of the one run that they are read from."""
import json
import sys

environment = json.load(open(sys.argv[1]))
for solver in environment["solvers"].values():
    solver.pop("executable", None)
    solver.pop("modified_at", None)
for key in ("command", "jobs", "started_at"):
    environment.pop(key, None)
json.dump(environment, sys.stdout, indent=2, sort_keys=True)
print()
PYTHON
echo "results.sh: wrote $results; its README.md is not generated, so update it from the tables"
