"""A node gives memory back: soon after a storm of calls its own memory (RssAnon) is hardly
more than before."""
import concurrent.futures
import os
import pathlib
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import APPEND, REPLAY, Count, Node, append, call, log_pb2, refused
from waits import wait_for

CALLERS = ("founder", "frontend", "auditor", "operator")
LARGE, LARGE_BYTES = 48, 1 << 20
SMALL, SMALL_BYTES = 2000, 3000
REPLAYS = 16
ENTRIES, ENTRY_BYTES = 500, 10000
WAIT_S = 10
LEFT_MAX_KIB = 5 << 10  # Entries that were written during the storm, and the pages that they share with freed memory.


def storm(node):
    """Requests that are refused, small and large ones at once, and replays that nobody reads.
    Returns the most memory that the node used."""
    channels = [node.channel(who) for who in CALLERS]
    replay = node.channel("auditor").unary_stream(
        REPLAY, request_serializer=log_pb2.ReplayRequest.SerializeToString)
    unread = [replay(log_pb2.ReplayRequest(from_index=1)) for _ in range(REPLAYS)]
    sizes = [LARGE_BYTES] * LARGE + [SMALL_BYTES] * SMALL
    most = 0
    with concurrent.futures.ThreadPoolExecutor(64) as pool:
        calls = [pool.submit(refused, call, channels[i % len(channels)], APPEND, b"\x78\x01" * (size // 2))
                 for i, size in enumerate(sizes)]
        frontend = channels[CALLERS.index("frontend")]
        while not all(one.done() for one in calls):
            append(frontend, node.mark(5, topic="x" * ENTRY_BYTES))  # It stays in memory, in the midst of the rest.
            most = max(most, node.anonymous_kib())
            time.sleep(0.02)
    for one in unread:
        one.cancel()
    for channel in channels:
        channel.close()
    return most


def main():
    if pathlib.Path(os.environ.get("ZHURNAL_BUILD", "")).name in ("asan", "tsan"):
        print("a sanitizer keeps memory of its own about the memory that was freed")
        return 77
    count = Count()
    with tempfile.TemporaryDirectory() as here, Node(pathlib.Path(here) / "node") as node, \
            node.lock_report_tables(node.school):
        with node.channel("frontend") as frontend:
            for i in range(ENTRIES):
                append(frontend, node.mark(5, topic="x" * ENTRY_BYTES))
        time.sleep(WAIT_S)
        before = node.anonymous_kib()
        most = storm(node)
        count.expect("the storm uses memory", most > 2 * before, before, most)
        count.expect("and the node gives it back", wait_for(lambda: node.anonymous_kib() <= before + LEFT_MAX_KIB,
                                                            explain=lambda: (before, node.anonymous_kib())))
    return count.end()


sys.exit(main())
