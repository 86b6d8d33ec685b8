#!/usr/bin/env python3
"""No machine stays trusted in silence: neither one that the backup does not know, nor one of a past rehearsal."""
import atexit
import json
import pathlib
import shutil
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from paired import Count, District, Machine, files_of, free_port  # noqa: E402
from waits import wait_for  # noqa: E402

count = Count()
SITE = f"journal.localhost:{free_port()}"
SCHOOL = ["school", "add", "--name", "Школа № 12", "--zone", "+3", "--head", "Исаев Умар"]


def copy_of(district, name):
    return District(shutil.copytree(district.path, district.path.parent / name))


def certificates(district):
    listed = map(json.loads, district("cert", "list", "-o", "json").out.splitlines())
    return [order for order in listed if order["order"] == "certificate"]


def look(district, bench, late):
    """Another copy pairs a machine. Each command that meets the cluster then teaches its own copy."""
    commands = {"status": [], "check": [], "verify": [], "setup": [bench]}
    copies = {name: copy_of(district, name) for name in commands}
    other = copy_of(district, "other")
    assert other("member", "add", late).code == 0
    node, nowhere = other.members()[late.address], ["--endpoint", f"127.0.0.1:{free_port()}"]
    for name, copy in copies.items():
        assert copy("cert", "revoke", "auditor", "unsent", "--anyway", *nowhere).code == 3
        said = copy(name, *commands[name])
        count.expect(f"{name} saves the orders of the cluster", node in copy("cert", "list", *nowhere).out, said)
    count.expect("  and none of them gives the cluster any", "unsent" not in other("cert", "list").out)
    district("status")
    return node


def rehearse(district, unaware, bench, late, node):
    refused = unaware("setup", bench, "--lost", node)
    count.says("a copy that knows no such machine says which one may", refused, 2, "--tls COPY setup")
    count.expect("  and does not blame its endpoints", "update its list" not in refused.said, refused)
    count.says("a machine that is newer than the backup is named",
               district("setup", bench, "--portal", f"bench.localhost:{free_port()}"), 0,
               f"setup --lost {node:0>16}", "rehearsal, delete it")
    count.says("  and can be revoked", district("setup", "--lost", late.address), 0, f"{node} is no longer a member")
    (unaware.path / "endpoints").write_text(bench.address + "\n")
    before = files_of(unaware.path)
    count.expect("status takes no orders from another epoch",
                 "d1 leads" in unaware("status").out and files_of(unaware.path) == before)
    bench.power_off()


def go_back(district, first):
    bench = f"{'d1':0>16}"
    count.says("back at the real cluster, setup names the rehearsal's node",
               district("setup", "--endpoint", first.address), 0, f"setup --lost {bench}", "Keep it offline")
    count.says("  and so does check", district("check"), 1, f"cert revoke node {bench}")
    removed = json.loads(district("status", "-o", "json").out.splitlines()[0])["status"]["orders"]["removed"]
    count.expect("  which learns its host from its certificate", removed[0].get("host") == "127.0.0.1", removed)
    listed = district("cert", "list")
    count.expect("no healthy machine is called lost", "ignores" in listed.out and "is lost" not in listed.out, listed)
    count.says("a new school gets the real address", district(*SCHOOL), 0, f"https://{SITE}/")
    portals = {each["name"] for each in certificates(district) if each["schools"] and "portal" in each["name"]}
    count.expect("  and only the real portal", portals == {f"portal-{district.members()[first.address]:0>16}"}, portals)
    count.says("the advice ends the machine", district("cert", "revoke", "node", bench), 0, f"portal-{bench}",
               "is your main directory")
    count.expect("  and the warning", wait_for(lambda: bench not in district("check").out))


def main(here):
    district, first, late = District(here / "district"), Machine(here / "first"), Machine(here / "late")
    bench = Machine(here / "bench", join=False)
    bench.path.mkdir()
    assert district("setup", first, "--portal", SITE).code == 0
    assert district("backup", "save", here / "journal.backup").code == 0
    assert district("backup", "restore", here / "journal.backup", "--data", bench.path / "data", "--node", "d1",
                    "--address", bench.address).code == 0
    bench.join()
    unaware = copy_of(district, "unaware")
    node = look(district, bench, late)
    for machine in first, late:
        machine.power_off()
    rehearse(district, unaware, bench, late, node)
    for machine in first, late:
        machine.start("zhurnald", "zhurnald.conf")
    wait_for(lambda: "2 of 2 nodes answer" in District(here / "other")("status").out)
    go_back(district, first)


# The machines need their files to end their programs, so these go last.
directory = tempfile.mkdtemp()
atexit.register(shutil.rmtree, directory, ignore_errors=True)
main(pathlib.Path(directory))
sys.exit(count.end())
