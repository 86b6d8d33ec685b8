"""Nothing of a timetable or a teaching load is recorded that the preview has not drawn, and each filled cell is drawn
or shown as not read. The files are random, with odd texts and merged cells, and so are the answers. Several files go
into one school, so that the later ones meet the groups and teachers of the earlier ones. SEEDS=FROM-TO runs other
seeds."""
import collections
import html
import os
import pathlib
import random
import re
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import Node  # noqa: E402
from lists import School, changed  # noqa: E402
from test_import_lessons import TABLES  # noqa: E402
from test_import_tables import QuietCount  # noqa: E402
from test_import_teaching import LOAD  # noqa: E402

FIRST_SEED, LAST_SEED = map(int, os.environ.get("SEEDS", "1-8").split("-"))
CLASSES = ["6А", "6Б", "7В"]  # The journal lacks the last one.
DAYS = ["пн", "вт", "ср"]
SUBJECTS = ["История", "Ист.", "Химия", "химия", "Физика", "Англ. яз.", "Английский язык", "Технология (модуль 3)",
            "ОГЭ 2026", "Россия - мои горизонты", "Химия (гум/ест)", "3D «моделирование» <b>", "Физ-ра с/з"]
TEACHERS = ["Климов Ю. П.", "Нечаева Л.И.", "ЦойИЛ", "Ким А. А.", "Рогова Инна Львовна", "Климов"]
DETAILS = ["1", "2", "12", "каб. 14", "310, 313", "12/14", "фм1 310", "гр.1", "(2 гр.)", "девочки", "нечёт.", "(чёт)",
           "8:00", "[ИУП 5]", "спортзал"]
EMPTY = ["", "", "-", "нет урока", "===="]
SPLITS = ["Химия", "Химия / Физика|Цой И. Л. / Климов Ю. П.|1 / 2|", "Физика||7|гум", "|Нечаева Л. И.||", "|||"]
# `places` has each (class, weekday, slot) that the cell covers. A heading has none.
Cell = collections.namedtuple("Cell", "text places rows columns", defaults=[(), 1, 1])
Lesson = collections.namedtuple("Lesson", "of_class weekday slot week subject group room teachers")


# ---- files, as rows of cells ----

def odd_text(chance):
    def group():
        words = [chance.choice(pool) for pool, share in ((SUBJECTS, .95), (TEACHERS, .4), (DETAILS, .6), (DETAILS, .2))
                 if chance.random() < share]
        return chance.choice([" ", " ", ", "]).join(words)

    if chance.random() < .15:
        return chance.choice(EMPTY)
    return chance.choice(["/", " / ", ", ", " - "]).join(group() for _ in range(chance.choice([1, 1, 1, 2, 2, 3])))


def times(chance):
    first = chance.choice([0, 1, 1, 1])
    return [(day, slot) for day in DAYS for slot in range(first, 4)]


def grid_of_classes(chance):
    """A cell may be merged across classes, or over two lessons."""
    rows, covered = [[Cell(text) for text in ("День", "Урок", *CLASSES)]], set()
    for day, slot in times(chance):
        rows.append([Cell(day), Cell(str(slot))])
        for i, name in enumerate(CLASSES):
            names = [each for each in CLASSES[i:i + chance.choice([1, 1, 1, 2])] if (each, day, slot) not in covered]
            slots = range(slot, min(slot + chance.choice([1, 1, 1, 2]), 4))
            if name in names:
                places = [(each, day, at) for each in names for at in slots]
                covered.update(places)
                rows[-1].append(Cell(odd_text(chance), places, len(slots), len(names)))
    return rows


def grid_of_tall_lessons(chance):
    """Each lesson has a column for its room, and a second row for a teacher or another group."""
    rows = [[Cell("День"), Cell("Урок"), *(cell for name in CLASSES for cell in (Cell(name), Cell("Каб.")))]]
    for day, slot in times(chance):
        rows += [[Cell(day, rows=2), Cell(str(slot), rows=2)], []]
        for name in CLASSES:
            below = chance.choice(["", "", chance.choice(TEACHERS), odd_text(chance)])
            for row, text in zip(rows[-2:], (odd_text(chance), below)):
                row += [Cell(each, [(name, day, slot)]) for each in (text, chance.choice(["", "", "21", "5, 6"]))]
    return rows


def list_of_lessons(chance):
    rows = [[Cell(text) for text in ("Класс", "День недели", "Номер урока", "Предмет", "Учитель", "Кабинет", "Группа")]]
    for place in sorted(chance.choices([(name, *time) for time in times(chance) for name in CLASSES], k=25)):
        texts = odd_text(chance), *map(chance.choice, (["", *TEACHERS], ["", "11", "12"], ["", "", "1", "2"]))
        # Each row is a lesson of its own, whatever another row has at this time.
        places = [place, len(rows)]
        rows.append([*(Cell(str(part)) for part in place), *(Cell(text, places) for text in texts if texts[0])])
    return rows


def grid_of_teachers(chance):
    all_times = [(day, slot) for day in DAYS for slot in (1, 2, 3)]
    rows = [[Cell("Учитель", rows=2), *(Cell(day, columns=3) for day in DAYS)], [Cell(str(at)) for _, at in all_times]]
    for teacher in TEACHERS[:2]:
        rows.append([Cell(teacher)])
        for time in all_times:
            names = chance.sample(CLASSES, chance.choice([0, 1, 1, 2]))
            text = names and f"{', '.join(names)} {chance.choice(SUBJECTS)} {chance.choice(['', *DETAILS])}"
            rows[-1].append(Cell(text or "", [(name, *time) for name in names] + [len(rows)]))
    return rows


def write(path, rows):
    """Returns the cells by their row and column."""
    cells, covered = {}, set()
    for number, row in enumerate(rows, 1):
        column = 1
        for cell in row:
            while (number, column) in covered:
                column += 1
            cells[number, column] = cell
            covered.update((number + down, column + across) for down in range(cell.rows)
                           for across in range(cell.columns))
    path.write_text("<table>" + "".join("<tr>" + "".join(
        f"<td rowspan={cell.rows} colspan={cell.columns}>{html.escape(cell.text)}" for cell in row)
        for row in rows) + "</table>", encoding="utf-8")
    return cells


def load(school, path, chance):
    """Corrects some texts, answers all questions, and leaves out some pages. Returns also whether it has."""
    answers = {"kind": "timetable", "view": "1"}
    texts = school.load(path, "--dry-run", **answers).json["texts"]
    answers |= {text["key"]: chance.choice(SPLITS) for text in chance.sample(texts, min(len(texts), 2))}
    for _ in range(8):
        result = school.load(path, "--dry-run", **answers)
        if result.has("faults", "has no subject"):
            answers = {key: "Химия" if key.startswith("split-") else value for key, value in answers.items()}
        elif not result.open:
            break
        for note in result.open:
            values = [choice["value"] for choice in note["choices"]]
            is_of_table = note["key"].startswith("table")
            answers[note["key"]] = values[0] if is_of_table or chance.random() < .7 else chance.choice(values)
    skips = [note["skip"] for note in result.json["new"] + result.json["changed"]
             if "skip" in note and chance.random() < .03]
    return school.load(path, **answers, **dict.fromkeys(skips, "yes")), bool(skips)


# ---- what the journal holds, and what is drawn ----

def recorded(school):
    persons, events = school.roster()

    def all_of(kind):
        return [getattr(event, kind) for event in events if event.HasField(kind)]

    classes = {formed.class_id: f"{formed.grade}{formed.letter}" for formed in all_of("class_formed")}
    owners = {number: (name, "") for number, name in classes.items()}
    owners |= {group.group: (classes[group.class_ids[0]], group.name.split(", ")[-1].replace("группа ", "group ", 1))
               for group in all_of("group_formed") if group.class_ids}
    subjects = {defined.subject: defined.name for defined in all_of("subject_defined")}
    pages = {page.page: page for page in all_of("page_opened")}
    teachers = collections.defaultdict(set)
    for post in all_of("teaching_assigned"):
        person = persons[post.teacher]
        teachers[post.page].add(f"{person.surname} {person.given_name} {person.patronymic}".strip())
    lessons = set()
    for number, hours in {week.page: week.hours for week in all_of("timetable_set")}.items():
        page = pages[number]
        of_class, group = owners[page.class_id or page.group]
        lessons |= {Lesson(of_class, hour.weekday, hour.slot, hour.week, subjects[page.subject], group, hour.room,
                           frozenset(teachers[number])) for hour in hours}
    return lessons


def in_weeks(result):
    return {Lesson(week["class"], **at | {"teachers": frozenset(at["teachers"])})
            for week in result.json["weeks"] for at in week["lessons"]}


def shown_cells(result):
    return {(row["number"], cell["column"]): cell
            for row in result.json["markup"]["view"]["rows"] for cell in row["cells"]}


def in_cells(result, cells):
    """Each promise as (class, weekday, slot, text). One that names no place is of the only place of its cell."""
    for at, shown in shown_cells(result).items():
        for line in (line for line in shown["results"] if not line.endswith("(left out)")):
            named = re.fullmatch(r"(\w\w), (\d), (\d\w): (.*)", line)
            if named:
                yield named[3], DAYS.index(named[1]) + 1, int(named[2]), named[4]
                continue
            shift = any(note["key"] == "lesson-0" and note["answer"] == "first" for note in result.json["questions"])
            # Of a double lesson that begins with a lesson 0, only the second half may be left.
            name, day, slot = max(place for place in cells[at].places if isinstance(place, tuple))
            yield name, DAYS.index(day) + 1, slot + shift, line


def tells(promise, lesson):
    teachers = "|".join([r".* \((not assigned|needs an answer)\)", *map(re.escape, lesson.teachers)])
    pattern = (re.escape(lesson.subject) + (re.escape(f", {lesson.group}") if lesson.group else "(, whole class)?") +
               f"(, ({teachers}))?" + (re.escape(f", room {lesson.room}") if lesson.room else "") +
               ["", ", odd weeks", ", even weeks"][lesson.week])
    return promise[:3] == lesson[:3] and re.fullmatch(pattern, promise[3])


def silent_cells(result, cells):
    """The filled cells of lessons that look read, but of which no cell shows a result or a failure."""
    shown = {at: cell for at, cell in shown_cells(result).items() if cells[at].places}
    told = {tuple(cells[at].places) for at, cell in shown.items()
            if cell["results"] or cell["state"] in ("wrong", "left-out")}
    return [(at, cell) for at, cell in shown.items() if tuple(cells[at].places) not in told and cell["text"] != "-" and
            cell["role"] != "none" and (cell["role"], cell["state"]) != ("value", "")]


def random_files(count, node, seed):
    chance, school, lessons = random.Random(seed), School(node, TABLES), set()
    for make in chance.sample([grid_of_classes, grid_of_tall_lessons, list_of_lessons, grid_of_teachers], 3):
        path = school.here / f"{make.__name__}.html"
        cells = write(path, make(chance))
        result, has_skips = load(school, path, chance)
        count.expect(f"seed {seed}, {make.__name__}: it is recorded", result.code == 0, result, result.json["faults"])
        if result.code != 0:
            continue
        before, lessons = lessons, recorded(school)
        classes = {week["class"] for week in result.json["weeks"]}
        own = {lesson for lesson in lessons if lesson.of_class in classes}
        count.expect(f"  seed {seed}: the journal has the weeks that were drawn, and other classes keep theirs",
                     own == in_weeks(result) and lessons - own == {at for at in before if at.of_class not in classes},
                     own ^ in_weeks(result))
        promises = set(in_cells(result, cells))
        broken = [promise for promise in promises if not any(tells(promise, lesson) for lesson in own)]
        count.expect(f"  seed {seed}: it has each result of a cell", promises and not broken, broken,
                     [lesson for lesson in own if lesson[:3] in {promise[:3] for promise in broken}])
        unseen = [lesson for lesson in own - (before if has_skips else set())
                  if not any(tells(promise, lesson) for promise in promises)]
        count.expect(f"  seed {seed}: and no other lesson", not unseen, unseen)
        silent = silent_cells(result, cells)
        count.expect(f"  seed {seed}: each filled cell is drawn, or shown as not read", not silent, silent)


# ---- teaching loads ----

HOURS = ["1", "2", "2", "3", "0,5", "1.5", "2 ч", "1,3", "68", "по плану"]
LOAD_SUBJECTS = ["История", "Химия", "Физика", "Ист.", "Технология (модуль 3)"]


def posts_in_rows(chance):
    def one_class():
        return chance.choice(CLASSES) + chance.choice(["", "", "", " (1 гр.)", "(2)"]) + chance.choice(["", "", "-2"])

    def classes():
        return ", ".join(one_class() for _ in range(chance.choice([1, 1, 2]))) if chance.random() < .9 else "все"

    return [["Учитель", "Предмет", "Класс", "Часов"], *(
        [chance.choice([*TEACHERS, "", "вакансия"]), chance.choice(LOAD_SUBJECTS), classes(),
         chance.choice([*HOURS, ""])] for _ in range(12))]


def posts_below_classes(chance):
    return [["Учитель", "Предмет", *CLASSES], *(
        [chance.choice([*TEACHERS, ""]), chance.choice(LOAD_SUBJECTS),
         *(chance.choice([chance.choice(HOURS), "", "-"]) for _ in CLASSES)] for _ in range(8))]


def recorded_load(school):
    """A set of (class, subject, group, what the page has): a teacher, its hours, or "" for the page itself."""
    persons, _ = school.roster()
    classes = {formed.class_id: f"{formed.grade}{formed.letter}" for formed in school.events("class_formed")}
    owners = {number: (name, "") for number, name in classes.items()}
    owners |= {group.group: (classes[group.class_ids[0]], f"group {group.name[-1]}")
               for group in school.events("group_formed") if group.class_ids}
    subjects = {defined.subject: defined.name for defined in school.events("subject_defined")}
    pages, facts = {}, set()
    for page in school.events("page_opened"):
        of_class, group = owners.get(page.class_id or page.group, ("", ""))
        pages[page.page] = of_class, subjects[page.subject], group
        facts |= {(*pages[page.page], what)
                  for what in ("", page.two_week_hours and f"{page.two_week_hours / 2:g} h a week" or "")}
    for post in school.events("teaching_assigned"):
        person = persons[post.teacher]
        facts.add((*pages[post.page], f"{person.surname} {person.given_name} {person.patronymic}"))
    return facts


def drawn_load(result):
    """The same, of the results below the cells."""
    facts = set()
    for line in (line for lines in results(result).values() for line in lines if not line.endswith("(left out)")):
        subject, of_class, group, rest = re.fullmatch(r"(.*), (\d\w): (?:(group \d)|whole class)?(.*)", line).groups("")
        facts |= {(of_class, subject, group, what) for what in ["", *rest.split(", ")]
                  if not what.endswith(("(not assigned)", "(needs an answer)"))}
    return facts


def random_loads(count, node, seed):
    chance, school = random.Random(seed), School(node, TABLES)
    facts = recorded_load(school)
    for make in chance.choices([posts_in_rows, posts_below_classes], k=2):
        path, rows = school.here / f"{make.__name__}.html", make(chance)
        cells = write(path, [[Cell(text) for text in row] for row in rows])
        result, _ = load(school, path, chance)
        count.expect(f"seed {seed}, {make.__name__}: it is recorded", result.code == 0, result, result.json["faults"])
        before, facts, drawn = facts, recorded_load(school), drawn_load(result)
        count.expect(f"  seed {seed}: the journal has each result of a cell", drawn and drawn <= facts, drawn - facts)
        count.expect(f"  seed {seed}: and nothing else is new", facts - before <= drawn, facts - before - drawn)
        shown = shown_cells(result)
        silent = [(at, cell) for at, cell in shown.items()
                  if at[0] > 1 and cell["role"] == "value" and cells[at].text != "-" and not cell["results"] and
                  cell["state"] == "used"]
        count.expect(f"  seed {seed}: each filled cell is drawn, or shown as not read", not silent, silent)


# ---- examples ----

def results(result):
    return {at: cell["results"] for at, cell in shown_cells(result).items() if cell["results"]}


def texts_and_their_results(count, node):
    school = School(node, TABLES)
    path = school.write("День;Урок;6А;6Б\nПн;1;История;Ист. Климов 12\nПн;2;Химия 1/Физика 2;История\n"
                        "Вт;1;Физика 2 Ким А. А.;Химия 1/Физика 2\n")
    result = school.load(path, "--dry-run", view="1", subjects="new")
    count.expect("a cell shows its subject, group and teacher as the journal will have them", results(result) == {
        (2, 3): ["История"], (2, 4): ["История, Климов Юрий Петрович, room 12"],
        (3, 3): ["Химия, group 1, room 1", "Физика, group 2, room 2"], (3, 4): ["История"],
        (4, 3): ["Физика, Ким А. А. (not assigned), room 2"],
        (4, 4): ["Химия, group 1, room 1", "Физика, group 2, room 2"]}, results(result))
    count.expect("each text is listed once",
                 [(at["text"], at["count"], at["parts"], at["plain"]) for at in result.json["texts"]] == [
                     ("История", 2, "История|||", True), ("Ист. Климов 12", 1, "Ист. Климов||12|", False),
                     ("Химия 1/Физика 2", 2, "Химия / Физика||1 / 2|", False),
                     ("Физика 2 Ким А. А.", 1, "Физика|Ким А. А.|2|", False)], result.json["texts"])
    key = result.json["texts"][2]["key"]
    result = school.load(path, "--dry-run", view="1", **{key: "История / Химия|||1 / 2"})
    count.expect("its key corrects all its cells, and what waits for an answer says so",
                 results(result)[3, 3] == results(result)[4, 4] ==
                 ["История, whole class", "Химия, group 2 (left out so far)"], results(result))
    for options in ["--dry-run"], []:
        said = school.run(path, "--answer", "subjects=new", *options).stdout
        count.expect(f"a run with {options} prints the list",
                     re.search(rf"2 +Химия 1/Физика 2 +Химия / Физика\|\|1 / 2\| +{re.escape(key)}\n", said), said)


def joint_lessons(count, node):
    school = School(node, TABLES)
    path = school.here / "joint.html"
    write(path, [[Cell(text) for text in ("День", "Урок", "6А", "6Б")],
                 [Cell("Пн"), Cell("1"), Cell("История Климов Ю. П. 21", columns=2)],
                 [Cell("Пн"), Cell("2"), Cell("История Климов Ю. П. 21"), Cell("История Климов Ю. П. 21")]])
    for what in "a cell that is merged across classes does not clash with itself", "  nor in a second load":
        result = school.load(path, view="1")
        clashes = [note["text"] for note in result.json["warnings"] if "at once" in note["text"]]
        count.expect(what, len(clashes) == 2 and all("Mon lesson 2" in text for text in clashes), result)
    count.expect("  and names the class of each result", results(result)[2, 3] ==
                 [f"пн, 1, {name}: История, Климов Юрий Петрович, room 21" for name in ("6А", "6Б")], results(result))
    write(path, [[Cell(text) for text in ("День", "Урок", "6А", "6Б")], [Cell("Пн"), Cell("1"), Cell("История")],
                 [Cell("Пн"), Cell("2"), Cell("Климов Ю. П.", columns=2)]])
    cell = shown_cells(school.load(path, "--dry-run", view="1"))[3, 3]
    count.expect("one that is read for only one of its classes says so", cell["state"] == "wrong" and
                 cell["results"] == ["пн, 2, 6А: История, Климов Юрий Петрович"], cell)


def cells_beside_a_dash(count, node):
    school = School(node, TABLES)
    result = school.load("День;Урок;6А;Каб.\nПн;0;-\n;;История\n;1;-\n;;История\n;2;;14\n", "--dry-run", view="1",
                         **{"lesson-0": "skip"})
    states = {at: cell["state"] for at, cell in shown_cells(result).items() if cell["state"] not in ("", "used")}
    count.expect("what has become of a lesson is shown at a cell that says something",
                 states == {(3, 3): "left-out", (6, 4): "wrong"} and list(results(result)) == [(5, 3)],
                 states, results(result))
    result = school.load("День;Урок;6А\nПн;0;История\n;1;История\n;2;Хор\n;3;-\n", "--dry-run", subjects="skip",
                         **{"lesson-0": "skip"})
    counts = result.json["tables"][0]["tally"]
    count.expect("a table counts its lessons in the file, recorded and left out",
                 [counts.get(what) for what in ("file", "recorded", "left_out")] == [3, 1, 2], counts)


def teachers_who_wait(count, node):
    school = School(node, changed(TABLES, users="+t4,teacher,Цой,Игорь,Львович,,"))
    school.load("День;Урок;6Б\nПн;1;Химия 1/Химия 2\n", subjects="new")
    for what, table, answer in (("the page has another", "День;Урок;6А\nПн;1;История Нечаева Л. И.\n", "journal"),
                                ("two have the name", "День;Урок;6А\nПн;1;Химия Цой И. Л.\n", "none"),
                                ("the class is divided", f"{LOAD}Климов;Химия;6Б;2\n", "none")):
        asked = school.load(table, "--dry-run", view="1")
        result = school.load(table, "--dry-run", view="1", **{asked.json["questions"][0]["key"]: answer})
        count.expect(f"a teacher is refused only after the answer: {what}", "(needs an answer)" in str(results(asked))
                     and "(not assigned)" in str(results(result)), results(asked), results(result))


def shifts_above_classes(count, node):
    lessons = "Пн;1;История;История\n"
    for where, table, proposed in (("beside its name", "День;Урок;6А;6Б (2 смена)\n", "11"),
                                   ("beside the first", ";;1 смена;2 смена\nДень;Урок;6А;6Б\n", "11"),
                                   ("alone in its row", ";;;2 смена\nДень;Урок;6А;6Б\n", "22")):
        school = School(node, TABLES)
        result = school.load(table + lessons, "--dry-run")
        asked = {note["key"]: note["answer"] for note in result.json["questions"] if "which shift" in note["text"]}
        count.expect("no cell is quoted as that of the class", not result.has("questions", "смена"), result)
        count.expect(f"a shift above a class, {where}: the shift of each class is shown, and a script goes on",
                     result.code == 0 and asked == dict(zip(("shift-6А", "shift-6Б"), proposed)), asked, result)
        result = school.load(table + lessons, view="1", **{"shift-6А": "1", "shift-6Б": "2"})
        shifts = {formed.letter: max(formed.shift, 1) for formed in school.events("class_formed")}
        count.expect("  answers correct it, and the cells show that", shifts == {"А": 1, "Б": 2} and
                     list(results(result).values()) == [["История"], ["История, shift 2"]], shifts, results(result))
    count.expect("a file without a shift asks about none",
                 not school.load("День;Урок;6А;6Б\n" + lessons, "--dry-run").json["questions"])


def main():
    count = QuietCount()
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data", empty=True) as node:
        texts_and_their_results(count, node)
        joint_lessons(count, node)
        cells_beside_a_dash(count, node)
        teachers_who_wait(count, node)
        shifts_above_classes(count, node)
        for seed in range(FIRST_SEED, LAST_SEED + 1):
            random_files(count, node, seed)
            random_loads(count, node, seed)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
