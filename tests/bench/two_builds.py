"""Compares the writes of two builds of zhurnal. Both clusters run all the time, and get the same entries in turns."""
import contextlib
import pathlib
import tempfile

import pairs
from clusters import Generator, Zhurnal

ROWS = {"rate": "{:,.0f}", "cpu": "{:.1f} µs"}
TURNS = 6  # Of each load in a round. They are short, so that both sides meet the same speed of the machine.


@contextlib.contextmanager
def start_both(bench, other_kind):
    """Yields the generators of a new cluster of this build, and of one of the other build."""
    home = pathlib.Path(tempfile.mkdtemp(dir=bench.home))
    other = type(bench)(home, bench.rounds, bench.say)  # It has other ports.
    with bench.cluster(Zhurnal) as ours, Generator(ours) as first, \
            other.cluster(other_kind) as theirs, Generator(theirs) as second:
        first.set_up()
        second.set_up()
        yield first, second


def in_short_turns(bench, generators, load):
    connections, streams, count, events = load
    figures = []
    for turn in range(bench.rounds * TURNS):
        order = generators if turn % 2 == 0 else reversed(generators)
        measured = {each: each.load(connections, streams, count // (2 * TURNS), events) for each in order}
        figures.append(tuple(measured[each] for each in generators))
    return figures


def compare_writes(bench, other_kind):
    """Returns the lines of a table. Each load has new clusters, or its school year would run out."""
    lines = ["| Connections × streams | Entries a second | CPU per entry |", "|---|---|---|"]
    for name, load in pairs.LOADS.items():
        with start_both(bench, other_kind) as generators:
            figures = in_short_turns(bench, generators, load)
        cells = (pairs.compared(figures, form, lambda f, of=figure: f[of]) for figure, form in ROWS.items())
        lines.append(f"| {name} | {' | '.join(cells)} |")
        bench.say(lines[-1])
    return lines
