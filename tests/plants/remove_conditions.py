#!/usr/bin/env python3
"""Removes the conditions of rights and locks from journal/events/, one at a time, and lists those that no test misses.

`make rule-plants` builds the programs with the switches of conditions.py, and runs this script. Each program runs once,
to note in which cases each condition has another value than its replacement. Then only those cases run without it,
the fastest first.

Exits with 1 if a removal is neither found nor listed in harmless.list, if that list is out of date, or if the time
ends."""
import argparse
import collections
import dataclasses
import functools
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import time

from conditions import Condition, find_conditions

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[1]
MINUTES_MAX = 120
WHOLE_PROGRAM = "*"


@dataclasses.dataclass(frozen=True, order=True)
class Case:
    seconds: float
    program: str
    name: str


def run_case(case: Case, without: int | None) -> subprocess.CompletedProcess[str] | None:
    """Returns None if the case does not end. With the number 0, no condition is removed."""
    memory = "/dev/shm" if os.access("/dev/shm", os.W_OK) else None
    with tempfile.TemporaryDirectory(dir=memory) as folder:
        env = dict(os.environ, TMPDIR=folder, ZHURNAL_MEMORY=folder, ZHURNAL_CASE=f"{case.name}*")
        if without is not None:
            env["ZHURNAL_WITHOUT"] = str(without)
        try:
            return subprocess.run([case.program], cwd=ROOT, env=env, capture_output=True, text=True, errors="replace",
                                  timeout=60 + 50 * case.seconds)
        except subprocess.TimeoutExpired:
            return None


def note_cases(program: str, deciding: dict[int, set[Case]]) -> Case:
    """Adds each case of the program to the conditions that decide in it. Returns the program as one case."""
    run = run_case(Case(10, program, WHOLE_PROGRAM), None)
    if run is None or run.returncode != 0:
        sys.exit(f"{program} fails with all conditions in place. Repair that first\n{run.stderr if run else ''}")
    notes = re.split(r"^@case (\d+) (.+)$", run.stdout, flags=re.M)
    seconds = [int(clock) / 1e6 for clock in notes[1::3]]
    whole = Case(seconds[-1], program, WHOLE_PROGRAM)
    for start, end, name, output in zip(seconds, seconds[1:], notes[2::3], notes[3::3]):
        for number in re.findall(r"^@decides (\d+)$", output, re.M):
            deciding[int(number)].add(whole if name == WHOLE_PROGRAM else Case(end - start, program, name))
    return whole


@functools.cache
def passes_alone(case: Case) -> bool:
    run = run_case(case, 0)
    return run is not None and run.returncode == 0


def find_failure(condition: Condition, cases: list[Case], programs: dict[str, Case], deadline: float) -> str | None:
    for case in cases:
        if time.monotonic() > deadline:
            raise TimeoutError
        run = run_case(case, condition.number)
        if run is not None and run.returncode == 0:
            continue
        if passes_alone(case):
            is_crash = run is None or run.returncode < 0 or "failed with exception" in run.stdout + run.stderr
            return f"{'a crash' if is_crash else 'an assertion'} in {os.path.basename(case.program)} {case.name}"
        # This case builds on those before it.
        whole = programs[case.program]
        if case != whole and (failure := find_failure(condition, [whole], programs, deadline)):
            return failure
    return None


def cases_of(condition: Condition, deciding: dict[int, set[Case]]) -> list[Case]:
    if not condition.is_of_row:
        return sorted(deciding[condition.number])
    # The roles of a row are a value, which notes nothing. The names of their cases begin with that of the event.
    event = condition.function.removeprefix("event_").title().replace("_", "")
    return sorted({case for cases in deciding.values() for case in cases if case.name.startswith(f"{event}_")})


def read_names(path: pathlib.Path) -> set[str]:
    return {line for line in path.read_text(encoding="utf-8").splitlines() if line and not line.startswith("#")}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--minutes", type=int, default=MINUTES_MAX, help=f"the time limit, at most {MINUTES_MAX}")
    parser.add_argument("--only", default="", metavar="PATTERN", help="a regular expression for names of conditions")
    parser.add_argument("--all", action="store_true", help="also the conditions that check values")
    parser.add_argument("--verbose", action="store_true", help="also print which case has found each removal")
    parser.add_argument("programs", nargs="+", metavar="PROGRAM")
    options = parser.parse_args()
    if not 0 < options.minutes <= MINUTES_MAX:
        parser.error(f"--minutes takes a number from 1 to {MINUTES_MAX}")
    began = time.monotonic()
    conditions = [c for path in sorted(ROOT.glob("journal/events/*.c")) for c in find_conditions(path)]
    harmless = read_names(HERE / "harmless.list")
    outdated = harmless - {condition.name for condition in conditions}
    chosen = [c for c in conditions if (options.all or c.is_of_rights) and re.search(options.only, c.name)]
    deciding = collections.defaultdict[int, set[Case]](set)
    programs = {program: note_cases(program, deciding) for program in options.programs}
    counts = collections.Counter[str]()
    try:
        for condition in chosen:
            cases = cases_of(condition, deciding)
            failure = find_failure(condition, cases, programs, began + 60 * options.minutes)
            if failure and condition.name in harmless:
                outdated.add(condition.name)
            counts["found" if failure else "harmless" if condition.name in harmless else "missed"] += 1
            if failure and options.verbose:
                print(f"found by {failure}: {condition.name}", flush=True)
            elif not failure and condition.name not in harmless:
                print(f"NOT FOUND in {len(cases)} cases, line {condition.line}: {condition.name}", flush=True)
    except TimeoutError:
        print(f"The time has ended before {len(chosen) - counts.total()} conditions were tried. Use --only.")
    for name in sorted(outdated):
        print(f"Delete this line of harmless.list, because its condition is gone or a test misses it now: {name}")
    print(f"{counts.total()} conditions removed in {time.monotonic() - began:.0f} s: {counts['found']} found, "
          f"{counts['harmless']} harmless, {counts['missed']} not found")
    return int(bool(outdated) or counts["found"] + counts["harmless"] < len(chosen) or not chosen)


if __name__ == "__main__":
    sys.exit(main())
