#!/usr/bin/env bash
# Uses the `mulstringfuzz` on the PATH as a program written against the first release would, in the working folder, and keeps all
# that such a program can depend on: help/, printed/, exit-codes.txt and the stored results.
#
# `scripts/releases/record-release.sh` packs what a release leaves. The tests run the same commands on today's program, and compare.
# Options here must stay those of the first release, but in the last parts, which earlier releases skip.
#   --help-only     only help/
#   --no-z3-build   without the instrumented Z3
#   --stored        also default/, work/, general/, niches/, caused/, templates/, grown/ and suspected/: results whose contents chance decides
set -euo pipefail

mkdir help printed seeds twins wrong

# help WORD…: the help of a subcommand and of all below it.
help() {
    local name="mulstringfuzz${*:+ $*}" below
    local file="help/${name// /_}.txt"
    mulstringfuzz "$@" --help >"$file"
    while read -r below; do
        [ "$below" = help ] || help "$@" "$below"
    done < <(sed -n '/^Commands:/,/^$/s/^  \([a-z][a-z0-9-]*\).*/\1/p' "$file")
}

# use NAME ARGUMENT…: keeps the exit code, and what is printed if it is JSON.
use() {
    local name=$1 code=0 file=/dev/null
    shift
    [[ " $* " != *" --json "* ]] || file=printed/$name.json
    mulstringfuzz "$@" >"$file" || code=$?
    echo "$name $code" >>exit-codes.txt
}

cat >seeds/slow.smt2 <<'END'
(set-logic QF_S)
(declare-fun s () String)
(declare-fun t () String)
(assert (str.contains t (str.++ "a" s)))
(check-sat)
END
# Two seeds have one cause, so one defect is confirmed, and it gets a further witness.
cp seeds/slow.smt2 twins/a.smt2
sed 's/"a"/"bc"/' seeds/slow.smt2 >twins/b.smt2
# Z3str3 calls this satisfiable, so their run has a suspect without the help of chance.
echo '(set-logic QF_S)(declare-fun t () String)(assert (str.< t t))(check-sat)' >twins/wrong.smt2
cat >quick.smt2 <<'END'
(set-logic QF_S)
(declare-fun s () String)
(assert (= (str.len s) 1))
(assert (str.prefixof "a" s))
(check-sat)
END
# CVC4 1.8 answers unsat.
cat >wrong/cut.smt2 <<'END'
(set-logic QF_SLIA)
(declare-fun n () Int)
(assert (= "-" (str.++ (str.substr "k" 0 n) "-" (str.substr "k" 0 n))))
(check-sat)
END
echo '(model (define-fun s () String "b"))' >model.smt2
echo '(assert (= 1 "a"))' >ill-sorted.smt2
cat >searches.toml <<'END'
title = "Two searches"
baseline = "no-coverage"
compute = ["results", "comparison"]
scale.tiny = { repeats = 1, measure-limit = "100ms" }
arm = [{ name = "no-coverage", settings = { variant = "no-coverage" } }, { name = "stringfuzz", settings = { variant = "stringfuzz" } }]
[settings]
target = "z3str3"
reference = "cvc4"
instrumented = "none"
population = 4
generations = 1
limit = "100ms"
observe-limit = "100ms"
trace = { max-lines = 200 }
END
cat >hunts.toml <<'END'
title = "One hunt"
compute = ["iterations", "sizes"]
hunt = { minimise = "none" }
grid = { depth = [2], assertions = [2] }
scale.tiny = { repeats = 1, hunt = { instances = 10, limit = "500ms" } }
arm = [{ name = "reduction", hunt = { minimise = "reduction" } }]
defect = [{ name = "cut", seeds = ["wrong/cut.smt2"], solver = "cvc4@1.8", kind = "refutation-unsoundness" }]
END

help
# Batch scripts on clusters call this one, which is not listed.
help experiment task
[ "${1:-}" != --help-only ] || exit 0
limits=(--limit 400ms --confirm-limit 400ms --jobs 1)
counted=()
[ "${1:-}" != --no-z3-build ] || counted=(--instrumented none)
use setup setup z3str3 cvc4 cvc4@1.8 z3seq cvc5@1.0.3 --json
use solvers solvers z3str3 --json
use fuzz-paper fuzz "${counted[@]}" --variant default --seeds seeds --pop 4 --generations 2 "${limits[@]}" --observe-limit 100ms \
    --trace-max-lines 200 --no-confirm --no-triage --no-hunt --out paper --json
plain=(--instrumented none "${limits[@]}" --observe-limit 100ms --trace-max-lines 200)
use fuzz-confirmed fuzz "${plain[@]}" --seeds twins --pop 3 --evaluations 3 --no-triage --no-hunt --out confirmed --fail-on-defect --json
[ "${1:-}" != --stored ] || mulstringfuzz fuzz "${plain[@]}" --seeds seeds --pop 10 --solver-budget 8s --out default >/dev/null
use fuzz-replay fuzz --replay paper --out replayed --json
rm -r replayed
use hunt hunt --seeds wrong --strategy storm --depth 2 --assertions 2 -n 10 --solver cvc4@1.8 --solver z3seq --out hunt \
    --fail-on-defect --json
use triage triage seeds "${limits[@]}" --no-explain --out triage --fail-on-defect --json
use matrix matrix triage --solver z3str3 --solver z3seq --limit 400ms --out matrix --json
use experiment-run experiment run searches.toml --scale tiny --out searches --jobs 1 --json
use experiment-hunts experiment run hunts.toml --scale tiny --out hunts --jobs 1 --json
use experiment-status experiment status searches --json
use experiment-tables experiment tables searches --json
use report report paper --out report --json
use evaluate evaluate quick.smt2 --limit 400ms --json
use explain explain seeds/slow.smt2 --against quick.smt2 --limit 400ms --observe-limit 100ms --budget 10s --out explained --json
use similarity similarity quick.smt2 quick.smt2 --json
use reduce reduce quick.smt2 --keep result --out reduced.smt2 --json
use eval eval quick.smt2 --model model.smt2 --json
use check check quick.smt2 ill-sorted.smt2 --json
use convert convert --dialect smtlib-2.5 quick.smt2
use generate generate strings -n 1 --out generated
use mutate mutate mulstringfuzz quick.smt2 -n 1 --out mutants
use unknown-option fuzz --no-such-option
use existing-folder fuzz --out paper
use missing-solver evaluate quick.smt2 --target z3@4.8.9999
use unwritable report paper --out quick.smt2/below

# What came with the third release.
[ -f help/mulstringfuzz_regress.txt ] || exit 0
mulstringfuzz setup z3@5.4.2 cvc5@1.4.2 >/dev/null
screened=(--target z3@5.4.2 --reference cvc5@1.4.2 --reference small-models --jobs 1)
use fuzz-screened fuzz "${screened[@]}" --pop 1 --generations 0 --no-confirm --no-triage --no-hunt --out screened --json
[ "${1:-}" != --stored ] || mulstringfuzz fuzz "${screened[@]}" --pop 10 --solver-budget 20s --no-hunt --out work >/dev/null
cp -r confirmed witnessed
# A search may give the second seed only a probable cause; a triage examines it.
mulstringfuzz triage witnessed --jobs 1 --no-explain --out witnessed/triage >/dev/null
use regress-fails regress confirmed --target z3str3 --json
use regress-passes regress confirmed --target z3seq --limit 10s
# A slow script would cost ten seconds, for which the export tries its test.
use export export hunt --format z3 --out exported

# What came with the fourth release.
grep -q -e --perturb help/mulstringfuzz_matrix.txt || exit 0
use matrix-perturb matrix quick.smt2 --solver z3seq --perturb 1 --limit 10s --out perturbed --json
mulstringfuzz setup z3@5.5.0 >/dev/null
# Z3 5.4.2 answers this, and 5.5.0 does not.
echo '(declare-const a Int)(declare-const b Int)(declare-const c String)(assert (not (str.prefixof (str.substr c b a) c)))(check-sat)' \
    >regression.smt2

# What came with the fifth release.
if [ -f help/mulstringfuzz_compare.txt ]; then
    compared=(regression.smt2 quick.smt2 --target z3@5.5.0 --reference z3@5.4.2 --limit 1s --jobs 1)
    use compare compare "${compared[@]}" --no-triage --out compared --fail-on-regression --json
    use compare-known compare "${compared[@]}" --no-triage --known compared --out accepted --fail-on-regression
    rm -r accepted
    [ "${1:-}" != --stored ] || mulstringfuzz compare "${compared[@]}" --out caused >/dev/null
fi

# What came with the seventh release.
if [ -f help/mulstringfuzz_mark.txt ]; then
    use mark mark confirmed 1 --filed https://example.org/1 --decisions decisions.toml
    use regress-marked regress confirmed/defects/001 --target z3str3 --decisions decisions.toml --json
fi

[ "${1:-}" = --stored ] || exit 0
# This is slow for Z3str3, and has only the paper's operators.
echo '(declare-const a String)(declare-const b Int)(declare-const c String)(assert (> (str.len a) (str.indexof "a" c b)))(check-sat)' \
    >substr.smt2
mulstringfuzz fuzz --target z3@5.5.0 --reference z3@5.4.2 --generator all --seeds regression.smt2 --limit 1s --confirm-limit 1s \
    --jobs 1 --pop 10 --solver-budget 15s --no-hunt --out general >/dev/null
mulstringfuzz fuzz --variant niches --generator paper --instrumented none --seeds substr.smt2 "${limits[@]}" --pop 4 --generations 2 \
    --no-triage --no-hunt --out niches >/dev/null

# What came with the sixth release.
grep -q growth help/mulstringfuzz_fuzz.txt || exit 0
mulstringfuzz fuzz --target z3@5.5.0 --reference cvc5@1.4.2 --generator growth --jobs 1 --solver-budget 10s --no-confirm \
    --no-triage --no-hunt --out templates >/dev/null
# cvc5 visits each level three times for each visit of the level above.
term=t24
for level in {24..1}; do
    below=t$((level - 1))
    term="(let ((t$level (and (and $below $below) $below))) $term)"
done
echo "(set-logic ALL)(declare-const t0 Bool)(assert $term)(check-sat)" >levels.smt2
mulstringfuzz triage levels.smt2 --target cvc5@1.4.2 --reference cvc4 --jobs 1 --out grown >/dev/null

# The seventh release keeps a search's wrong answers in its store. Z3str3 calls this satisfiable.
[ -f help/mulstringfuzz_mark.txt ] || exit 0
echo '(set-logic QF_S)(declare-fun t () String)(assert (str.< t t))(check-sat)' >less.smt2
mulstringfuzz fuzz --instrumented none --generator seeds --seeds less.smt2 "${limits[@]}" --evaluations 1 --out suspected >/dev/null
