#!/usr/bin/python3
"""The probe of a silent leader, on real TCP: it finds a dead machine, and takes nothing less for one.

On a busy machine a time-out may cause an election at any moment. So the checks count the probe's own verdicts, and a
fault is repeated if a time-out may have come before the probe."""
import pathlib
import signal
import sys
import tempfile

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import APPEND, WAIT_S, Count, append_surely  # noqa: E402
from cluster import await_leader, wait_for  # noqa: E402
from packet_wire import ROUND_TRIP_S, district, enter_namespace  # noqa: E402

STOPS, LOST, TRIES = 2, 10, 4


def stops(count, sites):
    for _ in range(STOPS):
        sites.stop(sites.settle()[0])
    sites.stop(sites.settle()[1][0])
    sites.settle()
    count.expect("a leader or a follower whose process stops raises no alarm", sites.alarms() == 0, sites.alarms())


def hang_once(sites):
    leader, followers = sites.settle()
    leader.process.send_signal(signal.SIGSTOP)
    await_leader(followers)
    leader.process.send_signal(signal.SIGCONT)
    sites.settle()
    return any(node.said(f"this node has not heard its leader {leader.id} for") for node in followers)


def hang(count, sites):
    count.expect("the log says why a hanging leader is replaced", any(hang_once(sites) for _ in range(TRIES)))


def cut_once(count, sites):
    leader, (lonely, other) = sites.settle()
    term, own, others = sites.term(), sites.alarms([lonely]), sites.alarms([leader, other])
    sites.wire.cut(lonely)
    wait_for(lambda: lonely.group().leader == 0)
    append_surely(sites.channels[other], sites.request())
    sites.wire.heal()
    count.expect("the nodes that are not cut off raise no alarm", sites.alarms([leader, other]) == others)
    return sites.alarms([lonely]) > own and sites.settle()[0] is leader and sites.term() == term


def cut_follower(count, sites):
    count.expect("a follower that is cut off raises an alarm, and deposes nobody",
                 any(cut_once(count, sites) for _ in range(TRIES)))


def die_once(count, sites):
    leader, followers = sites.settle()
    before = sites.alarms(followers)
    requests = {node: sites.request() for node in followers}
    sites.wire.cut(leader)
    leader.process.send_signal(signal.SIGSTOP)
    calls = [sites.channels[node].unary_unary(APPEND).future(request.SerializeToString(), WAIT_S)
             for node, request in requests.items()]
    ended = [call.code() == grpc.StatusCode.UNAVAILABLE and "outcome unknown" in call.details() for call in calls]
    await_leader(followers)
    alarms = sites.alarms(followers) - before
    print(f"{alarms} alarms, and the answers", [call.details() for call in calls])
    indexes = {node: append_surely(sites.channels[node], request).index for node, request in requests.items()}
    sites.wire.heal()
    leader.process.send_signal(signal.SIGCONT)
    sites.settle()
    count.expect("the machine was only paused, and each write stands once",
                 all(append_surely(sites.channels[leader], requests[node]).index == indexes[node] for node in indexes))
    return all(ended) and alarms == 2


def death(count, sites):
    count.expect("both followers find the machine dead, and say that their writes may be recorded",
                 any(die_once(count, sites) for _ in range(TRIES)))


def losses(count, sites):
    _, followers = sites.settle()
    sites.lose_packets(lambda: sites.wire.lost >= LOST)
    alarms = [sites.alarms([node]) for node in followers]
    count.expect("lost packets do not alarm a majority", min(alarms) == 0, alarms)


def main():
    enter_namespace()
    count = Count()
    for round_trip_s, parts in (0, (stops, hang, cut_follower, death)), (ROUND_TRIP_S, (losses, death)):
        with tempfile.TemporaryDirectory() as here, district(pathlib.Path(here), round_trip_s) as sites:
            for part in parts:
                part(count, sites)
    return count.end()


sys.exit(main())
