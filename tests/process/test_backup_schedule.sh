#!/usr/bin/env bash
# A node saves backups by itself. It is killed while it writes one, and no backup that is not whole ever gets its name.
set -uo pipefail

home=$(mktemp -d)
. "$(dirname "$0")/../demo/cluster.sh"
nodes=(a1)
trap 'stop_cluster; rm -rf "$home"' EXIT
unset ZHURNAL_ENDPOINTS ZHURNAL_TLS ZHURNAL_AS
passed=0 failed=0

# holds NAME CONDITION...: the condition must be true, as in test(1).
holds() {
    if test "${@:2}"; then
        passed=$((passed + 1)) && echo "ok   $1"
    else
        failed=$((failed + 1)) && echo "FAIL $1" && tail -n 5 a1/output && ls -la backups
    fi
}

backups() { compgen -G 'backups/zhurnal-a1-*Z.backup'; }
is_written() { compgen -G 'backups/*.backup.new' >/dev/null; }
has_new() { [ "$(backups | tail -n 1)" != "$newest" ]; }
# Stops the node, and lets it go on unless it is writing a backup.
is_held_in_backup() {
    kill -STOP "${pid[a1]}"
    await "the node to stop" is_stopped
    is_written || { kill -CONT "${pid[a1]}" && false; }
}
is_stopped() { ! grep -qs '^State:.[^T]' /proc/"${pid[a1]}"/task/*/status; }
has_two() { [ "$(backups | wc -l)" = 2 ]; }

found_cluster >/dev/null
know_cluster
cd "$home" || exit 1
start_node a1 # Its first entry names its data directory.
ctl status --wait 120 >/dev/null || die "waited in vain for a1"
stop_cluster
long_log a1/data/log 77 40000 10 # 20 MiB, so that a backup has many blocks.
printf '[backup]\ndirectory = %s/backups\nevery = 1 s\nkeep = 2\n' "$home" >>a1/zhurnald.conf

killed=0
start_node a1
for _ in $(seq 3); do
    await "a backup to begin" is_held_in_backup
    newest=$(backups | tail -n 1) begun=$(compgen -G 'backups/*.backup.new')
    kill_node a1 && is_written && killed=$((killed + 1))
    holds "a killed node leaves no backup under its name" ! -e "${begun%.new}"
    start_node a1
    await "a new backup" has_new
    holds "the next start makes one" $? = 0
done
holds "the node was killed while it wrote" "$killed" = 3
await "two backups" has_two
await "a backup to begin" is_held_in_backup
newest=$(backups | tail -n 1)
holds "the old ones stay while a new one is written" "$(backups | wc -l)" = 2
kill -CONT "${pid[a1]}"
await "a new backup" has_new
await "two backups" has_two
holds "then the oldest is removed" $? = 0
ctl status -o json | grep -qE '"backupEveryMs":"1000","backupMs":"[1-9]'
holds "status says when the newest was made" $? = 0
ctl status -o json | grep -q '"backupClear":true'
holds "and that it is not encrypted" $? = 0

# ---- somebody saves one, and is killed ----

save=(zhurnalctl --endpoint "$endpoints" --tls ca --as auditor backup save saved.backup --clear)
killed=0
for after in 0 0.05 0.1 0.2 0.4 0.8 1.6; do
    "${save[@]}" >/dev/null &
    saving=$!
    await "backup save to begin" compgen -G "saved.backup*" >/dev/null
    sleep "$after"
    { kill -KILL "$saving" && wait "$saving"; } 2>/dev/null
    [ -e saved.backup ] && break
    [ -e saved.backup.new ] && killed=$((killed + 1))
done
holds "zhurnalctl backup save was killed while it wrote" "$killed" -ge 1
rm -f saved.backup
"${save[@]}" >/dev/null 2>&1 &
"${save[@]}" >/dev/null 2>&1 &
wait $! "$(jobs -p %-)"
zhurnalctl backup verify saved.backup >/dev/null
holds "two at once leave one that is whole" $? = 0
stop_cluster
holds "nothing is left half written" "$(compgen -G 'backups/*.new' | wc -l)" = 0
for file in $(backups); do
    zhurnalctl backup verify "$file" >/dev/null
    holds "$file is whole" $? = 0
done

# ---- a restore that is killed ----

file=$(backups | tail -n 1)
killed=0
for after in 0 0.1 0.3 0.6 1 1.5; do
    zhurnalctl backup restore "$file" --data restored --node a1 >/dev/null &
    restoring=$!
    await "the restore to begin" compgen -G "restored/state*" >/dev/null
    sleep "$after"
    { kill -KILL "$restoring" && wait "$restoring"; } 2>/dev/null
    [ -e restored/state ] && break
    [ -e restored/state.new ] && killed=$((killed + 1))
done
holds "restore was killed while it wrote" "$killed" -ge 1
[ -e restored/state ] || zhurnalctl backup restore "$file" --data restored --node a1 >/dev/null
holds "the next one makes the directory" $? = 0
records=$(zhurnalctl verify --data restored -o json | sed -nE 's/.*"records":([0-9]+).*/\1/p')
holds "it has all records, and one that names the only member" "$records" = \
    $(($(zhurnalctl backup verify "$file" -o json | sed -nE 's/.*"records":([0-9]+).*/\1/p') + 1))

# start_restored NAME: the node must start, and apply its whole log.
sed "s|^data = .*|data = $home/restored|; /^.backup/,\$d" a1/zhurnald.conf >restored.conf
start_restored() {
    setsid zhurnald --config restored.conf >restored.output 2>&1 &
    pid[restored]=$!
    ctl status --wait 60 >/dev/null
    holds "$1" $? = 0
    stop_cluster
}

start_restored "the restored node starts"
grep -q "applied=$((records - 1)) committed=$records" restored.output
holds "  restore has made its views already" $? = 0
# Now it learns again of the directory that it had before the restore.
rm -r restored/views
start_restored "it starts without views too"

# ---- a clock was wrong once ----

mkdir later
: >later/zhurnal-a1-20990101T000000Z.backup
sed "s|^directory = .*|directory = $home/later|; s|^every = .*|every = 24 h|; s|^keep = .*|keep = 7|" \
    a1/zhurnald.conf >a1/later.conf
cp a1/zhurnald.conf a1/usual.conf
mv a1/later.conf a1/zhurnald.conf
has_later() { [ "$(compgen -G 'later/*Z.backup' | wc -l)" = "$1" ]; }
start_node a1
await "a backup" has_later 2
holds "a backup from the future does not count" $? = 0
stop_cluster
start_node a1
ctl status --wait 120 >/dev/null || die "waited in vain for a1"
knows_its_backup() { [[ $(ctl status -o json) =~ \"backupMs\":\"[1-9] ]]; }
await "the node to find its backups" knows_its_backup
sleep 3 # Nothing must happen.
has_later 2
holds "  and the next start makes no other one" $? = 0
stop_cluster
mv a1/usual.conf a1/zhurnald.conf

# ---- a disk with little space ----

mkdir small
if mount -t tmpfs -o size=100m none small 2>/dev/null; then
    sed "s|^directory = .*|directory = $home/small|" a1/zhurnald.conf >a1/small.conf
    mv a1/small.conf a1/zhurnald.conf
    : >a1/output
    start_node a1
    await "a warning of the disk" grep -q 'less than 1 GiB of the disk of .*/small would be left' a1/output
    holds "no backup takes the last GiB of a disk" $? = 0
    holds "  and nothing is left of it" -z "$(ls small)"
    stop_cluster
    umount small
else
    echo "skipped: the last GiB, because only root can mount a disk"
fi

echo "$passed passed, $failed failed"
[ "$failed" = 0 ]
