"""The fill of report tables in the background needs bounded memory, and gives it back."""
import contextlib
import os
import pathlib
import sqlite3
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import WAIT_S, Count, Node  # noqa: E402
from waits import wait_for  # noqa: E402

ENTRIES, EVENTS = 40_000, 1  # The fill takes them in ten pieces.
WORK_MAX_KIB = 32 << 10  # Beside the cache of SQLite. It includes what is free, and is not given back yet.
LEFT_MAX_KIB = 5 << 10


def filled_index(tables):
    with contextlib.suppress(sqlite3.OperationalError):  # The tables do not exist at first.
        with contextlib.closing(sqlite3.connect(f"file:{tables}?mode=ro", uri=True, timeout=WAIT_S)) as db:
            return db.execute("SELECT derived FROM filled").fetchone()[0]
    return 0


def main():
    if pathlib.Path(os.environ.get("ZHURNAL_BUILD", "")).name in ("asan", "tsan"):
        print("a sanitizer keeps memory of its own about the memory that was freed")
        return 77
    count = Count()
    with tempfile.TemporaryDirectory() as here:
        data = pathlib.Path(here) / "node"
        with Node(data) as node:
            school = node.school
            node.stop()
        subprocess.run(["long_log", data / "log", str(school), str(ENTRIES), str(EVENTS)], check=True)
        with Node(data) as node:
            tables = data / f"views/1/reports-{school}"
            with node.lock_report_tables(school):
                wait_for(lambda: node.status().groups[0].applied_index >= ENTRIES)
                seen = [node.anonymous_kib()]
            wait_for(lambda: seen.append(node.anonymous_kib()) or filled_index(tables) >= ENTRIES, 600)
            cache = tables.stat().st_size >> 10
            count.expect("the fill stays within its limit", max(seen) < seen[0] + cache + WORK_MAX_KIB,
                         seen[0], max(seen), cache)
            count.expect("and gives the memory back", wait_for(lambda: node.anonymous_kib() < seen[0] + LEFT_MAX_KIB))
    return count.end()


sys.exit(main())
