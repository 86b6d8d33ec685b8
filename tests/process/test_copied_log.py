"""A new node counts as scrubbed without a restart, but only if the log that it copies has no erased text."""
import contextlib
import pathlib
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
import scrubs  # noqa: E402
from alone import Count, append_surely, school_pb2  # noqa: E402
from cluster import Member, agree, free_ports, member, wait_for  # noqa: E402


def add_node(name, nodes, running):
    """Returns the new member when it has saved its first backup."""
    new = Member(nodes[0].data.parent, name, free_ports(1)[0])
    new.configure()
    with new.config.open("a", encoding="utf-8") as config:
        config.write(f"join = 127.0.0.1:{nodes[0].port}\n[backup]\ndirectory = {new.data.with_suffix('.backups')}\n")
    new.start()
    running.callback(new.__exit__)
    code, said = member(nodes, "add", f"{name}=127.0.0.1:{new.port}")
    assert code == 0, said
    nodes.append(new)
    wait_for(lambda: new.status().backup_ms)
    return new


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as directory, contextlib.ExitStack() as running:
        nodes, head = scrubs.found_blocked(pathlib.Path(directory), ["a1"])
        first = nodes[0]
        scrubs.start(first)
        running.callback(first.__exit__)
        wait_for(lambda: agree(nodes))
        request = first.request(head, school_pb2.ROLE_HEAD)
        erased = request.draft.events.add(day=20210901).texts_erased
        erased.blocked.entry_id, erased.blocked.event, erased.act_number = scrubs.BLOCK_ID, 1, "1"
        act = append_surely(first.channel("frontend"), request).index
        wait_for(lambda: agree(nodes))
        count.expect("a copy that has the texts is not scrubbed",
                     add_node("a2", nodes, running).status().erasure.log_index == 0)
        for node in nodes:
            node.stop()
            scrubs.start(node)
            wait_for(lambda: agree(nodes))
        last = add_node("a3", nodes, running)
        count.expect("a copy without them is", last.status().erasure.log_index == act)
        count.expect("and so is its first backup", wait_for(lambda: last.status().erasure.own_backups_index == act))
    return count.end()


sys.exit(main())
