"""The chains of backups that a node makes by itself. Each day is a start of the node with a moved clock."""
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
import clocks  # noqa: E402
import files  # noqa: E402
from alone import WAIT_S, Count, append_surely  # noqa: E402
from cluster import SCHOOL, await_leader, found, wait_for  # noqa: E402
from restores import restore, start_alone  # noqa: E402

DAY = 25 * 3600  # An hour more, so that a backup is due however long the last start has taken.
FIRST, SECOND = files.content(1), files.content(2)
LIST_FRAME, LIST_ROW = 20, 48
count = Count()


def kind(path):
    return "i" if path.name.endswith(".increment.backup") else "F"


def verify(path):
    done = subprocess.run(["zhurnalctl", "-o", "json", "backup", "verify", path], capture_output=True, text=True,
                          timeout=WAIT_S, check=False)
    assert done.returncode == 0, done
    return json.loads(done.stdout)


class Story:
    def __init__(self, here, node):
        self.here, self.node, self.ahead = here, node, 0
        self.directory = here / "backups"
        self.plain = node.config.read_text(encoding="utf-8")

    def configure(self, settings="full_every = 30 d\nkeep = 2\n"):
        self.node.config.write_text(f"{self.plain}[backup]\ndirectory = {self.directory}\n{settings}", encoding="utf-8")

    def backups(self):
        return sorted(self.directory.glob("zhurnal-a1-*.backup"))

    def start(self, days):
        self.node.stop()
        self.ahead += days * DAY
        self.node.environment = {**os.environ, **clocks.moved(f"+{self.ahead}")}
        start_alone(self.node)

    def made(self):
        return pathlib.Path(self.node.errors.name).read_text(encoding="utf-8").count("a backup was made")

    def expect(self, name, kinds, days=1, reason=""):
        """After so many days and one more backup, the directory must have these full backups and increments."""
        before = self.made()
        self.start(days)
        assert wait_for(lambda: self.made() > before), name
        found_kinds = "".join(map(kind, self.backups()))
        count.expect(name, found_kinds == kinds and self.node.said(reason), found_kinds)

    def write(self, marks, topic=""):
        for _ in range(marks):
            append_surely(self.node.channel("frontend"), self.node.mark(5, topic=topic))

    def await_files(self, number):
        words = f"file={self.backups()[-1]} files={number} "
        assert wait_for(lambda: self.node.said(words)), words

    def lists(self):
        return [(path.stat().st_size - LIST_FRAME) // LIST_ROW
                for path in sorted(self.directory.glob("zhurnal-files/clear/*.list"))]

    def increments_follow_a_full_backup(self):
        files.give(self.node, FIRST)
        self.configure("keep = 2\n")
        self.expect("without full_every a node makes a full backup", "F", days=0)
        self.await_files(1)
        self.expect("and another one the next day", "FF")
        self.await_files(1)
        first = self.node.last_index() + 1
        self.write(20)
        files.give(self.node, SECOND)
        news = sum(len(record.entry) for record in self.node.replay() if record.index >= first)
        self.configure()
        self.expect("with it, an increment follows the backup that is there", "FFi")
        size = self.backups()[-1].stat().st_size
        count.expect("it has at most twice the new bytes", news < size <= 2 * news, size, news)
        self.await_files(2)
        count.expect("its list names only the new file of homework", self.lists() == [1, 1, 1], self.lists())
        self.expect("a day without news has its increment too", "FFii")
        self.await_files(2)
        count.expect("which is small, and has an empty list", self.backups()[-1].stat().st_size < 1000
                     and self.lists() == [1, 1, 1, 0])
        said = verify(self.backups()[-1])
        count.expect("the chain has the whole journal and both files",
                     (said["digest"], said["files"]["count"]) == (self.node.group().digest.hex(), 2), said)
        count.expect("status gives the time of the increment",
                     wait_for(lambda: self.node.status().backup_ms > self.node.status().machine_clock_ms - DAY * 500))

    def a_kill_loses_nothing(self):
        self.node.stop()
        subprocess.run(["long_log", self.node.data / "log", str(SCHOOL), "9000"], check=True, timeout=WAIT_S)
        before = self.made()
        self.start(1)
        for _ in range(200 * WAIT_S):
            if list(self.directory.glob("*.new")) or len(self.backups()) > 4:
                break
            time.sleep(0.005)
        else:
            raise TimeoutError("waited in vain for the node to begin a backup")
        self.node.kill()
        whole = self.backups()[-1]
        # The kill may have come too late to leave one.
        (self.directory / "zhurnal-a1-20200101T000000Z.increment.backup.new").write_bytes(whole.read_bytes()[:100])
        verify(whole)
        self.expect("after a kill the chain goes on", "".join(map(kind, self.backups())) + "i")
        count.expect("and what was unfinished is gone", not list(self.directory.glob("*.new")) and self.made() > before)
        count.expect("it has all records", verify(self.backups()[-1])["digest"] == self.node.group().digest.hex())

    def chains_begin_and_go(self):
        chain = "".join(map(kind, self.backups()[1:]))
        self.expect("after 30 days a chain begins, and the oldest goes", chain + "F", days=29, reason="full_every")
        self.expect("the next day has an increment", chain + "Fi")
        files.damage(self.backups()[-2])
        self.expect("a damaged link begins a chain, and nothing goes", chain + "FiF", reason="does not verify")
        self.expect("the next day has an increment", chain + "FiFi")
        self.expect("two whole chains push the others out", "FiF", days=29)
        self.await_files(2)
        count.expect("their lists go with them", self.lists() == [2, 0, 2], self.lists())
        self.expect("the next day has an increment", "FiFi")
        self.node.stop()
        missing = self.backups()[-2]
        missing.unlink()
        self.expect("a missing link begins a chain at once, and the whole one stays", "FiiF", days=0, reason="missing")
        count.expect("the log names that link", self.node.said(f"missing or damaged: {missing}"))
        count.expect("that is a warning, but the age of a chain is none",
                     self.node.said('warn  a chain of backups has begun: reason="a backup of the last chain')
                     and not self.node.said('warn  a chain of backups has begun: reason="the last chain is older'))

    def an_old_copy_of_the_node_comes_back(self):
        """It reaches the same index in the same term, with other records."""
        self.node.stop()
        old = shutil.copytree(self.node.data, self.here / "old")
        self.start(0)
        self.write(2, "Первая")
        self.expect("a day later there is an increment", "FiiFi")
        self.node.stop()
        shutil.rmtree(self.node.data)
        old.rename(self.node.data)
        self.node.config.write_text(self.plain, encoding="utf-8")
        self.start(0)
        self.write(2, "Вторая")
        self.configure()
        self.expect("a chain with other records than the log stays as it is", "FiiFiF", reason="differ from those")
        for link in self.backups()[3:5]:
            link.unlink()

    def the_recipient_changes(self):
        made = subprocess.run(["zhurnalctl", "backup", "key", self.here / "key"], capture_output=True, text=True,
                              check=True)
        self.recipient = f"recipient = {made.stdout.split()[-1]}\n"
        self.configure(f"full_every = 30 d\nkeep = 2\n{self.recipient}")
        self.expect("another recipient begins a chain at once", "FF", days=0, reason="not encrypted in the same way")
        self.await_files(2)
        self.expect("an encrypted chain goes on without the private key", "FFi")
        self.await_files(2)

    def the_journal_is_restored(self):
        before, self.node.environment = self.made(), {**os.environ, **clocks.moved(f"+{self.ahead}")}
        restore(self.node, self.backups()[-1], "--backup-key", self.here / "key")
        assert wait_for(lambda: self.made() > before)
        count.expect("a restore begins a chain at once", "".join(map(kind, self.backups())) == "FiF"
                     and self.node.said("another epoch"))
        count.expect("it has brought back the files of all links", files.holds(self.node, FIRST)
                     and files.holds(self.node, SECOND))

    def back_to_full_backups(self):
        foreign = self.directory / "zhurnal-a2-20200101T000000Z.increment.backup"
        shutil.copy(self.backups()[1], foreign)
        self.configure(f"keep = 2\n{self.recipient}")
        self.expect("without full_every, increments go with their full backup", "FF")
        count.expect("but not those of another node", foreign.exists())

    def a_list_is_lost(self):
        self.configure()
        self.expect("a chain begins without files", "F", days=0)
        for number, content in enumerate((FIRST, SECOND), 1):
            files.give(self.node, content)
            self.expect("an increment brings a file", "F" + "i" * number)
            self.await_files(number)
        folder = self.directory / "zhurnal-files" / "clear"
        copies, lost = sorted(folder.glob("*/*")), min(folder.glob("*.list"))
        lost.unlink()
        self.start(0)
        self.await_files(1)
        count.expect("no copy goes when a list is lost", len(copies) == 2 and sorted(folder.glob("*/*")) == copies)
        self.expect("and the next backup begins a chain", "FiiF", reason=f"is lost or damaged: {lost}")


def main():
    moved = {**os.environ, **clocks.moved("+1")}
    if not clocks.PRELOAD or subprocess.run(["zhurnald", "--version"], env=moved, capture_output=True).returncode != 0:
        print("the package faketime is missing, or does not go with a sanitizer")
        return 77
    with tempfile.TemporaryDirectory() as directory:
        here = pathlib.Path(directory)
        with found(here, ids=("a1",))[0] as node:
            files.found_school(await_leader([node]))
            story = Story(here, node)
            try:
                story.increments_follow_a_full_backup()
                story.a_kill_loses_nothing()
                story.chains_begin_and_go()
                story.an_old_copy_of_the_node_comes_back()
                story.the_recipient_changes()
                story.the_journal_is_restored()
                story.back_to_full_backups()
            except Exception:
                print(*pathlib.Path(node.errors.name).read_text(encoding="utf-8").splitlines()[-20:], sep="\n")
                raise
    files.record.index = 0
    with tempfile.TemporaryDirectory() as directory, found(pathlib.Path(directory), ids=("a1",))[0] as node:
        files.found_school(await_leader([node]))
        Story(pathlib.Path(directory), node).a_list_is_lost()
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
