#!/usr/bin/env python3
"""The printed card at three portals: docs/operating/security.md#the-card. A pupil knows the teacher's password, sees
each code that she types, and uses her classroom's browser."""
import base64
import http.cookies
import itertools
import pathlib
import re
import subprocess
import sys
import tempfile
import uuid

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import DEPUTY, FIRST_DAY, HEAD, PAGE_ID, PUPIL, SECRETARY, TEACHER, Count  # noqa: E402
from alone import append_surely, day_in, school_pb2  # noqa: E402
from cluster import agree, await_leader, found, wait_for  # noqa: E402
from portals import DAY, GUARDIAN, HOUR, MINUTE, PASSWORD, Browser, District, link_parent  # noqa: E402

SCHOOL = 77
OTHER_PASSWORD = "синий трактор едет в гору"
AS_TEACHER, AS_PARENT = ({"role": role} for role in ("ROLE_SUBJECT_TEACHER", "ROLE_GUARDIAN"))
count = Count()
cards = {}
lessons = itertools.count(1)


class Device(Browser):
    """Keeps all cookies, and can go to another portal with them."""

    def __init__(self, site, jar=(), headers=()):
        super().__init__(site, SCHOOL)
        self.jar, self.always = dict(jar), dict(headers)
        self.session = None

    def copy(self, site=None):
        return Device(site or self.site, self.jar, self.always)

    def open(self, method, path, body=None, headers=()):
        cookies = "; ".join(f"{name}={value}" for name, value in self.jar.items())
        self.ticket = None
        return super().open(method, path, body, {"Cookie": cookies, **self.always, **dict(headers)})

    def ask(self, method, path, body=None, headers=()):
        result = super().ask(method, path, body, headers)
        for line in self.headers.get_all("Set-Cookie", []):
            self.jar.update({name: each.value for name, each in http.cookies.SimpleCookie(line).items()})
        return result

    def begin(self, login="teacher", password=PASSWORD, **more):
        status, self.session = self.sign_in(login, password, **more)
        assert status == 200, self.session
        return self

    def asked(self):
        """The code that the portal has asked for."""
        card, question = cards[int(self.session["person"])], self.session["card"]
        if "number" in question:
            return card["codes"][question["number"] - 1]
        return card["reserve"][question["reserveDay"] - 1]

    def type(self, code, **more):
        status, answer = self.api("POST", "session/card", {"code": code, **more})
        self.session = answer if status == 200 else self.session
        return status

    def enter(self, login="teacher", password=PASSWORD, **more):
        assert self.begin(login, password, **more).type(self.asked(), **more) == 200
        return self

    def reads(self):
        return self.status("GetPage", page=PAGE_ID, actor=AS_TEACHER)

    def writes(self, entry=None):
        return self.api("POST", "JournalService/Append", entry or lesson())[0]

    def changes_password(self, old=PASSWORD, new=OTHER_PASSWORD):
        return self.api("POST", "session/password", {"old": old, "password": new})[0]

    def fresh_code(self):
        return cards[HEAD]["codes"][self.api("POST", "cards/number", {})[1]["number"] - 1]

    def prints(self, *persons, **more):
        status, answer = self.api("POST", "cards", {"persons": [str(each) for each in persons], **more})
        cards.update({int(card["person"]): card for card in answer.get("cards", [])})
        return status

    def switches(self, on):
        return self.api("POST", "cards/protection", {"on": on, "code": self.fresh_code()})[0]


def draft(role, event):
    return {"draft": {"entryId": str(uuid.uuid4()), "actor": {"role": role}, "events": [{"day": day_in(0), **event}]}}


def lesson():
    number = next(lessons)
    held = {"lesson": str(900 + number), "page": str(PAGE_ID), "slot": 1, "topic": "Дроби"}
    return draft(AS_TEACHER["role"], {"day": day_in(-number), "lessonHeld": held})


def before_the_protection(a, b):
    """Returns the head's session."""
    head, teacher = Device(b).begin("head"), Device(a).begin()
    count.expect("only the head prints cards", teacher.prints(TEACHER) == 403)
    count.expect("she does not switch it on without her own card",
                 {head.api("POST", f"cards/{path}", {"on": True})[0] for path in ("number", "protection")} == {409})
    for persons in ([], ["7", "7"], [7], ["7x"], ["-7"], ["9" * 20], [str(n) for n in range(1, 202)], "7"):
        count.expect(f"{str(persons)[:20]} are no persons", head.api("POST", "cards", {"persons": persons})[0] == 400)
    count.expect("she prints many at once, without a code", head.prints(HEAD, TEACHER, SECRETARY) == 200)
    codes = [code for card in cards.values() for code in card["codes"] + card["reserve"]]
    count.expect("each has 300 and 31 codes of eight digits",
                 all((len(card["codes"]), len(card["reserve"])) == (300, 31) for card in cards.values()) and
                 all(re.fullmatch(r"\d{8}", code) for code in codes) and len(set(codes)) > 980)
    plain = Device(a).begin(own=True)
    count.expect("without the protection a card changes nothing at a sign-in",
                 set(plain.session) == {"id", "school", "person", "login", "needsPassword", "stays", "key", "token"} and
                 base64.b64decode(plain.ticket + "==")[0] == 1 and plain.writes() == 200, plain.session)
    for event in ({"cardIssued": {"person": "7", "nonce": "1"}}, {"protectionSet": {"on": True}},
                  {"sessionBegun": {"person": "7", "session": "1", "drawsCode": True}}):
        status, answer = head.api("POST", "JournalService/Append", draft("ROLE_HEAD", event))
        count.expect(f"Append refuses {list(event)}", status == 403 and "rule" not in answer, answer)
    return head


def staff_routes(device):
    """What each route answers to a request in a role of the staff."""
    lists, files = ({"Content-Type": "application/octet-stream"},) * 2
    asks = [("POST", "api/JournalService/GetPage", {"page": PAGE_ID}, {}),
            ("POST", "api/JournalService/GetPage", {"page": PAGE_ID, "actor": AS_TEACHER}, {}),
            ("POST", "api/JournalService/Append", lesson(), {}),
            ("POST", "api/JournalService/WatchChanges", {"pages": [PAGE_ID], "actor": AS_TEACHER}, {}),
            ("POST", "api/changes", {"pages": [PAGE_ID], "actor": AS_TEACHER}, {}),
            ("POST", "api/ReportService/RunReport", {"name": "gaps", "actor": AS_TEACHER}, {}),
            ("POST", "api/export/person", {"person": PUPIL, "actor": {"role": "ROLE_HEAD"}}, {}),
            ("GET", f"paper/page/{PAGE_ID}/0/ROLE_SUBJECT_TEACHER", None, {}),
            ("GET", f"api/files/{'0' * 64}/ROLE_SUBJECT_TEACHER", None, {}),
            ("POST", "api/files/ROLE_SUBJECT_TEACHER", "x" * 20000, files),
            ("POST", "api/lists/preview", {}, lists), ("GET", "api/genuine", None, {})]
    asks += [("POST", f"api/{path}", {}, {}) for path in
             ("codes", "cards", "cards/number", "cards/protection", "export/school", "export/report", "export/totals",
              "archive")]
    return {path: status for method, path, body, headers in asks
            if (status := device.ask(method, f"/{path}", body, headers)[0]) != 401}


def the_protection_begins(a, b, head):
    here, there, parent = Device(b).begin(), Device(a).begin(), Device(b).begin("parent")
    watch = there.open("POST", "/api/JournalService/WatchChanges", {"pages": [PAGE_ID], "afterIndex": "1000000"})
    count.expect("switching it on costs a code", head.api("POST", "cards/protection", {"on": True})[0] == 409)
    count.expect("the head's session goes on after that",
                 head.switches(True) == 200 and head.status("GetControl", actor={"role": "ROLE_HEAD"}) == 200)
    count.expect("an open session loses the staff's roles at once, on each route",
                 not (left := staff_routes(here)), left)
    a.move_clock(MINUTE)
    count.expect("at another portal within a minute", there.reads() == 401)
    count.expect("and its watch ends", watch.status == 200 and watch.read(3) in (b"", b"\n", b"\n\n"))
    count.expect("a parent needs no card",
                 [each.status("GetDiary", pupil=PUPIL) for each in (parent, Device(a).begin("parent"))] == [200, 200])
    return parent


def staff_need_a_card(a, b, head):
    secretary = Device(b).enter("secretary")
    code = secretary.api("POST", "codes", {"person": str(TEACHER), "login": "teacher"})[1]["code"]
    thief = Device(b).begin(password=code)
    count.expect("a one-time code needs no card for its password, but a weak one is refused",
                 [thief.changes_password(new=each) for each in ("1111111111", PASSWORD)] == [400, 200])
    count.expect("staff need a card: a secretary who gives a teacher a code does not act as her",
                 not (left := staff_routes(thief)), left)
    teacher, pupil = Device(a).enter(), Device(b).begin()
    count.expect("the card outlives passwords", teacher.writes() == 200)
    count.expect("a password alone gets no key to what her browsers keep", not {"key", "token"} & set(pupil.session))
    count.expect("nor the reads of a start", not pupil.api("GET", "session?start")[1].get("start"))
    count.expect("nor does it change itself", pupil.changes_password() == 403)
    mine = Device(b).enter()
    count.expect("nor does it see or close her sessions",
                 [each["id"] for each in pupil.api("GET", "sessions")[1]["sessions"]] == [pupil.session["id"]] and
                 pupil.api("DELETE", f"sessions/{mine.session['id']}")[0] == 404 and mine.reads() == 200)
    deputy = Device(b).begin("deputy")
    count.expect("whoever has no card is told to ask for one",
                 deputy.session["card"]["rule"] == "RULE_NO_CARD" and deputy.type("00000000") == 409)
    count.expect("and gets one for a fresh code",
                 head.prints(DEPUTY, code=head.fresh_code()) == 200 and Device(b).enter("deputy").reads() != 401)


def seen_codes(a, b, c):
    teacher, early = Device(a).begin(), Device(b).begin()
    seen, before = teacher.asked(), teacher.copy()
    count.expect("count in the log: two portals never ask for the same code", early.asked() != seen)
    count.expect("draw before asking: a pupil who is faster with her code gets nothing",
                 [each.type(seen) for each in (early, Device(a).begin())] == [400, 400])
    teacher = teacher.copy(c)
    count.expect("she gives it at any portal, and all take her cookie",
                 teacher.type(f"{seen[:4]} {seen[4:]}") == 200 and
                 [teacher.copy(each).writes() for each in (a, b, c)] == [200] * 3)
    count.expect("the cookie from before the code gains nothing",
                 [before.copy(each).reads() for each in (a, c)] == [401, 401])
    teacher.api("DELETE", "session")
    teacher.begin(own=True)
    count.expect("mark is no factor: at her classroom's browser the seen password and code open nothing",
                 "mark" in teacher.jar and teacher.type(seen, own=True) == 400 and teacher.reads() == 401)
    count.expect("wrong codes are limited", 429 in [early.type("12345678") for _ in range(12)])
    late = Device(a).begin()
    a.move_clock(5 * MINUTE)
    count.expect("a code is taken for five minutes", wait_for(lambda: late.type(late.asked()) == 409))


def own_devices(b, c):
    """Returns an own device. The teacher has OTHER_PASSWORD then."""
    phone, laptop, lost = (Device(b).enter(own=True) for _ in range(3))
    phone.api("DELETE", "session")
    phone = phone.copy(c).begin(own=True)
    count.expect("an own device needs no code, at any portal", "card" not in phone.session and phone.writes() == 200)
    count.expect("but only with the tick", "card" in phone.copy().begin(own=False).session)
    count.expect("and only for its owner", "card" in phone.copy().begin("secretary", own=True).session)
    laptop.api("DELETE", f"sessions/{lost.session['id']}")
    count.expect("closing its session ends it", "card" in lost.copy(c).begin(own=True).session)

    question = next(each for each in (Device(c).begin().session["card"] for _ in range(21)) if "number" not in each)
    count.expect("used-up draws give no reserve code", question["rule"] == "RULE_DRAWS_SPENT", question)
    count.expect("her own device still works", phone.begin(own=True).writes() == 200)
    count.expect("a new password ends it",
                 phone.changes_password() == 200 and Device(b).enter(password=OTHER_PASSWORD).reads() == 200)
    count.expect("it ends her other devices too, but not that one",
                 ["card" in each.begin(password=OTHER_PASSWORD, own=True).session for each in (laptop, phone)] ==
                 [True, False])
    return phone


def a_lost_card(b, c, phone):
    head = Device(b).begin("head")
    of_sign_in = head.asked()
    head.type(of_sign_in)
    count.expect("an open session of the head prints no card, not even with the code of its sign-in",
                 [head.prints(TEACHER), head.prints(TEACHER, code=of_sign_in)] == [409, 409])
    count.expect("nor does it switch the protection off", head.api("POST", "cards/protection", {"on": False})[0] == 409)
    finder, waiting = Device(b).enter(password=OTHER_PASSWORD), Device(c).begin(password=OTHER_PASSWORD)
    old, code = cards[TEACHER], head.fresh_code()
    count.expect("a lost card is replaced by one request", head.prints(TEACHER, code=code) == 200)
    count.expect("that code prints nothing more, at any portal", head.copy(c).prints(SECRETARY, code=code) != 200)
    count.expect("the old card's sessions end", [finder.reads(), phone.copy(b).reads()] == [401, 401])
    count.expect("with the pages of its devices",
                 not phone.api("POST", "session/pages", {"token": phone.session["token"]})[1]["mayStay"])
    waiting.type(old["codes"][waiting.session["card"]["number"] - 1])
    count.expect("a sign-in that it has begun opens nothing elsewhere", waiting.copy(b).reads() == 401)
    phone.begin(password=OTHER_PASSWORD, own=True)
    count.expect("her device is asked for the first code of the new card",
                 phone.session["card"] == {"number": 1} and phone.type(old["codes"][0]) == 400 and
                 phone.type(phone.asked(), own=True) == 200)
    count.expect("the head stays signed in when she replaces her own card",
                 head.prints(HEAD, code=head.fresh_code()) == 200 and head.switches(False) == 200)
    plain = Device(b).begin(password=OTHER_PASSWORD)
    count.expect("off and on again: a password is enough, then no more, and the cards hold",
                 [plain.reads(), head.switches(True), plain.reads(), phone.copy(b).reads()] == [200, 200, 401, 200])

    command = ["zhurnal-portal", "code", "--config", b.config, "--card", str(HEAD), "head"]
    code, sheet = subprocess.check_output(command, text=True).split("\n", 1)
    numbered = dict(re.findall(r"(\d+): (\d{4} \d{4})", sheet.split("Запасные")[0]))
    head = Device(c).begin("head", code)
    count.expect("the administrator replaces the head's card",
                 len(numbered) == 300 and head.type(numbered["1"]) == 200 and head.changes_password() == 200)


def family_roles(school, a, parent):
    link_parent(school, TEACHER)
    mother = Device(a).begin(password=OTHER_PASSWORD)
    count.expect("without a code a teacher reads her child's diary",
                 mother.session["hasFamily"] and mother.status("GetDiary", pupil=PUPIL, actor=AS_PARENT) == 200 and
                 mother.api("POST", "session/card", {"family": True})[0] == 200 and
                 mother.status("GetDiary", pupil=PUPIL) == 200)
    count.expect("and nothing else", (mother.status("GetPage", page=PAGE_ID), mother.reads()) == (403, 401))
    request = school.request(HEAD, school_pb2.ROLE_HEAD)
    school.grant(request, GUARDIAN, school_pb2.ROLE_DEPUTY)
    index = append_surely(school.channel("frontend"), request).index
    count.expect("a parent's open session never has the role that she gets",
                 {parent.status("GetControl", minIndex=index, **actor)
                  for actor in ({}, {"actor": {"role": "ROLE_DEPUTY"}})} <= {401, 403})


def behind_a_proxy(district):
    with district.own_portal("front", SCHOOL, "[proxy]\nlogin_header = X-Login\n") as portal:
        teacher = Device(portal, headers={"X-Login": "teacher"})
        count.expect("behind a proxy the login opens no role of the staff",
                     teacher.api("GET", "session")[1]["needsCode"] and not (left := staff_routes(teacher)), left)
        count.expect("the code does", teacher.enter(own=True).writes() == 200)
        del teacher.jar["session"]
        count.expect("and an own device", "needsCode" not in teacher.api("GET", "session")[1])


def two_nodes_die(nodes, a, b, phone):
    wait_for(lambda: agree(nodes))
    for node in nodes[1:]:
        node.kill()
    for portal in (a, b):
        wait_for(lambda: portal.health()[0] == 503)
    teacher, pupil = (Device(each).begin(password=OTHER_PASSWORD) for each in (a, b))
    entry = lesson()
    seen = teacher.asked()
    count.expect("with two nodes dead she signs in by the reserve code of the day",
                 "reserveDay" in teacher.session["card"] and teacher.type(seen, own=True) == 200 and
                 teacher.reads() == 200 and teacher.session["key"])
    count.expect("her marks wait", teacher.writes(entry) == 503)
    count.expect("an own device needs no code then", phone.begin(password=OTHER_PASSWORD, own=True).reads() == 200)
    assert pupil.type(seen) == 200
    for node in nodes[1:]:
        node.start()
    await_leader(nodes)
    wait_for(lambda: agree(nodes))
    for portal in (a, b):
        portal.await_health()
    forged = lesson()
    attempts = (lambda: pupil.writes(forged), lambda: pupil.changes_password(OTHER_PASSWORD, PASSWORD),
                lambda: pupil.api("POST", "codes", {})[0],
                lambda: pupil.api("POST", "files/ROLE_SUBJECT_TEACHER", "x",
                                  {"Content-Type": "application/octet-stream"})[0],
                lambda: pupil.ask("POST", f"/paper/page/{PAGE_ID}/0/ROLE_SUBJECT_TEACHER/{'1' * 32}")[0])
    # One late heartbeat on a busy machine turns the refusal into 503, "try again". Any other answer counts.
    answers = [wait_for(lambda attempt=attempt: (status := attempt()) != 503 and status) for attempt in attempts]
    count.expect("reserve only reads: the pupil who has seen it records nothing when the majority is back",
                 answers == [401, 403, 401, 401, 401], answers)
    count.expect("reserve codes are apart: it is no numbered code",
                 pupil.begin(password=OTHER_PASSWORD).type(seen) == 400)
    reserve = teacher.copy()
    count.expect("it has made no own device", "device" not in teacher.jar)
    numbered = Device(a).enter(password=OTHER_PASSWORD)
    count.expect("a numbered code sends what has waited", numbered.writes(entry) == 200)

    def is_held(sent):
        page = numbered.api("POST", "JournalService/GetPage", {"page": str(PAGE_ID)})[1]
        return sent["draft"]["events"][0]["lessonHeld"]["lesson"] in {each["lesson"] for each in page["lessons"]}
    count.expect("her lesson is on the page, and the pupil's was not recorded behind a 503",
                 wait_for(lambda: is_held(entry)) and not is_held(forged))
    for _ in range(2):
        assert reserve.reads() == 200
        a.move_clock(6 * HOUR)
    count.expect("a reserve code ends after 12 hours, even in use", reserve.reads() == 401)


def time_passes(a, phone):
    phone, entry = phone.copy(a).begin(password=OTHER_PASSWORD, own=True), lesson()
    a.move_clock(21 * DAY)
    question = {"token": phone.session["token"]}
    count.expect("after 21 days her session has run out, and deletes nothing",
                 phone.reads() == 401 and
                 wait_for(lambda: phone.api("POST", "session/pages", question)[1].get("mayStay")))
    count.expect("what has waited arrives, without a code",
                 phone.begin(password=OTHER_PASSWORD, own=True).writes(entry) == 200)
    a.move_clock(159 * DAY)
    wait_for(lambda: phone.sign_in("teacher", OTHER_PASSWORD)[0] == 200)
    count.expect("after 180 days the device is asked again", phone.reads() == 401)


def main():
    with tempfile.TemporaryDirectory() as directory:
        nodes = found(pathlib.Path(directory))
        await_leader(nodes)
        district = District(pathlib.Path(directory), nodes)
        school = district.found_school(SCHOOL, "Школа")
        request = school.request(SECRETARY, school_pb2.ROLE_SECRETARY)
        for person in (DEPUTY, SECRETARY):
            request.draft.events.add(day=FIRST_DAY).person_registered.person = person
        append_surely(school.channel("frontend"), request)
        a, b, c = (district.own_portal("front", SCHOOL, has_clock=has_clock) for has_clock in (True, False, False))
        with nodes[0], nodes[1], nodes[2], a, b, c:
            for person, login in ((HEAD, "head"), (DEPUTY, "deputy"), (SECRETARY, "secretary"), (TEACHER, "teacher"),
                                  (GUARDIAN, "parent")):
                b.give_password(SCHOOL, person, login)
            head = before_the_protection(a, b)
            parent = the_protection_begins(a, b, head)
            staff_need_a_card(a, b, head)
            seen_codes(a, b, c)
            phone = own_devices(b, c)
            a_lost_card(b, c, phone)
            family_roles(school, b, parent)
            behind_a_proxy(district)
            two_nodes_die(nodes, a, b, phone)
            time_passes(a, phone)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
