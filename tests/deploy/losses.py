"""Three machines serve one name, and each is lost in turn while nobody acts: make test-district TRIAL=losses.

The commands, the seconds and the mails are kept in build/dist/losses.txt."""
import itertools
import ssl
import sys
import time

from machines import NETWORK, ROOT, wait_for
from three_machines import NAME, NAMES, OK_PATIENCE_S, await_ok, await_service, from_nothing, play
from trial import CTL, run_trial

sys.path.insert(0, str(ROOT / "tests/lib"))
from post_office import MailServer  # noqa: E402

ADMIN = "admin@district.example"
# The first loss has the usual times. With them, the others would take hours.
ALERT_WAIT = "[alerts]\nwait = 3 s\n"


class Mailbox:
    def __init__(self, trial):
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(trial.network.home / "acme.pem", trial.network.home / "acme.key")
        self.trial, self.server, self.read = trial, MailServer(465, f"{NETWORK}.1", tls), 0

    def expect(self, name, level, since=None):
        """The next mail has this level. So a mail too many fails the next step. But with a short wait, each new line
        about a machine that goes or comes back has a WARNING of its own."""
        def unread():
            return [mail for mail in self.server.messages[self.read:]
                    if level == "WARNING" or "WARNING" not in mail["Subject"]]

        wait_for(f"a mail that says {level}", unread, OK_PATIENCE_S)
        mail = unread()[0]
        self.read = self.server.messages.index(mail, self.read) + 1
        after = f", after {time.monotonic() - since:.0f} s" if since else ""
        self.trial.note(f"# Mail{after}: {mail['Subject']}\n" +
                        "".join(f"    {line}\n" for line in mail.text.splitlines()))
        self.trial.expect(name, mail.to == ADMIN and level in mail["Subject"], mail)
        return mail


def set_mail(trial):
    office, mailbox = trial.machines["office"], Mailbox(trial)
    wait_for("a check that misses only the mail server",
             lambda: office.run(f"! {CTL} check | grep -v 'it has no mail server'").returncode == 0)
    office.write("/root/mail.txt", f"smtp = smtps://internet.example\nsender = zhurnal@{NAME}\n")
    trial.type(office, f"{CTL} set mail --from mail.txt")
    mailbox.expect("the administrator sees that his mail works", "OK")
    return mailbox


def shorten_waits(trial, servers):
    trial.note(f"# From now on the portals have {' '.join(ALERT_WAIT.split())}.")
    for machine in servers:
        with machine.path("/etc/zhurnal/portal.conf").open("a") as config:
            config.write(ALERT_WAIT)
        if machine.process.poll() is None:
            trial.check(machine, "its portal waits less before an alert", "systemctl restart zhurnal-portal")


def bring_back(trial, machines, address, mailbox):
    for machine in machines:
        machine.plug(True)
        machine.boot()
    for machine in machines:
        await_service(trial, machine, address)
    if mailbox:
        mailbox.expect("  and the next mail says that all is well again", "OK")


def lose(trial, machine, is_silent, address, mailbox):
    """The browsers come to this machine first. Returns the mail."""
    def happen():
        machine.plug(not is_silent)
        machine.cut_power()
        moments.append(time.monotonic())

    moments = []
    trial.network.put_first(machine)
    seen = play(trial, "loss", address, happen)
    trial.note(f"# {machine.host} is off and {'silent' if is_silent else 'refuses'}. {seen['browser']}: the mark is "
               f"recorded once, after {seen['mark']} s. A guardian is signed in after {seen['guardian']} s, and at a "
               f"first visit after {seen['firstVisit']} s.")
    return mailbox.expect("  the administrator gets a mail", "WARNING", moments[0])


def lose_two(trial, machines, address, mailbox):
    await_ok(trial)
    for machine in machines:
        machine.plug(False)
        machine.cut_power()
    trial.note(f"# {' and '.join(machine.host for machine in machines)} are off and silent.")
    mailbox.expect("with two machines dead the mail still comes", "CRITICAL", time.monotonic())
    bring_back(trial, machines, address, None)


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
    await_ok(trial)
    for machine in servers:
        machine.run("systemctl stop caddy")
    said = wait_for("a critical check", lambda: (done := office.run(f"{CTL} check")).returncode == 2 and done.stdout)
    trial.note(f"# caddy is stopped on all machines.\nroot@office# {CTL} check\n    {said}")
    trial.expect("check names the school that has no address", "77" in said, said)


def main(trial):
    servers, address = from_nothing(trial, f"--name {NAME} --admin {ADMIN}")
    for machine in servers:
        await_service(trial, machine, address)
    mailbox = set_mail(trial)
    losses = list(itertools.product((True, False), servers))
    for number, (is_silent, machine) in enumerate(losses):
        mail = lose(trial, machine, is_silent, address, mailbox)
        if number == 0:
            trial.expect("  which names the record to remove", trial.network.addresses[machine.host] in mail.text)
            shorten_waits(trial, servers)
        # After six alerts in a row, OK would take nine minutes. Its sender would then die before it has told the
        # other portals, and one of them would repeat it.
        bring_back(trial, [machine], address, mailbox if number + 1 < len(losses) else None)
        trial.save("losses.txt")
    lose_two(trial, servers[:2], address, mailbox)
    caddy_follows_portal(trial, servers[2], address)
    stop_all_caddies(trial, servers)
    trial.save("losses.txt")


if __name__ == "__main__":
    sys.exit(run_trial(NAMES, main))
