"""A district whose clocks a test moves, and the visits of its inspector."""
import json
import os
import pathlib
import subprocess

import clocks
import served
from alone import HEAD, PAGE_ID, TEACHER, WAIT_S, append_surely, day_in, entry_pb2, lesson_pb2, school_pb2
from cluster import await_leader, ctl, wait_for
from witnesses import await_proofs, endpoints_of

DAY_S = 86400


def mark(number):
    return {"mark_kind": lesson_pb2.MARK_KIND_NUMBER, "number": number}


class District:
    """`nodes` are running. All programs that it starts have the clock of the last at()."""

    def __init__(self, here, nodes):
        self.here, self.nodes, self.offset_s = here, nodes, 0
        node = await_leader(nodes)
        index = served.found_school(node)
        entry = next(entry_pb2.Entry.FromString(each.entry) for each in node.replay() if each.index == index)
        self.final = {"entry_id": entry_pb2.Draft.FromString(entry.draft).entry_id, "event": 1}

    def environment(self, offset_s=None):
        offset_s = self.offset_s if offset_s is None else offset_s
        return {**os.environ, **(clocks.moved(f"{offset_s:+}") if offset_s else {})}

    def at(self, days, seconds=0):
        self.offset_s = days * DAY_S + seconds
        for node in self.nodes:
            node.stop()
        for node in self.nodes:
            node.environment = self.environment()
            node.start()
        await_leader(self.nodes)
        await_proofs(self.nodes)

    def run(self, *words, offset_s=None, text=None):
        done = subprocess.run(["zhurnalctl", *map(str, words)], capture_output=True, text=True, input=text,
                              env=self.environment(offset_s), timeout=10 * WAIT_S)
        return done.returncode, done.stdout, done.stderr

    def call(self, who, *words, **more):
        return self.run("--tls", self.nodes[0].tls, "--endpoint", endpoints_of(self.nodes), "--as", who, *words, **more)

    def reset_clock(self, why):
        assert wait_for(lambda: self.call("operator", "clock", "reset", "--why", why)[0] == 0)

    def append(self, make):
        node = await_leader(self.nodes)
        request = make(node)
        answer = append_surely(node.channel("frontend"), request)
        await_proofs(self.nodes)
        return request, answer.index

    def give_mark(self, number):
        """Returns the request and its index."""
        return self.append(lambda node: node.mark(number))

    def correct(self, given, number):
        """Corrects the last event of a request. Returns as give_mark()."""
        def make(node):
            request = node.request(TEACHER, school_pb2.ROLE_SUBJECT_TEACHER)
            event = request.draft.events.add()
            event.CopyFrom(given.draft.events[-1])
            event.replaces.entry_id, event.replaces.event = given.draft.entry_id, len(given.draft.events)
            getattr(event, event.WhichOneof("kind")).mark.number = number
            event.correction_reason = lesson_pb2.CORRECTION_REASON_SLIP
            return request
        return self.append(make)

    def sign(self):
        node = await_leader(self.nodes)
        served.record(node, HEAD, school_pb2.ROLE_HEAD, day=day_in(self.offset_s // DAY_S), page_signed_off={
            "page": PAGE_ID, "period": served.PERIOD, "seen_index": node.last_index()})


class Visitor:
    def __init__(self, district, name, *schools):
        self.district, self.name, self.dir = district, name, district.here / name
        ctl("cert", "issue", "--tls", district.nodes[0].tls, "--endpoint", endpoints_of(district.nodes),
            "--auditor", name, *(f"--school={school}" for school in schools), "--out", self.dir)

    def calls(self, nodes):
        (self.dir / "endpoints").write_text(endpoints_of(nodes).replace(",", "\n") + "\n")

    def visit(self, *options, compare="none", **more):
        """Returns the JSON with the keys `code` and `text`, which is the page as one line."""
        code, said, errors = self.district.run("audit", self.dir, "-o", "json", "--compare", compare, *options, **more)
        assert said, errors
        result = json.loads(said)
        page = pathlib.Path(result["page"]).read_text(encoding="utf-8")
        if "ZHURNAL_PAGES" in os.environ:
            folder = pathlib.Path(os.environ["ZHURNAL_PAGES"])
            folder.mkdir(exist_ok=True)
            name = f"{len(list(folder.iterdir())) + 1:02}-{self.name}-{result['conclusion']}.txt"
            (folder / name).write_text(page, encoding="utf-8")
        return {**result, "code": code, "text": " ".join(page.split())}


def lacks(result, conclusion, *words, without=()):
    """What is wrong with the result of a visit. It is empty if nothing is."""
    code = {"first": 0, "same": 0, "incomplete": 3}.get(conclusion, 1)
    faults = [word for word in words if word not in result["text"]]
    faults += [f"without {word}" for word in without if word in result["text"]]
    faults += [] if (result["conclusion"], result["code"]) == (conclusion, code) else [conclusion]
    return [faults, result] if faults else []
