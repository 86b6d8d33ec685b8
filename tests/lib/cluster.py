"""Several nodes founded by zhurnalctl, for tests in Python."""
import atexit
import pathlib
import re
import shutil
import signal
import subprocess

import grpc

import waits
from alone import WAIT_S, Node, cluster_pb2
from ports import free_port

IDS = ("a1", "a2", "a3")
SCHOOL = 77


def ctl(*arguments):
    subprocess.run(["zhurnalctl", *map(str, arguments)], check=True, stdout=subprocess.DEVNULL,
                   timeout=WAIT_S)


def member_starts(nodes, *arguments):
    """Starts zhurnalctl member, as an operator who knows these nodes."""
    endpoints = ",".join(f"127.0.0.1:{node.port}" for node in nodes)
    return subprocess.Popen(["zhurnalctl", "--endpoint", endpoints, "--tls", nodes[0].tls, "member", *arguments],
                            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)


def member(nodes, *arguments, timeout=120):
    """Runs zhurnalctl member. Returns the exit code and what it printed."""
    command = member_starts(nodes, *arguments)
    said = command.communicate(timeout=timeout)[0]
    return command.returncode, said


def free_ports(count):
    return [free_port() for _ in range(count)]


class Member(Node):
    """A node of a cluster. The clients' certificates are in the directory of the authority."""

    def __init__(self, here, id, port):
        self.data, self.id, self.port = here / id, id, port
        self.school, self.tls = SCHOOL, here / "tls"
        self.is_new = False
        self.config = here / f"{self.id}.conf"
        self.errors = open(f"{self.data}.log", "a+", encoding="utf-8")
        self.process = None
        self.environment = None  # The test's own.

    def found(self, here):
        ctl("init", "--data", self.data, "--founding", here / "founding", "--node", self.id)
        self.configure()

    def configure(self):
        """Gives the node a certificate and a configuration."""
        tls = self.data / "tls"
        tls.mkdir(mode=0o700, parents=True)
        ctl("cert", "issue", "--tls", self.tls, "--node", self.id, "--address", "127.0.0.1",
            "--address", "localhost", "--out", tls)
        shutil.copy(self.tls / "ca.pem", tls)
        self.config.write_text(f"[node]\ndata = {self.data}\nlisten = 127.0.0.1:{self.port}\n",
                               encoding="utf-8")

    def start(self, *options):
        self.process = subprocess.Popen(["zhurnald", "--config", self.config, *options], env=self.environment,
                                        stdout=subprocess.DEVNULL, stderr=self.errors)
        atexit.register(self.process.kill)  # Also if the test fails.

    def __exit__(self, *_):
        if self.process is not None:
            self.kill()
        self.errors.close()

    def channel(self, who, tls=None):
        return super().channel(who, tls or self.tls)

    def group(self):
        return self.status().groups[0]

    def member(self, id):
        return next(m for m in self.group().members if f"{m.node:x}" == id)

    def said(self, words):
        self.errors.flush()
        return words in pathlib.Path(self.errors.name).read_text(encoding="utf-8")


def found(here, ids=IDS, settings="", way_to=lambda port: port, level=None, host="127.0.0.1"):
    """Founds a cluster in the directory `here`, and starts its nodes. All get these further settings.
    way_to gives the port by which the others reach a node that listens on this one, at the address `host`. Without a
    level, the cluster begins at the highest."""
    ports = free_ports(len(ids))
    ctl("cert", "init", "--tls", here / "tls")
    ctl("cert", "issue", "--tls", here / "tls", "--operator", "o", "--out", here / "tls")
    ctl("cert", "issue", "--tls", here / "tls", "--auditor", "a", "--out", here / "tls")
    ctl("cert", "issue", "--tls", here / "tls", "--founder", "d", "--out", here / "tls")
    ctl("cert", "issue", "--tls", here / "tls", "--frontend", "f", "--school", SCHOOL,
        "--out", here / "tls")
    members = [f"--found={id}={host}:{way_to(port)}" for id, port in zip(ids, ports)]
    ctl("init", "--tls", here / "tls", *members, "-o", here / "founding")
    if level:
        founding = here / "founding"
        founding.write_text(re.sub(r"(?m)^level = \d+", f"level = {level}", founding.read_text()))
    nodes = [Member(here, id, port) for id, port in zip(ids, ports)]
    for node in nodes:
        node.found(here)
        with node.config.open("a", encoding="utf-8") as config:
            config.write(settings)
        node.start()
    return nodes


def kill_all(nodes):
    """As if at one moment. Followers that saw their leader die would elect another one before their own turn."""
    for node in nodes:
        node.process.send_signal(signal.SIGSTOP)
    for node in nodes:
        node.kill()


def wait_for(condition, seconds=waits.PATIENCE_S, explain=None):
    """As waits.wait_for(). Ignores calls that fail."""
    return waits.wait_for(condition, seconds, grpc.RpcError, explain)


def agree(nodes):
    groups = [node.group() for node in nodes]
    return len({(g.last_index, g.applied_index, g.digest) for g in groups}) == 1


def leader_of(nodes):
    """None: an election is under way. That may be at any time, on a busy machine. Some nodes may be off."""
    for node in nodes:
        try:
            if node.group().role == cluster_pb2.NODE_ROLE_LEADER:
                return node
        except grpc.RpcError:
            pass
    return None


def await_leader(nodes):
    return wait_for(lambda: leader_of(nodes))
