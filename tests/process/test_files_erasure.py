"""An act takes the files of homework for one pupil from every member, and from beside the backups."""
import os
import pathlib
import sys
import tempfile

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import PUPIL, Count, refused  # noqa: E402
import clocks  # noqa: E402
from cluster import await_leader, found, kill_all, wait_for  # noqa: E402
import files  # noqa: E402
from files import block, erase  # noqa: E402

OWN, SHARED = files.content(1), files.content(2)
count = Count()


def give_to_pupil(node, *contents):
    request = node.mark(5)
    held = request.draft.events[0]
    homework = request.draft.events.add(day=held.day).homework_set
    homework.lesson = held.lesson_held.lesson
    homework.pupils.append(PUPIL)
    for data in contents:
        files.put(node, data)
        homework.attachments.add(name="задачи.pdf", sha256=files.digest(data), size=len(data))
    files.record(node, request)


def beside(node, data):
    copies = node.data.with_suffix(".backups").glob(f"zhurnal-files/*/*/{files.digest(data).hex()}")
    return any(copy.read_bytes() == data for copy in copies)


def files_index(node):
    return node.status().erasure.files_index


def start_without_backup_disk(node, act):
    """The node's note names the directory as a mount point, so the node takes its disk for missing."""
    backups, away, note = node.data.with_suffix(".backups"), node.data.with_suffix(".away"), node.data / "backup-disk"
    backups.rename(away)
    note.write_text(f"{backups}\n", encoding="utf-8")
    node.start()
    assert wait_for(lambda: node.status().files.compared and not files.copies(node, OWN))
    count.expect("a node does not report the act while the disk of its backups is missing", files_index(node) < act)
    away.rename(backups)
    note.unlink()


def main():
    if not clocks.PRELOAD:
        print("the package faketime is missing, or does not go with a sanitizer")
        return 77
    with tempfile.TemporaryDirectory() as directory:
        nodes = found(pathlib.Path(directory))
        with nodes[0], nodes[1], nodes[2] as late:
            leader = await_leader(nodes)
            files.found_school(leader)
            give_to_pupil(leader, OWN, SHARED)
            files.give(leader, SHARED)
            block_id = block(leader)
            count.expect_refused("a block hides the pupil's file", grpc.StatusCode.NOT_FOUND, "no homework",
                                 refused(files.get, leader, OWN))
            count.expect("and every member keeps it", wait_for(lambda: all(files.holds(each, OWN) for each in nodes)))
            assert wait_for(lambda: all(each.group().applied_index >= files.record.index for each in nodes))

            kill_all(nodes)
            for node in nodes:
                with node.config.open("a", encoding="utf-8") as config:
                    config.write(f"[backup]\ndirectory = {node.data.with_suffix('.backups')}\n")
                node.environment = {**os.environ, **clocks.moved("+73h")}
                node.start()
            assert wait_for(lambda: all(beside(each, OWN) for each in nodes))
            late.kill()
            act = erase(await_leader(nodes[:2]), block_id)
            for node in nodes:
                if node is late:
                    start_without_backup_disk(late, act)
                assert wait_for(lambda: files_index(node) >= act), (act, node.status().erasure)
                count.expect(f"{node.id} reports the act only when the file is gone, also from beside its backups",
                             not files.copies(node, OWN) and not beside(node, OWN))
            count.expect("a file that the class has too stays",
                         files.get(nodes[0], SHARED) == SHARED and all(files.holds(each, SHARED) for each in nodes))
    return count.end()


sys.exit(main())
