#!/usr/bin/env python3
"""/api/lists/: who may load a list, what is refused, and that a load is recorded once although the portal dies,
or another one records it at the same time."""
import http.client
import itertools
import json
import pathlib
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import CLASS, HEAD, PUPIL, SECRETARY, TEACHER, WAIT_S, Count, Node, entry_pb2, school_pb2  # noqa: E402
from alone import append_surely, call, day_in, journal_pb2  # noqa: E402
from relay import Relay  # noqa: E402
from test_portal import Portal  # noqa: E402
from waits import wait_for  # noqa: E402

MEBIBYTE = 1 << 20
SYLLABLES = ["ба", "ве", "гу", "до", "жи", "зо", "ки", "лу", "ма", "не", "пы", "ро", "су", "те", "фа", "ху"]


def many_pupils(classes, each, start=0):
    """Rows of class, pupil, date of birth, mother and father. Nobody has a name that is near another."""
    stems = ("".join(parts) + parts[-1] + parts[0] for parts in itertools.product(SYLLABLES, repeat=4))
    stems = itertools.islice(stems, start, None)
    rows = []
    for name in classes:
        year = 2020 - int(name.rstrip("АБВГД"))
        for i, stem in zip(range(each), stems):
            surname = f"{stem.capitalize()}лов"
            rows.append([name, f"{surname} {stem[::-1].capitalize()}н Ильич", f"{i % 28 + 1:02}.{i % 12 + 1:02}.{year}",
                         f"{surname}а Анна Львовна", f"{surname} Илья Петрович"])
    return rows


def as_text(rows):
    return "\n".join("\t".join(row) for row in [["Класс", "ФИО", "Дата рождения", "Мать", "Отец"], *rows]).encode()


def send(browser, task, content=b"", role="ROLE_SECRETARY", kind="application/octet-stream", **asked):
    """Returns the answer, of which nothing is read yet."""
    line = {"role": role, "files": [{"size": len(content)}] if content else [], **asked}
    connection = http.client.HTTPConnection("127.0.0.1", browser.port, timeout=WAIT_S * 2)
    connection.request("POST", f"/api/lists/{task}", json.dumps(line).encode() + b"\n" + content,
                       {"Content-Type": kind, "Cookie": browser.cookie or "", "Connection": "close"})
    return connection.getresponse()


def preview(browser, content, **more):
    return json.load(send(browser, "preview", content, **more))


def drafts_after(node, index):
    return [entry_pb2.Draft.FromString(entry_pb2.Entry.FromString(record.entry).draft)
            for record in node.replay(from_index=index + 1)]


def registered_after(node, index):
    """How many people the accepted entries have registered."""
    return sum(event.HasField("person_registered")
               for record in node.replay(from_index=index + 1) if record.verdict.outcome == entry_pb2.OUTCOME_ACCEPTED
               for event in entry_pb2.Draft.FromString(entry_pb2.Entry.FromString(record.entry).draft).events)


def record_list(browser, content, **more):
    """Returns the last line of the progress."""
    answer = send(browser, "record", content, digest=preview(browser, content, **more)["digest"], **more)
    return json.loads(answer.read().splitlines()[-1])


def has_lost(line, recorded):
    return line.get("recorded") == recorded and "другой список" in line.get("error", {}).get("ru", "")


def who_may(count, portal, secretary, class_name):
    text = as_text(many_pupils([class_name], 1))
    teacher, pupil = portal.signed_in(TEACHER, "teacher"), portal.signed_in(PUPIL, "pupil")
    for who, browser, task, role, status in (
            ("a secretary", secretary, "preview", "ROLE_SECRETARY", 200),
            ("a secretary", secretary, "preview", "ROLE_HEAD", 403),
            ("a secretary", secretary, "topics", "ROLE_SECRETARY", 403),
            ("a teacher", teacher, "topics", "ROLE_SUBJECT_TEACHER", 200),
            ("a teacher", teacher, "preview", "ROLE_SUBJECT_TEACHER", 403),
            ("a teacher", teacher, "record", "ROLE_SECRETARY", 403),
            ("a pupil", pupil, "topics", "ROLE_SUBJECT_TEACHER", 403),
            ("a pupil", pupil, "preview", "ROLE_PUPIL", 403),
            ("a secretary", secretary, "other", "ROLE_SECRETARY", 501)):
        answer = send(browser, task, text, role)
        count.expect(f"{task} as {role} gives {who} {status}", answer.status == status, answer.status)
    pupil.cookie = None
    count.expect("nobody loads without a session", send(pupil, "preview", text).status == 401)
    count.expect("a form of another site loads nothing",
                 send(secretary, "preview", text, kind="text/plain").status == 400)


def refusals(count, secretary):
    answer = send(secretary, "preview", b"x" * (10 * MEBIBYTE + 1))
    count.expect("a file above 10 MB is refused", answer.status == 400 and "10 МБ" in json.load(answer)["ru"])
    count.expect("a much larger one is not kept", send(secretary, "preview", b"x" * 12 * MEBIBYTE).status == 413)
    said = preview(secretary, b"\x89PNG\r\n\x1a\n" + bytes(6 * MEBIBYTE))
    count.expect("a large file that is no table is a fault", not said["ready"] and said["faults"])
    for what, asked in (("a size beyond the body", {"files": [{"size": 99}]}),
                        ("a negative size", {"files": [{"size": -1}]}),
                        ("no file", {"files": []}), ("answers that are a list", {"answers": []})):
        count.expect(f"{what} is refused", send(secretary, "preview", b"abc", **asked).status == 400)


def changed_meanwhile(count, node, portal, secretary, class_name):
    text = as_text(many_pupils([class_name], 3))
    before = node.last_index()
    digest = preview(secretary, text)["digest"]
    count.expect("a preview records nothing", node.last_index() == before)
    head = portal.signed_in(HEAD, "head")
    before = node.last_index()
    send(head, "record", text, "ROLE_HEAD", digest=preview(head, text, role="ROLE_HEAD")["digest"]).read()
    actors = {(draft.actor.person, draft.actor.role) for draft in drafts_after(node, before)}
    count.expect("a load is in the name and role of who confirms it", actors == {(HEAD, school_pb2.ROLE_HEAD)}, actors)
    before = node.last_index()
    said = json.load(send(secretary, "record", text, digest=digest))
    count.expect("if the journal has changed, the preview returns", said["events"] == 0 and node.last_index() == before)


def restricted_namesake(count, node, secretary, class_name):
    """As a new person, he would get the diary of his second child."""
    [row] = many_pupils([class_name], 1, 6000)
    record_list(secretary, as_text([row]))
    known = preview(secretary, as_text([row]))["unchanged"][0]["person"]
    sister = as_text([[class_name, "Юдина Ада Ильинична", "01.03.2015", "", row[4]]])
    asked = preview(secretary, sister)
    count.expect("a namesake of a parent does not hold up the portal", asked["ready"], asked["questions"])
    father = secretary.call("JournalService/ListPersons", surname=row[4].split()[0])[1]["persons"]
    request = node.request(SECRETARY, school_pb2.ROLE_SECRETARY)
    request.draft.events.add(day=day_in(0), guardian_linked={
        "guardian": next(int(each["person"]) for each in father if each["givenName"] == "Илья"), "pupil": int(known),
        "guardian_kind": 1, "restricted": True})
    append_surely(node.channel("frontend"), request)
    asked = preview(secretary, sister)
    [question] = asked["questions"]
    count.expect("that of a restricted parent does", not asked["ready"] and question["open"], question)
    count.expect("  until it is answered", preview(secretary, sister, answers={question["key"]: "new"})["ready"])


def interrupted(count, node, directory, class_name):
    """The portal is killed when it has recorded two entries, and has told the browser of the first."""
    pupils = 1500
    text = as_text(many_pupils([class_name], pupils, pupils))
    before = node.last_index()
    with Relay(node) as relay, Portal(relay, directory) as portal:
        secretary = portal.signed_in(SECRETARY, "secretary")
        whole = preview(secretary, text)
        assert whole["ready"], (whole["faults"][:1], whole["questions"][:1])
        relay.hold_after(2)
        answer = send(secretary, "record", text, digest=whole["digest"])
        while json.loads(answer.readline())["recorded"] == 0:
            pass
        wait_for(lambda: relay.is_holding)
    with Portal(node, directory) as portal:
        secretary = portal.signed_in(SECRETARY, "secretary")
        rest = preview(secretary, text)
        count.expect("the preview names who is recorded", rest["unchanged"] and 0 < rest["events"] < whole["events"])
        # The browser leaves at once.
        send(secretary, "record", text, digest=rest["digest"]).close()
        wait_for(lambda: send(secretary, "record", text, digest=rest["digest"]).status != 429)
        registered = registered_after(node, before)
        count.expect("the load goes on, and everybody is recorded once", registered == 3 * pupils, registered)
        loads = json.load(send(secretary, "loads"))["loads"]
        count.expect("both parts are one load", loads[0]["finished"] and loads[0]["persons"] == 3 * pupils, loads)


def overtaken(count, node, directory, fast, class_name):
    """The slow portal, or `import`, has compared its list when another portal records one."""
    def pupils(number, start):
        return as_text(many_pupils([class_name], number, 4000 + start))
    with Relay(node) as relay, Portal(relay, directory) as portal:
        slow = portal.signed_in(HEAD, "head")
        head = {"role": "ROLE_HEAD"}
        before = node.last_index()
        relay.overtake_after(0, lambda: record_list(fast, pupils(2, 0)))
        line = record_list(slow, pupils(3, 0), **head)
        count.expect("the portal that comes second is told why it records nothing", has_lost(line, 0), line)
        line = record_list(slow, pupils(3, 0), **head)
        count.expect("its repetition records only who is missing", registered_after(node, before) == 3 * 3,
                     registered_after(node, before))

        relay.overtake_after(0, lambda: record_list(fast, pupils(4, 0)))
        line = record_list(slow, b"", takeBack=line["load"], **head)
        count.expect("a load is not taken back by an outdated preview", has_lost(line, 0), line)

        before = node.last_index()
        relay.overtake_after(1, lambda: record_list(fast, pupils(100, 100)))
        line = record_list(slow, pupils(100, 100), **head)
        count.expect("a load stops where another portal goes on with it", has_lost(line, 1), line)
        newest = json.load(send(fast, "loads"))["loads"][0]
        count.expect("both parts are one load, with everybody once",
                     newest["finished"] and newest["persons"] == registered_after(node, before) == 3 * 100, newest)

        before, path = node.last_index(), pathlib.Path(directory, "list.csv")
        path.write_bytes(pupils(2, 300))
        command = ["zhurnalctl", "--endpoint", f"127.0.0.1:{relay.port}", "--tls", relay.tls, "--as", "frontend",
                   "import", path, "--school", str(node.school)]
        relay.overtake_after(0, lambda: record_list(fast, pupils(1, 300)))
        first, again = (subprocess.run(command, capture_output=True, text=True, check=False) for _ in range(2))
        count.expect("`import` is told so too", first.returncode == 1 and "another list" in first.stderr, first)
        count.expect("and a second run adds the rest",
                     again.returncode == 0 and registered_after(node, before) == 3 * 2, again)


def overtaken_while_reading(count, node, directory, class_name):
    """The school is so large by now that its roster comes in several answers. The last one may show only a part of what
    another load has just recorded. That load is one prepared entry, because the waiting call has a deadline."""
    text, channel = as_text(many_pupils([class_name], 1, 5000)), node.channel("frontend")
    other = node.persons([5000])
    asked = journal_pb2.GetRosterRequest(school=node.school, actor=other.draft.actor)
    roster = journal_pb2.GetRosterResponse.FromString(call(channel, "/zhurnal.v1.JournalService/GetRoster", asked))
    other.draft.last_load = roster.last_load
    with Relay(node) as relay, Portal(relay, directory) as portal:
        slow = portal.signed_in(HEAD, "head")
        digest = preview(slow, text, role="ROLE_HEAD")["digest"]
        answers = relay.asked["GetRoster"]
        assert answers > 1
        relay.overtake_after(answers - 1, lambda: append_surely(channel, other), "GetRoster")
        line = json.loads(send(slow, "record", text, "ROLE_HEAD", digest=digest).read().splitlines()[-1])
        count.expect("a load between two answers of the roster counts as unknown", has_lost(line, 0), line)


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data") as node:
        with Portal(node, directory) as portal:
            secretary = portal.signed_in(SECRETARY, "secretary")
            facts = secretary.call("JournalService/GetSchool")[1]["facts"]
            formed = next(e for fact in facts if (e := fact["event"].get("classFormed")) and e["classId"] == str(CLASS))
            class_name = f"{formed['grade']}{formed['letter']}"
            who_may(count, portal, secretary, class_name)
            refusals(count, secretary)
            changed_meanwhile(count, node, portal, secretary, class_name)
            restricted_namesake(count, node, secretary, class_name)
            overtaken(count, node, directory, secretary, class_name)
        interrupted(count, node, directory, class_name)
        overtaken_while_reading(count, node, directory, class_name)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
