#!/usr/bin/env python3
"""A diary stays open in a real browser while the journal is restored."""
import pathlib
import subprocess
import sys
import tempfile

from little_school import SKIPPED, has_browser, here
from alone import YEAR_BEGINS, PUPIL, append
from cluster import await_leader, found
from restores import restore, save
from test_portal import GUARDIAN, Portal, register_guardian


def mark(node, number):
    request = node.mark(number)
    for event in request.draft.events:
        event.day = YEAR_BEGINS
    append(node.channel("frontend"), request)


def browse(node, portal, directory):
    """Does what restore.js asks for by a line, and answers with one."""
    steps = {"mark": lambda number: mark(node, int(number)),
             "save": lambda: save(node, directory / "backup"),
             "restore": lambda: restore(node, directory / "backup")}
    output = directory / "output"
    output.write_text(f"http://127.0.0.1:{portal.port}/\n  parent  {portal.code(GUARDIAN, 'parent')}\n", encoding="utf-8")
    with subprocess.Popen(["node", here / "restore.js", output, str(PUPIL), str(YEAR_BEGINS)], stdin=subprocess.PIPE,
                          stdout=subprocess.PIPE, text=True) as browser:
        for line in browser.stdout:
            if line.startswith("do "):
                _, step, *arguments = line.split()
                steps[step](*arguments)
                print("done", file=browser.stdin, flush=True)
            else:
                print(line, end="")
    return browser.returncode


def main():
    if not has_browser():
        return SKIPPED
    with tempfile.TemporaryDirectory() as directory:
        directory = pathlib.Path(directory)
        (node,) = found(directory, ids=("a1",))
        with node:
            await_leader([node]).found_school()
            register_guardian(node)
            with Portal(node, directory) as portal:
                return browse(node, portal, directory)


if __name__ == "__main__":
    sys.exit(main())
