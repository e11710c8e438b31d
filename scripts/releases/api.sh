#!/usr/bin/env bash
# Checks with cargo-semver-checks that programs written against the library of a release still compile (docs/reference/releases.md).
#
#   scripts/releases/api.sh [COMMIT]    default: the last release
#
# The folder $MULSTRINGFUZZ_API (default: target/api) keeps the compiled dependencies and the description of each release.
set -euo pipefail
cd "$(dirname "$0")/../.."

commit=$(git rev-parse --verify "${1:-39214868}^{commit}")
folder=$(realpath -m "${MULSTRINGFUZZ_API:-${CARGO_TARGET_DIR:-target}/api}")
mkdir -p "$folder"

# rustdoc's JSON is unstable. Only rustdoc may use unstable features, so that dependencies are built as usual.
printf '#!/bin/sh\nRUSTC_BOOTSTRAP=1 exec rustdoc "$@"\n' >"$folder/rustdoc"
chmod +x "$folder/rustdoc"

# Writes the description of the library in the folder $1 to the file $2. The checker would build all dependencies anew for each side.
describe() (
    cd "$1"
    export CARGO_TARGET_DIR=$folder/build RUSTDOC=$folder/rustdoc
    # Cargo would take one side's build script for the other's.
    cargo clean --quiet --locked --package mulstringfuzz
    cargo rustdoc --locked --lib --all-features -- \
        -Z unstable-options --output-format json --document-private-items --document-hidden-items --cap-lints allow
    mv "$CARGO_TARGET_DIR/doc/mulstringfuzz.json" "$2"
)

baseline=$folder/$commit-$(rustdoc --version | cut -d' ' -f2).json
if [ ! -e "$baseline" ]; then
    rm -rf "$folder/source" && mkdir "$folder/source"
    git archive "$commit" | tar -x -C "$folder/source"
    describe "$folder/source" "$baseline"
    rm -rf "$folder/source"
fi
describe . "$folder/current.json"

# The version number says nothing here: whatever it is, no release may break another.
checker=$(scripts/tool.sh cargo-semver-checks)
"$checker" semver-checks --baseline-rustdoc "$baseline" --current-rustdoc "$folder/current.json" --release-type minor
