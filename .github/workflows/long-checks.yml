# The checks that take too long for every change are in scripts/checks/long-checks.sh; this calls it.
name: long checks
on:
  schedule:
    - cron: "0 3 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  all:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
      # The library is compared with that of a release.
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: mamba-org/setup-micromamba@v3
      - run: sudo scripts/requirements.sh --tests --long
      - run: scripts/checks/long-checks.sh
