#!/usr/bin/env python3
"""An own device asks by its token whether its pages may stay: docs/operating/security.md#what-a-browser-keeps."""
import pathlib
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import HEAD, PUPIL, SECOND_PUPIL, SECRETARY, TEACHER, Count, append_surely, day_in, school_pb2  # noqa: E402
from cluster import await_leader, ctl, found, wait_for  # noqa: E402
from portals import DAY, GUARDIAN, PASSWORD, Browser, District, link_parent  # noqa: E402
from restores import restore, save  # noqa: E402
from zhurnal.v1 import erasure_pb2  # noqa: E402

count = Count()


def token_of(browser):
    return browser.api("GET", "session")[1]["token"]


def may_stay(portal, token, school=77, **more):
    """It has no cookie. It asks again while the journal does not answer."""
    def once():
        status, answer = Browser(portal, school).api("POST", "session/pages", {"token": token, **more})
        return answer if status not in (503, 504) else None
    return wait_for(once)["mayStay"]


def what_a_token_is(portal, own):
    browser = portal.sign_in(77, "teacher")
    token = token_of(browser)
    count.expect("a token is no cookie", Browser(portal, 77, token).status() == 401)
    count.expect("and a cookie is no token", not may_stay(portal, browser.ticket))
    count.expect("what is no token gets a no",
                 not any(may_stay(portal, each) for each in ("", None, 5, "ё" * 1000, token[:-4], token + "AAAA")))
    count.expect("it is none at another school", not may_stay(portal, token, school=78))
    portal.move_clock(20 * DAY)
    count.expect("a session that has only run out keeps its pages",
                 browser.status() == 401 and may_stay(portal, token, isOfStaff=True))
    own.restart()
    count.expect("another portal says so too, also after a restart", may_stay(own, token, isOfStaff=True))


def endings(portal, own):
    closed, other = own.sign_in(77, "secretary"), own.sign_in(77, "secretary")
    tokens = [token_of(closed), token_of(other)]
    other.api("DELETE", f"sessions/{closed.api('GET', 'session')[1]['id']}")
    count.expect("a closed session loses them at each portal, and no other does",
                 [may_stay(at, each) for at in (own, portal) for each in tokens] == [False, True] * 2)
    renewed = other.api("POST", "session/password", {"old": PASSWORD, "password": PASSWORD + "!"})[1]["token"]
    count.expect("after a new password only its own token holds",
                 [may_stay(portal, each) for each in (tokens[1], renewed)] == [False, True])
    own.code(77, SECRETARY, "secretary")
    count.expect("and after a new code none does", not may_stay(portal, renewed))


def dismissal_and_block(school, own):
    def record(kind, **fields):
        request = school.request(HEAD, school_pb2.ROLE_HEAD)
        request.draft.events.add(day=day_in(0), **{kind: fields})
        append_surely(school.channel("frontend"), request)
    teacher, parent = token_of(own.sign_in(77, "teacher")), own.give_password(77, GUARDIAN, "parent")
    record("staff_dismissed", person=TEACHER, last_day=day_in(-2))
    count.expect("whoever is dismissed loses them", not may_stay(own, teacher))
    link_parent(school, TEACHER)
    count.expect("also as a parent, unless they are only the diary",
                 [may_stay(own, teacher, isOfStaff=each) for each in (True, False)] == [False, True])
    count.expect("a parent keeps the pages of his own children, and of no others",
                 [may_stay(own, teacher, children=[str(PUPIL), *more]) for more in ([], [str(SECOND_PUPIL)], [None])] ==
                 [True, False, False])
    record("texts_blocked", person=PUPIL, categories=[erasure_pb2.TEXT_CATEGORY_NOTE],
           reason=erasure_pb2.ERASURE_REASON_EXPIRED)
    index = int(parent.api("POST", "JournalService/GetAccess", {})[1]["blockedIndex"])
    count.expect("pages from before a block of texts go, and later ones stay",
                 [may_stay(own, token_of(parent), blockedIndex=each) for each in (0, index - 1, index)] ==
                 [False, False, True])
    return token_of(parent), index


def main():
    with tempfile.TemporaryDirectory() as directory:
        here = pathlib.Path(directory)
        nodes = found(here, ids=("a1",), level=9)
        with await_leader(nodes) as node:
            district = District(here, nodes)
            school = district.found_school(77, "Первая")
            district.found_school(78, "Вторая")
            with district.own_portal("own", 77) as own:
                count.expect("below level 10 nobody knows whether a session was closed",
                             not may_stay(own, token_of(own.give_password(77, TEACHER, "teacher"))))
                ctl("--endpoint", f"127.0.0.1:{node.port}", "--tls", district.tls, "level", "raise")
                own.give_password(77, SECRETARY, "secretary")
                with district.portal("all", [77, 78], has_clock=True) as portal:
                    what_a_token_is(portal, own)
                    endings(portal, own)
                token, index = dismissal_and_block(school, own)
                backup = save(node, here / "backup")
                node.stop()
                status = Browser(own, 77).api("POST", "session/pages", {"token": token, "blockedIndex": index})[0]
                count.expect("a silent journal does not say no", status == 503, status)
                node.start()
                restore(node, backup)
                count.expect("a restore may have lost a closing", not may_stay(own, token, blockedIndex=index))
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
