"""Whoever has the files of the nodes changes history, with all checksums made right. A witness names the entry each
time, and never accuses an honest recovery or restore. After each alarm a person accepts it, so that the next forgery
begins from a history that the witness holds."""
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import WAIT_S, Count, append_surely  # noqa: E402
from auditing import caller, output, run  # noqa: E402
from cluster import SCHOOL, Member, await_leader, found, free_ports  # noqa: E402
from restores import command, recover, restore, save, start_alone  # noqa: E402
from witnesses import Witness, await_proofs, endpoints_of, forge, get_proof  # noqa: E402

# The nodes record certificates in school 0 at a time of their own, and a recovery may lose such an entry.
OURS = ("--school", SCHOOL)


class Story:
    def __init__(self, count, here, nodes):
        self.count, self.here, self.nodes = count, here, nodes
        self.cluster = nodes[0].status().cluster.hex()
        self.witness = Witness(here, "region", nodes)

    def write(self, *marks):
        """Records marks. Returns the index in the log and the number in the school of the first."""
        node = self.nodes[0]
        answers = [append_surely(node.channel("frontend"), node.mark(mark)) for mark in marks]
        await_proofs(self.nodes)
        return answers[0].index, answers[0].verdict.school_index

    def write_seen(self):
        """Returns a mark of 3 that the witness has seen, with entries after it."""
        place = self.write(3, 4, 2, 4)
        code, school = self.witness.look(*OURS)
        assert code == 0, school
        return place

    def stop(self):
        for node in self.nodes:
            node.stop()

    def start(self):
        for node in self.nodes:
            node.start()
        await_leader(self.nodes)
        await_proofs(self.nodes)

    def expect(self, name, word, entry, schools=OURS):
        code, school = self.witness.look(*schools)
        alarms = [self.witness.statement_at(node).alarm for node in self.nodes]
        self.count.expect(f"{name}: {word}, entry {entry}",
                          code == 2 and (school["word"], school["entry"]) == (word, entry)
                          and (school["alarm"]["word"], school["alarm"]["entry"]) == (word, entry)
                          and all(f"\nword {word}\nentry {entry}\n" in alarm for alarm in alarms),
                          school["messages"][0].splitlines()[0])

    def accept(self):
        code, school = self.witness.look("--accept", *OURS)
        assert code == 0 and school["alarm"] is None, school


def three_stopped_nodes(story):
    count, witness, nodes = story.count, story.witness, story.nodes
    index, entry = story.write_seen()
    early = Witness(story.here, "early", nodes)
    assert early.run()[0] == 0
    code, said = witness.run("--compare", early.dir)
    count.expect("two witnesses of one history agree", code == 0 and "entries agree" in said, said)
    cosigned = witness.statement_at(nodes[0]).cosigned
    story.stop()
    assert {forge("mark", index, "--data", node.data) for node in nodes} == {index}
    story.start()
    verify = subprocess.run(["zhurnalctl", "--endpoint", endpoints_of(nodes), "--tls", nodes[0].tls, "--as", "auditor",
                             "verify"], stdout=subprocess.DEVNULL, timeout=WAIT_S)
    count.expect("the forgery is good enough for verify", verify.returncode == 0)
    story.expect("a mark changed in the files of three stopped nodes", "changed", entry)

    story.write(5)
    code, said = witness.run()
    count.expect("the alarm stays, as one case, and nothing is cosigned",
                 code == 2 and said.startswith(f"CRITICAL: school 77: entry {entry} was changed")
                 and "cases/2" not in said and witness.statement_at(nodes[0]).cosigned == cosigned, "\n" + said)
    advised = re.search(r"zhurnalctl (verify --school .*)", said)[1].split()
    shown = subprocess.run(command(nodes[0], *advised), stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                           timeout=WAIT_S)
    count.expect("the command in the alarm shows an auditor the changed mark",
                 shown.returncode == 1 and f"at index {index}," in shown.stdout and "; 5 for pupil " in shown.stdout,
                 "\n" + shown.stdout)
    count.expect("the node's log names the alarm", nodes[0].said("a witness raises an alarm"))

    late = Witness(story.here, "late", nodes)
    assert late.run()[0] == 0
    for one, other in ((early, late), (late, early)):
        code, school = one.look("--compare", other.dir)
        count.expect(f"different histories shown to two witnesses: changed, entry {entry}",
                     code == 2 and (school["word"], school["entry"]) == ("changed", entry), school["messages"][0])

    old_leaves = (witness.dir / "77" / "leaves").read_bytes()
    story.accept()
    code, said = witness.run()
    count.expect("after --accept it cosigns again, keeps the old leaves, and names the case",
                 code == 0 and f"alarm 1 (changed, entry {entry}) was accepted" in said
                 and (witness.dir / "77/cases/1/held/leaves").read_bytes() == old_leaves
                 and witness.statement_at(nodes[0]).cosigned.startswith(get_proof(nodes[0]).checkpoint), said)


def recoveries(story):
    """One node is recovered honestly, and another after a forgery. That one goes on alone from here."""
    index, entry = story.write_seen()
    second = Witness(story.here, "second", story.nodes)
    assert second.run()[0] == 0
    story.stop()
    honest = story.nodes[1]
    recover(honest, story.cluster)
    start_alone(honest)
    second.calls([honest])
    code, school = second.look(*OURS)
    story.count.expect("an honest recovery: same", (code, school["word"]) == (0, "same"), school["messages"])
    honest.stop()

    story.nodes = [node] = story.nodes[:1]
    story.witness.calls([node])
    forge("mark", index, "--data", node.data)
    recover(node, story.cluster)
    start_alone(node)
    story.expect("a mark changed under cover of a recovery", "changed", entry)
    story.accept()


def honest_restores(story):
    node = story.nodes[0]
    story.write_seen()
    backup = save(node, story.here / "honest.backup")
    restore(node, backup)
    code, school = story.witness.look(*OURS)
    story.count.expect("an honest restore of all: same", (code, school["word"]) == (0, "same"), school["messages"])
    _, entry = story.write_seen()
    restore(node, backup)
    story.write(5, 5, 5, 5, 5)
    story.expect("an honest restore of an older backup", "lost", entry)
    story.accept()


def forged_backup(story):
    node = story.nodes[0]
    index, entry = story.write_seen()
    backup, forged = save(node, story.here / "true.backup"), story.here / "forged.backup"
    story.write_seen()  # The restore loses these, which must not hide the change.
    forge("mark", index, "--backup", backup, forged)
    restore(node, forged)
    story.expect("a mark changed in a backup that is then restored", "changed", entry)
    story.accept()


def dropped_and_swapped(story):
    for edit, name in (("drop", "a dropped entry"), ("swap", "two entries swapped")):
        index, entry = story.write_seen()
        story.stop()
        forge(edit, index, "--data", story.nodes[0].data)
        story.start()
        code, said = story.witness.run("--accept", *OURS)
        story.count.expect("--accept does not end an alarm that nobody has read",
                           code == 2 and "has not closed the alarm" in said)
        story.expect(name, "changed", entry)
        story.accept()


def one_node_of_two(story):
    """A copy of the node serves the forged history, and the node itself the true and longer one."""
    node = story.nodes[0]
    index, entry = story.write_seen()
    story.stop()
    (story.here / "copy").mkdir()
    with Member(story.here / "copy", node.id, free_ports(1)[0]) as copy:
        copy.tls = node.tls
        shutil.copytree(node.data, copy.data, ignore=shutil.ignore_patterns("views"))
        copy.config.write_text(f"[node]\ndata = {copy.data}\nlisten = 127.0.0.1:{copy.port}\n")
        forge("mark", index, "--data", copy.data)
        start_alone(copy)
        story.start()
        story.write(4)
        story.witness.calls([node, copy])
        story.expect("a mark changed on one node only", "changed", entry)
    story.witness.calls([node])
    code, said = story.witness.run()
    story.count.expect("the alarm stays when the true history is back", code == 2 and "shown again" in said, said)
    story.accept()


def old_tree(story):
    """The forger keeps the views, so the node serves the old tree. Only who hashes the entries finds the change."""
    count, node, report = story.count, story.nodes[0], story.here / "report"
    index, entry = story.write_seen()
    auditor = caller([node])
    report.write_text(output(auditor("verify")), encoding="utf-8")
    save(node, story.here / "unchanged.backup")
    story.stop()
    forge("mark", index, "--log", node.data)
    story.start()
    code, school = story.witness.look(*OURS)
    count.expect("a changed mark under the old tree: a witness sees nothing", (code, school["word"]) == (0, "same"))
    for words, sentence in ((("verify", "--against", report), f"index {index}: the entry was changed"),
                            (("verify", *OURS), f"entry {entry} of school {SCHOOL}, at index {index}, is not the one"),
                            (("archive", *OURS, "--year", 20, story.here / "archive"), "not those that the node")):
        code, _, errors = auditor(*words)
        count.expect(f"  {words[0]} {words[1]} finds it", code == 1 and sentence in errors, errors)


def time_beyond_the_calendar(story):
    for how in "time", "no-day":
        node, forged = story.nodes[0], story.here / f"{how}.backup"
        restore(node, story.here / "unchanged.backup")  # A changed log gives no backup.
        index, _ = story.write(3, 4)
        forge(how, index, "--backup", save(node, story.here / f"before-{how}.backup"), forged)
        story.stop()
        forge(how, index, "--data", node.data)
        for words in (("verify", "--data", node.data), ("verify", "--backup", forged), ("backup", "verify", forged)):
            code, _, errors = run(*words)
            story.count.expect(f"beyond the calendar, {how}: {words[0]} {words[1]} names index {index}",
                               code == 1 and f"index {index}: the entry was changed: it has a time" in errors, errors)


def lost_school(story):
    restore(story.nodes[0], story.here / "honest.backup", "--until", 1)
    story.expect("a restore to before the school was registered", "lost", 1, schools=())
    story.stop()
    code, said = story.witness.run()
    story.count.expect("the alarm is still the gravest when no node answers",
                       code == 2 and said.startswith("CRITICAL") and "UNKNOWN: no node" in said, "\n" + said)
    (story.witness.dir / "77" / "leaves").write_bytes(b"")
    code, said = story.witness.run(*OURS)
    story.count.expect("and when the witness's own leaves are damaged", code == 2 and "is damaged" in said)


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as here:
        nodes = found(pathlib.Path(here))
        with nodes[0], nodes[1], nodes[2]:
            await_leader(nodes).found_school()
            story = Story(count, pathlib.Path(here), nodes)
            for step in (three_stopped_nodes, recoveries, honest_restores, forged_backup,
                         dropped_and_swapped, one_node_of_two, old_tree, time_beyond_the_calendar, lost_school):
                step(story)
    return count.end()


sys.exit(main())
