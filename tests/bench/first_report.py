"""The part `first-report`: reports of one month of a school with ten years, which shares its node with another one."""
import shutil
import statistics
import time

from clusters import wait_for
from districts import LAST_DAY, REBUILD_S, District

YEARS, SCHOOLS = 10, 2
MONTH = (f"from={LAST_DAY // 100}01", f"to={LAST_DAY}")
REPORTS = ("attendance", "gaps", "timeliness", "marks")


def report(district, name):
    """Returns the seconds that it takes, and those of the node's CPU."""
    begun, before = time.monotonic(), district.node.cpu_us()
    district.control("auditor", "--timeout", REBUILD_S, "report", "--school", district.schools[0].id, name, *MONTH)
    return time.monotonic() - begun, (district.node.cpu_us() - before) / 1e6


def after_start(district, name):
    """The tables lack a school day, as in the morning. The node may still check its views meanwhile."""
    district.control("frontend", "append", "--delimited", input=district.take_day())
    district.stop()
    district.node.start()
    wait_for("the node leads", lambda: district.node.metric(district.leads) == 1, REBUILD_S)
    return report(district, name)


def row(label, times, first):
    seconds, cpu = (statistics.median(each) for each in zip(*times))
    return f"| {label} | {seconds:.2f} s | {cpu:.2f} s | **{seconds / first[0]:.3f}** |"


def measure(bench):
    home = bench.home / "first-report"
    names = [REPORTS[number % len(REPORTS)] for number in range(min(bench.rounds, 2 * len(REPORTS)))]
    try:
        with District(home, YEARS, SCHOOLS) as district:
            entries, school = district.node.metric(district.applied), district.schools[0]
            first = report(district, REPORTS[0])
            bench.say(f"    the tables are filled in {first[0]:.0f} s")
            started = [(name, after_start(district, name)) for name in names]
            again = [report(district, name) for name in names]
            size = sum(path.stat().st_size for path in district.node.data.glob(f"views/*/reports-{school.id}*"))
    finally:
        shutil.rmtree(home, ignore_errors=True)
    return {"title": "A report of one month, after ten years", "lines": [
        f"One node has {entries:,.0f} entries of {SCHOOLS} schools. Before each start it records another school day. "
        f"The report tables of one school take {size / 1e6:.0f} MB.", "",
        "| | Time | CPU of the node | Compared with the first |", "|---|---|---|---|",
        row("The very first report, which fills the tables", [first], first),
        *(row(f"`{name}`, the first after a start", [times for each, times in started if each == name], first)
          for name in dict.fromkeys(names)),
        row("Any of them again", again, first)]}
