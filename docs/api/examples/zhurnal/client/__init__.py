"""What every front end of zhurnal needs: other nodes to turn to, an outbox on disk, and the feed of changes.

The outbox is a folder. The names of an entry's files begin with its id:

    ID.request   the bytes of its AppendRequest
    ID.1.upload  a file that it names, as a PutFileRequest
    ID.answer    its AppendResponse, once it is recorded
    ID.refused   the reason, if it will never be recorded

The files `cluster` and `epoch` say in which log the indexes of the answers count. Several programs may share an outbox.
"""
import contextlib
import logging
import os
import pathlib
import re
import secrets
import threading
import time
from collections.abc import Callable, Iterator, Sequence
from typing import Any, TypeVar

try:
    import grpc
    from google.protobuf import symbol_database
    from google.protobuf.message import DecodeError
    from zhurnal.v1 import cluster_pb2, file_pb2, journal_pb2, log_pb2  # noqa: F401
except ImportError as lack:
    raise ImportError(f"{lack}. Install the wheel. Or install python3-grpcio and python3-protobuf, and run:\n"
                      "protoc -Iproto --python_out=. proto/zhurnal/v1/*.proto proto/google/rpc/*.proto") from None
try:
    from google.rpc import error_details_pb2, status_pb2
except ImportError:  # Protobuf refuses a second definition of a message, so the wheel's own copy is the last choice.
    from zhurnal.google_rpc import error_details_pb2, status_pb2  # noqa: F401

AGAIN = {"UNAVAILABLE", "DEADLINE_EXCEEDED", "CANCELLED", "INTERNAL", "DATA_LOSS", "RESOURCE_EXHAUSTED"}
PATIENCE_S = 60
SILENCE_S = 12  # A watch gives a sign of life every five seconds.
MAX_AGE_MS = 3000  # A node with older data is cut off from the others.
FRESH = [("zhurnal-max-age-ms", str(MAX_AGE_MS))]
KEEP_DAYS = 30  # A restore can lose all that is newer than its backup.
REQUEST_MAX = 1 << 20

T = TypeVar("T")
logger = logging.getLogger(__name__)


class Failure(Exception):
    """Its text says what to do."""


def kind(name: str) -> Any:
    """The class of a message of the contract."""
    return symbol_database.Default().GetSymbol(name if "." in name else f"zhurnal.v1.{name}")


def encode(name: str, /, **fields: Any) -> bytes:
    return bytes(kind(name)(**fields).SerializeToString())


def details(error: Any, name: str) -> list[Any]:
    """The messages of this kind that an error carries."""
    status = dict(error.trailing_metadata() or ()).get("grpc-status-details-bin", b"")
    return [kind(name).FromString(each.value) for each in status_pb2.Status.FromString(status).details
            if each.Is(kind(name).DESCRIPTOR)]


def sentence(error: Any) -> str:
    """A refusal has a sentence for the teacher, in Russian. Other errors speak to you."""
    texts = {each.locale: each.message for each in details(error, "google.rpc.LocalizedMessage")}
    return str(texts.get("ru", error.details()))


def save(file: pathlib.Path, data: bytes) -> None:
    """After a kill or a power cut the file is whole, or is not there."""
    fresh = file.with_name(f"{file.name}.{os.getpid()}")
    with fresh.open("wb") as stream:
        stream.write(data)
        stream.flush()
        os.fsync(stream.fileno())
    fresh.replace(file)
    folder = os.open(file.parent, os.O_RDONLY)
    os.fsync(folder)
    os.close(folder)


class Frontend:
    """Reads and writes for one person of one school."""

    def __init__(self, addresses: list[str], tls: pathlib.Path, outbox: pathlib.Path, school: int, actor: Any) -> None:
        files = [(tls / name).read_bytes() for name in ("ca.pem", "frontend.key", "frontend.pem")]
        self.addresses, self.credentials = addresses, grpc.ssl_channel_credentials(*files)
        self.channel = self.connect()
        self.outbox, self.who = outbox, {"school": school, "actor": actor}
        outbox.mkdir(mode=0o700, exist_ok=True)
        self.cluster, self.epoch = self.recall("cluster", "[0-9a-f]{32}"), int(self.recall("epoch", "[0-9]{1,19}") or 0)
        for done in [*outbox.glob("*.answer"), *outbox.glob("*.refused")]:
            with contextlib.suppress(FileNotFoundError):
                if done.stat().st_mtime < time.time() - KEEP_DAYS * 86400:
                    for file in [done.with_suffix(".request"), *outbox.glob(f"{done.stem}.*")]:
                        file.unlink(missing_ok=True)
        # The highest index so far. No node may show an older journal.
        self.seen = max(map(self.index_of, outbox.glob("*.answer")), default=0)

    def recall(self, name: str, form: str) -> str:
        """The text of a file of the outbox. Empty if it is missing or damaged."""
        text = (self.outbox / name).read_text(errors="replace").strip() if (self.outbox / name).exists() else ""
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

    def connect(self) -> Any:
        """A new channel connects at once. An old one may have a dead connection, or pause for up to two minutes."""
        return grpc.secure_channel(self.addresses[0], self.credentials, [("grpc.use_local_subchannel_pool", 1)])

    def close(self) -> None:
        self.channel.close()

    def turn(self, why: str, tries: int) -> None:
        if tries < len(self.addresses):
            logger.warning("%s: %s. Trying the next node", self.addresses[0], why)
        self.close()
        time.sleep(min(0.05 * 2 ** min(tries, 10), 2))
        self.addresses = self.addresses[1:] + self.addresses[:1]
        self.channel = self.connect()

    def call(self, method: str, request: bytes) -> bytes:
        return bytes(self.channel.unary_unary(f"/zhurnal.v1.{method}")(request, timeout=10, metadata=FRESH))

    def retry(self, attempt: Callable[[], T]) -> T:
        tries, end = 0, time.monotonic() + PATIENCE_S
        while time.monotonic() < end:
            try:
                self.check_epoch()
                return attempt()
            except grpc.RpcError as error:
                if error.code().name not in AGAIN:
                    raise Failure(sentence(error)) from error
                self.turn(error.details(), tries)
            tries += 1
        raise Failure(f"no node serves. Check them by zhurnalctl status. What waits in {self.outbox} is sent next time")

    def read(self, method: str, **fields: Any) -> Any:
        """Calls a method of JournalService."""
        answer = kind(f"{method}Response").FromString(self.retry(lambda: self.call(
            f"JournalService/{method}", encode(f"{method}Request", min_index=self.seen, **self.who, **fields))))
        self.seen = max(self.seen, answer.index)
        return answer

    def record(self, events: Sequence[Any], files: Sequence[bytes] = (), personal: Sequence[Any] = ()) -> str:
        """Records one entry, and returns its id."""
        entry_id = int(time.time() * 1000).to_bytes(6, "big") + secrets.token_bytes(10)  # As in a UUIDv7.
        request = encode("AppendRequest", draft=dict(entry_id=entry_id, events=events, **self.who), personal=personal)
        if len(request) > REQUEST_MAX:
            raise Failure("the entry has more than 1 MiB: split it")
        entry = entry_id.hex()
        for number, data in enumerate(files, 1):
            upload = encode("PutFileRequest", size=len(data), data=data, **self.who)
            save(self.outbox / f"{entry}.{number}.upload", upload)
        save(self.outbox / f"{entry}.request", request)
        self.send()
        self.answer(entry)
        return entry

    def answer(self, entry: str) -> Any:
        """The AppendResponse of an entry of the outbox."""
        if not (self.outbox / f"{entry}.answer").exists():
            raise Failure(f"entry {entry} is not recorded. See {self.outbox}")
        return kind("AppendResponse").FromString((self.outbox / f"{entry}.answer").read_bytes())

    def send(self) -> None:
        """Sends all entries that have no answer, the oldest first."""
        def attempt() -> None:
            for request in sorted(self.outbox.glob("*.request")):
                if not request.with_suffix(".answer").exists() and not request.with_suffix(".refused").exists():
                    self.upload(request.stem)
                    self.append(request)
        self.retry(attempt)

    def upload(self, entry: str) -> None:
        for file in self.outbox.glob(f"{entry}.*.upload"):
            try:
                self.channel.stream_unary("/zhurnal.v1.FileService/PutFile")(iter([file.read_bytes()]), timeout=60)
            except grpc.RpcError as error:
                if error.code().name in AGAIN:
                    raise
                logger.warning("entry %s goes without its file: %s", entry, sentence(error))  # Marks must not wait.

    def append(self, request: pathlib.Path) -> None:
        try:
            save(request.with_suffix(".answer"), self.call("JournalService/Append", request.read_bytes()))
            self.seen = max(self.seen, self.index_of(request.with_suffix(".answer")))
        except grpc.RpcError as error:
            if not details(error, "Verdict") and error.code().name != "INVALID_ARGUMENT":
                raise  # The outcome is unknown, so the entry waits.
            save(request.with_suffix(".refused"), sentence(error).encode())
            logger.error("entry %s is refused: %s", request.stem, sentence(error))

    def check_epoch(self) -> None:
        """After a restore, the entries that it may have lost wait again."""
        status = kind("StatusResponse").FromString(self.call("ClusterService/Status", b""))
        if not self.cluster:
            self.cluster = status.cluster.hex()
            save(self.outbox / "cluster", self.cluster.encode())
        if self.cluster != status.cluster.hex():
            raise Failure(f"{self.outbox} is of another cluster. Name the nodes of that one, or move the folder away")
        if status.epoch == self.epoch:
            return
        epoch, certain_index = status.epoch, self.seen if self.epoch else 0
        try:
            if self.epoch:  # A watch in the old epoch fails, and says how much is certain.
                epoch = next(self.watch(0, self.epoch)).epoch
        except grpc.RpcError as error:
            if not details(error, "EpochChanged"):
                raise
            changed = details(error, "EpochChanged")[0]
            epoch, certain_index = changed.epoch, changed.certain_index
        for file in self.outbox.glob("*.answer"):
            if self.index_of(file) > certain_index:
                file.unlink(missing_ok=True)
        self.seen = min(self.seen, certain_index)
        save(self.outbox / "epoch", str(epoch).encode())
        self.epoch = epoch

    def watch(self, index: int, epoch: int) -> Iterator[Any]:
        """The messages of the present node. If it falls silent, this fails with CANCELLED."""
        request = encode("WatchChangesRequest", after_index=index, epoch=epoch, with_progress=True, **self.who)
        stream = self.channel.unary_stream("/zhurnal.v1.JournalService/WatchChanges")(request, metadata=FRESH)
        try:
            while True:
                alarm = threading.Timer(SILENCE_S, stream.cancel)
                alarm.start()
                try:
                    news = next(stream, None)
                finally:
                    alarm.cancel()
                if news is None:
                    return
                yield kind("WatchChangesResponse").FromString(news)
        finally:
            stream.cancel()

    def follow(self, index: int) -> Iterator[Any]:
        """Yields the message of each change after this index, for ever. None tells of a restore: read all anew."""
        epoch, tries = self.epoch, 0
        while True:
            why = "it is cut off from the others"
            try:
                for news in self.watch(index, epoch):
                    if not news.HasField("age_ms") or news.age_ms > MAX_AGE_MS:
                        break
                    index, tries = max(index, news.index), 0
                    if news.changes:
                        self.seen = max(self.seen, index)
                        yield news
            except grpc.RpcError as error:
                if changed := details(error, "EpochChanged"):
                    epoch, index = changed[0].epoch, max(1, min(index, changed[0].certain_index))  # 0 would be now.
                    self.send()
                    yield None
                    continue
                if error.code().name not in AGAIN:
                    raise Failure(sentence(error)) from error
                why = "it is silent" if error.code().name == "CANCELLED" else error.details()
            self.turn(why, tries)
            tries += 1
