"""A little school on one node, on a day that the test chooses, and a script of this folder in a browser before it.

Only zhurnalctl calls the node. Python's gRPC goes by the machine's clock, by which the certificates of that day may have
expired."""
import datetime
import json
import os
import pathlib
import shutil
import subprocess
import sys

here = pathlib.Path(__file__).resolve().parent
sys.path[:0] = [str(here.parent / folder) for folder in ("lib", "cli", "portal")]
import clocks  # noqa: E402
from alone import Node  # noqa: E402
from npm import skip_without_package  # noqa: E402
from test_import import Import  # noqa: E402
from test_portal import Portal  # noqa: E402

SKIPPED = 77
# A Monday in the second quarter, at 13:00 of the school.
AUTUMN = datetime.datetime(2026, 11, 16, 10, tzinfo=datetime.timezone.utc)


def has_browser():
    skip_without_package("playwright-core")
    has = shutil.which("chromium") and clocks.PRELOAD
    if not has:
        print("no browser, or no faketime: make test-browser installs them")
    return has


def set_clock(moment):
    """Of the programs that are started after this."""
    os.environ.update(clocks.at(moment.timestamp()), TZ="UTC")


def ctl(node, who, *arguments, text=""):
    command = ["zhurnalctl", "--endpoint", f"127.0.0.1:{node.port}", "--tls", node.data / "tls", "--as", who]
    return subprocess.run([*command, *arguments], input=text, stdout=subprocess.PIPE, text=True, check=True).stdout


def bring_in(node, directory, *years):
    """Registers the school, and imports the tables of each year."""
    importer = Import(node, pathlib.Path(directory))
    importer.run(years[0], "--found", who="founder")
    for tables in years:
        recorded = importer.recorded(tables)
        assert isinstance(recorded, int), recorded


def facts(node, kind):
    """All events of this kind, as JSON has them."""
    records = map(json.loads, ctl(node, "auditor", "replay", "-o", "json").splitlines())
    return [event[kind] for record in records for event in (record["draft"] or {}).get("events", []) if kind in event]


def office(node, *logins):
    """The ids of head, deputy or secretary by these logins."""
    first = {granted["role"]: granted["person"] for granted in reversed(facts(node, "roleGranted"))}
    return {login: first[f"ROLE_{login.upper()}"] for login in logins}


def run(script, directory, portal, **people):
    """The script gets the address and the codes as from make run. people: their ids by login."""
    output = pathlib.Path(directory, "output")
    codes = "".join(f"  {login}  {portal.code(person, login)}\n" for login, person in people.items())
    output.write_text(f"http://127.0.0.1:{portal.port}/\n{codes}", encoding="utf-8")
    # The browser goes by the portal's clock.
    browser = {name: value for name, value in os.environ.items() if name != "LD_PRELOAD"}
    return subprocess.run(["node", here / script, output], env=browser, check=False).returncode


def live(script, directory, days, people):
    """Runs the script on each of the days, whose name it finds in ZHURNAL_MONTH. people: their ids by login."""
    for month, day in days.items():
        os.environ["ZHURNAL_MONTH"] = month
        set_clock(AUTUMN.replace(*day))
        with Node(f"{directory}/data", empty=True) as node, Portal(node, directory) as portal:
            if run(script, directory, portal, **people):
                return 1
            node.stop()
    return 0
