#!/usr/bin/env python3
"""The head blocks the names of two pupils and a teacher who have left, while another teacher has their page open."""
import sys
import tempfile

from little_school import AUTUMN, SKIPPED, bring_in, has_browser, office, run, set_clock
from alone import Node
from test_import import year_of
from test_portal import Portal

TEACHER, TUTOR, PARENT = 201, 202, 301


def with_leavers():
    tables = year_of(2026, 5)
    for person, role, surname, where in (("105", "student", "Яхъяев", "51"), ("106", "student", "Цакаев", "51"),
                                         ("203", "teacher", "Эльмурзаев", "511")):
        tables["users"].append({"sourcedId": person, "role": role, "familyName": surname, "givenName": "Ясин"})
        tables["enrollments"].append(
            {"classSourcedId": where, "userSourcedId": person, "role": role, "endDate": "2026-11-13"})
    tables["users"].append(
        {"sourcedId": "301", "role": "guardian", "familyName": "Умарова", "agentSourcedIds": ["105"]})
    # The tutor teaches her pupil's subject to a class too.
    tables["classes"].append(
        {"sourcedId": "515", "classType": "scheduled", "courseSourcedId": "cultures", "classSourcedId": "51"})
    tables["enrollments"].append({"classSourcedId": "515", "userSourcedId": "202", "role": "teacher"})
    tables["timetable"].append({"classSourcedId": "515", "weekday": 5, "slot": 3})
    return tables


def main():
    if not has_browser():
        return SKIPPED
    set_clock(AUTUMN)
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data", empty=True) as node:
        bring_in(node, directory, with_leavers())
        with Portal(node, directory) as portal:
            return run("hidden.js", directory, portal, teacher=TEACHER, tutor=TUTOR, parent=PARENT,
                       **office(node, "head", "secretary"))


if __name__ == "__main__":
    sys.exit(main())
