#!/usr/bin/env python3
"""A timetable that is loaded after the teaching load replaces teachers, and forms groups that can be told apart."""
import datetime
import pathlib
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import Count, Node  # noqa: E402
from lists import School, changed  # noqa: E402

YEAR = datetime.date.today().year + 1
NEXT = changed(academicSessions="sourcedId,type,title,startDate,endDate,weekDays\n"
               f"year,schoolYear,{YEAR},{YEAR}-09-01,{YEAR + 1}-05-26,5\n", holidays=None, timetable=None)
HEADER = "Класс;День недели;Номер урока;Предмет;Учитель;Группа\n"


def another_teacher(count, school):
    def teachers():
        return sorted(school.roster()[0][post.teacher].surname for post in school.events("teaching_assigned"))

    table = HEADER + "6А;Пн;1;История;Нечаева Л. И.;\n"
    before, asked = teachers(), school.load(table)
    result = school.load(table, **{asked.key("История"): "file"})
    count.expect("a teacher who has not begun is replaced", teachers() == ["Климов", "Нечаева", "Нечаева"], result)
    count.expect("  once", school.load(table).recorded == 0)
    result = school.undo()
    count.expect("  and is back when the load is taken back", result.code == 0 and teachers() == before, result)


def new_groups(count, school):
    table = HEADER + "6Б;Вт;1;Немецкий язык;Нечаева Л. И.;1\n6Б;Вт;1;Немецкий язык;Климов Ю. П.;2\n"
    result = school.load(table)
    groups = [formed for formed in school.events("group_formed") if formed.name.startswith("6Б")]
    names = sorted(formed.name for formed in groups)
    count.expect("new groups name their subject", names == [f"6Б, Немецкий язык, группа {n}" for n in "12"], names)
    class_id = next(formed.class_id for formed in school.events("class_formed") if formed.letter == "Б")
    count.expect("  and are one division of their class",
                 [(g.division, list(g.class_ids)) for g in groups] == [(groups[0].division or None, [class_id])] * 2,
                 result)
    count.expect("  which the next load uses", school.load(table).recorded == 0)


def groups_that_differ(count, school):
    result = school.load(HEADER + "6А;Пн;1;История;;1\n6А;Пн;1;История;;2\n", "--dry-run")
    count.expect("groups that land on the page of the whole class are drawn so",
                 result.json["tables"][0]["rows"] == [["пн, 1", "История, whole class / История, whole class"]], result)
    table = HEADER + "6А;Чт;1;Химия;;1\n6А;Чт;2;Химия;;\n6А;Чт;3;Химия;;2\n6А;Чт;4;Труд;;1\n6А;Чт;5;Труд;;\n"
    result = school.load(table, "--dry-run", subjects="new")
    count.expect("a lesson of the whole class reaches a group that the file names later",
                 result.has("new", "группа 2, Химия", "Thu lesson 2"), result.json["new"])
    count.expect("  and a single group does not get it in place of the class",
                 result.has("new", "6А, Труд", "Thu lesson 5") and not result.has("new", "группа 1, Труд", "lesson 5"),
                 result.json["new"])
    count.expect("  no group has two lessons at once", not result.has("warnings", "at once"), result)
    result = school.load(table + HEADER + "6А;Чт;1;Труд;;1\n", "--dry-run", subjects="new")
    count.expect("two versions of a group's timetable are not joined in silence",
                 result.has("warnings", "at once", "Химия", "Труд"), result)


def groups_of_the_portal(count, school):
    """They have no pupils yet, and their names have other digits too."""
    year, day = school.events("school_year_opened")[0].year, YEAR * 10000 + 901
    classes = [formed.class_id for formed in school.events("class_formed")]
    events = [{"subject_defined": {"subject": n, "name": name}} for n, name in ((1, "Право"), (2, "Шахматы"))]
    for n, subject, name in (11, 1, "Поток 1-2, группа 1"), (12, 1, "Поток 1-2, группа 2"), (13, 2, "Шахматы"):
        events += [{"group_formed": {"group": n, "year": year, "name": name, "division": subject, "class_ids": classes,
                                     "division_name": name.split(",")[0], "is_optional": subject == 2}},
                   {"page_opened": {"page": n, "group": n, "subject": subject, "year": year}}]
    events.append({"timetable_set": {"page": 13, "hours": [{"weekday": 5, "slot": 8}]}})
    school.as_head(*({"day": day, **event} for event in events))
    result = school.load(HEADER + "".join(f"6{letter};Ср;{n};Право;;{n}\n" for letter in "АБ" for n in (1, 2)))
    slots = {week.page: [hour.slot for hour in week.hours] for week in school.events("timetable_set") if week.page < 14}
    count.expect("groups across classes get their lessons, and a club keeps its own",
                 slots == {11: [1], 12: [2], 13: [8]}, slots, result)


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data", empty=True) as node:
        school = School(node, NEXT)
        assert school.first.code == 0, school.first
        another_teacher(count, school)
        new_groups(count, school)
        groups_that_differ(count, school)
        groups_of_the_portal(count, school)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
