"""The record of reads and the disks: one that is nearly full, one that fails or hangs, a stop, and a restore."""
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import DEPUTY, PUPIL, SECOND_PUPIL, Count  # noqa: E402
import auditing  # noqa: E402
from cluster import await_leader, found, wait_for  # noqa: E402
import files  # noqa: E402
from files import PARENT  # noqa: E402
from preloads import preload  # noqa: E402
from reading import ask, diary, lines, readers  # noqa: E402
import restores  # noqa: E402

MIB = 1 << 20
count = Count()


def start(here, settings=""):
    here.mkdir(exist_ok=True)
    [node] = found(here, ids=("a1",), settings=settings)
    files.record.index = 0
    files.found_school(await_leader([node]))
    return node


def restart(node):
    assert node.stop() == 0
    node.start()
    await_leader([node])


def notices(node):
    return auditing.caller([node], who="operator")("status", "-o", "json")[1]


def a_folder_that_fails(node):
    """A plain file stands in the place of the folder."""
    folder = node.data / "reads"
    shutil.rmtree(folder, ignore_errors=True)
    folder.touch()
    count.expect("a read is answered although it cannot be recorded", diary(node, PUPIL, PARENT) == "OK")
    count.expect("status counts it, and says why", wait_for(lambda: node.status().reads_lost == 1) and
                 str(folder) in node.status().reads_failure and "unrecorded-reads" in notices(node))
    folder.unlink()
    diary(node, PUPIL, PARENT)
    answer = ask(node, pupil=PUPIL)
    count.expect("the same read is recorded when that works again, and the answer tells of the gap",
                 readers(answer, "GetDiary") == {PARENT} and answer.members[0].lost == 1 and
                 not node.status().reads_failure, answer.members)
    diary(node, SECOND_PUPIL, DEPUTY)
    restart(node)
    answer = ask(node, pupil=SECOND_PUPIL)
    count.expect("a stop writes the last read and the gap",
                 readers(answer, "GetDiary") == {DEPUTY} and answer.members[0].lost == 1, answer.members)
    errors = auditing.caller([node])("reads", "--pupil", PUPIL)[2]
    count.expect("the command tells of the gap", "could not record up to 1 " in errors, errors)


def a_restore(node, backups):
    def copied():
        return {line.call for folder in backups.glob("reads/*") for line in lines(folder)}
    count.expect("the record is copied beside the backups, which are in it too",
                 wait_for(lambda: {"GetDiary", "SaveBackup"} <= copied()))
    restores.restore(node, restores.save(node, backups.parent / "saved.backup"))
    count.expect("a restored node finds the reads of its predecessor",
                 PARENT in readers(ask(node, pupil=PUPIL), "GetDiary"))


def a_backup_disk_that_hangs(node, backups):
    """Whoever opens a named pipe waits for a writer."""
    # The restored node saves a backup at once, and then copies the record and deletes its old days.
    wait_for(lambda: sum("SaveBackup" in {line.call for line in lines(each)} for each in backups.glob("reads/*")) == 2)
    pipe = backups / "reads/a0-00000000" / time.strftime("%Y%m%d", time.gmtime())
    pipe.parent.mkdir()
    os.mkfifo(pipe)
    # The node answers when three quarters of this time are over.
    failure = ask(node, pupil=PUPIL, timeout=30).members[0].failure
    count.expect("the answer names a node whose search hangs", "disk" in failure, failure)
    writer = os.open(pipe, os.O_RDWR)
    pipe.unlink()
    answer = ask(node, pupil=PUPIL)
    os.close(writer)
    count.expect("the node searches again when the disk is back",
                 not answer.members[0].failure and PARENT in readers(answer, "GetDiary"))


def a_disk_that_hangs(here):
    node = start(here)
    disk = here / "disk"
    disk.mkdir()
    node.environment = {**os.environ, "LD_PRELOAD": preload("power_cut.so"), "POWER_CUT_DATA": str(node.data),
                        "POWER_CUT_DISK": str(disk), "POWER_CUT_READS": "1", "ASAN_OPTIONS": "verify_asan_link_order=0"}
    with node:
        restart(node)
        diary(node, PUPIL, PARENT)
        ask(node, pupil=PUPIL)
        (disk / "hang").touch()
        diary(node, SECOND_PUPIL, DEPUTY)
        assert wait_for((disk / "hangs").exists)
        count.expect("reads go on while a flush hangs", {diary(node, PUPIL, DEPUTY) for _ in range(10)} == {"OK"})
        answer = ask(node, pupil=PUPIL)
        count.expect("the answer and the status say that the disk is silent",
                     "disk" in answer.members[0].failure and "not answer" in node.status().reads_failure)


def a_disk_that_is_nearly_full(here):
    here.mkdir()
    if subprocess.run(["mount", "-t", "tmpfs", "-o", "size=600m", "none", here], capture_output=True).returncode != 0:
        print("skipped: a disk that is nearly full, because only root can mount a disk")
        return
    try:
        with start(here) as node:
            size = shutil.disk_usage(here).used + 200 * MIB
            subprocess.run(["mount", "-o", f"remount,size={size}", here], check=True)
            diary(node, PUPIL, PARENT)
            assert wait_for(lambda: node.status().reads_lost == 1)
            files.record(node, node.mark(5))
            restart(node)
            count.expect("the last room is left to the log, and only the gap is written",
                         {line.call for line in lines(node.data / "reads")} == {"Gap"})
            subprocess.run(["mount", "-o", "remount,size=900m", here], check=True)
            diary(node, PUPIL, PARENT)
            answer = ask(node, pupil=PUPIL)
            count.expect("with room the record goes on",
                         readers(answer, "GetDiary") == {PARENT} and answer.members[0].lost == 1)
    finally:
        subprocess.run(["umount", "--lazy", here], check=False)


def main():
    with tempfile.TemporaryDirectory() as directory:
        here = pathlib.Path(directory)
        with start(here / "fails") as node:
            a_folder_that_fails(node)
            backups = here / "backups"
            with node.config.open("a", encoding="utf-8") as config:
                config.write(f"[backup]\ndirectory = {backups}\n")
            restart(node)
            a_restore(node, backups)
            a_backup_disk_that_hangs(node, backups)
        a_disk_that_hangs(here / "hangs")
        a_disk_that_is_nearly_full(here / "full")
    return count.end()


sys.exit(main())
