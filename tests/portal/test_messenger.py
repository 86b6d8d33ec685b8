#!/usr/bin/env python3
"""A parent connects a messenger through the bridge of docs/operating/notices.md, which runs as it is printed."""
import http.server
import json
import os
import pathlib
import re
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import time
import urllib.error
import urllib.request

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/lib"))
from alone import PUPIL, SECRETARY, WAIT_S, Count, append_surely, day_in, school_pb2  # noqa: E402
from cluster import await_leader, found  # noqa: E402
from post_office import MailServer  # noqa: E402
from test_cluster_mail import ctl  # noqa: E402
from test_notices import ADDRESS, APP, EMAIL, await_rest, events_of, mark  # noqa: E402
from test_notices import record_subscription, subscribe, unsubscribe  # noqa: E402
from test_portal import GUARDIAN, Portal, free_port, register_guardian  # noqa: E402
from waits import wait_for  # noqa: E402

MANUAL = (ROOT / "docs/operating/notices.md").read_text(encoding="utf-8")
NAME, HINT = (re.search(f"    {key} = (.*)", MANUAL)[1] for key in ("app_name", "app_hint"))
BRIDGE = re.search("(?s)```python\n(.*?)```", MANUAL)[1]
CHAT, TOKEN = "-100500", "bot-token"
count = Count()


class Messenger:
    """Knows the chats of those who have written to the bot. .trouble is a status for every request, or None."""

    def __init__(self):
        self.chats, self.trouble, self.refused = {}, None, 0
        messenger = self

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                message = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
                status, error = messenger.take(message, self.headers["Authorization"])
                messenger.refused += status != 200
                self.send_response_only(status)
                self.end_headers()
                self.wfile.write(json.dumps({"error": error}).encode())

        server = http.server.HTTPServer(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{server.server_address[1]}/messages"
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()

    def take(self, message, authorization):
        if self.trouble or authorization != f"Bearer {TOKEN}" or len(message["text"]) > 4000:
            return self.trouble or 400, "failed"
        if message["chat"] not in self.chats:
            return 404, "chat_not_found"
        self.chats[message["chat"]].append(message["text"])
        return 200, None


class Bridge:
    def __init__(self, directory, messenger):
        self.directory, self.messenger, self.port = directory, messenger, free_port()
        self.url = f"http://127.0.0.1:{self.port}/portal/secret-of-portal"

    def __enter__(self):
        environment = {"PORTAL_SECRET": "secret-of-portal", "BOT_SECRET": "secret-of-bot", "BOT_TOKEN": TOKEN,
                       "MESSENGER_URL": self.messenger.url, "PORT": str(self.port), "PATH": os.environ["PATH"]}
        with open(f"{self.directory}/bridge.log", "a", encoding="utf-8") as log:
            self.process = subprocess.Popen([sys.executable, "-I", "-S", "-c", BRIDGE],
                                            cwd=self.directory, env=environment, stderr=log)
        assert wait_for(self.listens)
        return self

    def __exit__(self, *_):
        self.process.kill()
        self.process.wait()

    def listens(self):
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", self.port)) == 0

    def post(self, path, **body):
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        try:
            return opener.open(f"http://127.0.0.1:{self.port}{path}", json.dumps(body).encode(), WAIT_S).status
        except urllib.error.HTTPError as error:
            return error.code

    def write_to_bot(self, chat):
        """Returns the number with which the bot answers."""
        said = self.messenger.chats.setdefault(chat, [])
        self.post("/bot/secret-of-bot", chat=chat, text="Здравствуйте")
        return re.search(r"-?\d+", said.pop())[0]


def the_bridge_alone(bridge, messenger):
    said = messenger.chats["7"] = []
    message = {"id": "a1", "channel": "app", "to": "7", "text": "я" * 9000}
    with bridge:
        statuses = [bridge.post(path, **message, chat="7")
                    for path in ("/", "/portal/", "/portal/wrong", "/portal/secret-of-bot", "/bot/secret-of-portal")]
        count.expect("the bridge sends nothing without the right secret", statuses == [403] * 5 and not said, statuses)
        count.expect("it answers an update without a chat", bridge.post("/bot/secret-of-bot", type="started") == 400)
        with socket.create_connection(("127.0.0.1", bridge.port), WAIT_S) as browser:  # main() reads the log.
            browser.sendall(b"GET /bot/secret-of-bot HTTP/1.0\r\n\r\n")
            count.expect("  and a browser", b" 501 " in browser.recv(100))
        status = bridge.post("/portal/secret-of-portal", **message)
        count.expect("a long text arrives whole", status == 200 and "".join(said) == message["text"], status)
    with bridge:
        status = bridge.post("/portal/secret-of-portal", **message)
        count.expect("  and only once, also after a restart of the bridge", status == 200 and len(said) == 3, len(said))


def wrong_files(node, directory, bridge):
    def faults(lines, encoding="utf-8"):
        config = pathlib.Path(Portal(node, directory, f"[notices]\nspool = {directory}\n").config)
        config.write_bytes(config.read_bytes() + lines.encode(encoding))
        done = subprocess.run(["zhurnal-portal", "--check", "--config", config], capture_output=True, text=True)
        return done.returncode, done.stdout + done.stderr
    app = f"app = {bridge.url}\n"
    for lines, encoding, code, words in ((f"app_name = {NAME}\n", "utf-8", 2, "need app,"),
                                         (f"{app}app_hint = {HINT}\n", "utf-8", 2, "app_hint needs app_name"),
                                         (f"{app}app_name = {NAME}\n", "cp1251", 2, "need UTF-8"),
                                         (f"{app}app_quiet = 9-7\n", "utf-8", 2, "app_quiet needs two"),
                                         (f"{app}app_name = {NAME}\napp_hint = {HINT}\n", "utf-8", 0,
                                          "app_hint is only an example"),
                                         (f"{app}app_name = {NAME}\napp_hint = {'я' * 127}\n", "utf-8", 0, "")):
        said = faults(lines, encoding)
        count.expect(f"--check exits with {code}: {words or 'the longest hint fits'}",
                     said[0] == code and words in said[1], said)


class District:
    """Its portal takes the channels from the cluster's setting."""

    def __init__(self, node, portal, bridge):
        self.node, self.portal, self.bridge, self.mail = node, portal, bridge, MailServer()
        self.parent = portal.signed_in(GUARDIAN, "parent")

    def listed(self):
        return self.parent.ask("GET", "/api/notices")[1]

    def ask_code(self, address):
        return self.parent.ask("POST", "/api/notices", {"channel": APP, "address": address})

    def set_app(self, url=None, **keys):
        lines = f"smtp = smtp://127.0.0.1:{self.mail.port}\nsender = journal@school.example\n"
        lines += f"app = {url or self.bridge.url}\n" + "".join(f"app_{key} = {value}\n" for key, value in keys.items())
        done = ctl(self.node, "set", "mail", "--from", "-", text=lines)
        assert done.returncode == 0, done.stdout
        self.portal.process.send_signal(signal.SIGHUP)
        wanted = (url != "off", keys if keys and url != "off" else None)
        return wait_for(lambda: (APP in self.listed()["channels"], self.listed().get("app")) == wanted)

    def send_mark(self):
        await_rest(self.node, mark(self.node), self.portal)

    def try_notice(self, address):
        return subprocess.run(["zhurnal-portal", "notice", "--config", self.portal.config, address],
                              capture_output=True, text=True)


def connecting(district, messenger):
    count.expect("without a name the channel is not offered as a messenger", district.set_app(), district.listed())
    count.expect("the setting mail carries the name and the hint",
                 district.set_app(name=NAME, hint=HINT), district.listed())
    status, error = district.ask_code("@мама")
    count.expect("what is no chat's number is explained", status == 400 and "номер чата" in error["ru"], error)
    status, error = district.ask_code(CHAT)
    count.expect("so is a chat that the messenger does not know", status == 400 and "не принят" in error["ru"], error)
    await_rest(district.node, 1, district.portal)  # A school's first claim sends nothing.
    number = district.bridge.write_to_bot(CHAT)
    said = messenger.chats[CHAT]
    status, answer = subscribe(district.parent, APP, number, said.pop)
    count.expect("the bot's number and the code from the chat subscribe a parent",
                 status == 200 and number == CHAT, answer)
    district.send_mark()
    count.expect("a mark arrives in the chat", len(said) == 1 and "отметка 4" in said.pop(), said)
    count.expect("so does a test message", district.try_notice(CHAT).returncode == 0 and "проверка" in said.pop())
    count.expect("  whose error names the messenger", f"a chat in {NAME}" in district.try_notice("no chat").stderr)


def outages(district, messenger):
    said = messenger.chats[CHAT]
    for trouble in (502, 404):
        messenger.trouble, messenger.refused = trouble, 0
        index = mark(district.node)
        wait_for(lambda: messenger.refused >= 2)
        messenger.trouble = None
        await_rest(district.node, index, district.portal)
        count.expect(f"a mark waits while the messenger answers {trouble}, and arrives once",
                     len(said) == 1 and "отметка 4" in said.pop(), said)
    messenger.trouble = 502
    status, error = district.ask_code(CHAT)
    count.expect("who asks for a code meanwhile is told to try later", status == 503, error)
    messenger.trouble = None


def unknown_chat(district, messenger):
    del messenger.chats[CHAT]
    district.send_mark()
    count.expect("a chat that is gone is suspended, and its owner sees that",
                 wait_for(lambda: "restsUntilDay" in district.listed()["subscriptions"][0]), district.listed())
    count.expect("  and the journal has the failure",
                 [e.code for e in events_of(district.node, "notice_failed")] == [410])
    district.bridge.write_to_bot(CHAT)
    record_subscription(district.parent, APP, CHAT, district.listed()["subscriptions"][0]["code"])
    district.send_mark()
    count.expect("  until she confirms it", len(messenger.chats[CHAT]) == 1 and messenger.chats[CHAT].pop())


def quiet_hours(district, said):
    def hours(first, last):
        """The school is three hours ahead of UTC."""
        return "-".join(time.strftime("%H:%M", time.gmtime(time.time() + 3600 * (3 + hour)))
                        for hour in (first, last))
    district.set_app(name=NAME, quiet=hours(-1, 1))
    count.expect("a code does not wait for the end of the quiet hours",
                 district.ask_code(CHAT)[0] == 200 and said.pop())
    subscribe(district.parent, EMAIL, ADDRESS, lambda: district.mail.wait_for(1) and district.mail.messages.pop().text)
    for number in (1, 2):
        index = mark(district.node)
        district.mail.wait_for(number)
    count.expect("in the quiet hours e-mail goes, and the chat stays silent",
                 len(district.mail.messages) == 2 and not said, said)
    district.set_app(name=NAME, quiet=hours(2, 4))
    await_rest(district.node, index, district.portal)
    count.expect("  until they end", len(said) == 2, said)
    said.clear()


def ending(district, said):
    code = next(each["code"] for each in district.listed()["subscriptions"] if each["channel"] == APP)
    unsubscribe(district.parent, APP)
    district.send_mark()
    count.expect("nothing arrives after the subscription has ended", not said, said)
    record_subscription(district.parent, APP, CHAT, f"{(int(code) + 1) % 1000000:06}")
    district.send_mark()
    count.expect("  nor with a wrong code", not said, said)
    record_subscription(district.parent, APP, CHAT, code)
    district.set_app()
    district.send_mark()
    count.expect("a subscription goes on when the channel has no name", len(said) == 1 and said.pop(), said)


def rights(district, chats):
    pupil = district.portal.signed_in(PUPIL, "pupil")
    pupil.ask("POST", "/api/notices", {"channel": APP, "address": district.bridge.write_to_bot("8")})
    record_subscription(pupil, APP, "8", re.search(r"\d{6}", chats["8"].pop())[0], PUPIL, "ROLE_PUPIL")
    request = district.node.request(SECRETARY, school_pb2.ROLE_SECRETARY)
    link = request.draft.events.add(day=day_in(0)).guardian_linked
    link.guardian, link.pupil, link.guardian_kind = GUARDIAN, PUPIL, school_pb2.GUARDIAN_KIND_PARENT
    link.restricted = True
    append_surely(district.node.channel("frontend"), request)
    district.send_mark()
    count.expect("a pupil gets his mark, and a restricted parent nothing",
                 len(chats["8"]) == 1 and not chats[CHAT], chats)
    statuses = [district.ask_code(CHAT)[0] for _ in range(12)]
    count.expect("nobody floods a chat with codes", statuses[-1] == 429, statuses)
    district.set_app(name=NAME)
    count.expect("a channel that is off is not offered", district.set_app("off", name=NAME), district.listed())


def main():
    messenger = Messenger()
    with tempfile.TemporaryDirectory() as directory, found(pathlib.Path(directory), ids=("a1",))[0] as node:
        await_leader([node]).found_school()
        bridge = Bridge(directory, messenger)
        the_bridge_alone(bridge, messenger)
        wrong_files(node, directory, bridge)
        register_guardian(node)
        shutil.copy(f"{directory}/portal.key", node.tls)
        more = f"orders = {directory}/orders\n[notices]\nspool = {directory}/spool\nretry = 1\n"
        with bridge, Portal(node, directory, more) as portal:
            district = District(node, portal, bridge)
            for step in (connecting, outages, unknown_chat):
                step(district, messenger)
            quiet_hours(district, messenger.chats[CHAT])
            ending(district, messenger.chats[CHAT])
            rights(district, messenger.chats)
        logs = "".join(path.read_text(encoding="utf-8") for path in pathlib.Path(directory).glob("*.log"))
        count.expect("no log has a secret or a chat",
                     logs and not re.search(f"secret-of|{TOKEN}|{CHAT}", logs), logs[-900:])
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
