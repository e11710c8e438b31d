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
      COMMIT: ${{ vars.MULSTRINGFUZZ_COMMIT }}
      REFERENCE: z3-5.4.2
    steps:
      - uses: actions/checkout@v7
      # Z3 keeps its tests in another repository.
      - uses: actions/checkout@v7
        with:
          repository: Z3Prover/z3test
          path: z3test
      - run: cmake -B build -DCMAKE_BUILD_TYPE=Release && cmake --build build -j 4
      # Only a reference from the same compiler shows which functions have changed.
      - id: reference
        run: echo "key=$REFERENCE-$(c++ -dumpfullversion)" >>"$GITHUB_OUTPUT"
      - id: built
        uses: actions/cache/restore@v6
        with:
          path: reference/build/z3
          key: ${{ steps.reference.outputs.key }}
      - if: steps.built.outputs.cache-hit != 'true'
        uses: actions/checkout@v7
        with:
          ref: ${{ env.REFERENCE }}
          path: reference
      - if: steps.built.outputs.cache-hit != 'true'
        run: cmake -S reference -B reference/build -DCMAKE_BUILD_TYPE=Release && cmake --build reference/build -j 4
      - if: steps.built.outputs.cache-hit != 'true'
        uses: actions/cache/save@v6
        with:
          path: reference/build/z3
          key: ${{ steps.reference.outputs.key }}
      - id: program
        uses: actions/cache/restore@v6
        with:
          path: ~/.cargo/bin/mulstringfuzz
          key: mulstringfuzz-${{ env.COMMIT }}
      - if: steps.program.outputs.cache-hit != 'true'
        run: rustup update stable && cargo install --locked --git "$URL" --rev "$COMMIT" mulstringfuzz
      - if: steps.program.outputs.cache-hit != 'true'
        uses: actions/cache/save@v6
        with:
          path: ~/.cargo/bin/mulstringfuzz
          key: mulstringfuzz-${{ env.COMMIT }}
      - uses: actions/cache/restore@v6
        with:
          path: |
            nights
            ~/.cache/mulstringfuzz/targets
          key: ${{ env.NIGHT }}
          restore-keys: nights/
      - id: fuzz
        run: |
          sudo apt-get update && sudo apt-get install --yes valgrind    # counts the calls of growth defects
          mulstringfuzz setup cvc5@1.5.0
          mkdir -p nights
          # Nights pass on what they know, except for fixed slow defects. So an old night stays only if it has one.
          find nights -mindepth 1 -maxdepth 1 | sort -V | head -n -7 | while read -r night; do
              compgen -G "$night/defects/[0-9]*" >/dev/null || rm -r "$night"
          done
          # Exit code 1 is a regression, and 5 a night with a doubt.
          mulstringfuzz fuzz --target ./build/z3 --reference ./reference/build/z3 --generator all --seeds z3test/regressions/smt2 \
              --budget 1h --known nights --fail-on-regression --out "$NIGHT"
      # A night that fails must be known to the next one.
      - if: ${{ !cancelled() && steps.fuzz.outcome != 'skipped' }}
        uses: actions/cache/save@v6
        with:
          path: |
            nights
            ~/.cache/mulstringfuzz/targets
          key: ${{ env.NIGHT }}
      - if: ${{ !cancelled() && steps.fuzz.outcome != 'skipped' }}
        run: test ! -f "$NIGHT/summary.md" || cat "$NIGHT/summary.md" >>"$GITHUB_STEP_SUMMARY"
      - if: ${{ failure() && steps.fuzz.outcome == 'failure' }}
        run: |
          test -d "$NIGHT" || exit 0
          mulstringfuzz export "$NIGHT" --format z3 --out new-tests
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          path: |
            ${{ env.NIGHT }}
            new-tests
