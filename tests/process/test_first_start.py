#!/usr/bin/env python3
"""What a node says and does on a machine that is set up in an unusual way."""
import os
import pathlib
import resource
import shutil
import socket
import struct
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from paired import Count, free_port  # noqa: E402
from waits import wait_for  # noqa: E402

count = Count()


class Started:
    """A node that runs until the end of `with`."""

    def __init__(self, log, *arguments, **more):
        self.log = log
        with open(log, "w") as out:
            self.process = subprocess.Popen(["zhurnald", *arguments], stdout=out, stderr=out, **more)
        wait_for(lambda: self.process.poll() is not None or "the node starts" in self.said())

    def said(self):
        return self.log.read_text()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.process.kill()
        self.process.wait()


def configure(here, data, *listen):
    path = here / "zhurnald.conf"
    tls = here / "data/tls"
    path.write_text(f"[node]\ndata = {data}\n" + "".join(f"listen = {each}\n" for each in listen) +
                    f"[tls]\nauthority = {tls}/ca.pem\ncertificate = {tls}/node.pem\nkey = {tls}/node.key\n")
    return str(path)


def probes(here):
    port = free_port()
    with Started(here / "log", "--data", here / "data", "--listen", f"127.0.0.1:{port}") as node:
        for resets in 0, 1:  # HAProxy ends its probes with a reset.
            with socket.create_connection(("127.0.0.1", port)) as probe:
                probe.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", resets, 0))
        with socket.create_connection(("127.0.0.1", port)) as stranger:
            stranger.sendall(b"this is no TLS\r\n")
            own = stranger.getsockname()[1]
            wait_for(lambda: f":{own} " in node.said())
        count.expect("a probe of the port is no warning, and a stranger who speaks is one",
                     node.said().count("connection refused") == 1, node.said())


def wildcards(here):
    try:
        socket.create_server(("::1", 0), family=socket.AF_INET6).close()
    except OSError:
        return
    port = free_port()
    for listen in (f"0.0.0.0:{port}", f"[::]:{port}"), (f"[::]:{port}", f"0.0.0.0:{port}"):
        config = configure(here, here / "data", *listen)
        with Started(here / "log", "--config", config) as node:
            codes = [subprocess.run(["zhurnalctl", "--tls", here / "data/tls", "--endpoint", f"{host}:{port}", "status",
                                     "--wait-leader", "30"], capture_output=True).returncode
                     for host in ("127.0.0.1", "[::1]") if node.process.poll() is None]
            count.expect(f"a node on {' and '.join(listen)} answers by IPv4 and IPv6", codes == [0, 0], node.said())
        checked = subprocess.run(["zhurnald", "--check", "--config", config], capture_output=True, text=True)
        count.expect("  and --check finds no fault", checked.returncode == 0, checked.stderr)


def unmounted(here):
    (here / "mount point").mkdir()
    with Started(here / "log", "--config", configure(here, here / "mount point", "127.0.0.1:0")) as node:
        count.expect("an empty data directory asks whether its disk is mounted", "is it mounted?" in node.said(),
                     node.said())


def address_space(here):
    def limit():
        resource.setrlimit(resource.RLIMIT_AS, (8 << 30, 8 << 30))

    if subprocess.run(["zhurnald", "--version"], capture_output=True, preexec_fn=limit).returncode != 0:
        return  # A sanitizer needs more address space itself.
    config = configure(here, here / "data", "127.0.0.1:0")
    with Started(here / "log", "--config", config, preexec_fn=limit) as node:
        count.expect("a limit of address space names log_gib, and is not called damage",
                     "log_gib" in node.said() and "cannot open the database" not in node.said(), node.said())
    with open(config, "a") as more:
        more.write("[limits]\nlog_gib = 1\nviews_gib = 1\n")
    with Started(here / "log", "--config", config, preexec_fn=limit,
                 env={**os.environ, "MALLOC_ARENA_MAX": "2"}) as node:
        count.expect("  and that advice helps", "the node starts" in node.said(), node.said())


def memory_disk(here):
    for parent in here, "/dev/shm":
        if not os.access(parent, os.W_OK) or shutil.disk_usage(parent).free < 16 << 20:
            continue
        kind = subprocess.check_output(["stat", "-f", "-c", "%T", parent], text=True).strip()
        with tempfile.TemporaryDirectory(dir=parent) as data, \
                Started(here / "log", "--data", data, "--listen", "127.0.0.1:0") as node:
            count.expect(f"only a journal on tmpfs gets a warning: {kind}",
                         ("the journal is on tmpfs" in node.said()) == (kind == "tmpfs"), node.said())


with tempfile.TemporaryDirectory() as directory:
    for step in probes, wildcards, unmounted, address_space, memory_disk:
        step(pathlib.Path(directory))
sys.exit(count.end())
