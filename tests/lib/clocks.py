"""Programs whose wall clock a test has moved, with libfaketime.

Tests never start the program `faketime`, and never load its library alone: tests/process/own_clock.c says why."""
import glob
import subprocess
import time

from preloads import preload

# The value for LD_PRELOAD, or nothing without the package faketime. It does not go with a sanitizer.
PRELOAD = "".join(preload("own_clock.so", path) for path in glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")[:1])
SINCE_2020_S = int(time.time()) - 1577836800


def wrong(offset):
    """What to add to a program's environment. The offset is such as +90 (seconds), +2h, -30d or +50y."""
    return {"LD_PRELOAD": PRELOAD, "FAKETIME": offset, "FAKETIME_DONT_FAKE_MONOTONIC": "1"}


def moved(offset):
    """The same, but for a node this time has really passed."""
    return {**wrong(offset), "TIME_PASSES": "0"}


def at(moment):
    """The same for a time in seconds since 1970, which may be in the past."""
    return {**wrong(f"{int(moment - time.time()):+}"), "TIME_PASSES": str(SINCE_2020_S)}


def prefix(offset):
    """The words that start a command with a moved clock."""
    return ["env", *(f"{name}={value}" for name, value in moved(offset).items())]


def can_move():
    """Whether the programs of this build start with a moved clock."""
    return PRELOAD and subprocess.run([*prefix("+1"), "zhurnald", "--version"], capture_output=True).returncode == 0
