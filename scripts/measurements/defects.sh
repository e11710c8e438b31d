#!/usr/bin/env bash
# Reproduces a folder of results/: runs its campaigns with one job, and copies every cause that they list.
# After an interrupt it continues where it was. PROGRAM names a mulstringfuzz that is built already.
#
#   scripts/measurements/causes.sh causes|regressions|z3str3-hour [CAMPAIGN]
#
# CAMPAIGN names one folder of the result, so that several can run at once. With AGAIN=1 there is no search: the folder's
# reduced scripts get a new triage.
set -euo pipefail
cd "$(dirname "$0")/../.."
[[ ${1:-} =~ ^(causes|regressions|z3str3-hour)$ ]] || { sed -n '2,/^set/s/^# \{0,1\}//p' "$0" >&2 && exit 2; }
result=$1 only=${2:-}
if [ -z "${PROGRAM:-}" ]; then
    scripts/requirements.sh
    cargo build --release --locked
    PROGRAM=${CARGO_TARGET_DIR:-target}/release/mulstringfuzz
fi

# campaign NAME TARGET REFERENCE BUDGET GENERATOR [OTHER VERSION OF THE TARGET…]
campaign() {
    local run=runs/$result/$1 out=results/$result/$1 target=$2 reference=$3 budget=$4 generator=$5 cause file
    [[ -z $only || $only == "$1" ]] || return 0
    shift 5
    "$PROGRAM" setup "$target" "$reference" "$@" >/dev/null
    if [ -n "${AGAIN:-}" ]; then
        run=$run-again
        for cause in "$out"/*/; do
            [ -d "$run/triage" ] || install -D -m 644 "$cause/reduced.smt2" "$run/scripts/$(basename "$cause").smt2"
        done
        "$PROGRAM" triage "$run/scripts" --target "$target" --reference "$reference" --limit 1s --confirm-limit 5s \
            --out "$run/triage" --jobs 1 "${@/#/--also=}" >/dev/null
    else
        if [ -d "$run" ]; then
            "$PROGRAM" fuzz --resume "$run" --jobs 1
        else
            "$PROGRAM" fuzz --target "$target" --reference "$reference" --budget "$budget" --generator "$generator" \
                --variant diverse --instrumented none --seed 1 --jobs 1 --out "$run"
        fi
        [ ! -d "$run/triage" ] || "$PROGRAM" triage "$run" --out "$run/triage" --budget 90s --jobs 1 "${@/#/--also=}" >/dev/null
    fi
    rm -rf "$out"
    # A run without candidates has no list.
    [ -d "$run/triage" ] || return 0
    mkdir -p "$out"
    cp "$run/triage/triage.md" "$out/README.md"
    for cause in "$run"/triage/clusters/*; do
        for file in reduced.smt2 report.md issue.md flamegraph.svg growth.svg; do
            [ ! -f "$cause/$file" ] || install -D -m 644 "$cause/$file" "$out/${cause##*/}/$file"
        done
    done
}

# These verify `unsat`. A name without a version would change what the user's `z3` and `cvc5` mean.
"$PROGRAM" setup z3seq cvc5@1.4.2 z3@5.4.1 cvc4@1.8 cvc4 >/dev/null
if [ "$result" = causes ]; then
    campaign z3 z3@5.5.0 cvc5@1.4.2 8m strings z3@4.16.0 z3@5.4.2
    campaign cvc5 cvc5@1.4.2 z3@5.5.0 8m strings cvc5@1.0.3 cvc5@1.1.2
    campaign z3-bit-vectors z3@5.5.0 bitwuzla@0.10.0 2m qf-bv
    campaign cvc5-bit-vectors cvc5@1.4.2 bitwuzla@0.10.0 2m qf-bv
elif [ "$result" = regressions ]; then
    # The releases in between tell regressions apart.
    python3 scripts/measurements/releases.py z3@4.15.4 cvc5@1.3.2 | xargs "$PROGRAM" setup >/dev/null
    campaign z3 z3@5.5.0 z3@4.15.4 1h all z3@4.16.0 z3@5.4.2
    campaign cvc5 cvc5@1.4.2 cvc5@1.3.2 1h all
else
    campaign causes z3str3 cvc4 1h strings z3str3@4.13.4 z3@5.4.2
fi
