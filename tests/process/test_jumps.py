"""All clocks jump ahead, twice in a week, and the nodes are restarted meanwhile. Nothing goes early, and no block is
erased early. When the time has really passed, all goes on its day. The same holds for a cluster and a single node."""
import contextlib
import os
import pathlib
import struct
import subprocess
import sys
import tempfile
import time

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import Count, refused  # noqa: E402
import clocks  # noqa: E402
from cluster import IDS, agree, await_leader, found, wait_for  # noqa: E402
import files  # noqa: E402
from files import block, erase  # noqa: E402

DAY_S = 86400
UPLOAD = files.content(1)
count = Count()


def ctl(node, *words):
    command = ["zhurnalctl", "--endpoint", f"127.0.0.1:{node.port}", "--tls", node.tls, *words]
    return subprocess.run(command, capture_output=True, text=True, check=False).stdout


def backups(node):
    return set(node.data.with_suffix(".backups").glob("*.backup"))


def restart(nodes, day, wrong_days=0, new=()):
    """So many days have passed since the founding. The `new` nodes have not watched the clocks before. Returns the
    leader when each node has saved a backup."""
    for node in nodes:
        node.stop()
    for node in new:
        (node.data / "time").unlink()
    for node in nodes:
        node.environment = {**os.environ, **clocks.moved(f"+{day + wrong_days}d"),
                            "TIME_PASSES": str(-(wrong_days + node.days_off) * DAY_S)}
        node.start()
    shown_s = time.time() + (day + wrong_days) * DAY_S
    wait_for(lambda: all(abs(node.status().backup_ms / 1000 - shown_s) < DAY_S / 2 for node in nodes))
    return await_leader(nodes)


def sweep(nodes):
    """Records an entry, and lets every node make a whole round through its files after it."""
    files.put(await_leader(nodes), files.content(files.record.index + 2))
    wait_for(lambda: agree(nodes))
    for node in nodes:
        node.stop()
        node.start()
        wait_for(lambda: node.status().files.compared)
    return await_leader(nodes)


def put_day(node, days_ago):
    at = int(time.time()) - days_ago * DAY_S
    path = node.data / "reads" / time.strftime("%Y%m%d", time.gmtime(at))
    path.parent.mkdir(exist_ok=True)
    path.write_text(f"{at}000\tauditor/inspector\t77\t0\t-\t0\tGetDiary\tperson:9\t1\tOK\n", encoding="utf-8")
    return path


def saved_jumps(node):
    """Returns jump_count of base/trusted_time.h, as the node has saved it."""
    return struct.unpack_from("<6q", (node.data / "time").read_bytes())[-1]


def reset_clock(nodes):
    """Waits until each node has saved the jump back. A node that is stopped before that notes the jump at its next
    start. Then the others seem to have missed a jump, and it does not count the time in which only they have run."""
    before = [saved_jumps(node) for node in nodes]
    wait_for(lambda: "time continues" in ctl(nodes[0], "clock", "reset", "--why", "a wrong time server"))
    wait_for(lambda: all(saved_jumps(node) > jumps for node, jumps in zip(nodes, before)))


def switch_off(nodes, day):
    """The 72 hours pass while all machines but the first are off. Then only those run."""
    first, *others = nodes
    blocked = block(first)
    for node in others:
        node.days_off = 3
    restart(nodes, day + 3)
    wait_for(lambda: not any(m.unreachable or m.refused_by_member for m in first.status().groups[0].members))
    wait_for(lambda: agree(nodes))
    first.stop()
    count.expect("the time counts in which another machine ran", erase(await_leader(others), blocked))
    first.start()


def live(here, nodes):
    first = nodes[0]
    files.record.index = 0
    files.found_school(await_leader(nodes))
    files.put(first, UPLOAD)
    days = [put_day(node, 1070) for node in nodes]
    for node in nodes:
        node.days_off = 0
        with node.config.open("a", encoding="utf-8") as config:
            config.write(f"[backup]\ndirectory = {node.data.with_suffix('.backups')}\n")
            config.write("keep = 3\n" if node.id == "a2" else "keep = 1\nfull_every = 30d\n")
    restart(nodes, 0)
    early_block = block(restart(nodes, 8))
    ctl(first, "--as", "auditor", "backup", "save", here / "saved.backup", "--clear")
    saved = [path for node in nodes if node.id != "a2" for path in backups(node)] + [max(backups(n)) for n in nodes]

    for day, wrong_days in (8, 100), (9, 200), (10, 300):
        restart(nodes, day, wrong_days, new=nodes[2:])
        leader = sweep(nodes)
        count.expect(f"{wrong_days} days ahead, the file stays", all(files.holds(node, UPLOAD) for node in nodes))
        count.expect("so does the day of reads", all(path.exists() for path in days))
        count.expect("so do the backups", all(path.exists() for path in saved))
        count.expect_refused("and the block waits", grpc.StatusCode.FAILED_PRECONDITION, "72 hours",
                             refused(erase, first, early_block))
    late_block = block(leader)
    restart(nodes, 11)
    reset_clock(nodes)
    count.expect("a block is erased after its 72 hours", erase(first, early_block))
    count.expect("one from the future 72 hours after the reset", erase(restart(nodes, 14), late_block))
    if len(nodes) > 1:
        switch_off(nodes, 14)

    restart(nodes, 45)
    sweep(nodes)
    count.expect("all goes when its time has come", wait_for(
        lambda: not any(files.copies(node, UPLOAD) for node in nodes) and not any(p.exists() for p in days + saved)))
    first.stop()
    said = ctl(first, "backup", "mend", here / "saved.backup", "--data", first.data)
    count.expect("backup mend counts no expired file", "put back: 0" in said and "cannot come back: 1" in said, said)


def main():
    if not clocks.can_move():
        print("the package faketime is missing, or does not go with a sanitizer")
        return 77
    for ids in IDS, IDS[:1]:
        with tempfile.TemporaryDirectory() as directory, contextlib.ExitStack() as running:
            here = pathlib.Path(directory)
            live(here, [running.enter_context(node) for node in found(here, ids)])
    return count.end()


sys.exit(main())
