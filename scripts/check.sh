#!/usr/bin/env bash
# Formatting, lints and documentation, with warnings as errors.
set -euo pipefail
cd "$(dirname "$0")/.."

cargo fmt --all --check
cargo clippy --locked --workspace --all-targets -- -D warnings
RUSTDOCFLAGS="-D warnings" cargo doc --locked --no-deps --document-private-items
if command -v cargo-deny >/dev/null; then
    cargo deny --locked --log-level error check licenses bans sources
else
    echo "check.sh: cargo-deny is not installed, so the dependencies were not checked"
fi
echo "check.sh: formatting, lints and documentation are clean"
