"""zhurnalctl import cuts sheets into tables, and shows each as it will be recorded. A value lands in its true place, or
is asked about."""
import csv
import datetime
import pathlib
import random
import subprocess
import sys
import tempfile
import zipfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import Count, Node, call, journal_pb2, school_pb2  # noqa: E402
from lists import School, changed, write_xlsx  # noqa: E402

SUBJECTS = {"history": "История", "maths": "Математика", "russian": "Русский язык"}
KEPT = {"kept-from": "01.02.2026"}


def school_of(node, **more):
    pages = "\n".join(f"{of}-{key},scheduled,,{key},{of}" for of in ("6a", "6b") for key in ("maths", "russian"))
    return School(node, changed(courses="+maths,Математика\nrussian,Русский язык", classes=f"+{pages}", **more))


def old_events(school):
    """The surnames by id, and the events in force with those of old marks."""
    request, events, names = journal_pb2.GetRosterRequest(school=school.number, with_old_marks=True), [], {}
    with school.node.channel("auditor") as channel:
        while True:
            answer = journal_pb2.GetRosterResponse.FromString(
                call(channel, "/zhurnal.v1.JournalService/GetRoster", request))
            names.update((person.person, person.surname) for person in answer.persons)
            events += [told.fact.event for told in answer.facts if not told.HasField("gone_by")]
            request.token = answer.next_token
            if not request.token:
                return names, events


def marks(school):
    """Tuples (surname, subject, day or number of the period, mark, weight)."""
    names, events = old_events(school)

    def all_of(kind):
        return [(getattr(event, kind), event.day) for event in events if event.HasField(kind)]

    subjects = {e.subject: e.name for e, _ in all_of("subject_defined")}
    of = {e.page: subjects[e.subject] for e, _ in all_of("page_opened")}
    of.update((e.lesson, of[e.page]) for e, _ in all_of("lesson_held"))
    of.update((e.work, of[e.lesson]) for e, _ in all_of("work_set"))
    weights = {e.work: e.weight for e, _ in all_of("work_set")}
    periods = {e.period: e.number for e, _ in all_of("period_defined")}
    return {(names[e.pupil], of[e.lesson or e.work], day, e.mark.number, weights.get(e.work) or e.weight or 1)
            for e, day in all_of("mark_set")} | {
        (names[e.pupil], of[e.page], periods[e.period], e.mark.number, 1) for e, _ in all_of("final_mark_set")}


def setting(table, what):
    return next(each for each in table["settings"] if each["what"] == what)


def plain_tables(count, node):
    school = school_of(node)
    cases = {
        "a second table has its own subject": (
            "Класс:;6А\nПредмет:;Математика\n№;ФИО;02.09\n1;Громов Фёдор;5\n\nПредмет:;История\n№;ФИО;03.09\n"
            "1;Громов Фёдор;2\n", [("Математика", 20250902, 5, 1), ("История", 20250903, 2, 1)]),
        "a month stands above the middle of its days": (
            "Класс: 6А\nПредмет: Математика\nФИО;Сентябрь;;;Октябрь\n;23;30;7;14\nГромов Фёдор;;4;3;\n",
            [("Математика", 20250930, 4, 1), ("Математика", 20251007, 3, 1)]),
        "the mark of the period comes too": (
            "Класс: 6А\nПредмет: Математика\nПериод: 1 четверть\nФИО;04.09;Оценка за период\nГромов Фёдор;4;5\n",
            [("Математика", 20250904, 4, 1), ("Математика", 1, 5, 1)]),
        "and so do weights": (
            "ФИО;Класс;Предмет;Дата;Оценка;Вес\nГромов Фёдор;6А;История;09.09.2025;2;3\n"
            "Громов Фёдор;6А;История;09.09.2025;4;2\n", [("История", 20250909, 2, 3), ("История", 20250909, 4, 2)]),
        "the lines of an official title are no questions": (
            "МБОУ «Средняя школа № 3»\nДиректор школы ____ Р. Л. Орлова\nСводная ведомость учащихся 6 «А» класса\n"
            "за II четверть 2025-2026 уч. года\nФИО;История\nГромов Фёдор;4\n", [("История", 2, 4, 1)]),
        "a title that speaks of marks needs no answer": (
            "Министерство образования\nАнализ успеваемости 6А класса за 1 четверть\nФИО;История\nГромов Фёдор;5\n",
            [("История", 1, 5, 1)]),
        "weekdays above the days make no timetable": (
            "6А, История\nОбучающийся;Октябрь;\n;ср;чт\n;1;2\nГромов Фёдор;5;\n", [("История", 20251001, 5, 1)]),
        "a pupil's report comes too": (
            "Класс: 6А\nУченик: Громов Фёдор\nПредмет;Сентябрь;\n;16;17\nМатематика;;4\nРусский язык;3;\n",
            [("Математика", 20250917, 4, 1), ("Русский язык", 20250916, 3, 1)]),
        "a report without days gives only the mark of its period": (
            "Класс: 6А\nУченик: Громов Фёдор\n3 четверть\nПредмет;Оценки;Средний балл;Итог\nИстория;2;2;3\n",
            [("История", 3, 3, 1)]),
        "the header may have a line for the kinds of work": (
            "6А, История\nФИО;18.09;19.09\nТип работы;к/р;\nВес;2;3\nГромов Фёдор;5;4\n",
            [("История", 20250918, 5, 2), ("История", 20250919, 4, 3)]),
        "a column of another year stays out": (
            "6А, Русский язык\nФИО;2024-2025;;2025/26\n;1 четверть;2 четверть;1 четверть\nГромов Фёдор;5;4;3\n",
            [("Русский язык", 1, 3, 1)]),
        "and so does a month": (
            "6А, История\nФИО;Декабрь 2024;;Январь 2026\n;2;9;13\nГромов Фёдор;5;4;3\n", [("История", 20260113, 3, 1)]),
        "and a row": (
            "ФИО;Класс;Предмет;Учебный год;Период;Оценка\nГромов Фёдор;6А;Математика;2024-2025;2 четверть;2\n"
            "Громов Фёдор;6А;Математика;2025-2026;3 четверть;4\n", [("Математика", 3, 4, 1)]),
    }
    for name, (text, expected) in cases.items():
        before = marks(school)
        result = school.load(text, **KEPT)
        new = marks(school) - before
        count.expect(name, new == {("Громов", *mark) for mark in expected}, result, new)
    school.load("6А, Математика\nФИО;02.09 (вес 2)\nГромов Фёдор;5\n")
    count.expect("a mended file corrects a weight", ("Громов", "Математика", 20250902, 5, 2) in marks(school))
    result = school.load("6А, История\nФИО;22.09;23.09;02.02\nВес;1,5\nГромов Фёдор;7 5;б;б\n", numbers="marks")
    [table] = result.json["tables"]
    count.expect("a table shows what the journal will refuse", table["tally"]["left_out"] == 2
                 and table["rows"][0][1:] == ["7 (left out) / 5", "Б", "Б (left out)"], table)
    count.expect("  which only its tally counts", table["summary"] == "marks 2, absences 2, final marks 0", table)
    count.expect("  and records two lessons, a work, a mark, an absence and its reason", result.recorded == 6, result)
    count.expect("  and a weight that is not read is named", result.has("warnings", "1,5"), result)


def last_year(count, node):
    school = school_of(node)
    school.load(changed(
        academicSessions="sourcedId,type,title,startDate,endDate\nnext,schoolYear,2026/27,2026-05-27,2027-05-26\n",
        holidays=None, bells=None, timetable=None, classes="sourcedId,classType,title\n7a,homeroom,7А\n",
        enrollments="classSourcedId,userSourcedId,role\n7a,p1,student\n"))
    for day, name in enumerate(("2025-2026", "25-26", "Прошлый год"), 1):
        rows = [["6А класс, История"], ["ФИО", f"0{day}.09", f"{day} четверть"], ["Громов Фёдор", 4, 5]]
        path = write_xlsx(school.here / "Журнал.xlsx", {name: rows})
        asked, before = school.load(path, **KEPT).open, marks(school)
        result = school.load(path, **KEPT, **{note["key"]: "2025/26" for note in asked})
        count.expect(f"the sheet {name} is asked about, and goes into last year", len(asked) == 1 and
                     marks(school) - before == {("Громов", "История", 20250900 + day, 4, 1),
                                                ("Громов", "История", day, 5, 1)}, asked, result)


def doubtful_tables(count, node):
    school = school_of(node)
    finals = "ФИО;Математика;История\nГромов Фёдор;2;3\nСоколов Матвей;3;2\n"
    for words, text in {
        "ОДНКНР": "6А класс\nМатематика\nФИО;02.09\nГромов Фёдор;5\n\nОДНКНР\nФИО;03.09;10.09\nГромов Фёдор;2;2\n",
        "Родной русский язык": "6А класс, Родной русский язык\nФИО;02.09;09.09\nГромов Фёдор;5;4\n",
        "2024/25": f"Сводная ведомость 6А класса за 1 четверть 2024-2025 учебного года\n{finals}",
        "absences": f"Ведомость пропусков 6А класса за 1 четверть\n{finals}",
        "долгов": f"Ведомость долгов\n6А класс, 1 четверть\n{finals}6Б класс\nЕршова Таисия;2;2\n",
        "Прогноз": f"Прогноз оценок 6А класса за 1 четверть\n{finals}",
        "below their tables": "ФИО;02.09\nГромов Фёдор;5\n6А, История\nФИО;03.09\nГромов Фёдор;4\n6А, Математика\n",
        "which period": f"6А класс\n{finals}",
        "which month": "6А класс, История\nФИО;2;9\nГромов Фёдор;5;4\n",
        "smaller": "6А класс, История, сентябрь\nФИО;30;7\nГромов Фёдор;5;4\n",
        "whose": "6А класс\nПредмет;02.09\nИстория;5\n",
        "Кадетский класс": "6А класс\nФИО\nКим Ян\nКадетский класс\nЛи Ада\nЮн Лев\n",
    }.items():
        result = school.load(text, **KEPT)
        count.expect(f"one question, and no default: {words}",
                     result.code == 1 and len(result.open) == 1 and words in result.open[0]["text"], result)
    count.expect("  and nothing is recorded", not marks(school))

    path = school.write("6А класс\nМатематика\nФИО;02.09\nГромов Ф.;5\nОДНКНР\nФИО;03.09\nГромов Ф.;2\n"
                        "6Б класс\nОДНКНР\nФИО;04.09\nЕршова Т.;3\nРусский язык\nФИО;05.09\nЕршова Т.;4\n")
    result = school.load(path, "--dry-run", **KEPT)
    tables = result.json["tables"]
    count.expect("each table is shown with its days and values",
                 [(table["head"][1], table["rows"][0][1]) for table in tables] ==
                 [("вт 02.09.2025", "5"), ("ср 03.09.2025", "2"), ("чт 04.09.2025", "3"), ("пт 05.09.2025", "4")],
                 tables)
    count.expect("  and with what is known, guessed and unknown",
                 [[setting(table, what)["state"] for what in ("class", "subject")] for table in tables] ==
                 [["known", "known"], ["guessed", "unknown"], ["known", "unknown"], ["guessed", "known"]], tables)
    text = school.run(path, "--dry-run").stdout
    count.expect("  also as text", "ср 03.09.2025" in text and f"{tables[3]['key']}=skip" in text, text)
    result = school.load(path, **KEPT, **{result.open[0]["key"]: "История", tables[3]["key"]: "skip",
                                          setting(tables[0], "subject")["key"]: "Русский язык"})
    count.expect("equal headings share an answer, a choice holds, and a table is left out", marks(school) == {
        ("Громов", "Русский язык", 20250902, 5, 1), ("Громов", "История", 20250903, 2, 1),
        ("Ершова", "История", 20250904, 3, 1)} and not result.json["warnings"], result)
    result = school.load(path, **{setting(tables[0], "year")["key"]: "1999/00", tables[1]["key"]: "skip",
                                  tables[2]["key"]: "skip"})
    count.expect("an answer that is no choice blocks the load", len(result.open) == 1, result)


def one_answer_for_many(count, node):
    school = school_of(node)
    path = school.write("".join(f"Класс: 6А\nУченик: {name}\nПредмет;02.09;Итоговая оценка за период\nИстория;5;4\n"
                                for name in ("Громов Фёдор", "Соколов Матвей")))
    preview = school.load(path, "--dry-run", **KEPT)
    asked = [note for note in preview.json["questions"] if note["key"].startswith("heading-")]
    count.expect("the mark of a period that nothing names stops no script", preview.code == 0, preview)
    result = school.load(path, **KEPT, **{note["key"]: "1-период" for note in asked})
    count.expect("  and is no overall mark, but one question",
                 len(asked) == 1 and ("Соколов", "История", 1, 4, 1) in marks(school), asked, result)
    path = write_xlsx(school.here / "Журнал.xlsx", {
        subject: [["ФИО", "03.09"], [name, 3]]
        for subject, name in zip(SUBJECTS.values(), ("Громов Ф.", "Соколов М.", "Ершова Т."))})
    first, _, third = school.load(path).open
    result = school.load(path, **{first["key"]: first["choices"][0]["value"]})
    count.expect("the class of one sheet is proposed for those that have its pupils", result.open == [third], result)


def unknown_pupil(count, node):
    users = "\n".join(f"{c},student,Ли{c}ин,Ян,,2014-01-01," for c in "бвгдзкпст")
    school = school_of(node, users=f"+{users}", enrollments="+" + "\n".join(f"6a,{c},student,," for c in "бвгдзкпст"))
    said = school.run(school.write("6А, История\nФИО;02.09\nГромав Фёдор;5\n"), "--dry-run")
    count.expect("for an unknown pupil the command names only those of a like name",
                 "Громов" in said.stderr and "Либин" not in said.stderr, said)
    count.expect("  and prints no table without rows", "TO RECORD" not in said.stdout, said)


def people(count, node):
    school = school_of(node)
    result = school.load("6Б класс\n№;ФИО\n1;Рогов Лев Ильич\n\nКласс: 6а;Кл. руководитель: Лапина В.С.\n№;ФИО\n"
                         "1;Панина Зоя Львовна\n", "--dry-run")
    count.expect("a heading is no pupil", [table["rows"] for table in result.json["tables"]] == [
        [["Рогов Лев Ильич", "6Б"]], [["Панина Зоя Львовна", "6А"]]], result.json["tables"])
    [table] = school.load("ФИО;Класс;Группа по немецкому\nРогов Лев;6Б;2\n", "--dry-run").json["tables"]
    count.expect("a group is shown", table["rows"] == [["Рогов Лев", "6Б", "2"]], table)


def counts(count, node):
    school = school_of(node)

    def of(source, **answers):
        return [[table["tally"][what] for what in ("file", "recorded", "left_out")]
                for table in school.load(source, "--dry-run", **KEPT, **answers).json["tables"]]

    path = school.write("6А, История\nФИО;02.09;03.09;04.09;02.02\nГромов Ф.;5/4;4,33;Повторение;5\nСоколов М.;н;4;-\n")
    count.expect("a table of marks counts what is recorded, held back, not read and refused", of(path) == [[7, 3, 4]],
                 of(path))
    count.expect("  also if it is left out", of(path, tables="skip") == [[6, 0, 6]], of(path, tables="skip"))
    said = school.run(path, "--dry-run", "--answer", "kept-from=01.02.2026").stdout
    count.expect("  and as text", "in the file 7, recorded 3, left out 4" in said, said)
    path = school.write("6А, История\n№;ФИО;02.09;03.09;Зачётная неделя\n1;Громов Ф.;5;4;3\n2;Соколов М.;н;4;-\n")
    for what, answers, expected in (("that is not understood", {}, [5, 4, 1]),
                                    ("that a person has struck out", {"mark-1-D:D": "none"}, [5, 2, 3]),
                                    ("in a table that is left out", {"tables": "skip"}, [5, 0, 5])):
        count.expect(f"  a column {what} is counted", of(path, **answers) == [expected], of(path, **answers))
    path = school.write("ФИО;Класс;Дата рождения\nРогов Лев Ильич;6Б;01.02.2014\nПанина Зоя Львовна;6А;02.03.2014\n")
    skip = school.load(path, "--dry-run").json["new"][0]["skip"]
    count.expect("a list counts its people", [of(path), of(path, **{skip: "yes"})] == [[[2, 2, 0]], [[2, 1, 1]]])
    groups = of("ФИО;Класс;Группа по немецкому\nГромов Фёдор;6А;1\nРогов Лев;6А;1\n", kind="groups")
    count.expect("  also a list of groups", groups == [[2, 1, 1]], groups)


def timetables(count, node):
    """In next year, because a timetable changes no day that is past."""
    year = datetime.date.today().year + 1
    sessions = f"sourcedId,type,title,startDate,endDate\nyear,schoolYear,Год,{year}-09-01,{year + 1}-05-26\n"
    school = school_of(node, academicSessions=sessions, holidays=None, bells=None, timetable=None)

    def hours():
        return sorted(line.split(" ", 2)[2] for line in school.lines("timetable_set"))

    path = write_xlsx(school.here / "Уроки.xlsx", {
        "Классы": [["День", "Урок", "6А", "6Б"], ["Пн", 1, "История", "Математика"]],
        "Учителя": [["Учитель", "Понедельник", "Вторник"], ["Климов Ю. П.", "6А", "6Б"]]})
    result = school.load(path, "--dry-run")
    tables = result.json["tables"]
    count.expect("each sheet of a timetable is shown, and a faulty one has one fault",
                 len(result.json["faults"]) == 1 and len(tables) == 2
                 and tables[0]["rows"] == [["пн, 1", "История", "Математика"]], result, tables)
    result = school.load(path, "--dry-run", **{tables[1]["key"]: "skip"})
    count.expect("  and can be left out", result.code == 0, result)

    path = school.write("Расписание на понедельник\n№;6А;6Б\n1;История;Математика\n"
                        "Завтра\n№;6А;6Б\n0;Математика;\n1;Русский язык;История\n")
    result = school.load(path)
    count.expect("an unknown day is one question", len(result.open) == 1 and result.has("questions", "Завтра"), result)
    answers = {result.open[0]["key"]: "2"}
    count.expect("and so is a lesson 0", [note["key"] for note in school.load(path, **answers).open] == ["lesson-0"])
    result = school.load(path, "--dry-run", **answers, **{"lesson-0": "first"})
    count.expect("  which may become the first", result.has("new", "6А, Математика", "Tue lesson 1")
                 and result.has("new", "6А, История", "Mon lesson 2"), result, result.json["new"])

    result = school.load("День;Урок;Время;6А\nПн;1;8:00-8:40;История Климов Ю. П. 12\n"
                         "День;Урок;Время;6Б\nПн;1;14:00-14:40;История Климов Ю. П. 12\n")
    count.expect("two shifts get their bells, and do not clash", result.code == 0 and not result.json["warnings"]
                 and {(e.shift, e.bells[0].from_minute) for e in school.events("bell_schedule_set")}
                 == {(0, 480), (2, 840)}
                 and {(e.letter, e.shift) for e in school.events("class_formed")} == {("А", 1), ("Б", 2)}, result)

    before = hours()
    load = "Тарификация\nФИО;Предмет;Класс;Часов\nНечаева Лидия Ивановна;Математика;6Б;5\n"
    result = school.load(load)
    count.expect("a teaching load assigns teachers, and changes no timetable", result.recorded == 2
                 and school.lines("teaching_assigned", "Нечаева", "6Б/Математика") and hours() == before, result)
    count.expect("  once", school.load(load).recorded == 0)
    count.expect("  and counts them", result.json["tables"][0]["tally"] ==
                 {"file": 1, "recorded": 1, "left_out": 0}, result.json["tables"])
    result = school.load("ФИО;Предмет;Класс;Часов\nКлимов Ю. П.;Немецкий язык;6Б (2 гр.), 6А;3\n", "--dry-run")
    count.expect("  a group may stand behind its class", result.has("new", "6Б", "группа 2")
                 and not result.has("new", "6А", "группа"), result, result.json["new"])
    said = school.run(school.write("День;Урок;6А\nПн;1;Шахматы\n"), "--dry-run").stderr
    count.expect("a question about a subject asks for no date", "=NAME" in said and "DATE" not in said, said)


def later_shift(count, node):
    begin, end, later = (datetime.date.today() + datetime.timedelta(days) for days in (-20, 100, 30))
    sessions = f"sourcedId,type,title,startDate,endDate\nyear,schoolYear,Год,{begin},{end}\n"
    school = school_of(node, academicSessions=sessions, holidays=None, timetable=None)
    six_a = next(formed.class_id for formed in school.events("class_formed") if formed.letter == "А")
    history = next(defined.subject for defined in school.events("subject_defined") if defined.name == "История")
    page = next(e.page for e in school.events("page_opened") if (e.class_id, e.subject) == (six_a, history))
    school.record(school.person("Климов"), school_pb2.ROLE_SUBJECT_TEACHER,
                  {"day": int(f"{begin:%Y%m%d}"), "lesson_held": {"lesson": 77, "page": page, "slot": 1}})

    def shifts():
        return ([line.split(" ", 1)[1] for line in school.lines("class_shift_set")],
                {(e.letter, e.shift) for e in school.events("class_formed")})

    late = "День;Урок;Время;6А;6Б\nПн;1;14:00-14:40;История;Математика\n"
    result = school.load(late, day=f"{later:%d.%m.%Y}")
    moved = [f"{later:%Y%m%d} 6А 2"], {("А", 1), ("Б", 2)}
    count.expect("a class that has had a lesson changes its shift with the timetable, and another is corrected",
                 shifts() == moved and result.has("changed", "6А", "shift 2"), result, shifts())
    school.load(late, day=f"{later:%d.%m.%Y}")
    count.expect("  once", shifts() == moved, shifts())
    result = school.undo()
    count.expect("  and it can be taken back", shifts() == ([], {("А", 1), ("Б", 1)}), result, shifts())

    times = [{"slot": 1, "from_minute": 600, "to_minute": 640}]
    school.as_head({"day": int(f"{begin:%Y%m%d}"),
                    "bell_schedule_set": {"weekdays": [1], "bells": times, "class_ids": [six_a]}})
    school.load(late)
    subprocess.run(["zhurnalctl", "--endpoint", f"127.0.0.1:{node.port}", "--tls", node.data / "tls", "--as", "auditor",
                    "export", "--school", str(school.number), "--zip", school.here / "school.zip"],
                   check=True, capture_output=True)
    with zipfile.ZipFile(school.here / "school.zip") as exported:
        classes, bells = (list(csv.DictReader(exported.read(f"{name}.csv").decode("utf-8-sig").splitlines()))
                          for name in ("classes", "bells"))
    count.expect("the export has today's shift, and not the own bells that it has ended",
                 [row["metadata.shift"] for row in classes if row["sourcedId"] == str(six_a)] == ["2"]
                 and {row["startTime"] for row in bells} == {"08:00", "08:50", "14:00"}, classes, bells)
    result = school.load({"classes": "sourcedId,classType,title,shift\n6a,homeroom,6А,2\n"})
    count.expect("a list of classes with today's shift corrects nothing", result.recorded == 0, result)


def many_at_once(count, node):
    year = datetime.date.today().year + 1
    sessions = f"sourcedId,type,title,startDate,endDate\nyear,schoolYear,Год,{year}-09-01,{year + 1}-05-26\n"
    school = school_of(node, academicSessions=sessions, holidays=None, bells=None, timetable=None)
    grids = [row for day in ("Пн", "Вт", "Ср") for row in (["День", "Урок", "6А", "7А"], [day, 1, "Хор", "Матем."])]
    path = write_xlsx(school.here / "Уроки.xlsx", {"Классы": grids, "Звонки": [
        ["Урок", "1 смена", "Понедельник", "2 смена"], [1, "8:00-8:40", "8:30-9:10", "14:00-14:40"],
        [2, "9:00-9:40", "9:20-10:00", "15:00-15:40"]]})

    def read(**answers):
        return [table["first_row"] for table in school.load(path, "--dry-run", **answers).json["tables"]
                if not table["left_out"] and table["kind"] == "timetable"]

    second = school.load(path, "--dry-run").json["tables"][1]["key"]
    count.expect("one answer leaves out a sheet, its lower tables, or all tables but one",
                 [read(), read(**{"sheet-1": ""}), read(**{"below-1": "3"}), read(tables="skip", **{second: "read"})]
                 == [[1, 3, 5], [], [1], [3]])
    result = school.load(path, classes="new", subjects="new")
    count.expect("all unknown classes and subjects are new, but a short name keeps its subject", result.code == 0
                 and {e.name for e in school.events("subject_defined")} >= {"Хор"}
                 and school.lines("timetable_set", "7А/Математика"), result)
    tallies = [table["counts"] | table["tally"] for table in result.json["tables"] if table["kind"] == "bells"]
    count.expect("all bells are counted as recorded", tallies and all(
        each["bells"] == each["file"] == each["recorded"] for each in tallies), tallies)
    bells = {(e.shift, tuple(e.weekdays), e.bells[0].from_minute) for e in school.events("bell_schedule_set")}
    count.expect("a sheet of bells gives those of shifts and weekdays",
                 bells == {(0, (1,), 510), (0, (2, 3, 4, 5), 480), (2, (1, 2, 3, 4, 5), 840)}, bells)

    path = school.write("День;Урок;6А\nПт;1;Цой И. Л.\n;2;Ким А. А.\n;3;История\n")
    result = school.load(path)
    count.expect("unclear cells are one question", len(result.open) == 1 and not result.json["faults"], result)
    key = result.open[0]["key"]
    count.expect("  which leaves out the table", school.load(path, **{key: "skip"}).recorded in (0, None))
    result = school.load(path, "--dry-run", **{key: "omit"})
    count.expect("  or only them", result.code == 0 and result.has("new", "История", "Fri lesson 3")
                 and len(result.json["unread"]) == 2, result)


# ---- any layout ----

UNKNOWN = ["ОДНКНР", "Разговоры о важном", "Шахматы", "Родной русский язык", "История родного края", "Черчение",
           "Практикум по математике", "Школа волонтёра", "Математика (факультатив)", "Основы Мировых Культур"]
MONTHS = {9: "Сентябрь", 10: "Октябрь", 11: "Ноябрь", 12: "Декабрь"}


def headings(chance, class_name, subject, names_class):
    of_class = chance.choice([[f"{class_name} класс"], ["Класс:", class_name], [f"Журнал {class_name} класса"]])
    of_subject = chance.choice([[subject], ["Предмет:", subject], [f"Предмет: {subject}"], ["", "", "", subject]])
    rows = chance.choice([[of_class, of_subject], [of_subject, of_class], [[f"{class_name} класс, {subject}"]]])
    return (rows if names_class else [of_subject]) + chance.choice([[], [], [["Учитель: Климов Ю. П."]]])


def header(chance, left, days):
    if chance.random() < 0.5:
        form = chance.choice(["%d.%m", "%d.%m.%Y", "%Y-%m-%d"])
        return [left + [day.strftime(form) for day in days]]
    months = [""] * len(days)
    for month in {day.month for day in days}:
        own = [i for i, day in enumerate(days) if day.month == month]
        falls = own[0] == 0 or days[own[0]].day < days[own[0] - 1].day
        ends = own[-1] + 1 == len(days) or days[own[-1] + 1].day < days[own[-1]].day
        months[chance.choice(own) if falls and ends else own[0]] = MONTHS[month]
    return [left + months, [""] * len(left) + [day.day for day in days]]


def sheet_of(seed, pupils):
    """The rows, and for each mark its row and whether every heading above it can be understood."""
    chance = random.Random(seed)
    free = [datetime.date(2025, 9, 1) + datetime.timedelta(day) for day in range(110)]
    rows, truth, class_name, is_plain = [], {}, None, True
    rows += chance.choice([[], [["МБОУ «Гимназия № 4»"]], [["Журнал за 2025/26 учебный год"]]])
    is_below, weights_at = chance.random() < 0.2, chance.choice(["above", "header", "below"])
    for _ in range(chance.randint(2, 4)):
        before, class_name = class_name, chance.choice(["6А", "6Б"])
        subject = chance.choice(UNKNOWN if chance.random() < 0.3 else list(SUBJECTS.values()))
        is_plain = subject not in UNKNOWN
        days = sorted(free.pop(chance.randrange(len(free))) for _ in range(chance.randint(2, 6)))
        weights = [chance.randint(1, 3) for _ in days] if chance.random() < 0.3 else None
        left = chance.choice([["ФИО"], ["№", "Фамилия, имя"], ["№ п/п", "Ученик"]])
        line = {weights_at: [[""] * (len(left) - 1) + ["Вес"] + weights] if weights else []}
        captions = headings(chance, class_name, subject, class_name != before or chance.random() < 0.3)
        below = [[f"{class_name} класс, {subject}"], []] if is_below else []
        rows += ([] if below else captions) + line.get("above", []) + header(chance, left, days)
        rows += line.get("header", [])
        for number, surname in enumerate(pupils[class_name], 1):
            values = [chance.choice([2, 3, 4, 5, ""]) for _ in days] if chance.random() < 0.8 else []
            rows.append([number][:len(left) - 1] + [f"{surname} Ян"] + values)
            for day, value, weight in zip(days, values, weights or [1] * len(days)):
                if value:
                    truth[surname, subject, int(day.strftime("%Y%m%d")), value, weight] = len(rows), is_plain
        rows += line.get("below", []) + below
        rows += chance.choice([[], [[""] * (len(left) - 1) + ["Средний балл", "4,5"]], [["Подпись ________"]]])
    return rows, truth


def finals_of(seed, pupils):
    """The same for marks of quarters, below headings that stand anywhere above their columns."""
    chance = random.Random(seed)
    quarters, subjects = sorted(chance.sample([1, 2, 3], chance.randint(2, 3))), list(SUBJECTS.values())
    title, columns = chance.choice([
        ("", [[(f"{n} четверть", s, s, n) for s in subjects] for n in quarters]),
        ("", [[(s, "I" * n, s, n) for n in quarters] for s in subjects]),
        ("История", [[(year, f"{n} четв.", "История", n * (year == "2025/26")) for n in quarters]
                     for year in ("2024/25", "2025/26")])])
    top = [cell for run in columns for cell in chance.sample([run[0][0]] + [""] * (len(run) - 1), len(run))]
    columns = sum(columns, [])
    rows, truth = [[f"6А класс {title}"], ["ФИО"] + top, [""] + [column[1] for column in columns]], {}
    for surname in pupils["6А"]:
        rows.append([f"{surname} Ян"] + [chance.randint(2, 5) for _ in columns])
        truth.update(((surname, subject, quarter, value, 1), (len(rows), True))
                     for (_, _, subject, quarter), value in zip(columns, rows[-1][1:]) if quarter)
    return rows, truth


def pupils_across(count, node):
    school = school_of(node)
    for corner, first in ("Дата", "07.09"), ("Предмет", "История"):
        table = f"6А История\n{corner};Белкин Артём;Ветрова М.;Громов Лев\n{first};5;4;3\n{first};н;5;\n"
        for answers in {}, {"kind": "marks"}:
            result = school.load(table, **KEPT, **answers)
            faults = str(result.json.get("faults")).replace("names are column headings", "")
            count.expect("marks with pupils over the columns wait for a markup",
                         result.has("faults", "mark the cells" if answers else "are column headings") and
                         "name" not in faults, result)


def any_layout(count, node):
    surnames = [f"Ко{a}{b}{c}ин" for a in "блмнр" for b in "аеиоуы" for c in "вгдзкпстх"]
    pupils = [{name: [surnames.pop(), surnames.pop()] for name in ("6А", "6Б")} for _ in range(60)]
    users = "\n".join(f"{s},student,{s},Ян,,2014-01-01," for each in pupils for two in each.values() for s in two)
    seats = "\n".join(f"{'6a' if name == '6А' else '6b'},{s},student,,"
                      for each in pupils for name, two in each.items() for s in two)
    school = school_of(node, users=f"+{users}", enrollments=f"+{seats}")
    sheets = [(sheet_of if seed % 5 else finals_of)(seed, each) for seed, each in enumerate(pupils)]
    path = write_xlsx(school.here / "Журнал.xlsx", {f"Лист{i}": rows for i, (rows, _) in enumerate(sheets, 1)})
    answers = {note["key"]: "above" for note in school.load(path, "--dry-run", kind="marks", **KEPT).open
               if note["key"].startswith("caption-of")}
    asked = school.load(path, "--dry-run", kind="marks", **KEPT, **answers)
    result = school.load(path, kind="marks", **KEPT, **answers, **{note["key"]: "skip" for note in asked.open})
    recorded = marks(school)
    strays = recorded - {mark for _, truth in sheets for mark in truth}
    count.expect("no mark goes to another place", result.code == 0 and not strays, result, strays)
    waiting = [(table["sheet"], range(table["first_row"], table["last_row"] + 1)) for table in asked.json["tables"]
               if any(each["state"] == "unknown" for each in table["settings"])]
    lost = [(sheet, row, mark, rows) for sheet, (rows, truth) in enumerate(sheets, 1)
            for mark, (row, _) in truth.items()
            if mark not in recorded and not any(sheet == at and row in span for at, span in waiting)]
    count.expect("each other one is asked about", not lost, lost[:1])
    plain = [mark for _, truth in sheets for mark, (_, is_plain) in truth.items() if is_plain]
    count.expect("most plain tables need no question", len(recorded) > 0.9 * len(plain), len(recorded), len(plain),
                 [note["text"] for note in asked.open])


class QuietCount(Count):
    def expect(self, name, good, *what):
        super().expect(name, good, *([] if good else what))


def main():
    count = QuietCount()
    with tempfile.TemporaryDirectory() as temporary, Node(pathlib.Path(temporary) / "node", empty=True) as node:
        for check in (plain_tables, last_year, doubtful_tables, unknown_pupil, people, counts, timetables, later_shift,
                      many_at_once, one_answer_for_many, pupils_across, any_layout):
            check(count, node)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
