#!/usr/bin/env python3
"""«Подлинность» in a real browser: a real witness confirms the journal, and then sees a real forgery."""
import pathlib
import shutil
import subprocess
import sys
import tempfile

from little_school import SKIPPED, has_browser, here
from alone import FIRST_DAY, HEAD, PUPIL, SECRETARY, TEACHER, YEAR, append_surely, day_in, entry_pb2, school_pb2
from cluster import await_leader, found
from restores import start_alone
from test_portal import GUARDIAN, Portal, register_guardian
from witnesses import Witness, forge


def name(node, person, surname, given_name):
    request = node.request(SECRETARY, school_pb2.ROLE_SECRETARY)
    updated = request.draft.events.add(day=FIRST_DAY).person_updated
    updated.person, updated.surname_part, updated.given_name_part = person, 1, 2
    for text in (surname, given_name):
        request.personal.add(subject=person, basis=entry_pb2.BASIS_LAW, text=text)
    append_surely(node.channel("frontend"), request)


def define_quarter(node):
    request = node.request(HEAD, school_pb2.ROLE_HEAD)
    request.draft.events.add(day=FIRST_DAY, period_defined={
        "period": 30, "year": YEAR, "period_kind": school_pb2.PERIOD_KIND_QUARTER, "number": 1,
        "first_day": day_in(-30), "last_day": day_in(30), "first_grade": 1, "last_grade": 11})
    append_surely(node.channel("frontend"), request)


def browse(node, portal, directory):
    """Does what genuine.js asks for by a line, and answers with one."""
    witness = Witness(directory, "college.example", [node])
    marked = []

    def mark(number):
        request = node.mark(int(number))
        marked.append(request.draft)
        return f"{append_surely(node.channel('frontend'), request).verdict.school_index} {request.draft.events[0].day}"

    def correct(number):
        request = node.request(TEACHER, school_pb2.ROLE_SUBJECT_TEACHER)
        event = request.draft.events.add()
        event.CopyFrom(marked[-1].events[1])
        event.replaces.entry_id, event.replaces.event, event.correction_reason = marked[-1].entry_id, 2, 1
        event.mark_set.mark.number = int(number)
        append_surely(node.channel("frontend"), request)

    def change_mark():
        node.stop()
        forge("mark", 1, "--data", node.data)
        start_alone(node)

    steps = {"look": lambda *options: witness.run(*options)[0], "mark": mark, "correct": correct,
             "forge": change_mark, "key": witness.key}
    output = directory / "output"
    codes = "".join(f"  {login}  {portal.code(who, login)}\n" for login, who in (("head", HEAD), ("parent", GUARDIAN)))
    output.write_text(f"http://127.0.0.1:{portal.port}/\n{codes}", encoding="utf-8")
    with subprocess.Popen(
        ["node", here / "genuine.js", output, str(PUPIL)], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
    ) as browser:
        for line in browser.stdout:
            if line.startswith("do "):
                _, step, *arguments = line.split()
                print(steps[step](*arguments), file=browser.stdin, flush=True)
            else:
                print(line, end="")
    return browser.returncode


def main():
    if not has_browser():
        return SKIPPED
    if not shutil.which("zbarimg"):
        print("zbarimg is missing")
        return SKIPPED
    with tempfile.TemporaryDirectory() as directory:
        directory = pathlib.Path(directory)
        (node,) = found(directory, ids=("a1",))
        with node:
            await_leader([node]).found_school()
            register_guardian(node)
            define_quarter(node)
            name(node, PUPIL, "Алиева", "Марьям")
            name(node, TEACHER, "Соколов", "Иван")
            portal = Portal(node, directory, f"orders = {directory}/orders\n")
            with open(portal.config, "a", encoding="utf-8") as config:
                config.write(f"[portal]\naddress = http://as-long-as-a-real.localhost:{portal.port}\n")
            with portal:
                return browse(node, portal, directory)


if __name__ == "__main__":
    sys.exit(main())
