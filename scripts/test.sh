#!/usr/bin/env bash
# Installs what the tests need (build tools, a browser and Slurm from Debian, solvers from PyPI, the instrumented Z3) and
# runs all tests. The instrumented build takes some 13 minutes on two cores the first time. It and the solvers stay in the
# user's cache folder, so later runs start at once.
#   scripts/test.sh --coverage   also counts which of our own lines the tests execute, and prints a table of them
set -euo pipefail
cd "$(dirname "$0")/.."

scripts/requirements.sh --tests
target=$(realpath -m "${CARGO_TARGET_DIR:-target}")
if [ "${1:-}" = --coverage ]; then
    rm -rf "$target/coverage"
    mkdir -p "$target/coverage"
    # All processes of one program add to one file.
    export RUSTC_WORKSPACE_WRAPPER=$PWD/scripts/coverage-rustc.sh LLVM_PROFILE_FILE=$target/coverage/counters/%m.profraw
fi
# With one test, so that the dependencies get the features that the tests need and the library is compiled only once.
cargo build --locked --bin mulstringfuzz --test architecture
program=$target/debug/mulstringfuzz

# The solvers are built while the tests are compiled: both have phases that leave a core idle.
log=$(mktemp)
trap 'rm -f "$log"' EXIT
{ "$program" setup && "$program" setup z3str3-libgcov boolector-gcov; } >"$log" 2>&1 &
setup=$!
trap 'kill "$setup" 2>/dev/null || true; rm -f "$log"' EXIT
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

cargo test --locked --no-fail-fast
if [ "${1:-}" = --coverage ]; then
    cargo test --locked --no-run --message-format=json --quiet |
        sed -n 's/.*"executable":"\([^"]*\)".*/\1/p' >"$target/coverage/programs"
    scripts/coverage.sh
fi
