"""Three machines serve one name, and each is lost in turn while nobody acts: make test-district TRIAL=losses.

The commands, the seconds and the mails are kept in build/dist/losses.txt."""
import json
import shutil
import ssl
import subprocess
import sys
import time

from machines import NETWORK, ROOT, run, wait_for
from trial import COMMANDS_MAX, CTL, get, run_trial

sys.path.insert(0, str(ROOT / "tests/lib"))
from post_office import MailServer  # noqa: E402

NAME = "journal.example"
NAMES = [*((f"{name}.example", NAME, f"{name}.{NAME}") for name in "abc"), ("office.example",), ("far.example",)]
ADMIN = "admin@district.example"
# The portals wait for two minutes before an alert, and the other times are multiples of that.
ALERT_WAIT = "[alerts]\nwait = 3 s\n"


def from_nothing(trial):
    office = trial.machine("office")
    shutil.copy(ROOT / "deploy/school.json", office.path("/root"))
    servers, codes = [trial.machine(name) for name in "abc"], []
    for machine in servers:
        trial.type(machine, "apt install -y ./zhurnal.deb caddy")
        codes.append(trial.join(machine))
    trial.type(office, "apt install -y ./zhurnal.deb")
    trial.type(office, f"{CTL} setup {' '.join(codes)} --name {NAME} --admin {ADMIN}")
    for machine in servers:
        trial.joined(machine)
    address, login, code = trial.add_school("school.json")
    trial.expect(f"it takes at most {COMMANDS_MAX} commands", trial.commands <= COMMANDS_MAX)
    for machine in servers:
        await_service(trial, machine, address)
    run("node", ROOT / "tests/deploy/loss.js", address, trial.key_hash, login, code)
    trial.note(f"# {trial.commands} commands. The head signs in at {address}, and gives a teacher and a guardian codes.")
    return servers, address


def await_service(trial, machine, address):
    trial.network.put_first(machine)
    for own in address, address.replace(NAME, f"{machine.name}.{NAME}"):
        wait_for(f"{own} on {machine.name}", lambda: get(f"{own}health", trial.trust))


class Mailbox:
    def __init__(self, trial):
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(trial.network.home / "acme.pem", trial.network.home / "acme.key")
        self.trial, self.server, self.read = trial, MailServer(465, f"{NETWORK}.1", tls), 0

    def expect(self, name, level, since=None):
        """The next mail has this level. So a mail too many fails the next step."""
        wait_for(f"a mail that says {level}", lambda: len(self.server.messages) > self.read, 600)
        mail = self.server.messages[self.read]
        self.read += 1
        after = f", after {time.monotonic() - since:.0f} s" if since else ""
        self.trial.note(f"# Mail{after}: {mail['Subject']}\n" + "".join(f"    {line}\n" for line in mail.text.splitlines()))
        self.trial.expect(name, mail.to == ADMIN and level in mail["Subject"], mail)


def set_mail(trial, servers):
    office, mailbox = trial.machines["office"], Mailbox(trial)
    for machine in servers:
        with machine.path("/etc/zhurnal/portal.conf").open("a") as config:
            config.write(ALERT_WAIT)
        trial.check(machine, "its portal waits less before an alert", "systemctl restart zhurnal-portal")
    wait_for("a check that says OK", lambda: office.run(f"{CTL} check").returncode == 0)
    office.write("/root/mail.txt", f"smtp = smtps://internet.example\nsender = zhurnal@{NAME}\n")
    trial.type(office, f"{CTL} set mail --from mail.txt")
    mailbox.expect("the administrator sees that his mail works", "OK")
    return mailbox


def bring_back(trial, machines, address, mailbox):
    for machine in machines:
        machine.plug(True)
        machine.boot()
    for machine in machines:
        await_service(trial, machine, address)
    mailbox.expect("  and the next mail says that all is well again", "OK")


def lose(trial, machine, is_silent, address, mailbox):
    trial.network.put_first(machine)
    people = subprocess.Popen(["node", ROOT / "tests/deploy/loss.js", address, trial.key_hash], stdin=subprocess.PIPE,
                              stdout=subprocess.PIPE, text=True)
    trial.expect(f"the teacher has begun a lesson on {machine.name}", people.stdout.readline() == "ready\n")
    machine.plug(not is_silent)
    machine.cut_power()
    lost = time.monotonic()
    said = people.communicate("lost\n")[0]
    trial.expect("  her mark is recorded once, and a guardian signs in", people.returncode == 0, said)
    seen = json.loads(said)
    trial.note(f"# {machine.host} is off and {'silent' if is_silent else 'refuses'}. {seen['browser']}: the mark is "
               f"recorded after {seen['mark']} s. A guardian is signed in after {seen['guardian']} s, and at a first "
               f"visit after {seen['firstVisit']} s.")
    mailbox.expect("  the administrator gets a mail", "WARNING", lost)
    bring_back(trial, [machine], address, mailbox)


def lose_two(trial, machines, address, mailbox):
    for machine in machines:
        machine.plug(False)
        machine.cut_power()
    trial.note(f"# {' and '.join(machine.host for machine in machines)} are off and silent.")
    mailbox.expect("with two machines dead the mail still comes", "CRITICAL", time.monotonic())
    bring_back(trial, machines, address, mailbox)


def caddy_follows_portal(trial, machine, address):
    pid = "systemctl show --property MainPID --value zhurnal-portal"
    trial.check(machine, "caddy stops with its portal, so that the address refuses",
                "systemctl stop zhurnal-portal && sleep 1 && ! systemctl is-active caddy")
    for name, command in (("a start", "systemctl start zhurnal-portal"), ("kill -9", f"kill -9 $({pid}) && sleep 1"),
                          ("an upgrade", "dpkg -i zhurnal.deb")):
        trial.check(machine, f"  and comes back after {name}", command)
        await_service(trial, machine, address)


def stop_all_caddies(trial, servers):
    office = trial.machines["office"]
    wait_for("a check that says OK", lambda: office.run(f"{CTL} check").returncode == 0)
    for machine in servers:
        machine.run("systemctl stop caddy")
    said = wait_for("a critical check", lambda: (done := office.run(f"{CTL} check")).returncode == 2 and done.stdout)
    trial.note(f"# caddy is stopped on all machines.\nroot@office# {CTL} check\n    {said}")
    trial.expect("check names the school that has no address", "77" in said, said)


def main(trial):
    servers, address = from_nothing(trial)
    mailbox = set_mail(trial, servers)
    for is_silent in True, False:
        for machine in servers:
            lose(trial, machine, is_silent, address, mailbox)
            trial.save("losses.txt")
    lose_two(trial, servers[:2], address, mailbox)
    caddy_follows_portal(trial, servers[2], address)
    stop_all_caddies(trial, servers)
    trial.save("losses.txt")


if __name__ == "__main__":
    sys.exit(run_trial(NAMES, main))
