"""Thin lines between the sites of nodes, on loopback. Only the standard library is needed.

A site has one line up and one down. Each carries the packets of all connections in order, at its rate. A connection
keeps `queue` bytes on their way, as TCP does when it fills a modem. No packet is lost: a real line is worse."""
import asyncio
import contextlib
import dataclasses
import math
import socket
import threading
from collections.abc import Callable, Coroutine
from typing import Any, TypeVar

SEGMENT = 1448
HEADERS = 52  # IPv4, and TCP with time stamps.
Result = TypeVar("Result")


@dataclasses.dataclass
class Shape:
    """Of all lines. It may be changed at any time."""

    delay_s: float = 0  # One way, between any two sites.
    bits_a_second: float = float("inf")
    queue: int = 256 << 10

    def piece(self) -> int:
        """So many bytes travel together. Without a rate, small pieces would only cost time."""
        return 4 * SEGMENT if math.isfinite(self.bits_a_second) else 44 * SEGMENT


class Line:
    """One direction of a site."""

    def __init__(self, shape: Shape) -> None:
        self.shape = shape
        self.packets: asyncio.Queue[tuple[float, int, Callable[[], object]]] = asyncio.Queue()
        self.works = asyncio.Event()
        self.works.set()
        self.fails_after = float("inf")  # Bytes.

    def give(self, size: int, at_s: float, passed: Callable[[], object]) -> None:
        self.packets.put_nowait((at_s, size, passed))

    async def run(self) -> None:
        clock, free_s = asyncio.get_running_loop().time, 0.0
        while True:
            at_s, size, passed = await self.packets.get()
            self.fails_after -= size
            if self.fails_after < 0:
                self.works.clear()
            if not self.works.is_set():
                await self.works.wait()
                free_s = clock()
            free_s = max(free_s, at_s) + 8 * size / self.shape.bits_a_second
            await asyncio.sleep(free_s - clock())
            passed()


class Site:
    def __init__(self, shape: Shape) -> None:
        self.up, self.down = Line(shape), Line(shape)
        # Sent and received, with the headers of TCP and IP, and with the acknowledgements.
        self.bytes = 0


class Wire:
    """The end of `with` closes all connections."""

    def __init__(self, names: tuple[str, ...], shape: Shape) -> None:
        self.shape, self.loop = shape, asyncio.new_event_loop()
        self.sites = {name: Site(shape) for name in names}
        self.servers: list[asyncio.Server] = []
        self.tasks: set[asyncio.Task[None]] = set()
        self.thread = threading.Thread(target=self.loop.run_forever, daemon=True)
        self.thread.start()
        for site in self.sites.values():
            for line in (site.up, site.down):
                self.loop.call_soon_threadsafe(self.begin, line.run())

    def __enter__(self) -> "Wire":
        return self

    def __exit__(self, *_: object) -> None:
        async def end() -> None:
            for server in self.servers:
                server.close()
            for task in self.tasks:
                task.cancel()
            await asyncio.gather(*self.tasks, return_exceptions=True)
        self.call(end())
        self.loop.call_soon_threadsafe(self.loop.stop)
        self.thread.join()
        self.loop.close()

    def call(self, work: Coroutine[Any, Any, Result]) -> Result:
        return asyncio.run_coroutine_threadsafe(work, self.loop).result()

    def begin(self, work: Coroutine[Any, Any, None]) -> None:
        task = self.loop.create_task(work)
        self.tasks.add(task)
        task.add_done_callback(self.tasks.discard)

    def peers(self, name: str, ports: dict[str, int]) -> str:
        """The section of a node's configuration by which it reaches the others, who listen on these ports."""
        return "[peers]\n" + "".join(f"{other} = 127.0.0.1:{self.way(name, other, port)}\n"
                                     for other, port in ports.items() if other != name)

    def way(self, caller: str, called: str, port: int) -> int:
        """The port by which one site reaches this port of another."""
        near, far = self.sites[caller], self.sites[called]
        server = self.call(asyncio.start_server(lambda *ends: self.begin(self.join(near, far, port, ends)),
                                                "127.0.0.1", 0, limit=16 * SEGMENT))
        self.servers.append(server)
        return int(server.sockets[0].getsockname()[1])

    def stall(self, name: str, after_bytes: int = 0) -> None:
        """Nothing reaches or leaves the site. With after_bytes it receives so many more, and goes on sending."""
        async def change(site: Site) -> None:
            site.down.fails_after = after_bytes
            if after_bytes == 0:
                site.up.works.clear()
        self.call(change(self.sites[name]))

    def mend(self, name: str) -> None:
        """What has waited arrives late."""
        async def change(site: Site) -> None:
            site.down.fails_after = float("inf")
            site.up.works.set()
            site.down.works.set()
        self.call(change(self.sites[name]))

    def has_failed(self, name: str) -> bool:
        return not self.sites[name].down.works.is_set()

    def send(self, source: Site, sink: Site, size: int, arrived: Callable[[], object]) -> None:
        """TCP acknowledges every second segment, and a single one too. That is counted, and takes no time."""
        segments = max(1, -(-size // SEGMENT))
        size += segments * HEADERS
        for site in (source, sink):
            site.bytes += size + (segments + 1) // 2 * HEADERS
        source.up.give(size, self.loop.time(),
                       lambda: sink.down.give(size, self.loop.time() + self.shape.delay_s, arrived))

    async def signal(self, source: Site, sink: Site) -> None:
        """A packet without data. It arrives after all that was sent before."""
        arrived = asyncio.Event()
        self.send(source, sink, 0, arrived.set)
        await arrived.wait()

    async def join(self, near: Site, far: Site, port: int, ends: tuple[Any, ...]) -> None:
        reader, writer = ends
        with contextlib.closing(writer), contextlib.suppress(OSError):
            await self.signal(near, far)
            await self.signal(far, near)
            far_reader, far_writer = await asyncio.open_connection("127.0.0.1", port, limit=16 * SEGMENT)
            with contextlib.closing(far_writer):
                await asyncio.gather(self.carry(near, far, reader, far_writer),
                                     self.carry(far, near, far_reader, writer))

    async def carry(self, source: Site, sink: Site, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        on_the_way, moved = 0, asyncio.Event()

        def deliver(data: bytes) -> Callable[[], None]:
            def arrived() -> None:
                nonlocal on_the_way
                on_the_way -= len(data)
                moved.set()
                if not writer.is_closing():
                    writer.write(data)
            return arrived

        with contextlib.suppress(OSError):
            # A large buffer of the kernel would be a second queue.
            writer.get_extra_info("socket").setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 64 << 10)
            while data := await reader.read(self.shape.piece()):
                on_the_way += len(data)
                self.send(source, sink, len(data), deliver(data))
                while on_the_way > self.shape.queue:
                    moved.clear()
                    await moved.wait()
                await writer.drain()
        await self.signal(source, sink)
        writer.close()
