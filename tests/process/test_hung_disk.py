"""A disk that does not answer. A stop then ends like a crash, and no acknowledged entry is lost. The test does not
need such a disk: it holds LMDB's lock for writing, which looks the same to the node."""
import ctypes
import pathlib
import signal
import subprocess
import sys
import tempfile
import threading
import time

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import Count, Node, append
from waits import wait_for

FATAL = 3
STOP_S = 25  # Longest time for a stop: deploy/zhurnald.service kills the node after 30 s.
ARRIVES_S = 2
SLOW_MS = 500
LARGE, WRITES = 900_000, 4  # The log's database gets about 1 MiB of writes at once.
LMDB = ctypes.CDLL("liblmdb.so.0")


class Hung:
    """Blocks all writes of the database at `path`."""

    def __init__(self, path):
        self.env, self.txn = ctypes.c_void_p(), ctypes.c_void_p()
        failed = (LMDB.mdb_env_create(ctypes.byref(self.env))
                  or LMDB.mdb_env_open(self.env, str(path).encode(), 0, 0o600)
                  or LMDB.mdb_txn_begin(self.env, None, 0, ctypes.byref(self.txn)))
        if failed:
            raise OSError(f"mdb: {failed}")

    def release(self):
        LMDB.mdb_txn_abort(self.txn)
        LMDB.mdb_env_close(self.env)


def append_in_vain(node):
    """Sends a large write that gets no answer while the disk hangs, and does not wait for it."""
    def run():
        try:
            append(node.channel("frontend"), node.mark(5, topic="x" * LARGE), STOP_S)
        except grpc.RpcError:
            pass
    threading.Thread(target=run, daemon=True).start()


def exit_code(node):
    try:
        return node.process.wait(STOP_S)
    except subprocess.TimeoutExpired:
        return "none"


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
    time.sleep(ARRIVES_S)
    slow = nodes["log"]
    count.expect("a slow disk is logged while it hangs", says(slow, "the disk is slow"))
    count.expect("Status shows the slow flush", slow.status().slowest_flush_ms > SLOW_MS)
    for node in nodes.values():
        node.process.send_signal(signal.SIGTERM)
    for part, node in nodes.items():
        code = exit_code(node)
        count.expect(f"{part}: a stop ends although the disk hangs", code == FATAL, code)
        count.expect("the log names the disk as the reason", "a disk did not answer in time" in output(node))
        node.__exit__()
        hung[part].release()
        with Node(node.data) as again:
            kept = {record.index for record in again.replay()}
            count.expect("the acknowledged entry is there", indexes[part] in kept)
            count.expect("the next stop ends with exit code 0", again.stop() == 0)


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as temporary:
        run(count, pathlib.Path(temporary))
    return count.end()


sys.exit(main())
