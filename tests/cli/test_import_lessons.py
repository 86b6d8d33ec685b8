#!/usr/bin/env python3
"""The lessons of a timetable, and the posts of a teaching load, find their groups and teachers. What is guessed is
drawn. test_import_drawn.py has random files."""
import collections
import pathlib
import shlex
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import Node  # noqa: E402
from lists import School, changed  # noqa: E402
from test_import_tables import QuietCount  # noqa: E402
from test_import_teaching import NEXT  # noqa: E402

TEACHERS = ["Климов", "Нечаева", "Цой"]
TABLES = changed(NEXT, users="+t3,teacher,Цой,Ирина,Львовна,,", bells=None)
SUBJECTS = ["Химия", "Физика", "Биология", "История", "Музыка"]
DAYS = ["Пн", "Вт", "Ср", "Чт", "Пт"]
Lesson = collections.namedtuple("Lesson", "of_class subject group slot teacher room")


def recorded(school):
    """For each "6А, Химия" its hours as (group, slot, room), and its posts as (group, surname)."""
    persons, events = school.roster()
    owners = {e.class_formed.class_id: (f"6{e.class_formed.letter}", "") for e in events}
    owners |= {e.group_formed.group: (e.group_formed.name[:2], e.group_formed.name[-1:]) for e in events}
    subjects = {e.subject_defined.subject: e.subject_defined.name for e in events}
    weeks = {e.timetable_set.page: e.timetable_set.hours for e in events}
    hours, posts = collections.defaultdict(set), collections.defaultdict(set)
    for page in (e.page_opened for e in events if e.HasField("page_opened")):
        of_class, group = owners[page.class_id or page.group]
        name = f"{of_class}, {subjects[page.subject]}"
        hours[name] |= {(group, hour.slot, hour.room) for hour in weeks.get(page.page, [])}
        posts[name] |= {(group, persons[e.teaching_assigned.teacher].surname) for e in events
                        if e.teaching_assigned.page == page.page}
    return hours, posts


def load(school, table, **answers):
    """Both teach, where the journal has another teacher."""
    asked = school.load(table, "--dry-run", subjects="new", **answers)
    return school.load(table, subjects="new", **answers, **{note["key"]: "both" for note in asked.open})


def as_timetable(lessons):
    """Each subject has a weekday of its own, so that no clash of two subjects hides a lost lesson."""
    return "Класс;Предмет;Группа;Номер урока;Учитель;Кабинет;День недели\n" + "".join(
        ";".join(map(str, at)) + f";{DAYS[SUBJECTS.index(at.subject)]}\n" for at in lessons)


def as_teaching_load(lessons):
    return "Учитель;Предмет;Класс;Группа;Часов\n" + "".join(
        f"{at.teacher};{at.subject};{at.of_class};{at.group};2\n" for at in lessons if at.teacher)


def is_copy(at, lessons):
    """A teacher's own timetable repeats the lessons of her groups without naming these."""
    return not at.group and any(other.group and (other.slot, other.room) == (at.slot, at.room) for other in lessons)


def differing(school, lessons, has_hours):
    """A teacher without a group may have any."""
    hours, posts = recorded(school)
    wanted = collections.defaultdict(list)
    for at in lessons:
        wanted[f"{at.of_class}, {at.subject}"].append(at)

    def has_hours_of(name, own):
        return ({(at.group, at.slot, at.room) for at in own if not is_copy(at, own)} <= hours[name] <=
                {(at.group, at.slot, at.room) for at in own})

    def has_posts_of(name, own):
        return ({(at.group, at.teacher) for at in own if at.teacher} <=
                posts[name] | {("", teacher) for _, teacher in posts[name]})

    return {name for name, own in wanted.items()
            if (has_hours and not has_hours_of(name, own)) or not has_posts_of(name, own)}


def named(result):
    posts = [note for note in result.json["questions"] if note["key"].startswith("post-")]
    return {note["name"] for note in result.json["warnings"] + posts if "name" in note}


def drawn(result):
    return [text for table in result.json["tables"] for row in table["rows"] for text in row[1:] if text]


def groups_that_teachers_share(count, node):
    lessons = [Lesson("6А", "Химия", group, slot, teacher, "11") for slot, (teacher, group) in enumerate(
        ((teacher, group) for teacher in TEACHERS[:2] for group in "12"), 1)]
    for write in as_timetable, as_teaching_load:
        school = School(node, TABLES)
        result = load(school, write(lessons))
        count.expect("two teachers may share two groups, without a warning",
                     not differing(school, lessons, write is as_timetable) and not named(result), result)
        count.expect("  and the same file again records nothing", load(school, write(lessons)).recorded == 0)


def groups_behind_slashes(count, node):
    def week(*cells):
        school = School(node, TABLES)
        table = "День;Урок;6А\n" + "".join(f"Пн;{slot};{cell}\n" for slot, cell in enumerate(cells, 1))
        return school, table, load(school, table)

    first = "Химия Климов Ю. П. / Нечаева Л. И. 11/12"
    for teachers, rooms in (("Нечаева Л. И. / Климов Ю. П.", "43"), ("Цой И. Л. / Климов Ю. П.", "34"),
                            ("Нечаева Л. И. / Цой И. Л.", "43")):
        school, _, result = week(first, f"Химия {teachers} 3/4")
        count.expect("a group follows its teacher, and never lands on the other group of its cell",
                     recorded(school)[0]["6А, Химия"] ==
                     {("1", 1, "11"), ("2", 1, "12"), ("1", 2, rooms[0]), ("2", 2, rooms[1])}, teachers, result)
    school, table, _ = week("Химия Ким А. А. / Пак Б. Б. 11/12", "Химия Пак Б. Б. / Ким А. А. 12/11")
    count.expect("  also in a second load, if the journal lacks the teachers", load(school, table).recorded == 0)
    result = week(first, "Химия 11")[2]
    count.expect("a lesson that all groups get is drawn for each, and is no clash of rooms",
                 drawn(result)[1] == "Химия, group 1, room 11 / Химия, group 2, room 11" and
                 not result.has("warnings", "at once"), result)

    school = School(node, TABLES)
    rows = ("1", 1, "", "11"), ("2", 1, "", "12"), ("", 1, "Цой", "12"), ("", 1, "Климов", "11")
    result = load(school, as_timetable(Lesson("6А", "Химия", *row) for row in rows))
    count.expect("the teachers' copy of a timetable finds the groups by their rooms", not named(result) and
                 recorded(school)[1]["6А, Химия"] == {("1", "Климов"), ("2", "Цой")}, result)

    school = School(node, TABLES)
    rows = (1, "Цой", "11"), (1, "Климов", "12"), (2, "Климов", "12"), (2, "Цой", "11")
    table = as_timetable(Lesson("6А", "Химия", "", *row) for row in rows)
    result = load(school, table)
    count.expect("teachers of one lesson in two rooms have groups", recorded(school)[0]["6А, Химия"]
                 == {("1", 1, "11"), ("1", 2, "11"), ("2", 1, "12"), ("2", 2, "12")}, result)
    count.expect("  which a second load finds", load(school, table).recorded == 0)

    school = week("Химия / Химия")[0]
    table = as_teaching_load([Lesson("6А", "Химия", "", 0, teacher, "") for teacher in TEACHERS[:2]])
    keys = [note["key"] for note in school.load(table, "--dry-run").json["questions"]]
    result = school.load(table, **dict(zip(keys, ["6А, Химия, группа 2", "all"])))
    count.expect("a teaching load without groups asks who has which", recorded(school)[1]["6А, Химия"] ==
                 {("2", "Климов"), ("1", "Нечаева"), ("2", "Нечаева")}, result)
    result = load(school, "Класс;День;Урок;Предмет;Группа\n6Б;Пн;1;Физика;\n6Б;Пн;1;Музыка;1\n")
    count.expect("a group's lesson during one of its whole class is named", result.has("warnings", "at once"), result)


def groups_by_position(count, node):
    def week(*rows):
        school = School(node, TABLES)
        result = load(school, "День;Урок;6А;;Каб\n" + "".join(f"Пн;{i};{row}\n" for i, row in enumerate(rows, 1)))
        return recorded(school)[0], result

    hours, result = week("Химия;Физика;303, 103", "Физика;Химия;103 303", "Музыка;Музыка;7")
    count.expect("each group gets its room of a list", hours["6А, Химия"] == {("1", 1, "303"), ("2", 2, "303")}, hours)
    result = week("Химия;;Немецкий язык, сборная группа")[1]
    count.expect("a subject among the rooms is drawn as a room",
                 drawn(result) == ["Химия, room Немецкий язык сборная группа"], drawn(result))

    school = School(node, TABLES)
    page = school.here / "merged.html"
    page.write_text("<table><tr><td>День<td>Урок<td colspan=2>6А<td>6Б"
                    "<tr><td>Пн<td>1<td colspan=2>Химия Цой И.Л<tr><td>Пн<td>2<td>Химия Цой И.Л<td>"
                    "<tr><td>Пн<td>3<td colspan=2>Химия Цой И.Л</table>")
    result = load(school, page)
    hours, posts = recorded(school)
    count.expect("where a whole class has merged cells, the left half alone is a group",
                 hours["6А, Химия"] == {("", 1, ""), ("1", 2, ""), ("", 3, "")}, hours, result)
    count.expect("  and an initial needs no dot", posts["6А, Химия"] == {("", "Цой"), ("1", "Цой")}, posts)
    hours, result = week("------/Химия", "Физика / -")
    count.expect("a dash beside a slash is a group without a lesson",
                 (hours["6А, Химия"], hours["6А, Физика"]) == ({("2", 1, "")}, {("1", 2, "")}), hours, result)

    school = School(node, TABLES)
    page.write_text("<table><tr><td>День<td>Урок<td>6А (с-э)<td>6А (мед)<td>6А (инж)<td>6Б"
                    "<tr><td>Пн<td>1<td colspan=2>Химия<td>Физика<tr><td>Пн<td>2<td colspan=3>Музыка"
                    "<tr><td>Пн<td>3<td>Лепка<td colspan=2>Биология</table>")
    result = load(school, page)
    groups = {name[4:]: "".join(sorted(group for group, _, _ in own))
              for name, own in recorded(school)[0].items() if own}
    count.expect("where each group has a heading, a merged cell is a lesson of each group that it covers",
                 groups == {"Химия": "12", "Физика": "3", "Музыка": "", "Лепка": "1", "Биология": "23"},
                 groups, result)
    school = School(node, TABLES)
    page.write_text("<table><tr><td>День<td>Урок<td>6А (с-э)<td>6А (мед)<td>6А (инж)<td>6Б"
                    "<tr><td>Пн<td>1<td colspan=2 rowspan=2>Химия<td>Физика<tr><td>Пн<td>2<td>Музыка</table>")
    result = load(school, page)
    hours = recorded(school)[0]
    count.expect("  also in the second half of a double lesson",
                 hours["6А, Химия"] == {(group, slot, "") for group in "12" for slot in (1, 2)} and
                 hours["6А, Музыка"] == {("3", 2, "")}, hours, result)

    school = School(node, TABLES)
    text, key = "День;Урок;6А\nПн;1;-/Химия\n", "split-%2D%2FХимия"
    shown = school.load(text, "--dry-run").json["texts"][0]["parts"]
    result = load(school, text, **{key: shown})
    count.expect("a split that is accepted as shown keeps the group beside a dash",
                 recorded(school)[0]["6А, Химия"] == {("2", 1, "")}, shown, recorded(school)[0], result)


def names_of_subjects(count, node):
    school = School(node, changed(TABLES, courses="+finnish,Иностранный язык (финский)\ntalk,Let's talk $HOME"))
    cells = "Химия - Физика", "Химия / Физика", "Иностранный язык (финский)", "Let's talk"
    result = school.load("День;Урок;6А\n" + "".join(f"Пн;{slot};{cell}\n" for slot, cell in enumerate(cells, 1)))
    asked = {note.get("about") or note["name"]: note for note in result.json["questions"]}
    count.expect("a subject with brackets is found", asked["Иностранный язык финский"]["answer"] == cells[2], result)
    other = school.load("День;Урок;6А\nПн;1;Химия-практика\nПн;2;Химия\nПн;3;Русский язык\nПн;4;рус.\n", subjects="new")
    count.expect("a new subject takes in no other that only begins its name",
                 [note["answer"] for note in other.json["questions"]] == ["new"] * 3 + ["Русский язык"], other)
    offered = shlex.shlex(next(line for line in result.said.splitlines() if "$HOME" in line), posix=True)
    offered.whitespace_split = True
    count.expect("an offered answer is one word for a shell",
                 [offered.get_token() for _ in range(3)][2] == f"{asked[cells[3]]['key']}=Let's talk $HOME", result)


def guesses(count, node):
    school = School(node, TABLES)

    def preview(*cells, caption="", **answers):
        rows = "".join(f"Пн;{slot};{cell}\n" for slot, cell in enumerate(cells, 1))
        return school.load(f"{caption}День;Урок;6А\n{rows}", "--dry-run", subjects="new", **answers)

    def asked(result):
        return {note.get("about") or note.get("name"): note for note in result.json["questions"]}

    result = preview("Россия - мои горизонты", "3D моделирование")
    count.expect("a dash or 3D may be part of a name",
                 set(asked(result)) == {"Россия - мои горизонты", "3D моделирование"}
                 and all(note["key"].startswith("subject-") for note in result.json["questions"]), result)
    result = preview("Кит.яз", "кит-яз")
    count.expect("punctuation makes no second subject", asked(result)["кит-яз"]["answer"] == "Кит.яз", result)
    result = preview("Хор*еография для всех", "Хоровод")
    count.expect("an asterisk in a name is no wildcard", asked(result)["Хоровод"]["answer"] == "new", result)
    result = preview("Химия Цой И. Л. / Физика Цой И. Л.", "Химия Климов Ю. П. / Музыка Цой И. Л.")
    count.expect("the week shows two teachers who share a page",
                 [len(at["teachers"]) for at in result.json["weeks"][0]["lessons"] if at["subject"] == "Химия"] ==
                 [2, 2], result.json["weeks"])
    result = preview("Химия", caption="Музыка только в нечётную неделю\n")
    count.expect("a week that is taken from a sentence is drawn", drawn(result) == ["Химия, odd weeks"], result)

    path = school.write("Урок;6А\n1;Химия\n2;Физика\n\nУрок;6Б\n1;Музыка\n2;История\n")
    first = school.load(path, "--dry-run", kind="timetable", subjects="new").open[0]["key"]
    result = school.load(path, "--dry-run", kind="timetable", subjects="new", **{first: "2"})
    count.expect("an answered weekday is only proposed for the table below",
                 [note["answer"] for note in result.json["questions"] if "weekday" in note["key"]] == ["2", "2"],
                 result)


def misspelt_teacher(count, node):
    school = School(node, TABLES)
    week = "День;Урок;6А\nПн;1;Химия Цои И. Л.\n"
    question = school.load(week, "--dry-run", subjects="new").json["questions"][-1]
    result = load(school, week, **{question["key"]: question["choices"][0]["value"]})
    count.expect("a teacher with a similar name is offered, but not proposed", question["answer"] == "none" and
                 recorded(school)[1]["6А, Химия"] == {("", "Цой")}, question, result)
    count.expect("  and the question does not ask for the list of the staff", "staff" not in question["text"], question)


def main():
    count = QuietCount()
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data", empty=True) as node:
        groups_that_teachers_share(count, node)
        groups_behind_slashes(count, node)
        groups_by_position(count, node)
        names_of_subjects(count, node)
        guesses(count, node)
        misspelt_teacher(count, node)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
