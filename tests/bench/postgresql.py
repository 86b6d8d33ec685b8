"""The part of `make bench` that measures PostgreSQL, in turns with zhurnal. Its server is unpacked into the build
folder. A PostgreSQL that the machine has installed is neither used nor touched."""
import contextlib
import os
import pathlib
import pwd
import re
import shutil
import signal
import subprocess
import sysconfig
import tempfile
import time

import pairs
from clusters import IDS, WAIT_S, WARM_UP_PART, Cluster, Failure, Generator, Node, Zhurnal, run

UNPACK = pathlib.Path(__file__).resolve().parents[1] / "unpack"

# PostgreSQL refuses to run as root. A change of the user makes Linux forget the signal at the parent's death.
NOBODY = pwd.getpwnam("nobody") if os.getuid() == 0 else None
AS_USER = ("setpriv", "--pdeathsig", "QUIT",
           *(("--reuid", NOBODY.pw_uid, "--regid", NOBODY.pw_gid, "--clear-groups") if NOBODY else ()))

# The number gives the entries an order, and the key records each of them once.
TABLE = "CREATE TABLE entries (number bigint GENERATED ALWAYS AS IDENTITY, id bytea PRIMARY KEY, request bytea)"
ACCESS = "hostssl all,replication bench 127.0.0.1/32 trust clientcert=verify-ca\n"
SETTINGS = {"listen_addresses": "127.0.0.1", "unix_socket_directories": "", "max_connections": 300,
            "ssl": "on", "ssl_ca_file": "ca.pem", "ssl_cert_file": "node.pem", "ssl_key_file": "node.key",
            "fsync": "on", "synchronous_commit": "on", "synchronous_standby_names": f"ANY 1 ({', '.join(IDS[1:])})",
            "wal_retrieve_retry_interval": "100ms"}  # A standby may be up before the primary.


def unpack(home):
    """Returns the folder with the files of Debian's package, which lies beside `home`, and the major version."""
    depends = run("env", "LC_ALL=C", "apt-cache", "depends", "postgresql").decode()
    found = re.search(r"Depends: postgresql-(\d+)", depends)
    if found is None:
        raise Failure("apt knows no package postgresql: run apt-get update")
    folder = run("env", f"ZHURNAL_BUILD={home}", UNPACK, f"postgresql-{found[1]}").decode().strip()
    return pathlib.Path(folder), found[1]


@contextlib.contextmanager
def reachable(home, packages):
    """Gives a folder for the data, and that of the packages, both in reach of PostgreSQL's user. The user nobody
    cannot enter a build folder below /root, for example. Then both are in /var/tmp for the time of the run."""
    if subprocess.run([*map(str, AS_USER), "test", "-x", home, "-a", "-x", packages], check=False).returncode == 0:
        yield home, packages
        return
    with tempfile.TemporaryDirectory(prefix="zhurnal-bench-", dir="/var/tmp") as name:
        other = pathlib.Path(name)
        if other.stat().st_dev != home.stat().st_dev:
            raise Failure(f"the user nobody, who runs PostgreSQL, cannot enter {home}, and /var/tmp is on another "
                          "disk. Run this as a plain user, or name a build folder that all may enter: O=DIR")
        shutil.copytree(packages, other / "packages", symlinks=True)
        run("chmod", "-R", "a+rX", other)
        yield other, other / "packages"


class Server(Node):
    """A postmaster with its children."""

    def processes(self):
        pid = self.process.pid
        return [pid, *map(int, run("ps", "-o", "pid=", "--ppid", pid).split())]

    def kill(self):
        """After SIGKILL its shared memory would stay."""
        if self.process is not None:
            self.process.send_signal(signal.SIGQUIT)
            self.process.wait(WAIT_S)
        return super().kill()

    def metric(self, name):
        """The name is a query."""
        if self.process.poll() is not None:
            said = pathlib.Path(f"{self.data}.output").read_text(encoding="utf-8", errors="replace")
            raise Failure(f"{self.id} has ended: {said}")
        value = self.cluster.monitor.ask("ask", self.port, name)[0]
        return None if value == "none" else float(value)

    def cpu_us(self):
        """With that of the children that have ended, which Linux counts in ticks."""
        fields = pathlib.Path(f"/proc/{self.process.pid}/stat").read_text(encoding="utf-8").rpartition(")")[2].split()
        total = (int(fields[13]) + int(fields[14])) * 1_000_000 // os.sysconf("SC_CLK_TCK")
        for pid in self.processes():
            with contextlib.suppress(OSError):  # It has just ended.
                total += time.clock_gettime_ns(~pid << 3 | 2) // 1000
        return total

    def memory_kib(self):
        """A page that several processes share counts once. Only their user may read these files everywhere."""
        files = (f"/proc/{pid}/smaps_rollup" for pid in self.processes())
        read = subprocess.run([*map(str, AS_USER), "cat", *files], capture_output=True, text=True, check=False)
        return sum(map(int, re.findall(r"^Pss_Anon:\s+(\d+)", read.stdout, re.MULTILINE)))


class PostgreSQL(Cluster):
    """A primary and two standbys. It leads when both stream over TLS with their certificates, and count for commits."""

    name, client = "PostgreSQL", ("bench_insert",)
    leads = ("SELECT (count(*) = 2)::int FROM pg_stat_replication JOIN pg_stat_ssl USING (pid) "
             "WHERE state = 'streaming' AND sync_state = 'quorum' AND client_dn IS NOT NULL")
    applied = "SELECT coalesce(pg_last_wal_replay_lsn(), pg_current_wal_flush_lsn()) - '0/0'"

    def __init__(self, certificates, home, packages, version):
        super().__init__(certificates, home)
        self.nodes = [Server(self, id) for id in IDS]
        self.programs = packages / "usr/lib/postgresql" / version / "bin"
        libraries = f"{packages}/usr/lib/{sysconfig.get_config_var('MULTIARCH')}:{packages}/usr/lib"
        self.as_user = (*AS_USER, "env", "-i", "-C", home, f"LD_LIBRARY_PATH={libraries}")
        self.monitor = Generator(self)

    def __exit__(self, *_):
        self.monitor.__exit__()
        super().__exit__()

    def hand_over(self):
        if NOBODY:
            run("chown", "-R", f"{NOBODY.pw_uid}:{NOBODY.pw_gid}", self.home)

    def prepare(self, node):
        """All nodes begin as copies of one database."""
        first, primary = self.home / "first", self.nodes[0]
        if node is primary:
            self.hand_over()
            run(*self.as_user, self.programs / "initdb", "--username", "bench", "--no-locale", "--no-sync", first)
            run(*self.as_user, self.programs / "postgres", "--single", "-D", first, "-c", "exit_on_error=on",
                "postgres", input=TABLE.encode())
        shutil.copytree(first, node.data)
        for file in (self.tls / "ca.pem", self.tls / node.id / "node.pem", self.tls / node.id / "node.key"):
            shutil.copy(file, node.data)
        settings = SETTINGS | {"port": node.port}
        if node is not primary:
            (node.data / "standby.signal").touch()
            settings["primary_conninfo"] = (
                f"host=127.0.0.1 port={primary.port} user=bench application_name={node.id} gssencmode=disable "
                "sslmode=verify-full sslrootcert=ca.pem sslcert=node.pem sslkey=node.key")
        (node.data / "pg_hba.conf").write_text(ACCESS, encoding="utf-8")
        with (node.data / "postgresql.conf").open("a", encoding="utf-8") as file:
            file.writelines(f"{key} = '{value}'\n" for key, value in settings.items())
        self.hand_over()
        run("sync", "--file-system", node.data)  # Or the copy would be written during the loads.

    def command(self, node):
        return *self.as_user, self.programs / "postgres", "-D", node.data


# Connections, streams on each, entries, marks in each (0: as a teacher writes from day to day).
LOADS = {"1": (1, 1, 2000, 0), "16": (16, 1, 10000, 0), "64": (64, 1, 15000, 0), "256": (64, 4, 15000, 0),
         "64, 50 marks": (64, 1, 3000, 50)}


def load_all(bench, cluster):
    """Returns the figures of each load."""
    figures = {}
    with cluster, Generator(cluster) as generator:
        if isinstance(cluster, Zhurnal):
            generator.set_up()
        for name, load in LOADS.items():
            figures[name] = generator.load_warm(*load) | {"memory": cluster.memory_mib()}
            bench.say(f"    {cluster.name:12}{name:14}{figures[name]['rate']:7.0f}/s, "
                      f"p50 {figures[name]['p50']:.2f} ms, {figures[name]['cpu']:.0f} µs of CPU an entry")
        if isinstance(cluster, PostgreSQL):
            rows = {node.metric("SELECT count(*) FROM entries") for node in cluster.nodes}
            if rows != {sum(load[2] + load[2] // WARM_UP_PART for load in LOADS.values())}:
                raise Failure(f"the nodes of PostgreSQL have wrong numbers of rows: {rows}")
    return figures


def writes(bench):
    packages, version = unpack(bench.home)
    with reachable(bench.home, packages) as (home, programs):
        sides = (lambda: bench.cluster(Zhurnal), lambda: PostgreSQL(bench.tls, home / "servers", programs, version))
        rounds = pairs.in_turns(bench, lambda _, make: load_all(bench, make()), sides)
    own = pairs.medians(rounds, lambda f: f["64"]["client"])
    lines = [
        f"PostgreSQL {version} runs as a primary and two standbys, with mutual TLS. A commit is flushed on two of "
        f"the three (`synchronous_standby_names = '{SETTINGS['synchronous_standby_names']}'`). Its memory, "
        "checkpoints and write-ahead log have the default settings. Each entry is one row with a number, the entry "
        "id as its key, and the bytes that zhurnal gets. The client uses libpq and one prepared statement. "
        "PostgreSQL does not validate the entries.", "",
        "The ratios are zhurnal : PostgreSQL. Each writer has its own connection, but 256 writers share 64 connections "
        "to zhurnal.", "", *pairs.table(rounds, "Writers", LOADS), "",
        "CPU is that of all processes of the three nodes, until all have applied the entries. Memory leaves out "
        "PostgreSQL's shared buffers, as it leaves out the page cache. The load generator itself takes another "
        f"{own[0]:.0f} µs per entry with zhurnal and {own[1]:.0f} µs with PostgreSQL (64 writers)."]
    chart = [[label, f"{load} at a time", pairs.FIGURES[name],
              *pairs.medians(rounds, lambda f, load=load, name=name: f[load][name])]
             for label, load, name in (("writes a second", "64", "rate"), ("time of a write", "1", "p50"))]
    return {"title": "Writes beside PostgreSQL", "lines": lines, "chart": chart}
