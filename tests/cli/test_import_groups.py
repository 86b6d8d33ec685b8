"""zhurnalctl import puts pupils into the groups that a list names, so that their old marks find a page."""
import datetime
import pathlib
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import Count, Node  # noqa: E402
from lists import School, changed  # noqa: E402

SUBJECTS = changed(courses="+english,Английский язык\nit,Информатика\nphysics,Физика\nsport,Физическая культура")
YEAR = datetime.date.today().year + 1
NEXT = changed(SUBJECTS, holidays=None, timetable=None,
               academicSessions="sourcedId,type,title,startDate,endDate\n"
               f"y,schoolYear,{YEAR},{YEAR}-09-01,{YEAR + 1}-05-26\n")
TIMETABLE = ("Класс;День недели;Номер урока;Предмет;Учитель;Группа\n6А;Пн;1;История;;\n"
             "6А;Вт;2;Английский язык;Нечаева Л. И.;1\n6А;Вт;2;Английский язык;Климов Ю. П.;2\n"
             "6А;Ср;2;Информатика;;1\n6А;Ср;2;Информатика;;2\n"
             "6А;Чт;2;Физическая культура;;мальчики\n6А;Чт;2;Физическая культура;;девочки\n")
FYODOR, ZOYA = "Громов Фёдор Ильич;07.03.2014;6А", "Ёжикова Зоя Андреевна;02.11.2014;6А"


def listed(heading, first, second):
    return f"ФИО;Дата рождения;Класс;{heading}\n{FYODOR};{first}\n{ZOYA};{second}\n"


def joins(result):
    return [f"{note['name'].split()[0]} {note['text'].split(', ', 1)[1].split(' from')[0]}"
            for note in result.json["changed"]]


def divided(node):
    school = School(node, NEXT)
    result = school.load(TIMETABLE)
    assert result.code == 0, result
    return school


def words(count, node):
    school = divided(node)
    english = ["Громов Английский язык, группа 1", "Ёжикова Английский язык, группа 2"]
    for heading, first, second in (("Группа по английскому", "1", "2"), ("Англ. яз. (подгруппа)", "I", "2-я гр."),
                                   ("Английский язык", "Нечаева Л.И.", "Климов"),
                                   ("Подгруппа по английскому языку", "группа 1", "вторая")):
        result = school.load(listed(heading, first, second), "--dry-run")
        count.expect(f"{heading}: {first}, {second}", joins(result) == english, result)
    result = school.load(listed("Группа по физической культуре", "м", "Девочки"), "--dry-run")
    count.expect("a group is named by a word", [line.split()[-1] for line in joins(result)] == ["мальчики", "девочки"],
                 result)
    result = school.load(listed("Группа по английскому и информатике", "1", "2"), "--dry-run")
    count.expect("one column serves two subjects", len(joins(result)) == 4, result)
    for heading in "Группа", "Группа по деловому английскому", "Группа продлённого дня":
        result = school.load(listed(heading, "1", "2"))
        count.expect(f"{heading} is one question", result.recorded == 0 and len(result.json["questions"]) == 1, result)
    for answer, number in ("Информатика", 2), ("all", 4):
        answered = school.load(listed(heading, "1", "2"), "--dry-run", **{result.key("продлённого"): answer})
        count.expect(f"  which the answer {answer} settles", len(joins(answered)) == number, answered)
    result = school.load(listed("Группа здоровья", "1", "2"))
    count.expect("a group of health is not read", result.has("unread", "здоровья") and not result.json["questions"])
    result = school.load(listed("Группа по английскому", "3", "3"))
    count.expect("an unknown group is one question",
                 result.recorded == 0 and len(result.json["questions"]) == 1, result)
    result = school.load(listed("Группа по английскому", "3", "3"), **{result.key("Английский"): "группа 2"})
    count.expect("  which an answer settles", result.recorded == 2, result)


def languages(count, node):
    for heading, subjects, meant in (("Ин. язык", ["Информатика"], None), ("Ин. яз.", ["Индивидуальный проект"], None),
                                     ("Группа по рус. яз.", ["Русская литература"], None),
                                     ("Ин. язык", ["Информатика", "Иностранный язык"], "Иностранный язык"),
                                     ("Группа по англ. яз.", ["Английский"], "Английский"),
                                     ("Группа по англ. яз.", ["Англ."], "Англ.")):
        school = School(node, changed(courses="+" + "\n".join(f"s{i},{name}" for i, name in enumerate(subjects))))
        result = school.load(listed(heading, "1", "2"), "--dry-run")
        named = [name for name in subjects if result.has("changed", name) or result.has("unread", f"6А, {name}")]
        count.expect(f"{heading} among {subjects} is {meant or 'a question'}",
                     named == ([meant] if meant else []) and result.has("questions", heading) == (not meant), result)


def subjects_side_by_side(count, node):
    def loaded(*cells):
        school = School(node, changed(NEXT, courses=NEXT["courses"].rstrip() + "\nfrench,Французский язык\n"))
        table = "Класс;День недели;Номер урока;Предмет\n" + "".join(
            f"6А;Пн;{slot};{cell}\n" for slot, cell in enumerate(cells, 1))
        assert school.load(table).code == 0
        count.expect("a timetable is recorded once", school.load(table).recorded == 0)
        return school, sorted(e.division_name for e in school.events("group_formed") if e.name.startswith("6А, "))

    english, french = "Английский язык", "Французский язык"
    both = f"{english} / {french}"
    for cells, expected in (([f"{english} / {both}"], [both] * 3),
                            ([both, f"{english} / -"], [english, french]),
                            ([both, f"{french} / {english}"], [english, english, french, french]),
                            ([both, "Физика / Информатика", both], [both] * 2 + ["Физика / Информатика"] * 2)):
        school, names = loaded(*cells)
        count.expect(f"the divisions of {cells}", names == expected, names)
    count.expect("  each with one id", len({e.division for e in school.events("group_formed")} - {0}) == 2)
    school, _ = loaded(both, both)
    groups = [f"Громов {english}, группа 1", f"Ёжикова {french}, группа 2"]
    result = school.load(listed("Группа по английскому;Группа по французскому", "+;", ";+"), "--dry-run")
    count.expect("the column of one subject names its group", joins(result) == groups, result)
    result = school.load(listed("Группа по французскому", "1", "1"), "--dry-run")
    count.expect("  and never that of the other", not joins(result) and result.has("questions", "which group"), result)
    result = school.load("ФИО\nЁжикова Зоя\n", "--dry-run", kind="groups", division=french)
    count.expect("a script may name the division by one of its subjects", joins(result) == groups[1:], result)
    rows = listed("Ин. язык", "англ", "франц")
    answers = {school.load(rows, "--dry-run").key("Ин. язык"): both}
    result = school.load(rows, **answers)
    count.expect("a column of languages needs one answer",
                 joins(result) == groups and len(result.json["questions"]) == 1, result)
    result = school.load(listed("Ин. язык", "англ", "англ"), **answers)
    count.expect("who changes the language leaves the other", school.lines("group_joined", english, "Ёжикова") and
                 not school.lines("group_joined", french), result)


def days(count, node):
    school = School(node, SUBJECTS)
    rows = listed("Группа по английскому", "1", "2") + "Ким Ада;05.05.2014;6А;1\n"
    result = school.load(rows)
    count.expect("a first group holds from the enrolment", len(school.lines("group_joined 20250901", "Англ")) == 3,
                 result)
    count.expect("  and is recorded once", school.load(rows).recorded == 0)
    before = school.holds()
    result = school.load(listed("Группа по английскому", "2", "2"))
    count.expect("before the first lesson another group corrects it",
                 school.lines("group_", "Громов", "Английский") == [
                     "group_joined 20250901 6А, Английский язык, группа 2 Громов Фёдор"], result)
    result = school.undo()
    count.expect("  which can be taken back", school.holds() == before, result, set(before) ^ set(school.holds()))
    result = school.load("6А класс, Английский язык\nФИО;09.09\nГромов Фёдор;5\nЁжикова Зоя;4\n",
                         **{"kept-from": "01.12.2025"})
    count.expect("old marks find the pages of both groups", len(result.names("new")) == 2 and
                 not result.has("kept", "no page") and not result.has("unread", "no page"), result)
    result = school.load("ФИО;Класс;Группа по английскому\nСоколов Матвей Олегович;6А;1\n")
    count.expect("  and a first group after lessons still holds from the enrolment",
                 school.lines("group_joined 20250901", "Соколов"), result)
    result = school.load(listed("Группа по английскому", "2", "2"), day="12.01.2026")
    count.expect("later it is a change from a day on", school.lines("group_left 20260111", "группа 1 Громов") and
                 school.lines("group_joined 20260112", "группа 2 Громов"), result)
    result = school.load(rows)
    count.expect("  which an old file does not undo", result.recorded == 0 and result.has("kept", "has left"), result)


def before_the_timetable(count, node):
    school = School(node, NEXT)
    result = school.load(listed("Группа по английскому;Группа по истории;Группа по физике", "1;1;1", "2;2;-"))
    count.expect("a list forms the groups of a subject that has no page",
                 len(school.lines("group_formed", "6А, Английский")) == 2 and len(joins(result)) == 3 and
                 result.has("unread", "История has no groups") and not school.lines("Физическая культура, группа"),
                 result)
    result = school.load(TIMETABLE)
    count.expect("  and the timetable uses them", result.code == 0 and
                 len(school.lines("group_formed", "Английский")) == 2)


def groups_alone(count, node):
    school, answers = divided(node), {"kind": "groups", "division": "Информатика"}
    rows = "ФИО;Группа\nГромов Ф. И.;1\nЕжикова Зоя;2\nСоколов Матвеи;2\nКим Ада;1\nЕршова Таисия;1\n"
    result = school.load(rows, **answers)
    count.expect("a list of groups asks about a slip, and names who is not in its classes",
                 len(result.open) == 1 and result.names("warnings") == ["Ершова Таисия", "Ким Ада"], result)
    answers[result.open[0]["key"]] = result.open[0]["choices"][0]["value"]
    result = school.load(rows, **answers)
    count.expect("  and records nothing but groups", result.recorded == 3 and len(joins(result)) == 3 and
                 not result.json["missing"], result)
    result = school.load("ФИО;Группа\nГромов Фёдор;1\nГромов Фёдор;2\n", kind="groups", division="Английский язык")
    count.expect("a pupil in two groups is a fault", result.has("faults", "two groups"), result)
    result = school.load("ФИО\nГруппа 2\nГромов Фёдор\n1 группа\nЁжикова Зоя\n", kind="groups",
                         division="Английский язык")
    count.expect("a heading between the rows names their group",
                 school.lines("group_joined", "Английский язык, группа 2 Громов") and
                 school.lines("group_joined", "Английский язык, группа 1 Ёжикова"), result)
    result = school.load("ФИО\nЁжикова Зоя\n", kind="groups", division="Немецкий язык")
    count.expect("bare names join the only group", school.lines("group_joined", "Немецкий 1", "Ёжикова"), result)


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as temporary, Node(pathlib.Path(temporary) / "node", empty=True) as node:
        for check in words, languages, subjects_side_by_side, days, before_the_timetable, groups_alone:
            check(count, node)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
