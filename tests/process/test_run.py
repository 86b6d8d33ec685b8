"""`make run`: the commands that it prints work unchanged, Ctrl-C stops every node with its data saved, and the next
run continues with the same data and ports, and writes the days between. Each run has a clock of its own."""
import datetime
import json
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from health import is_check_well, is_status_well
from preloads import preload
from waits import PATIENCE_S, wait_for

SCRIPT = pathlib.Path(__file__).resolve().parents[1] / "demo" / "run.sh"
passed = failed = 0


def check(name, good, *what):
    global passed, failed
    passed, failed = passed + bool(good), failed + (not good)
    print(*(("ok  ", name) if good else ("FAIL", name, *what)), flush=True)


class Run:
    """A running `make run`. `with` waits until it is ready; the end of `with` sends Ctrl-C."""

    def __init__(self, home, when):
        self.home, self.commands, self.lines = home, [], []
        behind = int(time.time() - datetime.datetime.fromisoformat(when).timestamp())
        # The machine is eleven hours behind the school.
        self.env = {**os.environ, "ZHURNAL_RUN": str(home), "TZ": "PST8", "PAST_CLOCK": str(behind),
                    "LD_PRELOAD": preload("past_clock.so"),
                    "ASAN_OPTIONS": os.environ.get("ASAN_OPTIONS", "") + ":verify_asan_link_order=0"}
        self.process = subprocess.Popen(["bash", SCRIPT], env=self.env,
                                        text=True, stdout=subprocess.PIPE, start_new_session=True)

    def __enter__(self):
        for line in self.process.stdout:
            self.lines.append(line.rstrip())
            self.commands += [line.strip()] if line.startswith("  ") else []
            if line.startswith("  secretary "):
                break
        self.exports = [command for command in self.commands if command.startswith("export ")]
        self.arguments = re.findall(r"=(\d+)", self.find("docs/api/tutorial.md"))
        return self

    def __exit__(self, *_):
        """At a terminal, Ctrl-C goes to all processes of the run."""
        os.killpg(self.process.pid, signal.SIGINT)
        self.rest = self.process.stdout.read()
        self.code = self.process.wait(PATIENCE_S)

    def type(self, command):
        """Runs a command as in another terminal. Returns its exit code and its output."""
        result = subprocess.run(["bash", "-c", "\n".join(["set -o pipefail", *self.exports, command])], text=True,
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT, env=self.env, timeout=PATIENCE_S)
        return result.returncode, result.stdout

    def find(self, words):
        return next(command for command in self.commands if words in command)


def outputs(home):
    return [(home / node / "output").read_text() for node in ("a1", "a2", "a3")]


def journals(home):
    """Identifies the files with the logs and votes of the nodes."""
    return [os.stat(home / node / "data" / name).st_ino
            for node in ("a1", "a2", "a3") for name in ("log/data.mdb", "state")]


def its_timetable_has_no_clashes(run):
    school = json.loads(run.type(f"school_day --part roster {(run.home / 'school').read_text()}")[1])
    teachers = {row["classSourcedId"]: row["userSourcedId"] for row in school["enrollments"] if row["role"] == "teacher"}
    lessons = [(teachers[row["classSourcedId"]], row["weekday"], row["slot"]) for row in school["timetable"]]
    check("no teacher has two lessons at once", len(set(lessons)) == len(lessons) > 0)


def its_last_year_has_ended(run):
    school = json.loads((run.home / "last.json").read_text())
    asked = json.dumps({"school": run.arguments[0], "year": str(school["academicSessions"][0]["sourcedId"])})
    code, said = run.type(f"zhurnalctl --as auditor call -o json GetYearResults '{asked}'")
    check("last year has a kept pupil and graduates, and nobody is left behind or owes a retake", code == 0
          and all(word in said for word in ('"debts"', "KEPT", "GRADUATED"))
          and not any(word in said for word in ("UNDECIDED", "WAITING", '"decision":"YEAR_DECISION_CONDITIONAL"')), said[:2000])


def its_commands_work(run):
    its_last_year_has_ended(run)
    its_timetable_has_no_clashes(run)
    code, said = run.type("zhurnalctl status")
    check("status: all is well", is_status_well(code, said), said)
    code, said = run.type("zhurnalctl check")
    check("check says OK, so the head is not told that the journal needs attention", is_check_well(code, said), said)
    code, said = run.type(run.find(" page "))
    check("the page has lessons and marks", code == 0 and "Учитель: " in said and "урок " in said, said)
    code, said = run.type(run.find("replay --follow").split(" #")[0].replace("zhurnalctl", "timeout 5 zhurnalctl")
                          + " | head -n 20")
    check("the log has entries", code == 0 and said.count("accepted") > 10, said)
    school, teacher = run.arguments
    code, said = run.type("zhurnalctl --as frontend call ListPages "
                          f"'{{\"school\": \"{school}\", \"actor\": {{\"person\": \"{teacher}\"}}}}'")
    check("the variables for the programs of docs/api/tutorial.md are those of a teacher", code == 0 and "subjectName" in said, said)
    code, said = run.type(f"zhurnalctl --as frontend import '{run.home}/school.json'")
    check("the school came by import: its file has nothing new", code == 0 and said.splitlines()[-1].startswith("0 "), said)
    code, said = run.type(run.find("school_day ").replace(" |", " --until $(($(date +%s) + 3600)) |", 1))
    check("more lessons can be written", code == 0 and " 0 refused" in said and not said.startswith("0 "), said)
    code, said = run.type(run.find("zhurnal-portal code"))
    check("the head can get a new code", code == 0 and re.search(r"\d{4}-\d{4}-\d{4}", said), said)


def call(run, method, **request):
    code, said = run.type(f"zhurnalctl --as auditor call -o json {method} "
                          f"'{json.dumps({'school': run.arguments[0], **request})}'")
    assert code == 0, said
    return json.loads(said)


def report(run, name, days):
    code, said = run.type(f"zhurnalctl --as auditor report --school {run.arguments[0]} {name} {days} -o json "
                          f"--timeout {PATIENCE_S}")
    assert code == 0, said
    return [json.loads(line) for line in said.splitlines()]


def its_journal_is_in_order(run, yesterday):
    code, said = run.type("zhurnalctl --as auditor replay --ids")
    # The lessons that the printed command has written come again.
    refused = [line for line in said.splitlines() if line.split()[3] not in ("accepted", "duplicate")]
    check("no entry of its past is refused", code == 0 and said.count("\n") > 10000 and not refused, refused[:5])
    for name in "silent_days", "gaps":
        rows = report(run, name, f"from=20260901 to={yesterday}")
        check(f"the report {name} is empty", not rows, rows[:5])
    code, said = run.type(run.find(" witness "))
    check("the witness finds nothing changed", code == 0, said)


def a_digest_lands(run, day):
    folder = pathlib.Path(run.find("Digests ").split(maxsplit=1)[1])
    text = wait_for(lambda: next((text for path in folder.glob("*.txt") if day in (text := path.read_text())), None))
    check("a digest about both children lands in the folder that it names",
          all(words in text for words in ("БЕКХАН", "ТАНЗИЛА", "школа с ")), text)


def sign_in_teacher(run):
    school, teacher = run.arguments
    draft = {"school": school, "actor": {"role": "ROLE_SYSTEM"},
             "events": [{"day": 20260917, "sessionBegun": {"person": teacher, "session": "77"}}]}
    code, said = run.type(f"zhurnalctl --as frontend append <<<'{json.dumps({'draft': draft})}'")
    assert code == 0, said


def the_teacher_went_on(run):
    # The entry of her new code stands alone, without a session.
    sessions = [s for s in call(run, "ListSessions", person=run.arguments[1])["sessions"] if s.get("entries", 0) > 1]
    newest = max(sessions, key=lambda s: int(s["lastIndex"]))
    check("the days between are in the teacher's own session, so she gets no warning", newest.get("session") == "77", newest)


def let_the_pupil_be_gone(folder):
    """Makes the next runs ask for the pupil's code with an id that has no role. A real order of leaving would depend on the date."""
    folder.mkdir()
    (folder / "zhurnal-portal").write_text('#!/bin/sh\n[ "$1 $5" != "code pupil" ] || set -- code "$2" "$3" 1 pupil\n'
                                           f'exec "{shutil.which("zhurnal-portal")}" "$@"\n')
    (folder / "zhurnal-portal").chmod(0o755)
    os.environ["PATH"] = f"{folder}:{os.environ['PATH']}"


def a_node_is_killed(run):
    code, said = run.type(run.find("kill -9"))
    check("a node can be killed", code == 0, said)
    code, said = run.type("zhurnalctl status")
    check("status reports the killed node", code == 1 and "2 of 3 nodes answer." in said, said)
    code, said = run.type(f"{run.find('zhurnald --config').split(' #')[0]} &>>'{run.home}/again' &\n"
                          "zhurnalctl status --wait 60\ncode=$?\nkill $!\nwait $!\nexit $code")
    check("after a new start of the node, status reports that all is well", is_status_well(code, said), said)


def is_refused(home, words):
    ended = subprocess.run(["bash", SCRIPT], env={**os.environ, "ZHURNAL_RUN": str(home)}, text=True,
                           capture_output=True, timeout=PATIENCE_S)
    return ended.returncode == 1 and words in ended.stderr


with tempfile.TemporaryDirectory() as temporary:
    home = pathlib.Path(temporary) / "my run"
    (own := home.with_name("founding.output")).write_text("mine")
    check("a directory with other files is refused and left as it is, also if they have a name like ours",
          is_refused(temporary, "holds other files") and list(own.parent.iterdir()) == [own])
    first = Run(home, "2026-09-17T10:20+03:00")
    first.process.stdout.readline()
    check("a second run is refused while the first one starts", is_refused(home, "another make run"))
    with first:
        a_digest_lands(first, "Сегодня, в четверг:")
        its_commands_work(first)
        sign_in_teacher(first)
    table = [line.split()[0] for line in first.lines[-11:] if line]
    check("the addresses and logins come last", first.rest == "" and table == [
        "The", "Digests", "Login", "teacher", "class-teacher", "guardian", "pupil", "deputy", "head", "secretary"], table)
    check("after Ctrl-C, the run ends with 0", first.code == 0, first.code)
    check("each node has stopped normally", all(o.endswith("the node has stopped\n") for o in outputs(home)))
    check("no node got a second signal", not any("at once" in o for o in outputs(home)))
    kept = journals(home)
    let_the_pupil_be_gone(pathlib.Path(temporary) / "bin")
    with Run(home, "2026-09-27T02:00+03:00") as second:
        check("a run starts although its pupil has left", any("has left" in line for line in second.commands), second.commands)
        check("the second run has the ports of the first", second.exports == first.exports, second.exports)
        its_journal_is_in_order(second, 20260926)
        the_teacher_went_on(second)
        a_digest_lands(second, "Завтра, в понедельник:")
        code, said = second.type("zhurnalctl --as auditor verify --compare none")
        check("verify finds no fault", code == 0, said)
        a_node_is_killed(second)
    # A node stores the commit index a little later, so it may be higher at the second start.
    starts = [re.findall(r"the node starts: .* committed=(\d+)", output)[2:] for output in outputs(home)]
    check("the second run continues with the data of the first", kept == journals(home) and all(int(s[1]) >= int(s[0]) > 0 for s in starts), starts)
    (home / "make-run.lock").unlink()  # Release 0.3.0 made none, and its finished school is ours too.
    with Run(home, "2027-05-28T00:10+03:00") as third:
        check("a new school year begins a new school, and the old data stays", len(list(home.parent.glob("my run.until-*/a1"))) == 1)
        check("a new cluster in the same directory has the same ports", third.exports[:2] == first.exports[:2], third.exports)

print(f"{passed} passed, {failed} failed")
sys.exit(failed != 0)
