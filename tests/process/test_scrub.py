"""Real nodes scrub their logs: what they say meanwhile, what they do if they cannot, and how `zhurnalctl scrub`
restarts them. tests/process/test_scrub_cuts.py kills them in the middle."""
import json
import os
import pathlib
import socket
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
import auditing  # noqa: E402
import power  # noqa: E402
import scrubs  # noqa: E402
from alone import WAIT_S, Count, append_surely, school_pb2  # noqa: E402
from cluster import IDS, agree, wait_for  # noqa: E402

TURN_S = 4  # A look at all nodes must fit into a third of it.
ROUNDS_S = 4 * WAIT_S  # On a busy machine a look may miss many turns.


def scrub_command(node, *words):
    """The test restarts the node itself, when it finds the file that the command leaves."""
    return ["scrub", "--config", node.config, "--turn", TURN_S, "--restart", f"touch '{node.data}.turn'", *words]


def starts_scrub(node, *words):
    command = ["zhurnalctl", *map(str, scrub_command(node, "--wait", ROUNDS_S, *words))]
    return subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)


def has_turn(node):
    return pathlib.Path(f"{node.data}.turn").exists()


def takes_turn(nodes):
    """Waits until one of the nodes is to be restarted, and stops it."""
    node = wait_for(lambda: next(filter(has_turn, nodes), None), ROUNDS_S)
    os.unlink(f"{node.data}.turn")
    node.stop()
    return node


def record_act(node, head):
    request = node.request(head, school_pb2.ROLE_HEAD)
    act = request.draft.events.add(day=20210901).texts_erased
    act.blocked.entry_id, act.blocked.event, act.act_number = scrubs.BLOCK_ID, 1, "1"
    index = append_surely(node.channel("frontend"), request).index
    assert wait_for(lambda: node.status().erasure.act_index == index)
    return index


def writes(node, head, person):
    request = node.request(head, school_pb2.ROLE_HEAD)
    node.grant(request, person, school_pb2.ROLE_SECRETARY)
    return append_surely(node.channel("frontend"), request).index


def takes_turns(count, here):
    nodes, head = scrubs.found_blocked(here, IDS)
    first, second, third = nodes
    for node in nodes:
        scrubs.start(node)
    wait_for(lambda: agree(nodes))
    ended = auditing.run(*scrub_command(first))
    count.expect("without an act nothing is due",
                 ended[0] == 0 and "no erasure record" in ended[1] and not has_turn(first), ended)
    act = record_act(first, head)
    wait_for(lambda: all(node.status().erasure.act_index == act for node in nodes))
    third.stop()
    ended = auditing.run(*scrub_command(first, "--wait", 0))
    count.expect(
        "no node is restarted while another is off",
        ended[0] == 1 and "a3 does not answer" in ended[2] and not has_turn(first),
        ended,
    )
    count.expect("a node that is off is not started", auditing.run(*scrub_command(third))[0] == 3)
    count.expect("any start scrubs", "the log is scrubbed" in scrubs.start(third))

    command = starts_scrub(first, "-o", "json")
    takes_turn([first])
    waiting = starts_scrub(second)
    said = waiting.stderr.readline()
    count.expect("the next node waits for it, and says so", "a1 does not answer" in said and not has_turn(second), said)
    count.expect("the cluster takes writes meanwhile", writes(second, head, 5) > act)
    scrubs.start(first)
    told = json.loads(command.communicate(timeout=ROUNDS_S)[0])
    wanted = {"node": str(0xA1), "actIndex": str(act), "logIndex": str(act), "restarted": True, "nodeHex": "a1"}
    count.expect("the command ends when its node is scrubbed", command.returncode == 0 and told == wanted, told)
    scrubs.start(takes_turn([second]))
    said = waiting.communicate(timeout=ROUNDS_S)[0]
    count.expect("then the next one has its turn", waiting.returncode == 0 and "is scrubbed" in said, said)
    ended = auditing.run(*scrub_command(second))
    count.expect("and nothing is due any more", ended[0] == 0 and "Nothing is due" in ended[1], ended)
    count.expect("all nodes have the same digest", wait_for(lambda: agree(nodes)))
    for node in nodes:
        node.__exit__()


def messages_of(listener):
    listener.setblocking(False)
    try:
        while True:
            yield listener.recv(4096).decode()
    except BlockingIOError:
        return


def starts_with_systemd(node, here):
    """Returns what the node says, and what it tells systemd."""
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as listener:
        listener.bind(str(here / "notify"))
        node.environment = {**os.environ, "NOTIFY_SOCKET": str(here / "notify")}
        said = scrubs.start(node)
        node.environment = None
        return said, "\n".join(messages_of(listener))


def cannot_scrub(count, node, head, here):
    """Returns the index of the act. The node is off afterwards, and can scrub."""
    ahead = node.data / "log/ahead"
    act = record_act(node, head)
    ended = auditing.run("scrub", "--config", node.config, "--restart", "false", "--turn", 3600, "--wait", WAIT_S)
    count.expect("a restart that fails is reported", ended[0] == 1 and "'false' has failed" in ended[2], ended)
    command = starts_scrub(node)
    takes_turn([node])
    ahead.rename(here / "ahead")
    ahead.symlink_to(here / "ahead")
    said = scrubs.start(node)
    count.expect("a node that cannot scrub says why", "the log is not scrubbed" in said and "link" in said, said)
    count.expect("it runs, and takes writes", writes(node, head, 5) > act)
    erasure = node.status().erasure
    count.expect("its status has the reason", erasure.log_index == 0 and "link" in erasure.scrub_failure, erasure)
    said = command.communicate(timeout=ROUNDS_S)[1]
    count.expect("and so has the command", command.returncode == 1 and "symbolic link" in said, said)
    node.stop()
    (here / "ahead").replace(ahead)
    return act


def damage_erased(node, entries):
    """Flips a bit in the first erased record, and returns its index."""
    index, _, payload, _ = next(entry for entry in entries if entry[1] == scrubs.ENTRIES[1])
    database = node.data / "log/data.mdb"
    content = bytearray(database.read_bytes())
    content[content.index(payload) + 20] ^= 1
    database.write_bytes(content)
    return index


def alone(count, here):
    (node,), head = scrubs.found_blocked(here, ["a1"])
    scrubs.start(node)
    backup = auditing.caller([node])
    writes(node, head, 4)
    auditing.output(backup("backup", "save", here / "old.backup", "--clear"))
    act = cannot_scrub(count, node, head, here)

    (node.data / "log").rename(here / "elsewhere")
    (node.data / "log").symlink_to(here / "elsewhere")
    power.drop_views(node.data)
    said, told = starts_with_systemd(node, here)
    count.expect(
        "a start without views scrubs too, also behind a link", f"the log is scrubbed: act={act}" in said, said
    )
    count.expect("it shows its progress", "updated before a scrub" in said and "being scrubbed: percent=" in said)
    count.expect("also to systemd", "STATUS=the log is being scrubbed" in told and "EXTEND_TIMEOUT" in told, told)
    wait_for(lambda: node.group().applied_index > act)
    entries = scrubs.entries(node)
    secrets = scrubs.secrets_of(entries)
    node.stop()
    (node.data / "log").unlink()
    (here / "elsewhere").rename(node.data / "log")
    count.expect("no file has the salt of an erased text", not scrubs.kept(node, secrets))

    index = damage_erased(node, entries)
    (node.data / "log/scrubbed").rename(here / "mark")
    said = scrubs.start(node)
    count.expect("a damaged record stops a scrub, but no start", f"index {index} is damaged" in said, said)
    node.stop()
    (here / "mark").rename(node.data / "log/scrubbed")
    ended = backup("backup", "mend", here / "old.backup", "--data", node.data)
    count.expect("a backup from before the scrub mends it", ended[0] == 0, ended)
    count.expect("that brings a text back", scrubs.kept(node, secrets))
    count.expect("so the next start scrubs again", "records=1 " in scrubs.start(node))
    wait_for(lambda: node.group().applied_index >= entries[-1][0])
    is_same = scrubs.entries(node)[: len(entries)] == entries  # The node may have added entries of its own.
    count.expect("and the log is as before", is_same and not scrubs.kept(node, secrets))
    node.__exit__()


def main():
    count = Count()
    for test in (alone, takes_turns):
        with tempfile.TemporaryDirectory(dir=power.quick_folder()) as here:
            test(count, pathlib.Path(here))
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
