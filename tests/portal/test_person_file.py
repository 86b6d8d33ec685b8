"""R28: the export about a person, from the portal and zhurnalctl. tests/journal/test_person.c tests its content."""
import base64
import html.parser
import json
import pathlib
import subprocess
import sys
import tempfile

from google.protobuf import json_format

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import YEAR_BEGINS, HEAD, PAGE_ID, PUPIL, SECOND_PUPIL, SECRETARY, TEACHER, WAIT_S  # noqa: E402
from alone import Count, Node, append, entry_pb2, school_pb2  # noqa: E402
from test_portal import GUARDIAN, PASSWORD, Browser, Portal, register_guardian  # noqa: E402

NAME = "<i>Мусаев</i>&amp;"
COMMENT = '</title><script>alert("1")</script>\n<img src=x onerror=alert(2)> Ӏя😀'
LONG_COMMENTS = 400  # They do not fit into one answer of the node.


class Page(html.parser.HTMLParser):
    def __init__(self, data):
        super().__init__()
        self.tags, self.ids, self.links, self.text = set(), set(), set(), ""
        self.feed(data.decode())

    def handle_starttag(self, tag, attrs):
        self.tags.add(tag)
        self.ids |= {value for name, value in attrs if name == "id"}
        self.links |= {value for name, value in attrs if name in ("href", "src")}

    def handle_data(self, data):
        self.text += data


def record(node, person, role, *events, personal=()):
    """Returns the reference to the first event."""
    request = node.request(person, getattr(school_pb2, f"ROLE_{role}"))
    for event in events:
        json_format.ParseDict({"day": YEAR_BEGINS, **event}, request.draft.events.add())
    for subject, text in personal:
        request.personal.add(subject=subject, basis=entry_pb2.BASIS_LAW, text=text)
    append(node.channel("frontend"), request)
    return {"entryId": base64.b64encode(request.draft.entry_id).decode(), "event": 1}


def teach(node):
    record(
        node, SECRETARY, "SECRETARY", {"personUpdated": {"person": PUPIL, "surnamePart": 1}}, personal=[(PUPIL, NAME)]
    )
    record(
        node,
        TEACHER,
        "SUBJECT_TEACHER",
        {"lessonHeld": {"lesson": 70, "page": PAGE_ID, "slot": 7, "topic": "Дроби"}},
        {"markSet": {"pupil": PUPIL, "lesson": 70, "slot": 1, "mark": {"markKind": "MARK_KIND_NUMBER", "number": 4}}},
        {"commentAdded": {"pupil": PUPIL, "lesson": 70, "textPart": 1}},
        {"commentAdded": {"pupil": SECOND_PUPIL, "lesson": 70, "textPart": 2}},
        personal=[(PUPIL, COMMENT), (SECOND_PUPIL, "Чужое замечание")],
    )
    for first in range(0, LONG_COMMENTS, 50):
        comments = ({"commentAdded": {"pupil": PUPIL, "lesson": 70, "textPart": k + 1}} for k in range(50))
        texts = [(PUPIL, f"Длинное {first + k}. " + "я" * 1700) for k in range(50)]
        record(node, TEACHER, "SUBJECT_TEACHER", *comments, personal=texts)


def download(browser, role, person=PUPIL, **more):
    return browser.call("export/person", actor={"role": f"ROLE_{role}"}, person=str(person), **more)


def check_file(count, whose, data):
    page = Page(data)
    count.expect(f"{whose}: people's text stays text", NAME in page.text and COMMENT in page.text)
    count.expect(f"{whose}: it runs nothing", not page.tags & {"script", "img", "i", "link", "iframe"}, page.tags)
    count.expect(f"{whose}: each link leads to a place in it", page.links and page.links <= {f"#{i}" for i in page.ids})
    places = [
        page.text.find(text) for text in ("статье 14", "Сколько они хранятся", "Что есть в выписке", "Отметка: 4")
    ]
    count.expect(
        f"{whose}: the law comes first, then the contents and the data", -1 < min(places) and places == sorted(places)
    )
    count.expect(f"{whose}: it has all answers of the node", page.text.count("Длинное ") == LONG_COMMENTS)
    count.expect(f"{whose}: it has nothing of another pupil", "Чужое" not in page.text)


def in_the_portal(count, node, portal):
    head = portal.signed_in(HEAD, "директор")
    status, data = download(head, "HEAD", afterIndex="999999")
    count.expect(
        "the head gets the file", status == 200 and head.headers["Content-Type"].startswith("text/html"), status
    )
    count.expect(
        "a browser saves it, and keeps no copy",
        head.headers["Content-Disposition"] == "attachment" and head.headers["Cache-Control"] == "no-store",
    )
    check_file(count, "head", data)
    count.expect("an unknown person is not found", download(head, "HEAD", 999)[0] == 404)
    status, error = download(head, "HEAD", SECOND_PUPIL, guardian=str(GUARDIAN))
    count.expect("he cannot make one for a stranger", status == 409 and "выдать нельзя" in error["ru"], status, error)
    count.expect("nobody gets it without signing in", download(Browser(portal.port), "HEAD")[0] == 401)

    portal.signed_in(GUARDIAN, "мать")
    mother = Browser(portal.port)
    mother.ask("POST", "/api/session", {"login": "мать", "password": PASSWORD, "stay": True})
    asked = record(node, GUARDIAN, "GUARDIAN", {"dataRequested": {"person": PUPIL, "requestKind": "REQUEST_KIND_SEE"}})
    count.expect("a guardian gets nothing before the answer", download(mother, "GUARDIAN")[0] == 403)
    record(node, HEAD, "HEAD", {"requestAnswered": {"request": asked, "outcome": "REQUEST_OUTCOME_DONE"}})
    status, data = download(mother, "GUARDIAN", minIndex=str(node.last_index()))
    count.expect("she gets it after the answer, also in a long session", status == 200, status)
    check_file(count, "guardian", data)
    count.expect("her own request is in it", "Запрос о данных: показать данные" in Page(data).text)
    count.expect("she gets no other child's", download(mother, "GUARDIAN", SECOND_PUPIL)[0] == 403)


def on_the_command_line(count, node):
    def report(*arguments):
        command = [
            "zhurnalctl",
            "--endpoint",
            f"127.0.0.1:{node.port}",
            "--tls",
            node.data / "tls",
            "--as",
            "auditor",
            "report",
            "--school",
        ]
        return subprocess.run(
            [*command, str(node.school), *arguments], capture_output=True, timeout=WAIT_S, check=False
        )

    check_file(count, "zhurnalctl", report("person", f"person={PUPIL}", "-o", "html").stdout)
    rows = [json.loads(line) for line in report("person", f"person={PUPIL}", "-o", "json").stdout.splitlines()]
    count.expect(
        "JSON has a line for each item", sum(row["Событие"] == "CommentAdded" for row in rows) == LONG_COMMENTS + 1
    )
    table = report("person", f"person={SECOND_PUPIL}").stdout.decode()
    count.expect("the table has the comment", "Раздел" in table and "Чужое замечание" in table, table)
    for wrong in (["person"], ["person", "pupil=9"], ["person", "person=Мусаев"], ["hours", "-o", "html"]):
        result = report(*wrong)
        count.expect(f"wrong use: {wrong}", result.returncode == 2 and result.stderr and not result.stdout, result)
    result = report("person", "person=Мусаев")
    count.expect("a name in the place of an id is told where the ids are", b"ListPersons" in result.stderr, result)
    result = report("person", "person=999", "-o", "html")
    count.expect("a refusal writes no file", result.returncode == 1 and not result.stdout, result)


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data") as node:
        register_guardian(node)
        teach(node)
        with Portal(node, directory) as portal:
            in_the_portal(count, node, portal)
        on_the_command_line(count, node)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
