"""An auditor of some schools reads and verifies those, and learns nothing of another school or of school 0. Every
method of the contract is called, so a new one is tested without a change here."""
import base64
import json
import pathlib
import sqlite3
import subprocess
import sys
import tempfile

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from all_methods import ask, methods, requests_for  # noqa: E402
from alone import YEAR, Count, Node, append  # noqa: E402
from auditing import caller, output, run  # noqa: E402
from witnesses import Witness  # noqa: E402

OURS, ALSO_OURS, THEIRS = 71, 72, 0x1F2E3D4C5B6A79
SECRET = "secret"  # It stands in each text of the other school.
# These name no school. All others must, and are refused without one.
FOR_ALL = {"Status", "ListSchools"}
ENDLESS = {"WatchChanges", "WatchSchool"}


def found(node, here, school, name):
    """Returns the requests of its registration and of a mark."""
    node.school = school
    output(
        caller([node], who="operator")("cert", "issue", "--frontend", name, "--school", school, "--out", here / name)
    )
    plain, usual, sent = node.channel, node.registration, []
    node.channel = lambda who, tls=None: plain(who, here / name if who == "frontend" else tls)

    def registration(number):
        sent.append(usual(number))
        sent[0].draft.events[0].school_registered.name = name
        return sent[0]

    node.registration = registration
    node.found_school()
    sent.append(node.mark(4, topic=name))
    index = append(node.channel("frontend"), sent[1]).index
    del node.channel, node.registration
    return [request.draft.entry_id for request in sent], index


def check_methods(count, node, here, foreign):
    channel, whole = node.channel("auditor", here / "region"), node.channel("auditor")
    marks = [SECRET.encode(), THEIRS.to_bytes(8, "little"), *foreign[0]]
    seen_by_others, answered = set(), set()
    for name, path, kind in methods():
        most, wrong = 1 if name in ENDLESS else None, []
        names_school = {"school", "schools"} & set(kind.DESCRIPTOR.fields_by_name)
        for schools in ([OURS], [THEIRS], [OURS, THEIRS], [0], [OURS, 0], []):
            for request in requests_for(kind, schools, *foreign):
                if name in ENDLESS and schools == [OURS] and request.ByteSize() > 11:
                    continue  # With a filter the stream may stay silent.
                code, answer = ask(channel, path, request, most)
                must_refuse = name not in FOR_ALL and (schools != [OURS] or not names_school)
                if any(mark in answer for mark in marks) or must_refuse and code == grpc.StatusCode.OK:
                    wrong.append((schools, code, answer[:200]))
                if code == grpc.StatusCode.OK:
                    answered.add(name)
                if schools == [THEIRS] and name not in ENDLESS and SECRET.encode() in ask(whole, path, request)[1]:
                    seen_by_others.add(name)
        count.expect(f"{name} tells nothing of the others", not wrong, *wrong[:1])
    count.expect(
        "an auditor of all schools does get those texts",
        seen_by_others >= {"Replay", "GetPage", "GetSchool", "GetHistory", "Status", "ListSchools", "SaveBackup"},
        *seen_by_others,
    )
    count.expect(
        "the own school is read",
        answered >= {"Replay", "WatchChanges", "GetPage", "GetRoster", "GetProof", "RunReport", *FOR_ALL},
        *answered,
    )


def check_commands(count, node, here):
    ctl, operator = caller([node], here / "region"), caller([node], who="operator")
    reports = [json.loads(line) for line in output(ctl("verify", "-o", "json")).splitlines()]
    count.expect(
        "verify takes the schools of the certificate",
        [(each["school"], each["entries"]) for each in reports]
        == [(school, len(list(node.replay(schools=[school])))) for school in (OURS, ALSO_OURS)],
    )
    count.expect("the archive is made", ctl("archive", "--school", OURS, "--year", YEAR, here / "archive")[0] == 0)
    count.expect("and the zip", ctl("export", "--school", OURS, "--zip", here / "school.zip")[0] == 0)
    tables = []
    for command, file in ((ctl, here / "own.db"), (caller([node]), here / "all.db")):
        output(command("export", "--school", OURS, "--sqlite", file))
        tables.append(
            [
                sqlite3.connect(file).execute(f"SELECT * FROM {name}").fetchall()
                for name in ("mark_set", "mark", "lesson", "on_page", "entry LIMIT -1 OFFSET 1")
            ]
        )
    count.expect("SQLite has what it has for an auditor of all schools", tables[0] == tables[1] and all(tables[0]))
    for words in (
        ["verify", "--school", THEIRS],
        ["replay"],
        ["backup", "save", here / "no", "--clear"],
        ["archive", "--school", THEIRS, "--year", YEAR, here / "no"],
        ["receipt", "--school", THEIRS, 9],
    ):
        code, said, errors = ctl(*words)
        count.expect(f"{words[0]} is refused", (code, said) == (1, "") and not (here / "no").exists(), errors.strip())
    orders = b"".join(
        base64.b64decode(line + b"==")
        for path in (here / "region").glob("orders")
        for line in path.read_bytes().splitlines()
        if not line.startswith(b"#")
    )
    count.expect("the certificate's directory names no other caller", SECRET.encode() not in orders)
    output(operator("cert", "renew", "--days", 3000))
    listed = [line for line in output(operator("cert", "list")).splitlines() if "region" in line]
    count.expect("renew and list keep the schools", listed and all(f"{OURS}" in line for line in listed), *listed)
    count.expect("  and so does the node", ctl("verify", "--school", THEIRS)[0] == 1)
    code, _, errors = run("cert", "issue", "--tls", node.tls, "--operator", "o", "--school", 1, "--out", here / "no")
    count.expect("an operator has no schools", code != 0, errors.strip())


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as directory, Node(pathlib.Path(directory) / "node", empty=True) as node:
        here, node.tls, operator = pathlib.Path(directory), node.data / "tls", caller([node], who="operator")
        found(node, here, OURS, "first")
        foreign = found(node, here, THEIRS, SECRET)
        found(node, here, ALSO_OURS, "second")
        Witness(here, "college", [node]).run()
        output(operator("cert", "issue", "--auditor", SECRET + "-gone", "--out", here / "gone"))
        output(operator("cert", "revoke", "auditor", SECRET + "-gone", "--why", SECRET))
        output(
            operator(
                "cert",
                "issue",
                "--auditor",
                "region",
                "--school",
                OURS,
                "--school",
                ALSO_OURS,
                "--out",
                here / "region",
            )
        )
        text = subprocess.run(
            ["openssl", "x509", "-in", here / "region/auditor.pem", "-noout", "-text"],
            capture_output=True,
            text=True,
            check=True,
        ).stdout
        count.expect("the certificate names its schools", f"/school/{OURS}" in text and f"/school/{ALSO_OURS}" in text)
        check_methods(count, node, here, foreign)
        check_commands(count, node, here)
    return count.end()


sys.exit(main())
