#!/usr/bin/env python3
"""While wires between the nodes are cut and healed, no read is older than it asked for, or than it says.

ZHURNAL_READS: so many linearizable reads must succeed. ZHURNAL_SEED: chooses the cuts."""
import bisect
import collections
import itertools
import os
import pathlib
import random
import subprocess
import sys
import tempfile
import threading
import time

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import FIRST_DAY, HEAD, PAGE, PAGE_ID, REPLAY, WAIT_S, Count, append, journal_pb2, log_pb2, page_pb2  # noqa: E402
from cluster import agree, await_leader, wait_for  # noqa: E402
from partition import wired_school  # noqa: E402
from zhurnal.v1 import account_pb2, report_pb2  # noqa: E402

READS = int(os.environ.get("ZHURNAL_READS", "1500"))
SEED = int(os.environ.get("ZHURNAL_SEED", "1"))
CUTS = max(3, READS // 2500)
AT_ONCE = 8
ACCESS = "/zhurnal.v1.JournalService/GetAccess"
MAX_AGE, AGE = "zhurnal-max-age-ms", "zhurnal-age-ms"
Read = collections.namedtuple("Read", "sent came index max_age_ms age")


def limit(max_age_ms):
    return () if max_age_ms is None else ((MAX_AGE, str(max_age_ms)),)


def access_request(node):
    return journal_pb2.GetAccessRequest(school=node.school, actor={"person": HEAD})


class Load:
    """One writer, and three readers at each node: a linearizable one, one with a wider limit, and one without."""

    def __init__(self, nodes):
        self.nodes, self.away = nodes, None
        self.acknowledged, self.reads, self.linearizable = [], [], []
        self.over = threading.Event()
        self.threads = [threading.Thread(target=self.write)] + [
            threading.Thread(target=self.read, args=(node, max_age_ms)) for node in nodes for max_age_ms in (0, 200, None)]
        for thread in self.threads:
            thread.start()

    def write(self):
        channels = {node: node.channel("frontend") for node in self.nodes}
        for person, node in zip(itertools.count(1000), itertools.cycle(self.nodes)):
            if self.over.wait(0.01):
                return
            if node is not self.away:
                try:
                    index = append(channels[node], node.persons([person]), timeout=1).index
                    self.acknowledged.append((time.monotonic(), index))
                except grpc.RpcError:
                    pass

    def read(self, node, max_age_ms):
        ask = node.channel("frontend").unary_unary(ACCESS, response_deserializer=journal_pb2.GetAccessResponse.FromString)
        request = access_request(node).SerializeToString()
        while not self.over.wait(0.02):
            calls = [(time.monotonic(), ask.future(request, timeout=10, metadata=limit(max_age_ms)))
                     for _ in range(AT_ONCE if max_age_ms == 0 else 1)]
            for sent, call in calls:
                if call.exception() is None:
                    read = Read(sent, time.monotonic(), call.result().index, max_age_ms, dict(call.trailing_metadata()).get(AGE))
                    (self.linearizable if max_age_ms == 0 else self.reads).append(read)

    def end(self):
        self.over.set()
        for thread in self.threads:
            thread.join()


def grows(items, more):
    goal = len(items) + more
    return wait_for(lambda: len(items) >= goal)


def cut_once(wires, load, kind, chance):
    """Leader, follower, and one wire alone. A cut lasts until the others have gone on."""
    leader = await_leader(wires.nodes)
    follower = chance.choice([node for node in wires.nodes if node is not leader])
    load.away = leader if kind == 0 else follower
    wires.cut(load.away, [leader] if kind == 2 else None)
    went_on = grows(load.acknowledged, 10)
    time.sleep(chance.uniform(0.3, 1))
    wires.heal()
    load.away = None
    return went_on and grows(load.acknowledged, 10)


def under_partitions(count, wires):
    chance, load, cuts, alive = random.Random(SEED), Load(wires.nodes), 0, True
    try:
        while alive and (cuts < CUTS or len(load.linearizable) < READS):
            alive = cut_once(wires, load, cuts % 3, chance) and grows(load.linearizable, 100)
            cuts += 1
    finally:
        load.end()
    reads = load.reads + load.linearizable
    # What one reader has seen counts like an acknowledgement.
    known = sorted(load.acknowledged + [(read.came, read.index) for read in reads])
    times, highest = [at for at, _ in known], [0, *itertools.accumulate((index for _, index in known), max)]

    def misses(read, ms):
        return read.index < highest[bisect.bisect_left(times, read.sent - ms / 1000)]

    old = [read for read in reads if read.max_age_ms is None and misses(read, 200)]
    stale = [read for read in reads if read.max_age_ms is not None and misses(read, read.max_age_ms)]
    understated = [read for read in reads if read.age is None or (read.age != "unknown" and misses(read, int(read.age)))]
    count.expect("writes and linearizable reads go on", alive, f"seed {SEED}: {cuts} cuts, {len(load.acknowledged)} writes, "
                 f"{len(load.linearizable)} linearizable reads, {len(load.reads)} others")
    count.expect("a node that is cut off answers a read without a limit", old, f"{len(old)} times with old data")
    count.expect("no read is older than its limit", not stale, stale[:3])
    count.expect("no age is understated", not understated, understated[:3])


def ask(node, method, request, max_age_ms=None, who="frontend"):
    """Any call that reads. Returns its code, its trailers and its sentence."""
    with node.channel(who) as channel:
        call = channel.unary_stream(method)(request.SerializeToString(), timeout=WAIT_S, metadata=limit(max_age_ms))
        try:
            list(call)
        except grpc.RpcError:
            pass
        return call.code(), dict(call.trailing_metadata()), call.details()


def ctl(nodes, *arguments):
    endpoints = ",".join(f"127.0.0.1:{node.port}" for node in nodes)
    return subprocess.run(["zhurnalctl", "--endpoint", endpoints, "--tls", nodes[0].tls, "--as", "auditor", *arguments,
                           "--school", str(nodes[0].school)], capture_output=True, text=True, timeout=WAIT_S, check=False)


def each_kind_of_read(count, wires):
    code = grpc.StatusCode
    wait_for(lambda: agree(wires.nodes))
    leader = await_leader(wires.nodes)
    node = next(node for node in wires.nodes if node is not leader)
    head = {"school": node.school, "actor": {"person": HEAD, "role": "ROLE_HEAD"}}
    days = [{"name": name, "value": FIRST_DAY} for name in ("from", "to")]
    reads = {
        "a read": (ACCESS, access_request(node), code.OK),
        "a refusal by the journal": (PAGE, page_pb2.GetPageRequest(page=999, **head), code.NOT_FOUND),
        "a password": ("/zhurnal.v1.AccountService/GetCredential",
                       account_pb2.GetCredentialRequest(school=node.school, login_hmac=bytes(32)), code.NOT_FOUND),
        "a report": ("/zhurnal.v1.ReportService/RunReport",
                     report_pb2.RunReportRequest(name="gaps", arguments=days, **head), code.OK),
        "a replay": (REPLAY, log_pb2.ReplayRequest(schools=[node.school], actor=head["actor"], limit=1), code.OK),
    }
    for name, (method, request, wanted) in reads.items():
        wait_for(lambda: ask(node, method, request, 0)[0] == wanted)
        got, trailers, sentence = ask(node, method, request)
        count.expect(f"{name} states its age", got == wanted and trailers.get(AGE, "").isdigit(), got, trailers, sentence)
    got, _, sentence = ask(node, ACCESS, access_request(node), "2s")
    count.expect("a limit that is no number is refused", got == code.INVALID_ARGUMENT and MAX_AGE in sentence, sentence)

    wires.cut(node)
    cut = time.monotonic()
    reads["a watch"] = ("/zhurnal.v1.JournalService/WatchChanges", journal_pb2.WatchChangesRequest(**head), None)
    for name, (method, request, _) in reads.items():
        got, trailers, sentence = ask(node, method, request, 0)
        count.expect(f"cut off, {name} is refused with a reason", got == code.UNAVAILABLE and
                     b"DATA_TOO_OLD" in trailers.get("grpc-status-details-bin", b""), sentence)
    for command in (["page", "--page", str(PAGE_ID)], ["report"]):
        runs = [ctl([node], *command), ctl([node], *command, "--max-age", "2s"), ctl([node], *command, "--max-age", "2")]
        count.expect(f"zhurnalctl {command[0]} --max-age refuses old data, and goes on to another node",
                     [run.returncode for run in runs] == [0, 3, 2] and "--max-age" in runs[1].stderr and
                     wait_for(lambda command=command: ctl([node, leader], *command, "--max-age", "0").returncode == 0),
                     runs[1].stderr.strip())
    since_ms = (time.monotonic() - cut) * 1000
    got, trailers, _ = ask(node, ACCESS, access_request(node), 3600000)
    count.expect("a wide limit is met, and the age counts from the cut", got == code.OK and int(trailers[AGE]) >= since_ms, trailers)
    node.kill()
    node.start()
    wait_for(node.status)
    wait_for(lambda: ask(node, ACCESS, access_request(node))[0] == code.OK)
    count.expect("after a start without the others the age is unknown", ask(node, ACCESS, access_request(node))[1][AGE] == "unknown")
    count.expect("and no limit is met", ask(node, ACCESS, access_request(node), 10 ** 14)[0] == code.UNAVAILABLE)
    wires.heal()
    count.expect("until the wires are whole", wait_for(lambda: ask(node, ACCESS, access_request(node), 0)[0] == code.OK))


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as directory, wired_school(directory) as wires:
        under_partitions(count, wires)
        each_kind_of_read(count, wires)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
