"""Families upload through a real portal: what passes, what they are told, how their files are served, and what they
leave for a teacher."""
import contextlib
import itertools
import pathlib
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import CLASS, FIRST_DAY, PUPIL, SECOND_PUPIL, TEACHER, Count  # noqa: E402
from cluster import await_leader, found, wait_for  # noqa: E402
import files  # noqa: E402
from files import MIB, PARENT, content, photo  # noqa: E402
from test_portal import PASSWORD, Browser, Portal  # noqa: E402
from transfers import ask, begin, path_of  # noqa: E402

AS_PUPIL, AS_GUARDIAN, AS_TEACHER = (f"/api/files/ROLE_{role}" for role in ("PUPIL", "GUARDIAN", "SUBJECT_TEACHER"))
ONLY_PHOTOS = "Отправить можно только фото или PDF не больше 2 МБ."
# As in docs/limits.md.
UPLOADS_OF_PERSON, MEMORY_OF_FAMILIES, LEAST = 5, 32 * MIB, MIB // 2
count = Count()


def told(answer):
    return answer.status, answer.error.get("ru")


def sizes(portal, pupil, teacher):
    parent = Browser(portal.port)
    parent.ask("POST", "/api/session", {"login": "parent", "password": PASSWORD, "stay": True})
    assert parent.ask("GET", "/api/session")[1]["stays"]
    for size in 1000, 2 * MIB:
        for name, browser, path in ("a pupil", pupil, AS_PUPIL), ("a parent who stays signed in", parent, AS_GUARDIAN):
            answer = ask(browser, path, photo(1, size))
            count.expect(f"{name} sends {size} bytes", answer.status == 200, answer.error)
            count.expect("but not as a teacher", ask(browser, AS_TEACHER, photo(1, size)).status in (401, 403))
        count.expect("what is no photo is refused", told(ask(pupil, AS_PUPIL, content(2, size))) == (400, ONLY_PHOTOS))
    count.expect("one byte more is too large", told(ask(pupil, AS_PUPIL, photo(3, 2 * MIB + 1))) == (413, ONLY_PHOTOS))
    count.expect("also without a stated length",
                 told(ask(pupil, AS_PUPIL, iter([photo(3, 2 * MIB), b"x"]))) == (413, ONLY_PHOTOS))
    count.expect("a teacher is told her own limit",
                 told(ask(teacher, AS_TEACHER, bytes(10 * MIB + 1))) ==
                 (413, "Файл больше 10 МБ. Уменьшите его или дайте ссылку."))
    count.expect("a role that he lacks",
                 told(ask(pupil, AS_GUARDIAN, photo(4))) == (403, "Отправлять файлы вам сейчас нельзя."))


def never_a_page(node, teacher):
    page = b"<!doctype html><script>alert(1)</script>"
    for start, kind, shown in ((files.JPEG, "image/jpeg", "inline"), (files.PNG, "image/png", "inline"),
                               (files.PDF, "application/octet-stream", "attachment")):
        files.write_with(node, start + page)
        answer = ask(teacher, path_of(start + page), Accept="text/html")
        headers = answer.headers
        count.expect(f"HTML behind the header of {start[:4]} is served as {kind}, and can run nothing",
                     answer.body == start + page and headers["Content-Type"] == kind
                     and headers["Content-Disposition"].startswith(shown)
                     and headers["X-Content-Type-Options"] == "nosniff" and headers["Cache-Control"] == "no-store"
                     and {"sandbox", "default-src 'none'"} <= set(headers["Content-Security-Policy"].split("; ")))


def crowd(node, portal, pupil, teacher):
    persons = range(100, 100 + MEMORY_OF_FAMILIES // LEAST // UPLOADS_OF_PERSON + 1)
    request = node.persons(persons)
    for person in persons:
        request.draft.events.add(day=FIRST_DAY, pupil_enrolled=dict(pupil=person, class_id=CLASS))
    files.record(node, request)
    browsers = itertools.cycle([portal.signed_in(person, f"pupil{person}") for person in persons])
    for size in 2 * MIB, 50_000:
        with contextlib.ExitStack() as stack:
            def begin_endless():
                stack.enter_context(begin(next(browsers), AS_PUPIL, photo(5, 20_000), **{"Content-Length": str(size)}))

            def refusal():
                """His own upload may have taken the place of another one."""
                begin_endless()
                return ask(pupil, AS_PUPIL, photo(6, 100)).error
            fitting = MEMORY_OF_FAMILIES // max(size, LEAST)
            for _ in range(fitting):
                begin_endless()
            error = wait_for(refusal)
            count.expect(f"beside {fitting} uploads of {size} bytes a pupil is told to wait",
                         error["code"] == 8 and error["retryMs"] and "Повторите" in error["ru"], error)
            count.expect("a teacher's largest file passes", ask(teacher, AS_TEACHER, bytes(10 * MIB)).status == 200)
        count.expect("then the pupil's does", wait_for(lambda: ask(pupil, AS_PUPIL, photo(1, 1000)).status == 200))


def no_room(node, portal, pupil, teacher):
    greedy = portal.signed_in(SECOND_PUPIL, "greedy")
    answers = []
    for turn in range(16):
        # A repeated upload costs little of the limit, so each is another file. All would not fit into the quota.
        data = photo(100 + turn, 2 * MIB)
        answers.append(told(ask(greedy, AS_PUPIL, data)))
        if answers[-1] == (200, None):
            files.delete(node, data)
    count.expect("the daily limit", answers == [(200, None)] * 15 +
                 [(409, "За один день можно отправить не больше 30 МБ файлов. Попробуйте завтра.")], answers[-1])
    assert ask(pupil, AS_PUPIL, photo(7, 2 * MIB)).status == 200
    count.expect("a full quota",
                 told(ask(pupil, AS_PUPIL, photo(8, MIB))) == (409, "У школы кончилось место для фото."))
    count.expect("which is not full for the teacher", ask(teacher, AS_TEACHER, content(9, 4 * MIB)).status == 200)


def main():
    with tempfile.TemporaryDirectory() as directory:
        with found(pathlib.Path(directory), ids=("a1",), settings="[files]\nquota_mib = 15\n")[0] as node:
            files.found_school(await_leader([node]))
            with Portal(node, directory) as portal:
                pupil, teacher = portal.signed_in(PUPIL, "pupil"), portal.signed_in(TEACHER, "teacher")
                portal.signed_in(PARENT, "parent")
                sizes(portal, pupil, teacher)
                never_a_page(node, teacher)
                crowd(node, portal, pupil, teacher)
                no_room(node, portal, pupil, teacher)
    return count.end()


sys.exit(main())
