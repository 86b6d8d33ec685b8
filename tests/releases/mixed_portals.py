"""make test-upgrade: a portal of the last release runs beside today's, and a cancelled lesson is never lost.
ZHURNAL_RELEASES is the directory into which build.sh has built the releases."""
import os
import pathlib
import sys
import tempfile
import unittest.mock

HERE = pathlib.Path(__file__).resolve().parent
sys.path[:0] = [str(HERE.parent / "lib"), str(HERE.parent / "portal")]
from alone import PAGE_ID, Count, Node, day_in  # noqa: E402
from post_office import MailServer, Provider  # noqa: E402
from test_changed_days import MARK, TIMETABLE, School  # noqa: E402
from test_digests import Clock, name_children, spooled, subscribe  # noqa: E402
from test_notices import NUMBER, SMS, settings  # noqa: E402
from test_portal import Portal  # noqa: E402
from waits import wait_for  # noqa: E402

count = Count()


class OldPortal(Portal):
    """Of release 0.4.0, the last one that does not know changed days."""

    def __enter__(self):
        commit = (HERE / "format-5/commit").read_text().strip()
        built = pathlib.Path(os.environ["ZHURNAL_RELEASES"]) / commit / "build/debug"
        assert (built / "zhurnal-portal").exists(), f"{built} is not built: run make test-upgrade"
        with unittest.mock.patch.dict(os.environ, PATH=f"{built}:{os.environ['PATH']}"):
            return super().__enter__()


def cancel_first_lesson(school, days):
    """Of the day after that one. A mark follows, so a portal claims the notifications of both entries."""
    school.at(days, 12)
    school.record(day_in(days + 1), lesson_cancelled={"page": PAGE_ID, "slot": 1})
    school.give_mark(days)
    wait_for(lambda: not spooled(school.here))


def told(school, days):
    """How often the family has heard of one child's later start, after the day's changes are claimed."""
    school.at(days, 12, 11)
    _, texts = school.await_told(1 + days)
    return sum("Лев" in text and "9:20" in text for text in texts)


def main():
    mail, provider = MailServer(), Provider()
    with tempfile.TemporaryDirectory() as directory:
        here = pathlib.Path(directory)
        clock = Clock(here)
        with Node(here / "data") as node:
            school = School(node, here, clock, mail, provider)
            name_children(node)
            school.plan()
            school.at(1, 10)
            more = f"sms = {provider.url}\n"
            old, new = (kind(node, directory, settings(here / f"spool-{i}", mail, more).replace("retry = 1\n", ""))
                        for i, kind in enumerate((OldPortal, Portal)))
            with old:
                subscribe(old, SMS, NUMBER, lambda: provider.requests.pop()["text"], topics=[TIMETABLE, MARK])
                with new:
                    count.expect("the new portal sends nothing by itself", school.await_told(1) == ([], []))
                cancel_first_lesson(school, 1)
                with new:
                    count.expect("what the old portal has told comes once more", told(school, 1) == 2)
            with new:
                cancel_first_lesson(school, 2)
            with old, new:
                count.expect("what the new portal has left to the day comes once", told(school, 2) == 1)
                cancel_first_lesson(school, 3)
                count.expect("when both run, it comes once or twice", told(school, 3) in (1, 2))
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
