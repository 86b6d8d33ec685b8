#!/usr/bin/env python3
"""The first day's copy of the district's directory serves for each command, or is refused with the cause."""
import atexit
import itertools
import pathlib
import re
import shutil
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from health import is_check_well, is_status_well  # noqa: E402
from paired import SCHOOL_FILE, Browser, Count, District, Machine, free_port, run  # noqa: E402
from waits import wait_for  # noqa: E402

count = Count()
numbers = itertools.count()
NAME = ["--name", f"journal.localhost:{free_port()}"]
FACTS = ["--zone", "+3", "--head", "Исаев Умар"]
SCHOOL = ["--school", "77"]
WITHOUT_DIRECTORY = {"join", "init", "witness", "recover", "retry", "inspect", "events", "help", "version"}


def old(here):
    """A command teaches its copy, so each one gets another."""
    return District(shutil.copytree(here / "first", here / f"copy{next(numbers)}"))


def live(here, district, a):
    """All this happens after the first day."""
    d = Machine(here / "d")
    a.power_off()
    for command in (["member", "replace", a.address, "--with", d], ["school", "add", SCHOOL_FILE],
                    ["school", "head", *SCHOOL, "--head", "Орлова Елена"], ["cert", "revoke", "founder", "district"]):
        count.says(f"{command[0]} {command[1]}", district(*command), 0)
    wait_for(lambda: district("portal", "list", "-o", "json").out.count('"ok"') == 3)
    return d


def walk(here, district):
    for command, is_well in ("status", is_status_well), ("check", is_check_well):
        wait_for(lambda: is_well((said := district(command)).code, said.out), explain=lambda: district(command).said)
        said = old(here)(command)
        count.expect(f"{command} is content", is_well(said.code, said.out), said)
    walked = {"status", "check"}
    for command in (["school", "list"], ["member", "list", "-o", "json"], ["level"], ["erasures"], ["files"], ["set"],
                    ["page", *SCHOOL, "--class", "7Б"], ["report", *SCHOOL], ["reads", "--reader", "nobody"],
                    ["print", "class", "1", *SCHOOL, "-o", here / "x.pdf"], ["receipt", *SCHOOL, "1"],
                    ["archive", *SCHOOL, "--year", "1", here / "archive"], ["clock", "reset", "--why", "a test"],
                    ["replay", "--limit", "1"], ["call", "ListSchools", "{}"], ["copy", "list"], ["scrub"]):
        ours, its = district(*command), old(here)(*command)
        count.expect(f"{command[0]} ends as with the newest directory", ours.code == its.code, ours, its)
        walked.add(command[0])
    for command in (["setup"], ["school", "add", SCHOOL_FILE], ["school", "add", "--name", "Лицей", *FACTS],
                    ["school", "head", "--school", "1", "--head", "Лапина Вера"],
                    ["school", "change", "--school", "1", "--name", "Гимназия"],
                    ["school", "close", "--school", "1", "--why", "a test"], ["school", "reopen", "--school", "1"],
                    ["department", "add", "--name", "Отдел", *FACTS], ["department", "table"],
                    ["department", "withdraw"], ["portal", "list"], ["set", "quota_mib", "700"], ["verify"],
                    ["cert", "list"], ["cert", "log-key"], ["cert", "renew"], ["level", "raise"],
                    ["copy", "add", "town", "--out", here / "town"], ["copy", "retire", "town"],
                    ["export", *SCHOOL, "--zip", here / "school.zip"], ["backup", "save", here / "early.backup"]):
        count.says(f"{' '.join(map(str, command[:2]))} works", old(here)(*command), 0)
        walked.add(command[0])
    for command in ["import", SCHOOL_FILE, "--dry-run"], ["append", "--as", "school-77"]:
        copy = old(here)
        count.says(f"{command[0]} names the cause", copy(*command, input=""), 1, "old copy", "setup")
        copy("setup")
        count.says("  and works after that advice", copy(*command, input=""), 0)
        walked.add(command[0])
    count.says("audit refuses it", run("zhurnalctl", "audit", old(here).path), 2, "own directory")
    walked.add("audit")
    commands = set(re.findall(r"^  (\w+) +[a-z]", run("zhurnalctl", "--help").out, re.M))
    count.expect("no command is left out", commands == walked | WITHOUT_DIRECTORY, commands ^ walked)


def give_codes(here, portal):
    for verb in "add", "head":
        copy = old(here)
        with open(copy.path / "inventory", "a") as file:  # As 0.2.0 has written it.
            file.write(f"[school 77]\nstate = begun\nhead = 5\n[machine {'0' * 30}]\naddress = x:1\nstate = gone\n")
        count.says("a repetition ends no code", copy("school", "add", *SCHOOL), 0, "signs in as before")
        given = copy("school", verb, *SCHOOL, "--new-code", "-o", "json").json()
        count.expect(f"school {verb} gives today's head a code", given and wait_for(
            lambda: Browser(portal.portal_port, "/s/77").sign_in("director2", given["code"])), given)


def miss_reports(here, district, machines):
    """No portal can have told the nodes that it has the key of this school."""
    for machine in machines:
        machine.kill("zhurnal-portal")
    assert district("school", "add", "--name", "Школа № 8", *FACTS).code == 0
    copy = old(here)
    (copy.path / "portal.key").write_text("ab" * 32 + "\n")
    count.says("a wrong key is refused before any portal has reported the school",
               copy("school", "head", "--school", "8", "--new-code"), 1, "old copy", "portal-8.key")
    for machine in machines:
        machine.start("zhurnal-portal", "portal.conf")


def lose_key(here):
    district, machine = District(here / "keyless"), Machine(here / "k")
    assert district("setup", machine, "--portal", "localhost").code == district("school", "add", SCHOOL_FILE).code == 0
    portal = district("portal", "list", "-o", "json").json()["portal"]
    machine.kill("zhurnal-portal")
    (district.path / "portal.key").write_text("ab" * 32 + "\n")
    new_code = "school", "head", *SCHOOL, "--new-code"
    count.says("a portal that is off may have the key", district(*new_code), 1, "portal remove")
    district("portal", "remove", portal, "--anyway")
    count.says("  and without it, a new key replaces the lost one", district(*new_code), 0, "code")
    machine.power_off()


def miss_keys(here, district, lost):
    e = Machine(here / "e")
    copy = old(here)
    (copy.path / "portal.key").write_text("ab" * 32 + "\n")
    replace = ["member", "replace", lost.address, "--with", e]
    for command in replace, ["school", "head", *SCHOOL, "--new-code"]:
        count.says(f"{command[0]} uses no wrong key of the passwords", copy(*command), 1, "old copy", "portal-")
    count.says("the key for checkpoints is retired", district("cert", "log-key", "--new"), 0)
    count.says("  and is not brought back", old(here)("cert", "log-key"), 1, "copy")
    count.says("  verify needs no newer one", old(here)("verify"), 0)
    lost.power_off()
    for command in (replace, ["member", "add", e], ["setup", e, "--lost", lost.address],
                    ["portal", "add", e, "--name", "e.example"]):
        count.says(f"  {command[0]} does not hand it out", old(here)(*command), 1, "old copy", "log.key")
    copy = old(here)
    for name in "log.key", "log.pub":
        shutil.copy(district.path / name, copy.path)
    count.says("with the new key, a machine that the copy never knew is replaced", copy(*replace), 0, "as a.journal")
    return e


def burn(here, district, machines):
    assert district("backup", "save", here / "journal.backup").code == 0
    late = ["school", "add", "--name", "Школа № 9", *FACTS]
    assert district(*late).code == 0
    for machine in machines:
        machine.power_off()
    copy, new = old(here), [Machine(here / name, join=False) for name in "fgh"]
    new[0].path.mkdir()
    copy("backup", "restore", here / "journal.backup", "--data", new[0].path / "data", "--node", "d1", "--address",
         new[0].address)
    done = copy("setup", *(machine.join() for machine in new), *NAME, "--lost", "127.0.0.1")
    count.expect("after a fire no sub-name is invented", done.code == 0 and "d.journal" not in done.said, done)
    count.says("a copy that knows no living node says so", district("status"), 3, "old copy", "--endpoint")
    count.says("  and follows that advice", district("setup", "--endpoint", new[0].address), 0)
    count.expect("check advises to add a school that the backup lacks",
                 wait_for(lambda: "zhurnalctl school add" in district("check").out), district("check"))
    code = district(*late, "-o", "json").json()["code"]
    count.expect("  which mends it", Browser(new[0].portal_port, "/s/9").sign_in("director", code))


def main(here):
    district = District(here / "district")
    a, b, c = machines = [Machine(here / name) for name in "abc"]
    count.says("a district is set up", district("setup", *machines, *NAME), 0)
    shutil.copytree(district.path, here / "first")
    d = live(here, district, a)
    walk(here, district)
    give_codes(here, b)
    miss_reports(here, district, [b, c, d])
    burn(here, district, [b, c, miss_keys(here, district, d)])
    lose_key(here)


# The machines need their files to end their programs, so these go last.
directory = tempfile.mkdtemp()
atexit.register(shutil.rmtree, directory, ignore_errors=True)
main(pathlib.Path(directory))
sys.exit(count.end())
