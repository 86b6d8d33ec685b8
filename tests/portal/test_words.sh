#!/usr/bin/env bash
# Runs words.mjs in Node.js with the portal's modules and the words.js that the build wrote.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
if ! command -v node >/dev/null; then
    echo "Node.js is missing. Install it with: deploy/deps node"
    exit 1
fi
cp -r "$here/../../portal/web/lib" "$ZHURNAL_BUILD/../gen/web/lib" "$TMPDIR"
echo '{"type": "module"}' >"$TMPDIR/package.json"
node "$here/words.mjs" "$TMPDIR/lib"
