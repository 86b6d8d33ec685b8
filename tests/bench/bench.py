"""Measures zhurnal, and etcd beside it on the same machine, and writes the report. `make bench` runs it.

    bench.py OUTPUT ROUNDS [PART...]

Each part keeps its result in OUTPUT, so parts can be measured one at a time. The report has all that are there."""
import functools
import json
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import time

import report
from clusters import Failure
from parts import FORMER_NAMES, LONG_PARTS, PARTS, Bench

ROOT = pathlib.Path(__file__).resolve().parents[2]
FULL_ROUNDS = 4
QUIET = 0.1  # The part of the processors that others may use.
STOPPING = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)


def say(*words):
    print(*words, flush=True)


def stop(*_):
    """The first signal is enough: others must not disturb the end."""
    for each in STOPPING:
        signal.signal(each, signal.SIG_IGN)
    raise KeyboardInterrupt


def machine():
    """What the figures depend on."""
    cpu = next((line.split(":")[1].strip() for line in open("/proc/cpuinfo", encoding="utf-8")
                if line.startswith("model name")), os.uname().machine)
    return f"{os.cpu_count()} × {cpu}, Linux {os.uname().release}"


def is_quiet():
    """Looks for a second how busy the processors are."""
    def times():
        with open("/proc/stat", encoding="utf-8") as stat:
            return [int(word) for word in stat.readline().split()[1:9]]
    before = times()
    time.sleep(1)
    spent = [after - each for after, each in zip(times(), before)]
    return 1 - (spent[3] + spent[4]) / sum(spent) < QUIET  # Idle, and waiting for the disk.


@functools.cache
def commit():
    """As it was before the report changed the documentation."""
    done = subprocess.run(["git", "describe", "--always", "--dirty"], capture_output=True, text=True, check=False)
    return done.stdout.strip() or "unknown"


def measure(output, rounds, name, quiet):
    home = output / "data"
    shutil.rmtree(home, ignore_errors=True)  # Of a run that was killed.
    home.mkdir(parents=True)
    begun = time.monotonic()
    try:
        result = (PARTS | LONG_PARTS)[name](Bench(home, rounds, say))
    finally:
        shutil.rmtree(home)
    result |= {"commit": commit(), "machine": machine(),
               "full": result.get("full", rounds >= FULL_ROUNDS), "quiet": quiet,
               "rounds": rounds, "seconds": round(time.monotonic() - begun)}
    (output / f"{name}.json").write_text(json.dumps(result, ensure_ascii=False, indent=1), encoding="utf-8")
    if name in LONG_PARTS:
        (output / f"{name}.md").write_text(report.section(name, result), encoding="utf-8")
        say(f"{report.section(name, result)}\n{output}/{name}.md")


def main():
    output, rounds = pathlib.Path(sys.argv[1]).resolve(), int(sys.argv[2])
    names = [FORMER_NAMES.get(name, name) for name in sys.argv[3:]] or list(PARTS)
    unknown = set(names) - set(PARTS | LONG_PARTS)
    if unknown or rounds < 1:
        sys.exit(f"bench: no such part: {' '.join(unknown)}. There are: {' '.join(PARTS | LONG_PARTS)}")
    for each in STOPPING:
        signal.signal(each, stop)
    quiet = is_quiet()
    if not quiet:
        say("Other programs use this machine: trust ratios only.")
    try:
        for name in names:
            say(f"\n{name}")
            measure(output, rounds, name, quiet)
            report.write(output, list(PARTS), ROOT / "docs")
    except (Failure, subprocess.TimeoutExpired) as failure:
        sys.exit(f"bench: {name}: {failure}")
    except KeyboardInterrupt:
        sys.exit("bench: stopped")
    say(f"\n{output}/report.md")


main()
