"""zhurnalctl against faulty nodes: standard gRPC servers that answer as a test wants, with certificates from
zhurnalctl. Finds zhurnalctl in PATH."""
import pathlib
import subprocess
import tempfile

import grpc
from ports import free_port
from relay import stand_in
from waits import SLOWDOWN

WAIT_S = 60 * SLOWDOWN
SCHOOL = 77
OK = grpc.StatusCode.OK


# ---- protobuf by hand, to compare the bytes that zhurnalctl sends ----

def varint(number):
    out = b""
    while number > 0x7F:
        out, number = out + bytes([number & 0x7F | 0x80]), number >> 7
    return out + bytes([number])


def number(field, value):
    return varint(field << 3) + varint(value)


def nested(field, value):
    return varint(field << 3 | 2) + varint(len(value)) + value


def fixed64(field, value):
    return varint(field << 3 | 1) + value.to_bytes(8, "little")


def request(name):
    """An AppendRequest with unknown fields inside and after the draft."""
    draft = (nested(1, name.rjust(16).encode()) + fixed64(2, SCHOOL) + nested(4, number(1, 20261123))
             + nested(1000, b"of a later version"))
    return nested(1, draft) + nested(3, b"signature")


REQUEST_A = request("a")


def delimited(*requests):
    return b"".join(varint(len(each)) + each for each in requests)


class Fake:
    """append, replay, page, backup, status and change_member answer the calls. asked has all requests."""

    def __init__(self, tls):
        self.append = lambda request, context: number(1, 5)
        self.replay = lambda request, context: iter(())
        self.page = lambda request, context: b""
        self.backup = lambda request, context: iter(())
        self.status = lambda request, context: standing(0xa1)
        self.change_member = lambda request, context: b""
        self.asked = []
        read = lambda name: (tls / name).read_bytes()
        credentials = grpc.ssl_server_credentials(
            [(read("node.key"), read("node.pem"))], read("ca.pem"), require_client_auth=True)
        self.server = stand_in(8)
        self.server.add_generic_rpc_handlers((
            self.service("JournalService", Append=grpc.unary_unary_rpc_method_handler(
                lambda *call: self.keep(self.append, *call)),
                GetPage=grpc.unary_unary_rpc_method_handler(
                    lambda *call: self.keep(self.page, *call))),
            self.service("ClusterService", Status=grpc.unary_unary_rpc_method_handler(
                lambda *call: self.keep(self.status, *call)),
                ChangeMember=grpc.unary_unary_rpc_method_handler(
                    lambda *call: self.keep(self.change_member, *call))),
            self.service("LogService", Replay=grpc.unary_stream_rpc_method_handler(
                lambda *call: self.keep(self.replay, *call))),
            self.service("BackupService", SaveBackup=grpc.unary_stream_rpc_method_handler(
                lambda *call: self.keep(self.backup, *call))),
        ))
        self.address = f"127.0.0.1:{free_port()}"
        self.server.add_secure_port(self.address, credentials)
        self.server.start()

    @staticmethod
    def service(name, **methods):
        return grpc.method_handlers_generic_handler(f"zhurnal.v1.{name}", methods)

    def keep(self, function, request, context):
        self.asked.append(request)
        return function(request, context)


def standing(leader, role=3, last=8, **more):
    """A StatusResponse of node a1."""
    group = (number(1, 1) + number(2, role) + number(3, 4) + fixed64(4, leader) + number(5, last)
             + number(6, 7) + number(7, 5) + number(8, 5) + nested(9, bytes(range(0xab, 0xcb)))
             + more.get("group", b""))
    return fixed64(3, more.get("id", 0xa1)) + nested(7, group) + more.get("node", b"")


def fail_first(times, then, code=grpc.StatusCode.UNAVAILABLE, sentence="outcome unknown"):
    """Refuses the first calls. After that, the function then answers."""
    left = [times]

    def function(request, context):
        left[0] -= 1
        if left[0] >= 0:
            context.abort(code, sentence)
        return then(request, context)
    return function


def records(first, last, end=OK):
    """Answers Replay with barriers, and ends with the status end."""
    def function(_, context):
        for index in range(first, last + 1):
            yield number(1, index) + number(2, 2)
        if end != OK:
            context.abort(end, "the node stops")
    return function


class Tests:
    """A test file derives a class from this one. Each method of that class is a test."""

    def __init__(self, here):
        self.here, self.passed, self.failed = here, 0, 0
        self.tls = here / "tls"
        for arguments in (["init"], ["issue", "--node", "a1", "--address", "127.0.0.1"],
                          ["issue", "--operator", "o"]):
            subprocess.run(["zhurnalctl", "cert", *arguments, "--tls", self.tls], check=True,
                           stdout=subprocess.DEVNULL, timeout=WAIT_S)
        self.fakes = []

    def nodes(self, count):
        for fake in self.fakes:
            fake.server.stop(None)
        self.fakes = [Fake(self.tls) for _ in range(count)]
        return self.fakes

    def ctl(self, *arguments, given=b"", stdout=subprocess.PIPE):
        endpoints = ",".join(fake.address for fake in self.fakes)
        return subprocess.run(
            ["zhurnalctl", "--endpoint", endpoints, "--tls", self.tls, *map(str, arguments)],
            input=given, stdout=stdout, stderr=subprocess.PIPE, timeout=WAIT_S)

    def expect(self, name, good, result=None):
        self.passed, self.failed = self.passed + bool(good), self.failed + (not good)
        print("ok  " if good else "FAIL", name, "" if good else result, flush=True)


def run(tests):
    """Runs all tests of a class. Returns the exit code."""
    with tempfile.TemporaryDirectory() as here:
        instance = tests(pathlib.Path(here))
        for name, function in vars(tests).items():
            if not name.startswith("_"):
                function(instance)
        instance.nodes(0)
    print(f"{instance.passed} passed, {instance.failed} failed")
    return instance.failed != 0
