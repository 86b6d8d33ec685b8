"""zhurnalctl import numbers lessons that have only times, and finds the week of a whole table."""
import pathlib
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import Count, Node  # noqa: E402
from lists import School, changed, write_xlsx  # noqa: E402
from test_import_teaching import NEXT  # noqa: E402

ODD, EVEN, EVERY = "Mon lesson 1 of odd weeks", "Mon lesson 1 of even weeks", "Mon lesson 1"


def lessons(result):
    return [note["text"] for note in result.json["new"] if " lesson " in note["text"]]


def heading_questions(result):
    return [note["key"] for note in result.json["questions"] if note["key"].startswith("heading-")]


def times(count, load):
    grids = {
        "a break takes no number": (
            "День;Время;5А;5Б\nПн;8:30-9:10;Химия\n;9:10-9:40;Обед\n;9:40-10:20;Физика\n", {"B2:B4": "time"}),
        "a short lesson has a number": (
            "День;Время;5А;5Б\nПн;8:45-9:00;Химия\n;9:00-9:45;Физика\n", {"B2:B3": "time"}),
        "a start is enough": ("День;Время;5А;5Б\nПн;8:30;Химия\n;10:00;Физика\n", {"B2:B3": "time"}),
        "an end is no start": ("День;Время;;5А;5Б\nПн;8:30;9:10;Химия\n;9:40;10:20;Физика\n", {"B2:C3": "time"}),
        "times may head the columns": (
            "Класс;День;8:30;9:25\n5А;Пн;Химия;Физика\n",
            {"C1:D1": "time", "C2:D2": "value", "A2": "class", "B2": "weekday"}),
    }
    for what, (grid, roles) in grids.items():
        result = load(grid, {f"mark-1-{cells}": role for cells, role in roles.items()})
        count.expect(what, lessons(result) == ["Mon lesson 1", "Mon lesson 2"] and
                     result.has("warnings", "order of their times"), result)
    result = load("День;Урок;Время;5А;5Б\nПн;1;8.00-8.40;Химия\n;2;8.50 - 9.30;Физика\n", {})
    count.expect("the preview says which bells a column of times gives",
                 [note["text"].split(": ")[1] for note in result.json["new"] if note["name"] == "bells"] ==
                 ["1) 8:00–8:40, 2) 8:50–9:30"], result)
    for double, single in (("1 - 2 урок", "3"), ("Урок 1 и 2", "Урок № 3"), ("1-2 (8.00 - 9.30)", "3."),
                           ("1 и 2 уроки 8:00-9:30", "3 урок 4 этаж 9:40-10:20"), ("1-2", "3 (9) 15:00-15:40"),
                           ("1 и 2 ур., с 8:00 до 9:30", "(3)"), ("1 урок / 2 урок", "3.0"),
                           ("1, 2", "3 пара 12:00-13:30")):
        result = load(f"День;Урок;5А;5Б\nПн;{double};Химия\n;{single};Физика\n", {"mark-1-B2:B3": "lesson"})
        count.expect(f"the row «{double}» is two lessons",
                     lessons(result) == ["Mon lesson 1, Mon lesson 2", "Mon lesson 3"], result)
    for clear in ("2", "2.0", "2-й урок (08:30–09:15)", "2 (8) 14:50-15:30", "2 пара 10:10-11:40 ауд. 3", "2-3"):
        result = load(f"День;Урок;5А;5Б\nПн;1;Химия\n;{clear};Физика\n", {"mark-1-B2:B3": "lesson"})
        count.expect(f"the row «{clear}» needs no question", not heading_questions(result), result)
    for single in ("2 урок 9:20-10:05 перемена 20 мин 10:05-10:25", "2 урок 10:10-10:45 (1 кл.) 10:30-11:15 (3-4 кл.)",
                   "2 урок 1 смена 8:50-9:30 2 смена 14:50-15:30", "2 8:50-9:30 (8 14:20-15:00)",
                   "2 пара 10:10-11:40 ауд. 3", "2 (2 смена) 14:50-15:30"):
        result = load(f"День;Урок;5А;5Б\nПн;1;Химия\n;{single};Физика\n", {"mark-1-B2:B3": "lesson"})
        count.expect(f"the row «{single}» is one lesson", lessons(result) == ["Mon lesson 1", "Mon lesson 2"], result)
    for unclear in ("1 - 3 (8:00-10:20)", "Урок 1 8:00-8:40 Урок 2 8:50-9:30", "1 и 2 занятия 8:00-9:00",
                    "1 8:00-8:40 2 8:50-9:30", "1. 8.00-8.40 2. 8.50-9.30.", "1 урок 8:00-8:40 2 урок 8:50",
                    "1. 8.00-8.40 2.8.50-9.30", "1 - 2 смена 14:00-14:40", "1 12 каб. 9:40-10:20",
                    "1 урок 8:00 2 урок 8:50", "Урок 1 8:00 Урок 2 8:50", "8:00-9:30 (1-2 урок)", "I-II"):
        grid, marks = f"День;Урок;5А;5Б\nПн;{unclear};Химия\n;4;Физика\n", {"mark-1-B2:B3": "lesson"}
        result = load(grid, marks)
        keys = heading_questions(result)
        count.expect(f"the row «{unclear}» is asked about", len(keys) == 1, result)
        if unclear.startswith("1"):
            count.expect("without an answer it is one lesson, as in release 0.3.0",
                         not result.open and lessons(result) == ["Mon lesson 1", "Mon lesson 4"], result)
        else:
            count.expect("the import waits for the answer", len(result.open) == 1, result)
        result = load(grid, marks | dict.fromkeys(keys, "1-2"))
        count.expect("the answer may name two lessons",
                     lessons(result) == ["Mon lesson 1, Mon lesson 2", "Mon lesson 4"], result)


def weeks(count, load, book):
    grid = "Нечётная неделя\nДень;Урок;5А;5Б\nПн;1;Химия\nЧётная неделя\nПн;1;Физика\n"
    result = load(grid, {})
    count.expect("a caption tells the week", lessons(result) == [ODD, EVEN] and not result.json["unread"], result)
    result = load(grid, {result.json["tables"][0]["key"] + "-week": "every"})
    count.expect("  which a person can change", lessons(result) == [EVERY, EVEN], result)
    result = load(grid, {"mark-1-A1": "week", "mark-1-A4": "week"})
    count.expect("a marked cell tells it", lessons(result) == [ODD, EVEN], result)

    header = ["День", "Урок", "5А", "5Б"]
    write_xlsx(book, {"5-е нечет": [header, ["Пн", 1, "Химия"]], "5-е чет": [header, ["Пн", 1, "Физика"]]})
    count.expect("a sheet's name tells it", lessons(load(book, {})) == [ODD, EVEN])
    write_xlsx(book, {"1 чет": [header, ["Пн", 1, "Химия"]]})
    count.expect("  but a quarter is no week", lessons(load(book, {})) == [EVERY])


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data", empty=True) as node:
        school = School(node, changed(NEXT, bells=None, courses=None, classes=None, enrollments=None))

        def load(source, answers):
            return school.load(source, "--dry-run", kind="timetable", **answers)

        times(count, load)
        weeks(count, load, pathlib.Path(directory) / "weeks.xlsx")
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
