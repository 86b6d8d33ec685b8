#!/usr/bin/env python3
"""The generated school of 22 classes lives from May to October 2026 in the portal, and its office counts its actions.

The classes have their full size, because the number of groups and of tenth graders decides that count."""
import csv
import json
import pathlib
import subprocess
import sys
import tempfile

from little_school import AUTUMN, SKIPPED, ctl, has_browser, live, set_clock
from alone import Node

DAYS = {"may": (2026, 5, 27), "june": (2026, 6, 25), "august": (2026, 8, 25), "october": (2026, 10, 13)}
WEEKDAYS = ["Понедельник", "Вторник", "Среда", "Четверг", "Пятница"]


def generated(part, *options):
    return subprocess.check_output(["school_day", "--part", part, "--grades", "1-11", "--parallels", "2", *options])


class Roster:
    def __init__(self, *options):
        self.tables = json.loads(generated("roster", *options))
        self.rows = {row["sourcedId"]: row for table in ("users", "classes", "courses") for row in self.tables[table]}

    def name(self, person):
        return " ".join(self.rows[person].get(part, "") for part in ("familyName", "givenName", "middleName")).strip()

    def place(self, where):
        """Of a class or a page: «2Б», or «2Б, группа 1»."""
        return self.rows[self.rows[where].get("classSourcedId", where)].get("title", "")

    def subject(self, where):
        """A class has none."""
        return self.rows.get(self.rows[where].get("courseSourcedId"), {}).get("title")

    def people(self, role, place, subject=None):
        return [row["userSourcedId"] for row in self.tables["enrollments"]
                if (row["role"], self.place(row["classSourcedId"]), self.subject(row["classSourcedId"]))
                == (role, place, subject)]


def first_graders(roster):
    yield "Класс", "ФИО ученика", "Дата рождения", "Мать", "Отец"
    for title in ("1А", "1Б"):
        for pupil in roster.people("student", title):
            row = roster.rows[pupil]
            born = ".".join(reversed(row["birthDate"].split("-")))
            yield title, roster.name(pupil), born, *map(roster.name, row["agentSourcedIds"])


def timetable(roster):
    """The school will have one tenth class. Lessons of a pupil who is taught alone stand in no such file."""
    teachers = {row["classSourcedId"]: row["userSourcedId"] for row in roster.tables["enrollments"]
                if row["role"] == "teacher"}
    yield "Класс", "Группа", "День недели", "Номер урока", "Предмет", "Учитель", "Кабинет"
    for hour in roster.tables["timetable"]:
        page = hour["classSourcedId"]
        title, _, group = roster.place(page).partition(", группа ")
        if title not in ("", "10Б"):
            yield (title, group, WEEKDAYS[hour["weekday"] - 1], hour["slot"], roster.subject(page),
                   roster.name(teachers[page]), hour.get("room"))


def write_files(directory, old):
    """Writes what the office has on its desk. Returns who signs in, by login."""
    new = Roster()
    for table in (first_graders, timetable):
        with open(directory / f"{table.__name__}.csv", "w", encoding="utf-8", newline="") as file:
            csv.writer(file, delimiter=";").writerows(table(new))
    people = dict(line.split() for line in generated("people", "--last-year").decode().splitlines())
    fates = csv.DictReader(generated("decisions", "--last-year").decode().splitlines(), delimiter=";")
    homes = {row["userSourcedId"]: old.place(row["classSourcedId"]) for row in old.tables["enrollments"]
             if not old.subject(row["classSourcedId"])}
    pupils = [{**fate, "name": old.name(int(fate["pupil"])), "class": homes[int(fate["pupil"])]} for fate in fates]
    debtor = next(pupil for pupil in pupils if pupil["decision"] == "CONDITIONAL")
    desk = {"pupils": pupils, "debtor": debtor, "leaver": old.name(int(people["former-teacher"])),
            "newcomers": len(list(first_graders(new))) - 1,
            "tutors": {title: new.name(new.people("teacher", title)[0]) for title in ("1А", "5А", "5Б")}}
    (directory / "desk.json").write_text(json.dumps(desk), encoding="utf-8")
    return {"head": people["head"], "deputy": people["deputy"], "tutor": old.people("teacher", "6А")[0],
            "teacher": old.people("teacher", "9А", "Литература")[0],
            "examiner": old.people("teacher", debtor["class"], "Русский язык")[0],
            "parent": old.rows[int(debtor["pupil"])]["agentSourcedIds"][0]}


def set_up(directory, old):
    roster, entries = directory / "roster.json", directory / "entries"
    set_clock(AUTUMN.replace(*DAYS["may"], hour=6))
    with Node(directory / "data", empty=True) as node:
        # The certificates of a single node name a school of its own, so the generated one takes that id.
        ids = old.tables["orgs"][0]["sourcedId"], node.school
        requests = generated("plans", "--last-year") + generated("finals", "--last-year")
        entries.write_bytes(requests.replace(*(school.to_bytes(8, "little") for school in ids)))
        roster.write_text(json.dumps(old.tables).replace(*map(str, ids)), encoding="utf-8")
        ctl(node, "founder", "import", roster, "--found")
        ctl(node, "frontend", "import", roster)
        ctl(node, "frontend", "append", "--delimited", "--in-flight", "8", entries)
        node.stop()


def main():
    if not has_browser():
        return SKIPPED
    with tempfile.TemporaryDirectory() as name:
        directory, old = pathlib.Path(name), Roster("--last-year")
        people = write_files(directory, old)
        set_up(directory, old)
        return live("summer.js", directory, DAYS, people)


if __name__ == "__main__":
    sys.exit(main())
