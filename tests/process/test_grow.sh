#!/usr/bin/env bash
# One real node grows to three while clients write without a stop. No acknowledged entry may be lost or recorded twice, and
# at the end all logs must be equal byte for byte.
set -euo pipefail
home=$(mktemp -d "${TMPDIR:-/tmp}/grow.XXXXXX")
. "$(dirname "$0")/../demo/cluster.sh"
. "$(dirname "$0")/load.sh"
trap clean_up EXIT

nodes=(a1)
found_school
start_writer 150
await_acknowledged 100
for node in a2 a3; do
    join_node "$node" a1
    ctl member add "$node=127.0.0.1:${port[$node]}" | tee "$home/said"
    grep -q "^$node votes\." "$home/said" || die "$node does not vote"
    nodes+=("$node")
    await_acknowledged 100
done
know_cluster
stop_writer
check_all

# The cluster goes on without its first node.
kill_node a1
await_leader
echo "1 passed, 0 failed"
