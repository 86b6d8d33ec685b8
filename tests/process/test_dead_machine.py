#!/usr/bin/python3
"""The probe of a silent leader, on real TCP: it finds a dead machine, and takes nothing less for one.

On a busy machine a time-out may cause an election at any moment. So the checks count the probe's own verdicts."""
import pathlib
import signal
import sys
import tempfile

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import APPEND, WAIT_S, Count, append_surely  # noqa: E402
from cluster import await_leader, wait_for  # noqa: E402
from packet_wire import ROUND_TRIP_S, district, enter_namespace  # noqa: E402

STOPS, LOST = 2, 10


def stops(count, sites):
    for _ in range(STOPS):
        sites.stop(sites.settle()[0])
    sites.stop(sites.settle()[1][0])
    sites.settle()
    count.expect("a leader or a follower whose process stops raises no alarm", sites.alarms() == 0, sites.alarms())


def cut_follower(count, sites):
    leader, (lonely, other) = sites.settle()
    term = sites.term()
    sites.wire.cut(lonely)
    wait_for(lambda: lonely.group().leader == 0)
    append_surely(sites.channels[other], sites.request())
    sites.wire.heal()
    count.expect("only the follower that is cut off raises an alarm", sites.alarms([lonely]) == sites.alarms() > 0)
    count.expect("and it deposes nobody", sites.settle()[0] is leader and sites.term() == term)


def death(count, sites):
    leader, followers = sites.settle()
    before = sites.alarms(followers)
    requests = {node: sites.request() for node in followers}
    sites.wire.cut(leader)
    leader.process.send_signal(signal.SIGSTOP)
    calls = [sites.channels[node].unary_unary(APPEND).future(request.SerializeToString(), WAIT_S)
             for node, request in requests.items()]
    for call in calls:
        count.expect_refused("a write that went to the dead machine may be recorded", grpc.StatusCode.UNAVAILABLE,
                             "outcome unknown", (call.code(), call.details()))
    await_leader(followers)
    count.expect("both followers have found the machine dead", sites.alarms(followers) == before + 2)
    indexes = {node: append_surely(sites.channels[node], request).index for node, request in requests.items()}
    sites.wire.heal()
    leader.process.send_signal(signal.SIGCONT)
    sites.settle()
    count.expect("the machine was only paused, and each write stands once",
                 all(append_surely(sites.channels[leader], requests[node]).index == indexes[node] for node in indexes))


def losses(count, sites):
    _, followers = sites.settle()
    sites.lose_packets(lambda: sites.wire.lost >= LOST)
    alarms = [sites.alarms([node]) for node in followers]
    count.expect("lost packets do not alarm a majority", min(alarms) == 0, alarms)


def main():
    enter_namespace()
    count = Count()
    for round_trip_s, parts in (0, (stops, cut_follower, death)), (ROUND_TRIP_S, (losses, death)):
        with tempfile.TemporaryDirectory() as here, district(pathlib.Path(here), round_trip_s) as sites:
            for part in parts:
                part(count, sites)
    return count.end()


sys.exit(main())
