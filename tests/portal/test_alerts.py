#!/usr/bin/env python3
"""Three machines tell the administrator of their losses by e-mail. test_alert_plan.c has the times."""
import contextlib
import pathlib
import re
import shutil
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import Count  # noqa: E402
from cluster import await_leader, found, wait_for  # noqa: E402
from orders import exchange, operate  # noqa: E402
from portals import District  # noqa: E402
from post_office import MailServer  # noqa: E402
from restores import restore, save  # noqa: E402
from zhurnal.v1 import order_pb2  # noqa: E402

ADMIN = "hidden-admin@district.example"
MORE = "[portal]\naddress = https://journal.example\n[alerts]\nwait = {}\n"
# The last portal only listens. With a short wait it would race with the reports of the others on a busy machine.
WAITS = "3 s", "3 s", "10 min"
count = Count()


def subjects(mail):
    return [message["Subject"] for message in mail.messages]


def has_heard(portal, level, times):
    """From then on it would not send that e-mail itself."""
    return wait_for(lambda: portal.said().count(f"has alerted the administrator: {level}") >= times,
                    explain=portal.said)


def first_mail(nodes, portals, mail):
    def status_says(words):
        return wait_for(lambda: words in operate(nodes, "status"))

    count.expect("status misses the address", status_says("zhurnalctl set admin ADDRESS"))
    wrong = operate(nodes, "set", "admin", f"{ADMIN}>\r\nDATA")
    count.expect("a wrong address is refused", wrong.code == 2 and "e-mail address" in wrong, wrong)
    done = operate(nodes, "set", "admin", ADMIN)
    count.expect("  and then the mail server", done.code == 0 and status_says("needs a mail server"), done)

    # The first portal has the file's server, which refuses it once. The others have the cluster's.
    mail.answer = lambda command, _: f"450 4.2.0 {ADMIN} is busy" if command == "RCPT" else None
    portals[0].more += (f"[notices]\nsmtp = smtp://127.0.0.1:{mail.port}\nsender = own@district.example\n"
                        f"spool = {portals[0].directory}/spool\n")
    portals[0].reload()
    count.expect("a refusal is logged", wait_for(lambda: "alert cannot be sent" in portals[0].said()))
    mail.answer = lambda *_: None
    count.expect("a first e-mail comes, also without a school", mail.wait_for(1) and mail.messages[0].to == ADMIN
                 and subjects(mail)[0].endswith(": zhurnal at journal.example (first e-mail)"), subjects(mail))
    setting = nodes[0].tls / "mail"
    setting.write_text(f"smtp = smtp://127.0.0.1:{mail.port}\nsender = journal@district.example\n")
    operate(nodes, "set", "mail", "--from", setting)
    count.expect("all portals can send", wait_for(lambda: nodes[1].status().orders.alerts.senders == 3)
                 and "nobody gets an e-mail" not in operate(nodes, "status"))

    count.expect("set shows the address to whoever has portal.key", ADMIN in operate(nodes, "set"))
    key = nodes[0].tls / "portal.key"
    key.rename(key.with_suffix(".away"))
    shown = [wrong, *(operate(nodes, *command, "-o", "json") for command in (["set"], ["status"]))]
    key.with_suffix(".away").rename(key)
    shown += [portal.said() for portal in portals]
    everything = "".join(map(str, shown)).encode() + b"".join(record.entry for record in nodes[0].replay())
    count.expect("the address is in no other answer, log or entry", b"hidden-admin" not in everything)

    forged = order_pb2.AlertReport(record=order_pb2.AlertRecord(number=99, level=order_pb2.CHECK_LEVEL_CRITICAL))
    answer = exchange(nodes[1].channel("frontend"), portal=order_pb2.PortalReport(), alerts=forged)
    count.expect("the front end of one school has no part in the alerts", not answer.HasField("alerts"))


def losses(nodes, portals, mail):
    portals[0].stop()
    nodes[0].kill()
    count.expect("the loss of the first machine is told", mail.wait_for(2) and has_heard(portals[2], "WARNING", 2))
    text = mail.messages[1].text
    count.expect("  once, by the second, with the lines of check",
                 subjects(mail)[1:] == ["WARNING: zhurnal at journal.example"] and "What to do" in text
                 and f"WARNING: 127.0.0.1:{nodes[0].port} does not answer" in text and "Sent by" not in text
                 and wait_for(lambda: "sent to the administrator: WARNING" in portals[1].said()),
                 subjects(mail), text)
    portals[2].stop()
    nodes[2].kill()
    count.expect("with two machines lost, the last one tells", mail.wait_for(3) and subjects(mail)[2:] ==
                 ["CRITICAL: zhurnal at journal.example"] and "no node leads" in mail.messages[2].text, subjects(mail))

    wait_for(lambda: "was sent to the administrator: CRITICAL" in portals[1].said())
    portals[1].stop()
    nodes[1].kill()
    nodes[1].start()
    portals[1].start()
    portals[2].start()
    count.expect("a portal's file remembers it, and an old file learns it",
                 has_heard(portals[2], "CRITICAL", 1) and len(mail.messages) == 3, subjects(mail))
    portals[2].stop()


def after_a_restore(node, backup, portal, mail):
    restore(node, backup)
    wait_for(lambda: "set mail --confirm" in portal.said())
    operate([node], "set", "admin", "next@district.example")
    count.expect("a new address gets its first e-mail, also while the notices to families wait",
                 wait_for(lambda: mail.messages[-1].to == "next@district.example")
                 and "first e-mail" in subjects(mail)[-1], subjects(mail))


def in_russian(node, mail):
    count.expect("an unknown language is refused", operate([node], "set", "language", "de").code == 2)
    operate([node], "set", "language", "ru")
    status, check, of_json = (operate([node], *words) for words in (["status"], ["check"], ["status", "-o", "json"]))
    count.expect("status and check speak Russian, and JSON stays English",
                 "роль" in status and "Ведущий узел" in status and "Совет: " in status and check.code == 1
                 and "WARNING: в кластере только один" in check and not re.search("[а-я]", str(of_json)),
                 status, check, of_json)
    sent = len(mail.messages)
    mail.answer = lambda command, line: "550 5.1.1 no such user" if command == "RCPT" and "typo" in line else None
    operate([node], "set", "admin", "one@district.example", "typo@district.example,two@district.example")
    count.expect("each address gets its e-mail in Russian, although one is wrong",
                 wait_for(lambda: mail.messages[-1].to == "two@district.example")
                 and mail.messages[-2].to == "one@district.example" and "(первое письмо)" in subjects(mail)[-1]
                 and re.search("(WARNING|CRITICAL): [а-я]", mail.messages[-1].text), subjects(mail)[sent:])
    count.expect("  and check tells of the wrong one",
                 wait_for(lambda: "не может писать администратору: почтовый сервер не принял адрес (ответ 550), это "
                                  "адрес № 2 в настройке admin (…@district.example)" in operate([node], "check")))
    operate([node], "set", "language", "en")
    operate([node], "set", "admin", ADMIN)
    wait_for(lambda: mail.messages[-1].to == ADMIN)


def removed(node, portal, mail):
    """Without its file, the portal sends a first e-mail whatever it has told before."""
    portal.stop()
    done = operate([node], "portal", "remove", "p1", "--anyway")
    for file in portal.directory.rglob("*.alerts"):
        file.unlink()
    sent = len(mail.messages)
    portal.start()
    count.expect("a removed portal that runs on does not say that the nodes are down",
                 mail.wait_for(sent + 1) and "If you have removed or replaced" in mail.messages[-1].text,
                 done, mail.messages[-1].text)


def main():
    mail = MailServer()
    with tempfile.TemporaryDirectory() as here, contextlib.ExitStack() as stack:
        here = pathlib.Path(here)
        nodes = [stack.enter_context(node) for node in found(here)]
        await_leader(nodes)
        district = District(here, nodes)
        shutil.copy(district.key, district.tls)
        portals = [stack.enter_context(district.portal(f"p{i}", [], MORE.format(wait)))
                   for i, wait in enumerate(WAITS)]
        first_mail(nodes, portals, mail)
        backup = save(nodes[1], here / "backup")
        losses(nodes, portals, mail)
        after_a_restore(nodes[1], backup, portals[1], mail)
        in_russian(nodes[1], mail)
        removed(nodes[1], portals[1], mail)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
