"""One table of scenarios for both client packages, each with a full key and with the smallest ones, on real nodes.
After each row, every entry stands once, and each feed has told of every entry or of a restore."""
import collections
import concurrent.futures
import contextlib
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import threading
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import (CLASS, FIRST_DAY, ROOT, SECRETARY, TEACHER, Count, append_surely, day_in, entry_pb2,  # noqa: E402
                   school_pb2)
from cluster import SCHOOL, agree, await_leader, ctl, found, kill_all, wait_for  # noqa: E402
from npm import skip_without_package  # noqa: E402
from packages import INTERPRETERS, Driver, lay_out  # noqa: E402
from relay import Relay  # noqa: E402
from restores import recover, restore, save, start_alone  # noqa: E402
from waits import PATIENCE_S  # noqa: E402

RELEASE = (ROOT / "tests/releases/format-5/commit").read_text().strip()
LIMITS = {"writer": "--event AbsenceReported --call GetAccess", "feed": "--call WatchChanges",
          "school": "--call WatchSchool --call ListChanges", "only-reads": "--call GetAccess"}
STRANGERS = [{"actor": {"person": 10_000 + number}} for number in range(6000)]  # They need more than one request.
TODAY, ACCEPTED = day_in(0), 1
count, counting = Count(), threading.Lock()


class Column:
    """A parent with one child, one package and one kind of key. `writer` records, `feed` and `school` follow."""

    def __init__(self, world, number, ending, key):
        self.world, self.ending, self.key, self.parent, self.pupil = world, ending, key, 100 + number, 200 + number
        self.dir, self.actor = world.here / f"{ending}-{key}", {"person": self.parent, "role": "ROLE_GUARDIAN"}
        self.dir.mkdir()
        self.outbox, self.entries = self.dir / "writer", []
        self.driver = self.launch()

    def launch(self, packages=None):
        return self.world.stack.enter_context(Driver(packages or self.world.packages, self.ending))

    def tls(self, job):
        return self.world.here / ("tls" if self.key == "full" else f"tls-{job}")

    def start(self, name, job=None, nodes=None, tls=None, outbox=None, driver=None, school=SCHOOL):
        addresses = [f"127.0.0.1:{node.port}" for node in nodes or self.world.nodes]
        (driver or self.driver).start(name, addresses, tls or self.tls(job or name), outbox or self.dir / name, school,
                                      self.actor)

    def follow(self, positions):
        self.start("feed")
        self.driver.follow("feed", positions[0])
        self.start("school")
        self.driver.follow("school", positions[1], [{"actor": {"person": 1}}, {"actor": self.actor}])
        self.begun = positions

    def absence(self, **changes):
        return [{"day": TODAY, "absenceReported": {"pupil": self.pupil, "fromDay": TODAY, "toDay": TODAY,
                                                   "absenceReason": "ABSENCE_REASON_ILLNESS", **changes}}]

    def record(self, name="writer", driver=None):
        entry = (driver or self.driver).record(name, self.absence())
        assert isinstance(entry, str), (self.ending, self.key, entry)
        self.entries.append(entry)
        return entry

    def expect(self, name, good, *what):
        with counting:
            count.expect(f"{self.ending}, {self.key} key: {name}", good, *(() if good else what))

    def expect_failure(self, name, said, kind, **fields):
        self.expect(name, isinstance(said, dict) and said.items() >= dict(kind=kind, **fields).items(), said)

    def hears(self, name, position):
        """All that a feed has told, once it has come to this position."""
        def heard():
            return [news and news[0] for news in self.driver.heard(name)]
        wait_for(lambda: position in heard(), explain=lambda: f"{self.dir.name} {name} {position}: {heard()}")
        return heard()

    def own(self, accepted):
        return [index for entry, index, person in accepted if person == self.parent]

    def check(self, row, accepted, epoch):
        standing = [entry for entry, _, person in accepted if person == self.parent]
        self.expect(f"{row}: each entry stands once", sorted(standing) == sorted(self.entries), standing, self.entries)
        for name, begun in zip(("feed", "school"), self.begun):
            heard = self.hears(name, f"{self.own(accepted)[-1]}@{epoch}")
            told = [each for each in [begun, *heard] if each]
            known = {index for index, epoch in (map(int, each.split("@")) for each in told[1:])
                     if index <= self.world.certain.get(epoch, index)}
            is_announced = all(a is None or b is None or a.split("@")[1] == b.split("@")[1]
                               for a, b in zip([begun, *heard], heard))
            missed = [index for index in self.own(accepted) if index > int(begun.split("@")[0]) and index not in known]
            self.expect(f"{row}: `{name}` has told all once, and each restore",
                        not missed and len(told) == len(set(told)) and is_announced, missed, heard)


class World:
    def __init__(self, here, stack):
        self.here, self.stack, self.nodes = here, stack, found(here)
        self.certain = {}  # For each past epoch, the last index that has kept its entry.
        self.packages, self.old_packages = lay_out(here / "new"), lay_out(here / "old", RELEASE)
        for job, limits in LIMITS.items():
            ctl("cert", "issue", "--tls", here / "tls", "--frontend", job, "--school", SCHOOL, "--role", "guardian",
                "--out", here / f"tls-{job}", *limits.split())
        ctl("cert", "issue", "--tls", here / "tls", "--frontend", "other", "--school", 78, "--out", here / "tls-other")
        ctl("cert", "issue", "--tls", here / "tls", "--frontend", "gone", "--school", SCHOOL, "--out",
            here / "tls-gone")
        kinds = [(ending, key) for ending in INTERPRETERS for key in ("full", "smallest")]
        self.columns = [Column(self, number, *kind) for number, kind in enumerate(kinds)]
        leader = await_leader(self.nodes)
        leader.found_school()
        request = leader.persons([person for each in self.columns for person in (each.parent, each.pupil)])
        linked = leader.request(SECRETARY, school_pb2.ROLE_SECRETARY)
        for each in self.columns:
            linked.draft.events.add(day=FIRST_DAY, pupil_enrolled=dict(pupil=each.pupil, class_id=CLASS))
            linked.draft.events.add(
                day=FIRST_DAY, guardian_linked=dict(guardian=each.parent, pupil=each.pupil, guardian_kind=1))
        for each in request, linked:
            append_surely(leader.channel("frontend"), each)
        ctl("--endpoint", f"127.0.0.1:{leader.port}", "--tls", here / "tls", "cert", "revoke", "frontend", "gone")
        wait_for(lambda: agree(self.nodes))

    def each(self, step, *arguments):
        with concurrent.futures.ThreadPoolExecutor(len(self.columns)) as pool:
            list(pool.map(lambda column: step(column, *arguments), self.columns))

    def accepted(self):
        """The id, the index and the author of each entry in effect."""
        records = [each for each in await_leader(self.nodes).replay(schools=[SCHOOL])
                   if each.verdict.outcome == ACCEPTED]
        drafts = [entry_pb2.Draft.FromString(entry_pb2.Entry.FromString(each.entry).draft) for each in records]
        return [(draft.entry_id.hex(), each.index, draft.actor.person) for each, draft in zip(records, drafts)]

    def epoch(self):
        return await_leader(self.nodes).status().epoch

    def relay(self, column, kind=Relay):
        return kind(await_leader(self.nodes), column.tls("writer"))


class OldNode(Relay):
    """A node of release 0.4.0 does not look at the request of Status."""

    def pass_on(self, method, request, context):
        return super().pass_on(method, b"" if method.endswith("/Status") else request, context)


def first_start(column):
    column.start("writer")
    column.follow([column.driver.position("writer")] * 2)
    column.record()


def refusal(column):
    said = column.driver.record("writer", column.absence(absenceReason=0))
    column.expect_failure("a refusal has its code and rule", said, "Refused", code="INVALID_ARGUMENT", rule=60)
    column.expect("  and its Russian sentence", "а" in said["russian"] and said["russian"] in said["message"], said)
    column.start("writer")
    column.expect("  also after a new start", column.driver.index_of("writer", said["entry"]) == said)
    column.expect("  and it is listed", column.driver.refused("writer") == [[said["entry"], 60]])
    files = set(column.outbox.iterdir())
    said = column.driver.record("writer", column.absence(toDya=TODAY))
    column.expect("a misspelt field saves nothing", said["kind"] == "Invalid" and set(column.outbox.iterdir()) == files)
    column.record()


def forbidden_entry(column):
    driver, smallest = column.driver, column.world.here / "tls-writer"
    column.start("writer", tls=smallest)
    said = driver.record("writer", [{"day": TODAY, "diaryAcknowledged": {"pupil": column.pupil}}])
    column.expect_failure("a forbidden event is set aside", said, "Refused", code="PERMISSION_DENIED", rule=0)
    column.record()
    column.start("writer")
    for name, events, code in (("without a day", [{"absenceReported": {}}], "INVALID_ARGUMENT"),
                               ("with too many fields", column.absence() * 9000, "RESOURCE_EXHAUSTED")):
        column.expect_failure(f"so is an entry {name}", driver.record("writer", events), "Refused", code=code)
    column.entries.append(driver.record("writer", column.absence(), 12 << 20))
    for file in column.outbox.glob("*.upload"):
        file.unlink()

    column.actor["role"] = "ROLE_HEAD"
    column.start("writer", tls=smallest)
    said = driver.record("writer", column.absence())
    column.expect_failure("so is a forbidden role", said, "Refused", code="PERMISSION_DENIED", rule=0)
    column.actor["role"] = "ROLE_GUARDIAN"
    (column.outbox / f"{said['entry']}.refused").unlink()
    column.start("writer", tls=column.world.here / "tls")
    driver.send("writer")
    column.expect_failure("  which is sent again without its file .refused", driver.index_of("writer", said["entry"]),
                          "Refused", rule=14)


def wrong_key(column):
    for key in "feed", "other":
        column.start("writer", tls=column.world.here / f"tls-{key}")
        said = column.driver.record_all("writer", [column.absence()] * 3)
        column.expect(f"with the key `{key}`, which may not write here, all entries wait", all(
            each["kind"] == "Failure" and each["code"] == "PERMISSION_DENIED" for each in said), said)
        column.entries += [each["entry"] for each in said]
    waiting = column.entries[-6:]
    column.start("astray", "writer", school=78)
    astray = column.driver.record("astray", column.absence())["entry"]
    column.start("astray", "writer")
    column.record("astray")
    column.expect_failure("an entry of another school is set aside", column.driver.index_of("astray", astray),
                          "Refused", rule=4)
    column.start("writer")
    waiting = [*sorted(waiting), column.record()]
    indexes = [column.driver.index_of("writer", entry) for entry in waiting]
    column.expect("with the right key they go, in their order", indexes == sorted(indexes), indexes)


def hundred_at_once(column):
    with column.world.relay(column) as relay:
        column.start("writer", nodes=[relay])
        listings = column.driver.listings(column.outbox)
        entries = column.driver.record_all("writer", [column.absence()] * 100)
        column.expect("100 writes at once make 100 Appends", relay.asked["Append"] == 100, relay.asked)
        column.expect("  and list no folder", column.driver.listings(column.outbox) == listings > 0)
    column.entries += entries
    column.start("writer")


def restart(column):
    """The program is killed while a node has the entry, and holds back the answer. At its next start no node serves."""
    last = [column.driver.heard(name)[-1][0] for name in ("feed", "school")]
    with column.world.relay(column) as relay:
        relay.hold_after(1)
        column.start("writer", nodes=[relay])
        with concurrent.futures.ThreadPoolExecutor() as pool:
            pool.submit(column.driver.record, "writer", column.absence())
            wait_for(lambda: relay.is_holding)
            column.driver.process.kill()
    column.entries.append(max(file.stem for file in column.outbox.glob("*.request")))
    with column.launch() as driver:
        driver.be_impatient(0.5)
        column.start("writer", nodes=[relay], driver=driver)
        said = driver.record_all("writer", [column.absence()] * 3)
        column.start("writer", tls=column.world.here / "tls-gone", driver=driver)
        revoked = driver.record("writer", column.absence())
    column.expect("with a revoked key the entry waits", revoked["kind"] in ("Unavailable", "Failure"), revoked)
    column.expect("without a node each call fails, and names its entry", {each["kind"] for each in said} == {
        "Unavailable"} and len({each["entry"] for each in said}) == 3, said)
    column.entries += [each["entry"] for each in (*said, revoked)]
    column.driver = column.launch()
    column.start("writer")
    column.driver.send("writer")
    column.follow(last)


def killed_leader(world):
    leader = await_leader(world.nodes)
    world.nodes.sort(key=lambda node: node is not leader)
    world.each(at_first_node)
    leader.kill()
    world.each(Column.record)
    leader.start()


def at_first_node(column):
    last = [column.driver.heard(name)[-1][0] for name in ("feed", "school")]
    for name in "feed", "school":
        column.driver.stop(name)
    column.start("writer")
    column.follow(last)
    position = f"{column.driver.index_of('writer', column.record())}@{column.world.epoch()}"
    for name in "feed", "school":
        column.hears(name, position)


def recovery(world):
    """The node that is recovered has missed the newest entries."""
    wait_for(lambda: agree(world.nodes))
    leader = await_leader(world.nodes)
    survivor = next(node for node in world.nodes if node is not leader)
    status = survivor.status()
    survivor.stop()
    world.each(Column.record)
    kill_all([node for node in world.nodes if node is not survivor])
    world.certain[status.epoch] = recover(survivor, status.cluster.hex())["certain_index"]
    start_alone(survivor)
    world.nodes = [survivor]
    world.each(Column.record)


def restored(world):
    backup = save(world.nodes[0], world.here / "backup")
    world.certain[world.epoch()] = world.nodes[0].last_index()
    world.each(before_restore)
    restore(world.nodes[0], backup)
    world.each(after_restore)
    world.each(bots_after_restore, world.accepted(), world.epoch())


def before_restore(column):
    """Each of the bots has followed from a bare index, and is off during the restore."""
    column.kept, column.start_of_bots = len(column.entries), column.driver.read("writer")
    column.start("old-node", "writer")
    column.record("old-node")
    column.lost = column.driver.index_of("writer", column.record())
    column.start("bot", "feed")
    column.driver.follow("bot", column.start_of_bots)
    column.hears("bot", f"{column.lost}@{column.world.epoch()}")
    column.driver.stop("bot")
    shutil.copytree(column.dir / "bot", column.dir / "reader")
    with column.launch(column.world.old_packages) as old:
        column.start("released", "writer", driver=old)
        column.record("released", old)
        old.record("released", column.absence(absenceReason=0))
    for name in "copy", "only-reads":
        shutil.copytree(column.outbox, column.dir / name)


def after_restore(column):
    driver = column.driver
    with column.world.relay(column) as relay:
        column.start("writer", nodes=[relay])
        driver.read("writer")
        column.expect("after a restore a read first sends the newest entries again",
                      1 <= relay.asked["Append"] <= 3, relay.asked)
    column.start("only-reads", tls=column.world.here / "tls-only-reads")
    said = driver.read("only-reads"), driver.index_of("only-reads", column.entries[-2])
    column.expect("  but a key that may not write still reads, and the entries wait",
                  isinstance(said[0], int) and "It waits" in said[1]["message"], said)
    with column.world.relay(column, OldNode) as relay:
        column.start("copy", "writer", nodes=[relay])
        driver.position("copy")
        said = driver.index_of("copy", column.entries[-2])
        column.expect("an entry that waits says so", "It waits" in said["message"], said)
        driver.send("copy")
        sent, answers = relay.asked["Append"], len(list((column.dir / "copy").glob("*.answer")))
        column.expect("a node of 0.4.0 says so by a watch, or else all go again",
                      1 <= sent <= 3 if column.key == "full" else sent == answers > 100, sent, answers)
    for name in "writer", "old-node", "released":
        column.start(name, "writer")
        driver.send(name)
    said = driver.index_of("released", next((column.dir / "released").glob("*.refused")).stem)
    column.expect("a refusal of 0.4.0 has its sentence", said["kind"] == "Refused" and said["russian"], said)
    for _ in range(4):
        column.record()


def bots_after_restore(column, accepted, epoch):
    driver, own = column.driver, [f"{index}@{epoch}" for index in column.own(accepted)[column.kept:]]

    def heard_from(name, index, last=own[-1], outbox=None):
        column.start(name, "feed", outbox=outbox)
        driver.send(name)
        driver.follow(name, index)
        heard = column.hears(name, last)
        driver.stop(name)
        return heard
    for name in "a bare index learns of a restore that send() has met first", "  again, if it is still the last":
        heard = heard_from("bot", column.lost)
        column.expect(name, heard[0] is None and heard[-len(own):] == own, heard, own)
    newer = next(each for each in own[:-1] if each != f"{column.lost}@{epoch}")
    heard = heard_from("bot", int(newer.split("@")[0]))
    column.expect("  and not with a newer one", heard == own[own.index(newer) + 1:], heard)
    for name, outbox in ("of 0.4.0", column.dir / "released"), ("that is new", None), ("at its next start", None):
        heard = heard_from("unknown", column.start_of_bots, outbox=outbox)
        column.expect(f"an outbox {name} cannot know, says so, and brings no old changes",
                      heard[0] is None and set(heard[1:]) <= set(own), heard)


def index_from_read(world):
    """The others are quiet, so the newest index stays what the read has given."""
    for column in world.columns[::2]:
        for name, first in ("reader", [None]), ("fresh", []):
            column.start(name)
            column.driver.follow(name, column.driver.read(name))
            wait_for(lambda: column.driver.heard(name) or list((column.dir / name).glob("feed-*")) and not first)
            position = f"{column.driver.index_of('writer', column.record())}@{world.epoch()}"
            heard = column.hears(name, position)
            column.expect(f"an index from a read brings no old changes to `{name}`", heard == [*first, position], heard)
            column.driver.stop(name)


def many_listeners(column):
    listeners = [{"actor": column.actor}, *STRANGERS, {"actor": column.actor}]
    column.start("crowd", "school")
    column.driver.follow("crowd", column.driver.position("crowd"), listeners)
    position = f"{column.driver.index_of('writer', column.record())}@{column.world.epoch()}"
    column.hears("crowd", position)
    heard = column.driver.heard("crowd")
    column.expect("one message has all who hear of it", heard == [[position, column.parent, column.parent]], heard)
    column.driver.stop("crowd")


def old_entries(column):
    """The program makes no call meanwhile."""
    with column.launch() as driver:
        driver.tidy_often()
        column.start("aging", "writer", driver=driver)
        old, young = column.record("aging", driver), column.record("aging", driver)
        refused = driver.record("aging", column.absence(absenceReason=0))["entry"]
        folder = column.dir / "aging"
        (folder / "00.request").touch()
        for file in folder.glob("*.*"):
            os.utime(file, 2 * (time.time() - (29 if file.stem == young else 31) * 86400,))
        wait_for(lambda: not [*folder.glob(f"{old}*"), *folder.glob(f"{refused}*")])
    left = collections.Counter(file.stem for file in folder.glob("*.*"))
    column.expect("a running program deletes only finished, old entries", left == {young: 2, "00": 1}, left)


def with_asyncio(world):
    column = world.columns[0]
    indexes, heard = column.driver.with_asyncio([column.absence()] * 20, [f"127.0.0.1:{world.nodes[0].port}"],
                                                column.tls("writer"), column.dir / "async", SCHOOL, column.actor)
    column.entries += [file.stem for file in (column.dir / "async").glob("*.answer")]
    column.expect("asyncio keeps the order, follows, and a cancel ends the feed", indexes == sorted(indexes) == heard)


def programs_of_release(world):
    """Its examples run with today's packages, and with their own on the same outbox."""
    node = world.nodes[0]
    for ending, interpreter in INTERPRETERS.items():
        shutil.copy(world.old_packages / f"lesson.{ending}", world.packages / f"released.{ending}")

        def run(program, *words):
            return subprocess.run(
                [interpreter, f"{program}.{ending}", *words], cwd=world.here / f"{ending}-full", text=True,
                stdout=subprocess.PIPE, timeout=PATIENCE_S, check=True, env={
                    **os.environ, "ZHURNAL_ENDPOINTS": f"127.0.0.1:{node.port}", "ZHURNAL_TLS": str(node.tls),
                    "ZHURNAL_SCHOOL": str(SCHOOL), "ZHURNAL_TEACHER": str(TEACHER)}).stdout
        said = [run(world.old_packages / "lesson", "record", "Дроби", "5"),
                run(world.packages / "released", "record", "Проценты", "4"),
                run(world.old_packages / "lesson", "record", "Степени", "3")]
        count.expect(f"{ending}: the example of 0.4.0 runs unchanged", all("has index" in each for each in said))


def for_each(step):
    return lambda world: world.each(step)


SCENARIOS = {
    "a first start": for_each(first_start),
    "a refusal": for_each(refusal),
    "a forbidden entry": for_each(forbidden_entry),
    "a wrong key": for_each(wrong_key),
    "a restart": for_each(restart),
    "a killed leader": killed_leader,
    "a recovery": recovery,
    "100 writes at once": for_each(hundred_at_once),  # One node is left, so no election adds an Append.
    "a restore": restored,
    "an index from a read": index_from_read,
    "many listeners": for_each(many_listeners),
    "old entries": for_each(old_entries),
    "asyncio": with_asyncio,
    "programs of 0.4.0": programs_of_release,
}


def main():
    skip_without_package("@grpc/grpc-js")
    with tempfile.TemporaryDirectory() as here, contextlib.ExitStack() as stack:
        world = World(pathlib.Path(here), stack)
        stack.callback(lambda: kill_all(world.nodes))
        for row, scenario in SCENARIOS.items():
            scenario(world)
            world.each(Column.check, row, world.accepted(), world.epoch())
    return count.end()


sys.exit(main())
