#!/usr/bin/env python3
"""A teacher is away for two years, and others take her pages and her class."""
import sys
import tempfile

from little_school import AUTUMN, SKIPPED, bring_in, has_browser, office, run, set_clock
from alone import Node
from test_import import two_years
from test_portal import Portal


def main():
    if not has_browser():
        return SKIPPED
    set_clock(AUTUMN)
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data", empty=True) as node:
        bring_in(node, directory, two_years(AUTUMN.year)[0])
        with Portal(node, directory) as portal:
            return run("long_absence.js", directory, portal, **office(node, "deputy"))


if __name__ == "__main__":
    sys.exit(main())
