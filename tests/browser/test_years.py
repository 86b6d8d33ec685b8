#!/usr/bin/env python3
"""August prepares the next school year, and November reads the last one."""
import json
import sys
import tempfile

from little_school import AUTUMN, SKIPPED, bring_in, ctl, has_browser, office, run, set_clock
from alone import Node
from test_import import enrol, two_years
from test_portal import Portal

PEOPLE = {"teacher": 201, "class-teacher": 202, "new-teacher": 203, "pupil": 101}


def teach_in_may(node):
    events = [{"lessonHeld": {"lesson": "9", "page": "511", "slot": 1, "topic": "Дроби"}},
              {"markSet": {"lesson": "9", "pupil": "101", "slot": 1,
                           "mark": {"markKind": "MARK_KIND_NUMBER", "number": 4}}}]
    ctl(node, "frontend", "append", text=json.dumps({"draft": {
        "entryId": "1" * 32, "school": str(node.school), "actor": {"person": "201", "role": "ROLE_SUBJECT_TEACHER"},
        "events": [{"day": 20260520, **event} for event in events]}}))


def main():
    if not has_browser():
        return SKIPPED
    old, new = two_years(AUTUMN.year - 1)
    new["classes"].append({"sourcedId": "711", "classType": "scheduled", "courseSourcedId": "mathematics",
                           "classSourcedId": "71"})
    # Nobody is left behind in an old class.
    for table in "users", "enrollments":
        old[table] = [row for row in old[table] if "103" not in (row.get("sourcedId"), row.get("userSourcedId"))]
    # So only her post of last year lets the class teacher of 5Б read its group.
    next(row for row in new["enrollments"]
         if (row["classSourcedId"], row["role"]) == ("62", "teacher"))["userSourcedId"] = "201"
    enrol(new, "711", 203, role="teacher")
    failed = 0
    with tempfile.TemporaryDirectory() as directory:
        for script, moment in ("years_august.js", AUTUMN.replace(month=8, day=25)), ("years_november.js", AUTUMN):
            set_clock(moment)
            with Node(f"{directory}/data", empty=True) as node:
                if moment != AUTUMN:
                    bring_in(node, directory, old, new)
                    teach_in_may(node)
                with Portal(node, directory) as portal:
                    failed |= run(script, directory, portal, **PEOPLE, **office(node, "head"))
    return failed


if __name__ == "__main__":
    sys.exit(main())
