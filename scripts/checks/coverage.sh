#!/usr/bin/env bash
# Runs the README's tests, prints how many lines and functions of each module they executed, and writes the lines to
# target/coverage/lcov.info. Files named tests.rs are left out; test modules within other files count as code.
set -euo pipefail
cd "$(dirname "$0")/../.."

folder=$(realpath -m "${CARGO_TARGET_DIR:-target}/coverage")
# The format of the counters changes with LLVM's version, so the tools must be the compiler's.
version=$(rustc -vV | sed -n 's/^LLVM version: \([0-9]*\).*/\1/p')
tool() {
    command -v "$(rustc --print target-libdir)/../bin/$1" || command -v "$1-$version"
}
if ! profdata=$(tool llvm-profdata) || ! cov=$(tool llvm-cov); then
    echo "coverage.sh: LLVM's tools are missing: run \`rustup component add llvm-tools\`, or install llvm-$version" >&2
    exit 1
fi

rm -rf "$folder"
mkdir -p "$folder"
# All processes of one program add to one file.
export RUSTC_WORKSPACE_WRAPPER=$PWD/scripts/checks/coverage-rustc.sh LLVM_PROFILE_FILE=$folder/counters/%m.profraw
scripts/test.sh
cargo test --locked --no-run --message-format=json --quiet | sed -n 's/.*"executable":"\([^"]*\)".*/\1/p' >"$folder/programs"

# A process that a test killed may have left a torn file.
"$profdata" merge --sparse --failure-mode=all "$folder"/counters/*.profraw -o "$folder/tests.profdata"
mapfile -t programs <"$folder/programs"
"$cov" export --format=lcov --instr-profile "$folder/tests.profdata" --ignore-filename-regex '/tests(\.rs$|/)' \
    "${programs[@]/#/--object=}" --sources src crates >"$folder/lcov.info"
awk -F: -v root="$(pwd -P)/" '
    function row(name, key) {
        return sprintf("%-24s %7d %7d %6.1f %% %10d %6.1f %%", name, sum["LF", key], sum["LF", key] - sum["LH", key],
            100 * sum["LH", key] / sum["LF", key], sum["FNF", key], 100 * sum["FNH", key] / sum["FNF", key])
    }
    $1 == "SF" { module = substr($0, length("SF:" root) + 1)
        sub(/^crates\//, "", module); sub(/src\//, "", module); match(module, /^[a-z_]+(\/[a-z_]+)?/)
        module = substr(module, 1, RLENGTH); modules[module] }
    $1 ~ /^(LF|LH|FNF|FNH)$/ { sum[$1, module] += $2; sum[$1, "*"] += $2 }
    END {
        printf "%-24s %7s %7s %8s %10s %8s\n", "module", "lines", "missed", "covered", "functions", "covered"
        fflush()
        for (module in modules) print row(module, module) | "sort"
        close("sort")
        print row("all", "*")
    }' "$folder/lcov.info"
