#!/usr/bin/env python3
"""One command brings a district back after the loss of one, two and three machines, from an old directory."""
import pathlib
import shutil
import socket
import ssl
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from paired import PASSWORD, SCHOOL_FILE, Browser, Count, District, Machine, free_port, run  # noqa: E402
from waits import wait_for  # noqa: E402

count = Count()
NAME = ["--name", f"journal.localhost:{free_port()}"]


def copy_of(district, path):
    return District(shutil.copytree(district.path, path))


def valid_machines(district):
    """The ids in the names of the nodes and portals that are not revoked, each with its kind."""
    rows = [line.split() for line in district("cert", "list").out.splitlines() if "revoked" not in line]
    return {(row[0], row[1][-8:].lstrip("0")) for row in rows
            if row[0] == "node" or (row[0] == "frontend" and row[1].startswith("portal-"))}


def expect_whole(district, machines):
    members = district.members()
    count.expect("  these machines are the members", set(members) == {each.address for each in machines}, members)
    count.expect("  only their certificates hold", valid_machines(district) ==
                 {(kind, node) for kind in ("node", "frontend") for node in members.values()}, district("cert", "list"))
    count.expect("  the head signs in at each",
                 all(Browser(each.portal_port, "/s/77").sign_in("director", PASSWORD) for each in machines))
    count.expect("  and each has one of the three sub-names", sorted(
        (each.path / "portal.conf").read_text().split("own_sub_name = ")[1][0] for each in machines) == list("abc"))


def is_certified(district, machine, host):
    """As the gRPC libraries of front ends check it."""
    context = ssl.create_default_context(cafile=district.path / "ca.pem")
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    context.load_cert_chain(district.path / "operator.pem", district.path / "operator.key")
    context.set_alpn_protocols(["h2"])
    try:
        with context.wrap_socket(socket.create_connection(("127.0.0.1", machine.port)), server_hostname=host):
            return True
    except ssl.SSLCertVerificationError:
        return False


def move(district, machine):
    node = district.members()[machine.address]
    new = f"localhost:{machine.port}"
    count.expect("a client refuses a node at a host that its certificate lacks",
                 not is_certified(district, machine, "localhost"))
    for name in "a node moves", "  and that can be repeated":
        count.says(name, district("member", "move", f"{node}={new}"), 0, "Its certificate names localhost")
    count.expect("  clients take it there", wait_for(lambda: is_certified(district, machine, "localhost")))
    orders = district("cert", "list", "-o", "json").out.count("\n")
    count.says("  it moves back", district("member", "move", f"{node}={machine.address}"), 0)
    count.expect("  which needs no third certificate", is_certified(district, machine, "127.0.0.1") and
                 district("cert", "list", "-o", "json").out.count("\n") == orders)


def lose_one(here, district, a, b, c):
    a.power_off()
    d = Machine(here / "d")
    count.says("a mistyped machine is named", district("setup", d, *NAME, "--lost", "x.example"), 2, "x.example",
               a.address)
    count.says("a machine that runs is not taken for lost", district("setup", d, *NAME, "--lost", b.address), 2,
               f"{b.address} is not lost")
    count.expect("setup does not hide a member that is off",
                 wait_for(lambda: f"member replace {a.address}" in district("setup").said), district("setup"))
    count.says("a lost machine needs a new one", district("setup", "--lost", a.address), 2, "HOST=CODE")
    for name in "one machine is lost", "  and the command can be repeated":
        count.says(name, district("setup", d, *NAME, "--lost", a.address), 0, "3 of 3 nodes vote")
    expect_whole(district, [b, c, d])
    return d


def lose_two(here, stale, b, c, d):
    """The copy of the directory has never heard of d."""
    c.power_off()
    d.power_off()
    new = [Machine(here / name) for name in "ef"]
    command = ["setup", *new, *NAME, "--lost", f"{c.address},{d.address}"]
    wait_for(lambda: "No leader" in stale("status").out)
    count.says("without a majority, setup names recover", stale(*command, "--timeout", "1"), 3, "zhurnalctl recover")
    b.kill("zhurnald")
    asked = run("zhurnalctl", "recover", "--data", b.path / "data", input="").out
    count.says("the node that is left is recovered",
               run("zhurnalctl", "recover", "--data", b.path / "data", "--yes", asked.split(", ")[-1][:8]), 0, "setup",
               "--lost")
    b.start("zhurnald", "zhurnald.conf")
    count.expect("  check warns that the lost ones are still trusted",
                 wait_for(lambda: stale("status").said.count("its certificate is still valid") == 2), stale("status"))
    count.says("  a mistyped machine is refused", stale(*command[:-1], "x.example"), 2, "x.example", c.address)
    count.says("two machines are lost", stale(*command), 0, "3 of 3 nodes vote")
    expect_whole(stale, [b, *new])
    return new


def lose_all(here, district, stale, burned):
    """The copy of the directory knows only the first of the burned machines. The others share a host."""
    nodes = district.members()
    count.says("a backup is saved", district("backup", "save", here / "journal.backup"), 0)
    for machine in burned:
        machine.power_off()
    new = [Machine(here / name, join=False) for name in "ghi"]
    new[0].path.mkdir()
    count.says("it is restored", stale("backup", "restore", here / "journal.backup", "--data", new[0].path / "data",
                                       "--node", "a1", "--address", new[0].address), 0)
    command = ["setup", *(machine.join() for machine in new), *NAME, "--lost"]
    unknown = [nodes[machine.address] for machine in burned[1:]]
    count.says("an address that may be of two former members is refused", stale(*command, burned[1].address), 2,
               "by its id", *(f"{node} at 127.0.0.1\n" for node in unknown))
    count.says("all machines are lost", stale(*command, ",".join([burned[0].address, *unknown])), 0,
               "3 of 3 nodes vote")
    expect_whole(stale, new)
    for machine in new:
        machine.power_off()


def main(here):
    district = District(here / "district")
    a, b, c = machines = [Machine(here / name) for name in "abc"]
    count.says("a district is set up", district("setup", *machines, *NAME), 0)
    code = district("school", "add", SCHOOL_FILE, "-o", "json").json()["code"]
    count.expect("its head has a password", Browser(a.portal_port, "/s/77").choose_password("director", code))
    first, second = copy_of(district, here / "first"), copy_of(district, here / "second")
    move(district, b)
    d = lose_one(here, district, a, b, c)
    lose_all(here, first, second, [b, *lose_two(here, first, b, c, d)])


with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as directory:
    main(pathlib.Path(directory))
sys.exit(count.end())
