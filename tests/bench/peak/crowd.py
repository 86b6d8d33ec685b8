"""People who open screens at random times, whether or not earlier ones have their answers."""
import base64
import collections
import datetime
import json
import math
import os
import random
import re

from clusters import Failure
from peak import screens
from peak.client import NO_ANSWER, Exchange, now
from peak.machines import QUARTER_BEGINS, TODAY, YEAR_BEGINS
from peak.people import HALF_YEARS_FROM, PASSWORD, Browser, address_of, sign_in
from peak.tabs import OpenTab

REFUSED = 429
UNANSWERED = (NO_ANSWER, 500, 503, 504)
REPEATS = 3  # As post() of portal/web/lib/api.js repeats what an overloaded portal has refused.
SIGN_IN_PATIENCE_S = 120  # Of the sign-in page, and of a person who tries again by hand.
BY_HAND_S = (5, 15)
MARKS_OF_LESSON = 4
PAGES_OF_SIGNING = 100
RETURNING = 20  # People whose password has the real hash.
TABS_AT_ONCE = 100
INDEX = re.compile(rb'"index": ?"(\d+)"')
# An id begins with its day, as the browser makes it.
FIRST_LESSON = (datetime.datetime.strptime(str(TODAY), "%Y%m%d") - datetime.datetime(2020, 1, 1)).days << 38


class Tally:
    """What has happened in one run."""

    def __init__(self):
        self.seconds = collections.defaultdict(list)  # By the screen's name. One that has failed takes for ever.
        self.sent, self.refused, self.unanswered = (collections.Counter() for _ in range(3))  # By kind.
        self.failed_saves = collections.Counter()  # By the status.
        self.bytes = 0
        self.late = []  # By how many seconds the generator was late with each screen.


class Visit:
    """One person at one screen, or in one tab."""

    def __init__(self, crowd, browser, values):
        self.crowd, self.browser, self.shown_at, self.drawn_at = crowd, browser, None, math.inf
        self.values = {"index": 0, "period_begins": QUARTER_BEGINS, **crowd.version, **browser.values, **values}

    def text(self, request):
        return self.browser.text(request.method, request.path % self.values, request.body % self.values,
                                 "Background: 1\r\n" if request.kind == "background" else "")

    def play(self, plan, done):
        """done(is_whole) is called when the plan has ended. A list ends at its first failure."""
        if isinstance(plan, screens.Request):
            self.ask(plan, done, REPEATS, now())
        elif isinstance(plan, screens.If):
            self.play(plan.plan if self.values.get(plan.value) else (), done)
        elif plan is screens.DRAWN:
            self.drawn_at = now()
            done(True)
        elif not plan:
            done(True)
        elif isinstance(plan, list):
            self.play(plan[0], lambda is_whole: self.play(plan[1:], done) if is_whole else done(False))
        else:
            ends = []

            def end(is_whole):
                ends.append(is_whole)
                if len(ends) == len(plan):
                    done(all(ends))
            for each in plan:
                self.play(each, end)

    def pause_after(self, request, exchange, repeats):
        """Returns the seconds until a failed request is sent again, if ever, and the repeats that are then left."""
        if exchange.status != REFUSED or request.kind == "background":
            return math.inf, 0
        draw, is_sign_in = self.crowd.pauses.uniform, request.kind == "sign-in"
        said = exchange.json() if b"json" in exchange.head else {}
        if said.get("overloaded") and is_sign_in and self.values["is_current"]:
            return said["retryMs"] / 1000 * (1 if repeats == REPEATS else 2) * draw(1, 2), 0
        if said.get("overloaded") and repeats:
            return said["retryMs"] / 1000 * 2 ** (REPEATS - repeats) * draw(0.5, 1.5), repeats - 1
        return draw(*BY_HAND_S) if is_sign_in else math.inf, REPEATS

    def ask(self, request, done, repeats, began):
        crowd = self.crowd

        def end(exchange):
            if b"Set-Cookie" in exchange.head:
                self.browser.take_cookies(exchange)
            if crowd.count(request, exchange):
                if request.index:
                    self.values["index"] = index = int(INDEX.search(exchange.body(100))[1])
                    crowd.newest = max(crowd.newest, index)
                done(True)
                return
            pause_s, left = self.pause_after(request, exchange, repeats)
            if now() + pause_s < (began + SIGN_IN_PATIENCE_S if request.kind == "sign-in" else math.inf):
                crowd.client.at(now() + pause_s, self.ask, request, done, left, began)
                return
            if request.kind == "save":
                crowd.tally.failed_saves[exchange.status] += 1
            done(False)
        crowd.client.send(Exchange(self.text(request), end))


class Crowd:
    """Signs everybody in. `newest` is the index of the last entry. With `is_release` the screens are the release's."""

    def __init__(self, client, people, newest, is_release=False):
        self.client, self.newest, self.tally = client, newest, Tally()
        self.version = {"is_current": not is_release, "is_release": is_release}
        # What is drawn while answers come has a stream of its own, so that the arrivals are always the same.
        self.draws, self.pauses = random.Random(1), random.Random(2)
        self.browsers = {kind: sign_in(client, some) for kind, some in people.items() if kind != "newcomers"}
        self.heads = {each.values["school"]: each for each in self.browsers["heads"]}
        self.pages = collections.defaultdict(list)  # By the school.
        for teacher in self.browsers["teachers"]:
            self.pages[teacher.values["school"]] += teacher.values["pages"]
        for deputy in self.browsers["deputies"]:
            self.sign_first_quarter(deputy)
        self.newcomers = self.draws.sample(people["newcomers"], len(people["newcomers"]))
        self.last_run = max(newest - 150 * len(self.heads), 1)  # A school records so many entries in an afternoon.
        self.lessons = collections.Counter()  # By the page.
        self.tabs, self.open_screens, self.timed_screens = {}, 0, 0
        self.returning = self.give_codes(min(RETURNING, 3 * len(self.heads)))
        for values in self.returning:
            self.open(now(), screens.FIRST_SIGN_IN, self.new_browser(values))
            self.await_screens()

    def count(self, request, exchange):
        """Returns whether it was answered as it should be. An answer that no load explains ends the benchmark."""
        tally, kind = self.tally, request.kind
        tally.sent[kind] += 1
        tally.bytes += exchange.size if kind not in ("file", "watch") else 0
        if exchange.status == request.status:
            return True
        if exchange.status != REFUSED and exchange.status not in UNANSWERED:
            line, body = exchange.text.split(b"\r\n")[0], exchange.text.partition(b"\r\n\r\n")[2]
            raise Failure(f"{line.decode()} {body.decode()}: {exchange.status} {exchange.body().decode()}")
        (tally.refused if exchange.status == REFUSED else tally.unanswered)[kind] += 1
        return False

    # ---- who does what ----

    def sign_first_quarter(self, deputy):
        """The generated history has no signed pages. A real school has them, and its screens then ask for more."""
        def ask(method, **request):
            return self.client.ask_all([deputy.call(method, **request)])[0].json()
        events = [fact["event"] for fact in ask("GetSchool")["facts"]]
        periods = [event["periodDefined"] for event in events if "periodDefined" in event]
        quarter = next(each["period"] for each in periods if YEAR_BEGINS < each["lastDay"] < QUARTER_BEGINS)
        control = ask("GetControl")
        pages = [each["page"]["page"] for each in control["pages"] if each["page"]["grade"] < HALF_YEARS_FROM]
        signed = {"period": quarter, "seenIndex": control["index"]}
        for first in range(0, len(pages), PAGES_OF_SIGNING):
            answer = ask("Append", draft={
                "entryId": base64.b64encode(os.urandom(16)).decode(), "actor": screens.DEPUTY,
                "events": [{"day": TODAY, "pageSignedOff": {"page": page, **signed}}
                           for page in pages[first:first + PAGES_OF_SIGNING]]})
            self.newest = int(answer["index"])
        for page in self.pages[deputy.values["school"]]:
            page["is_signed"] = page["page"] in pages

    def give_codes(self, count):
        """Returns the values of at most so many parents who have never signed in, each with a one-time code."""
        chosen, self.newcomers = self.newcomers[:count], self.newcomers[count:]
        texts = (self.heads[each["school"]].text("POST", "api/codes", json.dumps(
            {"person": each["person"], "login": each["person"]})) for each in chosen)
        return [each | {"code": exchange.json()["code"], "password": PASSWORD}
                for each, exchange in zip(chosen, self.client.ask_all(texts, 2))]

    def new_browser(self, values, address=None):
        return Visit(self, Browser(values, address or address_of(self.draws.getrandbits(24))), {})

    def visit_of(self, browser):
        """Somebody of the staff is at one of her pages."""
        values = browser.values
        page = {} if "pupil" in values else self.draws.choice(values.get("pages") or self.pages[values["school"]])
        return Visit(self, browser, {"last_run": self.last_run, "is_own": self.draws.random() < 0.5, **page})

    def draw_visit(self, kind):
        if kind == "returning":
            return self.new_browser(self.draws.choice(self.returning))
        return self.visit_of(self.draws.choice(self.browsers[kind]))

    def write_lesson(self, visit, pupils):
        """Makes the entry that the visit will save: a new lesson of its page, with a mark for each of these."""
        page, draws = visit.values["page"], self.draws
        self.lessons[page] += 1
        lesson = str(FIRST_LESSON + draws.getrandbits(38))
        events = [{"lessonHeld": {"lesson": lesson, "page": page, "slot": self.lessons[page], "topic": "Повторение"}},
                  *({"markSet": {"pupil": pupil, "lesson": lesson, "slot": 1, "weight": 1,
                                 "mark": {"markKind": "MARK_KIND_NUMBER", "number": draws.randint(2, 5)}}}
                    for pupil in pupils)]
        visit.values["entry"] = json.dumps({"draft": {
            "entryId": base64.b64encode(draws.randbytes(16)).decode(), "actor": screens.TEACHER,
            "events": [{"day": TODAY, **event} for event in events]}})

    # ---- screens ----

    def draw_arrivals(self, screen, kind, rate, seconds):
        """People of this kind open the screen, `rate` a second on average. Yields when, the screen and the visit."""
        due = self.draws.expovariate(rate)
        while due < seconds:
            visit = self.draw_visit(kind)
            if screen.shown is screens.SAVE.shown:
                self.write_lesson(visit, self.draws.sample(visit.values["pupils"], MARKS_OF_LESSON))
            yield due, screen, visit
            due += self.draws.expovariate(rate)

    def open(self, due, screen, visit, is_timed=True):
        """The screen's time counts from `due`, however late it begins. One that is not timed is only load."""
        def begin():
            self.tally.late.append(now() - due)
            visit.play(screen.shown, go_on)

        def go_on(is_whole):
            if is_timed:
                self.timed_screens -= 1
                self.tally.seconds[screen.name].append(now() - due if is_whole else math.inf)
                if screen.drawn:
                    self.tally.seconds[screen.drawn].append(visit.drawn_at - due)
            if not is_whole:
                end(False)
                return
            visit.shown_at = now()
            if screen.tab:
                self.replace_tab(screen.tab, visit)
            if screen.follows:
                self.open(now() + screen.follows[0], screen.follows[1], visit, is_timed)
            visit.play(screen.then, end)

        def end(_):
            self.open_screens -= 1
        self.open_screens += 1
        self.timed_screens += is_timed
        self.client.at(due, begin)

    def await_screens(self):
        self.client.run(lambda: self.open_screens == 0)

    # ---- tabs ----

    def all_tabs(self):
        return [tab for _, tabs in self.tabs.values() for tab in tabs]

    def open_tabs(self, wanted, reads=True):
        """Closes all tabs, and opens so many of each kind. Nobody has more than one."""
        for tab in self.all_tabs():
            tab.close()
        self.tabs = {id(tab): (reads, collections.deque()) for tab, _, count in wanted if count}
        self.client.run_for(0.5)  # The portal has to notice that their places are free.
        chosen = [(tab, browser) for tab, kind, count in wanted
                  for browser in self.draws.sample(self.browsers[kind], min(count, len(self.browsers[kind])))]
        self.draws.shuffle(chosen)
        opening = []
        for tab, browser in chosen:
            opening.append(OpenTab(self, self.visit_of(browser), tab, reads))
            self.tabs[id(tab)][1].append(opening[-1])
            if len(opening) == TABS_AT_ONCE or browser is chosen[-1][1]:
                self.client.run(lambda: not any(each.is_waiting() for each in opening))
                opening.clear()

    def replace_tab(self, tab, visit):
        """The screen stays open, and the oldest of its kind is closed."""
        if id(tab) in self.tabs:
            reads, tabs = self.tabs[id(tab)]
            tabs.popleft().close()
            tabs.append(OpenTab(self, visit, tab, reads))
