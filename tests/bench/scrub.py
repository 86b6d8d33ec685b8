"""The part of `make bench` about the scrub of a log. ZHURNAL_SCRUB_MB=n chooses another size than 1,000 MB."""
import os
import re
import time

from clusters import ANSWER_S, Zhurnal, run, wait_for

SCHOOLS, MEGABYTES = 10, int(os.environ.get("ZHURNAL_SCRUB_MB", "1000"))
PIECE = 8 << 20


class Blocked(Zhurnal):
    """One node with the entries of ten large schools, whose heads have blocked all notes."""

    def __init__(self, certificates, home):
        super().__init__(certificates, home)
        del self.nodes[1:]

    def prepare(self, node):
        founding = self.home / "founding"
        run("zhurnalctl", "init", "--tls", self.tls, f"--found={node.id}=127.0.0.1:{node.port}", "-o", founding)
        run("zhurnalctl", "init", "--data", node.data, "--founding", founding, "--node", node.id)
        run("erasable_log", node.data / "log", SCHOOLS, MEGABYTES * 1000)
        self.configure(node)


def plain_copy_s(path):
    """What the disk alone needs, to compare with."""
    copy, begun = path.with_name("copy"), time.monotonic()
    with path.open("rb") as source, copy.open("wb") as target:
        while piece := source.read(PIECE):
            target.write(piece)
        target.flush()
        os.fsync(target.fileno())
    took = time.monotonic() - begun
    copy.unlink()
    return took


def scrub(bench):
    with bench.cluster(Blocked) as cluster:
        node = cluster.nodes[0]
        output = node.data.with_suffix(".output")
        committed = int(wait_for("a start", lambda: re.search(r"committed=(\d+)", output.read_text()), ANSWER_S)[1])
        wait_for("the views", lambda: (node.metric(cluster.applied) or 0) >= committed, 4 * ANSWER_S)
        node.kill()
        run("erasable_log", node.data / "log", SCHOOLS, "acts")
        copy_s = plain_copy_s(node.data / "log/data.mdb")
        node.start()
        said = r"bytes=(\d+).*the log is scrubbed: act=\d+ records=(\d+) parts=\d+ ms=(\d+)"
        found = wait_for("the scrub", lambda: re.search(said, output.read_text(), re.DOTALL), ANSWER_S)
        cpu_s = node.cpu_us() / 1e6
    size, erased, ms = map(int, found.groups())
    gigabytes = size / 1e9
    lines = [
        f"A *scrub* removes erased texts from a node's log. The heads of {SCHOOLS} schools erase all notes, which "
        f"changes {erased:,} of {committed:,} records. The time is that of the scrub, and the CPU time is that of "
        "the node's whole start. The log is in the page cache.",
        "",
        "| Time for each GB | CPU for each GB | Compared with a plain copy of the file |",
        "|---|---|---|",
        f"| **{ms / 1000 / gigabytes:.1f} s** | {cpu_s / gigabytes:.1f} s | {ms / 1000 / copy_s:.2f} |",
    ]
    bench.say(lines[-1])
    return {"title": f"A scrub of a log of {size / 1e6:,.0f} MB", "lines": lines}
