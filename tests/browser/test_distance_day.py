#!/usr/bin/env python3
"""A teacher, a pupil and his mother live a distance day by the Russian help.

The school is that of test_evening.py. It is Wednesday at 9:20, and algebra has begun in 7А."""
import sys
import tempfile

from little_school import SKIPPED, bring_in, has_browser, office, run, set_clock
from alone import Node
from test_evening import EVENING, HISTORY, LAPINA, MOTHER, UMAR, hold, tables
from test_portal import Portal


def main():
    if not has_browser():
        return SKIPPED
    set_clock(EVENING.replace(hour=6, minute=20))
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data", empty=True) as node:
        bring_in(node, directory, tables())
        # «Школа» shows its calendar only after the year's first lesson.
        hold(node, HISTORY, 20261117, 1)
        with Portal(node, directory) as portal:
            people = {"teacher": LAPINA, "pupil": UMAR, "mother": MOTHER, **office(node, "head")}
            return run("distance_day.js", directory, portal, **people)


if __name__ == "__main__":
    sys.exit(main())
