"""zhurnalctl import knows people by name and date of birth. It gives nobody a diary by a name alone, goes on after an
interruption, and takes a load back."""
import json
import pathlib
import sys
import tempfile
import zipfile

import openpyxl

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import Count, Node, school_pb2  # noqa: E402
from lists import BASE, School, changed, today, write_xlsx  # noqa: E402
from relay import kill_after_appends  # noqa: E402

HEADER = "ФИО;Дата рождения;Класс;Родитель\n"


def numbered(*pupils):
    """The pupils have their row numbers as ids."""
    users = "".join(line for line in BASE["users"].splitlines(True) if line[0] != "p")
    return changed(users=users + "".join(f"{i},student,{pupil}\n" for i, pupil in enumerate(pupils, 1)),
                   enrollments="classSourcedId,userSourcedId,role\n" + "".join(
                       f"6a,{i},student\n" for i in range(1, len(pupils) + 1)))


def ids(count, node):
    newcomer, first = "Агапова,Нина,,2014-08-14,", "Громов,Фёдор,Ильич,2014-03-07,g1"
    amina, alina = "Юсупова,Амина,Русланова,2014-05-05,", "Юсупова,Алина,Русланова,2014-05-05,"
    for what, before, after in (
            ("a newcomer is sorted in", (first, amina), (newcomer, first, amina)),
            ("twins change places", (amina, alina), (alina, amina)),
            ("a twin is sorted in", (amina,), (alina, amina)),
            ("a newcomer gets the number of one who left", (first,), (newcomer,)),
            ("there are no dates of birth", ("Громов,Фёдор,,,", "Юсупов,Иса,,,"), ("Агапов,Ян,,,", "Громов,Фёдор,,,"))):
        school = School(node, numbered(*before))
        held = school.holds()
        result = school.load(numbered(*after))
        count.expect(f"ids are refused when {what}",
                     result.code == 1 and result.has("faults", "would turn") and school.holds() == held, result)
    school = School(node, BASE)
    result = school.load(changed(users=("Громов,Фёдор", "Громов,Степан")))
    count.expect("another given name under one id is a question", result.code == 1 and len(result.open) == 1, result)
    result = school.load(changed(users=("Громова,Анна", "Белова,Анна")))
    count.expect("a new surname is recorded, and listed",
                 result.recorded == 1 and result.has("changed", "Громова → Белова"), result)
    result = school.load(changed(users=("p2,", "new,"), enrollments=("p2,", "new,")))
    count.expect("a new id for a known child makes no second one",
                 result.recorded == 0 and result.has("questions", "Ёжикова"), result)


def twice(count, node):
    files = changed(users="+p5,student,Ежикова,Зоя,Андреевна,2014-11-02,g1", enrollments="+6b,p5,student,,")
    school = School(node, files)
    count.expect("one child twice in a file is a question", school.first.code == 1 and not school.lines("person"),
                 school.first)
    key = school.first.key("Ежикова")
    count.expect("  an answer that is no choice leaves it open", school.load(files, **{key: "yes"}).code == 1)
    result = school.load(files, **{key: "same"})
    count.expect("  as one child she has the parents of both rows", len(school.lines("person", "Зоя")) == 1 and
                 school.lines("guardian_linked", "Ёжикова") and len(school.lines("pupil_", "Зоя")) == 1, result)
    other = School(node, files, "--answer", f"{key}=new")
    count.expect("  as two they are asked about once",
                 len(other.lines("person", "Зоя")) == 2 and other.load(files).recorded == 0, other.first)


def birth_dates(count, node):
    files = changed(changed(users=("2014-03-07", "07.03.2151")), users=("2013-12-25", "25.12.1913"))
    school = School(node, files)
    count.expect("dates of birth that fit no pupil are questions", len(school.first.open) == 2, school.first)
    answers = {school.first.key("Громов"): "07.03.2014", school.first.key("Соколов"): "none"}
    result = school.load(files, **answers)
    count.expect("  which take the right date, or none", school.lines("person", "Фёдор|Ильич 2014-03-07") and
                 "person Соколов|Матвей|Олегович" in school.holds(), result)


def class_list(count, node):
    school = School(node, BASE)
    book = write_xlsx(school.here / "list.xlsx", {"Контингент": [
        ["Список обучающихся на 01.09.2025"], ["№ п/п", "ФИО", "Пол", "Дата рождения", "Класс", "ФИО родителя"],
        [1, "Громов Фёдор Ильич", "м", "07.03.2014", "6 а", "Громова Анна Сергеевна"],
        [2, "Ежикова Зоя Андреевна", "ж", 41945, "6A", ""],
        [3, "Мамедов Эльдар Тофик оглы", "м", "19.01.14", "6-Б", "Мамедова Севиль Али кызы"],
        [4, "Ершова Таисия Романовна", "ж", "01.06.2014", "6В", ""], ["Итого: 4"]]})
    shown = school.run(book, "--dry-run")
    count.expect("the dry run says it by name", shown.returncode == 0 and all(words in shown.stdout for words in (
        "Мамедов Эльдар Тофик оглы (6Б, 19.01.2014): is enrolled", "Ершова Таисия Романовна (6В, 01.06.2014): 6Б → 6В",
        "Мамедова Севиль Али кызы (6Б): gains access to the diary of Мамедов")) and
        "missing: Соколов Матвей" in shown.stderr and not school.lines("Мамедов"), shown.stdout, shown.stderr)
    result = school.load(book)
    count.expect("a class list needs no ids", result.names("new") == [
        "Мамедов Эльдар Тофик оглы", "Мамедова Севиль Али кызы"] and result.names("access") == [
        "Мамедова Севиль Али кызы"] and len(school.lines("person")) == 11 and school.lines("pupil_moved", "6Б 6В"),
                 result)
    count.expect("  ё is е, and the preview asks about it", result.has("questions", "Ежикова", "Ёжикова") and
                 school.lines("person Ёжикова"), result)
    count.expect("  a second run changes nothing", school.load(book).recorded == 0)
    left = school.load(book, **{result.key("Соколов", "missing"): "30.01.2026"})
    count.expect("  who is missing leaves only by an answer",
                 school.lines("pupil_left") == ["pupil_left 20260130 Соколов Матвей 6А"], left)
    count.expect("  it appoints no second head",
                 school.load(book, "--found").code == 0 and len(school.lines("role_granted")) == 2)
    empty = School(node, book)
    count.expect("  it can begin a school", len(empty.lines("pupil_enrolled")) == 4 and
                 len(empty.lines("guardian_linked")) == 2, empty.first)


def near(count, node):
    school = School(node, BASE)
    for what, row in (("another month", "Соколов Матвей Олегович;25.02.2013;6А"),
                      ("a slip", "Сокалов Матвей;25.12.2013;6А"),
                      ("a new surname", "Белов Матвей Олегович;25.12.2013;6А"), ("no date", "Соколов Матвей;;6Б"),
                      ("a short name", "Соколов Мотя;25.12.2013;6А"),
                      ("swapped names", "Матвей Соколов;25.12.2013;6А\nКотов Иван;01.02.2014;6А"),
                      ("no date, and a parent", "Соколов Матвей Олегович;;6А;Соколова Ия Львовна")):
        result = school.load(HEADER + row + "\n", "--dry-run")
        count.expect(f"a near match is a question: {what}", result.code == 1 and len(result.open) == 1 and
                     result.has("questions", "Соколов Матвей Олегович (25.12.2013, 6А)"), result)
    rows = HEADER + "Соколов Матвей Олегович;25.02.2013;6А\n"
    result = school.load(rows, **{school.load(rows).key("Соколов"): "file"})
    count.expect("  the answer corrects the journal", result.recorded == 1 and school.lines("Олегович 2013-02-25"),
                 result)
    rows = HEADER + "Котов Иван;01.02.2014;6А\nКотов Иван;03.04.2013;6А\nКотов Пётр;01.02.2014;6А\n"
    result = school.load(rows)
    count.expect("namesakes and twins are several pupils", result.recorded == 6 and school.load(rows).recorded == 0,
                 result)
    rows = "ФИО;Класс\nЛапин Олег;6Б\n"
    count.expect("a list without dates can be loaded twice", [school.load(rows).recorded for _ in range(2)] == [2, 0])
    rows = HEADER + "Ким Ада;05.05.2014;6А;Ким Ия\n"
    skipped = school.load(rows, **{school.load(rows, "--dry-run").json["new"][0]["skip"]: "yes"})
    count.expect("a pupil who is left out takes the parent along", skipped.recorded == 0, skipped)


def without_dates(count, node):
    school = School(node, BASE)
    for row in ("Соколов М.О.", "Сокалов Матвей", "Белов Матвей Олегович"):
        result = school.load(f"ФИО;Класс\n{row};6А\n", "--dry-run")
        count.expect(f"without a date, a like name in the class is a question: {row}",
                     result.code == 1 and result.has("questions", "Соколов Матвей Олегович"), result)
    result = school.load("ФИО;Класс\nБелов Матвей Олегович;6А\nСоколов Матвей Олегович;6А\n", "--dry-run")
    count.expect("  but not if the file has both", result.code == 0 and len(result.names("new")) == 1, result)


def another_list(count, node):
    school = School(node, BASE)
    for what, title in (("of another year", "7А"), ("without letters", "6")):
        result = school.load(HEADER + f"Соколов Матвей Олегович;25.12.2013;{title}\n")
        count.expect(f"a list {what} moves nobody unasked",
                     result.code == 1 and result.has("questions", "Record the move?"), result)
    result = school.load(HEADER + "Громов Фёдор Ильич;07.03.2014;6А;Цой Инна Львовна\n")
    count.expect("a parent who is replaced in the file keeps the diary, and the preview says so",
                 result.has("kept", "Громова Анна Сергеевна", "keeps access"), result)


def struck_off(count, node):
    school, mother, row = School(node, BASE), "Громова Анна Сергеевна", "Громов Фёдор Ильич;07.03.2014;6А;"
    users = BASE["users"].replace("agentSourcedIds", "agentSourcedIds,enabledUser")
    for what, source in (("an empty cell", HEADER + row),
                         ("a remark", f"{HEADER}{row}{mother} (лишена родительских прав)"),
                         ("a remark in its own column", f"{HEADER[:-1]};Примечание\n{row}{mother};лишена прав"),
                         ("a roster without the link", changed(users=(",g1\n", ",\n"))),
                         ("a disabled user", changed(users=users.replace("Сергеевна,,", "Сергеевна,,,false")))):
        result = school.load(source)
        count.expect(f"{what}: the preview names who keeps the diary", result.recorded == 0 and
                     result.has("kept", mother, "keeps access") and not result.has("unchanged", "Фёдор"), result)
    for source in BASE, HEADER + row + mother, "ФИО;Дата рождения;Класс\n" + row[:-1]:
        count.expect("a file with her, or without parents, does not", not school.load(source).json["kept"])
    count.expect("she is named if her child's row is gone too",
                 school.load(HEADER + "Ёжикова Зоя Андреевна;02.11.2014;6А;").has("missing", "Фёдор", mother))
    key = school.load(HEADER + row).key("Фёдор", "kept")
    count.expect("the command offers to end it", f"--answer {key}=end" in school.run(school.write(HEADER + row)).stderr)
    count.expect("a mistyped answer is an open question", school.load(HEADER + row, **{key: "ned"}).code == 1)
    result = school.load(HEADER + row, **{key: "end"})
    count.expect("the answer ends it", result.has("changed", mother, "loses") and
                 school.lines("guardian_unlinked", "Громова Анна") and not school.load(HEADER + row).json["kept"])
    count.expect("neither the old file nor taking the load back opens the diary again",
                 school.load(BASE).recorded == 0 and school.undo().has("kept", mother) and
                 school.lines("guardian_unlinked"))


def remarks(count, node):
    school, remark = School(node, BASE), "отцу сведения не давать"
    head, pupil = "ФИО;Класс;Мать;Отец;Телефон;Адрес;Примечание\n", "Рогов Лев Ильич;6Б;"
    mother, father = "Рогова Яна Львовна", "Рогов Илья Петрович"
    for where, rows in (("its own column", f"{pupil}{mother};{father};;;{remark}"),
                        ("the column of telephones", f"{pupil}{mother};{father};23456 {remark};;"),
                        ("the mother's cell", f"{pupil}{mother}, {remark};{father};;;"),
                        ("the pupil's cell", f"Рогов Лев Ильич ({remark});6Б;{mother};{father};;;"),
                        ("the row above him", f"{pupil}{mother};;;;{remark}\n;;;{father};;;")):
        result = school.load(head + rows, "--dry-run")
        count.expect(f"a remark in {where} is shown beside the father, and a script goes on", result.code == 0 and
                     result.has("questions", father, "сведения не давать") and father in result.names("access"), result)
    result = school.load(f"{head}{pupil}{mother};{father};23456 (дом.);ул. Мира, дом 5;-", "--dry-run")
    count.expect("an address and a telephone are no remarks", not result.json["questions"], result)
    names = ["Ким", "Пак", "Цой", "Хан", "Юн", "Ли"]
    result = school.load(head + "".join(f"{name} Ян;6Б;{name} Ада;;;;{remark}\n" for name in names), "--dry-run")
    count.expect("the command names each such parent",
                 all(f"{name} Ада (6Б): the row" in result.said for name in names), result)
    rows = f"{head}{pupil}{mother};{father};;;{remark}"
    refusal = {school.load(rows, "--dry-run").key(father): "no"}
    result = school.load(rows, **refusal)
    count.expect("an answer records him without the diary, and lets the mother in",
                 result.names("access") == [mother] and result.has("changed", father, "may not read") and
                 school.lines("guardian_linked", "Рогов Илья"), result)
    for later in rows, rows.replace(remark, ""):
        result = school.load(later)
        count.expect("  a later list neither asks nor opens it", result.recorded == 0 and
                     not result.json["questions"] and result.has("kept", father, "no access"), result)
    result = school.undo()
    count.expect("  and the load can be taken back", result.code == 0 and not school.lines("Рогов"), result)
    school.load(rows)
    result = school.load(rows, **refusal)
    count.expect("an answer that comes too late names him, and where to close the diary", result.recorded == 0 and
                 result.names("warnings") == [father] and result.has("warnings", "already", "card"), result)

    rows = f"{head}Панин Ян Олегович;6Б;Панина Зоя Львовна;Панин Олег Ильич;;;отец лишён родительских прав"
    result = school.load(rows)
    count.expect("a parent has lost the rights: both are named, and neither is recorded", result.recorded == 2 and
                 result.names("questions") == ["Панин Олег Ильич", "Панина Зоя Львовна"] and
                 not result.has("warnings", "access"), result)
    count.expect("  whatever is said of all remarks", school.load(rows, remarks="read").recorded == 0)
    result = school.load(rows, **{result.key("Зоя"): "yes"})
    count.expect("  an answer lets the mother in", result.names("access") == ["Панина Зоя Львовна"] and
                 school.lines("guardian_linked", "Панина Зоя") and not school.lines("Панин Олег"), result)
    result = school.load(rows, **{result.key("Олег Ильич"): "no", result.key("Зоя"): "no"})
    count.expect("  the answer no records the father without the diary, and names her who has it already",
                 result.names("changed") == ["Панин Олег Ильич"] and not result.json["access"] and
                 result.has("kept", "Панина Зоя", "keeps access"), result)
    result = school.load(rows.replace("отец лишён родительских прав", ""))
    count.expect("  so a list without the remark does not open it",
                 result.recorded == 0 and result.has("kept", "Панин Олег", "no access"), result)
    result = school.load(f"{head}Жуков Ян;6Б;Жукова Анна Ивановна;Жуков Иван Ильич (умер);;;", "--dry-run")
    drawn = json.dumps(result.json["tables"], ensure_ascii=False)
    count.expect("a parent who may be no name is drawn as one who needs an answer",
                 "Иван Ильич (only by an answer)" in drawn and "Ивановна (only" not in drawn, drawn)


def parents(count, node):
    school = School(node, BASE)
    rows = HEADER + "Громова Вера Ильинична;09.09.2014;6Б;Громова Анна Сергеевна\n"
    preview = school.load(rows, "--dry-run")
    count.expect("a parent is not known by her name: she is new, and the match is offered",
                 preview.code == 0 and "Громова Анна Сергеевна" in preview.names("new") and
                 preview.has("questions", "a guardian of Громов Фёдор"), preview)
    result = school.load(rows, **{preview.key("Анна"): "journal"})
    count.expect("  the answer links her to both children",
                 len(school.lines("person", "Анна")) == 1 and len(school.lines("guardian_linked")) == 2, result)
    rows = HEADER + "Цой Лев;01.01.2014;6А;Цой Инна Львовна\nЦой Ян;02.02.2013;6Б;Цой Инна Львовна\n"
    count.expect("  so it is within one file",
                 school.load(rows, "--dry-run").names("new").count("Цой Инна Львовна") == 2 and
                 school.load(rows, namesakes="same").names("new").count("Цой Инна Львовна") == 1 and
                 school.load(rows).recorded == 0)


def no_names(count, node):
    school = School(node, BASE)
    rows = ("ФИО;Класс;Отец\nРогов Лев Ильич;6Б;Сведения отсутствуют\nПанина Зоя Львовна;6Б;со слов матери\n"
            "Ким Ян;6Б;сведения отсутствуют\nЛе Минь;6Б;Нгуен Ван\n")
    result = school.load(rows)
    count.expect("a text that is no name makes no parent, and is one question",
                 result.recorded == 8 and len(result.json["questions"]) == 3 and
                 result.has("questions", "'со слов матери' does not look like a name"), result)
    count.expect("  also at the next load", school.load(rows).recorded == 0)
    key = result.key("Ле Минь")
    result = school.load(rows, **{key: "yes"})
    count.expect("  an answer records a rare name", school.lines("guardian_linked", "Нгуен Ван"), result)
    result = school.load(rows)
    count.expect("  which is not asked about again", len(result.json["questions"]) == 2 and not result.json["kept"],
                 result)


def order_of_names(count, node):
    school = School(node, BASE)
    for rows, field, name in (("Алиса Панина", "name", "Алиса Панина"), ("Сюань Ван", "givenNameFirst", "Ван Сюань")):
        result = school.load(f"ФИО;Класс\n{rows};6Б\n", "--dry-run", **{"column-1-1": field})
        count.expect(f"the order of names can be chosen: {field}", result.names("new") == [name], result)


def restrictions(count, node):
    for what, event in (("restricted", {"guardian_linked": {"guardian_kind": 1, "restricted": True}}),
                        ("unlinked", {"guardian_unlinked": {}})):
        school = School(node, BASE)
        next(iter(event.values())).update(guardian=school.person("Громова"), pupil=school.person("Громов"))
        school.as_head({"day": 20251001, **event})
        held = school.holds()
        for how, files, code in (
                ("the same file", BASE, 0), ("another id", changed(users=("g1", "g9")), 0),
                ("a class list", HEADER + "Громов Фёдор Ильич;07.03.2014;6А;Громова Анна\n", 0),
                ("another surname", HEADER + "Громов Фёдор Ильич;07.03.2014;6А;Белова Анна Сергеевна\n", 1)):
            result = school.load(files)
            count.expect(f"a guardian stays {what}: {how}", school.holds() == held and result.code == code and
                         result.has("questions" if code else "kept", "Анна"), result)
        sister = "ФИО;Класс;Мать\nГромова Вера Ильинична;6А;Громова Анна Сергеевна\n"
        result = school.load(sister, "--dry-run")
        count.expect("  and the question about her and a new child says so",
                     result.has("questions", "Громова Анна", "has lost the diary of Громов Фёдор"), result)
        result = school.undo()
        count.expect("  also if the load is taken back", school.lines("guardian_", "20251001"), result)


def hidden_and_barred(count, node):
    """Her name cannot be compared any more, so any new parent of the child may be she."""
    school = School(node, BASE)
    mother = school.person("Громова")
    school.as_head({"day": 20251001, "guardian_unlinked": {"guardian": mother, "pupil": school.person("Громов")}})
    blocked = {"person": mother, "categories": ["TEXT_CATEGORY_NAME"], "reason": "ERASURE_REASON_WITHDRAWN"}
    school.as_head({"day": today(), "texts_blocked": blocked})
    links = school.lines("guardian_")
    pupil = HEADER + "Громов Фёдор Ильич;07.03.2014;6А;"
    for how, files, code in (
            ("the same file", BASE, 0), ("another id", changed(users=("g1", "g9")), 1),
            ("a class list", pupil + "Громова Анна\n", 1), ("an unlike name", pupil + "Белов Пётр\n", 1)):
        result = school.load(files)
        count.expect(f"a hidden and barred guardian gets no diary: {how}", school.lines("guardian_") == links and
                     result.code == code and (code == 0 or result.has("questions", "name is hidden")), result)
    result = school.load(files, **{result.key("Белов"): "yes"})
    count.expect("  another person gets it by an answer", school.lines("guardian_linked", "Белов"), result)


def merged(count, node):
    files = changed(users="+p5,student,Ежикова,Зоя,,,", enrollments="+6a,p5,student,,")
    school = School(node, files)
    school.as_head({"day": today(),
                    "persons_merged": {"person": school.person("Ёжикова"), "dropped": school.person("Ежикова")}})
    result = school.load(changed(files, users=("Ежикова,Зоя,,,", "Ежикова,Зоя,,,g1")))
    count.expect("a row with an id that a merge has dropped is about the kept person",
                 result.recorded == 1 and school.lines("guardian_linked", "Ёжикова"), result)


def taken_back(count, node):
    school = School(node, BASE)
    before = school.holds()
    rows = (HEADER + "Ким Ада;05.05.2014;6А;Ким Ия\nРогов Лев;06.06.2014;6А;Рогова Яна\nПак Юна;07.07.2014;6В\n"
            "Ершова Таисия Романовна;01.06.2014;6А;Ершов Роман\n")
    loaded = school.load(rows)
    loads = json.loads(school.run("--loads", "-o", "json").stdout)
    count.expect("the loads are listed, the newest first", [(each["load"], each["persons"]) for each in loads][0] == (
        loaded.json["load"], 6) and len(loads) == 2, loads)
    held = school.holds()
    count.expect("a dry run takes nothing back", school.undo("--dry-run").has("changed", "Ким Ада") and
                 school.holds() == held)
    result = school.undo()
    count.expect("a load is taken back whole", school.holds() == before, result, set(before) ^ set(school.holds()))
    count.expect("  once", school.undo(loaded.json["load"]).code == 1)
    count.expect("  and can be loaded again", school.load(rows).recorded == loaded.recorded)
    school.give_mark("Рогов")
    result = school.undo()
    count.expect("it says whom it cannot take back", set(result.names("kept")) == {"Рогов Лев"} and sorted(
        set(school.holds()) - set(before)) == ["person Рогов|Лев| 2014-06-06", "pupil_enrolled 20250901 Рогов Лев 6А"],
                 result)
    result = school.undo(loads[1]["load"])
    count.expect("so it does for a whole school", result.code == 0 and result.has("kept", "class 6А") and
                 not school.lines("6Б") and not school.lines("Ершова") and school.lines("person Климов"), result)


def final_mark_keeps_its_page(count, node):
    school = School(node, BASE)
    six_a = next(formed.class_id for formed in school.events("class_formed") if formed.letter == "А")
    page = next(opened.page for opened in school.events("page_opened") if opened.class_id == six_a)
    period = next(each.period for each in school.events("period_defined") if each.last_day == 20251024)
    mark = {"pupil": school.person("Соколов"), "page": page, "period": period, "mark": {"mark_kind": 1, "number": 4}}
    school.record(school.person("Климов"), school_pb2.ROLE_SUBJECT_TEACHER, {"day": 20251024, "final_mark_set": mark})
    result = school.undo()
    count.expect("a page with a final mark and no lesson stays, with its teacher", result.code == 0 and
                 result.has("kept", "the page", "final marks") and result.has("kept", "teaching", "final marks"),
                 result)


def interrupted(count, node):
    letters = "абвгдежзиклмнопрстуф"
    rows = HEADER + "".join(f"Ко{a}{b}ов Ю{c}ий;0{1 + i % 9}.0{1 + k % 9}.201{3 + n % 2};6{'АБВГ'[n]};"
                            f"Ко{a}{b}ова И{c}на\n"
                            for i, a in enumerate(letters) for k, b in enumerate(letters) for n, c in enumerate("рлнм"))
    school = School(node, BASE)
    path = school.write(rows)
    kill_after_appends(school.command(path), node, 2, school.here / "tls")
    result = school.load(path)
    count.expect("an interrupted list without ids goes on", result.recorded and result.json["unchanged"], result)
    count.expect("  and has each pupil and parent once",
                 (len(school.lines("person Ко")), len(school.lines("guardian_linked", " Ко"))) == (3200, 1600))
    result = school.undo()
    count.expect("  and is one load to take back", result.code == 0 and not school.lines("person Ко"), result)


def struck_out(count, node):
    school, book = School(node, BASE), openpyxl.Workbook()
    for row in (("ФИО", "Дата рождения", "Класс"), ("Ким Ада", "05.05.2014", "6А"), ("Ли Ян", "06.06.2014", "6А")):
        book.active.append(row)
    book.active["A2"].font = openpyxl.styles.Font(bold=True, strike=False)
    for cell in book.active[3]:
        cell.font = openpyxl.styles.Font(strike=True)
    book.save(school.here / "list.xlsx")
    result = school.load(school.here / "list.xlsx", "--dry-run")
    places = [note["where"] for note in result.json["warnings"] if "struck out" in note["text"]]
    count.expect("a row that is struck out gets one warning", len(places) == 1 and "A3" in places[0], places)


def cell_notes(count, node):
    school, book, path = School(node, BASE), openpyxl.Workbook(), "list.xlsx"
    sheet = book.create_sheet("7 кл")
    for row in (("ФИО", "Класс", "Отец"), ("Ким Ада", "6А", "Ким Лев Ильич")):
        sheet.append(row)
    sheet["C2"].comment = openpyxl.comments.Comment("Отцу дневник\nне открывать", "Завуч")
    for row in range(3, 1200):
        sheet.cell(row, 1).comment = openpyxl.comments.Comment("я" * 30000 if row == 3 else "я", "Завуч")
    book.save(school.here / path)
    # Excel names the part from the folder of the sheet, and openpyxl from the root.
    with zipfile.ZipFile(school.here / path) as old, zipfile.ZipFile(school.here / "excel.xlsx", "w") as new:
        for name in old.namelist():
            new.writestr(name, old.read(name).replace(b'Target="/xl/comments', b'Target="../comments'))
    for name in path, "excel.xlsx":
        result = school.load(school.here / name, "--dry-run")
        notes = [note for note in result.json["warnings"] if "not read" in note["text"]]
        count.expect(f"{name}: a cell's note is named with its text", result.code == 0 and notes and
                     '"7 кл", cell C2' in notes[0]["where"] and "'Отцу дневник не открывать'" in notes[0]["text"],
                     notes[:1])
        count.expect("  long ones are cut, and many leave room for other warnings", len(notes) == 201 and
                     len(notes[1]["text"]) < 1000 and "further notes" in notes[-1]["text"], len(notes))


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as temporary, Node(pathlib.Path(temporary) / "node", empty=True) as node:
        for check in (ids, twice, birth_dates, class_list, near, without_dates, another_list, parents, restrictions,
                      hidden_and_barred, merged, taken_back, interrupted, struck_out, struck_off, no_names,
                      order_of_names, final_mark_keeps_its_page, remarks, cell_notes):
            check(count, node)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
