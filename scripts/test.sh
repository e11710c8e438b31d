#!/usr/bin/env bash
# Installs what the tests need and runs them, on the real solvers. Solvers and tools stay in the user's cache folder.
#
#   scripts/test.sh                  all tests and the examples, then the fuzz targets for a fixed number of runs
#   scripts/test.sh --quick          for everyday work: without the slow tests (.config/nextest.toml), Slurm, the browser and fuzzing
#   scripts/test.sh [--quick] WORD…  only the tests that have a WORD in their names; other options go to `cargo nextest run`
#
# The time of each test is in target/nextest/PROFILE/times.xml.
set -euo pipefail
cd "$(dirname "$0")/.."

profile=default
if [ "${1:-}" = --quick ]; then
    profile=quick
    shift
    scripts/requirements.sh
else
    scripts/requirements.sh --tests
fi
nextest=$(scripts/tool.sh cargo-nextest)

# Coverage is checked against the machine's gcov and that of one other GCC.
if [ -z "${MULSTRINGFUZZ_TEST_GCC:-}" ]; then
    other=g++-15
    [[ $(g++ -dumpversion) != 15* ]] || other=g++-13
    if ! MULSTRINGFUZZ_TEST_GCC=$(scripts/tool.sh "$other"); then
        skipped="test.sh: coverage was NOT checked with $other: install it or micromamba, or set MULSTRINGFUZZ_TEST_GCC"
    fi
    export MULSTRINGFUZZ_TEST_GCC
fi

# Many tests wait for a limit or for the disk: one more than there are cores keeps them busy, and memory is the quicker disk.
export NEXTEST_TEST_THREADS=${NEXTEST_TEST_THREADS:-$(($(nproc) + 1))}
if [ -z "${TMPDIR:-}" ] && [ "$(df --output=avail /dev/shm 2>/dev/null | tail -n 1)" -gt 2000000 ] 2>/dev/null &&
    ! findmnt -no OPTIONS /dev/shm | grep -q noexec; then
    TMPDIR=$(mktemp -d /dev/shm/tests.XXXXXX)
    export TMPDIR
    trap 'rm -rf "$TMPDIR"' EXIT
fi

cargo test --locked --no-run --quiet
if [ "$profile" = default ]; then
    "${CARGO_TARGET_DIR:-target}/debug/mulstringfuzz" setup z3str3 cvc4 z3@5.4.1 z3str3-gcov z3str3-libgcov boolector-gcov >/dev/null
fi
"$nextest" nextest run --locked --profile "$profile" "$@"
if [ "$profile" = default ] && [ $# = 0 ]; then
    runs=$(mktemp -d)
    examples=${CARGO_TARGET_DIR:-target}/debug/examples
    "$examples/reduce" | grep -F str.len
    "$examples/campaign" "$runs/campaign" 4
    "$examples/extend" "$runs/extend" 1
    rm -r "$runs"
    scripts/fuzz.sh --ci
fi
[ -z "${skipped:-}" ] || echo "$skipped" >&2
