"""The load generator of `make bench` works with real nodes: they accept what it sends, however much is on its way."""
import pathlib
import sys
import tempfile
import time

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / "tests/lib"), str(ROOT / "tests/bench")]
from alone import Count
from clusters import Certificates, Generator, Schools, Zhurnal, first_entry_ms

ENTRIES = 600


def main():
    count, schools = Count(), Schools(count=1)
    with tempfile.TemporaryDirectory() as directory:
        home = pathlib.Path(directory)
        tls = Certificates(home / "tls", schools.ids())
        with Zhurnal(tls, home / "nodes") as cluster, Generator(cluster, schools) as generator:
            generator.set_up()
            leader = cluster.leader()
            before = leader.metric(cluster.applied)
            # It ends if more than one of these is refused.
            generator.load(4, 64, ENTRIES)
            count.expect("the entries are recorded", leader.metric(cluster.applied) - before >= ENTRIES)
            began = time.monotonic()
            took_ms = first_entry_ms(generator, cluster.followers(), leader.kill)
            count.expect("a new entry is recorded after the leader's death",
                         0 < took_ms <= (time.monotonic() - began) * 1000, took_ms)
    return count.end()


sys.exit(main())
