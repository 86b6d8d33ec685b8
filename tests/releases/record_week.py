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

from record import MOMENT, PASSWORD, TODAY, Recorder, copy, issue, read_pages
from record_level_11 import SYSTEM, about
from release import APPEND, HERE, Contract, Node, Programs, delimited, entry_id, found, wait_for
from week import DAY_S, PREFIX, await_backup, await_complete_act, backups_directory, list_backups, open_browser
from week import BOUND_LOGINS, mail_lines, pull_copy, run_audit, run_witness, running_portal, week_configuration
from byte_search import all_found, search
from post_office import MailServer
from zhurnal.v1 import entry_pb2

SCHOOL = ["--seed", 7, "--date", TODAY - 7, "--grades", "7-7", "--parallels", 1, "--fill", 4]
ERASED_TEXT, KEPT_TEXT = "Забыл дома тетрадь и циркуль", "Помог соседу решить задачу"
SALT_SIZE = 16
BOUND_NAME = "secretary@id.example"
EMAIL, ADDRESS = "NOTICE_CHANNEL_EMAIL", "parent@example.org"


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
        self.guardian = {"person": self.people["guardian"], "role": "ROLE_GUARDIAN"}
        self.mail = MailServer()
        self.recorded = {"moment": int(MOMENT.timestamp()), "school": self.school, "head": self.head, "files": {},
                         "guardian": self.guardian["person"]}

    def begin_day(self, days_left, hours_earlier=0):
        """Each day begins ten minutes later than the one before, so that the daily backup is due at the start."""
        self.day = TODAY - days_left
        earlier_s = days_left * (DAY_S + 600) + hours_earlier * 3600
        self.node.programs = Programs(self.built, MOMENT.timestamp() - earlier_s)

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
        self.ctl("operator", "cert", "issue", "--auditor", "region", "--out", self.files / "auditor")
        self.ctl("operator", "backup", "key", self.tls / "backup.key")
        self.ctl("operator", "backup", "recipient", self.tls / "backup.key")
        self.ctl("operator", "cert", "issue", "--auditor", "former", "--name", "revoked")
        self.ctl("revoked", "replay", "--ids")
        self.ctl("operator", "cert", "revoke", "auditor", "former", "--why", "the key was lost")
        self.ctl("operator", "cert", "issue", "--frontend", "vendor", "--school", self.school, "--role", "guardian",
                 "--call", "GetAccess", "--out", self.files / "vendor")
        self.ctl("operator", "copy", "add", "town", "--out", self.files / "copy")

    def set_settings(self):
        """Two of them are sealed under the key of the portals."""
        self.node.programs.run("zhurnal-portal", "init", self.tls / "portal.key")
        lines = self.files.with_name("mail")
        lines.write_text(mail_lines(self.mail))
        for setting in (["quota_mib", 8000, "--why", "a larger disk"], ["prefer", "a1"], ["mail", "--from", lines],
                        ["admin", "admin@school.example"]):
            self.ctl("operator", "set", *setting)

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

    def add_text(self, actor, event, pupil, text):
        """Returns its salt and its text, as the log has them."""
        _, index = self.append_event(actor, event, about(pupil, text))
        (record,) = self.node.ask("auditor", "LogService/Replay", fromIndex=index, limit=1)
        sealed = entry_pb2.Entry.FromString(base64.b64decode(record["entry"])).sealed[0].sealed
        return {sealed[:SALT_SIZE], text.encode()}

    def add_comment(self, pupil, text):
        lesson = self.recorder.events["lessonHeld"][0]
        comment = {"pupil": pupil, "lesson": lesson["lesson"], "textPart": 1}
        return self.add_text(lesson["actor"], {"commentAdded": comment}, pupil, text)

    def report_absence(self, pupil, text):
        guardian = next(each["guardian"] for each in self.recorder.events["guardianLinked"] if each["pupil"] == pupil)
        reported = {"pupil": pupil, "fromDay": self.day, "toDay": TODAY, "absenceReason": "ABSENCE_REASON_ILLNESS",
                    "textPart": 1}
        return self.add_text({**self.guardian, "person": guardian}, {"absenceReported": reported}, pupil, text)

    def block_texts(self):
        self.pupil, other = (each["pupil"] for each in self.recorder.events["pupilEnrolled"][:2])
        self.erased, kept = self.add_comment(self.pupil, ERASED_TEXT), self.add_comment(other, KEPT_TEXT)
        self.erased |= self.report_absence(self.pupil, "Болит горло, остаётся дома")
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
        done = pull_copy(self.node, self.files / "copy")
        assert done.returncode == 0, done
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
        return running_portal(self.node, self.folder, self.school, self.files / "portal", self.mail)

    def open_accounts(self):
        """The guardian stays signed in on one device, and signs out on another."""
        run = self.node.programs.run
        (self.files / "portal").mkdir(mode=0o700)
        with self.portal() as port:
            for login in ("head", "teacher", "guardian"):
                code = run("zhurnal-portal", "code", "--config", self.files.with_name("portal.conf"),
                           self.people[login], login).stdout.decode().strip()
                browser = open_browser(port)
                assert browser.sign_in(login, code)[0] == 200
                assert browser.ask("POST", "/api/session/password", {"password": PASSWORD})[0] == 200
            self.recorded["sessions"] = [self.sign_in(port, "guardian", stay=True)]
            ended = self.recorded["ended_cookie"] = self.sign_in(port, "guardian", stay=True)["cookie"]
            assert open_browser(port, ended).ask("DELETE", "/api/session")[0] == 200
            self.await_event("session_ended")
            self.subscribe(open_browser(port, self.recorded["sessions"][0]["cookie"]))

    def bind_name(self):
        """The secretary signs in at another provider."""
        with running_portal(self.node, self.folder, self.school, self.files / "portal", self.mail, BOUND_LOGINS):
            self.node.programs.run("zhurnal-portal", "bind", "--config", self.files.with_name("portal.conf"),
                                   self.people["secretary"], BOUND_NAME)
        self.recorded["bound"] = {"name": BOUND_NAME, "person": self.people["secretary"]}

    def reply_while_restricted(self):
        """Level 12 accepts this reply, so its verdict must stay. A new cluster refuses it."""
        link = self.recorder.events["guardianLinked"][-1]
        guardian = {**self.guardian, "person": link["guardian"]}
        letter, _ = self.append_event(self.head, {"messageSent": {"guardians": [guardian["person"]], "textPart": 1}},
                                      about(guardian["person"], "Принесите заявление"))
        self.append_event(self.head, {"guardianLinked": {
            **{key: link[key] for key in ("guardian", "pupil", "guardianKind")}, "restricted": True}})
        self.append_event(guardian, {"messageSent": {"replyTo": letter, "textPart": 1}},
                          about(guardian["person"], "Принесу завтра"))

    def plan_work(self):
        page = next(each["page"] for each in self.recorder.events["pageOpened"] if "classId" in each)
        teacher = next(each["teacher"] for each in self.recorder.events["teachingAssigned"] if each["page"] == page)
        work = {"page": page, "dueDay": TODAY, "workKind": "WORK_KIND_TEST", "title": "Дроби"}
        self.append_event({"person": teacher, "role": "ROLE_SUBJECT_TEACHER"}, {"workPlanned": work})

    def print_diary(self):
        """It has the planned work."""
        asked = ["print", "diary", self.people["pupil"], "--school", self.school, "--day", TODAY,
                 "--as-of", self.node.group()["appliedIndex"]]
        self.ctl("auditor", *asked, "-o", self.files / "diary.txt")
        assert "По плану" in (self.files / "diary.txt").read_text(encoding="utf-8")
        self.recorded["printed"] = asked

    def await_event(self, kind):
        wait_for(lambda: kind in str(self.ctl("auditor", "replay")), f"the log has no {kind}")

    def subscribe(self, browser):
        """The guardian hears of letters at once, and of homework in a digest. The child has a calendar."""
        asked = {"channel": EMAIL, "address": ADDRESS, "password": PASSWORD}
        assert browser.ask("POST", "/api/notices", asked)[0] == 200
        wish = {"channel": EMAIL, "addressPart": 1, "code": re.search(r"\d{6}", self.mail.messages.pop().text)[0],
                "topics": ["NOTICE_TOPIC_MESSAGE"], "digestTopics": ["NOTICE_TOPIC_HOMEWORK"], "digestHour": 16}
        self.append_event(self.guardian, {"subscriptionSet": wish},
                          about(self.guardian["person"], ADDRESS, "BASIS_CONSENT"))
        child = self.people["pupil"]
        _, index = self.append_event(self.guardian, {"calendarAddressSet": {"pupil": child}})
        self.recorded["calendar"] = "/" + browser.call("calendar", pupil=child, minIndex=index)[1]["path"].lstrip("/")
        self.recorded["notices"] = browser.ask("GET", "/api/notices")[1]

    def rest_address(self):
        """That of the pupil, who has no account."""
        pupil = self.people["pupil"]
        wish = {"channel": EMAIL, "addressPart": 1, "code": "482193", "topics": ["NOTICE_TOPIC_MARK"]}
        _, index = self.append_event({"person": pupil, "role": "ROLE_PUPIL"}, {"subscriptionSet": wish},
                                     about(pupil, "nobody@example.org", "BASIS_CONSENT"))
        self.append_event(SYSTEM, {"addressRested": {"person": pupil, "channel": EMAIL, "subscriptionIndex": index,
                                                     "code": 550}})

    def write_letter(self, text):
        self.append_event(self.head, {"messageSent": {"guardians": [self.guardian["person"]], "textPart": 1}},
                          about(self.guardian["person"], text))

    def send_notices(self):
        self.write_letter("Зайдите, пожалуйста, в школу")
        with self.portal():
            self.await_event("digest_progress")
            self.mail.wait_for(2)
        self.recorded["unsubscribe"] = re.search(r"/unsubscribe/[^\s>]+", self.mail.messages[0].text)[0]

    def leave_notice(self):
        """The portal takes it over, and the mail server asks it to come again. So it stays in the spool."""
        refused = []

        def refuse(command, _):
            if command == "RCPT":
                refused.append(command)
                return "450 4.2.0 greylisted"
            return None
        self.mail.answer = refuse
        self.write_letter("Справка готова")
        with self.portal():
            wait_for(lambda: refused, "the portal does not send the notice")

    def protect(self, port):
        """The head prints cards and switches the protection on. The teacher confirms a session on her own device."""
        def post(browser, path, **body):
            status, answer = browser.ask("POST", f"/api/{path}", body)
            assert status == 200, (path, answer)
            return answer
        head, teacher = open_browser(port), open_browser(port)
        post(head, "session", login="head", password=PASSWORD)
        cards = post(head, "cards", persons=[self.people["head"], self.people["teacher"]])["cards"]
        of_head, of_teacher = (card["codes"] for card in cards)
        post(head, "cards/protection", on=True, code=of_head[post(head, "cards/number")["number"] - 1])
        number = post(teacher, "session", login="teacher", password=PASSWORD)["card"]["number"]
        session = post(teacher, "session/card", code=of_teacher[number - 1], own=True)
        cookies = {line.split("=")[0]: line.split(";")[0] for line in teacher.headers.get_all("Set-Cookie")}
        self.recorded["sessions"].append({"cookie": cookies["session"], "session": session})
        self.recorded["card"] = {"next_number": number + 1, "next_code": of_teacher[number],
                                 "device": cookies["device"], "token": session["token"], "password": PASSWORD}

    def save_proofs(self, index):
        receipt = self.ctl("auditor", "receipt", "--school", self.school, "--cosigned", index)
        (self.files / "receipt.tlog-proof").write_text("\n".join(receipt) + "\n", encoding="utf-8")
        said = self.ctl("auditor", "archive", "--school", self.school, "--year", 2023, self.files / "archive")
        self.recorded["fingerprint"] = re.search(r"Fingerprint\W+([0-9a-f]{64})", "\n".join(said))[1]
        report = self.ctl("auditor", "verify", "--by", "ministry")
        (self.files / "report.txt").write_text("\n".join(report) + "\n", encoding="utf-8")
        done = run_audit(self.node, self.files / "auditor")
        assert done.returncode == 0, done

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
        ask("JournalService/ListAbsences")
        ask("JournalService/ListSessions")
        for person in (self.people["guardian"], self.people["pupil"]):
            assert self.recorder.ask("frontend", "NoticeService/ListSubscriptions", school=self.school, person=person)
        self.recorder.part = "beside"  # These answers depend on more than the log, so a restore changes them.
        ask("JournalService/GetProof")
        self.recorder.command("--as", "operator", "set", "-o", "json")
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
            self.set_settings()
            self.give_homework("задачи.pdf")
            self.plan_work()
            self.block_texts()
        with self.running_node(days_left=3):
            self.erase_texts()
        with self.running_node(days_left=2):
            self.complete_act()
            self.open_accounts()
            self.bind_name()
            self.reply_while_restricted()
        with self.running_node(days_left=1):
            index = self.give_homework("карта.png")
            self.send_notices()
            self.rest_address()
            self.add_witness()
            self.save_proofs(index)
            self.print_diary()
        self.begin_day(days_left=0, hours_earlier=6)  # No backup is due yet, so the last one has all entries.
        with self.node:
            with self.portal() as port:
                self.protect(port)
            self.leave_notice()
            self.node.stop()
        with self.running_node(days_left=0):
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
