#!/usr/bin/env bash
# The first screen of each role of `make run`. The run in the summer founds the school, and the later ones keep its data:
# before the first lesson of a day, and during the last day of a quarter.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
# shellcheck source=tests/browser/school.sh
. "$here/school.sh"
school_script=$here/../demo/run.sh

# look WHEN TIME
look() {
    school_time=$2
    start_school
    node "$here/make_run.js" "$output" "$1"
    stop_school
}

look summer "2026-07-15 09:00 UTC"
look dawn "2026-09-02 03:15 UTC"
look lessons "2026-10-23 07:20 UTC"
