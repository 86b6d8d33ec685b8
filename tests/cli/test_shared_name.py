#!/usr/bin/env python3
"""A district whose machines all serve its name: how it comes to that, and how machines are replaced in it.

All machines are on loopback, so setup asks DNS nothing. caddy is told of no authority but pebble."""
import atexit
import http.client
import json
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

sys.path[:0] = [str(pathlib.Path(__file__).resolve().parents[1] / folder) for folder in ("lib", "portal")]
from paired import PASSWORD, SCHOOL_FILE, Browser, Count, District, Machine, free_port, run  # noqa: E402
from test_https import HOST, Servers, Visitor, start_pebble  # noqa: E402
from waits import wait_for  # noqa: E402

count = Count()
OWN_KEYS = "[cluster]\nold_data = 48 h\n[notices]\nsms = https://u:sesame@127.0.0.1:1/\nspool = {}/spool\n"
# caddy would pass this header on from any browser.
SIGN_IN_KEYS = "[proxy]\nlogin_header = X-Remote-User\nbound_logins = yes\nsign_out = /out\n"


def letters(machine):
    """The letter of the machine's sub-name, and those of all that it knows."""
    text = (machine.path / "portal.conf").read_text()
    return tuple("".join(re.findall(rf"^{key} = (.)\.{HOST}$", text, re.M)) for key in ("own_sub_name", "sub_name"))


def signs_in(machine):
    return Browser(machine.portal_port, "/s/77").sign_in("director", PASSWORD)


def join_beside(machine):
    """For a machine whose node runs."""
    machine.join(listen=f"127.0.0.1:{free_port()}")
    return machine


def await_reports(district, portals):
    """Until all three nodes have heard so many portals that have a sub-name."""
    assert wait_for(lambda: district("status", "-o", "json").out.count("own_sub_name") >= 3 * portals)


def begin_with_one_portal(district, machines):
    a = machines[0]
    for wrong in ["127.0.0.1"], ["my_journal.example"], [HOST, "--portal", HOST]:
        count.says(f"--name {' '.join(wrong)} is wrong use",
                   district("setup", *machines, "--name", *wrong), 2, "--name")
    count.says("a district has one portal", district("setup", *machines, "--portal", HOST), 0)
    code = district("school", "add", SCHOOL_FILE, "-o", "json").json()["code"]
    assert Browser(a.portal_port, "/s/77").choose_password("director", code)
    count.expect("  of which status has a notice",
                 wait_for(lambda: f"Only one machine serves {HOST}" in district("status").out), district("status"))
    count.says("its codes do not serve for --name", district("setup", *machines, "--name", HOST), 1, "join there again")
    count.says("  nor does --name alone", district("setup", "--name", HOST), 1, "join on all machines")


def share_the_name(district, machines):
    a, b, _ = machines
    config = a.path / "portal.conf"
    config.write_text(config.read_text().replace("X-Forwarded-For", "X-Real-IP") + OWN_KEYS.format(a.path) +
                      SIGN_IN_KEYS)
    config.chmod(0o640)
    with open(a.path / "zhurnald.conf", "a") as file:
        file.write("# ours\n")

    def unchanged():
        return ([(a.path / name).read_text() for name in ("zhurnald.conf", "portal/portal.key")], district.members(),
                [machine.pid_of("zhurnald") for machine in machines])
    before = unchanged()
    command = ["setup", *map(join_beside, machines), "--name", HOST]
    count.says("a member is not moved by a slip", district("setup", f"{b.called_at}={b.code}", "--name", HOST), 1,
               f"holds the data of the member at {b.address}", f"name it as {b.address}=CODE@{b.called_at}")
    done = district(*command)
    count.says("a running district comes to share its name", done, 0, f"The portal is https://{HOST}/",
               *(f"{letter}.{HOST}  A  127.0.0.1\n" for letter in "abc"))
    count.expect("  without a warning", not re.search("browsers|not right|does not serve|not all", done.said), done)
    count.expect("  each machine has its sub-name", list(map(letters, machines)) == [(own, "abc") for own in "abc"])
    count.expect("  the password holds at each", all(map(signs_in, machines)))
    count.expect("  the nodes and the portal's key are as before", unchanged() == before)
    count.says("  the administrator's keys are named", done, 0,
               "only on this machine: [cluster] old_data, [notices] sms",
               "no longer have your values: [proxy] address_header, [proxy] login_header, [proxy] bound_logins, "
               "[proxy] sign_out.")
    count.expect("  and kept, as private as they were", "sesame" not in done.said and
                 config.stat().st_mode & 0o777 == 0o640 and
                 all(line in config.read_text() for line in OWN_KEYS.format(a.path).splitlines()))
    records = district(*command[:-1], f"https://{HOST}:443/", "-o", "json").json().get("records", [])
    count.expect("setup can be repeated, and has the records in JSON",
                 [(each["name"], each["type"], each["address"]) for each in records] ==
                 [(name + HOST, "A", "127.0.0.1") for name in ("", "", "", "a.", "b.", "c.")], records)
    await_reports(district, 3)
    listed = [json.loads(line) for line in district("portal", "list", "-o", "json").out.splitlines()]
    count.expect("portal list has the node of a portal that was paired again",
                 {each["node"] for each in listed} == set(district.members().values()), listed)
    count.expect("the notice is gone", "Only one machine" not in district("status").out)


def get_certificates(here, machines):
    """The name leads only to the third machine, so the others depend on the challenges that it passes on."""
    with Servers(here) as servers:
        plain, secure, nowhere = free_port(), free_port(), free_port()
        own = {f"{letter}.{HOST}": f"127.0.0.{number}" for number, letter in enumerate("abc", 1)}
        acme = start_pebble(servers, plain, secure, [(HOST, "127.0.0.3"), *own.items()])
        for number, machine in enumerate(machines, 1):
            text = (machine.path / "Caddyfile").read_text()
            text = re.sub(r"(\S+):80\b", lambda found: f"{own[found[1]]}:{plain}", text)
            text = text.replace("{\n", f"{{\n admin off\n default_bind 127.0.0.{number}\n http_port {plain}\n"
                                f" https_port {secure}\n ocsp_stapling off\n acme_ca {acme}\n acme_ca_root acme.pem\n"
                                f" storage file_system store{number}\n", 1)
            (here / f"Caddyfile.{number}").write_text(text)
        adapted = subprocess.run([f"{servers.root}/usr/bin/caddy", "adapt", "--config", "Caddyfile.1"], cwd=here,
                                 capture_output=True, check=True)
        apps = json.loads(adapted.stdout)["apps"]
        policies = [policy for policy in apps["tls"]["automation"]["policies"] if "subjects" in policy]
        issuers = [issuer for policy in policies for issuer in policy["issuers"]]
        assert {name for policy in policies for name in policy["subjects"]} == {HOST, f"a.{HOST}"}, policies
        assert {each["ca"] for each in issuers} == {acme}, policies
        count.expect("caddy has neither TLS-ALPN nor HTTP/3",
                     all(issuer["challenges"]["tls-alpn"]["disabled"] for issuer in issuers) and
                     all(server["protocols"] == ["h1", "h2"] for server in apps["http"]["servers"].values()), apps)
        closed = f"http://127.0.0.1:{nowhere}"
        for number in 3, 2, 1:
            servers.start("bin/caddy", "run", "--config", f"Caddyfile.{number}", log=f"caddy{number}",
                          HTTPS_PROXY=closed, HTTP_PROXY=closed)
            visitor = Visitor(secure, here / "root.pem", f"127.0.0.{number}")
            count.expect(f"caddy {number} gets a certificate for the name",
                         wait_for(lambda: visitor.ask("GET", "/s/77/health")[0] == 200))
            count.expect("  and for its sub-name",
                         wait_for(lambda: list((here / f"store{number}").rglob(f"{[*own][number - 1]}.crt"))))
            accounts = list((here / f"store{number}").glob("acme/*/users/*/*.json"))
            count.expect("  with an account for each, so that two registrations write no file at once",
                         len(accounts) == 2, accounts)
        asked = http.client.HTTPConnection("127.0.0.1", plain, timeout=90)
        for name, path, status in (("an unknown challenge does not go round", "/.well-known/acme-challenge/x", 502),
                                   ("all else is sent to HTTPS", "/s/77/calendar/SECRET.ics", 308)):
            asked.request("GET", path, headers={"Host": HOST})
            with asked.getresponse() as answer:
                count.expect(name, answer.status == status, answer.status, answer.read())
        machines[0].kill("zhurnal-portal")
        count.expect("caddy logs no address of a calendar",
                     visitor.ask("GET", "/s/77/calendar/SECRET.ics")[0] == 502 and
                     "SECRET" not in (here / "caddy1.log").read_text())


def replace(here, district, stale, machines):
    a, b, _ = machines
    gone = district.members()[a.address]
    a.power_off()
    d = Machine(here / "d")
    for name in "an old copy of the directory gives a replacement the sub-name", "  and that can be repeated":
        count.says(name, stale("member", "replace", a.address, "--with", d), 0, f"as a.{HOST}", "Set these records",
                   f"a.{HOST}  A  127.0.0.1")
    count.expect("  under which it serves", letters(d) == ("a", "abc") and signs_in(d), letters(d))
    portals = [line for line in district("cert", "list").out.splitlines() if "portal-" in line and gone in line]
    count.expect("  and both portals of the old machine are revoked",
                 portals and all("revoked" in line for line in portals), district("cert", "list"))

    e = Machine(here / "e")
    count.says("no portal comes below the name", district("portal", "add", e, "--name", f"s77.{HOST}"), 1, "cookies")
    count.says("  and none that the others do not know", district("portal", "add", e), 1, "join on all machines")
    count.says("  and none in the place of a machine's own",
               district("portal", "add", join_beside(b), "--school", "77", "--name", "s77.example"), 1,
               "only one portal")
    count.says("a machine that is paired anew", district("portal", "add", b), 0, f"b.{HOST}  A")
    count.expect("  keeps its sub-name", letters(b) == ("b", "abc"))
    count.says("one more member is told how to serve the name", district("member", "add", e), 0,
               f"{e.address} does not serve {HOST}")
    count.says("  and the others must learn of it", district("setup", join_beside(e), "--name", HOST), 0,
               f"not all machines know d.{HOST}")
    return d, e


def recover(here, district, survivor, lost):
    cluster = district("setup", "-o", "json").json()["cluster"]
    for machine in *lost, survivor:
        machine.power_off()
    assert run("zhurnalctl", "recover", "--data", survivor.path / "data", "--yes", cluster).code == 0
    new = [Machine(here / name) for name in "fg"]
    with subprocess.Popen(["zhurnald", "--config", survivor.path / "zhurnald.conf"], stderr=subprocess.DEVNULL) as node:
        try:
            assert wait_for(lambda: district("member", "list", "--endpoint", survivor.address).code == 0)
            count.says("after a recovery, a new machine comes", district("setup", new[0], "--name", HOST), 0,
                       f"no machine has c.{HOST}")
            count.says("  also by member add", district("member", "add", new[1]), 0, f"as c.{HOST}")
            count.expect("  and take the sub-names of lost ones",
                         list(map(letters, new)) == [("a", "abc"), ("c", "abc")], list(map(letters, new)))
            assert district("backup", "save", here / "journal.backup").code == 0
        finally:
            node.kill()
    for machine in new:
        machine.power_off()


def restore(here, district):
    machines = [Machine(here / name, join=False) for name in "hi"]
    machines[0].path.mkdir()
    assert district("backup", "restore", here / "journal.backup", "--data", machines[0].path / "data", "--node", "a1",
                    "--address", "127.0.0.1:1").code == 0
    count.says("after a fire, a new name has its warning",
               district("setup", *(machine.join() for machine in machines), "--name", "new.example:8443"), 0,
               f"https://{HOST}/ so far", "wait in their browsers", "b.new.example  A")
    for machine, own in zip(machines, "ab"):
        count.expect("  and the sub-names begin anew", signs_in(machine) and
                     re.findall("sub_name = (.*)", (machine.path / "portal.conf").read_text()) ==
                     [f"{letter}.new.example:8443" for letter in "ab" + own])


def main(here):
    district = District(here / "district")
    machines = [Machine(here / name) for name in "abc"]
    begin_with_one_portal(district, machines)
    stale = District(shutil.copytree(district.path, here / "stale"))
    share_the_name(district, machines)
    get_certificates(here, machines)
    added = replace(here, district, stale, machines)
    recover(here, district, machines[1], [machines[2], *added])
    restore(here, district)


# The machines need their files to end their programs, so these go last.
directory = tempfile.mkdtemp()
atexit.register(shutil.rmtree, directory, ignore_errors=True)
main(pathlib.Path(directory))
sys.exit(count.end())
