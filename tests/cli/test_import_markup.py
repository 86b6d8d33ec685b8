"""zhurnalctl import reads a grid by its markup. The files of grids/ are laid out as real exports, with invented people.
Each records nothing false as it is proposed, and all that it holds after a few answers."""
import datetime
import json
import pathlib
import re
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import Node  # noqa: E402
from lists import School, changed, write_xlsx  # noqa: E402
from test_import_tables import QuietCount, marks  # noqa: E402

GRIDS = pathlib.Path(__file__).resolve().parent / "grids"
PUPILS = ["Белкин,Артём,Олегович", "Орлова,Анна,Викторовна", "Сомов,Виктор,Ильич", "Станкевич,Вера,Львовна",
          "Щукина,Лада,Ильинична"]
KEPT = {"kind": "marks", "kept-from": "01.11.2026"}


def school_of(node, year=2026):
    return School(node, changed(
        academicSessions="sourcedId,type,title,startDate,endDate,grades\n"
                         f"y,schoolYear,Год,{year}-09-01,{year + 1}-05-26,\nq,term,I,{year}-09-01,{year}-10-23,1-9\n",
        holidays=None, bells=None, timetable=None, courses="+maths,Математика",
        users="+" + "\n".join(f"s{i},student,{name},2015-01-01," for i, name in enumerate(PUPILS)),
        classes="sourcedId,classType,title,courseSourcedId,classSourcedId\n5a,homeroom,5А,,\n5b,homeroom,5Б,,\n"
                "5a-history,scheduled,,history,5a\n5a-maths,scheduled,,maths,5a\n",
        enrollments="classSourcedId,userSourcedId,role\n" + "".join(f"5a,s{i},student\n" for i in range(len(PUPILS)))))


def keys(result):
    return [re.sub("-[0-9a-f]{10}$", "", note["key"]) for note in result.open]


def offers(result):
    return [offer["key"] for offer in result.json["markup"]["offers"]]


def history(*rows):
    return {(surname, "История", *rest) for surname, *rest in rows}


def files_of_marks(count, node):
    school = school_of(node)
    result = school.load(GRIDS / "initials.csv", **KEPT)
    count.expect("pupils with the initial В. keep their marks", len(marks(school)) == 8, result)

    school = school_of(node)
    result = school.load(GRIDS / "weights.xlsx", **KEPT)
    count.expect("each unknown heading below the days is asked about once",
                 keys(result) == ["heading-оц", "heading-вс", "heading-фк"] and not marks(school), result)
    count.expect("  by its text, with the best markup, and with no doubt about a right key",
                 [note["about"] for note in result.open] == ["оц", "вс", "фк"] and
                 offers(result) == ["mesh-journal-weights"] and not result.has("warnings", "no question has"), result)
    weighed = history(("Белкин", 20260908, 5, 2), ("Белкин", 20260915, 4, 1), ("Станкевич", 20260908, 4, 2),
                      ("Щукина", 20260908, 5, 2), ("Щукина", 20260915, 5, 1))
    result = school.load(GRIDS / "weights.xlsx", **KEPT,
                         **{"heading-оц": "value", "heading-вс": "weight", "heading-фк": "work"})
    count.expect("  and a weight is then no mark", marks(school) == weighed, result, marks(school))
    result = school.load(GRIDS / "weights.xlsx", markup="mesh-journal-weights")
    count.expect("  as by the markup that comes with the product",
                 result.recorded == 0 and "doubtful" not in result.said, result)
    count.expect("  and the preview counts them",
                 result.json["tables"][0]["counts"] == {"marks": 5, "absences": 1, "finals": 0},
                 result.json["tables"])

    school = school_of(node)
    result = school.load(GRIDS / "means.xlsx", **KEPT)
    count.expect("a table of means says once that these are means",
                 result.code == 0 and result.said.count("seems to be a mean") == 1 and not result.json["warnings"]
                 and not result.has("unread", "3.61") and result.has("kept", "B, C"), result)
    result = school.load(GRIDS / "means.xlsx", **KEPT, numbers="marks")
    count.expect("  and even its whole numbers are no final marks", result.code == 0 and not marks(school), result)

    result = school.load(GRIDS / "journal.xlsx", **KEPT)
    count.expect("a journal of МЭШ is offered its markup, and what is not read is named",
                 offers(result) == ["mesh-journal"] and result.has("unread", "АП1"), result)
    result = school.load(GRIDS / "journal.xlsx", **KEPT, markup="mesh-journal")
    count.expect("  and then has both lessons of a day on two pages, and the marks of the period",
                 marks(school) >= history(("Белкин", 20261006, 3, 1), ("Белкин", 20261006, 5, 1), ("Белкин", 1, 4, 1))
                 and result.has("new", "Белкин", "marks 6, absences 1, final marks 1")
                 and result.has("new", "Щукина", "marks 6, absences 0, final marks 1"), result, result.json["new"])
    count.expect("  once", school.load(GRIDS / "journal.xlsx", markup="mesh-journal").recorded == 0)

    school = school_of(node)
    result = school.load(GRIDS / "periods.xlsx", **KEPT)
    count.expect("a file in which no table is found says so", result.has("faults", "no table of marks")
                 and offers(result) == ["mesh-periods"], result)
    result = school.load(GRIDS / "periods.xlsx", **KEPT, markup="mesh-periods")
    count.expect("  and loads by its markup", marks(school) == history(("Белкин", 1, 4, 1), ("Щукина", 1, 5, 1)) |
                 {("Белкин", "Математика", 1, 3, 1), ("Щукина", "Математика", 1, 5, 1)}, result)
    count.expect("a markup that does not fit is refused",
                 school.load(GRIDS / "means.xlsx", markup="mesh-periods").has("faults", "fits this file"))


def proposed(result):
    return {re.sub("-[0-9a-f]{10}$", "", note["key"]): note["answer"] for note in result.json["questions"]
            if not note["open"] and not note["answered"] and re.match("sign|split|heading|tables", note["key"])}


def cells(result):
    """These schools lack most teachers of the files."""
    return {(row[0], name): text.replace(" (not assigned)", "")
            for table in result.json["tables"] for row in table["rows"]
            for name, text in zip(table["head"][1:], row[1:]) if text}


def signs(count, node):
    school = school_of(node)

    def load(texts, **answers):
        days = [f"{day}.09" for day in range(1, len(texts) + 1)]
        rows = [["ФИО", *days], ["Белкин А.", *texts], ["Сомов В.", *[5] * len(texts)]]
        path = write_xlsx(school.here / "Знаки.xlsx", {"5А История": rows})
        return school.load(path, "--dry-run", **KEPT, **answers)

    def row(result):
        return result.json["tables"][0]["rows"][0][1:]

    result = load(["•", "О", "33", "4", "не был", "5-"])
    count.expect("a few signs are asked about, and stop nothing", result.code == 0 and
                 proposed(result) == {"sign-•": "долг", "sign-О": "none", "sign-digits": "as-written"} and
                 "--answer sign-О=оп" in result.said, result)
    result = load(["5·2", "2·Н"])
    count.expect("  «·» is proposed to stand between marks", proposed(result) == {"sign-·": "nothing"} and
                 row(result) == row(load(["5 2", "2 Н"])), result)
    result = load(["Н5", "4Н", "НН", "5б"])
    count.expect("  «Н» is proposed to be an absence",
                 proposed(result) == {"sign-Н": "н", "sign-НН": "apart", "sign-б": "none"} and
                 row(result) == row(load(["Н 5", "4 Н", "Н Н", ""])) and result.has("new", "absences 4"), result)
    count.expect("  many double dots are no owed marks without an answer", keys(load(["••"] * 5)) == ["sign-•"])
    texts = ["О", "О 4", "2!3", "!", "••", "•", "33", "О 4/3", "отл."]
    result = load(texts)
    count.expect("many are no misunderstood table, but one question for each sign",
                 keys(result) == ["sign-О", "sign-%21", "sign-•", "sign-отл."], result)
    count.expect("  but «Н» keeps its proposed answer", proposed(load([*texts, "3Н"])).get("sign-Н") == "н")
    answers = {"sign-О": "оп", "sign-%21": "nothing", "sign-•": "nothing", "sign-digits": "apart", "sign-отл.": "5"}
    result, plain = load(texts, **answers), load(["оп", "оп 4", "2 3", "", "", "", "3 3", "оп 4/3", "5"])
    count.expect("  and the answers read them as if they were written out",
                 result.code == 0 and row(result) == row(plain) and not result.json["warnings"], result, row(result))
    count.expect("  also in a saved markup", answers.items() <= result.json["markup"]["to_save"]["answers"].items())
    result = load(texts, **{**answers, "sign-О": "none"})
    count.expect("  cells that a person leaves out are named",
                 result.code == 0 and result.has("unread", "О 4/3"), result)
    count.expect("  an answer that is no choice is asked again",
                 keys(load(texts, **{**answers, "sign-О": "7"})) == ["sign-О"])
    for texts in (["Повторение"] * 5, list("агджиклмп")):
        count.expect(f"«{texts[0]}» and its like are a misunderstood table",
                     keys(load(texts)) == ["tables-cells"], load(texts))


def texts_of_lessons(count, node):
    school = school_of(node, datetime.date.today().year + 1)

    def load(rows, **answers):
        path = write_xlsx(school.here / "Уроки.xlsx", {"Расписание": [row.split(";") for row in rows]})
        return school.load(path, "--dry-run", kind="timetable", classes="new", subjects="new", **answers)

    rows = ["День;Урок;5А;5Б", "Пн;1;История;ОГЭ 2026", ";;Цой И. Л.;Ким А. А.", ";2;Физкультура;Математика",
            ";;Кимова,Цоева;Ким А. А.", ";3;ОГЭ 2026;История", ";;Ким А. А.;Цой И. Л.", ";4;История;Математика",
            ";;Цой И. Л.;Ким А. А."]
    result = load(rows, view="1")
    parts = {text["key"]: text["parts"] for text in result.json["texts"]}
    count.expect("an odd text is listed with its parts, and is no question", result.code == 0 and not proposed(result)
                 and (parts["split-ОГЭ_2026"], parts["split-Кимова%2CЦоева"]) == ("ОГЭ||2026|", "Кимова Цоева|||"),
                 result, parts)
    count.expect("  the sheet has the key of each text",
                 {"row": 3, "column": 3, "key": "split-Цой_И._Л.", "text": "Цой И. Л.", "parts": "|Цой И. Л.||"}
                 in result.json["markup"]["view"]["splits"], result.json["markup"])
    count.expect("  and a second group is shown at its own cell",
                 [(at["row"], at["column"]) for at in result.json["markup"]["view"]["records"]
                  if "Кимова" in at["text"]] == [(5, 3)], result.json["markup"])
    answers = {"split-ОГЭ_2026": "ОГЭ 2026", "split-Кимова%2CЦоева": "|Кимова / Цоева", "split-История": "История||7"}
    for gestures in ({}, {"mark-1-A2-each": "teacher"}):
        result = load(rows, **answers, **gestures)
        found = cells(result)
        count.expect("  an answer holds for each cell with its text", result.code == 0 and not proposed(result) and
                     found["пн, 1", "5Б"] == found["пн, 3", "5А"] == "ОГЭ 2026, Ким А. А." and
                     found["пн, 2", "5А"] == "Физкультура, group 1, Кимова / Физкультура, group 2, Цоева" and
                     found["пн, 3", "5Б"] == "История, Цой И. Л., room 7", result, found)
    found = cells(load(rows[:2], **{"split-ОГЭ_2026": "Физика||310 / 313|фм1 / фм2"}))
    count.expect("  one subject holds for each group of an answer",
                 found["пн, 1", "5Б"] == "Физика, group фм1, room 310 / Физика, group фм2, room 313", found)
    count.expect("  an answer with too many parts is asked again",
                 keys(load(rows, **{"split-История": "а|б|в|г|д"})) == ["split-История"])
    count.expect("  a mistyped key is named", load(rows, **{"split-ОГЭ": "ОГЭ"}).has("warnings", "no question has"))
    for rows in (["Класс;День;Урок;Предмет", "5А;Пн;1;ОГЭ 2026"],
                 ["Учитель;Пн;;", ";1;2;3", "Цой И. Л.;5А ОГЭ 2026;5Б ОГЭ 2026;5Б ОГЭ 2026"]):
        found = cells(load(rows, **{"split-ОГЭ_2026": "ОГЭ 2026"}))
        count.expect("  also in a list, and in a grid of teachers", found["пн, 1", "5А"].startswith("ОГЭ 2026"), found)

    rows = ["День;Урок;5А", "Пн;1;Физика, Химия Ким А. А., Цой И. Л.", ";;История Ким А. А."]
    result = load(rows)
    count.expect("teachers who are not recorded are not drawn", "Цой" not in cells(result)["пн, 1", "5А"], result)
    key = "split-Физика%2C_Химия_Ким_А._А.%2C_Цой_И._Л."
    result = load(rows, **{key: "Физика / Химия|Цой И. Л. / Ким А. А.||фм1 / хб 2"})
    count.expect("  until a split pairs them", "Физика, group фм1, Цой" in cells(result)["пн, 1", "5А"], result)
    count.expect("  and its groups keep their names", {note.get("name") for note in result.json["new"]} >=
                 {"5А группа фм1, Физика", "5А группа хб 2, Химия"}, result)

    sheets = {"Первый": ["День;Урок;5А", "Пн;1;История", "Втроник;1;История"],
              "Второй": ["День;Урок;5Б", "Пн;1;Цой И. Л."], "Третий": ["Урок;Пн;Вт", "1;История;История"]}
    path = write_xlsx(school.here / "Листы.xlsx", {name: [row.split(";") for row in sheets[name]] for name in sheets})
    asked = school.load(path, "--dry-run", kind="timetable").said
    count.expect("a question names its sheet and its table", all(words in asked for words in (
        'first sheet "Второй", cell C2',
        'sheet "Третий", row 1: not recorded yet, question: which class is this?')), asked)

    rows = ["День;Урок;11И (физ);11И (хим);11А (ист)", "Пн;1;Физика;Химия;История"]
    result = load(rows)
    count.expect("headings that become one class are asked about", result.code == 0 and proposed(result) ==
                 {"heading-11И_%28физ%29": "as-written", "heading-11И_%28хим%29": "as-written"}, result)
    result = load(rows, **{"heading-11И_%28хим%29": "химики"})
    count.expect("  an answer that is no class is asked again", keys(result) == ["heading-11И_%28хим%29"] and
                 result.has("questions", "'химики' is not a class"), result)
    count.expect("  and may be two", cells(load(rows, **{"heading-11И_%28хим%29": "11Х"})) ==
                 {("пн, 1", "11И"): "Физика", ("пн, 1", "11Х"): "Химия", ("пн, 1", "11А"): "История"})

    def day(title, *lessons):
        return [title, "Урок;5А;5Б", *(f"{i};{name};{name}" for i, name in enumerate(lessons, 1)), ""]

    week = day("Расписание на понедельник", "История", "Физика") + day("Расписание на вторник", "Химия", "Физика")
    count.expect("a copy of a table is no question",
                 not proposed(load(week + day("Расписание на вторник", "Химия", "Физика"))))
    rows = week + day("Расписание на понедельник, 7 ноября", "Химия") + \
        day("Расписание на вторник, 8 ноября", "Химия", "Физика", "Труд")
    result = load(rows)
    count.expect("substitutions below a timetable are one question", result.code == 0 and
                 proposed(result) == {"tables-repeats": "read"}, result)
    key = next(note["key"] for note in result.json["questions"] if note["key"].startswith("tables-repeats"))
    count.expect("  which leaves them all out", cells(load(rows, **{key: "skip"})) == cells(load(week)))
    count.expect("  and says so", result.has("questions", "leave out all tables"), result)
    faulty = rows[:-1] + ["1;Труд;Труд"]
    result = load(faulty, **{key: "skip"})
    count.expect("  with their faults", load(faulty).json["faults"] and result.code == 0, result)


def files_of_lessons(count, node):
    school = school_of(node, datetime.date.today().year + 1)

    def load(name, **answers):
        return school.load(GRIDS / name, "--dry-run", kind="timetable", classes="new", subjects="new", **answers)

    result = load("groups.xlsx")
    count.expect("groups do not become rooms", keys(result) == ["tables-cells"] and
                 offers(result) == ["classes-four-columns"], result)
    right = {("пн, 1", "5А"): "Информатика, group 1, room 107 / Музыка, group 2, room 306",
             ("пн, 2", "5А"): "Английский язык, group 1, room 14 / Английский язык, group 2, room 15",
             ("пн, 1", "5Б"): "История, room 21", ("пн, 2", "5Б"): "Математика, room 32"}
    for answers in ({"markup": "classes-four-columns"},
                    {"mark-1-B1-each": "group", "mark-1-D1-each": "group", "mark-1-2:2-each": "room"}):
        result = load("groups.xlsx", **answers)
        count.expect("  but each has its subject and room", result.code == 0 and cells(result) == right, cells(result))
    result = load("bands.xlsx")
    count.expect("a day may be a band", result.code == 0 and len(cells(result)) == 12 and
                 cells(result)["вт, 1", "5А"] == "музыка", result)
    result = load("teachers.xlsx", **{"mark-1-B:B": "teacher", "mark-1-C:C": "room"})
    count.expect("a person points at the teachers", not result.json["faults"] and
                 cells(result)["пн, 1", "5А"] == "МАТЕМАТИКА (а), Цой Ирина Львовна, room 2.105" and
                 [table["summary"] for table in result.json["tables"]] == ["lessons 10", "lessons 4"], cells(result))
    count.expect("«< нет урока >» is no lesson", len(cells(load("no-lesson.csv"))) == 3)
    late = school.write("Пояснительная записка\n" * 50 + "День;Урок;5А\nПн;1;История\n")
    views = [school.load(late, "--dry-run", kind="timetable", view=at).json["markup"]["view"] for at in ("1", "1-1")]
    count.expect("a sheet opens near its first value", [view["rows_above"] for view in views] == [46, 0], views)
    count.expect("«1.0» is a number", len(cells(load("number.csv"))) == 4)
    path = school.write("День;Урок;5А\nПн;1;История\nВтроник;1;История\n")
    result = school.load(path, "--dry-run", **{"heading-Втроник": "2"})
    count.expect("a heading that is misspelt is one question", keys(school.load(path)) == ["heading-Втроник"] and
                 set(cells(result)) == {("пн, 1", "5А"), ("вт, 1", "5А")}, result)


def saved_markups(count, node):
    school = school_of(node)

    def turned(name, first, title):
        return write_xlsx(school.here / name, {f"5А {subject}": [
            *title, ["Когда", "Белкин А.", "Сомов В."], [f"{first}.09", 5, 4], [f"{first + 1}.09", "", 3]]
            for subject in ("История", "Математика")})

    path, store = turned("1.xlsx", 14, []), school.here / "markups.json"
    gestures = {"mark-1-all": "none", "mark-1-B1:1-like": "pupil", "mark-1-A:A-like": "day", "mark-1-B:-like": "value"}
    result = school.load(path, "--markups", store, "--save-markup", "Наш журнал", **KEPT, **gestures)
    count.expect("gestures hold for like sheets", result.code == 0 and len(marks(school)) == 6, result)
    answers = [f"--answer={key}={role}" for key, role in {**gestures, **KEPT}.items()]
    said = school.run(path, "--dry-run", *answers).stdout
    count.expect("--dry-run prints the roles as ranges", "mark-2-B1:C1=pupil\n  mark-2-A2:A3=day\n" in said, said)
    path = turned("2.xlsx", 21, [["Отметки"], []])
    result = school.load(path, "--markups", store)
    count.expect("a saved markup is offered for a like file", offers(result) == ["Наш журнал"] and
                 "markup=Наш журнал" in result.said and len(json.loads(store.read_text(encoding="utf-8"))) == 1, result)
    result = school.load(path, "--markups", store, markup="Наш журнал")
    count.expect("  and reads it, also below a title", result.code == 0 and len(marks(school)) == 12, result)
    result = school.load(path, "--dry-run", "--markups", store, markup="Наш журнал", view="3")
    count.expect("in place of a sheet that is not read, another is shown", "view" in result.json["markup"], result)
    store.write_text("[{", encoding="utf-8")
    count.expect("a damaged file of markups is named",
                 "not a file of saved markups" in school.run(path, "--markups", store).stderr)
    count.expect("a gesture on a sheet that is not there is a fault",
                 school.load(path, **KEPT, **{"mark-3-A1": "day"}).has("faults", "mark-3-A1"))
    many = {f"mark-1-A{i}": "none" for i in range(1, 302)}
    count.expect("and so are too many", school.load(path, **KEPT, **many).has("faults", "at most 300"))


def printed_pages(count, node):
    def page(days, values):
        return [["№", "ФИО", *days], [1, "Белкин А.", *values], ["", "", "", "5А, История"], []]

    school = school_of(node)
    path = write_xlsx(school.here / "Журнал.xlsx", {
        "1": page(["08.09", "09.09"], [5, 4]) + page(["09.09", "10.09"], [4, 3]),
        "2": page(["15.09", "16.09"], [5, 4]) + page(["17.09", "18.09"], [4, 3])})
    result = school.load(path, **KEPT)
    count.expect("like sheets share the question about their captions", keys(result) == ["caption-of"], result)
    result = school.load(path, **KEPT, **{result.open[0]["key"]: "above"})
    count.expect("a day that the next page only repeats counts once", result.has("new", "marks 7,"), result.json["new"])
    for first, second in (("н", "зач"), ("зач", "незач"), ("5 3", "4 4")):
        rows = [row for days, mark in ((["08.09", "09.09"], first), (["09.09", "10.09"], second))
                for row in (["№", "ФИО", *days], [1, "Белкин А.", *(mark if day == "09.09" else "" for day in days)],
                            [2, "Сомов В.", 4, 4], [])]
        result = school.load(write_xlsx(school.here / "Два урока.xlsx", {"5А Математика": rows}), "--dry-run", **KEPT)
        count.expect(f"«{first}» and «{second}» are of two lessons, so no mark of that day is lost",
                     result.has("new", "Сомов", "marks 4,"), result.json["new"])


def total(result, what):
    return sum(table["counts"][what] for table in result.json["tables"])


def marks_without_days(count, node):
    school = school_of(node)

    def load(rows, **answers):
        path = write_xlsx(school.here / "Табель.xlsx", {"5А": [row.split(";") for row in rows]})
        return school.load(path, "--dry-run", **KEPT, **answers)

    report = ["Ученик: Белкин Артём", "1 четверть", "Предмет;Оценки;;Итоговая оценка"]
    marked = {"mark-1-B:C": "value"}
    result = load([*report, "История;5", "Математика;4"], **marked)
    count.expect("cells that a person calls marks do not take the period of a caption",
                 keys(result) == ["tables-period"] and result.has("questions", "without their days"), result)
    period = {note["key"]: "I четверть" for note in result.open}
    result = load([*report, "История;5", "Математика;4"], **marked, **period)
    count.expect("  but the one that she names", result.code == 0 and result.has("new", "final marks 1"), result)
    for rows, answers in (([*report, "История;5;4"], marked),
                          (["История, 1 четверть", "ФИО;Оценка;Оценка", "Белкин А.;5;4"], {})):
        result = load(rows, **answers)
        count.expect("several of them in a row are no final mark", result.has("faults", "without their days"), result)
    result = load(["История, 1 четверть", "ФИО;Оценка;Оценка", "Белкин А.;5;5"])
    count.expect("  but equal ones are proposed to be one", result.code == 0 and result.has("new", "final marks 1") and
                 proposed(result) == {"tables-undated": "final"}, result)
    count.expect("  and wait for their period if a person has marked them",
                 keys(load([*report, "История;5;5"], **marked)) == ["tables-period"])
    result = load(["История, 1 четверть", "ФИО;Оценка", "Белкин А.;5"])
    count.expect("a single column «Оценка» is that of the caption's period", result.code == 0, result)
    for rows in (["ФИО;1 четверть;1 четверть", "Белкин А.;5;5"], ["ФИО;1 четверть", "Белкин А.;5", "Белкин А.;5"]):
        result = load(["История", *rows])
        count.expect("a final mark that stands twice is named", result.has("kept", "more than once") and
                     result.has("new", "final marks 1"), result)


def sheets_of_several_widths(count, node):
    def sheet(*days):
        months = ["Сентябрь", *[""] * (len(days) - 2), "Октябрь"]
        return [["№", "Ученики", *months, "СР", "Ит. 1"], ["№", "Ученики", *days, "СР", "Ит. 1"],
                [1, "Белкин А.", *[5] * len(days), 5, 5], [2, "Сомов В.", *[4] * len(days), 4, 3]]

    school = school_of(node)
    sheets = {"5А История": sheet(8, 15, 6), "5А Математика": sheet(7, 14, 21, 28, 5)}

    def load(sheets=sheets, **answers):
        return school.load(write_xlsx(school.here / "Журнал.xlsx", sheets), "--dry-run", **KEPT, **answers)

    def expect(what, result, finals):
        count.expect(what, result.code == 0 and (total(result, "marks"), total(result, "finals")) == (16, finals) and
                     result.json["tables"][1]["head"][5].endswith("05.10.2026"), result, result.json["tables"])

    months = {"mark-1-1:1-like": "month"}
    result = load(**months)
    expect("months that a person marks above a header hold, on all like sheets", result, 0)
    count.expect("a column of marks that is not read on several sheets is asked about",
                 proposed(result) == {"heading-Ит._1": "none"}, result)
    count.expect("  but not on one", not proposed(load({"5А История": sheets["5А История"]}, **months)))
    parts = [["ФИО", "08.09", "09.09", "1 ЧТ"], ["", "оц", "оц", "оц"], ["Белкин А.", 5, 4, 5]]
    result = load({name: parts for name in sheets}, **{"heading-оц": "value"})
    count.expect("  nor by a word that also stands below the days", result.code == 0, result)
    named = {"heading-Ит._1": "1-период"}
    expect("  and one answer reads it", load(**months, **named), 4)
    count.expect("  which is needed once a person has marked it",
                 keys(load(**months, **{"mark-1-G:G-like": "value"})) == ["heading-Ит._1"])
    for number, last, mean, final in ((1, "E", "F", "G"), (2, "G", "H", "I")):
        gestures = {"all": "none", f"C:{final}-like": "value", "B:B-like": "pupil", "1:2-like": "none",
                    f"C1:{last}1-like": "month", f"C2:{last}2-like": "day", f"{final}2-like": "period",
                    f"{mean}:{mean}-like": "none"}
        gestures = {f"mark-{number}-{key}": role for key, role in gestures.items()}
        expect("the last columns of like sheets count from the right", load(**gestures, **named), 4)
    other = {**sheets, "Прочее": [["Кто", "Что"], ["Белкин А.", "Флейта"]]}
    expect("to mark a sheet anew leaves the other sheets alone", load(other, **months, **{"mark-3-all": "none"}), 0)
    count.expect("  and ends what was said of it and of like ones",
                 not load(**gestures, **named, **{"mark-1-all": "none"}).json["tables"])


def main():
    count = QuietCount()
    with tempfile.TemporaryDirectory() as temporary, Node(pathlib.Path(temporary) / "node", empty=True) as node:
        for check in (files_of_marks, signs, files_of_lessons, texts_of_lessons, saved_markups, printed_pages,
                      marks_without_days, sheets_of_several_widths):
            check(count, node)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
