"""The part of `make bench` about the daily backup of a district, beside a full one."""
import calendar
import pathlib
import shutil
import statistics
import time
from typing import Any

from clusters import Failure, Node, wait_for
from districts import REBUILD_S, District

SCHOOLS, DAYS_MAX = 10, 5
MADE = "a backup was made"


def files_of(directory: pathlib.Path) -> list[pathlib.Path]:
    return [path for path in directory.rglob("*") if path.is_file()]


def await_idle(node: Node) -> None:
    """After a start a node checks its views, and that is no work of a backup."""
    def is_idle() -> bool:
        return bool(node.metric("zhurnal_leader") == 1 and node.metric("zhurnal_views_unchecked_parts") == 0
                    and node.is_idle())
    wait_for("the node is idle", is_idle, REBUILD_S)


def stop(node: Node) -> None:
    node.process.terminate()
    node.process.wait(REBUILD_S)
    node.kill()


def daily_backup(node: Node, directory: pathlib.Path) -> tuple[int, float]:
    """Lets a stopped node save its next backup, with the packaged settings: a full one if the directory has none.
    Returns the bytes that it has added there, and its CPU seconds. The node is stopped again."""
    config, output = pathlib.Path(f"{node.data}.conf"), pathlib.Path(f"{node.data}.output")
    plain, begun = config.read_text(encoding="utf-8"), time.monotonic()
    node.start()
    await_idle(node)
    start_s, start_us = time.monotonic() - begun, node.cpu_us()
    stop(node)

    # The first backup begins with the node. A later one is timed so that the start is over by then.
    newest = max((time.strptime(path.name.split("-")[2][:15], "%Y%m%dT%H%M%S") for path in directory.glob("*.backup")),
                 default=None)
    due = time.time() + 1.5 * start_s + 3
    every_s = int(due - calendar.timegm(newest)) if newest else 24 * 3600
    before = sum(path.stat().st_size for path in files_of(directory))
    made = output.read_text(encoding="utf-8").count(MADE)
    config.write_text(f"{plain}[backup]\ndirectory = {directory}\nevery = {every_s} s\nfull_every = 30 d\nkeep = 2\n",
                      encoding="utf-8")
    try:
        node.start()
        if newest:
            time.sleep(due - 1 - time.time())
            start_us = node.cpu_us()
        wait_for("a backup", lambda: output.read_text(encoding="utf-8").count(MADE) > made, REBUILD_S)
        if not newest:
            await_idle(node)
        cpu_s = (node.cpu_us() - start_us) / 1e6
        stop(node)
    finally:
        node.kill()
        config.write_text(plain, encoding="utf-8")
    return sum(path.stat().st_size for path in files_of(directory)) - before, cpu_s


def measure(bench: Any) -> dict[str, Any]:
    home = bench.home / "daily-backup"
    directory, days = home / "backups", []
    try:
        district = District(home, 1, SCHOOLS)
        with district:
            entries = district.node.metric(district.applied)
        full_bytes, full_s = daily_backup(district.node, directory)
        for _ in range(min(bench.rounds, DAYS_MAX)):
            with district:
                first = int(district.node.metric(district.applied)) + 1
                district.control("frontend", "append", "--delimited", input=district.take_day())
                district.control("auditor", "replay", "--from", first, "--raw", home / f"{first}.raw")
            days.append(((home / f"{first}.raw").stat().st_size, *daily_backup(district.node, directory)))
        if len(list(directory.glob("*.increment.backup"))) != len(days):
            raise Failure(f"a daily backup was a full one: see {district.node.data}.output")
    finally:
        shutil.rmtree(home, ignore_errors=True)
    news, size, cpu_s = map(statistics.median, zip(*days))
    ratio = statistics.median(size / news for news, size, _ in days)
    lines = [
        f"A node has a year of {SCHOOLS} schools, {entries:,.0f} entries, and saves a full backup. Then it records a "
        f"school day and saves an incremental backup, {len(days)} times. The new bytes are the day's records, as "
        "`replay --raw` gives them. The CPU includes the checks of the chain and of the written file.",
        "",
        "| Backup | Bytes written | For each new byte | CPU |",
        "|---|---|---|---|",
        f"| Daily, for {news / 1e6:.2f} MB of new records | {size / 1e6:.2f} MB | **{ratio:.2f}** | "
        f"{cpu_s * 1000:,.0f} ms |",
        f"| Full | {full_bytes / 1e6:,.0f} MB | {full_bytes / news:,.0f} | {full_s * 1000:,.0f} ms |",
    ]
    bench.say("\n".join(lines[-2:]))
    return {"title": "A daily backup", "lines": lines}
