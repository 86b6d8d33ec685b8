#!/usr/bin/env python3
"""After a restore, setup revokes only the machines that --lost names. So a rehearsal leaves the real ones alone."""
import atexit
import pathlib
import re
import shutil
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from interrupts import insist  # noqa: E402
from paired import Count, District, Machine, files_of, run  # noqa: E402
from waits import wait_for  # noqa: E402

count = Count()
PORTAL = ["--portal", "journal.example"]


def certified(district, revoked):
    """The ids of the nodes and the names of the portals."""
    rows = [line.split() for line in district("cert", "list").out.splitlines() if ("revoked" in line) == revoked]
    return {row[1].lstrip("0") for row in rows if row[0] == "node" or row[0] == "frontend" and "portal-" in row[1]}


def warned_of(district):
    advice = r"still valid\. .* Unless this is a rehearsal of a restore, run: zhurnalctl setup --lost 0*(\w+)"
    return set(re.findall(advice, district("check").said))


def printed_commands(result):
    return {found[1]: found[0] for found in re.finditer(r"zhurnalctl --tls .* --lost 0*(\w+)$", result.said, re.M)}


def restore(here, district, machine, node, *words):
    machine.path.mkdir()
    count.says(f"the backup is restored as {node}",
               district("backup", "restore", here / "journal.backup", "--data", machine.path / "data", "--node", node,
                        "--address", "127.0.0.1:1"), 0, "--lost", *words)
    machine.join()


def found(here, district, a, b, c):
    count.says("a new district has lost nobody", district("setup", a, b, "--lost", "x.example"), 2, "x.example")
    count.expect("  and no directory is made for it", not district.path.exists())
    # The portal of c is older than its node, so its name does not have the node's id.
    for command in ["setup", a, b, *PORTAL], ["portal", "add", c]:
        assert district(*command).code == 0
    c.joined()
    c.join()
    for command in ["member", "add", c], ["backup", "save", here / "journal.backup"]:
        assert district(*command).code == 0


def rehearse(here, district, real):
    """The bench does not reach the real machines, and uses the address of one of them."""
    nodes = district.members()
    for machine in real:
        machine.power_off()
    bench = Machine(here / "bench", join=False)
    bench.port, bench.address = real[0].port, real[0].address
    restore(here, district, bench, "d1")
    before = files_of(district.path)
    for wrong in "x.example", "127.0.0.1:2", "d1":
        count.says(f"--lost {wrong} is refused, with the names that would match",
                   district("setup", bench, *PORTAL, "--links", "slow", "--lost", f"{real[1].address},{wrong}"), 2,
                   f"'{wrong}'", *nodes, *nodes.values())
    count.expect("  before anything is signed or changed", files_of(district.path) == before and bench.waits())
    done = district("setup", bench, *PORTAL)
    count.says("setup brings the bench up", done, 0, "1 of 1 nodes vote", "rehearsal")
    count.expect("  and revokes nobody", not certified(district, revoked=True), district("cert", "list"))
    count.expect("  it prints a command for each real machine", set(printed_commands(done)) == set(nodes.values()),
                 done)
    count.expect("  and check warns of each", warned_of(district) == set(nodes.values()), district("check"))
    bench.power_off()

    for machine in real:
        machine.start("zhurnald", "zhurnald.conf")
    wait_for(lambda: district("member", "list", "--endpoint", ",".join(nodes)).code == 0)
    count.says("the directory still manages the real cluster",
               district("setup", "--endpoint", ",".join(nodes)), 0, "3 of 3 nodes vote")
    for machine in real:
        machine.power_off()
    return nodes


def burn(here, district, nodes, b):
    new = [Machine(here / "e"), Machine(here / "f", join=False)]
    restore(here, district, new[1], "d2")
    command = ["setup", *new, "--lost", b.address]
    left = {*nodes.values(), "d1"} - {nodes[b.address]}
    count.says("after a second restore, setup ends well wherever it is killed", insist(district, *command), 0, "2 of 2")
    done = district(*command, "--endpoint", new[1].address)
    count.says("  and can be repeated", done, 0, "2 of 2")
    count.expect("  the restored node has its new address", district.members().get(new[1].address) == "d2")
    count.expect("  only the named machine is revoked", certified(district, revoked=True) == {nodes[b.address]},
                 district("cert", "list"))
    count.expect("  check warns of the others, also of the first restore", warned_of(district) == left,
                 district("check"))
    commands = printed_commands(done)
    count.expect("  and each has its command", set(commands) == left
                 and all(f"--endpoint {new[1].address}" in line for line in commands.values()), done)
    for node, line in commands.items():
        count.says("a printed command works in a shell", run("sh", "-c", line), 0, f"{node} is no longer a member")
    count.expect("  then no old node or portal is trusted",
                 certified(district, revoked=False) == set(district.members().values()), district("cert", "list"))
    count.expect("  and the warning of check ends", wait_for(lambda: not warned_of(district)))
    for machine in new:
        machine.power_off()
    return new[0]


def burn_again(here, district, lost):
    machine = Machine(here / "g", join=False)
    restore(here, district, machine, "d2", "key stays valid")
    count.says("a restored node with the id of an earlier one is not taken for a clone",
               district("setup", machine, "--lost", lost.address), 0, "1 of 1 nodes vote", "are revoked",
               "an earlier key of node d2 stays valid")
    machine.power_off()


def main(here):
    district = District(here / "the district's keys")
    real = [Machine(here / name) for name in "abc"]
    found(here, district, *real)
    nodes = rehearse(here, district, real)
    burn_again(here, district, burn(here, district, nodes, real[1]))


# The machines need their files to end their programs, so these go last.
directory = tempfile.mkdtemp()
atexit.register(shutil.rmtree, directory, ignore_errors=True)
main(pathlib.Path(directory))
sys.exit(count.end())
