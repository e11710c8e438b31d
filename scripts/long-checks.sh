#!/usr/bin/env bash
# The checks that take too long for every change; run them before a release. All run, whichever fails.
set -euo pipefail
cd "$(dirname "$0")/.."

every_gcc() {
    local version compilers=
    for version in 13 14 15; do
        compilers+=$(scripts/tool.sh "g++-$version"): || return
    done
    MULSTRINGFUZZ_TEST_GCC=$compilers scripts/test.sh coverage_equals_gcov::
}

failed=()
scripts/api.sh || failed+=("the library's API")
scripts/packages.sh || failed+=("the wheel and the packaged crate")
every_gcc || failed+=("coverage with every GCC")
MULSTRINGFUZZ_ALL_REPORTS=1 scripts/test.sh reproduction:: || failed+=("the commands of all published defects")
scripts/fuzz.sh 60 || failed+=("timed fuzzing")
scripts/coverage.sh || failed+=("our own line coverage")
for check in "${failed[@]}"; do
    echo "long-checks.sh: failed: $check" >&2
done
[ ${#failed[@]} = 0 ]
