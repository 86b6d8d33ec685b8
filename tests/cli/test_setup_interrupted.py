#!/usr/bin/env python3
"""Each command of pairing is killed at one step after the other, and repeated until it ends by itself."""
import os
import pathlib
import re
import signal
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from health import is_status_well  # noqa: E402
from interrupts import KILLER  # noqa: E402
from paired import SCHOOL_FILE, Browser, Count, District, Machine, run  # noqa: E402

count = Count()
SKIPPED = 77
STRIDE = int(os.environ.get("ZHURNAL_INTERRUPT_STRIDE", 5))  # With 1 no step is left out.


def insist(district, *command):
    """A repetition leaves out what is done, so after progress the kills go back a little."""
    def state():
        inventory = district.path / "inventory"
        files = [path.name for path in sorted(district.path.glob("*")) if path.suffix != ".new"]
        return (re.sub(r"code = .*", "", inventory.read_text()) if inventory.exists() else "", *files)

    step, runs, seen = 1, 0, {state()}
    while True:
        result = district(*command, env={**KILLER, "INTERRUPT_AT": str(step)})
        # join may still be busy with the message of the run that was killed.
        is_early = result.code == 3 and "has not answered" in result.said
        if result.code != -signal.SIGKILL and not is_early:
            name = " ".join(word for word in command[:2] if isinstance(word, str))
            count.expect(f"{name} ends well after {runs} interruptions", result.code == 0 and runs > 1, result)
            return result
        step, runs = step + STRIDE if state() in seen else max(1, step - 2), runs + 1
        seen.add(state())


def main(here):
    if run("zhurnalctl", "--version", env=KILLER).code != 0:
        print("a sanitizer does not go with LD_PRELOAD")
        return SKIPPED
    district = District(here / "district")
    a, b, c, d, e = machines = [Machine(here / name) for name in "abcde"]
    insist(district, "setup", a, b, c, "--portal", "journal.example")
    count.expect("  the cluster has each machine once",
                 sorted(district.members()) == sorted(each.address for each in (a, b, c)))
    with_file = insist(district, "school", "add", SCHOOL_FILE).out.split()[-1]
    facts = "--name", "Лицей", "--zone", "+3", "--head", "Исаев Умар"
    without = insist(district, "school", "add", *facts).out.split()[-1]
    schools = district("call", "ListSchools", "{}", "-o", "json").json().get("schools", [])
    persons = district("--as", "auditor", "call", "ListPersons", '{"school": 1}', "-o", "json").out
    count.expect("  each school and each head stands once", len(schools) == 2 and persons.count("Умар") == 1, schools,
                 persons)
    insist(district, "member", "replace", a.address, "--with", d)
    insist(district, "portal", "add", e)
    count.expect("  the new machine has taken the old one's place",
                 sorted(district.members()) == sorted(each.address for each in (b, c, d)))
    count.expect("the codes that were printed hold", Browser(d.portal_port, "/s/77").sign_in("director", with_file) and
                 Browser(e.portal_port, "/s/1").sign_in("director", without))
    status = district("status", "--wait", "60")
    count.expect("all is well", is_status_well(status.code, status.out), status)
    for machine in machines:
        machine.power_off()
    return count.end()


with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as directory:
    sys.exit(main(pathlib.Path(directory)))
