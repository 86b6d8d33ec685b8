#!/usr/bin/env bash
# Prints the portal's module lib/levels.js: the names of the feature levels.
set -euo pipefail
read -ra compiler <<<"${CC:-cc}"

echo '// Generated from proto/feature_levels.def, which says what each level adds.'
"${compiler[@]}" -E -P -x c '-DFEATURE_LEVEL(name, number, news)=export const name = number;' \
    "$(dirname "$0")/../../proto/feature_levels.def"
