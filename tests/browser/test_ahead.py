#!/usr/bin/env python3
"""What an own device fetches ahead, in the school of test_evening.py. A third quarter begins on 1 December."""
import sys
import tempfile

from little_school import SKIPPED, bring_in, has_browser, office, run, set_clock
from alone import Node
from test_evening import EVENING, ISAEVA, LAPINA, MOTHER, SUBSTITUTE, fill, tables
from test_portal import Portal


def main():
    if not has_browser():
        return SKIPPED
    set_clock(EVENING)
    school = tables()
    third = {"sourcedId": "third", "type": "term", "startDate": "2026-12-01", "endDate": "2027-03-19"}
    school["academicSessions"].append(third)
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data", empty=True) as node:
        bring_in(node, directory, school)
        staff = office(node, "deputy")
        fill(node, staff["deputy"])
        with Portal(node, directory) as portal:
            people = {"mother": MOTHER, "lapina": LAPINA, "isaeva": ISAEVA, "other": SUBSTITUTE}
            return run("ahead.js", directory, portal, **people, **staff)


if __name__ == "__main__":
    sys.exit(main())
