"""pip and npm build and install the client packages from their folders and from a git URL, by the commands of the
READMEs. npm's registry is a mock on loopback. test_clients.py runs programs with the built packages."""
import contextlib
import functools
import http.server
import io
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
import threading
import urllib.parse

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from developer import PIP_INSTALL, VENV, Folder  # noqa: E402
from npm import skip_without_package  # noqa: E402
from paired import Count  # noqa: E402

ROOT = pathlib.Path(__file__).resolve().parents[2]
PYTHON, NODE = "docs/api/examples/zhurnal", "docs/api/examples/zhurnal-client"
PIP_BUILD = f"{PIP_INSTALL} --no-build-isolation"
PYTHON_PROGRAM = """
import pathlib
from zhurnal.client import encode
from zhurnal.v1 import journal_pb2_grpc
print(encode("Mark", number=5).hex(), pathlib.Path(journal_pb2_grpc.__file__).with_name("read_types.pyi").exists())
"""
NODE_PROGRAM = """
import fs from 'node:fs';
import {encode} from 'zhurnal-client';
import {Role} from 'zhurnal-client/types/Role';
console.log(encode('Actor', {role: Role.ROLE_SYSTEM}).at(-1), fs.existsSync('node_modules/zhurnal-client/index.d.ts'));
"""


@functools.cache
def packed(name):
    data = io.BytesIO()
    with tarfile.open(fileobj=data, mode="w:gz", compresslevel=1) as tarball:
        tarball.add(pathlib.Path(os.environ["NODE_PATH"], name), "package")
    return data.getvalue()


class Registry(http.server.BaseHTTPRequestHandler):
    """It has the packages of tests/interop/package.json."""

    def do_GET(self):
        name, _, file = urllib.parse.unquote(self.path[1:]).partition("/-/")
        description = pathlib.Path(os.environ["NODE_PATH"], name, "package.json")
        if not description.exists():
            return self.send_error(404)
        about = json.loads(description.read_bytes())
        about["dist"] = {"tarball": f"http://{self.headers['Host']}/{name}/-/package.tgz"}
        versions = {"name": name, "dist-tags": {"latest": about["version"]}, "versions": {about["version"]: about}}
        self.send_response(200)
        self.end_headers()
        self.wfile.write(packed(name) if file else json.dumps(versions).encode())

    def log_message(self, *_):
        pass


@contextlib.contextmanager
def registry(here):
    """Yields the variables that lead npm to it, and keep it from the machine's own settings."""
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Registry) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        options = dict(registry=f"http://127.0.0.1:{server.server_port}", noproxy="127.0.0.1", audit="false",
                       update_notifier="false", cache=str(here / "npm-cache"), userconfig=str(here / "npmrc"))
        yield {name: value for option, value in options.items()
               for name in (f"npm_config_{option}", f"NPM_CONFIG_{option.upper()}")}
        server.shutdown()


def git(folder, *words):
    return subprocess.check_output(["git", "-c", "user.name=Test", "-c", "user.email=test@example.org", *words],
                                   cwd=folder, text=True).strip()


def make_repository(path):
    """It has the files of the checkout as they are now, committed or not."""
    for name in git(ROOT, "ls-files", "-co", "--exclude-standard", "docs/api", "proto", ".gitignore").splitlines():
        (path / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(ROOT / name, path / name)
    for words in ["init", "--quiet"], ["add", "."], ["commit", "--quiet", "--message=All"]:
        git(path, *words)
    return path


def command(package, words, clone):
    """The command of the package's README that has these words."""
    readme = (ROOT / package / "README.md").read_text()
    [line] = re.findall(rf"(?:`|^    )([^`\n]*{words}[^`\n]*)", readme, re.MULTILINE)
    line = line.replace("HASH", git(clone, "rev-parse", "HEAD")).replace("URL", f"file://{clone}")
    return line.replace("CLONE", str(clone)).replace("pip install", PIP_BUILD)


def try_pip(new_folder, clone):
    for name, words in ("folder", "CLONE"), ("git", "subdirectory="):
        folder = new_folder(f"pip-{name}")
        folder.run("pip installs it", f"{VENV}\n{command(PYTHON, words, clone)}")
        folder.write("program.py", PYTHON_PROGRAM)
        folder.run("it has the contract and its types", "venv/bin/python program.py", "1005 True")
    folder.run("without protoc, the error says what to install", f"PATH=/nowhere {PIP_BUILD} {clone / PYTHON}",
               "apt install protobuf-compiler protobuf-compiler-grpc", fails=True)
    folder.run("the folder alone is refused", f"cp -r {clone / PYTHON} . && {PIP_BUILD} ./zhurnal",
               "The contract is missing", fails=True)


def try_npm(new_folder, clone):
    def new_project(name):
        folder = new_folder(f"npm-{name}")
        folder.write("package.json", '{"type": "module"}')
        folder.write("program.js", NODE_PROGRAM)
        return folder

    from_folder = command(NODE, "CLONE", clone)
    folder = new_project("errors")
    folder.run("without TypeScript, the error says what is needed", f"{from_folder} --offline",
               "The build needs typescript", fails=True)
    folder.run("the folder alone is refused", f"cp -r {clone / NODE} . && npm install ./zhurnal-client",
               "The contract is missing", fails=True)
    # The second way meets what the first has generated in its clone.
    ways = {"clone": command(NODE, "git clone", clone),
            "folder": f"npm install --install-links ../npm-clone/zhurnal/{NODE}"}
    version = subprocess.check_output(["npm", "--version"], text=True)
    if [int(number) for number in version.split(".")[:2]] >= [11, 19]:
        ways["git"] = command(NODE, "::path:", clone)
    for name, line in ways.items():
        folder = new_project(name)
        folder.run("npm installs it", line)
        folder.run("it has the contract and its types", "node program.js", "11 true")


def main():
    skip_without_package("typescript")
    count = Count()
    with tempfile.TemporaryDirectory() as here, registry(here := pathlib.Path(here)) as settings:
        clone = make_repository(here / "repository")
        for trial in try_pip, try_npm:
            trial(lambda name: Folder(here / name, count, settings), clone)
        changed = git(clone, "status", "--short") + git(here / "npm-clone/zhurnal", "status", "--short")
        count.expect("git sees no change in the clones", not changed, changed)
    return count.end()


sys.exit(main())
