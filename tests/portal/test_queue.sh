#!/usr/bin/env bash
# Runs queue.js: the browser's queue of entries in Node.js, with tabs, a store and a journal that fail.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
if ! command -v node >/dev/null; then
    echo "Node.js is missing. Install it with: deploy/deps node"
    exit 1
fi
cp -r "$here/../../portal/web/"{diary,lib,queue,sw.js} "$ZHURNAL_BUILD/../gen/web/lib" "$TMPDIR"
node --experimental-vm-modules --no-warnings "$here/queue.js" "$TMPDIR" "$@"
