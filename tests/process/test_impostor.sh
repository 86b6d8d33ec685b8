#!/usr/bin/env bash
# A client's certificate must not be accepted as a node's. The test runs a TLS server with the certificate of a front
# end. zhurnalctl must refuse it before it sends any data. With a node's certificate, it must continue.
set -euo pipefail
. "$(dirname "$0")/../lib/waits.sh"
home=$(mktemp -d "${TMPDIR:-/tmp}/impostor.XXXXXX")
server=
trap '[ -z "$server" ] || kill "$server" 2>/dev/null; rm -rf "$home"' EXIT

zhurnalctl cert init --tls "$home" >/dev/null
zhurnalctl cert issue --tls "$home" --node a1 --address 127.0.0.1 >/dev/null
zhurnalctl cert issue --tls "$home" --frontend portal --school 77 >/dev/null
zhurnalctl cert issue --tls "$home" --operator duty >/dev/null
# openssl ends when its input ends, so the test keeps the input open.
mkfifo "$home/input"
exec 3<>"$home/input"
passed=0 failed=0

# expect NAME COMMAND...: the command must succeed.
expect() {
    local what=$1
    shift
    if "$@"; then
        passed=$((passed + 1))
    else
        failed=$((failed + 1))
        printf 'FAILED %s:\n' "$what"
        cat "$home/said" "$home/server"
    fi
}

said() { grep -q "$1" "$home/said"; }
# True if the server got the first bytes of HTTP/2. The client sends them only after a successful handshake.
spoken_to() { grep -aq 'PRI \* HTTP/2\.0' "$home/server"; }
not() { ! "$@"; }

# Calls a server that has this certificate, and keeps the output of zhurnalctl.
try() {
    local port
    port=$(PYTHONPATH=$(dirname "$0")/../lib /usr/bin/python3 -Bc 'import ports; print(ports.free_port())')
    openssl s_server -accept "127.0.0.1:$port" -tls1_2 -alpn h2 -CAfile "$home/ca.pem" -Verify 1 -quiet \
        -cert "$home/$1.pem" -key "$home/$1.key" <&3 >"$home/server" 2>&1 &
    server=$!
    await "the server of openssl" is_listening "$port"
    zhurnalctl --endpoint "127.0.0.1:$port" --tls "$home" --timeout 2 status >"$home/said" 2>&1 || true
    kill "$server" 2>/dev/null || true
    wait "$server" 2>/dev/null || true
    server=
}

try frontend
expect "a server with a front end's certificate is refused" said 'a node was expected, this is frontend portal'
expect 'the refused server gets no data' not spoken_to
try operator
expect "a server with an operator's certificate is refused" said 'a node was expected, this is operator duty'
expect 'the refused server gets no data' not spoken_to
try node
expect "a server with a node's certificate gets data" spoken_to
expect "a server with a node's certificate causes no complaint" not said 'was expected'
printf '%d passed, %d failed\n' "$passed" "$failed"
[ "$failed" = 0 ]
