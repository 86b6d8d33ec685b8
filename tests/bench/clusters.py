"""Three nodes of zhurnald or of etcd on this machine, for benchmarks. Both use the same certificates and TLS in every
connection. All processes stay in one session, because Linux shares the processor among sessions first, and looks at
priorities only within each. Only the standard library is needed."""
import contextlib
import ctypes
import os
import pathlib
import re
import select
import shutil
import signal
import socket
import statistics
import struct
import subprocess
import sys
import time
import urllib.error
import urllib.request

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from ports import free_port

IDS = ("a1", "a2", "a3")
NEW = "a4"  # May take the place of one of them.
WAIT_S = 60
ANSWER_S = 600  # Of a program that measures.
IDLE_SHARE = 0.1  # Of one core.
WARM_UP_PART = 4  # A load is measured after one with a quarter of its entries.


class Failure(Exception):
    """Something did not work. The message says what."""


def run(*command, **options):
    """Returns what the command printed. Input for it may be among the options."""
    given = options.pop("input", None)
    # A script gets no Ctrl-C, but SIGTERM with all that it waits for. It then stops the nodes that it has started.
    process = subprocess.Popen(["setpriv", "--pdeathsig", "TERM", *map(str, command)], start_new_session=True,
                               stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE, **options)
    try:
        printed, errors = process.communicate(given, ANSWER_S)
    except BaseException:
        os.killpg(process.pid, signal.SIGTERM)
        process.communicate(timeout=WAIT_S)
        raise
    if process.returncode != 0:
        raise Failure(f"{' '.join(map(str, command))}: {errors.decode(errors='replace').strip()}")
    return printed


def size_of(directory):
    """Returns how many bytes its files take on the disk. The tables of reports do not count: a node fills them when it
    has time."""
    blocks = 0
    for path in directory.rglob("*"):
        if path.name.startswith("reports-"):
            continue
        with contextlib.suppress(FileNotFoundError):  # A running node renames some files.
            blocks += path.stat().st_blocks
    return blocks * 512


def used_in(directory):
    """Returns how many bytes LMDB uses: the rest does not grow with the log. Its first two pages name the last."""
    page, at_last_page = os.sysconf("SC_PAGE_SIZE"), 136
    with next(directory.rglob("data.mdb")).open("rb") as file:
        return page * (1 + max(struct.unpack_from("Q", file.read(page), at_last_page)[0] for _ in range(2)))


def wait_for(what, condition, seconds):
    """Returns the first result of condition() that is true."""
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        result = condition()
        if result:
            return result
        time.sleep(0.01)
    raise Failure(f"{what}: not within {seconds} s")


class Schools:
    """Some of the realistic schools, as school_day and bench_load know them."""

    def __init__(self, seed=1, count=5, first_day=20260112):
        self.load = (seed, count, first_day)
        self.day = ("--seed", seed, "--schools", count, "--date", first_day, "--parallels", 6, "--fill", 30)

    def ids(self):
        return [line.split()[0] for line in run("school_day", "--part", "show", *self.day).decode().splitlines()]


class Certificates:
    """Those of all benchmarks: three nodes, and each kind of client."""

    def __init__(self, home, schools):
        self.home, self.ports = home, {id: free_port() for id in (*IDS, NEW)}
        issue = ("zhurnalctl", "cert", "issue", "--tls", home)
        run("zhurnalctl", "cert", "init", "--tls", home)
        for id in self.ports:
            run(*issue, "--node", id, "--address", "127.0.0.1", "--out", home / id)
        for who in ("founder", "operator", "auditor"):
            run(*issue, f"--{who}", "bench")
        scope = [f"--school={school}" for school in schools]
        for front_end in ("bench", "greedy"):
            run(*issue, "--frontend", front_end, *scope, "--out", home / front_end)
        found = (f"--found={id}=127.0.0.1:{port}" for id, port in self.ports.items() if id != NEW)
        run("zhurnalctl", "init", "--tls", home, *found, "-o", home / "founding")


def deafen(pid):
    """Lets the kernel drop all packets for the sockets of a child process. Unlike a firewall, this needs no root."""
    pidfd_getfd, attach_filter, return_nothing = 438, 26, 6
    program = ctypes.create_string_buffer(struct.pack("HBBI", return_nothing, 0, 0, 0))
    libc, process = ctypes.CDLL(None, use_errno=True), os.pidfd_open(pid)
    try:
        for link in pathlib.Path(f"/proc/{pid}/fd").iterdir():
            if os.readlink(link).startswith("socket:"):
                copy = libc.syscall(pidfd_getfd, process, int(link.name), 0)
                if copy < 0:
                    raise Failure(f"the sockets of a node cannot be reached: {os.strerror(ctypes.get_errno())}")
                with socket.socket(fileno=copy) as each:
                    each.setsockopt(socket.SOL_SOCKET, attach_filter, struct.pack("HP", 1, ctypes.addressof(program)))
    finally:
        os.close(process)


class Node:
    """One process. It dies with this program, whatever happens."""

    def __init__(self, cluster, id):
        self.cluster, self.id, self.data = cluster, id, cluster.home / id
        self.port, self.metrics_port = cluster.ports[id], free_port()
        self.process = None

    def start(self, *options):
        with open(f"{self.data}.output", "ab") as output:
            self.process = subprocess.Popen(["setpriv", "--pdeathsig", "KILL", *map(str, self.cluster.command(self)),
                                             *options], stdout=output, stderr=output, process_group=0)

    def kill(self):
        """Returns when."""
        at = time.monotonic_ns()
        if self.process is not None:
            self.process.kill()
            self.process.wait(WAIT_S)
            self.process = None
        return at

    def vanish(self):
        """As a machine without power: it sends nothing, and nothing is acknowledged or refused. Returns when."""
        at = time.monotonic_ns()
        self.process.send_signal(signal.SIGSTOP)
        os.waitid(os.P_PID, self.process.pid, os.WSTOPPED)
        deafen(self.process.pid)
        return at

    def metric(self, name):
        """None: the node does not answer yet."""
        if self.process.poll() is not None:
            raise Failure(f"{self.id} has ended: see {self.data}.output")
        try:
            with urllib.request.urlopen(f"http://127.0.0.1:{self.metrics_port}/metrics", timeout=WAIT_S) as answer:
                found = re.search(rf"^{name} (\S+)$", answer.read().decode(), re.MULTILINE)
        except (urllib.error.URLError, OSError):
            return None
        return float(found[1]) if found else None

    def cpu_us(self):
        """0: the node is off."""
        if self.process is None:
            return 0
        return time.clock_gettime_ns(~self.process.pid << 3 | 2) // 1000  # As clock_getcpuclockid(3) names it.

    def cpu_share(self, seconds):
        """Waits so long, and returns the share of one core that the node has used meanwhile."""
        before = self.cpu_us()
        time.sleep(seconds)
        return (self.cpu_us() - before) / 1e6 / seconds

    def is_idle(self):
        return self.cpu_share(0.5) < IDLE_SHARE

    def memory_kib(self):
        status = pathlib.Path(f"/proc/{self.process.pid}/status").read_text(encoding="utf-8")
        return int(re.search(r"RssAnon:\s+(\d+)", status)[1])


class Cluster:
    """Of three new nodes. The end of `with` stops them and removes their data."""

    leads = applied = ""

    def __init__(self, certificates, home):
        self.tls, self.home, self.ports = certificates.home, home, certificates.ports
        home.mkdir()
        self.nodes = [Node(self, id) for id in IDS]

    def __enter__(self):
        try:
            for node in self.nodes:
                self.prepare(node)
                node.start()
            self.leader()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_):
        for node in self.nodes:
            node.kill()
        shutil.rmtree(self.home)

    def prepare(self, node):
        """Makes what the node needs before it starts."""

    def command(self, node):
        raise NotImplementedError

    def leader(self):
        def find():
            return next((node for node in self.nodes if node.process and node.metric(self.leads) == 1), None)
        return wait_for("a leader", find, WAIT_S)

    def memory_mib(self):
        """Of a node, on average."""
        return statistics.mean(node.memory_kib() for node in self.nodes) / 1024

    def followers(self):
        leader = self.leader()
        return [node for node in self.nodes if node is not leader]


class Zhurnal(Cluster):
    name, leads, applied = "zhurnal", "zhurnal_leader", "zhurnal_applied_index"
    fills_tables = True  # Those of the reports, in the background.
    stored = "zhurnal_stored_index"
    client = "bench_load", name

    def prepare(self, node):
        run("zhurnalctl", "init", "--data", node.data, "--founding", self.tls / "founding", "--node", node.id)
        self.configure(node)

    def configure(self, node):
        tls = self.tls / node.id
        pathlib.Path(f"{node.data}.conf").write_text(
            f"[node]\ndata = {node.data}\nlisten = 127.0.0.1:{node.port}\n"
            f"[tls]\nauthority = {self.tls}/ca.pem\ncertificate = {tls}/node.pem\nkey = {tls}/node.key\n"
            f"[metrics]\nlisten = 127.0.0.1:{node.metrics_port}\n", encoding="utf-8")

    def command(self, node):
        return "zhurnald", "--config", f"{node.data}.conf"

    def replace(self, dead):
        """Starts a new node in the place of a dead one. Returns the command that ends when the new one votes."""
        new, endpoint = Node(self, NEW), f"127.0.0.1:{self.leader().port}"
        self.configure(new)
        new.start("--join", endpoint, "--node", NEW)
        self.nodes.append(new)
        return subprocess.Popen(
            ["setpriv", "--pdeathsig", "KILL", "zhurnalctl", "--endpoint", endpoint, "--tls", self.tls,
             "--as", "operator", "member", "replace", dead.id, "--with", f"{NEW}=127.0.0.1:{new.port}"],
            stdout=subprocess.DEVNULL)


class Etcd(Cluster):
    name, leads, applied = "etcd", "etcd_server_is_leader", "etcd_server_proposals_applied_total"
    stored = "etcd_server_proposals_committed_total"  # It is set after the entries are saved.
    client = "bench_load", name

    @staticmethod
    def version():
        return "etcd " + re.search(r"etcd Version: (\S+)", run("etcd", "--version").decode())[1]

    def __init__(self, certificates, home):
        super().__init__(certificates, home)
        self.peers = {id: f"https://127.0.0.1:{free_port()}" for id in IDS}

    def command(self, node):
        here, peer = f"https://127.0.0.1:{node.port}", self.peers[node.id]
        tls = self.tls / node.id
        return ("etcd", "--name", node.id, "--data-dir", node.data, "--log-level", "error", "--logger", "zap",
                "--listen-client-urls", here, "--advertise-client-urls", here,
                "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer,
                "--initial-cluster", ",".join(f"{id}={url}" for id, url in self.peers.items()),
                "--client-cert-auth", "--trusted-ca-file", self.tls / "ca.pem",
                "--cert-file", tls / "node.pem", "--key-file", tls / "node.key",
                "--peer-client-cert-auth", "--peer-trusted-ca-file", self.tls / "ca.pem",
                "--peer-cert-file", tls / "node.pem", "--peer-key-file", tls / "node.key",
                "--listen-metrics-urls", f"http://127.0.0.1:{node.metrics_port}")


class Generator:
    """The cluster's load generator, which waits for commands. Its entries are those of these schools."""

    def __init__(self, cluster, schools=Schools(), front_end="bench", nice=0):
        self.cluster, self.schools = cluster, schools
        self.process = subprocess.Popen(
            ["nice", "-n", str(nice), "setpriv", "--pdeathsig", "KILL", *cluster.client,
             cluster.tls / front_end, *map(str, schools.load)],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0, process_group=0)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.process.kill()
        self.process.wait()
        self.process.stdin.close()
        self.process.stdout.close()

    def tell(self, *words):
        try:
            self.process.stdin.write((" ".join(map(str, words)) + "\n").encode())
        except BrokenPipeError:
            raise Failure("the load generator has ended") from None

    def ask(self, *words):
        self.tell(*words)
        if not select.select([self.process.stdout], [], [], ANSWER_S)[0]:
            raise Failure(f"{words[0]}: no answer of the load generator within {ANSWER_S} s")
        line = self.process.stdout.readline().decode().split()
        if not line:
            raise Failure(f"{words[0]}: the load generator has ended")
        return line

    def set_up(self):
        """Founds the schools. etcd needs none."""
        if self.cluster.name == "etcd":
            return
        port = self.cluster.leader().port
        run("zhurnalctl", "--endpoint", f"127.0.0.1:{port}", "--tls", self.cluster.tls, "--as", "founder", "append",
            "--delimited", input=run("school_day", "--part", "founding", *self.schools.day))
        self.ask("set-up", port)

    def load(self, connections, streams, count, events=0):
        """Sends `count` entries to the leader. Returns what that took, in milliseconds and in µs of CPU an entry, and
        how many were on their way on average (Little's law)."""
        nodes, leader = self.cluster.nodes, self.cluster.leader()
        before = sum(node.cpu_us() for node in nodes)
        answer = self.ask("load", leader.port, connections, streams, count, events)
        # Followers apply later. That counts as CPU, and as time: otherwise the rate could not be kept up.
        answered = sum(node.cpu_us() for node in nodes)
        applied = leader.metric(self.cluster.applied)
        for node in nodes:
            if node.process and node.id != NEW:
                await_applied(node, applied)
        after = sum(node.cpu_us() for node in nodes)
        cpu, later = after - before, (after - answered) / 1e6 / os.cpu_count()
        seconds, (p50, p99, longest, waited, own) = float(answer[1]), map(int, answer[2:])
        return {"rate": count / (seconds + later), "p50": p50 / 1000, "p99": p99 / 1000, "max": longest / 1000,
                "cpu": cpu / count, "client": own / count, "flying": waited / 1e6 / seconds}

    def load_connected(self, connections, streams, count, events):
        """As load(), but no handshake is counted."""
        self.ask("connect", self.cluster.leader().port, connections, streams)
        return self.load(connections, streams, count, events)

    def load_warm(self, connections, streams, count, events):
        """As load_connected(), after a smaller load of the same kind."""
        self.load_connected(connections, streams, count // WARM_UP_PART, events)
        return self.load_connected(connections, streams, count, events)


def first_entry_ms(generator, nodes, begin):
    """Connects, calls begin() and returns how long after the time that it returned a new entry was recorded."""
    generator.ask("first", *(node.port for node in nodes))
    return int(generator.ask(begin())[0]) / 1000


def await_applied(node, index):
    wait_for(f"{node.id} catches up", lambda: (node.metric(node.cluster.applied) or 0) >= index, ANSWER_S)


def await_alike(cluster, node):
    """Waits until the node has applied what the leader has."""
    leader = cluster.leader()
    await_applied(node, wait_for("the leader applies", lambda: leader.metric(cluster.applied), WAIT_S))
