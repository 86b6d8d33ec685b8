"""The part `peak-release` of `make bench`: five times the usual peak, in turns with the programs of a release."""
import contextlib
import math
import os
import pathlib
import resource
import unittest.mock

import pairs
from clusters import Failure
from peak import part, runs
from peak.crowd import Crowd
from peak.district import running_district

SECONDS = 15


def start_side(stack, bench, name, settings):
    site, client, people = stack.enter_context(running_district(
        bench.home / name, int(settings["SCHOOLS"]), settings["FIRST_DAY"], settings["WATCHES"], name))
    crowd = Crowd(client, people, int(site.leader().metric(site.applied)), is_release=name == "release")
    side = runs.Runs(site, crowd, float(settings["SECONDS"]), int(settings["TABS"]))
    side.warm_up()
    bench.say(f"  {name} is ready")
    return side


def cell(rounds, key):
    """A screen that fails has no time, so there may be no ratio."""
    failed = [sum(math.isinf(figures[key]) for figures in side) for side in zip(*rounds)]
    if any(failed):
        return f"too many screens have failed in {failed[0]} : {failed[1]} of {len(rounds)} rounds"
    return pairs.compared(rounds, "{:,.0f} ms", lambda figures: 1000 * figures[key])


def compare(bench, ours, theirs, load):
    """Yields the rows of one load. The district whose turn it is not has neither requests nor open tabs."""
    def turn(_, side):
        side.open_tabs(load)
        figures = side.measure(SECONDS, *side.whole_mix(load))
        side.open_tabs(0)
        label = "this tree" if side is ours else "the release"
        bench.say(part.row_of_times(label, figures))
        bench.say(part.row_of_costs(label, figures))
        return figures["screens"]
    both = pairs.in_turns(bench, turn, (ours, theirs))
    for name in (screen.name for screen in part.TIMED):
        if rounds := [(new[name], old[name]) for new, old in both if name in new and name in old]:
            yield f"| {load:g}× | {name} | {cell(rounds, 'p50')} | {cell(rounds, 'p99')} |"


def measure(bench):
    settings, programs = part.read_settings(), pathlib.Path(os.environ.get("ZHURNAL_RELEASE", "")).resolve()
    loads = settings["LOADS"].split()
    if not all((programs / name).exists() for name in ("zhurnald", "zhurnal-portal", "zhurnalctl", "district")):
        raise Failure("let ZHURNAL_RELEASE name a folder with the three programs of a release, and its `district`")
    if not loads or not all(map(part.is_load, loads)):
        raise Failure('ZHURNAL_PEAK_LOADS takes numbers, such as "2 5"')
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    with contextlib.ExitStack() as stack:
        ours = start_side(stack, bench, "peak", settings)
        stack.enter_context(unittest.mock.patch.dict(os.environ, PATH=f"{programs}:{os.environ['PATH']}"))
        theirs = start_side(stack, bench, "release", settings)
        rows = [row for load in loads for row in compare(bench, ours, theirs, float(load))]
    return {"title": "The worst hour beside a release", "lines": [
        f"The district has {settings['SCHOOLS']} schools. The ratios are this tree : the release.", "",
        "| Load | Screen | p50 | p99 |", "|---|---|---|---|", *rows]}
