# Machines for tests that follow the manual. Each has a network address, a /etc/zhurnal, a /var/lib and a /srv of
# its own, so names, ports and paths are those of the document. Sourced by a script that runs in a mount, network and
# process namespace of its own: when it ends, all processes end.
#
# Needs $home, an empty directory.

# Before the first machine: what the machines share, with the programs installed as the document says.
machines_begin() {
    local dir project
    project=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
    mkdir -p "$home/build"
    ln -s "${ZHURNAL_BUILD:?}" "$home/build/release"
    for dir in etc usr/local; do
        mkdir -p "$home/changed/$dir" "$home/work/$dir"
        mount -t overlay -o "lowerdir=/$dir,upperdir=$home/changed/$dir,workdir=$home/work/$dir" overlay "/$dir"
    done
    mount -t tmpfs none /run # For `ip netns`.
    rm -rf /etc/zhurnal
    export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
    unset PREFIX DESTDIR SYSTEMD # Other paths have no overlay.
    make -C "$project" install install-files MAKE=true DEPS=none O="$home/build" >/dev/null # The programs are built already.
    install -m 0755 "$project/tests/lib/systemctl" /usr/local/sbin
    ip link add wire type bridge
    ip link set wire up
}

# machine NAME ADDRESS
machine() {
    local name=$1
    mkdir -p "$home/$name/zhurnal" "$home/$name/lib" "$home/$name/srv"
    chmod 0755 "$home/$name"/*
    cp /etc/zhurnal/*.conf "$home/$name/zhurnal"
    ip netns add "$name"
    ip link add name "$name" type veth peer name eth0 netns "$name"
    ip link set dev "$name" master wire up
    on "$name" ip link set lo up
    address "$name" "$2"
}

# address NAME ADDRESS: gives the machine another address, 10.0.0.ADDRESS.
address() {
    on "$1" ip address flush dev eth0
    on "$1" ip address add "10.0.0.$2/24" dev eth0
    on "$1" ip link set eth0 up
}

# on NAME COMMAND...: runs a command on this machine, in its /srv.
on() {
    # shellcheck disable=SC2016 # These are the inner shell's own.
    ip netns exec "$1" bash -c 'mount --bind "$0/zhurnal" /etc/zhurnal && mount --bind "$0/lib" /var/lib &&
        mount --bind "$0/srv" /srv && cd /srv && exec "$@"' "$home/$1" "${@:2}"
}

# The machine loses its power.
power_off() {
    ip netns pids "$1" | xargs -r kill -KILL
    ip link set dev "$1" down
}
