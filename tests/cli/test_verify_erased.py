"""Replay and verify with blocked and erased texts, on real nodes: what is honest passes, whichever nodes have scrubbed
their logs, and a text that was removed without an act is named."""
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
import clocks  # noqa: E402
from alone import FIRST_DAY, HEAD, PUPIL, SECOND_PUPIL, WAIT_S, Count, append_surely  # noqa: E402
from alone import entry_pb2, log_pb2, school_pb2  # noqa: E402
from auditing import caller, output, run  # noqa: E402
from cluster import SCHOOL, agree, await_leader, found, wait_for  # noqa: E402
from restores import save  # noqa: E402
from witnesses import await_proofs, forge  # noqa: E402
from zhurnal.v1 import erasure_pb2  # noqa: E402

GONE, STAYS = "Пропустила из-за переезда", "Отвечал у доски"
COMMAND, ERASED = log_pb2.RECORD_KIND_COMMAND, log_pb2.RECORD_KIND_ERASED


class Story:
    def __init__(self, count, here):
        self.count, self.here, self.nodes = count, here, found(here)
        self.ctl = caller(self.nodes)
        await_leader(self.nodes)
        self.nodes[0].found_school()
        self.gone, self.stays = self.comment(PUPIL, GONE), self.comment(SECOND_PUPIL, STAYS)
        self.report, self.receipt = here / "report.txt", here / "receipt.txt"
        self.report.write_text(output(self.ctl("verify")), encoding="utf-8")
        self.receipt.write_text(output(self.ctl("receipt", "--school", SCHOOL, self.gone)), encoding="utf-8")

    def append(self, request):
        index = append_surely(self.nodes[0].channel("frontend"), request).index
        await_proofs(self.nodes)
        return index

    def comment(self, pupil, text):
        request = self.nodes[0].mark(3)
        lesson = request.draft.events[0]
        added = request.draft.events.add(day=lesson.day).comment_added
        added.pupil, added.lesson, added.text_part = pupil, lesson.lesson_held.lesson, 1
        request.personal.add(subject=pupil, basis=entry_pb2.BASIS_LAW, text=text)
        return self.append(request)

    def as_head(self, **event):
        request = self.nodes[0].request(HEAD, school_pb2.ROLE_HEAD)
        request.draft.events.add(day=FIRST_DAY, **event)
        self.append(request)
        return {"entry_id": request.draft.entry_id, "event": 1}

    def record(self, node, index, **fields):
        return next(iter(node.replay(from_index=index, limit=1, **fields)))

    def stop(self, nodes):
        for node in nodes:
            node.process.terminate()
        for node in nodes:
            node.process.wait(WAIT_S)

    def start(self, nodes):
        for node in nodes:
            node.start()
        await_leader(self.nodes)
        assert wait_for(lambda: agree(self.nodes))
        await_proofs(self.nodes)

    def expect(self, name, ended, code, *words):
        good = ended[0] == code and all(word in ended[1] + ended[2] for word in words)
        self.count.expect(name, good, *([] if good else [ended]))

    def expect_honest(self, name, *words):
        against = ("--against", self.report, "--against", self.receipt)
        self.expect(
            f"{name}: verify confirms an old report and an old receipt", self.ctl("verify", *against), 0, *words
        )
        self.expect(
            f"{name}: so does verify --school",
            self.ctl("verify", "--school", SCHOOL, "--against", self.receipt),
            0,
            *words[:1],
        )


def block(story):
    blocked = story.as_head(
        texts_blocked={
            "person": PUPIL,
            "categories": [erasure_pb2.TEXT_CATEGORY_NOTE],
            "reason": erasure_pb2.ERASURE_REASON_WITHDRAWN,
        }
    )
    records = list(story.nodes[1].replay(kinds=[COMMAND, ERASED]))
    log = b"".join(record.entry for record in records)
    story.count.expect(
        "Replay withholds a blocked text, and no other", GONE.encode() not in log and STAYS.encode() in log
    )
    story.count.expect(
        "it says which",
        [(each.index, each.kind, list(each.withheld_parts)) for each in records if each.withheld_parts]
        == [(story.gone, COMMAND, [1])],
    )
    story.expect("replay shows it", story.ctl("replay"), 0, "texts blocked: 1")
    story.expect_honest("blocked")
    return blocked


def erase(story, blocked):
    first, second, _ = story.nodes
    story.stop(story.nodes)
    for node in story.nodes:
        node.environment = {**os.environ, **clocks.moved("+73h")}
    story.start(story.nodes)
    story.as_head(texts_erased={"blocked": blocked, "act_number": "1"})
    story.stop([first])
    story.start([first])
    kinds = [
        story.record(first, story.gone).kind,
        story.record(first, story.gone, kinds=[COMMAND, ERASED]).kind,
        story.record(second, story.gone, kinds=[COMMAND, ERASED]).kind,
    ]
    story.count.expect(
        "an erased record comes as a command, unless its kind is named", kinds == [COMMAND, ERASED, COMMAND], kinds
    )
    story.expect_honest("one node has scrubbed", "Уничтожено текстов  1 (записей 1)")
    short = story.here / "short.txt"
    short.write_text(story.report.read_text(encoding="utf-8").split("(checkpoints:")[0], encoding="utf-8")
    story.expect("a report without checkpoints does not vouch for that entry", story.ctl("verify", "--against", short),
                 0, "кроме записей без части текстов (1)")
    story.count.expect("one with them does", "кроме" not in output(story.ctl("verify", "--against", story.report)))
    (story.here / "report.json").write_text(output(story.ctl("-o", "json", "verify")), encoding="utf-8")
    again = story.here / "again.txt"
    again.write_text(output(story.ctl("verify", "--against", story.report)), encoding="utf-8")
    story.expect("the report of that is evidence too", story.ctl("verify", "--against", again), 0)
    erased = json.loads(output(story.ctl("-o", "json", "verify")))["erased"]
    story.count.expect("JSON has the numbers", erased == {"entries": 1, "texts": 1, "without_act": 0}, erased)


def chain_of_backups(story, before):
    """Returns the last link of a chain that was begun after the scrub."""
    first = story.nodes[0]
    full = save(first, story.here / "scrubbed.backup", after=before)
    story.append(first.mark(4))
    last = save(first, story.here / "honest.backup", after=full)
    links = json.loads(output(run("-o", "json", "backup", "verify", last)))["links"]
    story.count.expect("a scrub ends a chain", [link["file"] for link in links] == [str(full), str(last)], links)
    erased = json.loads(output(run("-o", "json", "verify", "--backup", last, "--backup", before)))["erased"]
    story.count.expect("a chain has the erased record and its act",
                       erased == {"entries": 1, "texts": 1, "without_act": 0})
    return last


def forgeries(story, backup):
    first, _, last = story.nodes
    named = f"index {story.stays}: part 1 is erased, and no erasure record covers it"
    forged = story.here / "forged.backup"
    assert forge("text", story.stays, "--backup", backup, forged) == story.stays
    story.expect("in a backup it is a warning", run("verify", "--backup", forged), 0, "warning: ", named, "Внимание")

    story.stop([first, last])
    changed = shutil.copytree(first.data, story.here / "copy")
    assert forge("mark", story.gone, "--data", changed) == story.gone
    story.expect(
        "a mark that was changed beside an erased text differs from the other copies",
        run("verify", "--data", changed, "--data", last.data),
        1,
        f"index {story.gone}: the copies of the log differ",
        "either may be the wrong one",
    )
    story.expect("and from its receipt", run("verify", "--data", changed, "--against", story.receipt), 1, ": changed")
    for report in (story.report, story.here / "report.json"):
        story.expect(f"and from {report.name}", run("verify", "--data", changed, "--against", report), 1, ": changed",
                     f"entries of school {SCHOOL} are not those")

    assert forge("text", story.stays, "--data", last.data) == story.stays
    story.expect("a text that was removed from a stopped node is named", run("verify", "--data", last.data), 1, named)
    story.start([first, last])
    story.expect("also when the node runs", story.ctl("verify"), 1, f":{last.port}: {named}")
    story.expect("and by verify --school", story.ctl("verify", "--school", SCHOOL), 1, f":{last.port}: {named}")


def main():
    if (
        not clocks.PRELOAD
        or subprocess.run([*clocks.prefix("+1"), "zhurnald", "--version"], capture_output=True, check=False).returncode
        != 0
    ):
        print("the package faketime is missing, or does not go with a sanitizer")
        return 77
    count = Count()
    with tempfile.TemporaryDirectory() as temporary:
        story = Story(count, pathlib.Path(temporary))
        before = save(story.nodes[0], story.here / "before.backup")
        erase(story, block(story))
        forgeries(story, chain_of_backups(story, before))
        for node in story.nodes:
            node.kill()
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
