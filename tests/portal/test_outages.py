#!/usr/bin/env python3
"""A provider's bad minutes and a wrong clock lose no notice, and no address or service holds up another."""
import contextlib
import os
import pathlib
import re
import sys
import tempfile
import threading

tests = pathlib.Path(__file__).resolve().parents[1]
sys.path[:0] = [str(tests / "lib"), str(tests / "interop")]
from alone import DEPUTY, PAGE_ID, Count, append_surely, day_in, school_pb2  # noqa: E402
from cluster import await_leader, found, wait_for  # noqa: E402
from portals import DAY, District  # noqa: E402
from post_office import MailServer, PushService, SmsGateway  # noqa: E402
from test_delivery import Stage, examples, record  # noqa: E402
from test_digests import Clock  # noqa: E402
from test_notices import events_of, mark, settings  # noqa: E402
from test_push import KEYS  # noqa: E402

PARENTS = (3001, 3002, 3003)
NUMBERS = [f"7928000{person}" for person in PARENTS]
count = Count()


class OnePortal(Stage):
    """Each of three parents has an e-mail address, a number, and a device at each of two push services."""

    def __init__(self, here, stack):
        nodes = found(here, ids=("a1",))
        stack.enter_context(await_leader(nodes))
        self.district = District(here, nodes)
        self.school = self.district.found_school(77, "Первая")
        self.mail, self.gateway, self.apple, self.google = MailServer(), SmsGateway(), PushService(), PushService()
        self.spool = here / "spool"
        released = examples(self.gateway)["sms.ru"].replace("status_code:206", "status_code:204 | status_code:206")
        more = settings(self.spool, self.mail, f"{released}{self.apple.setting.strip()} {self.google.host}\n")
        self.portals = [stack.enter_context(self.district.portal("a", [77], more))]
        wait_for(lambda: events_of(self.school, "notice_progress"))
        for person in PARENTS:
            parent = self.add_family(person)
            wait_for(lambda: "push" in parent.api("GET", "notices")[1])
            for device, service in enumerate((self.apple, self.google), 1):
                address = f"http://{service.host}/{person} {KEYS}"
                wish = {"channel": "NOTICE_CHANNEL_PUSH", "device": device, "topics": ["NOTICE_TOPIC_MARK"],
                        "addressPart": 1, **parent.api("POST", "notices/push", {"address": address})[1]}
                record(parent, {"subscriptionSet": wish},
                       personal=[{"subject": str(person), "basis": "BASIS_CONSENT", "text": address}])

    def add_family(self, person):
        parent = self.add_parent(person)
        self.subscribe(parent, person, f"p{person}@example.org")
        self.subscribe(parent, person, f"+7928000{person}")
        return parent

    def has_waiting(self):
        return any((self.spool / "77").iterdir())

    def refuse_sms(self, code, numbers):
        """Returns the list of the refused attempts."""
        refused = []
        self.gateway.code = lambda number: code if number in numbers and not refused.append(number) else None
        return refused

    def expect_all(self, what, each, repeats=0):
        """Ends all refusals. Each number must then have got so many SMS, and at most `repeats` more."""
        self.refuse_sms(None, ())
        self.apple.reason = None
        wait_for(lambda: not self.has_waiting())
        told = [to for to, _ in self.gateway.taken]
        count.expect(what, set(told) <= set(NUMBERS) and all(0 <= told.count(to) - each <= repeats for to in NUMBERS)
                     and not events_of(self.school, "notice_failed"), self.gateway.taken)
        for got in (self.gateway.taken, self.mail.messages, self.google.requests):
            got.clear()


def sms_ru_is_away(stage):
    refused = stage.refuse_sms(220, NUMBERS)
    mark(stage.school)
    wait_for(lambda: all(refused.count(number) >= 3 for number in NUMBERS))
    stage.expect_all("SMS that were refused three times arrive", 1)


def an_operator_is_missing(stage):
    stage.refuse_sms(204, NUMBERS[:2])
    for marks in (1, 2):
        mark(stage.school)
        wait_for(lambda: len(stage.gateway.taken) == marks)
    count.expect("the log names the operator, and not the money",
                 "mobile operator" in stage.said() and "balance" not in stage.said(), stage.said())
    stage.expect_all("  and its numbers get their SMS later", 2)


def servers_hang_at_one_address(stage):
    released, held = threading.Event(), []

    def hang_at_first(address):
        if str(PARENTS[0]) in address:
            held.append(address)
            released.wait()
    stage.mail.answer = lambda command, to: hang_at_first(to) if command == "END" else None
    stage.gateway.code = hang_at_first
    mark(stage.school)
    wait_for(lambda: len(stage.mail.messages) == len(stage.gateway.taken) == 2 and len(held) >= 2
             and len(stage.google.requests) == 3)
    released.set()
    stage.expect_all("all others get theirs before an attempt that hangs has timed out", 1)
    count.expect("  so none was repeated", len(held) == 2, held)


def exchange_blames_every_recipient(stage):
    refusal = "554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException"
    stage.mail.answer = lambda command, to: refusal if command == "END" else None
    mark(stage.school)
    wait_for(lambda: "notices by e-mail are stuck" in stage.portals[0].health()[1])
    wait_for(lambda: "cannot send notifications by e-mail" in stage.district.check(), explain=stage.district.check)
    stage.mail.answer = lambda command, to: None
    stage.expect_all("a mail server that refuses everybody is named, whatever its words", 1)


def apple_refuses_everybody(stage):
    stage.apple.reason = "BadWebPushTopic"
    for marks in (1, 2, 3):
        mark(stage.school)
        wait_for(lambda: len(stage.google.requests) == 3 * marks)
    wait_for(lambda: "notices by push are stuck" in stage.portals[0].health()[1])
    named = f"{stage.apple.host} (answer 400: BadWebPushTopic)"
    wait_for(lambda: named in stage.district.check(), explain=stage.district.check)
    count.expect("check and the log name the service that refuses, and no other",
                 named in stage.said() and stage.google.host not in stage.said() + stage.district.check())
    stage.expect_all("  and its pushes have waited", 3)


def channels_are_switched_off(stage):
    portal, whole = stage.portals[0], stage.portals[0].more

    def mark_with(more):
        portal.more = more
        portal.configure()
        portal.stop()
        portal.start()
        mark(stage.school)
    line = stage.apple.setting.splitlines()[0]
    mark_with(whole.replace(line, ""))
    wait_for(lambda: "push = off" in stage.district.check(), explain=stage.district.check)
    mark_with(whole.replace(line, "push = off"))
    wait_for(lambda: len(stage.gateway.taken) >= 6 and "by push" not in stage.district.check() + portal.health()[1],
             explain=lambda: f"{stage.gateway.taken} {stage.district.check()} {portal.health()}")
    count.expect("push = off ends the warning of a missing line, and sends no push", not stage.google.requests)
    # The portal may have been killed between an SMS and its note in the spool. It then sends that one again.
    stage.expect_all("  and none waits", 2, repeats=1)
    mark_with(re.sub(r"(?m)^(smtp|sms\w*) =.*", "", whole))
    wait_for(lambda: all(f"{key} = off" in stage.district.check() for key in ("smtp", "sms"))
             and len(stage.google.requests) == 3, explain=stage.district.check)
    mark_with(re.sub(r"(?m)^(smtp|sms) =.*", r"\1 = off", whole) + "app = off\n")
    wait_for(lambda: len(stage.google.requests) >= 6 and "cannot send" not in stage.district.check())
    count.expect("so does off for the other channels", not stage.mail.messages)
    stage.expect_all("  and nothing waits", 0)
    mark_with(whole)
    wait_for(lambda: len(stage.google.requests) == 3)
    stage.expect_all("  and the subscriptions work again afterwards", 1)


def cancel_far_lesson(school):
    """Beyond two weeks it is told at once, without a wait for further changes."""
    request = school.request(DEPUTY, school_pb2.ROLE_DEPUTY)
    hours = [{"weekday": day, "slot": 1} for day in range(1, 8)]
    request.draft.events.add(day=day_in(20), timetable_set={"page": PAGE_ID, "hours": hours})
    request.draft.events.add(day=day_in(20), lesson_cancelled={"page": PAGE_ID, "slot": 1})
    append_surely(school.channel("frontend"), request)


def clocks_are_wrong(stage, clock):
    refused = stage.refuse_sms(220, NUMBERS)
    cancel_far_lesson(stage.school)
    wait_for(lambda: refused)
    clock.move(60 * DAY)
    for step in (lambda: None, stage.portals[0].restart):
        step()
        refused.clear()
        wait_for(lambda: len(refused) >= 2 * len(NUMBERS) or not stage.has_waiting())
    clock.move(0)
    stage.expect_all("a cancelled lesson is told, although all clocks were 60 days ahead", 1)


def servers_hang_at_many_addresses(stage):
    more, hanging = range(3004, 3011), 9
    for person in more:
        stage.add_family(person)
    released, held = threading.Event(), {"mail": [], "sms": []}

    def hang_at_first(server, address):
        held[server].append(address)
        if len(held[server]) <= hanging:
            released.wait()
    stage.mail.answer = lambda command, to: hang_at_first("mail", to) if command == "END" else None
    stage.gateway.code = lambda number: hang_at_first("sms", number)
    mark(stage.school)
    wait_for(lambda: stage.mail.messages and stage.gateway.taken)
    released.set()
    wait_for(lambda: not stage.has_waiting())
    count.expect("the tenth address gets its messages before one of nine that hang has timed out",
                 len(held["mail"]) == len(held["sms"]) == len(PARENTS) + len(more), held)


def main():
    with tempfile.TemporaryDirectory() as directory, contextlib.ExitStack() as stack:
        os.environ["FAKETIME_DONT_FAKE_MONOTONIC"] = "1"
        clock = Clock(pathlib.Path(directory))
        stage = OnePortal(pathlib.Path(directory), stack)
        sms_ru_is_away(stage)
        an_operator_is_missing(stage)
        servers_hang_at_one_address(stage)
        exchange_blames_every_recipient(stage)
        apple_refuses_everybody(stage)
        channels_are_switched_off(stage)
        clocks_are_wrong(stage, clock)
        servers_hang_at_many_addresses(stage)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
