"""The promises about a pupil's data hold for each call that has its own code in the node: the rows CALL of calls.def.

The requests are filled by the names of their fields, so a new call is asked without a change here. One pupil has a
name, a comment, a homework and a file of her own. tests/journal/test_every_event.c asks the rows READ."""
import itertools
import os
import pathlib
import re
import struct
import sys
import tempfile

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
import clocks  # noqa: E402
import files  # noqa: E402
import reading  # noqa: E402
from all_methods import methods  # noqa: E402
from alone import CLASS, FIRST_DAY, HEAD, ROOT, SECOND_PUPIL, SECRETARY, WAIT_S, Count, day_in  # noqa: E402
from alone import entry_pb2, journal_pb2, school_pb2  # noqa: E402
from cluster import await_leader, found  # noqa: E402

# No other bytes of an answer look like these ids.
HER, TWIN, MOTHER = 0x11223344556601, 0x11223344556602, 0x11223344556603
SURNAME, COMMENT, HOMEWORK, FILE = "Воронцовская", "Пропустила из-за переезда", "Повторить дроби", b"Her own exercises"
TEXTS = [SURNAME.encode(), COMMENT.encode(), HOMEWORK.encode(), FILE]
AUDITOR = 0
OWN_CODE = set(re.findall(r"(?m)^CALL\(\w+, +(\w+),", (ROOT / "journal/reads/calls.def").read_text(encoding="utf-8")))
# These give the log as it was written. The certificate decides who gets it, and no portal passes them on.
WHOLE_LOG = {"Replay", "SaveBackup"}
count = Count()


class School:
    def __init__(self, node):
        self.node, self.answered = node, set()
        self.values = {"school": node.school, "schools": [node.school], "after_index": 1, "with_progress": True,
                       "clear": True, "sha256": files.digest(FILE), "pupil": HER, "name": "movements",
                       "arguments": [{"name": "from", "value": day_in(-300)}, {"name": "to", "value": day_in(1)}]}

    def record(self, person, role, *events, text=None):
        """Returns the reference to the first event."""
        request = self.node.request(person, role)
        request.draft.events.extend(entry_pb2.Event(**{"day": FIRST_DAY, **event}) for event in events)
        if text:
            request.personal.add(subject=HER, basis=entry_pb2.BASIS_LAW, text=text)
        files.record(self.node, request)
        return {"entry_id": request.draft.entry_id, "event": 1}

    def answers(self, person):
        """The bytes that each call gives this person, unless it is refused."""
        values = {**self.values, "min_index": files.record.index, **({"actor": {"person": person}} if person else {})}
        got = {}
        with self.node.channel("frontend" if person else "auditor") as channel:
            for name, path, kind in methods():
                if name not in OWN_CODE or not path.startswith("/zhurnal.v1."):
                    continue
                request = kind(**{key: value for key, value in values.items() if key in kind.DESCRIPTOR.fields_by_name})
                try:
                    got[name] = files.patiently(read_stream, channel, path, request)
                except grpc.RpcError as error:
                    assert error.code() != grpc.StatusCode.DEADLINE_EXCEEDED, f"{name} has no end: see read_stream()"
        self.answered |= set(got)
        return got

    def recorded(self, person, pupil):
        """The calls of this person that «Кто читал» of the pupil lists."""
        reads = reading.ask(self.node, pupil=pupil, limit=1000).reads
        return {each.call.split("/")[0] for each in reads if each.reader == person and each.status == "OK"}


def read_stream(channel, path, request):
    """A watch has no end, so it is read until it has told of the newest entry."""
    stream, messages = channel.unary_stream(path)(request.SerializeToString(), timeout=WAIT_S), []
    for message in itertools.islice(stream, 10_000):
        messages.append(message)
        if "/Watch" in path and journal_pb2.WatchChangesResponse.FromString(message).index >= files.record.index:
            break
    stream.cancel()
    return b"".join(messages)


def showing(answers, needles):
    return {name for name, answer in answers.items() if any(needle in answer for needle in needles)}


def encoded(person):
    return struct.pack("<Q", person)


def plant(school):
    node = school.node
    files.found_school(node)
    school.record(SECRETARY, school_pb2.ROLE_SECRETARY, {"person_registered": {"person": HER, "surname_part": 1}},
                  *({"person_registered": {"person": person}} for person in (TWIN, MOTHER)),
                  *({"day": day_in(-30), "pupil_enrolled": {"pupil": each, "class_id": CLASS}} for each in (HER, TWIN)),
                  {"guardian_linked": {"guardian": MOTHER, "pupil": HER, "guardian_kind": 1}}, text=SURNAME)
    files.put(node, FILE)
    request = node.mark(5)
    day, lesson = request.draft.events[0].day, request.draft.events[0].lesson_held.lesson
    request.draft.events[1].mark_set.pupil = TWIN
    request.draft.events.add(day=day, comment_added={"pupil": HER, "lesson": lesson, "text_part": 1})
    attachment = {"name_part": 3, "sha256": files.digest(FILE), "size": len(FILE)}
    request.draft.events.add(day=day, homework_set={"lesson": lesson, "pupils": [HER], "text_part": 2,
                                                    "attachments": [attachment]})
    for text in (COMMENT, HOMEWORK, f"{SURNAME}.txt"):
        request.personal.add(subject=HER, basis=entry_pb2.BASIS_LAW, text=text)
    school.values["receipt_of"] = files.record(node, request)
    school.record(SECRETARY, school_pb2.ROLE_SECRETARY, {"persons_merged": {"person": HER, "dropped": TWIN}})
    # All families hear of this lesson, so no watch waits for a sign of life.
    files.record(node, node.mark(4))


def restart(node):
    assert node.stop() == 0
    node.start()
    await_leader([node])


def erase(school):
    node = school.node
    school.record(SECRETARY, school_pb2.ROLE_SECRETARY,
                  {"day": day_in(-1), "pupil_left": {"pupil": HER, "class_id": CLASS}})
    block = school.record(HEAD, school_pb2.ROLE_HEAD, {"texts_blocked": {
        "person": HER, "categories": [1, 2, 3], "reason": "ERASURE_REASON_UNLAWFUL"}})
    node.environment = {**os.environ, **clocks.moved("+4d")}
    restart(node)
    school.values["act"] = school.record(HEAD, school_pb2.ROLE_HEAD,
                                         {"texts_erased": {"blocked": block, "act_number": "1"}})
    restart(node)  # It scrubs its log then. Until that, a backup has the texts, and the act is not complete.
    files.record(node, node.mark(4))


def walk(school, when):
    """Returns the calls that have shown one of her texts to those who may read it."""
    shown = set()
    for person in (SECOND_PUPIL, files.PARENT):
        wrong = showing(school.answers(person), [*TEXTS, encoded(HER)]) - WHOLE_LOG
        count.expect(f"{when}: stranger {person} gets nothing of her", not wrong, *wrong)
    for who, person in (("her mother", MOTHER), ("the head", HEAD), ("an auditor", AUDITOR)):
        answers = school.answers(person)
        shown |= showing(answers, TEXTS)
        wrong = showing(answers, [*TEXTS, encoded(HER)]) - school.recorded(person, HER)
        count.expect(f"{when}: all that {who} gets of her is in the record of reads", not wrong, *wrong)
        wrong = showing(answers, [encoded(TWIN)]) - WHOLE_LOG
        count.expect(f"{when}: {who} gets no dropped id", not wrong, *wrong)
    wrong = school.recorded(MOTHER, SECOND_PUPIL) - WHOLE_LOG
    count.expect(f"{when}: her mother does not count as a reader of a classmate", not wrong, *wrong)
    return shown


def main():
    if not clocks.can_move():
        print("the package faketime is missing, or does not go with a sanitizer")
        return 77
    with tempfile.TemporaryDirectory() as directory, found(pathlib.Path(directory), ids=["a1"])[0] as node:
        school = School(await_leader([node]))
        plant(school)
        shown = walk(school, "before the erasure")
        count.expect("the search finds her texts", shown >= WHOLE_LOG | {"GetFile", "RunReport", "ListReads"}, *shown)
        erase(school)
        shown = walk(school, "after the erasure")
        count.expect("no call shows an erased text", not shown, *shown)
        count.expect("each call has answered: School.values has what it needs", school.answered == OWN_CODE,
                     *OWN_CODE - school.answered)
    return count.end()


sys.exit(main())
