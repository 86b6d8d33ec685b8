"""A node that has lost data gets it back from the others, while clients write, and nobody has to do anything. Nodes that
end with exit code 3 are started again, as systemd does."""
import contextlib
import os
import pathlib
import shutil
import struct
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import Count, append_surely
from cluster import Member, agree, await_leader, found, free_ports, wait_for
from damaged import Around, follower_of, restart

PAGE = 4096


def put_back(snapshot, data):
    shutil.rmtree(data)
    shutil.copytree(snapshot, data)


def heals(count, what, nodes, node, damage):
    """The node is killed, its files are damaged, and it starts. It must have the same digest as the others."""
    count.expect(f"{what}: the nodes agree before", wait_for(lambda: agree(nodes)))
    with Around(nodes) as around:
        node.stop()
        damage(node.data)
        before = around.written
        count.expect(f"{what}: the others go on", wait_for(lambda: around.written > before + 10))
        node.start()
        count.expect(f"{what}: the node is told to have lost data",
                     wait_for(lambda: node.said("has lost data and takes no part in the cluster until")))
        count.expect(f"{what}: it takes part again", wait_for(
            lambda: not node.group().refill and node.group().applied_index > 0
            and node.group().last_index >= await_leader(nodes).group().committed_index - 100))
    count.expect(f"{what}: all digests are equal", wait_for(lambda: agree(nodes)),
                 [(n.group().last_index, n.group().refill) for n in nodes])
    node.errors.truncate(0)


def cannot_be_read(count, nodes):
    """A page behind the end of the file is like one that the disk does not read."""
    node = follower_of(nodes)
    restart(nodes, node)
    with Around(nodes):
        os.truncate(node.data / "log" / "data.mdb", 2 * PAGE)
        count.expect("pages of the log cannot be read: the node gives it up",
                     wait_for(lambda: node.said("has lost data and takes no part in the cluster until")))
        count.expect("pages of the log cannot be read: it has its log back",
                     wait_for(lambda: not node.group().refill and node.group().applied_index > 0))
    count.expect("pages of the log cannot be read: all digests are equal", wait_for(lambda: agree(nodes)))
    node.errors.truncate(0)


def crc32c(data):
    crc = 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ (0x82F63B78 if crc & 1 else 0)
    return crc ^ 0xFFFFFFFF


def computed_wrong(count, nodes):
    """One bit of the state is wrong, and its checksum is right: so it looks after a fault of the memory."""
    node = follower_of(nodes)
    applied = node.group()
    head = struct.pack(">BQ", 2, applied.applied_index) + applied.digest

    def spoil():
        path = node.data / "views" / "1" / "data.mdb"
        content = bytearray(path.read_bytes())
        at, size = content.find(head), 73  # journal/facts/progress.c
        assert at >= 0
        while at >= 0:
            content[at + 20] ^= 1
            row = bytes(content[at:at + size])
            content[at + size:at + size + 4] = struct.pack(">I", crc32c(b"\0" + row))
            at = content.find(head, at + 1)
        path.write_bytes(content)

    node.stop()
    spoil()
    with Around(nodes):
        node.start()
        count.expect("a node that computes something else: it notices",
                     wait_for(lambda: node.said("most members have computed different results")))
        count.expect("a node that computes something else: it rebuilds its views",
                     wait_for(lambda: node.group().applied_index > applied.applied_index))
    count.expect("a node that computes something else: all digests are equal", wait_for(lambda: agree(nodes)))


def copy_elsewhere(count, here, nodes):
    """A copy of a running node's directory is started at another address. It has the same ids and certificate."""
    honest = follower_of(nodes)
    others = [node for node in nodes if node is not honest]
    copied = Member(here, "copy", free_ports(1)[0])
    restart(nodes, honest, lambda: shutil.copytree(honest.data, copied.data))
    copied.config.write_text(f"[node]\ndata = {copied.data}\nlisten = 127.0.0.1:{copied.port}\n", encoding="utf-8")
    words = "it runs on a copy of the data directory"
    with copied:
        copied.start()
        count.expect("a copy elsewhere: both other nodes name it",
                     wait_for(lambda: all(node.said(f"{honest.id} is refused: {words}") for node in others)))
        count.expect("a copy elsewhere: status says so",
                     any(words in node.member(honest.id).refused_by_node for node in others))
        count.expect("a copy elsewhere: the copy is told", wait_for(lambda: copied.said(f"refuses this node: {words}")))
        written = [append_surely(node.channel("frontend"), node.mark(5)).index for node in nodes * 5]
        count.expect("a copy elsewhere: the honest node goes on", wait_for(lambda: agree(nodes)), written[-1])
        count.expect("a copy elsewhere: the copy gets nothing", copied.group().last_index < written[0])
    silent = lambda: all(node.member(honest.id).refused_by_node == "" for node in others)
    count.expect("a copy elsewhere: when it has ended, status forgets it", wait_for(silent))


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as here:
        here = pathlib.Path(here)
        nodes = found(here)
        with contextlib.ExitStack() as stack:
            for node in nodes:
                stack.enter_context(node)
            wait_for(lambda: all(node.group().leader for node in nodes))
            nodes[0].found_school()
            for _ in range(200):
                append_surely(nodes[0].channel("frontend"), nodes[0].mark(5))
            heals(count, "the log is gone", nodes, follower_of(nodes), lambda data: shutil.rmtree(data / "log"))
            heals(count, "the file state is gone", nodes, follower_of(nodes), lambda data: (data / "state").unlink())
            heals(count, "the file state is damaged", nodes, await_leader(nodes),
                  lambda data: (data / "state").write_bytes(bytes(8192)))
            node = follower_of(nodes)
            restart(nodes, node)
            heals(count, "the log is cut short", nodes, node,
                  lambda data: os.truncate(data / "log" / "data.mdb", 2 * PAGE))
            node = follower_of(nodes)
            restart(nodes, node, lambda: shutil.copytree(node.data, here / "snapshot"))
            heals(count, "an old snapshot is put back", nodes, node, lambda data: put_back(here / "snapshot", data))
            cannot_be_read(count, nodes)
            computed_wrong(count, nodes)
            copy_elsewhere(count, here, nodes)
    return count.end()


sys.exit(main())
