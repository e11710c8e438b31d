#!/usr/bin/env bash
# Formatting, lints, documentation and dependencies (deny.toml), with warnings as errors.
set -euo pipefail
cd "$(dirname "$0")/.."

cargo fmt --all --check
cargo clippy --locked --workspace --all-targets -- -D warnings
RUSTDOCFLAGS="-D warnings" cargo doc --locked --no-deps --document-private-items

tools=$(realpath -m "${CARGO_TARGET_DIR:-target}/tools")
PATH=$PATH:$tools/bin
deny=0.19.0
if ! command -v cargo-deny >/dev/null; then
    # The package of conda-forge saves minutes of compiling.
    { command -v micromamba >/dev/null && micromamba create -y -q -p "$tools" -c conda-forge "cargo-deny=$deny"; } ||
        cargo install --locked --debug --root "$tools" "cargo-deny@$deny"
fi
cargo deny --locked --workspace --log-level error check licenses bans sources
if timeout 120 cargo deny --log-level off fetch db 2>/dev/null; then
    cargo deny --locked --workspace --log-level error check --disable-fetch advisories
else
    echo "check.sh: the database of advisories cannot be reached, so advisories were NOT checked"
fi
echo "check.sh: formatting, lints, documentation, licences and sources are clean"
