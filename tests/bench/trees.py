"""The parts of `make bench` about the schools' trees: what they cost a write, and how fast they give proofs."""
import two_builds
from clusters import Zhurnal, await_applied, run

SCHOOL, ENTRIES, CALLS = 77, 1_000_000, 20_000


class WithoutTree(Zhurnal):
    fills_tables = False

    def command(self, node):
        return "zhurnald-without-tree", *super().command(node)[1:]


def cost(bench):
    return {"title": "What the trees cost a write", "lines": [
        "zhurnal is compared with the same program without the Merkle trees. The ratios are with : without.", "",
        *two_builds.compare_writes(bench, WithoutTree)]}


class Long(Zhurnal):
    """One node, whose log has ENTRIES entries of one school from its start."""

    def __init__(self, certificates, home):
        super().__init__(certificates, home)
        del self.nodes[1:]

    def prepare(self, node):
        founding = self.home / "founding"
        run("zhurnalctl", "init", "--tls", self.tls, f"--found={node.id}=127.0.0.1:{node.port}", "-o", founding)
        run("zhurnalctl", "init", "--data", node.data, "--founding", founding, "--node", node.id)
        run("long_log", node.data / "log", SCHOOL, ENTRIES)
        self.configure(node)


def proofs(bench):
    with bench.cluster(Long) as cluster:
        node = cluster.leader()
        await_applied(node, ENTRIES + 2)
        size, *times = map(int, run("bench_proofs", cluster.tls, node.port, SCHOOL, CALLS).split())
    p50, p99, longest, leaves = (us / 1000 for us in times)
    lines = [f"One client calls GetProof {CALLS:,} times, one call after another, over mutual TLS. Each answer has a "
             "signed checkpoint, an inclusion proof and a consistency proof for random positions in the school's "
             "Merkle tree.", "",
             "| p50 | p99 | Longest | Fetching all leaves and computing their root |", "|---|---|---|---|",
             f"| {p50:.2f} ms | **{p99:.2f} ms** | {longest:.1f} ms | {leaves:.0f} ms |"]
    bench.say(lines[-1])
    return {"title": f"Proofs in a school of {size:,} entries", "lines": lines}
