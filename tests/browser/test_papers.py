#!/usr/bin/env python3
"""June after grade 9: overall marks, the papers of the year, and a pupil who changes school."""
import sys
import tempfile

from little_school import AUTUMN, SKIPPED, bring_in, has_browser, office, run, set_clock
from alone import Node
from test_import import enrol, year_of
from test_portal import Portal


def years():
    """9А also has geometry. 107 has come into 11А, 108 into 9Б, and 109 comes into next year's 10А."""
    old, new, coming = year_of(2025, 8), year_of(2026, 9), year_of(2027, 10)
    new["courses"].append({"sourcedId": "geometry", "title": "Геометрия"})
    new["classes"] += [
        {"sourcedId": "71", "classType": "homeroom", "title": "11А"},
        {"sourcedId": "711", "classType": "scheduled", "courseSourcedId": "mathematics", "classSourcedId": "71"},
        {"sourcedId": "915", "classType": "scheduled", "courseSourcedId": "geometry", "classSourcedId": "91"}]
    coming["classes"] = [{"sourcedId": "72", "classType": "homeroom", "title": "10А"}]
    coming = {**{name: coming[name] for name in ("orgs", "academicSessions", "users", "classes")}, "enrollments": []}
    for tables, pupil, name, where in (new, 107, "Егоров", "71"), (new, 108, "Пак", "92"), (coming, 109, "Юн", "72"):
        tables["users"].append({"sourcedId": str(pupil), "role": "student", "familyName": name, "givenName": "Тихон"})
        enrol(tables, where, pupil)
    for page in "711", "915":
        enrol(new, page, 201, role="teacher")
    return old, new, coming


def main():
    if not has_browser():
        return SKIPPED
    set_clock(AUTUMN.replace(2027, 6, 21))
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data", empty=True) as node:
        bring_in(node, directory, *years())
        with Portal(node, directory) as portal:
            return run("papers.js", directory, portal, teacher=201, tutor=202, **office(node, "head", "secretary"))


if __name__ == "__main__":
    sys.exit(main())
