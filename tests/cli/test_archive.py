"""zhurnalctl archive: what a year's archive holds, and that its verify.py agrees with zhurnalctl about whole, damaged
and forged archives. ZHURNAL_SEED=n and ZHURNAL_EDITS=n choose the random edits."""
import ast
import contextlib
import csv
import functools
import hashlib
import io
import json
import os
import pathlib
import random
import re
import shutil
import struct
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import ROOT, WAIT_S, Count, Node, append, entry_pb2, school_pb2  # noqa: E402
from auditing import caller, output, run  # noqa: E402
from witnesses import Witness  # noqa: E402
import test_import  # noqa: E402

SEED, EDITS = int(os.environ.get("ZHURNAL_SEED", "1")), int(os.environ.get("ZHURNAL_EDITS", "60"))
SCRIPT = (ROOT / "documents/archive/verify.py").read_text(encoding="utf-8")
COMMENT, TOPIC = "Тайный комментарий", '=1+1 <script>"тема"</script>'
VERIFY = {"__name__": "verify", "__file__": "verify.py"}
exec(compile(SCRIPT, "verify.py", "exec"), VERIFY)
VERIFY["is_signature"] = functools.cache(VERIFY["is_signature"])  # It is slow, and most edits leave it the same work.


def without_tables(said):
    """Only zhurnalctl compares them."""
    return re.sub(r"(?m)^Tables .*\n", "", said)


def both(archive, *options):
    """Verifies with both programs. Returns the exit code and what zhurnalctl says, or None if they disagree."""
    said, errors = io.TextIOWrapper(io.BytesIO(), "utf-8"), io.StringIO()
    sys.argv = ["verify.py", str(archive), *map(str, options)]
    with contextlib.redirect_stdout(said), contextlib.redirect_stderr(errors):
        code = VERIFY["main"]()
    said.seek(0)
    ended = run("archive", "verify", archive, *options)
    entries = [re.findall(r"entry \d+ .*", text) for text in (errors.getvalue(), ended[2])]
    if (code, without_tables(said.read())) != (ended[0], without_tables(ended[1])) or entries[0] != entries[1]:
        print("verify.py:", code, errors.getvalue(), "zhurnalctl:", *ended)
        return None
    return code, ended[1] + ended[2]


def make_sums_right(archive):
    names = sorted(path.relative_to(archive) for path in archive.rglob("*") if path.is_file())
    (archive / "SHA256SUMS").write_text(
        "".join(
            f"{hashlib.sha256((archive / name).read_bytes()).hexdigest()}  {name}\n"
            for name in names
            if name.name != "SHA256SUMS"
        )
    )


def entries_of(archive, name="entries"):
    return list(VERIFY["records"]((archive / name).read_bytes(), name))


def write_entries(archive, entries, name="entries"):
    (archive / name).write_bytes(
        b"".join(
            struct.pack(">QI", index, len(payload)) + payload + struct.pack(">I", len(verdict)) + verdict
            for _, index, payload, verdict in entries
        )
    )


def events_of(entry):
    return entry_pb2.Draft.FromString(entry_pb2.Entry.FromString(entry[2]).draft).events


def table(archive, name):
    with open(archive / "tables" / f"{name}.csv", encoding="utf-8-sig", newline="") as file:
        return list(csv.DictReader(file, delimiter=";"))


def two_years(node, here):
    importer, (first, second) = test_import.Import(node, here), test_import.two_years(2023)
    importer.run(first, "--found", who="founder")
    importer.run(first)
    test_import.teach(node, 511, 101, 20230904, 20231)
    importer.run(second)
    test_import.teach(node, 611, 101, 20240903, 20241)
    request = node.request(201, school_pb2.ROLE_SUBJECT_TEACHER)
    held = request.draft.events.add(day=20240904).lesson_held
    held.lesson, held.page, held.slot, held.topic = 9, 611, 1, TOPIC
    comment = request.draft.events.add(day=20240904).comment_added
    comment.pupil, comment.lesson, comment.text_part = 101, 9, 1
    request.personal.add(subject=101, basis=entry_pb2.BASIS_LAW, text=COMMENT)
    append(node.channel("frontend"), request)


def check_contents(count, node, archive):
    files = {str(path.relative_to(archive)): path.read_bytes() for path in archive.rglob("*") if path.is_file()}
    links = re.findall(r'href="([^"]*)"', files["index.html"].decode())
    count.expect(
        "index.html names each journal and table",
        set(links) == {name for name in files if name.startswith(("journal/", "tables/", "README"))},
        *links,
    )
    pages = "".join(data.decode() for name, data in files.items() if name.endswith(".html"))
    count.expect(
        "no page has a script, or needs another file", not re.search(r"<script|<link|src=|url\(|@import", pages)
    )
    count.expect(
        "a topic stays text", "&lt;script&gt;" in pages and table(archive, "lessons")[1]["Тема"] == "'" + TOPIC
    )
    printed = [row["Предмет"] for row in table(archive, "subjects") if row["Предмет"] not in pages]
    count.expect("each page of the year is printed", not printed, *printed)
    marks = table(archive, "marks")
    count.expect(
        "the tables have this year alone", [(row["Дата"], row["Отметка"]) for row in marks] == [("03.09.2024", "5")]
    )
    surname = marks[0]["Ученик"].split()[0]
    count.expect("names from the year before are in the entries", surname.encode() in files["entries"], surname)
    count.expect("other personal texts are nowhere", not [name for name in files if COMMENT.encode() in files[name]])
    days = {event.day for entry in entries_of(archive) for event in events_of(entry) if event.HasField("mark_set")}
    count.expect(
        "nor are the marks of the year before", days == {20240903} and len(entries_of(archive, "omitted")) == 2
    )
    numbers = sorted(entry[:2] for name in ("entries", "omitted") for entry in entries_of(archive, name))
    count.expect(
        "each entry of the school is accounted for",
        numbers == [(each.verdict.school_index, each.index) for each in node.replay(schools=[node.school])],
    )
    count.expect(
        "sha256sum agrees", subprocess.run(["sha256sum", "--quiet", "-c", "SHA256SUMS"], cwd=archive).returncode == 0
    )
    count.expect(
        "protoc reads the schema",
        subprocess.run(
            ["protoc", "-Ischema", "-o", os.devnull, "schema/zhurnal/v1/entry.proto"], cwd=archive
        ).returncode
        == 0,
    )
    count.expect("only its owner opens it", archive.stat().st_mode & 0o077 == 0)
    alone = [sys.executable, "-I", "-S", "verify.py"]  # Without any package.
    said = subprocess.run(alone, cwd=archive, capture_output=True, text=True, timeout=WAIT_S)
    count.expect("its verify.py runs by itself", said.stdout.endswith("The archive is whole.\n"), said.stderr)
    shown = subprocess.run(
        [*alone, "--show", "0"], cwd=archive, capture_output=True, env={"LC_ALL": "C.UTF-8"}, timeout=WAIT_S
    ).stdout.decode()
    count.expect(
        "  and shows the entries in words",
        all(words in shown for words in (surname, "mark_kind: MARK_KIND_NUMBER", "number: 5", "topic: 'Дроби'")),
    )


def check_script(count):
    nodes = list(ast.walk(ast.parse(SCRIPT)))
    modules = {each.module for each in nodes if isinstance(each, ast.ImportFrom)}
    modules |= {name.name for each in nodes if isinstance(each, ast.Import) for name in each.names}
    count.expect(
        "verify.py has at most 300 lines, and only the standard library",
        SCRIPT.count("\n") <= 300 and modules <= sys.stdlib_module_names,
    )


def forgeries(archive):
    """Each changes a copy, and names what the verifiers must say."""
    entries, omitted = entries_of(archive), entries_of(archive, "omitted")
    mark = next(entry for entry in entries if any(event.HasField("mark_set") for event in events_of(entry)))
    name = next(entry for entry in entries if any(event.HasField("person_registered") for event in events_of(entry)))

    def replaced(old, *new):
        return lambda copy: write_entries(
            copy, [each for entry in entries for each in (new if entry is old else [entry])]
        )

    def omit(entry):
        def edit(copy):
            replaced(entry)(copy)
            hashed = (*entry[:2], hashlib.sha256(VERIFY["bare"](entry[2])).digest(), entry[3])
            write_entries(copy, sorted([*omitted, hashed]), "omitted")

        return edit

    def cut_end(copy):
        replaced(entries[-1])(copy)
        (copy / "leaves").write_bytes((copy / "leaves").read_bytes()[:-32])

    lowered = (*mark[:2], mark[2].replace(b"\x08\x01\x10\x05", b"\x08\x01\x10\x03"), mark[3])
    return (
        (replaced(mark, lowered), f"entry {mark[0]} was changed"),
        (replaced(mark), f"entry {mark[0]} is missing"),
        (replaced(entries[-1]), f"entry {entries[-1][0]} is missing"),
        (replaced(entries[-1], entries[-1], mark), "more entries than its checkpoint"),
        (
            lambda copy: write_entries(copy, [*entries[:-2], entries[-1], entries[-2]]),
            f"entry {entries[-2][0]} is missing",
        ),
        (omit(mark), f"entry {mark[0]} is omitted"),
        (omit(name), f"entry {name[0]} is omitted"),
        (replaced(name, (*name[:2], VERIFY["bare"](name[2]), name[3])), f"a name was erased from entry {name[0]}"),
        (cut_end, "leaves"),
        (lambda copy: (copy / "year").write_text("1\n"), "no entry opens the year"),
    )


def copy_of(archive):
    copy = archive.with_name("copy")
    shutil.rmtree(copy, ignore_errors=True)
    return shutil.copytree(archive, copy)


def check_forgeries(count, archive, witness):
    for edit, sentence in forgeries(archive):
        edit(copy := copy_of(archive))
        make_sums_right(copy)
        ended = both(copy)
        count.expect(f"found by both: {sentence}", ended and ended[0] == 1 and sentence in ended[1], ended)
    fingerprint = hashlib.sha256((archive / "SHA256SUMS").read_bytes()).hexdigest()
    (copy_of(archive) / "tables/marks.csv").write_text("")
    count.expect("a changed table is found", both(copy)[0] == 1)
    make_sums_right(copy)
    count.expect(
        "  with right sums also by the fingerprint",
        [both(copy, "--fingerprint", fingerprint)[0], both(archive, "--fingerprint", fingerprint)[0]] == [1, 0],
    )
    copy_of(archive)
    for litter in ("SHA256SUMS.sig", "journal/Thumbs.db", ".DS_Store"):
        (copy / litter).write_text("x")
    count.expect("the head's signature may lie beside it", both(copy)[0] == 0)
    (copy / "journal/more.html").write_text("x")
    count.expect("  but no further page", both(copy)[0] == 1)
    shutil.rmtree(copy_of(archive) / "cosigned")
    make_sums_right(copy)
    keys = ("--keys", witness.dir / "witness.pub")
    count.expect("a witness's key asks for its cosignature", [both(archive, *keys)[0], both(copy, *keys)[0]] == [0, 1])


def edit(path, old, new):
    assert old.encode() in path.read_bytes(), (path, old)
    path.write_bytes(path.read_bytes().replace(old.encode(), new.encode(), 1))


def readable(archive):
    paths = [path for path in archive.rglob("*") if path.suffix in (".html", ".csv")]
    return {path.relative_to(archive): path.read_bytes() for path in paths}


def check_tables(count, archive):
    code, said, errors = run("archive", "verify", archive)
    count.expect("honest tables agree", code == 0 and "\nTables agree" in said and not errors, said, errors)
    copy, redrawn = copy_of(archive), archive.with_name("redrawn")
    edit(copy / "tables/marks.csv", ";5;1;", ";2;1;")
    edit(next(path for path in (copy / "journal").iterdir() if b"<td>5</td>" in path.read_bytes()), "<td>5<", "<td>2<")
    make_sums_right(copy)
    code, said, errors = run("archive", "verify", copy, "--redraw", redrawn)
    cells = re.findall(r"(?m)^(tables|journal)/\S+, line \d+ \(.+\), column \d+ \(.+\): shown «2», true «5»$", said)
    count.expect(
        "archive verify notices edited tables with new sums, and names the cells",
        (code, cells) == (1, ["tables", "journal"]) and "whole" not in said and "--redraw" in errors,
        said,
        errors,
    )
    count.expect("  --redraw writes the true tables", readable(redrawn) == readable(archive))
    count.expect("  never over files", "is there already" in run("archive", "verify", archive, "--redraw", copy)[2])
    found = json.loads(run("-o", "json", "archive", "verify", copy)[1])
    count.expect("  also as JSON", (found["tables"], found["differences"][0]["true"]) == ("differ", "5"), found)
    said = subprocess.run([sys.executable, copy / "verify.py"], capture_output=True, text=True, timeout=WAIT_S).stdout
    count.expect("  verify.py says that it does not compare them", "\nTables not compared" in said, said)
    (copy / "drawn").unlink()
    make_sums_right(copy)
    code, said, errors = run("archive", "verify", copy, "--redraw", archive.with_name("redrawn-older"))
    count.expect(
        "archive verify refuses a forgery that poses as an older archive, and still writes the true tables",
        code == 1 and "drawn: the file is missing" in said and "whole" not in said and "too new" in errors
        and archive.with_name("redrawn-older").is_dir(),
        said,
        errors,
    )


def check_replaced_program(count, archive):
    for name in ("verify.py", "README.txt"):
        copy = copy_of(archive)
        with (copy / name).open("a", encoding="utf-8") as file:
            file.write("# Another one\n")
        make_sums_right(copy)
        code, said, errors = run("archive", "verify", copy)
        count.expect(f"archive verify notices a replaced {name}", code == 1 and f"{name}: no release writes" in said
                     and "Tables agree" not in said and "Do not sign" in errors and "its tables" not in errors,
                     said, errors)
        (copy / name).unlink()
        sums = copy / "SHA256SUMS"
        sums.write_text(re.sub(f".*  {name}\n", "", sums.read_text()))
        code, said, errors = run("archive", "verify", copy)
        count.expect("  and a missing one", code == 1 and name in said + errors, said, errors)


def check_random_edits(count, archive):
    chance, copy, codes = random.Random(SEED), copy_of(archive), []
    names = ["entries"] * 4 + ["omitted", "leaves", "checkpoint", "keys", "year", "SHA256SUMS"]
    names += [f"cosigned/{path.name}" for path in (archive / "cosigned").iterdir()]
    for _ in range(EDITS):
        name = chance.choice(names)
        data = (archive / name).read_bytes()
        at, gone, new = chance.randrange(len(data)), chance.choice((0, 1, 1, 1, 32)), chance.choice((0, 1, 1, 1))
        (copy / name).write_bytes(data[:at] + bytes(chance.choices(data, k=new)) + data[at + gone:])
        if name != "SHA256SUMS":
            make_sums_right(copy)
        codes.append((both(copy) or [f"{name} at {at}"])[0])
        (copy / name).write_bytes(data)
    count.expect(f"the two agree on {EDITS} random edits", {1} <= set(codes) <= {0, 1}, f"seed {SEED}", set(codes))


def check_commands(count, node, here):
    ctl, front, school = caller([node]), caller([node], who="frontend"), ("--school", node.school)
    for year in ("2023", "2023/24", "2023-2024"):
        said = output(ctl("archive", *school, "--year", year, f"{here}/first/"))
        count.expect(f"--year {year}", "2023/24" in said and "; 0 before it" in said)
        shutil.rmtree(here / "first")
    head = test_import.person_with(node, school_pb2.ROLE_HEAD)
    (here / "first").mkdir()
    count.expect(
        "the head makes it, also into an empty directory",
        front("archive", *school, "--year", 2023, "--person", head, here / "first")[0] == 0,
    )
    made = output(front("archive", *school, "--year", 2023, "--person", head, "--register", here / "registered"))
    register = output(ctl("report", "documents", *school, "from=20230901", "to=20991231", "-o", "csv"))
    count.expect(
        "--register enters that archive alone into the register, with its fingerprint",
        register.count("Архив года") == 1 and re.search(r"Fingerprint +(\w+)", made)[1] in register.lower(),
        register,
    )
    code, _, errors = ctl("archive", *school, "--year", 2023, "--register", here / "not")
    count.expect("  and needs the head", code == 2 and "--person" in errors, errors)
    output(run("cert", "init", "--tls", here / "strange"))
    for command, words, sentence in (
        (ctl, ["--year", 2030, here / "not"], "It has 2023/24"),
        (ctl, ["--year", 2023, here / "first"], "is there already"),
        (ctl, ["--year", 2023, here / "not" / "here"], "No such file"),
        (ctl, ["--year", 2023, "--keys", here / "strange/log.pub", here / "not"], "no key of log.pub"),
        (front, ["--year", 2023, "--person", 201, here / "not"], "only the head"),
        (caller([node], who="operator"), ["--year", 2023, here / "not"], "does not allow"),
    ):
        code, _, errors = command("archive", *school, *words)
        count.expect(f"refused: {sentence}", code == 1 and sentence in errors and not list(here.glob("not*")), errors)
    full = subprocess.run(
        [
            "bash",
            "-c",
            'trap "" XFSZ; ulimit -f 8; exec zhurnalctl "$@"',
            "-",
            "archive",
            *map(str, school),
            "--year",
            "2023",
            here / "not",
            "--endpoint",
            f"127.0.0.1:{node.port}",
            "--tls",
            node.data / "tls",
            "--as",
            "auditor",
        ],
        capture_output=True,
        text=True,
        timeout=WAIT_S,
    )
    count.expect(
        "a full disk leaves no half archive", full.returncode == 1 and not list(here.glob("not*")), full.stderr
    )


def main():
    count = Count()
    check_script(count)
    with tempfile.TemporaryDirectory() as directory, Node(pathlib.Path(directory) / "node", empty=True) as node:
        here, ctl, node.tls = pathlib.Path(directory), caller([node]), node.data / "tls"
        two_years(node, here)
        check_commands(count, node, here)
        witness = Witness(here, "college", [node])
        witness.run()
        output(ctl("archive", "--school", node.school, "--year", 2024, here / "signed"))
        count.expect(
            "a cosignature of the newest checkpoint joins it",
            "Witnessed" in both(here / "signed")[1]
            and "— college " in (here / "signed/checkpoint").read_text(encoding="utf-8"),
        )
        test_import.move(node, 102, 20241111, 62, 61)
        made = output(ctl("archive", "--school", node.school, "--year", 2024, here / "archive"))
        ended = both(here / "archive")
        count.expect(
            "both verifiers print what archive has",
            ended and made.startswith(without_tables(ended[1])) and witness.key() in made,
            made,
        )
        check_contents(count, node, here / "archive")
        check_forgeries(count, here / "archive", witness)
        check_tables(count, here / "archive")
        check_replaced_program(count, here / "archive")
        check_random_edits(count, here / "archive")
    return count.end()


sys.exit(main())
