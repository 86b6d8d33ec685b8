#!/usr/bin/env python3
"""A parent connects the district's messenger in a real browser, in place of the address that an app has recorded."""
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import tempfile

here = pathlib.Path(__file__).resolve().parent
sys.path[:0] = [str(here.parent / "lib"), str(here.parent / "portal")]
from alone import TEACHER, Count, Node  # noqa: E402
from npm import skip_without_package  # noqa: E402
from post_office import Provider  # noqa: E402
from test_notices import APP, subscribe  # noqa: E402
from test_portal import GUARDIAN, Portal, register_guardian  # noqa: E402
from waits import wait_for  # noqa: E402

SKIPPED = 77
NAMED = ("app_name = Мессенджер <b>района</b>\napp_quiet = 21:00-07:30\n"
         "app_hint = Напишите боту https://messenger.example/school_bot?start=journal-of-the-district, "
         "и он ответит номером чата.\n")


def browse(count, portal, directory, provider):
    """messenger.js asks by a line «name» for the channel's name, and by «code» for the code that has arrived."""
    app, teacher = portal.signed_in(GUARDIAN, "parent"), portal.signed_in(TEACHER, "teacher")
    subscribe(app, APP, "token-" + "0123456789abcdef" * 8, lambda: provider.requests.pop()["text"])
    output = pathlib.Path(directory, "output")
    output.write_text(f"http://127.0.0.1:{portal.port}/\n  parent  {portal.code(GUARDIAN, 'parent')}\n",
                      encoding="utf-8")
    browser = subprocess.Popen(["node", here / "messenger.js", output], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                               text=True)
    for line in browser.stdout:
        if line == "name\n":
            with open(portal.config, "a", encoding="utf-8") as config:
                config.write(NAMED)
            portal.process.send_signal(signal.SIGHUP)
            wait_for(lambda: "app" in teacher.ask("GET", "/api/notices")[1])
            print(file=browser.stdin, flush=True)
        elif line == "code\n":
            sent = wait_for(lambda: provider.requests).pop()
            count.expect("the code goes to the chat", sent["to"] == "-100500", sent)
            print(re.search(r"\d{6}", sent["text"])[0], file=browser.stdin, flush=True)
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
    count, provider = Count(), Provider()
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data") as node:
        register_guardian(node)
        with Portal(node, directory, f"[notices]\nspool = {directory}/spool\napp = {provider.url}\n") as portal:
            browse(count, portal, directory, provider)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
