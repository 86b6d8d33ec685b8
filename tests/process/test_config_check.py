#!/usr/bin/env python3
"""--check of zhurnald and zhurnal-portal names every fault and changes nothing. Also the portal's command line."""
import pathlib
import shutil
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
import clocks  # noqa: E402
from alone import TEACHER, WAIT_S, Count, Node  # noqa: E402

count = Count()
# faketime loads its library before that of the sanitizer.
IN_50_YEARS = (*clocks.prefix("+50y"), "ASAN_OPTIONS=verify_asan_link_order=0")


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
    check.expect("a key of another certificate", {7: f"key = {other.data}/tls/node.key"}, 2,
                 {7: f"{other.data}/tls/node.key cannot be the key of {node.data}/tls/node.pem"})
    check.expect("a certificate of another cluster", {2: f"data = {other.data}"}, 2, {6: "cluster"})
    check.expect("a certificate that has expired", {}, 2, {6: "has expired"}, before=IN_50_YEARS)
    check.expect("a new node needs no data", {2: f"data = {here}/new", 3: "join = 127.0.0.1:1"}, 0, {2: "warning"})
    check.write({3: "log = loud", 9: "keep = 0"})
    code, said = run("zhurnald", "--config", check.path)
    count.expect("a start names all faults too", code == 2 and ":3: log" in said and ":9: keep" in said, said)
    count.expect("--c still stands for --config", run("zhurnald", "--c", check.path) == (code, said))


def node_causes(node, here):
    check = node_checker(node, here)
    missing = f"{here}/none does not exist: check the path, and that its disk is mounted"
    check.expect("a data directory that does not exist", {2: f"data = {here}/none"}, 2, {2: f"2: {missing}"})
    key = "recipient = " + "0123456789abcdef" * 4
    check.expect("the key of an old example is a warning", {9: key}, 0, {9: "warning: nobody has the private key"})
    check.write({2: f"data = {here}/none", 9: key})
    code, said = run("zhurnald", "--config", check.path)
    count.expect("a start says both", code == 1 and missing in said and "nobody has the private key" in said, said)
    for first, second, collide in (("127.0.0.1:1", "127.0.0.1:1", True), ("0.0.0.0:1", "127.0.0.1:1", True),
                                   ("0.0.0.0:1", "[::]:1", True), ("[::1]:1", "[0::1]:1", True),
                                   ("127.0.0.1:1", "127.0.0.2:1", False), ("0.0.0.0:1", "[::1]:1", False),
                                   ("127.0.0.1:0", "127.0.0.1:0", False), ("[::]:1", "[::]:2", False)):
        for section in "node", "metrics":
            faulty = collide and (section, first, second) != ("node", "0.0.0.0:1", "[::]:1")
            check.expect(f"{first}, and {second} under [{section}]",
                         {3: f"listen = {first}", 8: f"[{section}]", 9: f"listen = {second}"},
                         2 * faulty, {9: "line 3"} if faulty else {})
    for line, cause in (("listen = 127.0.0.1:1, 127.0.0.1:2", "one value per line"),
                        ("listen = localhost:7400", "an IP address"), ("l\u043eg = info", "Cyrillic")):
        check.expect(line, {3: line}, 2, {3: cause})
    check.expect("two callers in a line", {8: "refuse = operator a, operator b", 9: ""}, 2, {8: "one value per line"})
    check.expect("a section behind a #", {8: "#[metrics]", 9: "listen = 127.0.0.1:1"}, 2, {9: "[node] or [metrics]"})
    check.expect("a remark without a space", {9: "keep = 7# week"}, 2, {9: "put a space before #"})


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
                  15: "sms = http://sms.invalid/", 16: f"spool = {tls}/ca.pem", 17: "netrc = none"}, 2,
                 {4: "zhurnal-portal init", 5: "none", 7: "its port", 10: "cannot read", 12: "is a directory",
                  15: "unencrypted", 16: "is a file", 17: "cannot read"})
    check.expect("a certificate of another school", {2: "school = 1"}, 2, {9: "of school 1:"})
    check.expect("a key of another certificate under [https]", {13: f"key = {tls}/ca.key"}, 2, {12: "its key"})
    check.expect("a certificate that has expired", {}, 2, {9: "has expired"}, before=IN_50_YEARS)


def portal_causes(node, here):
    check = portal_checker(node, here)
    tls = node.data / "tls"
    for key in tls / "ca.pem", tls / "node.key":
        check.expect(f"{key.name} as the key", {10: f"key = {key}"}, 2,
                     {10: f"{key} cannot be the key of {tls}/frontend.pem"})
    for value in "127.0.0.1:27412", "school2.example:7400", "[::1]:7400":
        check.expect(f"{value} is not indented", {17: f"[cluster]\nnode = a:1\n{value}"}, 0 if "[" in value else 2,
                     {19: "indent this line, or write node = before it"})
    check.expect("a node twice", {17: f"[cluster]\nnode = 127.0.0.1:{node.port}"}, 0, {18: "warning: node has"})
    check.expect("no name of a header", {17: "[proxy]\naddress_header = X-Forwarded-For:\nlogin_header = X User\n"
                                             "sign_out = /out"}, 0,
                 {18: "warning: 'X-Forwarded-For:' is not the name", 19: "warning: 'X User'"})
    check.expect("addresses of the example", {15: "sms = https://sms.example/send", 17: "sender = a@school.example"}, 0,
                 {15: "only an example", 17: "only an example"})
    check.expect("an address like them", {15: "sms = https://sms.example.invalid/send"}, 0, {})
    code, said = run("zhurnal-portal", "code", "--config", check.path, "987654", "director")
    count.expect("a code for an id without a role", code == 1 and "print the id of the head" in said, said)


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
                          (["init", "--check", here / "new.key"], "init FILE"), ([], "--config FILE"),
                          (["--check", "p.conf"], "write --config p.conf")):
        code, said = run("zhurnal-portal", *words)
        count.expect(f"a wrong use is told: {advice}", code == 2 and advice in said, said)


def main():
    with tempfile.TemporaryDirectory() as here:
        here = pathlib.Path(here)
        subprocess.run(["zhurnal-portal", "init", here / "portal.key"], check=True)
        with Node(here / "node") as node, Node(here / "other", empty=True) as other:
            check_node(node, other, here)
            node_causes(node, here)
            check_portal(node, here)
            portal_causes(node, here)
            portal_options(node, here)
        node_checker(node, here).expect_no_change(here, {9: f"directory = {here}/backups"})
        portal_checker(node, here).expect_no_change(here, {16: f"spool = {here}/spool"})
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
