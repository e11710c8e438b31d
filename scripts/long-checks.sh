#!/usr/bin/env bash
# The checks that take too long for every change; run them before a release. All run, whichever fails.
set -euo pipefail
cd "$(dirname "$0")/.."

# One run of all tests serves the whole sweeps, the check of coverage with every GCC, and our own line coverage.
run_whole_sweeps() {
    local version compilers=
    for version in 13 14 15; do
        compilers+=$(scripts/tool.sh "g++-$version"): || return
    done
    MULSTRINGFUZZ_WHOLE_SWEEPS=1 MULSTRINGFUZZ_TEST_GCC=$compilers scripts/coverage.sh
}

failed=()
scripts/api.sh || failed+=("the library's API")
scripts/packages.sh || failed+=("the wheel and the packaged crate")
run_whole_sweeps || failed+=("the tests with whole sweeps and every GCC")
scripts/fuzz.sh 60 || failed+=("timed fuzzing")
for check in "${failed[@]}"; do
    echo "long-checks.sh: failed: $check" >&2
done
[ ${#failed[@]} = 0 ]
