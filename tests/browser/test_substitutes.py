#!/usr/bin/env python3
"""A deputy's morning in a school of two shifts. substitutes.js records the shifts and the bells."""
import sys
import tempfile

from little_school import SKIPPED, bring_in, has_browser, office, run, set_clock
from alone import Node
from test_morning import MORNING, tables
from test_portal import Portal

TEACHERS = dict(enumerate((
    "Гайрбеков Тимур Исаевич", "Лебедева Дарья Павловна", "Ибрагимов Иса Ильясович", "Хамидова Марет Хасановна",
    "Юсупова Малика Борисовна", "Магомадова Милана Муратовна", "Джабраилов Иса Русланович",
    "Тимирсултанова Луиза Адамовна", "Хасанов Адам Хамзатович", "Белова Надежда Алексеевна", "Титов Андрей Николаевич",
), 201))
MATHS, FIRST, ENGLISH, GEOMETRY, THIRD, COMBINED, OTHER_ENGLISH, BIOLOGY, SPORT, RUSSIAN, HISTORY = TEACHERS
CLASSES = {"1А": 11, "2А": 21, "3А": 31, "4А": 41, "5А": 51, "6А": 61, "7А": 71, "8А": 81, "9А": 91}
PRIMARY = ("Русский язык", "Математика", "Литературное чтение", "Окружающий мир")
# As in test_morning.py. 2А and 4А are a combined class.
PAGES = dict(enumerate((
    ("8А", 0, "Алгебра", MATHS, "24", [1]),
    ("8А", 0, "Вероятность и статистика", MATHS, "24", [2]),
    ("5А", 0, "Математика", MATHS, "24", [3]),
    ("7А", 0, "Алгебра", MATHS, "24", [4]),
    ("6А", 0, "Математика", MATHS, "24", [6]),
    ("8А", 0, "Геометрия", GEOMETRY, "25", [3]),
    ("9А", 0, "Геометрия", GEOMETRY, "25", [3]),
    ("5А", 0, "Английский язык", ENGLISH, "41", [2]),
    ("8А", 0, "Английский язык", ENGLISH, "41", [4]),
    ("6А", 0, "Английский язык", ENGLISH, "41", [3]),
    ("7А", 2, "Английский язык", ENGLISH, "41", [5]),
    ("7А", 1, "Английский язык", OTHER_ENGLISH, "42", [5]),
    ("9А", 0, "Английский язык", OTHER_ENGLISH, "42", [1]),
    ("5А", 0, "Биология", BIOLOGY, "38", [1]),
    ("6А", 0, "Биология", BIOLOGY, "38", [2]),
    ("5А", 0, "Физическая культура", SPORT, "спортзал", [4]),
    ("8А", 0, "Физическая культура", SPORT, "спортзал", [5]),
    ("7А", 0, "Физическая культура", SPORT, "спортзал", [1]),
    ("9А", 0, "Русский язык", RUSSIAN, "21", [2]),
    ("6А", 0, "Русский язык", RUSSIAN, "21", [1]),
    ("7А", 0, "Русский язык", RUSSIAN, "21", [2, 3]),
    ("6А", 0, "История", HISTORY, "35", [4, 5]),
    *(("1А", 0, subject, FIRST, "1", [slot]) for slot, subject in enumerate(PRIMARY, 1)),
    *((title, 0, subject, teacher, room, [slot])
      for title, teacher, room in (("3А", THIRD, "1"), ("2А", COMBINED, "3"), ("4А", COMBINED, "3"))
      for slot, subject in enumerate(PRIMARY[:3], 1)),
), 501))


def main():
    if not has_browser():
        return SKIPPED
    set_clock(MORNING)
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data", empty=True) as node:
        bring_in(node, directory, tables(TEACHERS, CLASSES, PAGES))
        with Portal(node, directory) as portal:
            return run("substitutes.js", directory, portal, teacher=HISTORY, **office(node, "deputy"))


if __name__ == "__main__":
    sys.exit(main())
