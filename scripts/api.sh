#!/usr/bin/env bash
# Checks with cargo-semver-checks that programs written against the library of a release still compile (docs/releases.md).
#
#   scripts/api.sh [COMMIT]    default: the last release
set -euo pipefail
cd "$(dirname "$0")/.."

checker=$(scripts/tool.sh cargo-semver-checks)
# The version number says nothing here: whatever it is, no release may break another.
"$checker" semver-checks --package mulstringfuzz --baseline-rev "${1:-6aea6c8}" --release-type minor \
    --current-features internals
