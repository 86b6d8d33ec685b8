#!/usr/bin/env bash
# run.sh NAME: starts the lifelike school, and runs NAME.js of this folder.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
. "$here/school.sh"
TMPDIR=$(mktemp -d)
# The manual also shows how a year has ended.
[ "$1" != pictures ] || export ZHURNAL_RUN_YEARS=2
# The school stops when the subshell ends.
(
    start_school
    node "$here/$1.js" "$output"
)
rm -rf "$TMPDIR"
