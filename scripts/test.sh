#!/usr/bin/env bash
# Installs what the tests need (build tools, a browser and Slurm from Debian, solvers from PyPI, the instrumented Z3) and
# runs all tests. The instrumented build takes some 13 minutes on two cores the first time. It and the solvers stay in the
# user's cache folder, so later runs start at once.
#   --coverage         also counts which of our own lines the tests execute, and prints a table of them
#   --beside COMMAND   runs COMMAND while the tests run, on the CPU time that they leave; it must succeed, too
set -euo pipefail
cd "$(dirname "$0")/.."

coverage=false
beside=
while [ $# -gt 0 ]; do
    case $1 in
    --coverage) coverage=true ;;
    --beside) beside=${2:?test.sh: --beside needs a command} && shift ;;
    *) echo "test.sh: the options are --coverage and --beside COMMAND, not $1" >&2 && exit 2 ;;
    esac
    shift
done

scripts/requirements.sh --tests
target=$(realpath -m "${CARGO_TARGET_DIR:-target}")
if $coverage; then
    rm -rf "$target/coverage"
    mkdir -p "$target/coverage"
    # All processes of one program add to one file.
    export RUSTC_WORKSPACE_WRAPPER=$PWD/scripts/coverage-rustc.sh LLVM_PROFILE_FILE=$target/coverage/counters/%m.profraw
fi
# With one test, so that the dependencies get the features that the tests need and the library is compiled only once.
cargo build --locked --bin mulstringfuzz --test architecture
program=$target/debug/mulstringfuzz

# The solvers are built while the tests are compiled: both have phases that leave a core idle. What runs in the background
# has its own process group (set -m), so that all of it can be stopped.
log=$(mktemp)
trap 'rm -f "$log"' EXIT
set -m
{ "$program" setup && "$program" setup z3str3-libgcov boolector-gcov; } </dev/null >"$log" 2>&1 &
setup=$!
set +m
trap 'kill -- -"$setup" 2>/dev/null || true; rm -f "$log"' EXIT
cargo test --locked --no-run
while kill -0 "$setup" 2>/dev/null; do
    tail -n 1 "$log"
    sleep 20
done
if ! wait "$setup"; then
    cat "$log"
    echo "test.sh: the solvers could not be set up" >&2
    exit 1
fi
trap 'rm -f "$log"' EXIT
tail -n 5 "$log"

if $coverage; then
    cargo test --locked --no-run --message-format=json --quiet |
        sed -n 's/.*"executable":"\([^"]*\)".*/\1/p' >"$target/coverage/programs"
fi

if [ -n "$beside" ]; then
    # Cargo locks its folder while it builds, but not while tests run: the pause lets the tests go first.
    set -m
    (sleep 5 && exec env -u RUSTC_WORKSPACE_WRAPPER -u LLVM_PROFILE_FILE nice -n 19 bash -c "$beside") </dev/null >"$log" 2>&1 &
    other=$!
    set +m
    trap 'kill -- -"$other" 2>/dev/null || true; rm -f "$log"' EXIT
fi
failures=()
cargo test --locked --no-fail-fast || failures+=("the tests failed; see above")
echo "test.sh: the tests ended after $((SECONDS / 60)) minutes"
if $coverage && [ "${#failures[@]}" = 0 ]; then
    scripts/coverage.sh || failures+=("their coverage could not be counted")
fi
if [ -n "$beside" ]; then
    wait "$other" || failures+=("this failed: $beside")
    trap 'rm -f "$log"' EXIT
    cat "$log"
fi
for failure in "${failures[@]}"; do
    echo "test.sh: $failure" >&2
done
[ "${#failures[@]}" = 0 ]
