#!/usr/bin/env python3
"""«Нет тех же» in the roll call, in the school of test_evening.py with 24 more pupils in 7А."""
import sys
import tempfile

from little_school import SKIPPED, bring_in, has_browser, run, set_clock
from alone import Node
from test_evening import ENGLISH, EVENING, ISAEVA, LAPINA, MOTHER, record, tables
from test_portal import Portal

SURNAMES = ("Агеев Блинов Валиев Громов Дроздов Ершов Жуков Зуев Исаков Котов Лаптев Макаров Носов Орлов "
            "Панов Рогов Седов Титов Уваров Фомин Хазов Цветков Чехов Яшин").split()
FIRST_PUPIL = 1001
ABSENT = ("Блинов", "Громов", "Дроздов", "Зуев", "Котов", "Яшин")


def main():
    if not has_browser():
        return SKIPPED
    set_clock(EVENING)
    given, pupils = tables(), {name: number for number, name in enumerate(SURNAMES, FIRST_PUPIL)}
    for name, number in pupils.items():
        given["users"].append({"sourcedId": str(number), "role": "student", "familyName": name, "givenName": "Иван"})
        given["enrollments"] += [{"classSourcedId": str(where), "userSourcedId": str(number), "role": "student"}
                                 for where in (71, ENGLISH)]
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data", empty=True) as node:
        bring_in(node, directory, given)
        exceptions = [{"pupil": pupils[name], "code": "ATTENDANCE_CODE_ABSENT"} for name in ABSENT]
        record(node, ISAEVA, "SUBJECT_TEACHER", 20261118,
               {"lessonHeld": {"lesson": 1, "page": ENGLISH, "slot": 1, "topic": "Тема"}},
               {"attendanceTaken": {"lesson": 1, "exceptions": exceptions}})
        with Portal(node, directory) as portal:
            return run("roll_call.js", directory, portal, lapina=LAPINA, mother=MOTHER)


if __name__ == "__main__":
    sys.exit(main())
