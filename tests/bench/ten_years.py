"""The part `ten-years`: what a node and its tools do at each start and each day, after one year of a district and after
ten.

ZHURNAL_DISTRICTS names a folder that keeps both districts for later runs, each with its first backup, report and look
of a witness. A kept district has its views, so their rebuild is not measured. Without the variable the districts are
made and removed."""
import contextlib
import http.client
import json
import os
import pathlib
import re
import resource
import statistics
import subprocess
import time

from clusters import Failure, Node, free_port, run, size_of, wait_for
from daily_backup import await_idle, daily_backup
from districts import LAST_DAY, REBUILD_S, SCHOOLS, District
from power_cut import cut_power

YEARS = (1, 10)
MONTH = (f"from={LAST_DAY // 100}01", f"to={LAST_DAY}")
MONDAYS = (20260202, 20260209, 20260216, 20260302, 20260316, 20260323, 20260406, 20260413, 20260420)
PASSWORD = "a password of the benchmark"
IDLE_S = 10
ROUND_PAUSE_S = 12  # A node begins to fill the tables of reports so long after it has checked its views.
FILLING_SHARE = 0.25  # Of a core. A fill takes half.


class FewTables(District):
    """The tables of reports for ten years of all schools would take an hour to fill, and 18 GB."""

    def configure(self, node: Node) -> None:
        super().configure(node)
        with open(f"{node.data}.conf", "a", encoding="utf-8") as config:
            config.write("[limits]\nreports_gib = 1\n")


def seconds_of(work, *arguments):
    begun = time.monotonic()
    work(*arguments)
    return time.monotonic() - begun


def median_ms(rounds, work, *arguments):
    return 1000 * statistics.median(seconds_of(work, *arguments) for _ in range(rounds))


def await_tables(node: Node) -> None:
    time.sleep(ROUND_PAUSE_S)
    wait_for("the tables of reports are filled", lambda: node.cpu_share(3) < FILLING_SHARE, REBUILD_S)


# ---- starts ----

def works(call):
    try:
        call()
    except Failure:
        return False
    return True


def until_served(district):
    """Starts the node. Returns the seconds until a parent has read a diary, and then an entry is recorded."""
    school = district.schools[0]
    diary = json.dumps({"school": school.id, "actor": {"person": school.guardian}, "pupil": school.pupil,
                        "fromDay": MONDAYS[-1], "toDay": LAST_DAY})
    entry = district.take_entry()
    begun = time.monotonic()
    district.node.start()
    wait_for("a read", lambda: works(lambda: district.control("frontend", "call", "GetDiary", diary)), REBUILD_S)
    read = time.monotonic() - begun
    district.control("frontend", "append", "--delimited", input=entry)
    return read, time.monotonic() - begun


def report(district, name):
    district.control("auditor", "--timeout", REBUILD_S, "report", "--school", district.schools[0].id, name, *MONTH)


def usual_start(district):
    report(district, "attendance")  # Fills the tables of the school, unless an earlier run has.
    await_tables(district.node)
    district.stop()
    figures = {"start": until_served(district)[1], "report": seconds_of(report, district, "attendance")}
    await_idle(district.node)
    return figures


# ---- a day ----

def writes(district):
    printed = district.control("frontend", "append", "--delimited", input=district.take_day()).decode()
    return {"write": float(re.search(r"latency p50 ([\d.]+) ms", printed)[1])}


@contextlib.contextmanager
def portal_of(district):
    """Runs a portal of the first school. Gives a function that posts to it, in the session of its last sign-in."""
    port, key, config, tls = free_port(), district.home / "portal.key", district.home / "portal.conf", district.tls
    if not key.exists():
        run("zhurnal-portal", "init", key)
    config.write_text(f"[portal]\nschool = {district.schools[0].id}\nlisten = 127.0.0.1:{port}\nkey = {key}\n"
                      f"[cluster]\nauthority = {tls}/ca.pem\ncertificate = {tls}/frontend.pem\n"
                      f"key = {tls}/frontend.key\nnode = 127.0.0.1:{district.node.port}\n", encoding="utf-8")
    headers = {"Content-Type": "application/json"}

    def post(path, **request):
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port)) as connection:
            connection.request("POST", f"/api/{path}", json.dumps(request), headers)
            answer = connection.getresponse()
            text = answer.read()
        if answer.status != 200:
            raise Failure(f"{path}: {answer.status} {text.decode()}")
        if answer.getheader("Set-Cookie"):
            headers["Cookie"] = answer.headers.get_all("Set-Cookie")[0].split(";")[0]

    with subprocess.Popen(["setpriv", "--pdeathsig", "KILL", "zhurnal-portal", "--config", config],
                          stdout=subprocess.PIPE) as process:
        try:
            process.stdout.readline()
            yield post
        finally:
            process.kill()


def family(district, rounds):
    school = district.schools[0]

    def open_week(monday):
        for call in ("GetDiary", "GetTimetable"):
            post(f"JournalService/{call}", pupil=school.pupil, fromDay=monday, toDay=monday + 4)

    with portal_of(district) as post:
        code = run("zhurnal-portal", "code", "--config", district.home / "portal.conf", school.guardian, "parent")
        post("session", login="parent", password=code.decode().strip())
        post("session/password", password=PASSWORD)
        return {"sign-in": median_ms(rounds, lambda: post("session", login="parent", password=PASSWORD)),
                "diary": 1000 * statistics.median(seconds_of(open_week, monday) for monday in MONDAYS)}


def commands(district, rounds):
    scrub = ("zhurnalctl", "scrub", "--no-wait", "--restart", "false", "--config", f"{district.node.data}.conf")
    return {"status": median_ms(rounds, district.control, "operator", "status"),
            "erasures": median_ms(rounds, district.control, "auditor", "erasures"),
            "scrub": median_ms(rounds, run, *scrub)}


def look(district):
    """Returns the seconds of CPU that a round of the witness takes."""
    home = district.home / "witness"
    if not home.exists():
        run("zhurnalctl", "cert", "issue", "--tls", district.tls, "--witness", "bench", "--out", home)
        (home / "endpoints").write_text(f"127.0.0.1:{district.node.port}\n", encoding="utf-8")
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    run("zhurnalctl", "witness", home)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def gigabytes(*paths):
    return sum(map(size_of, paths)) / 1e9


def school_day(district, rounds):
    """Also returns the bytes of the day's records."""
    node, records = district.node, district.home / "day.raw"
    first = int(node.metric(district.applied)) + 1
    await_idle(node)
    look(district)
    figures = usual_start(district)
    figures["checks"] = node.cpu_us() / 1e6
    await_tables(node)
    figures["idle"] = 100 * node.cpu_share(IDLE_S)
    figures |= writes(district) | family(district, rounds) | commands(district, rounds)
    figures |= {"witness": look(district), "memory": node.memory_kib() / 1024,
                "entries": node.metric(district.applied) / 1e6}
    district.control("auditor", "replay", "--from", first, "--raw", records)
    news = records.stat().st_size
    records.unlink()
    return figures, news


def after_cut(district):
    cut_power(district.node)
    return dict(zip(("cut read", "cut write"), until_served(district)))


def measure(district, rounds):
    node, backups = district.node, district.home / "backups"
    first_start = {}
    if not any(backups.glob("*.backup")):
        begun = time.monotonic()
        with district:  # The views come first.
            first_start["rebuild"] = (time.monotonic() - begun) / 60
            await_idle(node)
        daily_backup(node, backups)
    with district:
        figures, news = school_day(district, rounds)
    size, cpu_s = daily_backup(node, backups)
    with district:
        figures |= after_cut(district) | first_start
    return figures | {"backup": size / news, "backup cpu": 1000 * cpu_s, "log": gigabytes(node.data / "log"),
                      "views": gigabytes(node.data / "views"), "backups": gigabytes(backups)}


ROWS = (
    ("entries", "Entries", "{:.1f} million"),
    ("log", "Log on the disk", "{:.1f} GB"),
    ("views", "Views on the disk, without the tables of reports", "{:.1f} GB"),
    ("backups", "A chain of backups", "{:.1f} GB"),
    ("memory", "Memory of the node, without the page cache", "{:.0f} MiB"),
    ("cut read", "A start after a power cut, with an empty page cache, until a diary is read", "{:.2f} s"),
    ("cut write", "The same, until an entry is recorded too", "{:.2f} s"),
    ("rebuild", "A start that must rebuild all views from the log", "{:.1f} min"),
    ("start", "A usual start, until a diary is read and an entry is recorded", "{:.2f} s"),
    ("report", "The first report of one month after that start", "{:.2f} s"),
    ("checks", "CPU until the node has checked all views after that start", "{:.1f} s"),
    ("idle", "CPU of the idle node, which continues the background scan of its disk", "{:.1f} %"),
    ("backup", "Bytes of the daily backup, for each new byte", "{:.2f}"),
    ("backup cpu", "CPU of the daily backup", "{:.0f} ms"),
    ("write", "A write, median of a school day", "{:.2f} ms"),
    ("sign-in", "A sign-in at the portal", "{:.0f} ms"),
    ("diary", "A week of a diary at the portal", "{:.1f} ms"),
    ("status", "`status`", "{:.0f} ms"),
    ("erasures", "`erasures`", "{:.0f} ms"),
    ("scrub", "The nightly `scrub`, when nothing was erased", "{:.0f} ms"),
    ("witness", "CPU of a round of witness checks after a school day", "{:.2f} s"),
)


def ten_years(bench):
    folder = pathlib.Path(os.environ.get("ZHURNAL_DISTRICTS") or bench.home).resolve()
    results = []
    for years in YEARS:
        bench.say(f"    {years} × {SCHOOLS} school years")
        results.append(measure(FewTables(folder / f"years-{years}", years), bench.rounds))
        bench.say(f"    {results[-1]}")
    short, long = results
    return {"title": "One year of a district, and ten", "lines": [
        "| | One year | Ten years | Ratio |", "|---|---|---|---|",
        *(f"| {label} | {form.format(short[key])} | {form.format(long[key])} | **{long[key] / short[key]:.1f}** |"
          for key, label, form in ROWS if key in short and key in long), "",
        f"One node without other members stores {SCHOOLS} schools, with data up to the end of April. In a cluster, "
        "each member stores as much. The *views* are the database that a node computes from its log. Unlike the "
        "leader of a busy cluster, this node flushes them to disk at each write. The times of commands include "
        "their start and their TLS handshake. With `reports_gib = 1`, the node keeps the report tables of only some "
        "schools."]}
