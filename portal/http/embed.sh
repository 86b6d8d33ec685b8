#!/usr/bin/env bash
# embed.sh OUTPUT DIRECTORY...: writes an assembler file that holds all files of the directories, each also packed by
# gzip, as the table of portal/http/files.h. The packed files are beside the output. In index.html and sw.js, @/ becomes
# @VERSION/. sw.js also gets the names of the files that the app needs without a network. index.html gets those
# of the frame's modules, and app.js those of each first screen's.
set -euo pipefail
output=$1 packed=$1.packed directory=$1.packed/all
rm -rf "$packed"
mkdir -p "$directory"
for part in "${@:2}"; do cp -R "$part/." "$directory"; done
# Declarations of types are only for the lint.
find "$directory" -name '*.d.ts' -delete
# Comments are a fifth of what a first page would load. Their lines stay, empty, so that an error names the source's line.
find "$directory" -name '*.js' -exec sed -Ei 's,^\s*(//.*|/\*\*([^*]|\*[^/])*\*/)$,,; \,^\s*/\*\*$,,\,\*/$,s,.*,,' {} +
# This removes the types inside a line, and the comments after a statement. One with a quote might be part of a text.
find "$directory" -name '*.js' -exec sed -Ei 's,/\*\* @([^*]|\*[^/])*\*/ ?,,g; s#([;,]) // [^\x27"\x60]*$#\1#' {} +
# No script has a text of several lines, so indents mean nothing.
find "$directory" -name '*.js' -exec sed -Ei 's,^\t+,,' {} +
find "$directory" -name '*.css' -exec sed -Ei 's,\s*/\*([^*]|\*[^/])*\*/$,,; \,^/\*,,\,\*/$,d; s, ?([{;}]) ,\1,g; s, \}$,},' {} +

# imports MODULE: prints the modules that it imports, directly or through others. It does not follow import().
imports() {
    local -A seen=(["$1"]=1)
    local queue=("$1") i name path
    for ((i = 0; i < ${#queue[@]}; i++)); do
        while read -r name; do
            path=$(realpath -ms --relative-to=/ "/${queue[i]}/../$name")
            [ -z "${seen[$path]:-}" ] || continue
            seen[$path]=1
            queue+=("$path")
            echo "$path"
        done < <(sed -nE "s/^(import|(import|export|\}) (.* )?from) '(\.[^']*)';.*/\4/p" "$directory/${queue[i]}")
    done
}
# A browser learns of a module's imports only when it has the module, so each level of imports would cost a round trip.
frame=$(imports app.js)
links=$(for name in $frame; do printf '<link rel="modulepreload" href="@/%s">\\n' "$name"; done)
sed -i "s|^<!-- FRAME.*|${links%\\n}|" "$directory/index.html"
# A role's first screen is the first of its places in ROLES.
mapfile -t places < <(sed -nE "s/.*\bplaces: \['(\w+)'.*/\1/p" "$directory/app.js")
table=
for place in "${places[@]}"; do
    screen=screens/$place.js
    [ -f "$directory/$screen" ] || screen=department/$place.js
    table+="$place: '$(imports "$screen" | grep -vxF "$frame" | paste -sd ' ')', "
done
sed -i "s|^const IMPORTS = {};|const IMPORTS = {$table};|" "$directory/app.js"

version=$(find "$directory" -type f -exec sha256sum {} + | LC_ALL=C sort | sha256sum)
version=${version:0:16}
{
    count=0 table=
    printf '.section .rodata\n'
    while IFS= read -r path; do
        file=$directory$path
        if [ "$path" = /index.html ]; then
            sed "s|@/|@$version/|" "$file" >"$packed/index.html"
            file=$packed/index.html
        elif [ "$path" = /sw.js ]; then
            names=$(find "$directory" -type f -regex '.*\.\(js\|css\|svg\)' ! -name sw.js ! -path "$directory/help/*" \
                -printf "'%P',\n" | LC_ALL=C sort | tr -d '\n')
            sed "s|'@/'|'@$version/'|; s|'FILES'|$names|" "$file" >"$packed/sw.js"
            file=$packed/sw.js
        fi
        # A picture is packed already, and the program would hold it twice.
        if [[ $path == *.png ]]; then :; else gzip -9nc "$file"; fi >"$packed/$count"
        tag=$(sha256sum "$file")
        printf 'path%d: .string "%s"\ntag%d: .string "%s"\n' $count "$path" $count "${tag:0:16}"
        printf 'start%d: .incbin "%s"\nend%d:\n' $count "$file" $count
        printf 'gzip%d: .incbin "%s"\ngzip_end%d:\n' $count "$packed/$count" $count
        table+=$(printf '.quad path%d, start%d, end%d, gzip%d, gzip_end%d, tag%d' \
            $count $count $count $count $count $count)$'\n'
        count=$((count + 1))
    done < <(find "$directory" -type f ! -name '.*' ! -name '*.md' -printf '/%P\n' | LC_ALL=C sort)
    printf '.globl files_embedded_version\nfiles_embedded_version: .string "%s"\n' "$version"
    printf '.balign 8\n.globl files_embedded_count\nfiles_embedded_count: .quad %d\n' $count
    printf '.section .data.rel.ro,"aw"\n.balign 8\n.globl files_embedded\nfiles_embedded:\n%s' "$table"
    printf '.section .note.GNU-stack,"",%%progbits\n'
} >"$output"
