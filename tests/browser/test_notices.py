#!/usr/bin/env python3
"""A parent subscribes to e-mails in a real browser, and gets one for a mark."""
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

here = pathlib.Path(__file__).resolve().parent
sys.path[:0] = [str(here.parent / "lib"), str(here.parent / "portal")]
from alone import TEACHER, Count, Node  # noqa: E402
from npm import skip_without_package  # noqa: E402
from post_office import MailServer, Provider  # noqa: E402
from test_notices import NUMBER, events_of, mark, settings  # noqa: E402
from test_portal import GUARDIAN, Portal, register_guardian  # noqa: E402
from waits import wait_for  # noqa: E402

SKIPPED = 77
# The screen shows it as it was typed.
ADDRESS, ASCII_ADDRESS = "parent@почта.рф", "parent@xn--80a1acny.xn--p1ai"


def browse(count, node, portal, directory, mail, provider):
    """notices.js asks for the code that has arrived by a line «code» or «sms», and says what is good by «ok» or «FAIL»."""
    output = pathlib.Path(directory, "output")
    output.write_text(f"http://127.0.0.1:{portal.port}/\n  parent  {portal.code(GUARDIAN, 'parent')}\n"
                      f"  teacher  {portal.code(TEACHER, 'teacher')}\n", encoding="utf-8")
    browser = subprocess.Popen(["node", here / "notices.js", output, ADDRESS], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                               text=True)
    for line in browser.stdout:
        if line == "code\n":
            code = mail.wait_for(1) and re.search(r"\d{6}", mail.messages.pop().text)[0]
            print(code, file=browser.stdin, flush=True)
        elif line == "sign-in\n":
            print(mail.wait_for(1) and re.search(r"\d{4}-\d{4}-\d{4}", mail.messages.pop().text)[0], file=browser.stdin, flush=True)
        elif line == "sms\n":
            sms = provider.requests.pop()
            count.expect("the code is one SMS, to the number with +7", sms["to"] == NUMBER and len(sms["text"]) <= 70, sms)
            print(re.search(r"\d{6}", sms["text"])[0], file=browser.stdin, flush=True)
        elif line == "refuse\n":
            mail.answer = lambda command, _: "550 5.1.1 no such user" if command == "RCPT" else None
            mark(node)
            wait_for(lambda: events_of(node, "address_rested"))
            mail.answer = lambda command, _: None
            print(file=browser.stdin, flush=True)
        elif line.startswith(("ok ", "FAIL ")):
            count.expect(line[5:].strip(), line.startswith("ok"))
        else:
            print(line, end="")
    count.expect("the browser ends", browser.wait() == 0)


def main():
    skip_without_package("playwright-core")
    if not shutil.which("chromium"):
        print("no browser: make test-browser installs it")
        return SKIPPED
    count, mail, provider = Count(), MailServer(), Provider()
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data") as node:
        register_guardian(node)
        sms = f"sms = {provider.url}\nsms_quiet = 21:00-07:30\n"
        with Portal(node, directory, settings(f"{directory}/spool", mail, sms)) as portal:
            browse(count, node, portal, directory, mail, provider)
            if os.environ.get("OF_STAFF"):
                return count.end()
            mark(node)
            count.expect("the next mark comes by e-mail", mail.wait_for(1) and mail.messages[0].to == ASCII_ADDRESS)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
