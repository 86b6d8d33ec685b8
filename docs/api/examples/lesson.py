"""A teacher's front end for her first page. Each command first sends what waits in the folder outbox-SCHOOL.

  lesson.py record TOPIC MARK [FILE]  records a lesson, a mark for the first pupil, and homework with the file
  lesson.py correct MARK              corrects the mark of today's last lesson
  lesson.py show                      prints today's lessons
  lesson.py follow                    prints each change, until Ctrl-C
  lesson.py receipt [ENTRY]           checks and prints the receipt of an entry of the outbox, or of its newest

  ZHURNAL_ENDPOINTS  the nodes: HOST:PORT,HOST:PORT
  ZHURNAL_TLS        the folder with ca.pem, frontend.pem, frontend.key and log.pub
  ZHURNAL_SCHOOL     the id of the school
  ZHURNAL_TEACHER    the id of the teacher"""
import contextlib
import datetime
import hashlib
import inspect
import logging
import os
import pathlib
import secrets
import sys
from collections.abc import Callable
from typing import Any

from zhurnal.client import Failure, Frontend
from zhurnal.client.receipt import get_receipt

FILE_MAX = 10 << 20


def setting(name: str) -> str:
    value = os.environ.get(name, "")
    if not value or name in ("ZHURNAL_SCHOOL", "ZHURNAL_TEACHER") and not value.isdecimal():
        raise Failure(f"set {name}, as --help says")
    return value


def mark_of(text: str) -> Any:
    if text not in ("2", "3", "4", "5"):
        raise Failure(f"a mark is 2, 3, 4 or 5, not '{text}'")
    return dict(mark_kind="MARK_KIND_NUMBER", number=int(text))


def read_today(frontend: Frontend) -> tuple[int, Any]:
    day = frontend.read("GetAccess").today  # The school's day, which need not be that of this computer.
    for page in frontend.read("ListPages").pages:
        shown = frontend.read("GetPage", page=page.page, from_day=day, to_day=day)
        if shown.pupils:
            return day, shown
    raise Failure("this teacher has no page with pupils today. Set ZHURNAL_TEACHER to another")


def record(frontend: Frontend, topic: str, mark: str, file: str = "") -> None:
    if file and not 0 < os.path.getsize(file) <= FILE_MAX:
        raise Failure("a file has from 1 byte to 10 MiB. Choose another")
    files = [pathlib.Path(file).read_bytes()] if file else []
    day, page = read_today(frontend)
    days = (datetime.datetime.strptime(str(day), "%Y%m%d") - datetime.datetime(2020, 1, 1)).days
    lesson = days << 38 | secrets.randbits(38)
    slot = page.lessons[-1].slot + 1 if page.lessons else 1  # The bell after today's last lesson.
    attachments = [dict(name=pathlib.Path(file).name, sha256=hashlib.sha256(data).digest(), size=len(data))
                   for data in files]
    entry = frontend.record([
        dict(day=day, lesson_held=dict(lesson=lesson, page=page.page, slot=slot, topic=topic)),
        dict(day=day, attendance_taken=dict(lesson=lesson)),
        dict(day=day, mark_set=dict(lesson=lesson, pupil=page.pupils[0].person, slot=1, mark=mark_of(mark))),
        dict(day=day, homework_set=dict(lesson=lesson, text="Повторить тему", attachments=attachments)),
    ], files)
    print(f"entry {entry} has index {frontend.answer(entry).index}")


def correct(frontend: Frontend, mark: str) -> None:
    day, page = read_today(frontend)
    if not page.lessons or not page.lessons[-1].marks:
        raise Failure("today's last lesson has no mark. Record one first")
    lesson, old = page.lessons[-1].lesson, page.lessons[-1].marks[0]
    entry = frontend.record([dict(day=day, replaces=old.ref, correction_reason="CORRECTION_REASON_SLIP",
                                  mark_set=dict(lesson=lesson, pupil=old.pupil, slot=old.slot, mark=mark_of(mark)))])
    print(f"entry {entry} has index {frontend.answer(entry).index}")


def show(frontend: Frontend) -> None:
    day, page = read_today(frontend)
    print(printable(f"{page.class_name}, {page.subject_name}, {day}"))
    for lesson in page.lessons:
        marks = [each.mark.number for each in lesson.marks]
        files = [printable(each.name) for homework in lesson.homework for each in homework.attachments]
        print(f"{lesson.slot}.", printable(lesson.topic), *marks, *files)


def printable(text: str) -> str:
    """What people have written must not steer the terminal."""
    return "".join(letter if letter.isprintable() else " " for letter in text)


def follow(frontend: Frontend) -> None:
    position = frontend.position()
    print(f"following after {position}", flush=True)
    for news in frontend.follow(position):
        if news is None:
            print("the journal was restored: read all anew", flush=True)
        else:
            print(f"index {news.index}: kinds", *sorted({change.kind for change in news.changes}), flush=True)


def receipt(frontend: Frontend, entry: str = "") -> None:
    entry = entry or max((file.stem for file in frontend.outbox.glob("*.answer")), default="")
    if not entry:
        raise Failure("the outbox has no recorded entry. Record one first")
    print(get_receipt(frontend, entry, pathlib.Path(setting("ZHURNAL_TLS"), "log.pub").read_text()), end="")


COMMANDS: dict[str, Callable[..., None]] = dict(record=record, correct=correct, show=show, follow=follow,
                                                receipt=receipt)


def main(name: str = "", *words: str) -> int:
    try:
        inspect.signature(COMMANDS[name]).bind(None, *words)
    except (KeyError, TypeError):
        print(__doc__, file=sys.stdout if name == "--help" else sys.stderr)
        return 0 if name == "--help" else 2
    logging.basicConfig(format="%(message)s")
    try:
        school = int(setting("ZHURNAL_SCHOOL"))
        frontend = Frontend(setting("ZHURNAL_ENDPOINTS").split(","), pathlib.Path(setting("ZHURNAL_TLS")),
                            pathlib.Path(f"outbox-{school}"), school,
                            dict(person=int(setting("ZHURNAL_TEACHER")), role="ROLE_SUBJECT_TEACHER"))
        with contextlib.closing(frontend):
            frontend.send()
            COMMANDS[name](frontend, *words)
        return 0
    except (Failure, OSError, ValueError) as error:
        logging.error("%s%s", error, "" if isinstance(error, Failure) else ". Check the arguments and the variables")
        return 1
    except KeyboardInterrupt:
        return 130


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
