"""Clusters whose nodes find damage while clients write, for tests in Python."""
import ctypes
import itertools
import struct
import threading
import time

import grpc

from alone import append, append_surely
from cluster import agree, await_leader, wait_for

START_AGAIN = 3
LMDB = ctypes.CDLL("liblmdb.so.0")
DAMAGED = 20  # The index of the record that flip_some() damages.


class Around:
    """Starts nodes again, and writes all the time."""

    def __init__(self, nodes):
        # Certificates are read now, because the files may be taken away meanwhile.
        self.turns = itertools.cycle([(node, node.channel("frontend")) for node in nodes])
        self.nodes, self.ends, self.written = nodes, False, 0
        self.threads = [threading.Thread(target=run, daemon=True) for run in (self.supervise, self.write)]

    def __enter__(self):
        for thread in self.threads:
            thread.start()
        return self

    def __exit__(self, *_):
        self.ends = True
        for thread in self.threads:
            thread.join()

    def supervise(self):
        while not self.ends:
            for node in self.nodes:
                if node.process.poll() == START_AGAIN:
                    node.start()
            time.sleep(0.05)

    def write(self):
        while not self.ends:
            node, channel = next(self.turns)
            try:
                append(channel, node.mark(5), timeout=2)
                self.written += 1
            except grpc.RpcError:
                time.sleep(0.01)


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


def follower_of(nodes):
    leader = await_leader(nodes)
    return next(node for node in nodes if node is not leader)


def change(data, index, place_of, change_byte):
    """Changes a byte for every copy that the database has of one record. The node may be running."""
    head = struct.pack(">Q", index) + bytes([1, 1, 0, 0])
    with open(data / "log" / "data.mdb", "r+b") as file:
        content = file.read()
        at = content.find(head)
        assert at >= 0
        while at >= 0:
            file.seek(place_of(at))
            file.write(bytes([change_byte(content[place_of(at)])]))
            at = content.find(head, at + 1)


def flip_some(data, index=DAMAGED):
    change(data, index, lambda at: at + 60, lambda byte: byte ^ 1)


def spoil_page(data, index):
    """The page of the database that has the record is none of a table any more: its flags are 0."""
    change(data, index, lambda at: at // 4096 * 4096 + 10, lambda byte: 0)


def restart(nodes, node, between=lambda: None):
    """After this and a write, the database has all older records. Until then they are in the write-ahead file.
    The node has acknowledged that write, so the leader can tell if its data goes back behind it."""
    node.stop()
    between()
    node.start()
    wait_for(lambda: node.group().leader and agree(nodes))
    index = append_surely(node.channel("frontend"), node.mark(5)).index
    # A node may get entries for seconds before its own stream to the leader is open.
    wait_for(lambda: (leader := await_leader(nodes)) is node or leader.member(node.id).match_index >= index)
