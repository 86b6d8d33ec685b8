#!/usr/bin/env bash
# The manual as a site: the faults that its build refuses, and its pages and search in a browser.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
# shellcheck source=tests/browser/school.sh
. "$here/school.sh"
work=$(mktemp -d)
mkdir "$work/tree"
cd "$here/../.."
git ls-files -co --exclude-standard -z docs deploy '*.md' '*.proto' | xargs -0 cp --parents -t "$work/tree"
cd "$work/tree"
deploy/site/make-site "$work/site"

page=unlisted.md
echo '[file](missing.md) [heading](limits.md#missing) ![picture](https://pictures.example/a.png)' >"docs/$page"
deploy/site/make-site "$work/broken" 2>"$work/said" && { echo "a site with faults has passed" && exit 1; }
for fault in 'missing.md leads to no file' '#missing leads to no heading' 'a.png from another host' "lacks docs/$page"; do
    grep -qF "$fault" "$work/said" || { echo "not named: $fault" && exit 1; }
done
node "$here/site.js" "$work/site"
