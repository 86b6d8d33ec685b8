#!/usr/bin/env python3
"""The teacher's lesson and the warnings of first screens, in the school of test_evening.py, where the head signs in."""
import sys
import tempfile

from little_school import SKIPPED, bring_in, has_browser, office, run, set_clock
from alone import Node
from test_evening import EVENING, ISAEVA, LAPINA, MOTHER, UMAR, fill, tables
from test_portal import Portal


def main():
    if not has_browser():
        return SKIPPED
    set_clock(EVENING)
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data", empty=True) as node:
        bring_in(node, directory, tables())
        staff = office(node, "head", "deputy", "secretary")
        fill(node, staff["deputy"])
        with Portal(node, directory) as portal:
            return run("lesson.js", directory, portal, mother=MOTHER, pupil=UMAR, lapina=LAPINA, isaeva=ISAEVA, **staff)


if __name__ == "__main__":
    sys.exit(main())
