"""`make clients` builds two packages. Each is installed outside the checkout, without a network, and runs the program
of its README and the example. The examples' files of release 0.3.0 still work. test_examples.py has the faults."""
import contextlib
import datetime
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
import zipfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
import developer  # noqa: E402
from npm import skip_without_package  # noqa: E402
from paired import Count  # noqa: E402

ROOT = pathlib.Path(__file__).resolve().parents[2]
EXAMPLES = ROOT / "docs/api/examples"
BUILD = pathlib.Path(os.environ["ZHURNAL_BUILD"])
NPM_INSTALL = "npm install --offline --no-audit --no-fund --cache ../npm-cache"

OLD_PYTHON = """
import frontend
from frontend import (AGAIN, FRESH, KEEP_DAYS, MAX_AGE_MS, PATIENCE_S, REQUEST_MAX, SILENCE_S, Failure, Frontend,
                      details, encode, kind, save, sentence)
from receipt import COMMAND, GROUP, check_receipt, draft_of, get_receipt, is_signed, leaf_data, root_of, sha256
from zhurnal.v1 import journal_pb2
import lesson
assert lesson.Failure is Failure and lesson.main("show") == 0
frontend.PATIENCE_S = 0
assert lesson.main("show") == 1
"""
OLD_NODE = """
import {Failure, Frontend, decode, encode} from './frontend.js';
import {checkReceipt, getReceipt, leafData} from './receipt.js';
console.log(encode('Mark', {number: 5}).toString('hex'));
"""
OTHER_SERVICE = """
import {decode, encode} from 'zhurnal-client';
console.log(decode('RunReportRequest', encode('RunReportRequest', {school: 77})).school);
"""


class Folder(developer.Folder):
    def take_programs(self, readme, ending):
        """Returns the program of the README."""
        program = re.search(r"```\w+\n(.*?)```", readme, re.DOTALL)[1]
        self.write(f"first.{ending}", program)
        shutil.copy(EXAMPLES / f"lesson.{ending}", self.path)
        return program

    def take_modules(self):
        """They stand in for the registry. `npm install` deletes those that no package asks for."""
        shutil.copytree(os.environ["NODE_PATH"], self.path / "node_modules", symlinks=True,
                        ignore=shutil.ignore_patterns(".package-lock.json", "@bufbuild", "*-core", "typescript"))


def make_clients():
    said = subprocess.check_output(["make", "-s", "clients", "DEPS=none", f"O={BUILD.parent}"], cwd=ROOT, text=True,
                                   env={**os.environ, "MAKEFLAGS": ""})
    return [ROOT / line for line in said.splitlines()[-2:]]


@contextlib.contextmanager
def trial_school(here):
    """Yields the variables of a front end. It is noon at the school, so its day stays."""
    hours = 12 - datetime.datetime.now(datetime.timezone.utc).hour
    with subprocess.Popen(["sh", EXAMPLES / "trial.sh"], cwd=here, text=True, stdout=subprocess.PIPE,
                          env={**os.environ, "TZ": f"ZZZ{-hours:+}"}) as school:
        try:
            assert "trial/env" in school.stdout.readline()
            settings = subprocess.check_output(["sh", "-c", ". trial/env && env"], cwd=here, text=True)
            yield dict(re.findall(r"^(ZHURNAL_\w+)=(.*)", settings, re.MULTILINE))
        finally:
            school.terminate()


def try_wheel(folder, wheel):
    with zipfile.ZipFile(wheel) as packed:
        names = packed.namelist()
        about = packed.read(next(name for name in names if name.endswith("/METADATA"))).decode()
    folder.count.expect("the wheel has no licence, may not be published, and has no file of another package",
                        not re.search("^(Classifier: )?License", about, re.MULTILINE) and "Do Not Upload" in about
                        and all(name.startswith("zhurnal") for name in names))
    program = folder.take_programs(about, "py")
    folder.run("pip installs it", f"{developer.VENV}\n{developer.PIP_INSTALL} '{wheel}'")
    folder.run("the README's program gets a receipt", "venv/bin/python first.py", "tlog-proof")
    folder.run("the example needs only the package", "venv/bin/python lesson.py show", "1. Дроби")
    folder.write("twice.py", program.replace(".lessons) + 1", ".lessons)"))
    folder.run("it reads the details of a refusal", "venv/bin/python twice.py", "уже внесено", fails=True)
    folder.run("it has stubs", "venv/bin/python -c 'from zhurnal.v1.report_pb2_grpc import ReportServiceStub'")
    folder.write("typed.py", program + "frontend.answer(access.today)\n")
    folder.run("mypy finds the one wrong type", "/usr/bin/python3 -m mypy --python-executable venv/bin/python typed.py",
               'incompatible type "int"; expected "str"  [arg-type]\nFound 1 error', fails=True)


def try_tarball(folder, tarball):
    with tarfile.open(tarball) as packed:
        about = json.load(packed.extractfile("package/package.json"))
        program = folder.take_programs(packed.extractfile("package/README.md").read().decode(), "js")
    folder.count.expect("the tarball has no licence, and may not be published",
                        "license" not in about and about.get("private"))
    folder.take_modules()
    folder.write("package.json", '{"type": "module"}')
    folder.run("npm installs it", f"{NPM_INSTALL} '{tarball}'")
    folder.run("the README's program gets a receipt", "node first.js", "tlog-proof")
    folder.run("the example needs only the package", "node lesson.js show", "2. Дроби")
    folder.write("other.js", OTHER_SERVICE)
    folder.run("it knows the other services", "node other.js", "77")
    folder.write("typed.ts", program + "import type {Event} from 'zhurnal-client/types/Event';\n"
                 "// @ts-expect-error\nconst event: Event = {day: 'today'};\n"
                 "// @ts-expect-error\nfrontend.record([{lessonHold: {}}]);\n"
                 "// @ts-expect-error\nfrontend.read('GetPage', {from_day: today});\n"
                 "// @ts-expect-error\n(await frontend.read('GetAccess')).tomorrow;\n")
    folder.run("tsc finds each wrong type, and no other",
               f"'{os.environ['NODE_PATH']}/.bin/tsc' --strict --noEmit --module nodenext --lib es2023 typed.ts")


def try_old_files(folder):
    """With the commands of the tutorial of release 0.3.0."""
    folder.run("they need no wheel", f"cp -r '{EXAMPLES}'/* '{ROOT}/proto' .\n"
               "protoc -Iproto --python_out=. proto/zhurnal/v1/*.proto proto/google/rpc/*.proto")
    folder.write("old.py", OLD_PYTHON)
    folder.run("Python has the old names, and obeys a changed constant", "/usr/bin/python3 old.py", "2. Дроби")
    folder.take_modules()
    folder.write("old.js", OLD_NODE)
    folder.run("Node.js has the old names, without a new `npm install`", "node old.js", "1005")
    folder.run("the example needs no tarball", f"{NPM_INSTALL}\nnode lesson.js show", "2. Дроби")


def main():
    skip_without_package("typescript")
    count = Count()
    wheel, tarball = make_clients()
    release = re.search(r'zhurnal_version\[\] = "(.*?)"', (ROOT / "base/version.c").read_text())[1]
    count.expect("pyproject.toml and package.json have the version of base/version.c",
                 f"-{release}-" in wheel.name and tarball.name.endswith(f"-{release}.tgz"), wheel, tarball)
    with tempfile.TemporaryDirectory() as here, trial_school(here := pathlib.Path(here)) as settings:
        try_wheel(Folder(here / "wheel", count, settings), wheel)
        try_tarball(Folder(here / "tarball", count, settings), tarball)
        try_old_files(Folder(here / "old files", count, settings))
    return count.end()


sys.exit(main())
