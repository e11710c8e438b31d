#!/usr/bin/env bash
# Checks that two programs make the same search for each arm of experiments/claims.toml, so that their runs can be pooled.
#
#   scripts/measurements/same-search.sh OLD NEW
#
# OLD searches for 40 s of solver time. NEW replays the run without its scripts, so it must breed and select the same ones.
set -euo pipefail
[ $# = 2 ] || { sed -n '2,/^set/s/^# \{0,1\}//p' "$0" >&2 && exit 2; }

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

for variant in stringfuzz default no-coverage default-crowding; do
    run=$scratch/$variant
    # A short limit gives more generations.
    "$1" fuzz --quiet --target z3str3 --reference cvc4 --generator paper --variant "$variant" --seed 6 --timings 1 \
        --limit 200ms --observe-limit 100ms --solver-budget 40s --no-learn --no-confirm --no-triage --no-hunt --out "$run" >/dev/null
    rm "$run/observations/scripts"
    said=$("$2" fuzz --replay "$run" --out "$run-again" 2>&1) || { echo "$said" >&2 && exit 1; }
    if [[ $said == *"copied as recorded"* ]]; then
        echo "same-search.sh: $2 breeds other scripts in the variant $variant" >&2
        exit 1
    fi

    # Later programs add columns at the end.
    columns=$(head -n 1 "$run/evaluations.csv" | tr , '\n' | wc -l)
    cmp <(cut -d, -f"1-$columns" "$run-again/evaluations.csv") "$run/evaluations.csv"
    cmp "$run-again/populations.csv" "$run/populations.csv"

    echo "$variant: the same $(($(wc -l <"$run/evaluations.csv") - 1)) scripts in $(($(wc -l <"$run/generations.csv") - 1)) generations"
done
