#!/usr/bin/env python3
"""Puts known bugs back, one at a time, and counts the lives until the simulation finds each.

    tests/plants/run.py [--lives N] [WORDS OF A NAME | TABLE.txt]
    tests/plants/run.py --check     only checks that each plant still fits the sources

The tables of plants are the files *.txt beside this one. The project is copied and built elsewhere, so the sources stay as
they are. Exits with 1 if a bug is not found, or if a line of the table no longer stands in the
sources."""
import glob
import os
import re
import shutil
import subprocess
import sys
import tempfile

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
TEST = "build/debug/tests/node/test_simulation"
LIVES = 20000


class Plant:
    def __init__(self, name, table):
        self.name = name
        self.table = table
        self.file = self.tests = ""
        self.old = []
        self.new = []


def read_plants():
    plants = []
    for path in sorted(glob.glob(os.path.join(ROOT, "tests/plants/*.txt"))):
        with open(path, encoding="utf-8") as table:
            lines = table.read().splitlines()
        for line in lines:
            if line.startswith("= "):
                plants.append(Plant(line[2:], os.path.basename(path)))
            elif line.startswith("@ "):
                plants[-1].file, plants[-1].tests = line[2:].split()
            elif line.startswith("-"):
                plants[-1].old.append(line[1:])
            elif line.startswith("+"):
                plants[-1].new.append(line[1:])
    return plants


def build(folder, program):
    made = subprocess.run(["make", "-j2", "DEPS=none", program], cwd=folder, capture_output=True, text=True)
    if made.returncode != 0:
        sys.exit(made.stdout + made.stderr)


def lives_until_found(folder, tests, lives):
    """Returns how many lives it took, and what was found; or None."""
    env = dict(os.environ, ZHURNAL_CASE=tests, SIM_STOP="1", ZHURNAL_SIM_LIVES=str(lives))
    run = subprocess.run([TEST], cwd=folder, env=env, capture_output=True, text=True)
    found = re.search(r"SIM_SEED=(\d+) [^:]*: (.*)", run.stdout + run.stderr)
    died = re.search(r"Assertion (.*) failed", run.stderr)
    return (int(found[1]), died[0] if died else found[2]) if found else None


def failing_case(folder, program):
    """Returns the program's name and its first case that fails; or None."""
    run = subprocess.run([program], cwd=folder, capture_output=True, text=True, errors="replace")
    failed = re.search(r"\[  FAILED  \] (\w+)", run.stdout) or re.search(r"(?s).*\[ RUN      \] (\w+)", run.stdout)
    return (os.path.basename(program), failed[1]) if run.returncode != 0 and failed else None


def find(plant, folder, lives):
    if "/" in plant.tests:
        build(folder, f"build/debug/{plant.tests}")
        return failing_case(folder, f"build/debug/{plant.tests}")
    build(folder, TEST)
    found = lives_until_found(folder, plant.tests, lives)
    return found and (f"life {found[0]}", found[1])


def contents(plant, folder):
    """Returns the contents of the plant's file without the bug, and with it."""
    with open(os.path.join(folder, plant.file), encoding="utf-8") as source:
        before = source.read()
    old = "".join(line + "\n" for line in plant.old)
    if before.count(old) != 1:
        sys.exit(f"{plant.name}: these lines do not stand once in {plant.file}:\n{old}")
    return before, before.replace(old, "".join(line + "\n" for line in plant.new))


def write(plant, folder, text):
    with open(os.path.join(folder, plant.file), "w", encoding="utf-8") as source:
        source.write(text)


def main():
    words = sys.argv[1:]
    if words == ["--check"]:
        for plant in read_plants():
            contents(plant, ROOT)
        return 0
    lives = LIVES
    if words[:1] == ["--lives"]:
        lives = int(words[1])
        words = words[2:]
    wanted = " ".join(words)
    missed = 0
    with tempfile.TemporaryDirectory() as folder:
        shutil.copytree(ROOT, folder, symlinks=True, dirs_exist_ok=True,
                        ignore=lambda parent, _: [".git", "build"] if parent == ROOT else [])
        print("| Known bug | Found in | As |\n|---|---|---|", flush=True)
        for plant in read_plants():
            if wanted not in plant.name and wanted != plant.table:
                continue
            before, planted = contents(plant, folder)
            write(plant, folder, planted)
            found = find(plant, folder, lives)
            missed += found is None
            print(f"| {plant.name} | {found[0]} | {found[1]} |" if found
                  else f"| {plant.name} | NOT FOUND | |", flush=True)
            write(plant, folder, before)
    return 1 if missed else 0


if __name__ == "__main__":
    sys.exit(main())
