"""The feed of changes, for one person or for a school. It goes on at another node, and tells of a restore.

A position is the text INDEX@EPOCH. For a caller that keeps a bare index, the outbox's file `feed-PERSON` has the epoch
in which his feed last ran. After a restore the file also has his last position before it, because he may still hold
that index when he starts again. Its epoch is 0 if it was not known.
"""
import collections
import dataclasses
import re
import threading
from collections.abc import Callable, Generator, Iterator, Sequence
from typing import TYPE_CHECKING, Any, Generic

import grpc
from zhurnal.client.contract import Listener, details, kind
from zhurnal.client.errors import Invalid
from zhurnal.client.fields import encode
from zhurnal.client.outbox import save
from zhurnal.v1.journal_pb2 import Change, WatchChangesResponse

if TYPE_CHECKING:
    from zhurnal.client import Frontend

FIRST_EPOCH = 1  # Of a cluster that was never restored.
QUERY_MAX = 64 << 10


@dataclasses.dataclass
class SchoolNews(Generic[Listener]):
    """One entry. `heard` has each listener who may know of it, with his changes."""

    index: int
    epoch: int
    heard: list[tuple[Listener, Sequence[Change]]]


def position_of(news: "WatchChangesResponse | SchoolNews[Any] | Feed") -> str:
    """The position after a message of a feed."""
    return f"{news.index}@{news.epoch}"


class Feed:
    """The changes that one person may see."""

    def __init__(self, frontend: "Frontend", position: str | int) -> None:
        if not (parts := re.fullmatch("([0-9]{1,19})(?:@([1-9][0-9]{0,19}))?", str(position).strip())):
            raise Invalid(f"{position!r} is no position. Take one from position() or position_of()")
        self.frontend, self.index, self.epoch = frontend, int(parts[1]), int(parts[2] or 0)
        self.is_bare, self.tries = not self.epoch, 0
        self.held = ""  # The last position that the caller has.
        self.name = f"feed-{kind('WatchChangesRequest')(**frontend.who).actor.person}"
        self.cancelled = threading.Event()
        self.end_stream: Callable[[], object] = lambda: None

    def cancel(self) -> None:
        """Ends the feed from another thread."""
        self.cancelled.set()
        self.end_stream()

    def hold(self, stream: Any) -> None:
        self.end_stream = stream.cancel
        if self.cancelled.is_set():
            stream.cancel()

    def last_epoch(self) -> int:
        """The epoch of a bare index. 0 if the outbox does not know it."""
        if self.frontend._feed_epoch:
            return self.frontend._feed_epoch
        ran, _, before = self.frontend._store.recall(self.name, "[0-9]{1,20}( [0-9]+@[0-9]{1,20})?").partition(" ")
        index, _, epoch = before.partition("@")
        return int(epoch if index == str(self.index) else ran or 0)

    def note_epoch(self, before: str = "") -> None:
        if self.is_bare:
            save(self.frontend.outbox / self.name, f"{self.epoch} {before}".strip().encode())
            self.frontend._feed_epoch = self.epoch

    def begin(self, now: int, epoch: int) -> bool:
        """Finds the epoch of a bare index. Returns True if a restore may lie between, which no node can tell."""
        store = self.frontend._store
        is_from_read = self.index == store.seen
        if not self.index and self.is_bare:
            self.index, self.epoch = now, epoch
        self.epoch = self.epoch or self.last_epoch() or (epoch if store.is_new and is_from_read else FIRST_EPOCH)
        self.index = max(1, self.index)  # 0 would be now.
        self.held = position_of(self)
        if self.epoch == epoch:
            self.note_epoch()
        elif self.is_bare and (is_from_read or not self.last_epoch()):
            # Such an index may well be of today, and then the caller must not get all changes since an old restore.
            self.held, self.index, self.epoch = f"{self.index}@0", min(self.index, now), epoch
            store.saw(self.index, epoch)
            return True
        return False

    def messages(self) -> Iterator[Any]:
        """Those of the present node, for as long as it is of use."""
        for news in self.frontend.watch(self.index, self.epoch, self.hold):
            self.index, self.tries = max(self.index, news.index), 0
            if news.changes:
                yield news

    def run(self) -> Generator[Any, None, None]:
        frontend = self.frontend
        while not self.cancelled.is_set():
            channel, why, is_restored = frontend.channel, "it is cut off from the others", False
            try:
                now, epoch = frontend.check_epoch()
                is_restored = not self.held and self.begin(now, epoch)
                for news in () if is_restored else self.messages():
                    frontend._store.saw(news.index, self.epoch)
                    self.held = position_of(news)
                    yield news
            except (grpc.RpcError, ValueError) as error:
                if isinstance(error, grpc.RpcError) and (changed := details(error, "EpochChanged")):
                    self.epoch, self.index = changed[0].epoch, max(1, min(self.index, changed[0].certain_index))
                    is_restored = True
                else:
                    why = frontend._excuse(error, channel)
            if is_restored:
                frontend.send()
                self.note_epoch(self.held)
                yield None
            elif not self.cancelled.is_set():
                frontend.turn(why, self.tries, channel)
                self.tries += 1


class SchoolFeed(Feed):
    """The changes that each of many listeners may see, from one stream."""

    def __init__(self, frontend: "Frontend", position: str, listeners: Sequence[Any]) -> None:
        super().__init__(frontend, position)
        if self.is_bare:
            raise Invalid(f"{position!r} has no epoch. Take a position from position() or position_of()")
        self.listeners, self.school = listeners, frontend.who["school"]

    def messages(self) -> Iterator[SchoolNews[Any]]:
        """WatchSchool has no heartbeats, but answers at once. So a silent stream is opened again, as a test."""
        request = encode("WatchSchoolRequest", school=self.school)
        while True:
            has_spoken = False
            try:
                for news in self.frontend._stream("WatchService/WatchSchool", request, self.hold):
                    if news.epoch != self.epoch:
                        self.list_changes([])  # It fails with EpochChanged.
                    while self.index < news.index:
                        yield from self.piece(news.index)
                    has_spoken, self.tries = True, 0
                return
            except grpc.RpcError as error:
                if not has_spoken or error.code().name != "CANCELLED" or self.cancelled.is_set():
                    raise

    def list_changes(self, listeners: Sequence[Any], **indexes: int) -> Any:
        """Asks for as many of the listeners as fit into a request."""
        request = encode("ListChangesRequest", school=self.school, epoch=self.epoch, listeners=listeners, **indexes)
        if len(request) > QUERY_MAX:
            if len(listeners) == 1:
                raise Invalid("a listener has too many pages and pupils. Name none, and he hears of all")
            return self.list_changes(listeners[:len(listeners) // 2], **indexes)
        return kind("ListChangesResponse").FromString(self.frontend.call("WatchService/ListChanges", request))

    def piece(self, last: int) -> Iterator[SchoolNews[Any]]:
        """The next entries, as far as the node has answered for all listeners."""
        listeners, entries = list(self.listeners), collections.defaultdict(list)
        while listeners:
            answer = self.list_changes(listeners, after_index=self.index, to_index=last, min_index=last)
            for each in answer.heard:
                entries[each.index].append((listeners[each.listener], each.changes))
            listeners, last = listeners[answer.listener_count:], min(last, answer.index)
        for index in sorted(entries):
            if index <= last:
                yield SchoolNews(index, self.epoch, entries[index])
        self.index = last
