#!/usr/bin/env python3
"""A deputy's morning: Thursday 19 November 2026, at 7:40 of the school. Each weekday has the same lessons."""
import datetime
import sys
import tempfile

from little_school import SKIPPED, bring_in, has_browser, office, run, set_clock
from alone import Node
from test_evening import tables as evening_tables
from test_portal import Portal

MORNING = datetime.datetime(2026, 11, 19, 4, 40, tzinfo=datetime.timezone.utc)
TEACHERS = dict(enumerate(("Соколова Елена Викторовна", "Лунина Кира Олеговна", "Орехова Тамара Ивановна",
                           "Титов Андрей Николаевич", "Власова Нина Петровна", "Белова Надежда Алексеевна",
                           "Алиева Мадина Хасановна", "Ким Вера Сергеевна", "Агеева Ольга Павловна"), 201))
SOKOLOVA, LUNINA, OREKHOVA, TITOV, VLASOVA, BELOVA, ALIEVA, KIM, AGEEVA = TEACHERS
CLASSES = {"3В": 33, "5А": 51, "6Б": 62, "7Б": 72, "8А": 81, "9Б": 92}
# Each has its class, group, subject, teacher, room and bells. Their ids count from 501.
PAGES = dict(enumerate((
    ("9Б", 0, "Математика", SOKOLOVA, "24", [1, 5]),
    ("5А", 0, "Математика", SOKOLOVA, "24", [2]),
    ("7Б", 0, "Математика", SOKOLOVA, "24", [3]),
    ("8А", 0, "Математика", SOKOLOVA, "24", [4]),
    ("6Б", 0, "Математика", OREKHOVA, "25", [3, 4]),
    ("3В", 0, "Математика", OREKHOVA, "25", [2]),
    ("5А", 0, "История", TITOV, "35", [3]),
    ("8А", 0, "История", TITOV, "35", [5]),
    ("7Б", 0, "Биология", VLASOVA, "38", [5]),
    ("8А", 0, "Биология", VLASOVA, "38", [2]),
    ("5А", 0, "Русский язык", BELOVA, "21", [1]),
    ("7Б", 0, "Русский язык", BELOVA, "21", [2, 4]),
    ("9Б", 0, "Русский язык", BELOVA, "21", [3]),
    ("6Б", 1, "Английский язык", ALIEVA, "31", [2]),
    ("6Б", 2, "Английский язык", LUNINA, "32", [2]),
    ("8А", 1, "Английский язык", ALIEVA, "31", [3]),
    ("8А", 2, "Английский язык", LUNINA, "32", [3]),
    ("9Б", 0, "Английский язык", KIM, "33", [2, 4]),
    ("3В", 0, "Литературное чтение", AGEEVA, "7", [1]),
), 501))


def tables(teachers=TEACHERS, classes=CLASSES, pages=PAGES):
    def user(number, role, name):
        return {"sourcedId": str(number), "role": role,
                **dict(zip(("familyName", "givenName", "middleName"), name.split()))}

    def member(where, who, role="student"):
        return {"classSourcedId": str(where), "userSourcedId": str(who), "role": role}

    def pupil(title, group):
        return 1000 + 10 * classes[title] + group

    pupils = [(title, group) for title in classes for group in (1, 2)]
    return {
        **evening_tables(),
        "courses": [{"sourcedId": name, "title": name} for name in dict.fromkeys(page[2] for page in pages.values())],
        "users": [
            *(user(role, role, "Закриева Роза Умаровна") for role in ("head", "deputy", "secretary")),
            *(user(number, "teacher", name) for number, name in teachers.items()),
            *(user(pupil(*one), "student", "Дадаев " + ("Имран", "Умар")[one[1] - 1]) for one in pupils),
        ],
        "classes": [
            *({"sourcedId": str(number), "classType": "homeroom", "title": title} for title, number in classes.items()),
            *({"sourcedId": str(page), "classType": "scheduled", "courseSourcedId": subject,
               **({"title": f"{title}, группа {group}"} if group else {"classSourcedId": str(classes[title])})}
              for page, (title, group, subject, *_) in pages.items()),
        ],
        "enrollments": [
            *(member(classes[title], pupil(title, group)) for title, group in pupils),
            *(member(page, pupil(title, group)) for page, (title, group, *_) in pages.items() if group),
            *(member(page, about[3], "teacher") for page, about in pages.items()),
        ],
        "timetable": [
            {"classSourcedId": str(page), "weekday": weekday, "slot": slot, "room": about[4]}
            for page, about in pages.items() for weekday in range(1, 6) for slot in about[5]
        ],
    }


def main():
    if not has_browser():
        return SKIPPED
    set_clock(MORNING)
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data", empty=True) as node:
        bring_in(node, directory, tables())
        with Portal(node, directory) as portal:
            return run("morning.js", directory, portal, **office(node, "deputy", "secretary"))


if __name__ == "__main__":
    sys.exit(main())
