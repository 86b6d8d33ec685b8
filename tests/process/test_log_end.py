"""Bad sectors in the write-ahead file, and the end of the log. A node tells the end from damage, and where it cannot,
it keeps its log and is careful with its vote. test_power_cut.py does the same by chance."""
import json
import pathlib
import random
import shutil
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
import power  # noqa: E402
from ahead import BOTH, Ahead  # noqa: E402
from alone import WAIT_S, Count, Node, append, cluster_pb2  # noqa: E402
from cluster import agree, await_leader, found, kill_all, wait_for  # noqa: E402
from damaged import START_AGAIN  # noqa: E402

IN_DOUBT, ONE_BAD_COPY = "the end of the log is uncertain", "have one bad copy"
WAITS = "is uncertain about the end of its log and waits for"


def run(*command):
    """Returns the exit code and the output."""
    ended = subprocess.run(list(map(str, command)), stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                           stderr=subprocess.STDOUT, text=True, timeout=WAIT_S, check=False)
    return ended.returncode, ended.stdout


def write(node, count=1):
    """Returns the ids of the new entries. Each is sent until it is acknowledged, and has frames of its own."""
    requests = [node.mark(5) for _ in range(count)]
    for request in requests:
        assert wait_for(lambda sent=request: append(node.channel("frontend"), sent))
    return [request.draft.entry_id for request in requests]


def has_all(node, ids):
    log = b"".join(record.entry for record in node.replay())
    return all(entry_id in log for entry_id in ids)


def files_of(data):
    return [(data / name).read_bytes() for name in ("state", "log/ahead", "log/data.mdb")]


# ---- three nodes ----

class Cluster:
    """One cluster goes through all faults, and must keep all that it has acknowledged."""

    def __init__(self, count, nodes):
        self.count, self.nodes, self.ids = count, nodes, []

    def write(self, count=1):
        """Returns the leader and the followers."""
        leader = await_leader([node for node in self.nodes if node.process.poll() is None])
        self.ids += write(leader, count)
        return leader, *(node for node in self.nodes if node is not leader)

    def cut(self):
        """The power fails while no write is under way. What the nodes have said so far is forgotten."""
        kill_all(self.nodes)
        for node in self.nodes:
            node.errors.truncate(0)
            power.drop_views(node.data)

    def start(self, *nodes):
        for node in nodes or self.nodes:
            node.start()

    def rest(self):
        """Returns as write() does, when all nodes have flushed all."""
        roles = self.write(3)
        assert wait_for(lambda: agree(self.nodes))
        return roles

    def lag(self):
        """One follower lacks the newest entries. Returns the leader, the other follower, and this one."""
        leader, follower, lagging = self.rest()
        lagging.kill()
        leader, *others = self.write(10)
        return leader, next(node for node in others if node is not lagging), lagging

    def expect_whole(self, name, gives_up=None):
        self.write()
        self.count.expect(f"{name}: all nodes have all acknowledged entries",
                          wait_for(lambda: agree(self.nodes) and all(has_all(node, self.ids) for node in self.nodes)))
        self.count.expect(f"{name}: no doubt is left", wait_for(lambda: not any(n.group().doubt for n in self.nodes)))
        aside = [node for node in self.nodes if (node.data / "log.damaged-1").exists()]
        self.count.expect(f"{name}: no other log is given up", aside == ([gives_up] if gives_up else []))
        for node in aside:
            shutil.rmtree(node.data / "log.damaged-1")


def one_copy_in_the_middle(cluster, fault):
    """The followers return first, and only the one with the bad sector has the newest entries."""
    leader, follower, lagging = cluster.lag()
    cluster.cut()
    with Ahead(follower.data) as file:
        fault(file, file.frames_from(cluster.ids[-8])[0].start, [0])
    cluster.start(follower, lagging)
    cluster.write()
    cluster.count.expect(f"{fault.__name__}: the followers go on with all entries",
                         wait_for(lambda: has_all(lagging, cluster.ids)))
    cluster.count.expect(f"{fault.__name__}: the node warns of its disk", follower.said(ONE_BAD_COPY))
    cluster.start(leader)
    cluster.expect_whole(fault.__name__)


def both_copies_in_the_middle(cluster):
    leader, follower, lagging = cluster.lag()
    cluster.cut()
    with Ahead(follower.data) as file:
        file.lose(file.frames_from(cluster.ids[-8])[0].start, BOTH)
    cluster.start(follower, lagging)
    cluster.count.expect("both copies are stale in the middle: the node knows that it has lost data",
                         wait_for(lambda: follower.group().refill) and follower.said("is damaged after index"))
    cluster.start(leader)
    assert follower.process.wait(WAIT_S) == START_AGAIN  # It has the log again.
    follower.start()
    cluster.expect_whole("both copies", gives_up=follower)


def garbage_behind_the_end(cluster, name, spoiled, copies):
    cluster.rest()
    cluster.cut()
    for node in spoiled:
        with Ahead(node.data) as file:
            file.destroy(file.end(), copies)
    cluster.start()
    cluster.expect_whole(name)
    doubting = [node for node in cluster.nodes if node.said(IN_DOUBT)]
    cluster.count.expect(f"{name}: only garbage in both copies is a doubt",
                         doubting == (spoiled if copies == BOTH else []))


def elections_fail(node):
    """Waits until the node has stood for election for several time-outs. Returns False if it finds a leader."""
    assert wait_for(lambda: node.group().role != cluster_pb2.NODE_ROLE_FOLLOWER or node.group().leader)
    since = node.status().uptime_ms
    assert wait_for(lambda: node.group().leader or node.status().uptime_ms > since + 2500)
    return not node.group().leader


def acknowledged_end_is_destroyed(cluster):
    """Only the old leader still has the last entry. The followers would be a majority without it."""
    count = cluster.count
    leader, follower, lagging = cluster.lag()
    cluster.cut()
    with Ahead(follower.data) as file:
        for frame in file.frames_from(cluster.ids[-1]):
            file.destroy(frame.start, BOTH)
    cluster.start(follower)
    assert wait_for(lambda: follower.group().doubt)
    follower.kill()
    count.expect("the start has blanked the garbage", run("zhurnalctl", "inspect", follower.data)[0] == 0)
    cluster.start(follower, lagging)
    count.expect("the doubt outlasts a start, and the node names whom it waits for",
                 wait_for(lambda: follower.group().doubt == f"{WAITS} {leader.id}"))
    count.expect("it does not vote until all have answered", elections_fail(lagging))
    _, said = run("zhurnalctl", "--endpoint", f"127.0.0.1:{follower.port}", "--tls", follower.tls, "status")
    count.expect("status shows the doubt", f"{follower.id} {WAITS} {leader.id}" in said, said)
    cluster.start(leader)
    cluster.expect_whole("a destroyed end")


def without_io_submit(cluster):
    """The system refuses it. Each node then loses one whole copy, and all that it has not flushed."""
    cluster.cut()
    for node, call in zip(cluster.nodes, ("io_setup", "io_submit", "io_submit")):
        power.start(node, refuse=call)
    cluster.rest()
    cluster.cut()
    cluster.count.expect("io_submit was refused", not any(power.has_submitted(node) for node in cluster.nodes))
    for copy, node in zip((0, 0, 1), cluster.nodes):
        power.lose(node, power.ALL_OLD, random.Random(1))
        with Ahead(node.data) as file:
            for frame in file.frames():
                file.destroy(frame.start, [copy])
    cluster.start()
    cluster.expect_whole("without io_submit")
    cluster.count.expect("the other copy was there", not any(node.said(IN_DOUBT) for node in cluster.nodes))


def disk_lies_about_flushes(cluster):
    """Nothing shows that the follower had the newest entries, so the followers go on without them. The old leader
    must not confirm what they write in their place. The cluster goes on without it."""
    leader, follower, lagging = cluster.lag()
    cluster.cut()
    with Ahead(follower.data) as file:
        for frame in file.frames_from(cluster.ids[-8]):
            file.lose(frame.start, BOTH)
    forgotten, cluster.ids, cluster.nodes = cluster.ids[-8:], cluster.ids[:-8], [follower, lagging]
    cluster.start()
    cluster.write(10)
    leader.start()
    cluster.count.expect("a leader whose history the others have forgotten ends, and stays stopped",
                         leader.process.wait(WAIT_S) == 1 and leader.said("contradict"), leader.process.returncode)
    kept = b"".join(files_of(leader.data))
    cluster.count.expect("it keeps its data", all(entry_id in kept for entry_id in forgotten) and
                         run("zhurnalctl", "verify", "--data", leader.data)[0] == 0)


def others_are_lost_for_good(cluster):
    """A node in doubt would wait for ever."""
    node = cluster.rest()[0]
    cluster_id = node.status().cluster.hex()
    cluster.cut()
    with Ahead(node.data) as file:
        file.destroy(file.end(), BOTH)
    node.start()
    assert wait_for(lambda: node.group().doubt)
    node.stop()
    code, said = run("zhurnalctl", "recover", "--data", node.data, "--yes", cluster_id)
    cluster.count.expect("recover tells of a noted doubt, and accepts the log", code == 0 and "In doubt:" in said, said)
    node.start()
    cluster.write()
    cluster.count.expect("the node goes on alone", has_all(node, cluster.ids) and not node.group().doubt)


def three_nodes(count, here):
    nodes = found(here)
    with nodes[0], nodes[1], nodes[2]:
        wait_for(lambda: all(node.group().leader for node in nodes))
        nodes[0].found_school()
        cluster = Cluster(count, nodes)
        one_copy_in_the_middle(cluster, Ahead.lose)
        one_copy_in_the_middle(cluster, Ahead.misplace)
        both_copies_in_the_middle(cluster)
        garbage_behind_the_end(cluster, "garbage in one copy on two nodes", nodes[:2], [0])
        garbage_behind_the_end(cluster, "garbage on two nodes", nodes[:2], BOTH)
        garbage_behind_the_end(cluster, "garbage on all nodes", nodes, BOTH)
        acknowledged_end_is_destroyed(cluster)
        without_io_submit(cluster)
        disk_lies_about_flushes(cluster)
        others_are_lost_for_good(cluster)


# ---- a node without other voters ----

def start_and_end(data):
    return run("zhurnald", "--data", data, "--listen", "127.0.0.1:0")


def lone_node_with_damage(count, data):
    with Node(data) as node:
        ids = write(node, 3)
    with Ahead(data) as file:
        number = file.frames_from(ids[0])[0].start
        whole = file.read(number)
        file.flip(number, BOTH)
    code, said = start_and_end(data)
    count.expect("a lone node with both copies bad in the middle names the index, and stays stopped",
                 code == 1 and "log 1 is damaged after index" in said and "stays stopped" in said, said)
    with Ahead(data) as file:
        file.write(number, [1], whole)
    code, said = run("zhurnalctl", "inspect", data)
    count.expect("inspect tells of a bad copy", code == 0 and ONE_BAD_COPY in said, said[-200:])
    with Node(data) as node:
        count.expect("with one right copy it has all entries", wait_for(lambda: has_all(node, ids)))


def lone_node_in_doubt(count, data):
    """The views have applied the entry that the disk destroys."""
    with Node(data) as node:
        *kept, lost = write(node, 3)
        cluster_id = node.status().cluster.hex()
    with Ahead(data) as file:
        for frame in file.frames_from(lost):
            file.destroy(frame.start, BOTH)
    before = files_of(data)
    code, said = start_and_end(data)
    count.expect("a lone node in doubt stays stopped, and names the way out",
                 code == 1 and f"zhurnalctl recover --data {data}" in said, said)
    for command in (["inspect", data], ["verify", "--data", data]):
        code, said = run("zhurnalctl", *command)
        count.expect(f"{command[0]} tells of the doubt",
                     code == 1 and "log 1 has an uncertain end after index" in said, said)
    code, said = run("zhurnalctl", "recover", "--data", data)
    count.expect("recover asks", code == 1 and "In doubt:" in said and "nothing was changed" in said, said)
    count.expect("nothing has erased the sign of the doubt", files_of(data) == before)
    code, said = run("zhurnalctl", "-o", "json", "recover", "--data", data, "--yes", cluster_id)
    count.expect("recover accepts the log", code == 0 and json.loads(said)["kept"] > 0, said)
    with Node(data) as node:
        kept += write(node)
        count.expect("the node goes on without the last entry", has_all(node, kept) and not has_all(node, [lost]))
        digest = node.status().groups[0].digest
        node.stop()
    code, said = run("zhurnalctl", "-o", "json", "verify", "--data", data)
    count.expect("its views have forgotten that entry too", code == 0 and digest.hex() in said, said)
    code, said = run("zhurnalctl", "recover", "--data", data, "--yes", cluster_id)
    count.expect("then there is nothing to recover", code == 1 and "nothing is to be recovered" in said, said)


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as here:
        for case in (lone_node_with_damage, lone_node_in_doubt):
            case(count, pathlib.Path(here) / case.__name__)
        three_nodes(count, pathlib.Path(here))
    return count.end()


sys.exit(main())
