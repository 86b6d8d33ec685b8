"""The parts of `make bench` that measure etcd too, on the same machine, in turns with zhurnal."""
import functools
import os
import random
import statistics
import time

from clusters import ANSWER_S, Etcd, Generator, Node, Zhurnal, await_alike, first_entry_ms, wait_for


def one_turn(number, measure, sides):
    """Returns the figures of each side. The side that goes first changes with each turn."""
    figures = {side: measure(side) for side in (sides if number % 2 == 0 else reversed(sides))}
    return tuple(figures[side] for side in sides)


def in_turns(bench, measure, sides=(Zhurnal, Etcd)):
    """Whatever disturbs the machine disturbs both."""
    pairs = []
    for number in range(bench.rounds):
        bench.say(f"  round {number + 1} of {bench.rounds}")
        pairs.append(one_turn(number, functools.partial(measure, bench), sides))
    return pairs


def compared(pairs, form, get=lambda figures: figures):
    """A cell of a table: the median ratio of a figure, and the medians themselves."""
    ours, theirs, ratio = medians(pairs, get)
    return f"**{ratio:.2f}** ({form.format(ours)} : {form.format(theirs)})"


def medians(pairs, get=lambda figures: figures):
    """Of zhurnal, of etcd, and of their ratios."""
    values = [(get(ours), get(theirs)) for ours, theirs in pairs]
    return (*(statistics.median(column) for column in zip(*values)),
            statistics.median(ours / theirs for ours, theirs in values))


# ---- writes ----

# Connections, streams on each, entries, marks in each (0: as a teacher writes from day to day).
LOADS = {"1 × 1": (1, 1, 2000, 0), "1 × 16": (1, 16, 10000, 0), "4 × 64": (4, 64, 30000, 0),
         "10 × 100": (10, 100, 30000, 0), "4 × 64, 50 marks": (4, 64, 4000, 50)}
FIGURES = {"rate": "{:,.0f}", "p50": "{:.2f} ms", "p99": "{:.1f} ms", "cpu": "{:.0f} µs", "memory": "{:.0f} MiB"}


def load_all(bench, kind):
    """Returns the figures of each load on a new cluster."""
    figures = {"flush": flush_ms(bench.home)}
    with bench.cluster(kind) as cluster, Generator(cluster) as generator:
        generator.set_up()
        for name, load in LOADS.items():
            figures[name] = generator.load_warm(*load)
            figures[name]["memory"] = cluster.memory_mib()
            bench.say(f"    {kind.name:8}{name:18}{figures[name]['rate']:7.0f}/s, p50 {figures[name]['p50']:.2f} ms, "
                      f"{figures[name]['cpu']:.0f} µs of CPU an entry")
    return figures


def table(pairs, heading, loads):
    """The lines of a table with the figures of each load."""
    lines = [f"| {heading} | Entries a second | p50 | p99 | CPU per entry | Memory of a node |",
             "|---|---|---|---|---|---|"]
    for load in loads:
        cells = [compared(pairs, form, lambda f, load=load, name=name: f[load][name]) for name, form in FIGURES.items()]
        lines.append(f"| {load} | {' | '.join(cells)} |")
    return lines


def writes(bench):
    pairs = in_turns(bench, load_all)
    lines = table(pairs, "Connections × streams", LOADS)
    own = medians(pairs, lambda f: f["4 × 64"]["client"])
    flying = medians(pairs, lambda f: f["10 × 100"]["flying"])
    ratios = sorted(ours["4 × 64"]["rate"] / theirs["4 × 64"]["rate"] for ours, theirs in pairs)
    flushes = [flush for pair in pairs for figures in pair for flush in figures["flush"]]
    lines += ["", f"At 4 × 64 the ratios of single rounds lie between {ratios[0]:.1f} and {ratios[-1]:.1f}. At 10 × 100, "
              f"on average {flying[0]:.0f} writes wait for an answer of zhurnal, and {flying[1]:.0f} for one of etcd.",
              "", "Before each load, a smaller one runs as a warm-up and is not measured. An entry with 50 marks "
              "also records the lesson and the work that the marks belong to. CPU is that of the three nodes "
              f"together, until all have applied the entries. The load generator itself takes another {own[0]:.0f} "
              f"µs per entry with zhurnal and {own[1]:.0f} µs with etcd (4 × 64). The disk alone writes and flushes "
              f"4 KiB in {statistics.median(flushes):.2f} ms."]
    chart = [[label, f"{LOADS[load][0] * LOADS[load][1]:,} at a time", FIGURES[name],
              *medians(pairs, lambda f, load=load, name=name: f[load][name])]
             for label, load, name in (
                 ("writes a second", "4 × 64", "rate"), ("time of a write", "1 × 1", "p50"),
                 ("CPU of a write", "4 × 64", "cpu"), ("memory of a node", "10 × 100", "memory"))]
    return {"title": "Writes", "beside": Etcd.version(), "lines": lines, "chart": chart}


def flush_ms(home):
    """Returns how long each of some small writes took with its flush."""
    times = []
    with open(home / "flush", "wb", buffering=0) as file:
        for _ in range(200):
            begun = time.perf_counter()
            os.pwrite(file.fileno(), bytes(4096), 0)
            os.fdatasync(file.fileno())
            times.append((time.perf_counter() - begun) * 1000)
    return times


# ---- nodes that come and go ----

HEARTBEAT_S = 0.1


def fail_over(bench, kind, fail, count):
    """Lets so many leaders fail. Returns how long each time nothing was recorded."""
    times = []
    with bench.cluster(kind) as cluster, Generator(cluster) as generator:
        generator.set_up()
        for _ in range(count):
            leader = cluster.leader()
            for follower in cluster.followers():
                first_entry_ms(generator, [follower], time.monotonic_ns)
            time.sleep(random.uniform(0, HEARTBEAT_S))  # A leader may fail at any point between two ticks.
            times.append(first_entry_ms(generator, cluster.followers(), functools.partial(fail, leader)))
            leader.kill()
            leader.start()
            await_alike(cluster, leader)
    bench.say(f"    {kind.name:8}" + ", ".join(f"{ms:.0f}" for ms in times) + " ms")
    return times


def pause_after(bench, what, fail, count):
    """Returns the lines that compare how long writes wait."""
    pairs = in_turns(bench, functools.partial(fail_over, fail=fail, count=count))
    each = [sorted(ms for pair in pairs for ms in pair[side]) for side in (0, 1)]
    ours, theirs = (f"median {statistics.median(times):.0f} ms, longest {times[-1]:.0f} ms" for times in each)
    return [f"From {what} to the next new entry, {len(each[0])} times each. A client tries the followers "
            "alternately. Each of them has forwarded a write before, which is the worse case.", "",
            "| zhurnal | etcd | Ratio of the medians |", "|---|---|---|",
            f"| {ours} | {theirs} | **{statistics.median(each[0]) / statistics.median(each[1]):.2f}** |"]


def failover(bench):
    return {"title": "Failover", "beside": Etcd.version(),
            "lines": pause_after(bench, "kill -9 of the leader", Node.kill, 5)}


def dead_machine(bench):
    return {"title": "The leader's machine dies", "beside": Etcd.version(),
            "lines": [*pause_after(bench, "the moment at which the leader becomes unreachable", Node.vanish, 4), "",
                      "No connection is closed or refused. etcd waits for an election time-out. zhurnal notices that the "
                      "leader's kernel acknowledges nothing."]}


MISSED = 50000  # More than a leader keeps at hand.


def fall_behind(bench, kind):
    """Returns at how many entries a second a follower that was off has flushed all, and has applied all."""
    with bench.cluster(kind) as cluster, Generator(cluster) as generator:
        generator.set_up()
        follower = cluster.followers()[0]
        follower.kill()
        generator.load(4, 64, MISSED)
        rates, goals = {}, {step: cluster.leader().metric(getattr(cluster, step)) for step in ("stored", "applied")}
        begun = time.monotonic()
        follower.start()
        for step, goal in goals.items():
            wait_for(f"{follower.id} has {step} all", lambda: (follower.metric(getattr(cluster, step)) or 0) >= goal,
                     ANSWER_S)
            rates[step] = MISSED / (time.monotonic() - begun)
        rates["cpu"] = follower.cpu_us() / MISSED
    bench.say(f"    {kind.name:8}{rates['stored']:.0f} entries a second flushed, {rates['applied']:.0f} applied, "
              f"{rates['cpu']:.0f} µs of CPU an entry")
    return rates


def catch_up(bench):
    pairs = in_turns(bench, fall_behind)
    cells = (compared(pairs, form, lambda f, name=name: f[name])
             for name, form in (("applied", "{:,.0f}"), ("stored", "{:,.0f}"), ("cpu", "{:.0f} µs")))
    return {"title": "A follower catches up", "beside": Etcd.version(),
            "lines": [f"The follower was stopped while {MISSED:,} entries were written. The time is measured from "
                      "its start. A follower that has flushed all entries counts for a majority again. One that has "
                      "applied them has caught up: zhurnal has then validated each of them, and has updated its "
                      "views. The setting `copy_mib` limits the speed of a long copy, but has no effect on this "
                      "small number of entries.", "",
                      "| Entries a second, until all are applied | Until all are flushed | The follower's CPU per "
                      "entry |",
                      "|---|---|---|", f"| {' | '.join(cells)} |"]}
