"""What a node does unasked and in the schools' night: it fills the tables of reports, and lets the timer scrub it."""
import contextlib
import os
import pathlib
import re
import shlex
import sqlite3
import subprocess
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
import clocks  # noqa: E402
import scrubs  # noqa: E402
from alone import HEAD, PAGE, PAGE_ID, ROOT, WAIT_S, YEAR_BEGINS, YEAR_ENDS, Count, Node  # noqa: E402
from alone import append, call, page_pb2, refused, school_pb2  # noqa: E402
from test_scrub import TURN_S, record_act  # noqa: E402
from waits import wait_for  # noqa: E402
from zhurnal.v1 import report_pb2, report_pb2_grpc  # noqa: E402


def no_page_waits_behind_reports(count, node):
    """The lock of the tables holds each report on its thread."""
    actor = {"person": HEAD, "role": school_pb2.ROLE_HEAD}
    days = [{"name": "from", "value": YEAR_BEGINS}, {"name": "to", "value": YEAR_ENDS}]
    request = report_pb2.RunReportRequest(school=node.school, actor=actor, name="hours", arguments=days)
    channel = node.channel("frontend")
    append(channel, node.mark(5))
    with node.lock_report_tables(node.school):
        reports = [report_pb2_grpc.ReportServiceStub(channel).RunReport(request) for _ in range(5)]
        page = page_pb2.GetPageRequest(school=node.school, actor=actor, page=PAGE_ID)
        count.expect("pages are read while five reports hang",
                     all(refused(call, channel, PAGE, page)[0].name == "OK" for _ in range(3)))
    count.expect("and then the reports are answered", all(list(report) for report in reports))


def is_filled(tables):
    with contextlib.closing(sqlite3.connect(f"file:{tables}?mode=ro", uri=True, timeout=WAIT_S)) as db:
        return db.execute("SELECT derived FROM filled").fetchone()[0] > 0


def at(hour):
    """The offset of a clock that shows this hour in Moscow, where the school is."""
    return f"+{int((hour - 3) * 3600 - time.time()) % 86400}"


def service_restarts(node, offset, calendar="*:30:00", timer="running"):
    """Runs the commands of the unit. `make test-district` shows that the real systemctl answers like this one."""
    with tempfile.TemporaryDirectory() as run:
        systemctl = pathlib.Path(run, "systemctl")
        systemctl.write_text(f"#!/bin/sh\ntouch {run}/$1\necho SubState={timer}\n"
                             f"echo 'TimersCalendar={{ OnCalendar=*-*-* {calendar} ; next_elapse=(null) }}'\n")
        systemctl.chmod(0o700)
        unit = (ROOT / "deploy/zhurnal-scrub.service").read_text()
        for old, new in (("\\\n", " "), ("$$", "$"), ("/run/zhurnal-scrub", run), ("systemctl", str(systemctl)),
                         ("/usr/bin/zhurnalctl scrub", f"zhurnalctl scrub --config {node.config} --turn {TURN_S}")):
            unit = unit.replace(old, new)
        for command in re.findall(r"^ExecStart=\+?(.+)", unit, re.M):
            subprocess.run([*clocks.prefix(offset), *shlex.split(command)], check=True, timeout=WAIT_S)
        return pathlib.Path(run, "try-restart").exists()


def a_day_and_a_night(count, here):
    (node,), head = scrubs.found_blocked(here, ["a1"])
    tables = node.data / "views/1/reports-77"
    clock = here / "clock"

    def move(offset):
        clock.with_suffix(".new").write_text(offset)
        clock.with_suffix(".new").replace(clock)
        return offset

    morning = move(at(6.5))  # The machine has 03:30.
    node.environment = {**os.environ, "LD_PRELOAD": clocks.PRELOAD, "FAKETIME_TIMESTAMP_FILE": str(clock), "TZ": "UTC",
                        "FAKETIME_NO_CACHE": "1", "FAKETIME_DONT_FAKE_MONOTONIC": "1"}
    try:
        scrubs.start(node)
        act = record_act(node, head)
        wait_for(lambda: node.status().erasure.act_index == act)
        count.expect("tables are filled unasked", wait_for(lambda: is_filled(tables), ignoring=sqlite3.Error))
        count.expect("the timer restarts nothing in the school's morning", not service_restarts(node, morning))
        count.expect("unless the administrator has chosen that hour", service_restarts(node, morning, "03:30:00"))
        count.expect("or starts the service himself", service_restarts(node, morning, timer="waiting"))
        with tables.open("rb") as old:
            count.expect("the timer acts in the night", service_restarts(node, move(f"+{int(morning) + 19 * 3600}")))
            node.stop()
            scrubs.start(node)
            wait_for(lambda: os.fstat(old.fileno()).st_nlink == 0)
        count.expect("then the tables are filled anew", wait_for(lambda: is_filled(tables), ignoring=sqlite3.Error))
    finally:
        node.kill()


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as directory:
        with Node(f"{directory}/data") as node:
            no_page_waits_behind_reports(count, node)
        if clocks.PRELOAD and subprocess.run([*clocks.prefix("+1"), "zhurnald", "--version"],
                                             capture_output=True).returncode == 0:
            a_day_and_a_night(count, pathlib.Path(directory))
        else:
            print("skipped: the night, because faketime is missing or does not go with a sanitizer")
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
