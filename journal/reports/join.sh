#!/usr/bin/env bash
# Writes all files of sql/ as catalogue.c reads them: name, NUL, text, NUL, and so on. The line "-- include: NAME" is
# replaced by sql/parts/NAME.sql, because an SQL view cannot have parameters.
#
# The last text, fill_sources, is a hash of the files that say what the tables hold: see refresh.h.
set -euo pipefail
folder=$(dirname "$0")/sql

expand() {
    local line
    while IFS= read -r line; do
        if [[ $line =~ ^\ *--\ include:\ (.+)$ ]]; then
            expand "$folder/parts/${BASH_REMATCH[1]}.sql" | sed '$s/;$//' # A whole report becomes a subquery.
        else
            printf '%s\n' "$line"
        fi
    done <"$1"
}

LC_ALL=C
for file in "$folder"/*.sql; do
    printf '%s\0' "$(basename "$file" .sql)"
    expand "$file"
    printf '\0'
done
printf 'fill_sources\0'
cat "$folder"/../{fill,refresh,rows,schema}*.[ch] "$folder"/{base,derived}.sql | sha256sum
printf '\0'
