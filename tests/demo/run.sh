#!/usr/bin/env bash
# make run: three nodes on loopback until Ctrl-C, with a realistic school and six weeks in their journal. The
# data stays in the directory ZHURNAL_RUN, or build/run, and the next run uses it again.
set -euo pipefail
home=${ZHURNAL_RUN:-$(cd "$(dirname "$0")/../.." && pwd)/build/run}
. "$(dirname "$0")/cluster.sh"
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
for node in "${nodes[@]}"; do start_node "$node"; done
ctl status --wait 60 >"$home/status.output" || die "$(cat "$home/status.output"); see also $home/*/output"

# If this was interrupted, the next run continues: what is recorded already is not recorded again.
if [ ! -e "$home/written" ]; then
    printf 'Writing the school and its last six weeks\n'
    write() {
        school_day --part "$1" "${school[@]}" --days 30 |
            ctl --as frontend append --delimited --in-flight 8 >"$home/$1.output" || die "see $home/$1.output"
    }
    school_day --part roster "${school[@]}" >"$home/school.json"
    ctl --as founder import "$home/school.json" --found >"$home/import.output" || die "the school is not registered"
    ctl --as frontend import "$home/school.json" >>"$home/import.output" || die "the school is not imported"
    write plans
    write day
    # The class teacher will be away from tomorrow on, and nobody takes the lessons yet.
    tomorrow=$(date -d "${school[3]} + 1 day" +%Y%m%d)
    read -r away deputy < <(school_day --part people "${school[@]}" | awk '/^class-/ { away = $2 } /^deputy/ { print away, $2 }')
    ctl --as frontend append >"$home/away.output" <<EOF || die "see $home/away.output"
{"draft": {"entryId": "00000000000000000000000000000001", "school": "$school_id",
 "actor": {"person": "$deputy", "role": "ROLE_DEPUTY"}, "events": [{"day": $tomorrow, "staffAway":
 {"person": "$away", "fromDay": $tomorrow, "toDay": $(date -d "$tomorrow + 3 days" +%Y%m%d)}}]}}
EOF
    touch "$home/written"
fi
ctl status --wait 60

# The portal, and a one-time code for one person of each kind.
[ -e "$home/portal.conf" ] || found_portal "$school_id"
start_portal
accounts=
while read -r person id; do
    if [ "$person" = teacher ]; then teacher=$id; fi
    code=$(zhurnal-portal code --config "$home/portal.conf" "$id" "$person")
    accounts+=$(printf '  %-15s %s' "$person" "$code")$'\n'
done < <(school_day --part people "${school[@]}")

cat <<EOF

The journal in a browser: http://127.0.0.1:${port[portal]}/

$accounts
These are names and one-time codes. Whoever signs in chooses a password; the next make run gives new codes.

The programs in docs/api/tutorial.md take these arguments: ${endpoints%%,*} $home/ca $school_id $teacher

Three nodes run until Ctrl-C. Their data stays in $home. In another terminal:

  export PATH=$(dirname "$(command -v zhurnalctl)"):\$PATH
  export ZHURNAL_ENDPOINTS=$endpoints ZHURNAL_TLS=$home/ca
  zhurnalctl status
  zhurnalctl --as auditor page --school $school_id --page $page      # $class, $subject
  zhurnalctl --as auditor replay --follow
  school_day --part day ${school[*]} --days 31 | zhurnalctl --as frontend append --delimited      # another day
  kill -9 ${pid[a1]}      # node a1; its output is in $home/a1/output
  zhurnald --config $home/a1/zhurnald.conf      # a1 starts again

EOF
wait
