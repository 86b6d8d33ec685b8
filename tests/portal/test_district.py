#!/usr/bin/env python3
"""One portal for all schools: its addresses and keys, what it learns from the nodes, and how it says what is wrong."""
import base64
import pathlib
import re
import subprocess
import sys
import tempfile
import urllib.request

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import HEAD, PUPIL, TEACHER, Count, entry_pb2  # noqa: E402
from cluster import Member, await_leader, ctl, found, free_ports, member, wait_for  # noqa: E402
from portals import DAY, GUARDIAN, PASSWORD, Browser, District, list_schools  # noqa: E402

NAME = "Школа <b>№ 10</b> & Ко"
count = Count()


def metrics_of(port):
    direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with direct.open(f"http://127.0.0.1:{port}/metrics") as answer:
        lines = answer.read().decode().splitlines()
    return {line.split()[0]: float(line.split()[1]) for line in lines if line[0] != "#"}


def addresses(district, portal):
    stranger = Browser(portal)
    count.expect("a portal without a school is healthy, and says that it has none",
                 "Ни одна школа" in stranger.ask("GET", "/")[1].decode() and
                 portal.greeting.startswith("zhurnal-portal: all"))
    for number, name in ((77, NAME), (78, "Школа № 2")):
        district.found_school(number, name)
        district.order_certificate(portal.name, [number])
    district.order_certificate("another", [79])
    count.expect("ListSchools names the schools", list_schools(district.node) == [(77, NAME), (78, "Школа № 2")])
    count.expect("a new school is served without a restart",
                 wait_for(lambda: [portal.health(f"/s/{each}")[0] for each in (77, 78)] == [200, 200]))
    page = stranger.ask("GET", "/")[1].decode()
    count.expect("/ lists them by name, as text", re.findall(r'href="/s/(\d+)/"', page) == ["77", "78"] and
                 "&lt;b&gt;№ 10&lt;/b&gt; &amp; Ко" in page)
    count.expect("and so does /api/schools", stranger.ask("GET", "/api/schools")[1]["schools"][1] ==
                 {"school": "78", "name": "Школа № 2", "path": "/s/78/"})
    count.expect("a prefix gets its slash",
                 stranger.ask("GET", "/s/77")[0] == 308 and stranger.headers["Location"] == "/s/77/")
    paths = ("/s/79/", "/s/077/", "/s/77x/", "/s/", "/s/-77/", "/s/99999999999999999999999/", "/api/session",
             "/s/77/s/78/")
    count.expect("other paths name no school", {stranger.ask("GET", path)[0] for path in paths} == {404})

    parent = portal.give_password(77, GUARDIAN, "parent")
    parent.sign_in("parent")
    cookies = [line.split(";")[0].split("=")[0] + re.search("; Path=[^;]*", line)[0]
               for line in parent.headers.get_all("Set-Cookie")]
    count.expect("cookies have the school's name and path",
                 cookies == ["session-77; Path=/s/77/", "mark-77; Path=/s/77/"])
    count.expect("logins stay with their school", Browser(portal, 78).sign_in("parent")[0] == 401)
    paper = parent.ask("GET", f"/s/77/paper/diary/{PUPIL}/0/ROLE_GUARDIAN")[1].decode()
    count.expect("a paper stays under the prefix", re.findall(r'(?:action|src)="(/.{5})', paper) == ["/s/77/"] * 2)
    refused = subprocess.run(["zhurnal-portal", "code", "--config", portal.config, "5", "head"], capture_output=True,
                             text=True, check=False)
    count.expect("`code` asks for the school", refused.returncode == 2 and "--school" in refused.stderr, refused.stderr)


def keys(district, portal, metrics_port):
    with district.own_portal("own", 77) as own:
        parent = own.sign_in(77, "parent")
        count.expect("a school's own portal needs only the derived key, and has the plain cookie",
                     parent.cookie.key == "session" and parent.cookie["path"] == "/" and own.health("/s/77")[0] == 404)
    old_key = district.here / "old-portal.key"
    subprocess.run(["zhurnal-portal", "init", old_key], check=True)
    with district.own_portal("old", 78, key=old_key) as old:
        key_before = old.give_password(78, HEAD, "head").api("GET", "session")[1]["key"]
    portal.reload()
    count.expect("a wrong portal.key is logged, and /health names the school",
                 wait_for(lambda: "school 78: the portal's key is not the one" in portal.said()) and
                 portal.health()[0] == 503 and portal.health()[1].startswith("school 78:"), portal.health())
    count.expect("the other school is served meanwhile", portal.health("/s/77")[0] == 200)
    count.expect("the metrics name it",
                 metrics_of(metrics_port).get('zhurnal_portal_school_fault{school="78",fault="wrong_key"}') == 1)
    count.expect("and `check` does", wait_for(lambda: re.search("portal.key.*78|78.*portal.key", district.check())),
                 district.check())
    parent = portal.sign_in(77, "parent")
    count.expect("whoever has signed in may ask whether something is wrong",
                 parent.api("GET", "school")[1]["needsAttention"] and
                 "needsAttention" not in Browser(portal, 77).api("GET", "school")[1])
    portal.more += f"[school 78]\nkey = {old_key}\n"
    portal.reload()
    portal.await_health()
    count.expect("[school 78] key brings the passwords along, and the key of the marks that wait",
                 portal.sign_in(78, "head").api("GET", "session")[1]["key"] == key_before)
    numbers = metrics_of(metrics_port)
    count.expect("the metrics count", numbers["zhurnal_portal_healthy"] == 1 and
                 numbers['zhurnal_portal_sign_ins_total{school="78",result="ok"}'] == 1 and
                 numbers['zhurnal_portal_sign_ins_total{school="78",result="refused"}'] == 1 and
                 numbers['zhurnal_portal_sessions{school="78"}'] == 1)
    return parent


def reloads(portal, parent):
    good = portal.more
    portal.more += "[proxy]\ncolour = red\n"
    count.expect("a reload with a fault names it, and changes nothing",
                 "'colour'" in portal.reload() and parent.status() == 200)
    portal.more, listen = good, portal.settings["listen"]
    portal.settings["listen"] = "127.0.0.1:1"
    count.expect("what needs a restart is named", "listen under [portal] needs a restart" in portal.reload())
    portal.settings["listen"] = listen
    portal.more += "[proxy]\naddress_header = X-Forwarded-For\n"
    portal.reload()
    browser = Browser(portal, 77)
    browser.api("POST", "session", {"login": "parent", "password": PASSWORD}, {"X-Forwarded-For": "192.0.2.7"})
    count.expect("a reload takes new settings", "192.0.2.7" in str(browser.api("GET", "sessions")))


def wrong_schools(district):
    for school, certified, words in ((78, 77, "certificate is not for this school"), (80, 80, "no such school")):
        portal = district.own_portal(f"wrong-{school}", school,
                                     certificate=district.certify(f"wrong-{school}", [certified]))
        portal.start()
        count.expect(f"a portal says: {words}",
                     wait_for(lambda: words in portal.said()) and portal.health()[0] == 503 and
                     words in portal.health()[1], portal.health())
        count.expect("and `check` names it", wait_for(lambda: re.search(f"wrong-{school}.*{school}", district.check())))
        portal.stop()


def renewal(district):
    metrics_port = free_ports(1)[0]
    portal = district.own_portal("short", 77, f"[metrics]\nlisten = 127.0.0.1:{metrics_port}\n",
                                 certificate=district.certify("short", [77], days=2))

    def ends():
        return metrics_of(metrics_port)['zhurnal_portal_certificate_end_seconds{use="cluster"}']
    with portal:
        parent, first = portal.sign_in(77, "parent"), ends()
        assert wait_for(lambda: re.search("short.*expires", district.check())), district.check()
        district.order_certificate("short", [77], days=900)
        portal.reload()
        count.expect("a portal takes the longest certificate for its key",
                     wait_for(lambda: ends() > first + 890 * DAY) and parent.status() == 200)
        count.expect("and shows it to the nodes", wait_for(lambda: not re.search("short.*expires", district.check())))


def members(district, portal, parent):
    """The configuration names only the first node."""
    first = district.node
    second, third = [Member(district.here, id, port) for id, port in zip(("a2", "a3"), free_ports(2))]
    with second, third:
        for new in (second, third):
            new.configure()
            new.start("--join", f"127.0.0.1:{first.port}", "--node", new.id)
            code, said = member([first], "add", f"{new.id}=127.0.0.1:{new.port}")
            assert code == 0, said
        portal.reload()
        learnt = portal.directory / "orders.members"
        further = [f"127.0.0.1:{each.port}" for each in (second, third)]
        count.expect("a portal learns further members",
                     wait_for(lambda: learnt.exists() and learnt.read_text().split() == further))
        first.kill()
        count.expect("and uses them", parent.status() == 200)
        portal.restart()
        count.expect("also after a restart, when all configured nodes are gone", parent.status() == 200)
        wait_for(lambda: portal.health()[0] == 200)  # While it starts, it gives silent nodes time.
        logged = len(portal.said())
    count.expect("a cluster that is off is logged once, and /health says so",
                 wait_for(lambda: portal.health() == (503, "no node of the cluster answers\n")) and
                 portal.said()[logged:].count("no node of the cluster answers") == 1, portal.health())


def a_revoked_node(here):
    """The node does not know of its revocation, as a stolen one would not."""
    nodes = found(here, ids=("a1",), level=9)
    with await_leader(nodes) as node:
        district = District(here, nodes)
        district.found_school(77, "Первая")
        with district.own_portal("own", 77) as portal:
            below_level_10(node, portal)
            portal.stop()
            order = district.revocation(entry_pb2.PRINCIPAL_KIND_NODE, "00000000000000a1")
            with (portal.directory / "orders").open("a") as orders:
                orders.write(base64.b64encode(order.SerializeToString()).decode() + "\n")
            portal.start()
            count.expect("a revoked node is refused as a server",
                         wait_for(lambda: "revoked" in portal.said()) and
                         Browser(portal, 77).sign_in("teacher")[0] == 503,
                         portal.said())


def below_level_10(node, portal):
    teacher = portal.give_password(77, TEACHER, "teacher")
    count.expect("below level 10 the long session is not offered", teacher.api("GET", "school")[1]["mayStay"] is False)
    before = node.last_index()
    portal.sign_in(77, "teacher").api("DELETE", "session")
    count.expect("signing out records nothing there", node.last_index() == before)
    portal.restart()
    count.expect("and sessions stay in memory", teacher.status() == 401)
    ctl("--endpoint", f"127.0.0.1:{node.port}", "--tls", node.tls, "level", "raise")
    portal.reload()
    count.expect("the portal notices a new level", wait_for(lambda: teacher.api("GET", "school")[1]["mayStay"]))


def main():
    with tempfile.TemporaryDirectory() as directory:
        here = pathlib.Path(directory)
        nodes, metrics_port = found(here, ids=("a1",)), free_ports(1)[0]
        with await_leader(nodes):
            district = District(here, nodes)
            with district.portal("all", [], f"[metrics]\nlisten = 127.0.0.1:{metrics_port}\n") as portal:
                addresses(district, portal)
                parent = keys(district, portal, metrics_port)
                reloads(portal, parent)
                wrong_schools(district)
                renewal(district)
                members(district, portal, parent)
    with tempfile.TemporaryDirectory() as directory:
        a_revoked_node(pathlib.Path(directory))
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
