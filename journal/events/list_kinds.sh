#!/bin/sh
# Usage: list_kinds.sh ENTRY_PROTO SOURCE...
# Prints EVENT(name, number) for each kind of event in entry.proto, for rules/event_table.c. Fails, and says what to
# add, if a kind has no row in the sources.
set -eu
proto=$1
shift
kinds=$(sed -nE '/^message Event \{/,/^\}/ { /oneof kind/,/^ *\}/ s/^ *[A-Z][A-Za-z0-9]* +([a-z0-9_]+) *= *([0-9]+).*/\1 \2/p }' "$proto")
rows=$(sed -nE 's/^const struct event_row event_([a-z0-9_]+) = .*/ \1 /p' "$@")
while read -r name number; do
    case $rows in
    *" $name "*) echo "EVENT($name, $number)" ;;
    *)
        echo "$proto: the event $name has no row. Define \"const struct event_row event_$name = {...};\"" \
            "in a file of journal/events/, as the README there says." >&2
        exit 1
        ;;
    esac
done <<END
$kinds
END
