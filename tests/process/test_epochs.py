"""A reader of Replay or WatchChanges goes on after a restore or a recovery. It is told up to which index it is right,
and never too much."""
import json
import pathlib
import shutil
import subprocess
import sys
import tempfile

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import (STATUS, TEACHER, WAIT_S, Count, append_surely, call, cluster_pb2, entry_pb2,  # noqa: E402
                   journal_pb2, log_pb2, refused)
from cluster import Member, agree, await_leader, found, free_ports, member, wait_for  # noqa: E402
from fake_node import nested  # noqa: E402
from restores import command, recover, restore, save, start_alone  # noqa: E402

Code = grpc.StatusCode
KINDS = [log_pb2.RECORD_KIND_COMMAND, log_pb2.RECORD_KIND_BARRIER, log_pb2.RECORD_KIND_MEMBERSHIP]
count = Count()


def marks(node, many):
    """Returns the index of the last."""
    return [append_surely(node.channel("frontend"), node.mark(5)).index for _ in range(many)][-1]


def watch(node, **fields):
    stream = node.channel("frontend").unary_stream(
        "/zhurnal.v1.JournalService/WatchChanges", request_serializer=journal_pb2.WatchChangesRequest.SerializeToString,
        response_deserializer=journal_pb2.WatchChangesResponse.FromString)
    return stream(journal_pb2.WatchChangesRequest(actor=entry_pb2.Actor(person=TEACHER), school=node.school, **fields),
                  timeout=WAIT_S)


def status(node, epoch):
    yield call(node.channel("frontend"), STATUS, cluster_pb2.StatusRequest(epoch=epoch))


def epoch_changed(stream):
    """The EpochChanged with which the call fails, if its sentence names the same index. Otherwise None."""
    try:
        next(stream)
    except grpc.RpcError as error:
        details = dict(error.trailing_metadata()).get("grpc-status-details-bin", b"")
        value = details.partition(nested(1, b"type.googleapis.com/zhurnal.v1.EpochChanged"))[2]
        changed = log_pb2.EpochChanged.FromString(value[2:])
        if error.code() == Code.FAILED_PRECONDITION and f"up to index {changed.certain_index}:" in error.details():
            return changed
        print(error)
    return None


class Reader:
    """Has read the whole log of a node."""

    def __init__(self, node):
        records = list(node.replay(kinds=KINDS))
        (self.epoch,) = {record.epoch for record in records}
        self.records = [(record.index, record.kind, record.entry) for record in records]
        self.last = len(records)

    def expect(self, name, node, certain):
        """Goes on at this node, by each call."""
        now = Reader(node)
        told = [epoch_changed(node.replay(from_index=self.last + 1, epoch=self.epoch)),
                epoch_changed(watch(node, after_index=self.last, epoch=self.epoch)),
                epoch_changed(status(node, self.epoch))]
        same = min(certain, self.last)
        count.expect(name, told == 3 * [log_pb2.EpochChanged(epoch=now.epoch, certain_index=certain)]
                     and self.records[:same] == now.records[:same], certain, told[0] and told[0].certain_index)


def replay(node, *options):
    result = subprocess.run(command(node, "replay", "-o", "json", *options), capture_output=True, text=True,
                            timeout=WAIT_S, check=False)
    return result.returncode, [json.loads(line) for line in result.stdout.splitlines()], result.stderr


class Follower:
    """zhurnalctl replay --follow, after it has shown the record at this index."""

    def __init__(self, node, index):
        self.process = subprocess.Popen(
            command(node, "replay", "--follow", "--from", index, "--limit", 2, "--school", node.school,
                    "--timeout", WAIT_S, "-o", "json"),
            stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        self.process.stdout.readline()

    def end(self):
        shown, said = self.process.communicate(timeout=WAIT_S)
        return self.process.returncode, shown, said


def in_one_epoch(node):
    reader = Reader(node)
    index = marks(node, 1)
    count.expect("the first epoch is not 0, and Status has the same", reader.epoch == node.status().epoch == 1
                 and next(status(node, reader.epoch)))
    change = next(watch(node, after_index=reader.last, epoch=reader.epoch))
    count.expect("a reader goes on with its epoch", (change.index, change.epoch) == (index, reader.epoch)
                 and next(node.replay(from_index=reader.last + 1, epoch=reader.epoch)).index == index)
    told = epoch_changed(node.replay(epoch=2**64 - 1))
    count.expect("of an epoch that the log never had nothing is certain", told == log_pb2.EpochChanged(epoch=1), told)
    answer = refused(next, node.replay("founder", epoch=2))
    count.expect_refused("who may not read learns nothing", Code.PERMISSION_DENIED, "certificate", answer)


def lose_majority(leader, others):
    """The leader keeps an entry that nobody has committed. Returns its index."""
    for node in others:
        node.stop()
    before = leader.last_index()
    pending = leader.channel("frontend").unary_unary("/zhurnal.v1.JournalService/Append").future(
        leader.mark(2).SerializeToString(), timeout=WAIT_S)
    wait_for(lambda: leader.last_index() > before or pending.done())
    pending.cancel()
    leader.stop()
    return before + 1


def half_a_recovery(node, cluster, reader, here):
    """recover is interrupted after it has written `state`. The node is put back afterwards."""
    shutil.copytree(node.data, here / "whole")
    recover(node, cluster)
    shutil.rmtree(node.data / "log")
    shutil.copytree(here / "whole/log", node.data / "log")
    node.start()
    wait_for(node.group)
    answer = refused(next, node.replay(epoch=reader.epoch))
    count.expect_refused("a node without its epoch's first record lets the reader wait", Code.UNAVAILABLE,
                         "first record of its epoch", answer)
    backup = save(node, here / "half.backup")
    node.stop()
    recover(node, cluster)
    start_alone(node)
    reader.expect("half a recovery and another one leave nothing certain", node, 0)
    restore(node, backup)
    reader.expect("nor does a backup of such a node", node, 0)
    node.kill()
    shutil.rmtree(node.data)
    (here / "whole").rename(node.data)


def recoveries(node, others, here):
    """Returns the reader of the first epoch, what is certain for it, and the index of the entry in doubt."""
    cluster = node.status().cluster.hex()
    first = Reader(node)
    doubted = lose_majority(node, others)
    half_a_recovery(node, cluster, first, here)
    report = recover(node, cluster)
    certain = report["certain_index"]
    count.expect("recover does not call its tail certain", 0 < certain == report["certain"] < doubted, report)
    start_alone(node)
    first.expect("a reader is told the commit marker", node, certain)

    others[0].start()
    wait_for(lambda: others[0].status().newer_epoch)
    answer = refused(next, others[0].replay(epoch=int(report["epoch"])))
    count.expect_refused("a node with the old data sends the reader away", Code.UNAVAILABLE, "old data", answer)
    others[0].kill()

    with Member(here, "a4", free_ports(1)[0]) as new:
        new.configure()
        new.start("--join", f"127.0.0.1:{node.port}", "--node", "a4")
        wait_for(lambda: new.said("this node waits to be added to the cluster"))
        member([node], "add", f"a4=127.0.0.1:{new.port}")
        wait_for(lambda: agree([node, new]))
        first.expect("a node that has joined later tells the same", new, certain)
        second = Reader(node)
    node.stop()
    report = recover(node, cluster)
    start_alone(node)
    first.expect("of two recoveries the least counts", node, certain)
    second.expect("but only of those since the reader's epoch", node, report["certain_index"])
    count.expect("which have kept more", report["certain_index"] > doubted, report)
    return first, certain, doubted


def follows(node, here):
    index = marks(node, 1)
    follower = Follower(node, index)
    epoch = restore(node, save(node, here / "all.backup"))["epoch"]
    after = marks(node, 1)
    code, shown, said = follower.end()
    count.expect("replay --follow goes on if it has lost nothing", code == 0 and f"epoch {epoch}" in said
                 and json.loads(shown)["record"]["index"] == str(after), code, said)

    backup = save(node, here / "some.backup")
    after = marks(node, 1)
    follower = Follower(node, after)
    report = restore(node, backup)
    again = marks(node, 3)
    code, shown, said = follower.end()
    way_on = ["--epoch", report["epoch"], "--from", str(report["records"] + 1)]
    count.expect("otherwise it ends, and says how to go on", (code, shown) == (1, "") and " ".join(way_on) in said, said)
    code, lines, _ = replay(node, "--epoch", epoch, "--from", after + 1)
    count.expect("a script that resumes is told so in JSON", (code, lines) == (
        1, [{"epochChanged": {"epoch": report["epoch"], "certainIndex": str(report["records"])}}]), lines)
    code, lines, _ = replay(node, "--school", node.school, *way_on)
    count.expect("and then gets what is new", code == 0 and [
        (line["record"]["index"], line["record"]["epoch"]) for line in lines] == [
        (str(index), report["epoch"]) for index in range(again - 2, again + 1)], code)


def restores(node, first, certain, doubted, here):
    before, backup, after = marks(node, 2), save(node, here / "backup"), marks(node, 8)
    reader = Reader(node)
    report = restore(node, backup)
    saved = report["records"]
    count.expect("restore says what is certain", before <= report["certain_index"] == saved < after, report)
    reader.expect("after a restore a reader is right up to the end of the backup", node, saved)
    answer = refused(next, node.replay(from_index=reader.last + 1))
    count.expect_refused("without an epoch it is only behind the end", Code.OUT_OF_RANGE, "ends at index", answer)
    marks(node, 9)
    reader.expect("it is told so when the log has grown past it, too", node, saved)
    count.expect("without an epoch it is served then", next(node.replay(from_index=reader.last + 1)).epoch != reader.epoch)

    sibling = Reader(node)
    restore(node, backup)
    sibling.expect("the same backup restored twice is two epochs", node, 0)
    restore(node, backup, "--until", saved - 1)
    reader.expect("restore --until keeps less", node, saved - 1)
    restore(node, backup, "--until", doubted)
    first.expect("and no more than a recovery that it leaves out", node, certain)
    reader.expect("whose own epoch is unknown then", node, 0)
    restore(node, backup)
    third = Reader(node)
    report = restore(node, save(node, here / "again.backup"))
    third.expect("a later restore keeps more for who has seen the earlier one", node, report["records"])
    reader.expect("but not for who has missed both", node, saved)


def main():
    with tempfile.TemporaryDirectory() as here:
        here = pathlib.Path(here)
        nodes = found(here)
        with nodes[0], nodes[1], nodes[2]:
            await_leader(nodes).found_school()
            in_one_epoch(await_leader(nodes))
            wait_for(lambda: agree(nodes))
            node = await_leader(nodes)
            restores(node, *recoveries(node, [other for other in nodes if other is not node], here), here)
            follows(node, here)
    return count.end()


sys.exit(main())
