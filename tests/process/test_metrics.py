"""Metrics for Prometheus: what they say, that callers cannot hold them up, and that deploy/alerts.yml uses them."""
import pathlib
import re
import socket
import subprocess
import sys
import tempfile
import urllib.error
import urllib.request

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/lib"))
from alone import Count, append, append_surely, refused
from cluster import await_leader, found, leader_of, wait_for

IDLE = 20


def port_of(node):
    node.errors.flush()
    said = pathlib.Path(node.errors.name).read_text(encoding="utf-8")
    ports = re.findall(r"metrics: address=127\.0\.0\.1 port=(\d+)", said)
    return int(ports[-1]) if ports else 0


def read(node, path="/metrics"):
    with urllib.request.urlopen(f"http://127.0.0.1:{port_of(node)}{path}", timeout=60) as answer:
        return answer.read().decode()


def value(text, name):
    return float(re.search(rf"^{re.escape(name)} (\S+)$", text, re.MULTILINE)[1])


def missing(node, path):
    try:
        return read(node, path)
    except urllib.error.HTTPError as error:
        return error.code


def says_how_it_stands(count, nodes):
    leader = await_leader(nodes)
    for _ in range(5):
        append_surely(leader.channel("frontend"), leader.mark(5))
    refused(append, leader.channel("frontend"), b"nonsense")
    text = read(leader)
    append_ok = 'zhurnal_calls_total{method="zhurnal.v1.JournalService/Append",status="%s"}'
    count.expect("the leader says that it leads", value(text, "zhurnal_leader") == 1)
    count.expect("calls are counted by method and status",
                 value(text, append_ok % "OK") >= 5 and value(text, append_ok % "INVALID_ARGUMENT") == 1)
    count.expect("commits are in a histogram", value(text, "zhurnal_commit_seconds_count") >= 5)
    count.expect("flushes are in a histogram", 0 < value(text, "zhurnal_flush_seconds_sum") < leader.status().uptime_ms / 1000)
    count.expect("all clocks are heard", len(re.findall(r"^zhurnal_clock_ahead_seconds\{", text, re.M)) == 3)
    others = [node for node in nodes if node is not leader]
    count.expect("a follower says that it does not lead", value(read(others[0]), "zhurnal_leader") == 0)
    count.expect("there is nothing else", [missing(leader, path) for path in ("/", "/metricsx")] == [404, 404])
    return text


def idle_callers_hold_nobody_up(count, node):
    idle = [socket.create_connection(("127.0.0.1", port_of(node))) for _ in range(IDLE)]
    count.expect("callers that send nothing hold nobody up", "zhurnal_leader" in read(node))
    idle[-1].sendall(b"x" * 10000)
    count.expect("nor does one that never ends", "zhurnal_leader" in read(node))
    for each in idle:
        each.close()


def is_known_to_prometheus(count, text):
    alerts = ROOT / "deploy/alerts.yml"
    used = set(re.findall(r"zhurnal_(?!portal_)[a-z_]+", alerts.read_text(encoding="utf-8")))
    offered = set(re.findall(r"^(zhurnal_[a-z_]+)", text, re.MULTILINE))
    count.expect("the alerts use metrics of nodes that exist", used <= offered, used - offered)
    unpacked = subprocess.run([ROOT / "tests/unpack", "promtool|prometheus"], stdout=subprocess.PIPE, text=True, check=False)
    if unpacked.returncode == 77:
        print("skipped: the check by promtool, because apt cannot fetch prometheus")
        return
    done = subprocess.run([f"{unpacked.stdout.strip()}/usr/bin/promtool", "check", "metrics"], input=text, capture_output=True, text=True, check=False)
    count.expect("promtool accepts the metrics", done.returncode == 0, done.stdout, done.stderr)


def starts_before_the_network(count, node):
    """After a power cut a machine may have its address later than systemd starts the node. The address of this test
    belongs to no machine. Exit code 3 tells systemd to try again, and 1 that it would not help."""
    good = node.config.read_text(encoding="utf-8")
    elsewhere = "192.0.2.1:0"
    with socket.create_server(("127.0.0.1", 0)) as taken:
        taken_port = f"127.0.0.1:{taken.getsockname()[1]}"
        codes = []
        for old, new in [("127.0.0.1:0", elsewhere), (f"127.0.0.1:{node.port}", elsewhere),
                         ("127.0.0.1:0", taken_port), (f"127.0.0.1:{node.port}", taken_port)]:
            node.config.write_text(good.replace(old, new), encoding="utf-8")
            node.start()
            codes.append(node.process.wait(60))
    node.config.write_text(good, encoding="utf-8")
    count.expect("a node whose address is not there yet is started again, one whose port is taken is not",
                 codes == [3, 3, 1, 1], codes)
    count.expect("and it says so", node.said("does not have the address, or not yet"))


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as temporary:
        nodes = found(pathlib.Path(temporary), settings="[metrics]\nlisten = 127.0.0.1:0\n")
        with nodes[0], nodes[1], nodes[2]:
            wait_for(lambda: leader_of(nodes))
            nodes[0].found_school()
            text = says_how_it_stands(count, nodes)
            idle_callers_hold_nobody_up(count, nodes[0])
            is_known_to_prometheus(count, text)
            count.expect("all nodes stop with exit code 0", [node.stop() for node in nodes] == [0, 0, 0])
            starts_before_the_network(count, nodes[0])
    return count.end()


sys.exit(main())
