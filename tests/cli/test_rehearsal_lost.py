#!/usr/bin/env python3
"""What setup --lost revokes after a restore holds there and in every later restore, but not in the living district."""
import atexit
import pathlib
import shutil
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from paired import PASSWORD, SCHOOL_FILE, Browser, Count, District, Machine  # noqa: E402
from waits import wait_for  # noqa: E402

count = Count()
PORTAL = ["--portal", "journal.example"]


def revoked(district):
    """The ids of the nodes and the names of the portals."""
    rows = [line.split() for line in district("cert", "list").out.splitlines() if " is revoked since " in line]
    return {row[1].lstrip("0") for row in rows}


def portal_of(node):
    return f"portal-{node:0>16}"


def restore(district, machine, node):
    machine.path.mkdir(exist_ok=True)
    return district("backup", "restore", machine.path.parent / "journal.backup", "--data", machine.path / "data",
                    "--node", node, "--address", machine.address)


def bring_back(district, path, node, *options):
    machine = Machine(path, join=False)
    count.says(f"the backup is restored as {node}", restore(district, machine, node), 0)
    count.says("  and set up", district("setup", machine.join(), *PORTAL, *options), 0, "1 of 1 nodes vote")
    return machine


def start(real):
    for machine in real:
        machine.start("zhurnald", "zhurnald.conf")
    real[0].start("zhurnal-portal", "portal.conf")


def stop(machines):
    for machine in machines:
        machine.power_off()


def rehearse(here, district, real, names):
    """With the real directory, and with all real machines named as lost."""
    addresses = ",".join(machine.address for machine in real)
    stop(real)
    bench = bring_back(district, here / "bench", "d1", "--lost", addresses)
    count.expect("  there the real machines are revoked", revoked(district) == names, district("cert", "list"))
    start(real)
    count.expect("  and the directory refuses them while the restored cluster answers",
                 wait_for(lambda: "is revoked" in district("status", "--endpoint", real[0].address).said))
    bench.power_off()
    count.says("a command that only looks reaches them then", district("cert", "list", "--endpoint", addresses), 0,
               "assumes that it was a rehearsal")
    refused = district("level", "--endpoint", addresses, "--timeout", "2")
    count.expect("  but no other", refused.code != 0 and "setup --endpoint" in refused.said, refused)
    count.says("afterwards --endpoint leads it back", district("setup", "--endpoint", real[0].address), 0,
               "3 of 3 nodes vote", "rehearsal")


def live_on(directories, real, login):
    for district in directories:
        count.expect(f"for {district.path.name} nobody is revoked", not revoked(district), district("cert", "list"))
        status = district("status", "--wait-leader", "30")
        count.expect("  and status names what is ignored",
                     "ignored while" in status.said and "is revoked" not in status.said, status)
    count.expect("the portal gets the revocations",
                 wait_for(lambda: "# revoked" in (real[0].path / "portal-data/orders").read_text()))
    count.expect("  and serves on", Browser(real[0].portal_port, "/s/77").sign_in(login, PASSWORD))


def burn(here, district, names, lost):
    """Each restore is of the same backup, so none has had the epoch of another."""
    spare = Machine(here / "refused", join=False)
    count.says("a restore takes the revocations that were ignored", restore(district, spare, lost), 1, "new id")
    machine = bring_back(district, here / "e", "d2")
    count.expect("  they hold without --lost", names <= revoked(district), district("cert", "list"))
    old = district("--as", "school-77", "call", "ExchangeOrders", '{"portal": {"version": "0.3.0"}}')
    advice = f"cert revoke node {lost:0>16}"
    count.expect("  check warns that an older portal does not follow them", advice in district("check").said, old)
    count.expect("  until its advice is taken",
                 district(*advice.split()).code == 0 and advice not in district("check").said)
    machine.power_off()
    machine = bring_back(district, here / "f", "d2")
    count.expect("  the earlier portal of a member's id is revoked in the cluster's own epoch",
                 portal_of("d2") in revoked(district), district("cert", "list"))
    count.says("no further restore admits it again", restore(district, spare, "d2"), 1, "new id")


def main(here):
    district = District(here / "district")
    real = [Machine(here / name) for name in "abc"]
    assert district("setup", *real, *PORTAL).code == 0
    head = district("school", "add", SCHOOL_FILE, "-o", "json").json()
    assert Browser(real[0].portal_port, "/s/77").choose_password(head["login"], head["code"])
    assert district("backup", "save", here / "journal.backup").code == 0
    spare = District(shutil.copytree(district.path, here / "spare"))
    nodes = district.members()
    names = {*nodes.values(), portal_of(nodes[real[0].address])}

    rehearse(here, district, real, names)
    live_on([district, spare], real, head["login"])
    stop(real)
    start(real)
    live_on([district], real, head["login"])

    real.append(Machine(here / "d"))
    count.says("a new machine joins", district("member", "add", real[3]), 0)
    duty = District(here / "duty")
    assert district("cert", "issue", "--operator", "duty", "--out", duty.path).code == 0
    gone = nodes[real[2].address]
    count.says("a member is removed without the authority's key", duty("member", "remove", gone), 0)
    count.expect("  and then its revocation holds", revoked(district) == {gone}, district("cert", "list"))
    count.says("the rehearsal's machine is ended as the manual says", district("cert", "revoke", "node", "d1"), 0,
               portal_of("d1"))
    assert district("setup").code == 0  # The directory still had the address of the removed member.
    count.expect("  and check says OK", wait_for(lambda: district("check").code == 0))
    stop(real)
    burn(here, district, names, nodes[real[0].address])


# The machines need their files to end their programs, so these go last.
directory = tempfile.mkdtemp()
atexit.register(shutil.rmtree, directory, ignore_errors=True)
main(pathlib.Path(directory))
sys.exit(count.end())
