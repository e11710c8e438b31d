#!/usr/bin/env bash
# Builds a Python wheel that holds the program, and prints its path. `pip install` takes it without Rust.
#
#   scripts/releases/wheel.sh [FOLDER]    default: target/wheels
#
# The wheel's platform tag names the oldest glibc that has all symbols of the program. Build on the oldest system that is to run it.
set -euo pipefail
[[ $# -le 1 && ${1:-} != -* ]] || { sed -n '2,/^set/s/^# \{0,1\}//p' "$0" >&2 && exit 2; }
out=${1:+$(realpath -m "$1")}
cd "$(dirname "$0")/../.."
target=$(realpath -m "${CARGO_TARGET_DIR:-target}")

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
maturin=$(scripts/tool.sh maturin)
"$maturin" build --locked --release --bindings bin --auditwheel check --out "$scratch" >&2
wheel=$(basename "$scratch"/*.whl)

# maturin does not see the preloaded libraries, which the program holds as data (crates/solvers/build.rs).
needed=$(objdump -T "$target"/release/build/msf-solvers/*/out/*.so | grep -oP 'GLIBC_2\.\K\d+' | sort -n | tail -n 1)
if [[ $wheel =~ manylinux_2_([0-9]+)_ ]] && [ "$needed" -gt "${BASH_REMATCH[1]}" ]; then
    echo "wheel.sh: the preloaded libraries need glibc 2.$needed, which $wheel does not promise" >&2
    exit 1
fi

mkdir -p "${out:=$target/wheels}"
mv "$scratch/$wheel" "$out"
echo "$out/$wheel"
