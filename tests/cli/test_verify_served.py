"""An honest cluster never fails the comparison of what it serves, and what cannot be compared is said.
process/test_served_forgeries.py has the dishonest ones, and releases/upgrade.py real nodes of two releases."""
import contextlib
import os
import pathlib
import random
import re
import shutil
import signal
import subprocess
import sys
import tempfile

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
import clocks  # noqa: E402
import served  # noqa: E402
from alone import CLASS, PUPIL, SECOND_PUPIL, WAIT_S, Count, append_surely  # noqa: E402
from alone import cluster_pb2  # noqa: E402
from auditing import caller, output, run  # noqa: E402
from cluster import SCHOOL, await_leader, ctl, found, wait_for  # noqa: E402
from restores import restore, save, start_alone  # noqa: E402
from served import AuditorRelay, as_head, compare, is_all_right, reasons  # noqa: E402
from witnesses import endpoints_of  # noqa: E402
from zhurnal.v1 import erasure_pb2, views_pb2  # noqa: E402

count = Count()


def expect_right(name, ended):
    count.expect(name, is_all_right(ended), *([] if is_all_right(ended) else ended))


def expect_uncompared(name, ended, wanted):
    code, comparison, errors = ended
    good = (code == 0 and not comparison["complete"] and not comparison["differences"] and reasons(comparison) == wanted
            and "warning: not compared" in errors)
    count.expect(f"{name}: not compared, with exit code 0", good, errors if good else ended)


def changing(message, change):
    """For AuditorRelay.changes."""
    def changed(encoded, _):
        answer = message.FromString(encoded)
        change(answer)
        return answer.SerializeToString()
    return changed


# ---- a realistic school on three nodes ----

def school_day(part):
    return subprocess.run(["school_day", "--part", part, "--date", "20260522", "--days", "6", "--grades", "9-9",
                           "--parallels", "2"], check=True, stdout=subprocess.PIPE).stdout


def split_entries(data):
    while data:
        digits = next(at for at, byte in enumerate(data) if byte < 0x80) + 1
        end = digits + sum((byte & 0x7f) << 7 * at for at, byte in enumerate(data[:digits]))
        yield data[digits:end]
        data = data[end:]


def under_writes(here, nodes):
    """An entry is recorded before each answer of one node, so none is at an index that the rebuild has reached."""
    leader, school = await_leader(nodes), school_day("show").split()[0].decode()
    ctl("cert", "issue", "--tls", leader.tls, "--frontend", "real", "--school", school, "--out", here / "real")
    channel = leader.channel("frontend", here / "real")
    for part, tls, who in (("founding", leader.tls, "founder"), ("setup", here / "real", "frontend"),
                           ("finals", here / "real", "frontend")):
        subprocess.run(["zhurnalctl", "--endpoint", endpoints_of(nodes), "--tls", tls, "--as", who, "append",
                        "--delimited"], input=school_day(part), check=True, stdout=subprocess.DEVNULL,
                       timeout=5 * WAIT_S)
    entries = list(split_entries(school_day("day")))
    for entry in entries[:50]:
        append_surely(channel, entry)
    del entries[:50]

    class Busy(AuditorRelay):
        def pass_on(self, method, request, context):
            if "Rows" in method:
                index = append_surely(channel, entries.pop(0)).index
                wait_for(lambda: self.node.group().applied_index >= index)
            return super().pass_on(method, request, context)

    with Busy(nodes[1]) as relay:
        ended = compare([nodes[0], relay, nodes[2]])
        expect_right("under writes all rows of three nodes are compared", ended)
        asked = ended[1]["questions"]
        count.expect("  the rebuild has followed each",
                     relay.asked["Replay"] > relay.asked["HashRows"] > 2, relay.asked)
        count.expect("  no row of an honest node is fetched", not relay.asked["ListRows"])
        count.expect("  the rows are of all classes, pages and pupils",
                     asked["class"] == 2 and asked["page"] > 20 and asked["diary"] > 20, asked)
        expect_right("so are all rows of their tables of reports",
                     compare([nodes[0], relay, nodes[2]], "--compare", "all"))


def without_reports(node):
    def refuse_reports(answer, context):
        if views_pb2.HashRowsRequest.FromString(relay.requests[-1][1]).choice.of_reports:
            context.abort(code, "no room")
        return answer

    for code, reason, attempts in ((grpc.StatusCode.UNAVAILABLE, "no_answer", 5),
                                   (grpc.StatusCode.INTERNAL, "refused", 1)):
        with AuditorRelay(node) as relay:
            relay.changes["HashRows"] = refuse_reports
            ended = compare([relay])
            expect_uncompared(f"a node whose tables of reports end with {code.name}", ended, {"a1": [reason]})
            compared = ended[1]["nodes"][0]["compared"]
            count.expect(f"  its views are still compared, and the tables are asked for {attempts} times",
                         compared > 1 and relay.asked["HashRows"] == compared + attempts, relay.asked)


def other_release(nodes):
    def set_version(status):
        status.version = "0.2.0\n"

    with AuditorRelay(nodes[2]) as old:
        old.changes["Status"] = changing(cluster_pb2.StatusResponse, set_version)
        ended = compare([nodes[0], old])
        expect_uncompared("a node of another release", ended, {"a1": [], "a3": ["release"]})
        count.expect("  it is asked only for its log, and the other node for all",
                     set(old.asked) == {"Status", "Replay"} and ended[1]["nodes"][0]["compared"] > 0)
        report = output(caller([old])("verify"))
        count.expect("  the report shows it",
                     re.search(r"Узел a3 .*НЕ СВЕРЕНО: на узле другая версия программы \(0\.2\.0\?,", report)
                     and "нет, но сверено не всё" in report, "\n" + report)


def expect_weekly(name, nodes, wanted, words, *more):
    """Runs verify with the options of the timer's unit."""
    unit = pathlib.Path(__file__).resolve().parents[2] / "deploy/zhurnal-verify.service"
    options = re.search(r"^ExecStart=.* --report (.*) \$OPTIONS", unit.read_text(), re.M)[1].split()
    code, report, errors = caller(nodes)("verify", *options, *more)
    count.expect(f"the weekly run {name}", code == wanted and words in errors and "Проверено" in report, errors)


def weekly_evasions(nodes):
    def set_version(status):
        status.version = "0.2.0"

    with contextlib.ExitStack() as stack:
        old = [stack.enter_context(AuditorRelay(node)) for node in (nodes[0], *nodes)]
        for relay in old:
            relay.changes["Status"] = changing(cluster_pb2.StatusResponse, set_version)
        expect_weekly("fails if the nodes evade it", old[1:], 3, "NOT COMPARED: the data listed in the warnings")
        expect_weekly("fails if one node stands in for another", old[:3], 3, "2 of the cluster's 3 nodes")


# ---- a little school on one node, whose clock the test moves ----

class Clock:
    """A node that is alone believes a moved clock at once only when it starts."""

    def __init__(self, node):
        self.node, self.seconds = node, 0

    def move(self, hours):
        self.seconds += int(hours * 3600)
        self.node.stop()
        self.node.environment = {**os.environ, **clocks.moved(f"+{self.seconds}")}
        start_alone(self.node)


def erasure(node, clock):
    lesson = node.mark(4)
    lesson.draft.events.add(day=lesson.draft.events[0].day, comment_added={
        "pupil": PUPIL, "lesson": lesson.draft.events[0].lesson_held.lesson, "text_part": 1})
    lesson.personal.add(subject=PUPIL, basis=served.entry_pb2.BASIS_LAW, text="Пропустила из-за переезда")
    append_surely(node.channel("frontend"), lesson)
    block = {"person": PUPIL, "categories": [erasure_pb2.TEXT_CATEGORY_NOTE],
             "reason": erasure_pb2.ERASURE_REASON_WITHDRAWN}
    blocks = []
    with AuditorRelay(node) as relay:
        relay.overtake_after(0, lambda: blocks.append(as_head(node, texts_blocked=block)), "HashRows")
        expect_right("a block is recorded during the comparison", compare([relay]))
    with AuditorRelay(node) as relay:
        void = {"ref": blocks[0], "reason": served.lesson_pb2.CORRECTION_REASON_SLIP}
        relay.overtake_after(0, lambda: as_head(node, entry_voided=void), "HashRows")
        expect_right("a block is voided during the comparison", compare([relay]))
    blocked = as_head(node, texts_blocked=block)
    expect_right("after a block", compare([node]))
    clock.move(73)
    as_head(node, texts_erased={"blocked": blocked, "act_number": "1"})
    expect_right("after the act", compare([node]))
    clock.move(0)
    count.expect("the node has scrubbed its log",
                 "Уничтожено текстов" in output(caller([node])("verify", "--compare", "none")))
    expect_right("after the scrub", compare([node], "--compare", "all"))
    node.stop()
    shutil.rmtree(node.data / "views")
    start_alone(node)
    expect_right("after a rebuild of the views from the scrubbed log", compare([node], "--compare", "all"))


def merge(node):
    twin = 11
    as_head(node, [(twin, "Соседкин")], person_registered={"person": twin, "surname_part": 1})
    as_head(node, pupil_enrolled={"pupil": twin, "class_id": CLASS})
    lesson = node.mark(5)
    lesson.draft.events[1].mark_set.pupil = twin
    append_surely(node.channel("frontend"), lesson)
    with AuditorRelay(node) as relay:
        merged = {"person": SECOND_PUPIL, "dropped": twin}
        relay.overtake_after(2, lambda: as_head(node, persons_merged=merged), "HashRows")
        expect_right("two pupils are merged during the comparison", compare([relay]))
    expect_right("after the merge, with everything compared", compare([node], "--compare", "all"))


def evasions(node):
    def raise_index(answer):
        answer.index += 1000

    def deny(_, context):
        context.abort(grpc.StatusCode.NOT_FOUND, "no such school")

    for name, change, reason in (
            ("an answer at an index that the log lacks", changing(views_pb2.HashRowsResponse, raise_index), "index"),
            ("an error", deny, "refused"),
            ("bytes that are no answer", lambda *_: b"\xff", "refused")):
        with AuditorRelay(node) as relay:
            relay.changes["HashRows"] = change
            expect_uncompared(name, compare([relay]), {"a1": [reason]})

    def spoil_hash(answer):
        answer.sha256 = answer.sha256[1:]

    def spoil_rows(answer):
        for row in answer.rows:
            row.value = bytes(chance.randrange(256) if chance.randrange(9) == 0 else byte for byte in row.value)
            row.key = row.key[:chance.randrange(200)]

    chance = random.Random(1)
    for name, change in (("gives true rows", lambda same, _: same), ("gives no rows", deny),
                         *[("gives spoiled rows", changing(views_pb2.ListRowsResponse, spoil_rows))] * 5):
        with AuditorRelay(node) as relay:
            relay.changes.update(HashRows=changing(views_pb2.HashRowsResponse, spoil_hash), ListRows=change)
            code, comparison, _ = compare([relay])
            count.expect(f"a node with a wrong hash is named if it then {name}",
                         code == 1 and comparison["differences"] and comparison["nodes"][0]["differing"] == 3)

    def stay_behind(status):
        if relay.asked["Replay"]:
            status.groups[0].applied_index, status.groups[0].parked = 1, "it has crashed"

    with AuditorRelay(node) as relay:
        relay.changes["Status"] = changing(cluster_pb2.StatusResponse, stay_behind)
        expect_uncompared("a node that stays behind", compare([relay]), {"a1": ["behind"]})


def restores(here, node):
    backup = save(node, here / "older.backup")
    append_surely(node.channel("frontend"), node.mark(2))
    with AuditorRelay(node) as relay:
        relay.overtake_after(0, lambda: restore(node, backup), "HashRows")
        expect_uncompared("the node is restored during the comparison", compare([relay], "--timeout", WAIT_S),
                          {"a1": ["restored"]})
    append_surely(node.channel("frontend"), node.mark(3))
    expect_right("after the restore, beside the backup", compare([node], "--backup", backup))
    for words, reason in ((("--compare", "none"), "not_asked"), (("--school", SCHOOL), "some_schools")):
        count.expect(f"{words[0]} compares no answers, and says so",
                     compare([node], *words)[:2] == (0, {"complete": False, "not_compared": reason}))
    count.expect("so does a backup alone",
                 re.search("Сверка с узлами +не проводилась", output(run("verify", "--backup", backup))))
    for words in (("--compare", "some"), ("--compare", "all", "--school", SCHOOL), ("--seed", "0")):
        count.expect(f"{words} is wrong use", caller([node])("verify", *words)[0] == 2)


def no_names_on_the_disk(here, node):
    """A run that is killed leaves its directory."""
    scratch, found_files = here / "scratch", []
    scratch.mkdir()
    with AuditorRelay(node) as relay:
        relay.overtake_after(2, lambda: found_files.extend(
            path.read_bytes() for path in scratch.rglob("*") if path.is_file()), "HashRows")
        subprocess.run(["zhurnalctl", "--endpoint", endpoints_of([relay]), "--tls", node.tls, "--as", "auditor",
                        "verify"], env={**os.environ, "TMPDIR": str(scratch)}, check=True, stdout=subprocess.DEVNULL)
    count.expect("no file of the rebuild has a name of a person",
                 found_files and not any("Эвридика".encode() in each for each in found_files))
    with AuditorRelay(node) as relay:
        relay.overtake_after(2, lambda: verify.send_signal(signal.SIGTERM), "HashRows")
        verify = subprocess.Popen(["zhurnalctl", "--endpoint", endpoints_of([relay]), "--tls", node.tls, "--as",
                                   "auditor", "verify"], env={**os.environ, "TMPDIR": str(scratch)})
        count.expect("a run that is interrupted deletes its rebuild",
                     verify.wait(WAIT_S) == -signal.SIGTERM and not list(scratch.iterdir()))


def main():
    with tempfile.TemporaryDirectory() as directory, contextlib.ExitStack() as stack:
        here = pathlib.Path(directory)
        for name in ("three", "one"):
            (here / name).mkdir()
        nodes = [stack.enter_context(node) for node in found(here / "three")]
        under_writes(here, nodes)
        without_reports(nodes[0])
        other_release(nodes)
        weekly_evasions(nodes)
        stack.close()

        node = stack.enter_context(found(here / "one", ids=("a1",))[0])
        served.found_school(await_leader([node]))
        no_names_on_the_disk(here, node)
        expect_weekly("succeeds if all was compared", [node], 0, "")
        expect_weekly("fails if it is for one school", [node], 3, "the log of all schools", "--school", SCHOOL)
        expect_weekly("succeeds if no comparison is wanted", [node], 0, "", "--school", SCHOOL, "--compare", "none")
        evasions(node)
        merge(node)
        restores(here, node)
        if clocks.PRELOAD:
            erasure(node, Clock(node))
    return count.end()


sys.exit(main())
