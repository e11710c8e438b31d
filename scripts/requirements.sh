#!/usr/bin/env bash
# Checks for all that building and `mulstringfuzz setup` need of the machine. As root on Debian or Ubuntu it installs what is
# missing; otherwise it prints the one command that does, and ends with exit code 3.
#   --tests   also what the tests need: CMake and git
#   --long    also what the long tests need: a browser, Slurm, TeX, and tools that read a PDF
#   --lints   also what scripts/checks/check.sh needs
set -euo pipefail

missing=()
# need PROGRAM PACKAGE
need() {
    PATH=$PATH:/usr/sbin command -v "$1" >/dev/null || missing+=("$2")
}

# The major version of a GCC; nothing of another compiler.
major() {
    "$1" -x c++ -dM -E /dev/null 2>/dev/null | awk '$2 == "__clang__" { other = 1 } $2 == "__GNUC__" { major = $3 }
        END { if (!other) print major }' || true
}

# `setup` chooses the same way (crates/solvers/src/solver/provision/compiler.rs).
need_gcc() {
    local compiler own
    for compiler in "${CXX:-g++}" g++ g++-1{6,5,4,3,2}; do
        [[ $(major "$compiler") != 1[2-6] ]] || return 0
    done
    own=$(major g++)
    if [ -z "$own" ]; then
        missing+=(g++)
    else
        missing+=("g++-$((own < 12 ? 12 : 16))")
    fi
}

need_gcc
need cc gcc
need make make
need valgrind valgrind
python3 -c 'import pip' 2>/dev/null || missing+=(python3-pip)
for option in "$@"; do
    case $option in
    --tests)
        need cmake cmake
        need git git
        ;;
    --long)
        command -v chromium-browser google-chrome chrome >/dev/null || need chromium chromium
        need slurmctld slurm-wlm
        need munged munge
        kpsewhich booktabs.sty >/dev/null 2>&1 || missing+=(texlive-latex-recommended)
        need pdftohtml poppler-utils
        ;;
    --lints) need shellcheck shellcheck && need git git ;;
    *) echo "requirements.sh: the options are --tests, --long and --lints, not $option" >&2 && exit 2 ;;
    esac
done

if [ ${#missing[@]} != 0 ]; then
    if ! command -v apt-get >/dev/null; then
        echo "requirements.sh: install what Debian calls: ${missing[*]}" >&2
    elif [ "$(id -u)" != 0 ]; then
        echo "requirements.sh: packages are missing. Install them, then start again:" >&2
        echo "  sudo sh -c 'apt-get update && apt-get install --no-install-recommends ${missing[*]}'" >&2
    else
        echo "requirements.sh: installing ${missing[*]}" >&2
        apt-get update -qq
        DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${missing[@]}"
        missing=()
    fi
fi
# Under sudo, the user's own Rust is not on the PATH.
if [ -z "${SUDO_USER:-}" ] && ! command -v cargo >/dev/null; then
    echo "requirements.sh: Rust is missing: install it with rustup (https://rustup.rs)" >&2
    exit 3
fi
[ ${#missing[@]} = 0 ] || exit 3
