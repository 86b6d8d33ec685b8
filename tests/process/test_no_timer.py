"""A write and its read at a follower wait for no timer: they end while the clocks of all nodes stand still."""
import itertools
import os
import pathlib
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import PUPIL, Count, append, append_surely, call, entry_pb2, page_pb2  # noqa: E402
from cluster import await_leader, found, wait_for  # noqa: E402
from preloads import preload  # noqa: E402

DIARY = "/zhurnal.v1.JournalService/GetDiary"


def stop_clocks(nodes, file):
    """False, with clocks that go again, if an election was under way or a connection was missing: these need timers."""
    leader = await_leader(nodes)
    for node in nodes:  # A follower passes writes on over a connection of their own.
        append_surely(node.channel("frontend"), node.mark(4))
    file.touch()
    groups = [node.group() for node in nodes]
    if (len({(group.term, group.leader) for group in groups}) == 1 and groups[0].leader == int(leader.id, 16)
            and not any(member.unreachable for group in groups for member in group.members)):
        return True
    file.unlink()
    return False


def index_read_at(node, index):
    request = page_pb2.GetDiaryRequest(actor=entry_pb2.Actor(person=PUPIL), school=node.school, pupil=PUPIL,
                                       min_index=index)
    return page_pb2.GetDiaryResponse.FromString(call(node.channel("frontend"), DIARY, request)).index


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as directory:
        still = pathlib.Path(directory) / "still"
        os.environ.update(LD_PRELOAD=preload("still_clock.so"), STILL_CLOCK=str(still),
                          ASAN_OPTIONS="verify_asan_link_order=0")
        nodes = found(still.parent)
        try:
            await_leader(nodes).found_school()
            assert wait_for(lambda: stop_clocks(nodes, still))
            for writer, reader in itertools.product(nodes, nodes):
                index = append(writer.channel("frontend"), writer.mark(5)).index
                count.expect(f"{reader.id} shows the mark that {writer.id} took", index_read_at(reader, index) >= index)
        finally:
            for node in nodes:
                node.__exit__()
    return count.end()


sys.exit(main())
