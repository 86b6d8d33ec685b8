"""What every front end of zhurnal needs: other nodes to turn to, an outbox on disk, and the feed of changes."""
import copy
import logging
import pathlib
import threading
import time
from collections.abc import Callable, Iterator, Sequence
from typing import Any, TypeVar

# This module comes first, because it says what to install.
from zhurnal.client.contract import Actor, Event, Listener, Personal, details, kind, typed_read
from zhurnal.client.errors import Failure, Invalid, Refused, Unavailable, failure_of, sentence
from zhurnal.client.feed import Feed, SchoolFeed, SchoolNews, position_of
from zhurnal.client.fields import encode
from zhurnal.client.outbox import Outbox, save
from zhurnal.v1.journal_pb2 import AppendResponse, WatchChangesResponse

import grpc

__all__ = ["AGAIN", "FRESH", "KEEP_DAYS", "MAX_AGE_MS", "PATIENCE_S", "REQUEST_MAX", "SILENCE_S", "Failure", "Frontend",
           "Invalid", "Refused", "SchoolNews", "Unavailable", "details", "encode", "kind", "position_of", "save",
           "sentence"]

AGAIN = {"UNAVAILABLE", "DEADLINE_EXCEEDED", "CANCELLED", "INTERNAL", "DATA_LOSS", "RESOURCE_EXHAUSTED"}
PATIENCE_S = 60
SILENCE_S = 12  # A watch gives a sign of life every five seconds.
MAX_AGE_MS = 3000  # A node with older data is cut off from the others.
FRESH = [("zhurnal-max-age-ms", str(MAX_AGE_MS))]
KEEP_DAYS = 30  # A restore can lose all that is newer than its backup.
REQUEST_MAX = 1 << 20
UPLOAD_MAX = (10 << 20) + 1024  # The largest file, and the other fields of its request.
OUTSIDE_SCHOOLS, OPERATOR_IN_SCHOOL, MAY_NOT_WRITE = 4, 6, 7  # These rules are about the certificate.

T = TypeVar("T")
logger = logging.getLogger(__name__)


class Frontend:
    """Reads and writes for one person of one school. Any thread may call it.

    A new inner name begins with an underscore, so that it cannot clash with a name of a subclass."""

    def __init__(self, addresses: list[str], tls: pathlib.Path, outbox: pathlib.Path, school: int,
                 actor: Actor | None) -> None:
        if isinstance(addresses, str) or not addresses:
            raise Invalid('give the nodes as a list, such as ["node1.district.example:7400"]')
        files = [pathlib.Path(tls, name).read_bytes() for name in ("ca.pem", "frontend.key", "frontend.pem")]
        self.addresses, self.credentials = addresses, grpc.ssl_channel_credentials(*files)
        self.channel = self.connect()
        self.outbox = pathlib.Path(outbox)
        self.who: dict[str, Any] = {"school": school, "actor": actor}
        self._closed, self._turning, self._sending = threading.Event(), threading.Lock(), threading.Lock()
        self._store = Outbox(self.outbox, KEEP_DAYS, self._closed)
        self._stop: Failure | None = None  # What has last stopped the sender.
        self._feed_epoch = 0  # The epoch in which a feed from a bare index has last run in this object.

    @property
    def cluster(self) -> str:
        return self._store.cluster

    @property
    def epoch(self) -> int:
        return self._store.epoch

    @property
    def seen(self) -> int:
        return self._store.seen

    @seen.setter
    def seen(self, index: int) -> None:
        """A program may pass on the index of another one, to read its writes."""
        self._store.seen = index

    def connect(self) -> Any:
        """A new channel connects at once. An old one may have a dead connection, or pause for up to two minutes."""
        return grpc.secure_channel(self.addresses[0], self.credentials, [("grpc.use_local_subchannel_pool", 1)])

    def close(self) -> None:
        with self._turning:
            self._closed.set()
            self.channel.close()

    def _excuse(self, error: Any, channel: Any) -> str:
        """Returns why a call on this channel has failed, if another node may do better. Otherwise it raises."""
        if self._closed.is_set():
            raise Failure("this Frontend is closed. Make a new one") from error
        if not isinstance(error, grpc.RpcError):
            if channel is self.channel:
                raise error
            return "another thread has closed the channel"
        if error.code().name not in AGAIN:
            raise failure_of(error) from error
        return "it is silent" if error.code().name == "CANCELLED" else str(error.details())

    def turn(self, why: str, tries: int, channel: Any = None) -> None:
        """Leaves the node of this channel, or the present one, unless another thread has done so."""
        channel = channel or self.channel
        self._closed.wait(min(0.05 * 2 ** min(tries, 10), 2))
        with self._turning:
            if channel is self.channel and not self._closed.is_set():
                if tries < len(self.addresses):
                    logger.warning("%s: %s. Trying the next node", self.addresses[0], why)
                self.addresses = self.addresses[1:] + self.addresses[:1]
                self.channel = self.connect()
                channel.close()

    def call(self, method: str, request: bytes) -> bytes:
        return bytes(self.channel.unary_unary(f"/zhurnal.v1.{method}")(request, timeout=10, metadata=FRESH))

    def retry(self, attempt: Callable[[], T]) -> T:
        return self._retry_at(lambda _index, _epoch: attempt())

    def _retry_at(self, attempt: Callable[[int, int], T]) -> T:
        """The attempt gets the node's index and epoch."""
        tries, end = 0, time.monotonic() + PATIENCE_S
        while time.monotonic() < end:
            channel = self.channel
            try:
                return attempt(*self.check_epoch())
            except (grpc.RpcError, ValueError) as error:  # A closed channel raises ValueError.
                self.turn(self._excuse(error, channel), tries, channel)
            tries += 1
        raise Unavailable(
            f"no node serves. Check them by zhurnalctl status. What waits in {self.outbox} is sent next time")

    @typed_read
    def read(self, method: str, **fields: Any) -> Any:
        """Calls a method of JournalService."""
        def attempt(_: int, epoch: int) -> Any:
            if self._store.waits(self._store.lost):
                return None
            request = encode(f"{method}Request", min_index=self.seen, **self.who, **fields)
            answer = kind(f"{method}Response").FromString(self.call(f"JournalService/{method}", request))
            self._store.saw(answer.index, epoch)
            return answer
        while (answer := self._retry_at(attempt)) is None:
            self._send_lost()
        return answer

    def _send_lost(self) -> None:
        """A read must show earlier writes, also after a restore. But a key that may not write must still read."""
        try:
            self._send_through(self._store.lost, self._stop)
        except Unavailable:
            raise
        except Failure as failure:
            self._store.lost = ""
            logger.error("the entries that a restore has lost still wait: %s", failure)

    def record(self, events: Sequence[Event], files: Sequence[bytes] = (), personal: Sequence[Personal] = ()) -> str:
        """Records one entry, and returns its id."""
        stop = self._stop
        return self._finish(self._add(events, files, personal), stop)

    def _add(self, events: Sequence[Any], files: Sequence[bytes], personal: Sequence[Any]) -> str:
        def request_of(entry_id: bytes) -> bytes:
            draft = dict(entry_id=entry_id, events=events, **self.who)
            request = encode("AppendRequest", draft=draft, personal=personal)
            if len(request) > REQUEST_MAX:
                raise Invalid("the entry has more than 1 MiB: split it")
            return request
        uploads = [encode("PutFileRequest", size=len(data), data=data, **self.who) for data in files]
        return self._store.add(request_of, uploads)

    def _finish(self, entry: str, stop: Failure | None) -> str:
        try:
            self._send_through(entry, stop)
        except Failure as failure:
            failure.entry = entry
            raise
        self.answer(entry)
        return entry

    def answer(self, entry: str) -> AppendResponse:
        """The AppendResponse of an entry of the outbox."""
        return self._store.answer(entry)

    def refused(self) -> list[Refused]:
        """The entries of the outbox that are set aside, the oldest first."""
        return self._store.refused()

    def send(self) -> None:
        """Sends all entries that wait in the outbox, the oldest first."""
        for entry in self.retry(self._store.waiting):
            self._send_through(entry, self._stop)

    def _send_through(self, entry: str, stop: Failure | None) -> None:
        """Sends the queue up to this entry. One thread sends at a time, and those behind it share its failure."""
        with self._sending:
            while self._store.waits(entry):
                if self._stop and self._stop is not stop:
                    raise copy.copy(self._stop)
                try:
                    self._retry_at(lambda _, epoch: self._deliver(self._store.first() or entry, epoch))
                except Failure as failure:
                    self._stop = failure
                    raise

    def _deliver(self, entry: str, epoch: int) -> None:
        for file in self._store.uploads(entry):
            self.upload(entry, file.read_bytes())
        request = self._store.file(entry, "request").read_bytes()
        try:
            self._store.keep_answer(entry, self.call("JournalService/Append", request), epoch)
        except grpc.RpcError as error:
            if not self._is_about_entry(error, request):
                raise
            self._store.set_aside(entry, failure_of(error))
            logger.error("entry %s is refused: %s", entry, sentence(error))

    def upload(self, entry: str, request: bytes) -> None:
        try:
            self.channel.stream_unary("/zhurnal.v1.FileService/PutFile")(iter([request]), timeout=60)
        except grpc.RpcError as error:
            is_too_large = error.code().name == "RESOURCE_EXHAUSTED" and len(request) > UPLOAD_MAX
            if error.code().name in AGAIN and not is_too_large:
                raise
            logger.warning("entry %s goes without its file: %s", entry, sentence(error))  # Marks must not wait.

    def _is_about_entry(self, error: Any, request: bytes) -> bool:
        """False for an error of Append that is about the key or the cluster, or leaves the outcome unknown."""
        failure = failure_of(error)
        if failure.rule == OUTSIDE_SCHOOLS:
            return bool(kind("AppendRequest").FromString(request).draft.school != self.who["school"])
        if failure.rule:
            return failure.rule not in (OPERATOR_IN_SCHOOL, MAY_NOT_WRITE)
        if failure.code == "PERMISSION_DENIED":
            return self._may_append()
        # A full disk has this code too, so only the sentence tells of a request that is too large.
        is_too_large = failure.code == "RESOURCE_EXHAUSTED" and "in several entries" in str(failure)
        return is_too_large or failure.code == "INVALID_ARGUMENT"

    def _may_append(self) -> bool:
        """A node looks at the key before it finds that a request is empty."""
        try:
            self.call("JournalService/Append", b"")
        except grpc.RpcError as error:
            if error.code().name in AGAIN:
                raise
            return bool(error.code().name == "INVALID_ARGUMENT")
        return True

    def _status(self, epoch: int = 0) -> Any:
        answer = self.call("ClusterService/Status", encode("StatusRequest", epoch=epoch))
        return kind("StatusResponse").FromString(answer)

    def check_epoch(self) -> tuple[int, int]:
        """Returns the node's index and epoch. After a restore, the entries that it may have lost wait again."""
        old = self.epoch
        status = self._status()  # Without an epoch, because EpochChanged does not name the cluster.
        self._store.check_cluster(status.cluster.hex())
        if status.epoch != old:
            self._store.change_epoch(old, status.epoch, self._certain_index(old) if old else 0)
        return max(status.groups[0].committed_index, status.groups[0].applied_index, self.seen), status.epoch

    def _certain_index(self, epoch: int) -> int:
        """How far the log is as it was in that epoch. It is 0 if the node does not say, and then all is sent again."""
        try:
            self._status(epoch)
            next(self.watch(0, epoch), None)  # Nodes of release 0.4.0 compare the epoch only here.
        except grpc.RpcError as error:
            if error.code().name in AGAIN:
                raise
            return next((changed.certain_index for changed in details(error, "EpochChanged")), 0)
        return 0

    def _stream(self, method: str, request: bytes, hold: Callable[[Any], None]) -> Iterator[Any]:
        """The messages of the present node, until it is cut off. If it falls silent, this fails with CANCELLED."""
        stream = self.channel.unary_stream(f"/zhurnal.v1.{method}")(request, metadata=FRESH)
        try:
            hold(stream)
            while True:
                alarm = threading.Timer(SILENCE_S, stream.cancel)
                alarm.start()
                try:
                    news = kind("WatchChangesResponse").FromString(next(stream, b""))
                finally:
                    alarm.cancel()
                if not news.HasField("age_ms") or news.age_ms > MAX_AGE_MS:
                    return
                yield news
        finally:
            stream.cancel()

    def watch(self, index: int, epoch: int, hold: Callable[[Any], None] = lambda _: None) -> Iterator[Any]:
        request = encode("WatchChangesRequest", after_index=index, epoch=epoch, with_progress=True, **self.who)
        return self._stream("JournalService/WatchChanges", request, hold)

    def position(self) -> str:
        """The present position. Later reads show all that lies before it."""
        def attempt(index: int, epoch: int) -> str:
            self._store.saw(index, epoch)
            return f"{index}@{epoch}"
        return self._retry_at(attempt)

    def follow(self, index: str | int) -> Iterator[WatchChangesResponse | None]:
        """Yields each change after this position or bare index, for ever. None tells of a restore: read all anew."""
        return Feed(self, index).run()

    def follow_school(self, position: str, listeners: Sequence[Listener]) -> Iterator[SchoolNews[Listener] | None]:
        """As follow(), for each Listener of a list that may change meanwhile."""
        return SchoolFeed(self, position, listeners).run()
