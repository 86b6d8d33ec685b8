"""What record_week.py and test_week_of_releases.py do alike."""
import contextlib
import copy
import pathlib
import sys

from release import HERE, portal_configuration, start_portal, wait_for

sys.path.insert(0, str(HERE.parent / "portal"))
from test_portal import Browser  # noqa: E402

PREFIX = "week-"  # Of its two files in the folder of a format.
DAY_S = 24 * 3600
BOUND_LOGINS = "login_header = X-Remote-User\nbound_logins = yes\nsign_out = /openid?logout=\n"


def week_configuration(folder):
    """The example as it was shipped. The recipient that record.py has added would win over that of the order."""
    return (folder / "zhurnald.conf").read_text(encoding="utf-8").replace("\nrecipient =", "\n#recipient =")


def backups_directory(node):
    return pathlib.Path(f"{node.data}.backups")


def list_backups(node):
    """The oldest first."""
    return sorted(backups_directory(node).glob("*.backup"))


def await_backup(node, known):
    """Returns the backup that the node saves beside the known ones."""
    return wait_for(lambda: [path for path in list_backups(node) if path not in known], "the node saves no backup")[0]


def await_complete_act(node):
    def states():
        return [line["complete"] for line in node.command("--as", "operator", "erasures", "-o", "json")["lines"]]
    wait_for(lambda: states() == [True], "the act is not complete")


def run_witness(node, directory):
    (directory / "endpoints").write_text(f"127.0.0.1:{node.port}\n")
    return node.programs.run("zhurnalctl", "witness", directory, "-o", "json", check=False)


def run_audit(node, directory):
    return node.programs.run("zhurnalctl", "--endpoint", f"127.0.0.1:{node.port}", "audit", directory, check=False)


def pull_copy(node, directory):
    """With --endpoint the copy does not follow the members' addresses, at which nobody listens."""
    return node.programs.run("zhurnalctl", "--endpoint", f"127.0.0.1:{node.port}", "copy", "pull", directory,
                             check=False)


def mail_lines(mail):
    return f"smtp = smtp://127.0.0.1:{mail.port}\nsender = journal@school.example\npush = mailto:admin@school.example\n"


@contextlib.contextmanager
def running_portal(node, folder, school, state, mail, proxy=""):
    """Yields its port. state: the directory that its systemd unit would give it. mail: a server of post_office.py.
    proxy: more lines for that section."""
    config = node.data.with_name("portal.conf")
    shipped = (folder / "zhurnal-portal.conf").read_text(encoding="utf-8")
    shipped = shipped.replace("[portal]\n", "[portal]\naddress = https://journal.example\n")
    shipped = shipped.replace("[notices]\n", f"[notices]\nspool = {state}\n{mail_lines(mail)}")
    shipped = shipped.replace("[proxy]\n", f"[proxy]\n{proxy}")
    port = portal_configuration(shipped, config, [node.port], node.tls, school)
    programs = copy.deepcopy(node.programs)
    programs.environment["STATE_DIRECTORY"] = str(state)
    portal = start_portal(programs, config, port)
    try:
        yield port
    finally:
        portal.terminate()
        portal.wait()


def open_browser(port, cookie=None):
    browser = Browser(port)
    browser.cookie, browser.headers_sent = cookie, {"X-Forwarded-For": "127.0.0.1"}
    return browser
