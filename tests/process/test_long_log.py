"""A node with a long log starts again at once, and a new node copies the log while clients write.

    ZHURNAL_ENTRIES=n   so many entries; 60000 by default. With 1000000 it takes some minutes"""
import itertools
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import threading
import time

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import HEAD, Count, append, call, entry_pb2, journal_pb2, school_pb2
from cluster import SCHOOL, Member, agree, found, free_ports, member, wait_for
from waits import SLOWDOWN

ENTRIES = int(os.environ.get("ZHURNAL_ENTRIES", "60000"))
WAIT_S = (120 + ENTRIES // 1000) * SLOWDOWN
GET_ACCESS = "/zhurnal.v1.JournalService/GetAccess"


class Writer(threading.Thread):
    """Writes one entry after the other, and notes how long each took. Each registers another person: a fast machine
    would soon have recorded as many marks of one pupil as there may be."""

    persons = itertools.count(1)

    def __init__(self, node):
        super().__init__(daemon=True)
        self.node, self.ends, self.took_ms, self.failures = node, False, [], []

    def run(self):
        channel = self.node.channel("frontend")
        while not self.ends:
            began = time.monotonic()
            try:
                append(channel, self.node.persons([next(self.persons)]))
                self.took_ms.append((time.monotonic() - began) * 1000)
            except grpc.RpcError as error:
                self.failures.append(error.details())
                time.sleep(0.1)

    def percentile(self, share):
        return sorted(self.took_ms)[int(len(self.took_ms) * share)] if self.took_ms else None


class Reader(threading.Thread):
    """Asks a new node for the head's rights from its first moment on, and notes what it gets."""

    def __init__(self, node):
        super().__init__(daemon=True)
        self.node, self.ends, self.answers = node, False, set()

    def run(self):
        request = journal_pb2.GetAccessRequest(school=SCHOOL, actor=entry_pb2.Actor(person=HEAD))
        while not self.ends:
            try:
                channel = self.node.channel("frontend")
                while not self.ends:
                    answer = journal_pb2.GetAccessResponse.FromString(call(channel, GET_ACCESS, request))
                    self.answers.add(tuple(grant.role for grant in answer.grants))
            except grpc.RpcError:
                time.sleep(0.002)


def measure(node, seconds):
    writer = Writer(node)
    writer.start()
    time.sleep(seconds)
    writer.ends = True
    writer.join()
    return writer


def applied_at_start(node):
    """The index up to which the node found its views at its last start."""
    said = pathlib.Path(node.errors.name).read_text(encoding="utf-8")
    return int(re.findall(r"the node starts: .* applied=(\d+)", said)[-1])


def seconds_to_start(node):
    """Until it takes a write."""
    request = node.mark(5)
    began = time.monotonic()
    node.start()
    wait_for(lambda: append(node.channel("frontend"), request, timeout=WAIT_S), WAIT_S)
    return time.monotonic() - began


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as temporary:
        here = pathlib.Path(temporary)
        first, = found(here, ids=("a1",))
        with first:
            wait_for(lambda: first.group().leader)
            first.found_school()
            first.stop()
            subprocess.run(["long_log", first.data / "log", str(SCHOOL), str(ENTRIES)], check=True)
            print(f"the first start applies {ENTRIES} entries: {seconds_to_start(first):.1f} s", flush=True)
            applied = first.group().applied_index
            first.stop()
            print(f"the next start: {seconds_to_start(first):.2f} s", flush=True)
            count.expect("a node with a long log applies no entry again at a start",
                         applied_at_start(first) >= applied > ENTRIES, applied_at_start(first), applied)
            before = measure(first, 3)
            new = Member(here, "a2", free_ports(1)[0])
            new.configure()
            new.start("--join", f"127.0.0.1:{first.port}", "--node", "a2")
            with new:
                writer = Writer(first)
                writer.start()
                reader = Reader(new)
                reader.start()
                began = time.monotonic()
                code, said = member([first], "add", f"a2=127.0.0.1:{new.port}", timeout=WAIT_S)
                copied_s = time.monotonic() - began
                writer.ends = True
                writer.join()
                count.expect("a new node copies it while clients write", code == 0 and not writer.failures,
                             f"{copied_s:.1f} s,", writer.failures[:3], said)
                for what, each in (("before", before), ("during", writer)):
                    print(f"writes {what} the copy: {len(each.took_ms)}, p50 {each.percentile(0.5):.1f} ms, "
                          f"p99 {each.percentile(0.99):.1f} ms", flush=True)
                count.expect("both have the same digest", wait_for(lambda: agree([first, new]), WAIT_S))
                wait_for(lambda: reader.answers)
                reader.ends = True
                reader.join()
                count.expect("the new node answers no reads before it has the journal",
                             reader.answers == {(school_pb2.ROLE_HEAD,)}, reader.answers)
    return count.end()


sys.exit(main())
