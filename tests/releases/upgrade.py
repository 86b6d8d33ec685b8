"""make test-upgrade: three nodes of each release are upgraded one by one, while the writer and the portal of that
release go on. ZHURNAL_RELEASES is the directory into which build.sh has built the releases."""
import datetime
import json
import os
import pathlib
import signal
import subprocess
import sys
import tempfile

from release import HERE, WAIT_S, Programs, await_port, delimited, folders, free_port, portal_configuration
from release import entry_id, number_of, start_portal, wait_for

sys.path.insert(0, str(HERE.parent / "portal"))
from test_portal import PASSWORD, Browser, Count  # noqa: E402

# The evening of a school day, so that the front end has something to write whenever the test runs.
MOMENT = datetime.datetime(2023, 12, 22, 14, tzinfo=datetime.timezone.utc).timestamp()
SCHOOL = ["--seed", 7, "--grades", "5-11", "--parallels", 1, "--fill", 6]
IDS = ("a1", "a2", "a3")
BATCH = 20  # So many entries are sent during each step, and as many after it.
SAME_FORMAT = 3  # Releases from this one on read all that today's nodes store, until the level is raised.
SAME_LEVEL = 6  # Releases from this one on know today's newest level.
KNOWS_LIMITS = 5  # Nodes of this release and of later ones take a limited certificate.
KNOWS_AUDIT = 5  # This release and later ones have the command `audit`.


def framed(message):
    size, length = len(message), b""
    while size >= 0x80:
        size, length = size >> 7, length + bytes([size & 0x7f | 0x80])
    return length + bytes([size]) + message


class Upgrade:
    def __init__(self, count, folder, here):
        self.count, self.folder, self.here, self.tls = count, folder, here, here / "tls"
        built = pathlib.Path(os.environ["ZHURNAL_RELEASES"]) / (folder / "commit").read_text().strip() / "build/debug"
        assert (built / "zhurnald").exists(), f"{built} is not built: run make test-upgrade"
        self.old, self.new = Programs(built, MOMENT), Programs(None, MOMENT)
        self.is_same_format, self.is_same_level = number_of(folder) >= SAME_FORMAT, number_of(folder) >= SAME_LEVEL
        self.ports, self.nodes = {node: free_port() for node in IDS}, {}
        self.endpoints = ["--endpoint", ",".join(f"127.0.0.1:{port}" for port in self.ports.values()), "--tls", self.tls]
        self.acknowledged, self.sent, self.browser = here / "acknowledged", 0, None
        # The first release counts --days forwards from the date, the later ones backwards.
        self.school = [*SCHOOL, "--date", 20231218]
        self.school_id, self.page = self.school_day("show").decode().split()[:2]
        self.entries = list(delimited(self.school_day("day", "--days", 5)))

    def expect(self, name, good, *what):
        self.count.expect(f"{self.folder.name}: {name}", good, *([] if good else what))

    def school_day(self, part, *options):
        return self.old.run("school_day", "--part", part, *self.school, *options).stdout

    def ctl(self, programs, *arguments, **options):
        return programs.run("zhurnalctl", *self.endpoints, *arguments, check=False, **options)

    # ---- the nodes ----

    def found(self):
        def old(*arguments):
            self.old.run("zhurnalctl", *arguments)
        old("cert", "init", "--tls", self.tls)
        self.key_notices = [] if (self.tls / "log.key").exists() else ["no-log-key"]
        for who in (["--founder", "district"], ["--operator", "duty"], ["--auditor", "ministry"],
                    ["--frontend", "portal", "--school", self.school_id]):
            old("cert", "issue", "--tls", self.tls, *who)
        members = [f"--found={node}=127.0.0.1:{port}" for node, port in self.ports.items()]
        old("init", "--tls", self.tls, *members, "-o", self.here / "founding")
        for node, port in self.ports.items():
            data = self.here / node
            old("init", "--data", data, "--founding", self.here / "founding", "--node", node)
            old("cert", "issue", "--tls", self.tls, "--node", node, "--address", "127.0.0.1", "--out", data / "tls")
            data.with_suffix(".conf").write_text(f"[node]\ndata = {data}\nlisten = 127.0.0.1:{port}\n")
            self.start(node, self.old)
        self.settle()
        for who, part in (("founder", "founding"), ("frontend", "setup")):
            result = self.ctl(self.old, "--as", who, "append", "--delimited", input=self.school_day(part))
            assert result.returncode == 0, result

    def start(self, node, programs):
        output = self.here / f"{node}.log"
        self.nodes[node] = programs.start(output, "zhurnald", "--config", self.here / f"{node}.conf")
        await_port(self.nodes[node], self.ports[node], output)

    def restart(self, node, programs, how=signal.SIGTERM):
        self.nodes[node].send_signal(how)
        self.nodes[node].wait(WAIT_S)
        self.start(node, programs)

    def settle(self):
        """Waits as the manual says. Returns the lines of today's status."""
        def lines():
            result = self.ctl(self.new, "status", "-o", "json")
            return result.returncode == 0 and [json.loads(line) for line in result.stdout.splitlines()]
        return wait_for(lines, "status does not end with 0")

    def notices(self):
        """Without those about the machine, the example configuration and the old portal, which all stay here."""
        return [notice["kind"] for notice in self.settle()[0]["notices"]
                if notice["kind"] not in ("clear-disk", "no-recipient", "no-copy", "no-alerts", "old-portals")]

    def lead_by(self, wanted):
        """Restarts whoever else leads. Old and new nodes must both lead once while the versions are mixed."""
        for _ in range(30):
            leader = self.settle()[0]["leader"]
            if leader in wanted:
                return
            self.restart(leader, self.new if leader in self.upgraded else self.old)
        raise TimeoutError(f"none of {wanted} is elected")

    def elect_each_other(self):
        """a1 is new, and a2 is old. While a3 is off, each of them needs the vote of the other."""
        def leader():
            lines = self.ctl(self.new, "status", "-o", "json").stdout.splitlines()
            named = {line.get("leader") for line in map(json.loads, lines) if line.get("node") in ("a1", "a2")}
            return len(named) == 1 and named <= {"a1", "a2"} and named.pop()
        self.nodes["a3"].terminate()
        self.nodes["a3"].wait(WAIT_S)
        leaders = set()
        for _ in range(30):
            node = wait_for(leader, "two nodes of different releases elect no leader")
            leaders.add(node)
            if len(leaders) == 2:
                break
            self.restart(node, self.new if node in self.upgraded else self.old, signal.SIGKILL)
        self.start("a3", self.old)
        self.expect("an old node elects a new one, and a new one an old one", len(leaders) == 2, leaders)

    # ---- the programs of the release ----

    def send(self):
        assert self.sent + BATCH <= len(self.entries), "the school has too few entries"
        self.writer.stdin.write(b"".join(map(framed, self.entries[self.sent:self.sent + BATCH])))
        self.writer.stdin.flush()
        self.sent += BATCH

    def all_are_acknowledged(self):
        assert self.writer.poll() is None, (self.here / "writer.log").read_text()
        return self.acknowledged.exists() and self.acknowledged.read_text().count("\n") == self.sent

    def open_portal(self):
        shipped = self.folder / "zhurnal-portal.conf"
        if not shipped.exists():
            return
        self.old.run("zhurnal-portal", "init", self.tls / "portal.key")
        config = self.here / "portal.conf"
        port = portal_configuration(shipped.read_text(), config, self.ports.values(), self.tls, self.school_id)
        self.nodes["portal"] = start_portal(self.old, config, port)
        teacher = dict(map(str.split, self.school_day("people").decode().splitlines()))["teacher"]
        code = self.old.run("zhurnal-portal", "code", "--config", config, teacher, "teacher").stdout.decode().strip()
        self.browser, self.password = Browser(port), PASSWORD
        self.browser.headers_sent = {"X-Forwarded-For": "127.0.0.1"}
        self.browser.sign_in("teacher", code)
        assert self.browser.ask("POST", "/api/session/password", {"password": PASSWORD})[0] == 200

    def old_programs_work(self, when):
        self.send()
        wait_for(self.all_are_acknowledged, f"{when}: an entry is not acknowledged: see {self.here}/writer.log")
        self.settle()
        results = [self.ctl(self.old, "status", "--wait-leader", WAIT_S // 2),
                   self.ctl(self.old, "--as", "auditor", "page", "--school", self.school_id, "--page", self.page)]
        self.expect(f"{when}: the old zhurnalctl writes and reads", all(each.returncode == 0 for each in results), results)
        if self.browser:
            before, self.password = self.password, self.password + "!"
            answers = [self.browser.call("JournalService/GetPage", actor={"role": "ROLE_SUBJECT_TEACHER"}, page=self.page),
                       self.browser.ask("POST", "/api/session/password", {"old": before, "password": self.password}),
                       self.browser.sign_in("teacher", self.password)]
            self.expect(f"{when}: the old portal reads, writes and signs in", {each[0] for each in answers} == {200}, answers)

    # ---- the auditor and the witness ----

    def found_visitors(self):
        for kind in ("auditor", "witness"):
            self.old.run("zhurnalctl", *self.endpoints, "cert", "issue", f"--{kind}", "region", "--out", self.here / kind)
        self.nobody_is_accused("before the upgrade", self.old, "first")

    def nobody_is_accused(self, when, programs, conclusion):
        """The audit uses what the witness and the audit before it have left, whichever release they were."""
        witness = self.here / "witness"
        results = [programs.run("zhurnalctl", "audit", self.here / "auditor", "-o", "json", check=False,
                                *(["--against", witness] if conclusion != "first" else [])),
                   programs.run("zhurnalctl", "witness", witness, check=False)]
        said = json.loads(results[0].stdout or "{}")
        self.expect(f"{when}: the audit and the witness accuse nobody", [each.returncode for each in results] == [0, 0]
                    and said["conclusion"] == conclusion and not said.get("backdated"), results)

    # ---- the upgrade ----

    def upgrade(self, node, how):
        self.send()
        self.restart(node, self.new, how)
        self.upgraded.append(node)
        self.old_programs_work(f"{node} is upgraded")

    def an_old_node_leads(self):
        self.lead_by(set(IDS) - set(self.upgraded))
        self.old_programs_work("an old node leads")
        self.expect("the mixed versions are a notice", self.notices() == ["mixed-versions", *self.key_notices],
                    self.settle()[0]["notices"])
        result = self.ctl(self.new, "--as", "operator", "level", "raise")
        if self.is_same_level:
            self.expect("level raise has nothing to do", result.returncode == 0 and b"Nothing" in result.stdout, result)
        else:
            self.expect("level raise names the old nodes, and fails", result.returncode == 1 and b"Nothing" not in result.stdout
                        and result.stdout.count(b"upgrade it") == len(IDS) - len(self.upgraded), result)
        roles = [json.loads(line)["role"] for line in self.ctl(self.new, "member", "list", "-o", "json").stdout.splitlines()]
        self.expect("member list knows that all vote", sorted(roles) == ["leader", "voter", "voter"], roles)
        result = self.ctl(self.new, "--as", "auditor", "verify", "-o", "json")
        nodes = json.loads(result.stdout)["comparison"]["nodes"] if result.returncode == 0 else []
        said = {each["node"]: (each["compared"] > 0, [why["reason"] for why in each["not_compared"]]) for each in nodes}
        self.expect("verify compares what the new node serves, and says that the old ones are not compared",
                    said == {node: (True, []) if node in self.upgraded else (False, ["release"]) for node in IDS}, result)

    def a_limited_key_harms_no_old_program(self):
        """The new nodes hold its certificate from here on, and the old programs exchange orders with them."""
        vendor = self.here / "vendor"
        self.ctl(self.new, "cert", "issue", "--frontend", "vendor", "--school", self.school_id, "--role", "guardian",
                 "--out", vendor)
        for node, port in self.ports.items():
            result = self.new.run("zhurnalctl", "--endpoint", f"127.0.0.1:{port}", "--tls", vendor, "--as", "frontend",
                                  "call", "Status", "{}", check=False)
            self.expect(f"{node} takes a limited key only if its version knows limits",
                        (result.returncode == 0) == (node in self.upgraded or number_of(self.folder) >= KNOWS_LIMITS),
                        result)
        for programs in (self.new, self.old) if self.is_same_format else ():
            result = self.ctl(programs, "cert", "list")
            self.expect("  and old and new exchange their orders",
                        result.returncode == 0 and b"gave no" not in result.stderr  # The text of the release.
                        and b"did not send" not in result.stderr, result)

    def no_way_back(self, node):
        """An old version must not read half of what a new one has written."""
        self.nodes[node].terminate()
        self.nodes[node].wait(WAIT_S)
        result = self.old.run("zhurnald", "--config", self.here / f"{node}.conf", check=False)
        self.expect("the old version refuses the data of the new one",
                    result.returncode == 1 and b"newer zhurnald" in result.stderr, result)
        self.start(node, self.new)

    def raise_level(self):
        result = self.ctl(self.new, "cert", "log-key")
        self.expect("the upgraded nodes take a key for checkpoints", result.returncode == 0, result)
        self.expect("a low level is a notice", self.notices() == ([] if self.is_same_level else ["low-level"]),
                    self.settle()[0]["notices"])
        result = self.ctl(self.new, "--as", "operator", "level", "raise")
        self.expect("the level is raised, and no notice is left", result.returncode == 0 and not self.notices(), result)
        while self.sent + 2 * BATCH <= len(self.entries):
            self.send()
        self.old_programs_work("the level is raised")

    def an_old_diary_shows_a_planned_work(self):
        def call(method, **request):
            result = self.ctl(self.new, "--as", "frontend", "call", method, json.dumps(request), "-o", "json")
            assert result.returncode == 0, result
            return json.loads(result.stdout)

        def compositions_in_diary():
            self.settle()
            printed = self.here / "diary.html"
            printed.unlink(missing_ok=True)
            result = self.ctl(self.old, "--as", "auditor", "print", "diary", page["pupils"][0]["person"],
                              "--school", self.school_id, "--day", due_day, "-o", printed)
            assert result.returncode == 0, result
            return printed.read_text(encoding="utf-8").lower().count("сочинение")
        today, due_day = 20231222, 20231225
        head = {"person": dict(map(str.split, self.school_day("people").decode().splitlines()))["head"]}
        page = call("GetPage", school=self.school_id, actor=head, page=self.page, fromDay=today, toDay=today)
        teacher = {"person": page["teachers"][0]["person"], "role": "ROLE_SUBJECT_TEACHER"}
        work = {"page": self.page, "dueDay": due_day, "workKind": "WORK_KIND_COMPOSITION"}
        before = compositions_in_diary()
        call("Append", draft={"entryId": entry_id(1), "school": self.school_id, "actor": teacher,
                              "events": [{"day": today, "workPlanned": work}]})
        after = compositions_in_diary()
        self.expect("the old zhurnalctl prints a planned work in the diary, once", after == before + 1, before, after)

    def nothing_is_lost(self):
        self.writer.stdin.close()
        self.expect("no entry of the old writer was refused", self.writer.wait(WAIT_S) == 0,
                    (self.here / "writer.log").read_text())
        self.settle()
        wanted = sorted(line.split() for line in self.acknowledged.read_text().splitlines())
        ids = {entry_id for _, entry_id, _ in wanted}
        for node, port in self.ports.items():
            lines = self.new.run("zhurnalctl", "--endpoint", f"127.0.0.1:{port}", "--tls", self.tls, "--as", "auditor",
                                 "replay", "--ids").stdout.decode().splitlines()
            found = sorted(words[:3] for words in map(str.split, lines) if words[1] in ids and words[3] == "accepted")
            self.expect(f"{node} has each of {self.sent} acknowledged entries once, at its index",
                        found == wanted and len(ids) == self.sent, len(found), len(wanted))
        result = self.ctl(self.new, "--as", "auditor", "verify")
        self.expect("the logs of all nodes verify", result.returncode == 0, result)

    def run(self):
        self.found()
        self.open_portal()
        self.upgraded = []
        self.writer = self.old.start(self.here / "writer.log", "zhurnalctl", *self.endpoints, "--as", "frontend", "append",
                                     "--delimited", "--rate", 20, "--retry", WAIT_S, "--acknowledged", self.acknowledged,
                                     stdin=subprocess.PIPE)
        self.old_programs_work("before the upgrade")
        has_audit = number_of(self.folder) >= KNOWS_AUDIT
        if has_audit:
            self.found_visitors()
        self.upgrade("a1", signal.SIGTERM)
        self.a_limited_key_harms_no_old_program()
        self.an_old_node_leads()
        self.elect_each_other()
        self.upgrade("a2", signal.SIGKILL)
        self.lead_by(self.upgraded)
        self.old_programs_work("a new node leads")
        self.send()
        self.restart("a3", self.old)
        self.old_programs_work("an old node has caught up with new ones")
        self.upgrade("a3", signal.SIGTERM)
        if self.is_same_format:
            self.restart("a1", self.old)
            self.old_programs_work("a node has gone back to the release")
            self.restart("a1", self.new)
        else:
            self.no_way_back("a1")
        self.raise_level()
        self.nothing_is_lost()
        if has_audit:
            self.nobody_is_accused("after the upgrade", self.new, "same")
        if number_of(self.folder) > 1:  # The first release has no diary.
            self.an_old_diary_shows_a_planned_work()
        if has_audit:
            self.nobody_is_accused("at the next visit", self.new, "same")


def main():
    count = Count()
    for folder in folders():
        with tempfile.TemporaryDirectory() as temporary:
            upgrade = Upgrade(count, folder, pathlib.Path(temporary))
            try:
                upgrade.run()
            except BaseException:
                print(upgrade.ctl(upgrade.new, "--timeout", 2, "status").stdout.decode())
                for log in sorted(upgrade.here.glob("*.log")):
                    print(log.name, *log.read_text().splitlines()[-10:], sep="\n  ")
                raise
            finally:
                for process in upgrade.nodes.values():
                    process.kill()
                    process.wait()
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
