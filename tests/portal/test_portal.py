#!/usr/bin/env python3
"""People sign in to a real portal before a real node, read what is theirs, and are refused what is not."""
import base64
import concurrent.futures
import gzip
import hashlib
import http.client
import json
import pathlib
import re
import shutil
import socket
import ssl
import subprocess
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import CLASS, FIRST_DAY, HEAD, PAGE_ID, PUPIL, SECOND_PUPIL, SECRETARY, TEACHER, append_surely  # noqa: E402
from alone import Count, Node, append, entry_pb2, school_pb2  # noqa: E402
from passwords import use_real_password_cost  # noqa: E402
from ports import free_port  # noqa: E402
from waits import wait_for  # noqa: E402

GUARDIAN = 31
SALT_SIZE = 16
PASSWORD = "ключ от сарая"


class Browser:
    """Keeps its cookie, as browsers do."""

    def __init__(self, port, address="127.0.0.1"):
        self.port, self.address, self.cookie, self.headers_sent = port, address, None, {}

    def ask(self, method, path, body=None, headers=()):
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=60, source_address=(self.address, 0))
        sent = {"Content-Type": "application/json", **self.headers_sent, **dict(headers)}
        if self.cookie:
            sent["Cookie"] = self.cookie
        connection.request(method, path, body if body is None or isinstance(body, bytes) else json.dumps(body), sent)
        answer = connection.getresponse()
        self.headers = answer.headers
        text = answer.read()
        if answer.headers["Set-Cookie"]:
            self.cookie = answer.headers["Set-Cookie"].split(";")[0]
        connection.close()
        return answer.status, json.loads(text) if text.startswith(b"{") else text

    def call(self, method, **request):
        return self.ask("POST", f"/api/{method}", request)

    def sign_in(self, login, password):
        return self.ask("POST", "/api/session", {"login": login, "password": password})


class Portal:
    def __init__(self, node, directory, more="", others=()):
        """Two portals in one directory share their key. more: further lines of the configuration. others: the further
        nodes of a cluster."""
        self.node = node
        self.port = free_port()
        self.config = f"{directory}/{self.port}.conf"
        if not pathlib.Path(f"{directory}/portal.key").exists():
            subprocess.run(["zhurnal-portal", "init", f"{directory}/portal.key"], check=True)
        tls = getattr(node, "tls", node.data / "tls")
        nodes = "".join(f"node = 127.0.0.1:{each.port}\n" for each in (node, *others))
        pathlib.Path(self.config).write_text(
            f"[portal]\nschool = {node.school}\nlisten = 127.0.0.1:{self.port}\nkey = {directory}/portal.key\n"
            f"[cluster]\n{nodes}authority = {tls}/ca.pem\n"
            f"certificate = {tls}/frontend.pem\nkey = {tls}/frontend.key\n{more}")

    def __enter__(self):
        self.errors = open(f"{self.config}.log", "a", encoding="utf-8")
        self.process = subprocess.Popen(["zhurnal-portal", "--config", self.config], stdout=subprocess.PIPE,
                                        stderr=self.errors, text=True)
        self.greeting = self.process.stdout.readline()
        return self

    def __exit__(self, *_):
        self.process.kill()
        self.process.wait()
        self.process.stdout.close()
        self.errors.close()

    def code(self, person, login):
        return subprocess.run(["zhurnal-portal", "code", "--config", self.config, str(person), login], check=True,
                              capture_output=True, text=True).stdout.strip()

    def signed_in(self, person, login):
        """A browser whose person has chosen a password."""
        browser = Browser(self.port)
        browser.sign_in(login, self.code(person, login))
        browser.ask("POST", "/api/session/password", {"password": PASSWORD})
        return browser


def register_guardian(node):
    request = node.request(SECRETARY, school_pb2.ROLE_SECRETARY)
    request.draft.events.add(day=FIRST_DAY).person_registered.person = GUARDIAN
    linked = request.draft.events.add(day=FIRST_DAY).guardian_linked
    linked.guardian, linked.pupil, linked.guardian_kind = GUARDIAN, PUPIL, school_pb2.GUARDIAN_KIND_PARENT
    append_surely(node.channel("frontend"), request)


def signing_in(count, portal):
    thief = Browser(portal.port)
    thief.sign_in("Соколов", portal.code(TEACHER, "Соколов"))
    browser, code = Browser(portal.port), portal.code(TEACHER, "Соколов")
    status, _ = thief.ask("POST", "/api/session/password", {"password": PASSWORD})
    count.expect("a code that was replaced sets no password, also where it has signed in before", status == 403)
    status, _ = browser.call("JournalService/GetAccess")
    count.expect("without a session nothing is answered", status == 401)
    status, _ = browser.sign_in("Соколов", "0000-0000-0000")
    count.expect("a wrong code does not sign in", status == 401 and browser.cookie is None)
    status, session = browser.sign_in("соколов", code)
    count.expect("a one-time code signs in", status == 200 and session["needsPassword"], session)
    cookie = browser.headers["Set-Cookie"]
    count.expect("scripts and other sites do not get the cookie", "HttpOnly" in cookie and "SameSite=Strict" in cookie, cookie)
    status, _ = browser.call("JournalService/GetAccess")
    count.expect("a one-time code opens nothing but the password", status == 403)
    count.expect("nor does it bring the reads of a start", "start" not in browser.ask("GET", "/api/session?start")[1])
    status, _ = browser.ask("POST", "/api/session/password", {"password": "короткий"})
    count.expect("a short password is refused", status == 400)
    status, error = browser.ask("POST", "/api/session/password", {"password": "я" * 100 + "!"})
    count.expect("a password of 201 bytes is called too long", status == 400 and "слишком длинный" in error["ru"], error)
    status, session = browser.ask("POST", "/api/session/password", {"password": PASSWORD})
    count.expect("a password is chosen", status == 200 and not session["needsPassword"] and not session["isWeak"], session)
    count.expect("the code is used up", Browser(portal.port).sign_in("Соколов", code)[0] == 401)
    other = Browser(portal.port)
    other.headers_sent = {"User-Agent": "Обозреватель".encode()}
    count.expect("the password signs in", other.sign_in("Соколов", PASSWORD)[0] == 200)
    sessions = other.ask("GET", "/api/sessions")[1]["sessions"]
    count.expect("a person sees his sessions", [s["isThis"] for s in sessions].count(True) == 1 and len(sessions) == 2, sessions)
    first = next(s["id"] for s in sessions if not s["isThis"])
    count.expect("and ends one", other.ask("DELETE", f"/api/sessions/{first}")[0] == 200 and browser.call("JournalService/GetAccess")[0] == 401)
    count.expect("a changed password needs the old one",
          [other.ask("POST", "/api/session/password", {"password": PASSWORD + "!", **old})[0]
           for old in ({}, {"old": "не тот пароль"}, {"old": PASSWORD})] == [400, 403, 200])
    request = portal.node.request(SECRETARY, school_pb2.ROLE_SECRETARY)
    request.draft.events.add(day=FIRST_DAY, person_updated={"person": TEACHER, "surname_part": 1, "given_name_part": 2})
    for name in ("Соколов", "Джамалудин"):
        request.personal.add(subject=TEACHER, basis="BASIS_LAW", text=name)
    append(portal.node.channel("frontend"), request)
    status, session = other.ask("POST", "/api/session/password", {"password": "СоколовДжамалудин85", "old": PASSWORD + "!"})
    count.expect("the portal notices a password that a pupil would guess, and takes it", status == 200 and session["isWeak"], session)
    other.ask("DELETE", "/api/session")
    count.expect("signing out ends the session", other.call("JournalService/GetAccess")[0] == 401)


def reading(count, portal):
    teacher = portal.signed_in(TEACHER, "teacher")
    status, page = teacher.call("JournalService/GetPage", page=str(PAGE_ID))
    count.expect("a teacher reads his page", status == 200 and page["subjectName"] == "Математика", page)
    shown = lambda person: teacher.ask("POST", "/api/JournalService/GetAccess", {}, {"Person": str(person)})[0]
    count.expect("a tab that shows somebody else gets nothing", (shown(TEACHER), shown(HEAD)) == (200, 401))
    start = teacher.ask("GET", "/api/session?start")[1]["start"]
    calls = {"GetAccess": {}, "GetSchool": {}, "GetPerson": {"person": str(TEACHER)}}
    count.expect("a session brings the reads of a start, as the calls would answer them, and only on request",
                 all({**start[name], "index": 0} == {**teacher.call(f"JournalService/{name}", **request)[1], "index": 0}
                     for name, request in calls.items()) and "start" not in teacher.ask("GET", "/api/session")[1], start)
    count.expect("but not to a tab that shows somebody else, nor to a stranger",
                 teacher.ask("GET", "/api/session?start", None, {"Person": str(HEAD)})[1] ==
                 Browser(portal.port).ask("GET", "/api/session?start")[1] == {})
    status, error = teacher.call("JournalService/GetPage", page=str(PAGE_ID), actor={"person": str(HEAD)})
    count.expect("a forged actor is refused", status == 400, error)
    append(portal.node.channel("frontend"), portal.node.mark(4, topic="Проценты. " * 100))
    packed = teacher.ask("POST", "/api/JournalService/GetPage", {"page": str(PAGE_ID)}, {"Accept-Encoding": "gzip"})[1]
    plain = teacher.call("JournalService/GetPage", page=str(PAGE_ID))[1]
    count.expect("a long answer is packed if the browser can unpack it", json.loads(gzip.decompress(packed)) == plain, len(packed))
    guardian = portal.signed_in(GUARDIAN, "parent")
    count.expect("a parent reads the own child's diary", guardian.call("JournalService/GetDiary", pupil=str(PUPIL))[0] == 200)
    status, error = guardian.call("JournalService/GetDiary", pupil=str(SECOND_PUPIL))
    count.expect("the cluster refuses another child's diary", status == 403 and error["code"] == 7 and "GetAccess" in error["message"], error)
    status, error = guardian.call("JournalService/GetDiary", pupil=str(SECOND_PUPIL), actor={"role": "ROLE_HEAD"})
    count.expect("and a role that the journal does not hold helps nobody", status == 403, error)
    count.expect("a parent does not read a page", guardian.call("JournalService/GetPage", page=str(PAGE_ID))[0] == 403)
    for closed in ("LogService/Replay", "AccountService/GetCredential", "ClusterService/Status"):
        count.expect(f"{closed} is closed", guardian.call(closed)[0] == 501)


def writing(count, portal):
    head = portal.signed_in(HEAD, "head")
    entry = {"draft": {"entryId": "01890a5d-ac96-774b-bcce-b302099a8057", "actor": {"role": "ROLE_HEAD"}, "events": [
        {"day": FIRST_DAY, "calendarDaySet": {"noLessons": True}}]}}
    first, again = [head.call("JournalService/Append", **entry) for _ in range(2)]
    count.expect("an entry is recorded once, however often it is sent", first[0] == 200 and first[1]["index"] == again[1]["index"],
          (first, again))
    entry["draft"].update(entryId="01890a5d-ac96-774b-bcce-b302099a8058", actor={"role": "ROLE_SECRETARY"})
    status, error = head.call("JournalService/Append", **entry)
    count.expect("a refusal names its rule, in Russian", status == 403 and error["rule"] == "RULE_ROLE_MAY_NOT" and
          re.search("[а-я]", error["ru"]), error)
    status, issued = head.call("codes", person=str(PUPIL), login="ученик")
    count.expect("the head gives a pupil a code", status == 200 and
          Browser(portal.port).sign_in("ученик", issued["code"])[0] == 200, issued)
    status, error = head.call("codes", person=str(HEAD), login="head")
    count.expect("an open session gives no code for the own account", status == 403 and "Вход и пароль" in error["ru"], error)
    teacher = portal.signed_in(TEACHER, "teacher")
    count.expect("a teacher gives nobody a code", teacher.call("codes", person=str(PUPIL), login="x")[0] == 403)


def writing_too_much(count, portal):
    head = portal.signed_in(HEAD, "head")

    def name_subjects(*letters):
        events = [{"day": FIRST_DAY, "subjectDefined": {"subject": str(9000 + i), "name": "я" * each, "scale": "SCALE_FIVE"}}
                  for i, each in enumerate(letters)]
        draft = {"entryId": "01890a5d-ac96-774b-bcce-b302099a8060", "actor": {"role": "ROLE_HEAD"}, "events": events}
        return head.call("JournalService/Append", draft=draft, checkOnly=True)

    count.expect("a text may have 20,000 letters", name_subjects(20000)[0] == 200)
    status, error = name_subjects(20001)
    count.expect("a longer text is called too long", status == 400 and "больше 20 000 знаков" in error["ru"], error)
    for status, error in (name_subjects(*[20000] * 27), head.call("JournalService/ListPersons", surname="я" * 40000)):
        count.expect("a request that is too large is no overload", status == 400 and "Слишком много" in error["ru"], error)


def printing(count, portal):
    """What a paper looks like is tested in tests/documents/, and its buttons in tests/browser/."""
    head, guardian = portal.signed_in(HEAD, "head"), Browser(portal.port)
    guardian.sign_in("parent", PASSWORD)
    path = f"/paper/list/{CLASS}/0/ROLE_HEAD"
    status, page = head.ask("GET", path)
    style = re.search(b"<style>(.*?)</style>", page, re.S)[1]
    policy = head.headers["Content-Security-Policy"]
    count.expect("a paper allows its own style and no other", status == 200 and "unsafe" not in policy and
                 base64.b64encode(hashlib.sha256(style).digest()).decode() in policy, policy)
    first, again = [head.ask("POST", f"{path}/01890a5d-ac96-774b-bcce-b302099a8059".replace("-", "")) for _ in range(2)]
    number = [re.search("запись ([0-9]+)", page.decode())[1] for _, page in (first, again)]
    count.expect("a paper is registered once, however often the button is clicked", number[0] == number[1], number)
    request = portal.node.request(SECRETARY, school_pb2.ROLE_SECRETARY)
    for pupil in (PUPIL, SECOND_PUPIL):
        request.draft.events.add(day=FIRST_DAY).printout_requested.pupil = pupil
    append(portal.node.channel("frontend"), request)
    mark, secretary = portal.node.mark(2), portal.signed_in(SECRETARY, "secretary")
    day = mark.draft.events[0].day
    print_all = lambda: (secretary.ask("POST", f"/paper/asked/0/{day}/ROLE_SECRETARY/" + "1" * 32)[1],
                         head.ask("POST", f"/paper/diary/{PUPIL}/{day}/ROLE_HEAD/" + "2" * 32)[1])
    # The QR code is no part of a paper's text, and has the checkpoint of the moment.
    without_code = lambda pages: [re.sub(rb"(?s)<figure.*?</figure>", b"", page) for page in pages]
    first = without_code(print_all())
    append(portal.node.channel("frontend"), mark)
    again = without_code(print_all())
    count.expect("diaries whose answer was lost are printed when the page is loaded again, as they were registered",
                 first[0].count(b"<article") == 2 and again == first, *(page.decode()[:100] for page in again))
    status, _ = head.ask("POST", path + "/" + "0" * 32, headers={"Sec-Fetch-Site": "cross-site"})
    count.expect("another site registers nothing", status == 403)
    week = lambda pupil: guardian.ask("GET", f"/paper/diary/{pupil}/{FIRST_DAY}/ROLE_GUARDIAN")
    count.expect("a parent prints the own child's diary", week(PUPIL)[0] == 200)
    status, sentence = week(SECOND_PUPIL)
    count.expect("and no other, which a sentence says", status == 403 and re.fullmatch("[А-Яа-яё .]+", sentence.decode()),
                 sentence)
    count.expect("who has not signed in prints nothing", Browser(portal.port).ask("GET", path)[0] == 401)
    for wrong in ("", "list", f"list/{CLASS}/0/HEAD", f"list/x/0/ROLE_HEAD", f"diary/{PUPIL}/20201399/ROLE_HEAD", "a/b/c/d/e/f"):
        count.expect(f"'{wrong}' is no paper", head.ask("GET", f"/paper/{wrong}")[0] == 404)


def watching(count, node, portal):
    """The stream is read to its end, which is that of the portal."""
    head = portal.signed_in(HEAD, "head")
    connection = http.client.HTTPConnection("127.0.0.1", portal.port, timeout=60)
    connection.request("POST", "/api/JournalService/WatchChanges", json.dumps({"afterIndex": str(node.last_index())}),
                       {"Content-Type": "application/json", "Cookie": head.cookie})
    stream = connection.getresponse()
    append(node.channel("frontend"), node.mark(5))
    change = json.loads(stream.readline())
    count.expect("an open page learns of a new mark", str(PAGE_ID) in [c.get("page") for c in change["changes"]], change)
    other = Browser(portal.port)
    other.sign_in("head", PASSWORD)
    abandoned = http.client.HTTPConnection("127.0.0.1", portal.port, timeout=60)
    abandoned.request("POST", "/api/JournalService/WatchChanges", "{}",
                      {"Content-Type": "application/json", "Cookie": other.cookie})
    lines = abandoned.getresponse()
    other.ask("DELETE", "/api/session")
    append(node.channel("frontend"), node.mark(4))
    stream.readline()
    count.expect("a session that has ended learns nothing more", lines.readline() == b"")
    portal.process.terminate()
    count.expect("the portal ends when told to, and its streams with it",
                 portal.process.wait(60) == 0 and stream.read().strip() == b"")


def guarding(count, portal):
    browser = Browser(portal.port)
    spellings = ("Нет такого", "нет такого", " нет  такого", "НЕТ такого", "нет ТАКОГО", "нет такого ")
    answers = []
    # The first waits are short: on a slow machine they pass between two attempts.
    for login in spellings * 3:
        if 429 not in answers:
            answers.append(browser.sign_in(login, "угадываю")[0])
    count.expect("after five wrong passwords a login must wait, however it is written",
                 answers[:5] == [401] * 5 and answers[-1] == 429 and int(browser.headers["Retry-After"]) > 0, answers)
    status, _ = browser.ask("POST", "/api/session", {}, {"Content-Type": "text/plain"})
    count.expect("a form of another site is no request", status == 400)
    status, _ = browser.ask("GET", "/../portal.conf")
    count.expect("no file but those of the portal is given", status == 404)
    status, page = browser.ask("GET", "/")
    policy = browser.headers["Content-Security-Policy"]
    count.expect("pages run only the portal's scripts", "script-src 'self'" in policy and "unsafe" not in policy, policy)
    # A browser keeps the files of one version. After an upgrade the first page names others.
    script = re.search(rb'src="(@\w+/app.js)"', page)[1].decode()
    caching = [browser.headers["Cache-Control"]]
    for path in (script, re.sub("@.*/", "@older/", script), script.replace("app.js", "none.js")):
        status, _ = browser.ask("GET", f"/{path}")
        caching += [status, browser.headers["Cache-Control"]]
    count.expect("files are kept for as long as their version is that of the portal",
                 caching == ["no-cache", 200, "max-age=31536000, immutable", 200, "no-cache", 404, "no-cache"], caching)
    count.expect("declarations of types are not served",
                 [browser.ask("GET", path)[0] for path in ("/lib/api.js", "/lib/api.d.ts")] == [200, 404])

    def fetch(encoding, known=None):
        headers = {"Accept-Encoding": encoding, **({"If-None-Match": known} if known else {})}
        status, _ = browser.ask("GET", f"/{script}", headers=headers)
        return status, *(browser.headers.get(name) for name in ("Vary", "Content-Encoding", "ETag"))
    plain, packed = fetch("identity"), fetch("br;q=0, gzip, deflate;q=0")
    count.expect("a cache can tell a packed file from a plain one",
                 plain[:3] == (200, "Accept-Encoding", None) and packed[:3] == (200, "Accept-Encoding", "gzip")
                 and plain[3] != packed[3] and fetch("gzip;q=0.0, br;q=1") == plain and fetch("gzip;q=0.1") == packed,
                 (plain, packed))
    again = [fetch("gzip", known)[:2] for known in (packed[3], f'"other", W/{packed[3]}', "*", plain[3])]
    count.expect("a file is not sent again for its tag, also if that is weak or one of several",
                 again == [(status, "Accept-Encoding") for status in (304, 304, 304, 200)], again)


def sharing(count, portal):
    """One person holds as many streams as he gets."""
    greedy, other, streams = Browser(portal.port), Browser(portal.port), []
    greedy.sign_in("parent", PASSWORD)
    other.sign_in("teacher", PASSWORD)

    def watch():
        connection = http.client.HTTPConnection("127.0.0.1", portal.port, timeout=60)
        connection.request("POST", "/api/JournalService/WatchChanges", "{}",
                           {"Content-Type": "application/json", "Cookie": greedy.cookie})
        streams.append((connection, connection.getresponse()))
        return streams[-1][1].status

    answers = [watch() for _ in range(11)]
    count.expect("one person takes a limited part of the portal", answers == [200] * 10 + [429], answers)
    count.expect("he can still work, and so can the others",
                 [each.call("JournalService/GetAccess")[0] for each in (greedy, other)] == [200, 200])
    for connection, stream in streams:
        stream.close()
        connection.close()
    # Each screen has its own watch. The portal's empty lines would free only ten of them in a minute.
    opened, refused = 0, 0
    while opened < 100 and refused < 200:
        if watch() == 200:
            opened += 1
        else:
            refused += 1
            time.sleep(0.05)
        for each in reversed(streams.pop()):
            each.close()
    count.expect("a watch that the browser has left gives its places back", opened == 100, opened)


def hashing(count, portal):
    """A code for somebody is hashed before the journal refuses it. So many at once would keep others from signing in."""
    greedy, waiting = Browser(portal.port), []
    greedy.sign_in("parent", PASSWORD)
    for _ in range(60):
        waiting.append(http.client.HTTPConnection("127.0.0.1", portal.port, timeout=60))
        waiting[-1].request("POST", "/api/codes", json.dumps({"person": str(PUPIL), "login": "x"}),
                            {"Content-Type": "application/json", "Cookie": greedy.cookie})
    answers = [connection.getresponse().status for connection in waiting]
    for connection in waiting:
        connection.close()
    count.expect("one person has few codes hashed at the same time", set(answers) == {403, 429}, answers)


def filling(count, portal):
    """Strangers send large requests that never end."""
    size, strangers = 4 << 20, []
    memory = lambda: int(re.search(r"RssAnon:\s+(\d+) kB",
                                   pathlib.Path(f"/proc/{portal.process.pid}/status").read_text())[1]) >> 10
    before = memory()
    for _ in range(50):
        strangers.append(socket.create_connection(("127.0.0.1", portal.port), timeout=60))
        strangers[-1].sendall(b"POST /api/session HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\n"
                              b"Content-Length: %d\r\n\r\n" % size + b" " * (size - 1))
    grown = memory() - before
    count.expect("strangers do not fill the memory", grown < 50, f"{grown} MiB")
    strangers[0].sendall(b" ")
    count.expect("a stranger's large request is refused", strangers[0].recv(12) == b"HTTP/1.1 401")
    for stranger in strangers:
        stranger.close()


def guess_until_refused(portal, address):
    """The first waits are short, and may pass between two requests. So this goes on until a long one begins."""
    guesser, answers = Browser(portal.port, address), []
    wait_for(lambda: answers.append(guesser.sign_in("head", "угадываю")[0]) or int(guesser.headers["Retry-After"] or 0) > 4)
    return answers


def guessing_at_the_same_address(count, portal):
    """A pupil beside the head, in the school's network, tries passwords for the head's login."""
    portal.signed_in(HEAD, "head")
    own = Browser(portal.port, "127.0.0.3")
    own.sign_in("head", PASSWORD)
    mark = own.headers.get_all("Set-Cookie")[1].split(";")[0]
    answers = guess_until_refused(portal, "127.0.0.3")
    again = lambda cookie: Browser(portal.port, "127.0.0.3").ask(
        "POST", "/api/session", {"login": "head", "password": PASSWORD}, {"Cookie": cookie})[0]
    count.expect("who guesses at the same address does not lock the owner's browser out",
                 (answers[-1], again(mark)) == (429, 200), answers)
    forged = mark[:-6] + "AAAAAA"
    count.expect("a forged mark of a browser opens nothing", again(forged) == 429)


def guessing_the_old_password(count, portal):
    browser = portal.signed_in(TEACHER, "teacher")
    change = {"login": "teacher", "old": "угадываю", "password": PASSWORD}
    answers = [(0,)]
    while answers[-1][0] != 429 and len(answers) < 20:  # On a slow machine the first waits pass between two attempts.
        answers.append(browser.ask("POST", "/api/session/password", change))
    count.expect("who guesses the old password is told how long to wait",
                 answers[-1][0] == 429 and "попыток" in answers[-1][1]["ru"] and int(browser.headers["Retry-After"]) > 0, answers)


def before_the_first_day(count, node, portal):
    request = node.request(SECRETARY, school_pb2.ROLE_SECRETARY)
    request.draft.events.add(day=FIRST_DAY).person_registered.person = 4711
    append(node.channel("frontend"), request)
    _, given = portal.signed_in(HEAD, "head").ask("POST", "/api/codes", {"person": "4711", "login": "early"})
    early = Browser(portal.port)
    early.sign_in("early", given["code"])
    status, answer = early.ask("POST", "/api/session/password", {"password": PASSWORD})
    count.expect("who has no role yet hears when to come back", status == 403 and "в первый день" in answer["ru"], answer)


def many_strangers(count, portal):
    """Strangers try passwords for many logins at the same time, from an address of their own."""
    waiting = []
    for i in range(100):
        waiting.append(http.client.HTTPConnection("127.0.0.1", portal.port, timeout=60, source_address=("127.0.0.4", 0)))
        waiting[-1].request("POST", "/api/session", json.dumps({"login": f"чужой {i}", "password": "x"}),
                            {"Content-Type": "application/json"})
    status, _ = Browser(portal.port).sign_in("head", PASSWORD)
    for connection in waiting:
        connection.getresponse()
        connection.close()
    count.expect("many who try passwords leave room to those who have signed in there before", status == 200, status)


def guessing_next_door(count, portal):
    """A pupil guesses until the school's address must wait. The head has signed in there before."""
    portal.signed_in(HEAD, "head")
    guess = lambda i: Browser(portal.port).sign_in(f"никто {i}", "угадываю")[0]
    with concurrent.futures.ThreadPoolExecutor(8) as pool:
        answers = list(pool.map(guess, range(220)))
    status, _ = Browser(portal.port).sign_in("head", PASSWORD)
    count.expect("who guesses keeps nobody out who has signed in at the same address", 429 in answers and status == 200, status)
    answers = guess_until_refused(portal, "127.0.0.2")
    status, _ = Browser(portal.port).sign_in("head", PASSWORD)
    count.expect("who guesses a password elsewhere does not lock its owner out", 429 in answers and status == 200,
                 answers, status)


def expire_code(node, person):
    """Gives the person the newest secret once more, as a code that was good long ago."""
    for record in node.replay():
        entry = entry_pb2.Entry.FromString(record.entry)
        draft = entry_pb2.Draft.FromString(entry.draft)
        if draft.events[0].credential_set.person == person:
            request = node.request(person, draft.actor.role)
            request.draft.events.extend(draft.events)
            for part in entry.sealed:
                request.personal.add(subject=part.subject, basis=part.basis, text=part.sealed[SALT_SIZE:].decode())
    code = request.draft.events[0].credential_set
    code.one_time, code.expires_ms = True, 1
    append(node.channel("frontend"), request)


def behind_a_proxy(count, portal):
    browser = Browser(portal.port)
    by_proxy = lambda login: browser.ask("GET", "/api/session", headers={"X-Remote-User": login})
    count.expect("without a header of the proxy nobody is signed in", browser.ask("GET", "/api/session") == (200, {}))
    status, session = by_proxy("parent")
    count.expect("the header of the proxy replaces the password",
                 status == 200 and session["person"] == str(GUARDIAN) and not session["needsPassword"], session)
    count.expect("a session without the proxy's word is none", browser.call("JournalService/GetAccess")[0] == 401)
    status, session = by_proxy("head")
    count.expect("the next person of the proxy gets a session of his own", status == 200 and session["person"] == str(HEAD),
                 session)
    expire_code(portal.node, TEACHER)
    count.expect("who never needed his code is not locked out when it expires", by_proxy("teacher")[0] == 200)
    count.expect("a stranger to the journal gets none", by_proxy("nobody")[0] == 401)


def by_https(count, node, portal):
    trusted = ssl.create_default_context(cafile=node.data / "tls/ca.pem")
    connection = http.client.HTTPSConnection("127.0.0.1", portal.port, timeout=60, context=trusted)
    connection.request("POST", "/api/session", json.dumps({"login": "parent", "password": PASSWORD}),
                       {"Content-Type": "application/json"})
    answer = connection.getresponse()
    count.expect("the portal speaks HTTPS, and its cookie does not leave it",
                 answer.status == 200 and "; Secure" in answer.headers["Set-Cookie"], answer.headers["Set-Cookie"])


def views_are_rebuilt(count, directory):
    """As after a power cut or an upgrade, in a school with one node."""
    with Node(f"{directory}/rebuilt") as node:
        node.stop()
        subprocess.run(["long_log", node.data / "log", str(node.school), "60000"], check=True)
    with Node(node.data) as node, Portal(node, directory) as portal:
        append(node.channel("frontend"), node.mark(5))  # Its answer comes when everything is applied.
        portal.signed_in(TEACHER, "teacher")
        node.stop()
    shutil.rmtree(node.data / "views")
    with Node(node.data) as node, Portal(node, directory) as portal:
        answers = []
        while answers[-1:] != [200] and len(answers) < 10000:
            answers.append(Browser(portal.port).sign_in("teacher", PASSWORD)[0])
            time.sleep(0.05)
        count.expect("while a node rebuilds its views, nobody's password is wrong", set(answers) <= {200, 503} and
                     answers[-1] == 200, sorted(set(answers)), len(answers))


def main():
    use_real_password_cost()
    count = Count()
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data") as node:
        register_guardian(node)
        with Portal(node, directory) as portal:
            for part in (signing_in, reading, writing, writing_too_much, printing, guarding, hashing, filling, sharing):
                part(count, portal)
            watching(count, node, portal)
        with Portal(node, directory) as portal:
            guessing_at_the_same_address(count, portal)
            guessing_the_old_password(count, portal)
            before_the_first_day(count, node, portal)
            many_strangers(count, portal)
            guessing_next_door(count, portal)
        with Portal(node, directory, "[proxy]\nlogin_header = X-Remote-User\n") as portal:
            behind_a_proxy(count, portal)
        https = f"[https]\ncertificate = {node.data}/tls/node.pem\nkey = {node.data}/tls/node.key\n"
        with Portal(node, directory, https) as portal:
            by_https(count, node, portal)
        views_are_rebuilt(count, directory)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
