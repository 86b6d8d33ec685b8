#!/usr/bin/env python3
"""What has waited in a browser arrives. A substitution is recorded on a Tuesday, and the script runs six days later."""
import json
import sys
import tempfile

from little_school import AUTUMN, SKIPPED, bring_in, ctl, has_browser, office, run, set_clock
from alone import Node
from test_import import enrol, two_years
from test_portal import Portal

TEACHER, SUBSTITUTE, PUPIL, CLASS, PAGE = 201, 202, 151, 51, 511
TUESDAY = 20261110


def tables():
    year = two_years(AUTUMN.year)[0]
    for number, surname in enumerate(("Абаев", "Абдулаев", "Агаев", "Адаев"), 151):
        year["users"].append({"sourcedId": str(number), "role": "student", "familyName": surname, "givenName": "Адам"})
        enrol(year, str(CLASS), number)
    year["timetable"] = [{"classSourcedId": str(PAGE), "weekday": weekday, "slot": 1} for weekday in (1, 2, 3)]
    return year


def main():
    if not has_browser():
        return SKIPPED
    with tempfile.TemporaryDirectory() as directory:
        set_clock(AUTUMN.replace(day=TUESDAY % 100))
        with Node(f"{directory}/data", empty=True) as node:
            bring_in(node, directory, tables())
            deputy = office(node, "deputy")
            given = {"absent": TEACHER, "substitute": SUBSTITUTE, "page": PAGE, "slot": 1,
                     "fromDay": TUESDAY, "toDay": TUESDAY}
            draft = {"entryId": "01" * 16, "school": node.school,
                     "actor": {"person": deputy["deputy"], "role": "ROLE_DEPUTY"},
                     "events": [{"day": TUESDAY, "substitutionSet": given}]}
            ctl(node, "frontend", "append", text=json.dumps({"draft": draft}))
            node.stop()
        set_clock(AUTUMN)
        with Node(f"{directory}/data", empty=True) as node, Portal(node, directory) as portal:
            return run("waited.js", directory, portal, teacher=TEACHER, substitute=SUBSTITUTE, pupil=PUPIL, **deputy)


if __name__ == "__main__":
    sys.exit(main())
