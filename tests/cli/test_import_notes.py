#!/usr/bin/env python3
"""The preview says each kind of note once, with a count. Its JSON has every note."""
import collections
import pathlib
import re
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import Node  # noqa: E402
from lists import BASE, School  # noqa: E402
from test_import_tables import QuietCount  # noqa: E402
from test_import_teaching import NEXT  # noqa: E402

SUBJECTS = ["Химия", "Физика", "Биология", "История", "Музыка", "Право", "Алгебра", "Геометрия"]


def crowded_timetable(classes):
    """Five lessons a day for each class. Two teachers have them all, in a few rooms. Some cells are odd, and some
    lessons are at the time of another one."""
    rows = ["Класс;День недели;Номер урока;Предмет;Учитель;Кабинет;Группа;Примечание"]
    for c, name in enumerate(classes):
        for d, day in enumerate(["Пн", "Вт", "Ср", "Чт", "Пт"]):
            for slot in range(1, 6):
                subject, teacher = SUBJECTS[(c + d + slot) % 8], ["Климов Ю. П.", "Нечаева Л. И."][c % 2]
                room = "21/22" if (d, slot) == (0, 5) else (c + slot) % 7 + 10
                rows.append(f"{name};{day};{slot};{subject};{teacher};{room};;{'уточнить' if slot == 1 else ''}")
        rows += [f"{name};Пн;1;Труд;;;;", f"{name};Вт;2;Информатика;;;1;", f"{name};Ср;3;Информатика;;;2;",
                 f"{name};Чт;6;Информатика;;;;", f"{name};Сб;1;Хор (мальчики и гости);;;;"]
    return "\n".join(rows) + "\n"


def main():
    count = QuietCount()
    table = crowded_timetable([f"{grade}{letter}" for grade in range(2, 10) for letter in "АБВГД"])
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data", empty=True) as node:
        school = School(node, NEXT)
        asked = school.load(table, "--dry-run")
        count.expect("each open question is said, with its answers", len(asked.open) > 40
                     and all(f"{note['key']}=" in asked.said for note in asked.open), asked)

        result = school.load(table, "--dry-run", classes="new", subjects="new", teachers="file")
        warnings = result.json["warnings"]
        kinds = collections.Counter(note["kind"] for note in warnings)
        count.expect("1,000 lessons give hundreds of warnings", result.code == 0 and table.count("\n") > 1000
                     and len(warnings) > 1000, len(warnings), result)
        clashes = [{note["kind"] for note in warnings if note["text"].startswith(words)}
                   for words in ("the teacher is in two", "the room has two", "the class has two", "the same pupils")]
        count.expect("  each kind of clash is one kind, and no other's",
                     [len(own) for own in clashes] == [1] * 4 and len(set.union(*clashes)) == 4, clashes)
        lines = [line for line in result.said.splitlines() if "    --answer" not in line]
        count.expect("  at most 15 lines are said", len(lines) <= 15, "\n".join(lines))
        said = [re.search(r"and (\d+) more like this|$", line)[1] for line in lines if "warning: " in line]
        count.expect("  which count every warning", [int(more or 0) + 1 for more in said] == list(kinds.values()),
                     said, kinds)

        few = school.load("Класс;День;Урок;Предмет\n" + "".join(
            f"6{letter};{day};1;История\n" for letter in "АБ" for day in ("Пн", "Вт", "Ср")), "--dry-run")
        count.expect("a few warnings are all said", few.said.count("the teacher is in two") == 3, few)

        names = [f"{surname} Ян" for surname in ("Ким", "Пак", "Цой", "Хан", "Юн", "Ли")]
        table = "ФИО;Класс;Примечание\nРогов Лев;6А;\n" + "".join(f"{name};6А;выбыл\n" for name in names)
        folded, whole = (school.load(table, "--dry-run", *options) for options in ([], ["--all-notes"]))
        count.expect("a folded line says how to see each person who is left out",
                     "5 more like this: --all-notes" in folded.said and
                     all(f"{name} is left out" in whole.said for name in names), folded, whole)

        school = School(node, BASE)
        school.as_head({"day": 20251201, "journal_started": {}})
        result = school.load("История, 6А\nФИО;08.09.2025;15.09.2025\nГромов Фёдор;5;4,33\n", "--dry-run", kind="marks")
        count.expect("what is left out is not called unchanged",
                     "left out: " in result.said and "not changed: left out" not in result.said, result)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
