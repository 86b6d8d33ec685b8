"""The time of a long life, which tests/process/set_clock.c gives to each program that the test starts."""
import ctypes
import datetime
import mmap
import os
import pathlib
import time
from collections.abc import Callable

from preloads import preload
from waits import PATIENCE_S

MINUTE, HOUR, DAY = (datetime.timedelta(seconds=seconds) for seconds in (60, 3600, 86400))
ZONE = datetime.timezone(3 * HOUR)
# The day is fixed, so that a seed repeats its calendar. Each life passes January 2038, when 32 bits of seconds end.
BEGINNING = datetime.datetime(2035, 9, 3, 8, tzinfo=ZONE)
# A leap ends the calls under way, and may begin an election. So the programs get this long between two leaps.
CALM_S = 3
POLL_S = 0.3


def map_seconds(path: pathlib.Path) -> ctypes.c_int64:
    path.write_bytes(bytes(ctypes.sizeof(ctypes.c_int64)))
    with open(path, "r+b") as file:
        return ctypes.c_int64.from_buffer(mmap.mmap(file.fileno(), 0))


class Calendar:
    """The wall clock of one machine."""

    def __init__(self, path: pathlib.Path, right_s: int) -> None:
        self.seconds, self.right_s = map_seconds(path), right_s
        self.environment = {**os.environ, "CALENDAR_CLOCK": str(path)}
        self.set_ahead(0 * DAY)

    def set_ahead(self, error: datetime.timedelta) -> None:
        self.seconds.value = self.right_s + int(error.total_seconds())


class Clock:
    """The true time. A program that gets no calendar of its own has that of the administrator, which is right."""

    def __init__(self, folder: pathlib.Path) -> None:
        folder.mkdir()
        self.folder, self.passed = folder, map_seconds(folder / "passed")
        self.right_s = int(BEGINNING.timestamp() - time.time())
        os.environ.update(self.calendar("administrator").environment, PASSED_CLOCK=str(folder / "passed"),
                          LD_PRELOAD=preload("set_clock.so"))

    def calendar(self, name: str) -> Calendar:
        return Calendar(self.folder / name, self.right_s)

    def now(self) -> datetime.datetime:
        return datetime.datetime.fromtimestamp(time.time() + self.right_s + self.passed.value, ZONE)

    def today(self) -> datetime.date:
        return self.now().date()

    def leap(self, span: datetime.timedelta) -> None:
        self.passed.value += int(span.total_seconds())

    def leap_to(self, hour: int) -> None:
        """To a minute after the next time that the school's clock shows this hour."""
        now = self.now()
        self.leap((now.replace(hour=hour, minute=1) - now) % DAY)

    def expect_soon(self, what: str, find_fault: Callable[[], object], leap: datetime.timedelta = MINUTE) -> None:
        """Waits until find_fault() returns nothing. Time leaps now and then, so that the programs' timers end."""
        began = leapt = time.monotonic()
        while fault := find_fault():
            assert time.monotonic() < began + PATIENCE_S, f"this does not hold: {what}\n{fault}"
            if time.monotonic() > leapt + CALM_S:
                self.leap(leap)
                leapt = time.monotonic()
            time.sleep(POLL_S)
