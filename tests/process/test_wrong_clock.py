"""Nodes with wrong clocks. One of three changes the time of no entry. Two of three do, and `zhurnalctl clock reset`
ends it. libfaketime changes what a node reads as wall clock, also while it runs."""
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import time

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
import clocks
import restores
from alone import Count, append_surely, refused
from cluster import await_leader, found, kill_all, leader_of, wait_for

MONTH_S = 30 * 86400
OFF_S = 3


def set_clock(node, offset_s):
    """Replaces the file at once, because the node may read it at any time."""
    new = node.clock.with_suffix(".new")
    new.write_text(f"{offset_s:+d}s\n", encoding="utf-8")
    new.rename(node.clock)


def restart_with_clock(node, library, offset_s):
    node.clock = node.data.with_suffix(".clock")
    set_clock(node, offset_s)
    node.environment = {**os.environ, "LD_PRELOAD": library, "FAKETIME_TIMESTAMP_FILE": str(node.clock),
                        "FAKETIME_NO_CACHE": "1", "FAKETIME_DONT_FAKE_MONOTONIC": "1"}
    node.stop()
    node.start()


def seconds_off(node):
    """Writes an entry. Returns by how much its time is ahead of the true time: 0 if it lies within the call."""
    began = time.time()
    recorded = append_surely(node.channel("frontend"), node.mark(5)).recorded_at_ms / 1000
    return recorded - min(max(recorded, began), time.time())


def is_right(node):
    return abs(seconds_off(node)) < OFF_S


def make_leader(node, nodes):
    """Stops the others in turn: the one that misses an entry cannot be elected."""
    first, second = (other for other in nodes if other is not node)
    first.stop()
    wait_for(lambda: is_right(node))
    second.stop()
    first.start()
    led = wait_for(lambda: leader_of([node]))
    second.start()
    return led


def zhurnalctl(here, nodes, *arguments):
    return subprocess.run(
        ["zhurnalctl", "--tls", here / "tls", "--endpoint", ",".join(f"127.0.0.1:{n.port}" for n in nodes), *arguments],
        capture_output=True, text=True, check=False)


def one_is_wrong(count, here, library, nodes):
    restart_with_clock(nodes[0], library, MONTH_S)
    count.expect("a node starts with a clock that is 30 days ahead", wait_for(lambda: leader_of(nodes)))
    count.expect("that node becomes the leader", make_leader(nodes[0], nodes))
    count.expect("its entries get the true time", wait_for(lambda: is_right(nodes[0])))
    count.expect("a majority of the clocks agrees", wait_for(lambda: not nodes[0].group().clock_untrusted))
    said = zhurnalctl(here, nodes, "status").stdout
    count.expect("status names the clock that is wrong", "the clock of a1 is 30 d ahead" in said, said)
    set_clock(nodes[0], 0)
    count.expect("its clock is set right while it runs, and nothing changes", is_right(nodes[0]))
    set_clock(nodes[0], 400 * 86400)
    count.expect("it jumps by more than a year, and nothing changes", is_right(nodes[0]))
    set_clock(nodes[0], 0)


def two_are_wrong(count, here, library, nodes):
    restart_with_clock(nodes[1], library, 0)
    for node in nodes[:2]:
        set_clock(node, MONTH_S)
    count.expect("two clocks of three that are wrong alike spoil the time",
                 wait_for(lambda: seconds_off(nodes[2]) > MONTH_S - OFF_S))
    early = zhurnalctl(here, nodes, "clock", "reset", "--why", "too early")
    count.expect("clock reset warns if the clocks are still wrong", "set the clocks of the nodes" in early.stderr,
                 early.stdout, early.stderr)
    (here / "backups").mkdir()
    restores.save(nodes[0], here / "backups/ahead.backup")
    for node in nodes[:2]:
        set_clock(node, 0)
    answer = []
    wait_for(lambda: answer.append(refused(append_surely, nodes[2].channel("frontend"), nodes[2].mark(5)))
             or answer[-1][0] != grpc.StatusCode.OK)
    count.expect_refused("they are set right, and writes are refused", grpc.StatusCode.FAILED_PRECONDITION,
                         "zhurnalctl clock reset", answer[-1])
    said = zhurnalctl(here, nodes, "status").stdout
    count.expect("status names the cure", "30 d ahead of the clocks" in said and "zhurnalctl clock reset" in said, said)
    count.expect("a reason is asked for", zhurnalctl(here, nodes, "clock", "reset").returncode == 2)
    done = zhurnalctl(here, nodes, "clock", "reset", "--why", "NTP of two sites was wrong")
    count.expect("clock reset says from when time goes on",
                 done.returncode == 0 and "time continues from" in done.stdout,
                 done.stdout, done.stderr)
    count.expect("entries get the true time again", is_right(nodes[2]))
    leader = await_leader(nodes)
    others = [node for node in nodes if node is not leader]
    leader.kill()
    count.expect("the next leader gives the true time too", wait_for(lambda: is_right(others[0])))


def restored_until_now(count, here, nodes):
    """The log has come to this time twice: before two clocks were wrong, and after the reset."""
    now = time.strftime("%Y-%m-%dT%H:%M", time.gmtime())
    restore = ("backup", "restore", here / "backup", "--data", here / "restored", "--node", "a1", "--until")
    saved = zhurnalctl(here, nodes, "--as", "auditor", "backup", "save", here / "backup", "--clear")
    said = zhurnalctl(here, nodes, *restore, now).stderr
    places = re.findall(r"--until (\d+)", said)
    count.expect("a backup is restored up to now: the command lists both places", len(places) == 2, saved.stderr, said)
    done = zhurnalctl(here, nodes, *restore, places[0])
    count.expect("one of them is chosen by its index", f"has {places[0]} records" in done.stdout, done.stderr)


def restore_beside(here, nodes, *arguments):
    shutil.rmtree(here / "restored", ignore_errors=True)
    return zhurnalctl(here, nodes, "backup", "restore", *arguments, "--data", here / "restored", "--node", "a1")


def older_backup_from_the_future(count, here, nodes):
    """The backup `ahead` has the latest date, and the fewest entries."""
    node, folder = nodes[0], here / "backups"
    ahead = folder / "ahead.backup"
    kill_all(nodes)
    (here / "damaged").mkdir()
    shutil.copy(ahead, here / "damaged")
    (here / "damaged" / time.strftime("zhurnal-a1-%Y%m%dT%H%M%SZ.backup", time.gmtime())).write_bytes(b"")
    ended = restore_beside(here, nodes, here / "damaged")
    count.expect("a date in the future does not prove that an unreadable file is older",
                 ended.returncode == 1 and "may be the newest backup" in ended.stderr, ended.stderr)

    restores.restore(node, here / "backup")
    newest = restores.save(node, folder / "newest.backup")
    node.kill()
    said = restore_beside(here, nodes, newest).stdout
    count.expect("the newest backup is restored without a warning", "only member" in said and "gone on" not in said,
                 said)
    ended = zhurnalctl(here, nodes, "backup", "verify", folder)
    count.expect("  and verified without one", ended.returncode == 0 and "later entries" not in ended.stderr,
                 ended.stderr)
    tomorrow = time.strftime("%Y-%m-%d", time.gmtime(time.time() + 86400))
    for more in [], ["--until", tomorrow]:
        said = restore_beside(here, nodes, ahead, *more).stdout
        count.expect(f"the older backup leads to the newest {more}", f"restore {newest} with" in said, said)

    restores.restore(node, ahead)
    restores.save(node, folder / "stale.backup")
    node.kill()
    said = restore_beside(here, nodes, newest).stdout
    count.expect("a later epoch with fewer records is named, but not advised",
                 "stale.backup has" in said and "To keep them, restore" not in said, said)


def main():
    if not clocks.PRELOAD or subprocess.run(["zhurnald", "--version"], env={**os.environ, "LD_PRELOAD": clocks.PRELOAD},
                                       capture_output=True, check=False).returncode != 0:
        print("the package faketime is missing, or does not go with a sanitizer")
        return 77
    count = Count()
    with tempfile.TemporaryDirectory() as temporary:
        here = pathlib.Path(temporary)
        nodes = found(here)
        with nodes[0], nodes[1], nodes[2]:
            wait_for(lambda: leader_of(nodes))
            nodes[0].found_school()
            one_is_wrong(count, here, clocks.PRELOAD, nodes)
            two_are_wrong(count, here, clocks.PRELOAD, nodes)
            restored_until_now(count, here, nodes)
            older_backup_from_the_future(count, here, nodes)
    return count.end()


sys.exit(main())
