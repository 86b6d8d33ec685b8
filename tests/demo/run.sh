#!/usr/bin/env bash
# make run: three nodes and a portal on loopback until Ctrl-C. Their school is in good order, from 1 September of its last
# year up to this minute. The data stays in the directory ZHURNAL_RUN, or build/run. The next run adds the days between.
#
# A node gives each entry the present time. So the lists of a year are imported under a clock that is set back, and lessons
# are written into a log while the nodes are stopped.
set -euo pipefail
home=${ZHURNAL_RUN:-$(cd "$(dirname "$0")/../.." && pwd)/build/run}
# shellcheck source=tests/demo/school.sh
. "$(dirname "$0")/school.sh"
programs=$(dirname "$(command -v zhurnalctl)")
mail_pid=
trap 'stop_cluster; [ -z "$mail_pid" ] || kill "$mail_pid"' EXIT
trap 'exit 0' INT TERM HUP

# The school has Moscow time, wherever this machine is.
school_date() { TZ=MSK-3 date "$@"; }

# The council meets on 27 May. From the next day on, the school has the classes of the coming year.
year=$(school_date +%Y)
[ "$(school_date +%-m%d)" -gt 527 ] || year=$((year - 1))
school=(--in-good-order --seed 7 --date "${year}0915" --fill 18)
founded_s=$(school_date -d "$((year - 1))-08-28 09:00" +%s)
council_s=$(school_date -d "$year-05-27 10:00" +%s)
# They are issued at the founding, and `check` warns months before their end.
certificate_days=1500

# in_past SECONDS COMMAND...: whatever the command starts has a clock that begins at that time.
in_past() {
    local -x PAST_CLOCK
    PAST_CLOCK=$(($(LD_PRELOAD='' date +%s) - $1))
    local -x LD_PRELOAD=$programs/past_clock.so ASAN_OPTIONS=${ASAN_OPTIONS:-}:verify_asan_link_order=0
    "${@:2}"
}

# write_until SECONDS [OPTION...]: adds what the school has recorded since the last call. Sets $newest to the node that has
# it. A signal must wait, or the next run would write some entries again.
write_until() {
    local logs=() node
    for node in "${nodes[@]}"; do logs+=("$home/$node/data/log"); done
    newest=$(
        trap '' INT TERM HUP
        since=$(<"$home/written_until")
        school_day --part history "${school[@]}" --since "$since" --until "$@" | backdate "${logs[@]}" &&
            echo $(($1 > since ? $1 : since)) >"$home/written_until"
    ) || die "the lessons could not be written. To begin with a new school, remove $home"
    newest=$(basename "${newest%/data/log}")
    # Otherwise the nodes would take these days for a jump of the clocks, and old news for new.
    for node in "${nodes[@]}"; do rm -f "$home/$node/data/time"; done
}

# The other two nodes could elect a leader without the new entries, so the last one starts after the election.
start_nodes() {
    local others
    read -ra others <<<"${nodes[*]/$newest/}"
    start_node "$newest"
    start_node "${others[0]}"
    await_leader
    start_node "${others[1]}"
    step status ctl status --wait 300
}

stop_nodes() {
    kill -TERM "${pid[@]}"
    wait "${pid[@]}"
    pid=()
}

open_last_year() {
    step founding found_all
    newest=a1
    start_nodes
    step import import_roster "$home/last.json" --last-year
    stop_nodes
}

open_this_year() {
    start_nodes
    step import import_roster "$home/school.json"
    step council end_last_year
    stop_nodes
}

configure_mail() {
    choose_port mail
    printf '%s\n' "${port[mail]}" >"$home/mail.port"
    mkdir -m 0700 "$home/mail" "$home/spool"
    printf '[notices]\nspool = %s\nsmtp = smtp://127.0.0.1:%s\nsender = journal@school.example\n' \
        "$home/spool" "${port[mail]}" >>"$home/portal.conf"
    # E-mails link to this address.
    sed -i "s|^listen = \(.*\)|&\naddress = http://\1|" "$home/portal.conf"
}

start_mail() {
    port[mail]=$(<"$home/mail.port")
    setsid mail_folder "${port[mail]}" "$home/mail" >>"$home/mail.output" 2>&1 &
    mail_pid=$!
    await "the mail server: see $home/mail.output" is_listening "${port[mail]}"
}

begin_school() {
    find "$home" -mindepth 1 -maxdepth 1 ! -name make-run.lock -exec rm -rf {} +
    echo "Founding a school in August $((year - 1))"
    in_past "$founded_s" open_last_year
    echo "Writing its school year $((year - 1))/${year:2}"
    echo "$founded_s" >"$home/written_until"
    write_until "$council_s"
    in_past "$council_s" open_this_year
    configure_backups
    configure_mail
    echo "Writing the days from May $year up to now"
    write_until "$(date +%s)" --subscribe "$home/portal.key"
    start_nodes
    step witness add_witness "$(school_date +%Y%m%d)"
    touch "$home/written"
}

# Version 0.3.0 made no lock file. Its finished school is moved aside, like that of another year.
is_ours() { [ -e "$home/make-run.lock" ] || { [ -e "$home/written" ] && [ -e "$home/a1/zhurnald.conf" ]; }; }

# An unfinished school is deleted, so the directory must be our own. The lock holds until this script and its nodes end.
take_directory() {
    mkdir -p "$home"
    if ! is_ours && [ -n "$(ls -A "$home")" ]; then
        die "$home holds other files. Name an empty or a new directory in ZHURNAL_RUN"
    fi
    exec 9>>"$home/make-run.lock"
    flock --nonblock 9 || die "another make run, or one of its nodes, still uses $home. Stop it, or set ZHURNAL_RUN"
}

take_directory
if [ -e "$home/school" ]; then
    know_cluster
    for node in "${nodes[@]}"; do
        ! is_listening "${port[$node]}" || die "port ${port[$node]} is in use. If make run or its node $node still runs, stop it"
    done
    port=()
fi
if [ -e "$home/written" ] && [ "$(<"$home/school")" != "${school[*]}" ]; then
    old=$home.until-$(date +%Y%m%d-%H%M%S)
    echo "The school of the last run is of another year or version. Its data moves to $old"
    mv "$home" "$old"
    take_directory
fi
know_school
if [ -e "$home/written" ]; then
    echo "Writing the days since the last run"
    know_cluster
    write_until "$(date +%s)"
    start_nodes
else
    begin_school
fi
echo "Starting the portal"
let_witness_look
start_mail
start_portal
codes=$(give_codes)
# The commands must work as they are printed, also if a path has a space.
printf -v typed_home %q "$home"
printf -v typed_programs %q "$programs"

cat <<EOF

Three nodes run until Ctrl-C. Their data stays in $home. To try the commands, in another terminal:

  export PATH=$typed_programs:\$PATH
  export ZHURNAL_ENDPOINTS=$endpoints ZHURNAL_TLS=$typed_home/ca
  export ZHURNAL_SCHOOL=$school_id ZHURNAL_TEACHER=$(person teacher)      # for docs/api/tutorial.md
  zhurnalctl status
  zhurnalctl --as auditor page --school $school_id --page $page      # $class, $subject
  zhurnalctl --as auditor replay --follow      # the whole log, and then each new entry, until Ctrl-C
  zhurnalctl --as auditor department table      # what the district's department sees
  zhurnalctl --tls $typed_home/witness witness $typed_home/witness      # the witness checks again, for «Подлинность»
  school_day --part history ${school[*]} --since $(<"$home/written_until") | zhurnalctl --as frontend append --delimited      # records the lessons since this start
  kill -9 ${pid[a1]}      # node a1; its output is in $home/a1/output
  zhurnald --config $typed_home/a1/zhurnald.conf      # a1 starts again
  zhurnal-portal code --config $typed_home/portal.conf $(person head) head      # a new code, if the head's password is lost

Sign in with a login and its code, and choose a password. It stays for later runs.
The guardian has two children, and gets a digest at the start and at 18:00 Moscow time.

  The journal     http://127.0.0.1:${port[portal]}/
  Digests         $home/mail/

  Login           One-time code
$codes
EOF
wait 2>/dev/null # Otherwise bash prints its own command line when a node is killed.
