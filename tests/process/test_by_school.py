"""Work by school on a real node: the replay of some schools, and tables of reports that outlive the process."""
import concurrent.futures
import contextlib
import os
import pathlib
import random
import sqlite3
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import FIRST_DAY, HEAD, WAIT_S, Count, Node, append, log_pb2, refused, school_pb2  # noqa: E402
from cluster import wait_for  # noqa: E402
from other_build import use_other_build  # noqa: E402
from zhurnal.v1 import report_pb2, report_pb2_grpc  # noqa: E402

OTHERS = (501, 502)


def mix_schools(node):
    """Some entries are refused. Long topics need several pieces of a replay."""
    founder, frontend, rng = node.channel("founder"), node.channel("frontend"), random.Random(1)
    for school in OTHERS:
        append(founder, node.registration(school))
    for number in range(120):
        school = rng.choice((node.school, *OTHERS))
        if school == node.school:
            refused(append, frontend, node.mark(rng.choice((4, 5, 9)), topic="т" * 40000 * (number % 4 > 0)))
        else:
            request = node.request()
            request.draft.school = school
            node.grant(request, HEAD, school_pb2.ROLE_HEAD)
            refused(append, founder, request)


def replays_are_parts_of_the_whole(count, node):
    def seen(records):
        return [(record.index, record.kind, record.entry, record.verdict) for record in records]
    whole = seen(node.replay())
    own = [record for record in whole if record[3].school == node.school]
    count.expect("the school has refused entries too, and more than one piece",
                 len({record[3].outcome for record in own}) > 1 and sum(len(record[2]) for record in own) > 2 << 20)
    for schools in ([node.school], [OTHERS[0]], [OTHERS[1], node.school], [OTHERS[0]] * 2, [0, OTHERS[0]], [999]):
        wrong = []
        for first, limit in ((0, 0), (own[16][0], 0), (own[16][0] + 1, 3), (whole[-1][0], 0), (whole[-1][0] + 1, 0)):
            wanted = [record for record in whole if record[3].school in schools and record[0] >= first]
            if seen(node.replay(schools=schools, from_index=first, limit=limit)) != wanted[:limit or None]:
                wrong.append((first, limit))
        count.expect(f"a replay of the schools {schools} has their entries of the whole log", not wrong, wrong)
    count.expect("a school has no records of other kinds",
                 not list(node.replay(schools=[node.school], kinds=[log_pb2.RECORD_KIND_MEMBERSHIP])))
    following = node.replay(schools=[node.school], from_index=own[-1][0], follow=True)
    next(following)
    append(node.channel("founder"), node.registration(503))
    index = append(node.channel("frontend"), node.mark(5)).index
    count.expect("a replay that follows passes the entries of others", next(following).index == index)
    following.cancel()


def hours_of(node):
    return report_pb2.RunReportRequest(school=node.school, name="hours", arguments=[
        {"name": "from", "value": FIRST_DAY}, {"name": "to", "value": 20991231}])


def lessons_of(node):
    """How many the report `hours` counts. It waits while the node starts."""
    def ask():
        parts.extend(list(stub.RunReport(hours_of(node), timeout=WAIT_S)))
    stub, parts = report_pb2_grpc.ReportServiceStub(node.channel("auditor")), []
    wait_for(lambda: refused(ask)[0].name != "UNAVAILABLE")
    return parts[0].rows[0].values[2].number


def start_again(count, data, what, change, stay):
    """Fills the tables, makes the change, and starts the node. The open file shows whether they were deleted."""
    with Node(data) as node:
        append(node.channel("frontend"), node.mark(5))
        before = lessons_of(node)
        tables = data / "views" / "1" / f"reports-{node.school}"
        with tables.open("r+b", buffering=0) as file:
            change(node, file)
            with Node(data) as again, concurrent.futures.ThreadPoolExecutor(4) as pool:
                append(again.channel("frontend"), again.mark(4))
                after = set(pool.map(lessons_of, [again] * 4))
            count.expect(f"{what}: the tables {'stay' if stay else 'go'}, and four reports at once are right",
                         after == {before + 1} and os.fstat(file.fileno()).st_nlink == stay, before, after)


def a_fill_outlives_its_caller(count, data):
    """Another connection keeps the fill from working until the caller has given up."""
    def upto():
        with contextlib.closing(sqlite3.connect(f"file:{tables}?mode=ro", uri=True, timeout=WAIT_S)) as db:
            return db.execute("SELECT upto FROM filled").fetchone()[0]
    with Node(data) as node:
        lessons_of(node)
        tables = data / "views" / "1" / f"reports-{node.school}"
        use = pathlib.Path(f"{tables}-use")
        index = append(node.channel("frontend"), node.mark(5)).index
        with contextlib.closing(sqlite3.connect(tables, timeout=WAIT_S)) as other:
            other.execute("BEGIN IMMEDIATE")
            channel = node.channel("auditor")
            call = report_pb2_grpc.ReportServiceStub(channel).RunReport(hours_of(node))
            for cancels in (False, False, True, False, False, False):
                if cancels:
                    call.cancel()
                os.utime(use, (0, 0))
                tried = wait_for(lambda: use.stat().st_mtime > 0)
        count.expect("a fill goes on when its caller has gone", tried and wait_for(lambda: upto() >= index))


def damage(node, file):
    node.stop()
    file.seek(200)
    file.write(b"\xff")


def lose_views(node, _):
    node.stop()
    (node.data / "views" / "1" / "stamp").unlink()


def upgrade(node, _):
    node.stop()
    use_other_build(node.data.parent, other_format=True)


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as here:
        data = pathlib.Path(here) / "node"
        with Node(data) as node:
            mix_schools(node)
            replays_are_parts_of_the_whole(count, node)
        start_again(count, data, "a restart", lambda node, _: node.stop(), True)
        start_again(count, data, "kill -9", lambda node, _: node.kill(), True)
        a_fill_outlives_its_caller(count, data)
        start_again(count, data, "a flipped byte", damage, False)
        start_again(count, data, "views in an unknown state", lose_views, False)
        start_again(count, data, "a build with another format", upgrade, False)
    return count.end()


sys.exit(main())
