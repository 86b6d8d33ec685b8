#!/usr/bin/env python3
"""A proxy names people in a header: which account a name opens, and who may bind it.

browser/test_openid.py has a real proxy."""
import pathlib
import subprocess
import sys
import tempfile

sys.path[:0] = [str(pathlib.Path(__file__).resolve().parents[1] / "lib")]
from alone import DEPUTY, HEAD, PUPIL, SECRETARY, TEACHER, Count, append_surely, school_pb2  # noqa: E402
from cluster import await_leader, found  # noqa: E402
from portals import GUARDIAN, MINUTE, Browser, District  # noqa: E402

HEADER = "[proxy]\nlogin_header = X-Remote-User\nsign_out = /openid?logout=\n"
BOUND = HEADER + "bound_logins = yes\n"
count = Count()


class Visitor(Browser):
    """The proxy has signed her in under this name."""

    def __init__(self, site, school, name):
        super().__init__(site, school)
        self.name = name
        self.first_status, self.first = self.api("GET", "session")

    def open(self, method, path, body=None, headers=()):
        return super().open(method, path, body, {"X-Remote-User": self.name})


def who(site, school, name):
    """The person whose account the name opens, or None."""
    visitor = Visitor(site, school, name)
    assert visitor.first_status in (200, 401), visitor.first
    return int(visitor.first["person"]) if "person" in visitor.first else None


def bind(browser, person, name):
    status, answer = browser.api("POST", f"bindings/{person}", {"name": name})
    return answer.get("rule", status)


def bind_by_command(site, school, person, name):
    command = ["zhurnal-portal", "bind", "--config", site.config, "--school", str(school), str(person), name]
    return subprocess.run(command, capture_output=True, text=True, check=False)


def switched_off(portal):
    head = portal.sign_in(77, "director")
    count.expect("without the switch the header opens nothing", who(portal, 77, "director") is None)
    count.expect("and nobody binds", bind(head, TEACHER, "anna") == 409 and
                 "bound_logins" in bind_by_command(portal, 77, TEACHER, "anna").stderr)
    portal.more = HEADER
    count.expect("a portal of all schools refuses the header alone",
                 "set bound_logins = yes" in portal.reload() and who(portal, 77, "director") is None)
    portal.more = BOUND
    portal.reload()


def one_name_in_two_schools(portal):
    def opened():
        return [who(portal, school, "director") for school in (77, 78)]
    count.expect("the name director opens no head's login", opened() == [None, None])
    count.expect("bound in one school, it opens that account alone",
                 bind(portal.sign_in(77, "director"), TEACHER, "director") == 200 and opened() == [TEACHER, None])
    count.expect("bound in both, it opens the account of the school in the address",
                 bind(portal.sign_in(78, "director"), GUARDIAN, "director") == 200 and opened() == [TEACHER, GUARDIAN])
    visitor = Visitor(portal, 77, "director")
    count.expect("a cookie of one school is nothing in the other",
                 Browser(portal, 78, visitor.ticket).api("POST", "JournalService/GetAccess", {},
                                                         {"X-Remote-User": "director"})[0] == 401)
    status, page = visitor.ask("GET", "/")
    count.expect("the root chooses no school", status == 200 and b'"/s/77/"' in page and b'"/s/78/"' in page and
                 "Set-Cookie" not in visitor.headers)
    count.expect("both heads keep their passwords",
                 [portal.sign_in(school, "director").api("GET", "session")[1]["person"] for school in (77, 78)] ==
                 [str(HEAD)] * 2)
    count.expect("another spelling is another name", who(portal, 77, "Director") is None)


def what_the_app_learns(portal):
    visitor = Visitor(portal, 77, "director")
    wanted = {"byProxy": True, "signOut": "/openid?logout=", "boundLogins": True}
    count.expect("the session and the school name the proxy's sign-out",
                 all(wanted.items() <= said.items() for said in (visitor.first, visitor.api("GET", "school")[1])))
    count.expect("the session has the plain name, and needs no password",
                 (visitor.first["login"], visitor.first["needsPassword"]) == ("director", False))
    count.expect("a session by password does not",
                 "signOut" not in portal.sign_in(77, "director").api("GET", "session")[1])
    count.expect("the way through the proxy leads back to the school",
                 visitor.api("GET", "session/proxy")[0] == 303 and visitor.headers["Location"] == "/s/77/")
    stranger = Visitor(portal, 77, "u-4711")
    count.expect("an unknown person is told her name, and whom to ask",
                 all("u-4711" in said["ru"] and "секретарю" in said["ru"] and "пароль" not in said["ru"]
                     for said in (stranger.first, stranger.sign_in("director")[1])), stranger.first)
    for name in "x" * 99, "x" * 300, "\xffdirector", "анна".encode():
        odd = Visitor(portal, 77, name)
        count.expect(f"the name {name[:12]!r} of {len(name)} bytes is unknown too",
                     odd.first_status == 401 and "не знает" in odd.first["ru"])


def who_may_bind(portal):
    for person in "director", 4711:
        done = bind_by_command(portal, 77, person, "maria")
        count.expect(f"the administrator who binds {person} is told where the id is",
                     done.returncode == 1 and "zhurnalctl school list" in done.stderr, done.stderr)
    done = bind_by_command(portal, 77, HEAD, "-maria")
    count.expect("the administrator binds a head, and sees no code", (done.returncode, done.stdout) == (0, "") and
                 who(portal, 77, "-maria") == HEAD, done.stderr)
    count.expect("that ends her password", Browser(portal, 77).sign_in("director")[0] == 401)
    head = Visitor(portal, 77, "-maria")
    count.expect("she binds the office", [bind(head, SECRETARY, "sveta"), bind(head, DEPUTY, "denis")] == [200, 200])
    secretary, teacher, deputy = (Visitor(portal, 77, name) for name in ("sveta", "director", "denis"))
    for what, actor, person, name, wanted in (
            ("the secretary binds a pupil", secretary, PUPIL, "p" * 98, 200),
            ("but not the head", secretary, HEAD, "other", "RULE_ROLE_MAY_NOT"),
            ("nor the deputy", secretary, DEPUTY, "other", "RULE_ROLE_MAY_NOT"),
            ("nor herself", secretary, SECRETARY, "other", 403),
            ("a deputy binds nobody", deputy, PUPIL, "other", "RULE_ROLE_MAY_NOT"),
            ("nor does a teacher", teacher, PUPIL, "other", "RULE_ROLE_MAY_NOT"),
            ("nor a stranger", Visitor(portal, 77, "other"), PUPIL, "other", 401),
            ("a name has one holder in a school", secretary, GUARDIAN, "director", "RULE_STANDS_ALREADY"),
            ("the person is a number", secretary, "9x", "other", 400),
            *((f"no header holds {name!r:.12}", secretary, GUARDIAN, name, 400)
              for name in ("", " anna", "анна", "p" * 99, "a\nb", None))):
        count.expect(what, (said := bind(actor, person, name)) == wanted, said)
    count.expect("no refusal has bound a name",
                 [who(portal, 77, name) for name in ("other", "p" * 98)] == [None, PUPIL])
    count.expect("who may not bind may not unbind",
                 [each.api("DELETE", f"bindings/{HEAD}")[0] for each in (secretary, teacher, head)] == [403] * 3)
    return head, secretary


def what_ends_a_binding(portal, school, head, secretary):
    def promote():
        request = school.request(HEAD, school_pb2.ROLE_HEAD)
        school.grant(request, TEACHER, school_pb2.ROLE_DEPUTY)
        append_surely(school.channel("frontend"), request)
    for what, end in (("unbinding", lambda: secretary.api("DELETE", f"bindings/{TEACHER}")),
                      ("another name", lambda: bind(secretary, TEACHER, "other")),
                      ("a code", lambda: secretary.api("POST", "codes", {"person": str(TEACHER), "login": "anna"})),
                      ("a role that the secretary could not bind", promote)):
        assert bind(secretary, TEACHER, "anna") == 200
        teacher = Visitor(portal, 77, "anna")
        assert teacher.status() == 200
        end()
        portal.move_clock(2 * MINUTE)
        count.expect(f"{what} ends the binding and its session",
                     teacher.status() == 401 and who(portal, 77, "anna") is None)
    count.expect("the head binds her again", bind(head, TEACHER, "anna") == 200 and who(portal, 77, "anna") == TEACHER)


def one_school_without_bindings(district):
    with district.own_portal("own", 78, "[proxy]\nlogin_header = X-Remote-User\n") as own:
        count.expect("a portal of one school still takes the header for a login", who(own, 78, "Director") == HEAD)
        count.expect("but never for a bound name", who(own, 78, "\xffdirector") is None)
        count.expect("it warns that nobody can sign out", "set sign_out" in own.said())


def main():
    with tempfile.TemporaryDirectory() as directory:
        here = pathlib.Path(directory)
        nodes = found(here, ids=("a1",))
        with await_leader(nodes):
            district = District(here, nodes)
            school = district.found_school(77, "Первая")
            append_surely(school.channel("frontend"), school.persons((DEPUTY, SECRETARY)))
            district.found_school(78, "Вторая")
            with district.portal("all", [77, 78], has_clock=True) as portal:
                for number in 77, 78:
                    portal.await_health(f"/s/{number}")
                    portal.give_password(number, HEAD, "director")
                switched_off(portal)
                one_name_in_two_schools(portal)
                what_the_app_learns(portal)
                what_ends_a_binding(portal, school, *who_may_bind(portal))
            one_school_without_bindings(district)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
