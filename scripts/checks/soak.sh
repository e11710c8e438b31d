#!/usr/bin/env bash
# Runs `fuzz` for a long time with short limits, and watches its process from outside: memory, descriptors, threads, and
# evaluations per minute. Exit code 1 unless, at the end, memory is at most a tenth higher than after the first quarter, there are
# no more descriptors and threads than then, and the rate is at least 90 % of that at the start. The rate that counts is by
# the CPU time of the run and its solvers, because other work on the machine changes the rate by the clock. The samples and a
# plot of the memory are written beside the run's folder.
#
#   scripts/checks/soak.sh [TIME [DIR [further options of `fuzz`]]]     default: 2h, and a new folder below runs/
#   scripts/checks/soak.sh --crowded [TIME [DIR [further options]]]     with four jobs per core: each candidate and each reduced
#                                                                defect is run alone afterwards, and must be as slow again
#   scripts/checks/soak.sh --faults                                     instead: 200 kills at random moments, and a full disk and lost
#                                                                rights at every write of a hunt, a triage and an experiment
# MULSTRINGFUZZ names a program to use instead of the one that this script builds.
set -euo pipefail
cd "$(dirname "$0")/../.."

if [ "${1:-}" = --faults ]; then
    MULSTRINGFUZZ_ALL_FAULTS=1 exec cargo test --locked --test integration injected_faults:: -- --nocapture
fi
crowded=false
if [ "${1:-}" = --crowded ]; then
    crowded=true
    shift
fi
time=${1:-2h}
folder=${2:-runs/soak-$(date +%Y%m%d-%H%M%S)}
shift $(($# < 2 ? $# : 2))
case $time in
*h) seconds=$((${time%h} * 3600)) ;;
*m) seconds=$((${time%m} * 60)) ;;
*s) seconds=${time%s} ;;
*) echo "soak.sh: the time must be like 2h, 30m or 90s, not $time" >&2 && exit 2 ;;
esac
program=${MULSTRINGFUZZ:-}
if [ -z "$program" ]; then
    cargo build --release --locked
    program=${CARGO_TARGET_DIR:-target}/release/mulstringfuzz
fi
confirm_limit=1s
options=(--limit 500ms --observe-limit 250ms --confirm-limit "$confirm_limit" --no-triage --no-hunt "$@")
if $crowded; then
    options+=(--jobs $((4 * $(nproc))))
fi
mkdir -p "$(dirname "$folder")"
"$program" fuzz "${options[@]}" --budget "$time" --out "$folder" --quiet &
process=$!
trap 'kill "$process" 2>/dev/null || true' EXIT

# About 200 looks, at most one a second.
pause=$((seconds / 200 > 0 ? seconds / 200 : 1))
samples=$folder.samples.csv
echo "seconds,rss_kb,descriptors,threads,evaluations,own_cpu_seconds,solver_cpu_seconds" >"$samples"
begun=$SECONDS
while kill -0 "$process" 2>/dev/null; do
    rss=$(awk '/^VmRSS/ { print $2 }' "/proc/$process/status" 2>/dev/null || true)
    threads=$(awk '/^Threads/ { print $2 }' "/proc/$process/status" 2>/dev/null || true)
    descriptors=$(find "/proc/$process/fd" -mindepth 1 2>/dev/null | wc -l || true)
    cpu=$(awk -v ticks="$(getconf CLK_TCK)" '{ sub(/.*\) /, ""); print ($12 + $13) / ticks "," ($14 + $15) / ticks }' \
        "/proc/$process/stat" 2>/dev/null || true)
    # The rows of a generation that is not finished are there, too.
    rows=$(wc -l 2>/dev/null <"$folder/evaluations.csv" || echo 1)
    if [ -n "$rss" ] && [ -n "$cpu" ]; then
        echo "$((SECONDS - begun)),$rss,$descriptors,$threads,$((rows - 1)),$cpu" >>"$samples"
    fi
    sleep "$pause"
done
trap - EXIT
wait "$process"

failed=0
python3 - "$samples" "$seconds" "$folder.memory.svg" <<'PYTHON' || failed=1
"""Judges the samples: each quarter's median against the first one's end."""
import csv
import statistics
import sys

rows = [{key: float(value) for key, value in row.items()} for row in csv.DictReader(open(sys.argv[1]))]
length = float(sys.argv[2])
# What comes before the first evaluation, and while the results are written, is not the search.
rows = [row for row in rows if row["evaluations"] > 0 and row["seconds"] < 0.97 * length]
if len(rows) < 16:
    sys.exit("soak.sh: too few samples: the run was too short")
quarter = len(rows) // 4
top = 4 * (max(row["rss_kb"] for row in rows) // 4000 + 1)
line = " ".join(f"{60 + 560 * row['seconds'] / length:.0f},{200 - 170 * row['rss_kb'] / 1000 / top:.1f}" for row in rows)
ticks = "".join(
    f'<text x="{60 + 140 * at}" y="216" text-anchor="middle">{length / 240 * at:g} min</text>'
    f'<text x="54" y="{204 - 42.5 * at}" text-anchor="end">{top / 4 * at:g}</text>'
    f'<path d="M60 {200 - 42.5 * at}h560" stroke="#ddd"/>'
    for at in range(5)
)
with open(sys.argv[3], "w") as figure:
    figure.write(
        '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 660 230" font-family="sans-serif" font-size="12">'
        '<rect width="660" height="230" fill="white"/><text x="60" y="18">Resident memory of the program (MB)</text>'
        f'{ticks}<polyline points="{line}" fill="none" stroke="#0072b2" stroke-width="2"/></svg>\n'
    )
parts = [rows[index * quarter : (index + 1) * quarter] for index in range(4)]


def median(part, key):
    return statistics.median(row[key] for row in part)


def rate(part, *clocks):
    seconds = sum(part[-1][clock] - part[0][clock] for clock in clocks)
    return 60 * (part[-1]["evaluations"] - part[0]["evaluations"]) / seconds


failed = False


def judge(name, first, last, is_good):
    global failed
    failed |= not is_good
    print(f"{name:<24} {first:>12.1f} {last:>12.1f}  {'ok' if is_good else 'TOO MUCH' if name[0] != 'e' else 'TOO LITTLE'}")


print(f"{'':<24} {'2nd quarter':>12} {'4th quarter':>12}")
for key, unit, room in [("rss_kb", "memory, KB", 1.1), ("descriptors", "descriptors", 1.0), ("threads", "threads", 1.0)]:
    first, last = median(parts[1], key), median(parts[3], key)
    judge(unit, first, last, last <= first * room)
first, last = (rate(parts[index], "own_cpu_seconds", "solver_cpu_seconds") for index in (0, 3))
print(f"{'':<24} {'1st quarter':>12} {'4th quarter':>12}")
judge("evaluations a CPU minute", first, last, last >= 0.9 * first)
print(f"{'evaluations a minute':<24} {rate(parts[0], 'seconds'):>12.1f} {rate(parts[3], 'seconds'):>12.1f}")
sys.exit(failed)
PYTHON

if $crowded; then
    target=$(sed -n 's/^target = "\(.*\)"$/\1/p' "$folder/config.toml" | head -n 1)
    mapfile -t scripts < <(find "$folder/candidates" "$folder/defects" -maxdepth 2 -name instance.smt2 -o -path '*/defects/*/reduced.smt2' | sort)
    if [ ${#scripts[@]} -eq 0 ]; then
        echo "soak.sh: no script was too slow, so none can be run again" >&2
        exit 1
    fi
    "$program" matrix "${scripts[@]}" --solver "$target" --limit "$confirm_limit" --jobs 1 --json >"$folder.alone.json"
    python3 - "$folder.alone.json" <<'PYTHON' || failed=1
"""Every script that was too slow among many is too slow alone, or nearly: times of one script differ by some percent."""
import json
import sys
from pathlib import Path

matrix = json.load(open(sys.argv[1]))


def claimed(script):
    """A defect's report claims the confirming limit. The ladder stops a candidate much earlier."""
    if script.name == "reduced.smt2":
        return matrix["limit_seconds"]
    return json.loads(script.with_name("defect.json").read_text())["target_seconds"]


rows = matrix["rows"]
ended = {row["instance"]: row["cells"][0]["seconds"] for row in rows if row["cells"][0]["verdict"] != "slow"}
quick = [script for script, seconds in ended.items() if seconds < 0.8 * claimed(Path(script))]
reduced = sum(row["instance"].endswith("/reduced.smt2") for row in rows)
print(f"too slow among many jobs: {len(rows) - reduced} as found and {reduced} reduced; not so alone: {len(quick)} {' '.join(quick)}".rstrip())
sys.exit(bool(quick))
PYTHON
fi
exit "$failed"
