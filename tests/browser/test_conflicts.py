#!/usr/bin/env python3
"""«Накладки» and a teacher who returns early, in the school and on the morning of test_morning.py."""
import sys
import tempfile

from little_school import SKIPPED, bring_in, has_browser, office, run, set_clock
from alone import Node, append_surely, school_pb2
from test_morning import MORNING, tables
from test_portal import Portal


def leave_families_unreached(node):
    request = node.request()
    request.draft.actor.role = school_pb2.ROLE_SYSTEM
    request.draft.events.add(day=20261123, families_unreached={
        "through_index": 1, "changed_day": 20261124, "families": 420, "unreached": 37, "unsubscribed": 12,
        "is_mailbox_closed": True})
    append_surely(node.channel("frontend"), request)


def main():
    if not has_browser():
        return SKIPPED
    set_clock(MORNING)
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data", empty=True) as node:
        bring_in(node, directory, tables())
        leave_families_unreached(node)
        with Portal(node, directory) as portal:
            return run("conflicts.js", directory, portal, **office(node, "deputy", "secretary"))


if __name__ == "__main__":
    sys.exit(main())
