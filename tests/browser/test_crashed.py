#!/usr/bin/env python3
"""An entry crashes the node, and a real browser holds it while the administrator takes the manual's way on."""
import pathlib
import re
import subprocess
import sys
import tempfile

from little_school import SKIPPED, has_browser, here
from alone import ROOT, SECRETARY
from cluster import await_leader, found
from crashing import FATAL_ID, plant, start_until_stopped
from restores import restore, save, start_alone
from test_portal import Portal


def take_id(node):
    """By the command of the manual, with what the node's log says."""
    log = pathlib.Path(node.errors.name).read_text(encoding="utf-8")
    school, entry_id = re.search(r"the entry that crashes the node: .* school=(\d+) entry_id=(\w+)", log).groups()
    command = re.search(r"echo '.*entryId.*\n.*", (ROOT / "docs/operating/repair.md").read_text(encoding="utf-8"))[0]
    command = command.replace("SCHOOL", school).replace("ID", entry_id)
    command = command.replace("district", f"{node.tls} --endpoint 127.0.0.1:{node.port}")
    assert subprocess.run(["sh", "-c", command], check=False).returncode == 1


def go_on(node, portal, directory):
    portal.__exit__()
    restore(node, save(node, directory / "backup"))
    take_id(node)
    portal.__enter__()


def browse(node, portal, directory):
    """Does what crashed.js asks for by a line, and answers with one."""
    steps = {"do crash\n": lambda: start_until_stopped([node]), "do restore\n": lambda: go_on(node, portal, directory)}
    output = directory / "output"
    output.write_text(f"http://127.0.0.1:{portal.port}/\n  secretary  {portal.code(SECRETARY, 'secretary')}\n",
                      encoding="utf-8")
    with subprocess.Popen(["node", here / "crashed.js", output, str(FATAL_ID)], stdin=subprocess.PIPE,
                          stdout=subprocess.PIPE, text=True) as browser:
        for line in browser.stdout:
            if line in steps:
                steps[line]()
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
            node.stop()
            plant(node)
            start_alone(node)
            with Portal(node, directory) as portal:
                return browse(node, portal, directory)


if __name__ == "__main__":
    sys.exit(main())
