#!/usr/bin/env bash
# The checks that take too long for every change; run them before a release. All run, whichever fails.
#
#   scripts/checks/long-checks.sh [CHECK…]    default: all
#
#   fuzzing    a minute for each fuzz target
#   packages   the wheel and the crate install, and confirm a defect
#   tests      scripts/test.sh --whole, with GCC 12 to 16
#
# The output of each check is in target/long-checks/.
set -euo pipefail
cd "$(dirname "$0")/../.."
logs=${CARGO_TARGET_DIR:-target}/long-checks

all=(fuzzing packages tests)
[ $# != 0 ] || set -- "${all[@]}"
for name in "$@"; do
    if [[ " ${all[*]} " != *" $name "* ]]; then
        sed -n '2,/^set/s/^# \{0,1\}//p' scripts/checks/long-checks.sh >&2
        [[ $name == -h || $name == --help ]] && exit
        echo "long-checks.sh: there is no check $name" >&2
        exit 2
    fi
done

run_whole_tests() {
    local version compilers=
    for version in 13 14 15 16; do
        compilers+=$(scripts/tool.sh "g++-$version"): || return
    done
    MULSTRINGFUZZ_TEST_GCC=$compilers scripts/test.sh --whole
}

run_check() {
    case $1 in
    fuzzing) scripts/checks/fuzz.sh 60 ;;
    packages) scripts/releases/packages.sh ;;
    tests) run_whole_tests ;;
    esac
}

mkdir -p "$logs"
failed=0
for name in "$@"; do
    began=$SECONDS
    if run_check "$name" >"$logs/$name.log" 2>&1; then
        echo "long-checks.sh: $name passed in $((SECONDS - began)) s"
    else
        tail -n 40 "$logs/$name.log" >&2
        echo "long-checks.sh: $name failed; see $logs/$name.log" >&2
        failed=1
    fi
done
exit $failed
