#!/usr/bin/env python3
"""school list, school close and school reopen, with a node and a portal."""
import datetime
import itertools
import json
import pathlib
import shutil
import sys
import tempfile
import urllib.request

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from cluster import found  # noqa: E402
from paired import PASSWORD, Browser, Count, District, Machine  # noqa: E402
from waits import wait_for  # noqa: E402

count = Count()
numbers = itertools.count(1000)
CLOSE = ["school", "close", "--school", "12", "--why", "Приказ № 41"]
# In this zone it is about noon, so the school's day lasts as long as the test.
HOURS = 12 - datetime.datetime.now(datetime.timezone.utc).hour
TODAY = datetime.datetime.now(datetime.timezone(datetime.timedelta(hours=HOURS))).date()


def date(days):
    return TODAY + datetime.timedelta(days=days)


def day(days):
    return int(date(days).strftime("%Y%m%d"))


def listed(district):
    return {line["school"]: line for line in map(json.loads, district("school", "list", "-o", "json").out.splitlines())}


def record(browser, role, days, *events):
    draft = {"entryId": f"{next(numbers):032}", "actor": {"role": f"ROLE_{role}"},
             "events": [{"day": day(days), **event} for event in events]}
    return browser.ask("/api/JournalService/Append", {"draft": draft})


def hold(browser, days):
    lesson = next(numbers)
    return record(browser, "SUBJECT_TEACHER", days, {"lessonHeld": {"lesson": lesson, "page": 4, "slot": lesson % 100}})


def page(machine, path, accept="text/html"):
    request = urllib.request.Request(f"http://127.0.0.1:{machine.portal_port}{path}", headers={"Accept": accept})
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=90) as answer:
        return answer.read().decode()


def public(machine):
    return [each["school"] for each in Browser(machine.portal_port).ask("/api/schools")[1]["schools"]]


def add(district, number):
    return district("school", "add", "--name", f"Школа № {number}", "--zone", f"{HOURS:+03}:00", "--head",
                    "Исаева Малика Юсуповна", "-o", "json").json()


def open_school(district, machine):
    """The head teaches on the only page, and has held a lesson three days ago."""
    browser = Browser(machine.portal_port, "/s/12")
    code = add(district, 12)["code"]
    add(district, 13)
    browser.choose_password("director", code)
    head = browser.sign_in("director", PASSWORD)["person"]
    made = record(browser, "HEAD", -30,
                  {"schoolYearOpened": {"year": 1, "firstDay": day(-30), "lastDay": day(30), "weekDays": 6}},
                  {"classFormed": {"classId": 2, "year": 1, "grade": 5}},
                  {"subjectDefined": {"subject": 3, "name": "Музыка"}},
                  {"pageOpened": {"page": 4, "classId": 2, "subject": 3, "year": 1}},
                  {"teachingAssigned": {"teacher": head, "page": 4, "fromDay": day(-30)}})
    count.expect("a school has a lesson", made[0] == 200 and hold(browser, -3)[0] == 200, made)
    return browser


def refuse(district):
    for words in (CLOSE[:4], CLOSE[:2] + CLOSE[4:], [*CLOSE, "--why", " "], [*CLOSE, "--day", "2027-02-30"],
                  [*CLOSE, "--day", "27-6-30"], [*CLOSE, "--head", "Орлов Иван"], ["school", "reopen"],
                  ["school", "reopen", *CLOSE[2:]], ["school", "list", "12"], ["school", "add", *CLOSE[2:]]):
        count.says(f"{' '.join(words)} is wrong use", district(*words), 2)
    count.says("a wrong verb gets the right ones", district("school", "remove", "--school", "12"), 2, "close or reopen")
    count.says("an unknown school is named", district(*CLOSE, "--school", "14"), 1, "school list")
    count.says("no closing hides a lesson", district(*CLOSE, "--day", date(-4)), 1, "lessons after that day")


def close(district, stale, machine, browser):
    count.says("a closing may be planned", district(*CLOSE, "--day", date(5)), 0, f"closes on {date(5)}")
    count.expect("  and the school is open until then", listed(district)["12"]["closed"] is False)
    count.says("without a day it is the school's today", district(*CLOSE), 0, f"closed since {TODAY}")
    count.says("an old copy of the directory changes the day", stale(*CLOSE, "--day", day(-2)), 0, str(date(-2)))
    again = district(*CLOSE, "-o", "json").json()
    count.expect("a repetition keeps it, and records nothing",
                 again == {"school": "12", "closed": True, "closedDay": str(date(-2)), "changed": False}, again)
    heads = listed(stale)["12"].get("headIds")
    count.expect("the list has all about the school", listed(stale)["12"] == {
        "school": "12", "name": "Школа № 12", "address": "https://journal.example/s/12/", "closed": True,
        "utcOffsetMinutes": HOURS * 60, "planned": [], "headIds": heads,
        "head": "Исаева Малика Юсуповна", "closedDay": str(date(-2)), "closedReason": "Приказ № 41"}, listed(stale))
    count.says("  also as a table", district("school", "list"), 0, "closed from", str(date(-2)), "/s/13/")
    head = browser.sign_in("director", PASSWORD)["person"]
    count.expect("  both have the head's id", heads == [head] and head in district("school", "list").out, heads)

    status, refusal = hold(browser, -1)
    count.expect("a later lesson is refused in Russian", status != 200 and refusal.get("rule") == "RULE_SCHOOL_CLOSED"
                 and "кола закрыта" in refusal.get("ru", ""), refusal)
    count.expect("a lesson of the last day is recorded", hold(browser, -2)[0] == 200)
    count.expect("the public list leaves the school out",
                 wait_for(lambda: browser.ask("/api/school")[1].get("closedDay") == day(-2))
                 and public(machine) == ["13"] and "/s/12/" not in page(machine, "/"))
    text = page(machine, "/s/12/")
    count.expect("its first page says so", f"Школа закрыта {date(-2):%d.%m.%Y}." in text and "app.js" in text, text)
    count.expect("  but not that of another school, or the copy of the service worker",
                 "закрыта" not in page(machine, "/s/13/") + page(machine, "/s/12/", "*/*"))
    new = district("school", "head", "--school", "12", "--head", "Орлов Иван", "-o", "json").json()
    count.expect("a new head signs in",
                 Browser(machine.portal_port, "/s/12").choose_password(new["login"], new["code"]), new)
    count.says("the log verifies", district("verify"), 0)


def reopen(district, stale, machine, browser):
    count.says("the closing is undone", stale("school", "reopen", "--school", "12"), 0, "open again")
    count.says("  and that can be repeated", district("school", "reopen", "--school", "12"), 0, "open already")
    count.expect("later lessons are recorded again", hold(browser, -1)[0] == 200)
    count.expect("the school is back in the public list",
                 wait_for(lambda: public(machine) == ["12", "13"]) and "закрыта" not in page(machine, "/s/12/"))


def at_level_10(here):
    here.mkdir()
    node, = found(here, ids=["a1"], level=10)
    (here / "tls/endpoints").write_text(f"127.0.0.1:{node.port}\n")
    district = District(here / "tls")
    add(district, 12)
    count.says("below level 11 the command says what to do", district(*CLOSE), 1, "zhurnalctl level raise")
    count.says("  and the list works", district("school", "list"), 0, "Школа № 12")
    district("level", "raise")
    count.says("  and then it closes the school", district(*CLOSE), 0, "closed since")


def main():
    here = pathlib.Path(tempfile.mkdtemp())
    district, machine = District(here / "district"), Machine(here / "a")
    count.says("a cluster is set up", district("setup", machine, "--portal", "journal.example"), 0)
    stale = District(shutil.copytree(district.path, here / "stale"))
    count.says("it has no school", district("school", "list"), 0, "school add")
    browser = open_school(district, machine)
    refuse(district)
    close(district, stale, machine, browser)
    reopen(district, stale, machine, browser)
    at_level_10(here / "old")
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
