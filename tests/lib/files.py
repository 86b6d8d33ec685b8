"""Files of homework and of families in the little school of alone.py, for tests with real nodes."""
import collections
import hashlib
import random
import time

import grpc

from alone import (DEPUTY, FIRST_DAY, HEAD, PUPIL, SECRETARY, TEACHER, WAIT_S, YEAR, append, day_in, entry_pb2,
                   lesson_pb2, school_pb2)
from zhurnal.v1 import erasure_pb2, file_pb2, file_pb2_grpc

PARENT, OTHER_PARENT, OTHER_PUPIL, OTHER_CLASS = 30, 31, 32, 33
MIB = 1 << 20
JPEG, PNG, PDF = b"\xff\xd8\xff\xe0", b"\x89PNG\r\n\x1a\n", b"%PDF-1.7\n"
Work = collections.namedtuple("Work", "id lesson day")


def content(seed, size=100_000):
    return random.Random(seed).randbytes(size)


def photo(seed, size=100_000, start=JPEG):
    """Only its first bytes are those of a picture. A node looks at nothing else."""
    return start + content(seed, size - len(start))


def digest(data):
    return hashlib.sha256(data).digest()


def found_school(node):
    """Adds a parent of PUPIL, and a family of another class."""
    node.found_school()
    formed = node.request(DEPUTY, school_pb2.ROLE_DEPUTY)
    other = formed.draft.events.add(day=FIRST_DAY).class_formed
    other.class_id, other.year, other.grade, other.letter = OTHER_CLASS, YEAR, 5, "Б"
    enrolled = node.request(SECRETARY, school_pb2.ROLE_SECRETARY)
    enrolment = enrolled.draft.events.add(day=FIRST_DAY).pupil_enrolled
    enrolment.pupil, enrolment.class_id = OTHER_PUPIL, OTHER_CLASS
    linked = node.request(SECRETARY, school_pb2.ROLE_SECRETARY)
    for parent, pupil in ((PARENT, PUPIL), (OTHER_PARENT, OTHER_PUPIL)):
        link = linked.draft.events.add(day=FIRST_DAY).guardian_linked
        link.guardian, link.pupil, link.guardian_kind = parent, pupil, 1
    for request in (node.persons((PARENT, OTHER_PARENT, OTHER_PUPIL)), formed, enrolled, linked):
        record(node, request)


def record(node, request):
    """Later calls of this module ask for at least this index, at any node."""
    def once():
        with node.channel("frontend") as channel:
            return append(channel, request).index
    record.index = patiently(once)
    return record.index


record.index = 0


def put_once(node, data, person=TEACHER, piece=300_000, **fields):
    first = {"actor": entry_pb2.Actor(person=person), "school": node.school, "size": len(data),
             "min_index": record.index, **fields}
    messages = [file_pb2.PutFileRequest(data=data[:piece], **first)]
    messages += [file_pb2.PutFileRequest(data=data[at:at + piece]) for at in range(piece, len(data), piece)]
    with node.channel("frontend") as channel:
        answer = file_pb2_grpc.FileServiceStub(channel).PutFile(iter(messages), timeout=WAIT_S)
    record.index = answer.index
    return answer


def patiently(function, *arguments, **fields):
    """A node may be starting, or the cluster may be electing. Then a client asks again."""
    for _ in range(10 * WAIT_S):
        try:
            return function(*arguments, **fields)
        except grpc.RpcError as error:
            if error.code() != grpc.StatusCode.UNAVAILABLE:
                raise
            time.sleep(0.1)
    return function(*arguments, **fields)


def put(node, data, **fields):
    return patiently(put_once, node, data, **fields)


def get_once(node, data, person=PARENT):
    """Asks for the file that has these bytes, and returns what comes."""
    request = file_pb2.GetFileRequest(actor=entry_pb2.Actor(person=person), school=node.school, sha256=digest(data),
                                      min_index=record.index)
    with node.channel("frontend") as channel:
        pieces = list(file_pb2_grpc.FileServiceStub(channel).GetFile(request, timeout=WAIT_S))
    assert pieces[0].size == sum(len(piece.data) for piece in pieces)
    return b"".join(piece.data for piece in pieces)


def get(node, data, person=PARENT):
    return patiently(get_once, node, data, person)


def listed(node):
    request = file_pb2.ListFilesRequest(actor=entry_pb2.Actor(person=HEAD), school=node.school, min_index=record.index)
    with node.channel("frontend") as channel:
        return patiently(file_pb2_grpc.FileServiceStub(channel).ListFiles, request, timeout=WAIT_S)


def set_homework(node, *files):
    """Records a new lesson whose homework names the files. Returns the request."""
    request = node.mark(5)
    held = request.draft.events[0]
    homework = request.draft.events.add(day=held.day).homework_set
    homework.lesson, homework.text = held.lesson_held.lesson, "§ 13"
    for data in files:
        homework.attachments.add(name="задачи.pdf", sha256=digest(data), size=len(data))
    record(node, request)
    return request


def give(node, *files):
    for data in files:
        put(node, data)
    return set_homework(node, *files)


def void(node, homework):
    request = node.request(TEACHER, school_pb2.ROLE_SUBJECT_TEACHER)
    voided = request.draft.events.add(day=homework.draft.events[-1].day).entry_voided
    voided.ref.entry_id, voided.ref.event = homework.draft.entry_id, len(homework.draft.events)
    voided.reason = lesson_pb2.CORRECTION_REASON_SLIP
    record(node, request)


def delete(node, data):
    request = node.request(HEAD, school_pb2.ROLE_HEAD)
    request.draft.events.add(day=FIRST_DAY).file_deleted.sha256 = digest(data)
    record(node, request)


def block(node):
    """Blocks the notes of PUPIL. Returns the id of the entry."""
    request = node.request(HEAD, school_pb2.ROLE_HEAD)
    blocked = request.draft.events.add(day=FIRST_DAY).texts_blocked
    blocked.person, blocked.reason = PUPIL, erasure_pb2.ERASURE_REASON_WITHDRAWN
    blocked.categories.append(erasure_pb2.TEXT_CATEGORY_NOTE)
    record(node, request)
    return request.draft.entry_id


def erase(node, block_id):
    request = node.request(HEAD, school_pb2.ROLE_HEAD)
    erased = request.draft.events.add(day=FIRST_DAY).texts_erased
    erased.blocked.entry_id, erased.blocked.event, erased.act_number = block_id, 1, "1"
    return record(node, request)


def role_of(person):
    return {PARENT: school_pb2.ROLE_GUARDIAN, OTHER_PARENT: school_pb2.ROLE_GUARDIAN,
            TEACHER: school_pb2.ROLE_SUBJECT_TEACHER}.get(person, school_pb2.ROLE_PUPIL)


def send(node, data, person=PUPIL):
    """Uploads in the person's role, as a family must."""
    return put(node, data, actor=entry_pb2.Actor(person=person, role=role_of(person)))


def add_homework_with_photos(request, work):
    request.draft.events.add(day=work.day, work_set=dict(
        work=work.id, lesson=work.lesson, work_kind="WORK_KIND_HOMEWORK", weight=1, marks=1))
    request.draft.events.add(day=work.day, homework_set=dict(lesson=work.lesson, text="§ 13", work=work.id))


def want_photos(node):
    """Records a new lesson whose homework is handed in as photos."""
    request = node.mark(5)
    day, lesson = request.draft.events[0].day, request.draft.events[0].lesson_held.lesson
    work = Work(1_000_000 + lesson, lesson, day)
    add_homework_with_photos(request, work)
    record(node, request)
    return work


def attached(request, subject, *files):
    """Adds the names of the files to the request, and returns the attachments."""
    for _ in files:
        request.personal.add(subject=subject, basis="BASIS_LAW", text="лист.jpg")
    first = len(request.personal) - len(files) + 1
    return [dict(sha256=digest(data), size=len(data), name_part=part) for part, data in enumerate(files, first)]


def add_handing_in(request, work, pupil, *photos):
    request.draft.events.add(day=work.day, homework_handed_in=dict(
        pupil=pupil, work=work.id, attachments=attached(request, pupil, *photos)))


def hand_in(node, work, *photos, pupil=PUPIL):
    """Uploads the photos, and hands them in. Returns the id of the entry."""
    for data in photos:
        send(node, data, pupil)
    request = node.request(pupil, school_pb2.ROLE_PUPIL)
    add_handing_in(request, work, pupil, *photos)
    record(node, request)
    return request.draft.entry_id


def accept(node, work, handed_in, pupil=PUPIL):
    request = node.request(TEACHER, school_pb2.ROLE_SUBJECT_TEACHER)
    request.draft.events.add(day=work.day, comment_added=dict(
        pupil=pupil, lesson=work.lesson, answers=dict(entry_id=handed_in, event=1)))
    record(node, request)


def write_with(node, data, author=PARENT):
    """PARENT and TEACHER write to each other about PUPIL. The message has only this file."""
    send(node, data, author)
    request = node.request(author, role_of(author))
    to = dict(staff=[TEACHER]) if author == PARENT else dict(guardians=[PARENT])
    request.draft.events.add(day=day_in(0), message_sent=dict(
        about=PUPIL, attachments=attached(request, author, data), **to))
    record(node, request)


def copies(node, data):
    """The node's copies of the file, of any generation."""
    return sorted((node.data / "files" / str(node.school)).glob(digest(data).hex() + "*"))


def holds(node, data):
    try:
        return [path.read_bytes() for path in copies(node, data)] == [data]
    except FileNotFoundError:
        return False


def damage(path):
    """Changes one byte, and leaves the size."""
    with open(path, "r+b") as file:
        file.seek(path.stat().st_size // 2)
        byte = file.read(1)
        file.seek(-1, 1)
        file.write(bytes([byte[0] ^ 1]))
