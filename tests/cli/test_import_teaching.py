#!/usr/bin/env python3
"""A timetable that is loaded after the teaching load replaces teachers, and forms groups that can be told apart. The
hours of a teaching load are recorded."""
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


def a_divided_class_in_one_room(count, node):
    """The journal shows this as a conflict, unless one teacher has both groups."""
    for second, is_conflict in ("Нечаева Л. И.", True), ("Климов Ю. П.", False):
        table = (f"{HEADER[:-1]};Кабинет\n6А;Пн;2;Химия;Климов Ю. П.;1;11\n6А;Пн;3;Химия;{second};2;12\n"
                 "6А;Вт;2;Химия;;;11\n")
        result = School(node, NEXT).load(table, "--dry-run", subjects="new")
        count.expect(f"a lesson of both groups is named as a conflict: {is_conflict}", result.code == 0 and
                     result.has("warnings", "room 11", "without a common teacher", "Tue") == is_conflict, result)


def a_later_timetable(count, node):
    school, later = School(node, NEXT), f"15.10.{YEAR}"
    school.load(HEADER + "6А;Пн;1;История;;\n", day=later)
    result = school.load(HEADER + "6А;Вт;1;История;;\n", "--dry-run")
    count.expect("a week says that a later timetable of the journal ends its lesson",
                 [lesson.get("replaced_on") for lesson in result.json["weeks"][0]["lessons"]] == [later]
                 and result.has("kept", later, "first day"), result)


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


LOAD = "Учитель;Предмет;Класс;Часов\n"


def hours_of(school):
    """Of the pages that have any, in two weeks: {"6А/История": 4}."""
    pages = [line.split(" ", 2)[2].rsplit(" ", 1) for line in school.lines("page_opened")]
    return {page[0].split(" ")[0]: int(page[-1]) for page in pages if page[-1].isdigit()}


def hours_of_a_load(count, node):
    merged = ("<html><table><tr><td>Учитель<td>Предмет<td>Класс<td>Часов<tr><td>Климов<td>История<td>6А<td rowspan=2>3"
              "<tr><td>Климов<td>Химия<td>6Б</table></html>")
    for name, table, wanted, unread in (
            ("beside a class", LOAD + "Климов;История;6А;2\nКлимов;Химия;6Б;1,5 ч\n", (4, 3), None),
            ("behind each class", LOAD + "Климов;История;6А-0,5;3\nКлимов;Химия;6Б-2.5, 6А;\n", (1, 5), None),
            ("below the classes", "Учитель;Предмет;6А;6Б;Всего часов\nКлимов;История;3;;4\n;Химия;;1;\n", (6, 2), None),
            ("for several classes", LOAD + "Климов;История;6А, 6Б;4\nКлимов;Химия;6Б;1\n", (0, 2), "several classes"),
            ("merged over rows", {"load.xls": merged}, (0, 0), "several classes or rows"),
            ("that no week has", LOAD + "Климов;История;6А;1,3\nКлимов;Химия;6Б;68\n", (0, 0), "one week")):
        school = School(node, NEXT)
        result = school.load(table, subjects="new")
        found = hours_of(school)
        count.expect(f"hours {name}", result.code == 0 and found == {
            page: hours for page, hours in zip(("6А/История", "6Б/Химия"), wanted) if hours}, found, result)
        drawn = str(result.json["tables"][0]["rows"])
        count.expect("  are drawn, or named as not read", drawn.count("h a week") == len(found)
                     and all(f"{hours / 2:g} h a week" in drawn for hours in found.values())
                     and (result.has("unread", unread) if unread else not result.has("unread", "hours")), drawn, result)
    result = school.load(LOAD + "Климов;История;6А;2\nКлимов;История;6А;1\n")
    count.expect("different hours of one page are named", result.has("warnings", "different hours", "2 h"), result)


def hours_that_were_dropped(count, node):
    """Release 0.4.0 recorded of this table what it records without the hours."""
    school = School(node, NEXT)
    empty, table = school.holds(), LOAD + "Нечаева;Химия;6А;{}\nНечаева;Химия;6Б;{}\n"
    school.load(table.format("", ""), subjects="new")
    without = school.holds()
    result = school.load(table.format(2, 1))
    count.expect("a second import adds only the hours", result.recorded == 2 and result.has("new", "6А", "2 h a week")
                 and hours_of(school) == {"6А/Химия": 4, "6Б/Химия": 2}
                 and len(school.holds()) == len(without), result)
    with_hours = school.holds()
    count.expect("  once", school.load(table.format(2, 1)).recorded == 0)
    result = school.load(table.format(3, 1))
    count.expect("  a corrected file corrects them", result.recorded == 1 and hours_of(school)["6А/Химия"] == 6, result)
    for name, before in ("the correction", with_hours), ("the hours", without), ("the first import", empty):
        result = school.undo()
        count.expect(f"  undo takes back {name}", result.code == 0 and school.holds() == before
                     and not result.json["kept"], result, set(school.holds()) ^ set(before))

    school.as_head({"day": YEAR * 10000 + 901, "page_opened": {
        "page": 77, "class_id": school.events("class_formed")[0].class_id, "two_week_hours": 6,
        "subject": next(s.subject for s in school.events("subject_defined") if "Нем" in s.name),
        "year": school.events("school_year_opened")[0].year}})
    name = "6" + school.events("class_formed")[0].letter
    result = school.load(LOAD + f"Климов;Немецкий язык;{name};1\n")
    count.expect("hours that a person has entered stay", result.has("kept", "1 h", "3 h")
                 and "3 h a week" in str(result.json["tables"][0]["rows"])
                 and next(p.two_week_hours for p in school.events("page_opened") if p.page == 77) == 6, result)


def hours_that_return(count, node):
    """Two of the imports say the same, so the restored hours could belong to either."""
    school, states = School(node, NEXT), []
    for hours in 2, 3, 2, 5, 2, 3:
        states.append(school.holds())
        school.load(LOAD + f"Нечаева;Химия;6А;{hours}\n", subjects="new")
    for number, before in reversed(list(enumerate(states, 1))):
        result = school.undo()
        count.expect(f"undo takes back import {number} of those that repeat their hours",
                     result.code == 0 and school.holds() == before and not result.json["kept"], result)


def unknown_headings(count, node):
    school, table = School(node, NEXT), "Кто;Что;Где;Сколько\nКлимов Юрий Петрович;История;6А;2\n"
    result = school.load(table, kind="teaching")
    count.expect("a teaching load is never read as people", result.code == 1 and not result.json["new"]
                 and result.has("faults", "mark the cells"), result)
    count.expect("  the fault names its cells", result.has("faults", "hours, teachers, subjects and classes"), result)
    roles = {f"mark-1-{cell}2": role for cell, role in zip("ABCD", ("teacher", "subject", "class", "value"))}
    result = school.load(table, kind="teaching", **roles)
    count.expect("  and is read when its cells are marked", hours_of(school) == {"6А/История": 4}, result)


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data", empty=True) as node:
        school = School(node, NEXT)
        assert school.first.code == 0, school.first
        another_teacher(count, school)
        new_groups(count, school)
        groups_that_differ(count, school)
        groups_of_the_portal(count, school)
        a_divided_class_in_one_room(count, node)
        a_later_timetable(count, node)
        hours_of_a_load(count, node)
        hours_that_were_dropped(count, node)
        hours_that_return(count, node)
        unknown_headings(count, node)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
