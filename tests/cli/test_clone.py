#!/usr/bin/env python3
"""Each command that pairs refuses the clone of a member before it signs anything, and takes an empty machine."""
import atexit
import pathlib
import shutil
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from paired import Count, District, Machine, files_of  # noqa: E402
from waits import wait_for  # noqa: E402

count = Count()


def clone_of(machine, path):
    shutil.copytree(machine.path, path, ignore=shutil.ignore_patterns("*.pid", "*.new", "views", "backup"))
    for config in path.glob("*.conf"):
        config.write_text(config.read_text().replace(str(machine.path), str(path)))
    return Machine(path)


def expect_refusal(name, district, original, clone, *command):
    before = files_of(district.path)
    count.says(f"{name} refuses a clone", district(*command), 1,
               f"{clone.address} holds the data of the member at {original.address}. Use an empty machine.",
               "/var/lib/zhurnal")
    count.expect("  and nothing is signed or noted", files_of(district.path) == before and clone.waits())


def refuse_everywhere(here, district, cluster, original, dead, clone):
    members = district.members()
    for name, *command in (
            ("member replace", "member", "replace", dead.address, "--with", clone),
            ("member replace of the original", "member", "replace", original.address, "--with", clone),
            ("member add", "member", "add", clone),
            ("portal add", "portal", "add", clone),
            ("setup", "setup", clone, "--links", "slow"),
            ("setup --name", "setup", clone, "--name", "journal.localhost"),
            ("setup --lost", "setup", clone, "--lost", dead.address),
            ("setup that reaches no node", "setup", clone, "--endpoint", dead.address)):
        expect_refusal(name, district, original, clone, *command, "--timeout", "20")
    clone.power_off()
    new = District(here / "new")
    clone.join("--new-authority", new("cert", "init", "--cluster", cluster, "-o", "json").json()["fingerprint"])
    expect_refusal("a new authority", new, original, clone, "setup", clone)
    count.expect("no member has moved", district.members() == members, district.members())
    count.expect("nobody is revoked", "revoked" not in district("cert", "list").out, district("cert", "list"))
    count.says("the district still records",
               district("school", "add", "--name", "Лицей", "--zone", "+3", "--head", "Исаев Умар"), 0, "School 1")


def take_empty_machines(here, district, dead, clone):
    clone.power_off()
    clone.path.rename(here / "moved away")
    clone.join()
    count.says("member replace takes the clone once it is empty",
               district("member", "replace", dead.address, "--with", clone), 0, f"{clone.address} votes")
    clone.power_off()
    e, f, g, h = machines = [Machine(here / name) for name in "efgh"]
    count.says("setup --lost takes an empty machine", district("setup", e, "--lost", clone.address), 0, "3 of 3")
    count.says("  and so does member add", district("member", "add", f), 0, f"{f.address} votes")
    count.says("  and setup", district("setup", g), 0, "5 of 5")
    count.says("  and portal add", district("portal", "add", h), 0, "serves all schools")
    return machines


def main(here):
    district = District(here / "district")
    a, b, c = machines = [Machine(here / name) for name in "abc"]
    cluster = district("setup", *machines, "--portal", "journal.example", "-o", "json").json()["cluster"]
    b.power_off()
    wait_for(lambda: len(district.members()) == 3)
    clone = clone_of(a, here / "d")
    refuse_everywhere(here, district, cluster, a, b, clone)
    for machine in a, c, *take_empty_machines(here, district, b, clone):
        machine.power_off()


# The machines need their files to end their programs, so these go last.
directory = tempfile.mkdtemp()
atexit.register(shutil.rmtree, directory, ignore_errors=True)
main(pathlib.Path(directory))
sys.exit(count.end())
