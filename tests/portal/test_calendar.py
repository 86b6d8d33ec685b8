"""A pupil's timetable outside the screens: as a calendar, which python3-icalendar reads, and on paper."""
import datetime
import html
import pathlib
import re
import sys
import tempfile

import icalendar
from google.protobuf import json_format

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import CLASS, DEPUTY, FIRST_DAY, PAGE_ID, PUPIL, SECOND_PUPIL, SECRETARY, TEACHER, YEAR  # noqa: E402
from alone import Count, Node, append, entry_pb2, school_pb2  # noqa: E402
from test_portal import GUARDIAN, Browser, Portal, register_guardian  # noqa: E402

MOSCOW = datetime.timezone(datetime.timedelta(hours=3))
TODAY = datetime.datetime.now(MOSCOW).date()
# Only days to come can be cancelled.
MONDAY = TODAY + datetime.timedelta(days=14 - TODAY.weekday())
HISTORY, HISTORY_PAGE, SUBSTITUTE = 23, 4, 12
HOMEWORK = "1) № 5; № 6, 7\n2) C:\\тетрадь https://example.org/a?b=1\nEND:VEVENT\n" + "Ӏя😀" * 60


def day(after=0):
    return int((MONDAY + datetime.timedelta(days=after)).strftime("%Y%m%d"))


def record(node, person, role, *events, personal=()):
    request = node.request(person, getattr(school_pb2, f"ROLE_{role}"))
    for event in events:
        json_format.ParseDict({"day": int(TODAY.strftime("%Y%m%d")), **event}, request.draft.events.add())
    for subject, text in personal:
        request.personal.add(subject=subject, basis=entry_pb2.BASIS_LAW, text=text)
    append(node.channel("frontend"), request)


def plan(node):
    """Mathematics is on Monday and Tuesday, and history on Wednesday. Only the first two lessons have bells."""
    bells = [{"slot": 1, "fromMinute": 510, "toMinute": 550}, {"slot": 2, "fromMinute": 555, "toMinute": 595}]
    hours = [{"weekday": 1, "slot": 1, "room": "12, левое крыло"}, {"weekday": 1, "slot": 2}, {"weekday": 2, "slot": 2}]
    record(
        node,
        SECRETARY,
        "SECRETARY",
        {"personRegistered": {"person": SUBSTITUTE, "surnamePart": 1}},
        {"personUpdated": {"person": PUPIL, "surnamePart": 2}},
        personal=[(SUBSTITUTE, "Бисултанов"), (PUPIL, "Мусаев")],
    )
    record(
        node,
        DEPUTY,
        "DEPUTY",
        *(
            {"day": FIRST_DAY, **event}
            for event in (
                {"subjectDefined": {"subject": HISTORY, "name": "История", "marked": True, "scale": "SCALE_FIVE"}},
                {"pageOpened": {"page": HISTORY_PAGE, "classId": CLASS, "subject": HISTORY, "year": YEAR}},
                {"teachingAssigned": {"teacher": SUBSTITUTE, "page": HISTORY_PAGE, "fromDay": FIRST_DAY}},
                {"bellScheduleSet": {"weekdays": [1, 2, 3, 4, 5, 6], "bells": bells}},
                {"timetableSet": {"page": PAGE_ID, "hours": hours}},
                {"timetableSet": {"page": HISTORY_PAGE, "hours": [{"weekday": 3, "slot": 3}]}},
            )
        ),
    )
    absent = [{"pupil": PUPIL, "code": "ATTENDANCE_CODE_LATE", "lateMinutes": 17}]
    record(
        node,
        TEACHER,
        "SUBJECT_TEACHER",
        {"lessonHeld": {"lesson": 70, "page": PAGE_ID, "slot": 7, "topic": "Дроби"}},
        {"attendanceTaken": {"lesson": 70, "exceptions": absent}},
        {"markSet": {"pupil": PUPIL, "lesson": 70, "slot": 1, "mark": {"markKind": "MARK_KIND_NUMBER", "number": 2}}},
        {"commentAdded": {"pupil": PUPIL, "lesson": 70, "textPart": 1}},
        {"homeworkSet": {"lesson": 70, "dueDay": day(), "text": HOMEWORK}},
        {"homeworkSet": {"lesson": 70, "dueDay": day(), "pupils": [SECOND_PUPIL], "textPart": 2}},
        personal=[(PUPIL, "Не готов к уроку"), (SECOND_PUPIL, "Чужое задание")],
    )


def change(node):
    substitution = {
        "absent": TEACHER,
        "substitute": SUBSTITUTE,
        "fromDay": day(1),
        "toDay": day(1),
        "page": PAGE_ID,
        "heldPage": HISTORY_PAGE,
    }
    record(
        node,
        DEPUTY,
        "DEPUTY",
        {"day": day(), "lessonCancelled": {"page": PAGE_ID, "slot": 1}},
        {"day": day(1), "substitutionSet": substitution},
        {"day": day(2), "lessonMoved": {"page": HISTORY_PAGE, "slot": 3, "toDay": day(6), "toSlot": 4}},
    )


def address(node, browser, person, role, pupil=PUPIL, ended=False):
    record(node, person, role, {"calendarAddressSet": {"pupil": pupil, "ended": ended}})
    path = browser.call("calendar", pupil=str(pupil), minIndex=str(node.last_index()))[1].get("path")
    return path and f"/{path}"


def fetch(portal, path):
    return Browser(portal.port).ask("GET", path)


def week_of(text):
    """The events of the test's week, by UID."""

    def date(event):
        begin = event.decoded("DTSTART")
        return begin.astimezone(MOSCOW).date() if isinstance(begin, datetime.datetime) else begin

    events = icalendar.Calendar.from_ical(text).walk("VEVENT")
    assert len({event["UID"] for event in events}) == len(events) and not any(event.errors for event in events)
    return {str(event["UID"]): event for event in events if 0 <= (date(event) - MONDAY).days < 7}


def contents(count, node, portal, path):
    stranger = Browser(portal.port)
    status, text = stranger.ask("GET", path)
    count.expect("the address needs no session", status == 200, status)
    count.expect("it has the type of calendars", stranger.headers["Content-Type"] == "text/calendar; charset=utf-8")
    lines = text.split(b"\r\n")
    count.expect(
        "lines end with CRLF, have at most 75 octets, and cut no letter",
        lines[-1] == b""
        and all(
            len(line) <= 75 and b"\n" not in line and line.decode("utf-8", "ignore").encode() == line for line in lines
        ),
    )
    before = week_of(text)
    first, second, _, history = before.values()
    begin = datetime.datetime.combine(MONDAY, datetime.time(8, 30), MOSCOW)
    count.expect(
        "a lesson has the time of the school's zone",
        (first.decoded("DTSTART"), first.decoded("DTEND")) == (begin, begin + datetime.timedelta(minutes=40)),
    )
    count.expect(
        "room and homework arrive as they were written",
        (first["LOCATION"], first["DESCRIPTION"]) == ("каб. 12, левое крыло", HOMEWORK) and "DESCRIPTION" not in second,
    )
    unfolded = text.replace(b"\r\n ", b"").decode()
    count.expect("signs of the format are escaped", r"№ 5\; № 6\, 7\n2) C:\\тетрадь" in unfolded)
    count.expect(
        "a lesson without a bell is an event of its day, with its number",
        (history.decoded("DTSTART"), history["SUMMARY"]) == (MONDAY + datetime.timedelta(days=2), "3. История"),
    )
    marked = next(
        event for event in icalendar.Calendar.from_ical(text).walk("VEVENT") if event["SUMMARY"] == "7. Математика"
    )
    count.expect(
        "a lesson with a mark, a comment and an absence shows none of them",
        set(marked) == {"UID", "DTSTAMP", "DTSTART", "DTEND", "TRANSP", "SUMMARY", "STATUS"},
        set(marked),
    )

    change(node)
    text = fetch(portal, path)[1]
    after = week_of(text)
    said = [(str(event["SUMMARY"]), str(event["STATUS"])) for event in after.values()]
    count.expect(
        "cancellations, substitutes and moves are named",
        said
        == [
            ("Отменён: Математика", "CANCELLED"),
            ("Математика", "CONFIRMED"),
            ("История (замена)", "CONFIRMED"),
            ("3. Перенесён: История", "CANCELLED"),
            ("4. История", "CONFIRMED"),
        ],
        said,
    )
    count.expect("each lesson keeps its UID", list(after)[:4] == list(before))
    count.expect("homework goes to the lesson that takes place", list(after.values())[1].get("DESCRIPTION") == HOMEWORK)
    unfolded = text.replace(b"\r\n ", b"").decode()
    count.expect(
        "it names nobody, and has nothing of another pupil", not re.search("Мусаев|Бисултанов|Чужое|Не готов", unfolded)
    )


def on_paper(count, browser):
    page = browser.ask("GET", f"/paper/diary/{PUPIL}/{day()}/ROLE_GUARDIAN")[1].decode()
    text = html.unescape(re.sub("<[^>]*>", "", page.replace("</td>", "|")))
    for what, words in (
        ("a cancelled lesson", "1.|Математика||Урок отменён."),
        ("numbers, times and homework", f"2. 9:15|Математика||{HOMEWORK}|"),
        ("a substitute", "История||Замена: Бисултанов, вместо урока Математика."),
        ("a lesson on a day off", "Воскресенье"),
        ("a move", "4.|История||Перенесён с "),
    ):
        count.expect(f"the printed diary has {what}", words in text)


def planned_works(count, node, portal, browser, path):
    """Monday has its lesson, Tuesday's has gone to another subject, and Thursday has none."""
    for after in (0, 1, 3):
        work = {"page": PAGE_ID, "dueDay": day(after), "workKind": "WORK_KIND_DICTATION", "title": f"<Дроби {after}>"}
        record(node, TEACHER, "SUBJECT_TEACHER", {"workPlanned": work})
    events = week_of(fetch(portal, path)[1])
    page = browser.ask("GET", f"/paper/diary/{PUPIL}/{day()}/ROLE_GUARDIAN")[1].decode()
    for after, slot in ((0, 2), (1, 0), (3, 0)):
        text = f"По плану: Диктант. <Дроби {after}>"
        places = [uid.split("-")[:2] for uid, event in events.items() if text in event.get("DESCRIPTION", "")]
        count.expect("a planned work stands once in the calendar, unless it has lost its lesson",
                     places == [[str(day(after)), str(slot)]] * (after != 1), places)
        title = "Не состоится" if after == 1 else "По плану"
        count.expect("and once on paper", page.count(f"{title}: диктант. &lt;Дроби {after}&gt;") == 1)


def day_off(count, node, portal, browser, path):
    record(node, DEPUTY, "DEPUTY", {"day": day(), "calendarDaySet": {"noLessons": True, "reason": "мороз <30>"}})
    titles = [event["SUMMARY"] for uid, event in week_of(fetch(portal, path)[1]).items() if f"{day()}-off" in uid]
    count.expect("the calendar names a day off", titles == ["Уроков нет: мороз <30>"], titles)
    page = browser.ask("GET", f"/paper/diary/{PUPIL}/{day()}/ROLE_GUARDIAN")[1].decode()
    count.expect("and so does the paper", page.count("Уроков нет: мороз &lt;30&gt;") == 1)


def distance_day(count, node, browser):
    def paper():
        return browser.ask("GET", f"/paper/diary/{PUPIL}/{day()}/ROLE_GUARDIAN")[1].decode()
    room = {"page": PAGE_ID, "slot": 2, "room": "Актовый зал"}
    record(node, DEPUTY, "DEPUTY", {"day": day(), "calendarDaySet": {"asWeekday": 1}},
           {"day": day(), "lessonRoomSet": room})
    before = paper()
    record(node, DEPUTY, "DEPUTY", {"day": day(), "calendarDaySet": {"asWeekday": 1, "remote": True}})
    count.expect("on paper a lesson at a distance has no room", room["room"] in before and room["room"] not in paper())


def endings(count, node, portal, mother, path):
    def link(**more):
        linked = {"guardian": GUARDIAN, "pupil": PUPIL, "guardianKind": "GUARDIAN_KIND_PARENT", **more}
        record(node, SECRETARY, "SECRETARY", {"guardianLinked": linked})

    def unlink():
        record(node, SECRETARY, "SECRETARY", {"guardianUnlinked": {"guardian": GUARDIAN, "pupil": PUPIL}})

    other = path.replace(f"{PUPIL:016x}", f"{SECOND_PUPIL:016x}")
    wrong = [
        other,
        path[:-5] + ("1" if path[-5] == "0" else "0") + ".ics",
        path[:-4],
        "/calendar/",
        f"/calendar/{'z' * 80}.ics",
    ]
    count.expect(
        "an address that no portal has made gives nothing", {fetch(portal, each)[0] for each in wrong} == {404}
    )
    count.expect(
        "nobody learns an address for another's child", mother.call("calendar", pupil=str(SECOND_PUPIL))[0] == 403
    )
    count.expect(
        "nor without a session or a pupil",
        (Browser(portal.port).call("calendar", pupil=str(PUPIL))[0], mother.call("calendar")[0]) == (401, 400),
    )
    own = address(node, portal.signed_in(PUPIL, "сын"), PUPIL, "PUPIL")
    count.expect("an address is ended", address(node, mother, GUARDIAN, "GUARDIAN", ended=True) is None)
    count.expect(
        "and gives nothing at once, while the pupil's own goes on",
        (fetch(portal, path)[0], fetch(portal, own)[0]) == (404, 200),
    )
    new = address(node, mother, GUARDIAN, "GUARDIAN")
    count.expect("a new one does not bring it back", (fetch(portal, path)[0], fetch(portal, new)[0]) == (404, 200))
    link(restricted=True)
    count.expect("a restriction ends the address", fetch(portal, new)[0] == 404)
    link()
    count.expect("and its end does not bring it back", fetch(portal, new)[0] == 404)
    last = address(node, mother, GUARDIAN, "GUARDIAN")
    count.expect("the parent can make another one", fetch(portal, last)[0] == 200)
    unlink()
    count.expect("the end of the link ends it", fetch(portal, last)[0] == 404)


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data") as node:
        register_guardian(node)
        plan(node)
        with Portal(node, directory) as portal:
            mother = portal.signed_in(GUARDIAN, "мать")
            count.expect("at first there is no address", mother.call("calendar", pupil=str(PUPIL)) == (200, {}))
            path = address(node, mother, GUARDIAN, "GUARDIAN")
            contents(count, node, portal, path)
            on_paper(count, mother)
            planned_works(count, node, portal, mother, path)
            day_off(count, node, portal, mother, path)
            distance_day(count, node, mother)
        with Portal(node, directory) as portal:
            count.expect("another portal of the school takes the address", fetch(portal, path)[0] == 200)
            endings(count, node, portal, portal.signed_in(GUARDIAN, "мать"), path)
        secret = path[-36:-4]
        node.stop()
        files = [each.read_bytes() for each in pathlib.Path(directory).rglob("*") if each.is_file()]
        count.expect(
            "its secret is in no log line and no file of the node",
            not any(secret.encode() in data or bytes.fromhex(secret) in data for data in files),
        )
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
