"""The part `peak-release` of `make bench`: five times the usual peak, in turns with the programs of a release."""
import contextlib
import os
import pathlib
import resource
import unittest.mock

import pairs
from clusters import Failure
from peak import part, runs, screens
from peak.crowd import Crowd
from peak.district import running_district

TIMES, SECONDS = 5, 15


def start_side(stack, bench, name, settings):
    site, client, people = stack.enter_context(running_district(
        bench.home / name, int(settings["SCHOOLS"]), settings["FIRST_DAY"], settings["WATCHES"], name))
    crowd = Crowd(client, people, int(site.leader().metric(site.applied)))
    side = runs.Runs(site, crowd, float(settings["SECONDS"]), int(settings["TABS"]))
    side.warm_up()
    bench.say(f"  {name} is ready")
    return side


def measure(bench):
    """Both districts run all the time. The one whose turn it is not has neither requests nor open tabs."""
    settings, programs = part.read_settings(), pathlib.Path(os.environ.get("ZHURNAL_RELEASE", "")).resolve()
    if not all((programs / name).exists() for name in ("zhurnald", "zhurnal-portal", "zhurnalctl", "district")):
        raise Failure("let ZHURNAL_RELEASE name a folder with the three programs of a release, and its `district`")
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)

    def turn(_, side):
        steady = screens.STEADY if side is ours else screens.STEADY_OF_RELEASE
        side.open_tabs(TIMES)
        figures = side.measure(SECONDS, side.arrivals(screens.GROWING, TIMES), side.arrivals(steady))
        side.open_tabs(0)
        bench.say(part.tables({"this tree" if side is ours else "the release": figures})[2])
        return figures["screens"]
    with contextlib.ExitStack() as stack:
        ours = start_side(stack, bench, "peak", settings)
        stack.enter_context(unittest.mock.patch.dict(os.environ, PATH=f"{programs}:{os.environ['PATH']}"))
        both = pairs.in_turns(bench, turn, (ours, start_side(stack, bench, "release", settings)))
    lines = [f"{TIMES}× in {settings['SCHOOLS']} schools. The ratios are this tree : the release.", "",
             "| Screen | p50 | p99 |", "|---|---|---|"]
    for name in (screen.name for screen in part.TIMED):
        if times := [(new[name], old[name]) for new, old in both if name in new and name in old]:
            cells = (pairs.compared(times, "{:,.0f} ms", lambda f, of=key: 1000 * f[of]) for key in ("p50", "p99"))
            lines.append(f"| {name} | {' | '.join(cells)} |")
    return {"title": "The worst hour beside a release", "lines": lines}
