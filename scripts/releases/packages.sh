#!/usr/bin/env bash
# Installs what we distribute outside the checkout, and lets it set solvers up and confirm a defect there.
#
#   scripts/releases/packages.sh [wheel] [crate]    default: both, with one release build
set -euo pipefail
cd "$(dirname "$0")/../.."
[ $# != 0 ] || set -- wheel crate
for asked in "$@"; do
    [[ $asked == wheel || $asked == crate ]] || { sed -n '2,/^set/s/^# \{0,1\}//p' scripts/releases/packages.sh >&2 && exit 2; }
done

version=$(sed -n '0,/^version = "\(.*\)"/s//\1/p' Cargo.toml)
scratch=$(mktemp -d)
source=$scratch/mulstringfuzz-$version
export CARGO_TARGET_DIR=$scratch/target
trap 'rm -rf "$scratch"' EXIT

fail() {
    echo "packages.sh: ${package:+$package: }$*" >&2
    exit 1
}

# at_most MEGABYTES FILE
at_most() {
    local bytes
    bytes=$(stat -c %s "$2")
    echo "packages.sh: ${2##*/} has $bytes bytes"
    [ "$bytes" -le $(($1 * 1000000)) ] || fail "that is over $1 MB"
}

# Both packages are built from the files of the packaged crates, so that they share the build.
unpack_crates() {
    local crate name
    cargo package --locked --allow-dirty --no-verify
    for crate in "$CARGO_TARGET_DIR"/package/*.crate; do
        at_most 3 "$crate"
        tar -xzf "$crate" -C "$scratch"
    done

    # A packaged crate names the others by their version, as if they were published. They go inside
    # it, because the compiler would put the whole path of an outer folder into the program.
    echo '[patch.crates-io]' >>"$source/Cargo.toml"
    for name in msf-support msf-smt msf-solvers; do
        mv "$scratch/$name-$version" "$source/$name"
        echo "$name.path = \"$name\"" >>"$source/Cargo.toml"
    done
    (cd "$source" && cargo update --quiet --workspace)
}

# Each of these installs into $home.
install_wheel() {
    local wheel
    wheel=$("$source/scripts/releases/wheel.sh" "$scratch")
    at_most 15 "$wheel"
    # Debian's Python can put pip into an environment only with a further package.
    python3 -m venv --without-pip "$home"
    python3 -m pip --python "$home/bin/python" install --quiet --disable-pip-version-check --no-index "$wheel"
}
install_crate() {
    (cd "$source" && time cargo install --locked --path . --root "$home")
}

confirm_a_defect() (
    program=$home/bin/mulstringfuzz
    at_most 30 "$program"
    ! grep -qaF "$scratch/" "$program" || fail "the program names the folder in which it was built"
    cd "$home"
    unset OLDPWD
    export MULSTRINGFUZZ_CACHE=$home/cache
    [ "$("$program" --version)" = "mulstringfuzz $version" ] || fail "its version is not $version"
    "$program" setup z3@5.5.0 cvc5@1.5.0
    # Z3 5.5.0 does not answer this.
    echo '(set-logic QF_SLIA)(declare-fun a () String)(assert (distinct (str.to_int a) (str.to_int (str.++ a a))))(check-sat)' >slow.smt2
    "$program" triage slow.smt2 --target z3@5.5.0 --reference cvc5@1.5.0 --limit 3s --confirm-limit 3s --budget 20s --out triage
    grep -F ': 1 confirmed' triage/triage.md || fail "it confirms no defect"
)

unpack_crates
for package in "$@"; do
    home=$scratch/$package
    case $package in
    wheel) install_wheel ;;
    crate) install_crate ;;
    esac
done

rm -r "$source" "$CARGO_TARGET_DIR"
for package in "$@"; do
    home=$scratch/$package
    confirm_a_defect
done
echo "packages.sh: passed: $*"
