"""What happens in a long life. A step begins in the evening, leaves nothing wrong, and returns its line of the
transcript. If it breaks something, it sees `check` warn before it repairs that."""
import datetime
import pathlib
import re
import shutil
import subprocess

import paired
from byte_search import search
from life.clock import DAY, HOUR, MINUTE
from life.days import Life
from life.district import NAME, Machine, must
from life.promises import READS_KEPT
from life.school import SCHOOL
from ports import free_port
from waits import wait_for

PLACES = 16  # For so many peers a node has room.
STALL_S, STALLS_MAX = 4.5, 12
UNREACHED = "no browser and no portal has reached"
ERASURE_DUE = 20 * DAY  # Then check warns.


def found(life: Life) -> str:
    life.district.found()
    life.school.found()
    shutil.copytree(life.ctl.path, life.district.first_directory)
    return "three machines, a copy and a school are set up"


# ---- time ----

def months(life: Life) -> str:
    days = life.dice.randint(100, 500)
    life.clock.leap(days * DAY)
    return f"{days} days pass"


def expiry(life: Life) -> str:
    """The oldest file and the oldest day of reads are there on the last day of their terms, and go afterwards."""
    promises = life.promises
    for last_day in sorted([min(life.school.files[sha256] for sha256 in promises.kept_files()),
                            min(promises.kept_days()) + READS_KEPT]):
        life.live_day(after_days=max(0, (last_day - life.clock.today()).days - 1))
    life.live_day(after_days=15)  # A new node, or one that has seen wrong clocks, waits up to two weeks.
    left = set(promises.find_leftovers())
    life.live_day(after_days=2)
    # A node deletes a few days of reads in each hour.
    life.clock.expect_soon("what has outlived its term goes", lambda: left & set(promises.find_leftovers()), HOUR)
    return "the oldest files and reads stay to their last day, and then go"


def set_all_clocks(life: Life, error: datetime.timedelta) -> None:
    for calendar in life.district.copy_calendar, *(machine.calendar for machine in life.district.machines):
        calendar.set_ahead(error)
    life.clock.leap(MINUTE)  # The nodes believe a clock only some seconds after it was set.


def correct_all_clocks(life: Life) -> None:
    def find_refusal() -> object:
        reset = life.ctl("clock", "reset", "--why", "the time server was wrong")
        return reset.code and reset

    set_all_clocks(life, 0 * DAY)
    life.promises.expect_warning("clock reset")
    life.clock.expect_soon("the journal's time can be set back", find_refusal)


def live_ahead(life: Life, error: datetime.timedelta, span: datetime.timedelta) -> None:
    """People write and the copy runs meanwhile, and a machine restarts."""
    set_all_clocks(life, error)
    for restarts in False, True:
        life.promises.expect_warning("the clocks of the cluster show")
        if restarts:
            machine = life.dice.choice(life.district.machines)
            machine.power_off()
            machine.power_on()
        life.school.register(next(life.school.ids))
        life.clock.leap(span / 2)
        life.district.pull_copy()
    correct_all_clocks(life)
    life.promises.expect_nothing_lost()


def years_ahead(life: Life) -> str:
    """By the wrong time, the terms of all files and reads are over."""
    days, hours = life.dice.randint(1200, 1800), life.dice.choice([1, 30, 156])
    live_ahead(life, days * DAY, hours * HOUR)
    return f"all clocks are {days} days ahead for {hours} h"


def weeks_ahead(life: Life) -> str:
    days = life.dice.randint(7, 90)
    live_ahead(life, days * DAY, MINUTE)
    return f"all clocks are {days} days ahead for minutes"


def one_clock(life: Life) -> str:
    machine, days = life.dice.choice(life.district.machines), life.dice.randint(1, 1800)
    machine.calendar.set_ahead(days * DAY)
    life.promises.expect_warning("the clock of .* ahead")
    life.school.register(next(life.school.ids))
    life.clock.leap(10 * DAY)
    life.school.register(next(life.school.ids))
    machine.calendar.set_ahead(0 * DAY)
    return f"the clock of {machine.name} is {days} days ahead for 10 days"


# ---- machines ----

def crowd(life: Life) -> str:
    """These nodes never start, because pairing so many machines takes minutes."""
    address = f"127.0.0.1:{free_port()}"
    for _ in range(PLACES + 1):
        node = f"f{next(life.district.numbers)}"
        with subprocess.Popen(["zhurnalctl", "--tls", life.ctl.path, "member", "add", f"{node}={address}"],
                              stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as adding:
            try:
                wait_for(lambda: life.ctl.members().get(address) == node)
            finally:
                adding.kill()
        must(life.ctl("member", "remove", node))
        life.district.former_members += 1
    return f"{PLACES + 1} members come and go"


def replacement(life: Life) -> str:
    old, new = life.dice.choice(life.district.machines), life.district.new_machine()
    if is_dead := life.dice.choice([False, True]):
        old.power_off()
        life.promises.expect_warning(old.address)
        life.teach_and_expect_digest()
    must(life.ctl("member", "replace", old.address, "--with", new.offer()))
    life.district.retire([old], [new])
    return f"{new.name} replaces {old.name}, which {'is dead' if is_dead else 'still runs'}"


def rehearsal(life: Life) -> str:
    """The real machines are off meanwhile, because loopback cannot keep the bench away from them. The administrator
    names them as lost. Against the manual, he then uses that directory with them."""
    district = life.district
    bench, addresses = district.new_machine(), ",".join(machine.address for machine in district.machines)
    ctl = paired.District(shutil.copytree(life.ctl.path, district.here / "rehearsal"), without=())
    lost = district.lose(district.machines)
    node = bench.restored_node
    district.restore(ctl, bench)
    must(ctl("setup", bench.offer(), *NAME, "--lost", lost))
    assert paired.Browser(bench.portal_port, f"/s/{SCHOOL}").sign_in("director", paired.PASSWORD)
    bench.wipe()
    for machine in district.machines:
        machine.power_on()
    district.await_leader()
    must(ctl("cert", "list", "--endpoint", addresses))
    shutil.rmtree(ctl.path)
    life.promises.expect_warning(f"portal-0*{node} ")  # The certificates of the bench hold everywhere.
    must(life.ctl("cert", "revoke", "node", node, "--why", "a rehearsal"))
    return f"a rehearsal on {bench.name} revokes the real machines, and they hear of it"


def recovery(life: Life) -> str:
    district = life.district
    left, *former = life.dice.sample(district.machines, 3)
    lost, new = district.lose(former), [district.new_machine() for _ in former]
    life.promises.expect_warning("CRITICAL")
    left.kill("zhurnald")
    backups = left.backups()
    recover = "zhurnalctl", "recover", "--data", left.data
    must(paired.run(*recover, "--yes", paired.run(*recover, input="").out.split(", ")[-1][:8]))
    left.power_on()
    wait_for(district.ctl.members)  # As systemctl start waits until the node answers.
    district.set_up_again(new, lost)
    district.retire(former, new)
    if district.erasures():  # These backups open all erasures again, so the manual has them deleted.
        for backup in backups:
            backup.unlink(missing_ok=True)
    return f"two machines are lost, and {left.name} goes on alone"


def fire(life: Life) -> str:
    district = life.district
    lost, new = district.lose(district.machines), [district.new_machine() for _ in district.machines]
    if is_old := life.dice.choice([False, True]):
        shutil.rmtree(life.ctl.path)
        shutil.copytree(district.first_directory, life.ctl.path)
    district.restore(life.ctl, new[0])
    district.set_up_again(new, lost)
    district.retire(district.machines, new)
    return f"all machines are lost; the copy is restored with the {'first' if is_old else 'newest'} directory"


def renewal(life: Life) -> str:
    must(life.ctl("cert", "renew"))
    return "the certificates are renewed"


# ---- erasure ----

def erasure(life: Life) -> str:
    def find_note() -> object:
        return search([note.encode()], *(machine.path for machine in life.district.machines)).hits

    note = f"Заметка {life.dice.getrandbits(64)}"
    life.school.comment(note)
    act = life.school.block_notes()
    life.clock.leap(2 * DAY)
    set_all_clocks(life, 5 * DAY)
    life.promises.expect_warning("the clocks of the cluster show")
    life.school.register(next(life.school.ids))
    assert life.school.try_to_record("ROLE_HEAD", act).code == 1, "an erasure has not waited for 72 hours"
    correct_all_clocks(life)
    assert find_note(), "the search for the note is blind"
    life.clock.leap(DAY + HOUR)
    life.school.record("ROLE_HEAD", act)
    due = life.clock.today() + ERASURE_DUE
    life.live_day()
    life.clock.leap(6 * DAY)
    while open_acts := [each for each in life.district.erasures() if not each["complete"]]:
        assert life.clock.today() < due, f"the erasure is not complete: {open_acts}"
        life.district.leap_to_backups(2 * DAY)
        life.district.scrub()
        life.district.pull_copy()
    life.clock.expect_soon("no machine has the erased note", find_note)
    return "a pupil's notes are blocked and erased"


# ---- outages ----

def outage(life: Life) -> str:
    machine = life.dice.choice(life.district.machines)
    program, warning = life.dice.choice([("zhurnald", machine.address), ("zhurnal-portal", "portal")])
    machine.kill(program)
    life.teach_and_expect_digest()
    life.promises.expect_warning(warning)
    machine.power_on()
    return f"{program} on {machine.name} is off for a day"


def mail_refused(life: Life) -> str:
    mail, mails_before = life.district.mail, len(life.school.mails())
    refusal = life.dice.choice(["530 5.7.0 Authentication required", "451 4.3.0 Try again later"])
    mail.answer = lambda command, _: refusal if command == "MAIL" else None
    life.teach()
    life.promises.expect_warning("mail")
    mail.answer = lambda *_: None
    life.clock.leap(HOUR)
    life.promises.expect_digest(mails_before)
    return f"the mail server answers {refusal[:3]} for a day, and the digest waits"


def mail_unset(life: Life) -> str:
    mails_before = len(life.school.mails())
    must(life.ctl("set", "mail", "--unset"))
    for _ in range(3):
        life.teach()
        life.district.pull_copy()
    life.clock.leap(HOUR)
    life.promises.expect_warning("overdue")
    life.district.set_mail()
    life.promises.expect_digest(mails_before)
    return "no mail server is set for three days"


def copy_off(life: Life) -> str:
    life.clock.leap(3 * DAY)
    life.promises.expect_warning("town")
    return "the copy is off for three days"


# ---- slips ----

def stale_folder(life: Life) -> str:
    """Last term's backups are still on the administrator's computer, so the new ones are copied below them."""
    district, days = life.district, life.dice.randint(30, 120)
    folder, last_day = shutil.copytree(district.copy / "backups", district.here / "backups"), life.clock.today()
    life.live_day(after_days=days)
    lost, new = district.lose(district.machines), [district.new_machine() for _ in district.machines]
    shutil.copytree(district.copy / "backups", folder / "backups")
    said = district.restore(life.ctl, new[0], folder).out
    first_line, *_, last_line = said.splitlines()
    assert re.search(rf"{last_day}.* \d+ d old", first_line), said
    assert f"lose all entries after {last_day}" in said and "To keep them, restore" in last_line, said
    newer = pathlib.Path(re.search(r"the backup (\S+) has \d+ more records", said)[1])
    shutil.rmtree(new[0].data)
    assert "lose all entries" not in (said := district.restore(life.ctl, new[0], newer).said), said
    district.set_up_again(new, lost)
    district.retire(district.machines, new)
    shutil.rmtree(folder)
    return f"a restore from a folder of {days} days ago names its loss, and the backup that has everything"


def wrong_name(life: Life) -> str:
    dead, healthy = life.dice.sample(life.district.machines, 2)
    members, new = life.ctl.members(), life.district.new_machine()
    dead.power_off()
    life.promises.expect_warning(dead.address)
    life.district.await_leader()
    slip = life.ctl("member", "replace", healthy.address, "--with", offer := new.offer())
    assert slip.code == 1 and "Did you mean" in slip.said and wait_for(life.ctl.members) == members, slip
    life.school.register(next(life.school.ids))
    life.promises.expect_not_ok(dead.address)
    must(life.ctl("member", "replace", dead.address, "--with", offer))
    life.district.retire([dead], [new])
    return f"{dead.name} is dead, and the replacement of {healthy.name} is refused"


def stale_record(life: Life) -> str:
    """The records in DNS still lead to the lost machines, so no browser comes to the new ones through their names."""
    def leave_records(former: list[Machine], new: list[Machine]) -> None:
        district.retire(former, new, is_dns_changed=False)
        life.promises.expect_warning(UNREACHED)
        for _ in range(life.dice.randint(1, 3)):
            life.clock.leap(DAY)
            district.pull_copy()
            life.promises.expect_not_ok()
            life.promises.expect_warning(UNREACHED)
        district.open_addresses()
        life.live_day()

    district = life.district
    old, new = life.dice.choice(district.machines), district.new_machine()
    old.power_off()
    district.await_leader()
    must(life.ctl("member", "replace", old.address, "--with", new.offer()))
    leave_records([old], [new])
    lost, others = district.lose(district.machines), [district.new_machine() for _ in district.machines]
    district.restore(life.ctl, others[0])
    district.set_up_again(others, lost)
    leave_records(district.machines, others)
    return "the records in DNS are forgotten after a replacement, and after a restore"


def slow_portal(life: Life) -> str:
    """The teacher's saves take seconds at one portal. The others are well."""
    teacher = life.school.sign_in("teacher")
    machine = next(each for each in life.district.machines if each.portal_port == teacher.port)

    def save_slowly() -> None:
        machine.stall_portal(STALL_S)
        life.school.comment("Долго", teacher)

    life.clock.leap(HOUR)  # The quick requests of the evening no longer count.
    for _ in range(STALLS_MAX):
        save_slowly()
        if "screens took" in life.ctl("check").said:
            break
    save_slowly()
    life.promises.expect_not_ok(r"screens took \d+\.\d s at ")
    life.promises.expect_nothing_lost()
    return f"each save takes {STALL_S} s at the portal on {machine.name}"


# The first round has this order, in which new machines meet an old erasure. Later rounds are shuffled.
ROUND = (erasure, months, years_ahead, replacement, mail_refused, rehearsal, weeks_ahead, renewal, fire, mail_unset,
         one_clock, outage, recovery, copy_off, stale_folder, wrong_name, stale_record, slow_portal)
