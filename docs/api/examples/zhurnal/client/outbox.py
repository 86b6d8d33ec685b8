"""The outbox: a folder of entries, and the queue of those that wait. The names of an entry's files begin with its id:

    ID.request   the bytes of its AppendRequest
    ID.1.upload  a file that it names, as a PutFileRequest
    ID.answer    its AppendResponse, once it is recorded
    ID.refused   the reason, if it is set aside
    ID.error     the code, the rule and the Russian sentence of that reason, as JSON

The files `cluster` and `epoch` say in which log the indexes of the answers count. Several programs may share an outbox,
also with those of release 0.4.0. So the files decide what waits, and the queue only saves a listing of the folder.
"""
import collections
import contextlib
import itertools
import json
import logging
import os
import pathlib
import re
import secrets
import threading
import time
import weakref
from collections.abc import Callable, Iterator, Sequence

from google.protobuf.message import DecodeError
from zhurnal.client.contract import kind
from zhurnal.client.errors import Failure, Refused
from zhurnal.v1.journal_pb2 import AppendResponse

TIDY_S = 3600

logger = logging.getLogger(__name__)


def save(file: pathlib.Path, data: bytes) -> None:
    """After a kill or a power cut the file is whole, or is not there."""
    fresh = file.with_name(f"{file.name}.{threading.get_native_id()}")
    with fresh.open("wb") as stream:
        stream.write(data)
        stream.flush()
        os.fsync(stream.fileno())
    fresh.replace(file)
    folder = os.open(file.parent, os.O_RDONLY)
    os.fsync(folder)
    os.close(folder)


def keep_tidy(tidy: Callable[[], Callable[[], None] | None], closed: threading.Event) -> None:
    """The reference is weak, so that this thread also ends with an outbox that nobody has closed."""
    while not closed.wait(TIDY_S):
        try:
            (tidy() or closed.set)()
        except OSError as error:
            logger.warning("old entries are not deleted: %s", error)


class Outbox:
    """Any thread may call it."""

    def __init__(self, folder: pathlib.Path, keep_days: float, closed: threading.Event) -> None:
        folder.mkdir(mode=0o700, exist_ok=True)
        self.folder, self.keep_days, self.lock = folder, keep_days, threading.RLock()
        self.cluster, self.epoch = self.recall("cluster", "[0-9a-f]{32}"), int(self.recall("epoch", "[0-9]{1,20}") or 0)
        self.is_new = not self.cluster  # This object has made the outbox, and has met no restore since.
        self.last_id = 0
        self.lost = ""  # The newest entry that a restore may have lost.
        self.queue: collections.deque[str] = collections.deque()
        # The highest index so far. No node may show an older journal.
        self.seen = max(map(self.index_of, folder.glob("*.answer")), default=0)
        self.tidy()
        threading.Thread(target=keep_tidy, args=(weakref.WeakMethod(self.tidy), closed), daemon=True).start()

    def file(self, entry: str, ending: str) -> pathlib.Path:
        return self.folder / f"{entry}.{ending}"

    def recall(self, name: str, form: str) -> str:
        """The text of a file of the outbox. Empty if it is missing or damaged."""
        text = (self.folder / name).read_text(errors="replace").strip() if (self.folder / name).exists() else ""
        return text if re.fullmatch(form, text) else ""

    def index_of(self, answer: pathlib.Path) -> int:
        """0 if another program has taken the answer away. A damaged one is deleted: the node will give it again."""
        try:
            if index := kind("AppendResponse").FromString(answer.read_bytes()).index:
                return int(index)
        except FileNotFoundError:
            return 0
        except DecodeError:
            pass
        answer.unlink(missing_ok=True)
        return 0

    def scan(self) -> dict[str, set[str]]:
        """Fills the queue from the folder. Returns the endings of each entry's files."""
        entries = collections.defaultdict(set)
        with self.lock:
            for name in os.listdir(self.folder):
                entry, _, ending = name.partition(".")
                entries[entry].add(ending)
            waiting = (entry for entry, has in entries.items() if "request" in has and not has & {"answer", "refused"})
            self.queue = collections.deque(sorted(waiting))
        return entries

    def tidy(self) -> None:
        """Deletes old entries. The request goes first, so that half an entry is never sent again."""
        oldest = time.time() - self.keep_days * 86400
        for entry, endings in self.scan().items():
            done = endings & {"answer", "refused"}
            with contextlib.suppress(FileNotFoundError):
                if done and all(self.file(entry, ending).stat().st_mtime < oldest for ending in done):
                    for ending in ["request", *(endings - done), *done]:
                        self.file(entry, ending).unlink(missing_ok=True)

    def add(self, request_of: Callable[[bytes], bytes], uploads: Sequence[bytes]) -> str:
        """Saves a new entry, and returns its id. Ids grow also within a millisecond, because they give the order."""
        with self.lock:
            self.last_id = max(int(time.time() * 1000) << 80 | secrets.randbits(80), self.last_id + 1)  # As a UUIDv7.
            entry = f"{self.last_id:032x}"
            request = request_of(bytes.fromhex(entry))
            for number, upload in enumerate(uploads, 1):
                save(self.file(entry, f"{number}.upload"), upload)
            save(self.file(entry, "request"), request)
            self.queue.append(entry)
        return entry

    def uploads(self, entry: str) -> Iterator[pathlib.Path]:
        files = (self.file(entry, f"{number}.upload") for number in itertools.count(1))
        return itertools.takewhile(pathlib.Path.exists, files)

    def waits(self, entry: str) -> bool:
        is_done = self.file(entry, "answer").exists() or self.file(entry, "refused").exists()
        return not is_done and self.file(entry, "request").exists()

    def first(self) -> str:
        """The oldest entry of the queue that still waits. Empty if there is none."""
        with self.lock:
            while self.queue and not self.waits(self.queue[0]):
                self.queue.popleft()
            return self.queue[0] if self.queue else ""

    def waiting(self) -> list[str]:
        with self.lock:
            self.scan()
            return list(self.queue)

    def saw(self, index: int, epoch: int) -> None:
        with self.lock:
            if epoch == self.epoch:
                self.seen = max(self.seen, index)

    def keep_answer(self, entry: str, answer: bytes, epoch: int) -> None:
        """If another thread has met a restore since this epoch, the answer may be void, and the entry waits on."""
        with self.lock:
            if epoch == self.epoch:
                save(self.file(entry, "answer"), answer)
                self.saw(self.index_of(self.file(entry, "answer")), epoch)

    def set_aside(self, entry: str, why: Failure) -> None:
        save(self.file(entry, "error"), json.dumps(dict(code=why.code, rule=why.rule, russian=why.russian)).encode())
        save(self.file(entry, "refused"), str(why).encode())

    def refusal(self, entry: str) -> Refused | None:
        """None if the entry is not set aside."""
        try:
            reason = self.file(entry, "refused").read_text("utf-8", "replace")
        except FileNotFoundError:
            return None
        failure = Refused(f"entry {entry} is not recorded: {reason}")
        failure.entry, failure.russian = entry, reason if re.search("[а-я]", reason) else ""
        with contextlib.suppress(FileNotFoundError, ValueError, KeyError, TypeError):
            why = json.loads(self.file(entry, "error").read_bytes())  # Release 0.4.0 did not write this file.
            failure.code, failure.rule, failure.russian = why["code"], why["rule"], why["russian"]
        return failure

    def answer(self, entry: str) -> AppendResponse:
        with contextlib.suppress(FileNotFoundError):
            return AppendResponse.FromString(self.file(entry, "answer").read_bytes())
        if refusal := self.refusal(entry):
            raise refusal
        advice = "It waits: call send, and do not record it again" if self.waits(entry) else f"See {self.folder}"
        failure = Failure(f"entry {entry} is not recorded. {advice}")
        failure.entry = entry
        raise failure

    def refused(self) -> list[Refused]:
        entries = (file.stem for file in sorted(self.folder.glob("*.refused")))
        return [why for entry in entries if not self.file(entry, "answer").exists() and (why := self.refusal(entry))]

    def check_cluster(self, cluster: str) -> None:
        with self.lock:
            if not self.cluster:
                save(self.folder / "cluster", cluster.encode())
                self.cluster = cluster
        if self.cluster != cluster:
            raise Failure(f"{self.folder} is of another cluster. Name the nodes of that one, or move the folder away")

    def change_epoch(self, old: int, new: int, certain_index: int) -> None:
        """The entries that a restore may have lost wait again."""
        with self.lock:
            if self.epoch != old:  # Another thread was faster.
                return
            for file in self.folder.glob("*.answer"):
                if self.index_of(file) > certain_index:
                    file.unlink(missing_ok=True)
                    self.lost = max(self.lost, file.stem)
            save(self.folder / "epoch", str(new).encode())
            self.seen, self.epoch, self.is_new = min(self.seen, certain_index), new, self.is_new and not old
            self.scan()
