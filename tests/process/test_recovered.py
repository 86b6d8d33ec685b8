"""A node was behind when a majority was lost, and other members had told it of members that its log did not name. When
it goes on alone, they count no more, and new members can join."""
import pathlib
import struct
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import Count, append_surely
from cluster import Member, agree, ctl, found, free_ports, member, wait_for


def tell(data, index):
    """As if a member had told that the present members are those of a later record (node/members/known_members.h). The file
    `members` has the same record, after its checksum."""
    (data / "members.told").write_bytes(struct.pack("<Q", index) + (data / "members").read_bytes())


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as here:
        here = pathlib.Path(here)
        nodes = found(here)
        with nodes[0] as left, nodes[1], nodes[2]:
            wait_for(lambda: all(node.group().leader for node in nodes))
            cluster = left.status().cluster.hex()
            for node in nodes:
                node.stop()
            tell(left.data, 1000)
            ctl("recover", "--data", left.data, "--yes", cluster)
            left.start()
            count.expect("the node goes on alone", wait_for(lambda: left.group().leader))
            left.found_school()
            with Member(here, "a4", free_ports(1)[0]) as new:
                new.configure()
                new.start("--join", f"127.0.0.1:{left.port}", "--node", "a4")
                wait_for(lambda: new.said("this node waits to be added to the cluster"))
                code, said = member([left], "add", f"a4=127.0.0.1:{new.port}")
                count.expect("a new member joins it", code == 0 and "a4 votes. Members: a1 a4" in said, said)
                append_surely(new.channel("frontend"), new.mark(5))
                count.expect("both have the same log and digest", wait_for(lambda: agree([left, new])))
    return count.end()


sys.exit(main())
