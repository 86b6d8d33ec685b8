"""The queue: which test starts next."""
import os
import pathlib
import signal
import sys
import zlib
from collections.abc import Callable

from runner.job import PORT_RANGES, Job, reserve_ports


def read_list(name: str) -> list[str]:
    lines = pathlib.Path(__file__).with_name(name).read_text(encoding="utf-8").splitlines()
    return [line for line in lines if line and not line.startswith("#")]


def choose_job(waiting: list[Job], running: list[Job], slots: int) -> Job:
    """Scripts mostly wait, and programs mostly compute. With a quarter of the slots for programs, the cores are busy
    from the start."""
    wants_script = 4 * sum(not job.is_script for job in running) >= slots
    return next((job for job in waiting if job.is_script == wants_script), waiting[0])


def run_jobs(jobs: list[Job], slots: int, on_end: Callable[[Job], None]) -> None:
    ranks = {row.split()[0]: rank for rank, row in enumerate(read_list("tiers.txt"))}
    # The checksum mixes the folders. Otherwise all tests of storage would wait for the disk at the same time.
    waiting = sorted(jobs, key=lambda job: (ranks.get(job.name, len(ranks)), zlib.crc32(job.name.encode())))
    running: dict[int, Job] = {}
    try:
        while waiting or running:
            while waiting and len(running) < slots and (reservation := reserve_ports()):
                job = choose_job(waiting, list(running.values()), slots)
                waiting.remove(job)
                running[job.start(reservation)] = job
            if not running:
                sys.exit(f"tests/run: no ports of 127.0.0.1 are free from {PORT_RANGES.start} to {PORT_RANGES.stop}. "
                         "Wait until other runs of the tests have ended")
            ended = os.waitid(os.P_ALL, 0, os.WEXITED | os.WNOWAIT)
            assert ended is not None
            job = running.pop(ended.si_pid)
            job.finish()
            on_end(job)
    finally:
        for process in running:
            os.kill(process, signal.SIGTERM)
        for job in running.values():
            job.finish()
            print(f"interrupted after {job.wall_s:.0f} s: {job.name}", *job.output.splitlines()[-5:], sep="\n    ")
