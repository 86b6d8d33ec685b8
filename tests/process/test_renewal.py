"""Certificates of two years come to their end: check names those in use, `cert renew` prolongs them, and nothing is
copied. libfaketime moves the clocks of the nodes and of zhurnalctl.
The capitals name rules of rpc/cluster/signed_settings/README.md."""
import os
import pathlib
import re
import shutil
import ssl
import subprocess
import sys
import tempfile
import urllib.request

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
import clocks  # noqa: E402
from alone import Count, append_surely, refused  # noqa: E402
from cluster import await_leader, found, free_ports, kill_all, wait_for  # noqa: E402
from orders import fetch_all, operate, order_pb2, report, run  # noqa: E402

DAY_S = 86400
TODAY = 600
count = Count()


class World:
    """Three nodes, and the clock of all programs that the test starts. The test's own stays at day TODAY."""

    def __init__(self, here, library):
        self.here, self.tls = here, here / "tls"
        os.environ.update(LD_PRELOAD=library, FAKETIME_DONT_FAKE_MONOTONIC="1")
        self.set_day(0)
        self.nodes = found(here)
        self.metrics = free_ports(1)[0]
        with self.nodes[0].config.open("a", encoding="utf-8") as config:
            config.write(f"[metrics]\nlisten = 127.0.0.1:{self.metrics}\n")

    @staticmethod
    def set_day(day):
        os.environ["FAKETIME"] = f"{(day - TODAY) * DAY_S:+d}"

    def go_to(self, day, nodes=None):
        """Stops all nodes, and starts these on another day."""
        kill_all(self.nodes)
        self.set_day(day)
        for node in nodes or self.nodes:
            self.start(node)
        await_leader(nodes or self.nodes)

    @staticmethod
    def start(node):
        node.start()
        assert wait_for(node.status)

    def issue(self, *arguments):
        said = run("cert", "issue", "--tls", self.tls, *arguments)
        assert said.code == 0, said

    def operate(self, *arguments):
        return operate(self.nodes, *arguments)

    def check_says(self, words):
        return wait_for(lambda: words in self.operate("check"))

    def metric(self, name):
        with urllib.request.urlopen(f"http://127.0.0.1:{self.metrics}/metrics", timeout=60) as answer:
            return [float(line.split()[1]) for line in answer.read().decode().splitlines() if line.startswith(name)]


def results(said):
    return {line["name"]: line["result"] for line in said.objects() if "result" in line}


def prepare(world):
    """The authority gets the ten years of an earlier release."""
    older = subprocess.run(["openssl", "x509", "-in", world.tls / "ca.pem", "-signkey", world.tls / "ca.key", "-days",
                            "3650"], check=True, capture_output=True).stdout
    for directory in [world.tls] + [node.data / "tls" for node in world.nodes]:
        (directory / "ca.pem").write_bytes(older)
    await_leader(world.nodes)
    kill_all(world.nodes)
    for node in world.nodes:
        (node.data / "orders").unlink(missing_ok=True)
    (world.tls / "orders").unlink()
    for name in ("operator.pem", "operator.key"):
        (world.tls / name).unlink()
    world.issue("--operator", "o", "--days", 3650)
    for school, name in enumerate(("live", "deaf", "rekeyed", "gone"), 77):
        world.issue("--frontend", name, "--school", school, "--name", name)


def warnings(world):
    world.go_to(500)
    count.expect("a certificate in its first four fifths is no warning",
                 world.check_says("no node saves backups") and "certificate" not in world.operate("check"))
    world.go_to(TODAY)
    node = world.nodes[0]
    live, deaf = node.channel("live"), node.channel("deaf")
    report(live, 77)
    fetch_all(deaf)
    said = world.operate("check")
    ending = "".join(line for line in str(said).splitlines() if " expire on " in line or " expires on " in line)
    in_use = ("a1", "frontend live (school 77)", "frontend deaf (school 78)")
    count.expect("in the last fifth check names the nodes, and the front ends that are in use", said.code == 1
                 and all(name in ending for name in in_use) and "gone" not in said, said)
    count.expect("a metric has the first end", len(world.metric("zhurnal_frontend_certificate_expiry")) == 1)
    report(live, 77, order_pb2.PORTAL_FAULT_WRONG_KEY)
    count.expect("check names a portal with the wrong key", world.check_says("wrong portal.key for school 77"))
    count.expect("the portal is told that check would not say OK", wait_for(lambda: report(live, 77).needs_attention))
    return live, deaf


def renewing(world):
    node = world.nodes[0]
    gone = node.channel("gone")
    report(gone, 80)
    gone.close()
    world.issue("--frontend", "rekeyed", "--school", 79, "--name", "new-key")
    old_key = node.channel("rekeyed")
    report(old_key, 79)
    wait_for(lambda: not any(caller.connected for caller in node.status().callers if caller.principal.name == "gone"))
    said = world.operate("cert", "renew", "-o", "json")
    done = results(said)
    count.expect("cert renew prolongs the authority, the nodes and the portal",
                 [done.get(name) for name in ("", "00000000000000a1", "00000000000000a3", "live")] == ["renewed"] * 4,
                 said)
    count.expect("NEWEST_KEY: not a key that was given up", "a newer key" in done["rekeyed"])
    count.expect("SHOWN: nor one that nobody shows", "no node hears it" in done["gone"])
    count.expect("nor that of a front end that would not fetch it",
                 "fetches no orders" in done["deaf"] and said.code == 1)
    count.expect("the nodes use their new certificates",
                 wait_for(lambda: not re.search(r"certificates? of a\d", str(world.operate("check")))))
    count.expect("IN_USE: the portal's is judged until it shows the new one",
                 "frontend live (school 77)" in world.operate("check"))
    count.expect("cert renew can be repeated",
                 "renewed" not in results(world.operate("cert", "renew", "-o", "json")).values())
    for order in fetch_all(node.channel("live")):
        if b"/frontend/live" in order.certificate:
            pem = ssl.DER_cert_to_PEM_cert(order.certificate)
            if pem != (world.tls / "live.pem").read_text(encoding="ascii"):
                (world.tls / "renewed.pem").write_text(pem, encoding="ascii")
    shutil.copy(world.tls / "live.key", world.tls / "renewed.key")


def after_the_end(world):
    first, second, away = world.nodes
    world.go_to(640, [first, second])
    append_surely(first.channel("founder"), first.registration(77))
    world.go_to(760, [first, second])
    world.start(away)
    count.expect("a node that was off for 120 days returns unaided, although the certificate in its file has expired",
                 wait_for(lambda: away.group().applied_index == first.group().applied_index > 0
                          and away.group().leader))
    said = run("check", "--config", away.config)
    count.expect("check works there with the renewed certificate", "no node saves backups" in said, said)
    checked = subprocess.run(["zhurnald", "--check", "--config", away.config], check=False)
    count.expect("and so does zhurnald --check", checked.returncode == 0)
    report(first.channel("renewed"), 77)
    refused(fetch_all, first.channel("deaf"))
    count.expect("the node's log names whose certificate has expired",
                 wait_for(lambda: first.said("kind=frontend name=deaf reason=\"the peer's certificate")))
    said = world.operate("check")
    count.expect("check calls that critical, and has forgotten the portal's old certificate", said.code == 2
                 and "frontend deaf (school 78) expired" in said and "frontend live" not in said, said)
    world.issue("--operator", "later", "--name", "later", "--days", 3650)
    world.set_day(4000)
    for node in world.nodes:
        node.kill()
        node.start()
    count.expect("the nodes outlive the authority's certificate in their files",
                 wait_for(lambda: world.operate("--as", "later", "status", "--wait-leader", 1).code == 0),
                 world.operate("--as", "later", "status"))


def main():
    if not clocks.PRELOAD or not shutil.which("openssl") or run(
            "version", environment={**os.environ, "LD_PRELOAD": clocks.PRELOAD}).code != 0:
        print("the package faketime or openssl is missing, or faketime does not go with a sanitizer")
        return 77
    with tempfile.TemporaryDirectory() as temporary:
        world = World(pathlib.Path(temporary), clocks.PRELOAD)
        with world.nodes[0], world.nodes[1], world.nodes[2]:
            prepare(world)
            connections = warnings(world)
            renewing(world)
            del connections
            after_the_end(world)
    return count.end()


sys.exit(main())
