"""Three nodes, founded by zhurnalctl. Every node takes every call, also with the largest entry. A node whose
data directory was emptied cannot return under its old id."""
import pathlib
import shutil
import signal
import sys
import tempfile
import time

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import APPEND, PUPIL, WAIT_S, Count, append, append_surely, call, refused
from alone import entry_pb2, page_pb2
from cluster import SCHOOL, agree, await_leader, found, leader_of, wait_for

DIARY = "/zhurnal.v1.JournalService/GetDiary"


def largest(node):
    """Returns a request of almost 2 MiB: half of it draft, half of it many personal texts."""
    request = node.mark(5, topic="x" * 900_000)
    held = request.draft.events[0]
    for number in range(900):
        part = request.personal.add(subject=PUPIL, basis=entry_pb2.BASIS_LAW, text="y" * 1200)
        comment = request.draft.events.add(day=held.day).comment_added
        comment.pupil, comment.lesson, comment.text_part = part.subject, held.lesson_held.lesson, number + 1
    room = (2 << 20) - request.ByteSize()
    request.personal[0].text += "y" * (room - 2)
    return request


def what_was_written_is_read_on_any_node(count, nodes):
    """R20: at once, with min_index."""
    seen = []
    for writer in nodes:
        index = append_surely(writer.channel("frontend"), writer.mark(4)).index
        request = page_pb2.GetDiaryRequest(
            actor=entry_pb2.Actor(person=PUPIL), school=SCHOOL, pupil=PUPIL, min_index=index)
        for reader in nodes:
            diary = page_pb2.GetDiaryResponse.FromString(call(reader.channel("frontend"), DIARY, request))
            seen.append(index in [line.lesson.index for line in diary.lessons])
    count.expect("a mark is in the diary on every node as soon as it is recorded", all(seen), seen)


def every_node_takes_writes(count, nodes):
    indexes = [append_surely(node.channel("frontend"), node.mark(5)).index for node in nodes]
    count.expect("every node takes a write", indexes == sorted(set(indexes)), indexes)
    sizes = []
    for node in nodes:
        request = largest(node)
        sizes.append(request.ByteSize())
        append_surely(node.channel("frontend"), request)
    count.expect("every node takes the largest entry", min(sizes) > (2 << 20) - 1024, sizes)
    count.expect("all nodes have the same log and digest after the writes", wait_for(lambda: agree(nodes)))


def refusals_come_through(count, nodes):
    leader = await_leader(nodes)
    follower = next(n for n in nodes if n is not leader)
    stranger = follower.mark(5)
    stranger.draft.school = SCHOOL + 1
    try:
        append_surely(follower.channel("frontend"), stranger)
        answer = None
    except grpc.RpcError as error:
        answer = error
    details = dict(answer.trailing_metadata()) if answer else {}
    count.expect("a follower passes on the leader's refusal with the verdict",
                 answer is not None and answer.code() == grpc.StatusCode.PERMISSION_DENIED
                 and b"zhurnal.v1.Verdict" in details.get("grpc-status-details-bin", b""), details)


def leader_falls_silent(count, nodes):
    """The process is stopped, but its machine still accepts data for it."""
    leader = await_leader(nodes)
    others = [node for node in nodes if node is not leader]
    request = leader.mark(5)
    leader.process.send_signal(signal.SIGSTOP)
    # The wait ends before its deadline and before APPEND_FORWARD_MS, so the follower must notice the silence.
    write = others[0].channel("frontend").unary_unary(APPEND).future(request.SerializeToString(), timeout=10 * WAIT_S)
    count.expect("a write to a silent leader ends before its deadline", wait_for(write.done, 50))
    answer = refused(write.result)
    count.expect_refused("a write to a silent leader ends", grpc.StatusCode.UNAVAILABLE,
                         "outcome unknown, send again with the same id", answer)
    count.expect("another node replaces the silent leader",
                 wait_for(lambda: append(others[0].channel("frontend"), request)))
    first = append_surely(others[1].channel("frontend"), request)
    leader.process.send_signal(signal.SIGCONT)
    count.expect("the silent leader continues as a follower", wait_for(lambda: agree(nodes)))
    count.expect("the repeated write is recorded once",
                 append_surely(leader.channel("frontend"), request) == first, first.index)


def leader_is_killed(count, nodes):
    leader = await_leader(nodes)
    others = [node for node in nodes if node is not leader]
    kept = leader.mark(5)
    first = append_surely(leader.channel("frontend"), kept)
    leader.kill()
    count.expect("Status of the others says that they cannot reach it",
                 wait_for(lambda: all(n.member(leader.id).unreachable for n in others)))
    count.expect("another node replaces the killed leader",
                 wait_for(lambda: leader_of(others) and others[0].group().leader != 0))
    again = append_surely(others[0].channel("frontend"), kept)
    count.expect("the new leader gives the same answer to the same request", again == first)
    for _ in range(50):
        append_surely(others[1].channel("frontend"), others[1].mark(5))
    leader.start()
    count.expect("the killed node catches up", wait_for(lambda: agree(nodes)))
    count.expect("the killed node is reachable again", wait_for(
        lambda: not any(member.unreachable for n in nodes for member in n.group().members)))
    digests = [{at.index: at.digest for at in node.group().digests} for node in others]
    common = digests[0].keys() & digests[1].keys()
    count.expect("digests of nodes can be compared at a common index, and are equal",
                 common and all(digests[0][index] == digests[1][index] for index in common))


def wiped_node_stays_out(count, here, nodes):
    wiped = nodes[0]
    count.expect("a node stops with exit code 0", wiped.stop() == 0)
    shutil.rmtree(wiped.data)
    wiped.found(here)
    # A leader would tell it what it had acknowledged, and it might end for that before anybody refuses it.
    other, third = nodes[1:]
    third.stop()
    wait_for(lambda: not other.group().leader)
    wiped.start()
    words = "its data directory was replaced"
    count.expect("another node refuses one with an emptied directory", wait_for(lambda: other.said(f"a1 is refused: {words}")))
    count.expect("the refused node logs the reason",
                 wait_for(lambda: wiped.said(f"{other.id} refuses this node: {words}")))
    count.expect("Status of the others says whom they refuse, and why",
                 words in other.member("a1").refused_by_node)
    third.start()
    index = append_surely(other.channel("frontend"), other.mark(5)).index
    count.expect("the others continue without the refused node", wait_for(lambda: agree(nodes[1:])), index)


def emptied_majority_does_not_begin_anew(count, here, nodes, elects_first):
    emptied, last = nodes[:2], nodes[2]
    index = last.group().applied_index
    for node in emptied:
        node.stop()
        shutil.rmtree(node.data)
        node.found(here)
    wait_for(lambda: not last.group().leader)
    if elects_first:
        last.process.send_signal(signal.SIGSTOP)
    for node in emptied:
        node.start()
    if elects_first:
        wait_for(lambda: min(node.group().applied_index for node in emptied) >= 3)  # Both directories are recorded.
        # A portal goes on writing for its school, which the empty journal does not know.
        wait_for(lambda: refused(append, emptied[0].channel("frontend"), last.mark(5))[0] ==
                 grpc.StatusCode.FAILED_PRECONDITION)
        last.process.send_signal(signal.SIGCONT)
    codes = [node.process.wait(WAIT_S) for node in emptied]
    count.expect("two nodes with emptied directories end, because the third still has the journal",
                 codes == [1, 1] and emptied[0].said("a3 knows another data directory of this node"), codes)
    count.expect("the third has lost nothing", last.group().applied_index >= index)


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as temporary:
        here = pathlib.Path(temporary)
        nodes = found(here)
        with nodes[0], nodes[1], nodes[2]:
            count.expect("three nodes elect a leader", wait_for(lambda: leader_of(nodes)))
            count.expect("the ids of all data directories are recorded",
                         wait_for(lambda: min(n.group().applied_index for n in nodes) >= 4))
            ends_in_days = nodes[0].status().certificate_ends_ms / 86400000 - time.time() / 86400
            count.expect("Status says when the certificate expires", 729 < ends_in_days <= 730)
            nodes[0].found_school()
            what_was_written_is_read_on_any_node(count, nodes)
            every_node_takes_writes(count, nodes)
            refusals_come_through(count, nodes)
            leader_falls_silent(count, nodes)
            leader_is_killed(count, nodes)
            wiped_node_stays_out(count, here, nodes)
            # The first was refused. It ends by itself.
            nodes[0].process.wait(WAIT_S)
            for elects_first in False, True:
                emptied_majority_does_not_begin_anew(count, here, nodes, elects_first)
            count.expect("the last node stops with exit code 0", nodes[2].stop() == 0)
    return count.end()


sys.exit(main())
