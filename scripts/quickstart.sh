#!/usr/bin/env bash
# From a fresh clone to confirmed performance defects and a report, in two runs on the paper's solvers:
#
# 1. the default search, as soon as the program is compiled, with a first report; meanwhile the instrumented Z3 is built at low priority;
# 2. the paper's engine (NSGA-II with coverage and traces) on that Z3, without the defects of the first run.
#
#   scripts/quickstart.sh [OPTION…]    options of `mulstringfuzz fuzz` for both runs, such as --budget 10m or --jobs 1
set -euo pipefail
cd "$(dirname "$0")/.."

step() {
    printf '\n== %d:%02d  %s\n' $((SECONDS / 60)) $((SECONDS % 60)) "$*" >&2
}

# Says that a process is still at work, and the last line of its log, until it ends.
follow() {
    local process=$1 log=$2 waited=0
    while kill -0 "$process" 2>/dev/null; do
        ((waited++ % 15)) || printf '   %d:%02d  %s\n' $((SECONDS / 60)) $((SECONDS % 60)) "$(tail -n 1 "$log")" >&2
        sleep 1
    done
    wait "$process"
}

# What runs in the background has a process group of its own (set -m), so that all of it can be stopped.
background=
trap '[ -z "$background" ] || kill -- -"$background" 2>/dev/null || true' EXIT
in_background() {
    local log=$1
    shift
    : >"$log"
    set -m
    "$@" </dev/null >>"$log" 2>&1 &
    background=$!
    set +m
}

[[ " $* " != *" --help "* && " $* " != *" -h "* ]] || { sed -n '2,/^set/s/^# \{0,1\}//p' "$0" && exit 0; }
scripts/requirements.sh
name=runs/quickstart-$(date +%Y%m%d-%H%M%S)
mkdir -p runs

step "1 of 5: compiling mulstringfuzz"
log=$name.build.log
# The runs are shorter than any optimisation. The tests use the same builds of the dependencies.
in_background "$log" cargo build --locked --config=profile.dev.{incremental,debug-assertions,overflow-checks}=false
follow "$background" "$log" || { tail -n 30 "$log" >&2 && exit 3; }
rm "$log"
program=${CARGO_TARGET_DIR:-target}/debug/mulstringfuzz

# A file, so that the user's options override these.
settings=$name.toml
printf 'target = "z3str3"\nreference = "cvc4"\nbudget = "45s"\n' >"$settings"

step "2 of 5: the default search, on Z3str3 against CVC4"
"$program" setup z3str3 cvc4 >/dev/null
log=$name.setup.log
in_background "$log" nice -n 19 "$program" setup
"$program" fuzz --config "$settings" --instrumented none --out "$name-first" "$@"
page=$("$program" report "$name-first")
echo "First report: $(realpath "$page")"
echo "You can read it now. The next steps wait for the instrumented Z3 and add the paper's search; Ctrl-C skips them."

step "3 of 5: building the instrumented Z3, once for this machine"
if ! follow "$background" "$log"; then
    tail -n 20 "$log" >&2
    echo "quickstart.sh: the instrumented Z3 could not be built; the first run is in $name-first" >&2
    exit 3
fi
background=

step "4 of 5: the paper's engine, with coverage and traces"
# At the paper's limit of 5 s and population of 40, this time would not hold one generation.
printf 'variant = "paper"\nlimit = "1s"\nobserve-limit = "500ms"\npopulation = 20\n' >>"$settings"
"$program" fuzz --config "$settings" --known "$name-first" --out "$name" "$@"

step "5 of 5: the report"
page=$("$program" report "$name-first" "$name" --out "$name-report")
rm "$settings" "$log"
if [ -z "$(find "$name-first/defects" "$name/defects" -name report.md)" ]; then
    echo "No defect was confirmed this time; '$program fuzz --resume $name-first --budget 1h' will find some." >&2
    status=1
fi
echo "Report: $(realpath "$page")"
exit "${status:-0}"
