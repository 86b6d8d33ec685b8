#!/usr/bin/env bash
# run.sh NAME: starts a school, and runs NAME.js of this folder. Only the pictures do not use the lifelike school.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
. "$here/school.sh"
TMPDIR=$(mktemp -d)
if [ "$1" = pictures ]; then
    # The school of `make run`, on a Thursday after the last bell, when a family sees tomorrow's lessons.
    school_script=$here/../demo/run.sh
    school_time="2026-12-17 12:30 UTC"
fi
# The school stops when the subshell ends.
(
    start_school
    node "$here/$1.js" "$output"
)
rm -rf "$TMPDIR"
