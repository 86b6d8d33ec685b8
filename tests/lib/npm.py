"""The packages of tests/interop/package.json. A machine that cannot reach npm's registry lacks them."""
import os
import pathlib
import shutil
import sys

SKIPPED = 77


def skip_without_package(name):
    """Ends the test as skipped, unless Node.js and this package are there. CI does not allow this skip."""
    if shutil.which("node") is None or not pathlib.Path(os.environ.get("NODE_PATH", ""), name).is_dir():
        print(f"Node.js or the npm package {name} is missing. To see why, run: make build/npm/installed")
        sys.exit(SKIPPED)
