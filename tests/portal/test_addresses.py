#!/usr/bin/env python3
"""Portals fetch their public address, and `zhurnalctl check` is CRITICAL when it has stopped working.

libcurl takes every name below localhost for loopback, and asks no DNS server."""
import http.client
import http.server
import os
import pathlib
import signal
import ssl
import sys
import tempfile
import threading

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import WAIT_S, Count  # noqa: E402
from cluster import await_leader, found, wait_for  # noqa: E402
from orders import operate  # noqa: E402
from portals import District, openssl  # noqa: E402

HEADER = "Zhurnal-Probe"
OUT = "CRITICAL: school 77 has no working address"
count = Count()


class Front(http.server.ThreadingHTTPServer):
    """Stands for caddy. Without a portal it is another web server, which repeats the last answer that it has seen."""

    def __init__(self, context=None):
        super().__init__(("127.0.0.1", 0), Passing)
        self.port, self.portal, self.proof, self.hosts = self.server_address[1], None, "", set()
        if context:
            self.socket = context.wrap_socket(self.socket, server_side=True)
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def handle_error(self, *_):
        pass


class Passing(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        front = self.server
        front.hosts.add(self.headers["Host"])
        if portal := front.portal:
            connection = http.client.HTTPConnection("127.0.0.1", portal.port, timeout=WAIT_S)
            connection.request("GET", self.path, headers=self.headers)
            front.proof = connection.getresponse().headers[HEADER]
        self.send_response(200)
        self.send_header(HEADER, front.proof)
        self.send_header("Content-Length", "3")
        self.end_headers()
        self.wfile.write(b"ok\n")

    def log_message(self, *_):
        pass


def soon(condition, *portals):
    """A reload begins a round of probes at once."""
    def after_round():
        for portal in portals:
            portal.process.send_signal(signal.SIGHUP)
        return condition()
    return wait_for(after_round, explain=lambda: [portal.said()[-2000:] for portal in portals])


def one_address(district, portal):
    front, proxy = Front(), Front()
    portal.more = f"[portal]\naddress = http://journal.localhost:{front.port}\n"
    portal.environment = {**os.environ, "http_proxy": f"http://127.0.0.1:{proxy.port}", "no_proxy": "", "NO_PROXY": ""}
    portal.configure()
    portal.restart()
    soon(lambda: "no portal has ever reached them" in operate(district.nodes, "status"), portal)
    count.expect("an address that has never worked is only a notice", "address" not in district.check())
    front.portal = portal
    soon(lambda: "ever reached" not in operate(district.nodes, "status") and "/ works" in portal.said(), portal)
    count.expect("the proxy of the environment is not used", not proxy.hosts)
    front.portal = None
    portal.restart()
    soon(lambda: OUT in district.check(), portal)
    count.expect("another web server does not pass for the portal, also after a restart",
                 "(HTTP 200, not from a portal of this cluster)" in district.check(), district.check())
    count.expect("portal list says so",
                 [each["state"] for each in operate(district.nodes, "portal", "list", "-o", "json").objects()]
                 == ["unreachable"])
    front.portal = portal
    count.expect("it is over when the portal answers", soon(lambda: "address" not in district.check(), portal))


def unknown_certificate(district, portal):
    pem = district.here / "web.pem"
    openssl("req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-keyout", pem,
            "-out", pem.with_suffix(".crt"), "-subj", "/CN=journal.localhost")
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(pem.with_suffix(".crt"), pem)
    front = Front(context)
    front.portal, portal.more = portal, f"[portal]\naddress = https://journal.localhost:{front.port}\n"
    portal.reload()
    count.expect("a certificate that browsers would refuse is no success",
                 soon(lambda: "SSL peer certificate" in operate(district.nodes, "status"), portal) and not front.hosts)


def sub_names(district, a, b):
    main, fronts = Front(), {a: Front(), b: Front()}
    names = {portal: f"{portal.name}.journal.localhost:{front.port}" for portal, front in fronts.items()}
    for portal, front in fronts.items():
        front.portal = main.portal = portal
        portal.more = (f"[portal]\naddress = http://journal.localhost:{main.port}\nown_sub_name = {names[portal]}\n"
                       + "".join(f"sub_name = {name}\n" for name in names.values()))
        portal.reload()
    soon(lambda: all(f"works at {name}" in portal.said() for name in names.values() for portal in fronts), a, b)
    count.expect("each machine is asked for the main name", fronts[a].hosts == {f"journal.localhost:{main.port}"})
    fronts[a].portal = b
    record = "until a.journal.localhost is back, remove its A record of journal.localhost from the DNS: 127.0.0.1"
    soon(lambda: record in district.check(), a, b)
    count.expect("a sub-name that leads to another machine is a warning, with its record",
                 "CRITICAL" not in district.check(), district.check())
    fronts[b].shutdown()
    fronts[b].server_close()
    count.expect("with the last address the school is out", soon(lambda: OUT in district.check(), a, b))
    fronts[a].portal = a
    soon(lambda: OUT not in district.check(), a, b)
    said = operate(district.nodes, "portal", "remove", "a")
    count.expect("a portal that is out stands in for no other", said.code == 1 and "--anyway" in said, said)
    said = operate(district.nodes, "portal", "remove", "b")
    count.expect("portal remove names the records", said.code == 0 and "remove the record of b.journal.localhost, and "
                 "the record of journal.localhost with the same address, 127.0.0.1." in said, said)
    main.portal = a
    count.expect("and check expects that machine no more", soon(lambda: "journal" not in district.check(), a))


def main():
    with tempfile.TemporaryDirectory() as directory:
        here = pathlib.Path(directory)
        nodes = found(here, ids=("a1",))
        with await_leader(nodes):
            district = District(here, nodes)
            district.found_school(77, "Первая")
            with district.portal("a", [77]) as a:
                one_address(district, a)
                unknown_certificate(district, a)
                with district.portal("b", [77]) as b:
                    sub_names(district, a, b)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
