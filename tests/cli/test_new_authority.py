#!/usr/bin/env python3
"""A district loses its directory, then has the next one stolen, and at last has only a backup and its key."""
import json
import pathlib
import re
import shutil
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from health import is_check_well  # noqa: E402
from interrupts import insist  # noqa: E402
from paired import (PASSWORD, SCHOOL_FILE, Browser, Count, District, Machine, files_of, free_port,  # noqa: E402
                    is_port_free, run)
from waits import wait_for  # noqa: E402

count = Count()
OLDER_KEY = "ab" * 32 + "\n"
CODE = r"\d{4}-\d{4}-\d{4}"


def join(machine, *arguments):
    """Its node may have the usual port."""
    return machine.join(*arguments, listen=f"127.0.0.1:{free_port()}")


def end_join(machine):
    machine.process.kill()
    machine.process.wait()


def successor(path, cluster):
    district = District(path)
    return district, district("cert", "init", "--cluster", cluster, "-o", "json").json()["fingerprint"]


def backups_of(machine):
    return {path for path in (machine.path / "backup").glob("*.backup")}


def opens(district, backup):
    return district("backup", "verify", backup, "--backup-key", district.path / "backup.key").code == 0


def renew_copy(here, district):
    """Gives the copy a certificate of this authority, and lets it run."""
    out = here / f"town-{district.path.name}"
    district("copy", "add", "town", "--out", out)
    shutil.copytree(out, here / "town", dirs_exist_ok=True)
    return run("zhurnalctl", "copy", "pull", here / "town")


def becomes_well(district):
    def is_well():
        result = district("check")
        return is_check_well(result.code, result.out)

    return wait_for(is_well, explain=lambda: district("check").said)


def found(here, a, b, c, own):
    district = District(here / "district")
    count.says("a district is set up", district("setup", a, b, c, "--name", "journal.localhost"), 0)
    code = re.search(CODE, district("school", "add", SCHOOL_FILE).out)[0]
    count.expect("  and its head has a password", Browser(a.portal_port, "/s/77").choose_password("director", code))
    for command in (["portal", "add", own, "--name", "s77.example", "--school", "77"], ["set", "quota_mib", "700"],
                    ["cert", "issue", "--witness", "college", "--out", here / "witness"],
                    ["cert", "issue", "--frontend", "sms", "--school", "77", "--role", "pupil", "--out", here / "sms"],
                    ["backup", "save", here / "first.backup"]):
        count.says(f"  {command[0]} {command[1]}", district(*command), 0)
    count.says("  and a witness looks", run("zhurnalctl", "witness", here / "witness"), 0)
    count.says("  and a copy pulls", renew_copy(here, district), 0)
    wait_for(lambda: backups_of(a))
    return district


def refusals(here, old, new, fingerprint, a, b):
    count.says("a new authority does nothing before setup", new("school", "add", SCHOOL_FILE), 1, "setup first")
    count.says("join wants a whole fingerprint", run("zhurnalctl", "join", "--new-authority", fingerprint[:-1]), 2)
    count.says("a plain join is not enough", new("setup", join(a)), 1, f"--new-authority {fingerprint}")
    end_join(a)
    with open(a.path / "zhurnald.conf", "r+") as config:
        text = config.read()
        config.write(f"[backup]\nrecipient = {'12' * 32}\n")
        config.flush()
        count.says("a recipient in the configuration would win",
                   run("zhurnalctl", "join", "--dir", a.path, "--new-authority", fingerprint), 1, "Remove that line")
        config.truncate(len(text.encode()))
    join(a, "--new-authority", fingerprint)
    other, _ = successor(here / "other", json.loads(old("setup", "-o", "json").out)["cluster"])
    count.says("the code serves no other authority", other("setup", a), 1, "is not waiting for this CA")
    count.says("  nor the former one", old("portal", "add", a), 1, "root has not approved this CA")
    count.says("the address of join is not the member's", new("setup", f"{a.called_at}={a.code}"), 1,
               f"{a.address}=CODE@{a.called_at}")
    count.says("one of three is no majority", new("setup", a), 1, "1 of 3 voters", f"at {b.address} is missing")
    count.expect("  and nothing has changed", a.waits() and not (new.path / "portal.key").exists()
                 and (a.path / "tls/ca.pem").read_text() == (old.path / "ca.pem").read_text())


def lost(here, old, a, b, c, own):
    join(a)
    cluster = re.search(r"cluster ([0-9a-f]{32})", a.process.stdout.readline())[1]
    end_join(a)
    new, fingerprint = successor(here / "second", cluster)
    count.says("cert init can be repeated", new("cert", "init", "--cluster", cluster), 0, fingerprint)
    refusals(here, old, new, fingerprint, a, b)
    configs = {path: path.read_text().replace("keep = 2", "keep = 1") + "# mine\n"
               for path in (a.path / "portal.conf", a.path / "zhurnald.conf")}
    (a.path / "portal/portal-5.key").write_text(OLDER_KEY)
    for path, text in configs.items():
        path.write_text(text)
    before, session = backups_of(a), Browser(a.portal_port, "/s/77")
    session.sign_in("director", PASSWORD)
    for machine in b, own:
        join(machine, "--new-authority", fingerprint.upper())
    count.says("two of three get the new authority, whenever setup is killed", insist(new, "setup", a, b, own), 0,
               "quota_mib 700", "witness college", "copy add town", f"at {c.address} is locked out", "unusable",
               "2 of 3 nodes vote", "frontend sms is limited to the roles pupil")
    join(c, "--new-authority", fingerprint)
    count.says("  and the third comes later", new("setup", c), 0, "3 of 3 nodes vote. Backups are encrypted.")
    count.expect("the configurations are as they were", all(path.read_text() == configs[path] for path in configs))
    count.says("the former directory is refused", old("member", "list", "--timeout", "3"), 3)
    count.expect("no setting is copied", not any('"set":true' in line and "require_" not in line
                                                 for line in new("set", "-o", "json").out.splitlines()))
    count.says("  but what must be proven stays so", new("status", "-o", "json"), 0, '"createdWithRequirements":true')
    browser = Browser(a.portal_port, "/s/77")
    count.expect("the password holds", browser.sign_in("director", PASSWORD))
    count.expect("  on each machine, which has kept its sub-name",
                 all(Browser(each.portal_port, "/s/77").sign_in("director", PASSWORD)
                     and f"{letter}.journal.localhost" in new("portal", "list").out
                     for letter, each in zip("abc", (a, b, c))))
    count.expect("  also at the school's own portal", Browser(own.portal_port).sign_in("director", PASSWORD))
    count.expect("  and a school's older key is handed back", (new.path / "portal-5.key").read_text() == OLDER_KEY)
    count.expect("  but no session", session.ask("/api/sessions")[0] == 401)
    shown = browser.ask("/api/school")[1].get("newAuthority", {})
    count.expect("the head is told", shown.get("stolen") is False and shown.get("newCodes") is False, shown)
    keys = [(each.path / "log.pub").read_text().split() for each in (old, new)]
    count.expect("a new key signs checkpoints, and the old one stays listed", keys[1][0] == keys[0][0] != keys[1][-1]
                 and new("status", "-o", "json").out.count(f'"logKey":"{keys[1][-1]}"') == 3, keys)
    wait_for(lambda: backups_of(a) - before)
    count.expect("a full backup follows, for the new key alone",
                 all(opens(new, each) and not opens(old, each) for each in backups_of(a) - before))
    count.expect("the older ones are named",
                 wait_for(lambda: "LEFT_REASON_FORMER_KEY" in new("status", "-o", "json").out)
                 and "unusable" in new("status").said)
    count.says("the copy goes on, and names its older chain", renew_copy(here, new), 0, "is saved", "former CA")
    count.expect("check is content", becomes_well(new))
    count.says("verify accepts the log", new("verify"), 0)
    count.says("cert list shows the change", new("cert", "list"), 0, "has replaced a lost one")
    new("cert", "issue", "--witness", "college", "--out", here / "renewed")
    for name in "ca.pem", "witness.pem", "witness.key", "log.pub":
        shutil.copy(here / "renewed" / name, here / "witness")
    count.says("the witness goes on", run("zhurnalctl", "witness", here / "witness"), 0, "unchanged")
    count.says("a school is added",
               new("school", "add", "--name", "Школа № 12", "--zone", "+3", "--head", "Исаев Умар"), 0,
               "https://journal.localhost/s/12/")
    count.says("a head is replaced", new("school", "head", "--school", "12", "--head", "Орлов Иван"), 0, "director2")
    count.says("--stolen comes too late for this authority", new("setup", "--stolen"), 1, "begin again")
    count.expect("the older backups have stayed, in spite of keep = 1", before < backups_of(a))
    new("backup", "save", here / "second.backup")
    return new, cluster


def stolen(here, old, cluster, machines):
    a, b, c, d, e = machines
    ids = old.members()
    new, fingerprint = successor(here / "third", cluster)
    c.power_off()
    d.join()
    for machine in a, b:
        join(machine, "--new-authority", fingerprint)
    count.says("a wrong name gets the right one", new("setup", a, b, d, "--stolen", "--lost", "x.example"), 2,
               f"Did you mean {ids[c.address]}?")
    done = new("setup", a, b, d, "--stolen")
    count.says("after a theft, a member that is not named is only shut out", done, 0, f"at {c.address} is locked out",
               "3 of 4 nodes vote", "families subscribe again", "frontend school-", "member remove")
    count.says("  it is removed when it is named", new("member", "remove", c.address), 0)
    count.expect("  and the others stay", set(new.members()) == {a.address, b.address, d.address})
    code = re.search(rf"School 77, \w+ \w+.*: login director, code ({CODE})", done.out)[1]
    heads = new("setup", "-o", "json").json().get("heads", [])
    count.expect("a repetition prints the same codes", {"school": "77", "login": "director", "code": code} in heads
                 and len(heads) == 2, heads)
    browser = Browser(a.portal_port, "/s/77")
    count.expect("the password has ended", not browser.sign_in("director", PASSWORD))
    count.expect("the head signs in by her code", browser.choose_password("director", code))
    count.expect("  and a repetition ends no password",
                 new("setup").code == 0 and browser.sign_in("director", PASSWORD))
    count.expect("the head is told", browser.ask("/api/school")[1].get("newAuthority", {}).get("stolen"))
    count.expect("the portal has other keys",
                 all((a.path / "portal" / name).read_text() != (old.path / name).read_text()
                     for name in ("portal.key", "portal-5.key")))
    count.expect("no portal reports a wrong key", becomes_well(new))
    renew_copy(here, new)
    chains = list((here / "town/backups").glob("*.backup"))
    count.expect("the copy keeps the chains of both former authorities, and the stolen key opens no new one",
                 len(chains) == 3 and sorted((opens(old, each), opens(new, each)) for each in chains)
                 == [(False, False), (False, True), (True, False)], chains)
    a.power_off()
    e.join()
    count.says("a machine is replaced, with its portal", new("member", "replace", a.address, "--with", e), 0,
               "as a.journal.localhost")
    count.expect("  where the new password holds", Browser(e.portal_port, "/s/77").sign_in("director", PASSWORD))
    for machine in b, d, e:
        machine.power_off()
    return new, fingerprint


def older_than_theft(here, second, third, fingerprint, machine):
    """The only backup has passwords of the stolen portal.key, and the directory has the new one."""
    machine.path.mkdir()
    shutil.rmtree(third.path / "former")
    count.says("a backup from before a new portal.key needs the steps of a new authority",
               third("backup", "restore", here / "second.backup", "--node", "a2", "--address", "127.0.0.1:1", "--data",
                     machine.path / "data", "--backup-key", second.path / "backup.key"),
               0, f"join --new-authority {fingerprint}")
    advice = "restored from before --new-portal-key, run zhurnalctl join --new-authority"
    count.says("  a plain setup notices it",
               third("setup", machine.join(), "--portal", "journal.example", "--lost", "127.0.0.1"),
               0, "matches no password of school 77", "of school 12", advice)
    machine.joined()
    done = third("setup", join(machine, "--new-authority", fingerprint))
    count.says("  and with those steps setup gives the heads their codes", done, 0, "School 77", "School 12")
    code = re.search(rf"School 77, .*: login director, code ({CODE})", done.out)[1]
    wait_for(lambda: not is_port_free(machine.portal_port))
    count.expect("  which the portal accepts",
                 wait_for(lambda: Browser(machine.portal_port, "/s/77").choose_password("director", code)))
    machine.power_off()


def burned(here, first, second, cluster, machine):
    machine.path.mkdir()

    def restore(district, name, *more):
        return district("backup", "restore", here / name, "--node", "a1", "--address", "127.0.0.1:1", "--data", *more)

    key = ["--backup-key", second.path / "backup.key"]
    count.says("restore refuses an authority that was replaced", restore(first, "second.backup", here / "x", *key), 1,
               "was replaced on")
    count.says("  but its successor restores an older backup",
               restore(second, "first.backup", here / "y", "--backup-key", first.path / "backup.key"), 0)
    count.says("without a directory, restore names the cluster",
               restore(District(here), "second.backup", here / "z", *key), 0,
               f"cert init --tls NEW --cluster {cluster}")
    shutil.copytree(here / "z", machine.path / "data")
    count.says("  and the replaced authority does not get that data", first("setup", machine.join(), "--timeout", "3"),
               1, "give join --new-authority")
    machine.power_off()
    shutil.rmtree(machine.path / "data")

    new, fingerprint = successor(here / "fourth", cluster)
    shutil.copy(second.path / "backup.key", new.path)
    count.says("under a new authority, restore says what follows", restore(new, "second.backup", machine.path / "data"),
               0, f"join --new-authority {fingerprint}")
    command = ["setup", machine.join("--new-authority", fingerprint), "--portal", "journal.example", "--lost",
               "127.0.0.1"]
    count.says("setup does not end the passwords unasked", new(*command), 1, "--new-portal-key")
    (new.path / "portal.key").write_text(OLDER_KEY)
    before = files_of(new.path)
    count.says("  refuses a lost machine that nobody knows", new(*command[:-1], "x.example"), 2, "x.example")
    count.expect("  before it signs", machine.waits() and files_of(new.path) == before)
    count.says("  and notices a wrong portal.key", new(*command), 1, "matches no password of school 77", "log.pub")
    machine.kill("zhurnal-portal")
    for place in new.path, machine.path / "portal":
        shutil.copy(second.path / "portal.key", place)
    machine.start("zhurnal-portal", "portal.conf")
    count.says("with a copy of portal.key, the journal is back", new(*command), 0, "Backups are encrypted")
    wait_for(lambda: not is_port_free(machine.portal_port))
    count.expect("  and its passwords",
                 wait_for(lambda: Browser(machine.portal_port, "/s/77").sign_in("director", PASSWORD)))
    wait_for(lambda: backups_of(machine))
    count.expect("  and its backups have a new key",
                 all(opens(new, each) and not opens(second, each) for each in backups_of(machine))
                 and (new.path / "backup.key.old1").read_text() == (second.path / "backup.key").read_text())


def main(here, machines):
    a, b, c, own, d, e, f, g = machines
    for machine in a, b, c, own:
        machine.join()
    first = found(here, a, b, c, own)
    second, cluster = lost(here, first, a, b, c, own)
    own.power_off()
    third, fingerprint = stolen(here, second, cluster, [a, b, c, d, e])
    older_than_theft(here, second, third, fingerprint, g)
    burned(here, first, second, cluster, f)


with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as directory:
    everyone = [Machine(pathlib.Path(directory) / name, join=False) for name in "a b c own d e f g".split()]
    try:
        main(pathlib.Path(directory), everyone)
    finally:
        for each in everyone:
            each.power_off()
sys.exit(count.end())
