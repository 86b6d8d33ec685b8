"""zhurnalctl export --zip: a generated school leaves, and comes into an empty cluster with the same class lists,
marks and means. The workbook is read by openpyxl. ZHURNAL_SEED=n and ZHURNAL_SCHOOLS=n choose other schools."""
import collections
import csv
import datetime
import io
import os
import pathlib
import random
import subprocess
import sys
import tempfile
import zipfile

import grpc
import openpyxl

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import WAIT_S, Count, Node, append, call  # noqa: E402
from alone import entry_pb2, journal_pb2, lesson_pb2, page_pb2, school_pb2  # noqa: E402
import test_import  # noqa: E402

FIRST_SEED = int(os.environ.get("ZHURNAL_SEED", "1"))
SCHOOLS = int(os.environ.get("ZHURNAL_SCHOOLS", "4"))
LAST_DAY = 20261113  # The days before it have the final marks of the first quarter.
TEXTS = ("=1+1", "'=A1", "+7", "-", '"Ёж"; a,b', "_x0041_", "007", "1e3", "<b>&amp;</b>", "01.02")


def later(day, days):
    return int((datetime.datetime.strptime(str(day), "%Y%m%d") + datetime.timedelta(days)).strftime("%Y%m%d"))


class School:
    """One school on one node."""

    def __init__(self, node, number):
        self.node, self.number, self.tls = node, number, node.data / "tls"
        self.front = node.data.parent / f"{node.data.name}-front"
        self.ctl("cert", "issue", "--frontend", "f", "--school", number, "--out", self.front)
        self.auditor, self.frontend = node.channel("auditor"), node.channel("frontend", self.front)

    def run(self, *words, who=None, text=b""):
        tls = self.front if who == "frontend" else self.tls
        return subprocess.run(
            [
                "zhurnalctl",
                "--endpoint",
                f"127.0.0.1:{self.node.port}",
                "--tls",
                tls,
                *(["--as", who] if who else []),
                *map(str, words),
            ],
            input=text,
            capture_output=True,
            timeout=5 * WAIT_S,
            check=False,
        )

    def ctl(self, *words, **others):
        ended = self.run(*words, **others)
        assert ended.returncode == 0, (words, ended.stdout.decode()[-3000:], ended.stderr.decode()[-3000:])
        return ended.stdout

    def read(self, method, module, **fields):
        request = getattr(module, f"{method}Request")(school=self.number, **fields)
        answer = call(self.auditor, f"/zhurnal.v1.JournalService/{method}", request)
        return getattr(module, f"{method}Response").FromString(answer)

    def events(self, kind):
        facts, token = [], None
        while token != "":
            answer = self.read("GetRoster", journal_pb2, token=token)
            facts += [told.fact.event for told in answer.facts if not told.HasField("gone_by")]
            token = answer.next_token
        return [getattr(event, kind) for event in facts if event.HasField(kind)]

    def pages(self):
        return [self.read("GetPage", page_pb2, page=opened.page) for opened in self.events("page_opened")]

    def holder(self, role):
        return next(granted.person for granted in self.events("role_granted") if granted.role == role)

    def record(self, role, day, person=None, texts=(), **kind):
        """Returns whether the journal has taken the event."""
        request = self.node.request(person or self.holder(role), role)
        request.draft.school = self.number
        request.draft.events.add(day=day, **kind)
        for subject, text in texts:
            request.personal.add(subject=subject, basis=entry_pb2.BASIS_LAW, text=text)
        try:
            append(self.frontend, request)
        except grpc.RpcError:
            return False
        return True


def generate(school, options):
    for part, who in (("founding", "founder"), ("setup", "frontend"), ("day", "frontend")):
        entries = subprocess.run(["school_day", "--part", part, *options], capture_output=True, check=True).stdout
        school.ctl("append", "--delimited", who=who, text=entries)


def make_it_untidy(school, chance):
    """Adds what school_day leaves out. Returns the kinds of changes that the journal has taken."""
    taken, secretary = set(), school_pb2.ROLE_SECRETARY
    enrolled = chance.sample(school.events("pupil_enrolled"), 6)
    classes = {formed.class_id: formed for formed in school.events("class_formed")}

    def record(name, *words, **others):
        if school.record(*words, **others):
            taken.add(name)

    eldest = max(classes.values(), key=lambda formed: formed.grade)
    record("half-year subject", school_pb2.ROLE_HEAD, LAST_DAY, subject_defined={"subject": 9001, "name": "Астрономия"})
    record(
        "half-year choice",
        school_pb2.ROLE_HEAD,
        school.read("GetRoster", journal_pb2).today,
        half_year_marks_set={"year": eldest.year, "grade": eldest.grade, "subjects": [9001]},
    )
    for who in enrolled[:2]:
        other = next(
            c for c in classes.values() if c.grade == classes[who.class_id].grade and c.class_id != who.class_id
        )
        record(
            "move",
            secretary,
            later(LAST_DAY, chance.choice((-20, -3, 1))),
            pupil_moved={"pupil": who.pupil, "from_class": who.class_id, "to_class": other.class_id},
        )
    for who in enrolled[2:4]:
        record("leave", secretary, LAST_DAY, pupil_left={"pupil": who.pupil, "class_id": who.class_id})
    record(
        "return",
        secretary,
        later(LAST_DAY, 10),
        pupil_enrolled={"pupil": enrolled[2].pupil, "class_id": enrolled[2].class_id},
    )
    record(
        "name",
        secretary,
        LAST_DAY,
        texts=[(enrolled[4].pupil, "Д'Арсанова-Гӏайрбекова")],
        person_updated={"person": enrolled[4].pupil, "surname_part": 1},
    )
    link = chance.choice(school.events("guardian_linked"))
    link.restricted = True
    record("restriction", secretary, LAST_DAY, guardian_linked=link)
    pages = [page for page in school.pages() if page.lessons and any(result.mean for result in page.results)]
    for slot, text in enumerate(TEXTS, 10):
        page = chance.choice(pages)
        record(
            "text",
            school_pb2.ROLE_SUBJECT_TEACHER,
            LAST_DAY,
            person=page.teachers[0].person,
            lesson_held={"lesson": chance.getrandbits(50) + 1, "page": page.page, "slot": slot, "topic": text},
        )
    newcomer, class_id = chance.getrandbits(50) + 1, max(classes.values(), key=lambda formed: formed.grade).class_id
    record(
        "newcomer",
        secretary,
        LAST_DAY,
        texts=[(newcomer, "Асан уулу"), (newcomer, "Бакыт")],
        person_registered={"person": newcomer, "surname_part": 1, "given_name_part": 2},
    )
    record("newcomer", secretary, LAST_DAY, pupil_enrolled={"pupil": newcomer, "class_id": class_id})
    for opened in school.events("page_opened"):
        for period in school.events("period_defined") if opened.class_id == class_id else ():
            marks = [{"mark_kind": lesson_pb2.MARK_KIND_NUMBER, "number": chance.randint(2, 5)} for _ in range(3)]
            closed = {"final_mark": marks[0]} if period.last_day < LAST_DAY else {}
            if period.first_day < LAST_DAY and period.period_kind != school_pb2.PERIOD_KIND_YEAR:
                record(
                    "brought",
                    secretary,
                    LAST_DAY,
                    texts=[(newcomer, "Справка")],
                    marks_brought={
                        "pupil": newcomer,
                        "subject": opened.subject,
                        "period": period.period,
                        "marks": marks,
                        "document_part": 1,
                        **closed,
                    },
                )
    return taken


def view(school):
    """What people see, by names and not by ids."""
    seen = collections.defaultdict(collections.Counter)
    periods = {p.period: (p.period_kind, p.number, p.first_day, p.last_day) for p in school.events("period_defined")}
    for formed in school.events("class_formed"):
        for period, key in periods.items():
            for pupil in school.read("GetClass", page_pb2, class_id=formed.class_id, period=period).pupils:
                seen["class lists"][formed.grade, formed.letter, key, pupil.name, pupil.from_day, pupil.to_day] += 1
    persons = [
        school.read("GetPerson", journal_pb2, person=known.person).person
        for known in school.events("person_registered")
    ]
    names = {p.person: " ".join(filter(None, (p.surname, p.given_name, p.patronymic))) for p in persons}
    for person in persons:
        seen["people"][names[person.person], person.birth_date] += 1
        for grant in person.grants:
            if grant.role == school_pb2.ROLE_GUARDIAN:
                seen["parents"][names[person.person], names[grant.pupil]] += 1
    subjects = {defined.subject: defined.name for defined in school.events("subject_defined")}
    for chosen in school.events("half_year_marks_set"):
        seen["half-years"].update((chosen.grade, subjects[subject]) for subject in chosen.subjects)
    for page in school.pages():
        where = (page.class_name, page.subject_name)
        seen["teachers"][where, tuple(sorted(teacher.name for teacher in page.teachers))] += 1
        for lesson in page.lessons:
            seen["lessons"][where, lesson.day, lesson.slot, lesson.topic] += 1
            for mark in lesson.marks:
                # After a move that was recorded late, a mark comes back on the page of the new class.
                value = (mark.mark.mark_kind, mark.mark.number, mark.weight)
                seen["marks"][page.subject_name, lesson.day, names[mark.pupil], value] += 1
            for absence in lesson.attendance:
                seen["absences"][where, lesson.day, names[absence.pupil], absence.code, absence.late_minutes] += 1
        for result in page.results:
            seen["means"][where, names[result.pupil], periods[result.period], result.mean, result.marks] += 1
            if result.HasField("final_mark"):
                seen["final marks"][
                    where,
                    names[result.pupil],
                    periods[result.period],
                    result.final_mark.mark_kind,
                    result.final_mark.number,
                ] += 1
    return seen


def rows_of(archive, name):
    return list(csv.DictReader(io.StringIO(archive.read(name).decode("utf-8-sig"), newline="")))


def check_files(count, path, seen):
    archive = zipfile.ZipFile(path)
    book = openpyxl.load_workbook(io.BytesIO(archive.read("journal-2026-27.xlsx")))
    topics = [row[5] for row in book["Уроки"].iter_rows(min_row=2)]
    # openpyxl leaves the file's own escape of "_" as it is.
    texts = {
        cell.value.replace("_x005F_", "_") for cell in topics if cell.data_type in ("s", "inlineStr") and cell.value
    }
    count.expect("people's text stays text in the workbook", texts >= {topic for *_, topic in seen["lessons"] if topic})
    marks = collections.Counter(
        (row[0].strftime("%Y%m%d"), row[3], row[4], row[5])
        for row in book["Отметки"].iter_rows(min_row=2, values_only=True)
        if row[0] and isinstance(row[4], int)
    )
    count.expect(
        "its marks are numbers, and its days are dates",
        marks
        == collections.Counter(
            (str(day), name, number, weight or 1)
            for _, day, name, (_, number, weight) in seen["marks"].elements()
            if number
        ),
    )
    means = {
        (row[2], row[1], round(row[4] * 100)) for row in book["Итоги"].iter_rows(min_row=2, values_only=True) if row[4]
    }
    count.expect(
        "it has each mean", means == {(name, where[1], mean) for where, name, _, mean, _ in seen["means"] if mean}
    )
    tables = {name[:-4]: rows_of(archive, name) for name in archive.namelist() if name.endswith(".csv")}
    count.expect(
        "no field of a CSV file begins like a formula",
        not any(text[:1] in "=+-@" for rows in tables.values() for row in rows for text in row.values() if text),
    )
    ids = {name: [row["sourcedId"] for row in rows] for name, rows in tables.items() if "sourcedId" in rows[0]}
    count.expect("no sourcedId stands twice in a file", all(len(set(some)) == len(some) for some in ids.values()))
    known = {name: set(some) for name, some in ids.items()}
    references = [
        ("enrollments", "classSourcedId", "classes"),
        ("enrollments", "userSourcedId", "users"),
        ("classes", "courseSourcedId", "courses"),
        ("classes", "termSourcedIds", "academicSessions"),
        ("lineItems", "classSourcedId", "classes"),
        ("lineItems", "categorySourcedId", "categories"),
        ("results", "lineItemSourcedId", "lineItems"),
        ("results", "studentSourcedId", "users"),
    ]
    count.expect(
        "each reference names a row",
        all(row[column] in known[to] for of, column, to in references for row in tables[of]),
    )
    closed = [row for row in tables["users"] if row["metadata.restrictedSourcedIds"]]
    count.expect(
        "a restricted parent is no agent of the child",
        closed
        and not any(
            set(row["metadata.restrictedSourcedIds"].split(",")) & set(row["agentSourcedIds"].split(","))
            for row in closed
        ),
    )


def check_commands(count, school, here):
    export = ("export", "--school", school.number, "--zip")
    head, secretary = (school.holder(role) for role in (school_pb2.ROLE_HEAD, school_pb2.ROLE_SECRETARY))
    school.ctl(*export, here / "head.zip", "--person", head, "--role", "head", who="frontend")
    count.expect(
        "the head exports through a front end, and only the owner reads the file",
        (here / "head.zip").stat().st_mode & 0o077 == 0,
    )
    before = (here / "head.zip").read_bytes()
    count.expect(
        "a file that exists stays",
        school.run(*export, here / "head.zip", who="auditor").returncode == 1
        and (here / "head.zip").read_bytes() == before,
    )
    ended = school.run(*export, here / "office.zip", "--person", secretary, "--role", "secretary", who="frontend")
    count.expect(
        "the secretary gets no marks, and no half of a file",
        ended.returncode == 1 and not (here / "office.zip").exists(),
    )
    report = ("report", "--school", school.number, "timeliness", "from=20260901", "to=20261231")
    table = list(
        csv.reader(io.StringIO(school.ctl(*report, "-o", "csv", who="auditor").decode("utf-8-sig")), delimiter=";")
    )
    rows = list(openpyxl.load_workbook(io.BytesIO(school.ctl(*report, "-o", "xlsx", who="auditor"))).active.values)

    def typed(text):
        return None if not text else float(text.replace(",", ".")) if text.replace(",", "").isdigit() else text

    count.expect(
        "a report as a workbook has the rows of its CSV, with numbers as numbers",
        len(rows) > 2 and [list(row) for row in rows] == [[typed(text) for text in row] for row in table],
    )


def compare(count, name, before, after):
    # A mark that comes back on the page of a new class may need a lesson there. That one has no topic.
    after["lessons"] -= collections.Counter(key for key in after["lessons"] - before["lessons"] if not key[-1])
    for what, rows in before.items():
        lost, gained = list(rows - after[what])[:3], list(after[what] - rows)[:3]
        count.expect(f"{name}: the same {what} ({rows.total()})", not lost and not gained, *lost, "/", *gained)


def round_trip(count, here, seed):
    chance = random.Random(seed)
    grade = chance.choice((2, 5, 7, 10))
    options = [
        "--seed",
        str(seed),
        "--date",
        str(LAST_DAY),
        "--days",
        "16",
        "--parallels",
        "2",
        "--fill",
        str(chance.randint(4, 9)),
        "--grades",
        f"{grade - 1}-{grade}",
    ]
    number = int(
        subprocess.run(["school_day", "--part", "show", *options], capture_output=True, check=True).stdout.split()[0]
    )
    with Node(here / "old", empty=True) as old_node, Node(here / "new", empty=True) as new_node:
        old, new = School(old_node, number), School(new_node, number)
        generate(old, options)
        taken = make_it_untidy(old, chance)
        old.ctl("export", "--school", number, "--zip", here / "school.zip", who="auditor")
        before = view(old)
        if seed == FIRST_SEED:
            check_files(count, here / "school.zip", before)
            check_commands(count, old, here)
        new.ctl("import", here / "school.zip", "--found", who="founder")
        new.ctl("import", here / "school.zip", who="frontend")
        compare(count, f"seed {seed}", before, view(new))
        index = new_node.last_index()
        new.ctl("import", here / "school.zip", who="frontend")
        count.expect(f"seed {seed}: a second import records nothing", new_node.last_index() == index)
    return taken | set(before)


def two_years(count, here):
    """The pupils go up a grade, one stays behind, and each year has its marks."""
    with Node(here / "old", empty=True) as old_node, Node(here / "new", empty=True) as new_node:
        importer, (first, second) = test_import.Import(old_node, here), test_import.two_years()
        importer.run(first, "--found", who="founder")
        importer.run(first)
        test_import.teach(old_node, 511, 101, 20250902, 20251)
        own = old_node.request(202, school_pb2.ROLE_SUBJECT_TEACHER)
        held = own.draft.events.add(day=20250904).lesson_held
        held.lesson, held.page, held.slot, held.topic = 1, 514, 3, "на дому"
        homework = own.draft.events.add(day=20250904).homework_set
        homework.lesson, homework.due_day, homework.text = 1, 20250911, "на дому"
        append(old_node.channel("frontend"), own)
        test_import.move(old_node, 102, 20251110, 52, 51)
        importer.run(second)
        test_import.teach(old_node, 611, 101, 20260902, 20261)
        old, new = School(old_node, old_node.school), School(new_node, old_node.school)
        old.ctl("export", "--school", old.number, "--zip", here / "school.zip", who="auditor")
        books = [name for name in zipfile.ZipFile(here / "school.zip").namelist() if name.endswith(".xlsx")]
        count.expect("each year has its workbook", books == ["journal-2025-26.xlsx", "journal-2026-27.xlsx"], books)
        new.ctl("import", here / "school.zip", "--found", who="founder")
        said = new.run("import", here / "school.zip", "--all-notes", who="frontend").stderr.decode()
        count.expect("the import names each workbook once, and does not open it", said.count(".xlsx") == 2, said[:2000])
        before = view(old)
        count.expect("both years have marks", {day // 10000 for _, day, *_ in before["marks"]} == {2025, 2026})
        compare(count, "two years", before, view(new))
        entries = [record.entry for record in new_node.replay() if "на дому".encode() in record.entry]
        count.expect("the texts of a pupil's own page are imported as parts",
                     entries and all("на дому".encode() not in entry_pb2.Entry.FromString(e).draft for e in entries))


def main():
    count, met = Count(), set()
    for seed in range(FIRST_SEED, FIRST_SEED + SCHOOLS):
        with tempfile.TemporaryDirectory() as directory:
            met |= round_trip(count, pathlib.Path(directory), seed)
    with tempfile.TemporaryDirectory() as directory:
        two_years(count, pathlib.Path(directory))
    wanted = {
        "move",
        "leave",
        "return",
        "name",
        "restriction",
        "text",
        "brought",
        "half-years",
        "marks",
        "means",
        "final marks",
        "absences",
    }
    count.expect("the schools had all that the test is about", met >= wanted, *(wanted - met))
    return count.end()


sys.exit(main())
