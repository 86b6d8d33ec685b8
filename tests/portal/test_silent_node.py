#!/usr/bin/env python3
"""A call that is under way when its node falls silent goes to another node as soon as a probe has found that out."""
import http.client
import pathlib
import signal
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import TEACHER, Count  # noqa: E402
from cluster import agree, await_leader, found, kill_all, wait_for  # noqa: E402
from test_portal import Portal  # noqa: E402

FILE = f"/api/files/{'ab' * 32}/ROLE_SUBJECT_TEACHER"


def ask_for_file(browser):
    """It gives up before the portal's connection to the node does, which is after 40 seconds of silence."""
    connection = http.client.HTTPConnection("127.0.0.1", browser.port, timeout=35)
    connection.request("GET", FILE, headers={"Cookie": browser.cookie})
    return connection.getresponse().status


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as directory:
        nodes = found(pathlib.Path(directory))
        try:
            leader = await_leader(nodes)
            leader.found_school()
            wait_for(lambda: agree(nodes))
            with Portal(nodes[0], directory, others=nodes[1:]) as portal:
                teacher = portal.signed_in(TEACHER, "teacher")
                # One of them is the node that the portal asks first.
                for node in sorted(nodes, key=lambda each: each is leader):
                    node.process.send_signal(signal.SIGSTOP)
                    status = wait_for(lambda: {ask_for_file(teacher)} - {503, 504})
                    count.expect(f"without node {node.id}, another says that there is no such file", status == {404})
                    node.process.send_signal(signal.SIGCONT)
        finally:
            kill_all(nodes)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
