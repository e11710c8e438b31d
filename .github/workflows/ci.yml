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
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v4
      # Solvers and the instrumented build: made once for each set of profiles.
      - uses: actions/cache@v4
        with:
          path: ~/.cache/mulstringfuzz
          key: solvers-${{ hashFiles('src/solver/profiles.toml', 'gcov-tools/**', 'launchers/**') }}
          restore-keys: solvers-
      - run: sudo scripts/requirements.sh --tests
      - run: rustup component add llvm-tools
      - run: .ci/run
