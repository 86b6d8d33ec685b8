"""Portals of all schools and of one, before the nodes of cluster.py, with a clock that the test can move.

Certificates for a portal's own key, revocations and forged cookies are made here with openssl, from the formats in the
manual. So these tests do not depend on the code that writes them."""
import base64
import copy
import hashlib
import http.client
import http.cookies
import json
import os
import pathlib
import re
import signal
import struct
import subprocess
import sys
import time

import clocks
from alone import FIRST_DAY, PUPIL, SECRETARY, WAIT_S, append_surely, call, cluster_pb2, entry_pb2, school_pb2
from cluster import ctl, free_ports, wait_for
from zhurnal.v1 import order_pb2

GUARDIAN = 31
PASSWORD = "ключ от сарая"
MINUTE, HOUR, DAY = 60, 3600, 86400


def openssl(*arguments, given=None):
    return subprocess.run(["openssl", *map(str, arguments)], input=given, check=True, capture_output=True).stdout


def clock_library():
    """Ends the test as skipped if the clock of a portal cannot be moved."""
    if clocks.PRELOAD and subprocess.run(["zhurnal-portal", "--version"], env={**os.environ, **clocks.moved("+0")},
                                         capture_output=True, check=False).returncode == 0:
        return clocks.PRELOAD
    print("the package faketime is missing, or does not go with a sanitizer")
    sys.exit(77)


class District:
    """The authority and the schools of a cluster. portal.key is in its directory."""

    def __init__(self, here, nodes):
        self.here, self.nodes, self.node, self.tls = here, nodes, nodes[0], nodes[0].tls
        self.cluster = self.node.status().cluster
        self.key = here / "portal.key"
        subprocess.run(["zhurnal-portal", "init", self.key], check=True)

    def found_school(self, number, name):
        """The little school of alone.py with a parent. All schools have the same ids of persons. Returns a view of the
        node that acts for this school."""
        ctl("cert", "issue", "--tls", self.tls, "--frontend", f"tests-{number}", "--school", number, "--name", number)
        view = copy.copy(self.node)
        view.school = number
        view.channel = lambda who, tls=None: self.node.channel(number if who == "frontend" else who)
        registration = view.registration(number)
        registration.draft.events[0].school_registered.name = name
        view.registration = lambda _: registration
        view.found_school()
        request = view.request(SECRETARY, school_pb2.ROLE_SECRETARY)
        request.draft.events.add(day=FIRST_DAY).person_registered.person = GUARDIAN
        append_surely(view.channel("frontend"), request)
        link_parent(view, GUARDIAN)
        return view

    def certify(self, name, schools, days=700):
        """A certificate for the key of this front end, which is made if it has none. Returns its path."""
        key, path = self.here / f"{name}.key", self.here / f"{name}-{'-'.join(map(str, schools))}-{days}.pem"
        if not key.exists():
            openssl("ecparam", "-name", "prime256v1", "-genkey", "-noout", "-out", key)
        names = [f"frontend/{name}", *(f"school/{school}" for school in schools)]
        extensions = path.with_suffix(".extensions")
        extensions.write_text(
            "basicConstraints = critical, CA:FALSE\nkeyUsage = critical, digitalSignature\n"
            "extendedKeyUsage = clientAuth\n"
            f"subjectAltName = {', '.join(f'URI:zhurnal://{self.cluster.hex()}/{each}' for each in names)}\n")
        openssl("x509", "-req", "-CA", self.tls / "ca.pem", "-CAkey", self.tls / "ca.key", "-days", days,
                "-extfile", extensions, "-out", path, given=openssl("req", "-new", "-key", key, "-subj", f"/CN={name}"))
        return path

    def give(self, order):
        request = order_pb2.ExchangeOrdersRequest(digest=bytes(32), orders=[order])
        call(self.node.channel("operator"), "/zhurnal.v1.ClusterService/ExchangeOrders", request)

    def order_certificate(self, name, schools, days=700):
        self.give(order_pb2.Order(certificate=openssl("x509", "-in", self.certify(name, schools, days), "-outform",
                                                      "DER")))

    def revocation(self, kind, name):
        statement = order_pb2.OrderStatement(cluster=self.cluster, number=int(time.time() * 1000), why="a test",
                                             revoked=entry_pb2.Principal(kind=kind, name=name)).SerializeToString()
        signature = openssl("dgst", "-sha256", "-sign", self.tls / "ca.key", given=b"zhurnal order\0" + statement)
        return order_pb2.Order(statement=statement, signature=signature)

    def key_of(self, school):
        """The file with the key that a portal of all schools derives for this one."""
        path = self.here / f"school-{school}.key"
        derived = hashlib.blake2b(digest_size=32, key=bytes.fromhex(self.key.read_text()),
                                  salt=struct.pack("<Q", school),
                                  person=b"zhschool")
        path.write_text(derived.hexdigest() + "\n")
        path.chmod(0o600)
        return path

    def portal(self, name, schools, more="", **settings):
        """A portal of all schools, which has certificates for these."""
        for school in schools:
            self.order_certificate(name, [school])
        return Site(self, name, {"certificate": self.certify(name, []), **settings}, more)

    def own_portal(self, name, school, more="", **settings):
        settings = {"certificate": self.certify(name, [school]), "key": self.key_of(school), **settings}
        return Site(self, name, {"school": school, **settings}, more)

    def check(self):
        """What `zhurnalctl check` says."""
        endpoints = ",".join(f"127.0.0.1:{node.port}" for node in self.nodes)
        return subprocess.run(["zhurnalctl", "--endpoint", endpoints, "--tls", self.tls, "check"], text=True,
                              check=False,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=WAIT_S).stdout


def link_parent(school, person):
    request = school.request(SECRETARY, school_pb2.ROLE_SECRETARY)
    linked = request.draft.events.add(day=FIRST_DAY).guardian_linked
    linked.guardian, linked.pupil, linked.guardian_kind = person, PUPIL, school_pb2.GUARDIAN_KIND_PARENT
    append_surely(school.channel("frontend"), request)


class Site:
    """A zhurnal-portal. `with` starts it and waits until it is healthy."""

    def __init__(self, district, name, settings, more):
        self.name, self.more, self.port = name, more, settings.get("port") or free_ports(1)[0]
        self.directory = district.here / f"{name}-{self.port}"
        self.directory.mkdir()
        self.config, self.log, self.clock = (self.directory / each for each in ("conf", "log", "clock"))
        self.signing_key, self.authority = district.here / f"{name}.key", district.tls / "ca.pem"
        self.settings = {"key": district.key, "nodes": district.nodes, "listen": f"127.0.0.1:{self.port}", **settings}
        self.process, self.ahead_s = None, 0
        self.environment = None
        if self.settings.get("has_clock"):
            self.move_clock(0)
            self.environment = {**os.environ, "LD_PRELOAD": clock_library(), "FAKETIME_NO_CACHE": "1",
                                "FAKETIME_TIMESTAMP_FILE": str(self.clock)}
        self.configure()

    def configure(self):
        settings = self.settings
        school = f"school = {settings['school']}\n" if "school" in settings else ""
        nodes = "".join(f"node = 127.0.0.1:{node.port}\n" for node in settings["nodes"])
        orders = f"orders = {self.directory}/orders\n" if settings.get("keeps_files", True) else ""
        self.config.write_text(
            f"[portal]\n{school}listen = {settings['listen']}\nkey = {settings['key']}\n"
            f"[cluster]\n{nodes}authority = {self.authority}\ncertificate = {settings['certificate']}\n"
            f"key = {self.signing_key}\n{orders}{self.more}", encoding="utf-8")

    def start(self):
        with self.log.open("a", encoding="utf-8") as log:
            self.process = subprocess.Popen(["zhurnal-portal", "--config", self.config], env=self.environment,
                                            text=True,
                                            stdout=subprocess.PIPE, stderr=log)
        self.greeting = self.process.stdout.readline()
        assert self.greeting, self.said()
        return self

    def stop(self, number=signal.SIGKILL):
        self.process.send_signal(number)
        code = self.process.wait(WAIT_S)
        self.process.stdout.close()
        return code

    def __enter__(self):
        self.start().await_health()
        return self

    def __exit__(self, *_):
        if self.process.poll() is None:
            self.stop()

    def restart(self):
        self.stop()
        self.start().await_health()

    def said(self):
        return self.log.read_text(encoding="utf-8")

    def reload(self):
        """Returns what the portal has logged. It also exchanges its orders at once."""
        before = len(self.said())
        self.configure()
        self.process.send_signal(signal.SIGHUP)
        wait_for(lambda: re.search("were read again|is not applied", self.said()[before:]))
        return self.said()[before:]

    def move_clock(self, seconds):
        """Both clocks jump, the one of the calendar and the one of the timers."""
        self.ahead_s += seconds
        new = self.clock.with_suffix(".new")
        new.write_text(f"+{self.ahead_s}s\n", encoding="utf-8")
        new.rename(self.clock)

    def health(self, prefix=""):
        status, text = Browser(self).ask("GET", f"{prefix}/health")
        return status, text.decode()

    def await_health(self, prefix=""):
        wait_for(lambda: self.health(prefix)[0] == 200, explain=lambda: (self.health(prefix), self.said()))

    def prefix(self, school):
        return "" if "school" in self.settings else f"/s/{school}"

    def code(self, school, person, login):
        command = ["zhurnal-portal", "code", "--config", self.config, "--school", str(school), str(person), login]
        return subprocess.run(command, check=True, capture_output=True, text=True).stdout.strip()

    def give_password(self, school, person, login):
        browser = Browser(self, school)
        browser.sign_in(login, self.code(school, person, login))
        assert browser.api("POST", "session/password", {"password": PASSWORD})[0] == 200
        return browser

    def sign_in(self, school, login, **more):
        browser = Browser(self, school)
        status, answer = browser.sign_in(login, **more)
        assert status == 200, answer
        return browser


class Browser:
    """Has the cookie of one session, and sends it to whichever portal and school the test names."""

    def __init__(self, site, school=None, ticket=None):
        self.site, self.school, self.ticket = site, school, ticket
        self.headers = self.cookie = None

    def at(self, site, school=None):
        """Another browser with a copy of the cookie."""
        return Browser(site, school or self.school, self.ticket)

    def cookie_name(self):
        return f"session-{self.school}" if self.site.prefix(self.school) else "session"

    def open(self, method, path, body=None, headers=()):
        connection = http.client.HTTPConnection("127.0.0.1", self.site.port, timeout=WAIT_S)
        cookie = {"Cookie": f"{self.cookie_name()}={self.ticket}"} if self.ticket else {}
        connection.request(method, path, None if body is None else json.dumps(body),
                           {"Content-Type": "application/json", "Connection": "close", **cookie, **dict(headers)})
        return connection.getresponse()

    def ask(self, method, path, body=None, headers=()):
        with self.open(method, path, body, headers) as answer:
            self.headers, text = answer.headers, answer.read()
        for line in self.headers.get_all("Set-Cookie", []):
            cookie = http.cookies.SimpleCookie(line).get(self.cookie_name())
            if cookie is not None:
                self.ticket, self.cookie = cookie.value, cookie
        return answer.status, json.loads(text) if text.startswith(b"{") else text

    def api(self, method, name, body=None, headers=()):
        return self.ask(method, f"{self.site.prefix(self.school)}/api/{name}", body, headers)

    def sign_in(self, login, password=PASSWORD, **more):
        return self.api("POST", "session", {"login": login, "password": password, **more})

    def status(self, method="GetAccess", **request):
        """Of a call. It is repeated while the journal does not answer: a jump of the clock ends the calls under way."""
        def once():
            status = self.api("POST", f"JournalService/{method}", request)[0]
            return status if status not in (503, 504) else None
        return wait_for(once)


def issuer_of(key):
    return hashlib.sha256(openssl("pkey", "-in", key, "-pubout", "-outform", "DER")).digest()[:16]


def issuers_of(ticket):
    """All that the ticket names, with its signer first."""
    raw = base64.b64decode(ticket + "==")
    at = 100 + raw[3]
    return [raw[84:100], *(raw[at + 1 + 16 * i:][:16] for i in range(raw[at] if raw[0] == 2 else 0))]


def signed_again(ticket, key, issuer=None, school=None, former=()):
    """The ticket, which has no former issuers, with a signature of this key.
    It names the issuer with that key, that school, and former issuers with those keys, if they are given."""
    raw = base64.b64decode(ticket + "==")
    body = bytearray(raw[:100 + raw[3]])
    if issuer:
        body[84:100] = issuer_of(issuer)
    if former:
        body = bytearray([2, *body[1:], len(former)]) + b"".join(map(issuer_of, former))
    if school:
        body[12:20] = struct.pack(">Q", school)
    signature = openssl("dgst", "-sha256", "-sign", key, given=b"zhurnal session\0" + body)
    return base64.b64encode(body + signature).decode().rstrip("=")


def list_schools(node):
    answer = call(node.channel("auditor"), "/zhurnal.v1.ClusterService/ListSchools", cluster_pb2.ListSchoolsRequest())
    return [(each.school, each.name) for each in cluster_pb2.ListSchoolsResponse.FromString(answer).schools]


def resident_kb(process):
    return int(re.search(r"VmRSS:\s+(\d+)", pathlib.Path(f"/proc/{process.pid}/status").read_text())[1])
