#!/usr/bin/env python3
"""What a portal answers under its main name and under a sub-name. tests/browser/test_turn.py has the browser's side."""
import pathlib
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import CLASS, FIRST_DAY, HEAD, Count  # noqa: E402
from cluster import await_leader, found  # noqa: E402
from portals import Browser, District  # noqa: E402

MAIN, SUB, ORIGIN = "journal.example", "a.journal.example", "https://journal.example"
NAMES = f"[portal]\naddress = {ORIGIN}\nsub_name = {SUB}\nsub_name = b.{MAIN}:8443\nown_sub_name = {SUB}\n"
OTHERS = ("null", "https://other.example", f"https://x.{MAIN}", f"http://{MAIN}", f"{ORIGIN}:8443", f"{ORIGIN}.example")
ALLOWED = "Access-Control-Allow-Origin"


def pages(count, portal):
    browser, origins = Browser(portal), f"https://{SUB} https://b.{MAIN}:8443"
    page = browser.ask("GET", "/s/77/", headers={"Host": MAIN})[1].decode()
    count.expect("the page lists the sub-names, and may call them", f'content="{origins}"' in page and
                 f"connect-src 'self' {origins};" in browser.headers["Content-Security-Policy"], page)
    count.expect("under another name it lists none", b"sub-names" not in browser.ask("GET", "/s/77/")[1])
    for path in ("/", "/s/77", "/s/77/", "/s/77/index.html", "/s/77/sw.js", "/s/77/@0/app.js", "/s/77/@api/"):
        status, _ = browser.ask("GET", path, headers={"Host": SUB})
        count.expect(f"a sub-name leads from {path} to the main name",
                     (status, browser.headers["Location"]) == (303, f"{ORIGIN}/"))
    statuses = {browser.ask("GET", path, headers={"Host": host})[0]
                for host in (MAIN, SUB, f"b.{MAIN}:8443", "other.example") for path in ("/health", "/s/77/health")}
    count.expect("/health answers under all names", statuses == {200}, statuses)


def calls(count, node, head):
    own = {"Host": SUB, "Origin": ORIGIN}
    status, _ = head.api("OPTIONS", "JournalService/Append", headers=own)
    count.expect("a preflight of the app is allowed, and kept", status == 204 and head.headers[ALLOWED] == ORIGIN and
                 int(head.headers["Access-Control-Max-Age"]) > 0)
    nobody = Browser(head.site, 77)
    status, _ = nobody.api("POST", "JournalService/Append", {"text": "x" * 20000}, own)
    count.expect("the app can read the refusal of a large body", (status, nobody.headers[ALLOWED]) == (401, ORIGIN))
    entry = {"draft": {"entryId": "01890a5d-ac96-774b-bcce-b302099a8057", "actor": {"role": "ROLE_HEAD"},
                       "events": [{"day": FIRST_DAY, "calendarDaySet": {"noLessons": True}}]}}
    requests = (("GET", "/api/session", None), ("OPTIONS", "/api/session", None), ("DELETE", "/api/session", None),
                ("POST", "/api/JournalService/Append", entry),
                ("POST", f"/paper/list/{CLASS}/0/ROLE_HEAD/{'1' * 32}", None))
    before = node.last_index()
    for origin in OTHERS:
        answers = {(head.ask(method, f"/s/77{path}", body, {**own, "Origin": origin})[0], head.headers[ALLOWED])
                   for method, path, body in requests}
        count.expect(f"a page of {origin} is refused, also with the cookie", answers == {(403, None)}, answers)
    count.expect("and has recorded nothing", node.last_index() == before)
    status, _ = head.api("POST", "JournalService/Append", entry, own)
    count.expect("the app records through a sub-name", (status, head.headers[ALLOWED]) == (200, ORIGIN))


def cookies(count, head):
    def lines(method, headers):
        head.api(method, "session", headers=headers)
        return [line for line in head.headers.get_all("Set-Cookie", []) if line.startswith("session-77=")]

    count.expect("under another name a cookie stays as it is", lines("GET", {}) == [])
    ticket, (deleted, moved) = head.ticket, lines("GET", {"Host": MAIN})
    count.expect("a cookie from before gets Domain", "Max-Age=0" in deleted and "Domain" not in deleted and
                 f"={ticket};" in moved and f"Domain={MAIN}" in moved and "HttpOnly; SameSite=Strict" in moved, moved)
    marked = {"Host": MAIN, "Cookie": f"session-77={ticket}; domain-77=1"}
    count.expect("only once", lines("GET", marked) == [])
    ended = [("Domain" in line, "Max-Age=0" in line) for line in lines("DELETE", marked)]
    count.expect("signing out deletes both forms", ended == [(False, True), (True, True)], ended)


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as directory:
        nodes = found(pathlib.Path(directory), ids=("a1",))
        node = await_leader(nodes)
        with node:
            district = District(pathlib.Path(directory), nodes)
            district.found_school(77, "Школа")
            with district.portal("all", [77], NAMES) as portal:
                portal.await_health("/s/77")
                head = portal.give_password(77, HEAD, "head")
                pages(count, portal)
                calls(count, node, head)
                cookies(count, head)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
