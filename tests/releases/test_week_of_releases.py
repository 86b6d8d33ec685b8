"""Today's programs go on with what a week under a release has left: files, backups, orders, sessions, an erasure, a
witness, a receipt and an archive; since format 4 also settings, cards, notices and a copy; since format 5 also a
limited certificate, a bound name, an audit and a printed diary. record_week.py has made them."""
import json
import pathlib
import re
import shutil
import sys
import tempfile

from differences import RESTORED
from release import Node, Programs, clocks, folders, number_of
from test_releases import LATER_S, Count, Release, differences
from week import DAY_S, PREFIX, await_backup, await_complete_act, backups_directory, list_backups, open_browser
from week import BOUND_LOGINS, pull_copy, run_audit, run_witness, running_portal, week_configuration
from byte_search import all_found, search
from post_office import MailServer

FIRST_FORMAT = 3  # Older releases had none of these things.
FORMAT_OF_CARDS = 4  # It has also brought settings, digests, and the copy in another building.
FORMAT_OF_LIMITS = 5  # It has also brought bound names, `audit`, and planned works.


class Week(Release):
    def __init__(self, count, folder, here):
        super().__init__(count, folder, here, PREFIX)
        self.school, self.has_cards = self.recorded["school"], number_of(folder) >= FORMAT_OF_CARDS
        # A command may bring the orders of this directory to the node. The node and the backups must have their own.
        self.authority = shutil.copytree(self.tls, here / "authority")
        (self.tls / "orders").unlink()

    def node(self, name):
        return Node(self.programs, self.contract, week_configuration(self.folder), self.here / name, self.tls)

    def expect_done(self, name, result):
        self.expect(name, result.returncode == 0, result)

    def ctl_at(self, node, who, *arguments):
        return self.ctl("--endpoint", f"127.0.0.1:{node.port}", "--as", who, *arguments)

    def proofs_verify_without_a_node(self):
        keys, archive = ["--keys", self.tls / "log.pub"], self.here / "archive"
        self.expect_done("the receipt verifies", self.ctl("receipt", "verify", self.here / "receipt.tlog-proof", *keys))
        kept_apart = ["--keys", self.here / "witness/witness.pub", "--fingerprint", self.recorded["fingerprint"]]
        today = self.ctl("archive", "verify", archive, *kept_apart)
        self.expect_done("the archive verifies, with its fingerprint and the witness's key", today)
        outcome = b"Tables agree" if (archive / "drawn").exists() else b"Tables not compared"
        self.expect("its tables are compared if its release has made them for that", outcome in today.stdout, today)
        self.expect_done("its tables are made again",
                         self.ctl("archive", "verify", archive, "--redraw", self.here / "redrawn"))
        self.expect("  with the marks that the release has written",
                    all((archive / name).read_bytes() == (self.here / "redrawn" / name).read_bytes()
                        for name in ("tables/marks.csv", "tables/results.csv")))
        self.expect_done("the archive's own verifier still runs",
                         Programs().run(sys.executable, archive / "verify.py", *kept_apart, check=False))

    def journal_agrees_with_proofs(self, name, node):
        for kept in ("receipt.tlog-proof", "archive", "witness", "report.txt"):
            self.expect_done(f"{name}: the journal verifies against {kept}",
                             self.ctl_at(node, "auditor", "verify", "--by", "test", "--against", self.here / kept))

    def gives_files(self, name, node):
        files = self.recorded["files"]
        results = [self.ctl_at(node, "frontend", "files", "get", digest, "--school", self.school,
                               "--person", self.recorded["head"]["person"], "--role", "head") for digest in files]
        self.expect(f"{name}: the files of homework have their bytes",
                    files and [each.stdout.hex() for each in results] == list(files.values()),
                    [each.stderr for each in results])

    def refuses_revoked_auditor(self, name, node):
        result = self.ctl_at(node, "revoked", "replay", "--ids")
        self.expect(f"{name}: the revoked auditor is refused",
                    result.returncode == 3 and re.search(b"refuses (this|our) certificate", result.stderr), result)

    def lacks_erased_texts(self, name, node):
        erased, kept = ({bytes.fromhex(each) for each in self.recorded[key]} for key in ("erased", "kept"))
        found = search(erased | kept, node.data)
        self.expect(f"{name}: a search finds another pupil's note, and not the erased one", all_found(found) == kept,
                    found.hits)

    def serves_school(self, name, node):
        self.gives_files(name, node)
        self.refuses_revoked_auditor(name, node)
        self.lacks_erased_texts(name, node)
        self.journal_agrees_with_proofs(name, node)
        made = self.here / f"archive-{name}"
        self.ctl_at(node, "auditor", "archive", "--school", self.school, "--year", 2023, made)
        result = self.ctl("archive", "verify", made)
        self.expect(f"{name}: the tables of a new archive agree", b"Tables agree" in result.stdout, result)

    def authority_keeps_orders(self):
        result = self.ctl("--tls", self.authority, "cert", "issue", "--auditor", "former", "--name", "again")
        self.expect("the authority issues no certificate for the revoked name",
                    result.returncode == 1 and b"revoked" in result.stderr, result)

    def portal_keeps_sessions(self, port):
        for kept in self.recorded["sessions"]:
            browser = open_browser(port, kept["cookie"])
            status, session = browser.call("JournalService/GetAccess")[0], browser.ask("GET", "/api/session")[1]
            # A session has the key with which the browser has encrypted what it keeps without a network.
            self.expect(f"the cookie of the {kept['session']['login']} signs in to the same session",
                        status == 200 and kept["session"].items() <= session.items(), status, session)
        answer = open_browser(port, self.recorded["ended_cookie"]).call("JournalService/GetAccess")
        self.expect("the cookie of a session that has ended does not", answer[0] == 401, answer)

    def portal_takes_card(self, port):
        card, browser = self.recorded["card"], open_browser(port)
        asked = browser.sign_in("teacher", card["password"])[1]
        status, session = browser.ask("POST", "/api/session/card", {"code": card["next_code"]})
        self.expect("the portal asks for the next number of the printed card, and takes its code",
                    asked.get("card") == {"number": card["next_number"]} and status == 200 and "key" in session,
                    asked, session)
        session = open_browser(port, card["device"]).sign_in("teacher", card["password"])[1]
        self.expect("the teacher's own device needs no code",
                    session.get("isKnownDevice") and "key" in session, session)
        kept = {"token": card["token"], "blockedIndex": self.recorded["index"], "isOfStaff": True}
        answer = open_browser(port).ask("POST", "/api/session/pages", kept)
        self.expect("  and its stored pages may stay", answer == (200, {"mayStay": True}), answer)

    def portal_keeps_subscriptions(self, port, mail):
        guardian, stranger = open_browser(port, self.recorded["sessions"][0]["cookie"]), open_browser(port)
        then, now = self.recorded["notices"], guardian.ask("GET", "/api/notices")[1]
        wrong = list(differences(then, now, "notices", may_gain=True))
        self.expect("the subscription and the key for pushes are the same", not wrong, wrong)
        mail.wait_for(1)
        self.expect("the notice that has waited in the spool is sent",
                    mail.messages[0].to == then["subscriptions"][0]["address"], mail.messages[0])
        answer = stranger.ask("GET", self.recorded["calendar"])
        self.expect("the address of the calendar works", answer[0] == 200 and b"BEGIN:VEVENT" in answer[1], answer)
        answer = stranger.ask("POST", self.recorded["unsubscribe"], {})
        now = guardian.ask("GET", "/api/notices")[1]
        self.expect("the link in an old e-mail ends the subscription",
                    answer[0] == 200 and now["subscriptions"] == [], answer, now)

    def portal_goes_on(self, node):
        mail = MailServer()
        with running_portal(node, self.folder, self.school, self.here / "portal", mail) as port:
            self.portal_keeps_sessions(port)
            if self.has_cards:
                self.portal_takes_card(port)
                self.portal_keeps_subscriptions(port, mail)
        mail.close()

    def copy_goes_on(self, node):
        backups = self.here / "copy/backups"
        known = set(backups.glob("*.backup"))
        result = pull_copy(node, self.here / "copy")
        added = [path.name for path in set(backups.glob("*.backup")) - known]
        self.expect("the copy in another building adds an increment to its chain",
                    result.returncode == 0 and [".increment" in name for name in added] == [True], result, added)
        self.expect_done("  and that chain is restored", self.ctl(
            "backup", "restore", backups, "--data", self.here / "from-copy", "--node", "a1", "--by", "test"))

    def witness_goes_on(self, node):
        result = run_witness(node, shutil.copytree(self.here / "witness", self.here / "witness-today"))
        self.expect_done("the witness has no alarm and no warning", result)
        reports = self.recorded["witness"], json.loads(result.stdout)
        then, now = (next(each for each in report["schools"] if str(each["school"]) == self.school)
                     for report in reports)
        self.expect("it has its key and its entries, and adds only the later ones",
                    reports[0]["key"] == reports[1]["key"] and now["word"] == "same" and
                    now["held"] - then["held"] == now["added"] > 0, *reports)

    def limits_stay(self, node):
        def call(method):
            request = json.dumps({"school": self.school, "actor": {"person": self.recorded["guardian"]}})
            return self.ctl("--endpoint", f"127.0.0.1:{node.port}", "--tls", self.here / "vendor", "--as", "frontend",
                            "call", method, request)
        allowed, other = call("GetAccess"), call("ListMessages")
        self.expect("the limited certificate makes its call, and no other",
                    allowed.returncode == 0 and b"does not allow ListMessages" in other.stderr, allowed, other)

    def bound_name_signs_in(self, node):
        mail, bound = MailServer(), self.recorded["bound"]
        with running_portal(node, self.folder, self.school, self.here / "portal", mail, BOUND_LOGINS) as port:
            answer = open_browser(port).ask("GET", "/api/session", headers={"X-Remote-User": bound["name"]})
        mail.close()
        self.expect("the name that was bound opens the same account",
                    answer[0] == 200 and answer[1]["person"] == bound["person"], answer)

    def audit_goes_on(self, node):
        past = self.here / "auditor/audit/past"
        self.expect_done("the journal verifies against the hashes of the last audit",
                         self.ctl_at(node, "auditor", "verify", "--by", "test", "--against", past))
        leaves = past / self.school / "leaves"
        before = leaves.read_bytes()
        self.expect_done("the next audit finds no difference", run_audit(node, self.here / "auditor"))
        self.expect("  and adds the later entries to those hashes",
                    leaves.read_bytes().startswith(before) and leaves.read_bytes() != before)

    def diary_is_printed_alike(self, node):
        result = self.ctl_at(node, "auditor", *self.recorded["printed"], "-o", self.here / "again.txt")
        texts = [(self.here / name).read_text(encoding="utf-8") for name in ("diary.txt", "again.txt")]
        self.expect("the diary with a planned work is printed with the same text",
                    result.returncode == 0 and texts[0] == texts[1], result, *texts)

    def node_goes_on(self, node, chain):
        with node:
            self.holds_the_journal("stopped", node)
            await_complete_act(node)
            self.expect("the act is complete, with the same backups", list_backups(node) == chain, list_backups(node))
            self.compare("the printed act, the signed checkpoints and the record of reads are the same", node, "beside")
            self.serves_school("stopped", node)
            self.portal_goes_on(node)
            self.witness_goes_on(node)
            if self.has_cards:
                self.copy_goes_on(node)
            if number_of(self.folder) >= FORMAT_OF_LIMITS:
                self.limits_stay(node)
                self.bound_name_signs_in(node)
                self.audit_goes_on(node)
                self.diary_is_printed_alike(node)
            node.stop()

    def chain_goes_on(self, node, chain):
        node.programs = Programs(moment=self.recorded["moment"] + LATER_S + DAY_S)
        with node:
            link = await_backup(node, chain)
            node.stop()
        result = self.ctl("backup", "verify", link)
        self.expect("the next day's backup is an increment to the chain, for the recipient of the order",
                    ".increment" in link.name and result.returncode == 0 and b", encrypted" in result.stdout, result)

    def chain_is_restored(self):
        result = self.ctl("backup", "restore", self.here / "backups", "--data", self.here / "restored", "--node", "a1",
                          "--by", "test")
        self.expect_done("the chain is restored", result)
        with self.node("restored") as node:
            self.compare("restored: the log has the same records and verdicts", node, "log", RESTORED)
            self.compare("restored: pages and lists are the same", node, "reads")
            self.serves_school("restored", node)

    def run(self):
        self.proofs_verify_without_a_node()
        self.authority_keeps_orders()
        node = self.node("stopped")
        shutil.copytree(self.here / "backups", backups_directory(node), dirs_exist_ok=True)
        chain = list_backups(node)
        self.node_goes_on(node, chain)
        self.chain_goes_on(node, chain)
        self.chain_is_restored()


def main():
    if not clocks.PRELOAD or Programs(moment=1).run("zhurnald", "--version", check=False).returncode != 0:
        print("the package faketime is missing, or does not go with a sanitizer")
        return 77
    count = Count()
    for folder in folders():
        if number_of(folder) >= FIRST_FORMAT:
            with tempfile.TemporaryDirectory() as temporary:
                Week(count, folder, pathlib.Path(temporary)).run()
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
