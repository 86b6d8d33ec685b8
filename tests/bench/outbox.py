"""What record() of each client package costs with 20,000 finished entries in its outbox, and with none.
Finds zhurnald in PATH, and the packages of tests/interop/package.json in NODE_PATH."""
import pathlib
import shutil
import statistics
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import FIRST_DAY, SECRETARY, Node  # noqa: E402
from packages import INTERPRETERS, Driver, lay_out  # noqa: E402

FINISHED, ROUNDS, CALLS = 20_000, 10, 30
ACTOR = {"person": SECRETARY, "role": "ROLE_SECRETARY"}


def fill(outbox, sample):
    """With copies of one real entry, under other ids."""
    shutil.copytree(sample, outbox)
    for ending in "request", "answer":
        data = next(sample.glob(f"*.{ending}")).read_bytes()
        for number in range(FINISHED):
            (outbox / f"{number:032x}.{ending}").write_bytes(data)


def main():
    persons = iter(range(1000, 1 << 30))

    def entries(count):
        return [[{"day": FIRST_DAY, "personRegistered": {"person": next(persons)}}] for _ in range(count)]
    with tempfile.TemporaryDirectory() as here, Node((here := pathlib.Path(here)) / "node") as node:
        packages = lay_out(here / "examples")
        for ending in INTERPRETERS:
            with Driver(packages, ending) as driver:
                def start(name):
                    driver.start(name, [f"127.0.0.1:{node.port}"], node.data / "tls", here / f"{ending}-{name}",
                                 node.school, ACTOR)
                    driver.cost(name, entries(1))  # The first call connects.
                start("sample")
                fill(here / f"{ending}-full", here / f"{ending}-sample")
                start("full")
                driver.cost("sample", entries(5 * CALLS))  # Node.js compiles meanwhile.
                pairs = []
                for turn in range(ROUNDS):
                    start(f"empty{turn}")
                    names = sorted(["full", f"empty{turn}"], reverse=turn % 2 == 1)
                    costs = {name: driver.cost(name, entries(CALLS)) for name in names}
                    pairs.append((costs["full"], costs[f"empty{turn}"]))
            for at, what in enumerate(("CPU", "time")):
                full, empty = (statistics.median(cost[at] for cost in costs) * 1000 for costs in zip(*pairs))
                ratio = statistics.median(full[at] / empty[at] for full, empty in pairs)
                print(f"{ending}, {what}: {ratio:.2f} ({full:.1f} ms : {empty:.1f} ms)")


if __name__ == "__main__":
    main()
