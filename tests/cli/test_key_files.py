"""A command that creates a key flushes it with its name, and can be repeated after the disk was full."""
import os
import pathlib
import re
import resource
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from paired import Count  # noqa: E402
from preloads import preload  # noqa: E402

count = Count()
DISK = {**os.environ, "LD_PRELOAD": preload("interrupt.so"),
        "ASAN_OPTIONS": os.environ.get("ASAN_OPTIONS", "") + ":verify_asan_link_order=0"}


def run(command, where, full_at=0, **options):
    return subprocess.run(command.split(), cwd=where, env={**DISK, "FULL_AT": str(full_at)}, capture_output=True,
                          text=True, timeout=90, **options)


def refuse_writes():
    resource.setrlimit(resource.RLIMIT_FSIZE, (0, 0))


def check(top, command, *keys):
    where = pathlib.Path(tempfile.mkdtemp(dir=top)).resolve()
    flushed = re.findall(r"^flush (.*?)(?:\.new)?$", run(command, where).stderr, re.MULTILINE)
    for key in keys:
        path = where / key
        last = flushed.index(str(path)) + 1
        count.expect(f"{command}: {key} is private, and flushed with its name",
                     path.stat().st_mode & 0o777 == 0o600 and flushed[last:last + 1] == [str(path.parent)] and
                     str(where) in flushed, flushed)
    faults = {f"flush {at}": {"full_at": at} for at in range(1, last + 2)}
    # Python ignores SIGXFSZ. If the command does so too, its write fails.
    faults["a write"] = {"preexec_fn": refuse_writes, "restore_signals": False}
    for name, fault in faults.items():
        where = tempfile.mkdtemp(dir=top)
        first, second = run(command, where, **fault), run(command, where)
        count.expect(f"{command}: it can be repeated after {name} has failed",
                     (first.returncode, second.returncode) == (1, 0), first, second)


def check_older_keys_stay(top):
    run("zhurnalctl cert init --tls old", top)
    old = pathlib.Path(top, "old")
    for lost in (), ("ca.key", "ca.pem"):
        for name in lost:
            (old / name).unlink()
        before = {path: path.read_bytes() for path in old.iterdir()}
        result = run("zhurnalctl cert init --tls old", top)
        count.expect(f"a refused cert init leaves the {len(before)} files that were there",
                     result.returncode == 1 and before == {path: path.read_bytes() for path in old.iterdir()}, result)


with tempfile.TemporaryDirectory() as here:
    check(here, "zhurnalctl backup key backup.key", "backup.key")
    check(here, "zhurnal-portal init portal.key", "portal.key")
    check(here, "zhurnalctl cert init --tls ca", "ca/ca.key", "ca/log.key")
    run("zhurnalctl cert init --tls ca", here)
    check(here, "zhurnalctl cert issue --tls ../ca --operator anna --name anna --out new", "new/anna.key")
    check_older_keys_stay(here)
sys.exit(count.end())
