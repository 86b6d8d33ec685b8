#!/usr/bin/env python3
"""Two schools in one portal, in a real browser: an own device, a restart, marks that wait, and a code by e-mail."""
import pathlib
import re
import subprocess
import sys
import tempfile

here = pathlib.Path(__file__).resolve().parent
sys.path[:0] = [str(here.parent / "lib")]
from alone import HEAD, TEACHER, Count  # noqa: E402
from cluster import await_leader, found  # noqa: E402
from little_school import SKIPPED, has_browser  # noqa: E402
from portals import GUARDIAN, District, link_parent  # noqa: E402
from post_office import MailServer  # noqa: E402


def browse(count, own, portal, mail):
    """schools.js asks for something by a line «do WHAT», and says what is good by «ok» or «FAIL»."""
    def mailed(pattern):
        return mail.wait_for(1) and re.search(pattern, mail.messages.pop().text)[0]
    deeds = {"start own": own.__enter__, "stop own": own.stop, "start": portal.__enter__, "stop": portal.stop,
             "six digits": lambda: mailed(r"\d{6}"), "code": lambda: mailed(r"\d{4}-\d{4}-\d{4}")}
    browser = subprocess.Popen(["node", here / "schools.js", f"http://127.0.0.1:{portal.port}/"], stdin=subprocess.PIPE,
                               stdout=subprocess.PIPE, text=True)
    for line in browser.stdout:
        if line.startswith("do "):
            print(deeds[line[3:].strip()](), file=browser.stdin, flush=True)
        elif line.startswith(("ok ", "FAIL ")):
            count.expect(line[5:].strip(), line.startswith("ok"))
        else:
            print(line, end="")
    count.expect("the browser ends", browser.wait() == 0)


def main():
    if not has_browser():
        return SKIPPED
    count, mail = Count(), MailServer()
    with tempfile.TemporaryDirectory() as directory:
        nodes = found(pathlib.Path(directory), ids=("a1",))
        with await_leader(nodes):
            district = District(pathlib.Path(directory), nodes)
            link_parent(district.found_school(77, "Школа № 2 с. Верхнее"), TEACHER)
            district.found_school(78, "Гимназия № 10 имени М. В. Ломоносова")
            settings = (f"[notices]\nsmtp = smtp://127.0.0.1:{mail.port}\nsender = journal@school.example\n"
                        f"spool = {directory}/spool\n")
            with district.portal("all", [77, 78], settings) as portal:
                portal.await_health("/s/77")
                portal.await_health("/s/78")
                for school, person, login in ((77, GUARDIAN, "parent"), (78, GUARDIAN, "parent"),
                                              (77, TEACHER, "teacher"),
                                              (77, HEAD, "head")):
                    portal.give_password(school, person, login)
                own = district.own_portal("own", 77, port=portal.port)
                try:
                    browse(count, own, portal, mail)
                finally:
                    if own.process:
                        own.__exit__()
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
