"""Counts the needless elections of several builds, one after the other. `make bench-elections` runs it.

    elections.py SECONDS PROGRAMS...

Each PROGRAMS is a directory with the programs of a build. Packets are lost for so many seconds."""
import os
import pathlib
import sys
import tempfile
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from packet_wire import LOSS, ROUND_TRIP_S, STOP_S, district, enter_namespace  # noqa: E402

SECONDS = int(sys.argv[1])
STOPS = max(1, SECONDS // 30)


def stops(sites):
    for _ in range(STOPS):
        sites.stop(sites.settle()[0])
    return f"The leader's process stops for {STOP_S} s, {STOPS} times"


def losses(sites):
    end = time.monotonic() + SECONDS
    sites.lose_packets(lambda: time.monotonic() >= end)
    return f"{LOSS:.0%} of the packets ({sites.wire.lost:,}) are lost at {ROUND_TRIP_S * 1000:.0f} ms, for {SECONDS} s"


def main():
    enter_namespace()
    path = os.environ["PATH"]
    for programs in sys.argv[2:]:
        if not pathlib.Path(programs, "zhurnald").exists():
            sys.exit(f"bench: {programs} has no zhurnald: name the directory of a build")
    print("| Fault | Build | Elections | False alarms of a follower |\n|---|---|---|---|")
    for fault, round_trip_s in (stops, 0), (losses, ROUND_TRIP_S):
        for programs in sys.argv[2:]:
            os.environ["PATH"] = f"{pathlib.Path(programs).resolve()}:{path}"
            with tempfile.TemporaryDirectory() as here, district(pathlib.Path(here), round_trip_s) as sites:
                sites.settle()
                term = sites.term()
                title = fault(sites)
                sites.settle()
                print(f"| {title} | {programs} | {sites.term() - term} | {sites.alarms()} |", flush=True)


main()
