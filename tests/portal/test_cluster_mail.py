#!/usr/bin/env python3
"""A portal sends by the cluster's setting `mail`: its secret shows nowhere, a file wins, and a restore holds notices
back."""
import base64
import contextlib
import pathlib
import shutil
import signal
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import WAIT_S, Count  # noqa: E402
from cluster import await_leader, found, wait_for  # noqa: E402
from post_office import MailServer  # noqa: E402
from restores import restore, save  # noqa: E402
from test_notices import ADDRESS, EMAIL, events_of, is_taken_over, settings  # noqa: E402
from test_portal import GUARDIAN, PASSWORD, Browser, Portal, register_guardian  # noqa: E402
from test_restore import mark, marks_in, subscribed  # noqa: E402

SECRET = "тайна #1 ; =x"
count = Count()


class GuardedServer(MailServer):
    """Offers AUTH PLAIN, and keeps what it is given."""

    def __init__(self):
        super().__init__()
        self.logins, self.answer = [], self.ask_for_password

    def ask_for_password(self, command, argument):
        if command == "EHLO":
            return "250-test\r\n250 AUTH PLAIN"
        if command == "AUTH":
            return "334 "
        return None

    def serve(self, lines, say):
        def say_and_listen(text):
            say(text)
            if text == "334 ":
                self.logins.append(base64.b64decode(lines.readline()).decode().split("\0")[1:])
                say("235 ok")
        super().serve(lines, say_and_listen)


def ctl(node, *arguments, text=None):
    return subprocess.run(["zhurnalctl", "--endpoint", f"127.0.0.1:{node.port}", "--tls", node.tls, "--as", "operator",
                           *arguments], input=text, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                          timeout=WAIT_S)


def set_mail(node, mail):
    return ctl(node, "set", "mail", "--from", "-", text=f"smtp = smtp://127.0.0.1:{mail.port}\n"
               f"sender = journal@school.example\nlogin = journal\npassword = {SECRET}\n"
               "push = mailto:admin@school.example\n")


def offers_mail(portal):
    return Browser(portal.port).ask("GET", "/api/school")[1].get("codeByMail")


def hurry(portal):
    """Otherwise it asks for orders only every ten seconds."""
    portal.process.send_signal(signal.SIGHUP)


def log_of(portal):
    return pathlib.Path(f"{portal.config}.log").read_text(encoding="utf-8")


def taken_up(node, portal, mail, here):
    count.expect("without the setting there is no mail", not offers_mail(portal))
    count.expect("  and nothing to confirm", ctl(node, "set", "mail", "--confirm").returncode == 1)
    count.expect("the setting needs the portals' key", "portal.key, which is missing" in set_mail(node, mail).stdout)
    shutil.copy(here / "portal.key", node.tls)
    done = set_mail(node, mail)
    hurry(portal)
    count.expect("a running portal takes the setting up", wait_for(lambda: offers_mail(portal)), done)
    sms_alone = ctl(node, "set", "mail", "--from", "-", text="sms = https://sms.example/send\n")
    count.expect("  which no file without its server replaces by the way",
                 sms_alone.returncode == 1 and "has no smtp" in sms_alone.stdout, sms_alone)
    (node.tls / "portal.key").unlink()
    subprocess.run(["zhurnal-portal", "init", node.tls / "portal.key"], check=True, capture_output=True)
    count.expect("  and none under another key", "another portal.key" in set_mail(node, mail).stdout)
    shutil.copy(here / "portal.key", node.tls)
    count.expect("  which also switches pushes on",
                 "push" in portal.signed_in(GUARDIAN, "parent").ask("GET", "/api/notices")[1])
    subscribed(node, portal, mail)
    mark(node, 5)
    count.expect("  and sends with its password",
                 wait_for(lambda: 5 in marks_in(mail)) and mail.logins[-1] == ["journal", SECRET], mail.logins)
    tried = subprocess.run(["zhurnal-portal", "notice", "--config", portal.config, "you@example.org"])
    count.expect("  as its test message does", tried.returncode == 0 and mail.messages[-1].to == "you@example.org")
    wait_for(lambda: sum(b"mail" in each.order for each in events_of(node, "order_recorded")) == 2)
    shown = [ctl(node, *command).stdout for command in (["set"], ["set", "-o", "json"], ["status", "-o", "json"],
                                                        ["cert", "list", "-o", "json"])]
    shown += [done.stdout, log_of(portal), *(path.read_text(encoding="utf-8") for path in here.rglob("*.log"))]
    everything = "".join(shown).encode() + b"".join(record.entry for record in node.replay())
    count.expect("neither password nor server is in the journal, an answer or a log",
                 SECRET.encode() not in everything and b"smtp://" not in everything)


def after_a_restore(node, portal, mail, here):
    def code_goes():
        mail.messages.clear()
        parent = Browser(portal.port)
        wait_for(lambda: parent.sign_in("parent", PASSWORD)[0] == 200)
        parent.ask("POST", "/api/notices", {"channel": EMAIL, "address": "other-" + ADDRESS})
        return mail.wait_for(1)

    restore(node, save(node, here / "backup"))
    held = mark(node, 4)
    count.expect("after a restore, check says that notices wait", "set mail --confirm" in ctl(node, "check").stdout)
    hurry(portal)
    count.expect("  and so does the portal", wait_for(lambda: "set mail --confirm" in log_of(portal)))
    count.expect("a requested code goes, and no notice", code_goes() and not is_taken_over(node, held))
    portal.__exit__()
    portal.__enter__()
    count.expect("  also from a portal that starts then", code_goes() and not is_taken_over(node, held))
    ctl(node, "set", "mail", "--confirm")
    hurry(portal)
    count.expect("the confirmation lets what has waited go",
                 wait_for(lambda: 4 in marks_in(mail)) and "--confirm" not in ctl(node, "check").stdout)


def file_wins(node, here):
    own = GuardedServer()
    with Portal(node, here, f"orders = {here}/state/orders\n" + settings(here / "spool", own)) as portal:
        mark(node, 3)
        count.expect("[notices] in a file wins, and its server gets no password of the cluster",
                     wait_for(lambda: 3 in marks_in(own)) and not own.logins, own.logins)
        count.expect("  set and status name the file", wait_for(lambda: all(
            "has [notices]" in ctl(node, command).stdout for command in ("set", "status"))), log_of(portal))
        count.expect("  and its URL stays on its machine", "smtp://" not in ctl(node, "status", "-o", "json").stdout)


def unusable(node, here):
    with Portal(node, here) as portal:
        count.expect("check warns of a portal that cannot use the setting",
                     wait_for(lambda: "cannot use the setting mail" in ctl(node, "check").stdout)
                     and "set spool" in log_of(portal) and not offers_mail(portal))
    with Portal(node, here, f"orders = {here}/state/orders\n") as portal:
        index = mark(node, 2)
        wait_for(lambda: is_taken_over(node, index))
        with Portal(node, here, f"orders = {here}/state/orders\n") as second:
            count.expect("two portals share no spool", wait_for(lambda: "another portal uses" in log_of(second)))
        ctl(node, "set", "mail", "--unset")
        hurry(portal)
        count.expect("--unset ends the mail, although the spool holds the orders",
                     wait_for(lambda: not offers_mail(portal)))


def school_comes_back(node, here, without_school):
    """The portal lists the schools only every ten seconds, so it does not see that this one was missing."""
    with Portal(node, here, f"orders = {here}/state/orders\n" + settings(here / "spool", GuardedServer())) as portal:
        index = mark(node, 2)
        wait_for(lambda: is_taken_over(node, index))
        restore(node, without_school)
        wait_for(lambda: "the journal has refused them" in log_of(portal))
        node.found_school()
        index = mark(node, 3)
        count.expect("notices go on soon when a missing school is added again at once",
                     wait_for(lambda: is_taken_over(node, index)), log_of(portal))


def main():
    mail = GuardedServer()
    with tempfile.TemporaryDirectory() as here, contextlib.ExitStack() as stack:
        here = pathlib.Path(here)
        (here / "state").mkdir()
        (node,) = found(here, ids=("a1",))
        stack.enter_context(node)
        without_school = save(await_leader([node]), here / "empty")
        node.found_school()
        register_guardian(node)
        with Portal(node, here, f"orders = {here}/state/orders\n") as portal:
            taken_up(node, portal, mail, here)
            after_a_restore(node, portal, mail, here)
        file_wins(node, here)
        unusable(node, here)
        school_comes_back(node, here, without_school)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
