#!/usr/bin/env python3
"""lost_portal.py [ROUNDS]: the seconds from the loss of a machine until a teacher's open app has recorded a mark.

Three nodes and three portals run on this machine, with and without sub-names. The lost machine has the leader and the
teacher's portal. The programs are found in PATH, and `make test-browser` installs the browser."""
import os
import pathlib
import signal
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
sys.path[:0] = [str(HERE.parent / folder) for folder in ("lib", "browser")]
from cluster import agree, await_leader, found, kill_all, wait_for  # noqa: E402
from portals import District  # noqa: E402
from three_portals import SCHOOL, browse, three_portals  # noqa: E402


def measure(district, rounds):
    lost = []

    def lose(state):
        lost.append(await_leader(district.nodes))
        lost[-1].process.send_signal(signal.SIGSTOP if state == "silent" else signal.SIGKILL)

    def mend():
        lost[-1].kill()
        lost[-1].start()
        wait_for(lambda: agree(district.nodes))

    for has_sub_names in (True, False):
        with three_portals(district, has_sub_names) as (_, plan):
            plan.update(hasSubNames=has_sub_names, rounds=rounds, marks=len(lost))
            if browse(HERE / "lost_portal.js", plan, {"lose": lose, "mend": mend}):
                return 1
    return 0


def main():
    os.environ.setdefault("NODE_PATH", str(HERE.parents[1] / "build" / "npm" / "node_modules"))
    with tempfile.TemporaryDirectory() as directory:
        nodes = found(pathlib.Path(directory))
        try:
            district = District(pathlib.Path(directory), [await_leader(nodes)])
            district.nodes = nodes
            district.found_school(SCHOOL, "Школа")
            return measure(district, int(sys.argv[1]) if len(sys.argv) > 1 else 3)
        finally:
            kill_all(nodes)


if __name__ == "__main__":
    sys.exit(main())
