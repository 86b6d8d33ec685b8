"""Three nodes with a district's history, and one portal of all its schools, on the evening of TODAY."""
import base64
import concurrent.futures
import contextlib
import datetime
import json
import os
import pathlib
import re
import shutil
import subprocess
import time
import unittest.mock

from clusters import (ANSWER_S, IDS, WAIT_S, Certificates, Failure, Node, Schools, Zhurnal, await_alike, free_port, run,
                      wait_for)
import clocks  # clusters has put tests/lib on the path.

YEAR_BEGINS, QUARTER_BEGINS, YESTERDAY, TODAY = 20260901, 20261105, 20261229, 20261230
FIRST_SEED = 1001  # As in district.c.
FILL_S = 1800


@contextlib.contextmanager
def clock_at(hour):
    """The programs that start meanwhile take this hour of TODAY, in Moscow, for the present."""
    if not clocks.PRELOAD or not os.path.exists(clocks.PRELOAD.split(":")[0]):
        raise Failure("install the package faketime, and let ZHURNAL_BUILD name a folder with own_clock.so")
    moment = datetime.datetime.strptime(f"{TODAY} {hour} +0300", "%Y%m%d %H %z").timestamp()
    with unittest.mock.patch.dict(os.environ, clocks.moved(f"{moment - time.time():+.0f}"), TZ="UTC"):
        yield


class Portal(Node):
    def start(self, watches=""):
        site, self.port = self.cluster, free_port()
        nodes = "".join(f"node = 127.0.0.1:{node.port}\n" for node in site.nodes)
        limit = watches and f"watches = {watches}\n"
        self.data.with_suffix(".conf").write_text(
            f"[portal]\nlisten = 127.0.0.1:{self.port}\nkey = {site.key}\n{limit}"
            f"[cluster]\n{nodes}authority = {site.tls}/ca.pem\ncertificate = {site.tls}/portal.pem\n"
            f"key = {site.tls}/portal.key\norders = {site.home}/orders\n"
            "[proxy]\naddress_header = X-Forwarded-For\n"
            f"[metrics]\nlisten = 127.0.0.1:{self.metrics_port}\n", encoding="utf-8")
        super().start()

    def loop_s(self):
        """Returns how long the main thread has run, and how long it has waited for a processor."""
        pid = self.process.pid
        ran, waited, _ = pathlib.Path(f"/proc/{pid}/task/{pid}/schedstat").read_text(encoding="utf-8").split()
        return int(ran) / 1e9, int(waited) / 1e9


class Site(Zhurnal):
    """It lives in `home`. `with` starts and stops all programs, and leaves their data."""

    def __init__(self, home):
        self.home, self.tls, self.key = home, home / "tls", home / "portal.key"
        ports = re.findall(r"127\.0\.0\.1:(\d+)", (self.tls / "founding").read_text(encoding="utf-8"))
        self.ports = dict(zip(IDS, map(int, ports)), portal=0)
        self.nodes, self.portal = [Node(self, id) for id in IDS], Portal(self, "portal")

    def command(self, node):
        return ("zhurnal-portal", "--config", f"{node.data}.conf") if node is self.portal else super().command(node)

    def __enter__(self):
        try:
            self.start_nodes()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_):
        self.portal.kill()
        self.stop_nodes()

    def start_nodes(self):
        for node in self.nodes:
            self.configure(node)
            node.start()
        for node in self.nodes:
            wait_for(f"{node.id} applies its log", lambda: self.has_applied(node), FILL_S)
        self.leader()

    def has_applied(self, node):
        time.sleep(0.1)
        return 0 < (node.metric("zhurnal_committed_index") or 0) <= (node.metric(self.applied) or 0)

    def stop_nodes(self):
        """As systemd does, so that the views stay valid."""
        running = [node for node in self.nodes if node.process]
        for node in running:
            node.process.terminate()
        for node in running:
            with contextlib.suppress(subprocess.TimeoutExpired):
                node.process.wait(WAIT_S)
            node.kill()

    def await_all(self):
        for node in self.nodes:
            await_alike(self, node)

    def fill_tables(self, heads):
        """Every node fills its tables of reports for the schools of these people."""
        def fill(node):
            for head in heads:
                asked = {"school": head["school"], "name": "results",
                         "arguments": [{"name": "period", "value": head["period"]}]}
                run("zhurnalctl", "--endpoint", f"127.0.0.1:{node.port}", "--tls", self.tls, "--as", "auditor",
                    "--timeout", ANSWER_S, "call", "ReportService/RunReport", json.dumps(asked))
        with concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(fill, self.nodes))

    def nodes_cpu_us(self):
        return sum(node.cpu_us() for node in self.nodes)

    def control(self, who, *words, **options):
        """Runs zhurnalctl with the certificate `who`, and returns what it printed."""
        endpoints = ",".join(f"127.0.0.1:{node.port}" for node in self.nodes)
        return run("zhurnalctl", "--endpoint", endpoints, "--tls", self.tls, "--as", who, *words, **options)

    def certify_portal(self, schools):
        """The portal's one key gets a certificate without a school, and an order with one for each."""
        key, extensions = self.tls / "portal.key", self.tls / "extensions"
        names = run("openssl", "x509", "-in", self.tls / "operator.pem", "-noout", "-ext", "subjectAltName").decode()
        prefix = re.search(r"URI:zhurnal://\w+", names)[0]
        is_new = not key.exists()
        if is_new:
            run("openssl", "ecparam", "-name", "prime256v1", "-genkey", "-noout", "-out", key)
        request = run("openssl", "req", "-new", "-key", key, "-subj", "/CN=portal")

        def certify(more, form):
            extensions.write_text("basicConstraints = critical, CA:FALSE\nkeyUsage = critical, digitalSignature\n"
                                  f"extendedKeyUsage = clientAuth\nsubjectAltName = {prefix}/frontend/portal{more}\n",
                                  encoding="utf-8")
            return run("openssl", "x509", "-req", "-CA", self.tls / "ca.pem", "-CAkey", self.tls / "ca.key", "-days",
                       700, "-extfile", extensions, "-outform", form, input=request)
        if is_new:
            (self.tls / "portal.pem").write_bytes(certify("", "PEM"))
        for school in schools:
            order = {"certificate": base64.b64encode(certify(f", {prefix}/school/{school}", "DER")).decode()}
            self.control("operator", "call", "ClusterService/ExchangeOrders",
                         json.dumps({"digest": base64.b64encode(bytes(32)).decode(), "orders": [order]}))


def found_site(home, count, first_day):
    """Returns the site, which does not run yet, and the head of each school."""
    shutil.rmtree(home, ignore_errors=True)
    home.mkdir(parents=True)
    Certificates(home / "tls", Schools(FIRST_SEED, count).ids())
    site = Site(home)
    run("zhurnal-portal", "init", site.key)
    for node in site.nodes:
        site.prepare(node)
    first, *others = (node.data / "log" for node in site.nodes)
    lines = run("district", first, count, first_day, YESTERDAY).decode().splitlines()
    for log in others:
        run("cp", "-aT", first, log)
    return site, dict(line.split()[:2] for line in lines)
