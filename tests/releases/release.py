"""What record.py, test_releases.py and upgrade.py share: the programs and the contract of a release, and a node that
lives at a day of the past."""
import atexit
import base64
import contextlib
import json
import os
import pathlib
import re
import select
import socket
import ssl
import subprocess
import sys
import threading
import time

import grpc
from google.protobuf import descriptor_pb2, descriptor_pool, json_format, message_factory

HERE = pathlib.Path(__file__).resolve().parent
sys.path.append(str(HERE.parent / "lib"))
import clocks  # noqa: E402
import grpc_workaround  # noqa: E402, F401
from ports import free_port  # noqa: E402
from waits import SLOWDOWN  # noqa: E402

APPEND = "JournalService/Append"
WAIT_S = 120 * SLOWDOWN
X509_V_FLAG_NO_CHECK_TIME = 0x200000


def number_of(folder):
    return int(folder.name.split("-")[1])


def entry_id(number):
    return base64.b64encode(number.to_bytes(16, "big")).decode()


def folders():
    """One for each released format, the oldest first."""
    return sorted(HERE.glob("format-*"), key=number_of)


def wait_for(condition, what):
    """Returns the value of the condition as soon as it is true."""
    end = time.monotonic() + WAIT_S
    while time.monotonic() < end:
        if value := condition():
            return value
        time.sleep(0.05)
    raise TimeoutError(what)


def await_port(process, port, output):
    def listens():
        if process.poll() is not None:
            raise RuntimeError(f"{process.args[0]} has ended: {output.read_text(encoding='utf-8')}")
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", port)) == 0
    wait_for(listens, f"{process.args[0]} does not listen")


class Programs:
    """The programs in a directory, or those in PATH. moment: their clocks begin at this time, in seconds since 1970."""

    def __init__(self, directory=None, moment=None):
        self.environment = dict(os.environ)
        if directory:
            self.environment["PATH"] = f"{directory}:{os.environ['PATH']}"
        if moment:
            self.environment.update(clocks.at(moment))

    def run(self, *command, check=True, **options):
        result = subprocess.run(list(map(str, command)), env=self.environment, capture_output=True, timeout=WAIT_S,
                                check=False, **options)
        if check and result.returncode != 0:
            raise RuntimeError(f"{result.args}: {result.stdout.decode()} {result.stderr.decode()}")
        return result

    def start(self, output, *command, **options):
        with open(output, "ab") as file:
            process = subprocess.Popen(list(map(str, command)), env=self.environment, stdout=file, stderr=file, **options)
        atexit.register(process.kill)
        return process


class Contract:
    """The messages of a release. A client that has only these sees no field that was added later."""

    def __init__(self, image):
        self.pool = descriptor_pool.DescriptorPool()
        for file in descriptor_pb2.FileDescriptorSet.FromString(image.read_bytes()).file:
            self.pool.Add(file)
        self.factory = message_factory.MessageFactory(self.pool)

    def method(self, name):
        """name: such as JournalService/Append."""
        service, method = name.split("/")
        return self.pool.FindServiceByName(f"zhurnal.v1.{service}").methods_by_name[method]

    def message(self, descriptor):
        if hasattr(message_factory, "GetMessageClass"):  # From protobuf 4.22 on.
            return message_factory.GetMessageClass(descriptor)
        return self.factory.GetPrototype(descriptor)

    def encode(self, name, request):
        return json_format.ParseDict(request, self.message(self.method(name).input_type)()).SerializeToString()

    def request(self, name, data):
        return json_format.MessageToDict(self.message(self.method(name).input_type).FromString(data))

    def answer(self, name, data):
        return json_format.MessageToDict(self.message(self.method(name).output_type).FromString(data))


class Relay:
    """Makes the TLS connection for a gRPC client. gRPC cannot be told to accept a certificate that has expired, and
    those of a release have."""

    def __init__(self, port, tls, who):
        self.context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        self.context.verify_flags |= X509_V_FLAG_NO_CHECK_TIME
        self.context.load_verify_locations(tls / "ca.pem")
        self.context.load_cert_chain(tls / f"{who}.pem", tls / f"{who}.key")
        self.context.set_alpn_protocols(["h2"])
        self.port, self.server = port, socket.create_server(("127.0.0.1", 0))
        self.channel = grpc.insecure_channel(f"127.0.0.1:{self.server.getsockname()[1]}",
                                             [("grpc.enable_http_proxy", 0), ("SingleThreadedUnaryStream", 1)])
        threading.Thread(target=self.serve, daemon=True).start()

    def serve(self):
        """One connection, until the node ends."""
        with contextlib.suppress(OSError), self.server, self.server.accept()[0] as client:
            with self.context.wrap_socket(socket.create_connection(("127.0.0.1", self.port)),
                                          server_hostname="127.0.0.1") as node:
                self.copy(client, node)

    @staticmethod
    def copy(client, node):
        for each in (client, node):
            each.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        while True:
            for source in select.select([client, node], [], [])[0]:
                data = source.recv(1 << 16)  # More than a record of TLS, so nothing stays behind unseen.
                if not data:
                    return
                (node if source is client else client).sendall(data)


class Node:
    """The only member of a cluster, with the configuration that a release has shipped. Only its paths and ports are
    changed."""

    def __init__(self, programs, contract, configuration, data, tls):
        self.programs, self.contract, self.data, self.tls = programs, contract, data, tls
        self.port, self.relays, self.process = free_port(), {}, None
        self.sentence = ""  # Why the last call or command failed.
        self.config, self.output = data.with_suffix(".conf"), data.with_suffix(".log")
        places = {"/var/lib/zhurnal-backup": f"{data}.backups", "/var/lib/zhurnal": data, "/etc/zhurnal/tls": tls,
                  "0.0.0.0:7400": f"127.0.0.1:{self.port}", "127.0.0.1:7401": f"127.0.0.1:{free_port()}"}
        self.config.write_text(moved(configuration, places), encoding="utf-8")
        pathlib.Path(f"{data}.backups").mkdir(mode=0o700)

    def __enter__(self):
        self.process = self.programs.start(self.output, "zhurnald", "--config", self.config)
        await_port(self.process, self.port, self.output)
        wait_for(self.is_ready, f"the node does not lead: see {self.output}")
        return self

    def __exit__(self, *_):
        self.process.kill()
        self.process.wait()
        while self.relays:
            self.relays.popitem()[1].channel.close()

    def stop(self):
        self.process.terminate()
        assert self.process.wait(WAIT_S) == 0

    def is_ready(self):
        if self.process.poll() is not None:
            raise RuntimeError(f"the node has ended: {self.output.read_text(encoding='utf-8')}")
        group = self.group()
        return group.get("role") == "NODE_ROLE_LEADER" and group.get("appliedIndex") == group["lastIndex"] and \
            not group.get("rebuilding")

    def send(self, who, method, request):
        """Sends these bytes. Returns the status, and the messages of the answer as JSON."""
        if who not in self.relays:
            self.relays[who] = Relay(self.port, self.tls, who)
        try:
            answers = list(self.relays[who].channel.unary_stream(f"/zhurnal.v1.{method}")(request, timeout=WAIT_S))
        except grpc.RpcError as error:
            self.sentence = error.details()
            return {"status": error.code().name}
        return {"status": "OK", "messages": [self.contract.answer(method, answer) for answer in answers]}

    def ask(self, who, method, **request):
        return self.send(who, method, self.contract.encode(method, request)).get("messages", [])

    def group(self):
        answers = self.ask("operator", "ClusterService/Status")
        return answers[0]["groups"][0] if answers else {}

    def command(self, *arguments):
        """Runs zhurnalctl. Returns its exit code, and its lines: as JSON where they are that."""
        result = self.programs.run("zhurnalctl", "--endpoint", f"127.0.0.1:{self.port}", "--tls", self.tls, *arguments,
                                   check=False)
        self.sentence = result.stderr.decode()
        lines = result.stdout.decode().splitlines()
        return {"exit": result.returncode, "lines": [json.loads(line) if line[:1] == "{" else line for line in lines]}


def moved(configuration, places):
    """Replaces each key of places by its value, in one pass."""
    return re.sub("|".join(map(re.escape, places)), lambda found: str(places[found[0]]), configuration)


def found(programs, data, tls, level=None):
    """Makes the data directory of a new cluster with one member."""
    founding = data.with_suffix(".ini")
    programs.run("zhurnalctl", "init", "--tls", tls, "--found", f"a1=127.0.0.1:{free_port()}", "-o", founding)
    if level:
        founding.write_text(re.sub(r"(?m)^level = .*", f"level = {level}", founding.read_text()))
    programs.run("zhurnalctl", "init", "--data", data, "--founding", founding, "--node", "a1")


def portal_configuration(configuration, path, ports, tls, school):
    """Writes the configuration that a release has shipped, for these nodes. Returns the portal's port."""
    port = free_port()
    nodes = "".join(f"node = 127.0.0.1:{each}\n" for each in ports)
    text = re.sub(r"(?m)(^node = .*\n)+", nodes, configuration)
    places = {"/etc/zhurnal/portal": tls, "127.0.0.1:8080": f"127.0.0.1:{port}", "school = 77": f"school = {school}"}
    path.write_text(moved(text, places), encoding="utf-8")
    return port


def start_portal(programs, config, port):
    output = config.with_suffix(".log")
    process = programs.start(output, "zhurnal-portal", "--config", config)
    await_port(process, port, output)
    return process


def delimited(data):
    """The messages of a stream in which each follows its length."""
    at = 0
    while at < len(data):
        size = shift = 0
        while True:
            size, shift, at = size | (data[at] & 0x7f) << shift, shift + 7, at + 1
            if data[at - 1] < 0x80:
                break
        yield data[at:at + size]
        at += size
