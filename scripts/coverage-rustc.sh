#!/bin/sh
# Runs the compiler so that our own code counts the lines that it executes: for `scripts/test.sh --coverage`.
exec "$@" -Cinstrument-coverage
