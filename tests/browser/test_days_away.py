#!/usr/bin/env python3
"""Pupils who are taught at home, leave and return: their days on the teacher's page, and orders that come late."""
import sys
import tempfile

from little_school import AUTUMN, SKIPPED, bring_in, has_browser, office, run, set_clock
from alone import Node
from test_import import enrol, two_years
from test_portal import Portal

PUPILS = {107: ("Гайрбекова", "София"), 108: ("Бисултанов", "Имран"), 109: ("Закриева", "Милана"),
          110: ("Лебедев", "Никита")}


def main():
    if not has_browser():
        return SKIPPED
    years = two_years(AUTUMN.year - 1)
    for tables, homeroom in zip(years, ("51", "61")):
        tables["users"] += [{"sourcedId": str(pupil), "role": "student", "familyName": surname, "givenName": name}
                            for pupil, (surname, name) in PUPILS.items()]
        enrol(tables, homeroom, *PUPILS)
    set_clock(AUTUMN)
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data", empty=True) as node:
        bring_in(node, directory, *years)
        with Portal(node, directory) as portal:
            return run("days_away.js", directory, portal, teacher=201, visitor=202, **office(node, "head"))


if __name__ == "__main__":
    sys.exit(main())
