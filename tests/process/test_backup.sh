#!/usr/bin/env bash
# R09: saves a backup of three nodes under load, and restores it on an empty machine.
set -uo pipefail

home=$(mktemp -d)
. "$(dirname "$0")/../demo/cluster.sh"
trap 'stop_cluster; rm -rf "$home"' EXIT
unset ZHURNAL_ENDPOINTS ZHURNAL_TLS ZHURNAL_AS
passed=0 failed=0

# expect CODE NAME COMMAND...: the command must end with this code. Keeps its output in $home/out.
expect() {
    local wanted=$1 name=$2
    shift 2
    "$@" >"$home/out" 2>&1
    holds "$name" $? = "$wanted"
}

# holds NAME CONDITION...: the condition must be true, as in test(1).
holds() {
    if test "${@:2}"; then
        passed=$((passed + 1)) && echo "ok   $1"
    else
        failed=$((failed + 1)) && echo "FAIL $1" && cat "$home/out"
    fi
}

shows() { holds "  shows $1" "$(grep -cE -- "$1" "$home/out")" -ge 1; }

# as_printed COMMAND...: runs a command of the manual. Fails if the manual does not have it. There, the data
# directory is /var/lib/zhurnal, and an operator saves the backup.
manual=$(cd "$(dirname "$0")/../../docs" && pwd)
as_printed() {
    grep -qxF -- "    $*" <(sed -e 's|^    [a-z]*# runuser -u zhurnal -- |    |; s|/var/lib/zhurnal$|a2/data|' \
        -e 's|--tls district backup save j|backup save j|; s| district\b| ca|' "$manual"/{guide,operating}/*.md) ||
        { echo "the manual does not have: $*" && return 99; }
    "$@"
}

stop_node() {
    kill -TERM "${pid[$1]}"
    wait "${pid[$1]}"
    unset "pid[$1]"
}

# raw FILE: writes the records of the backup, as the node at $ZHURNAL_ENDPOINTS has them.
raw() { zhurnalctl --as auditor replay --kind all --limit "$records" --raw "$1"; }

# ---- a cluster under load ----

found_cluster >/dev/null
school=(--seed 7 --date 20261123 --grades 5 --fill 8)
read -r school_id _ < <(school_day --part show "${school[@]}")
zhurnalctl cert issue --tls "$home/ca" --frontend portal --school "$school_id" >/dev/null
know_cluster
cd "$home" || exit 1
expect 0 "backup key" as_printed zhurnalctl backup key ca/backup.key
shows '^recipient = [0-9a-f]{64}$'
recipient=$(sed -n 's/^recipient = //p' "$home/out")
for node in "${nodes[@]}"; do
    printf '[backup]\nrecipient = %s\n' "$recipient" >>"$home/$node/zhurnald.conf"
    start_node "$node"
done
await_leader
school_day --part founding "${school[@]}" | ctl --as founder append --delimited >/dev/null
school_day --part setup "${school[@]}" | ctl --as frontend append --delimited >/dev/null
school_day --part day --days 5 "${school[@]}" | ctl --as frontend append --delimited >/dev/null &
writer=$!

export ZHURNAL_ENDPOINTS=$endpoints ZHURNAL_TLS=$home/ca
expect 0 "backup save, under load" as_printed zhurnalctl backup save journal.backup
shows 'records, encrypted'
records=$(sed -nE 's/^journal.backup: ([0-9]+) records.*/\1/p' out)
wait "$writer"
expect 1 "backup save over a file" zhurnalctl backup save journal.backup
expect 0 "backup verify, without the key" \
    env ZHURNAL_TLS="$home/a1/tls" zhurnalctl backup verify journal.backup
shows 'It is intact. To validate its entries too, give the private key'
expect 0 "backup verify" as_printed zhurnalctl --tls ca backup verify journal.backup
shows 'every entry was validated again'

expect 0 "an auditor compares the backup with a running node" \
    zhurnalctl --as auditor verify --backup journal.backup --endpoint "127.0.0.1:${port[a1]}"
shows '^Расхождений +нет'
# The longer copy stands first. They are equally long if the writer has ended before the backup began.
running='a1 до [0-9]+' copy='резервная копия узла a[0-9] до [0-9]+'
shows "^Узлы, запись +($running, $copy|$copy, $running)\$"
expect 0 "backup save --clear" zhurnalctl --as auditor backup save clear.backup --clear
shows 'not encrypted'
expect 1 "backup save --clear for an operator" zhurnalctl --as operator backup save no.backup --clear
shows 'only an auditor gets a backup that is not encrypted'
holds "  leaves no file" "$(compgen -G 'no.backup*' | wc -l)" = 0
raw before
half=$((records / 2))
time=$(zhurnalctl --as auditor replay --kind all --from "$half" --limit 1 | grep -oE '2[0-9-]+T[0-9:.]+Z')

# ---- everything burned ----

stop_cluster
expect 0 "backup restore" as_printed zhurnalctl --tls ca backup restore journal.backup --data restored --node a1
shows "node a1 has $records records, and is the only member"
expect 1 "backup restore over a journal" zhurnalctl backup restore journal.backup --data restored --node a1
shows 'stays as it is. Give an empty directory'
sed "s|^data = .*|data = $home/restored|" a1/zhurnald.conf >restored.conf
setsid zhurnald --config restored.conf >>restored.output 2>&1 &
pid[a1]=$!
export ZHURNAL_ENDPOINTS=127.0.0.1:${port[a1]}
expect 0 "the restored node leads alone" zhurnalctl status --wait-leader 30
shows 'only one member votes'
raw after
holds "it has the same records" "$(sha256sum <before)" = "$(sha256sum <after)"
school_day --part day --date 20261124 "${school[@]}" | zhurnalctl --as frontend append --delimited >out 2>&1
holds "it takes writes with an old front end's certificate" $? = 0

# ---- two of three are lost ----

stop_cluster
cluster=$(zhurnalctl verify --data a2/data --by test -o json | sed -nE 's/.*"cluster":"([0-9a-f]+)".*/\1/p')
expect 1 "recover without a confirmation" zhurnalctl recover --data a2/data </dev/null
shows 'Certain: +records 1 to [0-9]+\. The last entry is from 2'
shows 'May be lost: what a1, a3 recorded later'
shows 'nothing was changed'
expect 1 "recover with another cluster's name" zhurnalctl recover --data a2/data --yes 0000000000000000
start_node a2
await 'the start of a2' is_listening "${port[a2]}"
holds "a2 does not lead alone" "$(zhurnalctl --endpoint "127.0.0.1:${port[a2]}" status --wait-leader 3 | grep -c 'a2 leads')" = 0
expect 1 "recover a node that runs" zhurnalctl recover --data a2/data --yes "$cluster"
stop_cluster

# A node that has lost its log, and cannot copy it any more: an old log was put back, with its first record alone.
mv a2/data short # The copy would have no views, and they prove the loss.
cp -a short a2/data
zhurnalctl init --data first --founding founding.ini --node a2 >/dev/null
rm -r short/log
cp -a first/log short/log
sed "s|^data = .*|data = $home/short|" a2/zhurnald.conf >short.conf
setsid zhurnald --config short.conf >short.output 2>&1 &
pid[a2]=$!
await 'the start of a2' grep -qs 'the node starts' short.output # Before that it may not hear SIGTERM.
stop_cluster
expect 1 "recover a node that has lost its log" zhurnalctl recover --data short --yes "$cluster"
shows 'has lost its log, and has not finished'
shows 'restore a backup: zhurnalctl backup restore'
printf 'x%.0s' {1..8192} | dd of=first/log/data.mdb conv=notrunc status=none
expect 1 "recover a node with a damaged log" zhurnalctl recover --data first --yes "$cluster"
shows 'restore a backup: zhurnalctl backup restore'

cp -a a2/data interrupted
expect 0 "recover" as_printed zhurnalctl recover --data a2/data <<<"${cluster:0:8}"
start_node a2
export ZHURNAL_ENDPOINTS=127.0.0.1:${port[a2]}
expect 0 "the recovered node leads alone" zhurnalctl status --wait-leader 30
shows 'only one member votes'
school_day --part day --date 20261124 "${school[@]}" | zhurnalctl --as frontend append --delimited >out 2>&1
holds "it takes writes" $? = 0
start_node a3
await 'a3 to learn of the recovery' grep -q 'recovered or restored without this node' a3/output
expect 1 "an old node starts" zhurnalctl --endpoint "127.0.0.1:${port[a3]}" status --wait-leader 2
shows 'the cluster was recovered without a3'
start_node a1
expect 0 "two old nodes find a leader" zhurnalctl --endpoint "127.0.0.1:${port[a3]}" status --wait-leader 30
expect 2 "there are two clusters now" \
    env "ZHURNAL_ENDPOINTS=127.0.0.1:${port[a1]},127.0.0.1:${port[a2]},127.0.0.1:${port[a3]}" zhurnalctl check
shows 'CRITICAL: two clusters accept writes: .* Stop a1, a3'
holds "the old nodes log it" \
    "$(grep -l 'the cluster was recovered or restored without this node' a[13]/output | wc -l)" = 2
stop_node a1

# In the new epoch its old id is free again, for an empty directory.
stop_node a3
mv a3/data a3/old
start_node a3 --join "127.0.0.1:${port[a2]}" --node a3
expect 0 "a new node joins under an old id" zhurnalctl member add "a3=127.0.0.1:${port[a3]}" --why "a new disk"
expect 0 "it has the whole journal" zhurnalctl --endpoint "127.0.0.1:${port[a3]}" status --wait 30
stop_node a3
mv a3/data a3/new
mv a3/old a3/data
start_node a3
is_refused() { [[ $(zhurnalctl status) == *'a2 refuses a3: '*'its data from before the cluster was recovered'* ]]; }
await 'a2 to refuse a3' is_refused
holds "the old directory is refused, although a3 is a member" $? = 0

# recover writes "state" first. If it is killed then, the node has the new state and the old log.
stop_cluster
cp a2/data/state interrupted/state
rm -r a2/data
mv interrupted a2/data
start_node a2
await 'the start of a2' is_listening "${port[a2]}"
expect 1 "after an interrupted recover, the node does not lead" zhurnalctl status --wait-leader 3
stop_cluster
expect 0 "recover again" zhurnalctl recover --data a2/data --yes "$cluster" -o json
shows '^\{"node":"a2","certain":[0-9]+,"kept":[0-9]+,"epoch":"[0-9]+","certain_index":[0-9]+\}$'
start_node a2
expect 0 "then it leads" zhurnalctl status --wait-leader 30

# ---- look into an old state ----

stop_cluster
expect 0 "backup restore --until TIME" \
    zhurnalctl --tls ca backup restore journal.backup --data old --node c1 --address 127.0.0.1:7411 --look --until "$time"
shows 'later records of the backup are left out'
expect 0 "a certificate for the old state" \
    as_printed zhurnalctl --tls ca cert issue --node c1 --address 127.0.0.1 --days 30 --out old/tls
choose_port old
setsid zhurnald --data old --listen "127.0.0.1:${port[old]}" >>old.output 2>&1 &
pid[old]=$!
export ZHURNAL_ENDPOINTS=127.0.0.1:${port[old]}
expect 0 "the old state can be read" zhurnalctl status --wait-leader 30
zhurnalctl --as auditor replay >out 2>&1
newest=$(tail -n 1 out | grep -oE '2[0-9-]+T[0-9:.]+Z')
holds "its newest entry is of that time" "$newest" = "$time"
expect 1 "backup restore --until another time" \
    zhurnalctl --tls ca backup restore journal.backup --data older --node a1 --until 2020-01-01
shows 'has no entry from 2020-01-01 or before'
holds "a restore that fails leaves nothing" ! -e older/state

echo "$passed passed, $failed failed"
[ "$failed" = 0 ]
