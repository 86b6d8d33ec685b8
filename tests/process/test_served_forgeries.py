"""Whoever has the files of the nodes changes what people see, with all checksums made right. Each case says who
notices it."""
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
import served  # noqa: E402
from alone import CLASS, HEAD, PAGE_ID, PUPIL, ROOT, SUBJECT, TEACHER, YEAR, Count  # noqa: E402
from alone import append_surely, school_pb2  # noqa: E402
from auditing import caller, output, run  # noqa: E402
from cluster import SCHOOL, await_leader, ctl, found, wait_for  # noqa: E402
from served import NAMES, PERIOD, change_tables, compare, is_all_right  # noqa: E402
from witnesses import Witness, await_proofs, endpoints_of, forge  # noqa: E402

NAME, COMMENT = " ".join(NAMES[PUPIL]), "Урок сорван"


class Story:
    def __init__(self, count, here, nodes):
        self.count, self.here, self.nodes, self.auditor = count, here, nodes, caller(nodes)
        leader = await_leader(nodes)
        self.final = served.found_school(leader)
        lesson = leader.mark(3, topic="Дроби")
        self.day, mark = lesson.draft.events[0].day, lesson.draft.events.pop().mark_set
        append_surely(leader.channel("frontend"), lesson)
        teacher = (leader, TEACHER, school_pb2.ROLE_SUBJECT_TEACHER)
        self.mark = served.record(*teacher, day=self.day, mark_set=mark)[0]
        self.comment = served.record(*teacher, [(PUPIL, COMMENT)], self.day,
                                     comment_added={"pupil": PUPIL, "lesson": mark.lesson, "text_part": 1})[0]
        decided = {"pupil": PUPIL, "year": YEAR, "decision": school_pb2.YEAR_DECISION_PROMOTED, "protocol_number": "7"}
        self.decision = served.record(leader, HEAD, school_pb2.ROLE_HEAD, day=20200902, year_decided=decided)[0]
        for _ in range(16):  # The table `tree` gets a row for each 16 entries.
            self.last = append_surely(leader.channel("frontend"), leader.mark(4)).index
        await_proofs(nodes)
        self.changed = []
        self.witness = Witness(here, "region", nodes)
        assert self.witness.run()[0] == 0

    def change(self, change, nodes):
        """Does change(node) while all nodes are stopped. The others get true views."""
        for node in self.nodes:
            node.stop()
        for node in self.nodes:
            if node in nodes:
                change(node)
            elif node in self.changed:
                shutil.rmtree(node.data / "views")
            node.start()
        self.changed = nodes
        await_leader(self.nodes)
        await_proofs(self.nodes)

    def expect_unseen(self, what):
        """So the forgery is a good one."""
        code, school = self.witness.look("--school", SCHOOL)
        self.count.expect(f"{what}: neither a witness nor the log's hashes notice it",
                          (code, school["word"], self.auditor("verify", "--compare", "none")[0]) == (0, "same", 0))

    def expect_named(self, what, nodes, *wanted):
        code, comparison, errors = compare(self.nodes)
        ids = [node.id for node in nodes]
        found_all = all(any(each.items() <= difference.items() for difference in comparison["differences"])
                        for each in wanted)
        good = (code == 1 and comparison["complete"] and found_all
                and all(difference["nodes"] == ids for difference in comparison["differences"])
                and [node["node"] for node in comparison["nodes"] if node["differing"]] == ids)
        self.count.expect(f"{what}: the auditor's verify names the node and the cell", good,
                          *([] if good else [comparison, errors]))


def honest(story):
    story.count.expect("before any change all rows are right", is_all_right(compare(story.nodes)))


def tables(story):
    """The first verification has made the nodes fill their tables."""
    what = "a final mark in the tables of reports"
    story.change(lambda node: change_tables(node, f"UPDATE final_mark_set_all SET number = 5 WHERE pupil = {PUPIL}"),
                 story.nodes)
    sheet = output(story.auditor("report", "--school", SCHOOL, "sheet", f"class={CLASS}", f"period={PERIOD}",
                                 "-o", "csv"))
    story.count.expect(f"{what}: people see it", re.search(f'{NAME}";"?5', sheet), sheet)
    story.expect_unseen(what)
    story.expect_named(what, story.nodes, {
        "in": "sheet", "class_name": "5А", "subject_name": "Математика", "pupil_name": NAME, "period": str(PERIOD),
        "field": "final_mark", "heading": "number", "served": "5", "rebuilt": "3"})
    named = compare(story.nodes)[1]["differences"][0]
    story.count.expect(f"{what}: its row has a number and texts",
                       named["row"] >> 10 == named["entry"] and "NUMBER" in named["row_texts"], named)
    the_timer(story, "pupil 9, period")

    sql = "UPDATE final_mark_set_all SET number = 3; DELETE FROM lesson_held_all"
    story.change(lambda node: change_tables(node, sql), story.nodes[2:])
    story.expect_named("lessons dropped from one node's tables", story.nodes[2:],
                       {"in": "report", "report": "absences", "event": "LessonHeld", "page": str(PAGE_ID),
                        "served": None})


def the_timer(story, named):
    """Runs the command of the unit, with the directory that the manual has the administrator make."""
    home, scratch = story.here / "ministry", story.here / "scratch"
    if not home.exists():
        scratch.mkdir()
        ctl("cert", "issue", "--tls", story.nodes[0].tls, "--endpoint", endpoints_of(story.nodes), "--auditor",
            "ministry", "--out", home)
    service = (ROOT / "deploy/zhurnal-verify.service").read_text()
    unit = re.search(r"(?m)^ExecStart=/usr/bin/(.*) \$OPTIONS$", service)[1]
    for form in ("table", "json"):
        done = subprocess.run([*shlex.split(unit.replace("/var/lib/zhurnal-verify", str(home))), "-o", form],
                              capture_output=True, text=True, env={"PATH": os.environ["PATH"], "TMPDIR": scratch})
        said = done.stdout + done.stderr + "".join(path.read_text() for path in home.glob("audit/*.txt"))
        texts = [text for name in NAMES.values() for text in (*name, COMMENT) if text in said]
        story.count.expect(f"  the weekly timer notices it, and keeps no name, in -o {form}",
                           done.returncode == 1 and named in done.stderr and not texts and not list(scratch.iterdir()),
                           *texts)


def views_of_one_node(story):
    what = "a mark in the views of one node"
    story.change(lambda node: None, [])
    story.change(lambda node: forge("mark", story.mark, "--views", node.data), story.nodes[1:2])
    story.expect_unseen(what)
    cell = {"school": SCHOOL, "class": str(CLASS), "subject": str(SUBJECT), "page": str(PAGE_ID), "pupil": str(PUPIL),
            "pupil_name": NAME, "day": story.day, "served": "5", "rebuilt": "3"}
    story.expect_named(what, story.nodes[1:2], {"in": "page", "entry": story.mark, **cell})
    reads = output(story.auditor("reads", "--school", SCHOOL, "--pupil", PUPIL, "-o", "json"))
    story.count.expect("  the rows that it has fetched stand in the record of reads", "ListRows" in reads)
    code, report, errors = story.auditor("verify", "--seed", 7)
    day = str(story.day)
    english = (f"node a2: school «Школа» (77), class «5А» (21), subject «Математика» (22), pupil «{NAME}» (9), "
               f"day {day[:4]}-{day[4:6]}-{day[6:]}, entry {story.mark}; the page 3, the mark: served 5, "
               "but the log gives 3")
    russian = (f"узел a2: школа «Школа» (77), класс «5А» (21), предмет «Математика» (22), ученик «{NAME}» (9), "
               f"день {day[6:]}.{day[4:6]}.{day[:4]}, запись № {story.mark}; страница 3, отметка: показано 5, "
               "по записям 3")
    story.count.expect("  in words", english in errors and "--seed 7" in errors, "\n" + errors)
    story.count.expect("  and in the Russian report", russian in report and not re.search("Расхождений +нет", report),
                       "\n" + report)
    story.count.expect("  which still vouches for the log", run("--endpoint", endpoints_of(story.nodes[:1]), "--tls",
                       story.nodes[0].tls, "--as", "auditor", "verify", "--against", "-", text=report)[0] == 0)
    the_timer(story, "pupil 9, day")

    story.change(lambda node: forge("drop", story.comment, "--views", node.data), story.nodes[:1])
    story.expect_named("a comment dropped from the views", story.nodes[:1],
                       {"in": "page", "pupil": str(PUPIL), "event": "CommentAdded", "served": None, "rebuilt": True})


def views_of_all_nodes(story):
    what = "a final mark in the views of all nodes"
    story.change(lambda node: forge("final", story.final, "--views", node.data), story.nodes)
    story.expect_unseen(what)
    cell = {"subject_name": "Математика", "pupil_name": NAME, "period_name": "I четверть",
            "served": "5", "rebuilt": "3"}
    story.expect_named(what, story.nodes, {"in": "class", "class_name": "5А", **cell})

    what = "the day of the council's decision in the views of all nodes"
    story.change(lambda node: None, [])
    story.change(lambda node: forge("day", story.decision, "--views", node.data), story.nodes)
    story.expect_unseen(what)
    story.expect_named(what, story.nodes, {"in": "report_card", "pupil_name": NAME, "event": "YearDecided",
                                           "field": "day", "served": "20200903", "rebuilt": "20200902"})


def every_table(story):
    """The bytes are chosen so that the nodes still start, and send their logs."""
    changes = {"entries": 0, "facts": 0, "schools": 20, "tree": 0, "verdicts": 0}
    story.change(lambda node: None, [])
    made = re.findall(r'\{"(\w+)", &journal->', (ROOT / "journal/journal.c").read_text(encoding="utf-8"))
    story.count.expect("the views have no other tables", sorted(made) == sorted([*changes, "state"]), *made)
    story.change(lambda node: [forge_row("byte", table, byte, node) for table, byte in changes.items()], story.nodes)
    story.expect_named("one byte in each table of all nodes", story.nodes, {"table": "verdicts", "entry": story.last},
                       *({"table": table, "school": SCHOOL} for table in changes))
    story.change(lambda node: None, [])
    story.change(lambda node: forge_row("copy", "entries", 999, node), story.nodes[:1])
    story.expect_named("a row of a school that the log lacks", story.nodes[:1], {"school": 999, "rebuilt": None})


def forge_row(how, table, number, node):
    subprocess.run(["forge", how, table, str(number), node.data], check=True)


def logs(story):
    """Each change is at a lower index than the one before, so it is the first that is found."""
    story.change(lambda node: None, [])
    for what, edit, index in (("a comment", "word", story.comment), ("a mark", "mark", story.mark)):
        story.change(lambda node: forge(edit, index, "--log", node.data), story.nodes)
        what += " in the logs, under the old tree"
        code, school = story.witness.look("--school", SCHOOL)
        story.count.expect(f"{what}: a witness does not notice it", (code, school["word"]) == (0, "same"))
        code, _, errors = story.auditor("verify")
        story.count.expect(f"{what}: the auditor's verify names the index",
                           code == 1 and f"index {index}: " in errors, errors)
        story.count.expect(f"{what}: each node notices it too",
                           wait_for(lambda: all(node.group().differs_index for node in story.nodes)))


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as here:
        nodes = found(pathlib.Path(here))
        with nodes[0], nodes[1], nodes[2]:
            story = Story(count, pathlib.Path(here), nodes)
            for step in (honest, tables, views_of_one_node, views_of_all_nodes, every_table, logs):
                step(story)
    return count.end()


sys.exit(main())
