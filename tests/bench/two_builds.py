"""Compares the writes of two builds of zhurnal. Both clusters run all the time, and get the same entries in turns."""
import contextlib
import statistics

import pairs
from clusters import WAIT_S, Generator, Zhurnal, wait_for

ROWS = {"rate": "{:,.0f}", "cpu": "{:.1f} µs"}
TURNS = 10  # Of each load in a round. They are short, so that both sides meet the same speed of the machine.


def short_load(generator, load):
    connections, streams, count, events = load
    return generator.load_connected(connections, streams, count // TURNS, events)


def measure_load(generators, load, first_turn):
    """Returns the figures of each side, over all its turns but one that warms up."""
    _, *turns = (pairs.one_turn(number, lambda each: short_load(each, load), generators)
                 for number in range(first_turn, first_turn + TURNS + 1))
    return [{"rate": statistics.harmonic_mean([turn["rate"] for turn in side]),
             "cpu": statistics.mean(turn["cpu"] for turn in side)} for side in zip(*turns)]


def row(name, figures):
    cells = (pairs.compared(figures, form, lambda f, of=figure: f[of]) for figure, form in ROWS.items())
    return f"| {name} | {' | '.join(cells)} |"


@contextlib.contextmanager
def started(bench, kind):
    with bench.cluster(kind) as cluster, Generator(cluster) as generator:
        generator.set_up()
        yield generator


def await_tables(generator):
    """At night a node fills its first report tables even under load, and that would count for the writes."""
    def has_all(node):
        begun = list(node.data.glob("views/*/reports-*-made"))
        return len(begun) == schools and node.is_idle()

    schools = len(generator.schools.ids())
    if generator.cluster.fills_tables:
        wait_for("the report tables are filled", lambda: all(map(has_all, generator.cluster.nodes)), WAIT_S)


def compare_writes(bench, other_kind, after_round=lambda *clusters: None):
    """Returns the lines of a table. Each round has new clusters, because two clusters of one build differ too."""
    other = type(bench)(bench.home / "other", bench.rounds, bench.say)  # It has other ports.
    figures = {name: [] for name in pairs.LOADS}
    for number in range(bench.rounds):
        bench.say(f"  round {number + 1} of {bench.rounds}")
        with contextlib.ExitStack() as stack:
            sides = started(bench, Zhurnal), started(other, other_kind)
            ours, theirs = pairs.one_turn(number, stack.enter_context, sides)
            await_tables(ours)
            await_tables(theirs)
            for name, load in pairs.LOADS.items():
                figures[name].append(measure_load((ours, theirs), load, number))
                bench.say(f"    {row(name, figures[name][-1:])}")
            after_round(ours.cluster, theirs.cluster)
    ratios = [statistics.geometric_mean(ours["cpu"] / theirs["cpu"] for ours, theirs in loads)
              for loads in zip(*figures.values())]
    return ["| Connections × streams | Entries a second | CPU per entry |", "|---|---|---|",
            *(row(name, each) for name, each in figures.items()), "",
            f"The mean ratio of the CPU times of all loads is **{statistics.geometric_mean(ratios):.3f}**. In single "
            f"rounds it lies between {min(ratios):.2f} and {max(ratios):.2f}."]
