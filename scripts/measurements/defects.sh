#!/usr/bin/env bash
# Reproduces a list of results/defects: an hour of the default search with one job.
#
#   scripts/measurements/defects.sh PROGRAM z3|cvc5|cvc5-z3|z3str3 [STEP…]
#
# The steps are `search` and `publish`; the default is both. The run stays in runs/defects,
# and a search that was interrupted continues.
set -euo pipefail

fail() {
    echo "defects.sh: $1" >&2
    exit 2
}

[[ $# -ge 2 && $2 =~ ^(z3|cvc5|cvc5-z3|z3str3)$ ]] || { sed -n '2,/^set/s/^# \{0,1\}//p' "$0" >&2 && exit 2; }
program=$(realpath -se "$(command -v "$1")")
name=$2
shift 2
[ $# != 0 ] || set -- search publish
for step in "$@"; do
    [[ $step =~ ^(search|publish)$ ]] || fail "$step is no step: name search or publish"
done

cd "$(dirname "$0")/../.."
run=runs/defects/$name
list=results/defects/$name

case $name in
z3)
    target=z3@5.5.0
    options=(--reference z3@4.15.4 --generator all)
    ;;
cvc5)
    target=cvc5@1.5.0
    options=(--reference cvc5@1.3.2 --generator all)
    ;;
cvc5-z3)
    target=cvc5@1.5.0
    options=(--reference z3@5.5.0 --generator all)
    ;;
z3str3)
    target=z3str3@4.8.10
    options=(--reference cvc4@1.6 --generator strings --instrumented none)
    ;;
esac

search() {
    # The releases in between tell changes apart, and the other solvers verify answers.
    "$program" setup z3str3 z3seq cvc4 cvc4@1.8 cvc5@1.3.{2..4} cvc5@1.4.{0..2} cvc5@1.5.0 \
        z3@4.{15.4,15.8,16.0} z3@5.{0.0,1.0} z3@5.3.{0..3} z3@5.4.{0..2} z3@5.5.0 >/dev/null

    if [ -d "$run" ]; then
        "$program" fuzz --resume "$run" --jobs 1
    else
        "$program" fuzz --target "$target" "${options[@]}" --budget 1h --seed 1 --jobs 1 --out "$run"
    fi
}

# Prints the numbers of the confirmed defects that are not ranked last, the first of the list first.
print_listed() {
    python3 -c '
import json, sys
for defect in json.load(sys.stdin)["defects"]:
    if defect["confirmed"] and not defect["cause"].get("folded"):
        print("{number:03}".format(**defect))' <"$run/triage/triage.json"
}

publish_findings() {
    local number
    sed -nE 's,^\| \[([0-9]+)\]\(\.\./hunt/.*,\1,p' "$run/triage/triage.md" | while read -r number; do
        cp "$run/hunt/findings/$number/finding.md" "$list/finding-$number.md"
        sed -i "s,(../hunt/findings/$number/finding.md),(finding-$number.md)," "$list/README.md"
    done
}

# The archive has the defect store, from which `triage` writes all reports. The other records take over 100 MB.
pack_run() {
    local copy
    copy=$(mktemp -d)
    cp -Rp "$run"/{format,config.toml,environment.json,summary.json,defects.jsonl} "$copy"
    [ ! -d "$run/hunt" ] || cp -Rp "$run/hunt" "$copy"
    sed -i -E -f scripts/measurements/portable-environment.sed "$copy/environment.json"

    tar -c -C "$copy" --sort=name --owner=0 --group=0 --numeric-owner . | xz -9e >"$list/run.tar.xz"
    rm -r "$copy"
}

publish() {
    local numbers number folder evidence
    # This examines nothing more, but has the program write all reports anew.
    "$program" triage "$run" --out "$run/triage" --budget 1ms >/dev/null

    mapfile -t numbers < <(print_listed)
    [ ${#numbers[@]} != 0 ] || fail "$run lists no defect: search first"

    rm -rf "$list"
    mkdir -p "$list"
    cp "$run/triage/triage.md" "$list/README.md"
    for number in "${numbers[@]}"; do
        folder=$run/triage/clusters/$number
        # The script of a growth defect has megabytes, and its issue has a program that prints it.
        evidence=reduced.smt2
        [ ! -f "$folder/grow.py" ] || evidence=growth.svg
        install -D -m 644 -t "$list/$number" "$folder"/{"$evidence",issue.md}
        sed -i "s,(clusters/$number/report.md),($number/issue.md)," "$list/README.md"
    done
    publish_findings
    sed -i -E -f scripts/measurements/drop-links.sed "$list/README.md"

    # Flame graphs are large, so only the first report keeps its own.
    find "$run/triage/clusters/${numbers[0]}" \( -name report.md -o -name flamegraph.svg \) -exec cp -t "$list/${numbers[0]}" {} +
    for number in "${numbers[@]:1:4}"; do
        grep -vF '(flamegraph.svg)' "$run/triage/clusters/$number/report.md" | cat -s >"$list/$number/report.md"
    done

    pack_run
}

for step in "$@"; do
    case $step in
    search) search ;;
    publish) publish ;;
    esac
done
