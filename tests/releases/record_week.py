"""Runs a small school for a week with the programs of a release, and records what that leaves beside the log.

    /usr/bin/python3 -B tests/releases/record_week.py FORMAT SOURCE

Run it after record.py, with the same SOURCE. That one's entries are also sent to a new cluster, all at once. These
cannot be, because an erasure and a chain of backups take days."""
import base64
import contextlib
import itertools
import json
import lzma
import pathlib
import random
import re
import subprocess
import sys
import tempfile

from record import APPEND, MOMENT, PASSWORD, TODAY, Recorder, copy, entry_id, issue, read_pages
from release import HERE, Contract, Node, Programs, delimited, found, wait_for
from week import DAY_S, PREFIX, await_backup, await_complete_act, backups_directory, list_backups, open_browser
from week import run_witness, running_portal, week_configuration
from byte_search import all_found, search
from zhurnal.v1 import entry_pb2

SCHOOL = ["--seed", 7, "--date", TODAY - 7, "--grades", "7-7", "--parallels", 1, "--fill", 4]
ERASED_TEXT, KEPT_TEXT = "Забыл дома тетрадь и циркуль", "Помог соседу решить задачу"
SALT_SIZE = 16


class Week:
    def __init__(self, source, folder, files):
        self.built, self.folder, self.files, self.tls = source / "build/debug", folder, files, files / "tls"
        self.node = Node(None, Contract(folder / "contract.binpb"), week_configuration(folder), files.with_name("data"),
                         self.tls)
        self.begin_day(7)
        self.recorder, self.numbers = Recorder(self.node), itertools.count(1)
        self.school = self.school_part("show").decode().split()[0]
        self.people = dict(map(str.split, self.school_part("people").decode().splitlines()))
        self.head = {"person": self.people["head"], "role": "ROLE_HEAD"}
        self.recorded = {"moment": int(MOMENT.timestamp()), "school": self.school, "head": self.head, "files": {}}

    def begin_day(self, days_left):
        """Each day begins ten minutes later than the one before, so that the daily backup is due at the start."""
        self.day = TODAY - days_left
        self.node.programs = Programs(self.built, MOMENT.timestamp() - days_left * (DAY_S + 600))

    def school_part(self, name):
        return self.node.programs.run("school_day", "--part", name, *SCHOOL).stdout

    def ctl(self, who, *arguments):
        done = self.node.command("--as", who, *arguments)
        assert done["exit"] == 0, (arguments, done, self.node.sentence)
        return done["lines"]

    def append_event(self, actor, event, *personal):
        """Returns the reference to the event, and the index of its entry."""
        draft = {"entryId": entry_id(next(self.numbers)), "school": self.school, "actor": actor,
                 "events": [{"day": self.day, **event}]}
        answers = self.node.ask("frontend", APPEND, draft=draft, personal=list(personal))
        assert answers, (event, self.node.sentence)
        return {"entryId": draft["entryId"], "event": 1}, answers[0]["index"]

    def found_school(self):
        for who, part in (("founder", "founding"), ("frontend", "setup"), ("frontend", "day")):
            for request in delimited(self.school_part(part)):
                self.recorder.write(who, request)

    def sign_orders(self):
        """Certificates are orders too. All are signed on the first day, so that the log has them by the last."""
        self.ctl("operator", "cert", "issue", "--witness", "region", "--out", self.files / "witness")
        self.ctl("operator", "backup", "key", self.tls / "backup.key")
        self.ctl("operator", "backup", "recipient", self.tls / "backup.key")
        self.ctl("operator", "cert", "issue", "--auditor", "former", "--name", "revoked")
        self.ctl("revoked", "replay", "--ids")
        self.ctl("operator", "cert", "revoke", "auditor", "former", "--why", "the key was lost")

    def give_homework(self, name):
        """With a file. Returns the index of the entry."""
        lesson = self.recorder.events["lessonHeld"][len(self.recorded["files"])]
        file = self.files.with_name(name)
        file.write_bytes(random.Random(name).randbytes(500))
        (attachment,) = self.ctl("frontend", "files", "put", file, "--school", self.school,
                                 "--person", lesson["actor"]["person"])
        self.recorded["files"][attachment["sha256"]] = file.read_bytes().hex()
        homework = {"lesson": lesson["lesson"], "text": "§ 13", "attachments": [attachment]}
        return self.append_event(lesson["actor"], {"day": lesson["day"], "homeworkSet": homework})[1]

    def add_comment(self, pupil, text):
        """Returns its salt and its text, as the log has them."""
        lesson = self.recorder.events["lessonHeld"][0]
        comment = {"pupil": pupil, "lesson": lesson["lesson"], "textPart": 1}
        personal = {"subject": pupil, "basis": "BASIS_LAW", "text": text}
        _, index = self.append_event(lesson["actor"], {"commentAdded": comment}, personal)
        (record,) = self.node.ask("auditor", "LogService/Replay", fromIndex=index, limit=1)
        sealed = entry_pb2.Entry.FromString(base64.b64decode(record["entry"])).sealed[0].sealed
        return {sealed[:SALT_SIZE], text.encode()}

    def block_texts(self):
        self.pupil, other = (each["pupil"] for each in self.recorder.events["pupilEnrolled"][:2])
        self.erased, kept = self.add_comment(self.pupil, ERASED_TEXT), self.add_comment(other, KEPT_TEXT)
        self.recorded.update(erased=sorted(map(bytes.hex, self.erased)), kept=sorted(map(bytes.hex, kept)))
        asked = {"person": self.pupil, "requestKind": "REQUEST_KIND_ERASE"}
        request, _ = self.append_event(self.head, {"dataRequested": asked})
        self.block, _ = self.append_event(self.head, {"textsBlocked": {
            "person": self.pupil, "categories": ["TEXT_CATEGORY_CONTACT", "TEXT_CATEGORY_NOTE"],
            "reason": "ERASURE_REASON_WITHDRAWN", "request": request}})

    def erase_texts(self):
        assert all_found(search(self.erased, self.node.data)) == self.erased
        self.act, _ = self.append_event(self.head, {"textsErased": {"blocked": self.block, "actNumber": "1"}})

    def complete_act(self):
        """The start has scrubbed the log, and its backup begins the chain that is recorded."""
        for backup in list_backups(self.node)[:-1]:
            backup.unlink()
        await_complete_act(self.node)

    def add_witness(self):
        done = run_witness(self.node, self.files / "witness")
        assert done.returncode == 0, done
        report = self.recorded["witness"] = json.loads(done.stdout)
        self.append_event(self.head, {"witnessRecorded": {"key": report["key"], "title": "Министерство"}})

    def sign_in(self, port, login, stay=False):
        browser = open_browser(port)
        status, session = browser.ask("POST", "/api/session", {"login": login, "password": PASSWORD, "stay": stay})
        assert status == 200 and session["stays"] == stay, session
        return {"cookie": browser.cookie, "session": session}

    def portal(self):
        return running_portal(self.node, self.folder, self.school, self.files / "portal")

    def open_accounts(self):
        """The guardian stays signed in on one device, and signs out on another."""
        run = self.node.programs.run
        run("zhurnal-portal", "init", self.tls / "portal.key")
        (self.files / "portal").mkdir(mode=0o700)
        with self.portal() as port:
            for login in ("teacher", "guardian"):
                code = run("zhurnal-portal", "code", "--config", self.files.with_name("portal.conf"),
                           self.people[login], login).stdout.decode().strip()
                browser = open_browser(port)
                assert browser.sign_in(login, code)[0] == 200
                assert browser.ask("POST", "/api/session/password", {"password": PASSWORD})[0] == 200
            self.recorded["sessions"] = [self.sign_in(port, "guardian", stay=True)]
            ended = self.recorded["ended_cookie"] = self.sign_in(port, "guardian", stay=True)["cookie"]
            assert open_browser(port, ended).ask("DELETE", "/api/session")[0] == 200
            wait_for(lambda: "session_ended" in str(self.ctl("auditor", "replay")), "the sign-out is not recorded")

    def save_proofs(self, index):
        receipt = self.ctl("auditor", "receipt", "--school", self.school, index)
        (self.files / "receipt.tlog-proof").write_text("\n".join(receipt) + "\n", encoding="utf-8")
        said = self.ctl("auditor", "archive", "--school", self.school, "--year", 2023, self.files / "archive")
        self.recorded["fingerprint"] = re.search(r"Fingerprint\W+([0-9a-f]{64})", "\n".join(said))[1]
        report = self.ctl("auditor", "verify", "--by", "ministry")
        (self.files / "report.txt").write_text("\n".join(report) + "\n", encoding="utf-8")

    def read_school(self):
        def ask(method, **request):
            assert self.recorder.ask("frontend", method, actor=self.head, school=self.school, **request)
        self.recorder.part = "reads"
        read_pages(self.recorder, self.school)
        for method in ("FileService/ListFiles", "JournalService/GetRoster", "JournalService/ListRequests"):
            ask(method)
        ask("JournalService/ListWitnesses")
        ask("JournalService/GetPerson", person=self.pupil)
        ask("JournalService/CountTexts", blocked=self.block)
        self.recorder.part = "beside"  # These answers depend on more than the log, so a restore changes them.
        ask("JournalService/GetProof")
        ask("ActService/GetAct", act=self.act)
        ask("ReadsService/ListReads", pupil=self.pupil, toMs=(self.recorded["moment"] - DAY_S // 2) * 1000)
        group = self.node.group()
        self.recorded.update(index=int(group["appliedIndex"]), digest=group["digest"], level=group["level"])
        self.recorder.part = "log"
        self.recorder.ask("auditor", "LogService/Replay", limit=self.recorded["index"],
                          kinds=["RECORD_KIND_COMMAND", "RECORD_KIND_BARRIER", "RECORD_KIND_MEMBERSHIP"])

    @contextlib.contextmanager
    def running_node(self, days_left):
        self.begin_day(days_left)
        known = list_backups(self.node)
        with self.node:
            await_backup(self.node, known)
            yield
            self.node.stop()

    def record(self):
        """Fills the directory `files`. Returns what the tests must know of it."""
        issue(self.node.programs, self.tls, self.school)
        found(self.node.programs, self.node.data, self.tls)
        with self.running_node(days_left=7):
            self.found_school()
            self.sign_orders()
            self.give_homework("задачи.pdf")
            self.block_texts()
        with self.running_node(days_left=3):
            self.erase_texts()
        with self.running_node(days_left=2):
            self.complete_act()
            self.open_accounts()
        with self.running_node(days_left=1):
            self.add_witness()
            self.save_proofs(self.give_homework("карта.png"))
        with self.running_node(days_left=0):
            with self.portal() as port:
                self.recorded["sessions"].append(self.sign_in(port, "teacher"))
            await_complete_act(self.node)
            self.read_school()
        assert [".increment" in path.name for path in list_backups(self.node)] == [False, True, True]
        copy(self.node.data, self.files / "stopped")
        copy(backups_directory(self.node), self.files / "backups")
        assert not search(self.erased, self.files).hits
        return {**self.recorded, **{part: self.recorder.parts[part] for part in ("reads", "beside", "log")}}


def main(number, source):
    folder = HERE / f"format-{int(number)}"
    packed = folder / f"{PREFIX}files.tar.xz"
    if packed.exists():
        sys.exit(f"{packed} is there. What was recorded once is never recorded again")
    with tempfile.TemporaryDirectory() as temporary:
        files = pathlib.Path(temporary) / "files"
        files.mkdir()
        recorded = Week(pathlib.Path(source).resolve(), folder, files).record()
        text = json.dumps(recorded, ensure_ascii=False, indent=1)
        (folder / f"{PREFIX}recorded.json.xz").write_bytes(lzma.compress(text.encode()))
        subprocess.run(["tar", "--create", "--sparse", "--xz", "--sort=name", "--owner=0", "--group=0",
                        "--numeric-owner", "--file", packed, "--directory", files, "."], check=True)


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(*sys.argv[1:])
