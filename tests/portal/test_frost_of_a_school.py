#!/usr/bin/env python3
"""Two portals tell a frost day to each of 1,000 families, once on each channel. It prints how long that took."""
import collections
import hashlib
import hmac
import pathlib
import struct
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import DEPUTY, FIRST_DAY, SECRETARY, SUBJECT, YEAR, Count, Node, append_surely, day_in  # noqa: E402
from alone import school_pb2  # noqa: E402
from post_office import MailServer, Provider  # noqa: E402
from test_changed_days import TIMETABLE, School  # noqa: E402
from test_digests import Clock, spooled  # noqa: E402
from test_notices import settings  # noqa: E402
from test_portal import Portal  # noqa: E402
from waits import wait_for  # noqa: E402

CLASSES, PUPILS = 40, 25
EMAIL, SMS = 1, 2
count = Count()


def address_code(key_file, school, person, channel, address):
    """As keys_address_code(). To get the codes from a portal, each parent would have to sign in."""
    key = hashlib.blake2b(key=bytes.fromhex(key_file.read_text()), salt=struct.pack("<Q", 4), person=b"zhportal",
                          digest_size=32).digest()
    mac = hmac.digest(key, struct.pack(">QQB", school, person, channel) + address.encode(), "sha256")
    return f"{struct.unpack_from('<I', mac)[0] % 1000000:06}"


def form_class(node, channel, number):
    """Returns its parents."""
    class_id, page = 1000 + number, 2000 + number
    request = node.request(DEPUTY, school_pb2.ROLE_DEPUTY)
    add = request.draft.events.add
    add(day=FIRST_DAY, class_formed={"class_id": class_id, "year": YEAR, "grade": 1 + number // 4,
                                     "letter": "БВГД"[number % 4]})
    add(day=FIRST_DAY, page_opened={"page": page, "class_id": class_id, "subject": SUBJECT, "year": YEAR})
    add(day=day_in(-3), timetable_set={
        "page": page, "hours": [{"weekday": day, "slot": slot} for day in range(1, 8) for slot in (1, 2, 3)]})
    append_surely(channel, request)
    request = node.request(SECRETARY, school_pb2.ROLE_SECRETARY)
    add = request.draft.events.add
    pupils = range(10000 + 100 * number, 10000 + 100 * number + 2 * PUPILS, 2)
    for pupil in pupils:
        for person in pupil, pupil + 1:
            add(day=FIRST_DAY, person_registered={"person": person})
        add(day=FIRST_DAY, pupil_enrolled={"pupil": pupil, "class_id": class_id})
        add(day=FIRST_DAY, guardian_linked={"guardian": pupil + 1, "pupil": pupil, "guardian_kind": 1})
    append_surely(channel, request)
    return [pupil + 1 for pupil in pupils]


def subscribe(node, channel, key_file, parent):
    """Returns the addresses. The last parent of each class has only e-mail."""
    addresses = {EMAIL: f"p{parent}@example.org", SMS: f"+7928{parent:07}"}
    if parent % 100 == 2 * PUPILS - 1:
        addresses = {EMAIL: f"only{parent}@example.org"}
    request = node.request(parent, school_pb2.ROLE_GUARDIAN)
    for way, address in addresses.items():
        request.personal.add(subject=parent, basis="BASIS_CONSENT", text=address)
        request.draft.events.add(day=FIRST_DAY, subscription_set={
            "channel": way, "address_part": len(request.personal), "topics": [TIMETABLE],
            "code": address_code(key_file, node.school, parent, way, address)})
    append_surely(channel, request)
    return addresses.values()


def main():
    mail, provider = MailServer(), Provider()
    with tempfile.TemporaryDirectory() as directory:
        here = pathlib.Path(directory)
        clock = Clock(here)
        with Node(here / "data") as node:
            school, channel = School(node, here, clock, mail, provider), node.channel("frontend")
            portals = [Portal(node, directory, settings(here / f"spool-{i}", mail, f"sms = {provider.url}\n"))
                       for i in range(2)]
            school.plan()
            addresses = [address for number in range(CLASSES) for parent in form_class(node, channel, number)
                         for address in subscribe(node, channel, here / "portal.key", parent)]
            school.at(1, 10)
            with portals[0], portals[1]:
                school.await_claims(1)
                school.at(1, 12)
                school.close(2)
                school.at(1, 12, 11)
                began = time.monotonic()
                for arrived in range(len(addresses) % 200, len(addresses) + 1, 200):  # Each wait has its own limit.
                    wait_for(lambda least=arrived: len(mail.messages) + len(provider.requests) >= least)
                print(f"{len(addresses)} messages took {time.monotonic() - began:.0f} s")
                wait_for(lambda: not spooled(here))
    told = [(each.to, each["Subject"]) for each in mail.messages]
    told += [(each["to"], each["text"]) for each in provider.requests]
    count.expect("each address gets one message",
                 collections.Counter(to for to, _ in told) == collections.Counter(addresses), len(told))
    count.expect("each says that there are no lessons", all("уроков нет" in text for _, text in told))
    count.expect("the first e-mails are for those who get no SMS",
                 all(each.to.startswith("only") for each in mail.messages[:CLASSES]))
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
