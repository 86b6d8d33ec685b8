#!/usr/bin/env python3
"""Mathematics is marked by half-years among quarters, on a Monday in April."""
import sys
import tempfile

from little_school import AUTUMN, SKIPPED, bring_in, has_browser, office, run, set_clock
from alone import Node
from test_import import year_of
from test_portal import Portal


def main():
    if not has_browser():
        return SKIPPED
    set_clock(AUTUMN.replace(2027, 4, 12))
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data", empty=True) as node:
        bring_in(node, directory, year_of(AUTUMN.year, 5))
        with Portal(node, directory) as portal:
            return run("half_years.js", directory, portal, teacher="201", pupil="101", **office(node, "deputy"))


if __name__ == "__main__":
    sys.exit(main())
