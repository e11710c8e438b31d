#!/usr/bin/env bash
# Installs the programs that the instrumented build and the downloads call, if they are missing (Debian, as root).
# With --tests, also installs what the tests need: a browser to show reports, Slurm to run an experiment, and LLVM's tools
# to read our own coverage.
set -euo pipefail

is_known() {
    [ -n "$(apt-cache madison "$1" 2>/dev/null)" ]
}

update_unless_known() {
    if [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null && ! is_known "$1"; then
        apt-get update -qq
    fi
}

missing=()
for need in g++:g++ make:make python3:python3 gcov:gcc; do
    command -v "${need%%:*}" >/dev/null || missing+=("${need##*:}")
done
python3 -m pip --version >/dev/null 2>&1 || missing+=(python3-pip)
if [ "${1:-}" = --tests ]; then
    PATH=$PATH:/usr/sbin
    for need in chromium:chromium sbatch:slurm-wlm slurmctld:slurm-wlm munged:munge; do
        command -v "${need%%:*}" >/dev/null || missing+=("${need##*:}")
    done
    # `setup` unpacks some of Debian's packages into its cache, for which apt needs its lists.
    update_unless_known libcadical-dev
    llvm=$(rustc -vV 2>/dev/null | sed -n 's/^LLVM version: \([0-9]*\).*/\1/p' || true)
    if [ -n "$llvm" ] && ! command -v "llvm-cov-$llvm" >/dev/null && [ ! -x "$(rustc --print target-libdir)/../bin/llvm-cov" ]; then
        update_unless_known "llvm-$llvm"
        # Where the distribution lacks this version, coverage.sh says what to do.
        ! is_known "llvm-$llvm" || missing+=("llvm-$llvm")
    fi
fi
if [ ${#missing[@]} -eq 0 ]; then
    exit 0
fi
if ! command -v apt-get >/dev/null; then
    echo "requirements.sh: please install: ${missing[*]}" >&2
    exit 1
fi
if [ "$(id -u)" != 0 ]; then
    echo "requirements.sh: please run as root: apt-get install ${missing[*]}" >&2
    exit 1
fi
apt-get update -qq
DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${missing[@]}"
