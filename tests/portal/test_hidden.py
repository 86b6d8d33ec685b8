#!/usr/bin/env python3
"""Two pupils, their mother and a teacher have left. The head blocks their texts, and later erases them. No call, paper,
export, archive or e-mail has the texts, and none of these fails."""
import datetime
import io
import json
import pathlib
import re
import subprocess
import sys
import tempfile
import uuid
import zipfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "browser"))
from little_school import AUTUMN, SKIPPED, bring_in, clocks, ctl, office, set_clock  # noqa: E402
from alone import WAIT_S, Count, Node, journal_pb2  # noqa: E402
from byte_search import read_files  # noqa: E402
from cluster import wait_for  # noqa: E402
from post_office import MailServer  # noqa: E402
from test_import import Import, year_of  # noqa: E402
from test_portal import PASSWORD, Browser, Portal  # noqa: E402

TEACHER, GONE_TEACHER, MOTHER, OTHER_MOTHER, SON, FRIEND, STAYS = 201, 203, 301, 302, 105, 106, 101
CLASS, PAGE, QUARTER, LESSON, MONDAY = 51, 511, 20262, 7001, 20261116
SECRETS = ("Яхъяев", "Ясин", "Цакаев", "Эльмурзаев", "2015-01-29", "29.01.2015", "тайна", "secret@example.org")
count = Count()


def tables():
    school = year_of(2026, 5)
    school["users"] += [
        {"sourcedId": "105", "role": "student", "familyName": "Яхъяев", "givenName": "Ясин", "birthDate": "2015-01-29",
         "agentSourcedIds": ["301"]},
        {"sourcedId": "106", "role": "student", "familyName": "Цакаев", "givenName": "Ясин"},
        {"sourcedId": "203", "role": "teacher", "familyName": "Эльмурзаев", "givenName": "Ясин"},
        {"sourcedId": "301", "role": "guardian", "familyName": "Яхъяева", "givenName": "Ясина"},
        {"sourcedId": "302", "role": "guardian", "familyName": "Дадаева", "givenName": "Хеда"},
    ]
    next(user for user in school["users"] if user["sourcedId"] == "101")["agentSourcedIds"].append("302")
    school["enrollments"] += [
        {"classSourcedId": "51", "userSourcedId": "105", "role": "student"},
        {"classSourcedId": "51", "userSourcedId": "106", "role": "student"},
        {"classSourcedId": "511", "userSourcedId": "203", "role": "teacher"},
    ]
    return school


def record(node, person, role, *events, about=0, text=None, day=MONDAY):
    """Returns the ref of the first event."""
    entry = str(uuid.uuid4())
    draft = {"entryId": entry, "school": node.school, "actor": {"person": person, "role": f"ROLE_{role}"},
             "events": [{"day": day, **event} for event in events]}
    personal = [{"subject": about, "basis": "BASIS_LAW", "text": text}] if text else []
    ctl(node, "frontend", "call", "Append", json.dumps({"draft": draft, "personal": personal}))
    return {"entryId": entry, "event": 1}


def mark(pupil, number, lesson=LESSON):
    return {"markSet": {"pupil": pupil, "lesson": lesson, "mark": {"markKind": "MARK_KIND_NUMBER", "number": number}}}


def subscribe(node, browser, mail, person, address):
    assert browser.ask("POST", "/api/notices", {"channel": "NOTICE_CHANNEL_EMAIL", "address": address})[0] == 200
    wish = {"channel": "NOTICE_CHANNEL_EMAIL", "topics": ["NOTICE_TOPIC_MARK"], "addressPart": 1,
            "code": re.search(r"\d{6}", mail.messages.pop().text)[0]}
    record(node, person, "GUARDIAN", {"subscriptionSet": wish}, about=person, text=address)


def block(node, head, person, *categories):
    names = [f"TEXT_CATEGORY_{name}" for name in categories or ("NAME", "CONTACT", "NOTE")]
    blocked = {"person": person, "categories": names, "reason": "ERASURE_REASON_WITHDRAWN"}
    return record(node, head, "HEAD", {"textsBlocked": blocked})


def contacts(node, portal, mail, head):
    mother, other = portal.signed_in(MOTHER, "mother"), portal.signed_in(OTHER_MOTHER, "other")
    subscribe(node, mother, mail, MOTHER, "secret@example.org")
    subscribe(node, other, mail, OTHER_MOTHER, "other@example.org")
    record(node, MOTHER, "GUARDIAN", {"calendarAddressSet": {"pupil": SON}})
    feed = "/" + mother.call("calendar", pupil=str(SON))[1]["path"].lstrip("/")

    def is_served(slot):
        """Notices go out in the order of the log, so the other mother's comes last."""
        mail.messages.clear()
        lesson = {"lessonHeld": {"lesson": LESSON + slot, "page": PAGE, "slot": slot, "topic": "Дроби"}}
        record(node, TEACHER, "SUBJECT_TEACHER", lesson, mark(SON, 4, LESSON + slot))
        record(node, TEACHER, "SUBJECT_TEACHER", mark(STAYS, 5, LESSON + slot))
        assert wait_for(lambda: any(message.to == "other@example.org" for message in mail.messages))
        return [any(message.to == "secret@example.org" for message in mail.messages),
                Browser(portal.port).sign_in("mother", PASSWORD)[0] == 200,
                Browser(portal.port).ask("GET", feed)[0] == 200]

    # The portal sends nothing that is older than its first look at the journal.
    assert wait_for(lambda: "noticeProgress" in ctl(node, "auditor", "replay", "-o", "json"))
    count.expect("a mother gets e-mails, signs in and has a calendar", (served := is_served(2)) == [True] * 3, served)
    blocked = block(node, head, MOTHER, "CONTACT")
    count.expect("a block of her contacts ends all that", (served := is_served(3)) == [False] * 3, served)
    # A portal asks the journal once a minute whether a session holds. One that has not seen it yet asks at once.
    with Portal(node, pathlib.Path(portal.config).parent) as second:
        mother.port = other.port = second.port
        assert wait_for(lambda: other.call("JournalService/GetAccess")[0] == 200)
        count.expect("and her session", mother.call("JournalService/GetAccess")[0] == 401)
    count.expect("the portal stays healthy", Browser(portal.port).ask("GET", "/health")[0] == 200)
    record(node, head, "HEAD", {"entryVoided": {"ref": blocked, "reason": "CORRECTION_REASON_SLIP"}})
    count.expect("its void brings all back", (served := is_served(4)) == [True] * 3, served)


def leave(node, people):
    lesson = {"lessonHeld": {"lesson": LESSON, "page": PAGE, "slot": 1, "topic": "Дроби"}}
    comment = {"commentAdded": {"pupil": SON, "lesson": LESSON, "textPart": 1}}
    first = record(node, GONE_TEACHER, "SUBJECT_TEACHER", lesson, mark(SON, 2), mark(FRIEND, 5), comment, about=SON,
                   text="тайна замечания")
    mended = {**mark(SON, 3), "replaces": {**first, "event": 2}, "correctionReason": "CORRECTION_REASON_SLIP",
              "correctionReasonPart": 1}
    record(node, GONE_TEACHER, "SUBJECT_TEACHER", mended, about=SON, text="тайна исправления")
    record(node, people["secretary"], "SECRETARY", {"guardianUnlinked": {"guardian": MOTHER, "pupil": SON}},
           *({"pupilLeft": {"pupil": pupil, "classId": CLASS}} for pupil in (SON, FRIEND)))
    record(node, people["deputy"], "DEPUTY",
           {"teachingEnded": {"teacher": GONE_TEACHER, "page": PAGE, "lastDay": MONDAY}})


def unpacked(data):
    """The bytes of all files, also of the workbooks among them."""
    if not data.startswith(b"PK"):
        return data
    with zipfile.ZipFile(io.BytesIO(data)) as files:
        return b"".join(unpacked(files.read(name)) for name in files.namelist())


def found_in(data):
    return [secret for secret in SECRETS if secret.encode() in data]


def every_call(node, head):
    """Also calls that are added later: each field of a request is filled by its name."""
    values = {"page": PAGE, "pupil": SON, "person": SON, "dropped": FRIEND, "class_id": CLASS, "period": QUARTER,
              "from_day": MONDAY, "to_day": MONDAY + 6, "day": MONDAY}
    answers = b""
    for method in journal_pb2.DESCRIPTOR.services_by_name["JournalService"].methods:
        if method.name in ("Append", "WatchChanges"):
            continue
        fields = [field for field in method.input_type.fields if field.name in values]
        plain = {field.name: str(values[field.name]) for field in fields if not field.containing_oneof}
        for choice in [{field.name: str(values[field.name])} for field in fields if field.containing_oneof] or [{}]:
            status, answer = head.call(f"JournalService/{method.name}", **plain, **choice)
            assert status < 500, (method.name, answer)
            answers += json.dumps(answer, ensure_ascii=False).encode()
    return answers


def outputs(node, head, here):
    """What the head and an auditor can take out of the journal, by name."""
    made = {"the calls": every_call(node, head)}
    for kind, of, when in (("page", PAGE, QUARTER), ("diary", SON, MONDAY), ("diaries", CLASS, MONDAY),
                           ("sheet", CLASS, QUARTER), ("journal", CLASS, QUARTER), ("list", CLASS, 0)):
        status, made[f"the paper {kind}"] = head.ask("GET", f"/paper/{kind}/{of}/{when}/ROLE_HEAD")
        assert status == 200, (kind, made[f"the paper {kind}"])
    for name, path, request in (("export", "export/school", {}), ("archive", "archive", {"year": "2026"})):
        status, data = head.ask("POST", f"/api/{path}", request)
        assert status == 200, (name, data)
        (here / f"{name}.zip").write_bytes(data)
        made[f"the {name}"] = unpacked(data)
    database = here / f"{uuid.uuid4()}.db"
    ctl(node, "auditor", "export", "--school", str(node.school), "--sqlite", database, "--with-texts")
    made["the SQLite file"] = database.read_bytes()
    made["zhurnalctl page"] = ctl(node, "auditor", "page", "--school", str(node.school), "--page", str(PAGE)).encode()
    return made


def expect_hidden(node, head, here, name, text):
    made = outputs(node, head, here)
    for what, data in made.items():
        count.expect(f"{name}: no secret is in {what}", not found_in(data), found_in(data))
    son, friend, teacher = (f"Данные {name}, № {number}".replace(" ", "\u00a0").encode() for number in (2, 3, 4))
    for what in ("the paper page", "the paper journal", "the export", "the archive", "zhurnalctl page"):
        count.expect(f"{what} tells the three apart", all(each in made[what] for each in (son, friend, teacher)))
    count.expect("the diary says whose it is, and that it had a comment",
                 son in made["the paper diary"] and text.encode() in made["the paper diary"])
    with zipfile.ZipFile(here / "archive.zip") as archive:
        archive.extractall(here / name)
    [script] = (here / name).glob("*/verify.py")
    verified = subprocess.run([sys.executable, script], capture_output=True, text=True, timeout=WAIT_S, check=False)
    count.expect("the archive verifies", verified.returncode == 0, verified.stderr)
    verified = subprocess.run(["zhurnalctl", "archive", "verify", script.parent], capture_output=True, text=True,
                              timeout=WAIT_S, check=False)
    count.expect("  and its tables agree with its entries", "Tables agree" in verified.stdout, verified)
    importer = Import(node, here)
    for what, source in (("the export", here / "export.zip"), ("the old list", tables())):
        code, said, errors = importer.run(source, "--dry-run")
        to_record = re.findall(r"(?m)^(?:persons|pupils in classes|pages and their).* (\d+)$", said)
        folded = re.findall(r"(?m)the head has blocked or erased.*?(?:\(and (\d+) more like this.*)?$", errors)
        is_good = code == 0 and to_record == ["0"] * 3 and sum(1 + int(more or 0) for more in folded) == 4
        count.expect(f"{what} brings nobody back", is_good, *([] if is_good else [said, errors]))


def expect_clean_files(here):
    """The log is the scrub's matter. The rest of the directory is the test's own."""
    files = dict(read_files(here / "data/views", here / "portal", here / "data.log"))
    count.expect("the node has filled its tables of reports", any("reports" in path.name for path in files))
    left = {str(path.relative_to(here)): found_in(content) for path, content in files.items()}
    count.expect("no secret is in the views, the portal's files or a log line", not any(left.values()), left)


def main():
    if not clocks.PRELOAD:
        print("the package faketime is missing")
        return SKIPPED
    mail = MailServer()
    with tempfile.TemporaryDirectory() as directory:
        here = pathlib.Path(directory)
        (here / "portal").mkdir()
        settings = (f"[notices]\nsmtp = smtp://127.0.0.1:{mail.port}\nsender = journal@school.example\n"
                    f"spool = {here}/portal/spool\n")

        def start(days):
            set_clock(AUTUMN + datetime.timedelta(days=days))
            return Node(here / "data", empty=True)

        with start(0) as node:
            bring_in(node, here, tables())
            people = office(node, "head", "deputy", "secretary")
            with Portal(node, here / "portal", settings) as portal:
                contacts(node, portal, mail, people["head"])
                leave(node, people)
        with start(1) as node, Portal(node, here / "portal", settings) as portal:
            head = portal.signed_in(people["head"], "head")
            seen = found_in(b"".join(outputs(node, head, here).values()))
            count.expect("before the blocks the secrets are found", seen == list(SECRETS), seen)
            blocks = [block(node, people["head"], person) for person in (SON, FRIEND, GONE_TEACHER, MOTHER)]
            expect_hidden(node, head, here, "скрыты", "Текст скрыт")
        with start(5) as node:
            for blocked in blocks:
                record(node, people["head"], "HEAD", {"textsErased": {"blocked": blocked, "actNumber": "1"}})
        with start(6) as node, Portal(node, here / "portal", settings) as portal:
            head = Browser(portal.port)
            head.sign_in("head", PASSWORD)
            expect_hidden(node, head, here, "удалены", "Текст удалён")
            ctl(node, "auditor", "report", "corrections", "--school", str(node.school), "from=20261116", "to=20261130")
            expect_clean_files(here)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
