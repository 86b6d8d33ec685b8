"""Somebody changes an old record, and makes its checksum right. The node finds that, and fails `check` until the
manual's steps have given it another log."""
import pathlib
import shutil
import struct
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from ahead import crc32c  # noqa: E402
from alone import WAIT_S, Count, append_surely  # noqa: E402
from cluster import Member, agree, await_leader, found, free_ports, wait_for  # noqa: E402
from damaged import START_AGAIN, restart  # noqa: E402

TRUE, FALSE = b"a true topic", b"a fake topic"
HEAD_SIZE, CRC_AT = 20, 16


def control(nodes, *words):
    endpoints = ",".join(f"127.0.0.1:{node.port}" for node in nodes)
    ended = subprocess.run(["zhurnalctl", "--endpoint", endpoints, "--tls", nodes[0].tls, *words],
                           capture_output=True, text=True, check=False)
    return ended.returncode, ended.stdout + ended.stderr


def change_record(node, index, old, new):
    """In each copy that the database has. LMDB stores the size of a value 8 bytes before its key."""
    key = struct.pack(">Q", index)
    with open(node.data / "log/data.mdb", "r+b") as file:
        content, changed = file.read(), 0
        at = content.find(key + b"\1")
        while at >= 0:
            record = content[at + 8:at + 8 + struct.unpack_from("<H", content, at - 8)[0]]
            covered = struct.pack("<IQ", 1, index) + record[:CRC_AT]
            if old in record and record[CRC_AT:HEAD_SIZE] == struct.pack("<I", crc32c(covered + record[HEAD_SIZE:])):
                payload = record[HEAD_SIZE:].replace(old, new)
                file.seek(at + 8 + CRC_AT)
                file.write(struct.pack("<I", crc32c(covered + payload)) + payload)
                changed += 1
            at = content.find(key + b"\1", at + 1)
    assert changed


def begin(nodes):
    """Returns the index of an entry that the first node has in its database."""
    await_leader(nodes).found_school()
    index = append_surely(nodes[0].channel("frontend"), nodes[0].mark(5, topic=TRUE.decode())).index
    wait_for(lambda: agree(nodes))
    restart(nodes, nodes[0])
    return index


def has_true_topic(node):
    return any(TRUE in record.SerializeToString() for record in node.replay())


def member_copies(count, here):
    nodes = found(here)
    with nodes[0] as node, nodes[1], nodes[2]:
        index = begin(nodes)
        restart(nodes, node, lambda: change_record(node, index, TRUE, FALSE))
        count.expect("the node names the changed entry", wait_for(lambda: node.group().differs_index) == index)
        code, said = control(nodes, "check")
        count.expect("check fails", code == 2 and f"a1 differs from its hashes, at index {index}" in said, said)
        node.stop()
        for name in "log", "views":
            (node.data / name).rename(here / name)
        node.start()
        count.expect("it copies the log, and ends to be started again", node.process.wait(WAIT_S) == START_AGAIN)
        node.start()
        count.expect("with the log of the others it has the true entry", wait_for(lambda: has_true_topic(node)))
        count.expect("and nothing differs", not any(each.group().differs_index for each in nodes))


def single_node_is_restored(count, here):
    nodes = found(here, ids=["a1"])
    chain = here / "chain"
    chain.mkdir()
    save = ["--as", "auditor", "backup", "save", "--clear", "--after", chain]
    with nodes[0] as node:
        index = begin(nodes)
        control(nodes, *save, chain / "1.backup")
        restart(nodes, node, lambda: change_record(node, index, TRUE, FALSE))
        wait_for(lambda: node.group().differs_index)
        last = node.last_index()
        code, said = control(nodes, *save, chain / "2.backup")
        count.expect("the newest entries are added to the true chain", code == 0, said)
        restart(nodes, node, lambda: shutil.rmtree(node.data / "views"))
        count.expect("views that are made from the changed log do not end the alarm",
                     node.group().differs_index == index)
    with Member(here, "d1", free_ports(1)[0]) as node:
        code, said = control(nodes, "backup", "restore", chain, "--node", "d1", "--address", f"127.0.0.1:{node.port}",
                             "--data", node.data)
        count.expect("the chain is restored", code == 0, said)
        node.configure()
        node.start()
        wait_for(lambda: node.group().applied_index > last)
        count.expect("with the true entry, and without the alarm",
                     has_true_topic(node) and not node.group().differs_index)


def place_is_kept(count, here):
    """A membership is in no tree, so only the digest of a whole round shows its change."""
    nodes = found(here, ids=["a1"])
    with nodes[0] as node:
        begin(nodes)
        for _ in range(8):  # A round has several pieces.
            append_surely(node.channel("frontend"), node.mark(5, topic="x" * 500_000))
        place = node.data / "log/checked"

        def stops_inside_a_round():
            wait_for(lambda: place.exists() and int.from_bytes(place.read_bytes()[:8], "little") > 1)
            node.kill()
            index = int.from_bytes(place.read_bytes()[:8], "little")
            node.start()
            return index > 1 and index
        index = wait_for(stops_inside_a_round)
        count.expect("a start goes on at the place", wait_for(lambda: node.said(f"the log resumes: index={index}\n")))
        wait_for(lambda: int.from_bytes(place.read_bytes()[:8], "little") < index)
        count.expect("and that round finds no difference", not node.group().differs_index)
        restart(nodes, node, lambda: change_record(node, 1, b"127.0.0.1", b"127.0.0.2"))
        count.expect("a changed record that is no entry is found too", wait_for(lambda: node.group().differs_index))


def main():
    count = Count()
    for case in member_copies, single_node_is_restored, place_is_kept:
        with tempfile.TemporaryDirectory() as here:
            case(count, pathlib.Path(here))
    return count.end()


sys.exit(main())
