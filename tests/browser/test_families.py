#!/usr/bin/env python3
"""Messages to families and reasons for absences, in a school on a Monday in November."""
import sys
import tempfile

from little_school import AUTUMN, SKIPPED, bring_in, facts, has_browser, office, run, set_clock
from alone import Node
from test_import import enrol, two_years
from test_portal import Portal


def main(script="families.js", users=(), **people):
    if not has_browser():
        return SKIPPED
    set_clock(AUTUMN)
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data", empty=True) as node:
        school, _ = two_years(AUTUMN.year)
        enrol(school, "52", 201, role="teacher")  # She leads both classes.
        school["users"] += [
            {"sourcedId": "301", "role": "guardian", "familyName": "Воскресенская", "givenName": "Александра",
             "middleName": "Константиновна"},
            {"sourcedId": "107", "role": "student", "familyName": "Воскресенский", "agentSourcedIds": ["301"]},
            *users]
        enrol(school, "51", 107)
        bring_in(node, directory, school)
        added = [user["sourcedId"] for user in users]
        guardian = next(link["guardian"] for link in facts(node, "guardianLinked")
                        if link["pupil"] == "101" and link["guardian"] not in added)
        with Portal(node, directory) as portal:
            return run(script, directory, portal, teacher=201, english=202, guardian=guardian, neighbour=301,
                       **office(node, "head", "secretary"), **people)


if __name__ == "__main__":
    sys.exit(main())
