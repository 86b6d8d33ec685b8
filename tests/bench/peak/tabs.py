"""An open tab, which follows the journal as watch() of portal/web/lib/api.js does."""
import json

from peak.client import Exchange, now
from peak.screens import request

POLL_S = 25
PAUSE_MAX_S = 30
ACCESS = request("POST", "api/JournalService/GetAccess", {"minIndex": "$index"}, "background")


class OpenTab:
    """With `reads` it reads anew after a change. `shown` then has the time and the index of each such read."""

    def __init__(self, crowd, visit, tab, reads=True):
        self.crowd, self.client, self.visit, self.plan = crowd, crowd.client, visit, tab.reads if reads else ()
        asked = tab.watch | {"afterIndex": "$after", "epoch": "$epoch"}
        self.watch = request("POST", "api/JournalService/WatchChanges", asked, "watch")
        self.poll = request("POST", "api/changes", asked, "background")
        self.is_open, self.is_reading, self.is_stale = True, False, False
        self.exchange, self.pause_s, self.shown = None, 1, []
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
            self.read_anew()

    def end_watch(self, exchange):
        self.crowd.count(self.watch, exchange)
        draw = self.crowd.pauses.uniform
        if exchange.status == 429:
            self.client.at(now() + draw(5, POLL_S), self.ask)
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

    def read_anew(self):
        """One read at a time."""
        self.is_stale = self.is_reading
        if self.is_open and not self.is_reading:
            self.is_reading = True
            self.visit.values["index"] = self.visit.values["after"]
            self.visit.play(self.plan, self.end_read)

    def end_read(self, is_whole):
        self.is_reading = False
        if is_whole:
            self.shown.append((now(), int(self.visit.values["index"])))
        if self.is_stale:
            self.read_anew()
