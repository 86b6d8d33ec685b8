#!/usr/bin/env python3
"""school change, with a node and a portal."""
import pathlib
import shutil
import sys
import tempfile

from test_school_close import HOURS, add, count, date, listed, page
from cluster import found
from paired import PASSWORD, Browser, District, Machine
from waits import wait_for

CHANGE = ["school", "change", "--school", "12"]
OTHER = HOURS + (1 if HOURS < 0 else -1)
FIRST_ZONE, OTHER_ZONE = (["--zone", f"{hours:+03}:00"] for hours in (HOURS, OTHER))


def since(days):
    return ["--from", date(days).isoformat()]


def changes(district, *words):
    return district(*CHANGE, *words, "-o", "json").json()["changed"]


def refuse(district):
    for words, code, text in [([], 2, "--name, --zone or both"),
                              (["--name", " "], 2, "--name is"),
                              (["--zone", "Mars"], 2, "--zone is"),
                              (["--zone", "+03:07"], 2, "check its minutes"),
                              (["--name", "Лицей", "--from", "1927-09-01"], 1, "check its year"),
                              (["--name", "Лицей", *since(45 * 365)], 1, "check its year"),
                              ([*OTHER_ZONE, *since(45 * 365)], 1, "check its year"),
                              (["--name", "Лицей", "--from", "2027-02-30"], 2, "--from is"),
                              (["--name", "Лицей", "--new-code"], 2, "use it like this"),
                              (["--name", "Лицей", *OTHER_ZONE, *since(-1)], 1, "without --from")]:
        count.says(f"it refuses {words}", district(*CHANGE, *words), code, text)
    count.says("  and an unknown school", district(*CHANGE[:3], "5", "--name", "Лицей"), 1, "no school 5")
    count.says("no other verb drops --from", district("school", "list", *since(0)), 2, "school change")
    count.expect("nothing has changed", listed(district)["12"]["name"] == "Школа № 12")


def rename(district, machine):
    count.says("a name is planned", district(*CHANGE, "--name", "Гимназия", *since(9)), 0, "«Гимназия» from")
    count.expect("  and waits for its day", listed(district)["12"]["name"] == "Школа № 12")
    count.says("  which the list shows", district("school", "list"), 0, f"{date(9)}: Гимназия", FIRST_ZONE[1])
    count.expect("  also in JSON", listed(district)["12"]["planned"] == [{"from": str(date(9)), "name": "Гимназия"}])
    count.expect("a day may have dots", not changes(district, "--name", "Гимназия", "--from", f"{date(9):%d.%m.%Y}"))
    count.says("an earlier one overrides it", district(*CHANGE, "--name", "Лицеи", *since(-3)), 0,
               "cancels the name «Гимназия»", "replaces the name «Школа № 12»")
    count.says("school add shows the zone, and doubts an odd one",
               district("school", "add", "--name", "Школа № 13", "--zone", "+03:07", "--head", "Исаев Умар"), 0,
               "zone is +03:07", "check its minutes")
    count.says("another school's name gets a remark", district(*CHANGE, "--name", "Школа № 13"), 0, "school 13 has")
    count.expect("a mistake is corrected", changes(district, "--name", "Лицей", *since(-3)))
    count.expect("a repetition records nothing", not changes(district, "--name", "Лицей"))
    count.expect("school list follows", listed(district)["12"]["name"] == "Лицей")
    for path in ("/api/schools", "/s/12/manifest.webmanifest"):
        count.expect(f"  and so does {path}", wait_for(lambda: "Лицей" in page(machine, path)))


def move(district, browser):
    def zones():
        facts = browser.ask("/api/JournalService/GetSchool", {})[1]["facts"]
        said = [fact["event"]["utcOffsetSet"] for fact in facts if "utcOffsetSet" in fact["event"]]
        return [minutes for _, minutes in sorted({int(z["fromMs"]): z.get("minutes", 0) for z in said}.items())]

    count.expect("the zone that held is no change, also for the past", not changes(district, *FIRST_ZONE, *since(-2)))
    count.expect("a zone is planned", changes(district, *OTHER_ZONE, *since(2)) and zones() == [OTHER * 60])
    count.expect("  and listed",
                 listed(district)["12"]["planned"] == [{"from": str(date(2)), "utcOffsetMinutes": OTHER * 60}])
    count.expect("  and taken back", changes(district, *FIRST_ZONE) and zones() == [HOURS * 60]
                 and not listed(district)["12"]["planned"])
    count.says("a zone is corrected", district(*CHANGE, *OTHER_ZONE), 0, f"has the zone {OTHER_ZONE[1]}")
    count.expect("  for all later days", zones() == [OTHER * 60] * 2)
    count.expect("a repetition records nothing", not changes(district, *OTHER_ZONE))


def at_level_11(here):
    here.mkdir()
    node, = found(here, ids=["a1"], level=11)
    (here / "tls/endpoints").write_text(f"127.0.0.1:{node.port}\n")
    district = District(here / "tls")
    add(district, 12)
    for words in (["--name", "Лицей"], OTHER_ZONE):
        count.says("below level 12 it says what to do", district(*CHANGE, *words), 1, "zhurnalctl level raise")


def main():
    here = pathlib.Path(tempfile.mkdtemp())
    district, machine = District(here / "district"), Machine(here / "a")
    count.says("a cluster is set up", district("setup", machine, "--portal", "journal.example"), 0)
    stale = District(shutil.copytree(district.path, here / "stale"))
    browser = Browser(machine.portal_port, "/s/12")
    browser.choose_password("director", add(district, 12)["code"])
    browser.sign_in("director", PASSWORD)
    refuse(district)
    rename(stale, machine)
    move(stale, browser)
    at_level_11(here / "old")
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
