#!/usr/bin/env bash
# Installs what the tests need and runs them. Solvers and tools stay in the user's cache folder.
#
#   scripts/test.sh --quick   the tests that need no solver: unit tests, tests/engine/runs/ and tests/integration/solver_free/
#   scripts/test.sh           those, then the tests on real solvers, the examples, and seeded runs of the fuzz targets
#   scripts/test.sh --whole   all tests, with the long ones and with every case of each sweep (scripts/checks/long-checks.sh)
#
# Further arguments go to `cargo nextest run`: a WORD selects the tests that have it in their names.
# With any of them the long tests are not left out, and the examples and fuzz targets do not run.
# The time of each test is in target/nextest/*/times.xml.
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
        if [[ $program == */msf_* && $program.passed -nt $program ]]; then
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
    "$programs/examples/campaign" "$runs/campaign" 4
    "$programs/examples/extend" "$runs/extend" 1
    rm -r "$runs"
}

# Coverage is checked against the machine's gcov and that of one other GCC.
find_other_gcc() {
    local other=g++-15
    [[ $(g++ -dumpversion) != 15* ]] || other=g++-13
    if ! MULSTRINGFUZZ_TEST_GCC=$(scripts/tool.sh "$other"); then
        skipped="test.sh: coverage was NOT checked with $other: install it or micromamba, or set MULSTRINGFUZZ_TEST_GCC"
    fi
    export MULSTRINGFUZZ_TEST_GCC
}

if [ "$tier" = quick ]; then
    scripts/requirements.sh
    nextest=$(scripts/tool.sh cargo-nextest)
    deny_solvers
    if [ $# = 0 ]; then
        run_quick_tests
    else
        run_tests quick "$@"
    fi
    exit
fi

scripts/requirements.sh --tests
nextest=$(scripts/tool.sh cargo-nextest)
[ -n "${MULSTRINGFUZZ_TEST_GCC:-}" ] || find_other_gcc
cargo test --locked --no-run --quiet
"$programs/mulstringfuzz" setup z3str3 cvc4 z3@5.4.1 z3str3-gcov z3str3-libgcov boolector-gcov >/dev/null

[ "$tier" != whole ] || export MULSTRINGFUZZ_WHOLE_SWEEPS=1
if [ "$tier" = usual ] && [ $# = 0 ]; then
    (deny_solvers && run_tests quick)
    run_tests solvers
    run_examples
    scripts/checks/fuzz.sh --ci
else
    scripts/requirements.sh --long
    run_tests default --run-ignored all "$@"
fi
[ -z "${skipped:-}" ] || echo "$skipped" >&2
