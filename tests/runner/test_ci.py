""".ci/run and tests/run-steps, with a make that only notes its goals, and fails where the test says."""
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/lib"))
from paired import Count  # noqa: E402

MAKE = """goal=${!#}
[ "$CI" = true ] || exit 2
case $2 in VARIANT=*) sleep 0.2; echo "$*" >>built; exit 2 ;; esac
[ "$1" != O=build/later ] || cat built
if [ $goal = lint-c ]; then echo "$*"; else echo $goal >>goals; fi
[ $goal != sanitize ] || echo "sanitizers: $*"
[ $goal != test-on-13 ] || echo 'a/test_other 99.0 s 99.0 s of CPU  1 passed'
case $goal:$FAULT in
test:test) printf 'FAILED a/test_b: the sum\\n1 passed, 2 failed\\n'; exit 2 ;;
$FAULT:*) echo 'a.c:1: error: wrong'; exit 2 ;;
test* | sanitize:*) echo '3 passed, 0 failed' ;;
esac"""


def run_ci(fault, choice="exit 1", command=(".ci/run",)):
    here = pathlib.Path(tempfile.mkdtemp())
    for name, text in (("bin/make", MAKE), ("bin/chrt", ""), ("deploy/deps", ""), (".ci/to-analyze", choice),
                       (".ci/debian13", "make test-on-13"), (".ci/unsanitized", "a/test_slow\n\n# Why.\nb/test_long")):
        (here / name).parent.mkdir(exist_ok=True)
        (here / name).write_text(f"#!/bin/bash\n{text}\n")
        (here / name).chmod(0o755)
    for name in ".ci/run", "tests/runner/count.sh":
        (here / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(ROOT / name, here / name)
    ended = subprocess.run(command, cwd=here, text=True, stdout=subprocess.PIPE,
                           env={"PATH": f"{here}/bin:{os.environ['PATH']}", "FAULT": fault, "TMPDIR": here})
    return ended.returncode, (here / "goals").read_text().split(), ended.stdout.splitlines()


count = Count()
LEFT_OUT = "LEFT_OUT=tests/a/test_slow.c tests/b/test_long.c"
GOALS = ["lint-quick", "test-on-13", "test", "sanitize", "bench-programs", "test-packages"]
for fault, code, steps, last in (
        ("none", 0, 6, ["12 passed, 0 failed"]),
        ("lint-quick", 1, 1, ["== FAILED: make -k lint-quick", "a.c:1: error: wrong", "0 passed, 1 failed"]),
        ("test-on-13", 1, 2, ["== FAILED: .ci/debian13 sh -c make demo && make test", "a.c:1: error: wrong",
                              "0 passed, 1 failed"]),
        ("test", 1, 3, ["== FAILED: make TIERS=quick system LEFT_OUT=%.c test", "FAILED a/test_b: the sum",
                        "4 passed, 2 failed"]),
        ("sanitize", 1, 4, [f"== FAILED: make O=build/later {LEFT_OUT} sanitize", "a.c:1: error: wrong",
                            "6 passed, 1 failed"])):
    got, goals, lines = run_ci(fault)
    count.expect(f"the steps and the last lines with the fault {fault}",
                 (got, goals, lines[-len(last):]) == (code, GOALS[:steps], last), got, goals, lines)
lines = run_ci("none")[2]
BUILT = [f"O=build/later VARIANT=asan {LEFT_OUT} test-programs", "O=build/later VARIANT=release all"]
count.expect("two steps use what was built beside the tests, and wait for it",
             [line for line in lines if "VARIANT=" in line] == 2 * BUILT, lines)
for seconds in 0, 5000:
    got, goals, lines = run_ci("none", command=("env", f"SECONDS={seconds}", ".ci/run"))
    count.expect(f"after {seconds} s the run takes all steps, and the sanitizers leave out only the listed programs",
                 goals == GOALS and f"sanitizers: O=build/later {LEFT_OUT} sanitize" in lines, lines)
listed = [line for line in (ROOT / ".ci/unsanitized").read_text().splitlines() if line and not line.startswith("#")]
gone = [name for name in listed if not (ROOT / f"tests/{name}.c").exists()]
count.expect("each line of .ci/unsanitized names a C program", not gone, gone)
got, goals, lines = run_ci("lint-c")
count.expect("a fault of the analyzers fails the run",
             got == 1 and lines[-3:-1] == ["== FAILED: make lint-cppcheck lint-c", "a.c:1: error: wrong"], lines)
for choice, limit in (("echo a.c; echo b/c.c", "LINTED=build/beside/lint/a.ok build/beside/lint/b/c.ok "),
                      ("echo a.c; exit 1", "")):
    lines = run_ci("none", choice)[2]
    count.expect(f"the analyzers get {limit or 'all files if the choice fails'}",
                 f"O=build/beside {limit}lint-cppcheck lint-c" in lines, lines)
STEPS = ["env", "CI=true", ROOT / "tests/run-steps", "X=1 test", "lint", "sanitize"]
for fault, code, last in (("none", 0, ["6 passed, 0 failed"]),
                          ("test", 1, ["== FAILED: make X=1 test", "FAILED a/test_b: the sum", "4 passed, 2 failed"]),
                          ("lint", 1, ["== FAILED: make lint", "6 passed, 1 failed"])):
    got, goals, lines = run_ci(fault, command=STEPS)
    count.expect(f"tests/run-steps takes all steps, and adds them up with the fault {fault}",
                 (got, goals, lines[-len(last):]) == (code, ["test", "lint", "sanitize"], last), got, goals, lines)
sys.exit(count.end())
