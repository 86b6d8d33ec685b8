"""cli/audit/compare/stored.def has a row for each file and table of a node, and each row is true: `audit` finds a
change exactly where the row promises that. ZHURNAL_SEED chooses the changes."""
import collections
import contextlib
import ctypes
import datetime
import fnmatch
import json
import os
import pathlib
import random
import re
import shutil
import sqlite3
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
import files  # noqa: E402
import served  # noqa: E402
from alone import ROOT, Count, append_surely, entry_pb2  # noqa: E402
from auditing import caller, output, run  # noqa: E402
from cluster import SCHOOL, await_leader, ctl, found, wait_for  # noqa: E402
from damaged import LMDB  # noqa: E402
from witnesses import Witness, await_proofs, endpoints_of  # noqa: E402

Row = collections.namedtuple("Row", "place name coverage topic")
ROWS = [Row(*each) for each in re.findall(r'(?m)^STORED\((\w+), "(.*)", (\w+), (\w+)\)',
                                          (ROOT / "cli/audit/compare/stored.def").read_text(encoding="utf-8"))]
WORDS = dict(re.findall(r'\[TOPIC_(\w+)\] = "(.*)"', (ROOT / "cli/audit/compare/stored.c").read_text(encoding="utf-8")))
EVENT_TABLES = {f"{kind.name}_{end}" for kind in entry_pb2.Event.DESCRIPTOR.oneofs[0].fields
                for end in ("all", *(field.name for field in kind.message_type.fields))}
SEED = int(os.environ.get("ZHURNAL_SEED", "1"))
OLD_DAY = 19990104  # No sample has its month.
AT_ONCE = 4  # An audit names only the first ten differences of a piece.
count, chance, tried = Count(), random.Random(SEED), set()


def row_of(place, name):
    names = [name, "<events>"] if place == "REPORTS" and name in EVENT_TABLES else [name]
    return next((row for row in ROWS if row.place == place
                 and any(fnmatch.fnmatchcase(each, row.name) for each in names)), None)


def rows_in(place, coverage):
    return [row for row in ROWS if (row.place, row.coverage) == (place, coverage)]


class Value(ctypes.Structure):
    _fields_ = [("size", ctypes.c_size_t), ("data", ctypes.c_void_p)]


class Database:
    """A write transaction on a stopped node's LMDB."""

    def __init__(self, path):
        self.env, self.txn = ctypes.c_void_p(), ctypes.c_void_p()
        assert not (LMDB.mdb_env_create(ctypes.byref(self.env)) or LMDB.mdb_env_set_maxdbs(self.env, 1)
                    or LMDB.mdb_env_open(self.env, str(path).encode(), 0, 0o600)
                    or LMDB.mdb_txn_begin(self.env, None, 0, ctypes.byref(self.txn)))

    def rows(self, table):
        """The table None has the names of the others as its keys."""
        self.table, cursor, key, value, following = ctypes.c_uint(), ctypes.c_void_p(), Value(), Value(), 8
        assert not (LMDB.mdb_dbi_open(self.txn, table and table.encode(), 0, ctypes.byref(self.table))
                    or LMDB.mdb_cursor_open(self.txn, self.table, ctypes.byref(cursor)))
        while LMDB.mdb_cursor_get(cursor, ctypes.byref(key), ctypes.byref(value), following) == 0:
            yield ctypes.string_at(key.data, key.size), ctypes.string_at(value.data, value.size)

    def tables(self):
        names = [name.decode() for name, _ in self.rows(None)]
        LMDB.mdb_txn_abort(self.txn)
        LMDB.mdb_env_close(self.env)
        return names

    def repeat_row(self, table):
        """Stores the first row of the table once more, under a higher key."""
        key, value = next(self.rows(table))
        key += b"\1"
        pair = [Value(len(each), ctypes.cast(each, ctypes.c_void_p)) for each in (key, value)]
        assert not (LMDB.mdb_put(self.txn, self.table, *map(ctypes.byref, pair), 0) or LMDB.mdb_txn_commit(self.txn))
        LMDB.mdb_env_close(self.env)


class Story:
    """One node after real use. It has homework files, an access log, a witness's statement and report tables."""

    def __init__(self, here, node):
        self.node, self.home, self.true = node, here / "ministry", here / "true"
        await_leader([node])
        self.final = served.found_school(node)
        self.mark = append_surely(node.channel("frontend"), node.mark(3)).index
        self.day = int(datetime.datetime.now(datetime.timezone.utc).strftime("%Y%m%d"))  # The sample has its month.
        files.give(node, files.content(SEED))
        for _ in range(16):  # The table `tree` gets a row for each 16 entries.
            append_surely(node.channel("frontend"), node.mark(4))
        await_proofs([node])
        assert Witness(here, "region", [node]).run()[0] == 0
        output(caller([node])("report", "--school", SCHOOL, "corrections", f"from={OLD_DAY}", f"to={self.day}"))
        output(caller([node])("backup", "save", here / "backup", "--clear"))
        ctl("cert", "issue", "--tls", node.tls, "--endpoint", endpoints_of([node]), "--auditor", "m",
            "--out", self.home)
        assert wait_for(lambda: list(node.data.glob("reads/2*")))
        self.files = self.list_files()
        node.stop()
        shutil.copytree(node.data, self.true)
        self.inode = here / "inode"  # A node drops views that are in another file than its own.
        os.link(node.data / "views/1/data.mdb", self.inode)
        self.files |= self.list_files()
        with self.reports() as db:
            self.tables = {"LOG": Database(node.data / "log").tables(),
                           "VIEWS": Database(node.data / "views/1").tables(),
                           "REPORTS": ["sqlite_schema", *(name for name, in db.execute(
                               "SELECT name FROM sqlite_schema WHERE type = 'table' ORDER BY 1"))]}
        self.change(lambda: None)

    def list_files(self):
        return {str(path.relative_to(self.node.data)) for path in self.node.data.rglob("*") if path.is_file()}

    def reports(self):
        return contextlib.closing(sqlite3.connect(f"file:{self.true}/views/1/reports-{SCHOOL}?immutable=1", uri=True))

    def change(self, change):
        """Does change() to the true data, while the node is stopped."""
        self.node.kill()
        shutil.rmtree(self.node.data)
        (self.node.data / "views/1").mkdir(parents=True)
        os.link(self.inode, self.node.data / "views/1/data.mdb")
        shutil.copytree(self.true, self.node.data, dirs_exist_ok=True)
        change()
        self.node.start()
        await_leader([self.node])
        await_proofs([self.node])

    def forge(self, *words):
        subprocess.run(["forge", *map(str, words), self.node.data], check=True, stdout=subprocess.DEVNULL)

    def audit(self, *options):
        """Returns the conclusion, the page as one line, and the report. Each audit is the first one."""
        shutil.rmtree(self.home / "audit", ignore_errors=True)
        _, said, errors = run("audit", self.home, "--seed", SEED, "-o", "json", *options)
        assert said, errors
        result = json.loads(said)
        page = pathlib.Path(result["page"])
        report = page.with_suffix(".verify.txt")
        return (result["conclusion"], " ".join(page.read_text(encoding="utf-8").split()),
                report.read_text(encoding="utf-8") if report.exists() else "")

    def expect(self, rows, what, conclusion, *options):
        got, page, _ = self.audit(*options)
        count.expect(f"{what}: {conclusion}", got == conclusion, *([] if got == conclusion else [page]))
        tried.update(rows)
        return page

    def expect_named(self, tables, what, *options):
        shutil.rmtree(self.home / "audit", ignore_errors=True)
        code, said, errors = run("audit", self.home, "--report", "--seed", SEED, "-o", "json", *options)
        named = {each.get("table") for each in json.loads(said)["comparison"]["differences"]}
        good = code == 1 and named >= set(tables)
        count.expect(f"{what} {', '.join(tables)}: found", good, *([] if good else [errors]))


def all_is_listed(story):
    section = (ROOT / "docs/internals/formats.md").read_text(encoding="utf-8").split("## The data directory")[1]
    cells = re.findall(r"(?m)^\| (`.*?) \|", section.split("\n## ")[0])
    documented = [re.sub("<.*?>", "1", name) for cell in cells for name in re.findall("`(.*?)`", cell)]
    documented = [name + "data.mdb" * name.endswith("/") for name in documented if not name.startswith("-")]
    for place, names in {"FILES": [*story.files, *documented], **story.tables}.items():
        missing = [name for name in names if row_of(place, name) is None]
        count.expect(f"{place}: each of {len(names)} has a row", names and not missing, *missing)
    topics = {row_of("FILES", name).topic for name in story.files if row_of("FILES", name)}
    count.expect("the node has had real use", topics >= {"FILES", "READS", "WITNESSES", "SETTINGS", "REPORTS"})
    coverages = {(row.topic, row.coverage) for row in ROWS if row.coverage != "BY_TABLES"}
    count.expect("each topic has one coverage", len(coverages) == len(dict(coverages)) == len(WORDS) + 1)


def the_texts(story):
    """For each scope: what becomes of the rows that are compared, sampled and not compared."""
    for scope, places in (("sample", (0, 1, 2)), ("all", (0, 0, 2)), ("none", (2, 2, 2))):
        place_of = dict(zip(("COMPARED", "SAMPLED", "NOT_COMPARED"), places))
        wanted = [{WORDS[row.topic] for row in ROWS if row.topic in WORDS and place_of.get(row.coverage) == place}
                  for place in range(3)]

        def lists(text, *patterns):
            return [{topic for each in re.findall(pattern, text) for topic in each.split("; ")} for pattern in patterns]

        conclusion, page, report = story.audit("--compare", scope)
        listed = lists(page, r"полностью сверены: (.*?)\.", r"Выборочно[^:]*: (.*?)\.", r"В сверку не вошли: (.*?)\.")
        count.expect(f"--compare {scope}: the page has the table", (conclusion, listed) == ("first", wanted))
        listed = lists(report, "  полностью +(.*)", r"  выборочно +(.*) \(--seed", "  не входят +(.*)")
        count.expect("  and so has the report", "не проводилась" in report if scope == "none" else listed == wanted)


def change_files(story):
    """A node reads most of these files only at its start, and some changes would prevent that. So it runs."""
    rows = rows_in("FILES", "NOT_COMPARED")
    story.change(lambda: None)
    for row in rows:
        names = sorted(name for name in story.list_files() if row_of("FILES", name) == row)
        path = story.node.data / (chance.choice(names) if names else row.name.replace("*", "1"))
        path.parent.mkdir(parents=True, exist_ok=True)
        path.touch()
        data = path.read_bytes()
        at = len(data) if not data or path.name == "lock.mdb" else chance.randrange(len(data))
        with path.open("r+b") as file:
            file.seek(at)
            file.write(bytes([data[at] ^ 1 if at < len(data) else 1]))
    story.expect(rows, f"{len(rows)} files that are not compared", "first", "--compare", "all")


def change_log(story):
    for row, where in ((row_of("LOG", "log.1"), "--log"), (row_of("FILES", "log/ahead"), "--ahead")):
        story.change(lambda: story.forge("mark", story.mark, where))
        story.expect([row], row.name, "wrong_log" if row.coverage == "COMPARED" else "first", "--compare", "none")
    for place, folder, table in (("LOG", "log", "bounds"), ("VIEWS", "views/1", "stamp")):
        story.change(lambda: Database(story.node.data / folder).repeat_row(table))
        row = row_of(place, table)
        story.expect([row], table, "first" if row.coverage == "NOT_COMPARED" else "wrong_views")


def change_views(story):
    """The bytes are chosen so that the node still starts, and sends its log."""
    for table, byte in {"entries": 0, "facts": 0, "schools": 20, "tree": 0, "verdicts": 0}.items():
        story.change(lambda: story.forge("byte", table, byte))
        row = row_of("VIEWS", table)
        story.expect([row], table, "wrong_views" if row.coverage == "COMPARED" else "first")
    for name, what in (("state", "level"), ("state", "clock"), ("state", "epoch"), ("<sums>", "sum")):
        story.change(lambda: story.forge("state", what))
        row = row_of("VIEWS", name)
        page = story.expect([row], f"the {what} in state", "wrong_views" if row.coverage == "COMPARED" else "first")
        if what == "level":
            count.expect("  the page names it, and the node",
                         f"({WORDS['LEVEL']}). На сервере 127.0.0.1:{story.node.port}" in page)


def new_row(story, table, day):
    """SQL that adds a row of this day. A row of a list, or of `renamed`, has the day of its event."""
    entry = 1_000_000 + chance.randrange(1_000_000)
    known = {"entry": entry, "id": entry << 10, "event": entry << 10, "day": day, "recorded": day * 1_000_000,
             "gone": "NULL"}
    owner = next((each for each in story.tables["REPORTS"] if each.endswith("_all") and table.startswith(each[:-3])),
                 "entry" if table == "renamed" else table)
    with story.reports() as db:
        return "".join(f"INSERT INTO {each} VALUES ("
                       + ", ".join(str(known.get(column[1], 1)) for column in db.execute(f"PRAGMA table_info({each})"))
                       + ");" for each in {table, owner})


def any_change(story, table):
    """SQL that adds a row, or removes one, or changes its last cell."""
    with story.reports() as db:
        cursor = db.execute(f"SELECT * FROM {table}")
        first, last, rows = cursor.description[0][0], cursor.description[-1][0], cursor.fetchall()
    changes = [new_row(story, table, OLD_DAY)]
    if rows:
        where = f'WHERE "{first}" = {chance.choice(rows)[0]};'
        changes += [f"DELETE FROM {table} {where}", f'UPDATE {table} SET "{last}" = 12345 {where}']
    return chance.choice(changes)


def empty_index(name, columns):
    """SQL that leaves an index without rows, and with its old definition."""
    return (f"DROP INDEX {name}; CREATE INDEX {name} ON {columns} WHERE 0; PRAGMA writable_schema = ON;"
            "UPDATE sqlite_schema SET sql = replace(sql, ' WHERE 0', '')")


def change_reports(story):
    def change(sql):
        story.change(lambda: served.change_tables(story.node, sql))

    def expect_each(tables, what, make_sql, *options):
        for at in range(0, len(tables), AT_ONCE):
            change("".join(map(make_sql, tables[at:at + AT_ONCE])))
            story.expect_named(tables[at:at + AT_ONCE], what, *options)
        tried.update(row_of("REPORTS", table) for table in tables)

    by_row = collections.defaultdict(list)
    for table in story.tables["REPORTS"]:
        by_row[row_of("REPORTS", table)].append(table)
    whole = [chance.choice(by_row[row]) for row in rows_in("REPORTS", "COMPARED") if by_row[row]]
    expect_each([table for table in whole if table != "sqlite_schema"] + ["final_mark_set_all"], "any change in",
                lambda table: any_change(story, table))

    sampled = [table for row in rows_in("REPORTS", "SAMPLED") for table in by_row[row]]
    expect_each(sampled, "a row of the sampled month in", lambda table: new_row(story, table, story.day))
    expect_each(sampled, "with --compare all, an old row in", lambda table: new_row(story, table, OLD_DAY),
                "--compare", "all")
    change("".join(new_row(story, table, OLD_DAY) for table in sampled))
    story.expect([], "by default, old rows in all of them", "first")
    change(empty_index("mark_set_by_pupil", 'mark_set_all ("pupil")'))
    for scope, conclusion in (("sample", "first"), ("all", "wrong_views")):
        story.expect([row_of("REPORTS", "<indexes of lessons>")], f"an index of marks, {scope}", conclusion,
                     "--compare", scope)

    for name, sql in {
        "<register>": f"INSERT INTO mark_set_all (id, day, gone) VALUES (1 << 30, {OLD_DAY}, {story.final} << 10 | 1)",
        "sqlite_schema": "DROP TABLE mark_set_all",
        "<indexes>": empty_index("entry_by_moment", "entry (recorded)"),
        "sqlite_stat1": "DELETE FROM sqlite_stat1",
        "filled": "UPDATE filled SET school = 78",
    }.items():
        change(sql)
        row = row_of("REPORTS", name)
        story.expect([row], name, "wrong_views" if row.coverage == "COMPARED" else "first")


def main():
    print("seed", SEED)
    with tempfile.TemporaryDirectory() as here:
        (node,) = found(pathlib.Path(here), ids=("a1",))
        with node:
            story = Story(pathlib.Path(here), node)
            for step in (all_is_listed, the_texts, change_files, change_log, change_views, change_reports):
                step(story)
    left = [row.name for row in ROWS if row not in tried and row.coverage != "BY_TABLES"]
    count.expect("something was changed in each row", not left, *left)
    return count.end()


sys.exit(main())
