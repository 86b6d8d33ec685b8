#!/usr/bin/env python3
"""A portal whose mail server takes nothing leaves notices to another portal, and `zhurnalctl check` warns of it."""
import pathlib
import re
import sys
import tempfile
import uuid

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import FIRST_DAY, Count  # noqa: E402
from cluster import await_leader, found, wait_for  # noqa: E402
from orders import exchange, order_pb2  # noqa: E402
from portals import DAY, GUARDIAN, MINUTE, District  # noqa: E402
from post_office import MailServer  # noqa: E402
from test_notices import ADDRESS, EMAIL, events_of, is_taken_over, mark, settings  # noqa: E402

BY_EMAIL, BY_SMS = 1 << 1, 1 << 2
count = Count()


def report(channel, **said):
    """As a portal of school 77. Returns whether the node knows another one that sends."""
    school = order_pb2.PortalSchool(school=77, **{"channels": BY_EMAIL, **said})
    return list(exchange(channel, portal=order_pb2.PortalReport(schools=[school])).has_other_sender) == [77]


def who_counts(other, stranger):
    count.expect("a portal is not its own other sender", not report(other))
    report(stranger)
    count.expect("nor is one that has no certificate for the school", not report(other))
    count.expect("one that lacks a channel does not count",
                 [report(stranger, channels=each) for each in (BY_EMAIL, BY_EMAIL | BY_SMS)] == [True, False])
    report(other, fault=order_pb2.PORTAL_FAULT_WRONG_KEY)
    count.expect("nor does one with a wrong key", not report(stranger))


def subscribe(portal, mail):
    parent = portal.give_password(77, GUARDIAN, "parent")
    parent.api("POST", "notices", {"channel": EMAIL, "address": ADDRESS})
    code = re.search(r"\d{6}", mail.wait_for(1) and mail.messages.pop().text)[0]
    wish = {"channel": EMAIL, "topics": ["NOTICE_TOPIC_MARK"], "addressPart": 1, "code": code}
    draft = {"entryId": str(uuid.uuid4()), "actor": {"role": "ROLE_GUARDIAN"},
             "events": [{"day": FIRST_DAY, "subscriptionSet": wish}]}
    personal = [{"subject": str(GUARDIAN), "basis": "BASIS_CONSENT", "text": ADDRESS}]
    assert parent.status("Append", draft=draft, personal=personal) == 200


def mail_fails(district, school, portal, mail, other):
    """The test itself reports as the other portal, and takes nothing."""
    attempts = []

    def while_other_sends(condition):
        return wait_for(lambda: (report(other), condition())[1])
    count.expect("a portal whose mail works is a sender", wait_for(lambda: report(other)))
    mail.answer = lambda command, _: "554 no service" if command == "MAIL" and not attempts.append(command) else None
    mark(school)
    while_other_sends(lambda: "the server accepts none" in portal.said())
    index, before = mark(school), len(attempts)
    while_other_sends(lambda: len(attempts) >= before + 2)  # Between two attempts it looks at the journal.
    count.expect("a paused portal leaves new notices to another one", not is_taken_over(school, index))

    report(other, paused_channels=BY_EMAIL)
    portal.reload()
    count.expect("it takes them if that one is paused too", wait_for(lambda: is_taken_over(school, index)))
    count.expect("and has reported its own pause", wait_for(lambda: not report(other, paused_channels=BY_EMAIL)))
    portal.move_clock(MINUTE)
    warning = "cannot send notifications by e-mail, and has 2 waiting"
    count.expect("check warns of a pause that lasts",
                 wait_for(lambda: warning in district.check(), explain=district.check))

    portal.move_clock(3 * DAY)
    while_other_sends(lambda: len(events_of(school, "notice_failed")) == 2)
    portal.reload()
    while_other_sends(lambda: "cannot send" not in district.check())
    mail.answer = lambda command, argument: None
    mark(school)
    count.expect("when its notices are given up, it tries new ones", while_other_sends(lambda: mail.messages))


def main():
    mail = MailServer()
    with tempfile.TemporaryDirectory() as directory:
        here = pathlib.Path(directory)
        nodes = found(here, ids=("a1",))
        with await_leader(nodes):
            district = District(here, nodes)
            school = district.found_school(77, "Первая")
            other, stranger = school.channel("frontend"), district.found_school(78, "Вторая").channel("frontend")
            who_counts(other, stranger)
            with district.portal("first", [77], settings(here / "spool", mail), has_clock=True) as portal:
                portal.await_health("/s/77")
                wait_for(lambda: events_of(school, "notice_progress"))  # What is older than the first one is not sent.
                subscribe(portal, mail)
                report(other)
                portal.reload()  # So it reports at once, and hears of the other one.
                mail_fails(district, school, portal, mail, other)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
