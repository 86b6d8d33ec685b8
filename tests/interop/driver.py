"""Calls the Python package for tests/lib/packages.py: a line of JSON for each call, and one for its result.
driver.mjs does the same. Both also load the packages of release 0.4.0."""
import asyncio
import concurrent.futures
import contextlib
import json
import os
import pathlib
import re
import sys
import threading
import time

import grpc_workaround  # noqa: F401
from zhurnal import client

frontends, feeds, listings = {}, {}, []
sys.addaudithook(lambda event, what: event in ("os.listdir", "os.scandir") and listings.append(what[0]))


def snake(value):
    if isinstance(value, dict):
        return {re.sub("[A-Z]", lambda big: "_" + big[0].lower(), key): snake(each) for key, each in value.items()}
    return list(map(snake, value)) if isinstance(value, list) else value


def outcome(function, *arguments):
    try:
        return function(*arguments)
    except client.Failure as error:
        fields = {name: getattr(error, name, None) for name in ("code", "rule", "russian", "entry")}
        return dict(kind=type(error).__name__, message=str(error), **fields)


def settings(addresses, tls, outbox, school, actor):
    return addresses, pathlib.Path(tls), pathlib.Path(outbox), school, actor


def start(name, *arguments):
    if name in frontends:
        frontends[name].close()
    frontends[name] = client.Frontend(*settings(*arguments))


def record(name, events, size=0):
    return frontends[name].record(snake(events), [bytes(size)] if size else [])


def record_all(name, entries):
    with concurrent.futures.ThreadPoolExecutor(len(entries)) as pool:
        return list(pool.map(lambda events: outcome(record, name, events), entries))


def cost(name, entries):
    """The seconds of CPU and of the clock for one call."""
    before = time.process_time(), time.monotonic()
    for events in entries:
        record(name, events)
    return (time.process_time() - before[0]) / len(entries), (time.monotonic() - before[1]) / len(entries)


def follow(name, position, listeners=None):
    frontend, heard = frontends[name], feeds.setdefault(name, [])
    feed = frontend.follow_school(position, listeners) if listeners else frontend.follow(position)

    def listen():
        for news in feed:
            persons = [each["actor"]["person"] for each, _ in news.heard] if news and listeners else []
            heard.append(news and [client.position_of(news), *persons])
    heard.clear()
    threading.Thread(target=lambda: heard.append(outcome(listen)), daemon=True).start()


def stop(name):
    frontends.pop(name).close()
    feeds.pop(name, None)


def tidy_often():
    client.outbox.TIDY_S = 0.05


def be_impatient(seconds):
    client.PATIENCE_S = seconds


async def with_asyncio(entries, *arguments):
    """Returns the entries, the positions that the feed gave, and whether its thread has ended after a cancel."""
    from zhurnal.client.aio import AsyncFrontend
    with contextlib.closing(AsyncFrontend(*settings(*arguments))) as frontend:
        position, heard = await frontend.position(), []
        recorded = await asyncio.gather(*(frontend.record(snake(events)) for events in entries))
        await frontend.read("GetAccess")
        others, client.SILENCE_S = set(threading.enumerate()), 3600

        async def listen():
            async for news in frontend.follow(position):
                heard.append(news.index)
        task = asyncio.create_task(listen())
        while len(heard) < len(entries) and not task.done():
            await asyncio.sleep(0.01)
        task.cancel()
        await asyncio.wait([task])
        while any(each.name.startswith("ThreadPool") for each in set(threading.enumerate()) - others):
            await asyncio.sleep(0.01)
        client.SILENCE_S = 12
        return [frontend.answer(entry).index for entry in recorded], heard


CALLS = dict(
    start=start, stop=stop, record=record, record_all=record_all, cost=cost, follow=follow, tidy_often=tidy_often,
    be_impatient=be_impatient, heard=feeds.get, send=lambda name: frontends[name].send(),
    refused=lambda name: [[each.entry, each.rule] for each in frontends[name].refused()],
    index_of=lambda name, entry: frontends[name].answer(entry).index,
    read=lambda name: frontends[name].read("GetAccess").index, position=lambda name: frontends[name].position(),
    listings=lambda folder: sum(isinstance(each, (str, os.PathLike)) and str(each) == folder for each in listings),
    encode=lambda name, fields: client.encode(name, **fields).hex(),
    with_asyncio=lambda *arguments: asyncio.run(with_asyncio(*arguments)))

for line in sys.stdin:
    called, *given = json.loads(line)
    print(json.dumps(outcome(CALLS[called], *given)), flush=True)
