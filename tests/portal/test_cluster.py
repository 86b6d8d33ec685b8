#!/usr/bin/env python3
"""A portal goes on while one of three nodes fails, whichever way."""
import http.client
import json
import pathlib
import signal
import sys
import tempfile
import threading
import time
import types

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import APPEND, HEAD, TEACHER, Count, Node, call  # noqa: E402
from cluster import agree, await_leader, found, wait_for  # noqa: E402
from relay import Relay, stand_in  # noqa: E402
from test_portal import PASSWORD, Browser, Portal  # noqa: E402
from zhurnal.v1 import account_pb2  # noqa: E402

REPORT_S = 16  # With two nodes another call has 15.


def hung(count, nodes, relays, teacher):
    """As on a machine whose disk has stopped: connections stay open, and nothing is answered. Each node in turn,
    because nobody knows which one the portal asks."""
    answers = []
    for node, relay in zip(nodes, relays):
        await_leader(nodes)
        node.process.send_signal(signal.SIGSTOP)
        for _ in range(2):
            before = relay.asked["GetAccess"]
            answers.append((teacher.call("JournalService/GetAccess")[0], relay.asked["GetAccess"] - before))
        node.process.send_signal(signal.SIGCONT)
    count.expect("while a node hangs, others answer", {status for status, _ in answers} == {200}, answers)
    count.expect("and only the first call waits for it",
                 any(asked for _, asked in answers[::2]) and not any(asked for _, asked in answers[1::2]), answers)


def without_leader(count, nodes, teacher):
    """Who hears that it failed would type a password that does not hold any more."""
    wait_for(lambda: agree(nodes))
    nodes[0].kill()
    nodes[1].kill()
    again = threading.Timer(5, nodes[1].start)
    again.start()
    status, answer = teacher.ask("POST", "/api/session/password", {"old": PASSWORD, "password": PASSWORD + "!"})
    again.join()
    count.expect("a new password is recorded as soon as there is a leader again", status == 200, answer)


class Broken(grpc.GenericRpcHandler):
    """A node that passes writes on to the leader, and fails at everything else, as with a damaged disk."""

    def __init__(self, node):
        self.reads, self.leader = 0, node.channel("frontend")
        tls = node.data / "tls"
        self.server = stand_in(8, self)
        self.port = self.server.add_secure_port("127.0.0.1:0", grpc.ssl_server_credentials(
            [((tls / "node.key").read_bytes(), (tls / "node.pem").read_bytes())]))
        self.server.start()

    def service(self, handler_call_details):
        if handler_call_details.method == APPEND:
            return grpc.unary_unary_rpc_method_handler(lambda request, _: call(self.leader, APPEND, request))
        self.reads += handler_call_details.method.endswith("/GetAccess")  # The portal makes other calls on its own.
        return grpc.unary_unary_rpc_method_handler(self.fail)

    def fail(self, request, context):
        context.abort(grpc.StatusCode.DATA_LOSS, "this node cannot read the data")


def broken(count, directory):
    with Node(f"{directory}/whole") as node:
        other = Broken(node)
        with Portal(node, directory, others=[other]) as portal:
            teacher = portal.signed_in(TEACHER, "teacher")
            asked = other.reads
            answers = [teacher.call("JournalService/GetAccess")[0] for _ in range(5)]
            count.expect("a node that can only pass writes on is not asked again", set(answers) == {200} and other.reads == asked,
                         answers, other.reads)
            seen = []
            for _ in range(4):
                connection = http.client.HTTPConnection("127.0.0.1", portal.port, timeout=60)
                connection.request("POST", "/api/JournalService/WatchChanges", json.dumps({"afterIndex": "1"}),
                                   {"Content-Type": "application/json", "Cookie": teacher.cookie})
                seen.append(connection.getresponse().readline() != b"")
            count.expect("and what pages watch comes from the others", seen.count(False) <= 1, seen)
        other.server.stop(None)


class Behind(Broken):
    """A node that lags: it knows no password that was set after `stop` began, unless it is told to wait for it."""
    stop = False

    def service(self, handler_call_details):
        method = handler_call_details.method
        if method.endswith("/GetCredential"):
            return grpc.unary_unary_rpc_method_handler(lambda request, _: self.credential(method, request))
        return grpc.unary_unary_rpc_method_handler(lambda request, _: call(self.leader, method, request))

    def credential(self, method, request):
        asked = account_pb2.GetCredentialRequest.FromString(request)
        if not self.stop or asked.min_index > self.index:
            self.answer = call(self.leader, method, request)
            self.index = account_pb2.GetCredentialResponse.FromString(self.answer).index
        return self.answer


def changed_elsewhere(count, directory):
    with Node(f"{directory}/node") as node:
        behind = Behind(node)
        with Portal(types.SimpleNamespace(port=behind.port, school=node.school, data=node.data), directory) as portal:
            portal.signed_in(TEACHER, "teacher")
            browser = Browser(portal.port)
            browser.sign_in("teacher", PASSWORD)
            behind.stop = True
            code = portal.code(TEACHER, "teacher")  # Set by another program than the portal.
            status, answer = browser.sign_in("teacher", code)
            count.expect("a code that was given a moment ago signs in, also if a node lags", status == 200, answer)
            changed = PASSWORD + "!"
            status, answer = browser.ask("POST", "/api/session/password", {"password": changed})
            answers = [Browser(portal.port).sign_in("teacher", word)[0] for word in (code, changed, PASSWORD)]
            count.expect("and after a new password that one alone", (status, answers) == (200, [401, 200, 401]), answer, answers)
        behind.server.stop(None)


class Slow(Broken):
    """A node that must fill the tables of the reports first."""

    def service(self, handler_call_details):
        method = handler_call_details.method
        if method.endswith("/RunReport"):
            return grpc.unary_stream_rpc_method_handler(self.report)
        return grpc.unary_unary_rpc_method_handler(lambda request, _: call(self.leader, method, request))

    def report(self, *_):
        time.sleep(REPORT_S)
        yield b""


def slow_report(count, directory):
    with Node(f"{directory}/node") as node:
        slow = [Slow(node), Slow(node)]
        first = types.SimpleNamespace(port=slow[0].port, school=node.school, data=node.data)
        with Portal(first, directory, others=slow[1:]) as portal:
            head = portal.signed_in(HEAD, "head")
            status, answer = head.call("ReportService/RunReport", actor={"role": "ROLE_HEAD"}, name="gaps")
            count.expect("a report may take longer than a node's share of other calls", status == 200, answer)
        for each in slow:
            each.server.stop(None)


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as directory:
        nodes = found(pathlib.Path(directory))
        try:
            leader = await_leader(nodes)
            leader.found_school()
            wait_for(lambda: agree(nodes))
            relays = [Relay(node) for node in nodes]
            with Portal(relays[0], directory, others=relays[1:]) as portal:
                teacher, code = Browser(portal.port), portal.code(TEACHER, "teacher")
                wait_for(lambda: agree(nodes))  # The portal may ask another node than `code` did.
                teacher.sign_in("teacher", code)
                teacher.ask("POST", "/api/session/password", {"password": PASSWORD})
                hung(count, nodes, relays, teacher)
            with Portal(nodes[0], directory, others=nodes[1:]) as portal:
                teacher = Browser(portal.port)
                wait_for(lambda: teacher.sign_in("teacher", PASSWORD)[0] == 200)
                without_leader(count, nodes, teacher)
        finally:
            for node in nodes:
                node.__exit__()
    with tempfile.TemporaryDirectory() as directory:
        broken(count, directory)
    with tempfile.TemporaryDirectory() as directory:
        changed_elsewhere(count, directory)
    with tempfile.TemporaryDirectory() as directory:
        slow_report(count, directory)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
