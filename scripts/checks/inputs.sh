#!/usr/bin/env bash
# Gives every .smt2 file of some folders to the subcommands that read scripts, and counts their exit codes. A refusal is a
# proper answer. Exit code 1 if a subcommand refuses everything, fails in another way or runs for 15 minutes.
#
#   scripts/checks/inputs.sh OUT FOLDER…     OUT is a new folder; OUT/log has every command with its output
#
# MULSTRINGFUZZ names the program.
set -euo pipefail

refuse() {
    echo "inputs.sh: $1" >&2
    exit 2
}

[[ $# -ge 2 && $1 != -* ]] || refuse "expected OUT FOLDER…"
program=${MULSTRINGFUZZ:-mulstringfuzz}
command -v "$program" >/dev/null || refuse "there is no program $program: set MULSTRINGFUZZ"
out=$1
shift
for folder in "$@"; do
    [ -d "$folder" ] || refuse "$folder is no folder"
done
mapfile -d '' files < <(find -H "$@" -name '*.smt2' -print0 | sort -z)
[ ${#files[@]} != 0 ] || refuse "there is no .smt2 file in $*"
mkdir "$out" || refuse "OUT must be a new folder within an existing one"
failed=0

run() {
    local name=$1 code=0 proper='^[02]$'
    # It ends with 3 if the solver refuses the script.
    [ "$1" != similarity ] || proper='^[023]$'
    timeout --foreground --kill-after 10s 15m "$program" "$@" >"$out/stdout" 2>"$out/stderr" || code=$?
    [ "$1" != mutate ] || name+=-$2
    echo "$name $code" >>"$out/codes"
    echo "== exit code $code: $*" | cat - "$out/stderr" "$out/stdout" >>"$out/log"
    # A panic on one script of many does not change the exit code.
    if [[ ! $code =~ $proper ]] || grep -qiE 'internal[ -]error|please report' "$out/stdout" "$out/stderr"; then
        echo "inputs.sh: failed, with exit code $code: $*" >&2
        failed=1
    fi
}

# These releases read nearly all theories, so few scripts end at a solver's parser.
target=z3@5.4.1
reference=cvc5@1.5.0
pair=(--target "$target" --reference "$reference" --limit 100ms)
both=(--solver "$target" --solver "$reference" --limit 100ms)

for file in "${files[@]}"; do
    run check "$file"
    run eval "$file" --search
    run convert "$file" --dialect smtlib-2.5
    for strategy in mulstringfuzz stringfuzz storm mixed; do
        run mutate "$strategy" "$file" --count 3
    done
    run reduce "$file" --keep 'script:grep -q assert'
    run evaluate "$file" "${pair[@]}" --no-coverage
    run similarity "$file" "$file" --target "$target" --limit 100ms
    run explain "$file" "${pair[@]}" --budget 200ms
done
run matrix "$@" "${both[@]}"
run triage "$@" "${pair[@]}" --budget 1m --out "$out/triage"
run hunt --seeds "$@" "${both[@]}" --strategy mixed --instances ${#files[@]} --time 2m --out "$out/hunt"
number=0
for folder in "$@"; do
    run fuzz --seeds "$folder" "${pair[@]}" --seed 1 --budget 1m --out "$out/fuzz-$((++number))"
done
# Wrong usage ends with 2 as well, so a renamed option would pass as refusals.
while read -r name; do
    if ! grep -qx "$name 0" "$out/codes"; then
        echo "inputs.sh: no call of $name succeeded: see $out/log" >&2
        failed=1
    fi
done < <(cut -d' ' -f1 "$out/codes" | sort -u)

echo "${#files[@]} scripts; calls, subcommand and exit code:"
sort "$out/codes" | uniq -c
exit "$failed"
