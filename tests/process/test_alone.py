"""zhurnald --data DIR: a single node that founds its own cluster and loses no acknowledged entry."""
import os
import pathlib
import signal
import stat
import subprocess
import sys
import tempfile
import threading
import time

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import HEAD, PAGE, TEACHER, WAIT_S, Count, Node, append, call, refused
from alone import entry_pb2, page_pb2
from waits import wait_for

STEPS = 12


def start_refused(*arguments):
    """Starts a zhurnald that must refuse to start. Returns its exit code and its output."""
    run = subprocess.run(["zhurnald", *map(str, arguments)], capture_output=True, text=True,
                         timeout=WAIT_S)
    return run.returncode, run.stderr


def first_start(count, node):
    count.expect("the greeting shows the command to call the node",
                 f"zhurnalctl --endpoint 127.0.0.1:{node.port} " in node.greeting)
    keys = list((node.data / "tls").glob("*.key"))
    count.expect("there are seven keys, readable only by their owner", len(keys) == 7 and all(
        stat.S_IMODE(key.stat().st_mode) == 0o600 for key in keys))
    group = node.status().groups[0]
    count.expect("a single node is leader at once", group.leader == node.status().node)


def health(count, node):
    """An empty request asks for the whole node. Field 1 of the answer is 1: SERVING."""
    check = "/grpc.health.v1.Health/Check"
    count.expect("the health service reports that the node serves", call(node.channel("operator"), check, b"") == b"\x08\x01")
    service = bytes([0x0A, len("zhurnal.v1.JournalService")]) + b"zhurnal.v1.JournalService"
    count.expect("the health service reports that the journal serves",
                 call(node.channel("operator"), check, service) == b"\x08\x01")


def write_and_read(count, node, frontend):
    first = append(frontend, node.mark(5))
    records = list(node.replay())
    count.expect("replay returns an appended entry", records[-1].index == first.index)
    entry = entry_pb2.Entry.FromString(records[-1].entry)
    count.expect("a replayed entry has its time and its caller", entry.recorded_at_ms == first.recorded_at_ms
                 and entry.principal.name == "frontend")
    hidden = list(node.replay("operator"))
    count.expect("an operator sees the verdict of a school's entry, not its content",
                 hidden[-1].index == first.index and hidden[-1].entry == b""
                 and hidden[-1].verdict.outcome == entry_pb2.OUTCOME_ACCEPTED)
    ours = list(node.replay("frontend", schools=[node.school],
                            actor=entry_pb2.Actor(person=TEACHER)))
    count.expect("a front end replays the entries of its school", ours[-1].index == first.index
                 and all(r.verdict.school == node.school for r in ours))
    kinds = {r.kind for r in node.replay(kinds=[1, 2, 3])}
    count.expect("replay returns the requested kinds of records", 3 in kinds and 1 in kinds)
    limited = list(node.replay(limit=1, follow=True))
    count.expect("a limit ends a replay with follow", len(limited) == 1)


def operators_see_no_persons(count, node, frontend):
    last = node.last_index()
    request = node.mark(5)
    request.draft.school = 0
    count.expect_refused("a front end's entry without a school is refused", grpc.StatusCode.PERMISSION_DENIED,
                         "name a school", refused(append, frontend, request))
    count.expect("it takes no place in the log", node.last_index() == last)
    said = (node.data.parent / f"{node.data.name}.log").read_text(encoding="utf-8")
    count.expect("the node's log names the caller", "a write was refused" in said and "kind=frontend" in said, said)
    records = list(node.replay("operator", kinds=[1, 2, 3]))
    request = node.registration(node.school + 1)
    request.draft.events[0].correction_reason_part = 1
    request.personal.add(subject=9, basis=entry_pb2.BASIS_SERVICE, text="Абдулаев")
    index = append(node.channel("founder"), request).index
    record = list(node.replay("operator", from_index=index))[0]
    count.expect("an operator cannot read the founder's entry about a person",
                 record.verdict.outcome == entry_pb2.OUTCOME_ACCEPTED and record.entry == b"")
    shown = [r.kind for r in records if r.entry]
    count.expect("an operator reads the records of the cluster", 1 in shown and 3 in shown, shown)


def follow(count, node, frontend):
    stream = node.replay(from_index=node.last_index() + 1, follow=True)
    written = []
    writer = threading.Thread(
        target=lambda: written.extend(append(frontend, node.mark(5)).index for _ in range(20)))
    writer.start()
    seen = [next(stream).index for _ in range(20)]
    writer.join()
    stream.cancel()
    count.expect("a replay with follow returns each new entry once and in order", seen == written, seen)


def read_own_write(count, node, frontend):
    actor = entry_pb2.Actor(person=HEAD)
    index = node.last_index()
    request = page_pb2.GetPageRequest(
        actor=actor, school=node.school, page=1, min_index=index + 1)
    answers = []
    reader = threading.Thread(
        target=lambda: answers.append(refused(call, frontend, PAGE, request)))
    reader.start()
    reader.join(0.3)
    count.expect("a page waits for min_index", reader.is_alive())
    append(frontend, node.mark(5))
    wait_for(lambda: answers)
    count.expect("the page is read when min_index is reached", answers[0][0] == grpc.StatusCode.NOT_FOUND, answers)


def refusals(count, node, here):
    code, said = start_refused("--data", node.data)
    count.expect("a second process is refused, and the message names the first",
                 code == 1 and f"process {node.process.pid}" in said, said)
    config = here / "zhurnald.conf"
    config.write_text(f"[node]\ndata = {here / 'empty'}\n", encoding="utf-8")
    code, said = start_refused("--config", config)
    count.expect("an empty directory with a configuration is refused",
                 code == 1 and "zhurnalctl init --data" in said, said)
    count.expect("a refused start with a configuration creates nothing", not (here / "empty").exists())
    certified = here / "certified"
    (certified / "tls").mkdir(parents=True)
    (certified / "tls" / "node.pem").touch()
    code, said = start_refused("--data", certified)
    count.expect("a directory with only a certificate is refused",
                 code == 1 and "zhurnalctl init --data" in said, said)
    foreign = here / "foreign"
    foreign.mkdir()
    (foreign / "notes.txt").touch()
    code, said = start_refused("--data", foreign)
    count.expect("a directory with other files is refused, and the message names one",
                 code == 1 and "it contains notes.txt" in said, said)
    wide = here / "wide"
    wide.mkdir()
    code, said = start_refused("--data", wide, "--listen", "0.0.0.0:0")
    count.expect("a single node with an address beyond loopback is not founded", code == 1 and "loopback" in said, said)
    left = [path.name for place in (certified, foreign, wide) for path in place.iterdir()]
    count.expect("a refused start leaves no files behind", left == ["tls", "notes.txt"], left)


def greets(data):
    """Starts a zhurnald and kills it. Returns true if it has started."""
    with subprocess.Popen(["zhurnald", "--data", data, "--listen", "127.0.0.1:0"],
                          stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as process:
        line = process.stdout.readline()
        process.kill()
    return "zhurnald runs alone" in line


def cut_short(count, here):
    """Kills first starts after different delays, from the first file to the last."""
    began = time.monotonic()
    greets(here / "whole")
    whole_s = time.monotonic() - began
    stuck = []
    for step in range(STEPS):
        data = here / f"cut{step}"
        with subprocess.Popen(["zhurnald", "--data", data, "--listen", "127.0.0.1:0"],
                              stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as process:
            time.sleep(whole_s * step / STEPS)
            process.kill()
        if not greets(data):
            stuck.append(step)
    count.expect("the next start completes a first start that was killed", stuck == [], stuck)


def beyond_loopback(count, data):
    code, said = start_refused("--data", data, "--listen", "0.0.0.0:0")
    count.expect("a node that founded its own cluster listens only on loopback",
                 code == 1 and "loopback" in said, said)


def reload(count, node):
    node.process.send_signal(signal.SIGHUP)
    log = pathlib.Path(node.errors.name)
    count.expect("SIGHUP reads the certificate again",
                 wait_for(lambda: "node uses the new certificate" in log.read_text(encoding="utf-8")))
    count.expect("the node accepts connections after SIGHUP", node.last_index() > 0)


def stop_under_a_follower(count, node):
    stream = node.replay(from_index=node.last_index(), follow=True)
    next(stream)
    answers = []
    reader = threading.Thread(target=lambda: answers.append(refused(list, stream)))
    reader.start()
    count.expect("SIGTERM stops the node with exit code 0", node.stop() == 0)
    wait_for(lambda: answers)
    count.expect("a replay with follow ends with advice to ask another node", "another" in answers[0][1], answers)


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as temporary:
        here = pathlib.Path(temporary)
        with Node(here / "node") as node:
            frontend = node.channel("frontend")
            first_start(count, node)
            health(count, node)
            write_and_read(count, node, frontend)
            operators_see_no_persons(count, node, frontend)
            follow(count, node, frontend)
            read_own_write(count, node, frontend)
            refusals(count, node, here)
            kept = node.mark(5)
            first = append(frontend, kept)
            node.kill()
        with Node(here / "node") as node:
            again = append(node.channel("frontend"), kept)
            count.expect("after kill -9, the same request gets the same answer",
                         again.SerializeToString() == first.SerializeToString())
            records = [r.index for r in node.replay()]
            count.expect("after kill -9, every entry is there once",
                         records == sorted(set(records)) and first.index in records)
            reload(count, node)
            stop_under_a_follower(count, node)
        beyond_loopback(count, here / "node")
        cut_short(count, here)
        count.expect("the lock file stays after a stop",
                     os.path.exists(here / "node" / "lock"))
    return count.end()


sys.exit(main())
