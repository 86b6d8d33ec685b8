"""Writes the first corpus of each fuzz target, made from real messages:

    seeds.py DIRECTORY

It takes the requests of the lifelike school, and the certificates and files of a node that has just
founded its cluster. The formats are those that the targets in this folder describe."""
import gzip
import pathlib
import re
import ssl
import struct
import subprocess
import sys
import tempfile

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path.insert(0, str(TESTS / "lib"))
from alone import Node, append, entry_pb2, journal_pb2, lesson_pb2, log_pb2, school_pb2  # noqa: E402
import lists  # noqa: E402
from google.protobuf import json_format, message_factory  # noqa: E402
from zhurnal.peer.v1 import peer_pb2 as peer  # noqa: E402
from zhurnal.v1 import act_pb2, order_pb2, reads_pb2, views_pb2, watch_pb2  # noqa: E402
from zhurnal.v1 import account_pb2, backup_pb2, cluster_pb2, file_pb2, notice_pb2, proof_pb2, report_pb2  # noqa: E402

OUT = pathlib.Path(sys.argv[1])
SCHOOL = ["--grades", "5-5", "--parallels", "1", "--fill", "3", "--days", "1", "--edges"]
SMALL = 3000  # Larger seeds slow the fuzzer down.
SCHOOL_ID, PAGE_ID = 77, 1
CALLERS = {"member": 0, "frontend": 1, "operator": 2, "auditor": 3, "founder": 4, "node": 5}
# What fuzz_messages.c begins with.
FRAMING, METADATA, DETAILS, CHAIN, DRAFT, MEMBERSHIP, BACKUP_HEAD, METHODS = range(8)
# Services as in tests/lib/contract.c. Of the health service only the number of methods counts here.
HEALTH_METHODS = 2
SERVICES = [
    peer.DESCRIPTOR.services_by_name["PeerService"], account_pb2.DESCRIPTOR.services_by_name["AccountService"],
    backup_pb2.DESCRIPTOR.services_by_name["BackupService"], cluster_pb2.DESCRIPTOR.services_by_name["ClusterService"],
    file_pb2.DESCRIPTOR.services_by_name["FileService"],
    journal_pb2.DESCRIPTOR.services_by_name["JournalService"], log_pb2.DESCRIPTOR.services_by_name["LogService"],
    notice_pb2.DESCRIPTOR.services_by_name["NoticeService"], reads_pb2.DESCRIPTOR.services_by_name["ReadsService"],
    report_pb2.DESCRIPTOR.services_by_name["ReportService"],
    proof_pb2.DESCRIPTOR.services_by_name["WitnessService"], act_pb2.DESCRIPTOR.services_by_name["ActService"],
    watch_pb2.DESCRIPTOR.services_by_name["WatchService"], views_pb2.DESCRIPTOR.services_by_name["ViewsService"]]
CONTRACT = [method for service in SERVICES for method in service.methods]
REFLECTION, PACKED = 255, 32  # A method and a flag of fuzz_server.c.
# The calls of fuzz_journal.c.
READS = re.findall(r"^READ\(\w+, +(\w+)", (TESTS.parent / "journal/reads/calls.def").read_text(encoding="utf-8"), re.M)
READ, AUDITOR = 0x80, 0x40
# Of tests/lib/rules_fixture.h.
PEOPLE = {"HEAD": 11, "DEPUTY": 12, "SECRETARY": 13, "SUBJECT_TEACHER": 21, "CLASS_TEACHER": 23, "GUARDIAN": 31, "PUPIL": 41,
          "FOUNDER": None}


def school_day(part):
    return subprocess.run(["school_day", "--part", part, *SCHOOL], stdout=subprocess.PIPE, check=True).stdout


def write(target, data):
    directory = OUT / target
    directory.mkdir(parents=True, exist_ok=True)
    (directory / f"seed-{len(list(directory.glob('seed-*')))}").write_bytes(data)


def requests(part):
    """The encoded AppendRequests of one part of the school. It gets the id that the callers of the
    targets may write for, and its fullest page the id that they read."""
    data, at = school_day(part), 0
    for old, new in zip(school_day("show").split(), (SCHOOL_ID, PAGE_ID)):
        data = data.replace(int(old).to_bytes(8, "little"), new.to_bytes(8, "little"))
    while at < len(data):
        size = shift = 0
        while True:
            byte = data[at]
            at, size, shift = at + 1, size | (byte & 127) << shift, shift + 7
            if byte < 128:
                break
        yield data[at:at + size]
        at += size


def number_of(method):
    return HEALTH_METHODS + [each.name for each in CONTRACT].index(method)


def query(method, known):
    """A request of this method, with what is known for each of its fields."""
    kind = next(each.input_type for each in CONTRACT if each.name == method)
    request = message_factory.MessageFactory().GetPrototype(kind)()
    for field in kind.fields:
        value = known.get(field.name)
        if value is None or (field.containing_oneof and request.WhichOneof(field.containing_oneof.name)):
            continue
        if field.message_type:
            getattr(request, field.name).CopyFrom(value)
        elif field.label == field.LABEL_REPEATED:
            getattr(request, field.name).append(value)
        else:
            setattr(request, field.name, value)
    return request.SerializeToString()


def piece(head, data):
    return bytes(head) + len(data).to_bytes(2, "little") + data


def frames(entry):
    """What a leader, a voter and a follower say. Its sender is node a2."""
    frame = lambda **fields: peer.Frame(group=1, clock_ms=1795467600000, **fields)
    record = lambda kind, payload=b"": peer.Record(kind=kind, term=2, payload=payload)
    members = peer.Membership(cluster=bytes(16), epoch=1, members=[
        peer.Member(node=0xa1 + i, address=f"127.0.0.1:{7400 + i}", role=2) for i in range(3)])
    last = dict(term=2, last_log_index=1)
    yield frame(append_entries=peer.AppendEntries(
        version=1, term=2, prev_log_index=1, prev_log_term=1, leader_commit=2,
        records=[record(2), record(1, entry), record(3, members.SerializeToString())]))
    for rejected in 0, 1:
        yield frame(append_entries_result=peer.AppendEntriesResult(version=1, rejected=rejected, **last))
    for early in False, True:
        yield frame(request_vote=peer.RequestVote(
            version=2, candidate=0xa2, last_log_term=1, pre_vote=early, **last))
        yield frame(request_vote_result=peer.RequestVoteResult(
            version=2, term=2, vote_granted=True, pre_vote=early))
    yield frame(install_snapshot=peer.InstallSnapshot(
        version=1, term=2, last_index=50, last_term=2, membership_index=1,
        membership=members.SerializeToString()))
    yield frame(timeout_now=peer.TimeoutNow(version=1, last_log_term=1, **last))
    # What a member remembers, has lost, and has computed.
    promised = dict(promised_term=2, write_term=2, flushed_index=2)
    result = peer.AppendEntriesResult(version=1, stale=True, **last)
    yield frame(append_entries_result=result, flushed_term=2, question=1, digest_index=2, digest=5, differs_at=2, **promised)
    yield frame(append_entries_result=result, loss=1, question=2, answer=peer.Remembered(
        question=1, last_index=2, last_term=2, committed=2, membership_index=1, membership=members, **promised))


def learn(known, draft):
    """Notes an id of each kind, so that there is something to read."""
    for event in draft.events:
        kind = event.WhichOneof("kind")  # None: of a kind that this version does not know.
        for field, value in getattr(event, kind).ListFields() if kind else ():
            if field.name in ("pupil", "class_id", "period", "year", "teacher", "person"):
                known[field.name] = value
            if field.name == "mark":
                known["ref"] = lesson_pb2.EventRef(entry_id=draft.entry_id)
    if draft.actor.role == school_pb2.ROLE_HEAD:
        known["actor"] = draft.actor


def write_requests():
    """One request of each kind. Returns ids of the school."""
    seen = set()
    known = {"school": SCHOOL_ID, "page": PAGE_ID, "limit": 5, "from_index": 1, "schools": SCHOOL_ID, "name": "marks",
             "login_hmac": bytes(32)}
    for who, part in ("founder", "founding"), ("frontend", "setup"), ("frontend", "day"):
        for encoded in requests(part):
            request = journal_pb2.AppendRequest.FromString(encoded)
            kinds = tuple(sorted({str(event.WhichOneof("kind")) for event in request.draft.events}))
            learn(known, request.draft)
            if kinds not in seen and len(encoded) < SMALL:
                write("messages", bytes([DRAFT]) + request.draft.SerializeToString())
                write("json", json_format.MessageToJson(request, indent=None).encode())
                write("server", bytes([CALLERS[who]]) + piece([number_of("Append"), 0], encoded))
            seen.add(kinds)
    return known


def who_may():
    """The first role that may record each kind of event, by tests/journal/rights.txt."""
    roles, may = None, {}
    for line in (TESTS / "journal/rights.txt").read_text().splitlines():
        words = line.split()
        if words and roles is None and line.startswith(" "):
            roles = words
        elif words and roles and line[0] != "#":
            may[words[0]] = next((role for role, cell in zip(roles, words[1:]) if cell == "x" and role in PEOPLE), "HEAD")
    return may


def write_journal():
    """An entry for each kind of event, in the school of tests/lib/rules_fixture.h, and every call that reads."""
    may, everything, reads = who_may(), b"", b""
    known = {"school": SCHOOL_ID, "page": 130, "class_id": 110, "pupil": 41, "person": 41, "period": 101, "year": 100,
             "login_hmac": bytes(32), "actor": entry_pb2.Actor(person=PEOPLE["HEAD"], role=school_pb2.ROLE_HEAD)}
    lesson = b""
    for number, line in enumerate((TESTS / "journal/rights_events.json").read_text().splitlines()):
        request = journal_pb2.AppendRequest()
        event = json_format.Parse(line, request.draft.events.add(day=20261123))
        kind = event.WhichOneof("kind")
        role = may.get("".join(word.title() for word in kind.split("_")), "HEAD")
        request.draft.entry_id = number.to_bytes(16, "little")
        fields = {field.name: value for field, value in getattr(event, kind).ListFields()}
        if role != "FOUNDER":
            request.draft.school = SCHOOL_ID
            request.draft.actor.person, request.draft.actor.role = PEOPLE[role], school_pb2.Role.Value(f"ROLE_{role}")
        if any(name.endswith("_part") for name in fields):
            named = (fields[name] for name in ("person", "pupil", "guardian", "absent") if name in fields)
            request.personal.add(subject=next(named, PEOPLE.get(role)), basis=entry_pb2.BASIS_SERVICE, text="Текст")
        caller = int(role == "FOUNDER")
        if kind == "file_stored":  # Only a node records it.
            caller = 4
            request.draft.ClearField("actor")
        entry = piece([caller], request.SerializeToString())
        if kind == "lesson_held":
            lesson = entry
            known["ref"] = lesson_pb2.EventRef(entry_id=request.draft.entry_id)
        everything += entry
        write("journal", (lesson if lesson != entry else b"") + entry)
    for number, method in enumerate(READS):
        reads += piece([READ | AUDITOR | number], query(method, known)) + piece([READ | number], query(method, known))
    write("journal", reads)
    for found in ({"class_id": 5}, {"person": 5}, {"pupil": 5}, {"from_day": 20270101}):  # Nothing is found.
        write("journal", b"".join(piece([READ | AUDITOR | number], query(method, known | found))
                                  for number, method in enumerate(READS)))
    write("journal", everything + reads)


def write_entry(entry):
    pull = peer.PullResponse(first_index=1, records=[peer.Record(kind=1, term=1, payload=entry)])
    write("disk", b"\x01" + entry)
    write("leaf", b"\x01" + entry)
    write("messages", bytes([METHODS + 2 * number_of("Pull") + 1]) + pull.SerializeToString())
    said = [frame.SerializeToString() for frame in frames(entry)]
    for frame in said:
        write("peer", piece([0], frame))
        write("messages", bytes([METHODS + 2 * number_of("Raft")]) +
              peer.RaftRequest(frame=peer.Frame.FromString(frame)).SerializeToString())
    # At first the node waits for what the others remember of it.
    everything = b"\xff" + b"".join(piece([i % 2], frame) + b"\x81" for i, frame in enumerate(said))
    write("peer", everything)
    # After a snapshot this node asks for the records up to it, behind those that it has.
    for first in range(1, 6):
        pulled = peer.PullResponse(first_index=first, records=[peer.Record(kind=2, term=2)] * (51 - first))
        write("peer", everything + piece([0x40], pulled.SerializeToString()) + b"\x85")


def write_calls(known, request):
    """Every method, by each caller that may call it at all."""
    principal = entry_pb2.Principal(kind=entry_pb2.PRINCIPAL_KIND_FRONTEND, name="f", schools=[SCHOOL_ID],
                                    certificate_sha256=bytes(32))
    forward = peer.ForwardRequest(group=1, request=request, principal=principal).SerializeToString()
    pull = peer.PullRequest(group=1, from_index=1, to_index=2).SerializeToString()
    for method in CONTRACT:
        encoded = {"Forward": forward, "Pull": pull}.get(method.name) or query(method.name, known)
        write("messages", bytes([METHODS + 2 * number_of(method.name)]) + encoded)
        is_of_peers = method.containing_service.name == "PeerService"
        for who in ("member", "node") if is_of_peers else ("frontend", "operator", "auditor"):
            write("server", bytes([CALLERS[who]]) + piece([number_of(method.name), 0], encoded))
    for method in range(HEALTH_METHODS):
        write("server", bytes([CALLERS["operator"]]) + piece([method, 0], b""))
    write("messages", bytes([FRAMING]) + b"\x00\x00\x00\x00" + bytes([len(pull)]) + pull)
    write("messages", bytes([METADATA]) + b"3000m")
    write("messages", bytes([METADATA]) + b"google.rpc.BadRequest.FieldViolation.field")
    packed = gzip.compress(pull)
    write("messages", bytes([FRAMING]) + b"\x01" + len(packed).to_bytes(4, "big") + packed)
    for field, name in ((3, b"zhurnal/v1/log.proto"), (4, b"zhurnal.v1.Draft"), (6, b"zhurnal.v1.Draft"), (7, b"")):
        asked = bytes([field << 3 | 2, len(name)]) + name
        write("server", bytes([CALLERS["auditor"]]) + piece([REFLECTION, 0], asked) +
              piece([REFLECTION, PACKED], gzip.compress(asked)))


def write_backup(node):
    """Chains of one to three links as fuzz_disk.c builds them. A link is its head, its blocks, and an empty one."""
    folder, blocks = node.data.parent / "backups", b""
    folder.mkdir()
    for link in range(3):
        path = folder / str(link)
        if link == 1:
            append(node.channel("frontend"), node.mark(5))
        subprocess.run(["zhurnalctl", "--tls", node.data / "tls", "--as", "auditor", "--endpoint", f"127.0.0.1:{node.port}",
                        "backup", "save", path, "--clear", "--after", folder], check=True, capture_output=True)
        data, at = path.read_bytes(), len("zhurnal backup 1")
        while at < len(data):
            size, count = (int.from_bytes(data[at + i:at + i + 4], "little") for i in (0, 4))
            blocks += piece([count], data[at + 24:at + 24 + size])
            at += 24 + size
        write("disk", b"\x04" + blocks)


def write_answers(entry):
    """What a server says to the first two calls of a client, in HTTP/2: settings, headers, messages, trailers."""
    frame = lambda kind, flags, stream, data: (
        len(data).to_bytes(3, "big") + bytes([kind, flags]) + stream.to_bytes(4, "big") + data)
    # Literal, not indexed (RFC 7541, 6.2.2).
    header = lambda name, value: bytes([0, len(name)]) + name + bytes([len(value)]) + value
    message = lambda data: b"\0" + len(data).to_bytes(4, "big") + data
    head = header(b":status", b"200") + header(b"content-type", b"application/grpc")
    replay = log_pb2.ReplayResponse(index=1, kind=1, entry=entry).SerializeToString()
    settings = frame(4, 0, 0, b"") + frame(4, 1, 0, b"")
    done, wrong = header(b"grpc-status", b"0"), header(b"grpc-status", b"3") + header(b"grpc-message", b"no%20page")
    write("client", b"\x40" + settings + frame(1, 4, 1, head) + frame(0, 0, 1, message(replay)) + frame(1, 5, 1, done) +
          frame(1, 5, 3, head + wrong))
    write("client", b"\x80" + settings + frame(6, 0, 0, b"pingping") + frame(3, 0, 1, b"\0\0\0\7") +
          frame(7, 0, 0, bytes(8)))


def write_files(node):
    for path in (node.data / "tls").iterdir():
        text = path.read_bytes()
        write("identity", text)
        if path.suffix == ".pem":
            der = ssl.PEM_cert_to_DER_cert(text.decode())
            write("identity", der)
            order = order_pb2.Order(certificate=der)
            write("signed_settings", order.SerializeToString())
            write("signed_settings", order_pb2.ExchangeOrdersRequest(orders=[order], wanted=[bytes(32)]).SerializeToString())
    write("identity", b"zhurnal://" + b"0" * 32 + b"/roles/guardian,pupil")
    statement = order_pb2.OrderStatement(cluster=bytes(16), number=1, why="lost", revoked={"kind": 3, "name": "duty"})
    write("signed_settings", order_pb2.Order(statement=statement.SerializeToString(), signature=bytes(71)).SerializeToString())
    write("signed_settings", order_pb2.ExchangeOrdersResponse(digest=bytes(32), ids=[bytes(32)]).SerializeToString())
    write("signed_settings", (node.data / "orders").read_bytes())
    write("disk", b"\x02" + (node.data / "state").read_bytes())
    # A write-ahead file as fuzz_disk.c builds it: a frame of two blocks, one of them from the second copy, and the end.
    head = (600).to_bytes(4, "little") + (1).to_bytes(4, "little")
    write("disk", b"\x05\x01" + piece([0, 128, 1], head) + piece([33, 129, 0], b"") + piece([8, 104, 1], b""))
    for example in sorted(TESTS.parent.glob("deploy/*.conf")):
        write("config", example.read_bytes())
        write("config", example.read_text(encoding="utf-8").replace("\n#", "\n").encode("utf-16"))
    write("evidence", b"ab" * 16 + b" 12 " + b"cd" * 32 + b' {"cluster": "", "records": 1, "digest": ""}')
    write("evidence", b"c2sp.org/tlog-proof@v1\nextra " + b"A" * 103 + b"=\nindex 0\n\nzhurnal/" + b"ab" * 16 + b"/1/1\n1\n")
    write("evidence", bytes(11) + b"\x06\x0a\x04\x22\x02\x08\x01" + bytes(3) + b"\x45\x01" + bytes(68))
    write("evidence", b"format 1\nindex 9\nday 20270526\nmade 1\nnodes 11\nzone -60\nname 2 ab\ndispute c\n")
    write("evidence", b'a;"b""";c\r\n1;2;3\r\n' * 3)
    write("evidence", b'<p><a href="a">&lt;</a></p><table class="marks"><thead><tr><th colspan="2">a</th></tr></thead>'
          b'<tbody><tr><td rowspan="2">1</td><td>2</td></tr><tr><td>3</td></tr></tbody></table>' * 3)
    write("range", b"\x64bytes=10-20")
    write("probe", b"portal/a.journal.example/" + b"0f" * 32)
    write("ticket", bytes([1, 0, 0, 4]) + bytes(96) + b"head" + bytes(70))
    write("ticket", bytes([2, 0, 0, 4]) + bytes(96) + b"head" + bytes([2]) + bytes(32 + 70))
    write("read_line", b"1798310000000\tfrontend/portal\t77\t30\tguardian\t0\tGetDiary\tperson:9\t12\tOK\n" * 2)
    write("disk", b"\x03[cluster]\nid = " + b"01" * 16 + b"\nepoch = 1\n[member a1]\naddress = host:1\n")


def write_pages():
    """A file as fuzz_pages.c reads it: a meta page, a branch, two leaves, and a row on a page of its own."""
    def page(number, kind, node):
        upper = 256 - len(node)
        return struct.pack("<QHHHHH", number, 0, kind, 18, upper, upper).ljust(upper) + node

    def leaf(number, txn, flags, size, value):
        return page(number, 2, struct.pack("<IHHQ", size, flags, 8, txn) + value)

    meta = struct.pack("<44xHH32xQ40xQQQ", 8, 2, 2, 6, 9, 4).ljust(256)
    children = struct.pack("<IHHIHHQ", 3, 0, 0, 4, 0, 8, 4)
    branch = struct.pack("<QHHHHHH", 2, 0, 1, 20, 232, 232, 240).ljust(232) + children
    large = struct.pack("<QHHIQQQ", 5, 0, 4, 1, 2, 9, 8).ljust(256)
    leaves = leaf(3, 3, 0, 16, struct.pack("<QQ", 1, 7)) + leaf(4, 4, 1, 24, struct.pack("<Q", 5))
    write("pages", meta * 2 + branch + leaves + large)


def write_lessons():
    for text in (
            "№\tТема урока\tЧасы\tДата\tД/з\nРаздел 1. Числа (3 ч)\n1-2\tДроби\t2\t02.09\t§ 1\n\tИтого\t2\n",
            "Класс;День;Урок;Предмет;Учитель;Кабинет;Неделя\n5А;пн;1;Труд;Цой И. Л.;14;чёт\n",
            "День\t№\t5А\tКаб.\t5Б\nПн\t1 8:30-9:10\tТруд (1 гр.) Цой И.Л./ИЗО А.А.Ким\t12/14\tФиз-ра с/з\n",
            "Звонки\n№\t1 смена\tВт–Пт\n1\t8:00-8:40\t14:00-14:40\n2\t9.00\t9.40\n",
            "Класс\tПн\t\tВт\n\t1\t2\t1\n5А\tТруд\tХимия\t1. ИЗО\n",
            "<timetable><s><subject id='S' name='T'/><class id='A' name='5a'/><teacher id='T' name='N'/>"
            "<group id='G' classid='A' name='1'/><period period='1' starttime='8:30' endtime='9:10'/>"
            "<lesson id='L' subjectid='S' classids='A' groupids='G' teacherids='T'/>"
            "<card lessonid='L' period='1' days='010' weeks='10'/></s></timetable>"):
        write("lessons", text.encode())


def write_markup():
    for answers, text in (
            ('"markup": "mesh-journal-weights", "вс": "weight", "АП1": "1 период", "captions": "above"',
             "№;Обучающийся;сен;;;Тема\n;;8;;АП1\n;;оц;вс\n1;Ким Ян;5;2;4;Рим\n;;;;;История 5А\n"),
            ('"mark-1-B1-each": "group", "mark-1-2:2-each": "room", "mark-1-A2:A4": "weekday"',
             ";№;5А;;;\n;1;Труд;1;/ИЗО;2\nПн;;12;;14\n;2;Хор\n"),
            ('"mark-1-all": "none", "mark-1-B1:1-like": "pupil", "mark-1-A:A-like": "day", "mark-1-B:": "value"',
             "Когда;Ким Ян;Ли Ада\n02.09;5;4\nКогда;Юн Лев\n03.09;н\n"),
            ('"mark-1-B:B": "teacher", "mark-1-B3-like": "subject", "mark-1-4:4": "value"',
             ";Учитель;Пн;;Вт\n;;1;2;1\n;Труд\n1;Цой И. Л.;5А (а);5Б\n"),
            ('"О": "оп", "!": "nothing", "33": "apart", "•": "none"', "ФИО;02.09;03.09;04.09\nКим Ян;О 4;2!3;33\nЛи Ада;•;5;4\n"),
            ('"ОГЭ 2026": "ОГЭ 2026|Ким / Ли|12 / 14|", "Ким": "|Ким", "5А (а)": "5Б"',
             "День;Урок;5А (а);Учитель;5А (б)\nПн;1;ОГЭ 2026;Ким;Хор\n"),
            ('"mark-1-A:A": "lesson", "mark-1-C2": "hours", "mark-1-3:3": "none"', "№;Тема;Часы\n1;Доли;2\n;Итого;2\n")):
        write("markup", f'{{"view": "1", {answers}}}\f{text}'.encode())


def write_lists():
    """The tables are in the order of fuzz_lists.c."""
    tables = "\f".join(lists.BASE[name] for name in (
        "orgs", "academicSessions", "holidays", "bells", "courses", "users", "classes", "enrollments", "timetable"))
    for text in (tables, tables + "\fpropertyName,value\noneroster.version,1.2\n",
                 "ФИО;Мать;Отец;Телефон\nКим Ян;Ким Ада 8-900-123-45-67;Ким Лев;папа +375 29 1234567, 2-34-56\n",
                 "ФИО;Дата рождения;Класс;Родитель\nКим Ада;05.05.2014;6А;Ким Ия\nКим Ян;01.02.13;6 б;Ким Ия\n"):
        write("lists", text.encode())
    write("lists", (pathlib.Path(__file__).resolve().parents[2] / "deploy/school.json").read_bytes())


def write_tables():
    for path in (TESTS / "documents" / "saved").iterdir():
        write("tables", path.read_bytes())
    for text in ("Список 5А\nУченик;;Мать;Д.р.;Класс\nФамилия;Имя;;;\nКим;Ян;Ким Ада и Ли Ян, тел. 123;7.3.15;5 а\nИтого 1",
                 'Предмет: Труд\nФИО\tСентябрь\t\t1 четв.\n\t2\t9\n"Г1азиев И."\tн\t5/4\t5\n',
                 "<html><table><tr><td rowspan=2>ФИО<td colspan=2>&#1071;<tr><td>a<br>b</table>",
                 "<Workbook><Worksheet Name='a'><Row Index='2'><Cell MergeAcross='1'><Data>a</Data></Cell></Row>"
                 "</Worksheet></Workbook>",
                 "<worksheet><cellXfs><xf numFmtId='14'/></cellXfs><si><t>a</t></si><d><row><c r='B1' t='s'><v>0</v></c>"
                 "<c s='0'><v>42156</v></c></row></d><mergeCell ref='B1:C2'/></worksheet>"):
        write("tables", text.encode())


def write_notes(node):
    asked = proof_pb2.GetProofRequest(school=node.school).SerializeToString()
    answer = proof_pb2.GetProofResponse.FromString(
        node.channel("auditor").unary_unary("/zhurnal.v1.JournalService/GetProof")(asked))
    alarm = "zhurnal/alarm/v1\nword lost\nentry 2\ndiffering 1\nheld 2\nseen 3\nraised 4\n"
    for note in (answer.checkpoint, alarm + answer.checkpoint):
        write("notes", f"{answer.keys[-1]}\n\0{note}".encode())


def write_copies():
    """The first byte is as in fuzz_copies.c."""
    row = struct.pack("<Q32sQ", SCHOOL_ID, bytes(32), 5)
    for seed in (b"\x04", b"\x04" + 2 * row, b"\x00zhurnal listed 1" + row + bytes(4), b"\x01hello",
                 b"\x05" + bytes(80 + 24 + 5 + 17), b"\x02\x00\x00hello", b"\x02\x79\x01hello"):
        write("copies", seed)
    sealed = b"\x09" + struct.pack("<Q", 41) + b"\x10\x01\x2a\x14" + bytes(16) + b"text"
    for kept in (0, 1):  # Two parts with a text, and field 12.
        write("leaf", bytes([kept]) + 2 * (bytes([0x1a, len(sealed)]) + sealed) + b"\x62\x20" + bytes(32))


def main():
    write("rows", bytes([40, 255, 0, 5, 0, 1, 0, 0x80, 1, 0]))
    write_copies()
    write_tables()
    write_lists()
    known = write_requests()
    write_journal()
    write_pages()
    write_lessons()
    write_markup()
    for seed in (b"\0ht9aa-k45jh-pp0tf-r1gpg-9kp7c-90jm8-yb02b-cesr0", b"\1\2\0\0\0\x1a\0", b"\2\x1a\3a:1", b"\3\0\x1a\3a:1",
                 b"\4\0[::1]:7400", b"\4\2journal.example:8443", b"\5\x32\3\x1a\1a"):
        write("pairing", seed)
    for text in ("parent@почта.рф", "https://журнал.рф:8443/s/77/#/notices", "550 5.1.1 no such user",
                 "form to={digits}&m=%20{text}\n&a", 'json {"to":"{to}","m":"\\n{text}"}\n"',
                 "https://push.example/a?b=%2f BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkN"
                 "toIAiw4 BTBZMqHH6r4Tts7J_aSIgg",
                 "smtp = smtp://m:587\nsender = a@b.ru\nlogin = a\npassword = #b\nsms = https://s/\n"):
        write("mail", text.encode())
    write("printout", f"paper=diary.41.20261123.12.1.9\n> zhurnal/{32 * 'a'}/77/1\n9\n{43 * 'A'}=\n\n— zhurnal/{32 * 'a'} {91 * 'A'}=\n".encode())
    with tempfile.TemporaryDirectory() as here, Node(pathlib.Path(here) / "node") as node:
        for record in node.replay(from_index=1, limit=3):
            write_entry(record.entry)
            write_answers(record.entry)
        write_calls(known, node.mark(5).SerializeToString())
        write_notes(node)
        write_backup(node)
        write_files(node)


main()
