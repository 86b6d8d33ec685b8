#!/usr/bin/env python3
"""What a district meets over the years: many former members, swapped addresses, and the end of its own certificates."""
import atexit
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
import clocks  # noqa: E402
from paired import SCHOOL_FILE, Count, District, Machine  # noqa: E402
from ports import free_port  # noqa: E402
from waits import wait_for  # noqa: E402

FORMER_MEMBERS = 27  # More than a node has places for peers.
count = Count()


def come_and_go(district):
    nowhere = f"127.0.0.1:{free_port()}"
    for number in range(FORMER_MEMBERS):
        with subprocess.Popen(["zhurnalctl", "--tls", district.path, "member", "add", f"f{number}={nowhere}"],
                              stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True) as adding:
            if number == 0:
                said = adding.stderr.readline()
                count.expect("member add says for what it waits", "waiting for the leader to reach f0" in said, said)
            wait_for(lambda: nowhere in district.members())
            adding.kill()
        assert district("member", "remove", f"f{number}").code == 0


def restart(machines):
    for machine in machines:
        machine.kill("zhurnald")
    for machine in machines:
        machine.start("zhurnald", "zhurnald.conf")


def swap(district, a, b, c):
    nodes = district.members()
    moves = {nodes[b.address]: c.address, nodes[c.address]: b.address}
    count.says("a node does not get the address at which another member answers",
               district("member", "move", f"{nodes[b.address]}={c.address}"), 1, "give another")
    peers = "".join(f"{node} = {address}\n" for node, address in moves.items())
    for machine, other in (a, a), (b, c), (c, b):
        config = machine.path / "zhurnald.conf"
        config.write_text(config.read_text().replace(f":{machine.port}", f":{other.port}") + f"[peers]\n{peers}")
    b.port, c.port = c.port, b.port
    restart([a, b, c])
    wait_for(lambda: "does not answer" not in district("status", "--wait-leader", "30").said)
    for node, address in moves.items():
        for name in "a node moves to the address that it has swapped", "  and that can be repeated":
            count.says(name, district("member", "move", f"{node}={address}"), 0)
        # Otherwise the next command fails only if the node at the forgotten address leads.
        known = (district.path / "endpoints").read_text().split()
        count.expect("  the directory still reaches every node", {a.address, b.address, c.address} <= set(known), known)
    count.expect("  both are recorded", all(district.members()[address] == node for node, address in moves.items()))


def renew(district, machines):
    guest = district.path.parent / "guest"
    assert district("cert", "issue", "--auditor", "district-7", "--days", "30", "--out", guest).code == 0
    os.environ.update(clocks.moved("+29y"))
    restart(machines)
    count.expect("after 29 years cert renew ends well", wait_for(lambda: district("cert", "renew").code == 0))
    count.expect("  and can be repeated", "renewed" not in district("cert", "renew").out)
    rows = [line for line in district("cert", "list").out.splitlines() if "district-7" in line]
    count.expect("  a key that only has such a name stays expired", len(rows) == 1 and "expired" in rows[0], rows)
    os.environ["FAKETIME"] = "+31y"
    restart(machines)
    callers = [key.stem for key in district.path.glob("*.key") if key.with_suffix(".pem").exists() and key.stem != "ca"]
    assert len(callers) == 4, callers
    for caller in callers:
        count.expect(f"  two years later {caller} is admitted",
                     wait_for(lambda: district("--as", caller, "member", "list").code == 0))


def main(here):
    district, first = District(here / "district"), Machine(here / "first")
    assert district("setup", first).code == 0 and district("school", "add", SCHOOL_FILE).code == 0
    come_and_go(district)
    assert district("backup", "save", here / "journal.backup").code == 0
    first.power_off()
    machines = [Machine(here / name, join=False) for name in "abc"]
    machines[0].path.mkdir()
    assert district("backup", "restore", here / "journal.backup", "--data", machines[0].path / "data", "--node", "d1",
                    "--address", machines[0].address).code == 0
    count.says("new nodes vote after many former members",
               district("setup", *(machine.join() for machine in machines)), 0, "3 of 3 nodes vote")
    swap(district, *machines)
    if clocks.can_move():
        renew(district, machines)


# The machines need their files to end their programs, so these go last.
directory = tempfile.mkdtemp()
atexit.register(shutil.rmtree, directory, ignore_errors=True)
main(pathlib.Path(directory))
sys.exit(count.end())
