#!/usr/bin/env python3
"""Machines with host names: messages use them, commands accept them, and no printed record moves one.

The names are in a file `hosts` of the test's own, and all lead to loopback."""
import atexit
import os
import pathlib
import shutil
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from paired import Count, District, Machine, run  # noqa: E402

count = Count()
NAME, SKIPPED = "journal.example", 77
ADDRESSES = {f"{letter}.{NAME}": f"127.0.0.{number}" for number, letter in enumerate("abc", 2)}
ADDRESSES["d.example"] = "127.0.0.5"
PRIVATE = "unshare", "--map-root-user", "--mount"


def machine_at(here, host):
    machine = Machine(here / host, join=False)
    machine.address = f"{host}:{machine.port}"
    machine.join(listen=f"{ADDRESSES[host]}:{machine.port}")
    machine.called_at = machine.address
    return machine


def on_server(machine, *command):
    script = 'mount -t tmpfs none /etc/zhurnal && cp "$0/zhurnald.conf" /etc/zhurnal && exec zhurnalctl "$@"'
    return run("unshare", "--mount", "sh", "-c", script, machine.path, *command)


def lose_all(here, district, machines):
    assert district("backup", "save", here / "journal.backup").code == 0
    for machine in machines:
        machine.power_off()
    new = Machine(here / "new", join=False)
    new.path.mkdir()
    district("backup", "restore", here / "journal.backup", "--data", new.path / "data", "--node", "d1", "--address",
             new.address)
    count.says("a wrong name is answered with the hosts", district("setup", new.join(), "--lost", "x.example"), 2,
               f"the former member a.{NAME} at")
    count.says("setup --lost reminds of DNS, and its advice names a host",
               district("setup", new, "--lost", f"a.{NAME}"), 0, "remove the DNS records", f"setup --lost b.{NAME}\n")


def main(here):
    (here / "etc/zhurnal").mkdir(parents=True)
    (here / "etc/hosts").write_text("".join(f"{address} {host}\n" for host, address in ADDRESSES.items()))
    (here / "etc/nsswitch.conf").write_text("hosts: files\n")
    for name in "passwd", "group", "ld.so.cache":
        shutil.copy(f"/etc/{name}", here / "etc")
    assert run("mount", "--bind", here / "etc", "/etc").code == 0
    district = District(here / "district")
    a, b, c, d = (machine_at(here, host) for host in ADDRESSES)
    done = district("setup", b, c, a, "--name", NAME, "-o", "json")
    printed = {each["name"]: each["address"] for each in done.json().get("records", []) if each["name"] != NAME}
    count.expect("each host keeps its own name", len(printed) == 3 and printed.items() <= ADDRESSES.items(), done)

    count.says("join names its machine by the host", a.joined(), 0, f"This machine is node a.{NAME} of")
    count.says("so does verify", district("verify"), 0, f"a.{NAME} до ", f"Узел a.{NAME} ")
    count.says("member list needs no options on a server", on_server(a, "member", "list"), 0, b.address)
    count.says("  nor does files", on_server(a, "files"), 0, "No school has files")
    district("copy", "add", "town", "--out", here / "town")
    count.says("  nor does copy list", on_server(a, "copy", "list"), 0, "town")

    c.power_off()
    count.says("the guard names the hosts", district("member", "replace", f"b.{NAME}", "--with", d), 1,
               f"b.{NAME} is healthy, and c.{NAME} does not answer. Did you mean c.{NAME}?")
    count.says("so does setup --lost", district("setup", d, "--lost", f"b.{NAME}"), 2, f"Did you mean c.{NAME}?")
    count.says("recover names them too", run("zhurnalctl", "recover", "--data", c.path / "data", input=""), 1,
               f"data of node c.{NAME}", f"b.{NAME}", f"a.{NAME}")
    replaced = district("member", "replace", f"c.{NAME}", "--with", d)
    count.says("the one that was meant is replaced", replaced, 0)
    count.expect("  and what join wrote is not called a lost setting",
                 "[backup] directory" not in replaced.said, replaced)
    count.says("cert revoke takes a host", district("cert", "revoke", "node", f"c.{NAME}"), 0, "is revoked",
               "remove the DNS records")
    count.says("member move takes a host", district("member", "move", f"d.example={d.address}"), 0, "call d.example at")
    count.says("portal remove takes a host", district("portal", "remove", "d.example", "--anyway"), 0,
               "The portal d.example is removed")
    lose_all(here, district, [a, b, d])
    return count.end()


if sys.argv[1:] == ["inside"]:
    home = tempfile.mkdtemp()
    atexit.register(shutil.rmtree, home, ignore_errors=True)
    sys.exit(main(pathlib.Path(home)))
if run(*PRIVATE, "true").code != 0:
    print("skipped: this user cannot have a mount namespace")
    sys.exit(SKIPPED)
os.execvp(PRIVATE[0], [*PRIVATE, sys.executable, __file__, "inside"])
