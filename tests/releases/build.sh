#!/usr/bin/env bash
# Builds the programs of each release from the history of this repository, once.
#
#   tests/releases/build.sh DIRECTORY      they are then in DIRECTORY/COMMIT/build/debug
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
into=${1:?usage: build.sh DIRECTORY}

for file in "$here"/format-*/commit; do
    commit=$(<"$file")
    [ ! -e "$into/$commit/built" ] || continue
    if ! git -C "$here" cat-file -e "$commit^{commit}" 2>/dev/null; then
        echo "make test-upgrade builds the released commit $commit, and finds no git history that has it." >&2
        echo "Run it in a full clone. In a shallow one, first run: git fetch --unshallow" >&2
        exit 1
    fi
    echo "  BUILD   the release $commit"
    mkdir -p "$into/$commit"
    git -C "$here/../.." archive "$commit" | tar -x -C "$into/$commit"
    # Options of the make that calls are not for this one. A newer compiler may warn of what was clean then.
    MAKEFLAGS='' make -C "$into/$commit" -j"$(nproc)" DEPS=none VARIANT=debug O=build W=-w all build/debug/school_day >/dev/null
    touch "$into/$commit/built"
done
