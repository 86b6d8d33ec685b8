"""How pip builds the package: it generates the code and the types of the contract, and lets setuptools pack them.

`python3 build_backend.py FOLDER` only writes the generated files, for the lint.
"""
import ast
import contextlib
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
from typing import Any

HERE = pathlib.Path(__file__).resolve().parent
# A clone has the contract at its top. In a copy of the examples it stands beside this folder.
PLACES = [HERE / "../../../../proto", HERE / "../proto"]
TOOLS = {"protoc": "protobuf-compiler", "grpc_python_plugin": "protobuf-compiler-grpc"}
GIVEN_BY_READ = ("self", "actor", "school", "min_index")


def find_contract() -> pathlib.Path:
    for place in PLACES:
        if (place / "zhurnal/v1").is_dir():
            return place.resolve()
    sys.exit("The contract is missing. Install this folder from within a clone of zhurnal, or install the wheel")


def generate_code(contract: pathlib.Path, out: pathlib.Path) -> None:
    if missing := [tool for tool in TOOLS if not shutil.which(tool)]:
        sys.exit(f"The build needs {' and '.join(missing)}. Install the wheel instead, or on Debian run:\n"
                 f"apt install {' '.join(TOOLS[tool] for tool in missing)}")
    plugin = f"--plugin=protoc-gen-grpc_python={shutil.which('grpc_python_plugin')}"
    for folder in "zhurnal/v1", "google/rpc":
        options = ["--pyi_out=.", "--grpc_python_out=.", plugin] if folder == "zhurnal/v1" else []
        files = sorted(str(file) for file in contract.glob(f"{folder}/*.proto"))
        command = ["protoc", f"-I{contract}", "--python_out=.", *options, *files]
        if subprocess.run(command, cwd=out).returncode:
            sys.exit("protoc has failed. The build needs its version 3.21 or newer")
    # The name google.rpc belongs to another package, and two packages must not install the same files.
    (out / "google/rpc").rename(out / "zhurnal/google_rpc")
    (out / "google").rmdir()


def read_overloads(contract: pathlib.Path, stubs: list[pathlib.Path]) -> str:
    """The types of read(). Each method takes the fields of its request, as protoc has typed them in the constructor."""
    classes = {each.name: each for stub in stubs for each in ast.parse(stub.read_bytes()).body
               if isinstance(each, ast.ClassDef)}
    service = (contract / "zhurnal/v1/journal.proto").read_text(encoding="utf-8")
    lines = ["from typing import Iterable as _Iterable, Mapping as _Mapping, Optional as _Optional, Union as _Union",
             "from typing import Literal, Protocol, overload"]
    for stub in stubs:
        lines += [f"from zhurnal.v1 import {stub.stem} as _{stub.stem}", f"from zhurnal.v1.{stub.stem} import *"]
    for protocol, keyword in ("Read", "def"), ("AsyncRead", "async def"):
        lines.append(f"class {protocol}(Protocol):")
        for method, request, response in re.findall(r"rpc (?!Append\()(\w+)\((\w+)\)\s+returns \((\w+)\)", service):
            [constructor] = [each for each in classes[request].body if isinstance(each, ast.FunctionDef)]
            fields = [f"{ast.unparse(each)} = ..." for each in constructor.args.args if each.arg not in GIVEN_BY_READ]
            parameters = ", ".join(["self", f"method: Literal['{method}']", *(["*"] if fields else []), *fields])
            lines += ["    @overload", f"    {keyword} __call__({parameters}) -> {response}: ..."]
    return "\n".join(lines) + "\n"


def generate(out: pathlib.Path) -> None:
    contract, package = find_contract(), out / "zhurnal/v1"
    generate_code(contract, out)
    stubs = sorted(package.glob("*_pb2.pyi"))
    (package / "read_types.pyi").write_text(read_overloads(contract, stubs))
    shutil.copyfile(HERE / "protobuf_types.pyi", package / "protobuf_types.pyi")
    for stub in stubs:
        stub.write_text(re.sub(r"from google\.protobuf\S* import (message|containers) as",
                               "from zhurnal.v1 import protobuf_types as", stub.read_text()))
    (package / "py.typed").touch()


def build_wheel(wheel_directory: str, config_settings: Any = None, metadata_directory: str | None = None) -> str:
    """It works in a temporary folder, so nothing generated stays among the sources."""
    try:
        from setuptools import build_meta
    except ImportError:
        sys.exit("The build needs setuptools. Leave out --no-build-isolation, or install python3-setuptools")
    destination = str(pathlib.Path(wheel_directory).resolve())
    with tempfile.TemporaryDirectory() as work, contextlib.chdir(work):
        generate(pathlib.Path(work))
        shutil.copytree(HERE / "client", "zhurnal/client")
        pathlib.Path("zhurnal/client/py.typed").touch()
        for name in "pyproject.toml", "README.md":
            shutil.copyfile(HERE / name, name)
        return str(build_meta.build_wheel(destination, config_settings))


if __name__ == "__main__":
    generate(pathlib.Path(sys.argv[1]))
