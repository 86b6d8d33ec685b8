#!/usr/bin/env python3
"""Three portals send a family one digest a day, and one summary of a backlog. All programs share a moved clock."""
import datetime
import os
import pathlib
import re
import shutil
import sys
import tempfile
import time
import uuid

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import BEGAN, FIRST_DAY, PUPIL, SECOND_PUPIL, SECRETARY, Count, Node, append_surely, day_in  # noqa: E402
from alone import entry_pb2, lesson_pb2, school_pb2  # noqa: E402
import grpc  # noqa: E402
from portals import clock_library  # noqa: E402
from post_office import MailServer, Provider  # noqa: E402
from test_notices import ADDRESS, EMAIL, NUMBER, SMS, await_rest, events_of, is_taken_over  # noqa: E402
from test_notices import settings, slots  # noqa: E402
from test_portal import GUARDIAN, Portal, register_guardian  # noqa: E402
from waits import wait_for  # noqa: E402

ZONE = datetime.timezone(datetime.timedelta(hours=3))  # Of the little school.
MARKS = ["NOTICE_TOPIC_MARK"]
count = Count()


class Clock:
    """Of all programs that are started after it is made. Their timers jump too."""

    def __init__(self, here):
        self.file = here / "clock"
        self.move(0)
        os.environ.update(LD_PRELOAD=clock_library(), FAKETIME_TIMESTAMP_FILE=str(self.file), FAKETIME_NO_CACHE="1")

    def move(self, ahead_s):
        self.ahead_s = ahead_s
        self.file.with_suffix(".new").write_text(f"+{ahead_s}s\n", encoding="utf-8")
        self.file.with_suffix(".new").rename(self.file)

    def set(self, days, hour):
        day = BEGAN.date() + datetime.timedelta(days=days)
        self.move(int(datetime.datetime.combine(day, datetime.time(hour), ZONE).timestamp() - time.time()) + 1)


def name_children(node):
    register_guardian(node)
    request = node.request(SECRETARY, school_pb2.ROLE_SECRETARY)
    linked = request.draft.events.add(day=FIRST_DAY).guardian_linked
    linked.guardian, linked.pupil, linked.guardian_kind = GUARDIAN, SECOND_PUPIL, school_pb2.GUARDIAN_KIND_PARENT
    for pupil, name in ((PUPIL, "Майя"), (SECOND_PUPIL, "Лев")):
        named = request.draft.events.add(day=FIRST_DAY).person_updated
        for text in ("Ёлкины", name):
            request.personal.add(subject=pupil, basis=entry_pb2.BASIS_LAW, text=text)
        parts = len(request.personal)
        named.person, named.surname_part, named.given_name_part = pupil, parts - 1, parts
    append_surely(node.channel("frontend"), request)


def subscribe(portal, channel, address, read_text, **wishes):
    parent = portal.signed_in(GUARDIAN, "parent")
    parent.ask("POST", "/api/notices", {"channel": channel, "address": address})
    wish = {"channel": channel, "addressPart": 1, "code": re.search(r"\d{6}", read_text())[0], **wishes}
    status, answer = parent.call(
        "JournalService/Append", personal=[{"subject": str(GUARDIAN), "basis": "BASIS_CONSENT", "text": address}],
        draft={"entryId": str(uuid.uuid4()), "actor": {"role": "ROLE_GUARDIAN"},
               "events": [{"day": FIRST_DAY, "subscriptionSet": wish}]})
    assert status == 200, answer


def mark(node, days, pupil, number):
    request = node.mark(number)
    lesson, given = request.draft.events
    lesson.day = given.day = day_in(days)
    lesson.lesson_held.slot, given.mark_set.pupil = next(slots), pupil
    return request, append_surely(node.channel("frontend"), request).index


def correct(node, wrong, number):
    request = node.request(wrong.draft.actor.person, wrong.draft.actor.role)
    event = request.draft.events.add()
    event.CopyFrom(wrong.draft.events[1])
    event.mark_set.mark.number, event.correction_reason = number, lesson_pb2.CORRECTION_REASON_SLIP
    event.replaces.entry_id, event.replaces.event = wrong.draft.entry_id, 2
    append_surely(node.channel("frontend"), request)


def spooled(here):
    return list(here.glob("spool-*/*"))


def await_digests(node, here, days):
    """Until those of that day are taken over, and sent. A portal that has lost the race records a refused entry."""
    # A jump of the clock makes the node end a handshake that is under way.
    wait_for(lambda: len({progress.from_index for progress in events_of(node, "digest_progress")}) >= days,
             ignoring=grpc.RpcError)
    wait_for(lambda: not spooled(here))


def restart(portal):
    portal.__exit__()
    portal.__enter__()


def an_ordinary_day(node, here, clock, portals, mail):
    wrong, _ = mark(node, 1, PUPIL, 2)
    mark(node, 1, SECOND_PUPIL, 4)
    portals[0].__exit__()
    shutil.rmtree(here / "spool-0")
    portals[0].__enter__()
    restart(portals[1])
    clock.set(1, 17)
    correct(node, wrong, 5)
    mark(node, 1, PUPIL, 3)
    count.expect("before its hour a digest is in no spool", not mail.messages and not spooled(here))
    clock.set(1, 18)
    await_digests(node, here, 1)
    count.expect("three portals send one digest, although one was lost and one restarted", len(mail.messages) == 1)
    digest = mail.messages.pop()
    count.expect("its subject names the children", digest["Subject"] == "Лев и Майя: 3 отметки",
                 digest["Subject"])
    count.expect("a corrected mark has its last value, and nobody has a surname",
                 re.findall(r"отметка (\d)", digest.text) == ["4", "5", "3"] and "Ёлк" not in digest.text, digest.text)
    restart(portals[2])
    clock.set(2, 18)
    await_digests(node, here, 2)
    count.expect("a day without news has no digest", not mail.messages)


def killed_at_the_hour(node, here, clock, portals, mail):
    tried = []
    mail.answer = lambda command, to: "450 4.2.0 later" if command == "RCPT" and not tried.append(to) else None
    mark(node, 2, PUPIL, 4)
    mark(node, 2, SECOND_PUPIL, 5)
    clock.set(3, 18)
    wait_for(lambda: tried)
    for portal in portals:
        portal.__exit__()
    kept = [path.name + path.read_text(encoding="utf-8") for path in spooled(here)]
    count.expect("the spool has only numbers",
                 kept and all(re.fullmatch("digests-18-[-0-9a-f]+", k) for k in kept), kept)
    mail.answer = lambda command, argument: None
    for portal in portals:
        portal.__enter__()
    await_digests(node, here, 3)
    count.expect("a digest that was taken over outlasts a kill",
                 [each["Subject"] for each in mail.messages] == ["Майя и Лев: 2 отметки"])


def a_backlog(node, clock, portals, provider):
    clock.set(4, 10)
    subscribe(portals[0], SMS, NUMBER, lambda: provider.requests.pop()["text"], topics=MARKS)
    for days in range(-8, 4):
        _, index = mark(node, days, PUPIL, 4)
        time.sleep(0.2)  # So each portal finds the entries one by one.
    wait_for(lambda: is_taken_over(node, index) or clock.move(clock.ahead_s + 5))
    await_rest(node, index, *portals)
    texts = [request["text"] for request in provider.requests]
    count.expect("the marks of twelve days are one SMS",
                 len(texts) == 1 and re.fullmatch(r"Майя: за [-.\d]+ отметок 12\. См\. дневник", texts[0]), texts)


def main():
    mail, provider = MailServer(), Provider()
    with tempfile.TemporaryDirectory() as directory:
        here = pathlib.Path(directory)
        clock = Clock(here)
        with Node(here / "data") as node:
            name_children(node)
            clock.set(1, 10)
            more = [settings(here / f"spool-{i}", mail, f"sms = {provider.url}\n") for i in range(3)]
            portals = [Portal(node, directory, each.replace("retry = 1\n", "")) for each in more]
            with portals[0], portals[1], portals[2]:
                subscribe(portals[0], EMAIL, ADDRESS, lambda: mail.messages.pop().text,
                          digestTopics=MARKS, digestHour=18)
                await_rest(node, 1, *portals)
                an_ordinary_day(node, here, clock, portals, mail)
                killed_at_the_hour(node, here, clock, portals, mail)
                a_backlog(node, clock, portals, provider)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
