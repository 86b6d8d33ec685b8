#!/usr/bin/env python3
"""The time of a teacher's save, alone and while pupils hand in photos, and what a work adds to the log and the views.

Three nodes and a portal run on this machine. The programs are found in PATH. The teacher saves marks alone for a
quarter of the time before the uploads, and for a quarter after them."""
import argparse
import concurrent.futures
import contextlib
import itertools
import multiprocessing
import pathlib
import random
import statistics
import sys
import tempfile
import time
import uuid
from collections.abc import Iterator

from clusters import used_in

sys.path[:0] = [str(pathlib.Path(__file__).resolve().parents[1] / folder) for folder in ("lib", "portal")]
from alone import DEPUTY, FIRST_DAY, HEAD, SUBJECT, TEACHER, YEAR, day_in, journal_pb2, school_pb2  # noqa: E402
from cluster import Member, agree, await_leader, found, wait_for  # noqa: E402
import files  # noqa: E402
from google.protobuf import json_format  # noqa: E402
import restores  # noqa: E402
from test_portal import PASSWORD, Browser, Portal  # noqa: E402
from transfers import ask  # noqa: E402

CLASS_SIZE, PHOTOS = 25, 2
FIRST_PUPIL, FIRST_CLASS, FIRST_PAGE, FIRST_LESSON, FIRST_WORK = 10_000, 20_000, 30_000, 40_000, 90_000
SAVES_A_SECOND = 10
LETTERS = "БВГД"
DELETIONS_AT_ONCE = 200
TRY_AGAIN = (429, 503, 504)


def class_of(pupil: int) -> int:
    return (pupil - FIRST_PUPIL) // CLASS_SIZE


def work_of(number: int) -> files.Work:
    return files.Work(FIRST_WORK + number, FIRST_LESSON + number, day_in(-1))


def photos_of(pupil: int, size: int) -> list[bytes]:
    return [files.photo(PHOTOS * pupil + sheet, size) for sheet in range(PHOTOS)]


def form_class(node: Member, number: int, pupils: range) -> None:
    """Gives the class a page, and a homework that wants photos. One teacher has all pages."""
    class_id, page, work = FIRST_CLASS + number, FIRST_PAGE + number, work_of(number)
    grade, letter = divmod(number, len(LETTERS))
    formed = node.request(DEPUTY, school_pb2.ROLE_DEPUTY)
    formed.draft.events.add(day=FIRST_DAY, class_formed=dict(
        class_id=class_id, year=YEAR, grade=5 + grade, letter=LETTERS[letter]))
    formed.draft.events.add(day=FIRST_DAY, page_opened=dict(page=page, class_id=class_id, subject=SUBJECT, year=YEAR))
    formed.draft.events.add(day=FIRST_DAY, teaching_assigned=dict(teacher=TEACHER, page=page, from_day=FIRST_DAY))
    enrolled = node.persons(pupils)
    for pupil in pupils:
        enrolled.draft.events.add(day=FIRST_DAY, pupil_enrolled=dict(pupil=pupil, class_id=class_id))
    given = node.request(TEACHER, school_pb2.ROLE_SUBJECT_TEACHER)
    given.draft.events.add(day=work.day, lesson_held=dict(lesson=work.lesson, page=page, slot=1))
    files.add_homework_with_photos(given, work)
    for request in formed, enrolled, given:
        files.record(node, request)


def sign_in(portal: Portal, pupil: int) -> Browser:
    """Each has an address of his own, because the portal limits the sign-ins from one address."""
    browser = Browser(portal.port, "127.0.{}.{}".format(*divmod(pupil, 250)))
    browser.sign_in(f"pupil{pupil}", portal.code(pupil, f"pupil{pupil}"))
    status, answer = browser.ask("POST", "/api/session/password", {"password": PASSWORD})
    assert status == 200, answer
    return browser


def as_json(request: journal_pb2.AppendRequest) -> dict[str, object]:
    """The portal fills in the school and the person."""
    request.draft.school = request.draft.actor.person = 0
    return json_format.MessageToDict(request)


def hand_in(browser: Browser, pupil: int, size: int) -> int:
    """Returns how often he was told to wait."""
    photos, waits = photos_of(pupil, size), 0
    for data in photos:
        while (answer := ask(browser, "/api/files/ROLE_PUPIL", data)).status in TRY_AGAIN:
            waits += 1
            time.sleep(1)
        assert answer.status == 200, answer.error
    request = journal_pb2.AppendRequest(draft=dict(entry_id=uuid.UUID(int=pupil).bytes, actor=dict(role="ROLE_PUPIL")))
    files.add_handing_in(request, work_of(class_of(pupil)), pupil, *photos)
    status, said = browser.call("JournalService/Append", **as_json(request))
    assert status == 200, said
    return waits


def crowd(browsers: dict[int, Browser], seconds: float, size: int) -> int:
    """Each pupil comes at a random moment. This runs in a process of its own, so that it never holds the lock of the
    interpreter that times the teacher."""
    moments, began = random.Random(1), time.monotonic()
    handed = []
    with concurrent.futures.ThreadPoolExecutor(len(browsers)) as pool:
        for at, pupil in sorted((moments.uniform(0, seconds), pupil) for pupil in browsers):
            time.sleep(max(0, began + at - time.monotonic()))
            handed.append(pool.submit(hand_in, browsers[pupil], pupil, size))
    return sum(each.result() for each in handed)


def saves(node: Member, teacher: Browser) -> Iterator[float]:
    """Marks the first class, lesson after lesson. Yields the milliseconds of each save."""
    for number in itertools.count():
        days_ago, slot = divmod(number, 8)
        lesson, day = FIRST_LESSON + 1000 + number, day_in(-2 - days_ago)
        held = node.request(TEACHER, school_pb2.ROLE_SUBJECT_TEACHER)
        held.draft.events.add(day=day, lesson_held=dict(lesson=lesson, page=FIRST_PAGE, slot=1 + slot))
        files.record(node, held)
        for pupil in range(FIRST_PUPIL, FIRST_PUPIL + CLASS_SIZE):
            request = node.request(TEACHER, school_pb2.ROLE_SUBJECT_TEACHER)
            request.draft.events.add(day=day, mark_set=dict(
                pupil=pupil, lesson=lesson, slot=1, mark=dict(mark_kind="MARK_KIND_NUMBER", number=4)))
            body, began = as_json(request), time.perf_counter()
            status, said = teacher.call("JournalService/Append", **body)
            took_ms = 1000 * (time.perf_counter() - began)
            assert status == 200, said
            yield took_ms
            time.sleep(1 / SAVES_A_SECOND)


def for_seconds(times: Iterator[float], seconds: float) -> list[float]:
    end = time.monotonic() + seconds
    return list(itertools.takewhile(lambda _: time.monotonic() < end, times))


def sizes(nodes: list[Member]) -> tuple[int, int]:
    """The bytes of one node's log and views. The log's files grow in large steps, so a backup stands for them."""
    wait_for(lambda: agree(nodes))
    with tempfile.TemporaryDirectory() as directory:
        backup = restores.save(nodes[0], pathlib.Path(directory, "log.backup"))
        return backup.stat().st_size, used_in(nodes[0].data / "views")


def check_and_delete(node: Member, pupils: range, size: int) -> None:
    """The head's deletions stand for those that the leader records two weeks later."""
    for pupil in pupils:
        files.accept(node, work_of(class_of(pupil)), uuid.UUID(int=pupil).bytes, pupil)
    hashes = [files.digest(data) for pupil in pupils for data in photos_of(pupil, size)]
    for first in range(0, len(hashes), DELETIONS_AT_ONCE):
        request = node.request(HEAD, school_pb2.ROLE_HEAD)
        for sha256 in hashes[first:first + DELETIONS_AT_ONCE]:
            request.draft.events.add(day=FIRST_DAY, file_deleted=dict(sha256=sha256))
        files.record(node, request)


def print_times(alone: list[float], beside: list[float]) -> None:
    percentiles = [statistics.quantiles(times, n=100, method="inclusive") for times in (beside, alone)]
    print(f"Saves: {len(beside)} beside the uploads, {len(alone)} alone.")
    for percent in 50, 99:
        slow, quick = (each[percent - 1] for each in percentiles)
        print(f"p{percent} of a save, beside : alone: {slow / quick:.2f} ({slow:.1f} ms : {quick:.1f} ms)")


def measure(nodes: list[Member], portal: Portal, options: argparse.Namespace) -> None:
    node, pupils = nodes[0], range(FIRST_PUPIL, FIRST_PUPIL + options.pupils)
    for number, first in enumerate(range(0, len(pupils), CLASS_SIZE)):
        form_class(node, number, pupils[first:first + CLASS_SIZE])
    wait_for(lambda: agree(nodes))
    browsers = {pupil: sign_in(portal, pupil) for pupil in pupils}
    times = saves(node, portal.signed_in(TEACHER, "teacher"))
    with multiprocessing.get_context("fork").Pool(1) as pool:
        for_seconds(times, 1)
        start = sizes(nodes)
        alone = for_seconds(times, options.seconds / 4)
        before = sizes(nodes)
        began, handing = time.monotonic(), pool.apply_async(crowd, (browsers, options.seconds, options.photo_bytes))
        beside = list(itertools.takewhile(lambda _: not handing.ready(), times))
        print(f"{len(pupils)} pupils have handed in {PHOTOS} photos of {options.photo_bytes:,} bytes each in "
              f"{time.monotonic() - began:.0f} s. Uploads that had to wait: {handing.get()}.")
    handed = sizes(nodes)
    alone += for_seconds(times, options.seconds / 4)
    after = sizes(nodes)
    print_times(alone, beside)
    check_and_delete(node, pupils, options.photo_bytes)
    end = sizes(nodes)
    for part, name in enumerate(("log", "views")):
        of_save = (before[part] - start[part] + after[part] - handed[part]) / len(alone)
        of_handing = handed[part] - before[part] - of_save * len(beside)
        print(f"Bytes of the {name} for each work: {of_handing / len(pupils):,.0f} when it is handed in, and "
              f"{(end[part] - after[part]) / len(pupils):,.0f} more when it is accepted and its photos are deleted.")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seconds", type=float, default=600, help="within which all pupils hand in (default: 600)")
    parser.add_argument("--pupils", type=int, default=500, choices=range(CLASS_SIZE, 701), metavar="25..700")
    parser.add_argument("--photo-bytes", type=int, default=300_000)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as directory, contextlib.ExitStack() as stack:
        nodes = [stack.enter_context(node) for node in found(pathlib.Path(directory))]
        await_leader(nodes).found_school()
        measure(nodes, stack.enter_context(Portal(nodes[0], directory, others=nodes[1:])), options)


if __name__ == "__main__":
    main()
