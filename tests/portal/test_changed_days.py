#!/usr/bin/env python3
"""Two portals tell the families of a frost day in time, whatever dies. All programs share a moved clock."""
import datetime
import pathlib
import re
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import BEGAN, DEPUTY, PAGE_ID, PUPIL, Count, Node, append_surely, call, day_in  # noqa: E402
from alone import journal_pb2, lesson_pb2, school_pb2  # noqa: E402
import grpc  # noqa: E402
from post_office import MailServer, Provider  # noqa: E402
from test_digests import ZONE, Clock, mark, name_children, spooled, subscribe  # noqa: E402
from test_notices import ADDRESS, EMAIL, NUMBER, SMS, events_of, is_taken_over, settings  # noqa: E402
from test_portal import Portal  # noqa: E402
from waits import wait_for  # noqa: E402

TIMETABLE, MARK = "NOTICE_TOPIC_TIMETABLE", "NOTICE_TOPIC_MARK"
count = Count()


class School:
    def __init__(self, node, here, clock, mail, provider):
        self.node, self.here, self.clock, self.mail, self.provider = node, here, clock, mail, provider

    def at(self, days, hour, minute=0):
        day = BEGAN.date() + datetime.timedelta(days=days)
        self.clock.move(int(datetime.datetime.combine(day, datetime.time(hour, minute), ZONE).timestamp()
                            - time.time()) + 1)

    def record(self, day, **event):
        request = self.node.request(DEPUTY, school_pb2.ROLE_DEPUTY)
        request.draft.events.add(day=day, **event)
        append_surely(self.node.channel("frontend"), request)
        return request

    def close(self, days):
        return self.record(day_in(days), calendar_day_set={"no_lessons": True, "reason": "мороз"})

    def undo(self, request):
        ref = {"entry_id": request.draft.entry_id, "event": 1}
        self.record(request.draft.events[0].day,
                    entry_voided={"ref": ref, "reason": lesson_pb2.CORRECTION_REASON_SLIP})

    def claims(self):
        """A portal that has lost the race has recorded a refused entry with the same beginning."""
        return len({progress.from_index for progress in events_of(self.node, "days_progress")})

    def await_claims(self, number):
        # A jump of the clock makes the node end a handshake that is under way.
        wait_for(lambda: self.claims() >= number, ignoring=grpc.RpcError)

    def await_told(self, claims):
        """Returns the subjects of the e-mails and the SMS since the last call."""
        self.await_claims(claims)
        wait_for(lambda: not spooled(self.here))
        told = [each["Subject"] for each in self.mail.messages], sorted(each["text"] for each in self.provider.requests)
        print(*told, *(each.text for each in self.mail.messages), sep="\n")
        self.mail.messages.clear()
        self.provider.requests.clear()
        return told

    def await_mails(self, number):
        """Waits until the portal has noted them as sent. A jump of the clock would end a transfer that is under way."""
        wait_for(lambda: len(self.mail.messages) == number and
                 sum(path.read_text(encoding="utf-8").count("\n") for path in spooled(self.here)) >= number,
                 ignoring=FileNotFoundError)

    def give_mark(self, days):
        _, index = mark(self.node, days, PUPIL, 4)
        wait_for(lambda: is_taken_over(self.node, index), ignoring=grpc.RpcError)

    def unreached(self, days):
        request = journal_pb2.GetTimetableRequest(school=self.node.school, conflicts=True, from_day=day_in(days),
                                                  to_day=day_in(days + 13), actor={"person": DEPUTY})
        answer = call(self.node.channel("frontend"), "/zhurnal.v1.JournalService/GetTimetable", request)
        return list(journal_pb2.GetTimetableResponse.FromString(answer).unreached)

    def plan(self):
        week = list(range(1, 8))
        self.record(day_in(-3), bell_schedule_set={"weekdays": week, "bells": [
            {"slot": slot, "from_minute": 460 + 50 * slot, "to_minute": 500 + 50 * slot} for slot in (1, 2, 3)]})
        self.record(day_in(-3), timetable_set={
            "page": PAGE_ID, "hours": [{"weekday": day, "slot": slot} for day in week for slot in (1, 2, 3)]})


def are_closed(texts):
    return len(texts) == 2 and all(
        re.fullmatch(rf"{name}: \w\w [.\d]+ уроков нет, в школу не идти\. Мороз", text)
        for name, text in zip(("Лев", "Майя"), texts))


def frost_in_the_evening(school, portals):
    school.at(1, 20)
    school.close(2)
    school.at(1, 20, 9)
    for portal in portals:
        portal.process.kill()
        portal.process.wait()
    count.expect("a later day waits for more changes", school.claims() == 1)
    portals[0].__enter__()
    school.at(1, 20, 12)
    subjects, texts = school.await_told(2)
    count.expect("frost at 20:00 is told by 20:12, although the portals died before they claimed it",
                 are_closed(texts), texts)
    count.expect("two children share one e-mail",
                 len(subjects) == 1 and re.fullmatch(r"\d+ \w+(\. (Лев|Майя): уроков нет){2}", subjects[0]), subjects)
    portals[1].__enter__()


def frost_in_the_quiet_hours(school, portals):
    school.at(3, 6, 45)
    tried = []
    school.mail.answer = lambda command, to: "450 4.2.0 later" if command == "RCPT" and not tried.append(to) else None
    school.close(3)
    school.at(3, 6, 47)
    wait_for(lambda: tried and len(school.provider.requests) == 2 and
             any(path.read_text(encoding="utf-8").count("\n") == 2 for path in spooled(school.here)))
    for portal in portals:
        portal.process.kill()
        portal.process.wait()
    school.mail.answer = lambda command, argument: None
    for portal in portals:
        portal.__enter__()
    subjects, texts = school.await_told(3)
    count.expect("frost at 6:45 passes the quiet hours by 6:47, once", are_closed(texts), texts)
    count.expect("what a portal had claimed goes when it returns", len(subjects) == 1, subjects)


def a_later_day_in_the_quiet_hours(school):
    school.at(3, 22)
    closed = school.close(6)
    school.at(3, 22, 11)
    school.await_mails(1)
    school.undo(closed)
    school.at(3, 22, 22)
    school.await_mails(2)
    count.expect("a later day keeps the quiet hours", not school.provider.requests, school.provider.requests)
    school.at(4, 8)
    subjects, texts = school.await_told(5)
    count.expect("an SMS that is no longer true is dropped",
                 ["всё же будут" in text for text in (*texts, subjects[1])] == [True] * 3, subjects, texts)


def before_a_digest(school, portal):
    subscribe(portal, EMAIL, ADDRESS, lambda: school.mail.messages.pop().text,
              digestTopics=[TIMETABLE, "NOTICE_TOPIC_HOMEWORK"], digestHour=18)
    school.at(4, 17, 58)
    school.close(5)
    school.at(4, 18)
    wait_for(lambda: len(school.mail.messages) == 2)
    digest = school.mail.messages[1].text
    school.await_told(6)
    count.expect("a digest follows the notice of a closed school, and agrees with it",
                 "уроков нет (мороз)." in digest and not re.search("Завтра.*школа с", digest), digest)


def under_a_daily_limit(school, portal):
    school.at(6, 10)
    subscribe(portal, EMAIL, ADDRESS, lambda: school.mail.messages.pop().text, topics=[TIMETABLE, MARK])
    subscribe(portal, SMS, NUMBER, lambda: school.provider.requests.pop()["text"], topics=["NOTICE_TOPIC_ABSENCE"])
    portal.__exit__()
    config = pathlib.Path(portal.config)
    config.write_text(config.read_text(encoding="utf-8") + "daily_limit = 10\n", encoding="utf-8")
    portal.__enter__()
    for _ in range(11):
        school.give_mark(6)
    school.close(9)
    school.at(6, 10, 11)
    school.await_claims(7)

    def counted():
        school.clock.move(school.clock.ahead_s + 1)
        return [each for each in school.unreached(6) if each.is_mailbox_closed]
    found = wait_for(counted, ignoring=grpc.RpcError)
    count.expect("the deputy is told how many families were not reached",
                 [(each.changed_day, each.families, each.unreached, each.is_mailbox_closed) for each in found] ==
                 [(day_in(9), 1, 1, True)], found)
    school.mail.messages.clear()
    school.at(7, 12)
    wait_for(lambda: [path.name for path in spooled(school.here)] == ["mailbox"])
    subjects = [each["Subject"] for each in school.mail.messages]
    count.expect("the changed day goes before the marks that have waited longer",
                 len(subjects) > 1 and "уроков нет" in subjects[0], subjects)
    count.expect("then the deputy's task ends", not school.unreached(7))


def main():
    mail, provider = MailServer(), Provider()
    with tempfile.TemporaryDirectory() as directory:
        here = pathlib.Path(directory)
        clock = Clock(here)
        with Node(here / "data") as node:
            school = School(node, here, clock, mail, provider)
            name_children(node)
            school.plan()
            school.at(1, 10)
            more = f"sms = {provider.url}\nsms_quiet = 21:00-07:30\n"
            portals = [Portal(node, directory, settings(here / f"spool-{i}", mail, more).replace("retry = 1\n", ""))
                       for i in range(2)]
            with portals[0]:
                with portals[1]:
                    subscribe(portals[0], EMAIL, ADDRESS, lambda: mail.messages.pop().text, topics=[TIMETABLE])
                    subscribe(portals[0], SMS, NUMBER, lambda: provider.requests.pop()["text"], topics=[TIMETABLE])
                    count.expect("the first claim sends nothing", school.await_told(1) == ([], []))
                    frost_in_the_evening(school, portals)
                    frost_in_the_quiet_hours(school, portals)
                a_later_day_in_the_quiet_hours(school)
                before_a_digest(school, portals[0])
                under_a_daily_limit(school, portals[0])
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
