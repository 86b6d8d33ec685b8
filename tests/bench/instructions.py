"""Counts the instructions that apply a school year, in this tree and in the last release. `make bench-release` runs it.

    instructions.py OWN RELEASED

Both are the program replay_year of a release build. Each judges the year at its own highest feature level."""
import pathlib
import re
import subprocess
import sys
import tempfile
from typing import NamedTuple


class Replay(NamedTuple):
    year: str
    instructions: int
    of_hashes: int


def count_hashing(profile: pathlib.Path) -> int:
    """valgrind hides the processor's instructions for SHA-256, so the hashes weigh far more than they do in a node."""
    table = subprocess.run(["callgrind_annotate", "--auto=no", profile], capture_output=True, text=True, check=True)
    return sum(int(count.replace(",", "")) for count in re.findall(r"(?m)^ *([\d,]+) .*sha256_compress", table.stdout))


def replay(program: str) -> Replay:
    with tempfile.TemporaryDirectory() as directory:
        profile = pathlib.Path(directory) / "profile"
        done = subprocess.run(["valgrind", "--tool=callgrind", "--collect-atstart=no", "--toggle-collect=ledger_apply",
                               f"--callgrind-out-file={profile}", program], capture_output=True, text=True, check=False)
        year = re.search(r"\d+ entries and \d+ events", done.stdout)
        collected = re.search(r"Collected : ([1-9]\d*)", done.stderr)
        if done.returncode != 0 or year is None or collected is None:
            sys.exit(f"bench: {program} has failed, or has no function ledger_apply:\n{done.stdout}{done.stderr}")
        return Replay(year[0], int(collected[1]), count_hashing(profile))


def print_row(title: str, own: int, released: int) -> None:
    print(f"| {title} | **{own / released:.2f}** ({own / 1e6:,.0f} : {released / 1e6:,.0f}) |")


def main() -> None:
    own, released = replay(sys.argv[1]), replay(sys.argv[2])
    if own.year != released.year:
        sys.exit(f"bench: this tree's year has {own.year}, and the release's {released.year}. "
                 "Put what is new in tests/lib/school/ behind an option.")
    print(f"\n| Millions of instructions to apply {own.year} | Ratio (this tree : the release) |\n|---|---|")
    print_row("all", own.instructions, released.instructions)
    print_row("without SHA-256", own.instructions - own.of_hashes, released.instructions - released.of_hashes)


main()
