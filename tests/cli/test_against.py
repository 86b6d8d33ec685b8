"""zhurnalctl verify --against and receipt: what an auditor has kept finds each forgery, and an honest recovery is not
called one."""
import base64
import hashlib
import json
import pathlib
import shutil
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import PUPIL, YEAR, Count, append_surely  # noqa: E402
from auditing import caller, output, run  # noqa: E402
from cluster import SCHOOL, await_leader, found, kill_all  # noqa: E402
from restores import restore, save  # noqa: E402
from waits import wait_for  # noqa: E402
from witnesses import Witness, await_proofs, forge, get_proof  # noqa: E402

DAY_S = 24 * 60 * 60


class Kept:
    """All that can be kept of the journal at this moment."""

    def __init__(self, here, name, nodes, index):
        ctl, self.dir = caller(nodes), here / name
        self.dir.mkdir()
        await_proofs(nodes)
        report = output(ctl("verify", "-o", "json"))
        fields = json.loads(report)
        self.made_s = fields["verified_at_s"]
        reports = {
            "report": output(ctl("verify")),
            "report.json": report,
            "clock-ahead.json": json.dumps({**fields, "verified_at_s": self.made_s + DAY_S}),
            "clock-behind.json": json.dumps({**fields, "verified_at_s": self.made_s - DAY_S}),
            "no-checkpoints.json": json.dumps({key: fields[key] for key in fields if key != "checkpoints"}),
        }
        self.files = {
            **reports,
            "school": output(ctl("verify", "--school", SCHOOL)),
            "school.json": output(ctl("verify", "--school", SCHOOL, "-o", "json")),
            "checkpoint": "QR-Code:" + get_proof(nodes[0]).checkpoint,
            "receipt": output(ctl("receipt", "--school", SCHOOL, index)),
            "receipt.json": output(ctl("receipt", "--school", SCHOOL, index, "-o", "json")),
        }
        for file, text in self.files.items():
            (self.dir / file).write_text(text, encoding="utf-8")
        self.backup = save(nodes[0], self.dir / "backup")
        output(ctl("archive", "--school", SCHOOL, "--year", YEAR, self.dir / "archive"))
        witness = Witness(self.dir, name, nodes)
        witness.run()
        witness.dir.rename(self.dir / "witness")
        self.names = [*self.files, "archive", "witness"]
        self.names_of_school = [name for name in self.names if name not in reports]

    def words(self, verify, names=None):
        """Compares with all at once. Returns the gravest word for each file, the JSON, and the errors."""
        options = [word for name in names or self.names for word in ("--against", self.dir / name)]
        code, said, errors = verify("-o", "json", *options)
        assert said, errors
        pieces, words = json.loads(said)["against"], {}
        for piece in sorted(pieces, key=lambda each: ["same", "behind", "lost", "changed"].index(each["result"])):
            words[pathlib.Path(piece["file"]).name] = piece["result"]
        assert (code == 0) == (set(words.values()) == {"same"}) == ("cluster" in json.loads(said)), (code, said)
        return words, pieces, errors

    def expect(self, count, name, verify, word, names=None):
        words, pieces, errors = self.words(verify, names)
        good = words == dict.fromkeys(names or self.names, word)
        count.expect(name, good, *([] if good else [words, errors]))
        return pieces, errors


def write_marks(node, *numbers):
    return [append_surely(node.channel("frontend"), node.mark(number)) for number in numbers]


def of_backup(file):
    return lambda *words: run("verify", "--backup", file, *words)


def forged_backups(count, here, kept, backup, three):
    for edit in ("mark", "drop", "swap"):
        forged = here / f"{edit}.backup"
        assert forge(edit, three.index, "--backup", backup, forged) == three.index
        count.expect(f"{edit}: verify alone finds nothing", of_backup(forged)()[0] == 0)
        words, pieces, _ = kept.words(of_backup(forged))
        count.expect(f"{edit}: everything that was kept finds it", set(words.values()) <= {"changed", "behind"}, words)
        named = {pathlib.Path(piece["file"]).name: piece.get("school_index") for piece in pieces if "index" in piece}
        count.expect(
            f"{edit}: the witness, the archive and the receipt name the entry",
            named == dict.fromkeys(("witness", "archive", "receipt", "receipt.json"), three.verdict.school_index),
            named,
        )
    code, said, errors = run("backup", "verify", here / "mark.backup", "--against", kept.dir / "witness")
    count.expect(
        "backup verify says what stands in its place",
        code == 1 and said == "" and f"at index {three.index}," in errors and f"5 for pupil {PUPIL}" in errors,
        errors,
    )
    code, _, errors = run("verify", "--backup", here / "mark.backup", "--backup", kept.backup)
    count.expect("an older backup says what the mark was", code == 1 and f"3 for pupil {PUPIL}" in errors, errors)


def wrong_files(count, here, ctl, kept):
    cluster = json.loads(kept.files["report.json"])["cluster"]
    (here / "other").write_text(kept.files["report"].replace(cluster, 32 * "a"), encoding="utf-8")
    (here / "empty").mkdir()
    for words, sentence in (
        (["--against", here / "other"], "from another cluster"),
        (["--against", here / "none"], "No such file"),
        (["--against", here / "empty"], "has no data of a witness"),
        (["--against", kept.dir / "report", "--school", SCHOOL], "report of the whole log"),
        (["--against", kept.dir / "checkpoint", "--school", SCHOOL + 1], "about none of the schools"),
    ):
        code, said, errors = ctl("verify", *words)
        count.expect(f"wrong use: {sentence}", code == 2 and said == "" and sentence in errors, errors)
    lines = kept.files["checkpoint"].split("\n")
    lines[2] = base64.b64encode(bytes(32)).decode()
    code, _, errors = ctl("verify", "--against", "-", text="\n".join(lines))
    count.expect("a checkpoint that was made up accuses nobody", code == 1 and "no valid signature" in errors, errors)


def receipts(count, here, nodes, kept, three):
    ctl, text = caller(nodes, who="operator"), kept.files["receipt"]
    lines = text.split("\n")
    position, size, end = int(lines[2].split()[1]), int(lines[lines.index("") + 2]), lines.index("")
    node, last = hashlib.sha256(b"\0" + base64.b64decode(lines[1].split()[1])).digest(), size - 1
    for sibling in map(base64.b64decode, lines[3:end]):  # RFC 9162, section 2.1.3.2.
        while position == last and position % 2 == 0:
            position, last = position // 2, last // 2
        node = hashlib.sha256(b"\1" + (sibling + node if position % 2 else node + sibling)).digest()
        position, last = position // 2, last // 2
    count.expect(
        "a receipt is a tlog-proof of that entry",
        lines[0] == "c2sp.org/tlog-proof@v1"
        and lines[2] == f"index {three.verdict.school_index - 1}"
        and node == base64.b64decode(lines[end + 3]),
    )
    keys = ("--keys", nodes[0].tls / "log.pub")
    count.expect("it verifies offline", run("receipt", "verify", kept.dir / "receipt", *keys)[0] == 0)
    count.expect("  but not without keys", run("receipt", "verify", kept.dir / "receipt")[0] == 2)
    count.expect("and against the cluster", "unchanged" in output(ctl("receipt", "verify", kept.dir / "receipt")))
    output(run("cert", "init", "--tls", here / "strange"))
    count.expect(
        "not with another key",
        run("receipt", "verify", kept.dir / "receipt", "--keys", here / "strange" / "log.pub")[0] == 1,
    )
    for k in (1, 2, 3, end + 2, end + 3, end + 5):
        at = len(lines[k]) - 1 if k in (2, end + 2) else len(lines[k]) - 10
        changed = lines[k][:at] + ("2" if lines[k][at] != "2" else "3") + lines[k][at + 1:]
        ended = run("receipt", "verify", "-", *keys, text="\n".join([*lines[:k], changed, *lines[k + 1:]]))
        count.expect(f"nor with a change in line {k + 1}", ended[0] == 1, ended[2].strip())
    for index in (1, 10**9):
        ended = ctl("receipt", "--school", SCHOOL, index)
        count.expect(f"index {index} has none", ended[:2] == (1, "") and "has no entry at index" in ended[2])


def forged_nodes(count, nodes, kept, three):
    earlier = output(caller(nodes)("receipt", "--school", SCHOOL, three.index - 1))
    for node in nodes:
        node.stop()
        forge("mark", three.index, "--data", node.data)
    kept.expect(
        count, "a forged data directory", lambda *words: run("verify", "--data", nodes[0].data, *words), "changed"
    )
    for node in nodes:
        node.start()
    await_leader(nodes)
    await_proofs(nodes)
    ctl = caller(nodes)
    count.expect("three forged nodes verify", ctl("verify")[0] == ctl("verify", "--school", SCHOOL)[0] == 0)
    kept.expect(count, "  but not against the past", lambda *words: ctl("verify", *words), "changed")
    kept.expect(
        count,
        "  nor does the school alone",
        lambda *words: ctl("verify", "--school", SCHOOL, *words),
        "changed",
        kept.names_of_school,
    )
    code, said, _ = ctl("receipt", "verify", kept.dir / "receipt")
    count.expect("  and the receipt says so", code == 1 and "was changed" in said, said)
    code, said, _ = ctl("receipt", "verify", "-", text=earlier)
    count.expect("  as does that of an earlier entry", code == 1 and "a later one was changed" in said, said)


def recoveries(count, here, node, early, late, three):
    """The backup is between the two times."""
    ctl = caller([node])

    def verify(*words):
        return ctl("verify", *words)

    _, errors = late.expect(count, "an older copy is behind", of_backup(here / "between.backup"), "behind")
    count.expect(
        "  and only leaves confirm what it has",
        errors.count("all that the log has is unchanged") == 2 and "normal for an older backup" in errors,
        errors,
    )
    restore(node, here / "between.backup")
    early.expect(count, "after a restore the time before the backup is the same", verify, "same")
    _, errors = late.expect(count, "  and the time after it is lost", verify, "lost")
    count.expect("  which is no proof of a forgery", "no proof of a forgery" in errors and "changed:" not in errors)
    index = write_marks(node, *[4] * 8)[-1].index
    late.expect(count, "  also when the log has grown again", verify, "lost")
    late.expect(
        count, "  and for the school alone", lambda *words: verify("--school", SCHOOL, *words), "lost",
        late.names_of_school,
    )
    count.expect("  and for a receipt", "a recovery" in ctl("receipt", "verify", late.dir / "receipt")[1])
    code, said, _ = ctl("receipt", "verify", "-", text=late.receipt_of_three)
    count.expect("  but not for that of an entry before the backup", code == 0 and "unchanged" in said, said)
    restored = Kept(here, "restored", [node], index)
    forge("mark", three.index, "--backup", save(node, here / "restored.backup"), here / "covered.backup")
    early.expect(count, "a recovery covers no older change", of_backup(here / "covered.backup"), "changed")
    restored.expect(count, "  nor one for who has seen the recovery", of_backup(here / "covered.backup"), "changed")
    words = late.words(of_backup(here / "covered.backup"))[0]
    count.expect("  and leaves find it beside what was lost", words["witness"] == words["archive"] == "changed", words)
    # A report without checkpoints, as of release 0.2.0, knows its recoveries only by their count and its second.
    wait_for(lambda: time.time() >= restored.made_s + 1)
    restore(node, here / "restored.backup", "--until", three.index + 1)
    restored.expect(count, "a restore that leaves out a recovery", verify, "lost")


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as directory:
        here = pathlib.Path(directory)
        nodes = found(here)
        with nodes[0], nodes[1], nodes[2]:
            leader = await_leader(nodes)
            leader.found_school()
            three = write_marks(leader, 4, 3, 5, 4)[1]
            early = Kept(here, "early", nodes, three.index)
            write_marks(leader, 5, 5)
            await_proofs(nodes)
            shutil.copy(save(leader, here / "between.backup"), here / "honest.backup")
            late = Kept(here, "late", nodes, write_marks(leader, 2, 2)[-1].index)
            ctl = caller(nodes)
            late.receipt_of_three = output(ctl("receipt", "--school", SCHOOL, three.index))
            early.expect(count, "the journal has only grown", lambda *words: ctl("verify", *words), "same")
            again = output(ctl("verify", "--against", early.dir / "report"))
            count.expect(
                "the new report says so, and can be filed in turn",
                "Совпадает с" in again and ctl("verify", "--against", "-", text=again)[0] == 0,
            )
            wrong_files(count, here, ctl, early)
            receipts(count, here, nodes, early, three)
            forged_backups(count, here, early, here / "honest.backup", three)
            forged_nodes(count, nodes, early, three)
            kill_all(nodes[1:])
            recoveries(count, here, nodes[0], early, late, three)
    return count.end()


sys.exit(main())
