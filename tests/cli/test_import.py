"""zhurnalctl import: the example school of deploy/ comes into the journal once, from JSON or from CSV. A faulty file
changes nothing, and each faulty line is named."""
import copy
import csv
import datetime
import json
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import PAGE, ROOT, WAIT_S, Count, Node, append, call
from alone import cluster_pb2, entry_pb2, journal_pb2, lesson_pb2, page_pb2, school_pb2
from relay import kill_after_appends
from waits import wait_for
from zhurnal.v1 import report_pb2

EXAMPLE = ROOT / "deploy" / "school.json"


class Import:
    """Imports into one node, and counts the events that were recorded."""

    def __init__(self, node, here):
        self.node, self.file = node, here / "school.json"
        self.other = "127.0.0.1:1"  # Another node, which does not answer.

    def write(self, tables):
        """A line for each row, so that a line number names one."""
        self.file.write_text("{\n" + ",\n".join(
            f'"{name}": [\n' + ",\n".join(json.dumps(row, ensure_ascii=False) for row in rows) + "\n]"
            for name, rows in tables.items()) + "\n}\n", encoding="utf-8")

    def command(self, path, *options, who="frontend"):
        return ["zhurnalctl", "--endpoint", f"{self.other},127.0.0.1:{self.node.port}", "--tls", self.node.data / "tls",
                "--as", who, "import", path, "--school", str(self.node.school), *options]

    def run(self, source, *options, who="frontend"):
        """source: the tables, or a path."""
        if isinstance(source, dict):
            self.write(source)
            source = self.file
        ended = subprocess.run(self.command(source, *options, who=who), capture_output=True, text=True,
                               timeout=WAIT_S * 2, check=False)
        return ended.returncode, ended.stdout, ended.stderr

    def recorded(self, source):
        code, said, errors = self.run(source)
        return int(said.splitlines()[-1].split()[0]) if code == 0 else errors


def recorded_events(node):
    return [event for record in node.replay()
            for event in entry_pb2.Draft.FromString(entry_pb2.Entry.FromString(record.entry).draft).events]


def write_csv(tables, directory):
    """As Russian Excel does: a byte order mark, semicolons, CRLF, and dates such as 01.09.2026."""
    def cell(value):
        text = " ".join(value) if isinstance(value, list) else str(value)
        return re.sub(r"^(\d{4})-(\d\d)-(\d\d)$", r"\3.\2.\1", text)

    directory.mkdir()
    for name, rows in tables.items():
        columns = list(dict.fromkeys(column for row in rows for column in row))
        with open(directory / f"{name}.csv", "w", encoding="utf-8-sig", newline="") as file:
            writer = csv.DictWriter(file, columns, delimiter=";")
            writer.writeheader()
            for row in rows:
                writer.writerow({key: cell(value) for key, value in row.items()})


def faults(count, importer, tables):
    # The node has just been started again, and adds a record of its own when it begins to lead.
    wait_for(lambda: importer.node.status().groups[0].role == cluster_pb2.NODE_ROLE_LEADER)
    importer.node.await_applied()
    before = importer.node.last_index()
    wrong = copy.deepcopy(tables)
    wrong["users"][1]["birthDate"] = "2015-02-30"
    wrong["enrollments"][2]["userSourcedId"] = "nobody"
    wrong["enrollments"].append({"classSourcedId": "5b", "userSourcedId": "p-3", "role": "student"})
    wrong["classes"][1]["sourcedId"] = "5a"
    code, _, said = importer.run(wrong)
    lines = importer.file.read_text(encoding="utf-8").splitlines()
    for what, text in (("birthDate is not a date", '"2015-02-30"'),
                       ("userSourcedId names nothing in users", '"nobody"'),
                       ("the sourcedId 5a is taken", '"5Б"')):
        number = next(i for i, line in enumerate(lines, 1) if text in line)
        count.expect(f"the line is named: {what}", f"{importer.file}:{number}: {what}" in said, said)
    count.expect("a faulty file ends with 1", code == 1 and "nothing was recorded" in said, code)
    twice = copy.deepcopy(tables)
    twice["enrollments"].append({"classSourcedId": "5b", "userSourcedId": "p-3", "role": "student"})
    code, _, said = importer.run(twice)
    count.expect("a pupil in two classes is a fault", code == 1 and "in another class too" in said, said)
    for what, table, row, sentence in (
            ("two subgroups of one class", "classes",
             {"sourcedId": "new", "classType": "scheduled", "courseSourcedId": "mathematics", "classSourcedId": "5a"},
             "the class has a page in this subject already"),
            ("a teacher named twice", "enrollments", tables["enrollments"][8], "the file has this twice: see "),
            ("a member of a group named twice", "enrollments", tables["enrollments"][6],
             "the file has this twice: see "),
            ("a period without an id", "academicSessions",
             {"type": "semester", "startDate": "2026-09-01", "endDate": "2026-12-30"}, "sourcedId is empty")):
        wrong = copy.deepcopy(tables)
        wrong[table].append(row)
        code, _, said = importer.run(wrong)
        text = json.dumps(row, ensure_ascii=False)
        number = max(i for i, line in enumerate(importer.file.read_text(encoding="utf-8").splitlines(), 1) if text in line)
        count.expect(f"{what} is a fault", code == 1 and f":{number}: " in said and sentence in said, said)
    shared = copy.deepcopy(tables)
    shared["users"].append({"sourcedId": "7", "role": "student", "familyName": "Умаров"})
    shared["classes"].append({"sourcedId": "7", "classType": "homeroom", "title": "7А"})
    code, _, said = importer.run(shared)
    lines = importer.file.read_text(encoding="utf-8").splitlines()
    user, formed = (next(i for i, line in enumerate(lines, 1) if text in line) for text in ("Умаров", "7А"))
    count.expect("a person and a class of one number are a fault, with both lines",
                 code == 1 and f":{formed}: a person and a class have" in said and f":{user}\n" in said, said)
    count.expect("faulty files change nothing", importer.node.last_index() == before, before)


def first_run(count, importer, tables):
    code, said, errors = importer.run(tables, "--found", who="founder")
    count.expect("the founder records the school and its head", code == 0 and "are in the journal" in said, errors)
    before = importer.node.last_index()
    code, said, errors = importer.run(tables, "--dry-run")
    count.expect("--dry-run shows what there is to record", code == 0 and "persons" in said, said, errors)
    count.expect("--dry-run records nothing", importer.node.last_index() == before)
    recorded = importer.recorded(EXAMPLE)
    count.expect("the front end records the rest", isinstance(recorded, int) and recorded > 50, recorded)


def second_run(count, importer, tables, here):
    before = importer.node.last_index()
    count.expect("a second run records nothing", importer.recorded(tables) == 0)
    write_csv(tables, here / "csv")
    recorded = importer.recorded(here / "csv")
    count.expect("the same school from CSV files is the same", recorded == 0, recorded)
    code, _, errors = importer.run(tables, "--found", who="founder")
    count.expect("the founder may run it again", code == 0, errors)
    count.expect("the log has not grown", importer.node.last_index() == before)


def beside_a_node_that_is_behind(count, importer, tables, behind):
    """It does not have the school yet, and is the first that is asked."""
    off = importer.other
    with Node(behind) as other:
        importer.other = f"127.0.0.1:{other.port}"
        recorded = importer.recorded(tables)
        count.expect("nor if another node lacks the newest entries", recorded == 0, recorded)
    importer.other = off


def rewritten(directory, name, change):
    """The CSV files again, one of them changed as its text."""
    path = directory / f"{name}.csv"
    kept = path.read_bytes()
    path.write_bytes(change(kept.decode("utf-8-sig")))
    return path, kept


def as_people_save_them(count, importer, here):
    """What spreadsheets and people make of a file is read as it is meant, or refused with the reason."""
    directory = here / "csv"
    same = {
        "Windows-1251": ("users", lambda text: text.encode("cp1251")),
        "tabs": ("users", lambda text: text.replace(";", "\t").encode()),
        "a line for Excel": ("users", lambda text: ("sep=;\r\n" + text).encode()),
        "empty rows": ("users", lambda text: (text + ";;;;;;\r\n  \r\n\r\n;;;;;;\r\n").encode()),
        "spaces": ("users", lambda text: text.replace(";", " ; ").encode()),
        "no-break spaces": ("users", lambda text: text.replace("Малика", "\u00a0Малика\u00a0").encode()),
        "column names in capitals": ("users", lambda text: text.replace("familyName", "FamilyName").encode()),
        "no separators behind the last cell": ("users", lambda text: re.sub(r";+(?=\r\n)", "", text).encode()),
        "Windows-1251 with few letters": ("orgs", lambda text: re.sub(
            "МБОУ.*Верхнее»", "МОУ «СОШ №5»", text).encode("cp1251")),
        "line ends of an old Mac": ("users", lambda text: text.replace("\r\n", "\r").encode()),
        "a year of two digits": ("users", lambda text: text.replace("07.03.2015", "07.03.15").encode()),
        "a title": ("users", lambda text: ("Список\r\n" + text).encode()),
        "UTF-16": ("users", lambda text: text.encode("utf-16")),
    }
    for what, (name, change) in same.items():
        path, kept = rewritten(directory, name, change)
        recorded = importer.recorded(directory)
        count.expect(f"{what}: the same school", recorded == 0, recorded)
        path.write_bytes(kept)
    refused = {
        "two columns of one name": ("users", lambda text: text.replace("givenName", "familyName", 1).encode(),
                                    "users.csv:1: two columns have the name familyName"),
        "a cell without a column": ("users", lambda text: text.replace("07.03.2015;", "07.03.2015;;", 1).encode(),
                                    "users.csv:8: the line has 8 fields, and the first line 7"),
        "damaged UTF-8": ("users", lambda text: text.encode().replace("Ислам".encode(), "Ислам".encode()[:-1]),
                          "users.csv:8: the file is in UTF-8, but this line is damaged"),
    }
    before = importer.node.last_index()
    for what, (name, change, sentence) in refused.items():
        path, kept = rewritten(directory, name, change)
        code, _, said = importer.run(directory)
        count.expect(f"{what}: refused, with the reason", code == 1 and sentence in said, said)
        path.write_bytes(kept)
    path, kept = rewritten(directory, "users", lambda text: text.replace("birthDate", "birthday").encode())
    code, _, said = importer.run(directory)
    count.expect("a column that is not read is named", code == 0 and "not read: users.birthday" in said, said)
    path.write_bytes(kept)
    notepad = here / "notepad.json"
    notepad.write_text(EXAMPLE.read_text(encoding="utf-8"), encoding="utf-8-sig")
    recorded = importer.recorded(notepad)
    count.expect("JSON from Notepad: the same school", recorded == 0, recorded)
    count.expect("none of this has changed the journal", importer.node.last_index() == before)


def what_changed(count, importer, tables):
    tables["users"].append({"sourcedId": "p-5", "role": "student", "familyName": "Умаров"})
    tables["enrollments"].append({"classSourcedId": "5a", "userSourcedId": "p-5", "role": "student"})
    recorded = importer.recorded(tables)
    count.expect("a new pupil is registered and enrolled, and nothing else happens", recorded == 2, recorded)
    tables["users"][-1]["familyName"] = "Умарова"
    recorded = importer.recorded(tables)
    count.expect("a changed name is recorded", recorded == 1, recorded)
    recorded = importer.recorded(tables)
    count.expect("  once", recorded == 0, recorded)
    tables["users"][-1]["familyName"] = "Умаров"
    recorded = importer.recorded(tables)
    count.expect("  and an old file does not bring the old one back", recorded == 0, recorded)
    days = {"startDate": "2027-05-27", "endDate": "2027-06-25", "grades": "9"}
    tables["academicSessions"] += [{"sourcedId": kind, "type": kind, **days} for kind in ("exam", "overall")]
    recorded = importer.recorded(tables)
    count.expect("exams and the overall mark come after the last lesson", recorded == 2, recorded)


def today():
    """The school's, and not before its year begins."""
    moscow = datetime.timezone(datetime.timedelta(hours=3))
    return max(int(datetime.datetime.now(moscow).strftime("%Y%m%d")), 20260901)


def hours_changed(count, importer, tables):
    """In the file, then by the head in the portal. Lessons that were held keep their hours."""
    old = copy.deepcopy(tables)
    tables["timetable"][0]["slot"] = 3
    tables["bells"][0]["startTime"] = "08:00"
    before = today()
    recorded = importer.recorded(tables)
    count.expect("a changed timetable and changed bells are recorded anew", recorded == 2, recorded)
    changes = recorded_events(importer.node)[-2:]
    count.expect("  from today on", all(before <= event.day <= today() for event in changes), changes)
    head = next(event.role_granted.person for event in recorded_events(importer.node) if event.HasField("role_granted"))
    request = importer.node.request(head, school_pb2.ROLE_HEAD)
    request.draft.events.extend(changes)
    bells, timetable = request.draft.events
    del bells.bell_schedule_set.bells[1:]
    timetable.timetable_set.hours[0].slot = 2
    append(importer.node.channel("frontend"), request)
    for what, file in (("same", tables), ("one before", old)):
        recorded = importer.recorded(file)
        count.expect(f"  the {what} does not undo what the head changed since", recorded == 0, recorded)


def days_of(node, kind):
    """The day of each event of this kind, by its person."""
    return {getattr(event, kind).pupil: event.day for event in recorded_events(node) if event.HasField(kind)}


def hold_lesson(node):
    """A lesson of mathematics in 5А."""
    events = recorded_events(node)
    opened = next(event.page_opened for event in events if event.HasField("page_opened"))
    teacher = next(event.teaching_assigned.teacher for event in events if event.HasField("teaching_assigned"))
    request = node.request(teacher, school_pb2.ROLE_SUBJECT_TEACHER)
    held = request.draft.events.add(day=20260902).lesson_held
    held.lesson, held.page, held.slot, held.topic = 4, opened.page, 1, "Дроби"
    append(node.channel("frontend"), request)


def moved(count, importer, tables):
    """To another class, in the portal."""
    classes = {event.class_formed.letter: event.class_formed.class_id for event in recorded_events(importer.node)}
    request = importer.node.request(next(
        event.role_granted.person for event in recorded_events(importer.node)
        if event.role_granted.role == school_pb2.ROLE_SECRETARY), school_pb2.ROLE_SECRETARY)
    move = request.draft.events.add(day=today()).pupil_moved
    move.pupil, move.from_class, move.to_class = 101, classes["А"], classes["Б"]
    append(importer.node.channel("frontend"), request)
    count.expect("who was moved in the journal is not moved back", importer.recorded(tables) == 0)
    row = next(row for row in tables["enrollments"] if row["userSourcedId"] == "101")
    row["classSourcedId"] = "5b"
    recorded = importer.recorded(tables)
    count.expect("  and the file may say so", recorded == 0, recorded)


def enrolments(count, importer, tables):
    """beginDate and endDate hold. Without them, a pupil who comes late was not there when lessons were held."""
    def add(number, where, **days):
        tables["users"].append({"sourcedId": str(number), "role": "student", "familyName": "Исаев"})
        tables["enrollments"].append({"classSourcedId": where, "userSourcedId": str(number), "role": "student", **days})

    hold_lesson(importer.node)
    add(101, "5a")
    add(102, "5b")
    add(103, "5a", beginDate="2026-09-15", endDate="2026-10-15")
    add(104, "5a", endDate="2026-10-15")
    add(105, "5a", endDate="2027-05-26")
    tables["enrollments"].append({"classSourcedId": "5-english-1", "userSourcedId": "103", "role": "student",
                                  "beginDate": "2026-09-20", "endDate": "2026-10-01"})
    before = today()
    recorded = importer.recorded(tables)
    count.expect("pupils come during the year", recorded == 14, recorded)
    came, left = days_of(importer.node, "pupil_enrolled"), days_of(importer.node, "pupil_left")
    count.expect("  from today on, where lessons were held", before <= came[101] == came[105] <= today(), came)
    count.expect("  from the first day on, where none was", came[102] == 20260901, came)
    count.expect("  from beginDate on, in class and group",
                 (came[103], days_of(importer.node, "group_joined")[103]) == (20260915, 20260920), came)
    count.expect("  and leave at endDate", left == {103: 20261015, 104: 20261015}, left)
    count.expect("  also a group", days_of(importer.node, "group_left") == {103: 20261001})
    count.expect("  once", importer.recorded(tables) == 0)
    next(row for row in tables["enrollments"] if row["userSourcedId"] == "102")["endDate"] = "2026-12-01"
    next(row for row in tables["enrollments"] if row["classSourcedId"] == "5b-mathematics")["endDate"] = "2026-12-01"
    recorded = importer.recorded(tables)
    count.expect("an endDate that is added later holds too", recorded == 2, recorded)
    count.expect("  once", importer.recorded(tables) == 0)
    tables["enrollments"].append({"classSourcedId": "5-english-1", "userSourcedId": "102", "role": "student"})
    recorded = importer.recorded(tables)
    tables["enrollments"][-1]["endDate"] = "2026-12-10"
    count.expect("  and nobody leaves a group after the school", (recorded, importer.recorded(tables)) == (1, 0), recorded)
    moved(count, importer, tables)
    wrong = copy.deepcopy(tables)
    row = next(row for row in wrong["enrollments"] if row["userSourcedId"] == "105")
    row["classSourcedId"] = "5b"
    code, _, said = importer.run(wrong)
    text = json.dumps(row)
    number = next(i for i, line in enumerate(importer.file.read_text(encoding="utf-8").splitlines(), 1) if text in line)
    count.expect("another class is a question, which names its line", code == 1 and f":{number}: not recorded" in said, said)
    wrong = copy.deepcopy(tables)
    next(row for row in wrong["enrollments"] if row.get("beginDate") == "2026-09-20")["endDate"] = "2026-09-10"
    code, _, said = importer.run(wrong)
    count.expect("nobody leaves before he comes", code == 1 and "endDate is before the first day" in said, said)


def page_added(count, importer, tables):
    """Its lessons begin with it: nobody has missed any since September."""
    tables["classes"].append({"sourcedId": "5a-cultures", "classType": "scheduled", "courseSourcedId": "cultures",
                              "classSourcedId": "5a"})
    tables["timetable"].append({"classSourcedId": "5a-cultures", "weekday": 5, "slot": 6})
    before = today()
    recorded = importer.recorded(tables)
    [day] = [event.day for event in recorded_events(importer.node)[-recorded:] if event.HasField("timetable_set")]
    count.expect("a page that is added during the year has a timetable from its day on", before <= day <= today(), day)


def enrolment_voided(count, importer, tables):
    """In the portal. The file enrols the pupil again, unless he was put into another class."""
    node = importer.node
    classes = {event.class_formed.letter: event.class_formed.class_id for event in recorded_events(node)}
    tables["users"] += [{"sourcedId": str(number), "role": "student", "familyName": "Исаев"} for number in (111, 112)]
    recorded = importer.recorded(tables)
    for pupil, letters in ((111, "А"), (112, "АБ")):
        for letter in letters:
            request = node.request(person_with(node, school_pb2.ROLE_SECRETARY), school_pb2.ROLE_SECRETARY)
            enrolled = request.draft.events.add(day=today()).pupil_enrolled
            enrolled.pupil, enrolled.class_id = pupil, classes[letter]
            append(node.channel("frontend"), request)
            if letter == "А":
                void(node, today(), lesson_pb2.EventRef(entry_id=request.draft.entry_id, event=1))
    enrol(tables, "5a", 111, 112)
    recorded = recorded, importer.recorded(tables), importer.recorded(tables)
    count.expect("a pupil whose enrolment was voided can be enrolled again", recorded == (2, 1, 0), recorded)


def founded_again(count, importer, tables):
    """Whatever became of the school's name, its year and its head, --found appoints the head of the file."""
    def grants():
        return [event.role_granted.person for event in recorded_events(importer.node)
                if event.role_granted.role == school_pb2.ROLE_HEAD]

    def found(what, *persons):
        before, grown = grants(), importer.node.last_index()
        code, _, said = importer.run(tables, "--found", who="founder")
        new, grown = grants()[len(before):], importer.node.last_index() - grown
        count.expect(f"--found: {what}", code == 0 and new == list(persons) and grown == len(persons), new, grown, said)

    tables = copy.deepcopy(tables)
    tables["orgs"][0]["name"] = "Лицей"
    tables["academicSessions"][0]["startDate"] = "2026-08-31"
    [head] = grants()
    found("the school has another name, and the same head")
    request = importer.node.request()
    revoked = request.draft.events.add(day=today()).role_revoked
    revoked.person, revoked.role, revoked.last_day = head, school_pb2.ROLE_HEAD, 20260901
    append(importer.node.channel("founder"), request)
    found("a head who was dismissed is appointed again", head)
    tables["users"][0]["role"] = "teacher"
    tables["users"].append({"sourcedId": "555", "role": "head", "familyName": "Исаев"})
    found("a new head is appointed", 555)


def interrupted(count, importer, tables):
    """Killed after its first entry, the next run records the rest, and each thing once."""
    tables = copy.deepcopy(tables)
    new = [f"new-{i}" for i in range(3000)]
    tables["users"] += [{"sourcedId": each, "role": "student", "familyName": "Иванов"} for each in new]
    tables["enrollments"] += [{"classSourcedId": "5b", "userSourcedId": each, "role": "student"} for each in new]
    importer.write(tables)
    kill_after_appends(importer.command(importer.file), importer.node, 1)
    recorded = importer.recorded(tables)
    count.expect("after kill -9 the next run records the rest", isinstance(recorded, int) and recorded > 0, recorded)
    count.expect("  and the one after it nothing", importer.recorded(tables) == 0)
    events = recorded_events(importer.node)
    registered = [event.person_registered.person for event in events if event.HasField("person_registered")]
    enrolled = [event.pupil_enrolled.pupil for event in events if event.HasField("pupil_enrolled")]
    for what, ids in (("registered", registered), ("enrolled", enrolled)):
        count.expect(f"  each pupil is {what} once", len(ids) == len(set(ids)) > len(new), len(ids), len(set(ids)))


def journal_has_it(count, node):
    opened = next(event.page_opened for event in recorded_events(node) if event.HasField("page_opened"))
    request = page_pb2.GetPageRequest(school=node.school, page=opened.page, from_day=20260901, to_day=20260901)
    page = page_pb2.GetPageResponse.FromString(call(node.channel("auditor"), PAGE, request))
    shown = (page.class_name, page.subject_name, len(page.teachers), len(page.pupils))
    count.expect("a page has its class, subject, teacher and pupils", shown == ("5А", "Математика", 1, 3), shown)


# ---- the next school year ----

def year_of(first, grade):
    """The example school in the year that begins in `first`, with numbers for ids: pupils 101 …, teachers 201 …, the
    classes 51 and 52, and their pages 511 …"""
    text = EXAMPLE.read_text(encoding="utf-8").replace("2026/27", f"{first}/{first - 1999}")
    text = text.replace("2027", "next").replace("2026", str(first))
    text = re.sub(r'"(20..)-([1-4])"', r'"\1\2"', text.replace("next", str(first + 1)))
    text = re.sub(r'"([pt])-(\d)"', lambda found: f'"{dict(p=10, t=20)[found[1]]}{found[2]}"', text)
    for old, new in {"5a": 1, "5b": 2, "5a-mathematics": 11, "5b-mathematics": 12, "5-english-1": 13,
                     "p-4-cultures": 14}.items():
        text = text.replace(f'"{old}"', f'"{grade}{new}"')
    return json.loads(re.sub(r'"5(?=[АБ ])', f'"{grade}', text))


def enrol(tables, where, *users, role="student"):
    tables["enrollments"] += [{"classSourcedId": where, "userSourcedId": str(user), "role": role} for user in users]


def two_years(first=2025):
    """Between them 103 leaves the school, 106 comes into the first form, and a teacher comes too. The plan of 104 ends
    and 101 gets one."""
    old, new = year_of(first, 5), year_of(first + 1, 6)
    new["users"] = [user for user in new["users"] if user["sourcedId"] != "103"] + [
        {"sourcedId": "106", "role": "student", "familyName": "Умаров"},
        {"sourcedId": "203", "role": "teacher", "familyName": "Исаев"}]
    new["enrollments"] = [row for row in new["enrollments"] if row["userSourcedId"] != "103"]
    new["classes"].append({"sourcedId": "71", "classType": "homeroom", "title": "1А"})
    new["classes"].append({"sourcedId": "615", "classType": "scheduled", "courseSourcedId": "cultures",
                           "classSourcedId": "62"})
    next(row for row in new["classes"] if row["sourcedId"] == "614")["userSourcedId"] = "101"
    enrol(new, "71", 106)
    enrol(new, "71", 203, role="teacher")
    return old, new


def person_with(node, role):
    return next(event.role_granted.person for event in recorded_events(node) if event.role_granted.role == role)


def move(node, pupil, day, from_class, to_class):
    """In the portal. Returns what names the event."""
    request = node.request(person_with(node, school_pb2.ROLE_SECRETARY), school_pb2.ROLE_SECRETARY)
    moved = request.draft.events.add(day=day).pupil_moved
    moved.pupil, moved.from_class, moved.to_class = pupil, from_class, to_class
    append(node.channel("frontend"), request)
    return lesson_pb2.EventRef(entry_id=request.draft.entry_id, event=1)


def void(node, day, ref):
    request = node.request(person_with(node, school_pb2.ROLE_SECRETARY), school_pb2.ROLE_SECRETARY)
    voided = request.draft.events.add(day=day).entry_voided
    voided.ref.CopyFrom(ref)
    voided.reason = lesson_pb2.CORRECTION_REASON_SLIP
    append(node.channel("frontend"), request)


def teach(node, page, pupil, day, period):
    """A lesson with a mark, and the final mark."""
    request = node.request(201, school_pb2.ROLE_SUBJECT_TEACHER)
    held = request.draft.events.add(day=day).lesson_held
    held.lesson, held.page, held.slot, held.topic = day, page, 1, "Дроби"
    mark = request.draft.events.add(day=day).mark_set
    mark.pupil, mark.lesson, mark.slot = pupil, held.lesson, 1
    last = node.request(201, school_pb2.ROLE_SUBJECT_TEACHER)
    final = last.draft.events.add(day=day).final_mark_set
    final.pupil, final.page, final.period = pupil, page, period
    for each in (mark, final):
        each.mark.mark_kind, each.mark.number = lesson_pb2.MARK_KIND_NUMBER, 5
    for each in (request, last):
        append(node.channel("frontend"), each)


def read(node, method, **fields):
    """The answer without its index."""
    where = page_pb2 if hasattr(page_pb2, f"{method}Request") else journal_pb2
    answer = getattr(where, f"{method}Response").FromString(call(
        node.channel("auditor"), f"/zhurnal.v1.JournalService/{method}",
        getattr(where, f"{method}Request")(school=node.school, **fields)))
    answer.index = 0
    return answer


def last_year(node):
    """All that the journal shows of 2025/26."""
    days = {"from_day": 20250901, "to_day": 20260531}
    sheet = report_pb2.RunReportRequest(school=node.school, name="sheet")
    for name, value in (("class", 51), ("period", 20251)):
        sheet.arguments.add(name=name, value=value)
    answers = node.channel("auditor").unary_stream(
        "/zhurnal.v1.ReportService/RunReport", request_serializer=report_pb2.RunReportRequest.SerializeToString,
        response_deserializer=report_pb2.RunReportResponse.FromString)(sheet, timeout=WAIT_S)
    return {
        **{f"page {page}": read(node, "GetPage", page=page, **days) for page in (511, 512, 513, 514)},
        **{f"diary {pupil}": read(node, "GetDiary", pupil=pupil, **days) for pupil in (101, 102, 103, 104)},
        **{f"class {each}": read(node, "GetClass", class_id=each, period=20251) for each in (51, 52)},
        "sheet": [row for answer in answers for row in answer.rows],
    }


def moves_of(node):
    return sorted((event.day, moved.pupil, moved.from_class, moved.to_class) for event in recorded_events(node)
                  for moved in [event.pupil_moved] if event.HasField("pupil_moved"))


def shows_both_years(count, node, before):
    after = last_year(node)
    for what, shown in before.items():
        count.expect(f"  last year is as it was: {what}", shown == after[what], *((shown, after[what]) * (
            shown != after[what])))
    day = {"from_day": 20260902, "to_day": 20260902}
    pupils = {page: sorted(pupil.person for pupil in read(node, "GetPage", page=page, **day).pupils)
              for page in range(611, 616)}
    count.expect("  the new pages have their pupils, also where a plan has ended",
                 pupils == {611: [101], 612: [102, 104], 613: [101, 102], 614: [101], 615: [102, 104]}, pupils)
    for day_of, whose, pages in (
            (20250902, {"class_id": 52}, [512, 513, 514]), (20260902, {"class_id": 62}, [612, 613, 615]),
            (20250902, {"pupil": 104}, [512, 514]), (20260902, {"pupil": 104}, [612, 615]),
            (20250902, {"teacher": 202}, [513, 514]), (20260902, {"teacher": 202}, [613, 614])):
        listed = sorted(page.page for page in read(node, "ListPages", day=day_of, **whose).pages)
        count.expect(f"  only pages of that year on {day_of}: {whose}", listed == pages, listed)
    diary = read(node, "GetDiary", pupil=101, **day)
    count.expect("  a diary goes on in the new class", diary.class_name == "6А" and not diary.lessons, diary)
    hours = read(node, "GetTimetable", class_id=61, from_day=20260907, to_day=20260907).lessons
    count.expect("  and has its lessons, with their bells",
                 [(x.page.page, x.from_minute) for x in hours] == [(611, 510)], hours)


def nothing_moves_back(count, importer, old, new):
    node = importer.node
    move(node, 102, 20260910, 62, 61)
    before = moves_of(node)
    for what, file in (("the same file", new), ("last year's file", old)):
        recorded = importer.recorded(file)
        count.expect(f"  {what} changes nothing, also after a move in the portal", recorded == 0, recorded)
    next(row for row in old["enrollments"] if row["userSourcedId"] == "101")["classSourcedId"] = "52"
    code, _, errors = importer.run(old)
    count.expect("  and moves nobody into a class of last year",
                 code == 1 and "the pupil 101 is in a class" in errors and moves_of(node) == before, errors)


def next_year(count, importer):
    """In August the secretary's file has new classes and pages, and mostly the same people."""
    node, (old, new) = importer.node, two_years()
    importer.run(old, "--found", who="founder")
    recorded = importer.recorded(old)
    count.expect("a school year", isinstance(recorded, int) and recorded > 50, recorded)
    teach(node, 511, 101, 20250902, 20251)
    move(node, 102, 20251110, 52, 51)
    void(node, 20251110, move(node, 104, 20251110, 52, 51))
    before, last = last_year(node), node.last_index()
    for table, row in (("academicSessions", 0), ("academicSessions", 1), ("classes", 0), ("classes", 2)):
        ids = [f'"{tables[table][row]["sourcedId"]}"' for tables in (new, old)]
        code, _, errors = importer.run(json.loads(json.dumps(new).replace(*ids)))
        count.expect(f"an old id for something new is a fault: {table} {row}",
                     code == 1 and "in another school year: give it a new one" in errors, errors)
    for table, row in (("users", {"sourcedId": "51", "role": "student", "familyName": "Умаров"}),
                       ("classes", {"sourcedId": "103", "classType": "homeroom", "title": "7А"})):
        code, _, errors = importer.run({**new, table: [*new[table], row]})
        count.expect(f"the number of a class is given to no person, nor the other way round: {table}",
                     code == 1 and "has another person, class or group of this sourcedId" in errors, errors)
    count.expect("  and nothing is recorded", node.last_index() == last)
    moves = moves_of(node)
    code, said, errors = importer.run(new)
    count.expect("the next school year comes in", code == 0, said, errors)
    new_moves = moves_of(node)[len(moves):]
    count.expect("  pupils are moved from the classes in which they are",
                 new_moves == [(20260901, 101, 51, 61), (20260901, 102, 51, 62), (20260901, 104, 52, 62)], new_moves)
    count.expect("  who is in no class now is counted", "who are in no class of this one: 1." in said, said)
    count.expect("  again it records nothing", importer.recorded(new) == 0)
    shows_both_years(count, node, before)
    nothing_moves_back(count, importer, old, new)


def main():
    count = Count()
    tables = json.loads(EXAMPLE.read_text(encoding="utf-8"))
    with tempfile.TemporaryDirectory() as temporary:
        here = pathlib.Path(temporary)
        with Node(here / "node", empty=True):
            pass
        shutil.copytree(here / "node", here / "behind")
        with Node(here / "node") as node:
            importer = Import(node, here)
            faults(count, importer, tables)
            first_run(count, importer, tables)
            second_run(count, importer, tables, here)
            beside_a_node_that_is_behind(count, importer, tables, here / "behind")
            as_people_save_them(count, importer, here)
            what_changed(count, importer, tables)
            hours_changed(count, importer, tables)
            journal_has_it(count, node)
            interrupted(count, importer, tables)
            enrolments(count, importer, tables)
            page_added(count, importer, tables)
            enrolment_voided(count, importer, tables)
            founded_again(count, importer, tables)
        with Node(here / "years", empty=True) as node:
            next_year(count, Import(node, here))
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
