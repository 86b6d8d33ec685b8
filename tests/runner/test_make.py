"""What make would install and print in a clean clone, which tests it chooses, and how many jobs it runs."""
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


def groups_in(commands):
    return set(" ".join(re.findall(r"^deploy/deps(.*)", commands, re.M)).split()) - {"--"}


def tests_in(commands):
    """As folder/name, without an ending."""
    return set(re.findall(r"tests/(\w+/test_\w+)", re.search(r"tests/run .*", commands)[0]))


count = Count()
for goal in "demo", "run":
    commands = run_make("--dry-run", goal)
    groups = groups_in(commands)
    count.expect(f"make {goal} installs only what the programs need", groups == {"build"}, groups)
    lines = re.findall(r"^printf '  %.*", commands, re.M)
    count.expect("it prints a line for each library and program, and no other",
                 lines and all(re.search(r"/(lib\w+\.a|zhurnal[\w-]+)$", line) for line in lines), lines)

EVERY_TEST = {f"{path.parent.name}/{path.stem}" for path in ROOT.glob("tests/*/test_*")}
quick, system, long = (run_make("--dry-run", "test", *words) for words in ([], ["TIERS=system"], ["TIERS=long"]))
count.expect("make test needs neither npm nor Go", groups_in(quick) == {"build", "test"} and "npm ci" not in quick)
count.expect("the tier system installs them, and a browser", groups_in(system) >= {"node", "go", "browser"})
for name, groups in ("portal/test_portal", {"build", "test"}), ("portal/test_queue", {"build", "test", "node"}):
    commands = run_make("--dry-run", "test", f"T={name}")
    count.expect(f"{name} installs only what it needs", groups_in(commands) == groups and "npm ci" not in commands)
tiers = [tests_in(commands) for commands in (quick, system, long)]
count.expect("each test is in a tier", set().union(*tiers) == EVERY_TEST, set().union(*tiers) ^ EVERY_TEST)
twice = {name for name in EVERY_TEST if sum(name in tier for tier in tiers) > 1}
SHORTENED_BY = {"node/test_simulation": "ZHURNAL_SIM_LIVES", "journal/test_every_event": "ZHURNAL_WALK_REPORTS",
                "journal/test_ended_rights": "ZHURNAL_WALK_REPORTS", "journal/test_timetable_random": "ZHURNAL_SHAPES",
                "journal/test_days_random": "ZHURNAL_SHAPES", "journal/test_new_fields": "ZHURNAL_WALK_REPORTS"}
count.expect("a test is in two only if the quick tier shortens it, and the long tier does not",
             twice == set(SHORTENED_BY) and all(name in quick and name not in long for name in SHORTENED_BY.values()),
             twice)
chosen = run_make("--dry-run", "test", "T=test_simulation process/test_memory")
count.expect("T reaches a later tier, at full size", "ZHURNAL_SIM_LIVES" not in chosen and
             tests_in(chosen) == {"node/test_simulation", "process/test_memory"}, tests_in(chosen))
sanitized = tests_in(run_make("--dry-run", "asan"))
count.expect("make asan runs every tier without a browser",
             sanitized == {name for name in EVERY_TEST if not name.startswith("browser/")})
listed = {line.split(".")[0] for line in (ROOT / "tests/runner/threads.txt").read_text().splitlines()
          if line[:1].isalpha()}
left_out = re.search(r"LEFT_OUT='(.*)'", run_make("--dry-run", "tsan", "MAKE=:"))[1]
scripts = {name for name in EVERY_TEST if not (ROOT / f"tests/{name}.c").exists()}
count.expect("make tsan runs each script that exercises threads, and no other",
             listed <= EVERY_TEST and scripts - set(re.findall(r"tests/(\S+)\.", left_out)) == listed & scripts)
steps = run_make("--eval=steps: ; @echo $(ALL_STEPS)", "steps")
count.expect("make test-all takes every tier", steps.startswith("test test-system sanitize test TIERS=long "), steps)

cores = len(os.sched_getaffinity(0))
for words, jobs in ([], cores), (["-j1"], 1), (["clean"], 1):
    flags = run_make("--dry-run", "--eval=flags: ; echo $(filter -j%,$(MAKEFLAGS))", *words, "flags")
    count.expect(f"make {words} runs {jobs} at a time", (re.findall(r"echo -j(\d+)", flags) or ["1"]) == [str(jobs)])
sys.exit(count.end())
