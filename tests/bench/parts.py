"""What `make bench` measures. Each part returns a title and lines of Markdown, and maybe a chart."""
import os
import shutil
import statistics
import subprocess
import time

import beside_reports
import first_report
import daily_backup
import pairs
import peak.part
import peak.release
import postgresql
import power_cut
import record
import scrub
import slow_link
import ten_years
import trees
from clusters import (Certificates, Failure, Generator, Schools, Zhurnal, await_alike, first_entry_ms, run, size_of,
                      used_in)

FILLING = Schools(seed=101, count=12, first_day=20250901)  # They write a million entries in a year.


class Bench:
    """What the parts share."""

    def __init__(self, home, rounds, say):
        self.home, self.rounds, self.say = home, rounds, say
        home.mkdir(exist_ok=True)
        self.tls = Certificates(home / "tls", Schools().ids() + FILLING.ids())

    def cluster(self, kind):
        return kind(self.tls, self.home / "nodes")


# ---- a long log ----

BATCH, BATCHES = 20000, 50
TURN = 4000  # Entries that a long and a short log get in turns.


def beside_short_log(bench, generator):
    """Writes the same entries to the generator's cluster and to a new one. Returns the figures of both in pairs."""
    def turn(each):
        return each.load(4, 64, TURN) | {"memory": each.cluster.memory_mib()}
    with Bench(bench.home / "short", bench.rounds, bench.say).cluster(Zhurnal) as cluster, Generator(cluster) as short:
        generator.set_up()
        short.set_up()
        return pairs.in_turns(bench, lambda _, each: turn(each), (generator, short))


def start_all(cluster, generator):
    """Returns how long after the start of all nodes a new entry is recorded."""
    for node in cluster.nodes:
        node.kill()
    begun = time.monotonic_ns()
    for node in cluster.nodes:
        node.start()
    cluster.leader()
    return first_entry_ms(generator, cluster.nodes, lambda: begun)


def rebuild(*clusters):
    """A follower of each cluster computes its views anew, all at the same time. Returns their seconds of CPU."""
    followers = [cluster.followers()[0] for cluster in clusters]
    for follower in followers:
        follower.kill()
        shutil.rmtree(follower.data / "views")
    for follower in followers:
        follower.start()
    for follower in followers:
        await_alike(follower.cluster, follower)
    return [follower.cpu_us() / 1e6 for follower in followers]


def replay(cluster):
    """Returns how many seconds an auditor takes to read the whole log."""
    begun = time.monotonic()
    run("zhurnalctl", "--endpoint", f"127.0.0.1:{cluster.leader().port}", "--tls", cluster.tls, "--as", "auditor",
        "replay", "--raw", "/dev/null")
    return time.monotonic() - begun


def replaced(cluster, generator):
    """A follower dies and a new node copies the log. Returns how many seconds that takes, and by what factor the p99 of
    writes rises meanwhile."""
    usual = generator.load(1, 4, 5000, 1)["p99"]
    dead = cluster.followers()[0]
    dead.kill()
    begun = time.monotonic()
    command = cluster.replace(dead)
    meanwhile = []
    while command.poll() is None and time.monotonic() - begun < 600:
        meanwhile.append(generator.load(1, 4, 1000, 1)["p99"])
    if command.poll() != 0:
        command.kill()
        raise Failure("a node was not replaced")
    return time.monotonic() - begun, statistics.median(meanwhile) / usual


def million(bench):
    with bench.cluster(Zhurnal) as cluster, Generator(cluster) as generator:
        with Generator(cluster, FILLING) as filling:
            filling.set_up()
            for number in range(BATCHES):
                filling.load(4, 64, BATCH)
                bench.say(f"    {(number + 1) * BATCH:,} entries")
        turns = beside_short_log(bench, generator)
        leader = cluster.leader()
        count = leader.metric("zhurnal_applied_index")
        used = {name: used_in(leader.data / name) for name in ("log", "views")}
        fixed = size_of(leader.data) - sum(used.values())
        read = replay(cluster)
        starts = [start_all(cluster, generator) / 1000 for _ in range(min(bench.rounds, 5))]
        [rebuilt] = rebuild(cluster)
        copied, slower = replaced(cluster, generator)
    return {"title": f"A log of {count:,.0f} entries", "lines": [
        "| | |", "|---|---|",
        f"| Start of all nodes, until a new entry is recorded | {statistics.median(starts):.2f} s |",
        f"| Rebuild of all views | {rebuilt:.1f} s of CPU |",
        f"| Replacement of a failed node, while clients write | {copied:.0f} s |",
        f"| p99 of writes meanwhile, compared with usual | **{slower:.2f}** |",
        f"| Replay to an auditor | {count / read:,.0f} entries a second |",
        f"| Disk space per entry | {used['log'] / count:.0f} bytes of log, {used['views'] / count:.0f} bytes of "
        "views |",
        f"| Additional disk space: write-ahead file and reserves | {fixed >> 20} MiB |",
        f"| CPU of a write, compared with a short log | {pairs.compared(turns, '{:.0f} µs', lambda f: f['cpu'])} |",
        "| Memory of a node, compared with a short log | "
        f"{pairs.compared(turns, '{:.0f} MiB', lambda f: f['memory'])} |", "",
        f"The short log begins with the set-up of five schools. Both logs then get the same {TURN:,} entries in each "
        f"round. The long log has {FILLING.load[1]} schools more. A node keeps up to 8 MiB of data about pupils, "
        "teachers and pages in memory."]}


# ---- a storm ----

def weigh(home):
    """Makes a stranger's certificate. To check it, a node would raise a number to a power of 4,090 bits."""
    run("openssl", "genpkey", "-quiet", "-algorithm", "RSA", "-pkeyopt", "rsa_keygen_bits:4096", "-pkeyopt",
        f"rsa_keygen_pubexp:{(1 << 4089) + 12345}", "-out", home / "authority.key")
    run("openssl", "req", "-x509", "-new", "-key", home / "authority.key", "-subj", "/CN=authority", "-days", 2,
        "-out", home / "authority.pem")
    run("openssl", "req", "-new", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-keyout",
        home / "stranger.key", "-subj", "/CN=stranger", "-out", home / "stranger.csr")
    run("openssl", "x509", "-req", "-in", home / "stranger.csr", "-CA", home / "authority.pem", "-CAkey",
        home / "authority.key", "-CAcreateserial", "-days", 2, "-out", home / "stranger.pem")
    with (home / "stranger.pem").open("a", encoding="utf-8") as chain:
        chain.write((home / "authority.pem").read_text(encoding="utf-8"))


def attack(kind, port, certificate, key):
    program = os.path.join(os.path.dirname(__file__), "storm.py")
    return subprocess.Popen(["nice", "-n", "19", "setpriv", "--pdeathsig", "KILL", "/usr/bin/python3", program, kind,
                             f"127.0.0.1:{port}", certificate, key], stdout=subprocess.PIPE, process_group=0)


def storm(bench):
    """The attackers run at the lowest priority, because they share this machine with the nodes."""
    weigh(bench.home)
    greedy = bench.tls.home / "greedy"
    attackers = []
    with bench.cluster(Zhurnal) as cluster, Generator(cluster) as honest, \
            Generator(cluster, front_end="greedy", nice=19) as other:
        honest.set_up()
        leader = cluster.leader()
        term = leader.metric("zhurnal_term")
        usual = honest.load(1, 4, 2000)
        try:
            for _ in range(4):
                attackers.append(attack("strangers", leader.port, bench.home / "stranger.pem",
                                        bench.home / "stranger.key"))
            attackers.append(attack("pings", leader.port, greedy / "frontend.pem", greedy / "frontend.key"))
            other.tell("load", leader.port, 10, 100, 200000, 1)
            time.sleep(2)
            stormy = honest.load(1, 4, 2000)
        finally:
            for attacker in attackers:
                attacker.terminate()
        attempts = [int(attacker.communicate(timeout=60)[0]) for attacker in attackers]
        if leader.metric("zhurnal_leader") != 1 or leader.metric("zhurnal_term") != term:
            raise Failure("the leader lost its office")
    rows = (f"| {name} | {f['rate']:,.0f} | {f['p50']:.2f} ms | {f['p99']:.1f} ms | {f['max']:.0f} ms |"
            for name, f in (("usually", usual), ("under attack", stormy)))
    return {"title": "A front end in a storm",
            "lines": ["A front end keeps four writes in progress while the cluster is attacked. The attackers are "
                      f"unknown clients with certificates that take long to check ({sum(attempts[:4]):,} attempts), "
                      "a connection full of PING frames, and another front end with 1,000 writes in progress.", "",
                      "| | Entries a second | p50 | p99 | Longest |", "|---|---|---|---|---|", *rows]}


# ---- one process, without a network ----

def year(bench):
    """The programs print CPU time."""
    lines = []
    for program in ("replay_year", "bench_reads", "bench_reports"):
        printed = run(program, cwd=bench.home).decode().rstrip()
        bench.say(printed)
        lines += [*printed.splitlines(), ""]
    return {"title": "A school year in one process", "lines": lines[:-1]}


PARTS = {"peak": peak.part.measure, "writes": pairs.writes, "postgresql": postgresql.writes,
         "failover": pairs.failover, "dead-machine": pairs.dead_machine,
         "catch-up": pairs.catch_up, "million": million,
         "storm": storm, "proofs": trees.proofs,
         "scrub": scrub.scrub,
         "daily-backup": daily_backup.measure, "power-cut": power_cut.power_cut, "slow-link": slow_link.measure,
         "first-report": first_report.measure}
FORMER_NAMES = {"portal": "peak"}
# These run only if they are named, and each writes a report of its own. The first may take half an hour and 30 GB.
LONG_PARTS = {"ten-years": ten_years.ten_years, "trees": trees.cost, "record": record.cost,
              "peak-release": peak.release.measure, "beside-reports": beside_reports.measure, "year": year}
