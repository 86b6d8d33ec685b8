"""Programs whose wall clock a test has moved, with libfaketime.

Tests never start the program `faketime`, and never load its library alone: tests/process/own_clock.c says why."""
import glob
import subprocess

from preloads import preload

# The value for LD_PRELOAD, or nothing without the package faketime. It does not go with a sanitizer.
PRELOAD = "".join(preload("own_clock.so", path) for path in glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")[:1])


def moved(offset):
    """What to add to a program's environment. The offset is such as +90 (seconds), +2h, -30d or +50y."""
    return {"LD_PRELOAD": PRELOAD, "FAKETIME": offset, "FAKETIME_DONT_FAKE_MONOTONIC": "1"}


def prefix(offset):
    """The words that start a command with a moved clock."""
    return ["env", *(f"{name}={value}" for name, value in moved(offset).items())]


def can_move():
    """Whether the programs of this build start with a moved clock."""
    return PRELOAD and subprocess.run([*prefix("+1"), "zhurnald", "--version"], capture_output=True).returncode == 0
