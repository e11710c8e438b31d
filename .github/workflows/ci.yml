# What the project asks of every change is in .ci/run; this calls it.
name: ci
on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  all:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      # Solvers: made once for each set of profiles.
      - uses: actions/cache@v6
        with:
          path: ~/.cache/mulstringfuzz
          key: solvers-${{ hashFiles('crates/solvers/src/solver/profiles.toml', 'gcov-tools/**', 'crates/solvers/launchers/**') }}
          restore-keys: solvers-
      - uses: actions/cache@v6
        with:
          path: target
          key: target-${{ hashFiles('Cargo.lock', 'rust-toolchain.toml') }}
      - run: sudo scripts/requirements.sh --tests --lints
      - run: .ci/run
