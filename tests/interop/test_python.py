"""Standard gRPC for Python, with code generated from our contract, over mutual TLS: appends, replays, follows,
and gets errors in the standard way."""
import pathlib
import queue
import sys
import tempfile
import threading

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import HEAD, WAIT_S, Node  # noqa: E402
from waits import wait_for  # noqa: E402
from zhurnal.v1 import cluster_pb2, cluster_pb2_grpc, entry_pb2 as e  # noqa: E402
from zhurnal.v1 import journal_pb2, journal_pb2_grpc, log_pb2, log_pb2_grpc  # noqa: E402
from zhurnal.v1 import page_pb2, school_pb2  # noqa: E402


def append(stub, a_draft, **more):
    return stub.Append(journal_pb2.AppendRequest(draft=a_draft, **more), timeout=WAIT_S)


def draft_of_another_school(node):
    draft = node.mark(5).draft
    draft.school += 1
    return draft


def refused(do):
    try:
        do()
    except grpc.RpcError as error:
        return error
    raise AssertionError("the call was not refused")


def verdict_of(error):
    """Decodes google.rpc.Status { details = 3: Any { value = 2 } } by hand, because Debian has no package for it."""
    metadata = dict(error.trailing_metadata())
    data = metadata["grpc-status-details-bin"]
    marker = b"type.googleapis.com/zhurnal.v1.Verdict\x12"
    at = data.index(marker) + len(marker)
    size = data[at]
    assert size < 0x80
    return e.Verdict.FromString(data[at + 1:at + 1 + size])


# ---- the tests ----

def other_bytes_under_the_same_id_already_exist(node, journal, _):
    one = node.mark(5).draft
    first = append(journal, one)
    one.events[1].mark_set.mark.number = 4
    error = refused(lambda: append(journal, one))
    assert error.code() == grpc.StatusCode.ALREADY_EXISTS, error
    assert str(first.index) in error.details(), error.details()


def a_refusal_brings_its_verdict(node, journal, _):
    error = refused(lambda: append(journal, draft_of_another_school(node)))
    assert error.code() == grpc.StatusCode.PERMISSION_DENIED, error
    verdict = verdict_of(error)
    assert verdict.outcome == e.OUTCOME_REFUSED and verdict.rule == 4, verdict


def a_check_records_nothing(node, journal, log):
    before = sum(1 for _ in log.Replay(log_pb2.ReplayRequest(), timeout=WAIT_S))
    answer = append(journal, node.mark(5).draft, check_only=True)
    assert answer.index == 0 and answer.verdict.outcome == e.OUTCOME_ACCEPTED
    assert sum(1 for _ in log.Replay(log_pb2.ReplayRequest(), timeout=WAIT_S)) == before


def replay_gives_the_drafts_bytes_as_they_were_sent(node, journal, log):
    one = node.mark(3).draft
    raw = one.SerializeToString() + b"\xa2\x3e\x03new"  # An unknown field.
    assert len(raw) < 0x80
    call = journal._append_raw(b"\x0a" + bytes([len(raw)]) + raw, timeout=WAIT_S)
    index = journal_pb2.AppendResponse.FromString(call).index
    records = list(log.Replay(
        log_pb2.ReplayRequest(from_index=index, limit=1), timeout=WAIT_S))
    assert [r.index for r in records] == [index]
    assert e.Entry.FromString(records[0].entry).draft == raw
    assert records[0].verdict.outcome == e.OUTCOME_ACCEPTED


def replay_gives_other_kinds_when_asked(node, _, log):
    kinds = [log_pb2.RECORD_KIND_MEMBERSHIP]
    records = list(log.Replay(log_pb2.ReplayRequest(kinds=kinds), timeout=WAIT_S))
    assert [r.index for r in records] == [1]


def following_brings_what_comes_next(node, journal, log):
    arrived = queue.Queue()
    start = append(journal, node.mark(5).draft).index + 1
    stream = log.Replay(log_pb2.ReplayRequest(from_index=start, follow=True))

    def follow():
        try:
            for record in stream:
                arrived.put(record.index)
        except grpc.RpcError as error:
            arrived.put(error.code())

    thread = threading.Thread(target=follow, daemon=True)
    thread.start()
    expected = [append(journal, node.mark(n % 4 + 2).draft).index for n in range(20)]
    assert [arrived.get(timeout=WAIT_S) for _ in expected] == expected
    stream.cancel()
    assert arrived.get(timeout=WAIT_S) == grpc.StatusCode.CANCELLED
    thread.join(WAIT_S)


def a_page_is_for_those_who_may_read_it(node, journal, _):
    request = page_pb2.GetPageRequest(school=node.school, page=1)
    error = refused(lambda: journal.GetPage(request, timeout=WAIT_S))
    assert error.code() in (grpc.StatusCode.INVALID_ARGUMENT, grpc.StatusCode.PERMISSION_DENIED), error
    request.actor.CopyFrom(e.Actor(person=HEAD, role=school_pb2.ROLE_HEAD))
    error = refused(lambda: journal.GetPage(request, timeout=WAIT_S))
    assert error.code() == grpc.StatusCode.NOT_FOUND, error


def main():
    passed = failed = 0
    tests = [other_bytes_under_the_same_id_already_exist, a_refusal_brings_its_verdict, a_check_records_nothing,
             replay_gives_the_drafts_bytes_as_they_were_sent, replay_gives_other_kinds_when_asked,
             following_brings_what_comes_next, a_page_is_for_those_who_may_read_it]
    with tempfile.TemporaryDirectory() as here, Node(pathlib.Path(here) / "node") as node:
        front_end = node.channel("frontend")
        journal = journal_pb2_grpc.JournalServiceStub(front_end)
        journal._append_raw = front_end.unary_unary("/zhurnal.v1.JournalService/Append")
        log = log_pb2_grpc.LogServiceStub(node.channel("auditor"))
        cluster = cluster_pb2_grpc.ClusterServiceStub(node.channel("operator"))
        wait_for(lambda: cluster.Status(cluster_pb2.StatusRequest(), timeout=WAIT_S).groups[0].leader)
        for test in tests:
            try:
                test(node, journal, log)
                passed += 1
            except Exception as error:  # pylint: disable=broad-except
                failed += 1
                print(f"FAILED {test.__name__}: {type(error).__name__}: {error}")
    print(f"{passed} passed, {failed} failed")
    sys.exit(failed != 0)


main()
