#!/bin/sh
# Runs the compiler so that our own code counts the lines that it executes: for `scripts/checks/coverage.sh`.
exec "$@" -Cinstrument-coverage
