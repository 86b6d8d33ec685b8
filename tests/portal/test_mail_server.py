"""Notices through a real Exim: what its mail has, and that its own faults lose none of them."""
import datetime
import pathlib
import re
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import HEAD, Count, Node, append_surely, school_pb2  # noqa: E402
from exim import Exim  # noqa: E402
from test_notices import EMAIL, events_of, mark, subscribe  # noqa: E402
from test_portal import GUARDIAN, Portal, register_guardian  # noqa: E402
from waits import wait_for  # noqa: E402

ADDRESS, ASCII_ADDRESS = "parent@почта.рф", "parent@xn--80a1acny.xn--p1ai"
WARNING = "waits: the mail server refused the address, or this machine or the sender (answer 550)"
PORTAL = "https://journal.example/"
# Debian's own configuration has both rules.
FAULTS = {
    "require message = relay not permitted\n  domains = school.example": "550 relay not permitted",
    "require verify = sender": "550 Sender verify failed",
}


def settings(directory, exim):
    return (f"[portal]\naddress = {PORTAL}\n[notices]\nsmtp = smtp://127.0.0.1:{exim.port}\n"
            f"sender = journal@школа.рф\nspool = {directory}/spool\nretry = 1\n")


def a_notice(count, node, portal, exim):
    parent = portal.signed_in(GUARDIAN, "parent")
    status, answer = subscribe(parent, EMAIL, ADDRESS, lambda: exim.messages()[-1].get_content())
    count.expect("a parent with a Cyrillic domain subscribes, and Exim accepts our greeting", status == 200, answer)
    mark(node)
    wait_for(lambda: exim.count() == 2)
    code, notice = exim.messages()
    text = notice.get_content()
    link = notice["List-Unsubscribe"].strip("<> ")
    count.expect("From has the school's name, and both addresses go out in ASCII",
                 notice["To"] == ASCII_ADDRESS
                 and notice["From"] == "Школа <journal@xn--80atdl2c.xn--p1ai>", notice["From"])
    count.expect("a notice names the school and the way to end it",
                 re.search(f"отметка 4.*дневник: {PORTAL}.*Школа. Отписаться: {link}", text, re.DOTALL), text)
    count.expect("a notice has List-Unsubscribe, and a code has none",
                 link.startswith(f"{PORTAL}unsubscribe/")
                 and notice["List-Unsubscribe-Post"] == "List-Unsubscribe=One-Click"
                 and code["List-Unsubscribe"] is None)


def await_rest(portal):
    """A new configuration ends Exim's connections, and must not cut a hand-over off."""
    spool = pathlib.Path(portal.config).with_name("spool")
    assert wait_for(lambda: not any(spool.iterdir()))


def faults_of_the_server(count, node, portal, exim, log):
    for rule, answer in FAULTS.items():
        await_rest(portal)
        before, warnings = exim.count(), log().count(WARNING)
        exim.configure(rule)
        said = subprocess.run(["zhurnal-portal", "notice", "--config", portal.config, ADDRESS], capture_output=True,
                              text=True, check=False).stderr
        count.expect("a test message shows the answer", answer in said and "or this machine" in said, said)
        mark(node, 4)
        count.expect("the log names the refusal",
                     wait_for(lambda: log().count(WARNING) > warnings), log())
        exim.configure("")
        count.expect("all notices arrive once it is mended", wait_for(lambda: exim.count() == before + 4))
    count.expect("and none was given up", not events_of(node, "notice_failed"))


def a_new_name(count, node, exim):
    before, request = exim.count(), node.request(HEAD, school_pb2.ROLE_HEAD)
    last_week = datetime.date.today() - datetime.timedelta(days=7)
    request.draft.events.add(day=int(f"{last_week:%Y%m%d}")).school_renamed.name = "Лицей"
    append_surely(node.channel("frontend"), request)
    mark(node)
    wait_for(lambda: exim.count() > before)
    notice = exim.messages()[-1]
    count.expect("the next notice of a renamed school has its new name",
                 notice["From"].startswith("Лицей <") and "Лицей. Отписаться" in notice.get_content())


def a_wrong_address(count, node, portal, exim):
    await_rest(portal)
    exim.configure("deny message = 550 5.1.1 no such user")
    mark(node)
    failed = wait_for(lambda: events_of(node, "notice_failed"))
    count.expect("a mailbox that does not exist is given up at once", failed and failed[0].code == 550, failed)
    count.expect("and rests", [rest.code for rest in events_of(node, "address_rested")] == [550])


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data") as node:
        def log():
            return "".join(path.read_text(encoding="utf-8") for path in pathlib.Path(directory).glob("*.conf.log"))

        exim = Exim(f"{directory}/exim")
        register_guardian(node)
        try:
            with Portal(node, directory, settings(directory, exim)) as portal:
                a_notice(count, node, portal, exim)
                faults_of_the_server(count, node, portal, exim, log)
                a_new_name(count, node, exim)
                a_wrong_address(count, node, portal, exim)
        finally:
            exim.close()
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
