#!/usr/bin/env python3
"""The office's day in the school of test_morning.py, where 7Б has grown, and 7А learns English in groups."""
import sys
import tempfile

from little_school import SKIPPED, bring_in, has_browser, office, run, set_clock
from alone import Node
from test_morning import ALIEVA, BELOVA, KIM, MORNING, SOKOLOVA, tables as morning_tables
from test_portal import Portal

SURNAMES = "Мельников Абрамов Батаев Валеев Воронин Егоров Жуков Зайцев Крылов Лебедев Назаров".split()


def tables():
    def member(where, who, role="student"):
        return {"classSourcedId": str(where), "userSourcedId": str(who), "role": role}

    school = morning_tables()
    pupils = dict(enumerate([*SURNAMES, "Усов", "Фомин"], 3001))
    school["users"] += [{"sourcedId": str(number), "role": "student", "familyName": surname, "givenName": "Тимур"}
                        for number, surname in pupils.items()]
    school["classes"] += [
        {"sourcedId": "71", "classType": "homeroom", "title": "7А"},
        *({"sourcedId": f"60{group}", "classType": "scheduled", "courseSourcedId": "Английский язык",
           "title": f"7А, группа {group}"} for group in (1, 2)),
    ]
    school["enrollments"] += [
        *(member(72 if surname in SURNAMES else 71, number) for number, surname in pupils.items()),
        member(601, 3012), member(602, 3013), member(601, ALIEVA, "teacher"), member(602, KIM, "teacher"),
        member(72, BELOVA, "teacher"),
    ]
    return school


def main():
    if not has_browser():
        return SKIPPED
    set_clock(MORNING.replace(hour=10))
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data", empty=True) as node:
        bring_in(node, directory, tables())
        with Portal(node, directory) as portal:
            people = {"teacher": SOKOLOVA, "leader": BELOVA, "pupil": 3001}
            return run("office_day.js", directory, portal, **office(node, "head", "deputy", "secretary"), **people)


if __name__ == "__main__":
    sys.exit(main())
