#!/usr/bin/env bash
# The commands of zhurnalctl that need no node: help, cert and init. Finds zhurnalctl in PATH.
set -uo pipefail

docs=$(cd "$(dirname "$0")/../../docs" && pwd)
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir" || exit 1
unset ZHURNAL_ENDPOINTS ZHURNAL_TLS ZHURNAL_AS
passed=0 failed=0

count() {
    if [ "$1" = 0 ]; then
        passed=$((passed + 1)) && echo "ok   $2"
    else
        failed=$((failed + 1)) && echo "FAIL $2" && cat out
    fi
}

# expect CODE NAME COMMAND...: the command must end with this code. Keeps its output in ./out.
expect() {
    local wanted=$1 name=$2
    shift 2
    "$@" >out 2>&1
    [ $? = "$wanted" ]
    count $? "$name"
}

# refused CODE NAME PATTERN ARGUMENT...: zhurnalctl must end with this code, and print one line that matches.
refused() {
    local wanted=$1 name=$2 pattern=$3
    shift 3
    expect "$wanted" "$name" zhurnalctl "$@"
    [ "$(wc -l <out)" = 1 ] && grep -qE -- "$pattern" out
    count $? "  prints one line: $pattern"
}

# holds NAME CONDITION...: the condition must be true, as in test(1).
holds() {
    test "${@:2}"
    count $? "$1"
}

modes() { stat -c '%a' "$@" | sort -u; }

# ---- help ----

commands="join setup school portal cert init member set status check clock level scrub append import page report print export files audit verify witness receipt archive replay reads backup erasures recover call events inspect help version"

expect 0 "--help" zhurnalctl --help
for command in $commands; do
    grep -q "^  $command " out
    count $? "  lists $command"
done
grep -q '^  3  No node answers' out
count $? "  explains the exit codes"
for command in $commands; do
    expect 0 "$command --help" zhurnalctl "$command" --help
    grep -q "^zhurnalctl $command" out
    count $? "  prints the usage"
done
for command in $(grep -rhoE '(^ {4,}|`)zhurnalctl [a-z]+' --include='*.md' "$docs" | sed 's/.* //' | sort -u); do
    expect 0 "the documents name $command, which exists" zhurnalctl help "$command"
done
expect 0 "--version" zhurnalctl --version
holds "  prints the name and the version" "$(sed 's/[0-9.]*$//' out)" = 'zhurnalctl '
expect 0 "version" zhurnalctl version
holds "  says the same" "$(<out)" = "$(zhurnalctl --version)"
expect 0 "help" zhurnalctl help
holds "  says the same as --help" "$(<out)" = "$(zhurnalctl --help)"
for command in $commands; do
    expect 0 "help $command" zhurnalctl help "$command"
    holds "  says the same as $command --help" "$(<out)" = "$(zhurnalctl "$command" --help)"
done
refused 2 "help for an unknown command" "no command 'frobnicate': see zhurnalctl --help" help frobnicate
refused 2 "help for two commands" "'page' is not expected here" help status page
expect 2 "without a command: wrong use" zhurnalctl
refused 2 "an unknown command" "no command 'frobnicate': see zhurnalctl --help" frobnicate
expect 2 "an unknown option" zhurnalctl status --frobnicate
holds "  names the help of the command" "$(<out)" = "zhurnalctl: unrecognized option '--frobnicate'
zhurnalctl: see 'zhurnalctl status --help'"
expect 2 "an unknown option before the command" "$(command -v zhurnalctl)" --frobnicate
holds "  names the help of the tool" "$(<out)" = "zhurnalctl: unrecognized option '--frobnicate'
zhurnalctl: see 'zhurnalctl --help'"
refused 2 "one argument too many" "'surplus' is not expected here: see 'zhurnalctl cert --help'" \
    cert init --tls ca surplus
holds "  creates nothing" ! -e ca
expect 0 "call lists the methods" zhurnalctl call
holds "  each with its service" "$(grep -c '^[A-Z][A-Za-z]*/[A-Z][A-Za-z]*$' out)" = "$(wc -l <out)"
grep -q '^JournalService/GetPage$' out
count $? "  for example GetPage"
refused 2 "an unknown method" "there is no method 'GetPag': 'zhurnalctl call' lists them" call GetPag
refused 2 "a request with an unknown field" 'the GetPageRequest: skool: there is no such field: is it school?' \
    call GetPage '{"skool": 1}'
refused 2 "status without an endpoint" 'give --endpoint HOST:PORT' status
refused 2 "status without a certificate" 'give --ca, --cert and --key, or --tls DIR' --endpoint 127.0.0.1:1 status

# ---- the authority, and certificates ----

refused 2 "cert init without a directory" 'give --tls DIR' cert init
expect 0 "cert init" zhurnalctl cert init --tls ca
holds "only the owner can use the directory" "$(modes ca)" = 700
holds "only the owner can read its files" "$(modes ca/*)" = 600
cp -r ca before
refused 1 "a second cert init in the same directory" 'not overwritten' cert init --tls ca
expect 0 "  changes nothing" diff -r ca before

expect 0 "a node's certificate" zhurnalctl cert issue --tls ca --node a1 --address 127.0.0.1 \
    --address node.example --out ca
expect 0 "a front end's certificate" zhurnalctl cert issue --tls ca --frontend portal --school 77 --school 078
expect 0 "an operator's certificate" zhurnalctl cert issue --tls ca --operator duty
expect 0 "an auditor's certificate" zhurnalctl cert issue --tls ca --auditor ministry --days 30
expect 0 "a founder's certificate" zhurnalctl cert issue --tls ca --founder district --name other
holds "only the owner can read them" "$(modes ca/*)" = 600
holds "each file is called by its kind, or by --name" \
    "$(echo ca/*.pem)" = "ca/auditor.pem ca/ca.pem ca/frontend.pem ca/node.pem ca/operator.pem ca/other.pem"
expect 0 "a certificate in a new directory" zhurnalctl cert issue --tls ca --operator x --out new
holds "  only the owner can use it" "$(modes new)" = 700
expect 0 "  it has the authority's certificate, so that it serves as --tls" cmp ca/ca.pem new/ca.pem
holds "  but not the authority's key" ! -e new/ca.key
expect 0 "a second certificate in that directory" zhurnalctl cert issue --tls ca --auditor x --out new
zhurnalctl cert init --tls theirs >out
refused 1 "a certificate in the directory of another authority" \
    'theirs/ca.pem belongs to another CA: give another --out' \
    cert issue --tls ca --operator x --out theirs
holds "  writes nothing" "$(echo theirs/*)" = 'theirs/ca.key theirs/ca.pem theirs/log.key theirs/log.pub'

rm -rf before && cp -r ca before
refused 1 "a certificate that exists" \
    'operator.pem is there already and is not overwritten: to renew it, give another --out or --name' \
    cert issue --tls ca --operator duty
refused 2 "a front end without a school" 'give --school ID for each' cert issue --tls ca --frontend portal
refused 1 "an operator with a school" 'front end' cert issue --tls ca --operator x --school 7 --name x
refused 2 "a node without an address" 'give --address HOST' cert issue --tls ca --node a2 --name x
refused 1 "a name with a space" 'name' cert issue --tls ca --operator 'a b' --name x
refused 2 "a certificate without a caller" 'give --node, --frontend' cert issue --tls ca
refused 2 "a certificate for two callers" 'for one caller' cert issue --tls ca --operator x --auditor y
refused 2 "a wrong node id" '1 to 16 hexadecimal' cert issue --tls ca --node xyz
refused 2 "a wrong school" 'school is a number' cert issue --tls ca --frontend f --school 0
refused 2 "too many days" 'days is a number' cert issue --tls ca --operator x --days 99999
refused 2 "cert without init or issue" 'cert init or cert issue' cert --tls ca
refused 1 "cert issue without an authority" 'nowhere/ca.*cert init' cert issue --tls nowhere --operator x
expect 0 "  all these write nothing" diff -r ca before

# ---- the choice of a certificate ----

mkdir one two
zhurnalctl cert issue --tls ca --auditor x --out one >out
expect 0 "a certificate that expires soon" zhurnalctl cert issue --tls ca --operator x --days 29 --out soon
expect 3 "  can be used" zhurnalctl --endpoint 127.0.0.1:1 --tls soon status
grep -q 'your certificate soon/operator.pem expires on 20..-..-..: issue a new one' out
count $? "  its owner is warned"
refused 3 "a directory with one certificate needs no --as" 'cannot reach' --endpoint 127.0.0.1:1 \
    --tls one replay --timeout 1
zhurnalctl cert issue --tls ca --auditor x --out two >out
zhurnalctl cert issue --tls ca --founder x --out two >out
refused 2 "a directory with several certificates needs --as" \
    'two has the certificates auditor, founder: name one by --as NAME' \
    --endpoint 127.0.0.1:1 --tls two status
refused 1 "a directory without a certificate" 'theirs has no certificate with its key' \
    --endpoint 127.0.0.1:1 --tls theirs status
refused 1 "a directory that does not exist" 'nowhere cannot be read' \
    --endpoint 127.0.0.1:1 --tls nowhere status
refused 1 "a certificate that does not exist" 'ca/nobody.pem.*--as NAME' \
    --endpoint 127.0.0.1:1 --tls ca --as nobody status

# ---- founding ----

members=(--found a1=127.0.0.1:7401 --found "a2=[::1]:7402" --found a3=node.example:7403)
expect 0 "init writes the founding file" zhurnalctl init --tls ca "${members[@]}" -o founding.ini
zhurnalctl init --tls ca --found a3=node.example:7403 --found 0A1=127.0.0.1:7401 \
    --found "a2=[::1]:7402" -o other.ini >out 2>&1
expect 0 "  it does not depend on the order of the members" cmp founding.ini other.ini
refused 1 "  it is not overwritten" 'founding.ini' init --tls ca "${members[@]}" -o founding.ini
expect 0 "a cluster of two members" zhurnalctl init --tls ca "${members[@]:0:4}" -o two.ini
grep -q 'stops when one is lost' out
count $? "  warns that it stops when one is lost"
refused 2 "a member without an address" 'ID=HOST:PORT' init --tls ca --found a1 -o x.ini
refused 2 "a member without a port" 'HOST:PORT' init --tls ca --found a1=host -o x.ini
refused 2 "the same member twice" 'named twice' init --tls ca --found a1=h:1 --found a1=h:2 -o x.ini
refused 2 "init without -o" '-o FILE' init --tls ca "${members[@]}"
refused 2 "init without members" '--found' init --tls ca -o x.ini
refused 1 "init without an authority" 'nowhere/ca.*cert init' init --tls nowhere "${members[@]}" -o x.ini
holds "  all these write nothing" ! -e x.ini

for node in a1 a2 a3; do
    expect 0 "init creates the data directory of $node" \
        zhurnalctl init --data "$node" --founding founding.ini --node "$node"
done
holds "only the owner can use the directories" "$(modes a1 a1/log a2 a3)" = 700
holds "only the owner can read their files" "$(modes a1/state a1/log/* a2/state)" = 600
expect 0 "index 1 is byte-equal on a1 and a2" cmp a1/log/data.mdb a2/log/data.mdb
expect 0 "index 1 is byte-equal on a1 and a3" cmp a1/log/data.mdb a3/log/data.mdb
cmp -s a1/state a2/state
holds "the state of a1 and a2 differs" $? = 1
cp -r a1 before.a1
refused 1 "a data directory that exists" 'a1 is the data of node 0+a1 of cluster [0-9a-f]{32}.*zhurnald' \
    init --data a1 --founding founding.ini --node a1
expect 0 "  is not changed" diff -r a1 before.a1
rm a1/state before.a1/state
refused 1 "a data directory that has lost its state" 'no state.*cannot be initialized again' \
    init --data a1 --founding founding.ini --node a1
expect 0 "  is not changed" diff -r a1 before.a1
mkdir foreign && touch foreign/notes.txt foreign/zoo
refused 1 "a directory with other files" 'foreign is not empty: it contains notes.txt' \
    init --data foreign --founding founding.ini --node a1
holds "  is not changed" "$(ls foreign)" = "$(printf 'notes.txt\nzoo')"
mkdir -p certified/tls && touch certified/tls/node.pem
expect 0 "a directory with certificates only" zhurnalctl init --data certified --founding founding.ini --node a1
refused 1 "a node that the founding file does not name" 'not among the initial members' \
    init --data b1 --founding founding.ini --node b1
holds "  gets no directory" ! -e b1
refused 1 "a founding file that does not exist" 'nowhere.ini' init --data b1 --founding nowhere.ini --node a1
refused 2 "init --data without --node" '--node ID' init --data b1 --founding founding.ini
sed '/epoch/d' founding.ini >cut.ini
refused 1 "a founding file without its epoch" 'epoch' init --data b1 --founding cut.ini --node a1
mkdir held
exec 9>held/lock
flock -n 9
refused 1 "a directory that another process uses" 'another process uses held' \
    init --data held --founding founding.ini --node a1
holds "  is not changed" "$(ls held)" = lock
echo 4711 >held/lock
refused 1 "  the message names the process" 'process 4711 uses held' \
    init --data held --founding founding.ini --node a1

echo "$passed passed, $failed failed"
[ "$failed" = 0 ]
