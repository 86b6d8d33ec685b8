#!/usr/bin/env python3
"""What the portal counts as a confirmation, and what as an alarm. Two relays stand between it and a real node. They
play nodes in a forger's hands: they add statements that no honest node would take, and leave others out."""
import base64
import hashlib
import io
import pathlib
import struct
import subprocess
import sys
import tempfile
import time
import zipfile

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import DEPUTY, FIRST_DAY, HEAD, PUPIL, TEACHER, YEAR, Count, append_surely  # noqa: E402
from alone import journal_pb2, school_pb2  # noqa: E402
from cluster import await_leader, found, wait_for  # noqa: E402
from post_office import MailServer  # noqa: E402
from relay import Relay  # noqa: E402
from restores import restore, save, start_alone  # noqa: E402
from test_notices import ADDRESS, EMAIL, events_of, settings, subscribe  # noqa: E402
from test_portal import GUARDIAN, PASSWORD, Browser, Portal, register_guardian  # noqa: E402
from witnesses import forge  # noqa: E402
from zhurnal.v1 import proof_pb2  # noqa: E402

HOUR = 3600
count = Count()


class ChangingRelay(Relay):
    """GetProof gets `statements`, and ListWitnesses nothing while `hides` is set."""

    def __init__(self, node):
        self.statements, self.hides, self.refusal = [], False, None
        super().__init__(node)

    def answer(self, method, request, context):
        if method.endswith("/GetProof") and self.refusal:
            context.abort(self.refusal, "this node signs nothing")
        for message in super().answer(method, request, context):
            yield self.rewrite(method, message)

    def rewrite(self, method, message):
        if method.endswith("/GetProof"):
            return message + proof_pb2.GetProofResponse(witnesses=self.statements).SerializeToString()
        if method.endswith("/ListWitnesses") and self.hides:
            return journal_pb2.ListWitnessesResponse(index=1).SerializeToString()
        return message


class Witness:
    """Signs by OpenSSL, as c2sp.org/tlog-cosignature says."""

    def __init__(self, here, name):
        self.name, self.file = name, here / f"{name}.pem"
        self.openssl("genpkey", "-algorithm", "ed25519", "-out", self.file)
        typed = b"\x04" + self.openssl("pkey", "-in", self.file, "-pubout", "-outform", "der")[-32:]
        self.id = hashlib.sha256(f"{name}\n".encode() + typed).digest()[:4]
        self.key = f"{name}+{self.id.hex()}+{base64.b64encode(typed).decode()}"

    @staticmethod
    def openssl(*arguments):
        return subprocess.run(["openssl", *arguments], check=True, stdout=subprocess.PIPE).stdout

    def sign(self, text, when, like=None):
        """like: the witness whose name and id the line claims."""
        message = self.file.with_suffix(".message")
        message.write_text(f"cosignature/v1\ntime {when}\n{text}", encoding="utf-8")
        signature = self.openssl("pkeyutl", "-sign", "-rawin", "-inkey", self.file, "-in", message)
        like = like or self
        return f"{text}\n— {like.name} {base64.b64encode(like.id + struct.pack('>Q', when) + signature).decode()}\n"

    def cosigns(self, text, when, like=None):
        return proof_pb2.WitnessStatement(key=(like or self).key, cosigned=self.sign(text, when, like))

    def alarms(self, text, when, entry, like=None):
        alarm = (
            f"zhurnal/alarm/v1\nword changed\nentry {entry}\ndiffering 1\nheld {entry}\nseen {when}\nraised {when}\n"
        )
        return proof_pb2.WitnessStatement(key=(like or self).key, alarm=self.sign(alarm + text, when, like))


class School:
    def __init__(self, here, node, relays, portal):
        self.here, self.node, self.relays, self.portal = here, node, relays, portal
        self.head = portal.signed_in(HEAD, "head")
        self.now = int(time.time())

    def report(self):
        status, report = self.head.ask("GET", "/api/genuine")
        assert status == 200, report
        return report

    def shown(self, *statements):
        """The report while only the second node holds these."""
        self.relays[1].statements = statements
        return self.report()

    def checkpoint(self):
        return self.report()["checkpoint"].split("\n\n")[0] + "\n"

    def record(self, kind, **fields):
        request = self.node.request(HEAD, school_pb2.ROLE_HEAD)
        event = getattr(request.draft.events.add(day=FIRST_DAY), kind)
        for name, value in fields.items():
            setattr(event, name, value)
        append_surely(self.node.channel("frontend"), request)

    def mark(self, number):
        return append_surely(self.node.channel("frontend"), self.node.mark(number))

    def close(self, who=None):
        return (who or self.head).ask("POST", "/api/genuine/outcome", {"text": "Разобрались"})

    def check(self, text):
        return self.head.ask("POST", "/api/genuine/printout", {"text": text})[1].get("word")

    def is_back(self):
        """After the node or the portal has started anew."""
        for relay in self.relays:
            relay.connect()
        assert wait_for(lambda: self.head.sign_in("head", PASSWORD)[0] == 200 or time.sleep(0.5))


def open_cases(report):
    return sorted((case["source"], case["word"]) for case in report["cases"] if "endedAt" not in case)


def what_counts(school, college, stranger):
    report = school.report()
    count.expect(
        "the portal's own check confirms nothing", report["word"] == "unwitnessed" and report["size"] > 0, report
    )
    school.record("witness_recorded", key=college.key, title="Колледж")
    text, now = school.checkpoint(), school.now
    origin, size, root = text.split()
    for name, statement in {
        "an unrecorded witness": stranger.cosigns(text, now),
        "a forged cosignature": stranger.cosigns(text, now, like=college),
        "a forged alarm": stranger.alarms(text, now, 3, like=college),
        "the alarm of an unrecorded witness": stranger.alarms(text, now, 3),
        "a cosignature of another school": college.cosigns(text.replace("/77/", "/78/"), now),
        "a cosignature from the future": college.cosigns(text, now + 48 * HOUR),
    }.items():
        report = school.shown(statement)
        count.expect(f"{name} does not count", report["word"] == "silent" and "signedAt" not in report["witnesses"][0])
    count.expect(
        "an unrecorded witness is named", school.shown(stranger.cosigns(text, now))["strangers"] == [stranger.name]
    )
    report = school.shown(college.cosigns(text, now - 25 * HOUR))
    count.expect(
        "a day's silence is shown",
        (report["word"], report["witnesses"][0]["confirmedAt"]) == ("silent", now - 25 * HOUR),
    )
    school.mark(4)
    report = school.shown(college.cosigns(text, now - 9 * HOUR))
    count.expect(
        "a cosignature that one node holds counts, by a proof to the larger tree",
        report["word"] == "confirmed" and report["witnesses"][0]["size"] == int(size) == report["size"] - 1,
    )
    count.expect("the portal remembers it when the nodes drop it", school.shown()["word"] == "confirmed")
    for code in (grpc.StatusCode.FAILED_PRECONDITION, grpc.StatusCode.UNIMPLEMENTED, grpc.StatusCode.DATA_LOSS):
        school.relays[0].refusal = code
        report = school.report()
        count.expect(
            f"a node that shows marks but answers GetProof with {code.name} leaves the journal unconfirmed",
            report["word"] == "partial" and "gives no proof" in report["failure"],
            report["word"],
        )
    school.relays[0].refusal = grpc.StatusCode.UNAVAILABLE
    count.expect("a node that is down does not", school.report()["word"] == "confirmed")
    school.relays[0].refusal = None
    other = f"{origin}\n{size}\n{base64.b64encode(bytes(32)).decode()}\n"
    report = school.shown(college.cosigns(other, now - 8 * HOUR))
    count.expect(
        "a cosignature of another history does not count, and is an alarm",
        open_cases(report) == [("cosignature", "changed")] and "confirmedAt" not in report["witnesses"][0],
    )
    count.expect("after the head's outcome it still confirms nothing", school.close()[1]["word"] == "silent")
    report = school.shown(college.cosigns(f"{origin}\n{int(size) + 50}\n{root}\n", now - 7 * HOUR))
    count.expect("a journal that has lagged for an hour is an alarm", report["word"] == "behind")
    school.close()


def alarms_of_a_witness(school, college):
    text, now = school.checkpoint(), school.now
    school.shown(college.cosigns(text, now - 6 * HOUR))
    alarm = college.alarms(text, now - 5 * HOUR, 3)
    count.expect("an alarm that one node holds is shown", open_cases(school.shown(alarm)) == [("witness", "changed")])
    count.expect("it stays when the nodes drop it", school.shown()["word"] == "changed")
    count.expect("every screen learns of it", school.head.ask("GET", "/api/school")[1]["genuine"] == "changed")
    count.expect("a stranger does not", "genuine" not in Browser(school.portal.port).ask("GET", "/api/school")[1])
    count.expect("the head cannot end it", school.close()[1]["word"] == "changed")
    school.record("witness_ended", key=college.key)
    report = school.report()
    count.expect(
        "the end of the witness hides neither it nor its alarm",
        report["word"] == "changed" and report["witnesses"][0]["endedAt"] > 0,
    )
    school.record("witness_recorded", key=college.key, title="Никто")
    report = school.shown(college.cosigns(school.checkpoint(), now - 4 * HOUR), alarm)
    count.expect(
        "the witness's later cosignature ends it, and the case stays",
        report["word"] == "confirmed"
        and [case["entry"] for case in report["cases"] if case["source"] == "witness"] == [3],
    )
    count.expect("a new title does not hide the first", report["witnesses"][0]["firstTitle"] == "Колледж")
    report = school.shown(college.cosigns(text, now + 600))
    count.expect(
        "a witness that is shown an old tree confirms no later time",
        report["witnesses"][0]["confirmedAt"] <= report["lookedAt"] and report["witnesses"][0]["signedAt"] == now + 600,
    )


def cut_from_the_log(school):
    for relay in school.relays:
        relay.hides, relay.statements = True, []
    school.portal.__exit__()
    school.portal.__enter__()
    school.is_back()
    witnesses = school.report()["witnesses"]
    count.expect(
        "a witness that the journal lists no more stays, also after a restart",
        [(witness["title"], witness.get("missing")) for witness in witnesses] == [("Никто", True)],
    )
    for relay in school.relays:
        relay.hides = False


def who_may(school):
    deputy, teacher = school.portal.signed_in(DEPUTY, "deputy"), school.portal.signed_in(TEACHER, "teacher")
    nobody = Browser(school.portal.port)
    count.expect(
        "the head and deputies read the report",
        [who.ask("GET", "/api/genuine")[0] for who in (deputy, teacher, nobody)] == [200, 403, 401],
    )
    count.expect(
        "only the head ends an alarm", [school.close(who)[0] for who in (deputy, teacher, nobody)] == [403, 403, 401]
    )
    count.expect("and not without words", school.head.ask("POST", "/api/genuine/outcome", {"text": ""})[0] == 400)
    proofs = [who.ask("POST", "/api/genuine/proof", {"oldSize": 3}) for who in (teacher, nobody)]
    count.expect(
        "a browser gets proofs once somebody has signed in", proofs[0][1]["consistency"] and proofs[1] == (200, {})
    )
    count.expect(
        "only the head gets the archive",
        [who.ask("POST", "/api/archive", {"year": str(YEAR)})[0] for who in (deputy, teacher, nobody)]
        == [403, 403, 401],
    )
    count.expect(
        "a year that is not there is refused", school.head.ask("POST", "/api/archive", {"year": "1812"})[0] == 404
    )


def paper_of(school):
    status, html = school.head.ask("GET", f"/paper/diary/{PUPIL}/{FIRST_DAY}/ROLE_HEAD")
    assert status == 200, html
    return html.decode()


def without_a_key(school):
    before = paper_of(school)
    for relay in school.relays:
        relay.refusal = grpc.StatusCode.FAILED_PRECONDITION
    paper = paper_of(school)
    count.expect(
        "without a log key a paper has no QR code, and the same hash",
        "<svg" in before
        and "<svg" not in paper
        and paper.split("SHA-256 ")[1][:64] == before.split("SHA-256 ")[1][:64],
    )
    status, _ = school.head.ask("GET", "/paper/founder/0/0/ROLE_HEAD")
    count.expect("  and there is no page for the founder", status != 200, status)
    count.expect("and the report says why nothing is confirmed", school.report()["word"] == "keyless")
    for relay in school.relays:
        relay.refusal = None


def printouts_and_a_restore(school):
    old = school.report()["checkpoint"]
    backup = save(school.node, school.here / "backup")
    school.mark(2)
    new = school.report()["checkpoint"]
    count.expect(
        "a printout is checked",
        [
            school.check(text)
            for text in (old, new, old.replace("/77/", "/78/"), old.replace("/77/1\n", "/77/2\n"), "Здравствуйте!")
        ]
        == ["same", "same", "foreign", "unsigned", "unreadable"],
    )
    restore(school.node, backup)
    school.is_back()
    report = school.report()
    count.expect(
        "the portal itself sees what a restore has lost", ("portal", "lost") in open_cases(report), report["cases"]
    )
    count.expect(
        "a printout from before the cut holds, and a later one is lost",
        [school.check(old), school.check(new)] == ["same", "lost"],
    )
    school.mark(4)
    count.expect("time does not end the alarm", school.report()["word"] == "lost")
    report = school.close()[1]
    count.expect(
        "the head does", not open_cases(report) and report["outcomes"][-1]["text"] == "Разобрались", report["cases"]
    )


def a_changed_mark(school):
    marked = school.mark(3)
    school.mark(4)
    paper = school.report()["checkpoint"]
    school.node.stop()
    forge("mark", marked.index, "--data", school.node.data)
    start_alone(school.node)
    school.is_back()
    report = school.report()
    marks = [event["mark"] for event in report["entry"]["events"] if "mark" in event]
    count.expect(
        "the portal names a changed mark",
        report["word"] == "changed"
        and report["entry"]["number"] == marked.verdict.school_index
        and report["entry"]["author"] == str(TEACHER)
        and (marks[0]["pupil"], marks[0]["mark"]["number"]) == (str(PUPIL), 5),
        report["entry"],
    )
    count.expect("and so does a printout", school.check(paper) == "changed")


def the_archive(school):
    status, body = school.head.ask("POST", "/api/archive", {"year": str(YEAR)})
    assert status == 200, body
    name = school.head.headers["Archive-Name"]
    zipfile.ZipFile(io.BytesIO(body)).extractall(school.here)
    verified = subprocess.run(
        [sys.executable, "verify.py"], cwd=school.here / name, capture_output=True, text=True, check=False
    )
    count.expect(
        "the head's archive verifies, and has the fingerprint that is shown",
        verified.returncode == 0
        and hashlib.sha256((school.here / name / "SHA256SUMS").read_bytes()).hexdigest()
        == school.head.headers["Archive-Sums"],
        verified.stdout + verified.stderr,
    )


def e_mails(school, mail):
    parent = school.portal.signed_in(GUARDIAN, "parent")
    assert wait_for(lambda: events_of(school.node, "notice_progress"))
    subscribe(parent, EMAIL, ADDRESS, lambda: mail.wait_for(1) and mail.messages.pop().text)
    marked = school.mark(5)
    assert mail.wait_for(1)
    text = mail.messages[0].text
    size = int(text.partition("zhurnal/")[2].split()[1])
    count.expect(
        "an e-mail ends with a checkpoint that covers its mark",
        size >= marked.verdict.school_index
        and parent.ask("POST", "/api/genuine/printout", {"text": text})[1]["word"] == "same",
        text,
    )
    assert wait_for(lambda: not any((school.here / "spool").iterdir()))
    school.portal.__exit__()
    school.portal.__enter__()
    school.is_back()
    school.mark(4)
    count.expect(
        "the next one of the week has none, also after a restart",
        mail.wait_for(2) and "zhurnal/" not in mail.messages[1].text,
    )


def main():
    mail = MailServer()
    with tempfile.TemporaryDirectory() as directory:
        here = pathlib.Path(directory)
        (node,) = found(here, ids=("a1",))
        with node:
            await_leader([node]).found_school()
            register_guardian(node)
            relays = [ChangingRelay(node), ChangingRelay(node)]
            college, stranger = Witness(here, "college.example"), Witness(here, "stranger.example")
            with Portal(
                relays[0], here, f"orders = {here}/orders\n{settings(here / 'spool', mail)}", relays[1:]
            ) as portal:
                school = School(here, node, relays, portal)
                assert wait_for(lambda: events_of(node, "notice_progress"))
                what_counts(school, college, stranger)
                alarms_of_a_witness(school, college)
                cut_from_the_log(school)
                without_a_key(school)
                printouts_and_a_restore(school)
                e_mails(school, mail)
                who_may(school)
                the_archive(school)
                a_changed_mark(school)
            for relay in relays:
                relay.server.stop(0)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
