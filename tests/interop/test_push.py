#!/usr/bin/env python3
"""A real portal pushes to a service on loopback. http_ece decrypts the pushes, and Node.js verifies their token."""
import base64
import json
import pathlib
import re
import subprocess
import sys
import tempfile
import threading
import time
import uuid

here = pathlib.Path(__file__).resolve().parent
sys.path[:0] = [str(here.parent / "lib"), str(here.parent / "portal")]
from alone import DEPUTY, FIRST_DAY, PAGE_ID, Count, Node, append_surely, day_in, school_pb2  # noqa: E402
from npm import skip_without_package  # noqa: E402
from post_office import PushService  # noqa: E402
from test_notices import await_rest, events_of, mark  # noqa: E402
from test_portal import GUARDIAN, PASSWORD, Browser, Portal, register_guardian  # noqa: E402
from waits import wait_for  # noqa: E402

KEYS = "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4 BTBZMqHH6r4Tts7J_aSIgg"


def read(request):
    command = ["node", here / "read_push.js", base64.b64encode(request.body), request.headers["Authorization"]]
    return json.loads(subprocess.run(command, check=True, stdout=subprocess.PIPE).stdout)


def listed(browser):
    """A portal that has just started offers pushes only when it has learned the cluster's level."""
    return wait_for(lambda: browser.ask("GET", "/api/notices")[1].get("push"))


def subscribe(portal, endpoint, **wish):
    """Signs in on a new device, and does what the page does. Returns that browser."""
    browser, address = Browser(portal.port), f"{endpoint} {KEYS}"
    browser.sign_in("parent", PASSWORD)
    wish = {"channel": "NOTICE_CHANNEL_PUSH", "device": listed(browser)["nextDevice"], "topics": ["NOTICE_TOPIC_MARK"],
            "addressPart": 1, **browser.ask("POST", "/api/notices/push", {"address": address})[1], **wish}
    status, answer = browser.call(
        "JournalService/Append", personal=[{"subject": str(GUARDIAN), "basis": "BASIS_CONSENT", "text": address}],
        draft={"entryId": str(uuid.uuid4()), "actor": {"role": "ROLE_GUARDIAN"},
               "events": [{"day": FIRST_DAY, "subscriptionSet": wish}]})
    assert status == 200, answer
    return browser


def pushes_for_a_mark(node, portal, service):
    service.requests.clear()
    await_rest(node, mark(node), portal)
    return sorted(request.path for request in service.requests)


def arriving(count, node, portal, service):
    phone = subscribe(portal, f"http://{service.host}/phone")
    marks = node.mark(4)
    marks.draft.events.extend(node.mark(5).draft.events)
    await_rest(node, append_surely(node.channel("frontend"), marks).index, portal)
    count.expect("two marks at once are one push", len(service.requests) == 1, len(service.requests))
    request, push = service.requests[0], read(service.requests[0])
    print(request.requestline, request.headers, push, sep="\n")
    count.expect("it has no name and no mark", push["text"] == "В дневнике есть новое")
    count.expect("its token is under the key with which the page subscribes", push["key"] == listed(phone)["key"])
    claims = push["claims"]
    count.expect("the token is for this service, and for less than a day",
                 claims["aud"] == f"http://{service.host}" and claims["sub"] == "mailto:admin@district.example" and
                 0 < claims["exp"] - time.time() < 86400, claims)
    headers = [request.headers[name] for name in ("TTL", "Content-Encoding")]
    count.expect("it has the headers of RFC 8030", headers == ["86400", "aes128gcm"])
    count.expect("a service that refuses a Topic, as Apple does, accepts it", not events_of(node, "notice_failed"))
    answer = phone.ask("GET", "/api/notices")[1]
    count.expect("a released page is told of no new channel", answer["channels"] == answer["subscriptions"] == [])
    status, _ = phone.ask("POST", "/api/notices/push", {"address": f"http://{service.host}/a {KEYS}", "trial": True})
    count.expect("a trial arrives", status == 200 and "работают" in read(service.requests[1])["text"])
    count.expect("each push has its own salt and key", request.body[:16] != service.requests[1].body[:16] and
                 request.body[21:86] != service.requests[1].body[21:86])


def refused_trial(count, portal, service):
    browser = Browser(portal.port)
    browser.sign_in("parent", PASSWORD)
    service.answer = lambda path: (403, {})
    status, _ = browser.ask("POST", "/api/notices/push", {"address": f"http://{service.host}/a {KEYS}", "trial": True})
    log = pathlib.Path(f"{portal.config}.log").read_text(encoding="utf-8")
    count.expect("the log says why a trial has failed",
                 status == 503 and "the service refused it (answer 403)" in log, log)


def guards(count, node, portal, service, unlisted):
    """The other service is this test's own too, but the configuration does not name it."""
    browser = subscribe(portal, f"http://{service.host}/forged", code="forged")
    for trial in (False, True):
        asked = {"address": f"http://{unlisted.host}/a {KEYS}", "trial": trial}
        status, _ = browser.ask("POST", "/api/notices/push", asked)
        count.expect("an endpoint of another host is refused", status == 400)
    subscribe(portal, f"http://{service.host}/moved")
    answers = [(201, {}), (307, {"Location": f"http://{unlisted.host}/b"})]
    service.answer = lambda path: answers.pop() if path == "/moved" else (201, {})
    count.expect("nothing goes to an endpoint that the portal has not checked",
                 pushes_for_a_mark(node, portal, service) == ["/moved", "/moved", "/phone"])
    count.expect("no redirect is followed", not unlisted.requests and not events_of(node, "notice_failed"))


def ending(count, node, portal, service):
    for path in ("404", "410"):
        subscribe(portal, f"http://{service.host}/{path}")
    service.answer = lambda path: ({"/404": 404, "/410": 410, "/moved": 410}.get(path, 201), {})
    tablet = subscribe(portal, f"http://{service.host}/tablet", session="7")
    count.expect("each device gets its push", len(pushes_for_a_mark(node, portal, service)) == 5)
    tablet.ask("DELETE", "/api/session")
    count.expect("404 and 410 end a subscription, and so does signing out, whatever session the page has named",
                 pushes_for_a_mark(node, portal, service) == ["/phone"])


def waiting(count, node, portal, service):
    for path in ("busy", "silent"):
        subscribe(portal, f"http://{service.host}/{path}")
    answered = threading.Event()

    def answer(path):
        if path == "/silent":
            answered.wait()
        return (429, {"Retry-After": "3600"}) if path == "/busy" else (201, {})
    service.answer = answer
    service.requests.clear()
    for marks in (1, 2, 3):
        mark(node)
        wait_for(lambda: len(service.got("/phone")) == marks)
    count.expect("an endpoint that is silent delays no other", service.got("/silent"))
    count.expect("after 429 an endpoint is left alone for as long as it asks", len(service.got("/busy")) == 1)
    answered.set()


def many_devices(count, portal, service):
    last = [subscribe(portal, f"http://{service.host}/{number}") for number in range(6)][-1]
    addresses = [device["address"] for device in listed(last)["devices"]]
    count.expect("a ninth device takes the place of the oldest", len(addresses) == 8 and "/phone" not in str(addresses))
    last.ask("POST", "/api/session/password", {"old": PASSWORD, "password": PASSWORD + "!"})
    count.expect("a new password ends all", wait_for(lambda: not listed(last)["devices"]))


def changed_day(count, node, portal, service):
    def record(day, **event):
        request = node.request(DEPUTY, school_pb2.ROLE_DEPUTY)
        request.draft.events.add(day=day, **event)
        return append_surely(node.channel("frontend"), request).index

    hours = [{"weekday": day, "slot": 1} for day in range(1, 8)]
    index = record(day_in(2), timetable_set={"page": PAGE_ID, "hours": hours})
    wait_for(lambda: any(progress.through_index >= index for progress in events_of(node, "days_progress")))
    subscribe(portal, f"http://{service.host}/old", topics=["NOTICE_TOPIC_TIMETABLE"])
    subscribe(portal, f"http://{service.host}/new", topics=["NOTICE_TOPIC_TIMETABLE"], withDayTexts=True)
    record(day_in(2), calendar_day_set={"no_lessons": True, "reason": "карантин"})
    wait_for(lambda: len(service.requests) == 2)
    old, new = (read(request)["text"] for request in sorted(service.requests, key=lambda each: each.path, reverse=True))
    count.expect("a device of the old wording hears nothing of the day", old == "В дневнике есть новое", old)
    count.expect("a new one hears the class and the change, and no reason",
                 re.match(r"5А: во? \w+, \d+ \w+, уроков нет\nВ школу идти не нужно\.\n", new)
                 and "арантин" not in new, new)


def main():
    skip_without_package("http_ece")
    count, service, unlisted = Count(), PushService(), PushService()
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data") as node:
        register_guardian(node)
        with Portal(node, directory) as portal:
            parent = portal.signed_in(GUARDIAN, "parent")
            count.expect("pushes are off at first", "push" not in parent.ask("GET", "/api/notices")[1])
        settings = f"[notices]\nspool = {directory}/spool\nretry = 1\n"
        with Portal(node, directory, settings + service.setting) as portal:
            wait_for(lambda: events_of(node, "notice_progress"))
            arriving(count, node, portal, service)
            refused_trial(count, portal, service)
            guards(count, node, portal, service, unlisted)
            ending(count, node, portal, service)
            waiting(count, node, portal, service)
        service.requests.clear()
        with Portal(node, directory, settings + unlisted.setting) as portal:
            mark(node)
            wait_for(lambda: "name no server" in pathlib.Path(f"{portal.config}.log").read_text(encoding="utf-8"))
            count.expect("a host that is listed no more gets nothing, also not what has waited", not service.requests)
        with Portal(node, directory, settings + service.setting) as portal:
            many_devices(count, portal, service)
    # Here a minute of the wait for further changes lasts a second.
    service = PushService()
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data") as node:
        register_guardian(node)
        with Portal(node, directory, f"[notices]\nspool = {directory}/spool\nretry = 1\n{service.setting}") as portal:
            portal.signed_in(GUARDIAN, "parent")
            changed_day(count, node, portal, service)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
