#!/usr/bin/env python3
"""Followers notice a dead leader by its refusal, a false refusal loses nothing, and the preferred node gets the lead.

How quickly, and that a healthy leader stays, is shown in simulated time: tests/node/test_gone.c and test_prefer.c."""
import itertools
import pathlib
import re
import subprocess
import sys
import tempfile
import threading

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import WAIT_S, Count, append, append_surely  # noqa: E402
from cluster import agree, await_leader, found, leader_of, wait_for  # noqa: E402
from partition import wired_school  # noqa: E402

PATIENT = "links = slow\n"  # Long time-outs: a busy machine must not cause an election first.


class Writer:
    """Writes at each node in turn, and remembers what was acknowledged."""

    def __init__(self, nodes):
        self.nodes, self.acknowledged, self.over = nodes, [], threading.Event()
        self.thread = threading.Thread(target=self.write, daemon=True)
        self.thread.start()

    def write(self):
        channels = {node: node.channel("frontend") for node in self.nodes}
        for person, node in zip(itertools.count(1000), itertools.cycle(self.nodes)):
            if self.over.wait(0.02):
                return
            request = node.persons([person])
            try:
                self.acknowledged.append((request, append(channels[node], request, timeout=5).index))
            except grpc.RpcError:
                pass

    def goes_on(self):
        goal = len(self.acknowledged) + 3
        return wait_for(lambda: len(self.acknowledged) >= goal)

    def lost_nothing(self):
        """An entry that is sent again gets the index at which it stands."""
        self.over.set()
        self.thread.join()
        wait_for(lambda: agree(self.nodes))
        channel = self.nodes[0].channel("frontend")
        return all(append_surely(channel, request).index == index for request, index in self.acknowledged)


def log_of(node):
    return pathlib.Path(node.errors.name).read_text(encoding="utf-8")


def times_forgotten(nodes, leader):
    """A follower whose time-out ends becomes a candidate. One that was refused stays a follower, without a leader."""
    other_lines = r"(?:(?!.*role=).*\n)*"
    sign = rf"{leader.id} has closed its connection and refuses a new one.*\n{other_lines}.*role=follower .*leader=none"
    return sum(len(re.findall(sign, log_of(node))) for node in nodes)


def others_of(nodes, leader):
    return [node for node in nodes if node is not leader]


def noticed(nodes, writer, fail, mend):
    """Lets the leader fail. Its followers must forget it without a time-out."""
    writer.goes_on()
    wait_for(lambda: not any(member.unreachable for node in nodes for member in node.group().members))
    leader = await_leader(nodes)
    before = times_forgotten(nodes, leader)
    fail(leader)
    await_leader(others_of(nodes, leader))
    writer.goes_on()
    mend(leader)
    return times_forgotten(nodes, leader) > before


def flaps(wires, writer):
    leader = await_leader(wires.nodes)
    follower = others_of(wires.nodes, leader)[0]
    went_on = True
    for _ in range(3):
        wires.refuse(follower, [leader])
        went_on = went_on and writer.goes_on()
        wires.heal()
        went_on = went_on and wait_for(lambda: not leader.member(follower.id).unreachable)
    return went_on


def refusals(count, here):
    with wired_school(here, PATIENT) as wires:
        nodes, writer = wires.nodes, Writer(wires.nodes)
        count.expect("writes go on while a follower's link flaps", flaps(wires, writer))
        count.expect("followers leave a living leader that refuses them all",
                     noticed(nodes, writer, wires.refuse, lambda _: wires.heal()))
        count.expect("false refusals lose nothing", writer.lost_nothing())


def handed_over(nodes, preferred):
    def times():
        return sum(log_of(node).count(f"the leadership is transferred to the preferred node {preferred.id}")
                   for node in nodes)
    preferred.stop()
    await_leader(others_of(nodes, preferred))
    before = times()
    preferred.start()
    wait_for(lambda: leader_of(nodes) is preferred)
    return times() > before


def notices(nodes, *command):
    endpoints = ",".join(f"127.0.0.1:{node.port}" for node in nodes)
    done = subprocess.run(["zhurnalctl", "--endpoint", endpoints, "--tls", nodes[0].tls, *(command or ["status"])],
                          text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=WAIT_S, check=False)
    return " ".join(done.stdout.split())


def prefers(node, id):
    node.stop()
    node.config.write_text(re.sub(r"prefer = \w+", f"prefer = {id}", node.config.read_text()))
    node.start()


def kills_and_preference(count, here):
    nodes = found(here, settings=PATIENT + "prefer = a2\nprefer_after = 1 s\n")
    await_leader(nodes).found_school()
    writer = Writer(nodes)
    count.expect("each node says which one it prefers", wait_for(lambda: all(n.status().prefer == 0xa2 for n in nodes)))
    count.expect("the preferred node gets the lead back after a stop", handed_over(nodes, nodes[1]))
    count.expect("followers notice that the leader was killed",
                 noticed(nodes, writer, lambda node: node.kill(), lambda node: node.start()))
    count.expect("kills and hand-overs lose nothing", writer.lost_nothing())
    prefers(nodes[0], "b7")
    count.expect("a node warns of an id that is no member",
                 wait_for(lambda: nodes[0].said("the configuration prefers b7, which is not a member")))
    count.expect("so does status", wait_for(lambda: "a1 prefers b7, which is not a member" in notices(nodes)))
    count.expect("no node warns of a member", not any(node.said("prefers a2, which") for node in nodes))
    said = notices(nodes, "--as", "operator", "set", "prefer", "a3")
    count.expect("a file wins over the cluster's setting, and set names it",
                 "zhurnald.conf of a2 has prefer" in said and nodes[1].status().prefer == 0xa2, said)
    for node in nodes:
        node.stop()
        node.config.write_text(re.sub(r"prefer = \w+", "", node.config.read_text()))
        node.start()
    count.expect("without that key the setting holds", wait_for(lambda: leader_of(nodes) is nodes[2]))
    notices(nodes, "--as", "operator", "set", "prefer", "a1")
    count.expect("  and changes without a restart", wait_for(lambda: leader_of(nodes) is nodes[0]))
    for node in nodes:
        node.__exit__()


def main():
    count = Count()
    for part in (refusals, kills_and_preference):
        with tempfile.TemporaryDirectory() as here:
            part(count, pathlib.Path(here))
    return count.end()


sys.exit(main())
