#!/usr/bin/env python3
"""The teaching load, the groups and the plans of topics go from one year into the next, and change in November."""
import json
import sys
import tempfile

from little_school import AUTUMN, SKIPPED, bring_in, ctl, has_browser, office, run, set_clock
from alone import Node
from test_import import enrol, year_of
from test_portal import Portal

TEACHERS = dict(enumerate(["Седова", "Котова", "Орлова", "Цой", "Гаева", "Беляев", "Ларин"], 201))
PUPILS = ["Алиев", "Белкин", "Волков", "Газиев", "Дудаев", "Ершов", "Жуков", "Зуев", "Исаев", "Ким", "Лосев", "Мусаев"]
COURSES = {"1": "Математика", "2": "Окружающий мир", "3": "История", "4": "Английский язык", "5": "Информатика"}
# The classes of 2025: their class teacher, and who teaches which course. Two teachers have a group each.
LOAD = {"4А": (201, {"1": [201], "2": [201], "4": [204, 205]}),
        "5А": (202, {"1": [202], "3": [207], "4": [204, 205]}),
        "6А": (203, {"1": [203], "3": [207], "4": [205, 204], "5": [206]})}


def add_load(tables, class_id, name, pupils):
    leader, courses = LOAD[name]
    enrol(tables, class_id, leader, role="teacher")
    for course, teachers in courses.items():
        for i, teacher in enumerate(teachers):
            page = f"{class_id}{course}{i}"
            owner = {"title": f"{name} группа {i + 1}"} if len(teachers) > 1 else {"classSourcedId": class_id}
            tables["classes"].append({"sourcedId": page, "classType": "scheduled", "courseSourcedId": course, **owner})
            enrol(tables, page, teacher, role="teacher")
            enrol(tables, page, *(pupils[i::2] if len(teachers) > 1 else []))
            tables["timetable"] += [{"classSourcedId": page, "weekday": day + 1, "slot": int(course)}
                                    for day in range(int(name[0]) - 2)]


def school_in(year):
    """The class 5А of 2026 has the id 20265. Only 2025 has a load."""
    tables = year_of(year, 5)
    tables.update(classes=[], enrollments=[], timetable=[], holidays=[], users=tables["users"][:3])
    tables["courses"] = [{"sourcedId": number, "title": title} for number, title in COURSES.items()]
    for role, names in ("teacher", TEACHERS), ("student", dict(enumerate(PUPILS, 101))):
        tables["users"] += [{"sourcedId": str(number), "role": role, "familyName": name, "givenName": "Женя"}
                            for number, name in names.items()]
    for i in range(3):
        grade = 4 + i + year - 2025
        class_id, pupils = f"{year}{grade}", range(101 + 4 * i, 105 + 4 * i)
        tables["classes"].append({"sourcedId": class_id, "classType": "homeroom", "title": f"{grade}А"})
        enrol(tables, class_id, *pupils)
        if year == 2025:
            add_load(tables, class_id, f"{grade}А", pupils)
    return tables


def append(node, person, role, event):
    ctl(node, "frontend", "append", text=json.dumps({"draft": {
        "entryId": f"{person:1>32}", "school": str(node.school), "actor": {"person": str(person), "role": role},
        "events": [{"day": 20260825, **event}]}}))


def prepare(node, directory):
    bring_in(node, directory, *map(school_in, (2025, 2026, 2027)))
    for teacher, page, topic in (202, "2025510", "Дроби"), (203, "2025610", "Пропорции"):
        append(node, teacher, "ROLE_SUBJECT_TEACHER",
               {"planSet": {"page": page, "topics": [{"number": 1, "topic": topic, "hours": 2, "day": 20250902}]}})
    append(node, office(node, "head")["head"], "ROLE_HEAD", {"staffDismissed": {"person": "206", "lastDay": 20260831}})


def main():
    if not has_browser():
        return SKIPPED
    with tempfile.TemporaryDirectory() as directory:
        for script, moment in ("teaching_august.js", AUTUMN.replace(month=8, day=25)), ("teaching_november.js", AUTUMN):
            set_clock(moment)
            with Node(f"{directory}/data", empty=True) as node:
                if moment != AUTUMN:
                    prepare(node, directory)
                with Portal(node, directory) as portal:
                    if run(script, directory, portal, teacher=202, **office(node, "deputy")):
                        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
