"""The disks of two nodes of three damage different records of their logs, while the third node is off for a part of the
time. Each node copies the records that it lacks from another one. None of them gives up its log or stops."""
import pathlib
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import Count, append_surely
from cluster import agree, found, wait_for
from damaged import DAMAGED, Around, flip_some, restart, spoil_page

OTHER = DAMAGED + 7


def heals(node, alarms):
    alarms.add(node.group().damaged_index)
    return is_whole(node)


def is_whole(node):
    return node.said("the damaged record was copied from another member") and node.group().damaged_index == 0


def mends(count, nodes):
    first, second, off = nodes
    for node in nodes:
        restart(nodes, node)
    alarms = set()
    with Around(nodes) as around:
        flip_some(first.data)
        flip_some(second.data, OTHER)
        for node, index in (first, DAMAGED), (second, OTHER):
            count.expect("the node names the damaged record",
                         wait_for(lambda node=node, index=index: node.said(f"cannot be read at index {index}")))
            count.expect("it copies the record from another one", wait_for(lambda node=node: heals(node, alarms)))
            count.expect("and names the records that it has copied", node.said(f"another member: index={index} upto="))
        count.expect("meanwhile status does not say that nobody has it", alarms == {0}, alarms)
        off.stop()
        flip_some(first.data, OTHER)
        before = around.written
        first.errors.truncate(0)
        count.expect("with one node off, a record that was damaged on both is copied from the copy of the other",
                     wait_for(lambda: is_whole(first)))
        count.expect("the two nodes go on", wait_for(lambda: around.written > before + 10))
        off.start()
    count.expect("no node was started again", not any(node.said("has lost data") for node in (first, second)))
    count.expect("all digests are equal", wait_for(lambda: agree(nodes)))
    for node in first, second:
        node.stop()
        node.start()
        count.expect("the next start reads what was copied", wait_for(lambda node=node: agree(nodes)))
        records = {record.index for record in node.replay()}
        count.expect("all records are read", {DAMAGED, OTHER} <= records)
        count.expect("and status still says that the disk damages records",
                     wait_for(lambda node=node: node.group().mended_records > 0))


def mends_pages(count, nodes):
    """A page has many records, and LMDB would abort the process."""
    for node, index in (nodes[0], DAMAGED + 1), (nodes[1], OTHER + 1):
        node.errors.truncate(0)
        spoil_page(node.data, index)
    with Around(nodes):
        for node in nodes[:2]:
            count.expect("records of a damaged page are copied too", wait_for(lambda node=node: is_whole(node)))
    count.expect("and all digests stay equal", wait_for(lambda: agree(nodes)))
    for node in nodes[:2]:
        node.stop()
        node.start()
        count.expect("a start goes on with such a page", wait_for(lambda: agree(nodes)))
        count.expect("and no record is missing", len(list(node.replay())) >= OTHER)


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as here:
        nodes = found(pathlib.Path(here))
        with nodes[0], nodes[1], nodes[2]:
            wait_for(lambda: all(node.group().leader for node in nodes))
            nodes[0].found_school()
            for _ in range(50):
                append_surely(nodes[0].channel("frontend"), nodes[0].mark(5))
            mends(count, nodes)
            mends_pages(count, nodes)
    return count.end()


sys.exit(main())
