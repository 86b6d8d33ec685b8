"""Slow readers, a full node and a crowd of watches trouble nobody else, and each refusal says what it is."""
import contextlib
import os
import pathlib
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import HEAD, PUPIL, TEACHER, WAIT_S, Count, Node, entry_pb2, journal_pb2  # noqa: E402
from cluster import await_leader, found, wait_for  # noqa: E402
from files import MIB, OTHER_PARENT, PARENT, content, found_school, give  # noqa: E402
from test_portal import Portal  # noqa: E402
from transfers import ask, begin, path_of  # noqa: E402

UPLOAD = "/api/files/ROLE_SUBJECT_TEACHER"
# As in docs/limits.md.
FILES_OF_PERSON, WATCHES_OF_CERTIFICATE = 5, 100
count = Count()


def copies(portal):
    """How many files without a name the portal holds."""
    held = set()
    for link in pathlib.Path(f"/proc/{portal.process.pid}/fd").iterdir():
        with contextlib.suppress(FileNotFoundError):
            if (stat := os.stat(link)).st_nlink == 0 and stat.st_size > MIB:
                held.add(stat.st_ino)
    return len(held)


def slow_readers(node, portal, teacher, parent):
    large, small = [content(seed, 9 * MIB) for seed in (1, 2)], content(3)
    give(node, *large, small)
    readers = [teacher, portal.signed_in(HEAD, "head"), portal.signed_in(PUPIL, "pupil")] * FILES_OF_PERSON
    with contextlib.ExitStack() as stack:
        slow = [stack.enter_context(begin(reader, path_of(large[i % 2]))).getresponse()
                for i, reader in enumerate(readers)]
        count.expect("fifteen slow downloads are served", {each.status for each in slow} == {200})
        count.expect("from one copy of each file", copies(portal) == 2)
        count.expect("an upload passes, also beside the teacher's own downloads",
                     ask(teacher, UPLOAD, content(4)).status == 200)
        count.expect("so does another download", ask(parent, path_of(small)).body == small)
        count.expect("a copy gives nobody else the file",
                     ask(portal.signed_in(OTHER_PARENT, "other"), path_of(large[0]), Range="bytes=1-").status == 404)
        count.expect("the slow reader gets all", slow[1].read() == large[1])
    count.expect("no copy outlives its readers", wait_for(lambda: copies(portal) == 0))


def parts(node, parent):
    data = content(5, 1000)
    give(node, data)
    tag = ask(parent, path_of(data)).headers.get("ETag", "")
    for asked, first, last in (("400-", 400, 999), ("0-0", 0, 0), ("-10", 990, 999), ("-5000", 0, 999),
                               ("999-" + "9" * 30, 999, 999)):
        answer = ask(parent, path_of(data), **{"Range": f"bytes={asked}", "If-Range": tag})
        count.expect(f"the bytes {asked}", (answer.status, answer.headers["Content-Range"], answer.body) ==
                     (206, f"bytes {first}-{last}/1000", data[first:last + 1]))
    for asked in "1000-", "-0", "9" * 30 + "-":
        answer = ask(parent, path_of(data), Range=f"bytes={asked}")
        count.expect(f"the bytes {asked} are refused",
                     (answer.status, answer.headers["Content-Range"]) == (416, "bytes */1000") and "ru" in answer.error)
    for headers in [{"Range": "bytes=5-", "If-Range": '"other"'},
                    *({"Range": each} for each in ("bytes=5-2", "bytes=-", "bytes=1-2,4-5", "bytes=--1", "lines=1-"))]:
        answer = ask(parent, path_of(data), **headers)
        count.expect(f"{headers} gives the whole file", (answer.status, answer.body) == (200, data))


def refusals(teacher):
    with contextlib.ExitStack() as stack:
        def is_refused():
            stack.enter_context(begin(teacher, UPLOAD, content(6), **{"Content-Length": str(MIB)}))
            answer = ask(teacher, UPLOAD, content(6))
            return answer if answer.status == 429 else None
        error = wait_for(is_refused).error
    count.expect("too many uploads are told to wait", error.get("code") == 8 and error["retryMs"] and error["ru"])
    for status, answer in ((413, ask(teacher, UPLOAD, bytes(10 * MIB + 1))),
                           (401, ask(teacher, UPLOAD, content(6), Cookie=""))):
        count.expect(f"a large body's {status} has JSON", answer.status == status and "ru" in answer.error)


def watches(node, teacher):
    def status():
        with begin(teacher, "/api/JournalService/WatchChanges", "{}") as connection:
            answer = connection.getresponse()
            return answer.status, answer.headers["Retry-After"]
    request = journal_pb2.WatchChangesRequest(actor=entry_pb2.Actor(person=HEAD), school=node.school)
    with node.channel("frontend") as channel:
        start = channel.unary_stream("/zhurnal.v1.JournalService/WatchChanges")
        crowd = [start(request.SerializeToString(), timeout=WAIT_S) for _ in range(WATCHES_OF_CERTIFICATE)]
        for watch in crowd:
            watch.initial_metadata()
        count.expect("a watch that the node refuses is a 429", status() == (429, "30"))
    count.expect("and is taken when there is room", wait_for(lambda: status()[0] == 200))


def fill(stack, node):
    """Leaves the school's files less than the last GiB. False: only root can."""
    place = node.data / "files" / str(node.school)
    place.mkdir(parents=True, exist_ok=True)
    if subprocess.run(["mount", "-t", "tmpfs", "-o", "size=1m", "none", place], capture_output=True).returncode != 0:
        return False
    return stack.callback(subprocess.run, ["umount", "--lazy", place], check=True)


def full_node(here):
    with contextlib.ExitStack() as stack:
        nodes = [stack.enter_context(node) for node in found(here)]
        found_school(await_leader(nodes))
        teacher = stack.enter_context(Portal(nodes[0], here, others=nodes[1:])).signed_in(TEACHER, "teacher")

        def upload(seed):
            """An election may delay it."""
            return wait_for(lambda: (status := ask(teacher, UPLOAD, content(seed)).status) < 500 and status)
        for seed, node in enumerate(nodes, 10):  # The portal begins with any node.
            with contextlib.ExitStack() as disk:
                if not fill(disk, node):
                    print("skipped: a full node, because only root can mount a disk")
                    return
                count.expect(f"an upload passes while {node.id} is full", upload(seed) == 200)
        fill(stack, nodes[0])
        (here / "photo").write_bytes(content(8))
        put = ["zhurnalctl", "--endpoint", ",".join(f"127.0.0.1:{node.port}" for node in nodes), "--tls", here / "tls",
               "--as", "frontend", "files", "put", here / "photo", "--school", "77", "--person", str(TEACHER)]
        count.expect("also from the command line", subprocess.run(put, capture_output=True).returncode == 0)
        nodes[2].kill()
        count.expect("without room on a majority the teacher hears so, also if a node is off", upload(9) == 409)


with tempfile.TemporaryDirectory() as directory:
    with Node(f"{directory}/data", empty=True) as only:
        found_school(only)
        with Portal(only, directory) as site:
            browsers = site.signed_in(TEACHER, "teacher"), site.signed_in(PARENT, "parent")
            slow_readers(only, site, *browsers)
            parts(only, browsers[1])
            refusals(browsers[0])
            watches(only, browsers[0])
            site.process.terminate()
            count.expect("nothing is left that keeps the portal from stopping", site.process.wait(WAIT_S) == 0)
    full_node(pathlib.Path(directory))
sys.exit(count.end())
