"""An export is whole, or it is an error: with any text, on a short disk, and when its source breaks off."""
import csv
import io
import os
import pathlib
import shutil
import sqlite3
import subprocess
import sys
import tempfile
import zipfile

import grpc
import openpyxl

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import CLASS, FIRST_DAY, HEAD, WAIT_S, Count, Node  # noqa: E402
from files import record  # noqa: E402
from relay import Relay  # noqa: E402

CELL_MAX = 32767
count = Count()


def ctl(node, *arguments, who="auditor", kib="unlimited", path=os.environ["PATH"]):
    """A limit on the size of files stands for a short disk."""
    return subprocess.run(
        ["bash", "-c", f"trap '' XFSZ; ulimit -f {kib}; exec \"$@\"", "-", shutil.which("zhurnalctl"), "--endpoint",
         f"127.0.0.1:{node.port}", "--tls", node.data / "tls", "--as", who, *map(str, arguments), "--school",
         str(node.school)], capture_output=True, timeout=WAIT_S, env={**os.environ, "PATH": path})


def teach(node, topic):
    request = node.mark(5)
    request.draft.events[0].lesson_held.topic = topic
    record(node, request)


def cells_of(path):
    """The cells of the workbook, and those of the lessons in the OneRoster set."""
    with zipfile.ZipFile(path) as export:
        book = openpyxl.load_workbook(io.BytesIO(export.read(next(n for n in export.namelist() if ".xlsx" in n))))
        lessons = csv.reader(io.StringIO(export.read("lineItems.csv").decode(), newline=""))
    return [cell for sheet in book for row in sheet.values for cell in row], [cell for row in lessons for cell in row]


def exported(node, form="zip", **more):
    """None after an error that has left no file."""
    path = node.data.parent / "export"
    path.unlink(missing_ok=True)
    if ctl(node, "export", f"--{form}", path, **more).returncode == 1 and not path.exists():
        return None
    try:
        return cells_of(path) if form == "zip" else list(sqlite3.connect(path).iterdump())
    except (SyntaxError, zipfile.BadZipFile, sqlite3.Error) as error:
        return [], [repr(error)]


def short_disk(node):
    for _ in range(9):
        teach(node, "<" * 2000)  # It takes four times as much in XML as in CSV.
    for form, limits in ("zip", (1, 8, 32, 64, 72)), ("sqlite", (4, 100, 400)):
        whole = exported(node, form)
        for kib in limits:
            count.expect(f"{form}, with {kib} KiB for a file", whole and exported(node, form, kib=kib) in (None, whole))


def texts(node):
    for what, topic, in_book, in_set in (
            ("carriage returns", "раз\r\nдва\rтри", None, "раз\nдва\nтри"),
            ("the longest cell", "ю" * CELL_MAX, "ю" * CELL_MAX, None),
            ("signs that XML forbids", "Обыкно\ufffeвенные\uffff", "Обыкновенные", None),
            ("a longer text", "z" * 33000, "z" * (CELL_MAX - 1) + "…", None)):
        teach(node, topic)
        book, lessons = exported(node) or ([], [])
        count.expect(what, (not in_book or in_book in book) and (in_set or topic) in lessons)


class Breaking(Relay):
    def answer(self, method, request, context):
        yield from super().answer(method, request, context)
        if method.endswith("RunReport"):
            context.abort(grpc.StatusCode.UNAVAILABLE, "this node is stopping")


def broken_off(node):
    with Breaking(node) as relay:
        ended = ctl(relay, "report", "hours", f"from={FIRST_DAY}", f"to={FIRST_DAY}", "-o", "xlsx", "--person", HEAD,
                    "--role", "head", who="frontend")
    count.expect("a report that breaks off gives no workbook", b"stopping" in ended.stderr and not ended.stdout)
    here = node.data.parent
    for text, code in ("%PDF-1.4 whole %%EOF", 0), ("%PDF-1.4 that is cut off", 1):
        (here / "chromium").write_text(
            f"#!/bin/sh\nfor a; do case $a in --print-to-pdf=*) echo '{text}' >\"${{a#*=}}\";; esac; done\n")
        (here / "chromium").chmod(0o700)
        ended = ctl(node, "print", "list", CLASS, "-o", here / "page.pdf", path=f"{here}:{os.environ['PATH']}")
        count.expect(f"the browser writes {text}",
                     ended.returncode == code and "whole" in (here / "page.pdf").read_text(), ended.stderr)


with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data") as only:
    for check in short_disk, broken_off, texts:
        check(only)
sys.exit(count.end())
