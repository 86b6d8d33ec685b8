"""zhurnalctl import, with the slips and the forms that real files have. Each gives the clean file's school, the
school that it means, or a message that names the cause."""
import pathlib
import sys
import tempfile
import unicodedata
import zipfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import Count, Node  # noqa: E402
from lists import BASE, School, changed, write_xlsx  # noqa: E402

USERS, SESSIONS = BASE["users"], BASE["academicSessions"]
HEADER = USERS.splitlines()[0]


def replaced(text, *pairs):
    for old, new in pairs:
        assert old in text, old
        text = text.replace(old, new)
    return text


SAME = {
    "class titles as they are typed": changed(classes=replaced(BASE["classes"], (",6А,", ",6A,"), (",6Б,", ",6 «б»,"))),
    "code page 866": changed(users=USERS.replace(",", ";").encode("cp866")),
    "UTF-16 with tabs": changed(users=USERS.replace(",", "\t").encode("utf-16")),
    "names of files in another letter case": changed(enrollments=None, users=None, **{
        "Enrollments.csv": BASE["enrollments"], "USERS.CSV": USERS}),
    "the class in the row of the pupil": changed(
        users="".join(line + {"so": ",classSourcedId", "p1": ",6a", "p2": ",6А", "p3": ",6a",
                              "p4": ",6 б"}.get(line[:2], ",")
                      + "\n" for line in USERS.splitlines()),
        enrollments="".join(line for line in BASE["enrollments"].splitlines(True) if line[2:4] != ",p")),
    "the mother names the child too": changed(users=("Сергеевна,,", "Сергеевна,,p1")),
    "only the mother names the child": changed(users=replaced(USERS, ("Сергеевна,,", "Сергеевна,,p1"),
                                                              ("07,g1", "07,"))),
    "enrolments without roles": changed(enrollments=replaced(BASE["enrollments"], ("teacher", ""), ("student", ""))),
    "names as they are typed": changed(users=replaced(
        USERS, ("Громов,Фёдор,Ильич", "Громов Фёдор Ильич,,"), ("Ершова", "Eршова"), ("Соколов,", '"Соколов\n",'),
        ("Матвей", unicodedata.normalize("NFD", "Матвей")))),
    "years of two digits": changed(holidays="startDate,endDate\n27.10.25,04.11.25\n", academicSessions=replaced(
        SESSIONS, ("2025-09-01", "01.09.25"), ("2026-05-26", "26.05.26"))),
    "Russian names of columns": changed(users=(HEADER, "Код,Роль,Фамилия,Имя,Отчество,ДАТА РОЖДЕНИЯ,Родители")),
    "a title above the header": changed(users="Список на 01.09.2025,,,,,,\n,,,,,,\n" + USERS),
    "words for roles": changed(users=replaced(
        USERS, ("g1,guardian", "g1,parent"), ("p1,student", "p1,Student"), ("p2,student", "p2,ученица"))),
    "what Excel makes of ranges and times": changed(
        academicSessions=("1-9", "01.сен"),
        bells="weekday;slot;startTime;endTime\n01.май;1;8:00:00;8:40:00\n01.май;2;8.50;9.30\n"),
    "dates as people and Excel write them": changed(users=replaced(
        USERS, ("2014-03-07", "07.03.14"), ("2014-11-02", "02.11.2014 0:00"), ("2013-12-25", "25.12.2013 г."),
        ("2014-06-01", "41791"))),
    "periods in another order": changed(academicSessions="".join(
        SESSIONS.splitlines(True)[i] for i in (0, 5, 3, 1, 2, 4))),
    "other files beside the tables": changed(**{"notes.txt": "x", "old.xlsx": b"PK\x03\x04",
                                                "staff.csv": "a,b\n1,2\n"}),
}

REFUSED = {
    "a holiday that ends before it begins": (changed(holidays="+31.12.2025,11.01.2025"),
                                             "holidays.csv:3: endDate is before startDate"),
    "a date that is none": (changed(users=("2014-11-02", "102.11.2014")), "users.csv:8: birthDate is not a date"),
    "an offset in hours": (changed(orgs=("180", "5")), "orgs.csv:2: utcOffsetMinutes is not a time zone"),
    "two classes of one name": (changed(classes=(",6Б,", ",6-a,")), "classes.csv:3: two classes have the name 6А"),
    "quarters that overlap": (changed(academicSessions=("2025-10-24", "2025-11-24")),
                              "academicSessions.csv:4: it has some of the days", "academicSessions.csv:3\n"),
    "dates that may begin with the month": (changed(holidays="startDate,endDate\n03/11/2025,04/11/2025\n"),
                                            "holidays.csv:2: startDate may begin with the day or with the month"),
    "a year that is no date": (changed(academicSessions=("2025/26,2025-09-01", "2025/26,осень")),
                               "startDate is not a date"),
    "a year with a mistyped end": (changed(academicSessions=("26,2025-09-01,2026", "26,2025-09-01,2027")),
                                   "academicSessions.csv:2: a school year has at most 500 days"),
    "a year with a mistyped century": (changed(academicSessions=("26,2025-09-01,2026", "26,2025-09-01,2206")),
                                       "mistyped year"),
    "a week of three days": (changed(academicSessions=(",,5", ",,3")), "weekDays must be 5 or 6"),
    "a parent in a class without a role": (changed(enrollments="+6a,g1,,,"), "role is none of student, teacher"),
    "a table in two files": (changed(**{"Users.csv": USERS}), "this table is also in"),
    "an unclosed quote": (changed(users=("Соколов", '"Соколов')), "users.csv:9"),
    "a pupil of a group who is in no class": (changed(enrollments=("6a,p1,student,,\n", "")),
                                              "Громов Фёдор Ильич is in no class"),
}


def same_school(count, node, clean):
    for what, files in SAME.items():
        school = School(node, files)
        differs = set(school.holds()) ^ set(clean.holds())
        count.expect(f"{what}: the clean file's school", school.first.code == 0 and not differs, school.first, differs)
        again = clean.load(files)
        count.expect("  and the clean school does not change", again.recorded == 0 and not again.json["questions"],
                     again)
    unread = clean.load(SAME["other files beside the tables"])
    count.expect("each file that is not read is named",
                 all(unread.has("unread", name) for name in ("notes.txt", "old.xlsx", "staff.csv")), unread)
    with zipfile.ZipFile(clean.here / "set.zip", "w") as archive:
        for name, text in BASE.items():
            archive.writestr(f"школа/{name}.csv", text)
    book = write_xlsx(clean.here / "set.xlsx", {
        name: [line.split(",") for line in text.splitlines()] for name, text in BASE.items()})
    for path in (clean.here / "set.zip", book):
        school = School(node, path)
        count.expect(f"{path.name}: the clean file's school", school.holds() == clean.holds(), school.first)


def refused(count, node):
    for what, (files, *sentences) in REFUSED.items():
        school = School(node)
        school.load(BASE, "--found")
        before = node.last_index()
        results = school.load(files, "--dry-run"), school.load(files)
        count.expect(f"{what}: refused, also by the dry run", node.last_index() == before and all(
            result.code == 1 and all(sentence in result.said for sentence in sentences) for result in results),
                     *results)


def calendar(count, node):
    week = "startDate,endDate,grades\n2025-10-27,2025-11-04,\n16.02.2026,22.02.2026,"
    school = School(node, changed(holidays=week + "1\n"))
    count.expect("a holiday for grade 1 is for it alone", school.lines("calendar_day_set 202602") == [
        f"calendar_day_set 202602{day} True 1" for day in range(16, 21)], school.first)
    slip = School(node, changed(holidays=week + "\n"))
    mended = slip.load(changed(holidays=week + "1\n"))
    count.expect("  also when the file is mended", slip.holds() == school.holds(), mended)
    count.expect("  and days that the file has dropped are named", slip.load(BASE).has("kept", "16.02.2026"))
    count.expect("a column of another table is named as not read",
                 school.load(changed(holidays="startDate,endDate,room\n2025-10-27,2025-11-04,1\n")).has("unread",
                                                                                                        "room"))
    divided = changed(academicSessions=("q3,term,III,2026-01-12,2026-03-27,1-9,", (
        "q3a,term,III,2026-01-12,2026-03-20,1,\nq3,term,III,2026-01-12,2026-03-27,2-9,")))
    for what, each in (("quarters are numbered by date, for each grade", School(node, divided)),
                       ("  also later", slip)):
        result = each.load(divided)
        numbers = sorted((period.first_day, period.number)
                         for period in each.events("period_defined") if period.last_grade)
        count.expect(what, [number for _, number in numbers] == [1, 2, 3, 3, 4], numbers, result)
    school = School(node, changed(
        classes=replaced(BASE["classes"], ("classSourcedId\n", "classSourcedId,shift\n"), ("6Б,,", "6Б,,,2")),
        bells="weekday,slot,startTime,endTime,shift\n1-5,1,08:00,08:40,1\n1-5,2,08:50,09:30,1\n1-5,1,13:30,14:10,2\n"
              "1-5,2,14:20,15:00,2\n"))
    bells = {bells.shift: bells.bells[0].from_minute for bells in school.events("bell_schedule_set")}
    count.expect("each shift has its bells", bells == {1: 480, 2: 810} and not school.first.json["warnings"],
                 school.first)


def warned(count, node):
    result = School(node, changed(
        timetable="+6b-history,1,1,21\n6a-history,6,1,21\n6a-history,3,7,21",
        classes=replaced(BASE["classes"], ("classSourcedId\n", "classSourcedId,shift\n"), ("6Б,,", "6Б,,,2"))
        + "10a,homeroom,10А,,\n",
        enrollments=replaced(BASE["enrollments"], ("endDate\n", "endDate,status\n"),
                             ("6a,p2,student,,", "6a,p2,student,,,tobedeleted")))).first
    for what, *words in (("a teacher twice at one hour", "Климов", "two places at once"), ("a room", "room 21"),
                         ("a Saturday", "not a school day"), ("a slot without a bell", "slot 7 has no bell"),
                         ("a class without periods", "10А has no quarters"),
                         ("a second shift without bells", "shift 2"),
                         ("a pupil whose enrolment is to be deleted", "Ёжикова", "in no class")):
        count.expect(f"a warning: {what}", result.code == 0 and result.has("warnings", *words), result)


def stays(count, node):
    files = changed(enrollments=("6a,p2,student,,", "6a,p2,student,2025-11-17,\n6a,p2,student,,2025-10-10"))
    files = changed(files, enrollments=("6a,p3,student,,", "6a,p3,student,,2025-12-31\n6b,p3,student,2026-01-01,"))
    school = School(node, files)
    count.expect("a pupil leaves and returns", school.lines("pupil_", "Ёжикова") == [
        "pupil_enrolled 20250901 Ёжикова Зоя 6А", "pupil_enrolled 20251117 Ёжикова Зоя 6А",
        "pupil_left 20251010 Ёжикова Зоя 6А"], school.first)
    count.expect("a stay from the next day on is a move", school.lines("pupil_", "Соколов") == [
        "pupil_enrolled 20250901 Соколов Матвей 6А", "pupil_moved 20260101 Соколов Матвей 6А 6Б"])
    later = School(node, BASE)
    result = later.load(files)
    count.expect("  also if the file says it later", later.holds() == school.holds(), result)
    again = school.load(files)
    count.expect("  once", again.recorded == 0 and not again.json["kept"] and not again.json["questions"], again)


def mended(count, node):
    school = School(node, BASE)
    before = school.holds()
    files = changed(academicSessions=replaced(SESSIONS, ("2026-04-06", "2026-03-23"), ("2026-03-27", "2026-03-20")),
                    orgs=("180", "300"), classes=(",6Б,", ",6В,"), courses=("История", "Всеобщая история"),
                    users=replaced(USERS, ("Андреевна", ""), ("p3,student,Соколов,Матвей,Олегович,2013-12-25,\n", "")),
                    enrollments=("6a,p3,student,,\n", ""))
    result = school.load(files)
    count.expect("a mended file takes effect", result.recorded == 4 and all(school.lines(*words) for words in (
        ("period_defined", "20260320"), ("period_defined", "20260323"), ("class_formed", "6В"), ("Всеобщая",))), result)
    count.expect("  or the preview says what it cannot change",
                 result.has("kept", "utcOffsetMinutes is 300") and result.has("kept", "Ёжикова", "patronymic"), result)
    count.expect("  and who is missing", result.names("missing") == ["Соколов Матвей Олегович"], result)
    old = school.load(BASE)
    count.expect("the old file asks before it undoes that", old.recorded == 0 and old.has("questions", "6Б", "6В"), old)
    undone = school.undo()
    count.expect("taking the load back restores all", school.holds() == before, undone,
                 set(before) ^ set(school.holds()))
    swapped = school.load(changed(classes=replaced(BASE["classes"], (",6А,", ",x,"), (",6Б,", ",6А,"),
                                                   (",x,", ",6Б,"))))
    count.expect("ids that would turn one class into another are refused", swapped.code == 1, swapped)
    files = changed(enrollments=("6a,p2", "6b,p2"))
    asked = school.load(files, "--dry-run")
    count.expect("another class is a question of the dry run, by name",
                 asked.code == 1 and asked.has("questions", "Ёжикова", "6Б", "6А"), asked)
    moved = school.load(files, **{asked.key("Ёжикова"): "yes", "day": "12.01.2026"})
    count.expect("  and the answer records the move",
                 school.lines("pupil_moved") == ["pupil_moved 20260112 Ёжикова Зоя 6А 6Б"], moved)
    renamed = {name: text.replace("6a", "x").replace("history", "h").replace("q1", "first").replace("year,", "y,")
               .replace("german-1", "g") for name, text in files.items()}
    again = school.load(renamed)
    count.expect("years, periods, subjects, classes and groups are known under other ids", again.recorded == 0, again)


def limits(count, node):
    school = School(node, BASE)
    for name, content in (("big.csv", b"a;b\n" * 3_000_000), ("big.json", b'{"users": [' + b"{}," * 60_000 + b"{}]}")):
        (school.here / name).write_bytes(content)
        result = school.load(school.here / name)
        count.expect(f"{name} is refused, and the message names --large", result.code == 1 and
                     "--large" in result.said, result)


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as temporary, Node(pathlib.Path(temporary) / "node", empty=True) as node:
        clean = School(node, BASE)
        count.expect("the clean file has nothing to remark", clean.first.code == 0 and clean.first.said == "" and
                     len(clean.lines("pupil_enrolled")) == 4 and len(clean.lines("guardian_linked")) == 1, clean.first)
        same_school(count, node, clean)
        for check in (refused, calendar, warned, stays, mended, limits):
            check(count, node)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
