#!/usr/bin/env python3
"""The secretary hands out the codes of a school with more than 500 families, on a Monday in November."""
import sys
import tempfile

from little_school import AUTUMN, SKIPPED, bring_in, has_browser, office, run, set_clock
from alone import Node
from test_import import enrol, two_years
from test_portal import Portal

FAMILIES = 500
SURNAMES = ("Агеев Блинов Валиев Громов Демин Ершов Жуков Зайцев Ибрагимов Козлов Лапин Мусаев Нуриев Орлов Попов "
            "Рождественский Смирнов Титов Умаров Фомин Хаджимурадов Царёв Чернов").split()
MEN = ("Адам Борис Вадим Глеб Денис Егор Захар Иван Константин Леонид Марат Назар Олег Платон Руслан Святослав "
       "Тимур").split()
WOMEN = "Алла Вера Галина Дарья Елизавета Жанна Зарема Инна Ксения Лиана Марьям Нина Ольга".split()


def user(number, role, name, *guardians):
    parts = dict(zip(("familyName", "givenName", "middleName"), name.split()))
    return {"sourcedId": str(number), "role": role, **parts, "agentSourcedIds": [str(each) for each in guardians]}


def add_families(school):
    """Each has a son and two parents. Some of the men are namesakes."""
    titles = [f"{grade}{letter}" for grade in (2, 3, 4, 6, 7, 8, 9) for letter in "АБВ"]
    school["classes"] += [{"sourcedId": str(900 + i), "classType": "homeroom", "title": title}
                          for i, title in enumerate(titles)]
    for i in range(FAMILIES):
        surname, son, father, mother = SURNAMES[i % len(SURNAMES)], 1000 + i, 2000 + i, 3000 + i
        hers = surname[:-2] + "ая" if surname.endswith("ий") else surname + "а"
        his_name, grandfather = MEN[i // len(SURNAMES) % len(MEN)], MEN[i % len(MEN)]
        school["users"] += [user(father, "guardian", f"{surname} {his_name} {grandfather}ович"),
                            user(mother, "guardian", f"{hers} {WOMEN[i % len(WOMEN)]} {grandfather}овна"),
                            user(son, "student", f"{surname} {grandfather} {his_name}ович", father, mother)]
        enrol(school, str(900 + i % len(titles)), son)


def main():
    if not has_browser():
        return SKIPPED
    set_clock(AUTUMN)
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data", empty=True) as node:
        school, _ = two_years(AUTUMN.year)
        school["classes"].append({"sourcedId": "71", "classType": "homeroom", "title": "1А"})
        school["users"] += [
            user(310, "guardian", "Яшина Анна Петровна"),
            user(311, "guardian", "Воскресенская-Преображенская Александра Константиновна"),
            user(312, "guardian", "Кольцов Олег Ильич"), user(313, "guardian", "Кольцова Нина Павловна"),
            user(314, "guardian", "Белов Пётр Ильич"),
            user(110, "student", "Абрамов Илья Олегович", 310), user(111, "student", "Яшина Вера Олеговна", 310),
            user(112, "student", "Воскресенский-Преображенский Константин Святославович", 311),
            user(113, "student", "Кольцов Марк Олегович", 312, 313),
            user(114, "student", "Кольцова Ева Олеговна", 312, 313),
            user(115, "student", "Магомадов Юсуп Ахмедович", 314)]
        enrol(school, "71", 110, 112, 113, 115)
        enrol(school, "52", 111, 114)
        add_families(school)
        bring_in(node, directory, school)
        with Portal(node, directory) as portal:
            return run("codes.js", directory, portal, belov=314, **office(node, "head", "deputy", "secretary"))


if __name__ == "__main__":
    sys.exit(main())
