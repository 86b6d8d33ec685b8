#!/usr/bin/env python3
"""The guard spares whoever is in use and was not named, and stops no command for one who is idle."""
import atexit
import json
import pathlib
import shutil
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from paired import Count, District, Machine, free_port  # noqa: E402
from waits import wait_for  # noqa: E402

count = Count()
SCHOOLS = "12", "77"


def listed(district, what):
    return [json.loads(line) for line in district(what, "list", "-o", "json").out.splitlines()]


def revoked(district):
    return {order["name"].lstrip("0") for order in listed(district, "cert") if order["order"] == "revocation"}


def start_portal(here, district, name, school):
    """As it is set up without pairing."""
    machine = Machine(here / f"{name}-{school}", join=False)
    home = machine.path
    assert district("cert", "issue", "--frontend", name, "--school", school, "--out", home).code == 0
    nodes = "".join(f"node = {address}\n" for address in district.members())
    (home / "portal.conf").write_text(
        f"[portal]\nschool = {school}\nlisten = 127.0.0.1:{machine.portal_port}\nkey = {district.path}/portal.key\n"
        f"[cluster]\n{nodes}authority = {home}/ca.pem\ncertificate = {home}/frontend.pem\nkey = {home}/frontend.key\n")
    machine.start("zhurnal-portal", "portal.conf")
    return machine


def remove_shared(district, machines, running):
    """Two schools have portals of one name, of which so many run. The paired portal serves both schools too."""
    name = f"shared{running}"
    wait_for(lambda: [each["portal"] for each in listed(district, "portal")].count(name) == 2)
    for machine in machines[running:]:
        machine.power_off()
    wait_for(lambda: running == sum(order.get("name") == name and order["state"] == "in use"
                                    for order in listed(district, "cert")))
    remove = ["portal", "remove", name]
    if running == 2:
        for command in remove, ["cert", "revoke", "frontend", name]:
            count.says(f"{command[0]} does not end two schools' portals", district(*command), 1, "several schools")
        count.expect("  and signs nothing", name not in revoked(district))
        remove.append("--anyway")
    count.says(f"{' '.join(remove)} works", district(*remove), 0, "is removed")
    for machine in machines:
        machine.power_off()


def begin_replacement(district, members, first):
    """The new node answers, but cannot get its vote, because the members call it at a wrong address."""
    first.join("--no-start")
    with subprocess.Popen(["zhurnalctl", "--tls", district.path, "member", "replace", members[-1].address, "--with",
                           str(first)]) as replacing:
        node = wait_for(lambda: district.members().get(first.address))
        replacing.kill()
    for machine in members:
        machine.kill("zhurnald")
        with open(machine.path / "zhurnald.conf", "a") as config:
            config.write(f"[peers]\n{node} = 127.0.0.1:{free_port()}\n")
        machine.start("zhurnald", "zhurnald.conf")
    district("status", "--wait-leader", "60")
    first.start("zhurnald", "zhurnald.conf")
    wait_for(lambda: district("call", "Status", "{}", "--endpoint", first.address).code == 0)
    return node


def ends_only(district, command, gone, revokes):
    members, before = district.members(), revoked(district)
    count.says(" ".join(command) + " works", district(*command), 0)
    count.expect("  and ends nobody else", revoked(district) - before == revokes and
                 set(members.values()) - set(district.members().values()) == gone, district("member", "list"))


def change_members(here, district, machines):
    first, second, old = Machine(here / "first", join=False), Machine(here / "second"), machines[-1].address
    node = begin_replacement(district, machines, first)
    members, before = district.members(), revoked(district)
    for command, words in ((["replace", old, "--with", second], "to replace the same member"),
                           (["replace", old, "--with", f"e1={second.address}"], node),
                           (["add", f"e1={first.address}"], node),
                           (["move", f"{node}={old}"], "give another"),
                           (["move", f"{members[old]}={first.address}"], "give another"),
                           (["remove", "127.0.0.1"], "several members")):
        assert district.members() == members  # Otherwise the command might wait for a node that never comes.
        said = district("member", *command)
        count.expect(f"during a replacement, member {command[0]} spares the others",
                     said.code in (1, 2) and words in said.said, said)
    count.expect("  nothing has changed", (district.members(), revoked(district)) == (members, before))
    ends_only(district, ["member", "move", f"{node}=localhost:{first.port}"], set(), set())
    ends_only(district, ["member", "remove", node], {node}, set())
    count.says("the second machine's code still holds", district("member", "add", second), 0)
    node = members[machines[0].address]  # Its portal stays.
    ends_only(district, ["member", "remove", node], {node}, {node})


def main(here):
    district, machines = District(here / "district"), [Machine(here / name) for name in "abc"]
    assert district("setup", *machines, "--portal", f"journal.localhost:{free_port()}").code == 0
    for school in SCHOOLS:
        assert district("school", "add", "--name", f"СОШ № {school}", "--zone", "+3", "--head", "Исаев Умар").code == 0
    change_members(here, district, machines)
    wait_for(lambda: [(each["state"], *each["schools"]) for each in listed(district, "portal")] == [("ok", *SCHOOLS)])
    pairs = [[start_portal(here, district, f"shared{running}", school) for school in SCHOOLS] for running in range(3)]
    for running, pair in enumerate(pairs):
        remove_shared(district, pair, running)


# The machines need their files to end their programs, so these go last.
directory = tempfile.mkdtemp()
atexit.register(shutil.rmtree, directory, ignore_errors=True)
main(pathlib.Path(directory))
sys.exit(count.end())
