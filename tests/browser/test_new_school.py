#!/usr/bin/env python3
"""The head of a school that is registered and otherwise empty signs in, and goes step by step to the first lesson."""
import sys
import tempfile

from google.protobuf.json_format import MessageToJson

from little_school import AUTUMN, SKIPPED, ctl, has_browser, run, set_clock
from alone import HEAD, Node, school_pb2
from test_portal import Portal


def main():
    if not has_browser():
        return SKIPPED
    set_clock(AUTUMN)
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data", empty=True) as node:
        appointed = node.request()
        node.grant(appointed, HEAD, school_pb2.ROLE_HEAD)
        ctl(node, "founder", "append", text=MessageToJson(node.registration(node.school)) + MessageToJson(appointed))
        with Portal(node, directory) as portal:
            return run("new_school.js", directory, portal, head=HEAD)


if __name__ == "__main__":
    sys.exit(main())
