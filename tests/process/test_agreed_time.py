"""The wrong clock of one follower deletes nothing. A damaged day of reads is named."""
import os
import pathlib
import subprocess
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import Count  # noqa: E402
import clocks  # noqa: E402
from cluster import await_leader, found, wait_for  # noqa: E402
import files  # noqa: E402
from restores import command  # noqa: E402

DAY_S = 86400
count = Count()


def put_day(node, days_ago):
    at = int(time.time()) - days_ago * DAY_S
    path = node.data / "reads" / time.strftime("%Y%m%d", time.gmtime(at))
    path.parent.mkdir(exist_ok=True)
    path.write_text(f"{at}000\tauditor/inspector\t77\t0\t-\t0\tGetDiary\tperson:9\t1\tOK\n", encoding="utf-8")
    return path


def put_unnamed_file(node, school, days_ago):
    path = node.data / "files" / str(school) / files.digest(b"upload").hex()
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(b"upload")
    os.utime(path, (time.time() - days_ago * DAY_S,) * 2)
    return path


def check(node):
    return subprocess.run(command(node, "check"), capture_output=True, text=True, check=False).stdout


def days_are_lost(here):
    node, = found(here, ["a1"])
    with node:
        node.stop()
        days = [put_day(node, ago) for ago in range(10, -1, -1)]
        node.start()
        wait_for((node.data / "reads/sizes").exists)
        node.stop()
        days[-5].unlink()
        days[-9].write_bytes(bytes(days[-9].stat().st_size))
        for day in days[-5], days[-9]:
            node.start()
            count.expect("check names a lost day that is not accepted yet", wait_for(lambda: day.name in check(node)))
            node.stop()
            day.with_suffix(".lost").touch()


def main():
    if not clocks.PRELOAD:
        print("the package faketime is missing, or does not go with a sanitizer")
        return 77
    with tempfile.TemporaryDirectory() as directory:
        nodes = found(pathlib.Path(directory))
        with nodes[0], nodes[1], nodes[2]:
            leader = await_leader(nodes)
            files.found_school(leader)
            wrong = next(node for node in nodes if node is not leader)
            wait_for(lambda: wrong.group().applied_index >= files.record.index)
            wrong.stop()
            old_day, day = put_day(wrong, 1200), put_day(wrong, 1090)
            # The sweep takes the schools in their order, so it has judged the first file when the second one goes.
            upload, old_upload = put_unnamed_file(wrong, 77, 0), put_unnamed_file(wrong, 78, 2)
            # Its first week is over by this too, so it may delete days.
            wrong.environment = {**os.environ, **clocks.moved("+30d"), "NO_FAKE_STAT": "1"}
            wrong.start()
            count.expect("what is old by the agreed time goes",
                         wait_for(lambda: not old_day.exists() and not old_upload.exists()))
            wrong.stop()
            count.expect("a day of reads stays that is old by one clock alone", day.exists())
            count.expect("so does an upload that the log does not name yet", upload.exists())

            wrong.environment = dict(os.environ)
            day.write_bytes(bytes(80))
            wrong.start()

            def ask():
                done = subprocess.run(["zhurnalctl", "--tls", f"{directory}/tls", "--as", "auditor", "--endpoint",
                                       f"127.0.0.1:{leader.port}", "reads", "--reader", "inspector"],
                                      capture_output=True, text=True, check=False)
                return done if done.returncode == 0 or "damaged" in done.stderr else None
            done = wait_for(ask)
            count.expect("a damaged day is named", done.returncode == 3 and day.name in done.stderr, done)
    with tempfile.TemporaryDirectory() as directory:
        days_are_lost(pathlib.Path(directory))
    return count.end()


sys.exit(main())
