"""The two front ends of docs/api/examples/ on three real nodes. Each has a teacher of its own, and both take each step
at the same time: a node is cut off, another falls silent, the leader dies, the programs die, and a restore loses
entries."""
import base64
import concurrent.futures
import contextlib
import datetime
import hashlib
import json
import os
import pathlib
import shutil
import socket
import subprocess
import sys
import tempfile
import threading
import types

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
import alone  # noqa: E402
from alone import ROOT, Count, append_surely, call, entry_pb2, journal_pb2, refused  # noqa: E402
from cluster import SCHOOL, Member, await_leader, kill_all, wait_for  # noqa: E402
from npm import skip_without_package  # noqa: E402
from partition import wired_school  # noqa: E402
from relay import Relay  # noqa: E402
from restores import command, restore, save  # noqa: E402
from waits import PATIENCE_S  # noqa: E402
from witnesses import GET_PROOF, Witness, await_proofs  # noqa: E402
from zhurnal.v1 import proof_pb2  # noqa: E402

# The school has another day than UTC, and its midnight is at least an hour away.
NOW = datetime.datetime.now(datetime.timezone.utc)
OFFSET_HOURS = -12 if NOW.hour < 11 else 14
TODAY = (NOW + datetime.timedelta(hours=OFFSET_HOURS)).strftime("%Y%m%d")

# Each reads cases as JSON, and prints for each what the example's check says.
CHECKERS = {
    "py": ["-c", """
import base64, json, sys
from frontend import Failure, kind
from receipt import check_receipt, leaf_data
for text, school, keys, *encoded in json.load(sys.stdin):
    draft, added, answer = map(base64.b64decode, encoded)
    try:
        check_receipt(text, leaf_data(draft, added, kind("AppendResponse").FromString(answer)), school, keys)
        print("holds")
    except Failure as error:
        print(error)
"""],
    "js": ["--input-type=module", "-e", """
import fs from 'node:fs';
import {Failure, decode} from './frontend.js';
import {checkReceipt, leafData} from './receipt.js';
for (const [text, school, keys, ...encoded] of JSON.parse(fs.readFileSync(0))) {
  const [draft, added, answer] = encoded.map((each) => Buffer.from(each, 'base64'));
  try {
    checkReceipt(text, leafData(draft, added, decode('AppendResponse', answer)), String(school), keys);
    console.log('holds');
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    console.log(error.message);
  }
}"""]}


class Program:
    """One example, set up as the tutorial says."""

    def __init__(self, here, ending, teacher, count, stack):
        self.ending, self.teacher, self.count, self.stack = ending, teacher, count, stack
        self.interpreter = {"py": "/usr/bin/python3", "js": "node"}[ending]
        self.dir, self.tls = here / ending, here / "tls"
        self.outbox = self.dir / f"outbox-{SCHOOL}"
        shutil.copytree(ROOT / "docs/api/examples", self.dir)
        (self.dir / "proto").symlink_to(ROOT / "proto")
        (self.dir / "node_modules").mkdir()
        for package in *pathlib.Path(os.environ["NODE_PATH"]).iterdir(), self.dir / "zhurnal-client":
            (self.dir / "node_modules" / package.name).symlink_to(package)
        (self.dir / "elsewhere").mkdir()
        if ending == "py":
            subprocess.run("protoc -Iproto --python_out=. proto/zhurnal/v1/*.proto proto/google/rpc/*.proto",
                           shell=True, cwd=self.dir, check=True)

    def expect(self, name, good, *what):
        with self.count.lock:
            self.count.expect(f"{self.ending}: {name}", good, *(() if good else what))

    def start(self, nodes, *words, folder=".", output=subprocess.PIPE):
        """Another folder has another outbox."""
        process = subprocess.Popen(
            [self.interpreter, self.dir / f"lesson.{self.ending}", *words], cwd=self.dir / folder, text=True,
            stdout=output, stderr=subprocess.PIPE if output == subprocess.PIPE else output, env={
                **os.environ, "TZ": "UTC", "ZHURNAL_ENDPOINTS": ",".join(f"127.0.0.1:{node.port}" for node in nodes),
                "ZHURNAL_TLS": str(self.tls), "ZHURNAL_SCHOOL": str(SCHOOL), "ZHURNAL_TEACHER": str(self.teacher)})
        self.stack.callback(process.kill)
        return process

    def run(self, nodes, *words, code=0, **options):
        """Returns what it has printed, and its errors."""
        process = self.start(nodes, *words, **options)
        said = process.communicate(timeout=PATIENCE_S)
        assert process.returncode == code, (self.ending, words, process.returncode, said)
        return said

    def record(self, nodes, topic, **options):
        """Returns the entry's id and index. The file has the topic as its name, and bytes of its own."""
        (self.dir / topic).write_bytes(os.urandom(100_000))
        said, errors = self.run(nodes, "record", topic, "5", self.dir / topic, **options)
        assert "without its file" not in errors, errors
        return said.split()[1], int(said.split()[-1])

    def has_file(self, node, topic):
        data, copy = (self.dir / topic).read_bytes(), self.dir / f"{topic}.copy"
        subprocess.run(command(node, "files", "get", base64.b64encode(hashlib.sha256(data).digest()).decode(), copy,
                               "--school", SCHOOL), stdout=subprocess.DEVNULL, timeout=PATIENCE_S)
        return copy.exists() and copy.read_bytes() == data

    def lessons(self, nodes, **options):
        return self.run(nodes, "show", **options)[0].splitlines()[1:]

    def follow(self, nodes, name, folder):
        """Returns a function that gives all that the feed has printed."""
        with open(self.dir / name, "w") as output:
            self.start(nodes, "follow", folder=folder, output=output)
        heard = (self.dir / name).read_text
        wait_for(lambda: "following" in heard(), explain=heard)
        return heard


class Muted:
    """A way to a node that falls silent, as that to a machine without power."""

    def __init__(self, node):
        self.server = socket.create_server(("127.0.0.1", 0))
        self.port, self.node, self.is_silent = self.server.getsockname()[1], node, False
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self):
        while True:
            near = self.server.accept()[0]
            if self.is_silent:
                near.close()
                continue
            far = socket.create_connection(("127.0.0.1", self.node.port))
            for ends in (near, far), (far, near):
                threading.Thread(target=self.carry, args=ends, daemon=True).start()

    def carry(self, source, sink):
        with contextlib.suppress(OSError):
            while (data := source.recv(1 << 16)) and not self.is_silent:
                sink.sendall(data)
        threading.Event().wait()  # Both sockets stay open.


def register_elsewhere(node, school):
    request = alone.Node.registration(node, school)
    request.draft.events[0].school_registered.utc_offset_minutes = OFFSET_HOURS * 60
    return request


def add_page(node, teacher):
    subject, page = node.classes(), node.page()
    del subject.draft.events[:2]
    defined, opened = subject.draft.events[0].subject_defined, page.draft.events[0].page_opened
    assigned = page.draft.events[1].teaching_assigned
    defined.name, defined.subject, opened.subject = "Физика", 23, 23
    opened.page, assigned.page, assigned.teacher = 4, 4, teacher
    for request in (node.persons([teacher]), subject, page):
        append_surely(node.channel("frontend"), request)


def wrong_use(program, nodes):
    program.expect("--help names the commands", "receipt [ENTRY]" in program.run([], "--help")[0])
    program.run([], "record", "only a topic", code=2)
    program.expect("it names a missing variable", "set ZHURNAL_ENDPOINTS" in program.run([], "show", code=1)[1])
    with open(program.dir / "huge", "wb") as huge:
        huge.truncate(1 << 40)
    errors = program.run(nodes, "record", "Тема", "5", "huge", code=1)[1]
    program.expect("it does not read a huge file", errors.endswith("Choose another\n"), errors)
    wrong = nodes[0].mark(5, entry_id=bytes([program.teacher]).rjust(16, b"\0"))
    wrong.draft.events[0].lesson_held.page = 99
    (program.outbox / f"{wrong.draft.entry_id.hex()}.request").write_bytes(wrong.SerializeToString())
    said, errors = program.run(nodes, "show")
    program.expect("a refusal is told in Russian, and holds up nothing", "такой страницы журнала нет" in errors, errors)
    program.expect("the day is the school's", said.splitlines()[0].endswith(TODAY), said)


def cut_off(program, others):
    _, index = program.record(others, "Первый")
    wait_for(lambda: f"index {index}:" in program.feed(), explain=program.feed)
    program.expect("the feed leaves a node that is cut off", True)


def without_leader(program, nodes):
    program.entry, _ = program.record(nodes, "Второй")
    program.expect("it outlives the leader, with its file", wait_for(lambda: program.has_file(nodes[1], "Второй")))


def killed(program, nodes):
    """First the node never gets the entry. Then it records the entry, and the program never gets the answer."""
    for appends, words in (0, ["record", "Третий", "3"]), (1, ["show"]):
        with Relay(await_leader(nodes)) as relay:
            relay.hold_after(appends)
            process = program.start([relay], *words)
            wait_for(lambda: relay.is_holding if appends else relay.asked["Append"])
            process.kill()
    lessons = program.lessons(nodes)
    program.expect("an entry outlives two kills, once", lessons[2:] == ["3. Третий 3"], lessons)


def get_added(node, index, person, who="frontend"):
    request = proof_pb2.GetProofRequest(school=SCHOOL, actor=entry_pb2.Actor(person=person), receipt_of=index,
                                        with_added=True, min_index=index)
    return proof_pb2.GetProofResponse.FromString(call(node.channel(who), GET_PROOF, request))


def forgeries(program, node):
    """Yields a name, words of the expected sentence, and the case for a checker."""
    def case(request, answer, /, **changes):
        proof = get_added(node, answer.index, request.draft.actor.person)
        parts = dict(text=proof.receipt, school=SCHOOL, keys=(node.tls / "log.pub").read_text(),
                     draft=request.draft.SerializeToString(), added=proof.added, answer=answer.SerializeToString())
        parts.update((name, change(parts[name])) for name, change in changes.items())
        return [base64.b64encode(each).decode() if isinstance(each, bytes) else each for each in parts.values()]

    def flip(line, at):
        def change(text):
            lines = text.split("\n")
            old = lines[line]
            lines[line] = old[:at] + ("2" if old[at] != "2" else "3") + old[at:][1:]
            return "\n".join(lines)
        return change

    own = (journal_pb2.AppendRequest.FromString((program.outbox / f"{program.entry}.request").read_bytes()),
           journal_pb2.AppendResponse.FromString((program.outbox / f"{program.entry}.answer").read_bytes()))
    yield "a true receipt holds", "holds", case(*own)
    yield "so does that of an entry with a personal text", "holds", case(*program.commented)
    yield "a second draft", "second draft", case(*own, added=lambda added: added + b"\x0a\x01\x00")
    yield "another addition", "not of this draft", case(*own, added=lambda added: added + b"\x40\x01")
    yield "a damaged addition", "damaged", case(*own, added=lambda added: added + b"\x0a\x7f")
    yield "another index", "not of this draft", case(*own, answer=lambda answer: answer + b"\x08\x01")
    yield "another position", "path", case(*own, text=flip(2, -1))
    yield "a forged path", "path", case(*own, text=flip(3, 5))
    yield "a forged root", "path", case(*own, text=flip(-4, 5))
    yield "a forged origin", "has signed", case(*own, text=flip(-6, -1))
    yield "a forged signature", "has signed", case(*own, text=flip(-2, -20))
    yield "another key", "has signed", case(*own, keys=flip(0, -20))
    yield "another school", "has signed", case(*own, school=lambda school: school + 1)
    yield "half a receipt", "damaged", case(*own, text=lambda text: text[:200])


def receipts(program, nodes):
    receipt = program.run(nodes, "receipt", program.entry)[0]
    program.expect("its receipt has the witness's cosignature", "— region " in receipt, receipt)
    file = program.outbox / f"{program.entry}.request"
    sent = file.read_bytes()
    file.write_bytes(sent.replace("Второй".encode(), "Шестой".encode()))
    said = program.run(nodes, "receipt", program.entry, code=1)
    program.expect("it does not fit a changed draft", not said[0] and "not of this draft" in said[1], said)
    file.write_bytes(sent)
    names, sentences, cases = zip(*forgeries(program, nodes[0]))
    said = subprocess.check_output([program.interpreter, *CHECKERS[program.ending]], input=json.dumps(cases), text=True,
                                   cwd=program.dir, timeout=PATIENCE_S).splitlines()
    for name, words, line in zip(names, sentences, said, strict=True):
        program.expect(name, words in line, line)


def record_comment(count, node):
    """Returns the request and the answer of an entry whose text must not stand in `added`."""
    request = node.mark(4)
    request.draft.events[0].day = request.draft.events[1].day = day = alone.day_in(-3)
    comment = request.draft.events.add(day=day).comment_added
    comment.pupil, comment.lesson, comment.text_part = alone.PUPIL, request.draft.events[0].lesson_held.lesson, 1
    request.personal.add(subject=alone.PUPIL, basis=entry_pb2.BASIS_SERVICE, text="Забыл учебник")
    answer = append_surely(node.channel("frontend"), request)
    added = get_added(node, answer.index, alone.TEACHER).added
    count.expect("what was added has no text", len(entry_pb2.Entry.FromString(added).sealed) == 1
                 and "учебник".encode() not in added)
    for name, words, asker in ("another person", "author", [alone.HEAD]), ("an operator", "front end", [7, "operator"]):
        count.expect_refused(f"{name} does not get it", grpc.StatusCode.PERMISSION_DENIED, words,
                             refused(get_added, node, answer.index, *asker))
    return request, answer


def damaged_outbox(program, nodes):
    """In a copy of the outbox. A link to nothing is as an answer that another program takes away after the listing."""
    outbox = shutil.copytree(program.outbox, program.dir / "damaged" / program.outbox.name)
    answers = {file: file.read_bytes() for file in outbox.glob("*.answer")}
    first, second, *_ = answers
    (outbox / "00.answer").symlink_to("nothing")
    for damage in {first: b"junk", second: b""}, {outbox / "epoch": b"junk", first: answers[second]}:
        for file, data in damage.items():
            file.write_bytes(data)
        program.run(nodes, "show", folder="damaged")
        program.expect(f"it asks again after damage to {[file.name[-6:] for file in damage]}", all(
            journal_pb2.AppendResponse.FromString(file.read_bytes()).index
            == journal_pb2.AppendResponse.FromString(data).index for file, data in answers.items()))
    (outbox / "cluster").write_text("ab" * 16)
    errors = program.run(nodes, "show", folder="damaged", code=1)[1]
    program.expect("it refuses the outbox of another cluster", "another cluster" in errors, errors)


def past_stopped_node(program):
    errors = program.late.communicate(timeout=PATIENCE_S)[1]
    program.expect("it ends, although a stopped node holds its connection", program.late.returncode == 0, errors)


def before_restore(program, nodes):
    _, index = program.record(nodes, "Четвёртый")
    program.run(nodes, "correct", "4")
    wait_for(lambda: all(node.group().applied_index >= index for node in nodes))  # The other outbox does not know it.
    program.record(nodes, "Пятый", folder="elsewhere")


def after_restore(program, nodes):
    """The feed has sent the first outbox again. The other one has no program that runs."""
    wait_for(lambda: "was restored" in program.feed(), explain=program.feed)
    lessons = program.lessons(nodes, folder="elsewhere")
    program.expect("what a restore has lost is back, once", lessons == [
        "1. Первый 5 Первый", "2. Второй 5 Второй", "3. Третий 3", "4. Четвёртый 4 Четвёртый", "5. Пятый 5 Пятый"
    ], lessons)
    program.expect("  with its files", program.has_file(nodes[0], "Четвёртый") and program.has_file(nodes[0], "Пятый"))
    wait_for(lambda: program.feed().partition("was restored")[2].count("kinds") >= 3, explain=program.feed)
    before = [line for line in program.feed().partition("was restored")[0].splitlines() if line.startswith("index")]
    program.expect("the feed goes on, and has told no change twice", len(before) == len(set(before)), before)
    wait_for(lambda: "was restored" in program.muted_feed(), explain=program.muted_feed)
    program.expect("the feed leaves a node that falls silent", True)


def main():
    skip_without_package("@grpc/grpc-js")
    count = Count()
    count.lock = threading.Lock()
    Member.registration = register_elsewhere
    with tempfile.TemporaryDirectory() as here, wired_school(here) as wires, contextlib.ExitStack() as stack:
        here, nodes = pathlib.Path(here), wires.nodes
        programs = [Program(here, "py", alone.TEACHER, count, stack), Program(here, "js", 17, count, stack)]

        def both(step, *arguments):
            with concurrent.futures.ThreadPoolExecutor() as pool:
                list(pool.map(lambda program: step(program, *arguments), programs))

        def start_feeds(program, nodes):
            (program.dir / "muted").mkdir()
            program.feed = program.follow(nodes, "feed", ".")
            program.muted_feed = program.follow([muted, *nodes], "muted feed", "muted")
            (program.dir / "late").mkdir()
            program.late = program.start([stopped, *nodes], "show", folder="late")

        leader = await_leader(nodes)
        add_page(leader, 17)
        programs[0].commented = programs[1].commented = record_comment(count, leader)
        await_proofs(nodes)
        first, second = (node for node in nodes if node is not leader)
        muted = Muted(leader)
        never_accepts = stack.enter_context(socket.create_server(("127.0.0.1", 0)))
        stopped = types.SimpleNamespace(port=never_accepts.getsockname()[1])
        both(start_feeds, [first, second, leader])
        muted.is_silent = True
        wires.cut(first)
        both(wrong_use, [second, leader])
        both(cut_off, [second, leader])
        wires.heal()

        leader = await_leader([second, leader])
        leader.kill()
        both(without_leader, [leader, *(node for node in nodes if node is not leader)])
        leader.start()
        await_proofs(nodes)
        both(killed, nodes)
        await_proofs(nodes)
        Witness(here, "region", nodes).run()
        both(receipts, nodes)
        both(damaged_outbox, nodes)
        both(past_stopped_node)

        backup = save(nodes[0], here / "backup")
        both(before_restore, nodes)
        kill_all(nodes)
        restore(nodes[0], backup)
        both(after_restore, nodes)
    return count.end()


sys.exit(main())
