#!/usr/bin/env bash
# make run: three nodes on loopback until Ctrl-C, with a realistic school and six weeks in their journal. The
# data stays in the directory ZHURNAL_RUN, or build/run, and the next run uses it again. The school has a last year too,
# unless ZHURNAL_RUN_YEARS is 1.
set -euo pipefail
home=${ZHURNAL_RUN:-$(cd "$(dirname "$0")/../.." && pwd)/build/run}
. "$(dirname "$0")/cluster.sh"
. "$(dirname "$0")/next_day.sh"
. "$(dirname "$0")/last_year.sh"
trap stop_cluster EXIT
trap 'exit 0' INT TERM HUP

if [ ! -e "$home/school" ]; then
    rm -rf "$home"
    mkdir -p "$home"
    found_cluster >"$home/founding.output"
    printf '%s\n' "--seed 7 --date $(date +%Y%m%d) --grades 1-11 --parallels 2 --fill 24" >"$home/school.new"
    read -ra school <"$home/school.new"
    read -r school_id _ < <(school_day --part show "${school[@]}")
    zhurnalctl cert issue --tls "$home/ca" --frontend portal --school "$school_id" >>"$home/founding.output"
    mv "$home/school.new" "$home/school"
fi
read -ra school <"$home/school"
read -r school_id page _ class subject < <(school_day --part show "${school[@]}")
know_cluster
# Without backups `check` warns, and the portal tells the head that the journal needs attention.
if [ ! -e "$home/backups" ]; then
    printf '[backup]\ndirectory = %s\nevery = 24 h\nkeep = 1\n' "$home/backups" >>"$home/a3/zhurnald.conf"
    mkdir -m 0700 "$home/backups"
fi
for node in "${nodes[@]}"; do start_node "$node"; done
ctl status --wait 60 >"$home/status.output" || die "$(cat "$home/status.output"); see also $home/*/output"

# If this was interrupted, the next run continues: what is recorded already is not recorded again.
if [ "${ZHURNAL_RUN_YEARS:-2}" != 1 ] && [ ! -e "$home/school.json" ]; then
    printf 'Writing the last school year\n'
    write_last_year "${school[@]}" >"$home/last.output" 2>&1 || die "see $home/last.output"
fi
if [ ! -e "$home/written" ]; then
    printf 'Writing the school and its last six weeks\n'
    write() {
        school_day --part "$1" "${school[@]}" --days 30 |
            ctl --as frontend append --delimited --in-flight 8 >"$home/$1.output" || die "see $home/$1.output"
    }
    school_day --part roster "${school[@]}" >"$home/school.json"
    ctl --as founder import "$home/school.json" --found >"$home/import.output" || die "the school is not registered"
    ctl --as frontend import "$home/school.json" >>"$home/import.output" 2>&1 || die "see $home/import.output"
    [ ! -e "$home/last.json" ] || write_summer "$school_id" "${school[@]}" >"$home/last.output" 2>&1 || die "see $home/last.output"
    write plans
    write finals
    write day
    # The class teacher will be away from tomorrow on, and nobody takes the lessons yet.
    tomorrow=$(date -d "${school[3]} + 1 day" +%Y%m%d)
    read -r away deputy < <(school_day --part people "${school[@]}" | awk '/^class-/ { away = $2 } /^deputy/ { print away, $2 }')
    ctl --as frontend append >"$home/away.output" <<EOF || die "see $home/away.output"
{"draft": {"entryId": "00000000000000000000000000000001", "school": "$school_id",
 "actor": {"person": "$deputy", "role": "ROLE_DEPUTY"}, "events": [{"day": $tomorrow, "staffAway":
 {"person": "$away", "fromDay": $tomorrow, "toDay": $(date -d "$tomorrow + 3 days" +%Y%m%d)}}]}}
EOF
    change_next_day "$school_id" "$deputy" "$away" "${school[@]}" >"$home/next.output" || die "see $home/next.output"
    touch "$home/written"
fi
ctl status --wait 60

# A witness, whom the head records. A real one runs each hour, on a machine outside the district.
look() { zhurnalctl --tls "$home/witness" witness "$home/witness" >"$home/witness.output" 2>&1 || true; }
if [ ! -e "$home/witnessed" ]; then
    rm -rf "$home/witness"
    zhurnalctl cert issue --tls "$home/ca" --endpoint "$endpoints" --witness college.example --out "$home/witness" >/dev/null
    look
    head=$(school_day --part people "${school[@]}" | awk '$1 == "head" { print $2 }')
    ctl --as frontend append >"$home/witness.output" <<EOF || die "see $home/witness.output"
{"draft": {"entryId": "$(od -An -N16 -tx1 /dev/urandom | tr -d ' ')", "school": "$school_id",
 "actor": {"person": "$head", "role": "ROLE_HEAD"}, "events": [{"day": ${school[3]}, "witnessRecorded":
 {"key": "$(<"$home/witness/witness.pub")", "title": "Педагогический колледж"}}]}}
EOF
    touch "$home/witnessed"
fi
look

# A request that waits for the head in «Запросы о данных».
if [ ! -e "$home/requested" ]; then
    read -r guardian pupil < <(school_day --part people "${school[@]}" | awk '$1 == "guardian" { id = $2 } $1 == "pupil" { print id, $2 }')
    record_once 4 "$school_id" "$guardian" ROLE_GUARDIAN "{\"day\": ${school[3]}, \"dataRequested\":
        {\"person\": \"$pupil\", \"requestKind\": \"REQUEST_KIND_SEE\"}}" >"$home/request.output" || die "see $home/request.output"
    touch "$home/requested"
fi

# The portal, and a one-time code for one person of each kind.
if [ ! -e "$home/portal.conf" ]; then
    found_portal "$school_id"
    printf 'orders = %s\n' "$home/portal.orders" >>"$home/portal.conf"
fi
start_portal
accounts=
while read -r person id; do
    if [ "$person" = teacher ]; then teacher=$id; fi
    # Whoever has left the school since the last run gets no code, and the others still need theirs.
    if ! code=$(zhurnal-portal code --config "$home/portal.conf" "$id" "$person" 2>"$home/code.output"); then
        grep -q 'has no role' "$home/code.output" || die "$(cat "$home/code.output")"
        code='has left the school'
    fi
    accounts+=$(printf '  %-15s %s' "$person" "$code")$'\n'
done < <(school_day --part people "${school[@]}")

cat <<EOF

The journal in a browser: http://127.0.0.1:${port[portal]}/

$accounts
These are names and one-time codes. Whoever signs in chooses a password; the next make run gives new codes.

The programs of docs/api/tutorial.md need the variables below, and: export ZHURNAL_SCHOOL=$school_id ZHURNAL_TEACHER=$teacher

Three nodes run until Ctrl-C. Their data stays in $home. In another terminal:

  export PATH=$(dirname "$(command -v zhurnalctl)"):\$PATH
  export ZHURNAL_ENDPOINTS=$endpoints ZHURNAL_TLS=$home/ca
  zhurnalctl status
  zhurnalctl --as auditor page --school $school_id --page $page      # $class, $subject
  zhurnalctl --as auditor replay --follow
  zhurnalctl --as auditor department table      # what the district's department sees
  zhurnalctl --tls $home/witness witness $home/witness      # the witness looks again, for «Подлинность»
  school_day --part day ${school[*]} --days 31 | zhurnalctl --as frontend append --delimited      # another day
  kill -9 ${pid[a1]}      # node a1; its output is in $home/a1/output
  zhurnald --config $home/a1/zhurnald.conf      # a1 starts again

EOF
wait
