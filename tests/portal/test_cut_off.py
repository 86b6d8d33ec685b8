#!/usr/bin/env python3
"""A portal leaves a node that is cut off. If it finds no better one, it says how old the data is, and not for ever."""
import concurrent.futures
import contextlib
import datetime
import http.client
import json
import pathlib
import signal
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import CLASS, FIRST_DAY, HEAD, PAGE_ID, PUPIL, SECRETARY, TEACHER, Count, append, school_pb2  # noqa: E402
from cluster import agree, await_leader, wait_for  # noqa: E402
from partition import wired_school  # noqa: E402
from relay import Relay  # noqa: E402
from test_portal import GUARDIAN, PASSWORD, Browser, Portal, register_guardian  # noqa: E402

SCHOOL_TIME = datetime.timezone(datetime.timedelta(minutes=180))


def now_ms():
    return int(time.time() * 1000)


def record(nodes, request):
    """The same bytes again and again, because there may be an election."""
    return wait_for(lambda: append(await_leader(nodes).channel("frontend"), request, timeout=5))


def sign_in(portal, login):
    browser = Browser(portal.port)
    browser.status = browser.sign_in(login, PASSWORD)[0]
    return browser


def as_of(browser):
    return int(browser.headers["Data-As-Of"] or 0)


def page_of(teacher):
    return teacher.call("JournalService/GetPage", page=str(PAGE_ID))


def diary_of(guardian):
    return guardian.call("JournalService/GetDiary", pupil=str(PUPIL))[0]


def watch(browser, after):
    """As a page does: it asks again when a watch ends. Returns the index of the first change."""
    def once():
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", browser.port, timeout=60)) as connection:
            connection.request("POST", "/api/JournalService/WatchChanges", json.dumps({"afterIndex": after, "pages": [PAGE_ID]}),
                               {"Content-Type": "application/json", "Cookie": browser.cookie})
            return next((int(json.loads(line)["index"]) for line in connection.getresponse() if line.strip()), None)
    return wait_for(once)


def unlink(node):
    request = node.request(SECRETARY, school_pb2.ROLE_SECRETARY)
    unlinked = request.draft.events.add(day=FIRST_DAY).guardian_unlinked
    unlinked.guardian, unlinked.pupil = GUARDIAN, PUPIL
    return request


def one_is_cut_off(count, wires, directory):
    """The leader is cut off. Three portals reach it and one other node; a fourth reaches it alone."""
    node = await_leader(wires.nodes)
    others = [each for each in wires.nodes if each is not node]
    with contextlib.ExitStack() as stack:
        portals = [stack.enter_context(Portal(node, directory, others=others[:1])) for _ in range(3)]
        alone = stack.enter_context(Portal(node, directory))
        for person, login in ((TEACHER, "teacher"), (GUARDIAN, "parent"), (SECRETARY, "secretary"), (HEAD, "head")):
            alone.signed_in(person, login)
        # A portal begins with any node, and stays there until it fails.
        teachers, guardians = [[sign_in(portal, login) for portal in portals] for login in ("teacher", "parent")]
        teacher, before = sign_in(alone, "teacher"), sign_in(alone, "secretary")
        count.expect("a fresh answer names no time", [diary_of(each) for each in guardians] == [200] * 3 and not as_of(guardians[0]))
        pool = stack.enter_context(concurrent.futures.ThreadPoolExecutor())
        watches = [pool.submit(watch, teachers[0], page_of(teachers[0])[1]["index"]) for _ in range(2)]

        wires.cut(node)
        cut_ms = now_ms()
        marked = record(others, node.mark(5)).index
        record(others, unlink(node))
        Portal(others[0], directory, others=others[1:]).code(SECRETARY, "secretary")
        count.expect("an ended password is refused at once", [sign_in(each, "secretary").status for each in portals] == [401] * 3)
        time.sleep(max(0, cut_ms + 2100 - now_ms()) / 1000)  # Other reads may be two seconds old.
        pages = [page_of(each)[1] for each in teachers]
        count.expect("a new mark is shown", all(int(page["index"]) >= marked and page["lessons"] for page in pages) and
                     not any(map(as_of, teachers)), pages[0])
        count.expect("an unlinked guardian is refused", [diary_of(each) for each in guardians] == [403] * 3)
        count.expect("open pages hear of the mark, whichever node they watched", [each.result() for each in watches] == [marked] * 2)

        status, page = page_of(teacher)
        count.expect("a portal with no other node shows old data, and says from when",
                     status == 200 and int(page["index"]) < marked and cut_ms - 60000 < as_of(teacher) <= cut_ms + 1000,
                     as_of(teacher) - cut_ms)
        count.expect("old data does not come with a session, where nothing would say its age",
                     not teacher.ask("GET", "/api/session?start")[1].get("start"))
        meanwhile = sign_in(alone, "secretary")
        count.expect("it cannot know that a password has ended", meanwhile.status == 200 and as_of(meanwhile))
        wires.heal()
        wait_for(lambda: page_of(teacher)[0] == 200 and not as_of(teacher))
        count.expect("with the first fresh answer, sessions of that password end, and others stay",
                     [each.call("JournalService/GetAccess")[0] for each in (before, meanwhile, teacher)] == [401, 401, 200])


def two_are_dead(count, wires, directory):
    """`behind` is cut off first. Then the leader's machine goes off, and the last node is left alone too."""
    wait_for(lambda: agree(wires.nodes))
    leader = await_leader(wires.nodes)
    behind, last = [each for each in wires.nodes if each is not leader]
    relays = [Relay(behind), Relay(leader)]
    with Portal(behind, directory, others=[leader, last]) as portal, \
            Portal(last, directory, others=relays) as counted, \
            Portal(behind, directory, "old_data = 8 s\n", [leader, last]) as strict:
        teacher, impatient = sign_in(portal, "teacher"), sign_in(strict, "teacher")
        reader = sign_in(counted, "teacher")
        wires.cut(behind)
        marked = record([leader, last], leader.mark(4))
        wait_for(lambda: agree([leader, last]))
        leader.process.send_signal(signal.SIGSTOP)
        wait_for(lambda: page_of(teacher)[0] == 200 and as_of(teacher))
        indexes = [int(page_of(teacher)[1]["index"]) for _ in range(4)]
        count.expect("of two nodes that are cut off, the one with the higher index is read", min(indexes) >= marked.index, indexes)

        behind.process.send_signal(signal.SIGSTOP)

        def asks_no_dead_node():
            before = [relay.asked["GetPage"] for relay in relays]
            return page_of(reader)[0] == 200 and [relay.asked["GetPage"] for relay in relays] == before
        count.expect("with two of three nodes dead, pages do not wait for them", wait_for(asks_no_dead_node))
        head = sign_in(portal, "head")
        count.expect("people sign in", head.status == 200 and as_of(head))
        count.expect("but not by a wrong password", Browser(portal.port).sign_in("head", PASSWORD + "?")[0] == 401)
        status, paper = head.ask("GET", f"/paper/diary/{PUPIL}/0/ROLE_HEAD")
        moment = datetime.datetime.fromtimestamp(as_of(head) / 1000, SCHOOL_TIME)
        count.expect("a printout says how old it is, in the school's time",
                     status == 200 and f"Нет связи с журналом. Данные на {moment:%d.%m.%Y %H:%M}" in paper.decode(), status)
        status, _ = head.call("JournalService/GetClass", classId=CLASS, minIndex=marked.index + 1000)
        count.expect("old data does not answer a request for a newer index", status == 503, status)

        behind.kill()
        leader.kill()
        count.expect("a portal stops when its time for old data is over", wait_for(lambda: page_of(impatient)[0] == 503))
        count.expect("then nobody signs in there", sign_in(strict, "teacher").status == 503)
        last.kill()
        last.start()
        count.expect("if the age is unknown, the newest entry's time is named",
                     wait_for(lambda: page_of(teacher)[0] == 200 and as_of(teacher) == marked.recorded_at_ms), as_of(teacher))
    with portal, strict:
        count.expect("a new start of a portal does not begin its time anew",
                     [sign_in(each, "teacher").status for each in (portal, strict)] == [200, 503])
        wires.heal()
        behind.start()
        count.expect("with a majority it works again", wait_for(lambda: sign_in(strict, "teacher").status == 200))


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as directory, wired_school(directory) as wires:
        register_guardian(await_leader(wires.nodes))
        one_is_cut_off(count, wires, directory)
        two_are_dead(count, wires, directory)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
