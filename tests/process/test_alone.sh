#!/usr/bin/env bash
# The first steps of a new user: zhurnald --data DIR, then the zhurnalctl commands that its greeting shows. Finds
# both programs in PATH. The node chooses a free port.
set -uo pipefail
. "$(dirname "$0")/../lib/waits.sh"

dir=$(mktemp -d)
pid=
passed=0 failed=0

finish() {
    [ -n "$pid" ] && kill -9 "$pid" 2>/dev/null
    rm -rf "$dir"
}
trap finish EXIT

count() {
    if [ "$1" = 0 ]; then
        passed=$((passed + 1)) && echo "ok   $2"
    else
        failed=$((failed + 1)) && echo "FAIL $2" && cat "$dir/out"
    fi
}

# expect CODE NAME COMMAND...: the command must end with this code. Keeps its output in $dir/out.
expect() {
    local wanted=$1 name=$2
    shift 2
    "$@" >"$dir/out" 2>&1
    [ $? = "$wanted" ]
    count $? "$name"
}

# says PATTERN: the output of the last command must match.
says() {
    grep -qE -- "$1" "$dir/out"
    count $? "  and says: $1"
}

# Starts the node and waits for its greeting in $dir/greeting.
start() {
    : >"$dir/greeting"
    zhurnald --data "$dir/node" --listen 127.0.0.1:0 >"$dir/greeting" 2>>"$dir/log" &
    pid=$!
    await "the node's greeting" grep -q 'of school' "$dir/greeting"
    endpoint=$(sed -nE 's/.*--endpoint ([^ ]+) .*/\1/p' "$dir/greeting")
    school=$(sed -nE 's/.*of school ([0-9]+).*/\1/p' "$dir/greeting")
}

stop() {
    kill "$pid" && wait "$pid"
    local code=$?
    pid=
    return "$code"
}

ctl() { zhurnalctl --endpoint "$endpoint" --tls "$dir/node/tls" "$@"; }

# appoint ACTOR PERSON ROLE: prints an AppendRequest as JSON. ACTOR may be empty: the founder appoints the head.
appoint() {
    printf '{"draft": {"school": "%s", %s "events": [{"day": 20260901, "roleGranted": {"person": "%s",
        "role": "%s", "fromDay": 20260901}}]}}' "$school" "$1" "$2" "$3"
}
head='"actor": {"person": "5", "role": "ROLE_HEAD"},'

start
greeted=$(sed -n 's/^ *\(zhurnalctl .*\)/\1/p' "$dir/greeting")
expect 0 "the command in the greeting works" bash -c "$greeted"
says leader

expect 1 "a port that is in use is refused" zhurnald --data "$dir/other" --listen "$endpoint"
says 'address already in use.*--listen 127.0.0.1:0'

printf '{"draft": {"events": [{"day": 20260901, "schoolRegistered": {"school": "%s", "name": "Школа"}}]}}' \
    "$school" >"$dir/founding.json"
appoint '' 5 ROLE_HEAD >>"$dir/founding.json"
expect 0 "the founder registers a school and appoints its head" \
    ctl --as founder append "$dir/founding.json"
expect 1 "a school is registered once" ctl --as founder append "$dir/founding.json"
says 'the same is already in the journal'
appoint "$head" 6 ROLE_DEPUTY >"$dir/deputy.json"
expect 0 "a front end appends" ctl --as frontend append "$dir/deputy.json"
expect 0 "an auditor replays" ctl --as auditor replay --ids
says "$school"
expect 1 "an operator may not write in a school" ctl append "$dir/deputy.json"
says "front end's certificate"
expect 1 "a page that does not exist is reported" ctl --as auditor page --school "$school" --page 1
says 'no page'
expect 0 "a person's roles are read" ctl --as frontend call GetAccess "{$head \"school\": \"$school\"}"
says PRINCIPAL_KIND_FRONTEND
ctl --as auditor replay --ids >"$dir/ids"

kill -9 "$pid" && wait "$pid" 2>/dev/null
start
ctl --as auditor replay --ids >"$dir/ids.after"
expect 0 "after kill -9, every entry is there once" cmp "$dir/ids" "$dir/ids.after"
expect 0 "the next start works without any preparation" ctl status
appoint "$head" 8 ROLE_SECRETARY >"$dir/secretary.json"
expect 0 "the node takes writes after kill -9" ctl --as frontend append "$dir/secretary.json"
expect 0 "SIGTERM stops the node with exit code 0" stop

contents() { (cd "$dir/node" && find . -name '*lock*' -prune -o -type f -exec sha256sum {} +); }
contents >"$dir/before"
expect 0 "inspect shows what the files of the log hold" zhurnalctl inspect "$dir/node"
says '^database +log 1  records 1 to [0-9]+  committed'
says '^log 1 is whole: it ends at index [0-9]+ of term [0-9]+, committed to [0-9]+$'
expect 0 "  and changes none of them" cmp "$dir/before" <(contents)
expect 3 "zhurnalctl ends with 3 if no node answers" ctl --timeout 2 status

echo "$passed passed, $failed failed"
[ "$failed" = 0 ]
