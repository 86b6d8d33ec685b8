"""The front end for asyncio. The calls of Frontend run in threads, so both behave alike."""
import asyncio
import concurrent.futures
import pathlib
from collections.abc import AsyncGenerator, Callable, Sequence
from typing import Any, TypeVar

from zhurnal.client import Frontend, Refused
from zhurnal.client.contract import Actor, Event, Listener, Personal, typed_async_read
from zhurnal.client.feed import Feed, SchoolFeed, SchoolNews
from zhurnal.v1.journal_pb2 import AppendResponse, WatchChangesResponse

T = TypeVar("T")


async def messages(feed: Feed) -> AsyncGenerator[Any, None]:
    """A feed waits for hours, so it has a thread of its own."""
    thread, source, end = concurrent.futures.ThreadPoolExecutor(1), feed.run(), object()
    try:
        while (news := await asyncio.wrap_future(thread.submit(lambda: next(source, end)))) is not end:
            yield news
    finally:
        feed.cancel()
        thread.submit(source.close)
        thread.shutdown(wait=False)


class AsyncFrontend:
    """As Frontend. The entry of a cancelled `record` may be in the outbox, and is then sent like any other."""

    def __init__(self, addresses: list[str], tls: pathlib.Path, outbox: pathlib.Path, school: int,
                 actor: Actor | None) -> None:
        self.frontend = Frontend(addresses, tls, outbox, school, actor)
        # One thread saves the entries in the order of the calls. Another waits for the nodes.
        self.saver, self.sender = concurrent.futures.ThreadPoolExecutor(1), concurrent.futures.ThreadPoolExecutor(1)

    def close(self) -> None:
        self.frontend.close()
        self.saver.shutdown(wait=False)
        self.sender.shutdown(wait=False)

    @typed_async_read
    async def read(self, method: str, **fields: Any) -> Any:
        read: Callable[..., Any] = self.frontend.read
        return await asyncio.to_thread(read, method, **fields)

    async def record(self, events: Sequence[Event], files: Sequence[bytes] = (),
                     personal: Sequence[Personal] = ()) -> str:
        stop = self.frontend._stop
        entry = await asyncio.wrap_future(self.saver.submit(self.frontend._add, events, files, personal))
        return await asyncio.wrap_future(self.sender.submit(self.frontend._finish, entry, stop))

    async def send(self) -> None:
        await asyncio.wrap_future(self.sender.submit(self.frontend.send))

    def answer(self, entry: str) -> AppendResponse:
        return self.frontend.answer(entry)

    def refused(self) -> list[Refused]:
        return self.frontend.refused()

    async def retry(self, attempt: Callable[[], T]) -> T:
        return await asyncio.to_thread(lambda: self.frontend.retry(attempt))

    async def position(self) -> str:
        return await asyncio.to_thread(self.frontend.position)

    def follow(self, index: str | int) -> AsyncGenerator[WatchChangesResponse | None, None]:
        return messages(Feed(self.frontend, index))

    def follow_school(self, position: str,
                      listeners: Sequence[Listener]) -> AsyncGenerator[SchoolNews[Listener] | None, None]:
        return messages(SchoolFeed(self.frontend, position, listeners))
