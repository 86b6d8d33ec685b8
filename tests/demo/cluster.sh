# Functions for a cluster of three nodes on loopback. demo.sh, run.sh and tests source this file. All data is in $home.
#
# Needs zhurnald, zhurnalctl and school_day in PATH. Stops only the processes that it started.

. "$(dirname "${BASH_SOURCE[0]}")/../lib/waits.sh"

nodes=(a1 a2 a3)
declare -A pid=() port=()
portal_pid=
certificate_days=730

say() { printf '\n\033[1m%s\033[0m\n' "$*"; }
die() {
    printf 'demo: %s\n' "$*" >&2
    exit 1
}

ctl() { zhurnalctl --endpoint "$endpoints" --tls "$home/ca" "$@"; }

# Sets port[$1] to a free port, below those that the kernel gives to callers. The first one that is tried
# follows from the directory's name: a cluster that is founded again in the same directory keeps its ports.
choose_port() {
    local candidate range=${ZHURNAL_PORTS:-20000-29999}
    local first=${range%-*} last=${range#*-}
    candidate=$(printf '%s' "$home/$1" | cksum | cut -d ' ' -f 1)
    for (( ; ; candidate++)); do
        candidate=$((first + (candidate - first) % (last + 1 - first)))
        case " ${port[*]} " in
        *" $candidate "*) continue ;;
        esac
        (: >"/dev/tcp/127.0.0.1/$candidate") 2>/dev/null || break
    done
    port[$1]=$candidate
}

issue_certificate() { zhurnalctl cert issue --tls "$home/ca" --days "$certificate_days" "$@"; }

# Creates the certificate and the configuration of a node.
configure_node() {
    mkdir -p "$home/$1/tls"
    issue_certificate --node "$1" --address 127.0.0.1 --address localhost --out "$home/$1/tls"
    cat >"$home/$1/zhurnald.conf" <<EOF
[node]
data = $home/$1/data
listen = 127.0.0.1:${port[$1]}
[tls]
authority = $home/ca/ca.pem
certificate = $home/$1/tls/node.pem
key = $home/$1/tls/node.key
EOF
    printf '%s\n' "${port[$1]}" >"$home/$1/port"
}

# Creates the certificates, the founding file, and a data directory and a configuration for each node.
found_cluster() {
    local node members=()
    zhurnalctl cert init --tls "$home/ca"
    for node in "${nodes[@]}"; do
        choose_port "$node"
        members+=(--found "$node=127.0.0.1:${port[$node]}")
    done
    zhurnalctl init --tls "$home/ca" "${members[@]}" -o "$home/founding.ini"
    for node in "${nodes[@]}"; do
        zhurnalctl init --data "$home/$node/data" --founding "$home/founding.ini" --node "$node"
        configure_node "$node"
    done
    issue_certificate --founder district
    issue_certificate --operator duty
    issue_certificate --auditor ministry
}

# Reads the ports that found_cluster chose. Sets $endpoints.
know_cluster() {
    local node list=()
    for node in "${nodes[@]}"; do
        port[$node]=$(<"$home/$node/port")
        list+=("127.0.0.1:${port[$node]}")
    done
    endpoints=$(IFS=, && printf '%s' "${list[*]}")
}

# start_node NODE [OPTION...]: setsid keeps Ctrl-C from the node, because the script stops the nodes in order.
start_node() {
    setsid zhurnald --config "$home/$1/zhurnald.conf" "${@:2}" >>"$home/$1/output" 2>&1 &
    pid[$1]=$!
}

# join_node NODE MEMBER: starts a new node, which waits to be added.
join_node() {
    choose_port "$1"
    configure_node "$1" >/dev/null
    start_node "$1" --join "127.0.0.1:${port[$2]}" --node "$1"
}

# Kills a node by kill -9.
kill_node() {
    kill -KILL "${pid[$1]}"
    wait "${pid[$1]}" 2>/dev/null || true
    unset "pid[$1]"
}

# found_portal SCHOOL: creates the portal's key and configuration. Needs the certificate of the front end "portal".
found_portal() {
    zhurnal-portal init "$home/portal.key"
    choose_port portal
    printf '%s\n' "${port[portal]}" >"$home/portal.port"
    {
        printf '[portal]\nschool = %s\nlisten = 127.0.0.1:%s\nkey = %s\n' "$1" "${port[portal]}" "$home/portal.key"
        printf '[cluster]\nauthority = %s\n' "$home/ca/ca.pem"
        printf 'certificate = %s\nkey = %s\n' "$home/ca/frontend.pem" "$home/ca/frontend.key"
        printf 'node = %s\n' ${endpoints//,/ }
    } >"$home/portal.conf"
}

portal_listens() {
    kill -0 "$portal_pid" 2>/dev/null || die "the portal does not start: see $home/portal.output"
    is_listening "${port[portal]}"
}

# Waits until the portal listens.
start_portal() {
    port[portal]=$(<"$home/portal.port")
    setsid zhurnal-portal --config "$home/portal.conf" >>"$home/portal.output" 2>&1 &
    portal_pid=$!
    await "the portal: see $home/portal.output" portal_listens
}

# Ignores further signals, because nodes would stay behind.
stop_cluster() {
    local node
    trap '' INT TERM HUP
    [ -z "$portal_pid" ] || { kill -TERM "$portal_pid" && wait "$portal_pid"; } 2>/dev/null || true
    for node in "${!pid[@]}"; do
        kill -TERM "${pid[$node]}" 2>/dev/null || true
    done
    for node in "${!pid[@]}"; do
        wait "${pid[$node]}" 2>/dev/null || true
    done
    pid=()
}

await_leader() { ctl status --wait-leader 120 >/dev/null || die "waited in vain for a leader"; }

# Prints the id of the leader.
leader() {
    ctl status -o json --wait-leader 30 | sed -nE 's/^\{[^{]*"leader":"([0-9a-f]+)".*/\1/p' | head -n 1
}

# Waits until the running nodes have applied the same log. A follower learns a moment after the leader which entries
# are committed. status ends with 1 while a node is dead.
await_alike() { await "the same log on all running nodes" nodes_are_alike; }
nodes_are_alike() {
    local answers
    answers=$({ ctl status -o json 2>/dev/null || true; } |
        sed -nE 's/.*("lastIndex"[^[]*"digest":"[^"]*").*/\1/p')
    [ "$(wc -l <<<"$answers")" = ${#pid[@]} ] && [ "$(sort -u <<<"$answers" | wc -l)" = 1 ]
}

# compare_nodes FILE: compares the entries in FILE, from append --acknowledged, with the log of each node, and the
# logs with each other. A leader also records entries by itself, so they are compared as far as the first one went.
# Prints a table. Sets $wrong to the number of differences.
compare_nodes() {
    local node at missing doubled
    cut -d ' ' -f 1,2 "$1" | sort -u >"$home/wanted"
    wrong=0
    printf '%-6s %14s %8s %9s %9s   %s\n' node acknowledged found missing doubled 'SHA-256 of its log'
    for node in "${nodes[@]}"; do
        at=(--endpoint "127.0.0.1:${port[$node]}" --tls "$home/ca" --as auditor)
        zhurnalctl "${at[@]}" replay --ids | awk '$4 == "accepted" { print $1, $2 }' |
            sort >"$home/$node/found"
        zhurnalctl "${at[@]}" replay --kind all --raw "$home/$node/log.raw"
        truncate --size "<$(stat -c %s "$home/${nodes[0]}/log.raw")" "$home/$node/log.raw"
        missing=$(comm -23 "$home/wanted" <(sort -u "$home/$node/found") | wc -l)
        doubled=$(uniq -d "$home/$node/found" | wc -l)
        wrong=$((wrong + missing + doubled))
        printf '%-6s %14d %8d %9d %9d   %.16s…\n' "$node" "$(wc -l <"$home/wanted")" \
            "$(comm -12 "$home/wanted" "$home/$node/found" | wc -l)" "$missing" "$doubled" \
            "$(sha256sum <"$home/$node/log.raw")"
        cmp -s "$home/${nodes[0]}/log.raw" "$home/$node/log.raw" || wrong=$((wrong + 1))
    done
}

# await_applied FILE: waits until every running node has applied the last entry in FILE. One that rebuilds its views
# sends readers away.
await_applied() {
    local node last tries
    last=$(cut -d ' ' -f 3 "$1" | sort -n | tail -n 1)
    for node in "${!pid[@]}"; do
        # One that was just started may not listen yet.
        zhurnalctl --endpoint "127.0.0.1:${port[$node]}" --tls "$home/ca" status --wait-leader 60 >/dev/null ||
            die "$node knows no leader"
        tries=0
        until zhurnalctl --endpoint "127.0.0.1:${port[$node]}" --tls "$home/ca" --as auditor --timeout 60 \
            page --school "$school_id" --page "$page" --min-index "$last" >"$home/$node/page" 2>"$home/$node/refusal"; do
            [ $((++tries)) -lt 600 ] || die "$node has not applied index $last: $(<"$home/$node/refusal")"
            sleep 0.1
        done
    done
}
