#!/usr/bin/env python3
"""Two of three nodes die and come back, while people have the portal open in a real browser."""
import pathlib
import subprocess
import sys
import tempfile

from little_school import SKIPPED, has_browser, here  # First: it finds the others.
from alone import HEAD, TEACHER, Count, append_surely
from cluster import agree, await_leader, wait_for
from partition import wired_school
from test_portal import GUARDIAN, Portal, register_guardian

OFFSET_MINUTES = 180  # Of the little school.


def browse(count, portal, directory, others):
    """cut_off.js says «die» or «return» for the other nodes, and what is good by «ok» or «FAIL»."""
    output = pathlib.Path(directory, "output")
    people = {"teacher": TEACHER, "parent": GUARDIAN, "head": HEAD}
    codes = "".join(f"  {login}  {portal.code(person, login)}\n" for login, person in people.items())
    output.write_text(f"http://127.0.0.1:{portal.port}/\n{codes}", encoding="utf-8")
    with subprocess.Popen(["node", here / "cut_off.js", output, str(OFFSET_MINUTES)], stdout=subprocess.PIPE, text=True) as browser:
        for line in browser.stdout:
            if line in ("die\n", "return\n"):
                for node in others:
                    node.kill()
                    if line == "return\n":
                        node.start()
            elif line.startswith(("ok ", "FAIL ")):
                count.expect(line[5:].strip(), line.startswith("ok"))
            else:
                print(line, end="")
    count.expect("the browser ends", browser.returncode == 0)


def main():
    if not has_browser():
        return SKIPPED
    count = Count()
    with tempfile.TemporaryDirectory() as directory, wired_school(directory) as wires:
        leader = await_leader(wires.nodes)
        register_guardian(leader)
        append_surely(leader.channel("frontend"), leader.mark(5, topic="Дроби"))
        wait_for(lambda: agree(wires.nodes))
        with Portal(wires.nodes[0], directory, others=wires.nodes[1:]) as portal:
            browse(count, portal, directory, wires.nodes[1:])
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
