#!/usr/bin/env python3
"""A school has no line from Monday 12 October 2026 to Monday 2 November. Its first quarter ends on 23 October."""
import datetime
import sys

from later_days import run_over_days
from little_school import bring_in, office

LAST_CONTACT = datetime.datetime(2026, 10, 12, 12, tzinfo=datetime.timezone.utc)
TEACHER, SUBSTITUTE = 201, 202
# By page: its subject, class, teacher, and the number of its daily lesson.
PAGES = {511: ("Алгебра", 71, TEACHER, 1), 512: ("Геометрия", 81, TEACHER, 2), 513: ("История", 71, SUBSTITUTE, 3)}
# By class: its title, and the id of its first pupil.
CLASSES = {71: ("7А", 101), 81: ("8А", 111)}
SURNAMES = ("Абаев", "Бакаев", "Вахаев", "Гайсумов")


def tables():
    def user(number, role, surname):
        return {"sourcedId": str(number), "role": role, "familyName": surname, "givenName": "Адам"}

    def member(where, who, role):
        return {"classSourcedId": str(where), "userSourcedId": str(who), "role": role}

    def period(number, kind, first, last, **more):
        return {"sourcedId": str(number), "type": kind, "startDate": first, "endDate": last, **more}

    pupils = [(where, first + i, name) for where, (_, first) in CLASSES.items() for i, name in enumerate(SURNAMES)]
    return {
        "orgs": [{"sourcedId": "77", "name": "Школа № 77", "utcOffsetMinutes": 180}],
        "academicSessions": [period(2026, "schoolYear", "2026-09-01", "2027-05-26", title="2026/27", weekDays=5),
                             period(20261, "term", "2026-09-01", "2026-10-23"),
                             period(20262, "term", "2026-10-26", "2026-12-29"),
                             period(20263, "term", "2027-01-11", "2027-03-19"),
                             period(20264, "term", "2027-03-29", "2027-05-26")],
        "bells": [{"weekday": "1-5", "slot": slot, "startTime": f"{7 + slot:02}:00", "endTime": f"{7 + slot:02}:40"}
                  for slot in (1, 2, 3)],
        "courses": [{"sourcedId": subject, "title": subject} for subject, *_ in PAGES.values()],
        "users": [*(user(role, role, "Хасанов") for role in ("head", "deputy", "secretary")),
                  user(TEACHER, "teacher", "Лапин"), user(SUBSTITUTE, "teacher", "Исаев"),
                  *(user(number, "student", name) for _, number, name in pupils)],
        "classes": [*({"sourcedId": str(where), "classType": "homeroom", "title": title}
                      for where, (title, _) in CLASSES.items()),
                    *({"sourcedId": str(page), "classType": "scheduled", "courseSourcedId": subject,
                       "classSourcedId": str(where)} for page, (subject, where, *_) in PAGES.items())],
        "enrollments": [*(member(where, number, "student") for where, number, _ in pupils),
                        *(member(page, teacher, "teacher") for page, (_, _, teacher, _) in PAGES.items())],
        "timetable": [{"classSourcedId": str(page), "weekday": weekday, "slot": slot}
                      for page, (*_, slot) in PAGES.items() for weekday in range(1, 6)],
    }


def found(node, directory):
    bring_in(node, directory, tables())
    return {"teacher": TEACHER, "substitute": SUBSTITUTE, **office(node, "deputy")}


if __name__ == "__main__":
    sys.exit(run_over_days("three_weeks.js", LAST_CONTACT, found))
