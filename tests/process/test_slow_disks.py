"""Real nodes on slow disks elect a leader, `check` names the disk, and a slow leader hands over."""
import pathlib
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import Count  # noqa: E402
from cluster import agree, await_leader, kill_all, leader_of, wait_for  # noqa: E402
from slow_disks import cluster_with_school, save, set_flush_ms  # noqa: E402
from waits import PATIENCE_S  # noqa: E402

SLOW_MS = 1000  # Release 0.4.0 elects no leader from 500 ms on.


def check(nodes):
    endpoints = ",".join(f"127.0.0.1:{node.port}" for node in nodes)
    return subprocess.run(["zhurnalctl", "--endpoint", endpoints, "--tls", nodes[0].tls, "--as", "operator", "check"],
                          capture_output=True, text=True, timeout=PATIENCE_S).stdout


def a_slow_leader_hands_over(count, nodes):
    slow = await_leader(nodes)
    others = [node for node in nodes if node is not slow]
    set_flush_ms([slow], SLOW_MS)
    wait_for(lambda: save(nodes, PATIENCE_S) and leader_of(others))
    count.expect("the old leader's log says why it handed over",
                 wait_for(lambda: slow.said("much slower than another")))
    count.expect("check names the slow disk", "is slow" in check(nodes), check(nodes))
    return slow


def a_slow_voter_is_needed(count, nodes):
    leader = await_leader(nodes)
    leader.kill()
    count.expect("a slow voter completes the majority",
                 save([node for node in nodes if node is not leader], PATIENCE_S))
    leader.start()


def all_disks_are_slow(count, nodes, slow):
    for node in nodes:
        if node is not slow:
            node.kill()
    said = wait_for(lambda: "no node leads" in (text := check(nodes)) and text, explain=lambda: check(nodes))
    count.expect("check names the slow disk while there is no leader", "is slow" in said, said)
    kill_all([slow])
    set_flush_ms(nodes, SLOW_MS)
    for node in nodes:
        node.start()
    count.expect("a node says that its start may take long", slow.said("may take minutes on a slow disk"))
    count.expect("nodes that all start on slow disks elect a leader", save(nodes, PATIENCE_S))


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as here, cluster_with_school(here) as nodes:
        slow = a_slow_leader_hands_over(count, nodes)
        a_slow_voter_is_needed(count, nodes)
        all_disks_are_slow(count, nodes, slow)
        set_flush_ms(nodes, 0)
        count.expect("all nodes agree in the end", wait_for(lambda: agree(nodes)))
    return count.end()


sys.exit(main())
