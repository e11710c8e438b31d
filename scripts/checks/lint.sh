#!/usr/bin/env bash
# Lints shell, Python, C and the nightly workflow, with warnings as errors. The files in scripts/checks/unlinted.txt are older than these checks and exempt.
set -euo pipefail
cd "$(dirname "$0")/../.."
scripts/requirements.sh --lints

shell=() python=() typed=() c=() cpp=()
while IFS= read -r -d '' file; do
    [ -f "$file" ] || continue
    case $file in
    *.sh) shell+=("$file") ;;
    *.py)
        python+=("$file")
        [[ /$file == */tests/* || /$file == */test_*.py ]] || typed+=("$file")
        ;;
    *.c) c+=("$file") ;;
    *.cpp | *.cc) cpp+=("$file") ;;
    *) [[ ! -x $file ]] || ! head -n 1 "$file" | grep -qaE '^#!.*\b(ba)?sh\b' || shell+=("$file") ;;
    esac
done < <(git ls-files -z --cached --others --exclude-standard | grep -zvxFf scripts/checks/unlinted.txt)

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
[ ${#shell[@]} = 0 ] || shellcheck "${shell[@]}"
if [ ${#python[@]} != 0 ]; then
    ruff=$(scripts/tool.sh ruff)
    "$ruff" check --no-cache --line-length 120 "${python[@]}"
fi
for file in "${typed[@]}"; do
    mypy=$(scripts/tool.sh mypy)
    "$mypy" --strict --cache-dir "$scratch" "$file"
done
# Compiled with optimisation, because some warnings need it. Headers are checked where they are included.
for file in "${c[@]}"; do
    gcc -O2 -Wall -Wextra -Werror -c "$file" -o "$scratch/object"
done
for file in "${cpp[@]}"; do
    g++ -O2 -Wall -Wextra -Werror -c "$file" -o "$scratch/object"
done
if actionlint=$(scripts/tool.sh actionlint); then
    "$actionlint" docs/guides/nightly.yml
else
    echo "lint.sh: docs/guides/nightly.yml is not checked: install actionlint or micromamba"
fi
echo "lint.sh: ${#shell[@]} shell, ${#python[@]} Python and $((${#c[@]} + ${#cpp[@]})) C or C++ files are clean"
