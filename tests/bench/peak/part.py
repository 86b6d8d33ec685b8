"""The part `peak` of `make bench`, and its report. README.md has the variables that make it smaller."""
import bisect
import math
import os
import resource
import time

from clusters import Failure
from peak import runs, screens
from peak.crowd import Crowd
from peak.district import running_district

DEFAULTS = {"SCHOOLS": "40", "FIRST_DAY": "20260901", "SECONDS": "0", "TABS": "10000", "WATCHES": "",
            "RUNS": "calm saves 1 3 5 tabs september department 10 upgraded cold"}
NAMED_RUNS = ("calm", "saves", "tabs", "september", "department", "upgraded", "cold")
AT_ONCE_S, SOON_S = 2, 30
TIMED = (screens.FAMILY.name, screens.DIARY.name, screens.SAVE.name, screens.AFTER_SAVE.name,
         screens.SCHOOL_TODAY.drawn, screens.SCHOOL_TODAY.name)
HEADINGS = (f"| Load | {' | '.join(TIMED)} | Screens that failed | Saves that failed |",
            "| Load | Answers a second | Open tabs; with a watch | CPU of portal; nodes | "
            "CPU of the portal's loop; its wait for a processor | CPU of hashes and printouts | Memory of the portal | "
            "CPU of the generator; p99 of its delay |")
KINDS = {"background": "reads in the background", "screen": "reads of screens", "sign-in": "sign-ins", "save": "saves"}


def is_load(name):
    return name.replace(".", "", 1).isdigit() and float(name) > 0


def milliseconds(seconds):
    return "failed" if seconds == math.inf else f"{seconds * 1000:,.0f}"


def times_of(figures, name):
    times = figures["screens"].get(name)
    return f"{milliseconds(times['p50'])} / {milliseconds(times['p99'])}" if times else ""


def p99_against(figures, base, screen):
    ours, theirs = (each["screens"].get(screen.name, {"p99": math.nan})["p99"] for each in (figures, base))
    if math.inf in (ours, theirs):
        return "more than 1% have failed"
    return f"**{ours / theirs:.1f}** ({milliseconds(ours)} ms : {milliseconds(theirs)} ms)"


def labelled(name, figures):
    """The runs with the whole mix among these figures, by their labels."""
    if name == "september":
        return {f"1×, {rate} first sign-ins a second": each for rate, each in figures.items()}
    if name == "department":
        return {"1×, with the department's statistics": figures["with"]}
    if name == "upgraded":
        return {"1×, after a restart": figures["warm"], "1×, after an upgrade": figures["upgraded"]}
    label = {"calm": "Light load", "cold": "1×, report tables not yet filled"}.get(name) or is_load(name) and f"{name}×"
    return {label: figures} if label else {}


def row_of_times(label, each):
    whole = [screen for name, screen in each["screens"].items() if name != screens.SCHOOL_TODAY.drawn]
    failed, count = (sum(screen[key] for screen in whole) for key in ("failed", "count"))
    cells = " | ".join(times_of(each, name) for name in TIMED)
    saves = "; ".join(f"{number:,} with {status or 'no answer'}" for status, number in each["failed_saves"].items())
    return f"| {label} | {cells} | {failed:,} of {count:,} | {saves or 0} |"


def row_of_costs(label, each):
    cpu = each["cpu"]
    return (f"| {label} | {each['rate']:,.0f} | {each['tabs']:,}; {each['watching']:,} | {cpu['portal']:.0%}; "
            f"{cpu['nodes']:.0%} | {cpu['loop']:.0%}; {cpu['waited']:.0%} | {max(cpu['pool'], 0):.0%} | "
            f"{each['memory']:.0f} MB | {cpu['generator']:.0%}; {milliseconds(each['late'])} ms |")


def tables(mixes):
    times, costs = ([heading, "|---" * (heading.count("|") - 1) + "|"] for heading in HEADINGS)
    for label, each in mixes.items():
        times.append(row_of_times(label, each))
        costs.append(row_of_costs(label, each))
    return [*times, "", *costs] if mixes else []


def findings(results):
    """The rows of the first table."""
    loads = sorted(filter(is_load, results), key=float)
    if tabs := results.get("tabs"):
        waits = tabs["waits"]
        at_once, soon, ever = (bisect.bisect(waits, most) for most in (AT_ONCE_S, SOON_S, runs.LEARN_S))
        yield (f"Of {len(waits):,} open tabs, those that show a new mark", f"{at_once:,} within {AT_ONCE_S} s, "
               f"**{soon:,}** within {SOON_S} s, {len(waits) - ever:,} not within {runs.LEARN_S} s")
        yield "Requests that were refused meanwhile", f"{tabs['refused'].total():,} of {tabs['sent'].total():,}"
    if saves := results.get("saves"):
        for who, label in (("nodes", "The nodes' CPU"), ("portal", "The portal's CPU")):
            ours, theirs = (1000 * each["cpu"][who] * each["seconds"] / max(each["sent"]["save"], 1)
                            for each in (saves["with"], saves["without"]))
            yield (f"{label} for a save with {saves['with']['watching']:,} watches, compared with none",
                   f"**{ours / theirs:.1f}** ({ours:.1f} ms : {theirs:.1f} ms)")
    for name in loads if "calm" in results else ():
        yield (f"p99 of a family's first screen at {name}×, compared with light load",
               p99_against(results[name], results["calm"], screens.FAMILY))
    for name in loads[-1:]:
        sent, refused, unanswered = (results[name][key] for key in ("sent", "refused", "unanswered"))
        yield f"Saves without an answer at {name}×", f"**{unanswered['save']:,}** of {sent['save']:,}"
        yield (f"Requests that were refused at {name}×",
               "; ".join(f"{refused[kind]:,} of {sent[kind]:,} {words}" for kind, words in KINDS.items()))
    if "1" in results:
        yield "Answers at 1×, without headers and files", f"**{results['1']['mbit']:.1f} Mbit/s**"
        if archive := results["1"]["screens"].get(screens.ARCHIVE.name):
            yield "Creating a school's archive meanwhile", "failed" if archive["failed"] else f"{archive['p50']:.0f} s"
    if table := results.get("department"):
        yield "Recomputing the department's statistics at 1×", f"{table['table']:.1f} s"
        yield ("p99 of a diary meanwhile, compared with usual",
               p99_against(table["with"], table["without"], screens.DIARY))
    if starts := results.get("upgraded"):
        ours, theirs = (starts[key]["screens"][screens.SCHOOL_TODAY.name]["p50"] for key in ("upgraded", "warm"))
        yield ("p50 of the complete «Школа сегодня» after an upgrade that keeps the report tables, compared with a "
               "restart",
               f"**{ours / theirs:.1f}** ({milliseconds(ours)} ms : {milliseconds(theirs)} ms)")
    for rate, each in results.get("september", {}).items():
        first = each["screens"].get(screens.FIRST_SIGN_IN.name, {"failed": 0, "count": 0})
        yield (f"First sign-ins that failed, at {rate} a second",
               f"**{first['failed']}** of {first['count']}; {times_of(each, screens.FIRST_SIGN_IN.name)} ms")


def figures_of(results):
    mixes = {label: each for name in sorted(results, key=lambda name: float(name) if is_load(name) else
                                            0 if name == "calm" else math.inf)
             for label, each in labelled(name, results[name]).items()}
    return ["| | |", "|---|---|", *(f"| {what} | {found} |" for what, found in findings(results)), "", *tables(mixes)]


def read_settings():
    return {key: os.environ.get(f"ZHURNAL_PEAK_{key}", value) for key, value in DEFAULTS.items()}


def measure(bench):
    settings = read_settings()
    names, schools, results = settings["RUNS"].split(), int(settings["SCHOOLS"]), {}
    if not all(name in NAMED_RUNS or is_load(name) for name in names):
        raise Failure(f"ZHURNAL_PEAK_RUNS takes numbers, and these names: {' '.join(NAMED_RUNS)}")
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    began = time.monotonic()

    def say(text):
        bench.say(f"  {time.monotonic() - began:3.0f} s: {text}")
    district = running_district(bench.home / "peak", schools, settings["FIRST_DAY"], settings["WATCHES"])
    with district as (site, client, people):
        entries = int(site.leader().metric(site.applied))
        say(f"{entries:,} entries. The portal is process {site.portal.process.pid}, the nodes are "
            f"{','.join(str(node.process.pid) for node in site.nodes)}. People sign in")
        each = runs.Runs(site, Crowd(client, people, entries), float(settings["SECONDS"]), int(settings["TABS"]))
        say("the tables of reports are filled")
        each.warm_up()
        for name in names:
            say(f"run {name}")
            results[name] = each.load(float(name)) if is_load(name) else getattr(each, name)()
            bench.say("\n".join(f"    {line}" for line in figures_of({name: results[name]})[2:] if line.strip("|-")))
    lines = [
        f"It is the last evening of a quarter in {schools} schools, with {entries:,} entries. Three nodes, one "
        "portal and the load generator share the machine. 1× is the usual peak: families open 25 screens a second, "
        "teachers save 8 lessons, and 2,400 tabs are open. Light load is 0.4×, without open tabs and reports. A "
        "*watch* is a stream that reports changes to an open tab. [The method](../tests/bench/peak/README.md) has "
        "the details. Times are p50 / p99 in milliseconds.", "",
        *figures_of(results)]
    return {"title": "A district's worst hour", "lines": lines, "full": settings == DEFAULTS}
