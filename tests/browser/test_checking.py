#!/usr/bin/env python3
"""«Сдать фото», and checking the photos, in the school of test_evening.py with 24 more pupils in 7А."""
import sys
import tempfile

from little_school import SKIPPED, bring_in, ctl, has_browser, office, run, set_clock
from alone import Node
from test_evening import EVENING, ISAEVA, LAPINA, MOTHER, SUBSTITUTE, UMAR, tables
from test_portal import Portal
from test_roll_call import FIRST_PUPIL, SURNAMES

QUOTA_MIB = 6


def school():
    given = tables()
    for number, name in enumerate(SURNAMES, FIRST_PUPIL):
        given["users"].append({"sourcedId": str(number), "role": "student", "familyName": name, "givenName": "Иван"})
        given["enrollments"].append({"classSourcedId": "71", "userSourcedId": str(number), "role": "student"})
    next(course for course in given["courses"] if course["title"] == "Физика")["scale"] = "pass"
    next(one for one in given["classes"] if one["sourcedId"] == "32")["title"] = "1Б"
    # The class teacher of 7А teaches none of the pages that are checked here.
    next(one for one in given["enrollments"] if one["classSourcedId"] == "71")["userSourcedId"] = str(ISAEVA)
    return given


def main():
    if not has_browser():
        return SKIPPED
    set_clock(EVENING)
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data", empty=True) as node:
        bring_in(node, directory, school())
        ctl(node, "operator", "set", "quota_mib", str(QUOTA_MIB), "--why", "a test fills it")
        pupils = {f"pupil{number}": number for number in (UMAR, *range(FIRST_PUPIL, FIRST_PUPIL + len(SURNAMES)))}
        with Portal(node, directory) as portal:
            return run("checking.js", directory, portal, lapina=LAPINA, isaeva=ISAEVA, other=SUBSTITUTE, mother=MOTHER,
                       **office(node, "head", "deputy"), **pupils)


if __name__ == "__main__":
    sys.exit(main())
