name: Nightly fuzzing
on:
  schedule:
    - cron: "0 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
concurrency: nightly-fuzzing
jobs:
  fuzz:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    env:
      NIGHT: nights/${{ github.run_number }}-${{ github.run_attempt }}
      URL: ${{ vars.MULSTRINGFUZZ_URL }}
    steps:
      - uses: actions/checkout@v5
      - run: cmake -B build -DCMAKE_BUILD_TYPE=Release && cmake --build build -j 4
      - run: |
          rustup update stable
          cargo install --locked --git "$URL" mulstringfuzz
          mulstringfuzz setup z3@5.4.2 cvc5@1.4.2 cvc4@1.8
      - uses: actions/cache/restore@v5
        with:
          path: nights
          key: ${{ env.NIGHT }}
          restore-keys: nights/
      - id: fuzz
        run: |
          mkdir -p nights
          mulstringfuzz fuzz --target ./build/z3 --reference z3@5.4.2 --generator all --budget 1h \
              --known nights --fail-on-defect --out "$NIGHT"
      # A night that fails must be known to the next one.
      - if: ${{ !cancelled() && steps.fuzz.outcome != 'skipped' }}
        uses: actions/cache/save@v5
        with:
          path: nights
          key: ${{ env.NIGHT }}
      - if: ${{ !cancelled() && steps.fuzz.outcome != 'skipped' }}
        run: test ! -f "$NIGHT/summary.md" || cat "$NIGHT/summary.md" >>"$GITHUB_STEP_SUMMARY"
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          path: ${{ env.NIGHT }}
