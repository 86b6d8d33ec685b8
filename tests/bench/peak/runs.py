"""The runs of the worst hour. Each returns its figures."""
import collections
import concurrent.futures
import gc
import math
import os
import pathlib
import re
import statistics
import time

from clusters import Failure
from peak import screens
from peak.client import now
from peak.crowd import Tally
from peak.department import Table, found_department
from peak.machines import FILL_S
from peak.tabs import FIRST_POLL_S
from other_build import use_other_build  # clusters has put tests/lib on the path.

CALM = 0.4  # Times the usual peak, without open tabs and without the office.
CALM_S = 120  # With fewer screens, one slow flush would be their p99.
SAVES_A_SECOND, TABS_OF_SAVES = 25, 1200
LEARN_S = 45  # A tab that takes longer counts as one that never learns.
FIRST_SIGN_INS = (5, 20)  # A second.
BURST_S = 10
MISTYPED = 0.15
SCHOOL_ADDRESS = "192.0.2.1"
DEPUTIES_S = 60  # After a start, each school's deputy comes once in this time.
DIARIES_A_SECOND, READERS, SLICE_S = 100, 50, 2
BUSY = 0.25  # Of a core: the nodes are still at work, as when they check their views after the start.


def percentile(values, part):
    return sorted(values)[math.ceil(part * len(values)) - 1] if values else math.nan


def idle_s():
    """Of all processors together, with their waits for the disk."""
    ticks = pathlib.Path("/proc/stat").read_text(encoding="utf-8").split()[4:6]
    return sum(map(int, ticks)) / os.sysconf("SC_CLK_TCK")


def resident_mb(process):
    status = pathlib.Path(f"/proc/{process.pid}/status").read_text(encoding="utf-8")
    return int(re.search(r"VmRSS:\s+(\d+)", status)[1]) / 1000


class Runs:
    """With `seconds` each run takes so long, and otherwise its own time."""

    def __init__(self, site, crowd, seconds, tabs_max):
        self.site, self.crowd, self.client, self.seconds, self.tabs_max = site, crowd, crowd.client, seconds, tabs_max

    def cpu_s(self):
        """The pool's time is all that the loop has not used, so it includes threads that have ended."""
        (loop, waited), portal = self.site.portal.loop_s(), self.site.portal.cpu_us() / 1e6
        return {"portal": portal, "loop": loop, "waited": waited, "pool": portal - loop,
                "nodes": self.site.nodes_cpu_us() / 1e6, "generator": time.process_time(), "idle": idle_s()}

    def measure(self, seconds, *plans, going_on=()):
        """Each plan(seconds) yields arrivals, as draw_arrivals() does. Requests a second and CPU are those of that
        time, and the rest is counted until all screens have ended. The plans `going_on` keep up the load
        while one of those screens still waits. Their screens are not timed."""
        crowd, seconds = self.crowd, self.seconds or seconds
        arrivals = [arrival for plan in plans for arrival in plan(seconds)]
        gc.collect()
        gc.disable()  # It would stop the generator for a tenth of a second.
        begin = now() + 0.5
        for due, screen, visit in arrivals:
            crowd.open(begin + due, screen, visit)
        self.client.run(lambda: now() >= begin - 0.05)
        tally = crowd.tally = Tally()
        before, streamed, began = self.cpu_s(), self.client.streamed, now()
        self.client.run(lambda: now() >= begin + seconds)
        took, tabs = now() - began, crowd.all_tabs()
        figures = {"cpu": {name: (spent - before[name]) / took for name, spent in self.cpu_s().items()},
                   "rate": tally.sent.total() / took, "seconds": took, "began": begin,
                   "tabs": len(tabs), "watching": sum(tab.is_watching() for tab in tabs),
                   "memory": resident_mb(self.site.portal.process)}
        while going_on and crowd.timed_screens:
            for due, screen, visit in (arrival for plan in going_on for arrival in plan(1)):
                crowd.open(now() + due, screen, visit, is_timed=False)
            self.client.run_for(1)
        crowd.await_screens()
        gc.enable()
        crowd.tally = Tally()
        return figures | {
            "mbit": (tally.bytes + self.client.streamed - streamed) * 8e-6 / took,
            "late": percentile(tally.late, 0.99), "sent": tally.sent, "refused": tally.refused,
            "unanswered": tally.unanswered, "failed_saves": tally.failed_saves,
            "screens": {name: {"count": len(times), "failed": times.count(math.inf), "p50": percentile(times, 0.5),
                               "p99": percentile(times, 0.99), "times": times}
                        for name, times in tally.seconds.items()}}

    def arrivals(self, rows, times=1):
        def plan(seconds):
            for screen, kind, rate in rows:
                yield from self.crowd.draw_arrivals(screen, kind, rate * times, seconds)
        return plan

    def whole_mix(self, times=1):
        return self.arrivals(screens.GROWING, times), self.arrivals(screens.STEADY)

    def each_once(self, visits):
        """A plan in which each (screen, visit) comes at a random time."""
        return lambda seconds: ((self.crowd.draws.uniform(0, seconds), *each) for each in visits)

    def open_tabs(self, times, reads=True):
        times = min(times, self.tabs_max / sum(count for _, _, count in screens.OPEN_TABS))
        self.crowd.open_tabs([(tab, kind, round(count * times)) for tab, kind, count in screens.OPEN_TABS], reads)

    def warm_up(self):
        """Every node fills its tables of reports now. Otherwise it would do so by itself, during some run."""
        self.site.fill_tables([head.values for head in self.crowd.browsers["heads"]])
        self.await_idle()

    def await_idle(self):
        end = now() + FILL_S
        while now() < end:
            before = self.site.nodes_cpu_us()
            self.client.run_for(1)
            if self.site.nodes_cpu_us() - before < BUSY * 1e6:
                return
        raise Failure(f"the nodes have not become idle within {FILL_S} s")

    # ---- the runs ----

    def calm(self):
        self.open_tabs(0)
        return self.measure(CALM_S, self.arrivals(screens.GROWING, CALM))

    def load(self, times):
        """The usual peak also has an archive and a backup, if it takes its whole minute."""
        self.open_tabs(times)
        if times != 1 or self.seconds:
            return self.measure(15, *self.whole_mix(times))
        backups, save = [], ("auditor", "backup", "save", self.site.home / "backup", "--clear")
        with concurrent.futures.ThreadPoolExecutor() as pool:
            self.client.at(now() + 30, lambda: backups.append(pool.submit(self.site.control, *save)))
            figures = self.measure(60, *self.whole_mix(),
                                   lambda _: [(10, screens.ARCHIVE, self.crowd.draw_visit("heads"))])
            backups[0].result()
        return figures

    def saves(self):
        """Saves alone. The tabs only listen, so that the cost of telling them is all that differs."""
        plan, figures = self.arrivals([(screens.SAVE._replace(follows=None), "teachers", SAVES_A_SECOND)]), {}
        for name, tabs in (("without", 0), ("with", TABS_OF_SAVES)):
            self.open_tabs(tabs / sum(count for _, _, count in screens.OPEN_TABS), reads=False)
            figures[name] = self.measure(10, plan)
        return figures

    def tabs(self):
        """The child of each tab gets one mark."""
        crowd, saves = self.crowd, {}  # By the pupil.
        crowd.open_tabs([(screens.FAMILY_TAB, "families", self.tabs_max)])
        tabs, visits = crowd.all_tabs(), []
        left = {tab.visit.values["pupil"] for tab in tabs}
        pages = [(teacher, page) for teacher in crowd.browsers["teachers"] for page in teacher.values["pages"]]
        for teacher, page in sorted(pages, key=lambda each: -len(each[1]["pupils"])):
            if pupils := sorted(left.intersection(page["pupils"])):
                left.difference_update(pupils)
                visit = crowd.visit_of(teacher)
                visit.values |= page
                crowd.write_lesson(visit, pupils)
                saves |= dict.fromkeys(pupils, visit)
                visits.append((screens.SAVE._replace(follows=None), visit))

        def wait_of(tab):
            save = saves[tab.visit.values["pupil"]]
            return next((when - save.shown_at for when, index in tab.shown
                         if save.shown_at and index >= save.values["index"]), math.inf)
        figures, end = self.measure(20, self.each_once(visits)), now() + LEARN_S
        waiting = collections.deque(tabs)
        while waiting and now() < end:
            self.client.run_for(0.5)
            while waiting and wait_of(waiting[0]) < math.inf:
                waiting.popleft()
        return {"waits": sorted(map(wait_of, tabs)), "sent": figures["sent"] + crowd.tally.sent,
                "refused": figures["refused"] + crowd.tally.refused}

    def cost_of_diary(self, tabs):
        """Returns the portal's CPU seconds for a diary among so many idle tabs, and its share of a core without any.
        Tabs without a watch poll at an uneven rate, so short times with and without diaries alternate."""
        crowd, diary = self.crowd, screens.DIARY._replace(tab=None)
        crowd.open_tabs([(screens.FAMILY_TAB, "families", tabs)])
        # A session is checked once a minute. With few readers that hardly counts, whether or not they have a tab.
        readers = crowd.draws.sample(crowd.browsers["families"], READERS)
        for reader in readers:
            crowd.open(now(), diary, crowd.visit_of(reader))
        self.client.run_for(FIRST_POLL_S if tabs else 0)
        crowd.await_screens()

        def plan(seconds):
            count = round(DIARIES_A_SECOND * seconds)
            return self.each_once((diary, crowd.visit_of(crowd.draws.choice(readers))) for _ in range(count))(seconds)
        quiet, busy = [], []
        for _ in range(2 if tabs else 1):
            quiet.append(self.measure(SLICE_S))
            busy += (self.measure(SLICE_S, plan) for _ in range(2))
            quiet.append(self.measure(SLICE_S))
        rest = statistics.mean(each["cpu"]["portal"] for each in quiet)
        spent = sum((each["cpu"]["portal"] - rest) * each["seconds"] for each in busy)
        times = [seconds for each in busy for seconds in each["screens"][diary.name]["times"]]
        return math.inf if math.inf in times else spent / len(times), rest

    def newcomers(self, rate):
        """Returns the screen and the visit of each first sign-in of a burst. Half of them come from one address."""
        crowd = self.crowd
        return [(screens.MISTYPED if crowd.draws.random() < MISTYPED else screens.FIRST_SIGN_IN,
                 crowd.new_browser(values, SCHOOL_ADDRESS if number % 2 else None))
                for number, values in enumerate(crowd.give_codes(round(rate * (self.seconds or BURST_S))))]

    def burst(self, visits):
        return self.measure(BURST_S, *self.whole_mix(), self.each_once(visits), going_on=self.whole_mix())

    def september(self):
        self.open_tabs(1)
        return {rate: self.burst(self.newcomers(rate)) for rate in FIRST_SIGN_INS}

    def department(self):
        browser = found_department(self.site, self.client)
        self.open_tabs(1)
        figures, table = {"without": self.measure(10, *self.whole_mix())}, Table(self.crowd, browser)
        figures["with"] = self.measure(10, *self.whole_mix())
        table.close()
        return figures | {"table": table.seconds[0]}

    def upgraded(self):
        """The same program starts again, and then another build with the same format of tables."""
        return {"warm": self.after_start(lambda: None),
                "upgraded": self.after_start(lambda: use_other_build(self.site.home))}

    def cold(self, seconds=DEPUTIES_S):
        def delete_tables():
            for path in [path for node in self.site.nodes for path in node.data.rglob("reports-*")]:
                path.unlink()
        return self.after_start(delete_tables, seconds)

    def after_start(self, change, seconds=DEPUTIES_S):
        """All nodes start after this change, and the deputies come. A shorter run has fewer of them."""
        crowd, site = self.crowd, self.site
        self.open_tabs(0)
        site.stop_nodes()
        change()
        site.start_nodes()
        self.client.ask_all(head.call("GetAccess") for head in crowd.browsers["heads"])
        self.open_tabs(1)
        deputies, usual = crowd.browsers["deputies"], self.arrivals(screens.GROWING)
        visits = [(screens.SCHOOL_TODAY, crowd.visit_of(deputy))
                  for deputy in crowd.draws.sample(deputies, math.ceil(len(deputies) * seconds / DEPUTIES_S))]
        return self.measure(seconds, usual, self.each_once(visits), going_on=[usual])
