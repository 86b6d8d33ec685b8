#!/usr/bin/env python3
"""zhurnalctl import takes a timetable by itself: a table, or the XML of aSc Timetables."""
import datetime
import json
import pathlib
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import Count, Node, append, school_pb2  # noqa: E402
from test_import import EXAMPLE, Import, person_with, recorded_events  # noqa: E402

ASC = """<?xml version="1.0" encoding="windows-1251"?>
<timetable><subjects><subject id="M" name="Математика"/></subjects>
<teachers><teacher id="T" name="Магомадова Л. А."/></teachers>
<classrooms><classroom id="R" short="7"/></classrooms>
<classes><class id="A" name="5a"/><class id="B" name="5 б"/></classes>
<lessons><lesson id="1" subjectid="M" classids="A,B" teacherids="T"/></lessons>
<cards><card lessonid="1" period="2" days="00001" weeks="10" classroomids="R"/></cards></timetable>
"""


def school_of_next_year():
    """So the test's timetable holds from the year's first day, on whatever day it runs."""
    year = datetime.date.today().year + 1
    text = EXAMPLE.read_text(encoding="utf-8").replace("2027-", "NEXT-").replace('"2026-09', f'"{year}-09')
    tables = json.loads(text.replace("NEXT-", f"{year + 1}-"))
    tables["academicSessions"] = [row for row in tables["academicSessions"] if row["type"] == "schoolYear"]
    tables["holidays"] = []
    return tables, year * 10000 + 901


def main():
    count = Count()
    tables, first_day = school_of_next_year()
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data", empty=True) as node:
        here = pathlib.Path(directory)
        importer = Import(node, here)
        importer.run(tables, "--found", who="founder")
        assert importer.run(tables)[0] == 0, importer.run(tables)

        def load(name, content, *options):
            before = len(recorded_events(node))
            (here / name).write_bytes(content)
            code, said, errors = importer.run(here / name, *options)
            return code, said + errors, recorded_events(node)[before:]

        code, said, events = load("asc.xml", ASC.encode("cp1251"))
        hours = [(event.day, [(h.weekday, h.slot, h.week, h.room) for h in event.timetable_set.hours])
                 for event in events if event.timetable_set.hours]
        count.expect("both classes get the lesson", code == 0 and hours == [(first_day, [(5, 2, 1, "7")])] * 2, said)
        count.expect("a teacher and a room in two places are warnings",
                     "the teacher is in two places at once" in said and "the room has two lessons at once" in said)
        code, said, events = load("asc.xml", ASC.encode("cp1251"))
        count.expect("the same file again records nothing", code == 0 and not events, said)

        grid = "День;Урок;5А\nПн;1;Математика Закриев А. М.\n".encode()
        code, said, events = load("grid.csv", grid)
        count.expect("another teacher is a question",
                     code != 0 and not events and "and the journal Магомадова" in said, said)
        code, said, events = load("grid.csv", grid, "--answer", "teachers=file", "--dry-run")
        count.expect("  which one answer settles for all pages", code == 0 and "no question has" not in said, said)
        code, said, events = load("grid.csv", grid, "--answer", "day=01.09.2020")
        count.expect("a day that is past is refused", code != 0 and not events and "never changes a day" in said, said)

        first = next(event for event in recorded_events(node) if event.HasField("teaching_assigned"))
        request = node.request(person_with(node, school_pb2.ROLE_HEAD), school_pb2.ROLE_HEAD)
        dismissed = request.draft.events.add(day=first_day).staff_dismissed
        dismissed.person, dismissed.last_day = first.teaching_assigned.teacher, first_day - 100
        append(node.channel("frontend"), request)
        code, said, events = load("old.csv", "День;Урок;5А\nПн;1;Математика Магомадова Л. А.\n".encode())
        count.expect("a dismissed teacher is a warning", code == 0 and "is dismissed" in said, said)
        code, said, events = load("grid.csv", grid)
        count.expect("  and her page takes another without a question",
                     code == 0 and any(event.HasField("teaching_assigned") for event in events), said)
        tables["enrollments"].append({"classSourcedId": "5-english-1", "userSourcedId": "t-1", "role": "teacher"})
        code, said, errors = importer.run(tables)
        count.expect("  nor does a list give her one", code == 0 and "is dismissed" in errors, errors)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
