"""The part of `make bench` that reads diaries while reports run."""
import statistics

import pairs
from clusters import run
from record import MONDAY, SCHOOL, Alone

REPORTS = 4  # Twice as many as the node has threads for them, so that those never rest.
CALLS = 20000


def measure(bench):
    [school] = SCHOOL.ids()

    def turn(_, reports):
        took_us, _, ended = map(int, run("bench_diaries", cluster.tls, cluster.nodes[0].port, school, MONDAY, CALLS, 1,
                                         1, reports).split())
        return {"diaries": CALLS * 1e6 / took_us, "reports": ended * 1e6 / took_us}
    with bench.cluster(Alone) as cluster:
        cluster.fill()
        cluster.ctl(cluster.tls, "auditor", "report", "--school", school, "absent", f"day={MONDAY}")  # Fills tables.
        cluster.diaries(school, 1, 1)  # Fills the caches.
        both = pairs.in_turns(bench, turn, (REPORTS, 0))
    return {"title": "Diaries while reports run", "lines": [
        f"A client reads diaries of a week at one node, 32 at a time, with and without {REPORTS} open reports.", "",
        "| Diaries a second, with : without | Reports a second meanwhile |", "|---|---|",
        f"| {pairs.compared(both, '{:,.0f}', lambda f: f['diaries'])} | "
        f"{statistics.median(busy['reports'] for busy, _ in both):.1f} |"]}
