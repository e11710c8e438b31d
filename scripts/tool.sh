#!/usr/bin/env bash
# Prints the path of a development tool, after installing it into the user's cache folder if it is not there. Needs no root.
#
#   scripts/tool.sh cargo-nextest | cargo-deny | cargo-mutants | ruff | mypy | maturin
#   scripts/tool.sh g++-13 … g++-16 | actionlint      exit code 3 where neither the machine nor micromamba has it
#   scripts/tool.sh mulstringfuzz-COMMIT                       our program as `cargo install` builds that commit, for comparisons
set -euo pipefail
tools=${MULSTRINGFUZZ_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/mulstringfuzz}/tools

# Each of these installs into $home.
conda() {
    command -v micromamba >/dev/null && micromamba create -y -q -p "$home" -c conda-forge "$1"
}
crate() {
    cargo install --locked --debug --config profile.dev.debug=false --root "$home" "$1"
}
own_commit() {
    mkdir -p "$home/source" &&
        git -C "$(dirname "$0")/.." archive "$1" | tar -x -C "$home/source" &&
        env -u CARGO_TARGET_DIR cargo install --locked --path "$home/source" --root "$home" &&
        rm -r "$home/source"
}
wheel() {
    python3 -m pip install --quiet --disable-pip-version-check --target "$home/lib" "$1" &&
        mkdir -p "$home/bin" &&
        printf '#!/usr/bin/env bash\nPYTHONPATH=%q exec python3 -m %s "$@"\n' "$home/lib" "$name" >"$home/bin/$name" &&
        chmod +x "$home/bin/$name"
}

name=${1:-}
program=$name
# A linter or packager has one version, so that a new one does not fail an old commit. Of the others the machine's own will do.
case $name in
cargo-nextest) version=0.9.132 ;;
cargo-deny) version=0.19.0 ;;
cargo-mutants) version=27.1.0 ;;
ruff) version=0.17.8 ;;
actionlint) version=1.7.12 ;;
mypy) version=2.5.0 ;;
maturin) version=1.17.3 ;;
g++-1[3-6]) version=${name#g++-} program=$(uname -m)-conda-linux-gnu-g++ ;;
mulstringfuzz-?*) version=${name#mulstringfuzz-} program=mulstringfuzz name=mulstringfuzz ;;
*) sed -n '2,/^set/s/^# \{0,1\}//p' "$0" >&2 && exit 2 ;;
esac
if [[ $name != ruff && $name != mypy && $name != maturin && $name != mulstringfuzz ]] && command -v "$name"; then
    exit 0
fi

mkdir -p "$tools"
home=$(realpath "$tools")/${name/g++-*/gcc}-$version
exec 9>"$home.lock"
flock 9
if [ ! -e "$home/installed" ]; then
    echo "tool.sh: installing $name ($version) into $home" >&2
    rm -rf "$home"
    case $name in
    # A package of conda-forge saves minutes of compiling.
    cargo-nextest | cargo-deny) conda "$name=$version" || crate "$name@$version" ;;
    cargo-mutants) crate "$name@$version" ;;
    ruff | mypy) wheel "$name==$version" ;;
    # Its wheel holds a program, which pip puts into bin/.
    maturin) python3 -m pip install --quiet --disable-pip-version-check --target "$home" "$name==$version" ;;
    mulstringfuzz) own_commit "$version" ;;
    actionlint) conda "$name=$version" || exit 3 ;;
    *) conda "gxx_linux-64=$version" || exit 3 ;;
    esac >&2
    touch "$home/installed"
fi
echo "$home/bin/$program"
