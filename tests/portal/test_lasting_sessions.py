#!/usr/bin/env python3
"""Sessions outlive restarts, and each rule that ends them holds: docs/operating/security.md#sessions."""
import pathlib
import signal
import sys
import tempfile
import uuid

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import YEAR_BEGINS, HEAD, PAGE_ID, PUPIL, SECRETARY, TEACHER, Count, entry_pb2  # noqa: E402
from cluster import agree, await_leader, ctl, found, kill_all, wait_for  # noqa: E402
from partition import Wires  # noqa: E402
from portals import DAY, GUARDIAN, HOUR, MINUTE, PASSWORD, Browser, District, link_parent  # noqa: E402
from portals import issuer_of, issuers_of, signed_again  # noqa: E402
from restores import restore, save  # noqa: E402

count = Count()


def restarts(portal):
    teacher, newcomer = portal.give_password(77, TEACHER, "teacher"), Browser(portal, 77)
    newcomer.sign_in("secretary", portal.code(77, SECRETARY, "secretary"))
    before = teacher.api("GET", "session")[1]
    portal.restart()
    lesson = {"draft": {"entryId": str(uuid.uuid4()), "actor": {"role": "ROLE_SUBJECT_TEACHER"}, "events": [
        {"day": YEAR_BEGINS, "lessonHeld": {"lesson": "900", "page": str(PAGE_ID), "slot": 1, "topic": "Дроби"}}]}}
    status, answer = teacher.api("POST", "JournalService/Append", lesson)
    count.expect("after kill -9 the first request is served", status == 200, answer)
    count.expect("it is the same session, with the key for the marks that wait",
                 teacher.api("GET", "session")[1] == before)
    count.expect("a one-time code still opens only the password",
                 newcomer.status() == 403 and
                 newcomer.api("POST", "session/password", {"password": PASSWORD})[0] == 200)
    portal.restart()
    status, answer = teacher.api("POST", "JournalService/ListPersons", {"token": " " * 20000})
    count.expect("a large request may be the first", status != 401, status)
    count.expect("the cookie of a new password outlives a restart too", newcomer.status() == 200)
    count.expect("SIGTERM ends the portal in order", portal.stop(signal.SIGTERM) == 0)
    portal.start().await_health()


def renewals(district, portal, second, own):
    """Raises the level to 11. Returns a browser whose cookie `second` has signed, and `portal` has renewed."""
    browser = second.sign_in(77, "teacher").at(portal)
    first, key = browser.ticket, second.signing_key
    portal.move_clock(HOUR)
    count.expect("below level 11 a cookie stays one that 0.2.0 reads",
                 browser.status() == 200 and browser.ticket == first)
    ctl("--endpoint", f"127.0.0.1:{district.node.port}", "--tls", district.tls, "level", "raise")
    portal.restart()
    wait_for(lambda: browser.status() == 200)
    ours, seconds, owns = (issuer_of(each.signing_key) for each in (portal, second, own))
    count.expect("then any portal renews it, and names its issuer", issuers_of(browser.ticket) == [ours, seconds])
    count.expect("the others take the new cookie", [browser.at(each).status() for each in (second, own)] == [200, 200])

    def renewed(*former):
        copy = Browser(portal, 77, signed_again(first, key, None, None, [each.signing_key for each in former]))
        assert copy.status() == 200
        return issuers_of(copy.ticket)
    count.expect("it names each issuer once", renewed(portal, own) == [ours, seconds, owns])
    count.expect("a cookie that has no room for one more is not renewed", renewed(*[own] * 7) == [seconds] + [owns] * 7)
    portal.move_clock(HOUR)
    before = browser.ticket
    count.expect("a portal that renews its own cookie keeps the others",
                 browser.status() == 200 and browser.ticket != before and issuers_of(browser.ticket) == [ours, seconds])
    return browser


def forgeries(district, portal, second, own):
    """own is the portal of school 77 alone. All schools have the same persons, logins and passwords."""
    portal.give_password(78, TEACHER, "teacher")
    here, there = portal.sign_in(77, "teacher"), portal.sign_in(78, "teacher")
    count.expect("a session of one school is refused at another", here.at(portal, 78).status() == 401)
    count.expect("another portal of the school takes a session up",
                 [here.at(each).status() for each in (second, own)] == [200, 200])
    count.expect("and the other way round", own.sign_in(77, "teacher").at(portal).status() == 200)

    def forged(browser, *arguments):
        return Browser(portal, browser.school, signed_again(browser.ticket, *arguments)).status()
    count.expect("the test's own signatures are right", forged(here, own.signing_key, own.signing_key) == 200)
    count.expect("OWN_KEY: a cookie counts only with the signature of the issuer that it names",
                 forged(there, own.signing_key) == 401)
    count.expect("SCOPE: a school's portal opens no other school",
                 forged(there, own.signing_key, own.signing_key) == 401)
    named = signed_again(there.ticket, portal.signing_key, None, 77)
    count.expect("a cookie is refused where it names another school", Browser(portal, 78, named).status() == 401)

    count.expect("a former issuer must serve the school too",
                 forged(there, portal.signing_key, None, None, [own.signing_key]) == 401)

    unused = second.sign_in(77, "teacher")
    used = renewals(district, portal, second, own)
    renewed = signed_again(own.sign_in(77, "teacher").ticket, own.signing_key, None, None, [second.signing_key])
    orders = (portal.directory / "orders").read_text()
    district.give(district.revocation(entry_pb2.PRINCIPAL_KIND_FRONTEND, second.name))
    portal.reload()
    wait_for(lambda: (portal.directory / "orders").read_text() != orders)
    count.expect("ISSUER: the cookie of a revoked portal is refused", unused.at(portal).status() == 401)
    count.expect("also if another portal has renewed it", Browser(portal, 77, renewed).status() == 401)
    portal.move_clock(MINUTE)
    count.expect("also where it was in use, and others stay", (used.status(), here.status()) == (401, 200))


def a_refused_portal(district, portal):
    with district.own_portal("refused", 77) as refused:
        browser = refused.sign_in(77, "teacher").at(portal)
        portal.reload()
        assert wait_for(lambda: browser.status() == 200)
    with district.node.config.open("a", encoding="utf-8") as config:
        config.write("[tls]\nrefuse = frontend refused\n")
    district.node.stop()
    district.node.start()
    portal.restart()
    count.expect("a portal that the nodes' configuration refuses is no issuer either", browser.status() == 401)


def endings(portal, own):
    def at_both(login="teacher"):
        browser = own.sign_in(77, login)
        copy = browser.at(portal)
        assert copy.status() == 200
        return browser, copy
    (leaver, stolen), (closed, closed_copy), (stayer, _) = at_both(), at_both(), at_both()
    watch = stolen.open("POST", "/s/77/api/JournalService/WatchChanges", {"pages": [PAGE_ID], "afterIndex": "1000000"})
    leaver.api("DELETE", "session")
    stayer.api("DELETE", f"sessions/{closed.api('GET', 'session')[1]['id']}")
    count.expect("a session stops at once where it was ended", [stolen.at(own).status(), closed.status()] == [401, 401])
    portal.move_clock(MINUTE)
    count.expect("FRESH: at another portal, the first request after a minute is refused", closed_copy.status() == 401)
    count.expect("and an open page hears nothing more", watch.status == 200 and watch.read(3) in (b"", b"\n", b"\n\n"))
    own.restart()
    count.expect("ENDED: a restart brings no ended session back",
                 [each.status() for each in (stolen.at(own), closed, stayer)] == [401, 401, 200])

    (changer, old_copy), (_, other) = at_both("secretary"), at_both("secretary")
    changer.api("POST", "session/password", {"old": PASSWORD, "password": PASSWORD + "!"})
    portal.move_clock(MINUTE)
    count.expect("CREDENTIAL: a new password ends the older cookies, also of its own session",
                 [each.status() for each in (other, old_copy, changer.at(portal))] == [401, 401, 200])
    own.code(77, SECRETARY, "secretary")
    own.restart()
    count.expect("and so does a new code", changer.status() == 401)


def time_passes(school, portal):
    link_parent(school, TEACHER)
    portal.give_password(77, GUARDIAN, "parent")
    portal.give_password(77, HEAD, "head")
    parent, both, head = [portal.sign_in(77, login, stay=True) for login in ("parent", "teacher", "head")]
    idle, busy = portal.sign_in(77, "teacher"), portal.sign_in(77, "teacher")
    first_cookie = busy.at(portal)
    count.expect("`stay` keeps the cookie for 180 days, and only for families",
                 [each.cookie["max-age"] for each in (parent, both, head, idle)] == [str(180 * DAY)] * 2 + ["", ""])
    owners = [portal.sign_in(77, login, own=True) for login in ("parent", "teacher", "head")]
    count.expect("on an own device the portal chooses: a teacher who is a parent keeps her journal",
                 [each.api("GET", "session")[1]["stays"] for each in owners] == [True, False, False]
                 and owners[0].cookie["max-age"] == str(180 * DAY)
                 and owners[1].status("GetPage", page=str(PAGE_ID)) == 200)
    page = {"page": str(PAGE_ID)}
    as_teacher = {"actor": {"role": "ROLE_SUBJECT_TEACHER"}}
    count.expect("FAMILY: a teacher who stays signed in is only a parent",
                 [both.status("GetDiary", pupil=str(PUPIL)), both.status("GetPage", **page),
                  both.status("GetPage", **page, **as_teacher), idle.status("GetPage", **page)] == [200, 403, 401, 200])
    count.expect("her marks get 401, so that they go on waiting in the browser",
                 both.status("Append", draft={"entryId": str(uuid.uuid4()), **as_teacher}) == 401)
    count.expect("she gets no paper of the staff, and gives no code",
                 [both.ask("GET", f"/s/77/paper/page/{PAGE_ID}/0/ROLE_SUBJECT_TEACHER")[0],
                  both.api("POST", "codes", {"person": str(PUPIL), "login": "x"})[0],
                  both.ask("GET", f"/s/77/paper/diary/{PUPIL}/0/ROLE_GUARDIAN")[0]] == [401, 401, 200])

    for _ in range(2):
        portal.move_clock(7 * HOUR)
        assert busy.status() == 200
    count.expect("ENDS: after twelve idle hours a cookie opens nothing", idle.status() == 401)
    portal.restart()
    count.expect("whoever is at work has a newer cookie by then", (first_cookie.status(), busy.status()) == (401, 200))
    portal.move_clock(179 * DAY)
    count.expect("a parent is still signed in after 179 days", (parent.status(), head.status()) == (200, 401))
    for _ in range(2):
        last = parent.status()
        portal.move_clock(6 * HOUR)
    count.expect("and not after 180, even while the page is in use", (last, parent.status()) == (200, 401))


def a_restore(district):
    with district.portal("third", [77], has_clock=True) as portal:
        portal.await_health("/s/77")
        leaver, worker = portal.sign_in(77, "teacher"), portal.sign_in(77, "teacher")
        stolen = leaver.at(portal)
        backup = save(district.node, district.here / "backup")
        leaver.api("DELETE", "session")
        portal.restart()
        assert worker.status() == 200
        epoch = restore(district.node, backup)["epoch"]
        wait_for(lambda: worker.status() and worker.headers["Epoch"] == epoch)
        count.expect("EPOCH: a restore brings no ended session back", stolen.status() == 401)
        portal.move_clock(MINUTE)
        count.expect("and a minute later it has ended all", worker.status() == 401)
        count.expect("people sign in again", portal.sign_in(77, "teacher").status() == 200)


def one_node(here):
    nodes = found(here, ids=("a1",), level=10)
    with await_leader(nodes):
        district = District(here, nodes)
        school = district.found_school(77, "Первая")
        district.found_school(78, "Вторая")
        own, second = district.own_portal("own", 77), district.portal("second", [77])
        with own, second, district.portal("first", [77, 78], has_clock=True) as portal:
            own.restart()  # Now it knows the certificates of the others.
            restarts(portal)
            second.restart()
            forgeries(district, portal, second, own)
            a_refused_portal(district, portal)
            own.restart()  # It may not have reached the restarted node yet.
            endings(portal, own)
            time_passes(school, portal)
        a_restore(district)


def a_node_is_cut_off(here):
    wires = Wires()
    wires.nodes = found(here, way_to=wires.way_to)
    leader = await_leader(wires.nodes)
    behind, other = [node for node in wires.nodes if node is not leader]
    district = District(here, [leader, other])
    district.found_school(77, "Первая")
    wait_for(lambda: agree(wires.nodes))
    # These two keep no files, so they learn no further members.
    both = district.own_portal("both", 77, nodes=[behind, other], keeps_files=False)
    alone = district.own_portal("both", 77, nodes=[behind], keeps_files=False)
    with behind, leader, other, district.own_portal("both", 77) as far, both, alone:
        far.give_password(77, TEACHER, "teacher")
        ended, stayer = far.sign_in(77, "teacher"), far.sign_in(77, "teacher")
        wait_for(lambda: agree(wires.nodes))
        wires.cut(behind)
        ended.at(far).api("DELETE", "session")
        first = stayer.at(alone)
        count.expect("NEWEST: a node that has just been cut off confirms no session",
                     first.api("GET", "session")[0] == 200 and
                     "people get old data" in alone.said())
        count.expect("so a portal asks another node", ended.at(both).status() == 401)

        alone.stop()
        alone.start()
        reader = stayer.at(alone)
        count.expect("R5: where no node is fresh, a session is taken up from old data",
                     reader.status() == 200 and reader.headers["Data-As-Of"])
        doubtful = ended.at(alone)
        count.expect("that node cannot know what has ended", doubtful.status() == 200)
        count.expect("signing in writes nothing, so it works there", alone.sign_in(77, "teacher").status() == 200)
        count.expect("/health says why",
                     wait_for(lambda: "up to date" in alone.health()[1]) and alone.health()[0] == 503)
        wires.heal()
        wait_for(lambda: reader.status() == 200 and not reader.headers["Data-As-Of"])
        count.expect("the first fresh answer ends it", (doubtful.status(), reader.status()) == (401, 200))
        the_cluster_is_off(wires.nodes, far, alone)


def the_cluster_is_off(nodes, portal, other):
    leaver, stayer = portal.sign_in(77, "teacher"), portal.sign_in(77, "teacher")
    stolen = leaver.at(portal)
    kill_all(nodes)
    count.expect("signing out works while the cluster is off", leaver.api("DELETE", "session")[0] == 200)
    portal.stop()
    portal.start()
    count.expect("a restart then signs nobody out: the answer is 503, and not 401",
                 stayer.api("GET", "session")[0] == 503)
    for node in nodes:
        node.start()
    count.expect("the ending has waited in a file", (stayer.status(), stolen.status()) == (200, 401))
    wait_for(lambda: not (portal.directory / "orders.ended-77").read_text())
    count.expect("and reaches the other portals", stolen.at(other).status() == 401)


def main():
    for scenario in (one_node, a_node_is_cut_off):
        with tempfile.TemporaryDirectory() as directory:
            scenario(pathlib.Path(directory))
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
