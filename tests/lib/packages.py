"""Lets a test call either client package in the same words, through tests/interop/driver.py and driver.mjs."""
import json
import os
import pathlib
import shutil
import subprocess
import threading

from alone import ROOT
from waits import PATIENCE_S

EXAMPLES = "docs/api/examples"
INTERPRETERS = {"py": "/usr/bin/python3", "js": "node"}


def lay_out(folder, commit=None):
    """The examples and their packages, as the tutorial sets them up: those of this tree, or of a commit."""
    source = ROOT
    if commit:
        source = folder.with_suffix(".source")
        source.mkdir()
        archive = subprocess.check_output(["git", "-C", ROOT, "archive", commit, EXAMPLES, "proto"])
        subprocess.run(["tar", "-xC", source], input=archive, check=True)
    shutil.copytree(source / EXAMPLES, folder)
    (folder / "proto").symlink_to(source / "proto")
    (folder / "node_modules").mkdir()
    for package in *pathlib.Path(os.environ["NODE_PATH"]).iterdir(), folder / "zhurnal-client":
        (folder / "node_modules" / package.name).symlink_to(package)
    subprocess.run("protoc -Iproto --python_out=. proto/zhurnal/v1/*.proto proto/google/rpc/*.proto",
                   shell=True, cwd=folder, check=True)
    for name in "interop/driver.py", "lib/grpc_workaround.py":
        shutil.copy(ROOT / "tests" / name, folder)
    shutil.copy(ROOT / "tests/interop/driver.mjs", folder / "driver.js")
    return folder


class Driver:
    """A process with one package. A method calls the driver's function of that name. A Failure comes back as a dict."""

    def __init__(self, folder, ending):
        self.process = subprocess.Popen([INTERPRETERS[ending], folder / f"driver.{ending}"], text=True,
                                        stdin=subprocess.PIPE, stdout=subprocess.PIPE)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.process.kill()
        self.process.wait()

    def __getattr__(self, name):
        def ask(*arguments):
            print(json.dumps([name, *arguments], default=str), file=self.process.stdin, flush=True)
            alarm = threading.Timer(PATIENCE_S, self.process.kill)
            alarm.start()
            line = self.process.stdout.readline()
            alarm.cancel()
            assert line, f"{self.process.args} has not answered {name}"
            return json.loads(line)
        return ask
