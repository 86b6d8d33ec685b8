"""What an act takes of the texts on a pupil's own page, and what it says of those that stand in drafts."""
import base64
import os
import pathlib
import subprocess
import sys
import tempfile
import zipfile

from google.protobuf import json_format

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import FIRST_DAY, HEAD, PUPIL, SECOND_PUPIL, TEACHER, YEAR, Count, school_pb2  # noqa: E402
import clocks  # noqa: E402
from cluster import IDS, await_leader, found  # noqa: E402
import files  # noqa: E402

OWN_PAGE, OWN_SUBJECT = 140, 121
IN_DRAFT, IN_PART, FOR_CLASS = "черновая-тайна", "отдельная-тайна", "общая-тема"
count = Count()


def say(node, person, day, *events, parts=0, subject=PUPIL, text=IN_PART):
    request = node.request(person, school_pb2.ROLE_HEAD if person == HEAD else school_pb2.ROLE_SUBJECT_TEACHER)
    for event in events:
        json_format.ParseDict({"day": day, **event}, request.draft.events.add())
    for _ in range(parts):
        request.personal.add(subject=subject, basis=1, text=text)
    files.record(node, request)
    return {"entryId": base64.b64encode(request.draft.entry_id).decode(), "event": 1}


def teach(node):
    """Returns the day of the lessons. One of them is written as an older program does it."""
    for_class = node.mark(5, topic=FOR_CLASS)
    day = for_class.draft.events[0].day
    files.record(node, for_class)
    say(node, HEAD, FIRST_DAY,
        {"subjectDefined": {"subject": OWN_SUBJECT, "name": "Физика", "scale": 1, "marked": True, "homework": True}},
        {"individualPlanSet": {"pupil": PUPIL, "subject": OWN_SUBJECT, "fromDay": FIRST_DAY}},
        {"pageOpened": {"page": OWN_PAGE, "pupil": PUPIL, "subject": OWN_SUBJECT, "year": YEAR}},
        {"teachingAssigned": {"teacher": TEACHER, "page": OWN_PAGE, "fromDay": FIRST_DAY}})
    files.put(node, b"file")
    file = {"sha256": base64.b64encode(files.digest(b"file")).decode(), "size": 4}
    say(node, TEACHER, day, {"lessonHeld": {"lesson": 1, "page": OWN_PAGE, "slot": 1, "topic": IN_DRAFT}},
        {"homeworkSet": {"lesson": 1, "text": IN_DRAFT, "attachments": [{"name": IN_DRAFT, **file}]}})
    say(node, TEACHER, day, {"lessonHeld": {"lesson": 2, "page": OWN_PAGE, "slot": 2, "topicPart": 1}},
        {"homeworkSet": {"lesson": 2, "textPart": 2, "attachments": [{"namePart": 3, **file}]}}, parts=3)
    lesson = for_class.draft.events[0].lesson_held.lesson
    say(node, TEACHER, day, {"homeworkSet": {"lesson": lesson, "pupils": [PUPIL, SECOND_PUPIL], "textPart": 1}},
        parts=1, subject=TEACHER, text="о двоих")
    return day


def ctl(here, node, *arguments):
    done = subprocess.run(["zhurnalctl", "--tls", here / "tls", "--as", "auditor", "--endpoint",
                           f"127.0.0.1:{node.port}", *map(str, arguments)], capture_output=True, check=False)
    assert done.returncode == 0, done
    return done.stdout


def exports(here, node, name):
    school, out = ("--school", node.school), here / name
    out.mkdir()
    ctl(here, node, "export", *school, "--sqlite", out / "db", "--with-texts")
    ctl(here, node, "export", *school, "--zip", out / "zip")
    ctl(here, node, "archive", *school, "--year", YEAR, out / "archive")
    assert b"Tables agree" in ctl(here, node, "archive", "verify", out / "archive")
    with zipfile.ZipFile(out / "zip") as packed:
        return {"the SQLite export": (out / "db").read_bytes(),
                "the school's export": b"".join(map(packed.read, packed.namelist())),
                "the archive's pages and tables": b"".join(
                    path.read_bytes() for path in out.rglob("*") if path.suffix in (".html", ".csv"))}


def has(data):
    return [text for text in (IN_DRAFT, IN_PART, FOR_CLASS) if text.encode() in data]


def main():
    if not clocks.PRELOAD:
        print("the package faketime is missing, or does not go with a sanitizer")
        return 77
    with tempfile.TemporaryDirectory() as directory:
        here = pathlib.Path(directory)
        with found(here, IDS[:1])[0] as node:
            files.found_school(await_leader([node]))
            day = teach(node)
            for name, data in exports(here, node, "before").items():
                count.expect(f"before the block: {name}", len(has(data)) == 3, has(data))
            block = say(node, HEAD, day, {"textsBlocked": {"person": PUPIL, "categories": [3], "reason": 1}})
            for name, data in exports(here, node, "after").items():
                count.expect(f"after the block: {name}", has(data) == [FOR_CLASS], has(data))

            node.stop()
            node.environment = {**os.environ, **clocks.moved("+73h")}
            node.start()
            say(node, HEAD, day, {"textsErased": {"blocked": block, "actNumber": "1"}})
            node.stop()
            node.start()
            await_leader([node]).await_applied()
            act = " ".join(ctl(here, node, "erasures", "--act", files.record.index).decode().split())
            count.expect("the act counts what has gone, and says what stays",
                         "(текстов: 3)" in act and "имён файлов: 3" in act and "остаются на серверах" in act)
            count.expect("it names her homework, and excepts that of the class",
                         "личные задания" in act and "для класса" in act and "приказов" in act)
            count.expect("it does not call a text about two pupils blocked",
                         "текстов: 1;" in act and "субъекта заблокированы" not in act)
            ctl(here, node, "verify")
            node.stop()
            kept = has(b"".join(path.read_bytes() for path in node.data.rglob("*") if path.is_file()))
            count.expect("the node's disk agrees with the act", kept == [IN_DRAFT, FOR_CLASS], kept)
    return count.end()


sys.exit(main())
