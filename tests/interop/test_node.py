"""Runs client.js, a standard gRPC client for Node.js, against a single zhurnald."""
import pathlib
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import ROOT, Node
from npm import skip_without_package  # noqa: E402

skip_without_package("@grpc/grpc-js")

with tempfile.TemporaryDirectory() as here, Node(pathlib.Path(here) / "node") as alone:
    client = pathlib.Path(__file__).with_name("client.js")
    command = ["node", client, f"127.0.0.1:{alone.port}", alone.data / "tls", str(alone.school), ROOT / "proto"]
    result = subprocess.run(command, timeout=120)
sys.exit(result.returncode)
