#!/usr/bin/env bash
# What an operator does in the life of a cluster, with the commands of docs/operating/ as they are printed there: from
# `make install` until everything has burned, and then the move to pairing. Each node has a machine of its own.
set -euo pipefail
docs=$(cd "$(dirname "$0")/../../docs" && pwd)
# In the order of reading, because the first command that fits is taken.
manual=("$docs/operating/by-hand.md" "$docs"/guide/{install,restore}.md
    "$docs"/operating/{install,schools,members,portal,monitoring,backups,repair,security}.md "$docs/audit.md")

if [ "${1:-}" != inside ]; then
    unshare --mount --net --pid --fork true 2>/dev/null || { echo "needs root for networks of its own" && exit 77; }
    home=$(mktemp -d "${TMPDIR:-/tmp}/runbooks.XXXXXX")
    trap 'rm -rf "$home"' EXIT
    unshare --mount --net --pid --fork --kill-child --mount-proc "$0" inside "$home"
    exit
fi

home=$2
. "$(dirname "$0")/../lib/machines.sh"
. "$(dirname "$0")/../lib/waits.sh"
passed=0
pass() { passed=$((passed + 1)) && printf 'ok   %s\n' "$*"; }
die() { printf 'FAIL %s\n' "$*" && exit 1; }
clean_up() {
    local code=$?
    [ "$code" != 0 ] || printf '%d passed, 0 failed\n' "$passed"
    [ "$code" = 0 ] || tail -n 5 "$home"/*/lib/*.log || true
}
trap clean_up EXIT

# Prints the first command of the document that contains these words. A line that ends with \ goes on.
documented() {
    local command
    # No pipe: grep ends before sed, whose failure would count.
    command=$(grep -F -m 1 -- "$1" < <(sed -n 's/--tls district/--tls ca/; s| district/| ca/|g; s/^ \{4,7\}//p' "${manual[@]}" |
        sed -e 's/^[a-z,]\+[#$] //' -e ':again' -e '/\\$/{N;s/\\\n *//;b again' -e '}')) ||
        die "the document has no command with '$1'"
    printf '%s' "${command%%  #*}"
}

# run MACHINE WORDS [SED]: runs the command that contains these words, and keeps what it prints. SED changes names for
# another machine than that of the document.
run() {
    local command
    command=$(documented "$2" | sed -e "${3:-}")
    printf '\n%s# %s\n' "$1" "$command"
    on "$1" bash -c "$command" >"$home/said" 2>&1 || { cat "$home/said" && die "$command"; }
    cat "$home/said"
}

# says WORDS: the last command must have printed this line of the document, with any numbers and times.
says() {
    local line
    line=$(documented "$1")
    grep -qxE "$(sed -E -e 's/[().]/\\&/g' -e 's/[0-9]+ of [0-9]+/[0-9]+ of [0-9]+/' -e 's/entry [0-9]+/entry [0-9]+/' \
        -e 's/[0-9]+-[0-9]+-[0-9]+ [0-9:]+/[-0-9]+ [0-9:]+/' \
        -e 's/ \\\([0-9]+ MB.s\\\)/( \\([0-9.]+ MB\/s\\))?/' <<<" *$line")" "$home/said" || die "it does not print: $line"
    pass "$line"
}

# give MACHINE FILE...: copies files of the office to the machine.
give() { cp -r "${@:2}" "$home/$1/srv"; }
office=$home/office/srv
endpoints() { ZHURNAL_ENDPOINTS=$(printf ',%s:7400' "$@") && ZHURNAL_ENDPOINTS=${ZHURNAL_ENDPOINTS:1}; }
await_well() { on office zhurnalctl status --wait 30 >/dev/null || { on office zhurnalctl status; die "$1"; }; }
# status_says NODE WORDS: waits until zhurnalctl status names the node with these words.
status_says() {
    local end=$((SECONDS + 300))
    while ((SECONDS < end)); do
        on office zhurnalctl status >"$home/said" 2>&1 || true
        ! grep -q "$1.*$2" "$home/said" || return 0
        sleep 0.1
    done
    cat "$home/said"
    die "status does not say of $1: $2"
}
# said_by MACHINE WORDS: waits until the log of its node has these words.
said_by() {
    for _ in $(seq 1200); do
        grep -q -- "$2" "$home/$1/lib/zhurnald.log" && return
        sleep 0.1
    done
    die "the log of $1 does not say: $2"
}

# What the document asks for on each node, up to its start. The files are in /srv.
install_node() {
    run "$1" 'install -d -m 0700 -o zhurnal -g zhurnal'
    run "$1" 'install -m 0600 -o zhurnal -g zhurnal ca.pem node.pem node.key'
}

machines_begin
cat >>/etc/hosts <<'END'
10.0.0.1 school1.example
10.0.0.2 school2.example
10.0.0.3 district.example
10.0.0.4 school4.example
10.0.0.6 school6.example
10.0.0.9 new.example
10.0.0.11 new1.example
10.0.0.12 new2.example
10.0.0.13 new3.example
10.0.0.20 e.example
10.0.0.101 portal.example
END
machine office 100
eval "$(documented 'useradd --system')"
eval "$(documented 'useradd --system' | sed 's/zhurnal\b/&-portal/g')"

printf '\n---- a cluster of three nodes, and a school ----\n'
# The authority is a month old, so that the test can have a certificate that has expired.
faketime=$(compgen -G '/usr/lib/*/faketime/libfaketimeMT.so.1') && faketime=$ZHURNAL_BUILD/own_clock.so:$faketime || true
LD_PRELOAD=$faketime zhurnalctl --version >/dev/null 2>&1 || faketime='' # Sanitizers do not go with it.
LD_PRELOAD=$faketime FAKETIME=-30d run office 'cert init --tls ca'
run office 'init --tls ca --found a1='
for i in 1 2 3; do
    run office "cert issue --tls ca --node a$i"
    machine "a$i" "$i"
    give "a$i" "$office"/{founding.ini,"node-a$i"/*}
    install_node "a$i"
    run "a$i" 'install -m 0644 founding.ini'
    run "a$i" 'zhurnalctl init --data /var/lib/zhurnal' "s/a1$/a$i/"
    run "a$i" 'zhurnald --check'
    grep -q 'no faults' "$home/said" || die 'the check does not say what the document says'
    run "a$i" 'systemctl enable --now zhurnald'
done
for kind in founder frontend operator auditor; do run office "cert issue --tls ca --$kind"; done
eval "$(documented 'export ZHURNAL_ENDPOINTS=')"
eval "$(documented 'export ZHURNAL_TLS=')"
run office 'zhurnalctl status --wait'
slow_disk='is slow: a write took|has been stuck' # Other tests keep the disk busy. Any other warning fails `check`.
grep -qE "All is well|$slow_disk" "$home/said" || die 'the cluster does not work'
pass 'the cluster of the document works'
cp "$docs/../deploy/school.json" "$office"
run office 'import school.json --found'
head=$(sed -nE 's/.* person ([0-9]+).*/\1/p' "$home/said")
run office 'import school.json --dry-run'
run office 'import school.json --dry-run' 's/ --dry-run//'
pass 'the school of the example is in the journal'
run office 'zhurnalctl check |' 's/.*zhurnalctl/zhurnalctl/; s/$/ || true/'
! grep -qvE "$slow_disk" "$home/said" || die 'cron would send a mail, although all is well'

printf '\n---- an inspection ----\n'
audit() { ZHURNAL_TLS=ministry run office "$@"; }
audit 'zhurnalctl verify --by'
audit 'zhurnalctl report --school 77'
audit 'timeliness from=20260901 to=20261231 -o csv'
audit 'zhurnalctl export'
audit 'backup save inspection.backup'
pass 'an auditor verifies, reports, exports and keeps a backup'

printf '\n---- a portal ----\n'
machine portal 101
give portal "$office"/portal/*
run portal 'install -d -m 0700 -o zhurnal-portal'
run portal 'install -m 0600 -o zhurnal-portal'
run portal 'zhurnal-portal init'
run portal 'share/doc/zhurnal/zhurnal-portal.conf'
run portal 'zhurnal-portal --check'
run portal 'systemctl enable --now' 's/zhurnald/zhurnal-portal/'
run portal 'zhurnal-portal code' "s/PERSON-ID/$head/"
first_code=$(<"$home/said")
# shellcheck disable=SC2016
page=$(on portal timeout 30 bash -c 'until exec 3<>/dev/tcp/127.0.0.1/8080; do sleep 0.1; done 2>/dev/null
    printf "GET / HTTP/1.0\r\n\r\n" >&3 && head -n 1 <&3')
[[ $page == *200* ]] || die "the portal answers: $page"
pass 'the head can sign in at the portal'

printf '\n---- the network of the leader breaks ----\n'
read -r leader host < <(on office zhurnalctl status | awk '$3 == "leader" { print $2, $1 }')
ip link set "$leader" down
status_says "$host" 'does not answer'
status_says 'example leads' '2 of 3 nodes answer'
sed -i 's/Магомадова/Алиева/' "$office/school.json" # So there is something to record.
run office 'import school.json --dry-run' 's/ --dry-run//'
ip link set "$leader" up
await_well 'a node does not come back when its network is repaired'
pass 'two nodes take writes while the leader is cut off, and it comes back'
audit 'verify --backup inspection.backup'
grep -q 'Узлы, запись.* до .*, .* до ' "$home/said" || die 'the backup was not compared with a node'
pass 'the journal still begins with the backup of the inspection'

printf '\n---- certificates are renewed ----\n'
run office 'cert issue --tls ca --node a1 --address school1.example --out node-a1-next'
give a1 "$office"/node-a1-next/*
run a1 'install -m 0600 -o zhurnal -g zhurnal node.pem node.key'
run a1 'systemctl reload'
said_by a1 'node uses the new certificate'
run a1 'openssl x509 -noout -enddate'
pass 'a node has a new certificate'

if [ -n "$faketime" ]; then
    on office env LD_PRELOAD="$faketime" FAKETIME=-9d zhurnalctl cert issue --tls ca --node a2 --days 8 \
        --address school2.example --out node-a2-old
    give a2 "$office"/node-a2-old/*
    install_node a2
    on a2 systemctl restart zhurnald
    status_says school2 expired
    run office 'cert issue --tls ca --node a1 --address school1.example --out node-a1-next' 's/a1/a2/g; s/school1/school2/'
    give a2 "$office"/node-a2-next/*
    run a2 'install -m 0600 -o zhurnal -g zhurnal node.pem node.key'
    run a2 'systemctl reload'
    await_well 'a node with a renewed certificate does not come back'
    pass 'an expired certificate is replaced'
fi

run office 'openssl x509 -in ca/ca.pem -signkey'
run office 'mv ca-next.pem'
for i in 1 2 3; do
    give "a$i" "$office/ca/ca.pem"
    install_node "a$i"
    run "a$i" 'systemctl reload'
done
for caller in registry portal duty ministry; do cp "$office/ca/ca.pem" "$office/$caller"; done
await_well 'the callers and nodes do not know the renewed authority'
run office 'cert issue --tls ca --node a1 --address' 's/--out node-a1/&-third/'
give a1 "$office"/node-a1-third/*
install_node a1
on a1 systemctl restart zhurnald
await_well 'a certificate of the renewed authority is not accepted'
pass 'the authority has a new certificate'

printf '\n---- all addresses change on one day ----\n'
mapfile -t section < <(sed -n '/^    \[peers\]/,/^$/s/^    //p' "$docs/operating/members.md")
for i in 1 2 3; do
    address "a$i" "1$i"
    cp "$home/a$i/zhurnal/zhurnald.conf" "$home/a$i.conf"
    printf '%s\n' "${section[@]}" >>"$home/a$i/zhurnal/zhurnald.conf"
    on "a$i" systemctl restart zhurnald
done
endpoints new1.example new2.example new3.example
await_well 'the moved nodes do not work'
for i in 1 2 3; do run office 'member move a2=' "s/--tls ca //; s/a2=new/a$i=new$i/"; done
for i in 1 2 3; do
    cp "$home/a$i.conf" "$home/a$i/zhurnal/zhurnald.conf"
    on "a$i" systemctl restart zhurnald
done
await_well 'the nodes do not know their new addresses'
pass 'all nodes have moved at once'

printf '\n---- a machine is dead ----\n'
power_off a3
run office 'member list' 's/--tls ca //'
grep -qE '^a3 .* no answer$' "$home/said" || die 'member list does not show that a3 is dead'
run office 'cert issue --tls ca --node a4'
machine a4 4
mount -t tmpfs -o size=3g none "$home/a4/lib"
give a4 "$office"/node-a4/*
install_node a4
# The members have moved meanwhile.
join=$(documented 'join = ' | sed 's/school1/new1/')
sed -i "s/^\[node\]/&\n$join/" "$home/a4/zhurnal/zhurnald.conf"
run a4 'systemctl enable --now zhurnald'
said_by a4 'waits to be added'
run office 'member replace a3 --with a4='
says 'school4.example joins, copies the log'
grep -q 'school4.example votes; new3.example is removed' "$home/said" || die 'it does not name the machine that it removed'
endpoints new1.example new2.example school4.example
await_well 'the cluster does not work with a4'
on office zhurnalctl replay --kind membership >"$home/said"
grep -q 'operator duty.*the machine burned' "$home/said" || die 'the log does not say who changed the members, and why'
ip link set a3 up
on a3 systemctl start zhurnald
said_by a3 'was removed from the cluster'
pass 'the old machine notices that it was removed'

printf '\n---- a disk is full ----\n'
# The node may write a file between du and mount, and a disk cannot be smaller than what it holds.
shrink_disk() { mount -o "remount,size=$(du -sk "$home/a4/lib" | cut -f 1)k" "$home/a4/lib"; }
await 'a full disk on a4' shrink_disk
status_says school4 'of its disk left'
run a4 'du -sh /var/lib/zhurnal/*'
mount -o remount,size=3g "$home/a4/lib"
await_well 'a4 does not go on when it has room'
pass 'a node goes on when its disk has room again'

printf '\n---- a node moves while it is off ----\n'
power_off a2
run office 'member move a2=new.example' 's/--tls ca //'
address a2 9
ip link set a2 up
on a2 systemctl start zhurnald
endpoints new1.example new.example school4.example
await_well 'a2 does not work after its move'
pass 'a2 has moved'

printf '\n---- a disk is dead: the same machine with a new id ----\n'
power_off a2
ip link set a2 up
address a2 2
rm -rf "$home/a2/lib/zhurnal" "$home/a2/lib/zhurnal-backup"
run office 'cert issue --tls ca --node a5'
give a2 "$office"/node-a5/*
install_node a2
sed -i "s/^\[node\]/&\n$join/" "$home/a2/zhurnal/zhurnald.conf"
run a2 'systemctl enable --now zhurnald'
run office 'member replace a2 --with a5='
endpoints new1.example school2.example school4.example
await_well 'the cluster does not work with a5'
pass 'a2 is replaced by a node on the same machine'

printf '\n---- one more, one less ----\n'
on office zhurnalctl cert issue --tls ca --node a6 --address school6.example --out node-a6
machine a6 6
give a6 "$office"/node-a6/*
install_node a6
# Without systemd, for a first try.
run a6 'zhurnald --config /etc/zhurnal/zhurnald.conf --join' \
    's/school1/new1/; s/a4/a6/; s|.*|runuser -u zhurnal -- & >/var/lib/zhurnald.log 2>\&1 \&|'
run office 'member add a6='
run office 'member remove a6'
grep -qx 'school6.example is removed. Members: new1.example school4.example school2.example' "$home/said" || die 'a6 is not removed'
pass 'a6 came and went'

printf '\n---- a laptop was stolen ----\n'
run office 'cert issue --tls ca --operator duty2'
ZHURNAL_TLS=duty2
for machine in a1 a2 a4; do
    sed -i "s/^\[tls\]/&\n$(documented 'refuse = ')/" "$home/$machine/zhurnal/zhurnald.conf"
    on "$machine" systemctl restart zhurnald
done
await_well 'the new operator is not accepted'
! on office zhurnalctl --tls duty status || die 'the stolen certificate is still accepted'
pass 'the stolen certificate is refused'
run office 'duty2/operator.key cert revoke'

printf '\n---- two of three are lost ----\n'
run office 'backup key ca/backup.key'
for machine in a1 a2 a4; do
    sed -i "s/^\[backup\]/&\n$(grep ^recipient "$home/said")/" "$home/$machine/zhurnal/zhurnald.conf"
    on "$machine" systemctl restart zhurnald
    await_well "$machine does not come back"
done
run office 'backup save journal.backup' 's/--tls ca //'
run office 'backup verify journal.backup'
power_off a2
power_off a4
run a1 'systemctl stop zhurnald'
cluster=$(on office openssl x509 -noout -ext subjectAltName -in duty/operator.pem | sed -nE 's|.*zhurnal://([0-9a-f]{8}).*|\1|p')
run a1 'zhurnalctl recover' "s/$/ <<<$cluster/"
run a1 'systemctl start zhurnald'
endpoints new1.example
await_well 'the last node does not go on alone'
pass 'the last node goes on alone'

printf '\n---- everything burned ----\n'
power_off a1
machine a7 1
run office 'backup restore journal.backup --data restored' 's/$/ --address school1.example:7400/'
give a7 "$office"/node-a1-third/*
install_node a7
rm -r "$home/a7/lib/zhurnal"
cp -r "$office/restored" "$home/a7/lib/zhurnal"
run a7 'chown -R zhurnal:zhurnal'
run a7 'systemctl start zhurnald'
endpoints school1.example
await_well 'the restored node does not work'
run office 'import school.json --dry-run'
! grep -qE ' [1-9][0-9]*$' "$home/said" || die 'the restored journal lacks a part of the school'
pass 'the journal is restored'
! on office zhurnalctl --tls duty status || die 'the restored node admits the stolen laptop'
pass 'the stolen laptop stays out after the restore'

printf '\n---- the cluster moves to pairing ----\n'
unset ZHURNAL_ENDPOINTS ZHURNAL_TLS
mkdir -p /run/systemd/system # So join calls the systemctl of these machines.
# join MACHINE: starts zhurnalctl join there, as a root who shares no file by default, and sets $code.
join() {
    : >"$home/joined"
    on "$1" bash -c "umask 077 && $(documented 'zhurnalctl join')" >"$home/joined" 2>&1 &
    for _ in $(seq 600); do
        code=$(sed -n 's/.*Code: //p' "$home/joined")
        [ -z "$code" ] || return 0
        sleep 0.1
    done
    die "join prints no code: $(<"$home/joined")"
}
# signs_in MACHINE: the head's first code holds at the portal for all schools.
signs_in() {
    on "$1" env PYTHONPATH="$docs/../tests/lib" /usr/bin/python3 -B -c 'import paired, sys
sys.exit(not paired.Browser(8080, "/s/77").sign_in("director", sys.argv[1]))' "$first_code" ||
        die "the head cannot sign in at $1"
}
# What matters of Debian's caddy: dpkg knows its file.
mkdir -p "$home"/caddy/{DEBIAN,etc/caddy} "$home"/{portal,a7}/lib/dpkg
printf 'Package: caddy\nVersion: 1\nArchitecture: all\nMaintainer: none\nDescription: none\n' >"$home/caddy/DEBIAN/control"
echo /etc/caddy/Caddyfile >"$home/caddy/DEBIAN/conffiles"
echo ':80 {}' >"$home/caddy/etc/caddy/Caddyfile"
chmod 0755 "$home/caddy/DEBIAN"
rm -rf /etc/caddy
dpkg-deb --build "$home/caddy" "$home/caddy.deb" >/dev/null
for machine in portal a7; do on "$machine" dpkg --log /dev/null --install "$home/caddy.deb" >/dev/null; done

run office '--endpoint school1.example:7400 setup'
! on office zhurnalctl --tls ca school add school.json || die 'the passwords of an older school would be lost'
install -m 0600 "$home/portal/zhurnal/portal/portal.key" "$office"
run office 'school add --school 77 --portal-key'
on office zhurnal-portal init other.key >/dev/null
[[ $(on office zhurnalctl --tls ca school add --school 77 --portal-key other.key 2>&1) == *'with another key'* ]] ||
    die 'the key of an added school is replaced'
join portal
run office 'portal add portal.example=CODE' "s/CODE/$code/"
signs_in portal
grep -q 'school = 77' "$home/portal/zhurnal/portal.conf.old1" || die 'the old configuration is lost'
pass 'the old portal serves all schools, and the passwords hold'
grep -qx 'journal.example {' /etc/caddy/Caddyfile || die 'the unchanged file of caddy is not replaced'
grep -q reload "$home/portal/lib/caddy.log" || die 'caddy is not reloaded'
pass 'caddy has its file'
run office 'zhurnalctl --tls ca cert revoke frontend portal'
run office 'zhurnalctl --tls ca cert renew'

echo '# somebody needs this line' >>/etc/caddy/Caddyfile
cp /etc/caddy/Caddyfile "$home/Caddyfile"
join a7
grep -q 'port 7402' "$home/joined" || die 'join does not make way for the node'
run office 'portal add e.example=CODE --name' "s/e.example=CODE/school1.example=$code/"
grep -q 'reverse_proxy 127.0.0.1:8080' "$home/said" || die 'the lines for caddy are not printed'
cmp /etc/caddy/Caddyfile "$home/Caddyfile" || die 'a changed file of caddy is replaced'
signs_in a7
pass 'a node gets a portal too, and a changed file of caddy stays'

machine e 20
join e
run office 'member add e.example=CODE' "s/CODE/$code/"
on office zhurnalctl --tls ca status --wait 30 || die 'the paired node does not work beside the old one'
[ -z "$(on e find /var/lib/zhurnal /var/lib/zhurnal-backup /etc/zhurnal/tls ! -user zhurnal)" ] || die 'root owns files of the node'
pass 'a paired node joins the cluster'
