"""The part of `make bench` about the record of reads: what it costs a diary, and how fast it is searched."""
import datetime
import json
import os
import random
import time

import pairs
import two_builds
from clusters import Schools, Zhurnal, run, wait_for

SCHOOL = Schools(count=1)
MONDAY, CALLS, TURNS = 20260112, 5000, 4
# By name: the first reader of a turn, and how many readers it has.
LOADS = {"Each read has its line already": lambda turn: (1, 1),
         "Each read gets a line": lambda turn: (1000 * (turn + 1), 1000)}
DAYS, LINES, PUPILS, SCHOOLS = 1095, 100_000, 10_000, 20


class Alone(Zhurnal):
    """One node, with a school that has a week of lessons."""

    def __init__(self, certificates, home):
        super().__init__(certificates, home)
        del self.nodes[1:]

    def prepare(self, node):
        founding = self.home / "founding"
        run("zhurnalctl", "init", "--tls", self.tls, f"--found={node.id}=127.0.0.1:{node.port}", "-o", founding)
        run("zhurnalctl", "init", "--data", node.data, "--founding", founding, "--node", node.id)
        self.configure(node)

    def ctl(self, tls, who, *words, **options):
        return run("zhurnalctl", "--endpoint", f"127.0.0.1:{self.nodes[0].port}", "--tls", tls, "--as", who, *words,
                   **options)

    def fill(self):
        week = [MONDAY + 4 if word == MONDAY else word for word in SCHOOL.day]
        self.ctl(self.tls, "founder", "append", "--delimited", input=run("school_day", "--part", "founding", *week))
        for part, at_once in ((("setup",), 1), (("day", "--days", 5), 16)):
            self.ctl(self.tls / "bench", "frontend", "append", "--delimited", "--in-flight", at_once,
                     input=run("school_day", "--part", *part, *week))

    def diaries(self, school, first_reader, readers):
        node = self.nodes[0]
        before = node.cpu_us()
        took_us, size, _ = map(int, run("bench_diaries", self.tls, node.port, school, MONDAY, CALLS, first_reader,
                                        readers, 0).split())
        return {"rate": CALLS * 1e6 / took_us, "cpu": (node.cpu_us() - before) / CALLS, "size": size}


class WithoutRecord(Alone):
    def command(self, node):
        return "zhurnald-without-record", *super().command(node)[1:]


def in_turns(bench, sides, school, load):
    figures = [pairs.one_turn(turn, lambda side, turn=turn: side.diaries(school, *load(turn)), sides)
               for turn in range(bench.rounds * TURNS + 1)]
    return figures[1:]  # The first turn fills the caches.


def write_day(path, begin_ms, school, pupil):
    """One of twenty lines is of the pupil's school. A hundred are about the pupil, by twenty readers."""
    chance = random.Random(1)
    with open(path, "w", encoding="ascii") as file:
        for number in range(LINES):
            is_his = number % (LINES // 100) == 0
            other = chance.randrange(PUPILS)
            reader, about = (chance.randrange(20) + 1, pupil) if is_his else (10**15 + other, 2 * 10**15 + other)
            file.write(f"{begin_ms + number * 800}\tfrontend/portal\t{school + (0 if is_his else other % SCHOOLS)}\t"
                       f"{reader}\tguardian\t0\tGetDiary\tperson:{about}\t{10**6 + number}\tOK\n")


def search(cluster, school):
    """All days are links to one file, so the disk needs room for one day, and the page cache holds them all."""
    node = cluster.nodes[0]
    request = json.dumps({"school": school, "role": "ROLE_PUPIL", "limit": 1})
    listed = cluster.ctl(cluster.tls, "auditor", "call", "ListPersons", request, "-o", "json")
    pupil = json.loads(listed)["persons"][0]["person"]
    now = datetime.datetime.now(datetime.timezone.utc)
    days = [node.data / "reads" / f"{now - datetime.timedelta(days=back):%Y%m%d}" for back in range(1, DAYS + 1)]
    node.kill()
    write_day(days[0], (int(now.timestamp()) // 86400 - 1) * 86_400_000, int(school), pupil)
    node.start()
    wait_for("an index", days[0].with_suffix(".index").exists, 60)
    cluster.leader()
    for day in days[1:]:
        os.link(days[0], day)
        os.link(days[0].with_suffix(".index"), day.with_suffix(".index"))
    begun = time.monotonic()
    cluster.ctl(cluster.tls, "auditor", "reads", "--pupil", pupil, "--summary", "--timeout", 60)
    return time.monotonic() - begun, sum(days[0].with_suffix(end).stat().st_size for end in ("", ".index"))


def cost(bench):
    other = type(bench)(bench.home / "without", bench.rounds, bench.say)
    [school] = SCHOOL.ids()
    lines = ["| Load | Diaries a second | CPU of the node for a diary |", "|---|---|---|"]
    with bench.cluster(Alone) as ours, other.cluster(WithoutRecord) as theirs:
        ours.fill()
        theirs.fill()
        for name, load in LOADS.items():
            figures = in_turns(bench, (ours, theirs), school, load)
            lines.append(two_builds.row(name, figures))
            bench.say(lines[-1])
        seconds, size = search(ours, school)
    first = ("One node is compared with the same program without the access log. A client reads diaries of a week, "
             f"of {figures[0][0]['size'] / 1000:.0f} KB each, 32 at a time. The ratios are with : without.")
    last = (f"A summary of one pupil's readers takes **{seconds:.1f} s** in an access log of {DAYS:,} days with "
            f"{LINES:,} lines each, when the page cache has the files. Such a day takes {size / 1e6:.0f} MB with its "
            "index.")
    bench.say(last)
    return {"title": "What the access log costs a diary", "lines": [first, "", *lines, "", last]}
