"""Records what a release stores and answers, with the programs of that release. README.md says when to run it.

    /usr/bin/python3 -B tests/releases/record.py FORMAT COMMIT SOURCE

SOURCE is the unpacked commit, with its programs and school_day in build/debug."""
import base64
import collections
import datetime
import json
import lzma
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

from record_level_11 import Level11
from record_level_12 import Level12
from release import APPEND, HERE, Contract, Node, Programs, delimited, entry_id, found, portal_configuration
from release import start_portal, wait_for

sys.path.insert(0, str(HERE.parent / "portal"))
from test_portal import PASSWORD, Browser  # noqa: E402

# A Friday after school. It is so long ago that the certificates have expired: the test shows on its first day that
# it does not depend on the date.
MOMENT = datetime.datetime(2023, 12, 22, 14, tzinfo=datetime.timezone.utc)
TODAY, FIRST_DAY = 20231222, 20230901
SCHOOL = ["--seed", 7, "--date", TODAY, "--grades", "7-8", "--parallels", 1, "--fill", 6]
LOGIN = "teacher"


class Recorder:
    """Makes calls, and keeps each with its answer in the list of the present part."""

    def __init__(self, node):
        self.node, self.contract, self.parts, self.part = node, node.contract, collections.defaultdict(list), None
        self.events = collections.defaultdict(list)  # Of accepted entries, by kind. Each also has its `ref`.

    def send(self, who, method, request):
        answer = self.node.send(who, method, request)
        self.parts[self.part].append(
            {"as": who, "method": method, "request": base64.b64encode(request).decode(), "answer": answer})
        if answer["status"] != "OK":
            print(f"{self.part}: {method}: {answer['status']}: {self.node.sentence}")
        return answer

    def ask(self, who, method, **request):
        return self.send(who, method, self.contract.encode(method, request)).get("messages", [])

    def write(self, who, request):
        """Returns whether the entry is accepted."""
        draft = self.contract.request(APPEND, request)["draft"]
        is_accepted = self.send(who, APPEND, request)["status"] == "OK"
        if is_accepted:
            for number, event in enumerate(draft["events"], 1):
                for kind, fields in event.items():
                    if isinstance(fields, dict):
                        ref = {"entryId": draft["entryId"], "event": number}
                        self.events[kind].append({**fields, "ref": ref, "day": event["day"], "actor": draft.get("actor")})
        return is_accepted

    def command(self, *arguments):
        arguments = list(map(str, arguments))
        self.parts[self.part].append({"command": arguments, "answer": self.node.command(*arguments)})

    def holder(self, role):
        return {"person": next(e["person"] for e in self.events["roleGranted"] if e["role"] == role), "role": role}

    def has(self, method):
        try:
            return self.contract.method(method)
        except KeyError:
            return None


def write_refused(recorder, request):
    """Refusals are recorded too, and programs rely on their status."""
    entry = recorder.contract.request(APPEND, request)
    draft = entry["draft"]
    recorder.ask("frontend", APPEND, **{**entry, "draft": {**draft, "actor": {**draft["actor"], "session": "other"}}})
    recorder.ask("frontend", APPEND, **{**entry, "draft": {**draft, "entryId": ""}})
    recorder.ask("auditor", APPEND, **{**entry, "draft": {**draft, "entryId": entry_id(1)}})
    recorder.ask("frontend", APPEND, **{**entry, "draft": {**draft, "entryId": entry_id(2), "school": "1"}})


def raise_level(recorder, level):
    event = {"featureLevelRaised": {"level": level}}
    assert recorder.node.ask("operator", APPEND, draft={"entryId": entry_id(100 + level), "events": [event]})


def newest_level(node):
    return node.ask("operator", "ClusterService/Status")[0]["levelMax"]


def school_part(programs, name, *options):
    return list(delimited(programs.run("school_day", "--part", name, *SCHOOL, *options).stdout))


def write_days(recorder, days):
    """They go through all levels that are left."""
    level, newest = recorder.node.group()["level"], newest_level(recorder.node)
    for number, request in enumerate(days):
        if level < 2 + number * (newest - 1) // len(days) <= newest:
            level += 1
            raise_level(recorder, level)
        recorder.write("frontend", request)
    assert level == newest
    mark, school = recorder.events["markSet"][-1], recorder.events["schoolRegistered"][0]["school"]
    voided = {"day": mark["day"], "entryVoided": {"ref": mark["ref"], "reason": "CORRECTION_REASON_SLIP"}}
    recorder.ask("frontend", APPEND, draft={"entryId": entry_id(3), "school": school, "actor": mark["actor"], "events": [voided]})
    write_refused(recorder, days[-1])


def read_pages(recorder, school):
    head = recorder.holder("ROLE_HEAD")
    for page in recorder.events["pageOpened"]:
        recorder.ask("frontend", "JournalService/GetPage", actor=head, school=school, page=page["page"],
                     fromDay=FIRST_DAY, toDay=TODAY)


def read_school(recorder, school):
    """Each further call that reads, where the release has it."""
    def ask(method, actor=recorder.holder("ROLE_HEAD"), **request):
        return recorder.ask("frontend", f"JournalService/{method}", actor=actor, school=school, **request)
    if not recorder.has("JournalService/GetSchool"):
        return
    week = {"fromDay": TODAY - 4, "toDay": TODAY}
    for method in ("GetAccess", "GetSchool", "ListPersons", "GetControl", "ListPrintouts"):
        ask(method)
    for formed in recorder.events["classFormed"]:
        ask("ListPages", classId=formed["classId"])
        ask("GetClass", classId=formed["classId"], allPeriods=True)
        ask("GetTimetable", classId=formed["classId"], **week)
    for link in recorder.events["guardianLinked"][::4]:
        guardian = {"person": link["guardian"], "role": "ROLE_GUARDIAN"}
        ask("GetPerson", person=link["pupil"])
        ask("GetDiary", guardian, pupil=link["pupil"], **week)
        ask("ListMessages", guardian)
    for correction in recorder.events["replaces"]:
        ask("GetHistory", ref=correction["ref"])


def read_reports(recorder, school):
    if not recorder.has("ReportService/ListReports"):
        return
    asker = {"actor": recorder.holder("ROLE_HEAD"), "school": school}
    period = next(each for each in recorder.events["periodDefined"] if each["firstDay"] <= TODAY <= each["lastDay"])
    values = {"from": TODAY - 14, "to": TODAY, "day": TODAY, "class": recorder.events["classFormed"][0]["classId"],
              "period": period["period"]}
    for report in recorder.ask("frontend", "ReportService/ListReports", **asker)[0]["reports"]:
        arguments = [{"name": each["name"], "value": values[each["name"]]} for each in report["parameters"]]
        recorder.ask("frontend", "ReportService/RunReport", name=report["name"], arguments=arguments, **asker)
    recorder.command("--as", "auditor", "report", "--school", school, "hours", f"from={TODAY - 14}", f"to={TODAY}", "-o", "csv")


def choose_password(programs, node, shipped, school, person):
    """Through the portal of the release, which seals it under its key."""
    programs.run("zhurnal-portal", "init", node.tls / "portal.key")
    config = node.data.with_name("portal.conf")
    port = portal_configuration(shipped, config, [node.port], node.tls, school)
    portal = start_portal(programs, config, port)
    code = programs.run("zhurnal-portal", "code", "--config", config, person, LOGIN).stdout.decode().strip()
    browser = Browser(port)
    browser.headers_sent = {"X-Forwarded-For": "127.0.0.1"}
    assert browser.sign_in(LOGIN, code)[0] == 200
    assert browser.ask("POST", "/api/session/password", {"password": PASSWORD})[0] == 200
    portal.terminate()
    portal.wait()
    return {"login": LOGIN, "password": PASSWORD, "person": person}


def issue(programs, tls, school):
    programs.run("zhurnalctl", "cert", "init", "--tls", tls)
    for who in (["--node", "a1", "--address", "127.0.0.1"], ["--founder", "district"], ["--operator", "duty"],
                ["--auditor", "ministry"], ["--frontend", "portal", "--school", school]):
        programs.run("zhurnalctl", "cert", "issue", "--tls", tls, *who)


def copy(data, to):
    subprocess.run(["cp", "-a", "--sparse=always", data, to], check=True)


def record(source, folder, files):
    """Fills the directory `files`. Returns what recorded.json holds."""
    programs = Programs(source / "build/debug", MOMENT.timestamp())
    contract, tls, data = Contract(folder / "contract.binpb"), files / "tls", files.with_name("data")
    school, page = programs.run("school_day", "--part", "show", *SCHOOL).stdout.decode().split()[:2]
    issue(programs, tls, school)
    found(programs, data, tls, level=1)
    configuration = (source / "deploy/zhurnald.conf").read_text(encoding="utf-8")
    has_backups = "[backup]" in configuration
    if has_backups:
        said = programs.run("zhurnalctl", "backup", "key", tls / "backup.key").stdout.decode()
        configuration = re.sub(r"#recipient = .*", re.search(r"recipient = \w+", said)[0], configuration)
    (folder / "zhurnald.conf").write_text(configuration, encoding="utf-8")
    days = school_part(programs, "day", "--days", 10)
    if contract.request(APPEND, days[0])["draft"]["events"][0]["day"] == TODAY:  # The first release counts forwards.
        days = school_part(programs, "day", "--days", 10, "--date", TODAY - 11)
    cut, recorded = len(days) * 2 // 3, {"school": school}
    node = Node(programs, contract, configuration, data, tls)
    recorder = Recorder(node)
    with node:
        recorder.part = "writes"
        if newest_level(node) > 1:
            raise_level(recorder, 2)
        for request in school_part(programs, "founding"):
            recorder.write("founder", request)
        if has_backups:  # So early, because what is encrypted cannot be packed.
            assert node.command("--as", "operator", "backup", "save", files / "encrypted.backup")["exit"] == 0
        for request in school_part(programs, "setup"):
            recorder.write("frontend", request)
        node.stop()
    with node:  # What is written from here on stands in the write-ahead file alone, if the release has one.
        write_days(recorder, days[:cut])
        story = Level12 if newest_level(node) >= 12 else Level11
        rarer = story(recorder, school, TODAY) if newest_level(node) >= 11 else None
        if rarer:
            rarer.write()
        if (tls / "orders").exists():  # Otherwise the node would record the certificates later, in the middle of a test.
            assert node.command("--as", "operator", "cert", "list")["exit"] == 0
            wait_for(lambda: "order_recorded" in str(node.command("--as", "auditor", "replay")), "the log has no orders")
        if (source / "deploy/zhurnal-portal.conf").exists():
            shipped = pathlib.Path(shutil.copy(source / "deploy/zhurnal-portal.conf", folder)).read_text(encoding="utf-8")
            teacher = recorder.events["teachingAssigned"][0]["teacher"]
            recorded["account"] = choose_password(programs, node, shipped, school, teacher)
        group = node.group()
        recorded.update(index=int(group["appliedIndex"]), digest=group["digest"], level=group["level"])
        recorder.part = "reads"
        read_pages(recorder, school)
        read_school(recorder, school)
        read_reports(recorder, school)
        if rarer:
            rarer.read()
        recorder.command("--as", "auditor", "page", "--school", school, "--page", page, "-o", "json")
        recorder.part = "log"
        recorder.ask("auditor", "LogService/Replay", limit=recorded["index"],
                     kinds=["RECORD_KIND_COMMAND", "RECORD_KIND_BARRIER", "RECORD_KIND_MEMBERSHIP"])
        recorder.command("--as", "auditor", "replay", "--ids")
        if has_backups:
            assert node.command("--as", "auditor", "backup", "save", files / "clear.backup", "--clear")["exit"] == 0
    copy(data, files / "killed")
    if (data / "log/ahead").exists():
        assert programs.run("zhurnalctl", "inspect", data).stdout.count(b"\nframe") >= cut
    with node:
        node.stop()
    copy(data, files / "stopped")
    with node:
        recorder.part = "later"
        for request in days[cut:]:
            recorder.write("frontend", request)
        read_pages(recorder, school)
    print("accepted events:", {kind: len(events) for kind, events in recorder.events.items()})
    return {**recorded, **recorder.parts}


def main(number, commit, source):
    source, folder = pathlib.Path(source).resolve(), HERE / f"format-{int(number)}"
    folder.mkdir()  # What was recorded once is never recorded again.
    (folder / "commit").write_text(commit + "\n")
    protos = sorted(str(path.relative_to(source / "proto")) for path in source.glob("proto/zhurnal/**/*.proto"))
    subprocess.run(["protoc", f"-I{source}/proto", "--include_imports", f"--descriptor_set_out={folder}/contract.binpb",
                    *protos], check=True)
    with tempfile.TemporaryDirectory() as temporary:
        files = pathlib.Path(temporary) / "files"
        files.mkdir()
        recorded = {"moment": int(MOMENT.timestamp()), **record(source, folder, files)}
        (folder / "recorded.json.xz").write_bytes(lzma.compress(json.dumps(recorded, ensure_ascii=False, indent=1).encode()))
        subprocess.run(["tar", "--create", "--sparse", "--xz", "--sort=name", "--owner=0", "--group=0", "--numeric-owner",
                        "--file", folder / "files.tar.xz", "--directory", files, "."], check=True)


if __name__ == "__main__":
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    main(*sys.argv[1:])
