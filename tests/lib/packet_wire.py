"""Three real nodes in a network namespace of their own, whose packets to each other are delayed, lost or cut off.

No proxy stands between them, so each node meets the TCP of the others. Not every kernel has netem. So the members'
address leads into a TUN device, and a thread sends each packet back with its two addresses swapped."""
import collections
import contextlib
import fcntl
import itertools
import os
import pathlib
import random
import re
import select
import signal
import struct
import subprocess
import sys
import threading
import time

import grpc

from alone import append, append_surely
from cluster import agree, await_leader, found, wait_for

UNSHARE = ["unshare", "--net", "--map-root-user"]
INSIDE = "ZHURNAL_OWN_NETWORK"
ADDRESS, DEVICE, TUN = "192.0.2.1", "wire", "/dev/net/tun"
TUNSETIFF, BARE_IP_PACKETS = 0x400454ca, 0x1001
SKIPPED = 77
ALARM = "its machine acknowledges nothing"
STOP_S, ROUND_TRIP_S, LOSS = 0.8, 0.04, 0.01


def enter_namespace():
    """Runs this script again in a new network, and returns only there."""
    if INSIDE in os.environ:
        return
    if not os.access(TUN, os.R_OK | os.W_OK) or subprocess.run([*UNSHARE, "true"], check=False).returncode != 0:
        print(f"this user cannot make a network namespace with {TUN}")
        sys.exit(SKIPPED)
    again = [*UNSHARE, sys.executable, "-B", *sys.argv]
    sys.exit(subprocess.run(again, env=os.environ | {INSIDE: "1"}, check=False).returncode)


class Wire:
    def __init__(self, seed):
        assert INSIDE in os.environ
        self.round_trip_s, self.loss, self.cut_ports = 0, 0, set()
        self.lost, self.is_over, self.random = 0, False, random.Random(seed)
        self.device = os.open(TUN, os.O_RDWR)
        fcntl.ioctl(self.device, TUNSETIFF, struct.pack("16sH22x", DEVICE.encode(), BARE_IP_PACKETS))
        pathlib.Path(f"/proc/sys/net/ipv4/conf/{DEVICE}/route_localnet").write_text("1")
        for words in ("link set lo up", f"address add 192.0.2.2/32 dev {DEVICE}", f"link set {DEVICE} up",
                      f"route add {ADDRESS} dev {DEVICE} src 127.0.0.1"):
            subprocess.run(["ip", *words.split()], check=True)
        self.thread = threading.Thread(target=self.carry, daemon=True)
        self.thread.start()

    def close(self):
        self.is_over = True
        self.thread.join()
        os.close(self.device)

    def passes(self, packet):
        if packet[0] != 0x45 or self.cut_ports.intersection(struct.unpack_from("!HH", packet, 20)):
            return False
        is_lost = self.random.random() < self.loss
        self.lost += is_lost
        return not is_lost

    def carry(self):
        """The swap changes no checksum."""
        flying = collections.deque()
        while not self.is_over:
            if select.select([self.device], [], [], max(0, flying[0][0] - time.monotonic()) if flying else 0.1)[0]:
                packet = os.read(self.device, 1 << 16)
                if self.passes(packet):
                    flying.append((time.monotonic() + self.round_trip_s / 2,
                                   packet[:12] + packet[16:20] + packet[12:16] + packet[20:]))
            while flying and flying[0][0] <= time.monotonic():
                os.write(self.device, flying.popleft()[1])

    def cut(self, node):
        """Drops the packets of all sockets that the node has now."""
        sockets = subprocess.run(["ss", "-Htanp"], capture_output=True, text=True, check=True).stdout
        self.cut_ports = set(map(int, re.findall(rf"(?m)^[^:\n]*:(\d+) .*pid={node.process.pid},", sockets)))

    def heal(self):
        self.cut_ports = set()


class District:
    def __init__(self, wire, nodes):
        self.wire, self.nodes, self.persons = wire, nodes, itertools.count(1000)
        self.channels = {node: node.channel("frontend") for node in nodes}
        await_leader(nodes).found_school()

    def request(self):
        return self.nodes[0].persons([next(self.persons)])

    def settle(self):
        """Returns the leader and its followers, each of which has forwarded a write."""
        wait_for(lambda: not any(member.unreachable for node in self.nodes for member in node.group().members))
        for channel in self.channels.values():
            append_surely(channel, self.request())
        wait_for(lambda: agree(self.nodes))
        leader = await_leader(self.nodes)
        return leader, [node for node in self.nodes if node is not leader]

    def term(self):
        return max(node.group().term for node in self.nodes)

    def alarms(self, nodes=None):
        """How often these nodes have taken their leader's machine for dead."""
        return sum(pathlib.Path(node.errors.name).read_text(encoding="utf-8").count(ALARM)
                   for node in nodes or self.nodes)

    def stop(self, node):
        node.process.send_signal(signal.SIGSTOP)
        time.sleep(STOP_S)
        node.process.send_signal(signal.SIGCONT)

    def lose_packets(self, is_enough):
        """TCP repairs a loss in one way on a busy line and in another on an idle one, so the writes have pauses."""
        self.wire.loss = LOSS
        while not is_enough():
            for channel in 3 * list(self.channels.values()):
                with contextlib.suppress(grpc.RpcError):
                    append(channel, self.request())
            time.sleep(0.5)
        self.wire.loss = 0


@contextlib.contextmanager
def district(here, round_trip_s=0, seed=1):
    with contextlib.closing(Wire(seed)) as wire, contextlib.ExitStack() as ends:
        wire.round_trip_s = round_trip_s
        yield District(wire, [ends.push(node) for node in found(here, host=ADDRESS)])
