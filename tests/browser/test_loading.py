#!/usr/bin/env python3
"""«Загрузить список» in a little school: pupils with parents, the staff, old marks, the timetable, a plan of topics."""
import datetime
import json
import pathlib
import sys
import tempfile
import zipfile

from little_school import AUTUMN, SKIPPED, bring_in, facts, has_browser, office, run, set_clock
from alone import Node
from test_import import EXAMPLE
from test_import_notes import crowded_timetable
from test_loads import many_pupils
from test_portal import Portal

MAIN = "http://schemas.openxmlformats.org/spreadsheetml/2006/main"
RELATIONS = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
MONTHS = {9: "сен", 10: "окт"}
CLASSES = [f"{grade}{letter}" for grade in (1, 2, 3, 4, 6, 7, 8, 9) for letter in "АБВГД"]


def write_workbook(path, sheets):
    """sheets: the rows of each sheet, by its name."""
    def cell(text):
        return f'<c t="inlineStr"><is><t>{text}</t></is></c>'

    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as book:
        names = "".join(f'<sheet name="{name}" sheetId="{i}" r:id="r{i}"/>' for i, name in enumerate(sheets, 1))
        links = "".join(f'<Relationship Id="r{i}" Type="{RELATIONS}/worksheet" Target="worksheets/sheet{i}.xml"/>'
                        for i in range(1, len(sheets) + 1))
        book.writestr("[Content_Types].xml", "<Types/>")
        book.writestr("xl/workbook.xml",
                      f'<workbook xmlns="{MAIN}" xmlns:r="{RELATIONS}"><sheets>{names}</sheets></workbook>')
        book.writestr("xl/_rels/workbook.xml.rels", f"<Relationships>{links}</Relationships>")
        for i, rows in enumerate(sheets.values(), 1):
            data = "".join(f"<row>{''.join(map(cell, row))}</row>" for row in rows)
            book.writestr(f"xl/worksheets/sheet{i}.xml",
                          f'<worksheet xmlns="{MAIN}"><sheetData>{data}</sheetData></worksheet>')


def write_school_list(path):
    """A sheet for each class, as a secretary keeps it: 1,000 pupils, each with two parents."""
    pupils = many_pupils(CLASSES, 25)
    write_workbook(path, {name: [
        [f"Список учащихся {name} класса"],
        ["№ п/п", "Ф.И.О.", "Пол", "Дата рождения", "Мать", "Отец"],
        *([i, pupil, "м", born, *parents] for i, (_, pupil, born, *parents) in
          enumerate((row for row in pupils if row[0] == name), 1)),
        ["", "Итого: 25"]] for name in CLASSES})


def write_journal(path):
    """As МЭШ exports it, with a weight beside each mark."""
    days = [datetime.date(2026, 9, 10) + datetime.timedelta(day) for day in range(36)]
    write_workbook(path, {f"Математика 5А {i}": [
        ["№", "Обучающийся", MONTHS[day.month], "", MONTHS[after.month], ""], ["", "", day.day, "", after.day, ""],
        ["", "", "оц", "вс", "оц", "вс"], [1, "Дадаев Ислам", 5, 2, 5, 2]]
        for i, (day, after) in enumerate(zip(days, days[1:]), 1)})


def main():
    if not has_browser():
        return SKIPPED
    set_clock(AUTUMN)
    tables = json.loads(EXAMPLE.read_text(encoding="utf-8"))
    tables["classes"] += [{"sourcedId": f"c-{name}", "classType": "homeroom", "title": name} for name in CLASSES]
    tables["users"].append({"sourcedId": "p-9", "role": "student", "familyName": "Ёлкина", "givenName": "Майя",
                            "middleName": "Юрьевна", "birthDate": "2015-11-02"})
    tables["enrollments"].append({"classSourcedId": "5a", "userSourcedId": "p-9", "role": "student"})
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data", empty=True) as node:
        bring_in(node, directory, tables)
        write_school_list(f"{directory}/Списки.xlsx")
        write_journal(f"{directory}/Журнал.xlsx")
        pathlib.Path(directory, "Расписание.csv").write_text(crowded_timetable(CLASSES), encoding="utf-8")
        teacher = facts(node, "teachingAssigned")[0]["teacher"]
        with Portal(node, directory) as portal:
            return run("loading.js", directory, portal, teacher=teacher, **office(node, "deputy", "secretary"))


if __name__ == "__main__":
    sys.exit(main())
