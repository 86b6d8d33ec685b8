"""An HTTP client and timers on one thread. It shares the processors with what it measures, so it does without asyncio
and without a parser for all of HTTP. Connections are pooled, as behind a proxy."""
import heapq
import itertools
import json
import select
import socket
import time
import zlib

from clusters import Failure

PATIENCE_S = 60
IDLE_MAX = 256  # Further connections are closed when they fall idle.
KEPT_MAX = 4 << 20  # Of a longer body only the size is known.
NO_ANSWER = 0  # In place of a status.
now = time.monotonic


class Exchange:
    """A request and its answer. done(exchange) is called once, unless it is aborted. With `hear` the answer is a stream
    that may take any time, and hear(line) gets its lines."""

    __slots__ = "text", "done", "hear", "sent_at", "status", "head", "pieces", "size", "connection"

    def __init__(self, text, done, hear=None):
        self.text, self.done, self.hear, self.sent_at = text, done, hear, now()
        self.status, self.head, self.pieces, self.size, self.connection = NO_ANSWER, b"", [], 0, None

    def body(self, most=0):
        """With `most`, at least so many bytes of its beginning."""
        data = b"".join(self.pieces)
        return zlib.decompressobj(16 + zlib.MAX_WBITS).decompress(data, most) if data[:2] == b"\x1f\x8b" else data

    def json(self):
        return json.loads(self.body())


class Connection:
    __slots__ = "client", "socket", "exchange", "unsent", "rest", "left", "was_used"

    def __init__(self, client):
        self.client, self.socket, self.exchange = client, socket.socket(), None
        self.unsent, self.rest, self.left, self.was_used = b"", b"", None, False
        self.socket.setblocking(False)
        self.socket.connect_ex(("127.0.0.1", client.port))
        client.connections[self.socket.fileno()] = self
        client.poller.register(self.socket, select.EPOLLIN)

    def write(self):
        try:
            self.unsent = self.unsent[self.socket.send(self.unsent):]
        except OSError:  # It is not connected yet, or the next read finds the fault.
            pass

    def begin(self, exchange):
        self.exchange, self.unsent, exchange.connection = exchange, exchange.text, self
        self.write()
        if self.unsent:
            self.client.poller.modify(self.socket, select.EPOLLIN | select.EPOLLOUT)

    def close(self):
        """Returns the exchange that it had."""
        exchange, self.exchange = self.exchange, None
        del self.client.connections[self.socket.fileno()]
        self.socket.close()
        if exchange is None:
            self.client.idle.remove(self)
        else:
            exchange.connection = None
        return exchange

    def give_up(self):
        exchange = self.close()
        exchange.status = NO_ANSWER
        exchange.done(exchange)

    def take(self, events):
        if events == select.EPOLLOUT:
            self.write()
            if not self.unsent:
                self.client.poller.modify(self.socket, select.EPOLLIN)
            return
        try:
            data = self.socket.recv(1 << 16)
        except BlockingIOError:
            return
        except OSError:
            data = b""
        if self.exchange is None:
            self.close()
        elif data:
            self.read(self.rest + data)
        elif self.was_used and not self.exchange.head:  # The portal has closed it just when it was taken from the pool.
            self.client.send(self.close())
        else:
            self.give_up()

    def read(self, data):
        exchange, self.rest = self.exchange, b""
        if not exchange.head:
            head, found, body = data.partition(b"\r\n\r\n")
            if not found:
                self.rest = data
                return
            exchange.head, exchange.status, data = head + b"\r\n", int(head[9:12]), body
            at = head.find(b"Content-Length: ")
            self.left = int(exchange.head[at + 16:exchange.head.index(b"\r", at)]) if at > 0 else None
        if self.left is None:
            self.read_chunks(data)
            return
        self.keep(data)
        if exchange.size >= self.left:
            self.end()

    def read_chunks(self, data):
        exchange = self.exchange
        while self.exchange is exchange:  # Whoever hears a line may abort it.
            line, found, rest = data.partition(b"\r\n")
            size = int(line, 16) if found else 0
            if not found or len(rest) < size + 2:
                self.rest = data
                return
            if size == 0:
                self.end()
                return
            self.keep(rest[:size])
            data = rest[size + 2:]

    def keep(self, piece):
        exchange = self.exchange
        exchange.size += len(piece)
        if exchange.hear and exchange.status == 200:
            self.client.streamed += len(piece)
            *lines, rest = b"".join((*exchange.pieces, piece)).split(b"\n")
            exchange.pieces = [rest]
            for line in filter(None, lines):
                exchange.hear(line)
        elif exchange.size < KEPT_MAX:
            exchange.pieces.append(piece)

    def end(self):
        exchange = self.exchange
        if len(self.client.idle) < IDLE_MAX and b"Connection: close" not in exchange.head:
            self.exchange, self.was_used, exchange.connection = None, True, None
            self.client.idle.append(self)
        else:
            self.close()
        exchange.done(exchange)


class Client:
    def __init__(self, port):
        self.port, self.poller = port, select.epoll()
        self.connections, self.idle = {}, []
        self.timers, self.numbers = [], itertools.count()
        self.streamed = 0  # Bytes.
        self.end_late_requests()

    def close(self):
        for connection in list(self.connections.values()):
            connection.close()
        self.poller.close()

    def send(self, exchange):
        try:
            (self.idle.pop() if self.idle else Connection(self)).begin(exchange)
        except OSError as error:
            raise Failure(f"{len(self.connections):,} connections are open: {error}. Raise `ulimit -Hn`") from None
        return exchange

    def abort(self, exchange):
        if exchange.connection is not None:
            exchange.connection.close()

    def at(self, due, act, *arguments):
        heapq.heappush(self.timers, (due, next(self.numbers), act, arguments))

    def end_late_requests(self):
        oldest = now() - PATIENCE_S
        for connection in list(self.connections.values()):
            exchange = connection.exchange
            if exchange and exchange.sent_at < oldest and not (exchange.hear and exchange.head):
                connection.give_up()
        self.at(now() + 1, self.end_late_requests)

    def run(self, is_over):
        timers, connections = self.timers, self.connections
        while not is_over():
            # Few events at a time, so that no timer waits long.
            for number, events in self.poller.poll(min(max(timers[0][0] - now(), 0), 0.05), 64):
                if number in connections:
                    connections[number].take(events)
            moment = now()
            while timers[0][0] <= moment:
                _, _, act, arguments = heapq.heappop(timers)
                act(*arguments)

    def run_for(self, seconds):
        end = now() + seconds
        self.run(lambda: now() >= end)

    def get(self, path):
        """For waiting until something is so: it begins with a short pause."""
        ended = []
        self.run_for(0.1)
        self.send(Exchange(f"GET {path} HTTP/1.1\r\nHost: portal\r\n\r\n".encode(), ended.append))
        self.run(lambda: ended)
        return ended[0]

    def ask_all(self, texts, at_once=16):
        """Sends the requests, so many at a time, and returns their exchanges. All must succeed."""
        answered, waiting = {}, list(enumerate(texts))[::-1]
        count = len(waiting)

        def ask(number, text, tries=40):
            def done(exchange):
                # A follower may not know of a new account yet, and a busy portal may refuse.
                if exchange.status in (401, 429, 503) and tries > 0:
                    self.at(now() + 0.5, ask, number, text, tries - 1)
                    return
                if exchange.status != 200:
                    raise Failure(f"{text.split()[1].decode()}: {exchange.status} {exchange.body().decode()}")
                answered[number] = exchange
                if waiting:
                    ask(*waiting.pop())
            self.send(Exchange(text, done))
        for _ in range(min(at_once, count)):
            ask(*waiting.pop())
        self.run(lambda: len(answered) == count)
        return [answered[number] for number in range(count)]
