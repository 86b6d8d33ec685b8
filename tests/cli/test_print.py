#!/usr/bin/env python3
"""zhurnalctl print: a printout is registered, and can be made again in later years. What a paper shows is tested in tests/documents/."""
import datetime
import hashlib
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import CLASS, DEPUTY, FIRST_DAY, HEAD, PAGE_ID, PUPIL, SECRETARY, TEACHER, YEAR  # noqa: E402
from alone import YEAR_BEGINS, YEAR_ENDS, Count, Node, append, entry_pb2, lesson_pb2, school_pb2  # noqa: E402

TODAY = datetime.date.today()
MONDAY = int((TODAY + datetime.timedelta(days=14 - TODAY.weekday())).strftime("%Y%m%d"))  # Only days to come can be cancelled.


def define_year(node):
    request = node.request(HEAD, school_pb2.ROLE_HEAD)
    period = request.draft.events.add(day=FIRST_DAY).period_defined
    period.period, period.year, period.period_kind, period.number = 7, YEAR, school_pb2.PERIOD_KIND_YEAR, 1
    period.first_day, period.last_day = YEAR_BEGINS, YEAR_ENDS
    append(node.channel("frontend"), request)


def rename_teacher(node, surname):
    request = node.request(SECRETARY, school_pb2.ROLE_SECRETARY)
    updated = request.draft.events.add(day=FIRST_DAY).person_updated
    updated.person, updated.surname_part = TEACHER, 1
    request.personal.add(subject=TEACHER, basis=entry_pb2.BASIS_LAW, text=surname)
    append(node.channel("frontend"), request)


def correct_a_mark(node):
    """The page names who corrected it."""
    request = node.mark(3)
    append(node.channel("frontend"), request)
    correction = node.request(TEACHER, school_pb2.ROLE_SUBJECT_TEACHER)
    event = correction.draft.events.add()
    event.CopyFrom(request.draft.events[1])
    event.replaces.entry_id, event.replaces.event = request.draft.entry_id, 2
    event.correction_reason = lesson_pb2.CORRECTION_REASON_SLIP
    event.mark_set.mark.number = 4
    append(node.channel("frontend"), correction)


def plan_monday(node):
    request = node.request(DEPUTY, school_pb2.ROLE_DEPUTY)
    hours = request.draft.events.add(day=FIRST_DAY).timetable_set
    hours.page = PAGE_ID
    hours.hours.add(weekday=1, slot=2)
    append(node.channel("frontend"), request)


def cancel_monday(node):
    request = node.request(DEPUTY, school_pb2.ROLE_DEPUTY)
    cancelled = request.draft.events.add(day=MONDAY).lesson_cancelled
    cancelled.page, cancelled.slot = PAGE_ID, 2
    append(node.channel("frontend"), request)


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data") as node:
        here = pathlib.Path(directory)
        ctl = [shutil.which("zhurnalctl"), "--endpoint", f"127.0.0.1:{node.port}", "--tls", f"{node.data}/tls"]

        def print_paper(kind, of, name, *options, who="auditor", env=None):
            result = subprocess.run([*ctl, "--as", who, "print", kind, str(of), "--school", str(node.school), "-o", here / name,
                                     *options], capture_output=True, text=True, env=env, timeout=60)
            return result, (here / name).read_bytes() if (here / name).exists() else b""

        def print_page(name, *options, **others):
            return print_paper("page", PAGE_ID, name, "--year", *options, **others)

        def print_diary(name, *options):
            return print_paper("diary", PUPIL, name, "--day", str(MONDAY), *options)[1]

        define_year(node)
        plan_monday(node)
        rename_teacher(node, "Исаева")
        correct_a_mark(node)
        append(node.channel("frontend"), node.mark(5, topic="Проценты"))
        registered, first = print_page("first.txt", "--register", "--person", str(HEAD), "--role", "head", who="frontend")
        count.expect("the page is printed", registered.returncode == 0 and "Проценты" in first.decode(), registered)
        index = re.search(r"registered at index (\d+)", registered.stdout)[1]
        documents = subprocess.run([*ctl, "--as", "auditor", "report", "--school", str(node.school), "documents",
                                    f"from={FIRST_DAY}", "to=20991231", "-o", "csv"], capture_output=True, text=True, timeout=60)
        count.expect("its hash stands in the register of documents", hashlib.sha256(first).hexdigest() in documents.stdout,
                     documents)
        diary = print_diary("diary.txt")
        count.expect("the diary has the lesson of the timetable", "Математика" in diary.decode())
        append(node.channel("frontend"), node.mark(2))
        rename_teacher(node, "Дадаева")
        cancel_monday(node)
        count.expect("a new mark is printed, too", print_page("now.txt")[1] != first)
        count.expect("the former printout can be made again, letter by letter",
                     print_page("again.txt", "--as-of", index)[1] == first)
        count.expect("a diary, too", print_diary("now.txt") != diary == print_diary("again.txt", "--as-of", index))
        (here / "page.pdf").write_bytes(b"former")
        result, pdf = print_page("page.pdf", env={**os.environ, "PATH": directory})
        html = (here / "page.html").read_text(encoding="utf-8")
        count.expect("without a browser there is HTML, a sentence that says so, and the former PDF",
                     result.returncode == 0 and pdf == b"former" and "Проценты" in html and "no browser" in result.stderr, result)
        wrong = [subprocess.run([*ctl, "print", *words, "--school", "1", "-o", here / "x"], capture_output=True, timeout=60).returncode
                 for words in (["page"], ["letter", "5"], ["page", "x"], ["list", str(CLASS), "--register"])]
        count.expect("wrong use ends with 2", wrong == [2] * 4, wrong)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
