"""The memory that a node allocates (RssAnon) does not grow with its log. The log has a million entries, and some
with hundreds of events that change distant rows. The node rebuilds its views, replays the whole log, and serves a reader
that stops reading. The fill of the report tables must wait, because its cache would count against these limits."""
import os
import pathlib
import subprocess
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import REPLAY, STATUS, Count, Node, append, call, cluster_pb2, log_pb2
from waits import wait_for

# A program with a sanitizer uses ten times the memory and the time. There only what the node does is checked.
SANITIZED = pathlib.Path(os.environ.get("ZHURNAL_BUILD", "")).name in ("asan", "tsan")
ENTRIES = 50_000 if SANITIZED else 1_000_000
CROWDED, EVENTS = 200 if SANITIZED else 2000, 250
FACTS_MAX_KIB = 6 << 10  # What the judge of entries keeps about classes, pages and persons.
TAIL_MAX_KIB = 4 << 10  # The newest entries stay in memory for followers that are a little behind.
WRITES_MAX_KIB, READER_MAX_KIB = 8 << 10, 12 << 10
GROWTH_MAX_KIB = (24 << 10) + FACTS_MAX_KIB
DENSE = 100 if SANITIZED else 1000
WAIT_S = 600


def expect_memory(count, what, holds, *seen):
    if not SANITIZED:
        count.expect(what, holds, *seen)


def most_memory_until(node, is_done):
    seen = []
    wait_for(lambda: seen.append(node.anonymous_kib()) or is_done(), WAIT_S)
    return max(seen)


def replay_all(node):
    """Replays the whole log. Returns the number of records and the highest memory use."""
    command = ["zhurnalctl", "--endpoint", f"127.0.0.1:{node.port}", "--tls", node.data / "tls",
               "--as", "auditor", "replay", "--ids"]
    with tempfile.TemporaryFile() as out:
        with subprocess.Popen(command, stdout=out) as reader:
            try:
                most = most_memory_until(node, lambda: reader.poll() is not None)
            finally:
                reader.kill()
        out.seek(0)
        return sum(1 for _ in out), most


def stand_still(node, **fields):
    """Reads one record and then nothing more. Returns the memory that the node uses meanwhile."""
    stream = node.channel("auditor").unary_stream(
        REPLAY, request_serializer=log_pb2.ReplayRequest.SerializeToString)
    replay = stream(log_pb2.ReplayRequest(**fields))
    next(replay)
    time.sleep(3)
    most = node.anonymous_kib()
    replay.cancel()
    return most


def many_verdicts(count, data):
    """Entries of many small events: one piece of the log has a hundred thousand verdicts."""
    with Node(data) as node, node.lock_report_tables(node.school):
        frontend = node.channel("frontend")
        first = append(frontend, node.mark(5)).index
        small = node.anonymous_kib()
        for number in range(1, DENSE + 1):
            append(frontend, node.persons(range(number * 1000, number * 1000 + 1000)))
        written = node.anonymous_kib()
        most = stand_still(node, from_index=first)
        expect_memory(count, "a reader that stops among many verdicts costs little memory",
                      most < written + READER_MAX_KIB, written, most)
        records = [(record.index, len(record.entry)) for record in node.replay(from_index=first)]
        count.expect("replay returns every record once",
                     [index for index, _ in records] == list(range(first, first + DENSE + 1)), len(records))
        tail = min(sum(size for _, size in records) >> 10, TAIL_MAX_KIB)
        expect_memory(count, "writes leave no more than the newest entries in memory",
                      written < small + tail + FACTS_MAX_KIB + WRITES_MAX_KIB, small, tail, written)


def main():
    count = Count()
    if SANITIZED:
        print("skipped: the limits of memory, because a sanitizer needs much of its own")
    with tempfile.TemporaryDirectory() as here:
        many_verdicts(count, pathlib.Path(here) / "dense")
        data = pathlib.Path(here) / "node"
        with Node(data) as node:
            small = replay_all(node)[1]
            school = node.school
            count.expect("the node stops with exit code 0", node.stop() == 0)
        subprocess.run(["long_log", data / "log", str(school), str(ENTRIES)], check=True)
        subprocess.run(["long_log", data / "log", str(school), str(CROWDED), str(EVENTS)], check=True)
        everything = ENTRIES + CROWDED
        with Node(data) as node, node.lock_report_tables(school):
            operator = node.channel("operator")
            status = lambda: cluster_pb2.StatusResponse.FromString(call(operator, STATUS, b""))
            most = most_memory_until(node, lambda: status().groups[0].applied_index >= everything)
            count.expect("a million entries are applied again",
                         node.status().groups[0].applied_index >= everything)
            expect_memory(count, "the memory stays within its limit", most < small + GROWTH_MAX_KIB, small, most)
            records, most = replay_all(node)
            count.expect("the whole log is replayed", records >= everything, records)
            expect_memory(count, "the memory stays within its limit", most < small + GROWTH_MAX_KIB, small, most)
            most = stand_still(node)
            expect_memory(count, "a reader that stops reading costs little memory",
                          most < small + GROWTH_MAX_KIB, small, most)
            index = append(node.channel("frontend"), node.mark(4)).index
            count.expect("the node takes writes afterwards", index > everything, index)
    return count.end()


sys.exit(main())
