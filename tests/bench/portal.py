"""portal.py PORT HEAD PORTAL NODE...: many families read their diaries through a portal, as browsers do.

HEAD is the login of the head, whom a proxy has signed in. PORTAL and NODE are process ids: their memory and CPU time are
measured. portal.sh starts all of them.
"""
import asyncio
import json
import os
import resource
import sys
import time

SESSIONS = 1000
PUPILS = 100  # A person may have some browsers.
LOADS = 5000
AT_ONCE = 32
WEEK = {"fromDay": 20260518, "toDay": 20260522}


class Browser:
    """A connection that stays open, and the session's cookie."""

    def __init__(self, port, login):
        self.port, self.login, self.cookie = port, login, ""

    async def connect(self):
        self.reader, self.writer = await asyncio.open_connection("127.0.0.1", self.port)

    async def ask(self, method, path, body=None):
        """Returns the status and the body; of an answer without an end no body."""
        text = b"" if body is None else json.dumps(body).encode()
        self.writer.write(
            f"{method} /api/{path} HTTP/1.1\r\nHost: portal\r\nX-Login: {self.login}\r\nCookie: {self.cookie}\r\n"
            f"Accept-Encoding: gzip\r\nContent-Type: application/json\r\nContent-Length: {len(text)}\r\n\r\n".encode() + text)
        head = (await self.reader.readuntil(b"\r\n\r\n")).decode().split("\r\n")
        fields = dict(line.lower().split(": ", 1) for line in head[1:] if line)
        if "set-cookie" in fields:
            self.cookie = next(line for line in head if line.lower().startswith("set-cookie")).split(": ", 1)[1].split(";")[0]
        answer = await self.reader.readexactly(int(fields["content-length"])) if "content-length" in fields else b""
        return int(head[0].split()[1]), answer

    async def call(self, method, **request):
        status, answer = await self.ask("POST", f"JournalService/{method}", request)
        if status != 200:
            raise RuntimeError(f"{method}: {status} {answer[:200]}")
        return answer

    async def sign_in(self):
        await self.connect()
        for _ in range(50):  # A follower may not know yet that there is such an account.
            status, _ = await self.ask("GET", "session")
            if status == 200:
                return
            await asyncio.sleep(0.1)
        raise RuntimeError(f"{self.login} cannot sign in: {status}")

    async def open_diary(self, pupil):
        """What the screen asks for when it shows a week."""
        await self.call("GetDiary", pupil=pupil, **WEEK)
        await self.call("GetTimetable", pupil=pupil, **WEEK)


def memory(process):
    with open(f"/proc/{process}/status", encoding="ascii") as status:
        return next(int(line.split()[1]) for line in status if line.startswith("VmRSS")) / 1000


def cpu_seconds(process):
    with open(f"/proc/{process}/stat", encoding="ascii") as stat:
        fields = stat.read().rsplit(")", 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


async def in_turns(jobs, at_once=AT_ONCE):
    """Runs all coroutines, so many at the same time."""
    left = iter(jobs)

    async def worker():
        for job in left:
            await job
    await asyncio.gather(*(worker() for _ in range(at_once)))


async def give_logins(port, head):
    """Pupils with an account: [(login, id)]."""
    browser = Browser(port, head)
    await browser.sign_in()
    answer = gunzip(await browser.call("ListPersons", role="ROLE_PUPIL", limit=PUPILS))
    pupils = [(f"pupil{i}", person["person"]) for i, person in enumerate(json.loads(answer)["persons"])]
    for login, person in pupils:
        status, said = await browser.ask("POST", "codes", {"person": person, "login": login})
        assert status == 200, said
    return pupils


def gunzip(data):
    import gzip
    return gzip.decompress(data) if data[:2] == b"\x1f\x8b" else data


async def open_diaries(port, pupils, portal):
    """Each session has the two connections that a browser with an open diary keeps."""
    before, browsers, live = memory(portal), [], 0

    async def one(login, pupil):
        nonlocal live
        browser, listening = Browser(port, login), Browser(port, login)
        await browser.sign_in()
        await browser.open_diary(pupil)
        await listening.connect()
        listening.cookie = browser.cookie
        status, _ = await listening.ask("POST", "JournalService/WatchChanges", {"pupils": [pupil]})
        assert status in (200, 429), status
        live += status == 200
        browsers.append((browser, listening))
    await in_turns(one(*pupils[i % len(pupils)]) for i in range(SESSIONS))
    print(f"| Memory of the portal with {SESSIONS} open diaries | {memory(portal):.1f} MB, without them {before:.1f} MB |\n"
          f"| Diaries that hear of a change at once; the others ask again each half minute | {live} |")
    return browsers


async def load_diaries(browsers, pupils, portal, nodes):
    took, processes = [], [portal, *nodes]
    ids = dict(pupils)

    async def one(browser):
        begun = time.perf_counter()
        await browser.open_diary(ids[browser.login])
        took.append(time.perf_counter() - begun)

    async def reader(browser):
        for _ in range(LOADS // AT_ONCE):
            await one(browser)
    cpu, begun = [cpu_seconds(p) for p in processes], time.perf_counter()
    await asyncio.gather(*(reader(browser) for browser, _ in browsers[:AT_ONCE]))
    seconds = time.perf_counter() - begun
    cpu = [(cpu_seconds(p) - was) * 1000 / len(took) for p, was in zip(processes, cpu)]
    took.sort()
    usage = resource.getrusage(resource.RUSAGE_SELF)
    print(f"| Diaries loaded a second | {len(took) / seconds:.0f}, p50 {took[len(took) // 2] * 1000:.1f} ms, "
          f"p99 {took[len(took) * 99 // 100] * 1000:.1f} ms |")
    print(f"| CPU of a diary | {cpu[0]:.2f} ms in the portal, {sum(cpu[1:]):.2f} ms in the nodes |\n"
          f"| Diaries a second that two cores could load | {2000 / sum(cpu):.0f} |\n"
          f"| CPU of the client that measures | {usage.ru_utime + usage.ru_stime:.1f} s in all |")


async def main():
    port, head, portal, *nodes = sys.argv[1:]
    pupils = await give_logins(int(port), head)
    browsers = await open_diaries(int(port), pupils, portal)
    await load_diaries(browsers, pupils, portal, nodes)


resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
asyncio.run(asyncio.wait_for(main(), 600))
