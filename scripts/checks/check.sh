#!/usr/bin/env bash
# Formatting, lints of all languages, documentation and dependencies (deny.toml), with warnings as errors.
set -euo pipefail
cd "$(dirname "$0")/../.."

scripts/checks/lint.sh
cargo fmt --all --check
cargo clippy --locked --workspace --all-targets -- -D warnings
RUSTDOCFLAGS="-D warnings" cargo doc --locked --no-deps --workspace --exclude mulstringfuzz-fuzz --lib --document-private-items

deny=$(scripts/tool.sh cargo-deny)
PATH=$(dirname "$deny"):$PATH
cargo deny --locked --workspace --log-level error check licenses bans sources
if timeout 120 cargo deny --log-level off fetch db 2>/dev/null; then
    cargo deny --locked --workspace --log-level error check --disable-fetch advisories
else
    echo "check.sh: the database of advisories cannot be reached, so advisories were NOT checked"
fi
echo "check.sh: formatting, lints, documentation, licences and sources are clean"
