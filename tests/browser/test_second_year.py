#!/usr/bin/env python3
"""In August the head opens the next school year in the portal."""
import sys
import tempfile

from little_school import AUTUMN, SKIPPED, bring_in, has_browser, office, run, set_clock
from alone import Node
from test_import import two_years
from test_portal import Portal

SUMMER = AUTUMN.replace(2027, 8, 10)


def main():
    if not has_browser():
        return SKIPPED
    with tempfile.TemporaryDirectory() as directory:
        set_clock(AUTUMN)
        with Node(f"{directory}/data", empty=True) as node:
            bring_in(node, directory, two_years(AUTUMN.year)[0])
        set_clock(SUMMER)
        with Node(f"{directory}/data", empty=True) as node, Portal(node, directory) as portal:
            return run("second_year.js", directory, portal, **office(node, "head", "deputy", "secretary"))


if __name__ == "__main__":
    sys.exit(main())
