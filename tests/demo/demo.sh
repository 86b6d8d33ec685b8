#!/usr/bin/env bash
# make demo: three nodes on loopback record a school day. In the middle of it the leader is killed, and started
# again. At the end every acknowledged entry must be on each node once, or the demo fails. Then an old mark is
# changed on all three nodes, and a witness must name it.
set -euo pipefail
home=$(mktemp -d "${TMPDIR:-/tmp}/zhurnal-demo.XXXXXX")
. "$(dirname "$0")/cluster.sh"

interrupted=130
writer=
clean_up() {
    local code=$?
    if [ "$code" != 0 ] && [ "$code" != $interrupted ]; then
        printf '\ndemo: failed; the last lines of each node:\n' >&2
        tail -n 5 "$home"/a?/output >&2 || true
    fi
    [ -z "$writer" ] || kill "$writer" 2>/dev/null || true
    stop_cluster
    rm -rf "$home"
    exit "$code"
}
trap clean_up EXIT
trap 'exit $interrupted' INT TERM HUP

today=$(date +%Y%m%d)
school=(--seed 7 --date "$today" --grades 1-11 --parallels 2 --fill 24)
read -r school_id page day class subject < <(school_day --part show "${school[@]}")
day_name="$(date -d "$day" +%Y-%m-%d), $([ "$day" = "$today" ] && echo today || echo the last school day)"
acknowledged=$home/acknowledged
: >"$acknowledged"

# Prints the summary at the end of append.
summary() { sed -n '/ recorded, /,$p'; }

say "1. A certificate authority (CA), certificates for three nodes and for those who call them, a founding file"
found_cluster >"$home/founding.output"
know_cluster
zhurnalctl cert issue --tls "$home/ca" --frontend portal --school "$school_id" >>"$home/founding.output"
head -n 1 "$home/founding.output"
printf 'certificates: node a1, a2, a3; founder district, front end portal, operator duty, auditor ministry\n'

say "2. Three nodes start, and elect a leader among them"
for node in "${nodes[@]}"; do start_node "$node"; done
ctl status --wait-leader 30 >"$home/status.output"
await_alike
ctl status --wait-leader 30

say "3. The district registers a school; its front end brings in people, classes and timetable from a file"
school_day --part roster "${school[@]}" >"$home/school.json"
ctl --as founder import "$home/school.json" --found
# The preview names each of a thousand people, so only its totals are shown.
ctl --as frontend import "$home/school.json" >"$home/preview" 2>&1 || { cat "$home/preview"; die "the import has failed"; }
sed -n '/^WHAT /,$p' "$home/preview" | sed '/: warning: /d'
printf 'Its preview by name is left out here, with %d warnings.\n' "$(grep -c ': warning: ' "$home/preview")"

say "4. A school day is written: lessons, attendance, marks, homework, messages ($day_name)"
before=$(wc -l <"$acknowledged")
school_day --part day "${school[@]}" >"$home/day"
zhurnalctl --endpoint "$endpoints" --tls "$home/ca" --as frontend append --delimited --rate 40 \
    --retry 120 --acknowledged "$acknowledged" "$home/day" >"$home/day.output" &
writer=$!
day_has_begun() { [ $(($(wc -l <"$acknowledged") - before)) -ge 60 ]; }
await "the first entries of the day" day_has_begun
killed=$(leader)
written=$(($(wc -l <"$acknowledged") - before))
say "5. In the middle of it, after $written entries: kill -9 of the leader, node $killed. The writing goes on"
killed_at=$(date +%s%3N)
kill_node "$killed"
wait "$writer" || die "the school day was not written whole"
writer=
summary <"$home/day.output"
await_alike
ctl status || true
led_at=$(grep -h ' role=leader ' "$home"/a?/output | sed 's/ .*//' | sort | tail -n 1)
pause=$(($(date -d "$led_at" +%s%3N) - killed_at))

say "6. Node $killed starts again, and catches up"
start_node "$killed"
ctl status --wait-leader 30 >"$home/status.output"
await_applied "$acknowledged"
await_alike
ctl status --wait-leader 30

say "7. What was acknowledged, against what each node holds"
compare_nodes "$acknowledged"
for node in "${nodes[@]}"; do
    cmp -s "$home/${nodes[0]}/page" "$home/$node/page" || wrong=$((wrong + 1))
done

say "8. One page: $class, $subject"
cat "$home/$killed/page"

printf '\nThe cluster had no leader for %d ms after the kill. A dead process is noticed at once.\n' "$pause"
[ "$wrong" = 0 ] || die "$wrong entries are missing or doubled, or the nodes' logs differ"
printf 'Every acknowledged entry is on each of the three nodes, once, in the same place.\n'

say "9. A witness outside the district checks the journal. Then the administrator changes an old mark on all three nodes"
cd "$home"
ctl cert issue --witness region --out region >/dev/null
zhurnalctl witness region --school "$school_id" >witness.output || die "the witness fails: $(<witness.output)"
head -n 1 witness.output
for node in "${nodes[@]}"; do
    kill -TERM "${pid[$node]}"
    wait "${pid[$node]}" || die "$node does not stop"
    unset "pid[$node]"
    forged=$(forge mark 1 --data "$home/$node/data")
done
printf 'The nodes are stopped. In their files a 3 becomes a 5, at index %s, and all checksums are made right.\n' "$forged"
for node in "${nodes[@]}"; do start_node "$node"; done
await_applied "$acknowledged"
ctl --as auditor verify >verify.output || die "verify was expected to find nothing: $(<verify.output)"
printf 'They start again and agree with each other, and verify finds nothing. The witness checks again:\n\n'
code=0
zhurnalctl witness region --school "$school_id" >witness.output || code=$?
cat witness.output
entry=$(sed -nE 's/^CRITICAL: .* entry ([0-9]+) was changed.*/\1/p' witness.output)
[[ $code = 2 && -n $entry ]] || die "the witness has not noticed the change"
named=$(ctl --as auditor verify --school "$school_id" --against region 2>&1) && die "verify finds nothing"
printf '\nThe auditor runs that command:\n%s\n' "$named"
[[ $named = *"entry $entry of school $school_id, at index $forged,"*"; 5 for pupil "* ]] ||
    die "the witness names another entry"
printf '\nThe witness has named the entry that was changed.\n'
printf 'To see such a school in a browser: make run\n'
