#!/usr/bin/env python3
"""A family's evening: a mother of three on Wednesday 18 November 2026, at 18:40 of the school.

Умар is in 7А and in a group for English. Амина is in 3Б, whose lessons end at 19:40. Хава's 9В has no timetable."""
import datetime
import json
import sys
import tempfile

from little_school import SKIPPED, bring_in, ctl, has_browser, office, run, set_clock
from alone import Node
from test_portal import Portal

EVENING = datetime.datetime(2026, 11, 18, 15, 40, tzinfo=datetime.timezone.utc)
UMAR, AMINA, KHAVA, CLASSMATE, MOTHER, LAPINA, ISAEVA, SUBSTITUTE = 101, 102, 103, 104, 301, 201, 202, 203
SPORT, ENGLISH, OTHER_ENGLISH, ALGEBRA, HISTORY, PHYSICS, READING, CHEMISTRY = range(511, 519)
# By page: its subject, class, teacher, room, and weekdays with lesson numbers. A group has no class.
PAGES = {
    SPORT: ("Физкультура", "71", SUBSTITUTE, "спортзал", [(4, 1)]),
    ENGLISH: ("Английский язык", None, ISAEVA, "21", [(1, 1), (3, 1), (4, 2)]),
    OTHER_ENGLISH: ("Английский язык", None, SUBSTITUTE, "22", [(4, 2)]),
    ALGEBRA: ("Алгебра", "71", LAPINA, "12", [(3, 2), (4, 3), (5, 1)]),
    HISTORY: ("История", "71", LAPINA, "17", [(2, 1), (4, 4)]),
    PHYSICS: ("Физика", "71", LAPINA, "30", [(3, 3), (4, 5), (5, 2)]),
    READING: ("Чтение", "32", SUBSTITUTE, "3", [(3, 1), (3, 2), (4, 1)]),
    CHEMISTRY: ("Химия", "93", SUBSTITUTE, "", []),
}


def tables():
    def user(number, role, name, **more):
        return {
            "sourcedId": str(number),
            "role": role,
            **dict(zip(("familyName", "givenName", "middleName"), name.split())),
            **more,
        }

    def member(where, who, role="student"):
        return {"classSourcedId": str(where), "userSourcedId": str(who), "role": role}

    def period(kind, first, last, **more):
        return {"sourcedId": kind + first, "type": kind, "startDate": first, "endDate": last, **more}

    children = {UMAR: "Мусаев Умар", AMINA: "Мусаева Амина", KHAVA: "Мусаева Хава"}
    teachers = {
        LAPINA: "Лапина Вера Сергеевна",
        ISAEVA: "Исаева Малика Мусаевна",
        SUBSTITUTE: "Бисултанов Муса Хасанович",
    }
    bells = ["08:30-09:10", "09:15-09:55", "10:05-10:45", "10:50-11:30", "11:40-12:20"]
    return {
        "orgs": [{"sourcedId": "77", "name": "Школа № 77", "utcOffsetMinutes": 180}],
        "academicSessions": [
            period("schoolYear", "2026-09-01", "2027-05-26", title="2026/27", weekDays=5),
            period("term", "2026-09-01", "2026-10-23"),
            period("term", "2026-11-02", "2026-11-30"),
        ],
        "bells": [
            {"weekday": "1-5", "slot": slot, "startTime": time[:5], "endTime": time[6:]}
            for slot, time in enumerate(bells, 1)
        ],
        "courses": [{"sourcedId": name, "title": name} for name in dict.fromkeys(page[0] for page in PAGES.values())],
        "users": [
            *(user(role, role, "Хасанова Седа") for role in ("head", "deputy", "secretary")),
            *(user(number, "teacher", name) for number, name in teachers.items()),
            *(user(number, "student", name, agentSourcedIds=[str(MOTHER)]) for number, name in children.items()),
            user(CLASSMATE, "student", "Соколов Пётр"),
            user(MOTHER, "guardian", "Мусаева Петимат"),
        ],
        "classes": [
            *(
                {"sourcedId": number, "classType": "homeroom", "title": title}
                for number, title in (("71", "7А"), ("32", "3Б"), ("93", "9В"))
            ),
            *(
                {
                    "sourcedId": str(page),
                    "classType": "scheduled",
                    "courseSourcedId": subject,
                    **({"classSourcedId": where} if where else {"title": f"7А, группа {page}"}),
                }
                for page, (subject, where, *_) in PAGES.items()
            ),
        ],
        "enrollments": [
            member(71, LAPINA, "teacher"),
            member(71, UMAR),
            member(71, CLASSMATE),
            member(32, AMINA),
            member(93, KHAVA),
            member(ENGLISH, UMAR),
            member(OTHER_ENGLISH, CLASSMATE),
            *(member(page, about[2], "teacher") for page, about in PAGES.items()),
        ],
        "timetable": [
            {"classSourcedId": str(page), "weekday": weekday, "slot": slot, "room": about[3]}
            for page, about in PAGES.items()
            for weekday, slot in about[4]
        ],
    }


def record(node, person, role, day, *events):
    draft = {
        "school": str(node.school),
        "actor": {"person": str(person), "role": f"ROLE_{role}"},
        "events": [{"day": day, **event} for event in events],
    }
    ctl(node, "frontend", "append", text=json.dumps({"draft": draft}))


def hold(node, page, day, slot, mark=None, homework=()):
    """A lesson's id is its page and its day of the month. mark: Умар's, with its weight. homework: (text, day)."""
    lesson = page * 100 + day % 100
    events = [{"lessonHeld": {"lesson": lesson, "page": page, "slot": slot, "topic": "Тема"}}]
    events += [{"homeworkSet": {"lesson": lesson, "text": text, "dueDay": due}} for text, due in homework]
    if mark:
        value = {"markKind": "MARK_KIND_NUMBER", "number": mark[0]}
        events.append({"markSet": {"pupil": UMAR, "lesson": lesson, "slot": 1, "mark": value, "weight": mark[1]}})
    record(node, PAGES[page][2], "SUBJECT_TEACHER", day, *events)


def fill(node, deputy):
    for day, slot, mark in ((2, 1, (4, 1)), (4, 1, (5, 1)), (5, 2, (5, 2)), (9, 1, (5, 1)), (11, 1, (5, 1))):
        hold(node, ENGLISH, 20261100 + day, slot, mark)
    text = "Упр. 5, стр. 44. <b>Выучить</b> глаголы.\nАудио (https://disk.example.org/d/verbs_(7)?a=1).\n"
    hold(
        node,
        ENGLISH,
        20261118,
        1,
        homework=[(text + "javascript:alert(1) https://school.example@other.example", 20261119)],
    )
    hold(node, ALGEBRA, 20261118, 2, homework=[("№ 498, 505 (а, б)", 20261119)])
    planned = {"page": ALGEBRA, "dueDay": 20261125, "workKind": "WORK_KIND_TEST"}
    record(node, LAPINA, "SUBJECT_TEACHER", 20261118, {"workPlanned": planned})
    hold(node, HISTORY, 20261117, 1, homework=[("Не задано", 20261119)])
    hold(node, CHEMISTRY, 20261117, 1, homework=[("Формулы", 20261120), ("Задача 3", 20261123)])
    late = [
        {"slot": 1, "fromMinute": 18 * 60, "toMinute": 18 * 60 + 40},
        {"slot": 2, "fromMinute": 19 * 60, "toMinute": 19 * 60 + 40},
    ]
    record(
        node,
        deputy,
        "DEPUTY",
        20261118,
        {"bellScheduleSet": {"weekdays": [1, 2, 3, 4, 5], "bells": late, "classIds": [32]}},
    )


def main(script="evening.js", moment=EVENING, make_tables=tables, **people):
    if not has_browser():
        return SKIPPED
    set_clock(moment)
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data", empty=True) as node:
        bring_in(node, directory, make_tables())
        staff = office(node, "deputy", "secretary")
        fill(node, staff["deputy"])
        with Portal(node, directory) as portal:
            return run(
                script, directory, portal, mother=MOTHER, pupil=UMAR, lapina=LAPINA, isaeva=ISAEVA, **staff, **people
            )


if __name__ == "__main__":
    sys.exit(main())
