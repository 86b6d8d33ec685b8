#!/usr/bin/env python3
"""What a family has subscribed to arrives by e-mail, SMS and app: each fact once, whatever fails on the way."""
import collections
import itertools
import pathlib
import re
import subprocess
import sys
import tempfile
import threading
import time
import uuid

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import FIRST_DAY, PUPIL, SECRETARY, WAIT_S, Count, Node, append_surely, day_in, entry_pb2, school_pb2  # noqa: E402
from cluster import agree, await_leader, found, wait_for  # noqa: E402
from post_office import MailServer, Provider  # noqa: E402
from test_portal import GUARDIAN, PASSWORD, Browser, Portal, register_guardian  # noqa: E402

EMAIL, SMS, APP = "NOTICE_CHANNEL_EMAIL", "NOTICE_CHANNEL_SMS", "NOTICE_CHANNEL_APP"
ADDRESS, NUMBER = "parent@example.org", "+79281234567"
slots = itertools.count(1)


def settings(spool, mail, more=""):
    return (f"[notices]\nsmtp = smtp://127.0.0.1:{mail.port}\nsender = journal@school.example\n"
            f"spool = {spool}\nretry = 1\n{more}")


def record_subscription(parent, channel, address, code, person=GUARDIAN, role="ROLE_GUARDIAN"):
    return parent.call("JournalService/Append", draft={
        "entryId": str(uuid.uuid4()), "actor": {"role": role},
        "events": [{"day": FIRST_DAY, "subscriptionSet": {
            "channel": channel, "topics": ["NOTICE_TOPIC_MARK"], "addressPart": 1, "code": code}}]},
        personal=[{"subject": str(person), "basis": "BASIS_CONSENT", "text": address}])


def subscribe(parent, channel, address, read_text):
    """As the browser does it: a code goes to the address, and comes back. read_text() returns what has arrived."""
    parent.ask("POST", "/api/notices", {"channel": channel, "address": address})
    return record_subscription(parent, channel, address, re.search(r"\d{6}", read_text())[0])


def unsubscribe(parent, channel):
    return parent.call("JournalService/Append", draft={
        "entryId": str(uuid.uuid4()), "actor": {"role": "ROLE_GUARDIAN"},
        "events": [{"day": FIRST_DAY, "subscriptionEnded": {"channel": channel}}]})


def todays_mark(node, number=4):
    """Marks of past days would be a backlog, and come in one message."""
    request = node.mark(number)
    for event in request.draft.events:
        event.day = day_in(0)
    request.draft.events[0].lesson_held.slot = next(slots)
    return request


def mark(node, count=1):
    return [append_surely(node.channel("frontend"), todays_mark(node)).index for _ in range(count)][-1]


def ids(mail):
    return collections.Counter(message["Message-ID"] for message in mail.messages)


def events_of(node, kind):
    """All events of this kind in the log."""
    found = []
    for record in node.replay():
        draft = entry_pb2.Draft.FromString(entry_pb2.Entry.FromString(record.entry).draft)
        found += [getattr(event, kind) for event in draft.events if event.HasField(kind)]
    return found


def is_taken_over(node, index):
    return any(progress.through_index >= index for progress in events_of(node, "notice_progress"))


def await_rest(node, index, *portals):
    """Waits until the portals have nothing more to send for the entries up to this index. A notice is in a spool from
    before it is taken over until it is sent or given up."""
    wait_for(lambda: is_taken_over(node, index))
    for portal in portals:
        spool = pathlib.Path(re.search("spool = (.*)", pathlib.Path(portal.config).read_text(encoding="utf-8"))[1])
        wait_for(lambda: not any(spool.iterdir()))


def subscribing(count, node, portal, mail):
    parent = portal.signed_in(GUARDIAN, "parent")
    there = {"channel": EMAIL, "address": ADDRESS}
    status, _ = parent.ask("POST", "/api/notices", there)
    count.expect("a code goes to the address", status == 200 and mail.wait_for(1) and mail.messages[0].to == ADDRESS)
    code = re.search(r"\d{6}", mail.messages.pop().text)[0]
    count.expect("a wrong code is refused", parent.ask("POST", "/api/notices", {**there, "code": "000000"})[0] == 400)
    count.expect("the right one is taken", parent.ask("POST", "/api/notices", {**there, "code": code})[0] == 200)
    status, answer = record_subscription(parent, EMAIL, ADDRESS, code)
    count.expect("a parent subscribes alone", status == 200, answer)
    listed = parent.ask("GET", "/api/notices")[1]
    count.expect("and sees where notices go", listed["subscriptions"][0]["address"] == ADDRESS, listed)
    mark(node)
    count.expect("a mark is one e-mail", mail.wait_for(1) and "отметка 4" in mail.messages[0].text,
                 [message.text for message in mail.messages])
    status, error = parent.ask("POST", "/api/notices", {"channel": EMAIL, "address": "a@b.c\r\nRCPT TO:<x@y.z>"})
    count.expect("what is no address is refused", status == 400, error)
    codes = []
    for _ in range(12):
        codes.append(parent.ask("POST", "/api/notices", there)[0])
        parent.ask("POST", "/api/notices", {**there, "code": code})
    count.expect("nobody floods an address with codes, also not who knows a right one",
                 codes[0] == 200 and 429 in codes, codes)
    mail.messages.clear()


def killed(count, node, portal, mail):
    """The server has the second message when the portal dies, and has not answered yet."""
    held, has_died = [], threading.Event()

    def hold(command, to):
        if command == "END" and len(mail.messages) == 1:
            held.append(to)
            has_died.wait()
    mail.answer = hold
    mark(node, 4)
    count.expect("a hand-over hangs", wait_for(lambda: held))
    portal.process.kill()
    portal.process.wait()
    has_died.set()
    mail.answer = lambda command, argument: None
    wait_for(lambda: len(mail.messages) == 2)
    with portal:
        count.expect("after a kill the others arrive", wait_for(lambda: len(ids(mail)) == 4), ids(mail))
        # The portal is killed here, and would send again what it has not noted as sent.
        await_rest(node, mark(node), portal)
    count.expect("only the message that was cut off comes again, under its Message-ID",
                 sorted(ids(mail).values()) == [1, 1, 1, 1, 2], ids(mail))
    mail.messages.clear()


def stopped(count, node, portal, mail):
    """The server never answers, and the portal is told to end."""
    held, has_ended = [], threading.Event()
    mail.answer = lambda command, to: "cut" if command == "END" and not held.append(to) and has_ended.wait() else None
    with portal:
        # This message hangs first, and has the same time-out.
        earlier = subprocess.Popen(["zhurnal-portal", "notice", "--config", portal.config, ADDRESS], stderr=subprocess.DEVNULL)
        wait_for(lambda: held)
        index = mark(node, 2)
        count.expect("a hand-over hangs again", wait_for(lambda: len(held) == 2))
        portal.process.terminate()
        count.expect("the portal ends before the hand-over times out", portal.process.wait(WAIT_S) == 0 and earlier.poll() is None)
    earlier.kill()
    earlier.wait()
    has_ended.set()
    mail.answer = lambda command, argument: None
    with portal:
        count.expect("and goes on at the next start", mail.wait_for(2))
        await_rest(node, index, portal)
    count.expect("without sending anything twice", list(ids(mail).values()) == [1, 1], ids(mail))
    mail.messages.clear()


def server_is_away(count, node, portal, mail):
    warnings = lambda: pathlib.Path(portal.errors.name).read_text(encoding="utf-8").count("the server accepts none")
    before = warnings()
    mail.close()
    mark(node, 3)
    wait_for(lambda: warnings() > before)
    back = MailServer(mail.port)
    count.expect("what was recorded while the mail server was away arrives", back.wait_for(3))
    await_rest(node, mark(node), portal)
    count.expect("once", list(ids(back).values()) == [1] * 4, ids(back))
    back.messages.clear()
    return back


def refused(count, node, portal, mail):
    attempts = []

    def refuse_first(command, argument):
        if command == "RCPT":
            attempts.append(argument)
            return "450 4.2.0 greylisted, come back" if len(attempts) == 1 else None
    mail.answer = refuse_first
    mark(node)
    count.expect("a notice that was refused for now comes later", mail.wait_for(1) and len(attempts) == 2, attempts)
    mail.answer = lambda command, argument: f"550 5.1.1 no such user {ADDRESS}" if command == "RCPT" else None
    mark(node)
    failed = wait_for(lambda: events_of(node, "notice_failed"))
    count.expect("an address that is refused for good stands in the journal",
                 failed and failed[0].code == 550 and failed[0].notice.pupil == PUPIL, failed)
    log = pathlib.Path(f"{portal.config}.log").read_text(encoding="utf-8")
    count.expect("  and both refusals in the log, without the address",
                 "e-mail waits" in log and "e-mail is given up" in log and ADDRESS not in log, log)
    mail.answer = lambda command, argument: None
    parent = portal.signed_in(GUARDIAN, "parent")
    record_subscription(parent, EMAIL, ADDRESS, parent.ask("GET", "/api/notices")[1]["subscriptions"][0]["code"])
    await_rest(node, mark(node), portal)
    count.expect("and gets notices again when it is subscribed anew", mail.wait_for(2) and len(mail.messages) == 2)
    mail.messages.clear()


def testing(count, portal, mail):
    send = lambda address: subprocess.run(["zhurnal-portal", "notice", "--config", portal.config, address],
                                          capture_output=True, text=True)
    count.expect("a test message arrives", send(ADDRESS).returncode == 0 and mail.messages.pop().to == ADDRESS)
    mail.answer = lambda command, argument: "553 5.7.1 not yours" if command == "MAIL" else None
    said = send(ADDRESS).stderr
    count.expect("an error names what the server refused", "refused the sender: 553 5.7.1 not yours" in said, said)
    mail.answer = lambda command, argument: None
    # The same server, as if it were on another machine.
    config = pathlib.Path(portal.config)
    text = config.read_text(encoding="utf-8")
    config.write_text(text.replace("smtp://127.0.0.1", "smtp://[::ffff:127.0.0.1]"), encoding="utf-8")
    said = send(ADDRESS)
    config.write_text(text, encoding="utf-8")
    count.expect("nothing goes to another machine unencrypted", said.returncode == 1 and not mail.messages and "SSL" in said.stderr,
                 said.stderr)
    said = send("nobody")
    count.expect("what is no address is named", said.returncode == 2 and "neither an address" in said.stderr,
                 said.stderr)


def by_sms(count, node, directory, mail):
    """R25"""
    provider = Provider()
    with Portal(node, directory, settings(f"{directory}/sms", mail, f"sms = {provider.url}\n")) as portal:
        parent = portal.signed_in(GUARDIAN, "parent")
        code = lambda: wait_for(lambda: provider.requests) and provider.requests.pop()["text"]
        status, answer = subscribe(parent, SMS, NUMBER, code)
        count.expect("a parent subscribes to SMS", status == 200, answer)
        provider.status = lambda request: 503 if len(seen) < 2 and not seen.append(request) else 200
        seen = []
        mark(node)
        arrived = wait_for(lambda: provider.requests)
        count.expect("a provider that fails is asked again with the same id",
                     arrived and {request["id"] for request in seen} == {arrived[0]["id"]} and arrived[0]["to"] == NUMBER, arrived)
        delivered = wait_for(lambda: events_of(node, "notice_delivered"))
        count.expect("the provider's id stands in the journal", delivered and delivered[0].provider_id == "sms-1", delivered)
        provider.requests.clear()
        fails = []
        provider.status = lambda request: 500 if request["id"] in (fails or fails.append(request["id"]) or fails) else 200
        index = mark(node, 4)
        count.expect("a message at which the provider always fails does not hold up the others",
                     wait_for(lambda: len(provider.requests) == 3), len(provider.requests))
        provider.status = lambda request: 200
        count.expect("and arrives when the provider takes it", wait_for(lambda: len(provider.requests) == 4))
        # What is not in the journal yet when the portal is killed, the next one gives up.
        by_provider = lambda: [e for e in events_of(node, "notice_delivered") if e.provider_id.startswith("sms-")]
        count.expect("and all are in the journal", wait_for(lambda: len(by_provider()) == 5), by_provider())
        await_rest(node, index, portal)
    provider.requests.clear()
    mail.messages.clear()
    failed = len(events_of(node, "notice_failed"))
    with Portal(node, directory, settings(f"{directory}/sms", mail)):
        index = mark(node)
        count.expect("without a provider e-mail goes on", mail.wait_for(1))
    with portal:
        await_rest(node, index, portal)
        count.expect("and the SMS waits for one", provider.requests.pop() and len(events_of(node, "notice_failed")) == failed)
        parent.sign_in("parent", PASSWORD)
        unsubscribe(parent, SMS)
        mail.wait_for(1)
        status, _ = record_subscription(parent, SMS, "+79280000000", "000000")
        listed = parent.ask("GET", "/api/notices")[1]["subscriptions"]
        count.expect("a number whose code is not this portal's is not shown as subscribed",
                     status == 200 and [each["channel"] for each in listed] == [EMAIL], listed)
        await_rest(node, mark(node), portal)
        mail.wait_for(2)
        count.expect("nothing goes to a number whose code nobody has typed", not provider.requests, provider.requests)
    mail.messages.clear()


def by_app(count, node, directory, mail):
    """R26"""
    provider = Provider()
    with Portal(node, directory, settings(f"{directory}/app", mail, f"app = {provider.url}\n")) as portal:
        parent = portal.signed_in(GUARDIAN, "parent")
        read = lambda: wait_for(lambda: provider.requests) and provider.requests.pop()["text"]
        status, answer = subscribe(parent, APP, "device-1", read)
        count.expect("a parent subscribes an app", status == 200, answer)
        await_rest(node, mark(node), portal)
        seen = [(request["channel"], request["to"], "отметка 4" in request["text"]) for request in provider.requests]
        count.expect("a mark is one message to the app", seen == [("app", "device-1", True)], provider.requests)
        unsubscribe(parent, APP)
    mail.messages.clear()


def unsubscribed(count, node, portal, mail):
    tried = []
    mail.answer = lambda command, argument: "450 4.2.0 later" if command == "RCPT" and not tried.append(argument) else None
    with portal:
        parent = portal.signed_in(GUARDIAN, "parent")
        index = mark(node)
        wait_for(lambda: tried)
        status, answer = unsubscribe(parent, EMAIL)
        await_rest(node, index, portal)  # The server still refuses, so only a portal that drops the notice comes to rest.
    mail.answer = lambda command, argument: None
    count.expect("who has unsubscribed does not get what still waited", status == 200 and tried and not mail.messages, answer)


def provider_is_dead(count, node, directory, mail):
    """For so long that as many notices wait for it as a portal takes over at once."""
    provider = Provider()
    with Portal(node, directory, settings(f"{directory}/dead", mail, f"sms = {provider.url}\n")) as portal:
        parent = portal.signed_in(GUARDIAN, "parent")
        subscribe(parent, SMS, NUMBER, lambda: wait_for(lambda: provider.requests) and provider.requests.pop()["text"])
        provider.status = lambda request: 503
        for _ in range(11):
            request = node.mark(4)
            for _ in range(99):
                request.draft.events.extend(node.mark(4).draft.events)
            append_surely(node.channel("frontend"), request)
        subscribe(parent, EMAIL, ADDRESS, lambda: mail.wait_for(1) and mail.messages.pop().text)
        mark(node)
        count.expect("e-mail goes on while the provider of SMS is dead", mail.wait_for(1), len(events_of(node, "notice_progress")))
    mail.messages.clear()


def unlinked(count, node, directory, mail):
    tried = []
    mail.answer = lambda command, argument: "450 4.2.0 later" if command == "RCPT" and not tried.append(argument) else None
    with Portal(node, directory, settings(f"{directory}/unlinked", mail)) as portal:
        index = mark(node)
        wait_for(lambda: tried)
        request = node.request(SECRETARY, school_pb2.ROLE_SECRETARY)
        link = request.draft.events.add(day=int(time.strftime("%Y%m%d"))).guardian_unlinked
        link.guardian, link.pupil = GUARDIAN, PUPIL
        append_surely(node.channel("frontend"), request)
        await_rest(node, index, portal)  # The server still refuses, so only a portal that drops the notice comes to rest.
    mail.answer = lambda command, argument: None
    count.expect("who has lost the right to a child does not get what still waited", tried and not mail.messages, tried)


def two_portals(count, node, directory, mail):
    with Portal(node, directory, settings(f"{directory}/one", mail)) as one, \
            Portal(node, directory, settings(f"{directory}/two", mail)) as two:
        for _ in range(15):
            index = mark(node)
            time.sleep(0.1)  # So both portals find some.
        await_rest(node, index, one, two)
    count.expect("two portals send each notice once", list(ids(mail).values()) == [1] * 15, ids(mail))
    mail.messages.clear()


def leader_dies(count, directory, mail):
    here = pathlib.Path(directory)
    nodes = found(here)
    try:
        leader = await_leader(nodes)
        others = [node for node in nodes if node is not leader]
        leader.found_school()
        register_guardian(leader)
        with Portal(leader, directory, settings(here / "spool", mail), others) as portal:
            text = lambda: mail.wait_for(1) and mail.messages.pop().text
            # The portal reads from any node, and a follower learns of a password a moment later.
            parent, code = Browser(portal.port), portal.code(GUARDIAN, "parent")
            for step in (lambda: parent.sign_in("parent", code),
                         lambda: parent.ask("POST", "/api/session/password", {"password": PASSWORD}),
                         lambda: subscribe(parent, EMAIL, ADDRESS, text)):
                wait_for(lambda: agree(nodes))
                step()
            mark(leader, 3)
            mail.wait_for(1)
            leader.kill()
            request = todays_mark(others[0], 5)
            index = append_surely(others[0].channel("frontend"), request).index
            count.expect("a killed leader costs no notice", mail.wait_for(4), ids(mail))
            await_rest(others[0], index, portal)
        count.expect("and doubles none", list(ids(mail).values()) == [1] * 4, ids(mail))
    finally:
        for node in nodes:
            node.__exit__()


def main():
    count = Count()
    mail = MailServer()
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data") as node:
        register_guardian(node)
        portal = Portal(node, directory, settings(f"{directory}/spool", mail))
        with portal:
            subscribing(count, node, portal, mail)
            killed(count, node, portal, mail)
        stopped(count, node, portal, mail)
        with portal:
            mail = server_is_away(count, node, portal, mail)
            refused(count, node, portal, mail)
            testing(count, portal, mail)
        by_sms(count, node, directory, mail)
        by_app(count, node, directory, mail)
        two_portals(count, node, directory, mail)
        unsubscribed(count, node, portal, mail)
        provider_is_dead(count, node, directory, mail)
        unlinked(count, node, directory, mail)
        logs = "".join(path.read_text(encoding="utf-8") for path in pathlib.Path(directory).glob("*.log"))
        count.expect("no log has an address", logs and ADDRESS not in logs and NUMBER not in logs, logs[-500:])
    with tempfile.TemporaryDirectory() as directory:
        leader_dies(count, directory, mail)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
