"""Chains of backups in zhurnalctl: they are saved, verified, restored and used for mending as one file is, and what is
wrong with a link is named."""
import datetime
import json
import pathlib
import shutil
import subprocess
import sys
import tempfile

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import WAIT_S, Count, Node, append, append_surely, entry_pb2, refused  # noqa: E402
from cluster import await_leader, found, wait_for  # noqa: E402
from damaged import DAMAGED, flip_some  # noqa: E402
import files  # noqa: E402
import restores  # noqa: E402
from zhurnal.v1 import backup_pb2  # noqa: E402

OLD, NEW = files.content(1), files.content(2)
count = Count()


def backup(*words, node=None, who="auditor", **more):
    where = ["--endpoint", f"127.0.0.1:{node.port}", "--tls", node.data / "tls", "--as", who] if node else []
    return subprocess.run(["zhurnalctl", *map(str, (*where, "backup", *words))], capture_output=True, timeout=WAIT_S,
                          check=False, **more)


def expect(name, ended, code, *words, without=None):
    said = (ended.stdout + ended.stderr).decode()
    good = ended.returncode == code and all(str(word) in said for word in words) and not (without and without in said)
    count.expect(name, good, *([] if good else [ended.returncode, said]))


def told(*words, **more):
    ended = backup(*words, "-o", "json", **more)
    assert ended.returncode == 0, ended
    return json.loads(ended.stdout)


def write(node, entries):
    channel = node.channel("frontend")
    return [append_surely(channel, node.mark(5)).index for _ in range(entries)][-1]


def as_of_a_node(path):
    """The name that its node would have given the file."""
    said = told("verify", path)
    at = datetime.datetime.fromtimestamp(said["made_at_ms"] // 1000, datetime.timezone.utc)
    return f"zhurnal-{said['node']}-{at:%Y%m%dT%H%M%SZ}{'.increment' * (len(said['links']) > 1)}.backup"


class Chain:
    """Four links of a node without other members. The third has no records."""

    def __init__(self, here):
        self.here, self.data, self.folder = here, here / "node", here / "chain"
        self.folder.mkdir()
        self.links = [self.folder / f"{name}.backup" for name in ("full", "monday", "tuesday", "wednesday")]
        self.full, self.ends = here / "whole.backup", []
        with Node(self.data) as node:
            for link, entries in zip(self.links, (1, 2 * DAMAGED, 0, 5)):
                self.ends.append(write(node, entries) if entries else self.ends[-1])
                ended = backup("save", link, "--clear", "--after", self.folder, node=node)
                expect(f"{link.name} is saved", ended, 0,
                       "A full backup is saved" if link == self.links[0] else f"{len(self.ends)} backups",
                       without="is not stored with")
            told("save", self.full, "--clear", node=node)
            self.entries = {record.index: record.entry for record in node.replay()}
            self.with_a_node(node)
            node.stop()

    def with_a_node(self, node):
        expect("--after a path that is not there saves nothing",
               backup("save", self.here / "no", "--clear", "--after", self.here / "typo", node=node), 1, "typo")
        expect("an increment that is saved elsewhere says what it needs",
               backup("save", self.here / "apart.backup", "--clear", "--after", self.folder, node=node), 0,
               "is not stored with its chain", f"beside {self.links[-1]}")
        request = backup_pb2.SaveBackupRequest(clear=True, after=self.links[1].read_bytes()[:50])
        stream = node.channel("auditor").unary_stream("/zhurnal.v1.BackupService/SaveBackup")
        count.expect_refused("half a head is refused", grpc.StatusCode.INVALID_ARGUMENT, "cut short",
                             refused(list, stream(request.SerializeToString(), timeout=WAIT_S)))
        where = ["zhurnalctl", "--endpoint", f"127.0.0.1:{node.port}", "--tls", self.data / "tls", "--as", "auditor"]
        ended = subprocess.run([*where, "verify", "--backup", self.links[-1]], capture_output=True, check=False)
        expect("an auditor compares the chain with the node", ended, 0, f"до {self.ends[-1]}")
        (self.here / "report").write_bytes(ended.stdout)

    def copy(self, name):
        return [shutil.copytree(self.folder, self.here / name), *(self.here / name / link.name for link in self.links)]

    def restore(self, name, *words):
        return backup("restore", *words, "--data", self.here / name, "--node", "d1", "--address", "127.0.0.1:1")


def is_one_backup(chain):
    last, whole = chain.links[-1], told("verify", chain.full)
    for name, paths in (("its last link", [last]), ("its directory", [chain.folder]), ("all links", chain.links[::-1])):
        said = told("verify", *paths)
        count.expect(f"by {name}, a chain has the records and the digest of a full backup",
                     all(said[key] == whole[key] for key in ("records", "digest", "newest_ms"))
                     and [link["file"] for link in said["links"]] == list(map(str, chain.links)))
    news = sum(len(entry) for index, entry in chain.entries.items() if chain.ends[0] < index <= chain.ends[1])
    count.expect("an increment is below twice the new bytes", news < chain.links[1].stat().st_size < 2 * news)
    expect("--against takes a chain", backup("verify", *chain.links, "--against", chain.here / "report"), 0)
    expect("and misses the end of a shorter one",
           backup("verify", chain.links[1], "--against", chain.here / "report"), 1)
    expect("a full backup means itself, with a hint", backup("verify", chain.links[0]), 0, f": {chain.ends[0]} records",
           f"to include them, name {last}")
    expect("the last link needs no hint", backup("verify", last), 0, without="later incremental backups")
    expect("a full backup may come through a pipe", backup("verify", "/dev/stdin", input=chain.full.read_bytes()), 0)
    (chain.here / "latest").symlink_to(last)
    expect("a symbolic link leads to the others", backup("verify", chain.here / "latest"), 0, "4 backups")


def restores_as_one_file(chain):
    middle = chain.ends[0] + DAMAGED
    at_ms = {index: entry_pb2.Entry.FromString(entry).recorded_at_ms for index, entry in chain.entries.items()}
    time = datetime.datetime.fromtimestamp(at_ms[middle] // 1000, datetime.timezone.utc)
    text = f"{time:%Y-%m-%dT%H:%M:%S}.{at_ms[middle] % 1000:03}Z"
    by_time = max(index for index, ms in at_ms.items() if ms <= at_ms[middle])
    for name, until, last in (("all", [], chain.ends[-1]), ("index", ["--until", middle], middle),
                              ("time", ["--until", text], by_time)):
        data = chain.here / name
        said = told("restore", chain.folder, "--data", data, "--node", told("verify", chain.full)["node"], *until)
        shutil.copytree(chain.data / "tls", data / "tls")
        with Node(data) as node:
            assert wait_for(lambda: node.status().groups[0].applied_index > last)
            got = {(record.index, record.entry) for record in node.replay()} & set(chain.entries.items())
            count.expect(f"a restored node has the entries: {name}", said["records"] == last
                         and got == {item for item in chain.entries.items() if item[0] <= last})
            if not until:
                expect("a restore begins another chain",
                       backup("save", chain.here / "epoch.backup", "--clear", "--after", chain.folder, node=node),
                       0, "another epoch", "A full backup is saved", without="a chain of")
    expect("a copy for looking says how to start it", chain.restore("look", chain.folder, "--look"), 0,
           f"--out {chain.here / 'look'}/tls", f"zhurnald --data {chain.here / 'look'} --listen")


def names_a_missing_link(chain):
    folder, full, monday, tuesday, last = chain.copy("gap")
    (chain.here / "away").mkdir()
    away = tuesday.rename(chain.here / "away" / "renamed")
    words = ("backup 3 of 4", f"comes before {last}",
             f"name {monday}: that reaches index {chain.ends[1]} of {chain.ends[3]}")
    expect("verify names a missing link, and what is left", backup("verify", last), 1, *words)
    expect("so does restore", chain.restore("never", folder), 1, *words)
    expect("also with --until", chain.restore("never", last, "--until", 2), 1, *words)
    count.expect("and it writes nothing", not (chain.here / "never").exists())
    expect("so does mend", backup("mend", last, "--data", chain.data), 1, *words)
    expect("the advice works", chain.restore("less", monday), 0, f"has {chain.ends[1]} records")
    expect("a link may lie elsewhere, under any name", backup("verify", last, away), 0, "4 backups")
    monday.unlink()
    expect("two missing links", backup("verify", last), 1, f"missing backups before it: 1, back to {full}",
           f"name {full}:")
    full.unlink()
    expect("an increment alone", backup("verify", last), 1, "before it: 2, including the full backup",
           "nothing of this chain")
    shutil.copy(chain.full, folder)
    expect("another chain may help out", backup("verify", last), 1, f"name {folder / chain.full.name}:")


def names_a_strange_link(chain):
    folder = chain.here / "named"
    folder.mkdir()
    full, monday = (pathlib.Path(shutil.copy(link, folder / as_of_a_node(link))) for link in chain.links[:2])
    full.unlink()
    expect("the file of a node is named", backup("verify", monday), 1, "the full backup of", f"its name is {full.name}")
    with Node(chain.here / "other") as other:
        expect("no increment follows a backup of another cluster",
               backup("save", chain.here / "other.backup", "--clear", "--after", chain.folder, node=other), 0,
               "another cluster", "A full backup is saved")
    for name, why in (("other", "from another cluster"), ("epoch", "from another epoch"),
                      ("whole", "from another chain")):
        shutil.copy(chain.here / f"{name}.backup", full)
        expect(f"a link {why}", backup("verify", monday), 1, f"{full} is not that backup: it is {why}")
    expect("of two clusters none is chosen", backup("verify", chain.folder, chain.here / "other.backup"), 1,
           "different clusters")
    expect("of two epochs the later one", backup("verify", chain.folder, chain.here / "epoch.backup"), 0,
           f"furthest is {chain.here / 'epoch.backup'}",
           f"{chain.links[0]} is left out, with any incremental backups: it is from another epoch")
    expect("a directory without backups", backup("verify", chain.data / "tls"), 1, "no backup is found")


def names_a_damaged_link(chain):
    folder, full, monday, tuesday, last = chain.copy("damage")
    good = monday.read_bytes()
    words = (monday, "backup 2 of 4", f"name {full}:")
    monday.write_bytes(good[:-1000])
    expect("a cut link", backup("verify", last), 1, "cut short", *words)
    monday.write_bytes(good[:-1000] + bytes([good[-1000] ^ 1]) + good[-999:])
    expect("a damaged link", backup("verify", last, folder), 1, "damaged at byte", *words, without="another copy")
    expect("also by its directory", backup("verify", folder), 1, "damaged at byte", *words)
    advice = f"{chain.links[1]} is another copy of it: name that file first, or leave out {monday}"
    expect("verify names the other copy", backup("verify", folder, chain.folder), 1, advice)
    expect("so does restore", chain.restore("never", folder, chain.folder), 1, advice)
    expect("and that advice works", backup("verify", chain.links[1], folder, chain.folder), 0, "4 backups")
    expect("is not restored", chain.restore("never", last), 1, "damaged at byte", *words)
    expect("a good copy that is named comes first", backup("verify", last, chain.links[1]), 0)
    monday.write_bytes(good)
    (folder / "zhurnal-a1-20200101T000000Z.backup").write_bytes(b"")
    expect("an old file that cannot be read is only named", backup("verify", folder), 0, "20200101T000000Z")
    last.write_bytes(b"\0" + last.read_bytes()[1:])
    expect("a last link without a head is not passed over", chain.restore("never", folder), 1, last, f"name {tuesday}:")


def mends(chain):
    for _ in range(2):  # After two starts the database has the record.
        with Node(chain.data) as node:
            append(node.channel("frontend"), node.mark(5))
            node.stop()
    flip_some(chain.data)
    expect("the full backup ends before the damage", backup("mend", chain.links[0], "--data", chain.data), 1,
           "ends before it", "later incremental backups")
    expect("the chain mends it", backup("mend", chain.folder, "--data", chain.data), 0, "whole again")


def an_old_copy_of_the_node_comes_back(chain):
    """It passes the same index in the same term, with other records."""
    folder = chain.copy("forked")[0]
    old = shutil.copytree(chain.data, chain.here / "old")
    for data, entries, words in ((chain.data, 2, "5 backups"), (old, 3, "A full backup is saved")):
        with Node(data) as node:
            write(node, entries)
            expect(f"the node and then its old copy save: {words}",
                   backup("save", folder / f"{data.name}.backup", "--clear", "--after", folder, node=node), 0, words)
            node.stop()
    subprocess.run(["long_log", old / "log", str(node.school), "2500"], check=True, timeout=WAIT_S)
    with Node(old) as node:
        write(node, 1)
        expect("an increment follows also if the comparison takes several steps",
               backup("save", folder / "long.backup", "--clear", "--after", folder / "old.backup", node=node),
               0, "2 backups")


def encrypted_with_files(here):
    key, folder, later = here / "backup.key", here / "sealed", here / "later"
    recipient = backup("key", key).stdout.split()[-1].decode()
    with found(here, ids=("a1",), settings=f"[backup]\nrecipient = {recipient}\n")[0] as node:
        def save(path):
            path.parent.mkdir(exist_ok=True)
            ended = subprocess.run(["zhurnalctl", "--endpoint", f"127.0.0.1:{node.port}", "--tls", node.tls, "--as",
                                    "operator", "backup", "save", path, "--after", folder],
                                   capture_output=True, timeout=WAIT_S, check=False)
            expect(f"an operator saves {path.name} without the key", ended, 0, ", encrypted")
        files.found_school(await_leader([node]))
        files.give(node, OLD)
        save(folder / "1")
        files.give(node, NEW)
        save(folder / "2")
        save(folder / "3")
        sizes = sorted(path.stat().st_size for path in folder.glob("zhurnal-files/*/*.list"))
        count.expect("a link lists only the files that are new", len(sizes) == 3 and sizes[0] < sizes[1] == sizes[2])
        expect("without the key the chain is whole, with all files", backup("verify", folder), 0, "3 backups", "2 of 2")
        expect("restore asks for the key", backup("restore", folder, "--data", here / "no", "--node", "d1"), 1,
               "--backup-key")
        later.mkdir()
        (folder / "3").rename(later / "3")
        expect("the files may lie beside an earlier link", backup("verify", later, folder, "--backup-key", key), 0,
               "3 backups", "2 of 2", "validated again")
        for copy in files.copies(node, OLD) + files.copies(node, NEW):
            copy.unlink()
        node.kill()
        expect("mend puts the files of all links back",
               backup("mend", later, folder, "--data", node.data, "--backup-key", key), 0, "put back: 2")
        files.record.index = 0
        restores.restore(node, folder, "--backup-key", key)
        count.expect("a restore brings them back", (files.get(node, OLD), files.get(node, NEW)) == (OLD, NEW))


def main():
    with tempfile.TemporaryDirectory() as here:
        chain = Chain(pathlib.Path(here))
        for story in (is_one_backup, restores_as_one_file, names_a_missing_link, names_a_strange_link,
                      names_a_damaged_link, mends, an_old_copy_of_the_node_comes_back):
            story(chain)
    with tempfile.TemporaryDirectory() as here:
        encrypted_with_files(pathlib.Path(here))
    return count.end()


sys.exit(main())
