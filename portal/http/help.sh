#!/usr/bin/env bash
# help.sh SOURCE OUTPUT: turns the Russian manual in the directory SOURCE into the pages of «Помощь», and replaces the
# directory OUTPUT with them. README.md becomes index.html. Its list of the other pages gives the menu of every page.
set -euo pipefail
shopt -s inherit_errexit
# The anchors have Russian letters in lower case.
export LC_ALL=C.UTF-8
source=$1 output=$2

# Prints the anchor that Git hosts give to a heading, so that a link works both there and in the portal.
anchor_of() {
    local text=${1,,}
    text=${text//[^[:alnum:] -]/}
    printf '%s' "${text// /-}"
}

# Prints the size of a picture as attributes. With them a page does not jump away from its anchor while pictures load.
# tests/browser/pictures.js draws two pixels for each pixel of the screen.
size_of() {
    local size width height
    size=$(od -An -j16 -N8 -tu4 --endian=big "$source/$1")
    read -r width height <<<"$size"
    printf 'width="%d" height="%d"' $((width / 2)) $((height / 2))
}

# Prints a Markdown file as HTML, with links that lead to the converted pages. The manual writes keys as code.
# A dash never begins a line.
convert() {
    cmark-gfm --extension table "$source/$1" | sed -E 's|href="README\.md|href="./|g; s|(href="[a-z-]+)\.md|\1.html|g
        s|<(/?)code>|<\1kbd>|g; /^<h/! s| –|\&nbsp;–|g'
}

# menu FILE: prints the links to all pages, and marks the link to this one.
menu() {
    printf '<a href="./">Для всех</a>\n%s\n' "$pages" | sed "s|href=\"${1/index.html/./}\"|& aria-current=\"page\"|"
}

# page MARKDOWN FILE: prints a whole page. A list of its sections stands before the first of them.
page() {
    local html line anchor picture title='' opening='' contents='' sections=''
    html=$(convert "$1")
    while IFS= read -r line; do
        if [[ $line =~ ^'<h1>'(.*)'</h1>'$ ]]; then
            title=${BASH_REMATCH[1]}
        elif [[ $line =~ ^'<h2>'(.*)'</h2>'$ ]]; then
            anchor=$(anchor_of "${BASH_REMATCH[1]}")
            contents+="<li><a href=\"#$anchor\">${BASH_REMATCH[1]}</a></li>"$'\n'
            line="<h2 id=\"$anchor\">${BASH_REMATCH[1]}</h2>"
        elif [[ $line =~ ^(.*)'<img src="'([^\"]+)\"([^\>]*\>)(.*)$ ]]; then
            # A phone shrinks a wide picture until nobody can read it, so each one is a link to itself.
            picture=${BASH_REMATCH[2]}
            line="${BASH_REMATCH[1]}<a href=\"$picture\"><img src=\"$picture\" $(size_of "$picture")"
            line+="${BASH_REMATCH[3]}</a>${BASH_REMATCH[4]}"
        fi
        if [ -z "$contents" ]; then opening+=$line$'\n'; else sections+=$line$'\n'; fi
    done <<<"$html"
    cat <<EOF
<!doctype html>
<html lang="ru">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>$title – Помощь</title>
<link rel="icon" href="../icon.svg">
<link rel="stylesheet" href="../styles/tokens.css">
<link rel="stylesheet" href="../styles/help.css">
<body>
<header><nav aria-label="Помощь">
<a href="../">‹ В журнал</a>
$(menu "$2")
</nav></header>
<main>
$opening<nav aria-label="Содержание"><ul>
$contents</ul></nav>
$sections</main>
</body>
</html>
EOF
}

pages=$(convert README.md | sed -nE 's|^<li>(<a href="[a-z-]+\.html">[^<]+</a>).*|\1|p')
rm -rf "$output"
mkdir -p "$output"
cp -R "$source/pictures" "$output"
for path in "$source"/*.md; do
    name=${path##*/}
    [ "$name" = README.md ] || page "$name" "${name%.md}.html" >"$output/${name%.md}.html"
done
# This page comes last, because make takes it as the sign that all pages are there.
page README.md index.html >"$output/index.html"
