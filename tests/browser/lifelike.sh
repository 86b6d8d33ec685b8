#!/usr/bin/env bash
# The lifelike school of the tests in a browser: three nodes and a portal in the directory ZHURNAL_RUN, until a signal comes.
# Unlike that of `make run`, it has gaps and late entries: six weeks and all of today are recorded at one moment.
set -euo pipefail
home=${ZHURNAL_RUN:?}
today=$(date +%Y%m%d)
school=(--seed 7 --date "$today" --grades 1-11 --parallels 2 --fill 24)
# shellcheck source=tests/demo/school.sh
. "$(dirname "$0")/../demo/school.sh"
# shellcheck source=tests/browser/next_day.sh
. "$(dirname "$0")/next_day.sh"
trap stop_cluster EXIT
trap 'exit 0' INT TERM HUP

mkdir -p "$home"
start_empty_school

step import import_roster "$home/school.json"
for part in plans finals day; do step "$part" write_part "$part" --days 30; done

# The class teacher will be away from tomorrow on, and nobody takes the lessons yet.
tomorrow=$(date -d "$today + 1 day" +%Y%m%d)
away=$(person class-teacher)
deputy=$(person deputy)
step away record_once 0 "$school_id" "$deputy" ROLE_DEPUTY "{\"day\": $tomorrow, \"staffAway\":
    {\"person\": \"$away\", \"fromDay\": $tomorrow, \"toDay\": $(date -d "$tomorrow + 3 days" +%Y%m%d)}}"
step next change_next_day "$school_id" "$deputy" "$away" "${school[@]}"
step status ctl status --wait 60
step witness add_witness "$today"
let_witness_look

# A request that waits for the head in «Запросы о данных».
step request record_once 4 "$school_id" "$(person guardian)" ROLE_GUARDIAN "{\"day\": $today, \"dataRequested\":
    {\"person\": \"$(person pupil)\", \"requestKind\": \"REQUEST_KIND_SEE\"}}"

start_portal
codes=$(give_codes)
cat <<EOF
http://127.0.0.1:${port[portal]}/
$codes
Three nodes run: ZHURNAL_ENDPOINTS=$endpoints ZHURNAL_TLS=$home/ca
EOF
wait
