#!/usr/bin/env bash
# Usage: rows_js.sh EVENT_KINDS_DEF
# Prints the portal's module lib/rows.js: what browsers need of the rows of events (journal/events/) and of the rows of
# calls (journal/reads/calls.def).
set -euo pipefail
journal=$(dirname "$0")/../../journal
read -ra compiler <<<"${CC:-cc}"

cat <<'END'
// Generated from the rows of events and of calls. journal/rules/event_table.h and journal/reads/calls.def explain them.
/** @typedef {{name: string, shownBy: string, isAtLesson: boolean, namesPupil: boolean}} EventRow */
/** @type {(name: string, shownBy: string, isAtLesson: number, namesPupil: number) => EventRow} */
const row = (name, shownBy, isAtLesson, namesPupil) => ({name, shownBy, isAtLesson: isAtLesson > 0, namesPupil: namesPupil > 0});
/** @type {Record<number, EventRow | undefined>} by the kind */
export const EVENTS = {
END
# clang-format may break a long text into several.
awk -F '[(, )]+' '
    /^EVENT\(/ { kinds[$2] = $3 }
    /^const struct event_row event_/ { name = substr($4, length("event_") + 1); row = "" }
    { row = row $0 }
    /^};/ && name != "" {
        gsub(/" +"/, "", row)
        shown = match(row, /\.shown_by = *"[^"]*"/) ? substr(row, RSTART, RLENGTH) : "\"*\""
        sub(/^[^"]*/, "", shown)
        printf "\t%d: row(\"%s\", %s, %d, %d),\n", kinds[name], name, shown, (row ~ /EVENT_IS_AT_LESSON/), (row ~ /PERSON_AT/)
        name = ""
    }' "$1" "$journal"/events/*.c
printf '};\n/** @type {Record<string, string>} the Russian labels */\nexport const CALLS = {\n'
"${compiler[@]}" -E -P -x c '-DCALL(service, Method, method, unnamed, whose, english, russian)=Method: russian,' \
    "$journal/reads/calls.def"
printf '};\n'
