"""Stock tools against a single zhurnald: buf curl by reflection, gzip, HTTP/1.1, Java's keys."""
import gzip
import http.client
import json
import os
import pathlib
import ssl
import subprocess
import sys
import tempfile

import grpc
from google.protobuf import descriptor_pb2, descriptor_pool

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import APPEND, ROOT, STATUS, WAIT_S, Count, Node, journal_pb2, refused  # noqa: E402
from npm import skip_without_package  # noqa: E402

BUF = pathlib.Path(os.environ.get("NODE_PATH", "")) / ".bin" / "buf"
SENTENCE = "It speaks only gRPC over HTTP/2"
APPEND_MAX = 2 << 20


def buf_curl(node, who, path, *words):
    tls = node.data / "tls"
    return subprocess.run([BUF, "curl", "--cacert", tls / "ca.pem", "--cert", tls / f"{who}.pem", "--key",
                           tls / f"{who}.key", *words, f"https://127.0.0.1:{node.port}{path}"],
                          capture_output=True, text=True, timeout=WAIT_S, cwd=node.data.parent)


def by_buf(count, node):
    for version in ("grpc-v1", "grpc-v1alpha"):
        said = buf_curl(node, "operator", STATUS, "--protocol", "grpc", "--reflect-protocol", version)
        count.expect(f"buf curl calls a method by {version}",
                     said.returncode == 0 and json.loads(said.stdout)["groups"], said.stderr)
    methods = buf_curl(node, "frontend", "", "--protocol", "grpc", "--list-methods").stdout.split()
    count.expect("it lists the methods", {APPEND[1:], "grpc.health.v1.Health/Check"} <= set(methods), len(methods))
    request = {"draft": {"entryId": "A" * 22, "school": node.school, "actor": {"person": 7, "role": "ROLE_HEAD"},
                         "events": [{"day": 20200901, "personRegistered": {"person": 99}}]}}
    said = buf_curl(node, "frontend", APPEND, "--protocol", "grpc", "-d", json.dumps(request))
    count.expect("it shows the details of a refusal", "zhurnal.v1.Verdict" in said.stderr)
    said = buf_curl(node, "operator", STATUS, "--schema", ROOT / "proto")
    count.expect("with its default protocol it shows our sentence", SENTENCE in said.stderr, said.stderr)


def reflection_messages(here):
    """Debian's protobuf comes without them. The name of their own package would hide the module grpc."""
    subprocess.run(["protoc", f"-I{ROOT}/proto/grpc/reflection/v1", f"--python_out={here}", "reflection.proto"],
                   check=True)
    sys.path.insert(0, here)
    return __import__("reflection_pb2")


def by_reflection(count, node, here):
    messages = reflection_messages(here)
    method = node.channel("auditor").stream_stream(
        "/grpc.reflection.v1.ServerReflection/ServerReflectionInfo", messages.ServerReflectionRequest.SerializeToString,
        messages.ServerReflectionResponse.FromString)

    def ask(*requests):
        return list(method(iter(messages.ServerReflectionRequest(**fields) for fields in requests), timeout=WAIT_S))

    def files(answer):
        encoded = answer.file_descriptor_response.file_descriptor_proto
        return [descriptor_pb2.FileDescriptorProto.FromString(each) for each in encoded]

    services = [each.name for each in ask({"list_services": ""})[0].list_services_response.service]
    for name in services:
        found = {file.name: file for file in files(ask({"file_containing_symbol": name})[0])}
        pool = descriptor_pool.DescriptorPool()
        while found:
            ready = next(file for file in found.values() if not set(file.dependency) & set(found))
            pool.Add(found.pop(ready.name))
        count.expect(f"one answer has all that {name} needs", pool.FindServiceByName(name).methods)
    count.expect("both versions are listed", len([name for name in services if "reflection" in name]) == 2, services)
    symbols = {"zhurnal.v1.LogService.Replay": "log", "zhurnal.v1.Draft.entry_id": "entry", "zhurnal.v1.Role": "school",
               "zhurnal.v1.ROLE_HEAD": "school", "google.rpc.BadRequest.FieldViolation": "error_details"}
    answers = ask(*({"file_containing_symbol": symbol} for symbol in symbols))
    count.expect("methods, fields, enums and inner messages are found",
                 [pathlib.Path(files(answer)[0].name).stem for answer in answers] == list(symbols.values()))
    first, again = ask(*[{"file_by_filename": "zhurnal/v1/journal.proto"}] * 2)
    count.expect("imports come once in a call", len(files(first)) > 1 and len(files(again)) == 1)
    wrong = ["", "zhurnal.v1", "zhurnal.v1.", "zhurnal.v1.Draft.", "zhurnal.v1.Draft.none", "zhurnal.v1.Draf"]
    answers = ask(*({"file_containing_symbol": name} for name in wrong), {"file_by_filename": "../x"},
                  {"file_containing_extension": {"containing_type": "zhurnal.v1.Draft"}}, {},
                  {"all_extension_numbers_of_type": "zhurnal.v1.Draft"})
    codes = [answer.error_response.error_code for answer in answers]
    count.expect("a wrong name is an answer, and the call goes on", codes == [5] * (len(wrong) + 2) + [3, 0], codes)
    own = [str(path.relative_to(ROOT / "proto")) for path in ROOT.glob("proto/zhurnal/**/*.proto")]
    own = [files(answer)[0] for answer in ask(*({"file_by_filename": name} for name in own))]
    lacking = [file.name for file in own
               if file.options.java_package != file.package or not file.options.go_package.startswith("zhurnal/")]
    count.expect("each file names its packages for Go and Java", own and not lacking, lacking)


def packed(count, node):
    def append(request, compression=grpc.Compression.Gzip):
        method = node.channel("frontend").unary_unary(APPEND)
        return journal_pb2.AppendResponse.FromString(method(request, timeout=WAIT_S, compression=compression))

    request = node.mark(5, topic="Дроби " * 30).SerializeToString()
    index = append(request).index
    count.expect("a packed entry is the same entry as the plain one",
                 index == node.last_index() == append(request, grpc.Compression.NoCompression).index)
    large = request + bytes(APPEND_MAX)
    assert len(gzip.compress(large)) < APPEND_MAX // 100
    count.expect_refused("the limit holds after unpacking", grpc.StatusCode.RESOURCE_EXHAUSTED,
                         f"larger than {APPEND_MAX} bytes", refused(append, large))
    count.expect_refused("another compression is named", grpc.StatusCode.UNIMPLEMENTED, "gzip",
                         refused(append, request, grpc.Compression.Deflate))


def by_http1(count, node):
    tls = node.data / "tls"

    def post(protocols, who):
        context = ssl.create_default_context(cafile=tls / "ca.pem")
        if who:
            context.load_cert_chain(tls / f"{who}.pem", tls / f"{who}.key")
        if protocols:
            context.set_alpn_protocols(protocols)
        connection = http.client.HTTPSConnection("127.0.0.1", node.port, context=context, timeout=WAIT_S)
        try:
            connection.request("POST", STATUS, "{}", {"Content-Type": "application/json"})
            answer = connection.getresponse()
            return answer.status, answer.read().decode()
        except OSError as error:
            return None, str(error)

    for protocols in (["http/1.1"], []):
        status, text = post(protocols, "frontend")
        count.expect(f"HTTP/1.1 with the ALPN {protocols} gets a sentence",
                     status == 505 and SENTENCE in text and text.endswith(".\n"), status, text)
    count.expect("but not without a certificate", post(["http/1.1"], None)[0] is None)


def keys(count, node):
    tls = node.data / "tls"
    # log.key is no key of TLS. It has the form of a signed note's key.
    for key in sorted(set(tls.glob("*.key")) - {tls / "log.key"}):
        # `openssl pkcs8` reads no other form.
        read = subprocess.run(["openssl", "pkcs8", "-nocrypt", "-in", key], capture_output=True, check=False)
        count.expect(f"{key.name} is PKCS#8", read.returncode == 0, read.stderr)
    old = subprocess.run(["openssl", "ec", "-in", tls / "operator.key"], capture_output=True, check=True).stdout
    assert b"BEGIN EC PRIVATE KEY" in old
    (tls / "operator.key").write_bytes(old)
    said = subprocess.run(["zhurnalctl", "--tls", tls, "--endpoint", f"127.0.0.1:{node.port}", "member", "list"],
                          capture_output=True, text=True, check=False)
    count.expect("a key in the form of SEC 1 is read too", said.returncode == 0, said.stderr)


def main():
    skip_without_package("@bufbuild/buf")
    count = Count()
    with tempfile.TemporaryDirectory() as here, Node(pathlib.Path(here) / "node") as node:
        by_buf(count, node)
        by_reflection(count, node, here)
        packed(count, node)
        by_http1(count, node)
        keys(count, node)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
