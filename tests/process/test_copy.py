"""The copy in another building: what it saves, what it deletes and what it never deletes, and what the cluster knows
of it. The copy's own clock stays where it is, so it is wrong by months."""
import fcntl
import json
import os
import pathlib
import resource
import shutil
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import FIRST_DAY, HEAD, PUPIL, WAIT_S, Count, school_pb2  # noqa: E402
import clocks  # noqa: E402
from cluster import await_leader, ctl, found, free_ports, kill_all, wait_for  # noqa: E402
import files  # noqa: E402
import restores  # noqa: E402
from zhurnal.v1 import erasure_pb2  # noqa: E402

FIRST, SECOND, OWN = files.content(1), files.content(2), files.content(3)
DAY_S = 86400
count = Count()


class District:
    def __init__(self, here, ids):
        here.mkdir()
        self.nodes, self.day = found(here, ids), 0
        self.node, self.home, self.backups = self.nodes[0], here / "town", here / "town/backups"
        await_leader(self.nodes)
        ctl("backup", "key", self.node.tls / "backup.key")
        self.must("backup", "recipient", self.node.tls / "backup.key")

    def run(self, *arguments):
        endpoints = ",".join(f"127.0.0.1:{node.port}" for node in self.nodes)
        command = ["zhurnalctl", "--tls", self.node.tls, "--endpoint", endpoints, *arguments]
        return subprocess.run([*clocks.prefix(f"+{self.day}d"), *map(str, command)], capture_output=True, text=True,
                              timeout=WAIT_S, check=False)

    def must(self, *arguments):
        done = self.run(*arguments)
        assert done.returncode == 0, done
        return done.stdout

    def check(self):
        return self.run("check").stdout

    def pull(self, **options):
        done = subprocess.run(["zhurnalctl", "copy", "pull", self.home], capture_output=True, text=True,
                              timeout=WAIT_S, check=False, **options)
        print(done.stdout + done.stderr, end="")
        return done

    def pulls(self):
        """Returns the new link."""
        before = self.links()
        assert self.pull().returncode == 0
        (link,) = self.links() - before
        return link

    def links(self):
        return set(self.backups.glob("*.backup"))

    def file(self, data):
        return next(self.backups.glob(f"zhurnal-files/*/*/{files.digest(data).hex()}"))

    def restart(self, days=0, wrong_days=0):
        self.day += days
        self.node.stop()
        self.node.environment = {**os.environ, **clocks.moved(f"+{self.day + wrong_days}d"),
                                 "TIME_PASSES": str(-wrong_days * DAY_S)}
        restores.start_alone(self.node)
        assert wait_for(lambda: self.node.status().files.compared)


def is_full(link):
    return "increment" not in link.name


def flip(path, at):
    data = bytearray(path.read_bytes())
    data[at] ^= 1
    path.write_bytes(data)


def leave_no_room():
    """A write beyond this limit kills the process. It fails instead if the signal is ignored, as Python does."""
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    resource.setrlimit(resource.RLIMIT_FSIZE, (100, 100))


def first_days(d):
    count.expect("status misses a copy", "copy add" in d.must("status"))
    d.must("copy", "add", "town", "--out", d.home)
    key = (d.home / "copy.key").read_bytes()
    d.must("copy", "add", "town", "--out", d.home)
    count.expect("add can be repeated", key == (d.home / "copy.key").read_bytes())
    count.expect("but no second machine gets the name",
                 d.run("copy", "add", "town", "--out", d.home.with_name("other")).returncode == 1)
    count.expect("a bad name is wrong use", d.run("copy", "add", "../x").returncode == 2)
    count.expect("the notice is gone", "copy add" not in d.must("status"))
    files.found_school(d.node)
    files.give(d.node, FIRST)
    full = d.pulls()
    files.give(d.node, SECOND)
    second = d.pulls()
    count.expect("a full backup, an increment, and encrypted files",
                 is_full(full) and not is_full(second) and SECOND[:99] not in d.file(SECOND).read_bytes())
    listed = json.loads(d.must("-o", "json", "copy", "list"))
    count.expect("list has its index", listed["copy"] == "town" and int(listed["last_index"]) >= files.record.index)
    clear = subprocess.run(["zhurnalctl", "--tls", d.home, "backup", "save", d.home / "x", "--clear"],
                           capture_output=True, text=True, timeout=WAIT_S, check=False)
    count.expect("its certificate gets no clear text", "only an auditor" in clear.stderr, clear.stderr)


def mishaps(d):
    before = d.links()
    lock = os.open(d.home / "copy.pem", os.O_RDONLY)
    fcntl.flock(lock, fcntl.LOCK_EX)
    count.expect("a second run does nothing", "another run" in d.pull().stderr and d.links() == before)
    os.close(lock)

    d.backups.rename(d.home / "away")
    d.backups.mkdir()
    (d.home / "backup-disk").write_text(f"{d.backups}\n", encoding="utf-8")
    count.expect("nothing is saved below a disk that is not mounted", d.pull().returncode == 1 and not d.links())
    count.expect("and check says so", "the off-site copy town fails: the disk at" in d.check(), d.check())
    (d.home / "backup-disk").unlink()
    (d.home / "away").replace(d.backups)

    said = d.pull(preexec_fn=leave_no_room, restore_signals=False)
    count.expect("a disk that takes nothing costs nothing, and is reported",
                 said.returncode == 1 and d.links() == before and "fails: cannot write" in d.check())
    assert d.pull(preexec_fn=leave_no_room).returncode < 0 and (d.backups / "incoming.new").exists()
    # This is what a kill after the new link leaves.
    max(d.backups.glob("zhurnal-files/*/*.list"), key=lambda path: int(path.stem.split("-")[1])).unlink()
    d.file(SECOND).unlink()
    count.expect("the chain goes on after a kill", not is_full(d.pulls()) and not (d.backups / "incoming.new").exists())
    d.must("backup", "verify", d.backups)
    count.expect("and check is content", "copy" not in d.check(), d.check())


def months(d):
    first = d.links()
    d.restart(days=31)
    count.expect("the report outlives a restart, and check knows its age",
                 "the off-site copy town is 31 d old" in d.check(), d.check())
    second = d.pulls()
    count.expect("a chain begins after a month", is_full(second) and first < d.links())
    flip(second, -100)
    said = d.pull()
    (third,) = d.links() - first - {second}
    count.expect("a damaged chain is not followed", said.returncode == 1 and is_full(third) and "damaged" in d.check())
    count.expect("and pushes no chain out", first < d.links())
    d.restart(days=31)
    fourth = d.pulls()
    count.expect("two whole chains stay", d.links() == {third, fourth}, d.links())


def erasure(d):
    def act(**event):
        request = d.node.request(HEAD, school_pb2.ROLE_HEAD)
        request.draft.events.add(day=FIRST_DAY, **event)
        files.record(d.node, request)
        return request.draft.entry_id

    def state():
        return json.loads(d.must("-o", "json", "erasures"))

    request = d.node.mark(5)
    held = request.draft.events[0]
    homework = request.draft.events.add(day=held.day).homework_set
    homework.lesson = held.lesson_held.lesson
    homework.pupils.append(PUPIL)
    files.put(d.node, OWN)
    homework.attachments.add(name="задачи.pdf", sha256=files.digest(OWN), size=len(OWN))
    files.record(d.node, request)
    block = act(texts_blocked={"person": PUPIL, "reason": erasure_pb2.ERASURE_REASON_WITHDRAWN,
                               "categories": [erasure_pb2.TEXT_CATEGORY_NOTE]})
    d.pulls()
    assert d.file(OWN).stat().st_size > 0
    d.restart(days=4)
    act(texts_erased={"blocked": {"entry_id": block, "event": 1}, "act_number": "1"})
    index = files.record.index
    d.restart()
    assert wait_for(lambda: d.node.status().erasure.clean_index >= index)
    count.expect("an act waits for the copy", not state()["complete"] and not state()["missing"], state())
    clean = d.pulls()
    count.expect("a scrub begins a chain, and the pupil's file is emptied",
                 is_full(clean) and d.file(OWN).stat().st_size == 0)
    count.expect("erasures names the copy",
                 "The off-site copy town is not done:\n  it has older" in d.must("erasures"))
    sheets = json.loads(d.run("-o", "json", "erasures", "--act", index).stdout)
    count.expect("and so does the act of the head", not sheets.get("complete") and sheets["copies"][0]["obstacles"])
    before = d.links()
    d.restart(wrong_days=100)
    ahead = d.pulls()
    count.expect("a jump of the clocks begins no chain, and deletes none", not is_full(ahead) and before < d.links())
    d.restart(days=8)
    assert wait_for(lambda: d.node.status().erasure.clean_index >= index)
    (d.backups / "old.gz").write_bytes(b"anything")
    newest = d.pulls()
    count.expect("the older chains go after a week", d.links() == {clean, ahead, newest}, d.links())
    count.expect("an unknown file holds the act up", not state()["complete"] and "old.gz" in d.check(), d.check())
    (d.backups / "old.gz").unlink()
    d.pulls()
    count.expect("then it is complete", state()["complete"], state())


def other_histories(d):
    d.node.kill()
    old = shutil.copytree(d.node.data, d.node.data.with_name("old"))
    d.restart()
    files.record(d.node, d.node.mark(4))
    d.pulls()
    lost = d.links()
    d.node.kill()
    shutil.rmtree(d.node.data)
    old.rename(d.node.data)
    for marks in (0, 4, 0):  # At first its log is shorter than the copy, and then longer.
        d.restart(days=31)
        for _ in range(marks):
            files.record(d.node, d.node.mark(3))
        assert is_full(d.pulls())
    count.expect("a chain that a rolled-back cluster lacks stays, beside two others",
                 lost < d.links() and len(d.links() - lost) == 2, d.links())
    said = " ".join(d.run("status").stdout.split())
    count.expect("status names it", "has entries that the log lacks. Keep its chain" in said, said)
    count.expect("  and does not advise deleting it", "delete" not in said, said)
    listed = d.must("copy", "list")
    count.expect("  and copy list has the details",
                 "but see below" in listed and "has entries that the log lacks" in listed
                 and "move the file and its chain" in listed, listed)
    d.must("set", "require_copy", "on")
    warning = "WARNING: the off-site copy town has entries that the log lacks"
    stray = d.backups / "stray.backup"
    stray.write_text("no backup")
    d.pulls()
    count.expect("where a copy is required, check warns, also beside a stray file", warning in d.check(), d.check())
    stray.unlink()
    for link in lost:
        shutil.move(d.backups / link, d.home)
    d.pulls()
    count.expect("  until the chain is moved away", "log lacks" not in d.check() + d.run("status").stdout, d.check())
    d.must("set", "require_copy", "--unset")

    newest = max(d.links() - lost)
    report = restores.restore(d.node, newest)
    count.expect("a restore from the copy brings the files", files.holds(d.node, FIRST) and files.holds(d.node, SECOND),
                 report)
    count.expect("the restored cluster knows the copy, and waits for it",
                 "has reported no backup" in d.check()
                 and "The off-site copy town is not done" in d.must("erasures"), d.check())

    count.expect("a wrong name retires nothing", d.run("copy", "retire", "twon").returncode == 1)
    count.expect("retire says what to do with the disk", "wipe" in d.must("copy", "retire", "town"))
    before = d.links()
    count.expect("a retired copy gets nothing, and deletes nothing", d.pull().returncode == 3 and d.links() == before)
    count.expect("nobody waits for it", "copy" not in d.check() and "town" not in d.must("erasures"))


def retiring(d):
    """The machine of `town` has burned after a good run. `city` has a file that nobody knows."""
    town = d.home
    for name in ("town", "city", "farm"):
        d.home = town.with_name(name)
        d.must("copy", "add", name, "--out", d.home)
        assert d.pull().returncode == 0
    d.restart(days=3)
    for name in ("farm", "city"):
        d.home = town.with_name(name)
        (d.home / "backups/old.gz").write_bytes(b"anything")
        assert d.pull().returncode == 0
    said = d.run("copy", "retire", "farm")
    count.expect("retiring a healthy copy warns of the silent one, and goes on", said.returncode == 0
                 and "Did you mean town?" in " ".join(said.stderr.split()) and "mean city" not in said.stderr, said)
    d.restart(days=3)
    said = " ".join(d.run("copy", "retire", "city").stderr.split())
    count.expect("a silent copy is not called healthy, and what only it holds is named",
                 "healthy" not in said and "before you wipe the disk of city" in said and "old.gz" in said, said)


def three_nodes(d):
    d.must("copy", "add", "town", "--out", d.home)
    (d.home / "endpoints").write_text(f"127.0.0.1:{free_ports(1)[0]}\n127.0.0.1:{d.node.port}\n", encoding="utf-8")
    assert wait_for(lambda: all(node.group().leader for node in d.nodes))
    d.pulls()
    count.expect("the copy follows the members",
                 sorted((d.home / "endpoints").read_text().split()) == sorted(f"127.0.0.1:{n.port}" for n in d.nodes))
    count.expect("each member has the report", all(node.status().orders.copies[0].copy.last_index for node in d.nodes))
    for number in range(2):
        ctl("backup", "key", d.home.with_name(f"{number}.key"))
        d.must("backup", "recipient", d.home.with_name(f"{number}.key"))
        if number == 0:
            count.expect("a new recipient begins a chain", is_full(d.pulls()))
    before = d.links()
    assert wait_for(lambda: d.node.group().applied_index >= max(node.group().last_index for node in d.nodes))
    kill_all(d.nodes[1:])
    said = d.pull()
    count.expect("the last node still gives a backup, but confirms nothing",
                 said.returncode == 3 and before < d.links() and "nothing is deleted" in d.check(), d.check())
    before = d.links()
    d.node.kill()
    count.expect("silence deletes nothing", d.pull().returncode == 3 and d.links() == before and len(before) == 3)


def main():
    if not clocks.PRELOAD:
        print("the package faketime is missing, or does not go with a sanitizer")
        return 77
    with tempfile.TemporaryDirectory() as directory:
        d = District(pathlib.Path(directory) / "one", ("a1",))
        with d.node:
            for part in (first_days, mishaps, months, erasure, other_histories):
                part(d)
        d = District(pathlib.Path(directory) / "several", ("a1",))
        with d.node:
            retiring(d)
        d = District(pathlib.Path(directory) / "three", ("a1", "a2", "a3"))
        with d.nodes[0], d.nodes[1], d.nodes[2]:
            three_nodes(d)
    return count.end()


sys.exit(main())
