#!/usr/bin/env bash
# A node is off while tens of thousands of entries are written. It then gets a snapshot from the leader, fetches the
# missing entries from another node, and ends up with the same log, byte for byte. A new node does the same while others
# write.
set -euo pipefail
home=$(mktemp -d "${TMPDIR:-/tmp}/catchup.XXXXXX")
. "$(dirname "$0")/../demo/cluster.sh"

clean_up() {
    local code=$?
    [ "$code" = 0 ] || tail -n 10 "$home"/a?/output || true
    stop_cluster
    rm -rf "$home"
    exit "$code"
}
trap clean_up EXIT

school=(--seed 30 --date 20260526 --grades 1-11 --parallels 6 --fill 8)
read -r school_id page _ < <(school_day --part show "${school[@]}")
acknowledged=$home/acknowledged
found_cluster >"$home/founding.output"
know_cluster
zhurnalctl cert issue --tls "$home/ca" --frontend portal --school "$school_id" >/dev/null
for node in "${nodes[@]}"; do start_node "$node"; done
await_leader
school_day --part founding "${school[@]}" | ctl --as founder append --delimited >/dev/null
school_day --part setup "${school[@]}" | ctl --as frontend append --delimited >/dev/null

leading=$(leader)
for behind in "${nodes[@]}"; do [ "$behind" = "$leading" ] || break; done
kill_node "$behind"
# An entry that is sent again may come after one that refers to it, which is then refused.
# A leader takes a snapshot every 20,000 entries and keeps the 20,000 before it, so this must be more than 40,000.
school_day --part day "${school[@]}" --date 20260515 --days 100 |
    ctl --as frontend append --delimited --in-flight 64 --acknowledged "$acknowledged" | tail -n 3 || true
[ "$(wc -l <"$acknowledged")" -gt 42000 ] || die "only $(wc -l <"$acknowledged") entries were written"

start_node "$behind"
await_applied "$acknowledged"
grep -q 'fetches the entries that it lacks' "$home/$behind/output" || die "it did not fetch anything in bulk"
printf '%s fetched what it missed: %s\n' "$behind" "$(grep -o 'from=.*' "$home/$behind/output" | head -n 1)"
compare_nodes "$acknowledged"
[ "$wrong" = 0 ] || die "$wrong offences"

rate=50
[[ ${ZHURNAL_BUILD:-} != */tsan ]] || rate=15 # The writer must outlast the copy.
school_day --part day "${school[@]}" --days 5 |
    ctl --as frontend append --delimited --in-flight 16 --rate $rate --acknowledged "$home/later" >"$home/later.output" &
writer=$!
join_node a4 a1
ctl member add "a4=127.0.0.1:${port[a4]}"
kill -0 "$writer" || die "the writer ended before the new node had copied the log"
wait "$writer" || true
tail -n 3 "$home/later.output"
grep -q 'fetches the entries that it lacks' "$home/a4/output" || die "the new node did not fetch anything in bulk"
cat "$home/later" >>"$acknowledged"
nodes+=(a4)
await_applied "$acknowledged"
compare_nodes "$acknowledged"
[ "$wrong" = 0 ] || die "$wrong offences"
echo "1 passed, 0 failed"
