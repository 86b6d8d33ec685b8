"""Runs browser_rules.js, which tests the portal's own time limits and means without a browser."""
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent

if shutil.which("node") is None:
    sys.exit("Node.js is missing. Install it with: deploy/deps node")

with tempfile.TemporaryDirectory() as web:
    # The portal serves its own scripts and the generated ones as one tree.
    for tree in (HERE.parents[1] / "portal" / "web", pathlib.Path(os.environ["ZHURNAL_BUILD"]).parent / "gen" / "web"):
        if tree.exists():
            shutil.copytree(tree, web, dirs_exist_ok=True)
    (pathlib.Path(web) / "package.json").write_text('{"type": "module"}')
    result = subprocess.run(["node", HERE / "browser_rules.js", web], timeout=120)
sys.exit(result.returncode)
