#!/usr/bin/env python3
"""A step that loses entries says so first, and no command ends what works while another of its sort is failing."""
import atexit
import os
import pathlib
import pty
import re
import shutil
import subprocess
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from paired import Count, District, Machine, run  # noqa: E402
from waits import wait_for  # noqa: E402

count = Count()
WARNING = "Warning: the journal has gone on"
HEAD = "--zone", "+03:00", "--head", "Исаева Малика Юсуповна"


def add_school(district, name, *more):
    return district("school", "add", "--name", name, *HEAD, *more)


def save(district, folder):
    folder.mkdir(parents=True)
    assert district("backup", "save", folder / "journal.backup").code == 0


def restore(district, source, *more, data="restored", **options):
    data = district.path.parent / data
    shutil.rmtree(data, ignore_errors=True)
    return district("backup", "restore", source, "--node", "d1", "--address", "127.0.0.1:1",
                    "--data", data, *more, **options)


def kinds(result):
    return {each["kind"] for each in result.json()["later"]}


def at_terminal(district, answer, *arguments):
    """Returns the exit code."""
    keyboard, terminal = pty.openpty()
    os.write(keyboard, answer.encode() + b"\n")
    code = subprocess.run(["zhurnalctl", "--tls", district.path, *arguments], stdin=terminal, stdout=terminal,
                          stderr=terminal, timeout=120).returncode
    os.close(keyboard)
    os.close(terminal)
    return code


def restore_beside_the_living(here, district):
    """Leaves last term's backup in `backups`, with the newest one below it."""
    add_school(district, "Школа № 1")
    save(district, here / "backups")
    fresh = restore(district, here / "backups")
    count.expect("a restore begins with the backup's date and age",
                 fresh.out.startswith("The backup is from 20") and " old." in fresh.out.splitlines()[0], fresh)
    count.expect("the newest backup of a healthy district raises no alarm", WARNING not in fresh.said, fresh)
    before = District(shutil.copytree(district.path, here / "before"))
    add_school(district, "Школа № 2")
    count.expect("a member that answers is evidence",
                 kinds(restore(before, here / "backups", "-o", "json")) == {"member"})
    district("set", "admin", "admin@example.org")
    save(district, here / "backups/backups")
    return before


def restore_stale(here, district, before):
    backups = here / "backups"
    stale = restore(district, backups)
    lines = stale.out.splitlines()
    count.says("a script goes on", stale, 0, "backups/backups/journal.backup", "school 2 was added", "setting admin")
    count.expect("  and gets the loss first and last", lines[1].startswith(WARNING) and lines[1:7] == lines[-6:], stale)
    count.expect("  and advice that works although the data is written",
                 "with a new --data directory" in lines[-1], stale)
    count.says("verify names the newer backup below", district("backup", "verify", backups), 0, "It is intact",
               "backups/backups/journal.backup has later entries")
    newest = district("backup", "verify", backups / "backups")
    count.expect("  and is quiet about the newest", newest.code == 0 and "later entries" not in newest.said, newest)
    count.expect("JSON lists the evidence",
                 kinds(restore(district, backups, "-o", "json")) == {"backup", "school", "setting"})
    count.expect("an old directory has only the backup below, also if one file is named",
                 kinds(restore(before, backups / "journal.backup", "-o", "json")) == {"backup"})
    count.says("a time that the backup does not reach is no deliberate loss",
               restore(district, backups, "--until", "2099-01-01"), 0, WARNING)
    for source, *more in [backups / "backups"], [backups, "--look"], [backups, "--until", "5"]:
        quiet = restore(district, source, *more)
        count.expect(f"no alarm for {source.name} {more}", quiet.code == 0 and WARNING not in quiet.said, quiet)
    command = "backup", "restore", backups, "--node", "d1", "--address", "127.0.0.1:1", "--data", here / "asked"
    count.expect("at a terminal it asks", at_terminal(district, "", *command) == 1 and not (here / "asked").exists())
    count.expect("  and goes on after a yes", at_terminal(district, "yes", *command) == 0)
    shutil.rmtree(here / "asked")
    count.expect("  in Russian too",
                 at_terminal(district, "нет", *command) == 1 and at_terminal(district, "да", *command) == 0)


def set_up_old_backup(here, district, before):
    """The restore is new, and its directory as old as the backup. So only setup can know of the later schools."""
    machine = Machine(here / "h", join=False)
    machine.path.mkdir()
    restore(before, here / "backups", data="h/data")
    machine.join()
    count.expect("setup asks before it starts data that lacks a school",
                 at_terminal(district, "no", "setup", str(machine)) == 1 and machine.waits())
    machine.power_off()


def set_up_stale(here, district):
    """`last_term` is what a rehearsal has left."""
    machine = Machine(here / "g", join=False)
    shutil.copytree(here / "last_term", machine.path / "data")
    machine.join()
    count.expect("setup asks before it starts data from an old restore",
                 at_terminal(district, "no", "setup", str(machine)) == 1
                 and machine.waits())
    told = district("setup", machine)
    count.says("  and a script is told", told, 0, WARNING, "school 3 was added")
    count.expect("  but not of the schools that the data has", not re.search("school [12] was added", told.said), told)
    count.expect("setup names each school that the restored journal lacks, whenever it was added",
                 re.findall(r"journal lacks school (\d+), which had a cert", told.said) == ["3", "4", "40"], told)


def name_the_wrong_one(here, district, a, b, c):
    nodes, d = district.members(), Machine(here / "d")
    c.kill("zhurnald")
    meant = f"does not answer. Did you mean {nodes[c.address]}?", "--anyway"
    for command in (["member", "replace", b.address, "--with", d], ["member", "remove", b.address],
                    ["member", "replace", nodes[b.address], "--with", "f1=127.0.0.1:1"]):
        count.says(f"{command[:2]} of a healthy node is refused", district(*command), 1, "is healthy", *meant)
    count.expect("  and nothing has changed", district.members() == nodes and d.waits())
    count.says("--anyway passes the guard",
               district("member", "remove", b.address, "--anyway"), 1, "fewer than 3 voters")
    count.says("cert revoke warns", district("cert", "revoke", "node", nodes[b.address]), 1, "warning: ", meant[0])
    add_school(district, "Школа № 3")
    count.says("recover names a member that has more",
               run("zhurnalctl", "recover", "--data", c.path / "data", input=""),
               1, WARNING, "answers, and has", "nothing was changed")
    c.start("zhurnald", "zhurnald.conf")
    d.power_off()


def repeat_school(district):
    count.says("a school is added", add_school(district, "СОШ с. Гехи"), 0)
    for name in "СОШ с.Гехи", "сош  С. гехи":
        count.says(f"«{name}» makes no second one", add_school(district, name), 1, "«СОШ с. Гехи» already", "--school")
    count.says("  unless it gets a number", add_school(district, "СОШ с.Гехи", "--school", "40"), 0)


def main():
    here = pathlib.Path(tempfile.mkdtemp())
    atexit.register(shutil.rmtree, here, ignore_errors=True)
    district = District(here / "district")
    count.says("a missing directory is named", district("status"), 2, "district is missing", "disk")
    machines = [Machine(here / name) for name in "abc"]
    assert district("setup", *machines, "--name", "localhost").code == 0
    before = restore_beside_the_living(here, district)
    then = District(shutil.copytree(district.path, here / "then"))
    restore(then, here / "backups/backups", data="last_term")
    # A certificate tells only its second, so setup does not count one from the second of the restore as later.
    restored_s = time.time()
    wait_for(lambda: time.time() > restored_s + 1)
    name_the_wrong_one(here, district, *machines)
    repeat_school(district)
    for machine in machines:
        machine.power_off()
    restore_stale(here, then, before)
    set_up_old_backup(here, district, before)
    set_up_stale(here, district)
    return count.end()


sys.exit(main())
