#!/usr/bin/env bash
# Records what a release offers and stores, for the tests of the two release promises (docs/reference/releases.md):
#
#   scripts/releases/record-release.sh COMMIT PROGRAM    PROGRAM is built from COMMIT; writes tests/releases/COMMIT.tar.zst
#
# It needs zstd, and the instrumented Z3 built by Debian 12's GCC.
set -euo pipefail
[ $# = 2 ] || { sed -n '2,/^set/s/^# \{0,1\}//p' "$0" >&2 && exit 2; }
program=$(realpath "$2")
releases=$(realpath "$(dirname "$0")/../../tests/releases")
cache=${MULSTRINGFUZZ_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/mulstringfuzz}

scratch=$(realpath "$(mktemp -d)")
trap 'rm -rf "$scratch"' EXIT
mkdir "$scratch/bin" "$scratch/folder"
cp "$program" "$scratch/bin/mulstringfuzz"
cd "$scratch/folder"
PATH=$scratch/bin:$PATH "$releases/scenario.sh" --stored

# Nothing reads these again, and they are large.
find report \( -name '*.png' -o -name '*.pdf' \) -exec truncate -s 0 {} +
# The tests put their own folders in these places.
grep -rIlZF -e "$scratch" -e "$cache" . |
    xargs -0 sed -i "s|$scratch/folder|@FOLDER@|g; s|$scratch/bin/||g; s|$cache|@CACHE@|g"
tar --sort=name --owner=0 --group=0 --numeric-owner -cf - . | zstd -q -f -19 -o "$releases/$1.tar.zst"
