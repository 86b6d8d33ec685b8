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

cat <<'END'
// The build writes this file from the tables in proto/words/. Change those, not this.
/** @typedef {{name: string, short: string}} Word */
/**
 * @typedef {object} Scale
 * @property {string} value its name in the contract
 * @property {string} word what the office writes after a subject to choose it
 * @property {number} lowest 0 if it has no numbers
 * @property {number} highest
 * @property {boolean} hasPass
 * @property {number} far in hundredths, as are the next three
 * @property {number} fair
 * @property {number} good
 * @property {number} top
 */
END

# Each line begins with the name of its list. A row without a word for screens is left out.
words=$(expand words.def \
    '-DWORD(list, value, screen, brief, ...)=list list##_##value: {name: screen, short: brief},' \
    '-DNTH(list, number, screen, brief, ...)=list number: {name: screen, short: brief},' | grep -v 'name: ""')
for list in $(awk 'NF && !seen[$1]++ { print $1 }' <<<"$words"); do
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
