"""Counts the instructions of the pay sheet, the school's day and diaries in two builds. `make bench-reads` runs it.

    read_instructions.py OWN OTHER

Both are the program of counted_reads.c."""
import pathlib
import re
import subprocess
import sys
import tempfile

READS = {"counted_pay": "The pay sheet of a month", "counted_day": "GetTimetable of the whole school for one day",
         "counted_diary": "GetDiary of a week, for some pupils of each class"}


def count(program: str) -> tuple[str, dict[str, int]]:
    """Returns what the program has read, and the instructions of each function of READS."""
    with tempfile.TemporaryDirectory() as directory:
        profile = pathlib.Path(directory) / "profile"
        done = subprocess.run(["valgrind", "--tool=callgrind", "--collect-atstart=no", "--toggle-collect=counted_*",
                               f"--callgrind-out-file={profile}", program], capture_output=True, text=True, check=False)
        if done.returncode != 0:
            sys.exit(f"bench: {program} has failed:\n{done.stdout}{done.stderr}")
        table = subprocess.run(["callgrind_annotate", "--auto=no", "--inclusive=yes", "--threshold=100", profile],
                               capture_output=True, text=True, check=True)
    rows = re.findall(rf"(?m)^ *([\d,]+) .*:({'|'.join(READS)})\b", table.stdout)
    # The largest row of a function comes first. The others count its lines in single files.
    return done.stdout.strip(), {name: int(number.replace(",", "")) for number, name in reversed(rows)}


def main() -> None:
    (own_work, own), (other_work, other) = count(sys.argv[1]), count(sys.argv[2])
    if own_work != other_work:
        sys.exit(f"bench: this tree has read {own_work}, and the other one {other_work}. "
                 "Put what is new in tests/lib/school/ behind an option.")
    print(f"{own_work}\n\n| Millions of instructions | Ratio (this tree : the other one) |\n|---|---|")
    for name, title in READS.items():
        print(f"| {title} | **{own[name] / other[name]:.2f}** ({own[name] / 1e6:,.1f} : {other[name] / 1e6:,.1f}) |")


main()
