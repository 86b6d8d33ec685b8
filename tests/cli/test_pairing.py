#!/usr/bin/env python3
"""The rules of pairing, with real processes: who gets a machine, and what a mistake costs."""
import os
import pathlib
import re
import socket
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
import clocks  # noqa: E402
from paired import Count, District, Machine, free_port, run  # noqa: E402
from waits import wait_for  # noqa: E402

count = Count()


def with_typo(code, at):
    return code[:at] + ("3" if code[at] != "3" else "4") + code[at + 1:]


def wrong_use(here, district, a):
    for name, arguments, words in (
            ("no machine", [], "which machines?"),
            ("no code", ["127.0.0.1"], "HOST=CODE"),
            ("a forgotten code", [a, "127.0.0.2"], "HOST=CODE"),
            ("a short code", [str(a)[:-1]], "has 39 characters"),
            ("a sign that no code has", [str(a)[:-1] + "u"], "character 5 of group 8"),
            ("one code twice", [a, f"127.0.0.1:1={a.code}"], "the same code"),
            ("a portal with a line of its own", [a, "--portal", "x {\nrespond 1\n}"], "a host name")):
        count.says(f"setup with {name}", district("setup", *arguments), 2, words)
    count.says("a bad --listen", run("zhurnalctl", "join", "--dir", here / "x", "--listen", "localhost"), 2,
               "IP address")
    count.says("a port that is taken", run("zhurnalctl", "join", "--dir", here / "x", "--listen", a.address), 1,
               "--listen")
    late = Machine(here / "late", join=False)
    late.join("--wait", "1s")
    count.says("a code ends with its time", late.joined(), 1, "The code is no longer valid")
    (here / "full/data/restored").mkdir(parents=True)
    count.says("restored data that was copied into the data directory, and not as it",
               run("zhurnalctl", "join", "--dir", here / "full", "--listen", "127.0.0.1:0"), 1, "contains restored")


def nothing_changes_before_all_are_reached(here, district, a):
    b = Machine(here / "b")
    count.says("a wrong secret is refused", district("setup", b, f"{a.address}={with_typo(a.code, 3)}"), 1,
               "does not know this code")
    count.says("a machine that does not wait is named", district("setup", a, f"127.0.0.1:{free_port()}={b.code}"), 3,
               "nothing listens")
    for ahead in "+100", "-20y":
        environment = {**os.environ, **clocks.moved(ahead)}
        if clocks.PRELOAD and run("zhurnalctl", "--version", env=environment).code == 0:  # Not with sanitizers.
            wrong = Machine(here / "wrong", env=environment)
            count.says(f"a clock at {ahead} is named", district("setup", a, wrong), 1, "clock", wrong.address)
            wrong.power_off()
        else:
            print(f"skipped: a clock at {ahead}, because faketime is missing or does not go with a sanitizer")
    count.expect("  so far nothing has changed, and both machines wait",
                 not district.path.exists() and not any(a.path.iterdir()) and a.waits() and b.waits())
    b.power_off()


def stolen_code(here, district, a):
    """The thief knows all of a's code. His machine has that secret, but not the key that the code names."""
    thief = Machine(here / "thief")
    stolen = thief.code[:19] + a.code[19:]
    count.says("a stolen code gets another machine no certificate", district("setup", f"{thief.address}={stolen}"), 1,
               "not the machine that has printed the code")
    count.expect("  which gets nothing", not any(thief.path.iterdir()) and not district.path.exists())
    count.says("a thief can claim an empty machine", District(here / "thieves")("setup", thief), 0)
    count.says("  and then the administrator's command fails", district("setup", thief), 1, "does not know this code")
    count.says("  and join shows the foreign cluster", thief.joined(), 0, "of cluster")
    thief.power_off()


def door(a):
    with open(f"/proc/{a.process.pid}/task/{a.process.pid}/children") as children:
        status = pathlib.Path(f"/proc/{children.read().strip()}/status").read_text()
    is_real_root = os.geteuid() == 0 and pathlib.Path("/proc/self/uid_map").read_text().split()[2] != "1"
    if not is_real_root:
        print("skipped: the user of the child, because only root can change it")
    count.expect("a child without rights listens", "NoNewPrivs:\t1" in status and
                 (not is_real_root or re.search(r"Uid:(\t65534){4}", status) and "CapEff:\t0000000000000000" in status),
                 status)
    strangers = [socket.create_connection(("127.0.0.1", a.port)) for _ in range(40)]
    strangers[-1].sendall(b"GET / HTTP/1.1\r\n\r\n")
    return strangers


def replayed_code(here, district, a):
    count.says("join ends after one success", a.joined(), 0, "This machine is node")
    before = (a.path / "tls/node.pem").read_bytes()
    count.says("a replayed code does not take the machine", District(here / "other")("setup", a), 1,
               "a code works once")
    b = Machine(here / "b2")
    count.says("nor does it add another machine", district("member", "add", f"{b.address}={a.code}"), 1, "used already")
    count.expect("  and both are as they were", (a.path / "tls/node.pem").read_bytes() == before and b.waits())
    a.join(listen=f"127.0.0.1:{free_port()}")
    count.says("a new code does not give a machine with a journal to another district",
               District(here / "other")("setup", a), 1, "does not belong to the directory")
    forged = District(here / "forged")
    forged.path.mkdir()
    for command in (["ecparam", "-name", "prime256v1", "-genkey", "-noout", "-out", forged.path / "ca.key"],
                    ["x509", "-in", district.path / "ca.pem", "-signkey", forged.path / "ca.key", "-days", "9", "-out",
                     forged.path / "ca.pem"]):
        run("openssl", *command)
    count.says("nor to an authority that has only the cluster's id",
               forged("setup", a), 1, "nothing on the machine shows")
    count.says("its own district finds nothing to change", district("setup", a), 0, "1 of 1 nodes vote")
    count.says("  and says so there", a.joined(), 0, "Nothing has changed")
    return b


def main(here):
    district, a = District(here / "district"), Machine(here / "a")
    count.expect("join prints its port and a code",
                 re.fullmatch(rf"Waiting on port {a.port}, for an hour\. Code: (\w{{5}}-){{7}}\w{{5}}\n", a.greeting),
                 a.greeting)
    wrong_use(here, district, a)
    nothing_changes_before_all_are_reached(here, district, a)
    stolen_code(here, district, a)
    strangers = door(a)
    retyped = a.code.upper().replace("0", "O").replace("1", "l").split("-")
    count.says("a code as people retype it works, while strangers hold connections",
               district("setup", f"{a.address}={retyped[0]}", *retyped[1:]), 0, "1 of 1 nodes vote")
    for stranger in strangers:
        stranger.close()
    b = replayed_code(here, district, a)
    count.says("member add takes a code with spaces too", district("member", "add", *f"{b}".split("-")), 0, "votes.")
    count.says("the directory's founder is revoked", district("cert", "revoke", "founder", "district"), 0)
    count.says("  and school add issues another",
               district("school", "add", "--name", "Лицей", "--zone", "+3", "--head", "Исаев Умар"), 0, "School 1")
    count.expect("a node's first backup is encrypted already", wait_for(
        lambda: any("encrypted" in (said := run("zhurnalctl", "backup", "verify", file).said) and "not encr" not in said
                    for file in (a.path / "backup").iterdir())))
    for machine in a, b:
        machine.power_off()


with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as directory:
    main(pathlib.Path(directory))
sys.exit(count.end())
