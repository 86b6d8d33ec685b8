"""A single zhurnald and a standard gRPC client, for tests in Python.

Finds zhurnald in PATH and uses Debian's packages of gRPC and protobuf. The import generates the Python messages from
the contract, in a directory that is removed when the test ends."""
import atexit
import contextlib
import datetime
import fcntl
import itertools
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import uuid

import grpc

import grpc_workaround  # noqa: F401
from waits import SLOWDOWN, wait_for

ROOT = pathlib.Path(__file__).resolve().parents[2]
WAIT_S = 60 * SLOWDOWN


def generate():
    generated = tempfile.TemporaryDirectory()
    atexit.register(generated.cleanup)
    names = [str(path.relative_to(ROOT / "proto")) for path in ROOT.glob("proto/zhurnal/**/*.proto")]
    plugin = shutil.which("grpc_python_plugin")
    subprocess.run(
        ["protoc", f"-I{ROOT}/proto", f"--python_out={generated.name}",
         f"--grpc_python_out={generated.name}", f"--plugin=protoc-gen-grpc_python={plugin}"] + names,
        check=True,
    )
    sys.path.insert(0, generated.name)


generate()
from zhurnal.v1 import cluster_pb2, entry_pb2, journal_pb2  # noqa: E402
from zhurnal.v1 import lesson_pb2, log_pb2, page_pb2, school_pb2  # noqa: E402

APPEND = "/zhurnal.v1.JournalService/Append"
PAGE = "/zhurnal.v1.JournalService/GetPage"
REPLAY = "/zhurnal.v1.LogService/Replay"
STATUS = "/zhurnal.v1.ClusterService/Status"


# The little school that found_school() sets up.
HEAD, DEPUTY, SECRETARY, TEACHER, PUPIL, SECOND_PUPIL = 5, 6, 8, 7, 9, 10
YEAR, CLASS, SUBJECT, PAGE_ID = 20, 21, 22, 3
LESSONS_A_DAY = 8
DAYS_BACK = 365
FIRST_DAY = 20200901  # Of roles and enrolments. The school year lies around today.
lessons = itertools.count()
BEGAN = datetime.datetime.now(datetime.timezone.utc)  # Read once: at midnight two lessons would get one place.


def day_in(days):
    return int((BEGAN + datetime.timedelta(days=days)).strftime("%Y%m%d"))


YEAR_BEGINS, YEAR_ENDS = day_in(-DAYS_BACK - 10), day_in(120)


class Node:
    """A running zhurnald on a free port. The end of `with` kills it. A new one gets a little school, unless it shall
    stay empty."""

    def __init__(self, data, empty=False):
        self.data = pathlib.Path(data)
        self.is_new = not (empty or self.data.exists())
        self.errors = open(f"{data}.log", "a+", encoding="utf-8")
        self.process = subprocess.Popen(
            ["zhurnald", "--data", str(data), "--listen", "127.0.0.1:0"],
            stdout=subprocess.PIPE, stderr=self.errors, text=True,
        )
        self.greeting = "".join(self.process.stdout.readline() for _ in range(3))
        self.port = int(re.search(r"127\.0\.0\.1:(\d+)", self.greeting)[1])
        self.school = int(re.search(r"of school (\d+)", self.greeting)[1])

    def __enter__(self):
        if self.is_new:
            self.found_school()
        return self

    def __exit__(self, *_):
        self.kill()
        self.process.stdout.close()
        self.errors.close()

    def kill(self):
        self.process.kill()
        self.process.wait(WAIT_S)

    def stop(self):
        self.process.send_signal(signal.SIGTERM)
        return self.process.wait(WAIT_S)

    def channel(self, who, tls=None):
        """Connects with the certificate `who`, or without a certificate if it is None."""
        tls = tls or self.data / "tls"
        names = (f"{who}.key", f"{who}.pem") if who else ()
        key, certificate = [(tls / name).read_bytes() for name in names] or (None, None)
        authority = (self.data / "tls" / "ca.pem").read_bytes()
        credentials = grpc.ssl_channel_credentials(authority, key, certificate)
        return grpc.secure_channel(f"127.0.0.1:{self.port}", credentials)

    def request(self, person=0, role=school_pb2.ROLE_UNSPECIFIED, entry_id=None):
        """Returns an AppendRequest without events. Without a person it is the founder's."""
        request = journal_pb2.AppendRequest()
        request.draft.entry_id = entry_id or uuid.uuid4().bytes
        request.draft.school = self.school
        if person:
            request.draft.actor.person, request.draft.actor.role = person, role
        return request

    def found_school(self):
        """Records what must stand before the first lesson. Everybody does what only he may do."""
        appointed = self.request()
        self.grant(appointed, HEAD, school_pb2.ROLE_HEAD)
        for request in (self.registration(self.school), appointed):
            append_surely(self.channel("founder"), request)
        granted = self.request(HEAD, school_pb2.ROLE_HEAD)
        self.grant(granted, DEPUTY, school_pb2.ROLE_DEPUTY)
        self.grant(granted, SECRETARY, school_pb2.ROLE_SECRETARY)
        enrolled = self.request(SECRETARY, school_pb2.ROLE_SECRETARY)
        for pupil in (PUPIL, SECOND_PUPIL):
            enrolment = enrolled.draft.events.add(day=FIRST_DAY).pupil_enrolled
            enrolment.pupil, enrolment.class_id = pupil, CLASS
        for request in (granted, self.persons((TEACHER, PUPIL, SECOND_PUPIL)), self.classes(), enrolled, self.page()):
            append_surely(self.channel("frontend"), request)

    def registration(self, school):
        request = self.request()
        request.draft.school = 0
        registered = request.draft.events.add(day=FIRST_DAY).school_registered
        registered.school, registered.name, registered.utc_offset_minutes = school, "Школа", 180
        return request

    @staticmethod
    def grant(request, person, role):
        granted = request.draft.events.add(day=FIRST_DAY).role_granted
        granted.person, granted.role, granted.from_day = person, role, FIRST_DAY

    def persons(self, ids):
        """Returns the secretary's request that registers persons without names."""
        request = self.request(SECRETARY, school_pb2.ROLE_SECRETARY)
        for person in ids:
            request.draft.events.add(day=FIRST_DAY).person_registered.person = person
        return request

    def classes(self):
        request = self.request(DEPUTY, school_pb2.ROLE_DEPUTY)
        year = request.draft.events.add(day=FIRST_DAY).school_year_opened
        year.year, year.first_day, year.last_day, year.week_days = YEAR, YEAR_BEGINS, YEAR_ENDS, 6
        formed = request.draft.events.add(day=FIRST_DAY).class_formed
        formed.class_id, formed.year, formed.grade, formed.letter = CLASS, YEAR, 5, "А"
        subject = request.draft.events.add(day=FIRST_DAY).subject_defined
        subject.subject, subject.name, subject.marked = SUBJECT, "Математика", True
        subject.scale = school_pb2.SCALE_FIVE
        return request

    def page(self):
        request = self.request(DEPUTY, school_pb2.ROLE_DEPUTY)
        opened = request.draft.events.add(day=FIRST_DAY).page_opened
        opened.page, opened.class_id, opened.subject, opened.year = PAGE_ID, CLASS, SUBJECT, YEAR
        assigned = request.draft.events.add(day=FIRST_DAY).teaching_assigned
        assigned.teacher, assigned.page, assigned.from_day = TEACHER, PAGE_ID, FIRST_DAY
        return request

    def mark(self, number, entry_id=None, topic=""):
        """Returns an AppendRequest with a new lesson of this topic and one mark. Lessons go back in time from
        yesterday, because no two may have the same place in the timetable. After a year they take later bells."""
        count = next(lessons)
        rounds, days_ago = divmod(count // LESSONS_A_DAY, DAYS_BACK)
        day, slot = day_in(-1 - days_ago), 1 + rounds * LESSONS_A_DAY + count % LESSONS_A_DAY
        request = self.request(TEACHER, school_pb2.ROLE_SUBJECT_TEACHER, entry_id)
        lesson = request.draft.events.add(day=day).lesson_held
        lesson.lesson, lesson.page, lesson.slot = 1000 + count, PAGE_ID, slot
        lesson.topic = topic
        mark = request.draft.events.add(day=day).mark_set
        mark.pupil, mark.lesson, mark.slot = PUPIL, lesson.lesson, 1
        mark.mark.mark_kind, mark.mark.number = lesson_pb2.MARK_KIND_NUMBER, number
        return request

    def status(self, who="operator", tls=None):
        answer = call(self.channel(who, tls), STATUS, cluster_pb2.StatusRequest())
        return cluster_pb2.StatusResponse.FromString(answer)

    def last_index(self):
        return self.status().groups[0].last_index

    def await_applied(self):
        """A node greets before it has applied its log, and refuses reads until then."""
        wait_for(lambda: (group := self.status().groups[0]).applied_index == group.last_index and not group.rebuilding)

    @contextlib.contextmanager
    def lock_report_tables(self, school):
        """Meanwhile its reports wait, and so does the fill in the background."""
        with open(self.data / f"views/1/reports-{school}-use", "ab") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            yield

    def anonymous_kib(self):
        """The node's own memory, without the files that it maps."""
        status = pathlib.Path(f"/proc/{self.process.pid}/status").read_text(encoding="ascii")
        return int(next(line for line in status.splitlines() if line.startswith("RssAnon")).split()[1])

    def replay(self, who="auditor", **fields):
        stream = self.channel(who).unary_stream(
            REPLAY, request_serializer=log_pb2.ReplayRequest.SerializeToString,
            response_deserializer=log_pb2.ReplayResponse.FromString,
        )
        return stream(log_pb2.ReplayRequest(**fields), timeout=WAIT_S)


def call(channel, method, request, timeout=WAIT_S):
    """Calls a method and returns the bytes of the answer. `request` is a message or its bytes."""
    encode = lambda message: message if isinstance(message, bytes) else message.SerializeToString()
    return channel.unary_unary(method, request_serializer=encode)(request, timeout=timeout)


def append(channel, request, timeout=WAIT_S):
    return journal_pb2.AppendResponse.FromString(call(channel, APPEND, request, timeout))


def append_surely(channel, request):
    """On a busy machine a cluster may elect another leader at any time. Then a client sends the same bytes again."""
    for _ in range(2 * WAIT_S):
        try:
            return append(channel, request)
        except grpc.RpcError as error:
            if error.code() != grpc.StatusCode.UNAVAILABLE:
                raise
            time.sleep(0.5)
    return append(channel, request)


def refused(function, *arguments):
    """Makes a call that must fail. Returns its status code and message."""
    try:
        function(*arguments)
    except grpc.RpcError as error:
        return error.code(), error.details()
    return grpc.StatusCode.OK, ""


class Count:
    """Counts passed and failed checks, and prints them in the format of tests/run."""

    def __init__(self):
        self.passed = self.failed = 0

    def expect(self, name, good, *what):
        self.passed, self.failed = self.passed + bool(good), self.failed + (not good)
        print("ok  " if good else "FAIL", name, *what, flush=True)

    def expect_refused(self, name, code, word, answer):
        self.expect(name, answer[0] == code and word in answer[1], *answer)

    def end(self):
        print(f"{self.passed} passed, {self.failed} failed")
        return self.failed != 0
