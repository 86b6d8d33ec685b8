"""The power of all three machines fails, again and again, while clients write. Each sector in flight keeps its old
content, gets the new one, or becomes garbage (power_cut.c). Then blocks of the write-ahead file lose one copy, on all
nodes. Every acknowledged entry must be on every node, and no node may give up its log.

    ZHURNAL_CUTS=n      so many cuts; 5 by default. After every 25 a new cluster begins
    ZHURNAL_CLUSTERS=n  so many clusters run at once; 4 by default. Each mostly waits for an election
    ZHURNAL_SEED=n      the same choices again. Threads run as they like, so the same files are not certain"""
import collections
import concurrent.futures
import json
import os
import pathlib
import random
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import time

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
import power  # noqa: E402
from ahead import Ahead  # noqa: E402
from alone import Count, append  # noqa: E402
from cluster import agree, found, kill_all, wait_for  # noqa: E402
from waits import watch_for  # noqa: E402

CUTS = int(os.environ.get("ZHURNAL_CUTS", "5"))
CLUSTERS = int(os.environ.get("ZHURNAL_CLUSTERS", "4"))
SEED = int(os.environ.get("ZHURNAL_SEED", str(random.randrange(1 << 32))))
CUTS_OF_A_CLUSTER = 25  # Each start rebuilds the views, which takes longer as the log grows.
WRITERS, TOPICS = 4, (0, 0, 0, 0, 0, 3000, 20_000, 300_000)  # The log's database gets about 1 MiB of writes at once.
BAD_WORDS = ("does not verify", "damaged", "lost", "older than", "contradict")
# The first cuts are certain to come in a write of the log, and do this to it on all nodes.
FIRST_CUTS = (power.ALL_OLD, power.ALL_GARBAGE, power.MIXED)
chance = random.Random(SEED)


class Writer(threading.Thread):
    """Appends entries all the time, and notes which are acknowledged."""

    def __init__(self, nodes, channels, acknowledged):
        super().__init__(daemon=True)
        self.nodes, self.channels, self.acknowledged, self.ends = nodes, channels, acknowledged, False
        self.start()

    def run(self):
        turn = random.randrange(len(self.nodes))
        while not self.ends:
            turn = (turn + 1) % len(self.nodes)
            request = self.nodes[turn].mark(5, topic="x" * random.choice(TOPICS))
            try:
                index = append(self.channels[turn], request, timeout=5).index
                self.acknowledged.append((index, request.draft.entry_id))
            except grpc.RpcError:
                time.sleep(0.05)


def spoil_copies(node):
    """Some of the newest blocks lose one copy. Returns how many."""
    spoiled = 0
    with Ahead(node.data) as file:
        frames = file.frames()
        for frame in frames[-1:] + chance.sample(frames, min(3, len(frames))):
            number = chance.choice((frame.start, chance.choice(frame)))
            if file.read(number, 0) == file.read(number, 1):
                chance.choice((file.lose, file.misplace, file.destroy, file.flip))(number, [chance.randrange(2)])
                spoiled += 1
    return spoiled


def listens(node):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", node.port)) == 0


def write_until_cut(nodes, acknowledged, planned):
    def some_are_off():
        return any(node.process.poll() is not None for node in nodes)

    enough = len(acknowledged) + chance.randrange(2, 20)
    # A channel that has failed once takes seconds to connect again.
    wait_for(lambda: all(node.process.poll() is not None or listens(node) for node in nodes))
    channels = [node.channel("frontend") for node in nodes]
    writers = [Writer(nodes, channels, acknowledged) for _ in range(WRITERS)]
    works = wait_for(lambda: len(acknowledged) >= enough or some_are_off())
    if some_are_off():  # The others may go on, unless one of them is in doubt.
        time.sleep(chance.random())
    elif planned or chance.random() < 0.8:
        for node in nodes:
            power.hang(node)
        wait_for(lambda: any(map(power.hangs, nodes)) or some_are_off())
        watch_for(lambda: all(map(power.hangs, nodes)), 1)  # Some may get nothing more to write.
    for writer in writers:
        writer.ends = True
    kill_all(nodes)
    for writer in writers:
        writer.join()
    for channel in channels:
        channel.close()
    return bool(works)


def cut(nodes, acknowledged, weights, totals):
    """weights: None, or what becomes of the sectors in flight on all nodes."""
    for node in nodes:  # Sometimes the power of one machine fails earlier, at a certain write or flush.
        early = weights is None and chance.random() < 0.15
        power.start(node, at=chance.randrange(1, chance.choice((25, 80))) if early else 0)
    totals["cuts without progress"] += not write_until_cut(nodes, acknowledged, weights is not None)
    for node in nodes:
        totals["nodes that ended by themselves"] += node.process.returncode != -signal.SIGKILL
        totals["runs with io_submit"] += power.has_submitted(node)
        kinds = (power.ALL_OLD, power.ALL_NEW, power.ALL_GARBAGE, power.TORN, power.MIXED)
        totals["frames in flight"] += power.lose(node, weights or chance.choice(kinds), chance) > 0
        totals["bad copies"] += spoil_copies(node)
    totals["cuts"] += 1


def lines_of(node):
    return pathlib.Path(node.errors.name).read_text(encoding="utf-8").splitlines()


def missing(node, acknowledged):
    entries = {record.index: record.entry for record in node.replay()}
    return [index for index, entry_id in acknowledged if entry_id not in entries.get(index, b"")]


def judge(count, nodes, acknowledged, totals):
    for node in nodes:
        node.start()
    newest = max(acknowledged)[0]
    equal = wait_for(lambda: agree(nodes) and nodes[0].group().applied_index >= newest)
    count.expect(f"after {CUTS} power cuts all nodes agree", equal)
    count.expect("no doubt is left", wait_for(lambda: not any(node.group().doubt for node in nodes)))
    for node in nodes:
        lost = missing(node, acknowledged)
        count.expect(f"{node.id} has all {len(acknowledged)} acknowledged entries", not lost, lost[:10])
        complaints = [line for line in lines_of(node) if any(word in line for word in BAD_WORDS)]
        aside = list(node.data.glob("log.*"))
        count.expect(f"{node.id} has kept its log", not complaints and not aside, complaints[:3])
        totals["starts in doubt"] += sum("the end of the log is uncertain" in line for line in lines_of(node))
    totals["acknowledged entries"] = len(acknowledged)
    count.expect("after each cut the cluster took writes", totals["cuts without progress"] == 0)
    count.expect("no node ended by itself", totals["nodes that ended by themselves"] == 0)
    count.expect("the faults happened", CUTS < len(FIRST_CUTS) or totals["frames in flight"] and totals["bad copies"])
    if totals["runs with io_submit"] or power.can_submit(nodes[0].data.parent):
        count.expect("the disk saw io_submit", totals["runs with io_submit"])
    else:
        print("skipped: io_submit, because this kernel or file system lacks it")


def one_cluster(count, totals):
    with tempfile.TemporaryDirectory(dir=power.quick_folder()) as here:
        nodes = found(pathlib.Path(here))
        acknowledged = []
        with nodes[0], nodes[1], nodes[2]:
            wait_for(lambda: all(node.group().leader for node in nodes))
            nodes[0].found_school()
            for node in nodes:
                node.stop()
            for number in range(CUTS):
                cut(nodes, acknowledged, FIRST_CUTS[number] if number < len(FIRST_CUTS) else None, totals)
            judge(count, nodes, acknowledged, totals)
            for node in nodes if count.failed else ():
                print(*lines_of(node)[-30:], sep="\n")


def many_clusters(count, totals):
    """Each has a process of its own, which prints its totals in its last line but one."""
    def run(first):
        sizes = {"ZHURNAL_CUTS": str(min(CUTS_OF_A_CLUSTER, CUTS - first)), "ZHURNAL_SEED": str(SEED + first)}
        return subprocess.run([sys.executable, __file__], env={**os.environ, **sizes}, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True, check=False)

    with concurrent.futures.ThreadPoolExecutor(CLUSTERS) as pool:
        for number, ended in enumerate(pool.map(run, range(0, CUTS, CUTS_OF_A_CLUSTER)), 1):
            sys.stdout.writelines(line for line in ended.stdout.splitlines(True) if line.startswith("skipped: "))
            good = ended.returncode == 0
            count.expect(f"cluster {number}", good, "" if good else ended.stdout)
            totals.update(json.loads(ended.stdout.splitlines()[-2]) if good else {})


def main():
    count, totals = Count(), collections.Counter()
    print("ZHURNAL_SEED", SEED, flush=True)
    (one_cluster if CUTS <= CUTS_OF_A_CLUSTER else many_clusters)(count, totals)
    print(json.dumps(totals))
    return count.end()


sys.exit(main())
