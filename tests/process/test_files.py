"""Files of homework on three real nodes: uploads, rights, lost and damaged copies, the quota, deletion and expiry."""
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
import clocks  # noqa: E402
from alone import FIRST_DAY, TEACHER, Count, refused, school_pb2  # noqa: E402
from cluster import Member, agree, await_leader, found, free_ports, kill_all, member, wait_for  # noqa: E402
import files  # noqa: E402
from files import MIB, content, copies, digest, get, give, holds, put, put_once  # noqa: E402

Code = grpc.StatusCode
QUOTA_MIB = 24
SETTINGS = f"[files]\nquota_mib = {QUOTA_MIB}\n"
LARGEST, SMALL = content(1, 10 * MIB), content(2)
count = Count()


def all_hold(nodes, *each):
    return wait_for(lambda: all(holds(node, data) for node in nodes for data in each))


def is_up(node):
    return wait_for(lambda: node.status().files.compared)


def uploads(nodes):
    answer = put(nodes[0], LARGEST, piece=10 * MIB)
    count.expect("10 MiB in one message are taken", (answer.sha256, answer.size) == (digest(LARGEST), 10 * MIB))
    count.expect("a majority has the file at the answer", sum(holds(node, LARGEST) for node in nodes) >= 2)
    count.expect_refused("before its homework nobody reads it", Code.NOT_FOUND, "no homework",
                         refused(get, nodes[0], LARGEST, TEACHER))
    put(nodes[1], SMALL, piece=999)
    files.set_homework(nodes[2], LARGEST, SMALL)
    count.expect("a parent reads at each node",
                 all(get(node, data) == data for node in nodes for data in (LARGEST, SMALL)))
    count.expect("all nodes get a copy", all_hold(nodes, LARGEST, SMALL))
    count.expect("a parent of another class gets the answer for a file that does not exist",
                 refused(get, nodes[0], SMALL, files.OTHER_PARENT) == refused(get, nodes[0], b"none")
                 and refused(get, nodes[0], b"none")[0] == Code.NOT_FOUND)
    files.set_homework(nodes[0], b"never uploaded")
    count.expect_refused("an attachment without an upload is valid", Code.FAILED_PRECONDITION, "not uploaded",
                         refused(get, nodes[0], b"never uploaded"))


def wrong_uploads(node):
    def tried(data, **fields):
        return refused(lambda: put(node, data, **fields))
    invalid = Code.INVALID_ARGUMENT
    count.expect_refused("one byte too many is refused by its size", invalid, "10 MiB", tried(b"x", size=10 * MIB + 1))
    count.expect_refused("an empty file", invalid, "at least 1 byte", tried(b""))
    count.expect_refused("too few bytes", invalid, "as many bytes", tried(b"abc", size=4))
    count.expect_refused("too many bytes", invalid, "as many bytes", tried(b"abc", size=2, piece=1))
    count.expect_refused("another hash", invalid, "sha256", tried(b"abc", sha256=digest(SMALL)))
    count.expect_refused("another school", Code.PERMISSION_DENIED, "not for school", tried(b"abc", school=78))
    count.expect_refused("a parent who names no role", Code.PERMISSION_DENIED, "must name that role",
                         tried(b"abc", person=files.PARENT))
    count.expect_refused("a stranger", Code.PERMISSION_DENIED, "", tried(b"abc", person=999))
    count.expect("a refused upload leaves nothing", not copies(node, b"abc"))
    request = node.request(TEACHER, school_pb2.ROLE_SUBJECT_TEACHER)
    stored = request.draft.events.add(day=FIRST_DAY).file_stored
    stored.sha256, stored.size, stored.uploader, stored.quota_bytes = digest(SMALL), 1, TEACHER, 1 << 40
    count.expect("a client cannot record an upload", refused(files.record, node, request)[0] == Code.PERMISSION_DENIED)


def healing(nodes):
    first, second, third = nodes
    for node in (first, second):
        files.damage(copies(node, SMALL)[0])
    count.expect("a read of a damaged copy is served from the one good copy", get(first, SMALL) == SMALL)
    count.expect("and mends it", holds(first, SMALL))
    count.expect("the scan mends a copy that nobody reads", all_hold([second], SMALL))
    lost = content(3)
    give(first, lost)
    assert all_hold(nodes, lost)
    for node in nodes:
        node.kill()
        files.damage(copies(node, lost)[0])
    for node in nodes:
        node.start()
    assert wait_for(lambda: get(first, SMALL)) and wait_for(lambda: agree(nodes))
    count.expect_refused("damaged bytes are never sent", Code.UNAVAILABLE, "damaged",
                         refused(files.get_once, first, lost))
    assert wait_for(lambda: first.status().files.unfetched == 1)
    said = subprocess.run(["zhurnalctl", "--endpoint", f"127.0.0.1:{first.port}", "--tls", first.tls, "status"],
                          capture_output=True, text=True, check=False)
    count.expect("status names the lost file", said.returncode == 1 and digest(lost).hex() in said.stdout + said.stderr)
    put(third, lost)
    count.expect("a new upload mends all copies", all_hold(nodes, lost))


def losses(nodes):
    for i, off in enumerate(nodes):
        others = [node for node in nodes if node is not off]
        data = content(10 + i)
        off.kill()
        give(others[0], data)
        count.expect(f"without {off.id} files are read and uploaded",
                     all(get(node, each) == each for node in others for each in (data, SMALL)))
        shutil.rmtree(off.data / "files")
        off.start()
        count.expect(f"{off.id} fetches all that it lacks", all_hold([off], data, SMALL, LARGEST))


def no_majority(nodes):
    leader = await_leader(nodes)
    others = [node for node in nodes if node is not leader]
    data = content(20)
    assert wait_for(lambda: agree(nodes))
    # The log still has its majority, so only the files can refuse.
    for node in others:
        node.kill()
        (node.data / "files").rename(node.data / "aside")
        (node.data / "files").touch()
        node.start()
    files.set_homework(leader, data)
    assert all(is_up(node) for node in others)
    count.expect_refused("one copy is not acknowledged", Code.UNAVAILABLE, "no majority",
                         refused(put_once, leader, data))
    count.expect_refused("and is not served", Code.FAILED_PRECONDITION, "not uploaded", refused(get, leader, data))
    for node in others:
        node.kill()
        (node.data / "files").unlink()
        (node.data / "aside").rename(node.data / "files")
    count.expect_refused("nor is it when the others are off", Code.UNAVAILABLE, "no majority",
                         refused(put_once, leader, data))
    for node in others:
        node.start()
    assert all(is_up(node) for node in nodes)


def last_gib(nodes):
    """Two nodes keep the school's files on a disk with 1 GiB and 2 MiB."""
    places = [node.data / "files" / str(node.school) for node in nodes[:2]]
    mount = ["mount", "-t", "tmpfs", "-o", "size=1026m", "none"]
    mounted = [place for place in places if subprocess.run([*mount, place], capture_output=True).returncode == 0]
    try:
        if mounted != places:
            print("skipped: the last GiB, because only root can mount a disk")
            return
        for node, word in ((nodes[0], "nearly full"), (nodes[2], "no majority")):
            count.expect_refused("an upload leaves the last GiB", Code.FAILED_PRECONDITION, word,
                                 refused(put, node, content(21, 3 * MIB)))
        count.expect("a node without room still serves a file", get(nodes[0], LARGEST) == LARGEST)
        count.expect("no copy has taken from it", not any(copies(node, LARGEST) for node in nodes[:2]))
        count.expect("marks are still recorded", files.record(nodes[0], nodes[0].mark(5)))
    finally:
        for place in mounted:
            subprocess.run(["umount", "--lazy", place], check=True)


def quota_and_deletion(nodes):
    second, third = content(30, 10 * MIB), content(31, 4 * MIB)
    give(nodes[0], second)
    for node in nodes:
        count.expect_refused("the quota", Code.FAILED_PRECONDITION, "quota_mib", refused(put, node, third))
    count.expect("a file that the school has needs no room", put(nodes[1], second).size == len(second))
    use = files.listed(nodes[2])
    count.expect("the head sees the use", use.quota_bytes == QUOTA_MIB * MIB
                 and use.used_bytes == sum(file.size for file in use.files) > 20 * MIB)
    assert all_hold(nodes, second)
    off, others = nodes[2], nodes[:2]
    off.kill()
    files.delete(others[0], second)
    count.expect_refused("a deleted file is gone at once", Code.FAILED_PRECONDITION, "deleted",
                         refused(get, others[1], second))
    count.expect("also from the disks", wait_for(lambda: not any(copies(node, second) for node in others)))
    off.start()
    count.expect("a node that was off removes it too", wait_for(lambda: not copies(off, second)))
    count.expect("and brings it back to nobody", is_up(off) and not any(copies(node, second) for node in nodes))
    give(nodes[0], third)
    files.delete(nodes[0], third)
    give(nodes[1], third)
    count.expect("a deleted file can be given again", get(nodes[2], third) == third and all_hold(nodes, third))


def replacement(here, nodes):
    """Each of the three is replaced, so the last members have only what they have fetched."""
    for old, id in zip(list(nodes), ("b1", "b2", "b3")):
        new = Member(here, id, free_ports(1)[0])
        new.configure()
        with new.config.open("a", encoding="utf-8") as config:
            config.write("".join(f"join = 127.0.0.1:{node.port}\n" for node in nodes) + SETTINGS)
        nodes.append(new)
        new.start()
        code, said = member(nodes[:-1], "replace", old.id, "--with", f"{id}=127.0.0.1:{new.port}", "--why", "test")
        if "could not fetch" in said:  # One attempt has failed. The operator is told to wait for the next.
            wait_for(lambda: holds(new, LARGEST) and holds(new, SMALL))
        count.expect(f"{id} has the files when {old.id} is replaced",
                     code == 0 and holds(new, LARGEST) and holds(new, SMALL), said)
        old.__exit__()
        nodes.remove(old)
    count.expect("the files survive", all(get(node, LARGEST) == LARGEST for node in nodes))


def start_later(nodes, days):
    for node in nodes:
        node.environment = {**os.environ, **clocks.moved(f"+{days}d"), "NO_FAKE_STAT": "1"}
        node.start()


def expiry(nodes):
    unnamed, voided, named_late = content(40), content(41), content(42)
    stray = nodes[0].data / "files" / str(nodes[0].school) / digest(b"stray").hex()
    stray.write_bytes(b"stray")
    put(nodes[0], unnamed)
    put(nodes[0], named_late)
    files.void(nodes[0], give(nodes[0], voided))
    assert all_hold(nodes, unnamed, voided, named_late) and wait_for(lambda: agree(nodes))
    behind, others = nodes[0], nodes[1:]
    kill_all(nodes)
    start_later(others, 29)
    assert all(is_up(node) for node in others)
    files.set_homework(others[0], named_late)
    count.expect("an upload waits 29 days for its entry", get(others[1], named_late) == named_late)
    kill_all(others)
    start_later([behind], 31)
    assert wait_for(lambda: behind.status().uptime_ms > 2000)
    count.expect("a node that is behind deletes nothing",
                 stray.exists() and all(holds(behind, data) for data in (unnamed, voided, named_late)))
    start_later(others, 31)
    assert all(is_up(node) for node in nodes)
    files.record(behind, behind.mark(5))
    count.expect("files that nothing needs go after 30 days",
                 wait_for(lambda: not any(copies(node, data) for node in nodes for data in (unnamed, voided))))
    count.expect("so does a copy that the log never named", wait_for(lambda: not stray.exists()))
    count.expect("the others stay", all(holds(node, data) for node in nodes for data in (named_late, SMALL)))


def old_level(here):
    here.mkdir()
    with found(here, ids=("a1",), level=9)[0] as node:
        await_leader([node])
        files.found_school(node)
        count.expect_refused("below level 10 the answer says what to do", Code.FAILED_PRECONDITION, "level raise",
                             refused(put, node, SMALL))


def main():
    with tempfile.TemporaryDirectory() as directory:
        here = pathlib.Path(directory)
        nodes = found(here, settings=SETTINGS)
        try:
            files.found_school(await_leader(nodes))
            uploads(nodes)
            wrong_uploads(nodes[0])
            healing(nodes)
            losses(nodes)
            no_majority(nodes)
            last_gib(nodes)
            quota_and_deletion(nodes)
            replacement(here, nodes)
            expiry(nodes)
            count.expect("the nodes stop in order", [node.stop() for node in nodes] == [0, 0, 0])
        except BaseException:
            for node in nodes:
                print(node.id, *pathlib.Path(node.errors.name).read_text(encoding="utf-8").splitlines()[-8:], sep="\n")
            raise
        finally:
            for node in nodes:
                node.__exit__()
        old_level(here / "old")
    return count.end()


sys.exit(main())
