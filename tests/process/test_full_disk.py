"""A full disk. Writes are refused with a clear message, acknowledged entries stay, and the node continues by
itself when there is room. Mounts a small tmpfs, so it needs root and is skipped without."""
import collections
import math
import pathlib
import shutil
import subprocess
import sys
import tempfile

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import Count, Node, append, refused
from waits import SLOWDOWN, wait_for

SKIPPED = 77
WRITES_MAX = 600
TOPIC = "x" * 200000
EVENTS, PLACES = 250, 1 << 19
SCATTERED = 0x9E3779B97F4A7C15
SPARE_MIB = 30  # The reserve of the views can grow by one step, and not by two.
WAIT_S = 60 * SLOWDOWN


class Disk:
    """A tmpfs. Its size is in MiB and can change."""

    def __init__(self, size):
        self.here = tempfile.TemporaryDirectory()
        self.path = pathlib.Path(self.here.name)
        self.mounted = self.mount(f"size={size}m")

    def mount(self, options):
        return subprocess.run(["mount", "-t", "tmpfs", "-o", options, "none", self.path],
                              capture_output=True, check=False).returncode == 0

    def overlay(self):
        """Mounts another filesystem over this one, on which the node does not write through a memory map."""
        parts = [self.path / name for name in ("lower", "upper", "work", "merged")]
        for part in parts:
            part.mkdir()
        options = "lowerdir={},upperdir={},workdir={}".format(*parts)
        subprocess.run(["mount", "-t", "overlay", "-o", options, "none", parts[3]], check=True)
        return parts[3]

    def fill(self):
        """Fills the disk completely."""
        with open(self.path / "filler", "wb", buffering=0) as file:
            for size in (1 << 20, 4096):
                try:
                    while file.write(bytes(size)) == size:
                        pass
                except OSError:
                    pass

    def leave(self, spare):
        """Changes the size so that `spare` MiB are free."""
        used = math.ceil(shutil.disk_usage(self.path).used / (1 << 20))
        return self.mount(f"remount,size={used + spare}m")

    def __enter__(self):
        return self

    def __exit__(self, *_):
        if (self.path / "merged").exists():
            subprocess.run(["umount", self.path / "merged"], check=False)
        if self.mounted:
            subprocess.run(["umount", self.path], check=False)
        self.here.cleanup()


def write_until_full(node, frontend):
    """Returns the indexes of acknowledged writes, and the status codes of the others."""
    indexes, codes = [], collections.Counter()
    for _ in range(WRITES_MAX):
        try:
            indexes.append(append(frontend, node.mark(5, topic=TOPIC), 3).index)
        except grpc.RpcError as error:
            codes[error.code()] += 1
            if codes[grpc.StatusCode.RESOURCE_EXHAUSTED] == 3:
                break
    return indexes, codes


def write_when_there_is_room(node, frontend):
    return wait_for(lambda: append(frontend, node.mark(5), 3).index, ignoring=grpc.RpcError)


def writes(count):
    """Clients write until the disk is full."""
    with Disk(220) as disk, Node(disk.path / "node") as node:
        frontend = node.channel("frontend")
        indexes, codes = write_until_full(node, frontend)
        count.expect("writes are refused when the disk is full",
                     codes[grpc.StatusCode.RESOURCE_EXHAUSTED] == 3, len(indexes), codes)
        count.expect("writes are accepted before the disk is full", len(indexes) > 10)
        answer = refused(append, frontend, node.mark(5, topic=TOPIC))
        count.expect_refused("the message says what to do", grpc.StatusCode.RESOURCE_EXHAUSTED, "disk space",
                             answer)
        count.expect("status shows that the disk is full", node.status().disk_full)
        acknowledged = {record.index for record in node.replay(schools=[])}
        count.expect("all acknowledged entries can be read from a full disk", acknowledged.issuperset(indexes))
        enlarged = disk.mount("remount,size=400m")
        index = write_when_there_is_room(node, frontend)
        count.expect("the node takes writes again when there is room", enlarged and index > max(indexes), index)
        count.expect("status shows the size of the disk", node.status().disk_size_bytes >= 150 << 20)
        count.expect("status no longer shows a full disk", not node.status().disk_full)
        count.expect("the node stops with exit code 0", node.stop() == 0)


def applied(node, index):
    """Waits until the node has applied the index. Returns false if it ends, or has no room."""
    wait_for(lambda: node.process.poll() is not None or (status := node.status()).disk_full or
             status.groups[0].applied_index >= index,
             20 * WAIT_S)  # Under ThreadSanitizer these events take minutes.
    return node.process.poll() is None and not node.status().disk_full


def scattered_rows(count):
    """One MiB of the log changes most pages of the views. In one transaction, this would need more disk space
    than the node reserves."""
    with Disk(1024) as disk:
        data = disk.path / "node"
        crowded = PLACES // EVENTS
        with Node(data) as node:
            school = node.school
            node.stop()
        long_log = ["long_log", data / "log", str(school)]
        subprocess.run(long_log + [str(crowded), str(EVENTS), "1", str(PLACES)], check=True)
        with Node(data) as node:
            last = node.last_index()
            count.expect("events about neighbours are applied", last > crowded and applied(node, last))
            node.stop()
        subprocess.run(long_log + ["400", str(EVENTS), str(SCATTERED), str(PLACES)], check=True)
        disk.leave(SPARE_MIB)
        with Node(data) as node:
            count.expect("events about distant persons are applied with little disk space", applied(node, last + 400))


def room_that_is_taken_away(count):
    """The space that the node reserved for its views is gone, as on a filesystem that cannot reserve any. The disk
    then fills up during a commit."""
    with Disk(256) as disk, Node(disk.overlay() / "node") as node:
        frontend = node.channel("frontend")
        last = append(frontend, node.mark(5)).index
        views = node.data / "views" / "1" / "data.mdb"
        size = views.stat().st_size
        subprocess.run(["fallocate", "--punch-hole", "-o", str(size), "-l", str(64 << 20), views],
                       check=True)
        disk.fill()
        with open(disk.path / "filler", "r+b") as file:
            file.truncate(file.seek(0, 2) - 8 * 1024)  # Less than one commit of the views takes.
        request = node.persons(range(1000, 2000))  # A row of the views for each.
        answer = refused(append, frontend, request, 3)
        count.expect("an entry that cannot be applied gets no answer",
                     answer[0] == grpc.StatusCode.DEADLINE_EXCEEDED, *answer)
        answer = refused(append, frontend, node.mark(5))
        count.expect_refused("the next write is refused", grpc.StatusCode.RESOURCE_EXHAUSTED,
                             "disk space", answer)
        count.expect("the node still runs and status shows a full disk", node.status().disk_full)
        (disk.path / "filler").unlink()
        index = write_when_there_is_room(node, frontend)
        first = append(frontend, request).index
        count.expect("with room, the node applies the waiting entry and takes new ones",
                     last < first < index, first, index)
        count.expect("the node stops with exit code 0", node.stop() == 0)


def views_to_be_made(count):
    """Without space for its views, a node cannot start. It ends, and systemd starts it again until there is room."""
    with Disk(256) as disk:
        data = disk.path / "node"
        with Node(data) as node:
            last = append(node.channel("frontend"), node.mark(5)).index
            node.stop()
        shutil.rmtree(data / "views")
        disk.fill()
        ended = subprocess.run(["zhurnald", "--data", data, "--listen", "127.0.0.1:0"],
                               capture_output=True, text=True, timeout=WAIT_S, check=False)
        count.expect("a node without room for its views ends with exit code 3",
                     ended.returncode == 3, ended.returncode, ended.stderr)
        count.expect("the message says what to do", "no room left: free some disk space\n" in ended.stderr)
        (disk.path / "filler").unlink()
        with Node(data) as node:
            count.expect("the node starts when there is room", append(node.channel("frontend"),
                                                       node.mark(5)).index > last)


def main():
    count = Count()
    with Disk(1) as disk:
        if not disk.mounted:
            print("this test needs the right to mount a tmpfs")
            return SKIPPED
    for case in (writes, scattered_rows, room_that_is_taken_away, views_to_be_made):
        case(count)
    return count.end()


sys.exit(main())
