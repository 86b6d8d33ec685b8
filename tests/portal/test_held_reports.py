#!/usr/bin/env python3
"""Reports stand still at the node, as if they got no processor. They hold nothing that a diary or a write needs."""
import http.client
import json
import os
import pathlib
import select
import sys
import tempfile
import unittest.mock

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import DEPUTY, HEAD, PUPIL, Count, Node, append, day_in  # noqa: E402
from preloads import preload  # noqa: E402
from test_portal import GUARDIAN, Portal, register_guardian  # noqa: E402
from waits import wait_for  # noqa: E402
from zhurnal.v1 import views_pb2  # noqa: E402

PLACES = 100  # Of one person. Two have more than a connection to a node has streams.
REPORT = {"name": "remarks", "arguments": [{"name": "day", "value": day_in(0)}]}


def answered(connections):
    return [each for each in connections if select.select([each.sock], [], [], 0)[0]]


def send(browser, method, body, **headers):
    connection = http.client.HTTPConnection("127.0.0.1", browser.port, timeout=60)
    connection.request("POST", f"/api/{method}", json.dumps(body),
                       {"Content-Type": "application/json", "Cookie": browser.cookie, **headers})
    return connection


def fill_places(count, browser, **headers):
    """Returns the open reports. The refusal of one more shows that the portal has taken them all."""
    sent = [send(browser, "ReportService/RunReport", REPORT, **headers) for _ in range(PLACES + 1)]
    refused = wait_for(lambda: answered(sent))[0]
    said = json.loads(refused.getresponse().read())
    count.expect("reports keep no place among the reads", "too many requests open" in said.get("message", ""), said)
    return [each for each in sent if each is not refused]


def locks_in(notes):
    return [line.split() for line in notes.read_text(encoding="ascii").split("\n")[:-1]]


def beside_held_reports(count, node, portal):
    """Returns the reports."""
    register_guardian(node)
    head, deputy, parent = (portal.signed_in(person, f"person{person}") for person in (HEAD, DEPUTY, GUARDIAN))
    reports = fill_places(count, head) + fill_places(count, deputy, Background="1")
    comparison = send(deputy, "JournalService/GetControl", {"withChanges": True})
    index = append(node.channel("frontend"), node.mark(5)).index
    for who, browser in (("a parent", parent), ("somebody who waits for reports", head)):
        status, said = browser.call("JournalService/GetDiary", pupil=PUPIL, minIndex=index)
        count.expect(f"{who} reads a diary", status == 200, said)
    status, said = head.call("JournalService/Append", draft={
        "entryId": "AQIDBAUGBwgJCgsMDQ4PEA==", "actor": {"role": "ROLE_HEAD"},
        "events": [{"day": day_in(1), "calendarDaySet": {"noLessons": True}}]})
    count.expect("and saves", status == 200, said)
    count.expect("no report had to end for that", not answered(reports))
    count.expect("the list of signatures is an ordinary read", deputy.call("JournalService/GetControl")[0] == 200)
    count.expect("but the comparison of all signed pages waits among the reports", not answered([comparison]))
    return [*reports, comparison]


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as directory:
        notes = pathlib.Path(directory) / "locks"
        with unittest.mock.patch.dict(os.environ, LD_PRELOAD=preload("note_locks.so"), NOTE_LOCKS=str(notes),
                                      ASAN_OPTIONS="verify_asan_link_order=0"):
            node = Node(f"{directory}/data")
        with node, Portal(node, directory) as portal:
            with node.lock_report_tables(node.school):
                reports = beside_held_reports(count, node, portal)
                of_others = {mutex for _, _, mutex in locks_in(notes)}
            count.expect("a report ends when it may go on", reports[0].getresponse().status == 200)
            for each in reports[1:]:
                each.getresponse()
            head = portal.signed_in(HEAD, "head")
            count.expect("so does one with tables", head.call("ReportService/RunReport", **REPORT)[0] == 200)
            count.expect("and a comparison", head.call("JournalService/GetControl", withChanges=True)[0] == 200)
            before = len(locks_in(notes))
            for of_reports in (False, True):
                node.channel("auditor").unary_unary("/zhurnal.v1.ViewsService/HashRows")(views_pb2.HashRowsRequest(
                    school=node.school, choice={"of_reports": of_reports}).SerializeToString(), timeout=60)
            count.expect("an auditor's hashes are computed as reports are",
                         any(int(nice) > os.nice(0) for _, nice, _ in locks_in(notes)[before:]))
            # The thread that applies entries with a low priority is still there.
            lasting = os.listdir(f"/proc/{node.process.pid}/task")
            of_reports = {mutex for thread, nice, mutex in locks_in(notes)
                          if int(nice) > os.nice(0) and thread not in lasting}
            count.expect("reports have a low priority", bool(of_reports))
            count.expect("with it they take no mutex that others take", not of_reports & of_others)
    return count.end()


sys.exit(main())
