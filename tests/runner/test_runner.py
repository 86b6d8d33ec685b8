"""tests/run, with small scripts as its tests."""
import os
import pathlib
import re
import signal
import subprocess
import sys
import tempfile

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path[:0] = [str(TESTS), str(TESTS / "lib")]
from paired import Count, wait_for  # noqa: E402
from runner.schedule import read_list  # noqa: E402

count = Count()
here = pathlib.Path(tempfile.mkdtemp())


def start(scripts, *options, **variables):
    for name, text in scripts.items():
        (here / name).parent.mkdir(exist_ok=True)
        (here / name).write_text(f"#!/bin/bash\n{text}\n")
        (here / name).chmod(0o755)
    environment = {**os.environ, "CI": "", "V": "", "JOBS": "", "ZHURNAL_CASE": "", "SECONDS_EACH": "120", **variables}
    return subprocess.Popen([TESTS / "run", *options, ".", *scripts], cwd=here, env=environment, text=True,
                            stdout=subprocess.PIPE, stderr=subprocess.STDOUT)


def ends(name, process, code, *lines):
    said = process.communicate()[0]
    count.expect(name, process.returncode == code and tuple(said.splitlines()[-len(lines):]) == lines, said)


def has_ended(file):
    try:
        return ") Z " in pathlib.Path(f"/proc/{int((here / file).read_text())}/stat").read_text()
    except (FileNotFoundError, ProcessLookupError):
        return True


def check_counts():
    ends("cases are added up", start({"a/one.sh": r"printf '\xff'", "a/own.sh": "echo 3 passed, 0 failed",
                                      "a/c": "echo '[==========] x'; echo '[  PASSED  ] 5 test(s).'"}),
         0, "9 passed, 0 failed")
    for script, cause, passed in (("echo ran >>runs; exit 3", "exit code 3", 0),
                                  ("echo 2 passed, 0 failed; exit 1", "exit code 1", 2),
                                  ("echo FAIL the sum; echo 2 passed, 1 failed", "the sum", 2),
                                  ("echo FAIL the first; echo no more; exit 77", "the first", 0),
                                  ("python3 -c 'raise TimeoutError(7)'", "exit code 1, TimeoutError: 7", 0),
                                  ("echo 0 passed, 0 failed", "no case has run", 0),
                                  ('eval "echo WARNING: ThreadSanitizer: data race >${TSAN_OPTIONS##*log_path=}.7"',
                                   "ThreadSanitizer: data race", 1),
                                  ("kill -USR1 $$", "ended by signal 10", 0)):
        ends(f"the last lines name a failure: {cause}", start({"a/bad.sh": script}),
             1, f"FAILED a/bad.sh: {cause}", f"{passed} passed, 1 failed")
    count.expect("a failed test is not repeated", (here / "runs").read_text() == "ran\n")
    ends("a test that hangs is stopped", start({"a/hangs.sh": "sleep 600"}, SECONDS_EACH="1"),
         1, "FAILED a/hangs.sh: stopped after 1 s", "0 passed, 1 failed")
    ends("a wrong number is named", start({"a/one.sh": ""}, JOBS="0"),
         1, "tests/run: JOBS must be a whole number above 0, not '0'")
    forgotten = subprocess.run([TESTS / "run", "a/bad.sh", "a/one.sh"], cwd=here, capture_output=True)
    count.expect("a test is not taken for the build directory", b"no directory" in forgotten.stderr, forgotten)


def check_skips():
    for script, passed in (("echo WORDS; exit 77", 0), ("echo skipped: WORDS", 1),
                           ("echo '[==========] x'; echo '[  SKIPPED ] 1 test(s), listed below:';"
                            "echo '[  SKIPPED ] WORDS'; echo '[  PASSED  ] 2 test(s).'", 2)):
        listed = script.replace("WORDS", "turns_become_short")
        ends("a skip passes outside CI, and the last lines name it", start({"a/skips.sh": script}), 0,
             "1 skipped, in: a/skips.sh", f"{passed} passed, 0 failed")
        ends("in CI it fails", start({"node/test_pace": script}, CI="true"), 1,
             "FAILED node/test_pace: tests/runner/skips.txt does not allow this skip: WORDS",
             f"{passed} passed, 1 failed")
        ends("unless it is listed", start({"node/test_pace": listed}, CI="true"), 0, f"{passed} passed, 0 failed")
        ends("for this test", start({"a/skips.sh": listed}, CI="true"), 1, f"{passed} passed, 1 failed")


def check_queue():
    meets = (f"PYTHONPATH='{TESTS}/lib'; export PYTHONPATH\n"
             "echo $ZHURNAL_PORTS $TMPDIR $(/usr/bin/python3 -Bc 'import ports; print(ports.free_port())') "
             f"$(. '{TESTS}/demo/cluster.sh'; choose_port a; echo ${{port[a]}}) >>met\n"
             "until [ $(wc -l <met) = 4 ]; do sleep 0.05; done")
    for process in [start({f"{folder}/1.sh": meets, f"{folder}/2.sh": meets}) for folder in "ab"]:
        ends("tests that wait for each other run side by side", process, 0, "2 passed, 0 failed")
    rows = [line.split() for line in (here / "met").read_text().splitlines()]
    ranges = [set(range(int(row[0].split("-")[0]), int(row[0].split("-")[1]) + 1)) for row in rows]
    count.expect("two runs share no port", len(set().union(*ranges)) == sum(map(len, ranges)), rows)
    count.expect("Python and the shell take their ports from the range",
                 all({int(row[2]), int(row[3])} <= ports for row, ports in zip(rows, ranges)), rows)
    count.expect("each test had a directory of its own, which is gone",
                 len({row[1] for row in rows if not os.path.exists(row[1])}) == 4, rows)
    ends("a slow test starts first", start({"a/quick": "[ -e slow ]", "node/test_simulation": ">slow"}, JOBS="1"),
         0, "2 passed, 0 failed")


def check_stops():
    start({"a/leaves.sh": "sleep 600 & echo $! >left"}).communicate()
    count.expect("what a test leaves running is ended", wait_for(lambda: has_ended("left")))
    detached = "setsid bash -c 'echo $$ >detached; exec sleep 600' & until [ -s detached ]; do sleep 0.1; done; exit 1"
    start({"a/detaches.sh": detached}).communicate()
    count.expect("so is a server of a failed test that has left its group", wait_for(lambda: has_ended("detached")))
    process = start({"node/test_simulation": "sleep 600 & echo $! >new; mv new waits; wait", "a/next": ">next"},
                    JOBS="1")
    wait_for((here / "waits").exists)
    process.send_signal(signal.SIGINT)
    count.expect("Ctrl-C ends the tests, and starts no other",
                 process.wait() == 130 and wait_for(lambda: has_ended("waits")) and not (here / "next").exists())
    count.expect("it names the tests that ran", " s: node/test_simulation" in process.stdout.read())


def check_environment():
    for variable in "PREFIX", "DESTDIR", "SYSTEMD", "ZHURNAL_ENDPOINTS", "ZHURNAL_TLS", "ZHURNAL_AS", "STATE_DIRECTORY":
        ends(f"{variable} reaches no test", start({"a/asks.sh": f"! printenv {variable}"}, **{variable: "x"}),
             0, "1 passed, 0 failed")


def check_memory():
    start({"a/leaves.sh": "echo $ZHURNAL_MEMORY >memory; touch $ZHURNAL_MEMORY/file"}).communicate()
    memory = pathlib.Path((here / "memory").read_text().strip())
    count.expect("what a test leaves in memory is removed", memory.is_absolute() and not memory.exists(), memory)


def check_quick_tier():
    lines = start({"a/one.sh": ""}, "--quick").communicate()[0].splitlines()
    count.expect("the last lines of the quick tier name the others", lines[-1] == "1 passed, 0 failed" and
                 re.findall(r"make (test-\w+)", str(lines[-6:])) == ["test-system", "test-long", "test-all"], lines)


def check_lists():
    names = [line.split()[0] for line in read_list("tiers.txt")]
    names += [line.split()[0].partition("/")[2] for line in read_list("skips.txt")]
    lost = [name for name in names if not [*TESTS.glob(name), *TESTS.glob(name + ".c")]]
    count.expect("the lists name tests that are there", not lost, lost)


for check in (check_counts, check_skips, check_queue, check_stops, check_environment, check_memory, check_quick_tier,
              check_lists):
    check()
sys.exit(count.end())
