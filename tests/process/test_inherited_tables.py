"""Which upgrades and rebuilds the tables of reports outlive on a real node, and that it then replaces them."""
import fcntl
import os
import pathlib
import shutil
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from ahead import crc32c  # noqa: E402
from alone import FIRST_DAY, WAIT_S, Count, Node, append, refused  # noqa: E402
from other_build import use_other_build  # noqa: E402
from waits import wait_for  # noqa: E402
from zhurnal.v1 import report_pb2, report_pb2_grpc  # noqa: E402

SCHEMA, INODE, CLEAN, BOOT_ID = 12, 24, 32, 36  # Places in the stamp of the views: see storage/views.h.


def hours(node):
    def ask():
        parts.extend(list(stub.RunReport(request, timeout=WAIT_S)))
    request = report_pb2.RunReportRequest(school=node.school, name="hours", arguments=[
        {"name": "from", "value": FIRST_DAY}, {"name": "to", "value": 20991231}])
    stub, parts = report_pb2_grpc.ReportServiceStub(node.channel("auditor")), []
    wait_for(lambda: refused(ask)[0].name != "UNAVAILABLE")
    return parts[0].rows[0].values[2].number


def restamp(views, *places):
    stamp = bytearray((views / "stamp").read_bytes()[:-4])
    for place in places:
        stamp[place] ^= 1
    (views / "stamp").write_bytes(stamp + crc32c(stamp).to_bytes(4, "little"))


# What happens while the node is stopped, and whether the tables outlive it.
CASES = (
    ("damaged views", lambda views: (views / "stamp").rename(views / "stamp.damaged"), False),
    ("a deleted database", lambda views: (views / "data.mdb").unlink(), False),
    ("a deleted directory", shutil.rmtree, False),
    ("a copy from another version", lambda views: restamp(views, SCHEMA, INODE), False),
    ("a power cut under load", lambda views: restamp(views, CLEAN, BOOT_ID), True),
    ("views of another version", lambda views: restamp(views, SCHEMA), True),
    ("another build", lambda views: use_other_build(views.parents[2]), True),
)


def try_case(count, data, case):
    what, change, stay = case
    with Node(data) as node:
        append(node.channel("frontend"), node.mark(5))
        before = hours(node)
        node.stop()
    tables = data / f"views/1/reports-{node.school}"
    with tables.open("rb") as old, open(f"{tables}-use", "rb") as use:
        fcntl.flock(use, fcntl.LOCK_SH)  # As a running report, it keeps new tables from taking their place.
        change(tables.parent)
        with Node(data) as node:
            count.expect(f"{what}: the report is right", hours(node) == before)
            count.expect(f"{what}: the tables {'stay' if stay else 'go'}", os.fstat(old.fileno()).st_nlink == stay)
            if stay:
                wait_for(lambda: not os.path.exists(f"{tables}-made") or os.path.exists(f"{tables}-new"))
            use.close()
            if case is CASES[-1]:  # It takes ten seconds.
                wait_for(lambda: os.fstat(old.fileno()).st_nlink == 0)
                count.expect("then new tables take their place", hours(node) == before)


def main():
    count = Count()
    for case in CASES:
        with tempfile.TemporaryDirectory() as here:
            try_case(count, pathlib.Path(here) / "node", case)
    return count.end()


sys.exit(main())
