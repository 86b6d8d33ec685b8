"""A district of three machines and an office, on which the trials of a shared name begin."""
import datetime
import json
import subprocess

from machines import ROOT, run, wait_for
from trial import COMMANDS_MAX, CTL, get

NAME = "journal.example"
NAMES = [*((f"{name}.example", NAME, f"{name}.{NAME}") for name in "abc"), ("office.example",), ("far.example",)]
PEOPLE = ROOT / "tests/deploy/people.js"
# After a loss, check may warn of slow or failed screens for ten minutes.
OK_PATIENCE_S = 900


def school_of_today():
    """The example school, in a year whose only term has today, whenever the trial runs."""
    school = json.loads((ROOT / "deploy/school.json").read_text())
    today, weeks = datetime.date.today(), datetime.timedelta(weeks=8)
    year, term, *_ = school["academicSessions"]
    days = {"startDate": str(today - weeks), "endDate": str(today + weeks)}
    return json.dumps({**school, "academicSessions": [{**year, **days}, {**term, **days}], "holidays": []})


def from_nothing(trial, options):
    office = trial.machine("office")
    office.write("/root/school.json", school_of_today())
    servers, codes = [trial.machine(name) for name in "abc"], []
    for machine in servers:
        trial.type(machine, "apt install -y ./zhurnal.deb caddy")
        codes.append(trial.join(machine))
    trial.type(office, "apt install -y ./zhurnal.deb")
    trial.type(office, f"{CTL} setup {' '.join(codes)} {options}")
    for machine in servers:
        trial.joined(machine)
    trial.do_without("copy", *(() if "--admin" in options else ["alerts"]))
    address, login, code = trial.add_school("school.json")
    trial.expect(f"it takes at most {COMMANDS_MAX} commands", trial.commands <= COMMANDS_MAX)
    run("node", PEOPLE, "passwords", address, trial.key_hash, login, code)
    trial.note(f"# {trial.commands} commands. The head signs in at {address}, and gives two people their codes.")
    return servers, address


def await_service(trial, machine, address):
    trial.network.put_first(machine)
    for own in address, address.replace(NAME, f"{machine.name}.{NAME}"):
        wait_for(f"{own} on {machine.name}", lambda: get(f"{own}health", trial.trust))


def await_ok(trial):
    wait_for("a check that says OK", lambda: trial.machines["office"].run(f"{CTL} check").returncode == 0,
             OK_PATIENCE_S)


def play(trial, scene, address, happen):
    """Calls happen() while the people of the scene have their windows open. Returns what they have seen."""
    people = subprocess.Popen(["node", PEOPLE, scene, address, trial.key_hash], stdin=subprocess.PIPE,
                              stdout=subprocess.PIPE, text=True)
    trial.expect("the teacher has begun a lesson", people.stdout.readline() == "ready\n")
    happen()
    said = people.communicate("now\n")[0]
    trial.expect("  and the people go on afterwards", people.returncode == 0, said)
    return json.loads(said)
