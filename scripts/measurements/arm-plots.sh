#!/usr/bin/env bash
# Draws the plots that show only some arms of an experiment. results.sh and stored-runs.sh call it.
#
#   scripts/measurements/arm-plots.sh PROGRAM LIST EXPERIMENT PLOTS
#
# Each line of LIST, if that file exists, has a folder to make in PLOTS, the arms, and the plots.
set -euo pipefail
shopt -s nullglob
program=$1 list=$2 experiment=$3 plots=$4
[ -f "$list" ] || exit 0
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

while read -r folder arms names; do
    for arm in ${arms//,/ }; do
        # An experiment that was run with --arms may lack one.
        [ -d "$experiment/runs/$arm" ] || continue 2
    done
    "$program" report "$experiment" --arms "$arms" --out "$scratch/$folder" </dev/null >/dev/null
    mkdir -p "$plots/$folder"
    for name in ${names//,/ }; do
        cp "$scratch/$folder/plots/$name".* "$plots/$folder/"
    done
done < <(grep -v '^#' "$list")
