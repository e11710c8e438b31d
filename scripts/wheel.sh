#!/usr/bin/env bash
# The manual of 0.4.0 offered scripts/releases/wheel.sh under this name.
exec "$(dirname "$0")/releases/wheel.sh" "$@"
