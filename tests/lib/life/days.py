"""A district with its school, and its ordinary days."""
import pathlib
import random

from life.clock import DAY, Clock
from life.district import District
from life.promises import Promises
from life.school import DIGEST_HOUR, School

LESSON_HOUR = 9


class Life:
    def __init__(self, here: pathlib.Path, seed: int) -> None:
        self.dice, self.clock = random.Random(seed), Clock(here / "clocks")
        self.district = District(here, self.clock)
        self.ctl, self.school = self.district.ctl, School(self.district, self.dice.getrandbits(64))
        self.promises = Promises(self.school)

    def teach(self) -> None:
        """The next school day, up to the hour of its digest."""
        self.clock.leap_to(LESSON_HOUR)
        self.school.hold_lesson()
        self.clock.leap_to(DIGEST_HOUR)

    def teach_and_expect_digest(self) -> None:
        mails_before = len(self.school.mails())
        self.teach()
        self.promises.expect_digest(mails_before)

    def live_day(self, after_days: int = 0) -> None:
        """A day on which nothing is wrong. The copy then has all that was acknowledged, so a fire may follow."""
        self.clock.leap(after_days * DAY)
        self.teach_and_expect_digest()
        self.district.scrub()
        self.district.pull_copy()
        self.promises.expect_nothing_lost()
        self.promises.expect_no_warning()
