#!/usr/bin/env python3
"""The portal's own HTTPS, and the examples for proxies with the real HAProxy, and with caddy and a test authority.

All servers listen on loopback. caddy is told of no authority but pebble,
and is started without a way to another host."""
import contextlib
import glob
import http.client
import json
import pathlib
import re
import socket
import ssl
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import PAGE_ID, ROOT, TEACHER, WAIT_S, Count, append  # noqa: E402
from cluster import await_leader, found, free_ports, wait_for  # noqa: E402
from portals import PASSWORD, District, openssl  # noqa: E402

HOST = "journal.example"
BEHIND_PROXY = "[proxy]\naddress_header = X-Forwarded-For\n"
count = Count()


def self_signed(path, name=f"DNS:{HOST}"):
    """Writes PATH.pem and PATH.key."""
    openssl("req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-days", 90, "-subj",
            "/CN=test",
            "-addext", f"subjectAltName={name}", "-keyout", path.with_suffix(".key"), "-out", path.with_suffix(".pem"))
    return path.with_suffix(".pem")


class Visitor:
    """Asks for HOST at a port of loopback, and trusts one certificate."""

    def __init__(self, port, trusted, address="127.0.0.1"):
        self.address = address
        self.port, self.context, self.cookie = port, ssl.create_default_context(cafile=trusted), ""

    def open(self, method, path, body=None, lines=()):
        connection = http.client.HTTPConnection(HOST, self.port, timeout=WAIT_S)
        plain = socket.create_connection((self.address, self.port), WAIT_S, source_address=("127.0.0.5", 0))
        connection.sock = self.context.wrap_socket(plain, server_hostname=HOST)
        is_file = isinstance(body, bytes)
        text = body if is_file else json.dumps(body).encode() if body is not None else b""
        connection.putrequest(method, path)
        for name, value in (("Content-Type", "application/octet-stream" if is_file else "application/json"),
                            ("Content-Length", len(text)),
                            ("Cookie", self.cookie),
                            ("Connection", "close"), *lines):
            connection.putheader(name, value)
        connection.endheaders(text)
        return connection.getresponse()

    def ask(self, *arguments):
        """The status is 0 without a connection."""
        try:
            with self.open(*arguments) as answer:
                self.headers = answer.headers
                return answer.status, answer.read().decode()
        except OSError:
            return 0, ""

    def sign_in(self, prefix, lines=()):
        status = self.ask("POST", f"{prefix}/api/session", {"login": "teacher", "password": PASSWORD}, lines)[0]
        self.cookie = self.headers["Set-Cookie"].split(";")[0]
        return status


def versions_at(port):
    def speaks(version):
        command = ["openssl", "s_client", "-connect", f"127.0.0.1:{port}", "-servername", HOST, f"-{version}",
                   "-cipher",
                   "ALL:@SECLEVEL=0"]
        return subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, check=False).returncode == 0
    return [version for version in ("tls1", "tls1_1", "tls1_2", "tls1_3") if speaks(version)]


def every_way(way, visitor, school, prefix):
    forged = [("X-Forwarded-For", "192.0.2.9"), ("X-Forwarded-For", "192.0.2.10")]
    count.expect(f"{way}: people sign in, with HSTS and a cookie that stays in HTTPS",
                 visitor.sign_in(prefix, forged) == 200 and
                 visitor.headers.get_all("Strict-Transport-Security") == ["max-age=31536000"] and
                 "; Secure" in visitor.headers["Set-Cookie"])
    sessions = json.loads(visitor.ask("GET", f"{prefix}/api/sessions")[1])["sessions"]
    count.expect(f"{way}: a browser does not choose its address",
                 [each["address"] for each in sessions if each["isThis"]] == ["127.0.0.5"])
    count.expect(f"{way}: TLS 1.2 is the least", versions_at(visitor.port) == ["tls1_2", "tls1_3"])
    visitor.cookie += "".join(f"; oidc{number}={'x' * 4000}" for number in range(4))
    count.expect(f"{way}: 16,000 bytes of cookies pass", "teacher" in visitor.ask("GET", f"{prefix}/api/session")[1])
    status, answer = visitor.ask("POST", f"{prefix}/api/files/ROLE_SUBJECT_TEACHER", bytes(10 << 20))
    count.expect(f"{way}: the largest file of a homework passes", status == 200 and '"10485760"' in answer, answer)
    index = append(school.channel("frontend"), school.mark(5)).index
    request = {"pages": [PAGE_ID], "afterIndex": index - 1}
    with visitor.open("POST", f"{prefix}/api/JournalService/WatchChanges", request) as watch:
        count.expect(f"{way}: a watch is passed on line by line", int(json.loads(watch.readline())["index"]) == index)


def own_https(district, school):
    """As the example says it: [https] is switched on, listen is changed, and address_header is left as it is."""
    here = district.here
    first, second = self_signed(here / "first"), self_signed(here / "second")
    portal = district.own_portal("own", 77,
                                 f"{BEHIND_PROXY}[https]\ncertificate = {here}/https.pem\nkey = {here}/https.key\n")

    def install(certificate, key):
        (here / "https.pem").write_bytes(certificate.read_bytes())
        (here / "https.key").write_bytes(key.with_suffix(".key").read_bytes())
    install(first, first)
    portal.settings["listen"] = f"0.0.0.0:{portal.port}"
    portal.configure()
    checked = subprocess.run(["zhurnal-portal", "--check", "--config", portal.config], capture_output=True, text=True,
                             check=False)
    count.expect("address_header does not keep a portal from its own HTTPS",
                 checked.returncode == 0 and "address_header is ignored" in checked.stderr, checked.stderr)
    portal.settings["listen"], portal.more = f"127.0.0.1:{portal.port}", portal.more.removeprefix(BEHIND_PROXY)
    portal.configure()
    with contextlib.ExitStack() as stack:
        stack.push(portal.start())
        visitor = Visitor(portal.port, first)
        every_way("own", visitor, school, "")
        install(second, first)
        count.expect("a certificate without its key is not taken",
                     "are not a certificate and its key" in portal.reload() and visitor.ask("GET", "/health")[0] == 200)
        install(second, second)
        portal.reload()
        renewed = Visitor(portal.port, second)
        renewed.cookie = visitor.cookie
        count.expect("SIGHUP brings the new certificate, and signs nobody out",
                     "teacher" in renewed.ask("GET", "/api/session")[1] and visitor.ask("GET", "/health")[0] == 0)


class Servers(contextlib.ExitStack):
    """Debian's servers, unpacked into the build folder."""

    def __init__(self, here):
        super().__init__()
        unpacked = subprocess.run([ROOT / "tests/unpack", "haproxy", "caddy", "pebble"], stdout=subprocess.PIPE,
                                  text=True,
                                  check=False)
        if unpacked.returncode != 0:
            sys.exit(unpacked.returncode)
        self.here, self.root = here, unpacked.stdout.strip()

    def start(self, program, *arguments, log=None, **variables):
        environment = {"HOME": str(self.here), **variables,
                       "LD_LIBRARY_PATH": ":".join(glob.glob(f"{self.root}/usr/lib/*-linux-*") +
                                                   [f"{self.root}/usr/lib"])}
        log = self.enter_context((self.here / f"{log or pathlib.Path(program).name}.log").open("w"))
        process = subprocess.Popen([f"{self.root}/usr/{program}", *map(str, arguments)], env=environment, stdout=log,
                                   stderr=log, cwd=self.here)
        self.callback(lambda: (process.kill(), process.wait()))


def example(name, replacements):
    text = (ROOT / "deploy" / name).read_text(encoding="utf-8")
    for old, new in replacements.items():
        assert old in text, old
        text = text.replace(old, str(new))
    return text


def behind_haproxy(servers, school, portal):
    here, (plain, secure) = servers.here, free_ports(2)
    certificate = self_signed(here / "haproxy")
    (here / "both.pem").write_bytes(certificate.read_bytes() + certificate.with_suffix(".key").read_bytes())
    (here / "haproxy.cfg").write_text(example("haproxy.cfg", {
        "127.0.0.1:8080": f"127.0.0.1:{portal.port}", "bind :80\n": f"bind 127.0.0.1:{plain}\n",
        "bind :443": f"bind 127.0.0.1:{secure}", "/etc/haproxy/journal.pem": here / "both.pem"}))
    servers.start("sbin/haproxy", "-db", "-f", here / "haproxy.cfg")
    visitor = Visitor(secure, certificate)
    assert wait_for(lambda: visitor.ask("GET", "/health")[0] == 200), (here / "haproxy.log").read_text()
    every_way("HAProxy", visitor, school, "/s/77")


def start_pebble(servers, plain, secure, hosts=()):
    """hosts has pairs of a name and its address; other names lead to 127.0.0.1.

    Writes acme.pem and root.pem, and returns the URL of its directory."""
    here, (acme, management, dns, dns_management) = servers.here, free_ports(4)
    trusted = self_signed(here / "acme", "IP:127.0.0.1")
    (here / "pebble.json").write_text(json.dumps({"pebble": {
        "listenAddress": f"127.0.0.1:{acme}", "managementListenAddress": f"127.0.0.1:{management}",
        "certificate": "acme.pem", "privateKey": "acme.key", "httpPort": plain, "tlsPort": secure}}))
    servers.start("bin/pebble-challtestsrv", "-dns01", f"127.0.0.1:{dns}", "-http01", "", "-https01", "", "-tlsalpn01",
                  "",
                  "-management", f"127.0.0.1:{dns_management}", "-defaultIPv6", "")
    servers.start("bin/pebble", "-config", "pebble.json", "-dnsserver", f"127.0.0.1:{dns}", PEBBLE_VA_NOSLEEP="1",
                  PEBBLE_WFE_NONCEREJECT="0")

    def root():
        context = ssl.create_default_context(cafile=trusted)
        with contextlib.suppress(OSError), contextlib.closing(
                http.client.HTTPSConnection("127.0.0.1", management, timeout=WAIT_S, context=context)) as connection:
            connection.request("GET", "/roots/0")
            return connection.getresponse().read()
        return None

    def add_record(name, address):
        with contextlib.suppress(OSError), contextlib.closing(
                http.client.HTTPConnection("127.0.0.1", dns_management, timeout=WAIT_S)) as connection:
            connection.request("POST", "/add-a", json.dumps({"host": name, "addresses": [address]}))
            return connection.getresponse().status == 200
        return False
    for host in hosts:
        assert wait_for(lambda: add_record(*host))
    (here / "root.pem").write_bytes(wait_for(root))
    return f"https://127.0.0.1:{acme}/dir"


def behind_caddy(servers, school, portal):
    here, (plain, secure, nowhere) = servers.here, free_ports(3)
    acme = start_pebble(servers, plain, secure)
    # cert_issuer takes the place of both default authorities. Any other host would be asked through a closed port.
    (here / "Caddyfile").write_text(
        f"{{\n admin off\n default_bind 127.0.0.1\n http_port {plain}\n https_port {secure}\n ocsp_stapling off\n"
        f" skip_install_trust\n cert_issuer acme {{\n  dir {acme}\n"
        f"  test_dir {acme}\n  trusted_roots acme.pem\n }}\n}}\n" +
        example("Caddyfile", {"127.0.0.1:8080": f"127.0.0.1:{portal.port}"}))
    closed = f"http://127.0.0.1:{nowhere}"
    servers.start("bin/caddy", "run", "--config", "Caddyfile", HTTPS_PROXY=closed, HTTP_PROXY=closed)
    visitor = Visitor(secure, here / "root.pem")
    count.expect("caddy gets a certificate", wait_for(lambda: visitor.ask("GET", "/health")[0] == 200))
    every_way("caddy", visitor, school, "/s/77")
    portal.stop()
    count.expect("caddy answers for a stopped portal", visitor.ask("GET", "/s/77/calendar/SECRET.ics")[0] == 502)
    count.expect("and logs no address of a calendar", "SECRET" not in (here / "caddy.log").read_text())
    # The caddy of Debian 13 points to a page about the size of UDP buffers, and does not call it.
    said = (here / "caddy.log").read_text().replace("See https://github.com/quic-go/quic-go/wiki/", "")
    hosts = set(re.findall(r"https?://([^/:\"]+)", said))
    count.expect("caddy has named no other host", hosts <= {"127.0.0.1", HOST}, hosts)


def main():
    with tempfile.TemporaryDirectory() as directory:
        here = pathlib.Path(directory)
        nodes = found(here, ids=("a1",))
        with await_leader(nodes):
            district = District(here, nodes)
            school = district.found_school(77, "Первая")
            with district.portal("all", [77], BEHIND_PROXY) as portal:
                portal.await_health("/s/77")
                portal.give_password(77, TEACHER, "teacher")
                own_https(district, school)
                if count.failed:  # Otherwise a machine without apt would report it as skipped.
                    return count.end()
                with Servers(here) as servers:
                    behind_haproxy(servers, school, portal)
                    behind_caddy(servers, school, portal)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
