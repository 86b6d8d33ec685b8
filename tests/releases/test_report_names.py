"""The names that programs count on: the keys of `report -o json`, and the tables of `export --sqlite`."""
import contextlib
import json
import pathlib
import sqlite3
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / "lib"))
from alone import CLASS, DEPUTY, HEAD, PAGE_ID, WAIT_S, YEAR, YEAR_BEGINS, YEAR_ENDS, Count, Node  # noqa: E402
from alone import append, day_in, school_pb2  # noqa: E402
from zhurnal.v1 import report_pb2, report_pb2_grpc  # noqa: E402

PERIOD, HOLIDAY = 70, day_in(20)
ARGUMENTS = {"from": YEAR_BEGINS, "to": day_in(5), "day": day_in(0), "class": CLASS, "period": PERIOD}


def promised(name):
    lines = [line.split() for line in (HERE / name).read_text().splitlines() if line[0] != "#"]
    return {words[0]: words[1:] for words in lines}


def ctl(node, *words):
    return subprocess.check_output(["zhurnalctl", "--endpoint", f"127.0.0.1:{node.port}", "--tls", node.data / "tls",
                                    "--as", "auditor", *words, "--school", str(node.school)], timeout=WAIT_S)


def set_up(node):
    """One pupil has four marks and the other none, where the policy wants five."""
    policy, plan = node.request(HEAD, school_pb2.ROLE_HEAD), node.request(DEPUTY, school_pb2.ROLE_DEPUTY)
    policy.draft.events.add(day=day_in(2), policy_adopted={"marks_minimum": 5, "next_day_minutes": 900})
    add = plan.draft.events.add
    add(day=YEAR_BEGINS, period_defined={"period": PERIOD, "year": YEAR, "period_kind": "PERIOD_KIND_YEAR", "number": 1,
                                         "first_day": YEAR_BEGINS, "last_day": YEAR_ENDS})
    add(day=YEAR_BEGINS, timetable_set={"page": PAGE_ID, "hours": [{"weekday": n, "slot": 1} for n in range(1, 7)]})
    add(day=HOLIDAY, calendar_day_set={"no_lessons": True, "grades": [5]})
    add(day=day_in(21), calendar_day_set={"no_lessons": True, "grades": [9]})
    for request in (policy, plan, *(node.mark(5) for _ in range(4))):
        append(node.channel("frontend"), request)


def keys(count, node):
    def row(name, *arguments):
        lines = ctl(node, "report", name, *(f"{each}={ARGUMENTS[each]}" for each in arguments), "-o", "json")
        return json.loads(lines.splitlines()[0])
    marks, timeliness = row("marks", "from", "to"), row("timeliness", "from", "to")
    count.expect("each key of `marks` counts what it did in its release",
                 [marks.get(key) for key in ("Меньше трёх", "Меньше 5", "below_minimum")] == [1, 2, 2], marks)
    count.expect("`timeliness` has the keys of both releases",
                 {"До 12:00 следующего дня", "До 15:00 следующего дня", "next_day"} < set(timeliness), timeliness)
    count.expect("`sheet` gains no key that looks like a subject",
                 list(row("sheet", "class", "period")) == ["№", "Ученик", "Математика"])


def columns(count, node):
    stub, found = report_pb2_grpc.ReportServiceStub(node.channel("auditor")), {}
    for report in stub.ListReports(report_pb2.ListReportsRequest(school=node.school), timeout=WAIT_S).reports:
        request = report_pb2.RunReportRequest(school=node.school, name=report.name, arguments=[
            {"name": each.name, "value": ARGUMENTS[each.name]} for each in report.parameters])
        found[report.name] = list(list(stub.RunReport(request, timeout=WAIT_S))[0].column_names)
    wanted = promised("report_columns.txt")
    wanted["sheet"].append("")
    wrong = {name: found.get(name) for name in {*found, *wanted} if found.get(name) != wanted.get(name)}
    count.expect("each column of each report has its name", not wrong, wrong)
    count.expect("and no other column has it", all(len(set(names)) == len(names) for names in found.values()))


def tables(count, node, file):
    ctl(node, "export", "--sqlite", file, "--with-texts")
    with contextlib.closing(sqlite3.connect(file)) as db:
        changed = [table for table, names in promised("export_tables.txt").items()
                   if [column[0] for column in db.execute(f"SELECT * FROM {table}").description][:len(names)] != names]
        count.expect("the export has all promised tables, and their columns in their places", not changed, changed)
        days = db.execute("SELECT day FROM school_day GROUP BY day HAVING min(weekday) > 0 ORDER BY day").fetchall()
        count.expect("school_day agrees with the planned lessons, also on a holiday of one grade",
                     days and days == db.execute("SELECT day FROM planned_anew ORDER BY day").fetchall())


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data") as node:
        set_up(node)
        keys(count, node)
        columns(count, node)
        tables(count, node, f"{directory}/school.db")
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
