#!/usr/bin/env python3
"""Three portals send by the cluster's setting to providers that answer as the real ones: dead mailboxes, one click to
unsubscribe, the manual's examples for SMS, quiet hours, the daily limit and a block."""
import collections
import contextlib
import email.header
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import urllib.error
import urllib.request
import uuid

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import FIRST_DAY, SECRETARY, Count, append_surely, school_pb2  # noqa: E402
from cluster import await_leader, found, wait_for  # noqa: E402
from portals import GUARDIAN, District, link_parent  # noqa: E402
from ports import free_port  # noqa: E402
from post_office import MailServer, SmsGateway  # noqa: E402
from test_cluster_mail import ctl  # noqa: E402
from test_district import metrics_of  # noqa: E402
from test_notices import EMAIL, NUMBER, SMS, events_of, is_taken_over, mark  # noqa: E402

ROOT = pathlib.Path(__file__).resolve().parents[2]
MANUAL = ROOT / "docs/operating/notices.md"
NAME = 'МБОУ «Школа № 1» <b> "им. Гамзатова", с. Ахты'
ADDRESS = "https://journal.example/"
GOOD = "good@example.org"
DEAD = {
    "closed@mail.example": "550 Message was not accepted -- invalid mailbox.  Local mailbox closed@mail.example is "
                           "unavailable: user not found",
    "full@example.org": "552 5.2.2 Mailbox size limit exceeded",
    "grey@example.org": "451 4.7.1 Try again later",
    "odd@example.org": "550 no",
}
YANDEX = "554 5.7.1 [2] Message rejected under suspicion of SPAM; https://ya.cc/1IrBc"
count = Count()


class Stage:
    def __init__(self, here, stack):
        (self.node,) = nodes = found(here, ids=("a1",))
        stack.enter_context(await_leader(nodes))
        self.district = District(here, nodes)
        self.school = self.district.found_school(77, NAME)
        shutil.copy(self.district.key, self.node.tls / "portal.key")
        self.mail, self.gateway, self.metrics_port = MailServer(), SmsGateway(), free_port()
        more = f"[portal]\naddress = {ADDRESS}\n"
        first = self.district.portal("a", [77], f"{more}[metrics]\nlisten = 127.0.0.1:{self.metrics_port}\n")
        self.portals = [stack.enter_context(portal) for portal in
                        (first, self.district.portal("b", [77], more), self.district.portal("c", [77], more))]
        self.set_mail()
        wait_for(lambda: events_of(self.school, "notice_progress"))  # What is older than the first one is not sent.

    def set_mail(self, more="", sender="journal@school.example"):
        text = f"smtp = smtp://127.0.0.1:{self.mail.port}\nsender = {sender}\n{more}"
        if "sms =" not in more:
            text += examples(self.gateway)["sms.ru"]
        for portal in self.portals:
            portal.await_health("/s/77")
        before = [(portal, (portal.directory / "orders").read_bytes()) for portal in self.portals]
        done = ctl(self.node, "set", "mail", "--from", "-", text=text)
        assert done.returncode == 0, done.stdout
        for portal in self.portals:
            portal.reload()  # So it asks for the orders now.
        for portal, orders in before:
            wait_for(lambda: (portal.directory / "orders").read_bytes() != orders)
            portal.health()  # It answers when it has taken the setting.

    @contextlib.contextmanager
    def only(self, portal):
        """Stops the others for a while."""
        others = [other for other in self.portals if other is not portal]
        for other in others:
            other.stop(signal.SIGTERM)
        yield
        for other in others:
            other.start().await_health("/s/77")

    def has_waiting(self):
        return any(any((portal.directory / "77").iterdir()) for portal in self.portals)

    def said(self):
        return "".join(portal.said() for portal in self.portals)

    def add_parent(self, person):
        request = self.school.request(SECRETARY, school_pb2.ROLE_SECRETARY)
        request.draft.events.add(day=FIRST_DAY).person_registered.person = person
        append_surely(self.school.channel("frontend"), request)
        link_parent(self.school, person)
        return self.portals[0].give_password(77, person, f"parent{person}")

    def subscribe(self, parent, person, address):
        channel = EMAIL if "@" in address else SMS
        status, answer = parent.api("POST", "notices", {"channel": channel, "address": address})
        assert status == 200, answer
        text = self.mail.messages.pop().text if channel == EMAIL else self.gateway.taken.pop()[1]
        code = re.search(r"\d{6}", text)[0]
        topics = ["NOTICE_TOPIC_MARK"] + ["NOTICE_TOPIC_TIMETABLE"] * (channel == SMS)
        record(parent, {"subscriptionSet": {"channel": channel, "topics": topics, "addressPart": 1, "code": code}},
               personal=[{"subject": str(person), "basis": "BASIS_CONSENT", "text": address}])

    def await_rest(self, index):
        wait_for(lambda: is_taken_over(self.school, index))
        wait_for(lambda: not self.has_waiting())

    def try_notice(self, address, config=None):
        return subprocess.run(["zhurnal-portal", "notice", "--config", config or self.portals[0].config, address],
                              capture_output=True, text=True, check=False)


def examples(gateway):
    """The manual's lines for each provider, with the gateway in its place."""
    manual = MANUAL.read_text(encoding="utf-8")
    found_there = re.findall(r"^    sms = https://([\w.]+)(.*\n(?:    sms_.*\n)+)", manual, re.M)
    return {host: f"sms = {gateway.origin}" + rest.replace("    ", "").replace("KEY", gateway.KEY)
            for host, rest in found_there}


def record(parent, event, **more):
    draft = {"entryId": str(uuid.uuid4()), "actor": {"role": "ROLE_GUARDIAN"}, "events": [{"day": FIRST_DAY, **event}]}
    assert parent.status("Append", draft=draft, **more) == 200


def subscriptions_of(parent):
    return parent.api("GET", "notices")[1]["subscriptions"]


def dead_mailboxes(stage, parent):
    others = {address: (person, stage.add_parent(person)) for person, address in enumerate(DEAD, 3001)}
    for address, (person, other) in others.items():
        stage.subscribe(other, person, address)
    stage.subscribe(parent, GUARDIAN, GOOD)
    tried = collections.Counter()
    stage.mail.answer = lambda command, to: command == "END" and not tried.update([to]) and DEAD.get(to)
    with stage.only(stage.portals[0]):  # Each portal would try an address once.
        for number in (1, 2, 3):
            mark(stage.school)
            stage.mail.wait_for(number)
    count.expect("a good address gets its notices while each dead one was tried once",
                 tried == {GOOD: 3, **dict.fromkeys(DEAD, 1)}, tried)
    rests = {address: "restsUntilDay" in subscriptions_of(other.at(stage.portals[1]))[0]
             for address, (_, other) in others.items()}
    count.expect("another portal tells the owner of the closed one that it rests",
                 rests == {address: address.startswith("closed") for address in DEAD}, rests)
    count.expect("the log has each refusal and no address, and the channel is not stuck",
                 all(f"(answer {reply[:3]})" in stage.said() for reply in DEAD.values())
                 and "@" not in stage.said() and "stuck" not in stage.portals[0].health()[1], stage.said())
    for _, other in others.values():
        record(other, {"subscriptionEnded": {"channel": EMAIL}})
    stage.mail.answer = lambda command, argument: None
    stage.portals[0].restart()  # So it looks at the notices that wait, and drops them.
    stage.await_rest(mark(stage.school))


def unsubscribing(stage, parent):
    def click(link, method="POST"):
        """As a mail service does it, at a portal that need not have sent the link."""
        url = f"http://127.0.0.1:{stage.portals[2].port}/{link[len(ADDRESS):]}"
        request = urllib.request.Request(url, b"List-Unsubscribe=One-Click" if method == "POST" else None)
        try:
            with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as answer:
                return answer.status, answer.read().decode()
        except urllib.error.HTTPError as error:
            return error.code, ""

    message = stage.mail.messages[0]
    sender = re.search(r"^From:(.*?)\r\n(?! )", message.raw.decode("ascii"), re.S)[1]
    count.expect("From has the school's name", email.header.decode_header(sender)[0][0].decode() == NAME, sender)
    old = message["List-Unsubscribe"].strip("<> ")
    status, page = click(old, "GET")
    count.expect("a GET shows one button, and ends nothing",
                 status == 200 and page.count("<button") == 1 and "&lt;b&gt;" in page and subscriptions_of(parent))
    changed = [old[:at] + ("1" if old[at] == "0" else "0") + old[at + 1:] for at in (-50, -40, -2)]
    count.expect("a link that was changed is refused", [click(link)[0] for link in [*changed, old[:-1]]] == [404] * 4)
    stage.subscribe(parent, GUARDIAN, "new@example.org")
    count.expect("an old link does not end the subscription to another address",
                 click(old)[0] == 200 and subscriptions_of(parent))
    stage.await_rest(mark(stage.school))
    new = stage.mail.messages[-1]["List-Unsubscribe"].strip("<> ")
    ended = len(events_of(stage.school, "subscription_ended"))
    count.expect("one POST without a session ends it",
                 "Вы отписались" in click(new)[1] and not subscriptions_of(parent))
    count.expect("  and a second one records nothing more",
                 click(new)[0] == 200 and len(events_of(stage.school, "subscription_ended")) == ended + 1)
    stage.mail.messages.clear()


def examples_of_the_manual(stage):
    gateway, config = stage.gateway, stage.portals[0].directory / "tried.conf"
    lines = examples(gateway)
    count.expect("the manual has two providers", list(lines) == ["sms.ru", "smsc.ru"])
    lines["a query"] = lines["smsc.ru"].replace("= form login=LOGIN&", "= query ").replace(".php", ".php?login=a")
    for name, text in lines.items():
        config.write_text(f"{stage.portals[0].config.read_text()}[notices]\nspool = {config.parent}\n{text}")
        tried = stage.try_notice(NUMBER, config)
        count.expect(f"{name} takes an SMS", tried.returncode == 0 and not tried.stderr and gateway.taken.pop() ==
                     (NUMBER[1:], "Это проверка уведомлений школьного журнала."), tried.stderr)
        for gateway.refusal, words in (("number", "the number"), ("money", "the account"), ("text", "the message")):
            tried = stage.try_notice(NUMBER, config)
            count.expect(f"  and its refusal of {words} is told", tried.returncode == 1
                         and f"refused {words}" in tried.stderr and gateway.KEY not in tried.stderr, tried.stderr)
        gateway.refusal = None
    config.write_text(config.read_text().replace("cnt:", "count:"))
    tried = stage.try_notice(NUMBER, config)
    count.expect("a mistyped sms_success is named", gateway.taken.pop() and "sms_success" in tried.stderr, tried.stderr)
    tried = stage.try_notice("8" + NUMBER[2:])
    count.expect("a number with 8 is told its form",
                 tried.returncode == 2 and "such as +7" in tried.stderr, tried.stderr)


def quiet_hours(stage, parent):
    def hours(first, last):
        """The school is three hours ahead of UTC."""
        return "sms_quiet = " + "-".join(time.strftime("%H:%M", time.gmtime(time.time() + 3600 * (3 + hour)))
                                         for hour in (first, last)) + "\n"
    stage.set_mail(hours(-1, 1))
    stage.subscribe(parent, GUARDIAN, NUMBER)  # Its code does not wait.
    stage.subscribe(parent, GUARDIAN, GOOD)
    for number in (1, 2):
        index = mark(stage.school)
        stage.mail.wait_for(number)
    count.expect("in the school's quiet hours e-mail goes, and no SMS", not stage.gateway.taken, stage.gateway.taken)
    stage.set_mail(hours(-4, -2))  # By UTC it would be now.
    stage.await_rest(index)
    count.expect("afterwards they go",
                 [to for to, text in stage.gateway.taken if "отметка 4" in text] == [NUMBER[1:]] * 2,
                 stage.gateway.taken)
    stage.gateway.refusal = "number"
    stage.await_rest(mark(stage.school))
    count.expect("a number that the provider refuses rests", "restsUntilDay" in subscriptions_of(parent)[1])
    count.expect("no log has its key or the number",
                 stage.gateway.KEY not in stage.said() and NUMBER[1:] not in stage.said())
    stage.mail.messages.clear()


def daily_limit(stage, parent):
    stage.set_mail("daily_limit = 20\n")
    for portal in stage.portals[:2]:  # So two portals must have sent.
        with stage.only(portal):
            stage.await_rest(mark(stage.school, 5))
    count.expect("notices go within the limit", len(stage.mail.messages) == 10, len(stage.mail.messages))
    index = mark(stage.school, 12)
    wait_for(lambda: is_taken_over(stage.school, index))
    wait_for(lambda: any(each.portal.mailbox.is_full for each in stage.node.status().callers)
             and len(stage.mail.messages) >= 18, explain=lambda: len(stage.mail.messages))
    with stage.only(None):
        pass
    asked = {"channel": EMAIL, "address": "other@example.org"}
    count.expect("there is room for a code when notices wait",
                 wait_for(lambda: parent.api("POST", "notices", asked)[0] == 200))
    sent = sum(message.to == GOOD for message in stage.mail.messages)
    count.expect("three portals that restart keep it together", sent == 18 and stage.has_waiting(), sent)


def block(stage, parent):
    attempts = []
    stage.mail.answer = lambda command, to: YANDEX if command == "END" and not attempts.append(to) else None
    stage.set_mail()
    first = stage.portals[0]
    wait_for(lambda: all("notices by e-mail are stuck" in portal.health()[1] for portal in stage.portals))
    before = len(attempts)
    first.restart()
    asked = {"channel": EMAIL, "address": "other@example.org"}
    count.expect("during a block no code is tried", parent.api("POST", "notices", asked)[0] == 503
                 and "a code was not sent by e-mail: the provider has blocked" in first.said())
    count.expect("  and no test message", "would prolong" in stage.try_notice(GOOD).stderr)
    index = mark(stage.school)
    wait_for(lambda: is_taken_over(stage.school, index))
    count.expect("/health, a metric and check name it",
                 first.health() == (200, "ok\nnotices by e-mail are stuck\n")
                 and metrics_of(stage.metrics_port)['zhurnal_portal_notices_stuck{channel="e-mail"}'] == 1
                 and "has blocked the mailbox" in stage.district.check(), (first.health(), stage.district.check()))
    used = set(re.findall(r"zhurnal_portal_\w+", (ROOT / "deploy/alerts.yml").read_text(encoding="utf-8")))
    count.expect("the alerts use metrics of portals that exist",
                 used and used <= {name.split("{")[0] for name in metrics_of(stage.metrics_port)}, used)
    count.expect("each portal has tried at most once", before == len(attempts) <= 3, attempts)
    stage.mail.answer = lambda command, argument: None
    stage.set_mail(sender="other@school.example")
    stage.await_rest(index)
    count.expect("another mailbox takes what has waited",
                 sum(message.to == GOOD for message in stage.mail.messages) == 23)


def main():
    with tempfile.TemporaryDirectory() as directory, contextlib.ExitStack() as stack:
        stage = Stage(pathlib.Path(directory), stack)
        parent = stage.portals[0].give_password(77, GUARDIAN, "parent")
        dead_mailboxes(stage, parent)
        unsubscribing(stage, parent)
        examples_of_the_manual(stage)
        quiet_hours(stage, parent)
        daily_limit(stage, parent)
        block(stage, parent)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
