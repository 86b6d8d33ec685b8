#!/usr/bin/env python3
"""A parent switches notifications on in a real browser, and its service worker shows the pushes of a real portal."""
import base64
import json
import pathlib
import shutil
import subprocess
import sys
import tempfile

here = pathlib.Path(__file__).resolve().parent
sys.path[:0] = [str(here.parent / "lib"), str(here.parent / "portal")]
from alone import Count, Node  # noqa: E402
from npm import skip_without_package  # noqa: E402
from post_office import MailServer, PushService  # noqa: E402
from test_notices import mark, settings  # noqa: E402
from test_portal import GUARDIAN, Portal, register_guardian  # noqa: E402
from waits import wait_for  # noqa: E402

SKIPPED = 77


def browse(count, node, output, service):
    browser = subprocess.Popen(["node", here / "push.js", output, service.host], stdin=subprocess.PIPE,
                               stdout=subprocess.PIPE, text=True)
    for line in browser.stdout:
        if line in ("mark\n", "trial\n"):
            if line == "mark\n":
                mark(node)
            push = wait_for(lambda: service.requests).pop()
            line = json.dumps([base64.b64encode(push.body).decode(), push.headers["Authorization"]])
            print(line, file=browser.stdin, flush=True)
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
    count, service = Count(), PushService()
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data") as node:
        register_guardian(node)
        with Portal(node, directory, settings(f"{directory}/spool", MailServer(), service.setting)) as portal:
            output = pathlib.Path(directory, "output")
            code = portal.code(GUARDIAN, "parent")
            output.write_text(f"http://127.0.0.1:{portal.port}/\n  parent  {code}\n", encoding="utf-8")
            browse(count, node, output, service)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
