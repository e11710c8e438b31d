#!/bin/sh
# Runs the compiler with libFuzzer's instrumentation. These are cargo-fuzz's flags without the sanitizer: the code has no
# `unsafe` that a fuzzer reaches.

# A build script is not linked with libFuzzer.
[ "${CARGO_CRATE_NAME:-}" != build_script_build ] || exec "$@"
exec "$@" --cfg fuzzing -Cpasses=sancov-module \
    -Cllvm-args=-sanitizer-coverage-level=4 \
    -Cllvm-args=-sanitizer-coverage-inline-8bit-counters \
    -Cllvm-args=-sanitizer-coverage-pc-table \
    -Cllvm-args=-sanitizer-coverage-trace-compares \
    -Cllvm-args=-simplifycfg-branch-fold-threshold=0
