"""The record of reads on three real nodes: what gets into it, who may ask it, and what it answers."""
import datetime
import importlib
import json
import pathlib
import sys
import tempfile

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
import alone  # noqa: E402
from alone import (CLASS, DEPUTY, FIRST_DAY, HEAD, PAGE_ID, PUPIL, ROOT, SECOND_PUPIL, SECRETARY, TEACHER,  # noqa: E402
                   WAIT_S, Count, entry_pb2, journal_pb2, page_pb2, refused, school_pb2)
import auditing  # noqa: E402
from cluster import await_leader, ctl, found, wait_for  # noqa: E402
import files  # noqa: E402
from files import OTHER_PARENT, OTHER_PUPIL, PARENT  # noqa: E402
from reading import HOUR_MS, ask, diary, lines, read, readers  # noqa: E402
from zhurnal.v1 import notice_pb2, report_pb2, report_pb2_grpc  # noqa: E402

NEWCOMER, TWIN, OTHER_SCHOOL = 40, 41, 78
# Each other method of the contract must leave a line. Add one here only if it gives out nothing of a school.
NOT_RECORDED = {"CompareBackup", "ReportCopy",
                "Append", "PutFile", "PutStatement", "Status", "ChangeMember", "ExchangeOrders", "SetLogKey"}
# A call that is here by mistake would show each parent as a reader of every child. calls.def names the others.
OF_EVERYBODY = {"GetRoster", "ListRows", "Replay"}
DENIED, INVALID = grpc.StatusCode.PERMISSION_DENIED, grpc.StatusCode.INVALID_ARGUMENT
count = Count()


def register(node, person, surname):
    request = node.request(SECRETARY, school_pb2.ROLE_SECRETARY)
    request.personal.add(subject=person, basis=entry_pb2.BASIS_LAW, text=surname)
    registered = request.draft.events.add(day=FIRST_DAY).person_registered
    registered.person, registered.surname_part = person, 1
    files.record(node, request)


def written(node):
    """A question waits until the node has written its lines."""
    assert wait_for(lambda: not ask(node, reader=1).members[0].failure)
    return lines(node.data / "reads")


def whole(node, **fields):
    """An answer for which no member was silent. A member's connection may take a while after a start."""
    def once():
        answer = ask(node, **{"limit": 1000, **fields})
        return answer if not any(member.failure for member in answer.members) else None
    return wait_for(once)


def page(node, person):
    return read(node, "GetPage", page_pb2.GetPageRequest(page=PAGE_ID), person)


def report(node, name, **arguments):
    request = report_pb2.RunReportRequest(actor=entry_pb2.Actor(person=DEPUTY), school=node.school, name=name)
    for key, value in arguments.items():
        request.arguments.add(name=key, value=value)
    with node.channel("frontend") as channel:
        stub = report_pb2_grpc.ReportServiceStub(channel)
        return refused(files.patiently, lambda: list(stub.RunReport(request, timeout=WAIT_S)))[0]


def reads_at_all_members(nodes):
    first, second, third = nodes
    statuses = [diary(node, PUPIL, PARENT) for node in (first, first, first, second)]
    statuses += [diary(third, PUPIL, OTHER_PARENT), diary(third, OTHER_PUPIL, OTHER_PARENT), page(second, TEACHER)]
    assert statuses == ["OK"] * 4 + ["PERMISSION_DENIED", "OK", "OK"], statuses
    answer = whole(third, pupil=PUPIL)
    got = {(each.reader, each.call, each.status) for each in answer.reads if each.call != "ListReads"}
    count.expect("any member tells the reads at all members, and the refusals", got == {
        (PARENT, "GetDiary", "OK"), (OTHER_PARENT, "GetDiary", "PERMISSION_DENIED"), (TEACHER, "GetPage", "OK")}, got)
    hours = [int(line.time) // HOUR_MS for line in written(first) if line.call == "GetDiary"]
    count.expect("the same read gets one line an hour", hours and len(hours) == len(set(hours)), hours)
    answer = whole(first, pupil=OTHER_PUPIL)
    count.expect("the page of another class is not the pupil's",
                 readers(answer, "GetPage") == set() and readers(answer, "GetDiary") == {OTHER_PARENT})
    count.expect("the question is recorded too", readers(whole(first, pupil=PUPIL), "ListReads") == {HEAD})
    summary = [each for each in whole(first, pupil=PUPIL, summary=True).reads if each.reader == PARENT]
    count.expect("a summary joins the members", len(summary) == 1 and summary[0].days and
                 summary[0].reader_role == school_pb2.ROLE_GUARDIAN, summary)


def who_stood_on_the_page(node):
    register(node, NEWCOMER, "Новикова")
    page(node, DEPUTY)
    page(node, TEACHER)
    enrolled = node.request(SECRETARY, school_pb2.ROLE_SECRETARY)
    enrolment = enrolled.draft.events.add(day=FIRST_DAY).pupil_enrolled
    enrolment.pupil, enrolment.class_id = NEWCOMER, CLASS
    files.record(node, enrolled)
    page(node, TEACHER)
    answer = whole(node, pupil=NEWCOMER)
    count.expect("a page counts from the pupil's coming, also within the hour", readers(answer, "GetPage") == {TEACHER})
    count.expect("the answer names the pupil", answer.pupil_name == "Новикова", answer.pupil_name)

    register(node, TWIN, "Новикова\tА")
    assert read(node, "GetPerson", journal_pb2.GetPersonRequest(person=TWIN), DEPUTY) == "OK"
    before = readers(whole(node, pupil=NEWCOMER), "GetPerson")
    merged = node.request(SECRETARY, school_pb2.ROLE_SECRETARY)
    merge = merged.draft.events.add(day=FIRST_DAY).persons_merged
    merge.person, merge.dropped = NEWCOMER, TWIN
    files.record(node, merged)
    count.expect("a merge brings the reads of the dropped id",
                 before == set() and readers(whole(node, pupil=NEWCOMER), "GetPerson") == {DEPUTY})


def wider_and_narrower_reads(node):
    mark = node.mark(5)
    files.record(node, mark)
    history = journal_pb2.GetHistoryRequest(ref={"entry_id": mark.draft.entry_id, "event": 2})
    assert read(node, "GetHistory", history, DEPUTY) == "OK"
    assert read(node, "ListPersons", journal_pb2.ListPersonsRequest(surname="Новик"), SECRETARY) == "OK"
    assert read(node, "GetRoster", journal_pb2.GetRosterRequest(), SECRETARY) == "OK"
    assert report(node, "absences", **{"class": CLASS, "from": 20260901, "to": 20260902}) == grpc.StatusCode.OK
    # This report has no parameter `pupil`, so the argument must not hide that it shows everybody.
    assert report(node, "absent", day=20260901, pupil=999) == grpc.StatusCode.OK
    list(node.replay())
    list(node.replay("operator"))
    auditing.output(auditing.caller([node])("backup", "save", node.data.parent / "saved.backup", "--clear"))
    calls = {pupil: {(each.call, each.certificate) for each in whole(node, pupil=pupil).reads if each.status == "OK"}
             for pupil in (PUPIL, SECOND_PUPIL, NEWCOMER, OTHER_PUPIL)}

    def about(method, certificate="frontend/f"):
        return {pupil for pupil in calls if (method, certificate) in calls[pupil]}
    count.expect("the history of a mark is its pupil's alone", about("GetHistory") == {PUPIL})
    count.expect("a search counts for those whom it has found", about("ListPersons") == {NEWCOMER})
    count.expect("a report of a class counts for it", about("RunReport/absences") == {PUPIL, SECOND_PUPIL, NEWCOMER})
    count.expect("a roster, a report, a replay and a backup count for everybody", set(calls) == about("GetRoster")
                 == about("RunReport/absent") == about("Replay", "auditor/a") == about("SaveBackup", "auditor/a"))
    count.expect("an operator's replay has nothing of a pupil", about("Replay", "operator/o") == set())


def files_of_homework(node):
    own, common = files.content(1), files.content(2)
    files.give(node, common)
    files.put(node, own)
    request = node.mark(5)
    held = request.draft.events[0]
    homework = request.draft.events.add(day=held.day).homework_set
    homework.lesson, homework.text = held.lesson_held.lesson, "§ 13"
    homework.pupils.append(PUPIL)
    homework.attachments.add(name="задачи.pdf", sha256=files.digest(own), size=len(own))
    files.record(node, request)
    files.get(node, common, SECOND_PUPIL)
    files.get(node, own, PARENT)
    count.expect("a file counts for a pupil if it is for that pupil alone",
                 readers(whole(node, pupil=PUPIL), "GetFile") == {PARENT} and
                 readers(whole(node, reader=SECOND_PUPIL), "GetFile") == {SECOND_PUPIL})


def single_openings(nodes):
    photos = [files.photo(seed, 100) for seed in (1, 2)]
    files.hand_in(nodes[0], files.want_photos(nodes[0]), *photos)
    for data in (*photos, photos[0]):
        files.get(nodes[1], data, DEPUTY)
    hours = [int(line.time) // HOUR_MS for line in written(nodes[1])
             if (line.call, line.object) == ("GetFile", f"person:{PUPIL}") and line.person == str(DEPUTY)]
    count.expect("each photo of a pupil gets its own line, once an hour",
                 len(hours) == 2 or len(set(hours)) == 2, hours)
    got = {(each.reader, each.call) for each in whole(nodes[0], pupil=PUPIL, call="GetFile").reads}
    count.expect("all members search for one call", got == {(PARENT, "GetFile"), (DEPUTY, "GetFile")}, got)
    count.expect_refused("a call has a short name", INVALID, "GetFile",
                         refused(lambda: ask(nodes[0], pupil=PUPIL, call="x" * 99)))


def notices(node):
    """More parents subscribe than an answer about persons has lines."""
    parents = range(1000, 1070)
    linked = node.request(SECRETARY, school_pb2.ROLE_SECRETARY)
    for parent in parents:
        link = linked.draft.events.add(day=FIRST_DAY).guardian_linked
        link.guardian, link.pupil, link.guardian_kind = parent, PUPIL, 1
    files.record(node, node.persons(parents))
    files.record(node, linked)
    with node.channel("frontend") as channel:
        for parent in parents:
            request = node.request(parent, school_pb2.ROLE_GUARDIAN)
            request.personal.add(subject=parent, basis=entry_pb2.BASIS_CONSENT, text=f"{parent}@example.org")
            wish = request.draft.events.add(day=FIRST_DAY).subscription_set
            wish.channel, wish.address_part, wish.code = notice_pb2.NOTICE_CHANNEL_EMAIL, 1, "1"
            wish.topics.append(notice_pb2.NOTICE_TOPIC_MARK)
            after = alone.append_surely(channel, request).index
        asked = notice_pb2.ListNoticesRequest(school=node.school, after_index=after,
                                              min_index=files.record(node, node.mark(4)))
        files.patiently(alone.call, channel, "/zhurnal.v1.NoticeService/ListNotices", asked)
    count.expect("a notice is a read by its subscriber, of its pupil alone",
                 readers(whole(node, pupil=PUPIL), "ListNotices") == set(parents) and
                 readers(whole(node, pupil=SECOND_PUPIL), "ListNotices") == set())


def texts_stay_out(node):
    forged = "ivanov\n1\tauditor/forged\t77\t0\t-\t0\tGetDiary\tperson:9\t1\tOK\n"
    assert diary(node, SECOND_PUPIL, DEPUTY, session=forged) == "OK"
    report(node, forged, ivanov=1)
    refused(lambda: ask(node, certificate="ivanov"))
    record = written(node)
    count.expect("no text of a caller gets into the record",
                 not any(word in str(record) for word in ("ivanov", "forged")) and
                 any(line.session != "0" and line.object == f"person:{SECOND_PUPIL}" for line in record))


def every_method_leaves_a_line(node):
    """The requests name only the school, so many are refused. A new certificate keeps the earlier lines out."""
    tls = node.data.parent / "walker"
    ctl("cert", "issue", "--tls", node.tls, "--auditor", "walker", "--out", tls)
    modules = [importlib.import_module(f"zhurnal.v1.{path.stem}_pb2") for path in ROOT.glob("proto/zhurnal/v1/*.proto")]
    methods = [method for module in modules for service in module.DESCRIPTOR.services_by_name.values()
               for method in service.methods]
    offered = set()
    with alone.Node.channel(node, "auditor", tls) as channel:
        for method in methods:
            request = method.input_type._concrete_class()
            if "school" in method.input_type.fields_by_name:
                request.school = node.school
            if method.name == "WatchChanges":
                request.after_index = 1
            stream = channel.unary_stream(f"/{method.containing_service.full_name}/{method.name}")

            def first_message(stream=stream, request=request):
                answer = stream(request.SerializeToString(), timeout=WAIT_S)
                next(answer, None)
                answer.cancel()
            if refused(files.patiently, first_message)[0] != grpc.StatusCode.UNIMPLEMENTED:
                offered.add(method.name)
    recorded = {line.call for line in written(node) if line.certificate == "auditor/walker"}
    expected = offered - NOT_RECORDED
    count.expect("each method that reads leaves a line", len(expected) > 30 and recorded == expected,
                 recorded ^ expected)
    wide = {line.call for line in written(node) if line.certificate == "auditor/walker" and line.object == "school"
            and line.status == "OK"}
    count.expect("no other call counts as a read of every pupil", wide == OF_EVERYBODY, wide)


def who_may_ask(node):
    for person in (DEPUTY, SECRETARY, TEACHER, PARENT, PUPIL):
        count.expect_refused(f"person {person} may not ask", DENIED, "head",
                             refused(lambda person=person: ask(node, person=person, pupil=PUPIL)))
    for school in (OTHER_SCHOOL, 0):
        count.expect_refused(f"the head may not ask for school {school}", DENIED, "certificate",
                             refused(lambda school=school: ask(node, school=school, certificate="a")))
    assert read(node, "GetDiary", page_pb2.GetDiaryRequest(school=OTHER_SCHOOL, pupil=PUPIL), who="auditor") != "OK"
    schools = [{each.school for each in whole(node, certificate="a", **fields).reads}
               for fields in ({}, {"who": "operator", "school": 0})]
    count.expect("the head sees nothing of another school",
                 OTHER_SCHOOL not in schools[0] and OTHER_SCHOOL in schools[1])
    names = [str(whole(node, who=who, school=0, pupil=NEWCOMER)) for who in ("auditor", "operator")]
    count.expect("an operator gets no names", ["_name" in text for text in names] == [True, False])
    for word, fields in (("pupil", {}), ("token", {"pupil": PUPIL, "token": "x"}),
                         ("limit", {"pupil": PUPIL, "limit": 1001}), ("limit", {"pupil": PUPIL, "limit": 2**32 - 1}),
                         ("period", {"pupil": PUPIL, "from_ms": 2, "to_ms": 1}),
                         ("period", {"pupil": PUPIL, "to_ms": -1}), ("certificate", {"certificate": "a\tb"})):
        count.expect_refused(f"{fields} is refused", INVALID, word, refused(lambda fields=fields: ask(node, **fields)))


def pages(nodes):
    everything = whole(nodes[0], reader=DEPUTY).reads
    joined, token = [], ""
    for turn in range(len(everything) + 1):
        answer = whole(nodes[turn % 3], reader=DEPUTY, limit=2, token=token)
        joined, token = joined + list(answer.reads), answer.next_token
        if not token:
            break
    count.expect("pages from any members give the whole list", len(joined) > 4 and joined == list(everything))
    oldest = everything[-1].time_ms
    times = {each.time_ms for each in whole(nodes[0], reader=DEPUTY, from_ms=oldest, to_ms=oldest).reads}
    count.expect("a period includes both its ends", times == {oldest})


def command(nodes):
    run = auditing.caller(nodes)
    said = auditing.output(run("reads", "--pupil", NEWCOMER))
    summary = auditing.output(run("reads", "--reader", "a", "--summary", "--as", "operator"))
    count.expect("an operator's summary has ids and schools", "person 9 [school 78]" in summary and "days" in summary)
    time_ms = next(each.time_ms for each in whole(nodes[0], pupil=NEWCOMER).reads if each.call == "GetPage")
    local = datetime.datetime.fromtimestamp(time_ms // 1000, datetime.timezone(datetime.timedelta(hours=3)))
    row = next(line for line in said.splitlines() if "5А Математика" in line and " page " in line)
    count.expect("the table has names, words and the school's time", "Новикова (40)" in said and "UTC+03:00" in said and
                 row.startswith(f"{local:%Y-%m-%d %H:%M}") and "subject teacher" in row, row)

    def has_row(*words):
        return row.split() in [line.split() for line in auditing.output(run("reads", *words)).splitlines()]
    day, before = f"{local:%Y%m%d}", f"{local - datetime.timedelta(days=2):%Y%m%d}"
    count.expect("the period is in the school's days",
                 has_row("--pupil", NEWCOMER, "--from", day, "--to", day) and
                 "No such read" in auditing.output(run("reads", "--pupil", NEWCOMER, "--to", before)))
    count.expect("a pupil is found by name", has_row("--pupil", "Новик", "--school", nodes[0].school))
    answer = json.loads(auditing.output(run("reads", "--reader", PARENT, "--limit", 1, "-o", "json")))
    count.expect("JSON is the answer of the call", [each["reader"] for each in answer["reads"]] == [str(PARENT)])
    for words, code, word in ((["reads"], 2, "--pupil"), (["reads", "--pupil", 999], 1, "no person 999"),
                              (["reads", "--pupil", "Новик"], 2, "--school"),
                              (["reads", "--pupil", PUPIL, "--to", 20261131], 2, "not a valid date"),
                              (["reads", "--pupil", PUPIL, "--from", "2026-09-01"], 2, "20261123")):
        ended = run(*words)
        count.expect(f"{words} says what is wrong", ended[0] == code and word in ended[2], ended)

    nodes[1].kill()
    code, said, errors = run("reads", "--pupil", PUPIL, "--all")
    count.expect("a silent member is named, beside the reads of the others",
                 code == 3 and "member a2" in errors and "diary" in said, errors)


def main():
    with tempfile.TemporaryDirectory() as directory:
        nodes = found(pathlib.Path(directory))
        try:
            files.found_school(await_leader(nodes))
            reads_at_all_members(nodes)
            for part in (who_stood_on_the_page, wider_and_narrower_reads, files_of_homework, texts_stay_out,
                         every_method_leaves_a_line, who_may_ask):
                part(nodes[0])
            notices(nodes[0])
            pages(nodes)
            single_openings(nodes)
            command(nodes)
        finally:
            for node in nodes:
                node.__exit__()
    return count.end()


sys.exit(main())
