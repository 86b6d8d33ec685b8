#!/usr/bin/env python3
"""A small school ends its year in June, and holds its retakes in October."""
import os
import re
import sys
import tempfile

from little_school import AUTUMN, SKIPPED, bring_in, has_browser, here, office, run, set_clock
from alone import Node
from test_import import enrol, year_of
from test_portal import Portal

TEACHER, COLLEAGUE, DEBTOR = 201, 202, 712
CLASSES = {
    41: ("4А", "Агеева Мария", "Баранов Кирилл"),
    71: ("7А", "Алиева Луиза", "Белкин Егор", "Жуков Илья", "Ким Артём", "Рогов Марк"),
    72: ("7К", "Волкова Дарья", "Титов Глеб"),
    91: ("9А", "Ахмадов Рамзан", "Гусев Матвей", "Демина Алиса"),
    92: ("9Б", "Антонов Лев", "Юсупова Малика"),
    11: ("11А", "Осипова Ульяна", "Пак Роман"),
}


def small_school():
    """Class 71 has the pupils 711, 712 …, and the page 7100."""
    tables = year_of(2026, 5)
    tables["users"] = [user for user in tables["users"] if user["role"] not in ("student", "guardian")]
    tables.update(classes=[], enrollments=[], timetable=[])
    for term in tables["academicSessions"][1:]:
        term["grades"] = "1-11"
    for number, (title, *names) in CLASSES.items():
        home, page = str(number), f"{number}00"
        tables["classes"] += [
            {"sourcedId": home, "classType": "homeroom", "title": title, "shift": 2 if title == "7К" else 1},
            {"sourcedId": page, "classType": "scheduled", "courseSourcedId": "mathematics", "classSourcedId": home}]
        enrol(tables, page, TEACHER, role="teacher")
        for pupil, name in enumerate(names, number * 10 + 1):
            family, given = name.split()
            tables["users"].append(
                {"sourcedId": str(pupil), "role": "student", "familyName": family, "givenName": given})
            enrol(tables, home, pupil)
    enrol(tables, "4100", COLLEAGUE, role="teacher")
    return tables


def stories():
    """Each script with its day, and the cases that are asked for. A case of October needs all of June."""
    case = os.environ.get("ZHURNAL_CASE", "")
    names = re.findall(r"^\t{3}'(.*)',$", (here / "retakes.js").read_text(encoding="utf-8"), re.M)
    if any(re.search(case, name) for name in names):
        return [("council.js", 6, 25, ""), ("retakes.js", 10, 13, case)]
    return [("council.js", 6, 25, case)]


def main():
    if not has_browser():
        return SKIPPED
    with tempfile.TemporaryDirectory() as directory:
        set_clock(AUTUMN.replace(2027, 5, 24))
        with Node(f"{directory}/data", empty=True) as node:
            bring_in(node, directory, small_school())
        for script, month, day, case in stories():
            os.environ["ZHURNAL_CASE"] = case
            set_clock(AUTUMN.replace(2027, month, day))
            with Node(f"{directory}/data", empty=True) as node, Portal(node, directory) as portal:
                people = office(node, "head", "deputy")
                if run(script, directory, portal, teacher=TEACHER, colleague=COLLEAGUE, pupil=DEBTOR, **people):
                    return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
