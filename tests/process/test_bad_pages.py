"""Faults in the pages of LMDB that no checksum of a row shows. A member ends with exit code 3 and heals by itself. It
never shows a wrong page, never gives a wrong verdict, and never starts again without end."""
import os
import pathlib
import signal
import struct
import sys
import tempfile

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import PAGE as GET_PAGE  # noqa: E402
from alone import PAGE_ID, TEACHER, WAIT_S, Count, Node, append, call, page_pb2, refused, school_pb2  # noqa: E402
from cluster import agree, found, wait_for  # noqa: E402
from damaged import START_AGAIN, Around, follower_of, restart  # noqa: E402
from preloads import preload  # noqa: E402

PAGE, MARKS = 4096, 300
BRANCH, LEAF = 1, 2
DROPPED = 'the views are dropped, and are rebuilt from the log: reason="they were damaged"'


class Database:
    """The file of LMDB as it is at this moment. storage/pages.c has the layout."""

    def __init__(self, directory):
        self.path = directory / "data.mdb"
        self.content = self.path.read_bytes()
        self.meta = max((0, PAGE), key=lambda at: self.number("Q", at + 144))
        self.free_root = self.number("Q", self.meta + 80)

    def number(self, form, at):
        return struct.unpack_from(form, self.content, at)[0]

    def page(self, number):
        return self.content[number * PAGE:(number + 1) * PAGE]

    def nodes(self, page):
        """Returns the place and the key of each node."""
        begin = page * PAGE
        places = [begin + self.number("H", at) for at in range(begin + 16, begin + self.number("H", begin + 12), 2)]
        return [(at, self.content[at + 8:at + 8 + self.number("H", at + 6)]) for at in places]

    def root(self, table):
        at = next(at for at, name in self.nodes(self.number("Q", self.meta + 128)) if name == table)
        return self.number("Q", at + 8 + len(table) + 40)

    def leaves(self, page):
        if self.number("H", page * PAGE + 10) == LEAF:
            return [page]
        return [leaf for at, _ in self.nodes(page) for leaf in self.leaves(self.number("I", at))]

    def write(self, at, content):
        with open(self.path, "r+b") as file:
            file.seek(at)
            file.write(content)

    def flip(self, at, bit=0):
        self.write(at, bytes([self.content[at] ^ 1 << bit]))


def views_of(node):
    return Database(node.data / "views" / "1")


def lose_a_write(node):
    """The newest leaf of the facts lacks its last row, as it did before that was written."""
    views = views_of(node)
    at = views.leaves(views.root(b"facts"))[-1] * PAGE + 12
    views.write(at, struct.pack("H", views.number("H", at) - 2))


def flip_a_key_of_a_branch(node):
    """The rows stay as they are, so a scan sees nothing. Searches for entry ids come to the wrong leaf."""
    views = views_of(node)
    root = views.root(b"entries")
    assert views.number("H", root * PAGE + 10) == BRANCH
    views.flip(views.nodes(root)[1][0] + 8 + 8, 7)


def flip_the_free_list(database):
    """The first free page gets the number of its neighbour. That is in range, and mostly keeps the order."""
    database.flip(database.nodes(database.free_root)[-1][0] + 8 + 8 + 8)


def page_of(node):
    request = page_pb2.GetPageRequest(school=node.school, page=PAGE_ID)
    request.actor.person, request.actor.role = TEACHER, school_pb2.ROLE_SUBJECT_TEACHER
    return page_pb2.GetPageResponse.FromString(call(node.channel("frontend"), GET_PAGE, request)).lessons


def ends_to_start_again(node):
    return node.process.wait(WAIT_S) == START_AGAIN


def said(node, words):
    return words in pathlib.Path(node.errors.name).read_text(encoding="utf-8")


def fill(node):
    """Returns each request with its index."""
    channel = node.channel("frontend")
    return [(request, append(channel, request).index) for request in (node.mark(2 + i % 4) for i in range(MARKS))]


def wrong_branch(count, data, recorded):
    with Node(data) as node:
        node.stop()
    flip_a_key_of_a_branch(node)
    with Node(data) as node:
        channel = node.channel("frontend")
        answers = []
        code, _ = refused(lambda: answers.extend(append(channel, request).index for request, _ in recorded))
        right = [index for _, index in recorded[:len(answers)]]
        count.expect("a bit in a branch: no entry is taken for a new one, and the caller may try again",
                     code == grpc.StatusCode.UNAVAILABLE and answers == right, code)
        count.expect("a bit in a branch: the node ends to be started again", ends_to_start_again(node))


def lost_write_at_rest(count, data, page):
    with Node(data) as node:
        count.expect("the next start shows the right page", wait_for(lambda: page_of(node) == page))
        node.stop()
    lose_a_write(node)
    with Node(data) as node:
        code, why = refused(page_of, node)
        count.expect("a write was lost before the start: no page is shown", code != grpc.StatusCode.OK, code, why)
        count.expect("a write was lost before the start: the node ends to be started again", ends_to_start_again(node))


def lost_write_while_running(count, data, page):
    with Node(data) as node:
        count.expect("the next start shows the right page", wait_for(lambda: page_of(node) == page))
        append(node.channel("frontend"), node.persons([4000]))
        lose_a_write(node)
        count.expect("a write is lost while the node runs: it ends, though nobody reads", ends_to_start_again(node))


def free_list_of_views(count, data, page):
    with Node(data) as node:
        count.expect("the next start shows the right page", wait_for(lambda: page_of(node) == page))
        node.stop()
    flip_the_free_list(views_of(node))
    os.truncate(node.errors.name, 0)
    with Node(data) as node:
        count.expect("a bit in the free list of the views: they are rebuilt",
                     wait_for(lambda: said(node, DROPPED) and page_of(node) == page))


def full_disk_under_the_lock_file(count, data):
    """On btrfs a page of a map that finds no room gives the same signal as one behind the end of its file."""
    for database in "log", "views/1":
        with Node(data) as node:
            index = append(node.channel("frontend"), node.mark(5)).index
            os.truncate(data / database / "lock.mdb", 0)
            count.expect(f"no room for {database}/lock.mdb: the node ends to be started again",
                         ends_to_start_again(node))
            count.expect("it says that the disk is full", said(node, f"{database}/lock.mdb: the disk is full"))
            count.expect("it blames nothing", not (data / "log" / "unreadable").exists() and views_of(node))
        with Node(data) as node:
            count.expect("the next start goes on", append(node.channel("frontend"), node.mark(5)).index > index)


def alone(count, data):
    with Node(data) as node:
        recorded = fill(node)
        page = page_of(node)
    wrong_branch(count, data, recorded)
    lost_write_at_rest(count, data, page)
    lost_write_while_running(count, data, page)
    free_list_of_views(count, data, page)
    full_disk_under_the_lock_file(count, data)


def gets_its_log_back(count, what, nodes, node, words):
    with Around(nodes):
        count.expect(f"{what}: the node says so, and gives its log up",
                     wait_for(lambda: node.said(words)
                              and node.said("has lost data and takes no part in the cluster until")))
        count.expect(f"{what}: it takes part again",
                     wait_for(lambda: not node.group().refill and node.group().applied_index))
    count.expect(f"{what}: all digests are equal", wait_for(lambda: agree(nodes)))
    node.errors.truncate(0)


def free_list_of_the_log(count, nodes, node):
    node.stop()
    flip_the_free_list(Database(node.data / "log"))
    node.start()
    gets_its_log_back(count, "a bit in the free list of the log", nodes, node, "the list of free pages in")


def crash_in_a_write(count, nodes, node):
    """tests/process/crash.c ends the node inside its first write transaction, which is one of the log."""
    mark, tried = (node.data / "log" / name for name in ("unreadable", "tried"))
    crashing = dict(os.environ, LD_PRELOAD=preload("crash.so"),
                    ASAN_OPTIONS="verify_asan_link_order=0")

    def crash(number):
        node.environment = dict(crashing, ZHURNAL_CRASH=str(int(number)))
        node.start()
        node.environment = None
        return node.process.wait(WAIT_S)

    node.stop()
    count.expect("kills inside a write transaction do not count",
                 all(crash(signal.SIGKILL) == -signal.SIGKILL for _ in range(3)) and not mark.exists())
    for number in signal.SIGSEGV, signal.SIGABRT:
        count.expect(f"{number.name} inside a write transaction: the node ends to be started again",
                     crash(number) == START_AGAIN and mark.exists())
        node.start()
        count.expect("a start that fills LMDB keeps the log, and forgets the crash",
                     wait_for(lambda: agree(nodes)) and not node.said("has lost data") and not tried.exists())
        node.stop()
    ends = [crash(number) for number in (signal.SIGSEGV, signal.SIGKILL, signal.SIGABRT)]
    count.expect("two crashes with a kill in between", ends == [START_AGAIN, -signal.SIGKILL, START_AGAIN], ends)
    node.start()
    gets_its_log_back(count, "the second crash", nodes, node, "crashed twice in a row while using it")


def member(count, here):
    nodes = found(here)
    with nodes[0], nodes[1], nodes[2]:
        wait_for(lambda: all(node.group().leader for node in nodes))
        nodes[0].found_school()
        node = follower_of(nodes)
        restart(nodes, node)
        free_list_of_the_log(count, nodes, node)
        crash_in_a_write(count, nodes, node)


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as here:
        alone(count, pathlib.Path(here) / "alone")
        member(count, pathlib.Path(here))
    return count.end()


sys.exit(main())
