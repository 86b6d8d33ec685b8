#!/usr/bin/env python3
"""June after grade 9: overall marks, the papers of the year, and a pupil who changes school."""
import pathlib
import sys
import tempfile

from little_school import AUTUMN, SKIPPED, bring_in, has_browser, office, run, set_clock
from alone import Node
from test_import import enrol, year_of
from test_portal import Portal
from test_trimesters import TRIMESTERS


def years():
    """9А also has geometry. 107 has come into 11А, 108 into 9Б, and 109 comes into next year's 10А."""
    old, new, coming = year_of(2025, 8), year_of(2026, 9), year_of(2027, 10)
    new["courses"].append({"sourcedId": "geometry", "title": "Геометрия"})
    new["classes"] += [
        {"sourcedId": "71", "classType": "homeroom", "title": "11А"},
        {"sourcedId": "711", "classType": "scheduled", "courseSourcedId": "mathematics", "classSourcedId": "71"},
        {"sourcedId": "915", "classType": "scheduled", "courseSourcedId": "geometry", "classSourcedId": "91"}]
    coming["classes"] = [{"sourcedId": "72", "classType": "homeroom", "title": "10А"}]
    coming = {**{name: coming[name] for name in ("orgs", "academicSessions", "users", "classes")}, "enrollments": []}
    for tables, pupil, name, where in (new, 107, "Егоров", "71"), (new, 108, "Пак", "92"), (coming, 109, "Юн", "72"):
        tables["users"].append({"sourcedId": str(pupil), "role": "student", "familyName": name, "givenName": "Тихон"})
        enrol(tables, where, pupil)
    for page in "711", "915":
        enrol(new, page, 201, role="teacher")
    return old, new, coming


def next_school():
    """It has other ids and trimesters, and its own name for English. Pupil 102 of the first school is 302 here."""
    tables = year_of(2026, 9)
    tables["orgs"][0]["name"] = "Лицей № 2"
    tables["academicSessions"] = [{**tables["academicSessions"][0], "sourcedId": "year"}] + [
        {"sourcedId": first, "type": "trimester", "startDate": first, "endDate": last} for first, last in TRIMESTERS]
    tables["courses"] = [{"sourcedId": "m", "title": "математика"}, {"sourcedId": "e", "title": "Иностранный язык"}]
    tables["users"] = [{**user, "sourcedId": "302"} if user["sourcedId"] == "102" else user for user in tables["users"]
                       if user["sourcedId"] in ("head", "deputy", "secretary", "102")]
    del tables["users"][-1]["agentSourcedIds"], tables["timetable"]
    tables["classes"] = [{"sourcedId": "31", "classType": "homeroom", "title": "9В"}] + [
        {"sourcedId": course, "classType": "scheduled", "courseSourcedId": course, "classSourcedId": "31"}
        for course in "me"]
    tables["enrollments"] = []
    enrol(tables, "31", 302)
    return tables


def main():
    if not has_browser():
        return SKIPPED
    set_clock(AUTUMN.replace(2027, 6, 21))
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data", empty=True) as node:
        bring_in(node, directory, *years())
        there = pathlib.Path(directory, "next")
        there.mkdir()
        with Portal(node, directory) as portal, Node(there / "data", empty=True) as other:
            bring_in(other, there, next_school())
            with Portal(other, there) as its_portal:
                codes = "".join(f"  {login}  {its_portal.code(person, login)}\n"
                                for login, person in office(other, "head", "secretary").items())
                (there / "output").write_text(f"http://127.0.0.1:{its_portal.port}/\n{codes}", encoding="utf-8")
                return run("papers.js", directory, portal, teacher=201, tutor=202, **office(node, "head", "secretary"))


if __name__ == "__main__":
    sys.exit(main())
