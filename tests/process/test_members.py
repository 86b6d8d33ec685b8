"""Nodes come and go while the cluster works."""
import json
import pathlib
import re
import signal
import sys
import tempfile

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import WAIT_S, Count, log_pb2, refused
from cluster import Member, agree, await_leader, found, free_ports, leader_of, member, member_starts, wait_for


def join(here, id, by, tls=None):
    """Starts a new node, which asks the node `by`. The authority is in the directory `tls`."""
    here.mkdir(exist_ok=True)
    new = Member(here, id, free_ports(1)[0])
    new.tls = tls or new.tls
    new.configure()
    new.start("--join", f"127.0.0.1:{by.port}", "--node", id)
    return new


def stranger_learns_nothing(count, here, nodes):
    """Returns the new node, which waits."""
    new = join(here, "a4", nodes[0])
    count.expect("a new node waits to be added, and says so",
                 wait_for(lambda: new.said("this node waits to be added to the cluster")))
    answer = refused(nodes[0].status, "node", new.data / "tls")
    count.expect_refused("a node that is no member learns only that", grpc.StatusCode.PERMISSION_DENIED,
                         "is not a member of the cluster", answer)
    return new


def dead_node_is_replaced(count, nodes, new):
    """Returns the members that are left."""
    dead = nodes[2]
    dead.kill()
    left = nodes[:2] + [new]
    code, said = member(left, "replace", "a3", "--with", f"a4=127.0.0.1:{new.port}", "--why", "its disk burned")
    count.expect("a dead node is replaced by one command", code == 0, said)
    lines = said.splitlines()
    count.expect("it shows the copy", re.fullmatch(r"a4 joins, copies the log: (\d+) of \1( \(.* MB/s\))?", lines[-2]))
    count.expect("it shows the members", lines[-1] == "a4 votes; a3 is removed. Members: a1 a2 a4")
    code, again = member(left, "replace", "a3", "--with", f"a4=127.0.0.1:{new.port}")
    count.expect("the same command shows the same end, if it is given again",
                 code == 0 and again.splitlines()[-1] == lines[-1], again)
    code, said = member(left, "add", "a4=127.0.0.1:1")
    count.expect("with another address it is refused", code == 1 and "a4 is a member already" in said, said)
    new.kill()
    code, said = member(left, "add", f"a4=127.0.0.1:{new.port}")
    count.expect("a dead member is not reported as added", code == 1 and "a4 is a member already" in said, said)
    new.start()
    count.expect("all members have the same log and digest", wait_for(lambda: agree(left)))
    return left


def removed_node_ends(count, dead):
    dead.start()
    count.expect("a removed node ends with an exit code that systemd does not restart", dead.process.wait(WAIT_S) == 1)
    count.expect("a removed node says that it was removed", dead.said("this node was removed from the cluster"))


def removed_id_stays_out(count, here, left):
    """The machine of the removed node gets an empty disk, and tries to join under the old id."""
    again = join(here / "again", "a3", left[0], here / "tls")
    count.expect("a removed id cannot join again", again.process.wait(WAIT_S) == 1 and
                 again.said("a3 was removed from the cluster, and its id cannot be used again"))
    code, said = member(left, "add", f"a3=127.0.0.1:{again.port}")
    count.expect("a removed id cannot be added again", code == 1 and "is not used again" in said, said)
    code, said = member(left, "remove", "a1")
    count.expect("three voters remain", code == 1 and "fewer than 3 voters would remain" in said, said)


def leader_is_removed(count, members):
    leader = await_leader(members)
    code, said = member(members, "remove", leader.id)
    count.expect("also the leader can be removed", code == 0 and f"{leader.id} is removed. Members: " in said, said)
    count.expect("the leader that was removed ends", leader.process.wait(WAIT_S) == 1)


def every_founder_is_replaced(count, here, members):
    """Returns the new members. None of them is in the first record of the log."""
    for old, id in zip(members[:2], ("a5", "a6")):
        new = join(here, id, members[-1])
        code, said = member(members, "replace", old.id, "--with", f"{id}=127.0.0.1:{new.port}")
        members = [each for each in members if each is not old] + [new]
        count.expect(f"{old.id} is replaced while it works", code == 0 and old.process.wait(WAIT_S) == 1, said)
    return members


def copy_goes_on_without_its_beginning(count, here, members):
    """The new node is killed when it has only the first record, and is started again without --join."""
    command = member_starts(members, "add", f"a7=127.0.0.1:{free_ports(1)[0]}")
    leader = await_leader(members)
    helper, other = (each for each in members if each is not leader)
    count.expect("the change is recorded", wait_for(lambda: len(helper.group().members) == 4))
    for silent in (leader, other):
        silent.process.send_signal(signal.SIGSTOP)
    port = int(next(m.address for m in helper.group().members if f"{m.node:x}" == "a7").split(":")[1])
    new = Member(here, "a7", port)
    new.configure()
    new.start("--join", f"127.0.0.1:{helper.port}", "--node", "a7")
    count.expect("the new node makes its data directory", wait_for((new.data / "state").exists))
    new.kill()
    for silent in (leader, other):
        silent.process.send_signal(signal.SIGCONT)
    new.start()
    said = command.communicate(timeout=120)[0]
    count.expect("a new node goes on after kill -9, although it knows no founder that is left",
                 command.returncode == 0 and "a7 votes. Members: a4 a5 a6 a7" in said, said)
    count.expect("all four have the same log and digest", wait_for(lambda: agree(members + [new])))
    return new


def next_step(witness, index):
    """Waits until the witness has a membership after this index, and returns the index of that."""
    steps = witness.replay(from_index=index + 1, kinds=[log_pb2.RECORD_KIND_MEMBERSHIP], follow=True)
    try:
        return next(steps).index
    finally:
        steps.cancel()


def leader_dies_at_each_step(count, here, members):
    """A node is replaced in three steps: the new one is added, it gets a vote, and the old one is removed. When another
    member learns of a step, the leader is killed, and started again. Returns the members."""
    old, left = members[0], members[1:]
    new = join(here, "a8", members[-1])
    index = await_leader(members).last_index()
    command = member_starts(members, "replace", old.id, "--with", f"a8=127.0.0.1:{new.port}")
    for _ in range(3):
        leader = await_leader(members + [new])
        witness = next(node for node in left if node is not leader)
        # The witness may be the last leader, whose start takes longer than the election of the next one.
        index = wait_for(lambda: next_step(witness, index))
        leader.kill()
        leader.start()
    said = command.communicate(timeout=120)[0]
    count.expect("the leader dies at each step of a replacement, which goes on", command.returncode == 0, said)
    count.expect("the node that was replaced ends", old.process.wait(WAIT_S) == 1)
    count.expect("the others have the same log and digest", wait_for(lambda: agree(left + [new])))
    return left + [new]


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as temporary:
        here = pathlib.Path(temporary)
        nodes = found(here)
        with nodes[0], nodes[1], nodes[2]:
            count.expect("three nodes elect a leader", wait_for(lambda: leader_of(nodes)))
            nodes[0].found_school()
            with stranger_learns_nothing(count, here, nodes) as new:
                count.expect("the waiting node has no data yet", not (new.data / "state").exists())
                left = dead_node_is_replaced(count, nodes, new)
                removed_node_ends(count, nodes[2])
                code, said = member(left, "list")
                count.expect("member list shows all members", code == 0 and len(said.splitlines()) == 4, said)
                lines = [json.loads(line) for line in member(left, "list", "-o", "json")[1].splitlines()]
                count.expect("also as JSON", [(line["node"], line["answers"], line["behind"]) for line in lines]
                             == [(node.id, True, 0) for node in left], lines)
                removed_id_stays_out(count, here, left)
                left = every_founder_is_replaced(count, here, left)
                with left[1], left[2], copy_goes_on_without_its_beginning(count, here, left) as last:
                    members = leader_dies_at_each_step(count, here, left + [last])
                    with members[-1]:
                        leader_is_removed(count, members)
    return count.end()


sys.exit(main())
