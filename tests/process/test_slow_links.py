#!/usr/bin/env python3
"""Real nodes on a thin wire: the setting is changed node by node, and a node that catches up answers reads."""
import pathlib
import subprocess
import sys
import tempfile

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import FIRST_DAY, HEAD, PAGE, PAGE_ID, WAIT_S, Count, append_surely, refused  # noqa: E402
from alone import page_pb2, school_pb2  # noqa: E402
from cluster import IDS, Member, agree, await_leader, found, free_ports, member_starts, wait_for  # noqa: E402
from thin_wire import Shape, Wire  # noqa: E402

MISSED = 20500  # More than a leader keeps for single messages after its start.
FAILS_AFTER = 1500 << 10  # A part of their bytes.
UNAVAILABLE = grpc.StatusCode.UNAVAILABLE


def configure(node, more):
    with node.config.open("a", encoding="utf-8") as config:
        config.write(more)


def read(node, min_index=0, max_age_ms=None):
    request = page_pb2.GetPageRequest(school=node.school, page=PAGE_ID, from_day=FIRST_DAY, to_day=FIRST_DAY,
                                      min_index=min_index)
    request.actor.person, request.actor.role = HEAD, school_pb2.ROLE_HEAD
    metadata = () if max_age_ms is None else (("zhurnal-max-age-ms", str(max_age_ms)),)
    with node.channel("frontend") as channel:
        answer = channel.unary_unary(PAGE)(request.SerializeToString(), timeout=WAIT_S, metadata=metadata)
    return page_pb2.GetPageResponse.FromString(answer)


def command_for(nodes, who):
    return ["zhurnalctl", "--endpoint", ",".join(f"127.0.0.1:{node.port}" for node in nodes), "--tls", nodes[0].tls,
            "--as", who]


def status(nodes):
    done = subprocess.run([*command_for(nodes, "operator"), "status"], capture_output=True, text=True, check=False)
    return " ".join((done.stdout + done.stderr).split())


def write_many(nodes):
    def delimited(request):
        data = request.SerializeToString()
        assert len(data) < 128
        return bytes([len(data)]) + data
    entries = b"".join(delimited(nodes[0].persons([100000 + i])) for i in range(MISSED))
    leader = await_leader(nodes)
    command = command_for(sorted(nodes, key=lambda node: node is not leader), "frontend")
    subprocess.run([*command, "append", "--delimited", "--in-flight", "256", "--retry", "300"], input=entries,
                   stdout=subprocess.DEVNULL, check=True)


def change_one_by_one(count, wire, nodes):
    count.expect("status advises the setting", wait_for(lambda: "zhurnalctl set links slow" in status(nodes)))
    wire.shape.bits_a_second = 2e6
    for changed in nodes:
        changed.stop()
        changed.config.write_text(changed.config.read_text().replace("[node]\n", "[node]\nlinks = slow\n"))
        changed.start()
        wait_for(changed.status)
        indexes = [wait_for(lambda: append_surely(node.channel("frontend"), request).index)
                   for node in nodes for request in [node.mark(5)]]
        count.expect(f"{changed.id} has slow links, and each node takes writes and gives the newest data",
                     changed.status().slow_links and all(indexes) and
                     all(wait_for(lambda: read(node, max_age_ms=0).index >= max(indexes)) for node in nodes))


def copy_fails(wire, node):
    """Waits until the line has failed in the middle of a copy, and the node has applied what it has."""
    def is_stuck():
        group = node.group()
        return group.pulling_to_index > group.stored_index == group.applied_index
    return wait_for(lambda: wire.has_failed(node.id) and is_stuck())


def catching_up(count, wire, nodes):
    *others, late = nodes
    assert wait_for(lambda: agree(nodes))
    had = late.group().applied_index
    late.stop()
    write_many(others)
    assert wait_for(lambda: agree(others))
    for node in nodes:
        configure(node, wire.peers(node.id, {each.id: each.port for each in nodes}))
    for node in others:
        node.stop()
    for node in others:
        node.start()
    newest = await_leader(others).last_index()
    wire.stall(late.id, after_bytes=FAILS_AFTER)
    late.start()
    count.expect("the line of a node fails while it copies what it missed", copy_fails(wire, late))
    count.expect("it goes on answering reads, from what it has applied",
                 had <= read(late, min_index=had).index < newest and not late.group().rebuilding)
    count.expect_refused("it sends a reader on who needs a later index", UNAVAILABLE, "lacks the entry at min_index",
                         refused(read, late, newest))
    count.expect_refused("it sends a reader on who needs fresh data", UNAVAILABLE, "is behind the others",
                         refused(read, late, 0, 0))
    wire.mend(late.id)
    count.expect("the copy goes on when the line is back",
                 wait_for(lambda: read(late, newest, 0).index >= newest and agree(nodes)))


def new_node(count, wire, nodes, new):
    """It has never had today's passwords and rights."""
    wire.shape.bits_a_second = float("inf")
    written = await_leader(nodes).group().committed_index
    new.configure()
    configure(new, wire.peers(new.id, {node.id: node.port for node in nodes}))
    wire.stall(new.id, after_bytes=FAILS_AFTER)
    with member_starts(nodes, "add", f"{new.id}=127.0.0.1:{new.port}") as command:
        new.start("--join", f"127.0.0.1:{nodes[0].port}", "--node", new.id)
        assert copy_fails(wire, new)
        command.kill()
    new.kill()
    new.start()  # Its line is still down, so no leader can tell it how much it lacks.
    wait_for(lambda: (group := new.group()).applied_index == group.stored_index)
    count.expect_refused("a new node answers no reads during its first copy, also after a restart", UNAVAILABLE,
                         "rebuilds its views", refused(read, new))
    wire.mend(new.id)
    count.expect("its first answer has all that was written before it was added",
                 wait_for(lambda: read(new)).index >= written)


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as directory, Wire((*IDS, "a4"), Shape(delay_s=0.04)) as wire:
        here = pathlib.Path(directory)
        nodes, new = found(here), Member(here, "a4", free_ports(1)[0])
        try:
            await_leader(nodes).found_school()
            catching_up(count, wire, nodes)
            change_one_by_one(count, wire, nodes)
            new_node(count, wire, nodes, new)
        finally:
            for node in (*nodes, new):
                node.__exit__()
    return count.end()


sys.exit(main())
