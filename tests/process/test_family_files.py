"""The files of families on three real nodes: uploads, limits, readers, the quota, backups, a restore and a recovery."""
import contextlib
import json
import pathlib
import sys
import tempfile

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import DEPUTY, HEAD, PUPIL, SECOND_PUPIL, SECRETARY, TEACHER, YEAR, Count, call, refused  # noqa: E402
from auditing import caller, output  # noqa: E402
from byte_search import search  # noqa: E402
from cluster import Member, agree, await_leader, found, free_ports, kill_all, member, wait_for  # noqa: E402
import files  # noqa: E402
from files import MIB, PARENT, accept, copies, digest, get, hand_in, holds, photo, send, want_photos  # noqa: E402
import reading  # noqa: E402
import restores  # noqa: E402
from zhurnal.v1 import backup_pb2  # noqa: E402

Code = grpc.StatusCode
QUOTA_MIB = 10
WORK, NOTE, OF_TEACHER = photo(1), photo(2, start=files.PDF), files.content(3)
count = Count()


def is_everywhere(nodes, *each):
    return wait_for(lambda: all(holds(node, data) for node in nodes for data in each))


def is_gone(nodes, *each):
    return wait_for(lambda: not any(copies(node, data) for node in nodes for data in each))


def uploads(nodes):
    for node, data, person in (nodes[0], WORK, PUPIL), (nodes[1], NOTE, PARENT):
        send(node, data, person)
        count.expect("a majority has a family's file at the answer", sum(holds(each, data) for each in nodes) >= 2)
    hand_in(nodes[2], want_photos(nodes[0]), WORK)
    files.write_with(nodes[2], NOTE)
    files.write_with(nodes[2], OF_TEACHER, TEACHER)


def no_majority(nodes):
    leader, data = await_leader(nodes), photo(4)
    others = [node for node in nodes if node is not leader]
    assert is_everywhere(nodes, WORK, NOTE, OF_TEACHER)
    for node in others:  # The log keeps its majority, so only the files can refuse.
        (node.data / "files").rename(node.data / "aside")
        (node.data / "files").touch()
    count.expect_refused("one copy of a photo is not acknowledged", Code.UNAVAILABLE, "no majority",
                         refused(lambda: files.put_once(leader, data, actor=dict(person=PUPIL, role="ROLE_PUPIL"))))
    for node in others:
        (node.data / "files").unlink()
        (node.data / "aside").rename(node.data / "files")
    request = leader.request(PUPIL, files.role_of(PUPIL))
    files.add_handing_in(request, want_photos(leader), PUPIL, data)
    count.expect_refused("and cannot be handed in", Code.FAILED_PRECONDITION, "not uploaded",
                         refused(files.record, leader, request))


def readers(nodes):
    count.expect("the teacher reads both at each node",
                 all(get(node, data, TEACHER) == data for node in nodes for data in (WORK, NOTE)))
    node = nodes[0]
    for data, allowed in (WORK, {PUPIL, PARENT, TEACHER, DEPUTY, HEAD}), (NOTE, {PARENT, TEACHER}):
        answers = {person: refused(get, node, data, person)[0]
                   for person in (*allowed, SECOND_PUPIL, files.OTHER_PARENT, SECRETARY)}
        count.expect("the secretary and other families get none",
                     answers == {person: Code.OK if person in allowed else Code.NOT_FOUND for person in answers})
        code, said, errors = caller(nodes)("files", "get", digest(data).hex(), "--school", node.school)
        count.expect("nor does an auditor", (code, said) == (1, "") and "may read" in errors, errors)


def access_log(nodes):
    """It runs before anybody has opened a file."""
    def openers(pupil):
        answer = reading.ask(nodes[0], pupil=pupil, limit=1000)
        return not any(each.failure for each in answer.members) and [reading.readers(answer, "GetFile")]
    for node, data, person in zip(nodes, (WORK, NOTE, OF_TEACHER), (DEPUTY, TEACHER, PARENT)):
        assert get(node, data, person) == data
    seen = [wait_for(lambda pupil=pupil: openers(pupil))[0] for pupil in (PUPIL, SECOND_PUPIL)]
    count.expect("each opening is in the access log under the pupil, and under no other",
                 seen == [{DEPUTY, TEACHER, PARENT}, set()], seen)


def limits(nodes):
    node = nodes[0]
    for name, data in ("HTML", b"<html>"), ("GIF", b"GIF89a" + bytes(9)), ("half a header", files.JPEG[:2]):
        count.expect_refused(f"{name} is no photo", Code.INVALID_ARGUMENT, "JPEG, PNG and PDF",
                             refused(send, node, data))
    count.expect_refused("one byte too many", Code.INVALID_ARGUMENT, "2 MiB",
                         refused(send, node, photo(5, 2 * MIB + 1)))
    largest, small = photo(6, 2 * MIB, files.PNG), photo(7, 100)
    for turn in range(15):
        # A repeated upload costs little of the limit, so each is another file. All would not fit into the quota.
        other = photo(100 + turn, 2 * MIB, files.PNG)
        send(nodes[turn % 3], other, files.OTHER_PUPIL)
        files.delete(node, other)
    for each in nodes:
        count.expect_refused(f"{each.id} counts the 30 MiB that all nodes have taken", Code.FAILED_PRECONDITION,
                             "daily limit", refused(send, each, small, files.OTHER_PUPIL))
    count.expect("a refused upload leaves nothing", not any(copies(each, small) for each in nodes))
    count.expect("the parent has a limit of his own", send(node, largest, files.OTHER_PARENT))
    files.delete(node, largest)


def room(nodes):
    """Returns the photos that nobody has checked. Each has a tenth of the quota, but for a few bytes."""
    node = nodes[0]
    photos = [photo(seed, MIB - 1000) for seed in range(10, 21)]
    works = [want_photos(node) for _ in photos]
    entries = [hand_in(node, work, data) for work, data in zip(works[:8], photos)]
    for turn in 5, 2, 4:
        accept(node, works[turn], entries[turn])
    assert is_everywhere(nodes, *photos[:8])
    hand_in(node, works[8], photos[8])
    count.expect("above 90 percent the work goes that was checked first", is_gone(nodes, photos[5]))
    count.expect("and only that one", files.listed(node).family_count == 2 + 8)
    count.expect_refused("its reader is told so", Code.FAILED_PRECONDITION, "expired", refused(get, node, photos[5]))
    for turn, checked in (9, 2), (10, 4):
        hand_in(node, works[turn], photos[turn])
        count.expect("then the next one goes", is_gone(nodes, photos[checked]))
    return [data for turn, data in enumerate(photos) if turn not in (2, 4, 5)]


def quota(nodes, unchecked):
    node, work, last = nodes[0], want_photos(nodes[0]), photo(30, 3 * MIB // 2)
    entry = hand_in(node, work, last, pupil=SECOND_PUPIL)
    for each in nodes:
        count.expect_refused("families reach the quota", Code.FAILED_PRECONDITION, "quota_mib",
                             refused(send, each, photo(31, MIB // 2)))
    large = files.content(32, 9 * MIB)
    count.expect("a teacher still has all of it, and records marks", files.give(node, large))
    use = files.listed(node)
    count.expect("the head sees only the sum of the families' files",
                 use.full_for_families and {file.sha256 for file in use.files} == {digest(large), digest(OF_TEACHER)}
                 and use.family_bytes == sum(map(len, (WORK, NOTE, last, *unchecked))))
    command(nodes, use)
    accept(node, work, entry, SECOND_PUPIL)
    count.expect("far above the quota a checked work goes at once", is_gone(nodes, last))
    count.expect("but never one that is not checked, nor a message's file", is_everywhere(nodes, WORK, NOTE, *unchecked)
                 and files.listed(node).family_count == 2 + len(unchecked))
    files.delete(node, large)


def command(nodes, use):
    wait_for(lambda: agree(nodes))
    said = output(caller(nodes, who="operator")("files"))
    count.expect("`files` shows the families' part",
                 f"{use.family_bytes / MIB:.1f}" == said.splitlines()[1].split()[-1], "\n" + said)
    [school] = json.loads(output(caller(nodes, who="operator")("-o", "json", "files")))["schools"]
    count.expect("also as JSON", (school["familyBytes"], school["familyCount"]) == (str(use.family_bytes), 11))
    said = output(caller(nodes)("files", "list", "--school", nodes[0].school))
    count.expect("`files list` is complete without them, and says that they have no room",
                 "Only the largest" not in said and "families among them: 11" in said and "no room" in said,
                 "\n" + said)
    [row] = (line.split() for line in said.splitlines() if digest(OF_TEACHER).hex() in line)
    count.expect("it counts the messages of a file", row[2:4] == ["0", "1"])


def complaints(nodes):
    """What `check` says about files."""
    _, said, errors = caller(nodes, who="operator")("check")
    return [line for line in (said + errors).splitlines() if " files" in line]


def copies_elsewhere(here, nodes):
    """Returns a backup. No backup is encrypted here, so the search finds the teacher's file."""
    node, ctl, own = nodes[0], caller(nodes), here / "own"
    node.stop()
    with node.config.open("a", encoding="utf-8") as config:
        config.write(f"[backup]\ndirectory = {own}\n")
    node.start()
    assert wait_for(lambda: node.said("the homework files of a backup are in the backup directory"))
    (here / "saved").mkdir()
    saved = restores.save(node, here / "saved/one.backup")
    for name, backup in ("the node's own backup", next(own.glob("*.backup"))), ("a saved backup", saved):
        hits = search({WORK[:99], NOTE[:99], OF_TEACHER[:99]}, backup.parent).hits
        count.expect(f"beside {name} is only the teacher's file", list(hits.values()) == [{OF_TEACHER[:99]}])
        verified = json.loads(output(ctl("-o", "json", "backup", "verify", backup)))["files"]
        count.expect("and verify misses nothing", (verified["count"], verified["missing"]) == (1, 0))
    asked = backup_pb2.SaveBackupFileRequest(school=node.school, sha256=digest(WORK))
    count.expect_refused("who saves backups cannot ask for a photo", Code.NOT_FOUND, "no such file", refused(
        call, node.channel("auditor"), "/zhurnal.v1.BackupService/SaveBackupFile", asked))
    output(ctl("archive", "--school", node.school, "--year", YEAR, here / "archive"))
    in_archive = search({WORK[:99], NOTE[:99]}, here / "archive")
    count.expect("the year's archive has none, and is whole", in_archive.files and not in_archive.hits
                 and "Tables agree" in output(ctl("archive", "verify", here / "archive")))
    (here / "audit").mkdir()
    code, said, errors = ctl("audit", here / "audit", "--compare", "all")
    count.expect("an audit finds nothing", code == 0, *(said, errors) * (code != 0))
    count.expect("nor does check", not complaints(nodes), *complaints(nodes))
    return saved


def restore(node, backup):
    node.errors.truncate(0)
    restores.restore(node, backup)
    files.record.index = 0
    assert wait_for(lambda: files.listed(node).family_count == 0 and node.status().files.compared)
    for data in WORK, NOTE:
        count.expect_refused("after a restore a family's file has expired", Code.FAILED_PRECONDITION, "expired",
                             refused(get, node, data, TEACHER))
    count.expect("nobody has looked for it, and check is clean",
                 not node.said("a file cannot be fetched") and not complaints([node]), *complaints([node]))
    count.expect("the teacher's file is back", get(node, OF_TEACHER) == OF_TEACHER)
    hand_in(node, want_photos(node), WORK)
    count.expect("the pupil can send the same photo again", get(node, WORK, TEACHER) == WORK)


def recovery(here, stack, node, cluster):
    """The survivor keeps its files. Later the cluster has a leader that lacks one."""
    restores.recover(node, cluster)
    restores.start_alone(node)
    others = [stack.enter_context(Member(here, id, port)) for id, port in zip(("b2", "b3"), free_ports(2))]
    for new in others:
        new.configure()
        new.start("--join", f"127.0.0.1:{node.port}", "--node", new.id)
        code, said = member([node], "add", f"{new.id}=127.0.0.1:{new.port}")
        assert code == 0, said
    count.expect("a recovery keeps the photos", is_everywhere([node, *others], WORK))
    kill_all([node, *others])
    for new in others:
        copies(new, WORK)[0].unlink()
        new.start()
    assert wait_for(lambda: all(new.status().files.compared for new in others))
    files.record(others[0], others[0].mark(5))
    node.start()
    count.expect("a leader that lacks a photo does not take it for lost", get(others[0], WORK, TEACHER) == WORK)
    kill_all([node, *others])


def main():
    with tempfile.TemporaryDirectory() as directory, contextlib.ExitStack() as stack:
        here = pathlib.Path(directory)
        nodes = [stack.enter_context(node) for node in found(here, settings=f"[files]\nquota_mib = {QUOTA_MIB}\n")]
        files.found_school(await_leader(nodes))
        for part in uploads, access_log, readers, limits:
            part(nodes)
        quota(nodes, room(nodes))
        backup = copies_elsewhere(here, nodes)
        no_majority(nodes)
        cluster = nodes[0].status().cluster.hex()
        assert wait_for(lambda: agree(nodes))
        kill_all(nodes)
        recovery(here, stack, nodes[0], cluster)
        restore(nodes[1], backup)
    return count.end()


sys.exit(main())
