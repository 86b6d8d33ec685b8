"""A disk that does not answer. A stop then ends like a crash, and no acknowledged entry is lost. The test does not
need such a disk: it holds LMDB's lock for writing, which looks the same to the node."""
import pathlib
import re
import signal
import sys
import tempfile
import threading

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import ROOT, WAIT_S, Count, Node, append
from damaged import Hung
from waits import wait_for

FATAL = 3
SLOW_MS = 500
LARGE, WRITES = 900_000, 4  # The log's database gets about 1 MiB of writes at once.


def append_in_vain(node):
    """Sends a large write that gets no answer while the disk hangs, and does not wait for it."""
    def run():
        try:
            append(node.channel("frontend"), node.mark(5, topic="x" * LARGE))
        except grpc.RpcError:
            pass
    threading.Thread(target=run, daemon=True).start()


def ends_before_systemd_kills():
    """An alarm ends the stop of a node whose disk hangs."""
    alarms = re.findall(r"STOP_MAX_S = (\d+)", (ROOT / "node/daemon/daemon_private.h").read_text(encoding="utf-8"))
    killed = re.search(r"TimeoutStopSec=(\d+)", (ROOT / "deploy/zhurnald.service").read_text(encoding="utf-8"))[1]
    return max(map(int, alarms)) < int(killed)


def output(node):
    return pathlib.Path(f"{node.data}.log").read_text(encoding="utf-8")


def says(node, words):
    """On a busy machine, a write takes a while to reach the disk."""
    return wait_for(lambda: words in output(node))


def run(count, data):
    parts = {"log": "log", "views": "views/1"}
    nodes = {part: Node(data / part).__enter__() for part in parts}
    indexes = {part: append(node.channel("frontend"), node.mark(5)).index
               for part, node in nodes.items()}
    hung = {part: Hung(nodes[part].data / path) for part, path in parts.items()}
    for node in nodes.values():
        for _ in range(WRITES):
            append_in_vain(node)
    wait_for(lambda: nodes["views"].status().groups[0].committed_index > indexes["views"])
    slow = nodes["log"]
    count.expect("a slow disk is logged while it hangs", says(slow, "the disk is slow"))
    count.expect("Status shows the slow flush", wait_for(lambda: slow.status().slowest_flush_ms > SLOW_MS))
    for node in nodes.values():
        node.process.send_signal(signal.SIGTERM)
    for part, node in nodes.items():
        code = node.process.wait(WAIT_S)
        count.expect(f"{part}: a stop ends although the disk hangs", code == FATAL, code)
        count.expect("the log names the disk as the reason", "a disk did not answer in time" in output(node))
        node.__exit__()
        hung[part].release()
        with Node(node.data) as again:
            again.await_applied()
            kept = {record.index for record in again.replay()}
            count.expect("the acknowledged entry is there", indexes[part] in kept)
            count.expect("the next stop ends with exit code 0", again.stop() == 0)


def main():
    count = Count()
    count.expect("a stop ends before systemd kills the node", ends_before_systemd_kills())
    with tempfile.TemporaryDirectory() as temporary:
        run(count, pathlib.Path(temporary))
    return count.end()


sys.exit(main())
