#!/usr/bin/env python3
"""«Кто читал» in a real browser, in the school of test_evening.py."""
import datetime
import os
import sys
import tempfile

from little_school import SKIPPED, bring_in, has_browser, office, run, set_clock
from alone import Node
from test_evening import ALGEBRA, AMINA, EVENING, ISAEVA, LAPINA, MOTHER, SPORT, SUBSTITUTE, UMAR, record, tables
from test_portal import Portal

FATHER = 302


def earlier_reads(node):
    """The record of the days before, as the node would have written it."""
    reads = [(back, "frontend/portal", MOTHER, "GetDiary", f"person:{UMAR}") for back in (1, 2, 50)]
    reads += [(3, "frontend/portal", teacher, "GetPage", f"page:{SPORT}") for teacher in (SUBSTITUTE, ISAEVA)]
    reads += [(4, "frontend/portal", LAPINA, "GetPage", f"page:{ALGEBRA}")]
    reads += [(400, "auditor/rono", 0, "GetPerson", f"person:{UMAR}")]
    # One more opening than an answer has. They are minutes apart.
    reads += [(5 + n / 1440, "frontend/portal", MOTHER, "GetFile", f"person:{AMINA}") for n in range(100)]
    reads += [(6, "frontend/portal", LAPINA, "GetFile", f"person:{AMINA}")]
    (node.data / "reads").mkdir(exist_ok=True)
    for back, certificate, person, call, about in reads:
        time = EVENING - datetime.timedelta(days=back)
        role = "subject_teacher" if call == "GetPage" else "-"
        fields = (int(time.timestamp() * 1000), certificate, node.school, person, role, 0, call, about, 1000, "OK")
        with open(node.data / "reads" / f"{time:%Y%m%d}", "a", encoding="ascii") as file:
            print(*fields, sep="\t", file=file)


def fathers_calendar(node, directory, secretary):
    """The father opens no screen, so each later read of his comes from this address."""
    linked = {"guardianLinked": {"guardian": FATHER, "pupil": AMINA, "guardianKind": 1}}
    record(node, secretary, "SECRETARY", 20261118, {"personRegistered": {"person": FATHER}}, linked)
    record(node, FATHER, "GUARDIAN", 20261118, {"calendarAddressSet": {"pupil": AMINA}})
    with Portal(node, directory) as portal:
        return portal.signed_in(FATHER, "father").call("calendar", pupil=str(AMINA))[1]["path"]


def main():
    if not has_browser():
        return SKIPPED
    set_clock(EVENING)
    with tempfile.TemporaryDirectory() as directory:
        with Node(f"{directory}/data", empty=True) as node:
            bring_in(node, directory, tables())
            staff = office(node, "head", "deputy", "secretary")
            os.environ["CALENDAR"] = fathers_calendar(node, directory, staff["secretary"])
        # Getting the address is the same read as using it. Only a node that has started again records both in one hour.
        with Node(f"{directory}/data", empty=True) as node:
            earlier_reads(node)
            with Portal(node, directory) as portal:
                return run("readers.js", directory, portal, mother=MOTHER, **staff)


if __name__ == "__main__":
    sys.exit(main())
