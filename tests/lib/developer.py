"""The folder of a developer who uses the client packages."""
import os
import subprocess

from waits import PATIENCE_S

VENV = "/usr/bin/python3 -m venv --system-site-packages --without-pip venv"
PIP_INSTALL = "venv/bin/python -m pip install --no-index --no-cache-dir"


class Folder:
    """Nothing in its environment leads to the modules of the checkout."""

    def __init__(self, path, count, settings):
        self.path, self.count = path, count
        self.env = {name: value for name, value in os.environ.items() if name not in ("NODE_PATH", "PYTHONPATH")}
        self.env.update(settings)
        path.mkdir()

    def run(self, name, line, words="", fails=False):
        done = subprocess.run(["sh", "-ec", line], cwd=self.path, env=self.env, text=True, timeout=3 * PATIENCE_S,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        good = bool(done.returncode) == fails and words in done.stdout
        self.count.expect(f"{self.path.name}: {name}", good, *(() if good else (done.stdout,)))

    def write(self, name, text):
        (self.path / name).write_text(text, encoding="utf-8")
