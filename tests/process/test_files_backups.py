"""The files of homework beside backups: those that a node makes, and those that zhurnalctl saves. And the command
`files`."""
import json
import pathlib
import shutil
import subprocess
import sys
import tempfile

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import TEACHER, WAIT_S, Count, call, refused  # noqa: E402
from cluster import await_leader, found, wait_for  # noqa: E402
import files  # noqa: E402
from files import content, digest, get, give  # noqa: E402
from restores import restore  # noqa: E402
from zhurnal.v1 import backup_pb2  # noqa: E402

FIRST, SECOND, DELETED = content(1, 3 * files.MIB), content(2), content(3)
count = Count()


def ctl(node, who, *arguments):
    command = ["zhurnalctl", "--endpoint", f"127.0.0.1:{node.port}", "--tls", node.tls, "--as", who, *arguments]
    return subprocess.run(list(map(str, command)), capture_output=True, text=True, timeout=WAIT_S, check=False)


def verify(path, key=None):
    """Returns the exit code, what it says of the files, and its errors."""
    done = subprocess.run(["zhurnalctl", "-o", "json", "backup", "verify", path, *(["--backup-key", key] * bool(key))],
                          capture_output=True, text=True, timeout=WAIT_S, check=False)
    return done.returncode, json.loads(done.stdout)["files"], done.stderr


def beside(directory, data):
    return sorted(directory.glob(f"zhurnal-files/*/*/{digest(data).hex()}"))


def command(here, node):
    school = ("--school", node.school)
    (here / "задачи.pdf").write_bytes(FIRST)
    said = ctl(node, "frontend", "files", "put", here / "задачи.pdf", *school, "--person", TEACHER)
    attachment = json.loads(said.stdout)
    count.expect("put prints the attachment", (attachment["name"], attachment["size"]) == ("задачи.pdf", "3145728"))
    files.set_homework(node, FIRST)
    for who, hash, person in (("frontend", attachment["sha256"], ("--person", files.PARENT)),
                              ("auditor", digest(FIRST).hex(), ())):
        said = ctl(node, who, "files", "get", hash, here / who, *school, *person)
        count.expect(f"get as {who}", said.returncode == 0 and (here / who).read_bytes() == FIRST, said.stderr)
    said = ctl(node, "frontend", "files", "get", attachment["sha256"], here / "no", *school, "--person",
               files.OTHER_PARENT)
    count.expect("a refused get writes nothing", said.returncode == 1 and not (here / "no").exists())
    (here / "large").write_bytes(bytes(10 * files.MIB + 1))
    said = ctl(node, "frontend", "files", "put", here / "large", *school, "--person", TEACHER)
    count.expect("a large file is refused", said.returncode == 1 and "10 MiB" in said.stderr, said.stderr)
    count.expect("a wrong hash is wrong use", ctl(node, "auditor", "files", "get", "abc", *school).returncode == 2)
    said = ctl(node, "operator", "files")
    count.expect("an operator sees the use", "Школа" in said.stdout and "3.0" in said.stdout, "\n" + said.stdout)
    count.expect("but no list", ctl(node, "operator", "files", "list", *school).returncode == 1)
    said = ctl(node, "auditor", "files", "list", *school)
    count.expect("an auditor sees it", digest(FIRST).hex() in said.stdout, "\n" + said.stdout)
    kept = str(files.listed(node).files[0].kept_to_day)
    count.expect("with a date, and the id of an uploader who has no name", said.stdout.startswith("sha256")
                 and f"{kept[:4]}-{kept[4:6]}-{kept[6:]}  person {TEACHER}" in said.stdout)


def saved_by_hand(here, node, key):
    """Returns a backup, and the index at which its log had FIRST alone."""
    directory, until = here / "saved", files.record.index
    directory.mkdir()
    give(node, SECOND, DELETED)
    said = ctl(node, "operator", "backup", "save", directory / "one.backup")
    count.expect("save gets them", said.returncode == 0 and "files of homework: 3 of 3" in said.stdout, said.stderr)
    count.expect("they are encrypted", FIRST[:100] not in beside(directory, FIRST)[0].read_bytes())
    request = backup_pb2.SaveBackupFileRequest(school=node.school, sha256=digest(FIRST), recipient=bytes([9] * 32))
    count.expect_refused("an operator cannot choose the key", grpc.StatusCode.FAILED_PRECONDITION, "another recipient",
                         refused(call, node.channel("operator"), "/zhurnal.v1.BackupService/SaveBackupFile", request))
    files.damage(beside(directory, SECOND)[0])
    for given in (None, key):
        code, found_files, errors = verify(directory / "one.backup", given)
        count.expect("verify names a damaged copy", code == 1 and found_files["damaged"] == 1
                     and digest(SECOND).hex() in errors)
    files.delete(node, DELETED)
    said = json.loads(ctl(node, "operator", "-o", "json", "backup", "save", directory / "two.backup").stdout)
    count.expect("the next save writes only that one", (said["files"]["count"], said["files"]["written"]) == (2, 1))
    code, found_files, _ = verify(directory / "one.backup", key)
    count.expect("and takes what the head has deleted from the older backup",
                 (code, found_files["deleted"]) == (0, 1) and beside(directory, DELETED)[0].read_bytes() == b"")
    renamed = (directory / "one.backup").rename(directory / "one\udcff.backup")
    count.expect("a name that is not UTF-8 gives JSON too", verify(renamed, key)[:2] == (0, found_files))
    renamed.unlink()
    ctl(node, "operator", "backup", "save", directory / "three.backup")
    count.expect("what no backup needs goes",
                 [len(beside(directory, data)) for data in (FIRST, SECOND, DELETED)] == [1, 1, 0])
    return directory / "two.backup", until


def made_by_the_node(here, node, key):
    directory, brief = here / "backups", content(4)
    give(node, brief)
    plain = node.config.read_text(encoding="utf-8")

    def back_up(every):
        node.kill()
        node.config.write_text(f"{plain}directory = {directory}\nevery = {every}\nkeep = 2\n", encoding="utf-8")
        node.start()
    back_up("24 h")
    assert wait_for(lambda: node.said("the homework files of a backup are in the backup directory"))
    [backup] = directory.glob("*.backup")
    code, found_files, _ = verify(backup, key)
    count.expect("a node puts the files beside its backup", (code, found_files["count"]) == (0, 3))
    files.delete(node, brief)
    count.expect("the head's deletion reaches them at once",
                 wait_for(lambda: beside(directory, brief)[0].read_bytes() == b""))
    node.kill()
    files.damage(beside(directory, SECOND)[0])
    rotten = beside(directory, SECOND)[0].read_bytes()
    files.copies(node, SECOND)[0].unlink()
    node.start()
    assert wait_for(lambda: node.status().files.backup_missing == 1 and node.status().files.unfetched == 1)
    said = ctl(node, "operator", "status")
    count.expect("status says what a backup lacks", "lacks 1 of its files" in said.stdout + said.stderr,
                 "\n" + said.stdout + said.stderr)
    node.kill()
    said = ctl(node, "operator", "backup", "mend", here / "saved/two.backup", "--data", node.data, "--backup-key", key)
    count.expect("mend puts a lost file back", said.returncode == 0 and files.holds(node, SECOND), said.stdout)
    back_up("1 s")
    count.expect("a copy goes with the last backup that needs it", wait_for(lambda: not beside(directory, brief)))
    count.expect("a damaged copy is written anew", wait_for(lambda: beside(directory, SECOND)[0].read_bytes() != rotten)
                 and [len(beside(directory, data)) for data in (FIRST, SECOND)] == [1, 1])
    node.kill()
    node.config.write_text(plain, encoding="utf-8")
    return directory


def restores(here, node, key, backups, until):
    files.record.index = 0
    for name, backup in backups.items():
        moved = here / f"{name}-moved"
        shutil.copytree(backup.parent, moved)
        shutil.rmtree(backup.parent)
        backup = (moved / backup.name).rename(moved / "renamed")
        report = restore(node, backup, "--backup-key", key)
        count.expect(f"a restore of {name} brings the files back",
                     report["files"]["written"] == 2 and (get(node, FIRST), get(node, SECOND)) == (FIRST, SECOND))
    count.expect_refused("but not a deleted one", grpc.StatusCode.FAILED_PRECONDITION, "deleted",
                         refused(get, node, DELETED))
    restore(node, backup, "--backup-key", key, "--until", until)
    count.expect("--until brings those of its time", get(node, FIRST) == FIRST and not files.copies(node, SECOND))
    count.expect("verify knows the files without the key", "unknown" not in verify(backup)[1])
    shutil.rmtree(backup.parent / "zhurnal-files")
    said = subprocess.run(["zhurnalctl", "backup", "verify", backup], capture_output=True, text=True, check=False)
    count.expect("without the key it says that the folder is missing", said.returncode == 1
                 and "zhurnal-files is missing" in said.stdout and verify(backup)[1]["unknown"], "\n" + said.stdout)
    code, found_files, errors = verify(backup, key)
    count.expect("verify misses the folder", (code, found_files["missing"]) == (1, 2) and "zhurnal-files" in errors)
    report = restore(node, backup, "--backup-key", key)
    count.expect("the journal is restored without it, and status tells",
                 report["files"]["missing"] == 2 and wait_for(lambda: node.status().files.unfetched == 2))


def main():
    with tempfile.TemporaryDirectory() as directory:
        here = pathlib.Path(directory)
        key = here / "backup.key"
        made = subprocess.run(["zhurnalctl", "backup", "key", key], capture_output=True, text=True, check=True)
        with found(here, ids=("a1",), settings=f"[backup]\nrecipient = {made.stdout.split()[-1]}\n")[0] as node:
            files.found_school(await_leader([node]))
            command(here, node)
            saved, until = saved_by_hand(here, node, key)
            own = made_by_the_node(here, node, key)
            restores(here, node, key, {"saved": saved, "own": max(own.glob("*.backup"))}, until)
    return count.end()


sys.exit(main())
