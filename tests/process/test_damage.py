"""Damaged files. The node names the damaged index and what to do, ends with the exit code that systemd does not
restart, changes nothing, and keeps views that are intact."""
import os
import pathlib
import re
import shutil
import struct
import subprocess
import sys
import tempfile

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import PAGE as GET_PAGE
from alone import PAGE_ID, TEACHER, WAIT_S, Count, Node, append, call, refused
from alone import page_pb2, school_pb2
from cluster import wait_for

PAGE = 4096
ENTRIES = 30000  # More than a node reads of its log when it starts.
DAMAGED = 5000
ADVICE = "stays stopped"
ROW_NODE = b"\x11"


def start_and_end(data):
    """Starts a node that ends by itself. Returns its exit code and its output."""
    ended = subprocess.run(["zhurnald", "--data", str(data), "--listen", "127.0.0.1:0"],
                           capture_output=True, text=True, timeout=WAIT_S, check=False)
    return ended.returncode, ended.stderr


def damage(data, index):
    """Flips a bit in every copy that LMDB has of the record at index."""
    path = data / "log" / "data.mdb"
    content = bytearray(path.read_bytes())
    head = struct.pack(">Q", index) + bytes([1, 1, 0, 0])
    at = content.find(head)
    while at >= 0:
        content[at + 60] ^= 1
        at = content.find(head, at + 1)
    path.write_bytes(content)


def make_long(data):
    """Makes the data directory of a node with a long log. Most of it is not applied yet."""
    with Node(data) as node:
        school = node.school
        node.stop()
    subprocess.run(["long_log", data / "log", str(school), str(ENTRIES)], check=True)


def in_the_middle(count, data):
    make_long(data)
    damage(data, DAMAGED)
    code, said = start_and_end(data)
    count.expect("a damaged record in the middle ends the node with exit code 1", code == 1, code)
    count.expect("the index is named", f"does not verify at index {DAMAGED}." in said, said)
    count.expect("the message says what to do", ADVICE in said)
    count.expect("the views are not dropped", "views are damaged" not in said)
    code, said = start_and_end(data)
    count.expect("the views end before the damaged record", f"applied={DAMAGED - 1} " in said, said)
    count.expect("the next start reports the same damage",
                 code == 1 and f"does not verify at index {DAMAGED}." in said, code)


def at_the_end(count, data):
    make_long(data)
    with Node(data) as node:  # Its first write puts all records into the database.
        append(node.channel("frontend"), node.mark(5))
        node.stop()
    damage(data, ENTRIES - 10)
    with Node(data) as node:
        append(node.channel("frontend"), node.mark(5))
        count.expect("with a damaged record near the end that is applied, the node goes on, and status names it",
                     wait_for(lambda: node.status().groups[0].damaged_index == ENTRIES - 10))
        node.stop()


def no_write_ahead_file(count, data):
    with Node(data) as node:
        node.stop()
    (data / "log" / "ahead").unlink()
    code, said = start_and_end(data)
    count.expect("without the write-ahead file, the node does not start", code == 1, code)
    count.expect("the message names the file", "log/ahead is missing" in said and ADVICE in said, said)


def cut_short(count, data):
    make_long(data)
    path = data / "log" / "data.mdb"
    size = path.stat().st_size - 100 * PAGE
    with open(path, "r+b") as file:
        file.truncate(size)
    code, said = start_and_end(data)
    count.expect("with a truncated log, the node does not start", code == 1, code)
    count.expect("the message names the cause and what to do", "cut short" in said and ADVICE in said, said)
    count.expect("the truncated log is not changed", path.stat().st_size == size)


def views_cut_short(count, data):
    make_long(data)
    with Node(data) as node:
        last = append(node.channel("frontend"), node.mark(5)).index
        node.stop()
    path = data / "views" / "1" / "data.mdb"
    with open(path, "r+b") as file:
        file.truncate(64 * PAGE)  # Not half of it: most of the file is a reserve.
    with Node(data) as node:
        index = append(node.channel("frontend"), node.mark(5)).index
        count.expect("truncated views are rebuilt", index > last, index)
        node.stop()
    said = pathlib.Path(f"{data}.log").read_text(encoding="utf-8").split("the node starts")[-1]
    count.expect("the log says when the rebuild begins, why, and when it ends",
                 re.search('reason="they were damaged".*views are being rebuilt.*views are rebuilt', said, re.S), said)


def read_mark(node):
    request = page_pb2.GetPageRequest(school=node.school, page=PAGE_ID)
    request.actor.person, request.actor.role = TEACHER, school_pb2.ROLE_SUBJECT_TEACHER
    page = call(node.channel("frontend"), GET_PAGE, request)
    return page_pb2.GetPageResponse.FromString(page).lessons[0].marks[0].mark.number


def flip_facts(data, school, about, kind=b"."):
    """Flips a bit in rows of facts. Such a row stands behind its key (journal/facts/facts.h)."""
    key = re.compile(re.escape(struct.pack(">Q", school)) + kind + about + b".{8}", re.S)
    with open(data / "views" / "1" / "data.mdb", "r+b") as file:
        for found in key.finditer(file.read()):
            at = found.end() + 8
            file.seek(at)
            file.write(bytes([found.string[at] ^ 1]))


def flipped_mark(count, data):
    with Node(data) as node:
        append(node.channel("frontend"), node.mark(3))
        count.expect("a mark is read as it was set", read_mark(node) == 3)
        flip_facts(data, node.school, about=re.escape(struct.pack(">Q", PAGE_ID)))
        code, _ = refused(read_mark, node)
        count.expect("a page with a flipped bit is not shown, and the caller may try again",
                     code == grpc.StatusCode.UNAVAILABLE, code)
        count.expect("the node ends by the exit code that starts it again",
                     node.process.wait(WAIT_S) == 3, node.process.returncode)
    count.expect("it says why", "a row of the views is damaged" in open(f"{data}.log").read())
    with Node(data) as node:
        node.await_applied()
        count.expect("the next start computes the mark from the log again", read_mark(node) == 3)


def unreadable_views(count, data):
    """A page behind the end of the file is like one that the disk does not read."""
    with Node(data) as node:
        append(node.channel("frontend"), node.mark(3))
        os.truncate(data / "views" / "1" / "data.mdb", 2 * PAGE)
        refused(read_mark, node)
        count.expect("a page of the views cannot be read: the node ends by the exit code that starts it again",
                     node.process.wait(WAIT_S) == 3, node.process.returncode)
    with Node(data) as node:
        node.await_applied()
        count.expect("the next start rebuilds the views", read_mark(node) == 3)


def flipped_member(count, data):
    """The row that says which data directory the node has. It is read before the node starts."""
    with Node(data) as node:
        node.stop()
    own = re.search(r"node=(\w{16})", pathlib.Path(f"{data}.log").read_text(encoding="utf-8"))[1]
    flip_facts(data, 0, kind=ROW_NODE, about=re.escape(bytes.fromhex(own)))
    code, said = start_and_end(data)
    count.expect("with a flipped bit in the row of the node, it ends by the exit code that starts it again",
                 code == 3, said)
    with Node(data) as node:
        count.expect("the next start takes entries", append(node.channel("frontend"), node.mark(5)).index > 0)
    said = pathlib.Path(f"{data}.log").read_text(encoding="utf-8")
    count.expect("it has rebuilt the views for that", 'reason="they were damaged"' in said, said)


def disk_that_fails(count, data):
    """It may fail for some seconds only, so systemd must go on starting the node. A directory in the place of a file
    cannot be opened either."""
    with Node(data) as node:
        node.stop()
    for name in ("lock", "state"):
        (data / name).rename(data / "kept")
        (data / name).mkdir()
        code, said = start_and_end(data)
        count.expect(f"a disk that fails at the start, at {name}: the exit code starts the node again", code == 3, said)
        (data / name).rmdir()
        (data / "kept").rename(data / name)
    with Node(data) as node:
        count.expect("when the disk works again, the node starts", append(node.channel("frontend"), node.mark(5)).index)


def restored_state(count, data):
    with Node(data) as node:
        append(node.channel("frontend"), node.mark(5))
        node.stop()
    shutil.copy(data / "state", data.parent / "yesterday")
    with Node(data) as node:
        append(node.channel("frontend"), node.mark(5))
        node.stop()
    shutil.copy(data.parent / "yesterday", data / "state")
    code, said = start_and_end(data)
    count.expect("with an old copy of `state`, the node does not start", code == 1, code)
    count.expect("the message names the cause and what to do", "copied or restored" in said and ADVICE in said, said)


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as here:
        for case in (in_the_middle, at_the_end, no_write_ahead_file, cut_short, views_cut_short, flipped_mark,
                     flipped_member, unreadable_views, disk_that_fails, restored_state):
            case(count, pathlib.Path(here) / case.__name__)
    return count.end()


sys.exit(main())
