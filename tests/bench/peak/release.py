"""The part `peak-release` of `make bench`: what people wait for in the worst hour, in turns with a release."""
import contextlib
import functools
import math
import os
import pathlib
import resource
import statistics
import time
import unittest.mock

import pairs
from clusters import Failure
from peak import part, runs, screens
from peak.crowd import Crowd
from peak.district import running_district

RELEASE = "df373487"
LOADS = (1, 1.5, 2, 2.5, 3, 4, 5, 6, 8, 10, 12, 16, 24)  # These are tried, until one fills the cores.
IDLE_OF_FULL = 0.1  # Of all processors.
STEP_S, OVERLOAD_S, COLD_S = 5, 10, 20
SOON_S, MINUTE_S = 3, 60
RATIO, MS, FINE_MS, COUNT, SHARE = "{:.2f}", "{:,.0f} ms", "{:.2f} ms", "{:,.0f}", "{:.0%}"


class Side:
    """One version with its district. While it is not its turn, it has neither requests nor open tabs."""

    def __init__(self, stack, bench, label, name, settings):
        self.label, self.say, self.saves, self.failed_saves = label, bench.say, 0, 0
        site, client, people = stack.enter_context(running_district(
            bench.home / name, int(settings["SCHOOLS"]), settings["FIRST_DAY"], settings["WATCHES"], name))
        self.environment = dict(os.environ)  # Nodes that start again need this version's programs and clock.
        crowd = Crowd(client, people, int(site.leader().metric(site.applied)), is_release=name == RELEASE)
        self.runs = runs.Runs(site, crowd, float(settings["SECONDS"]), int(settings["TABS"]))
        self.runs.warm_up()

    def take_turn(self, measure, seed):
        """Returns what measure(side) does. Both versions draw their arrivals from the same seed."""
        self.runs.crowd.draws.seed(seed)
        with unittest.mock.patch.dict(os.environ, self.environment):
            found = measure(self)
        self.runs.open_tabs(0)
        self.runs.await_idle()
        return found

    def note(self, run, figures):
        """Prints the figures of a run, counts its saves, and returns the figures."""
        self.saves += figures["sent"]["save"]
        self.failed_saves += figures["failed_saves"].total()
        for row in (part.row_of_times, part.row_of_costs):
            self.say(f"    {row(f'{self.label}: {run}', figures)}")
        return figures


def times_of(figures, name):
    return figures["screens"].get(name, {"times": []})["times"]


def p50_ms(figures, name):
    return 1000 * runs.percentile(times_of(figures, name), 0.5)


# ---- the turns: each yields the label, the form and the value of its rows ----

def burst(side):
    each, rate = side.runs, runs.FIRST_SIGN_INS[-1]
    each.open_tabs(1)
    visits = each.newcomers(rate)
    usual = side.note("1×", each.measure(runs.BURST_S, *each.whole_mix()))
    crowded = side.note(f"1×, {rate} first sign-ins a second", each.burst(visits))
    without, during = (p50_ms(figures, screens.FAMILY.name) for figures in (usual, crowded))
    yield "A family's first screen during a burst of first sign-ins, against none, p50", RATIO, during / without
    yield "– during the burst", MS, during
    yield "– without it", MS, without
    yield (f"Of {len(visits)} people, those who are signed in within a minute of the burst's beginning", COUNT,
           sum(visit.shown_at is not None and visit.shown_at - crowded["began"] <= MINUTE_S for _, visit in visits))
    yield "– a first sign-in, p50", MS, p50_ms(crowded, screens.FIRST_SIGN_IN.name)


def under_load(side, load, seconds):
    side.runs.open_tabs(load)
    return side.note(f"{load:g}×", side.runs.measure(seconds, *side.runs.whole_mix(load)))


def overload(side, load):
    figures = under_load(side, load, OVERLOAD_S)
    read, save = (p50_ms(figures, screen.name) for screen in (screens.AFTER_SAVE, screens.SAVE))
    firsts = times_of(figures, screens.FAMILY.name)
    yield f"The read after a save, against the save, at {load:g}×, p50", RATIO, read / save
    yield "– the read", MS, read
    yield "– the save", MS, save
    yield (f"Families' first screens that end within {SOON_S} s at {load:g}×", SHARE,
           sum(seconds <= SOON_S for seconds in firsts) / max(len(firsts), 1))


def idle(side):
    (without, _), (among, rest) = (side.runs.cost_of_diary(tabs) for tabs in (0, side.runs.tabs_max))
    tabs = len(side.runs.crowd.all_tabs())
    side.say(f"    {side.label}: a diary costs {1000 * without:.2f} ms, and {1000 * among:.2f} ms with idle tabs")
    yield f"The portal's CPU for a diary with {tabs:,} idle tabs, against none", RATIO, among / without
    yield "– with the tabs", FINE_MS, 1000 * among
    yield "– without them", FINE_MS, 1000 * without
    yield "– the portal's CPU for the tabs alone, of one core", SHARE, rest


def cold(side):
    """The nodes stop afterwards, or they would fill their tables in the other version's turn."""
    figures = side.note("1×, cold report tables", side.runs.cold(COLD_S))
    side.runs.open_tabs(0)
    side.runs.site.stop_nodes()
    drawn, complete = (p50_ms(figures, name) for name in (screens.SCHOOL_TODAY.drawn, screens.SCHOOL_TODAY.name))
    yield "«Школа сегодня» is drawn at 1×, with cold report tables, p50", MS, drawn
    yield "– it is complete", MS, complete


TURNS = {"burst": burst, "overload": overload, "idle": idle, "cold": cold}  # `cold` is last: it deletes the tables.


# ---- the comparison ----

def find_full_load(side):
    for load in LOADS:
        if under_load(side, load, STEP_S)["cpu"]["idle"] < IDLE_OF_FULL * os.cpu_count():
            return load
    raise Failure(f"{LOADS[-1]}× does not fill the cores. Set ZHURNAL_PEAK_FULL")


def cell(form, values):
    """The median and the range. A value is not a number if its screens have failed, or if there were none."""
    values = [math.inf if math.isnan(value) else value for value in values]
    median, least, most = ("failed" if math.isinf(value) else form.format(value)
                           for value in (statistics.median(values), min(values), max(values)))
    return f"**{median}** ({least} to {most})"


def compare(bench, sides, name, turn):
    """Yields the rows of the table that this kind of turn measures."""
    rounds = []
    for number in range(bench.rounds):
        bench.say(f"  {name}: round {number + 1} of {bench.rounds}")
        take = functools.partial(Side.take_turn, measure=lambda side: list(turn(side)), seed=f"{name} {number}")
        rounds.append(pairs.one_turn(number, take, sides))
    for row, (label, form, _) in enumerate(rounds[0][0]):
        cells = (cell(form, [found[row][2] for found in of_side]) for of_side in zip(*rounds))
        yield f"| {label} | {' | '.join(cells)} |"


def measure(bench):
    settings, programs = part.read_settings(), pathlib.Path(os.environ.get("ZHURNAL_RELEASE", "")).resolve()
    chosen, full = os.environ.get("ZHURNAL_PEAK_ROWS", "").split() or TURNS, os.environ.get("ZHURNAL_PEAK_FULL")
    if not all((programs / name).exists() for name in ("zhurnald", "zhurnal-portal", "zhurnalctl", "district")):
        raise Failure("let ZHURNAL_RELEASE name a folder with the three programs of a release, and its `district`")
    if not all(name in TURNS for name in chosen):
        raise Failure(f"ZHURNAL_PEAK_ROWS takes these names: {' '.join(TURNS)}")
    if full and not part.is_load(full):
        raise Failure("ZHURNAL_PEAK_FULL takes a number, such as 3")
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    began, rows = time.monotonic(), []

    def say(text):
        bench.say(f"  {time.monotonic() - began:3.0f} s: {text}")
    with contextlib.ExitStack() as stack:
        ours = Side(stack, bench, "This tree", "peak", settings)
        say("this tree is ready")
        stack.enter_context(unittest.mock.patch.dict(os.environ, PATH=f"{programs}:{os.environ['PATH']}"))
        theirs = Side(stack, bench, "The release", RELEASE, settings)
        say("\n    ".join(("the release is ready. Each run prints a line of each kind:", *part.HEADINGS)))
        sides = ours, theirs
        for name, turn in ((name, turn) for name, turn in TURNS.items() if name in chosen):
            if turn is overload:
                full = float(full or theirs.take_turn(find_full_load, "full"))
                say(f"{full:g}× fills the cores")
                turn = functools.partial(overload, load=2 * full)
            found = list(compare(bench, sides, name, turn))
            say("\n    ".join((f"{name} is measured", *found)))
            rows += found
    saves = " | ".join(f"**{side.failed_saves:,}** of {side.saves:,}" for side in sides)
    return {"title": "The worst hour beside a release", "lines": [
        f"The district has {settings['SCHOOLS']} schools. A cell has the median of the rounds, and their range.", "",
        f"| | {ours.label} | {theirs.label}, {RELEASE} |", "|---|---|---|", *rows,
        f"| Saves that failed, in all runs | {saves} |"]}
