#!/usr/bin/env python3
"""A district of real processes lives for years. An ordinary day follows each step, and on it all promises must hold.

ZHURNAL_SEED chooses the life, and ZHURNAL_ROUNDS says how often each kind of step comes. ZHURNAL_STEPS runs only the
steps of tests/lib/life/steps.py that it names, such as "erasure months replacement"."""
import atexit
import os
import pathlib
import shutil
import signal
import sys
import tempfile
from collections.abc import Callable

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from life import steps  # noqa: E402
from life.days import Life  # noqa: E402
from paired import run  # noqa: E402

SEED, ROUNDS = int(os.environ.get("ZHURNAL_SEED", 1)), int(os.environ.get("ZHURNAL_ROUNDS", 1))
LOG_LINES = 15


def plan_steps(life: Life) -> list[Callable[[Life], str]]:
    if names := os.environ.get("ZHURNAL_STEPS"):
        return [steps.found, *(getattr(steps, name) for name in names.split())]
    plan = [steps.found, steps.crowd, *steps.ROUND, steps.expiry]
    for _ in range(ROUNDS - 1):
        plan += [*life.dice.sample(steps.ROUND, len(steps.ROUND)), steps.expiry]
    return plan


def print_logs(life: Life) -> None:
    for log in sorted(life.district.here.glob("*/*.log")):
        print(f"---- {log}", *log.read_text(errors="replace").splitlines()[-LOG_LINES:], sep="\n")


def main(here: pathlib.Path) -> int:
    life = Life(here, SEED)
    if run("zhurnald", "--version").code != 0:
        print("a moved clock does not go with a sanitizer")
        return 77
    plan = plan_steps(life)
    print(f"seed {SEED}\nstep day        entries files read-days former-members")
    for number, step in enumerate(plan, 1):
        try:
            story = step(life)
            life.live_day()
        except Exception as error:
            print_logs(life)
            raise AssertionError(f"ZHURNAL_SEED={SEED} ZHURNAL_ROUNDS={ROUNDS} fails at step {number}, "
                                 f"{step.__name__}, on {life.clock.now():%F %R}") from error
        print(f"{number:4} {life.clock.today()} {len(life.school.entries):7} {len(life.promises.kept_files()):5} "
              f"{len(life.promises.kept_days()):9} {life.district.former_members:14}  {story}", flush=True)
    print(f"{len(plan)} passed, 0 failed")
    return 0


# What join starts leaves the test's process group, so only an orderly exit ends it. That needs the machines' files.
signal.signal(signal.SIGTERM, lambda *_: sys.exit(f"ZHURNAL_SEED={SEED} was stopped"))
directory = tempfile.mkdtemp()
atexit.register(shutil.rmtree, directory, ignore_errors=True)
sys.exit(main(pathlib.Path(directory)))
