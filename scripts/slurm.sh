#!/usr/bin/env bash
# The manual of 0.4.0 offered scripts/checks/slurm.sh under this name.
exec "$(dirname "$0")/checks/slurm.sh" "$@"
