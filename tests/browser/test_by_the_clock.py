#!/usr/bin/env python3
"""A teacher of two shifts and a club, and the deputy who sets her bells, on Wednesday 18 November 2026 at 13:25.

The school is that of test_evening.py. 3Б learns in the second shift, and 9В has its own bells."""
import datetime
import sys
import tempfile

from little_school import SKIPPED, bring_in, has_browser, office, run, set_clock
from alone import Node
from test_evening import ALGEBRA, CHEMISTRY, HISTORY, LAPINA, READING, UMAR, record, tables
from test_portal import Portal

NOON = datetime.datetime(2026, 11, 18, 10, 25, tzinfo=datetime.timezone.utc)
YEAR, CLUB, CHESS, FIRST_DAY = 2026, 520, 521, 20260901
# By page: the room, and the weekdays with lesson numbers. The ninth lesson has no bell.
HOURS = {
    ALGEBRA: ("12", [(1, 1), (3, 2), (4, 3), (5, 1)]),
    HISTORY: ("17", [(2, 1), (4, 5), (5, 9)]),
    READING: ("3", [(1, 2), (2, 1), (3, 1), (3, 2), (4, 1), (5, 3)]),
    CHEMISTRY: ("4", [(1, 3), (4, 3)]),
}


def school():
    given = tables()
    given["academicSessions"][0]["sourcedId"] = str(YEAR)
    for row in given["classes"]:
        row.update({"shift": 2} if row["sourcedId"] == "32" else {})
    for row in given["enrollments"]:
        if row["role"] == "teacher" and int(row["classSourcedId"]) in HOURS:
            row["userSourcedId"] = str(LAPINA)
    given["timetable"] = [
        {"classSourcedId": str(page), "weekday": weekday, "slot": slot, "room": room}
        for page, (room, hours) in HOURS.items()
        for weekday, slot in hours
    ]
    return given


def bells(first_minute, **whose):
    starts = range(first_minute, first_minute + 250, 50)
    times = [{"slot": slot, "fromMinute": start, "toMinute": start + 40} for slot, start in enumerate(starts, 1)]
    return {"bellScheduleSet": {"weekdays": [1, 2, 3, 4, 5], "bells": times, **whose}}


def fill(node, deputy):
    hours = [{"weekday": day, "slot": 10, "room": "8", "fromMinute": 930, "toMinute": 1020} for day in (1, 4)]
    record(
        node, deputy, "DEPUTY", FIRST_DAY,
        bells(13 * 60 + 30, shift=2),
        bells(8 * 60 + 45, classIds=[93], name="Корпус 2"),
        {"subjectDefined": {"subject": CHESS, "name": "Шахматы", "subjectKind": "SUBJECT_KIND_CLUB"}},
        {"pageOpened": {"page": CLUB, "classId": 71, "subject": CHESS, "year": YEAR}},
        {"teachingAssigned": {"teacher": LAPINA, "page": CLUB, "fromDay": FIRST_DAY}},
    )
    record(node, deputy, "DEPUTY", 20261116, {"timetableSet": {"page": CLUB, "hours": hours}},
           {"calendarDaySet": {"asWeekday": 1, "remote": True, "classIds": [32]}})
    record(node, deputy, "DEPUTY", 20261117, {"calendarDaySet": {"noLessons": True, "reason": "мороз"}})
    record(node, deputy, "DEPUTY", 20261119, {"lessonRoomSet": {"page": HISTORY, "slot": 5, "room": "42"}})
    record(node, deputy, "DEPUTY", 20261118, {"lessonRoomSet": {"page": READING, "slot": 1, "room": "5"}})
    for page, slot, topic in ((ALGEBRA, 1, "Степени"), (CHEMISTRY, 3, "Соли"), (CLUB, 10, "Ладья")):
        absent = [{"pupil": UMAR, "code": "ATTENDANCE_CODE_ABSENT"}] if page == CLUB else []
        record(node, LAPINA, "SUBJECT_TEACHER", 20261116,
               {"lessonHeld": {"lesson": page * 100, "page": page, "slot": slot, "topic": topic}},
               {"attendanceTaken": {"lesson": page * 100, "exceptions": absent}})


def main():
    if not has_browser():
        return SKIPPED
    set_clock(NOON)
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data", empty=True) as node:
        bring_in(node, directory, school())
        staff = office(node, "deputy")
        fill(node, staff["deputy"])
        with Portal(node, directory) as portal:
            return run("by_the_clock.js", directory, portal, lapina=LAPINA, **staff)


if __name__ == "__main__":
    sys.exit(main())
