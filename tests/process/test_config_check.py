#!/usr/bin/env python3
"""--check of zhurnald and zhurnal-portal names every fault and changes nothing. Also the portal's command line."""
import pathlib
import shutil
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import TEACHER, WAIT_S, Count, Node  # noqa: E402

count = Count()


def run(*words):
    done = subprocess.run([str(word) for word in words], capture_output=True, text=True, timeout=WAIT_S, check=False)
    return done.returncode, done.stdout + done.stderr


def snapshot(here):
    return {path: (path.stat().st_mtime_ns, path.stat().st_mode) for path in here.rglob("*")}


class Checker:
    def __init__(self, program, path, lines):
        self.program, self.path, self.lines = program, path, lines

    def write(self, changes):
        """changes: the new text of some lines, by their numbers."""
        lines = [changes.get(number, line) for number, line in enumerate(self.lines, 1)]
        self.path.write_text("\n".join(lines) + "\n", encoding="utf-8")

    def expect(self, promise, changes, code, messages, before=()):
        """messages: for each line that must be named, some words of its message."""
        self.write(changes)
        got, said = run(*before, self.program, "--check", "--config", self.path)
        start = f"{self.program}: {self.path}:"
        named = {line[len(start):].split(":")[0]: line for line in said.splitlines() if line.startswith(start)}
        count.expect(f"{self.program}: {promise}", got == code and set(named) == set(map(str, messages))
                     and all(words in named[str(number)] for number, words in messages.items())
                     and ("no faults" in said) == (code == 0), said)

    def expect_no_change(self, here, changes):
        self.write(changes)
        before = snapshot(here)
        code, said = run(self.program, "--check", "--config", self.path)
        count.expect(f"{self.program}: a check changes nothing", code == 0 and snapshot(here) == before, said)


def node_checker(node, here):
    tls = node.data / "tls"
    return Checker("zhurnald", here / "node.conf", [
        "[node]", f"data = {node.data}  # the remark is no part of it", f"listen = 127.0.0.1:{node.port}",
        "[tls]", f"authority = {tls}/ca.pem", f"certificate = {tls}/node.pem", f"key = {tls}/node.key",
        "[backup]", f"directory = {here}"])


def check_node(node, other, here):
    check = node_checker(node, here)
    check.expect("a good file passes while its node runs", {}, 0, {})
    loose = pathlib.Path(shutil.copy(node.data / "tls/node.key", here / "loose.key"))
    loose.chmod(0o644)
    check.expect("all faults are named in one run",
                 {2: f"data = {here}/none", 3: "lisen = 1", 5: "authority = none.pem", 7: f"key = {loose}",
                  9: f"directory = {loose}"}, 2,
                 {2: "zhurnalctl init", 3: "'lisen'", 5: "cannot read none.pem", 7: "chmod 600", 9: "is a file"})
    check.expect("a key of another certificate", {7: f"key = {other.data}/tls/node.key"}, 2, {6: "key"})
    check.expect("a certificate of another cluster", {2: f"data = {other.data}"}, 2, {6: "cluster"})
    check.expect("a certificate that has expired", {}, 2, {6: "has expired"}, before=("faketime", "+50 years"))
    check.expect("a new node needs no data", {2: f"data = {here}/new", 3: "join = 127.0.0.1:1"}, 0, {2: "warning"})
    check.write({3: "log = loud", 9: "keep = 0"})
    code, said = run("zhurnald", "--config", check.path)
    count.expect("a start names all faults too", code == 2 and ":3: log" in said and ":9: keep" in said, said)


def portal_checker(node, here):
    tls = node.data / "tls"
    return Checker("zhurnal-portal", here / "portal.conf", [
        "[portal]", f"school = {node.school}", f"listen = 127.0.0.1:{node.port}", f"key = {here}/portal.key", "",
        "[cluster]", f"node = 127.0.0.1:{node.port}", f"authority = {tls}/ca.pem",
        f"certificate = {tls}/frontend.pem", f"key = {tls}/frontend.key",
        "[https]", f"certificate = {tls}/node.pem", f"key = {tls}/node.key",
        "[notices]", "sms = http://127.0.0.1:1/", f"spool = {here}", ""])


def check_portal(node, here):
    check = portal_checker(node, here)
    tls = node.data / "tls"
    check.expect("a good file passes although its port is in use", {}, 0, {})
    check.expect("all faults are named in one run",
                 {4: "key = none.key", 5: "web = none", 7: "node = a", 10: "key = none.key", 12: "certificate = /",
                  15: "sms = http://sms.example/", 16: f"spool = {tls}/ca.pem", 17: "netrc = none"}, 2,
                 {4: "zhurnal-portal init", 5: "none", 7: "its port", 10: "cannot read", 12: "is a directory",
                  15: "unencrypted", 16: "is a file", 17: "cannot read"})
    check.expect("a certificate of another school", {2: "school = 1"}, 2, {9: "of school 1:"})
    check.expect("a key of another certificate under [https]", {13: f"key = {tls}/ca.key"}, 2, {12: "its key"})
    check.expect("a certificate that has expired", {}, 2, {9: "has expired"}, before=("faketime", "+50 years"))


def portal_options(node, here):
    check = portal_checker(node, here)
    check.write({})
    version = run("zhurnald", "--version")[1].replace("zhurnald", "zhurnal-portal")
    count.expect("the portal has --version", run("zhurnal-portal", "--version") == (0, version))
    for words in ["--help"], ["-h"], ["code", "--help"], ["notice", "--config", check.path, "--help"]:
        code, said = run("zhurnal-portal", *words)
        count.expect(f"{words[-1]} after {len(words) - 1} words", code == 0 and "--check" in said, said)
    for number, words in enumerate((["code", "--config", check.path, TEACHER, "-dash"],
                                    ["code", TEACHER, "teacher", f"--config={check.path}"],
                                    ["--config", check.path, "code", TEACHER, "teacher"])):
        code, said = run("zhurnal-portal", *words)
        count.expect(f"form {number} of a command works", code == 0 and len(said.split()) == 1, said)
    for words, advice in ((["--colour"], "--help"), (["--config"], "requires an argument"), (["start"], "no command"),
                          (["--check"], "--config FILE"), (["code", "--config", check.path, "5"], "PERSON LOGIN"),
                          (["init", "--check", here / "new.key"], "init FILE"), ([], "--config FILE")):
        code, said = run("zhurnal-portal", *words)
        count.expect(f"a wrong use is told: {advice}", code == 2 and advice in said, said)


def main():
    with tempfile.TemporaryDirectory() as here:
        here = pathlib.Path(here)
        subprocess.run(["zhurnal-portal", "init", here / "portal.key"], check=True)
        with Node(here / "node") as node, Node(here / "other", empty=True) as other:
            check_node(node, other, here)
            check_portal(node, here)
            portal_options(node, here)
        node_checker(node, here).expect_no_change(here, {9: f"directory = {here}/backups"})
        portal_checker(node, here).expect_no_change(here, {16: f"spool = {here}/spool"})
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
