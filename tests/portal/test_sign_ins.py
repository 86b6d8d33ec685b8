#!/usr/bin/env python3
"""Each portal tells the journal who has signed in, and from which session an entry comes."""
import json
import pathlib
import signal
import subprocess
import sys
import tempfile
import uuid

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import PAGE_ID, PUPIL, TEACHER, YEAR_BEGINS, Count  # noqa: E402
from cluster import await_leader, ctl, found, kill_all, wait_for  # noqa: E402
from portals import GUARDIAN, PASSWORD, Browser, District  # noqa: E402

count = Count()
# Chromium on a phone names itself only behind the 120th sign.
PHONE = {"User-Agent": "Mozilla/5.0 (Linux; arm_64; Android 13; a model with a long name) AppleWebKit/537.36 "
                       "(KHTML, like Gecko) Chrome/120.0.0.0 YaBrowser/24.1 Mobile Safari/537.36"}


def entry(event, **more):
    return {"draft": {"entryId": str(uuid.uuid4()), "actor": {"role": "ROLE_SUBJECT_TEACHER"},
                      "events": [{"day": YEAR_BEGINS, **event}]}, **more}


def append(browser, request):
    """Sends it again while the outcome is unknown."""
    def once():
        status, answer = browser.api("POST", "JournalService/Append", request)
        assert status == 200 or status >= 500, answer
        return status == 200 and answer
    return wait_for(once)


def id_of(browser):
    return browser.api("GET", "session")[1]["id"]


def listed(reader, session, has="beganAtMs"):
    """Waits until the journal lists the session with this field."""
    def find():
        sessions = reader.api("POST", "JournalService/ListSessions", {})[1].get("sessions", [])
        return next((each for each in sessions if each.get("session") == session and has in each), None)
    return wait_for(find)


def replay(cluster):
    """Each entry with its first event."""
    lines = subprocess.run(["zhurnalctl", *cluster, "--as", "auditor", "replay", "-o", "json"], text=True, check=True,
                           stdout=subprocess.PIPE).stdout.splitlines()
    return [(each["entry"], each["draft"]["events"][0]) for each in map(json.loads, lines) if each["draft"]]


def sign_in(portal, headers):
    browser = Browser(portal, 77)
    assert browser.api("POST", "session", {"login": "teacher", "password": PASSWORD}, headers)[0] == 200
    return browser


def a_seen_password(first, second):
    teacher, forger = first.sign_in(77, "teacher"), sign_in(second, PHONE)
    mark = next(line for line in forger.headers.get_all("Set-Cookie") if line.startswith("mark")).split(";")[0]
    hers, his = id_of(teacher), id_of(forger)
    five = {"markSet": {"pupil": PUPIL, "lesson": 900, "mark": {"markKind": "MARK_KIND_NUMBER", "number": 5}}}
    request = entry(five, session=hers)
    index = append(forger, request)["index"]
    count.expect("a retry from another session gets the first answer", append(teacher, request)["index"] == index)
    row = listed(teacher, his, "entries")
    count.expect("the teacher notices his mark at another portal, although his browser named her session",
                 row["lastIndex"] == index and "entries" not in listed(teacher, hers), row)
    row = listed(teacher, his)
    count.expect("his device has a coarse name", row["device"] == "Android, Яндекс Браузер", row)

    again = sign_in(first, {"Cookie": mark})
    forged = sign_in(first, {"Cookie": mark[:-4] + "AAAA"})
    count.expect("a browser is known again by its mark, and by no forged one",
                 [listed(teacher, id_of(each))["browser"] == row["browser"] for each in (again, forged)] ==
                 [True, False])

    index = append(teacher, entry({"entriesDisowned": {"session": his}}))["index"]
    assert teacher.status(minIndex=index) == 200
    count.expect("«Это не я» ends his session at each portal", wait_for(lambda: forger.at(first).status() == 401))
    assert teacher.api("POST", "session/password", {"old": PASSWORD, "password": PASSWORD})[0] == 200
    said = wait_for(lambda: teacher.api("POST", "JournalService/ListSessions", {})[1]["disownings"][0].get(
        "credentialSession"))
    count.expect("a new password names its session too", said == hers)


def two_nodes_hang(portal, nodes):
    hanging = nodes[1:]
    for node in hanging:
        node.process.send_signal(signal.SIGSTOP)
    try:
        teacher = Browser(portal, 77)
        wait_for(lambda: teacher.sign_in("teacher")[0] == 200)
        count.expect("without a majority a teacher signs in", "id" in teacher.api("GET", "session")[1])
    finally:
        for node in hanging:
            node.process.send_signal(signal.SIGCONT)
    count.expect("her sign-in is recorded when the majority is back", listed(teacher, id_of(teacher)))


def main():
    with tempfile.TemporaryDirectory() as directory:
        here = pathlib.Path(directory)
        nodes = found(here, level=10)
        try:
            leader = await_leader(nodes)
            nodes.sort(key=lambda node: node is not leader)
            district = District(here, nodes)
            district.found_school(77, "Первая")
            cluster = ("--endpoint", f"127.0.0.1:{leader.port}", "--tls", district.tls)
            first, second = district.own_portal("first", 77), district.own_portal("second", 77)
            with first, second:
                first.restart()  # Now it knows the certificate of the other.
                old = first.give_password(77, TEACHER, "teacher")
                append(old, entry({"lessonHeld": {"lesson": 900, "page": PAGE_ID, "slot": 1}}))
                count.expect("at level 10 nothing of a session is recorded, or refused",
                             not any("session" in each or "sessionBegun" in event for each, event in replay(cluster)))
                ctl(*cluster, "level", "raise")
                wait_for(lambda: old.api("POST", "JournalService/GetAccess", {})[1].get("level", 0) >= 11)
                first.give_password(77, GUARDIAN, "parent")
                a_seen_password(first, second)
                log = replay(cluster)
                count.expect("replay shows the session of an entry",
                             ["session" in each for each, event in log if "markSet" in event] == [True])
                count.expect("no sign-in of a parent is recorded",
                             {event["sessionBegun"]["person"] for _, event in log if "sessionBegun" in event} ==
                             {str(TEACHER)})
                two_nodes_hang(first, nodes)
        finally:
            kill_all(nodes)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
