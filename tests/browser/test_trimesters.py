#!/usr/bin/env python3
"""A small school with trimesters takes the steps of the summer in another order, and some of them twice."""
import sys
import tempfile

from little_school import AUTUMN, SKIPPED, bring_in, has_browser, live, office, set_clock
from alone import Node
from test_council import TEACHER, small_school

DAYS = {"may": (2027, 5, 27), "september": (2027, 9, 3)}
TRIMESTERS = [("2026-09-01", "2026-11-30"), ("2026-12-01", "2027-02-28"), ("2027-03-01", "2027-05-26")]


def main():
    if not has_browser():
        return SKIPPED
    tables = small_school()
    tables["academicSessions"][1:] = [
        {"sourcedId": first, "type": "trimester", "startDate": first, "endDate": last, "grades": "1-11"}
        for first, last in TRIMESTERS]
    with tempfile.TemporaryDirectory() as directory:
        set_clock(AUTUMN.replace(2027, 5, 24))
        with Node(f"{directory}/data", empty=True) as node:
            bring_in(node, directory, tables)
            people = office(node, "head", "deputy")
            node.stop()
        return live("trimesters.js", directory, DAYS, {**people, "teacher": TEACHER})


if __name__ == "__main__":
    sys.exit(main())
