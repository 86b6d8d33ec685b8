#!/usr/bin/env python3
"""The page for the founder, in a small school that signs its quarters in January. The browser's part is founder.js."""
import pathlib
import subprocess
import sys
import tempfile

from little_school import AUTUMN, SKIPPED, bring_in, ctl, facts, has_browser, office, run, set_clock
from alone import Node
from test_council import small_school
from test_portal import Portal


def is_verified(node, file):
    try:
        ctl(node, "auditor", "verify", "--school", str(node.school), "--against", file)
    except subprocess.CalledProcessError:
        return False
    return True


def the_inspector_takes_every_form(node, folder):
    """The browser has left the saved page, and the text of its QR code."""
    for name in ("printed.html", "printed.txt"):
        ctl(node, "auditor", "print", "founder", str(node.school), "--school", str(node.school), "-o", folder / name)
    for name in ("saved.html", "scanned.txt", "printed.html", "printed.txt"):
        assert is_verified(node, folder / name), name
    origin, size, *rest = (folder / "scanned.txt").read_text().split("\n")
    (folder / "forged.txt").write_text("\n".join([origin, str(int(size) - 1), *rest]))
    assert not is_verified(node, folder / "forged.txt")
    kinds = [issued["printoutKind"] for issued in facts(node, "printoutIssued")]
    assert kinds == ["PRINTOUT_KIND_FOUNDER"] * 2, kinds


def main():
    if not has_browser():
        return SKIPPED
    set_clock(AUTUMN.replace(2027, 1, 18))
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data", empty=True) as node:
        bring_in(node, directory, small_school())
        with Portal(node, directory) as portal:
            if run("founder.js", directory, portal, **office(node, "head", "deputy")):
                return 1
        the_inspector_takes_every_form(node, pathlib.Path(directory))
    return 0


if __name__ == "__main__":
    sys.exit(main())
