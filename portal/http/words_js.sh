#!/usr/bin/env bash
# Prints the portal's module lib/words.js: the columns for screens of proto/words/words.def, and the scales of
# proto/words/scales.def. The C preprocessor reads the tables, so C and JavaScript cannot understand them differently.
set -euo pipefail
tables=$(dirname "$0")/../../proto/words
read -ra compiler <<<"${CC:-cc}"

# expand FILE -DMACRO...: prints the rows of a table, one in a line.
expand() {
    "${compiler[@]}" -E -P -x c "${@:2}" "$tables/$1"
}

# Every first page loads this module, so it is kept short.
cat <<'END'
// Generated from the tables in proto/words/, which explain the fields.
/** @typedef {{name: string, short: string}} Word */
/** @typedef {{value: string, word: string, hasPass: boolean} & Record<'lowest'|'highest'|'far'|'fair'|'good'|'top', number>} Scale */
/** @type {(name: string, short: string) => Word} */
const w = (name, short) => ({name, short});
END

# Each line begins with the name of its list. A row without a word for screens is left out.
words=$(expand words.def \
    '-DWORD(list, value, screen, brief, ...)=list list##_##value: w(screen, brief),' \
    '-DNTH(list, number, screen, brief, ...)=list number: w(screen, brief),' | grep -vF 'w("",')
awk 'NF && !seen[$1]++ { print $1 }' <<<"$words" | while read -r list; do
    printf '/** @type {Record<string, Word>} */\nexport const %s = {\n' "$list"
    sed -n "s/^$list /\t/p" <<<"$words"
    printf '};\n'
done

printf '/** @type {Scale[]} */\nexport const SCALES = [\n'
row='{value: TEXT(SCALE_##name), word: portal, lowest: low, highest: high, hasPass: Boolean(pass), '
row+='far: limit, fair: least_fair, good: least_good, top: least_top},'
expand scales.def '-DTEXT(name)=#name' \
    "-DSCALE(name, level, import, portal, low, high, pass, limit, least_fair, least_good, least_top)=$row" |
    sed -n 's/^{/\t{/p'
printf '];\n'
