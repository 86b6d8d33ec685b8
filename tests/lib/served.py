"""The little school of alone.py with names and final marks, and what `verify` says of the rows of its nodes."""
import json
import sqlite3
import struct

from alone import DEPUTY, FIRST_DAY, HEAD, PAGE_ID, PUPIL, SECOND_PUPIL, TEACHER, YEAR, YEAR_BEGINS
from alone import append_surely, day_in, entry_pb2, lesson_pb2, school_pb2
from auditing import caller
from relay import Relay

PERIOD = 23
NAMES = {PUPIL: ("Щукина", "Эвридика"), SECOND_PUPIL: ("Соседкин", "Никанор")}
CRC_TABLE = list(range(256))
for _ in range(8):
    CRC_TABLE = [each >> 1 ^ (0x82F63B78 if each & 1 else 0) for each in CRC_TABLE]


def crc32c(data):
    crc = 0xFFFFFFFF
    for byte in data:
        crc = CRC_TABLE[(crc ^ byte) & 255] ^ crc >> 8
    return crc ^ 0xFFFFFFFF


def change_tables(node, sql):
    """journal/reports/checked_pages.h has the form of a page."""
    path = node.data / f"views/1/reports-{node.school}"
    before = path.read_bytes()
    database = sqlite3.connect(path)
    database.executescript(sql)
    database.close()
    data = bytearray(path.read_bytes())
    for at in range(0, len(data), 4096):
        if data[at:at + 4096] != before[at:at + 4096]:
            data[at + 4092:at + 4096] = struct.pack("<I", crc32c(struct.pack("<Q", at) + data[at:at + 4092]))
    path.write_bytes(data)


def record(node, person, role, texts=(), day=FIRST_DAY, **event):
    """Returns the index and the ref of the event. `texts` are pairs of a person and a text."""
    request = node.request(person, role)
    request.draft.events.add(day=day, **event)
    for subject, text in texts:
        request.personal.add(subject=subject, basis=entry_pb2.BASIS_LAW, text=text)
    return append_surely(node.channel("frontend"), request).index, {"entry_id": request.draft.entry_id, "event": 1}


def as_head(node, texts=(), **event):
    return record(node, HEAD, school_pb2.ROLE_HEAD, texts, **event)[1]


def found_school(node):
    """Returns the index of PUPIL's final mark, a 3."""
    node.found_school()
    for pupil, name in NAMES.items():
        as_head(node, [(pupil, part) for part in name],
                person_updated={"person": pupil, "surname_part": 1, "given_name_part": 2})
    record(node, DEPUTY, school_pb2.ROLE_DEPUTY, period_defined={
        "period": PERIOD, "year": YEAR, "period_kind": school_pb2.PERIOD_KIND_QUARTER, "number": 1,
        "first_day": YEAR_BEGINS, "last_day": day_in(2)})
    mark = {"mark_kind": lesson_pb2.MARK_KIND_NUMBER, "number": 3}
    return [record(node, TEACHER, school_pb2.ROLE_SUBJECT_TEACHER, day=day_in(-1),
                   final_mark_set={"pupil": pupil, "page": PAGE_ID, "period": PERIOD, "mark": mark})[0]
            for pupil in NAMES][0]


def compare(nodes, *options):
    """Returns the exit code of verify, its JSON's `comparison`, and its errors."""
    code, out, errors = caller(nodes)("verify", "-o", "json", *options)
    assert out, errors
    return code, json.loads(out)["comparison"], errors


def reasons(comparison):
    return {node["node"]: [each["reason"] for each in node["not_compared"]] for node in comparison["nodes"]}


def is_all_right(ended):
    """Each node has all rows as the rebuild has them."""
    code, comparison, errors = ended
    return (code == 0 and comparison["complete"] and not comparison["differences"] and "not compared" not in errors
            and all(comparison["questions"].values()) and all(node["rows"] > 0 for node in comparison["nodes"]))


class AuditorRelay(Relay):
    """changes[METHOD] may change each answer of that method. It gets the bytes and the call's context."""

    def __init__(self, node):
        super().__init__(node)
        self.changes, self.requests = {}, []

    def connect(self):
        self.channel = self.node.channel("auditor", self.tls)

    def pass_on(self, method, request, context):
        name = method.rpartition("/")[2]
        self.requests.append((name, request))
        for answer in super().pass_on(method, request, context):
            yield self.changes.get(name, lambda same, _: same)(answer, context)
