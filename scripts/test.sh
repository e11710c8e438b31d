#!/usr/bin/env bash
# Installs what the tests need and runs them. Solvers and tools stay in the user's cache folder.
#
#   scripts/test.sh --quick   the tests that need no solver: unit tests, tests/engine/runs/ and tests/integration/solver_free/
#   scripts/test.sh           those, the tests on real solvers, and the examples
#   scripts/test.sh --whole   also the long tests, and every case of each sweep. They need the instrumented Z3, a browser, TeX and Slurm.
#
# Further arguments go to `cargo nextest run`: a WORD selects the tests that have it in their names.
# The time of each integration test is in target/nextest/*/times.xml.
set -euo pipefail
cd "$(dirname "$0")/.."
programs=${CARGO_TARGET_DIR:-target}/debug

tier=usual
further=()
for argument in "$@"; do
    case $argument in
    -h | --help) sed -n '2,/^set/s/^# \{0,1\}//p' scripts/test.sh && exit ;;
    --quick | --whole) tier=${argument#--} ;;
    *) further+=("$argument") ;;
    esac
done
set -- "${further[@]}"

# Many tests wait for a limit or for the disk: one more than there are cores keeps them busy, and memory is the quicker disk.
export NEXTEST_TEST_THREADS=${NEXTEST_TEST_THREADS:-$(($(nproc) + 1))}
if [ -z "${TMPDIR:-}" ] && [ "$(df --output=avail /dev/shm 2>/dev/null | tail -n 1)" -gt 2000000 ] 2>/dev/null &&
    ! findmnt -no OPTIONS /dev/shm | grep -q noexec; then
    TMPDIR=$(mktemp -d /dev/shm/tests.XXXXXX)
    export TMPDIR
    trap 'rm -rf "$TMPDIR"' EXIT
fi

cache=${MULSTRINGFUZZ_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/mulstringfuzz}

# run_tests PROFILE ARGUMENT…
run_tests() {
    "$nextest" nextest run --locked --lib --test integration --profile "$@"
}

# No solver can be found or installed below this path, so a test that needs one fails.
deny_solvers() {
    export MULSTRINGFUZZ_CACHE=/dev/null/quick-tests-need-no-solver
}

# Most unit tests take less time than starting a process, so here those of a crate share one.
run_quick_tests() {
    local built program output
    built=$(cargo test --locked --lib --test integration --no-run --message-format=json-render-diagnostics)
    while read -r program; do
        # The crates below the root compile their test data in, but for one snapshot, which the usual tier always checks.
        if [[ $tier == quick && $program == */msf_* && $program.passed -nt $program ]]; then
            echo "${program##*/}: unchanged since it passed"
            continue
        fi
        output=$("$program" --quiet --skip engine_tests::report_page:: </dev/null 2>&1) || { echo "$output" >&2 && exit 101; }
        echo "${program##*/}: ${output##*test result: }"
        touch "$program.passed"
    done < <(grep -F '"kind":["lib"]' <<<"$built" | sed -n 's/.*"executable":"\([^"]*\)".*/\1/p')
    run_tests quick --filterset 'kind(test)'
}

run_examples() {
    local runs
    runs=$(mktemp -d)
    "$programs/examples/reduce" | grep -F str.len
    "$programs/examples/campaign" "$runs/campaign" 1
    "$programs/examples/extend" "$runs/extend" 1
    rm -r "$runs"
}

set_up() {
    "$programs/mulstringfuzz" setup z3str3 cvc4 "$@" >/dev/null
}

case $tier in
quick) scripts/requirements.sh ;;
usual) scripts/requirements.sh --tests ;;
whole) scripts/requirements.sh --tests --long ;;
esac
nextest=$(scripts/tool.sh cargo-nextest)

if [ "$tier" = quick ]; then
    deny_solvers
    if [ $# = 0 ]; then
        run_quick_tests
    else
        run_tests quick "$@"
    fi
    exit
fi

cargo test --locked --no-run

# What is installed decides what the program does: it uses an instrumented Z3 wherever it finds one. So each tier has a cache of its own.
if [ "$tier" = whole ]; then
    export MULSTRINGFUZZ_CACHE=$cache/long-tests
    set_up z3@5.4.1 boolector-gcov z3str3-gcov z3str3-libgcov
    # Stored runs of the releases go on only with the lines that they have counted.
    MULSTRINGFUZZ_CACHE=$cache/long-tests/separate MULSTRINGFUZZ_UNITY=0 set_up z3str3-gcov
    MULSTRINGFUZZ_WHOLE_SWEEPS=1 run_tests default --run-ignored all "$@"
    exit
fi

export MULSTRINGFUZZ_CACHE=$cache/tests
set_up z3@5.4.1 boolector-gcov
if [ $# = 0 ]; then
    (deny_solvers && run_quick_tests)
    run_tests solvers
    run_examples
else
    run_tests default "$@"
fi
