"""What make would install and print in a clean clone, and how many jobs it runs."""
import os
import pathlib
import re
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/lib"))
from paired import Count  # noqa: E402


def run_make(*words):
    return subprocess.check_output(["make", f"O={tempfile.mkdtemp()}", *words], cwd=ROOT, text=True,
                                   env={"PATH": os.environ["PATH"]})


count = Count()
for goal in "demo", "run":
    commands = run_make("--dry-run", goal)
    groups = set(" ".join(re.findall(r"^deploy/deps(.*)", commands, re.M)).split()) - {"--"}
    count.expect(f"make {goal} installs only what the programs need", groups == {"build"}, groups)
    lines = re.findall(r"^printf '  %.*", commands, re.M)
    count.expect("it prints a line for each library and program, and no other",
                 lines and all(re.search(r"/(lib\w+\.a|zhurnal[\w-]+)$", line) for line in lines), lines)
cores = len(os.sched_getaffinity(0))
for words, jobs in ([], cores), (["-j1"], 1), (["clean"], 1):
    flags = run_make("--dry-run", "--eval=flags: ; echo $(filter -j%,$(MAKEFLAGS))", *words, "flags")
    count.expect(f"make {words} runs {jobs} at a time", (re.findall(r"echo -j(\d+)", flags) or ["1"]) == [str(jobs)])
sys.exit(count.end())
