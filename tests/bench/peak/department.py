"""The district's department, which opens its table of all schools again and again."""
import datetime
import json

from clusters import WAIT_S, Failure, run, wait_for
from peak import people
from peak.client import Exchange, now
from peak.crowd import Visit
from peak.machines import FILL_S, TODAY
from peak.screens import request

SCHOOL, HEAD = "1", "1"
AGAIN_S = 0.2  # As the screen asks while rows are missing.
TOTALS = request("POST", "api/ReportService/GetTotals",
                 {"actor": {"role": "ROLE_HEAD"}, "day": "$day", "askedAtMs": "$asked"})


def found_department(site, client):
    """Returns the browser of its head."""
    def entry(school, event):
        return json.dumps({"draft": {"school": school, "events": [{"day": TODAY, **event}]}})
    site.control("founder", "append", input="".join((
        entry("0", {"schoolRegistered": {"school": SCHOOL, "name": "Управление образования", "utcOffsetMinutes": 180}}),
        entry(SCHOOL, {"roleGranted": {"person": HEAD, "role": "ROLE_HEAD", "fromDay": TODAY}}),
        entry(SCHOOL, {"departmentNamed": {}}))).encode())
    run("zhurnalctl", "cert", "issue", "--tls", site.tls, "--frontend", "department", "--school", SCHOOL, "--name",
        "department")
    people.record_accounts(site, SCHOOL, {HEAD: "ROLE_HEAD"}, "department")
    site.certify_portal([SCHOOL])
    wait_for("the portal serves the department", lambda: client.get(f"/s/{SCHOOL}/health").status == 200, WAIT_S)
    return people.sign_in(client, [{"school": SCHOOL, "person": HEAD}])[0]


class Table:
    """Each whole table is followed by that of the day before, because the nodes keep what they have counted."""

    def __init__(self, crowd, browser):
        self.crowd, self.visit = crowd, Visit(crowd, browser, {})
        self.seconds, self.is_wanted, self.is_over, self.began = [], True, False, now()
        self.open()

    def close(self):
        """Waits for the table that is being counted."""
        self.is_wanted, end = False, now() + FILL_S
        self.crowd.client.run(lambda: self.is_over or now() > end)
        if not self.is_over:
            raise Failure(f"the department's table has not come within {FILL_S} s")

    def open(self):
        day = datetime.datetime.strptime(str(TODAY), "%Y%m%d") - datetime.timedelta(len(self.seconds))
        self.visit.values |= {"day": f"{day:%Y%m%d}", "asked": 0}
        self.began = now()
        self.ask()

    def ask(self):
        self.crowd.client.send(Exchange(self.visit.text(TOTALS), self.take))

    def take(self, exchange):
        answer = exchange.json() if self.crowd.count(TOTALS, exchange) else {"waiting": True}
        self.visit.values["asked"] = answer.get("askedAtMs", self.visit.values["asked"])
        if answer.get("waiting"):
            self.crowd.client.at(now() + AGAIN_S, self.ask)
            return
        self.seconds.append(now() - self.began)
        self.is_over = not self.is_wanted
        if self.is_wanted:
            self.crowd.client.at(now() + AGAIN_S, self.open)
