"""zhurnalctl import loads the marks of a former journal, from a class's tables and from OneRoster. What the preview
accepts, the journal accepts, and no teacher's name is used."""
import pathlib
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import Count, Node, call, journal_pb2, lesson_pb2, school_pb2  # noqa: E402
from lists import BASE, School, changed, write_xlsx  # noqa: E402

FROM_DECEMBER = {"kept-from": "01.12.2025"}
HISTORY = """Журнал 6А класса
Предмет: История
№;ФИО;02.09;09.09 к/р;16.09;Ср. балл;1 четверть
1;Громов Фёдор;5;4;н;4,5;5
2;Ежикова З.А.;б;3/4;;3,5;4
"""
MARKS = [
    "Громов 20250902 5",
    "Громов 20250909 4",
    "Громов 20250916 absent",
    "Громов final 5",
    "Ёжикова 20250902 absent",
    "Ёжикова 20250909 3",
    "Ёжикова 20250909 4",
    "Ёжикова excused 20250902",
    "Ёжикова final 4",
]


def old_facts(school, **actor):
    request = journal_pb2.GetRosterRequest(school=school.number, with_old_marks=True, actor=actor or None)
    facts = []
    with school.node.channel("frontend", school.here / "tls") if actor else school.node.channel("auditor") as channel:
        while True:
            answer = journal_pb2.GetRosterResponse.FromString(
                call(channel, "/zhurnal.v1.JournalService/GetRoster", request)
            )
            facts += [told for told in answer.facts if not told.HasField("gone_by")]
            request.token = answer.next_token
            if not request.token:
                return facts


def marks(school, **actor):
    names = {number: person.surname for number, person in school.roster()[0].items()}
    lines = []
    for event in (told.fact.event for told in old_facts(school, **actor)):
        if event.HasField("mark_set"):
            lines.append(f"{names[event.mark_set.pupil]} {event.day} {event.mark_set.mark.number}")
        elif event.HasField("final_mark_set"):
            lines.append(f"{names[event.final_mark_set.pupil]} final {event.final_mark_set.mark.number}")
        elif event.HasField("absence_excused"):
            lines.append(f"{names[event.absence_excused.pupil]} excused {event.absence_excused.from_day}")
        lines += [f"{names[absent.pupil]} {event.day} absent" for absent in event.attendance_taken.exceptions]
    return sorted(lines)


def a_table(count, node):
    school = School(node, BASE)
    result = school.load(HISTORY, "--dry-run", **FROM_DECEMBER)
    count.expect(
        "a dry run records no mark", result.code == 0 and result.has("unread", "Ср. балл") and not marks(school), result
    )
    count.expect("  and names the pupils", result.has("new", "Громов", "marks 2, absences 1, final marks 1"), result)
    result = school.load(HISTORY, **FROM_DECEMBER)
    count.expect("a class's table is recorded", marks(school) == sorted(MARKS), f"{result} {marks(school)}")
    count.expect("  with the first day", school.lines("journal_started") == ["journal_started 20251201"])
    copies = [told for told in old_facts(school) if told.fact.event.HasField("mark_set")]
    count.expect(
        "  as the secretary's copies",
        {(told.author, told.imported) for told in copies} == {(school.person("Зуева"), True)},
        copies,
    )
    count.expect("the same file records nothing", school.load(HISTORY).recorded == 0)
    result = school.load(HISTORY.replace(";5;4;н;4,5;5", ";3;;н;4,5;4").replace("3/4;;", "3/4;н;"))
    count.expect(
        "a mended file takes effect",
        result.has("changed", "Громов", "5 → 3")
        and {"Громов 20250902 3", "Громов final 4", "Ёжикова 20250916 absent"} <= set(marks(school)),
        result,
    )
    count.expect("  and names the mark that it lacks", result.has("kept", "Громов", "does not have the mark 4"), result)
    count.expect("  and says how a roll call changes",
                 result.has("changed", "16.09", "the roll call gets", "Ёжикова", "(absent)")
                 and not result.has("changed", "roll call", "Громов"), result.json["changed"])
    result = school.undo()
    count.expect("an undo of corrections says that the former values come back",
                 result.has("changed", "corrections", "marks 1, roll calls 1", "former values"), result.json["changed"])
    count.expect("the corrections can be taken back", marks(school) == sorted(MARKS), f"{result} {marks(school)}")
    school.load(HISTORY + "3;Соколов Матвей;5\n")
    result = school.undo()
    count.expect("an undo counts what it takes back", [note["text"] for note in result.json["changed"]] ==
                 ["records of this import on the page 6А, История: marks 1"], result.json["changed"])
    count.expect("a load of marks is listed", "Зуева" in school.run("--loads").stdout.splitlines()[1])


def an_earlier_import(count, node):
    school = School(node, BASE)
    school.load(HISTORY, **FROM_DECEMBER)
    first = school.run("--loads").stdout.splitlines()[1].split()[0]
    later = HISTORY + "3;Соколов Матвей;5\n"
    school.load(later)
    whole = marks(school)
    count.expect("an undo of the newest import warns of nothing", not school.undo("--dry-run").json["warnings"])
    result = school.undo(first, "--dry-run")
    count.expect("that of an earlier one warns of later files", result.has("warnings", "those files again"), result)
    school.undo(first)
    lost = marks(school) != whole
    school.load(later)
    count.expect("  and its advice brings their marks back", lost and marks(school) == whole, marks(school))


def lost_rows(count, node):
    """Release 0.3.0 left out the rows with the initial «В.». A school gets them by importing the same table again."""
    school = School(node, changed(users=("Матвей,Олегович", "Виктор,Васильевич")))
    school.load(HISTORY, **FROM_DECEMBER)
    result = school.load(HISTORY.replace("2;Ежикова", "2;Соколов В. В.;2;н;5/3;;3\n3;Ежикова"))
    expected = sorted(MARKS + ["Соколов 20250902 2", "Соколов 20250909 absent", "Соколов 20250916 5",
                               "Соколов 20250916 3", "Соколов final 3"])
    count.expect("a second import adds the lost row, and no mark twice", marks(school) == expected, result,
                 marks(school))
    for name in "Соколов В. В.", "Соколов В.", "Соколов ВВ":
        result = school.load(HISTORY + f"3;{name};2;н;5/3;;3\n")
        count.expect(f"  and a third, with {name}, records nothing", result.recorded == 0 and not result.open, result)


def double_lessons(count, node):
    table = "6А, История\nФИО;02.09;02.09;09.09;09.09\nГромов Ф.;н;{};5;4\nЁжикова З.;;н;оп;{}\nСоколов М.;3;н;;б\n"
    school = School(node, BASE)
    result = school.load(table.format("н", "н"), **FROM_DECEMBER)
    whole = marks(school)
    shown = school.load("6А, История\nФИО;16.09;16.09;23.09;30.09\nГромов Ф.;н;4;5;н 3\nЁжикова З.;н;н\n", "--dry-run",
                        view="1").json
    lessons = [["Н, lesson 1", "4, lesson 1", "5", "Н, lesson 1 / 3, lesson 1"], ["Н, lesson 1", "Н, lesson 2", "", ""]]
    count.expect("where a day may have two lessons, the table names that of each value",
                 [row[1:] for row in shown["tables"][0]["rows"]] == lessons, shown["tables"])
    drawn = [cell["results"] for cell in shown["markup"]["view"]["rows"][2]["cells"][1:4]]
    count.expect("  and so does the sheet", drawn == [["Н, lesson 1"], ["4, lesson 1"], []], drawn)
    count.expect("both absences of a double lesson are recorded", not result.json["kept"] and
                 whole.count("Громов 20250902 absent") == whole.count("Ёжикова 20250909 absent") == 2, result, whole)

    # Release 0.4.0 recorded all marks of a day, and each pupil's first absence, at the day's first lesson.
    school = School(node, BASE)
    school.load(table.format("", ""), **FROM_DECEMBER)
    slots = [told.fact.event.lesson_held.slot for told in old_facts(school) if told.fact.event.HasField("lesson_held")]
    count.expect("without them a day has one lesson, as with 0.4.0", slots == [1, 1], slots)
    result = school.load(table.format("н", "н"))
    count.expect("  and the whole file then adds only them: two lessons with their roll calls",
                 result.recorded == 4 and not result.json["changed"] and marks(school) == whole, result, marks(school))
    count.expect("  once", school.load(table.format("н", "н")).recorded == 0)
    result = school.load("6А, История\nФИО;Дата;Оценка\n" + "Громов Ф.;16.09;н\n" * 300)
    count.expect("more absences than a day has lessons are named",
                 marks(school).count("Громов 20250916 absent") == 20 and result.has("kept", "second absence"), result)


def taken_back(count, node):
    school = School(node, BASE)
    school.load(HISTORY, **FROM_DECEMBER)
    [lesson] = [
        told.fact.event.lesson_held.lesson
        for told in old_facts(school)
        if told.fact.event.HasField("lesson_held") and told.fact.event.day == 20250902
    ]
    mark = {"mark_kind": lesson_pb2.MARK_KIND_NUMBER, "number": 2}
    school.record(
        school.person("Климов"),
        school_pb2.ROLE_SUBJECT_TEACHER,
        {"day": 20250902, "mark_set": {"pupil": school.person("Соколов"), "lesson": lesson, "slot": 1, "mark": mark}},
    )
    seen = marks(school, person=school.person("Зуева"), role=school_pb2.ROLE_SECRETARY)
    count.expect(
        "the secretary reads her own copies, and no teacher's mark",
        seen == sorted(MARKS + ["Соколов 20250902 0"]),
        seen,
    )
    result = school.load(HISTORY + "3;Соколов Матвей;5\n")
    count.expect("a file changes no teacher's mark", result.recorded == 0 and result.has("kept", "mark here"), result)
    result = school.undo()
    count.expect(
        "taking back spares what a teacher has added",
        marks(school) == ["Соколов 20250902 2"] and result.has("kept", "later records"),
        result,
    )
    result = school.load(HISTORY)
    count.expect("  and the file can be loaded anew", marks(school) == sorted(MARKS + ["Соколов 20250902 2"]), result)


def left_out(count, node):
    school = School(node, changed(enrollments=("6a,p3,student,,", "6a,p3,student,2025-11-05,")))
    school.give_mark("Громов")
    path = write_xlsx(
        school.here / "6А.xlsx",
        {
            "История": [
                ["ФИО", "02.09", "08.09", "20.08", "1 четв.", "2 четв.", "1 триместр"],
                ["Громов Фёдор", 4, 5, 5, 5, 5, 5],
                ["Ёжикова Зоя", 7],
                ["Соколов Матвей", 3],
            ],
            "Нем. яз.": [
                ["Предмет: Нем. яз."],
                ["ФИО", "03.09", "1 четв."],
                ["Громов Фёдор", 5, 5],
                ["Ёжикова Зоя", 4, ""],
            ],
        },
    )
    result = school.load(path, numbers="marks")
    count.expect(
        "what the journal would refuse is left out",
        marks(school) == ["Громов 20250902 4", "Громов 20250903 5", "Громов final 5"],
        f"{result} {marks(school)}",
    )
    for reason in (
        "from 08.09.2025 on",
        "20.08.2025 is not in the school year",
        "7 is not a mark",
        "Соколов Матвей Олегович is not on the page",
        "the teacher sets its final marks",
        "no such period",
        "has no page of Немецкий язык",
    ):
        count.expect(f"  and named: {reason}", result.has("kept", reason), result.json.get("kept"))


def other_numbers(count, node):
    school = School(node, BASE)
    points = school.write("6А, История\nФИО;02.09;09.09;16.09;23.09;1 четверть\nГромов Ф.;8;5/4;5;0;3,67\n"
                          "Ёжикова З.;5;3;10;2;4\nСоколов М.;н;;4;;5\n")
    result = school.load(points, **FROM_DECEMBER)
    plain = ["Громов 20250909 4", "Громов 20250909 5", "Ёжикова 20250909 3"]
    count.expect("a number outside the scale, or a decimal, holds back its column, and the others are recorded",
                 result.code == 0 and marks(school) == sorted(plain), result, marks(school))
    count.expect("  the command names the columns, and the answer that takes them",
                 "B, D, E, F. --answer numbers=marks" in result.said, result)
    count.expect("  in one question", [note["key"] for note in result.json["questions"]] == ["numbers", "kept-from"],
                 result)
    rows = school.load(points, "--dry-run", view="1").json["markup"]["view"]["rows"]
    drawn = [cell["results"] for cell in rows[2]["cells"][3:]]
    count.expect("  each cell of such a column says that it is left out", drawn == [["left out"]] * 3, drawn)
    result = school.load(points, numbers="marks")
    rest = ["Громов 20250916 5", "Ёжикова 20250902 5", "Ёжикова 20250923 2", "Ёжикова final 4",
            "Соколов 20250902 absent", "Соколов 20250916 4", "Соколов final 5"]
    count.expect("that answer takes their other values", marks(school) == sorted(plain + rest), result, marks(school))
    count.expect("  and each such number is named",
                 all(result.has("kept", f"{number} is not a mark") for number in (8, 10))
                 and all(result.has("unread", f"'{number}'") for number in ("0", "3,67")), result)
    count.expect("an answer that is no choice stops the import", school.load(points, numbers="yes").code == 1)

    means = school.write("6А, История\nФИО;30.09;01.10\nГромов Ф.;4,33;5\n")
    key = school.load("6А, История\nФИО;01.09;02.09;03.09;04.09;05.09\nГромов Ф." + ";Повторение" * 5,
                      kind="marks").open[0]["key"]
    result = school.load(means, **{key: "skip"})
    count.expect("the answer of 0.4.0 still leaves out a table with means", result.recorded == 0, result)
    result = school.load(means, **{key: "omit"})
    count.expect("  or imports the rest", "Громов 20251001 5" in marks(school) and not result.json["warnings"], result)


def questions(count, node):
    school = School(node, changed(users="+p5,student,Громов,Филипп,Ильич,2014-03-07,", enrollments="+6a,p5,student,,"))
    table = "Ведомость за 1 четверть\nФИО;История;Химия\nГромов Ф.;5;4\nСоколов Матвей;3;4\nСакалов Матвей;;4\n"
    path = school.write(table)
    result = school.load(path, **{"class": "6А"})
    count.expect(
        "twins, an unknown name and an unknown subject are questions",
        len(result.open) == 3 and not marks(school),
        result,
    )
    answers = {result.key("Сакалов"): "skip", result.key("Химия"): "skip"}
    answers[result.key("Громов")] = next(note for note in result.open if "Громов" in note.get("name", ""))["choices"][
        0
    ]["value"]
    result = school.load(path, **{"class": "6А"}, **answers)
    count.expect(
        "  whose answers hold", marks(school) == ["Громов final 5", "Соколов final 3"], f"{result} {marks(school)}"
    )
    for name, proposed in ("Соколов Матвей 12.10.2025", str(school.person("Соколов"))), ("Громов Ф. 12.10.2025", None):
        result = school.load(f"6А, История\nФИО;02.09\n{name};5\n", "--dry-run")
        count.expect(f"a name before a date proposes the pupil, if it fits only one: {name}",
                     [note.get("answer") for note in result.json["questions"]] == [proposed], result)
    result = school.load("6А, История\nФИО;Октябрь;\n;2;5 к/р\nЁжикова Зоя;5;4\n", "--dry-run", **{
        "mark-1-C3": "day", "mark-1-C4": "value", "heading-5_к%2Fр": "06.10.2025"})
    count.expect("a heading that is marked as a day takes a date as its answer",
                 not result.open and "06.10.2025" in str(result.json["tables"][0]["head"]), result)
    result = school.load("6А, История\nФИО;02.09;Срез\nЁжикова Зоя;5;4\n", "--dry-run", **{
        "mark-1-C2": "month", "mark-1-C3": "value", "heading-Срез": "октябрь"})
    [asked] = [note for note in result.json["questions"] if note["key"] == "heading-Срез"]
    count.expect("  and one that is marked as a month offers the months", len(asked["choices"]) > 12, asked)
    result = school.load("6А, 1 четверть\nФИО;История;История\nЁжикова Зоя;5;4\n")
    count.expect("two final marks for the same are a fault", result.has("faults", "another mark for the same"), result)


def oneroster(count, node):
    school = School(
        node,
        changed(
            lineItems="sourcedId,title,dueDate,classSourcedId,gradingPeriodSourcedId,resultValueMax\n"
            "w1,Контрольная работа 1,2025-09-09,6a-history,q1,5\nw2,Quiz,2025-09-10,6a-history,q1,100\n"
            "f1,1 четверть,2025-10-24,6a-history,q1,\n",
            results="sourcedId,status,lineItemSourcedId,studentSourcedId,scoreStatus,score\n"
            "r1,,w1,p1,fully graded,5.0\nr2,,w1,p2,not submitted,2\n"
            "r3,tobedeleted,w1,p3,fully graded,3\nr4,,w2,p1,fully graded,4\n"
            "r5,,f1,p1,fully graded,4\nr6,,w1,p4,fully graded,4\n",
        ),
    )
    count.expect(
        "a set brings a school and its marks at once",
        marks(school) == ["Громов 20250909 5", "Громов final 4"],
        f"{school.first} {marks(school)}",
    )
    for reason in ("not submitted", "tobedeleted", "scores up to 100", "Ершова Таисия Романовна is not on the page"):
        count.expect(f"  and names: {reason}", school.first.has("kept", reason), school.first.json.get("kept"))
    kinds = {told.fact.event.work_set.work_kind for told in old_facts(school) if told.fact.event.HasField("work_set")}
    count.expect("  a title tells the kind of a work", lesson_pb2.WORK_KIND_TEST in kinds, kinds)
    results = [school.undo(), school.undo()]
    count.expect(
        "  and all can be taken back",
        not marks(school) and not school.lines("person Громов|"),
        [str(each) for each in results],
    )


def many(count, node):
    """More than one answer of GetRoster holds."""
    pupils = [f"Ко{a}{b}ин" for a in "блмнр" for b in "аеиоуы"]
    school = School(
        node,
        changed(
            users="+" + "\n".join(f"k{i},student,{name},Ян,,2014-01-{i + 1:02}," for i, name in enumerate(pupils)),
            enrollments="+" + "\n".join(f"6a,k{i},student,," for i in range(len(pupils))),
        ),
    )
    days = [f"{day:02}.{month:02}" for month in (9, 10, 11, 12, 1, 2, 3, 4) for day in range(1, 29)]
    table = (
        "6А История\nФИО;"
        + ";".join(days)
        + ";I;II\n"
        + "".join(f"{name} Ян;" + "5 4 3;" * len(days) + "4;4\n" for name in pupils)
    )
    result = school.load(table)
    count.expect("20,000 marks are recorded", len(marks(school)) == len(pupils) * (3 * len(days) + 2), result)
    result = school.load(table)
    count.expect("  once", result.recorded == 0, result)


class QuietCount(Count):
    def expect(self, name, good, *what):
        super().expect(name, good, *([] if good else what))


def main():
    count = QuietCount()
    with tempfile.TemporaryDirectory() as temporary, Node(pathlib.Path(temporary) / "node", empty=True) as node:
        for check in (a_table, an_earlier_import, lost_rows, double_lessons, taken_back, left_out, other_numbers,
                      questions, oneroster, many):
            check(count, node)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
