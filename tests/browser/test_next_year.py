#!/usr/bin/env python3
"""In the second year of a school people find this year in the portal, not the last one."""
import sys
import tempfile

from little_school import AUTUMN, SKIPPED, bring_in, has_browser, office, run, set_clock
from alone import Node
from test_import import two_years
from test_portal import Portal

CLASS_TEACHER, PUPIL = 202, 101


def main():
    if not has_browser():
        return SKIPPED
    set_clock(AUTUMN)
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data", empty=True) as node:
        bring_in(node, directory, *two_years(AUTUMN.year - 1))
        with Portal(node, directory) as portal:
            return run("next_year.js", directory, portal, teacher=CLASS_TEACHER, pupil=PUPIL, **office(node, "head"))


if __name__ == "__main__":
    sys.exit(main())
