"""Pairing never gives the portal's name to another program that has its port."""
import os
import pathlib
import socket
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from paired import WAIT_S, Browser, Count, District, Machine, free_port  # noqa: E402
from waits import wait_for  # noqa: E402

count = Count()


def refused(what, machine, pair):
    def files():
        return {path: path.read_bytes() for path in machine.path.glob("*.conf")}
    before = files()
    with socket.create_server(("127.0.0.1", machine.portal_port)):
        count.says(what, pair(), 1, "--portal-listen")
    count.expect("  and nothing is written", files() == before and machine.waits())


def pairing(district, machine):
    def setup():
        return district("setup", machine, "--portal", "journal.example")

    def add():
        return district("portal", "add", machine)

    def join_again():
        machine.process.kill()
        machine.joined()
        machine.join(listen=f"127.0.0.1:{free_port()}")
    refused("setup is refused", machine, setup)
    count.says("the same code works when the port is free", setup(), 0, "The portal is")
    wait_for(lambda: Browser(machine.portal_port).ask("/health")[0])
    join_again()
    count.says("the machine's own portal is not in the way", add(), 0, "The portal is")
    own, machine.portal_port = machine.portal_port, free_port()
    join_again()
    refused("a portal does not move to a port that is taken", machine, add)
    machine.portal_port = own
    machine.kill("zhurnal-portal")
    join_again()
    refused("nor does one that is stopped get its port back", machine, add)


def readiness(machine):
    """The test listens in the place of systemd."""
    name = f"zhurnal-test-{machine.portal_port}-{os.getpid()}"
    command = ["env", f"NOTIFY_SOCKET=@{name}", "zhurnal-portal", "--config", machine.path / "portal.conf"]
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as systemd:
        systemd.bind("\0" + name)
        systemd.settimeout(WAIT_S)
        with socket.create_server(("127.0.0.1", machine.portal_port)):
            subprocess.run(command, capture_output=True, timeout=WAIT_S)
        systemd.sendto(b"nothing", "\0" + name)
        count.expect("a portal without its port is never ready", systemd.recv(100) == b"nothing")
        with subprocess.Popen(command, stdout=subprocess.DEVNULL) as portal:
            try:
                count.expect("one that listens is ready, also without a node", systemd.recv(100) == b"READY=1")
            finally:
                portal.kill()


with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as directory:
    only = Machine(pathlib.Path(directory, "a"))
    pairing(District(pathlib.Path(directory, "district")), only)
    only.power_off()
    readiness(only)
sys.exit(count.end())
