"""Measures this tree beside the last release, in turns, and prints a table. `make bench-release` runs it.

    against_release.py OUTPUT ROUNDS PROGRAMS

PROGRAMS is the directory with the programs of the release."""
import pathlib
import shutil
import sys

import pairs
from clusters import IDS, Failure, Generator, Zhurnal, run
from parts import Bench, rebuild

ROWS = {"rate": ("entries a second", "{:,.0f}"), "cpu": ("CPU an entry", "{:.0f} µs")}


class Released(Zhurnal):
    """Its own zhurnalctl founds it, because it does not know today's feature level."""

    programs = pathlib.Path(sys.argv[3]).resolve()

    def prepare(self, node):
        founding = self.home / "founding"
        if not founding.exists():
            found = (f"--found={name}=127.0.0.1:{self.ports[name]}" for name in IDS)
            run(self.programs / "zhurnalctl", "init", "--tls", self.tls, *found, "-o", founding)
        run(self.programs / "zhurnalctl", "init", "--data", node.data, "--founding", founding, "--node", node.id)
        self.configure(node)

    def command(self, node):
        return self.programs / "zhurnald", *super().command(node)[1:]


def measure(bench, kind):
    with bench.cluster(kind) as cluster, Generator(cluster) as generator:
        generator.set_up()
        figures = {name: generator.load_warm(*load) for name, load in pairs.LOADS.items()}
        return figures | {"rebuild": rebuild(cluster)}


def main():
    home = pathlib.Path(sys.argv[1]).resolve() / "against-release"
    shutil.rmtree(home, ignore_errors=True)
    home.parent.mkdir(parents=True, exist_ok=True)
    try:
        bench = Bench(home, int(sys.argv[2]), lambda *words: print(*words, flush=True))
        both = pairs.in_turns(bench, measure, (Zhurnal, Released))
    except Failure as failure:
        sys.exit(f"bench: {failure}")
    finally:
        shutil.rmtree(home)
    print("\n| Load | Figure | Ratio (this tree : the release) |\n|---|---|---|")
    for load in pairs.LOADS:
        for name, (title, form) in ROWS.items():
            print(f"| {load} | {title} | {pairs.compared(both, form, lambda f, at=load, of=name: f[at][of])} |")
    print(f"| all of these | CPU of a rebuild | {pairs.compared(both, '{:.2f} s', lambda f: f['rebuild'])} |")


main()
