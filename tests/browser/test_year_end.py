#!/usr/bin/env python3
"""The last days of a school year in grade 9: year marks, exams, «зачёт», and who reads whose pages."""
import sys
import tempfile

from little_school import AUTUMN, SKIPPED, bring_in, has_browser, office, run, set_clock
from alone import Node
from test_import import year_of
from test_portal import Portal

TEACHER, OTHER_TEACHER, PUPIL = 201, 202, 101
SPRING = AUTUMN.replace(2027, 5, 24)


def ending_soon():
    """The example school, whose year ends on 26 May. The pupil 105 has left."""
    tables = year_of(2026, 9)
    next(row for row in tables["classes"] if row["sourcedId"] == "913")["title"] = "Английский, группа 1"
    tables["users"].append({"sourcedId": "105", "role": "student", "familyName": "Яхъяев", "givenName": "Ясин"})
    left = "2027-04-14"
    tables["enrollments"].append({"classSourcedId": "91", "userSourcedId": "105", "role": "student", "endDate": left})
    return tables


def main():
    if not has_browser():
        return SKIPPED
    set_clock(SPRING)
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data", empty=True) as node:
        bring_in(node, directory, ending_soon())
        with Portal(node, directory) as portal:
            return run("year_end.js", directory, portal, teacher=TEACHER, colleague=OTHER_TEACHER, pupil=PUPIL,
                       **office(node, "head"))


if __name__ == "__main__":
    sys.exit(main())
