"""The part `slow-link`: both sets of timers between three sites on thin lines. The nodes mostly wait for their lines,
so all four clusters run at the same time."""
import concurrent.futures
import contextlib
import dataclasses
import pathlib
import statistics
import sys
import time
from collections.abc import Iterator
from typing import Any

from clusters import IDS, Certificates, Generator, Schools, Zhurnal, await_alike

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from thin_wire import Shape, Wire  # noqa: E402

THIN = Shape(delay_s=0.04, bits_a_second=2e6, queue=256 << 10)
SCHOOLS = Schools(count=1)
SETTINGS = ("fast", "slow")
MISSED = 5600
MISSED_SMALL = 42000  # So many that they are fetched in bulk.
STALL_S = 3
IDLE_S = 120  # All that members do regularly happens once in this time.
SETTLE_S = 12
WRITES = 20
DAY_S = 86400


class Sites(Zhurnal):
    """The clients reach each node directly."""

    def __init__(self, home: pathlib.Path, wire: Wire, links: str) -> None:
        home.mkdir()
        super().__init__(Certificates(home / "tls", SCHOOLS.ids()), home / "nodes")
        self.wire, self.links = wire, links

    def configure(self, node: Any) -> None:
        super().configure(node)
        config = pathlib.Path(f"{node.data}.conf")
        config.write_text(config.read_text(encoding="utf-8").replace("[node]\n", f"[node]\nlinks = {self.links}\n") +
                          self.wire.peers(node.id, {id: self.ports[id] for id in IDS}), encoding="utf-8")

    def shape(self, shape: Shape) -> None:
        vars(self.wire.shape).update(dataclasses.asdict(shape))

    def term(self) -> int:
        return int(self.leader().metric("zhurnal_term"))


@contextlib.contextmanager
def district(home: pathlib.Path, links: str) -> Iterator[tuple[Sites, Generator]]:
    """The lines are wide at first."""
    with Wire(IDS, Shape()) as wire, Sites(home, wire, links) as sites, Generator(sites, SCHOOLS) as generator:
        generator.set_up()
        yield sites, generator


def at_rest(home: pathlib.Path, links: str) -> dict[str, str]:
    with district(home, links) as (sites, generator):
        sites.shape(THIN)
        time.sleep(SETTLE_S)
        leader, followers = sites.leader(), sites.followers()
        latency = [int(generator.ask("load", node.port, 1, 1, WRITES, 1)[2]) / 1000 for node in (leader, followers[0])]
        time.sleep(1)
        before = {name: site.bytes for name, site in sites.wire.sites.items()}
        time.sleep(IDLE_S)
        daily = {name: (site.bytes - before[name]) * DAY_S / IDLE_S / 1e6 for name, site in sites.wire.sites.items()}
    return {"Daily traffic of an idle follower": f"{statistics.mean(daily[n.id] for n in followers):.0f} MB",
            "Daily traffic of an idle leader": f"{daily[leader.id]:.0f} MB",
            "A write at the leader; at a follower, p50": f"{latency[0]:.0f} ms; {latency[1]:.0f} ms"}


def stall(sites: Sites, node: Any) -> None:
    sites.wire.stall(node.id)
    time.sleep(STALL_S)
    sites.wire.mend(node.id)
    time.sleep(STALL_S)


def catch_up(sites: Sites, generator: Generator, count: int, events: int) -> str:
    late = sites.followers()[0]
    late.kill()
    sites.shape(Shape())
    generator.load(4, 64, count, events)
    sites.shape(THIN)
    term, begun = sites.term(), time.monotonic()
    late.start()
    time.sleep(STALL_S)
    stall(sites, sites.leader())
    await_alike(sites, late)
    return f"{sites.term() - term}, in {time.monotonic() - begun:.0f} s"


def in_trouble(home: pathlib.Path, links: str, rounds: int) -> dict[str, str]:
    with district(home, links) as (sites, generator):
        figures = {f"Elections while a follower gets {MISSED:,} entries": catch_up(sites, generator, MISSED, 0),
                   f"The same with {MISSED_SMALL:,} small ones, in bulk": catch_up(sites, generator, MISSED_SMALL, 1)}
        term = sites.term()
        for _ in range(rounds):
            stall(sites, sites.leader())
        return figures | {f"Elections in {rounds} stalls of the leader": str(sites.term() - term)}


def measure(bench: Any) -> dict[str, Any]:
    with concurrent.futures.ThreadPoolExecutor(2 * len(SETTINGS)) as pool:
        runs = [(pool.submit(in_trouble, bench.home / f"busy-{links}", links, bench.rounds),
                 pool.submit(at_rest, bench.home / f"idle-{links}", links)) for links in SETTINGS]
        fast, slow = (busy.result() | idle.result() for busy, idle in runs)
    rows = [f"| {name} | {fast[name]} | **{slow[name]}** |" for name in fast]
    bench.say("\n".join(rows))
    return {"title": "Slow links", "lines": [
        f"Each of three sites has {THIN.bits_a_second / 1e6:.0f} Mbit/s each way, {THIN.delay_s * 1000:.0f} ms of "
        f"delay, and {THIN.queue >> 10} KiB of queue. No packet is lost. In a *stall*, a site's link delivers "
        f"nothing for {STALL_S} s, and the leader's link stalls once each time a follower catches up.", "",
        "| | `links = fast` | `links = slow` |", "|---|---|---|", *rows, "",
        "The bytes are all those between the members, with TLS, the headers of TCP and IPv4, and TCP's "
        "acknowledgements. No portal is connected."]}
