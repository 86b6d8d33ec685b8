#!/usr/bin/env python3
"""«Накладки» and a teacher who returns early, in the school and on the morning of test_morning.py."""
import sys
import tempfile

from little_school import SKIPPED, bring_in, has_browser, office, run, set_clock
from alone import Node
from test_morning import MORNING, tables
from test_portal import Portal


def main():
    if not has_browser():
        return SKIPPED
    set_clock(MORNING)
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data", empty=True) as node:
        bring_in(node, directory, tables())
        with Portal(node, directory) as portal:
            return run("conflicts.js", directory, portal, **office(node, "deputy", "secretary"))


if __name__ == "__main__":
    sys.exit(main())
