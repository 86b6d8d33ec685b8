"""What all calls that answer in a stream have in common: each message says how old the node's data may be."""
import pathlib
import sys
import tempfile
import time

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import FIRST_DAY, HEAD, WAIT_S, Count, append_surely, entry_pb2, journal_pb2, log_pb2  # noqa: E402
from cluster import SCHOOL, agree, await_leader, found, kill_all, wait_for  # noqa: E402
from zhurnal.v1 import backup_pb2, report_pb2  # noqa: E402

AS_HEAD = {"actor": entry_pb2.Actor(person=HEAD), "school": SCHOOL}
STREAMS = {
    "LogService/Replay": (log_pb2.ReplayRequest(), log_pb2.ReplayResponse),
    "JournalService/WatchChanges": (journal_pb2.WatchChangesRequest(after_index=1, **AS_HEAD),
                                    journal_pb2.WatchChangesResponse),
    "ReportService/RunReport": (report_pb2.RunReportRequest(
        name="remarks", arguments=[{"name": "day", "value": FIRST_DAY}], **AS_HEAD), report_pb2.RunReportResponse),
    "BackupService/SaveBackup": (backup_pb2.SaveBackupRequest(clear=True), backup_pb2.SaveBackupResponse),
}


def ages(node, name, *headers):
    """Of all messages, or of the first two if there is no end. None stands for an unknown age."""
    request, response = STREAMS[name]
    is_watch = name.endswith("WatchChanges")
    stream = node.channel("frontend" if is_watch else "auditor").unary_stream(
        f"/zhurnal.v1.{name}", response_deserializer=response.FromString)(
        request.SerializeToString(), timeout=WAIT_S, metadata=headers)
    messages = [next(stream), next(stream)] if is_watch else list(stream)
    stream.cancel()
    return [message.age_ms if message.HasField("age_ms") else None for message in messages]


def is_refused(node, name):
    try:
        ages(node, name, ("zhurnal-max-age-ms", "0"))
    except grpc.RpcError as error:
        return error.code() == grpc.StatusCode.UNAVAILABLE and "zhurnal-max-age-ms" in error.details()
    return False


def since_ms(moment):
    return (time.monotonic() - moment) * 1000


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as here:
        nodes = found(pathlib.Path(here))
        with nodes[0], nodes[1], nodes[2]:
            leader = await_leader(nodes)
            leader.found_school()
            append_surely(leader.channel("frontend"), leader.mark(5))
            wait_for(lambda: agree(nodes))
            left = next(node for node in nodes if node is not leader)
            for name in STREAMS:
                asked = time.monotonic()
                said = ages(left, name, ("zhurnal-max-age-ms", "0"))
                count.expect(f"{name}: a linearizable stream is no older than its call",
                             said and all(age is not None and age <= since_ms(asked) + 1 for age in said), said[:3])
            kill_all(set(nodes) - {left})
            cut = time.monotonic()
            for name in STREAMS:
                count.expect(f"{name}: a node that is cut off refuses a limit of age", is_refused(left, name))
                least = since_ms(cut)
                said = ages(left, name)
                count.expect(f"{name}: and without one it says its age", said and min(said) >= least - 1, said[:3])
            left.kill()
            left.start()
            for name in STREAMS:
                said = wait_for(lambda name=name: ages(left, name))
                count.expect(f"{name}: after a start without the others it does not know", set(said) == {None}, said[:3])
    return count.end()


sys.exit(main())
