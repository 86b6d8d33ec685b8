"""An open tab, which follows the journal as watch() of portal/web/lib/api.js does."""
import json

from peak.client import Exchange, now
from peak.screens import request

FIRST_POLL_S, POLL_S = 5, 25
PAUSE_MAX_S = 30
AGAIN_S = (10, 30)
OF_LESSON = {123, 126, 129, 130, 131, 132, 229}  # ONLY_IN_DIARY of portal/web/screens/home.js
ACCESS = request("POST", "api/JournalService/GetAccess", {"minIndex": "$index"}, "background")


class Renewal:
    """One read at a time, as inTurn() of portal/web/diary/renew.js does. If the tab repeats, a read is repeated until
    it has worked. `shown` has the time and the index of each that has."""

    def __init__(self, tab, plan, then=()):
        self.tab, self.plan, self.then, self.shown = tab, plan, then, []
        self.is_reading, self.is_stale, self.starts = False, False, 0

    def start(self):
        self.is_stale = self.is_reading
        if self.tab.is_open and not self.is_reading:
            self.is_reading = True
            self.starts += 1
            values = self.tab.visit.values
            values["index"] = values["after"]
            self.tab.visit.play(self.plan, self.end)

    def end(self, is_whole):
        self.is_reading = False
        if is_whole:
            self.shown.append((now(), int(self.tab.visit.values["index"])))
            self.tab.visit.play(self.then, lambda _: None)
        if self.is_stale:
            self.start()
        elif not is_whole and self.tab.repeats:
            self.tab.client.at(now() + self.tab.crowd.pauses.uniform(*AGAIN_S), self.repeat, self.starts)

    def repeat(self, starts):
        if starts == self.starts:
            self.start()


class OpenTab:
    """With `reads` it reads anew after a change. `shown` then has the time and the index of each such read."""

    def __init__(self, crowd, visit, tab, reads=True):
        self.crowd, self.client, self.visit, self.repeats = crowd, crowd.client, visit, tab.repeats
        self.main = Renewal(self, tab.reads, tab.then) if reads else Renewal(self, ())
        self.others = [Renewal(self, each) for each in tab.more_reads if reads]
        asked = tab.watch | {"afterIndex": "$after", "epoch": "$epoch"}
        self.watch = request("POST", "api/JournalService/WatchChanges", asked, "watch")
        self.poll = request("POST", "api/changes", asked, "background")
        self.is_open, self.exchange, self.pause_s, self.shown = True, None, 1, self.main.shown
        visit.values["after"] = visit.values["index"] or crowd.newest
        self.listen()

    def close(self):
        self.is_open = False
        self.client.abort(self.exchange)

    def is_waiting(self):
        """For the portal to say whether it may watch."""
        return self.exchange.connection is not None and not self.exchange.head

    def is_watching(self):
        return self.exchange.connection is not None and self.exchange.status == 200

    def listen(self):
        if self.is_open:
            self.exchange = self.client.send(Exchange(self.visit.text(self.watch), self.end_watch, self.hear))

    def hear(self, line):
        change = json.loads(line)
        self.visit.values["after"] = change["index"]
        if "changes" in change:
            self.read_anew(all(each.get("kind") in OF_LESSON for each in change["changes"]))

    def end_watch(self, exchange):
        self.crowd.count(self.watch, exchange)
        draw = self.crowd.pauses.uniform
        if exchange.status == 429:
            self.client.at(now() + draw(FIRST_POLL_S, POLL_S), self.ask)
            return
        if exchange.status == 200:
            self.visit.play(ACCESS, lambda _: None)
        self.pause_s = 1 if now() - exchange.sent_at > 60 else self.pause_s
        self.client.at(now() + self.pause_s * draw(0.5, 1.5), self.listen)
        self.pause_s = min(2 * self.pause_s, PAUSE_MAX_S)

    def ask(self):
        if self.is_open:
            self.client.send(Exchange(self.visit.text(self.poll), self.end_question))

    def end_question(self, exchange):
        if exchange.status == 501:  # An older portal.
            self.visit.values["after"] = self.visit.values["index"] or self.visit.values["after"]
            said = {"changed": True, "mayWatch": True}
        else:
            said = exchange.json() if self.crowd.count(self.poll, exchange) else {}
        self.visit.values["after"] = said.get("index", self.visit.values["after"])
        if said.get("changed"):
            self.read_anew()
        if said.get("mayWatch"):
            self.listen()
        else:
            self.client.at(now() + POLL_S, self.ask)

    def read_anew(self, is_of_lesson=False):
        self.main.start()
        for each in () if is_of_lesson else self.others:
            each.start()
