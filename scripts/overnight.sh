#!/usr/bin/env bash
# The manual of 0.4.0 offered scripts/measurements/stored-runs.sh under this name.
exec "$(dirname "$0")/measurements/stored-runs.sh" "$@"
