#!/usr/bin/env bash
# Takes experiments/overnight.toml from one machine to the next, and examines the timeouts of its result sets.
# results/overnight/README.md has the order of the commands.
#
#   scripts/measurements/stored-runs.sh restore           unpacks the stored runs that runs/overnight-workstation lacks
#   scripts/measurements/stored-runs.sh store             packs each run whose search is over into results/overnight/runs
#   scripts/measurements/stored-runs.sh report            writes the tables, the plots and the report of the stored runs
#   scripts/measurements/stored-runs.sh causes            counts the causes in each result set
#   scripts/measurements/stored-runs.sh long ARM [LIMIT]  runs three timeouts of the arm's first result set for LIMIT (default 2400s)
#
# EXPERIMENT=NAME-SCALE selects runs/NAME-SCALE and results/NAME instead.
# MULSTRINGFUZZ names the program; the default is a release build.
set -euo pipefail
shopt -s nullglob
cd "$(dirname "$0")/../.."
name=${EXPERIMENT:-overnight-workstation}
experiment=runs/$name
results=results/${name%-*}
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

fail() {
    echo "stored-runs.sh: $1" >&2
    exit 2
}

find_program() {
    [ -n "${MULSTRINGFUZZ:-}" ] || cargo build --release --locked
    program=${MULSTRINGFUZZ:-${CARGO_TARGET_DIR:-target}/release/mulstringfuzz}
    program=$(realpath -se "$(command -v "$program")" 2>/dev/null) || fail "MULSTRINGFUZZ names no program"
}

# Prints ARM/NNN of each run that is in one of these phases, and in which no process works.
runs_in() {
    [ -f "$experiment/experiment.toml" ] || fail "$experiment has no experiment: restore or run it first"
    "$program" experiment status "$experiment" --json | python3 -c '
import json, sys
for run in json.load(sys.stdin)["runs"]:
    if run["phase"] in sys.argv and not run["running"]:
        print("{arm}/{repeat:03}".format(**run))' "$@"
}

find_searched_runs() {
    runs=$(runs_in measuring triaging finished)
    [ -n "$runs" ] || fail "no search in $experiment is over, or a process still works there"
}

restore() {
    local experiment=$1
    [ -f "$results/format" ] || fail "$results has no stored run"
    rm -rf "$experiment/unpacking"
    mkdir -p "$experiment/runs"
    [ -f "$experiment/experiment.toml" ] || cp "$results/format" "$results/experiment.toml" "$experiment/"
    for archive in "$results"/runs/*/*.tar.gz; do
        run=${archive#"$results"/}
        run=$experiment/${run%.tar.gz}
        [ ! -e "$run" ] || continue
        mkdir -p "$experiment/unpacking" "$(dirname "$run")"
        tar -xzf "$archive" -C "$experiment/unpacking"
        mv "$experiment/unpacking" "$run"
        echo "restored $run"
    done
}

# Prints a number that grows while the archive's run is measured and triaged.
progress() {
    { tar -xzOf "$1" ./result_set.csv ./triaged.json ./census.json 2>/dev/null || true; } | wc -l
}

store() {
    find_searched_runs
    for run in $runs; do
        copy=$scratch/$run archive=$results/runs/$run.tar.gz
        mkdir -p "$copy" "$(dirname "$archive")"
        # Only a search that goes on needs the observations, which are tens of megabytes. No table needs the lists of lines.
        tar -c -C "$experiment/runs/$run" --exclude={./observations,./checkpoint,./coverage.info,./coverage.csv,./log.jsonl,./report} . | tar -x -C "$copy"
        sed -i -E -f scripts/measurements/portable-environment.sed "$copy/environment.json"
        # Equal runs give equal bytes, so that git keeps each once.
        tar -c -C "$copy" --sort=name --mtime=@0 --owner=0 --group=0 --numeric-owner . | gzip -9n >"$archive.new"
        if [ "$(progress "$archive.new")" -lt "$(progress "$archive")" ]; then
            rm "$archive.new"
            echo "kept $archive, which has more results: delete $experiment/runs/$run and restore it" >&2
            continue
        fi
        mv "$archive.new" "$archive"
        echo "stored $archive"
    done
    cp "$experiment/format" "$experiment/experiment.toml" "$results/"
}

# The stored runs name no folder of this machine, so neither does their report.
report() {
    restore "$scratch/$experiment" >/dev/null
    (cd "$scratch" && "$program" experiment tables "$experiment" && "$program" report "$experiment") >/dev/null ||
        fail "the report reads the runs in $results/runs: store a finished run first"
    rm -rf "$results/tables" "$results/plots"
    cp -R "$scratch/$experiment"/{tables,report/plots} "$results/"
    # These have a row for each script, and the archives have the same.
    rm -f "$results"/plots/{defects,scatter}.csv
    scripts/measurements/arm-plots.sh "$program" "$results/arm-plots.txt" "$scratch/$experiment" "$results/plots"
    # The runs' files are in archives here, so links to them become text.
    sed -E 's,<a href="(\.\./runs/[^"]*|plots/(defects|scatter)\.csv)",<a,g' "$scratch/$experiment/report/report.html" >"$results/report.html"
    echo "wrote $results/report.html, tables and plots"
}

# The experiment's triage has a budget, and reaches few of a run's candidates. This one examines a whole result set.
causes() {
    find_searched_runs
    mkdir -p "$results/causes"
    for run in $runs; do
        list=$results/causes/${run/\//-}.md out=$experiment/causes/$run
        if [ ! -f "$list" ]; then
            "$program" triage "$experiment/runs/$run/population" --target z3str3 --reference cvc4 \
                --limit 5s --confirm-limit 5s --no-explain --out "$out" >/dev/null
            sed -E -f scripts/measurements/drop-links.sed "$out/triage.md" >"$scratch/list"
            mv "$scratch/list" "$list"
        fi
        echo "$list:$(sed -n '1s/^#//p' "$list")"
    done
}

long() {
    local arm=$1 limit=$2 run=$experiment/runs/$1/001
    runs=$(runs_in triaging finished)
    [ -d "$run" ] || fail "there is no $run: name an arm that has run"
    grep -qxF "$arm/001" <<<"$runs" || fail "the result set of $run is not measured, or a process still works there"
    mapfile -t ids < <(awk -F, '$3 == "timeout" { printf "%06d\n", $1 }' "$run/result_set.csv" | sort)
    [ ${#ids[@]} != 0 ] || fail "the result set of $run has no timeout"
    mkdir -p "$results/long"
    # The oldest, the middle one and the newest: nothing that is measured affects the choice.
    for id in $(printf '%s\n' "${ids[0]}" "${ids[${#ids[@]} / 2]}" "${ids[-1]}" | uniq); do
        table=$results/long/$arm-$id-$limit.csv
        if [ ! -f "$table" ]; then
            "$program" matrix "$run/population/$id.smt2" --solver z3str3 --limit "$limit" --quiet --out "$scratch/$id" >/dev/null
            cp "$scratch/$id/matrix.csv" "$table"
        fi
        tail -n 1 "$table"
    done
}

case ${1:-}:$# in
restore:1) restore "$experiment" ;;
store:1 | report:1 | causes:1)
    find_program
    "$1"
    ;;
long:[23])
    find_program
    long "$2" "${3:-2400s}"
    ;;
*) fail "expected restore, store, report, causes, or long ARM [LIMIT]" ;;
esac
