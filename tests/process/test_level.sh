#!/usr/bin/env bash
# A cluster that began with an older release: after the upgrade an operator raises its feature level.
set -euo pipefail
home=$(mktemp -d "${TMPDIR:-/tmp}/level.XXXXXX")
. "$(dirname "$0")/../demo/cluster.sh"
trap 'stop_cluster; rm -rf "$home"' EXIT
nodes=(a1)
found_cluster >/dev/null
know_cluster
rm -r "$home/a1/data"
sed -i 's/^level = .*/level = 1/' "$home/founding.ini"
zhurnalctl init --data "$home/a1/data" --founding "$home/founding.ini" --node a1 >/dev/null
start_node a1
await_leader

passed=0
# says PATTERN COMMAND...: the command must print this line.
says() {
    "${@:2}" >"$home/said" 2>&1 || true
    grep -qxE "$1" "$home/said" || die "not '$1': $(<"$home/said")"
    passed=$((passed + 1))
}
says 'The cluster has feature level 1\. The newest is [0-9]+\.' ctl level
newest=$(ctl level | sed -E 's/.* ([0-9]+)\.$/\1/')
says "Notice: the cluster uses feature level 1, and all nodes support level $newest\..*" ctl status
says "'zhurnalctl level raise' would raise the level to $newest\. That adds:" ctl level
says '.*(operator|certificate).*' ctl --as auditor level raise
says "Level $newest holds from entry [0-9]+ on\." ctl level raise
says "The cluster has feature level $newest\. The newest is $newest\." ctl level raise
says 'Nothing is to be raised\.' ctl level raise
echo "$passed passed, 0 failed"
