"""R30: runs the programs of docs/api/tutorial.md as they stand there, against a single zhurnald. A teacher's day has at
most 40 lines. Also holds the list of calls and the examples of docs/api/ against the contract."""
import datetime
import importlib
import os
import pathlib
import re
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import PAGE, PAGE_ID, ROOT, TEACHER, WAIT_S, Count, Node, append, call
from alone import entry_pb2, journal_pb2, page_pb2
from google.protobuf import json_format, symbol_database

LINES_MAX = 40
OUTAGE_S = 3
PAGES = ROOT / "docs" / "api"


def programs(heading):
    """Returns the text of each program of a section by the name of its language."""
    text = (PAGES / "tutorial.md").read_text(encoding="utf-8")
    section = text[text.index(f"## {heading}"):]
    return dict(re.findall(r"```(js|python)\n(.*?)```", section[:section.index("\n## ")], re.DOTALL))


def generate_details(here):
    """google.rpc in Python. Debian's protoc comes without the contract of Any, which google/rpc/status.proto names."""
    contract = here / "google" / "protobuf" / "any.proto"
    contract.parent.mkdir(parents=True)
    contract.write_text('syntax = "proto3";\npackage google.protobuf;\n'
                        'message Any { string type_url = 1; bytes value = 2; }\n')
    subprocess.run(["protoc", f"-I{ROOT}/proto", f"-I{here}", f"--python_out={here}", "google/rpc/status.proto",
                    "google/rpc/error_details.proto"], check=True)
    return str(here)


def hold_second_lesson(node):
    """A day on which the page's first lesson is not at the first bell."""
    request = node.mark(3, topic="Дроби")
    for event in request.draft.events:
        event.day = int(datetime.datetime.now(datetime.timezone.utc).strftime("%Y%m%d"))
    request.draft.events[0].lesson_held.slot = 2
    append(node.channel("frontend"), request)


def marks_on_page(node):
    """Returns the marks of every lesson, and how often each was corrected."""
    request = page_pb2.GetPageRequest(school=node.school, page=PAGE_ID, actor=entry_pb2.Actor(person=TEACHER))
    page = page_pb2.GetPageResponse.FromString(call(node.channel("frontend"), PAGE, request))
    return [(lesson.topic, mark.mark.number, mark.corrections) for lesson in page.lessons for mark in lesson.marks]


def restart_late(node):
    """Stops the node. It comes back at the same address, while a program tries to reach it."""
    node.stop()
    node.process.stdout.close()
    start = f"sleep {OUTAGE_S}; exec zhurnald --data '{node.data}' --listen 127.0.0.1:{node.port}"
    node.process = subprocess.Popen(["sh", "-c", start], stdout=subprocess.PIPE, stderr=node.errors)


def run(count, node, text, language, addresses, printed):
    program = node.data.parent / f"program.{language}"
    program.write_text(text, encoding="utf-8")
    interpreter = "node" if language == "js" else "/usr/bin/python3"
    arguments = [addresses, node.data / "tls", str(node.school), str(TEACHER)]
    # The school is east of UTC: its day never begins later than that of this program.
    environment = {**os.environ, "TZ": "UTC", "PYTHONPATH": os.pathsep.join(sys.path)}
    ended = subprocess.run([interpreter, program, *arguments], cwd=ROOT, env=environment, capture_output=True, text=True,
                           timeout=WAIT_S * 3, check=False)
    count.expect(f"{language}: it ends with 0", ended.returncode == 0, ended.stderr)
    count.expect(f"{language}: it prints {printed.strip()}", ended.stdout == printed, ended.stdout)


def check_calls(count):
    listed = set(re.findall(r"^\| \[?`(\w+Service\.\w+)`", (PAGES / "README.md").read_text(encoding="utf-8"), re.MULTILINE))
    contract = "".join(path.read_text(encoding="utf-8") for path in ROOT.glob("proto/zhurnal/v1/*.proto"))
    offered = {f"{service}.{method}" for service, body in re.findall(r"^service (\w+) {(.*?)^}", contract, re.M | re.S)
               for method in re.findall(r"rpc (\w+)\(", body)}
    count.expect("README.md lists the calls of the contract", offered and listed == offered, *(listed ^ offered))


def check_examples(count):
    """Each call that reads has an example, and its request has only fields of the contract."""
    text = "".join(path.read_text(encoding="utf-8") for path in PAGES.glob("*.md"))
    examples = re.findall(r"zhurnalctl call (\w+) '(.*?)'", text, re.DOTALL)
    without = set(journal_pb2.DESCRIPTOR.services_by_name["JournalService"].methods_by_name) - dict(examples).keys()
    count.expect("only Append has no example of a call", without == {"Append"}, *without)
    for path in ROOT.glob("proto/zhurnal/v1/*.proto"):
        importlib.import_module(f"zhurnal.v1.{path.stem}_pb2")
    for method, request in examples:
        kind = symbol_database.Default().GetSymbol(f"zhurnal.v1.{method}Request")
        json_format.Parse(request.replace("…", "AAAA"), kind())


def main():
    count = Count()
    check_calls(count)
    check_examples(count)
    with tempfile.TemporaryDirectory() as temporary, Node(pathlib.Path(temporary) / "node") as node:
        sys.path.append(generate_details(pathlib.Path(temporary) / "details"))
        address = f"127.0.0.1:{node.port}"
        hold_second_lesson(node)
        day = programs("A teacher's day")
        for language, topic in (("js", "Проценты"), ("python", "Степени")):
            lines = day[language].count("\n")
            count.expect(f"{language}: a day has at most {LINES_MAX} lines", lines <= LINES_MAX, lines)
            run(count, node, day[language], language, address, f"5А, Математика: {topic}, 4\n")
        marks = marks_on_page(node)
        count.expect("the journal has both lessons", marks[1:] == [("Проценты", 4, 1), ("Степени", 4, 1)], marks)
        for language, text in programs("If a node does not answer, or refuses").items():
            refused = "Урок: такой страницы журнала нет: сначала откройте её\n"
            run(count, node, text, language, f"127.0.0.1:1,{address}", refused)
            restart_late(node)
            run(count, node, text, language, address, refused)
    return count.end()


sys.exit(main())
