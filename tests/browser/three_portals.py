"""Three portals under one name, and a script in a browser before them. switchboard.js stands between."""
import contextlib
import json
import pathlib
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import HEAD, TEACHER  # noqa: E402
from cluster import free_ports  # noqa: E402
from portals import GUARDIAN, PASSWORD  # noqa: E402

NAME = "journal.localhost"  # Chromium asks no name server for such a name.
MACHINES = "abc"
SCHOOL = 77


@contextlib.contextmanager
def three_portals(district, has_sub_names=True):
    """Gives the portals by their machines, and the plan for switchboard.js."""
    main, *ports = free_ports(1 + len(MACHINES))
    names = {machine: f"{machine}.{NAME}:{port}" for machine, port in zip(MACHINES, ports)}
    with contextlib.ExitStack() as stack:
        portals = {}
        for machine, own in names.items():
            lines = "".join(f"sub_name = {name}\n" for name in names.values()) + f"own_sub_name = {own}\n"
            more = f"[portal]\naddress = http://{NAME}:{main}\n{lines if has_sub_names else ''}"
            portals[machine] = stack.enter_context(district.portal(machine, [SCHOOL], more))
        for portal in portals.values():
            portal.reload()  # It learns at once of those that came after it.
            portal.await_health(f"/s/{SCHOOL}")
        for person, login in ((TEACHER, "teacher"), (GUARDIAN, "parent"), (HEAD, "head")):
            portals["a"].give_password(SCHOOL, person, login)
        machines = {each: {"origin": f"http://{names[each]}", "portal": portals[each].port} for each in MACHINES}
        yield portals, {"address": f"http://{NAME}:{main}/s/{SCHOOL}/", "password": PASSWORD, "machines": machines}


def browse(script, plan, deeds):
    """The script asks for a deed by a line «do NAME WORD...», and gets a line back. Returns its exit code."""
    with subprocess.Popen(["node", script, json.dumps(plan)], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                          text=True) as browser:
        for line in browser.stdout:
            if line.startswith("do "):
                _, name, *words = line.split()
                print(deeds[name](*words), file=browser.stdin, flush=True)
            else:
                print(line, end="", flush=True)
    return browser.returncode
