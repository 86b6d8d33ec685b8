#!/usr/bin/env python3
"""A teacher, a mother of two and a pupil live the week of 16 November 2026 by the Russian help.

The school is that of test_evening.py, with a shorter timetable. Хава is not this mother's, and Пётр has a father."""
import sys

from later_days import run_over_days
from little_school import AUTUMN, bring_in
from test_evening import ALGEBRA, CLASSMATE, ENGLISH, ISAEVA, KHAVA, LAPINA, MOTHER, READING, UMAR, hold, record, tables

FATHER = 302
EVERY_DAY, THURSDAY = range(1, 6), [4]


def found(node, directory):
    school = tables()
    users = {user["sourcedId"]: user for user in school["users"]}
    del users[str(KHAVA)]["agentSourcedIds"]
    users[str(CLASSMATE)]["agentSourcedIds"] = [str(FATHER)]
    school["users"].append({"sourcedId": str(FATHER), "role": "guardian", "familyName": "Соколов", "givenName": "Иван"})
    school["timetable"] = [
        {"classSourcedId": str(page), "weekday": weekday, "slot": slot}
        for page, weekdays, slot in ((ALGEBRA, EVERY_DAY, 1), (READING, EVERY_DAY, 1), (ENGLISH, THURSDAY, 2))
        for weekday in weekdays
    ]
    bring_in(node, directory, school)
    # What the teacher's colleagues have recorded on Monday.
    hold(node, READING, 20261116, 1, homework=[("Басня наизусть", 20261117)])
    planned = {"page": ENGLISH, "dueDay": 20261119, "workKind": "WORK_KIND_TEST"}
    record(node, ISAEVA, "SUBJECT_TEACHER", 20261116, {"workPlanned": planned})
    return {"teacher": LAPINA, "mother": MOTHER, "pupil": UMAR, "father": FATHER}


if __name__ == "__main__":
    sys.exit(run_over_days("week.js", AUTUMN, found))
