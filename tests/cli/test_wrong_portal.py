#!/usr/bin/env python3
"""A healthy portal is not ended while another one is failing. The nodes notice a silent portal only after a minute."""
import atexit
import json
import pathlib
import shutil
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from paired import SCHOOL_FILE, Count, District, Machine  # noqa: E402
from waits import wait_for  # noqa: E402

count = Count()


def portal_of(district, node):
    portals = map(json.loads, district("portal", "list", "-o", "json").out.splitlines())
    return next(portal for portal in portals if portal["node"] == node)


def name_the_wrong_portal(district, b, c):
    nodes = district.members()
    wait_for(lambda: all(portal_of(district, node)["state"] == "ok" for node in nodes.values()))
    c.kill("zhurnal-portal")
    wait_for(lambda: portal_of(district, nodes[c.address])["state"] == "silent")
    meant = f"Did you mean {nodes[c.address]}?"
    count.says("a healthy portal is not removed", district("portal", "remove", b.address), 1, meant, "--anyway")
    count.says("  nor replaced", district("member", "replace", b.address, "--with", "f1=127.0.0.1:1"),
               1, meant, "portal")
    count.says("cert revoke only warns",
               district("cert", "revoke", "frontend", portal_of(district, nodes[b.address])["portal"]), 0, meant,
               "remove the DNS records")
    count.says("the failing one is removed by its address", district("portal", "remove", c.address), 0, "is removed")
    count.says("a host of several is refused", district("cert", "revoke", "node", "127.0.0.1"), 2, "several nodes")


def main():
    here = pathlib.Path(tempfile.mkdtemp())
    atexit.register(shutil.rmtree, here, ignore_errors=True)
    district, machines = District(here / "district"), [Machine(here / name) for name in "abc"]
    assert district("setup", *machines, "--name", "localhost").code == 0
    assert district("school", "add", SCHOOL_FILE).code == 0
    name_the_wrong_portal(district, *machines[1:])
    return count.end()


sys.exit(main())
