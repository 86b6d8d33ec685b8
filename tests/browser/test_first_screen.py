#!/usr/bin/env python3
"""The family's first screen on Thursday 19 November at 7:30, in the school of test_evening.py with a father added."""
import datetime
import sys

from test_evening import UMAR, main, tables

MORNING = datetime.datetime(2026, 11, 19, 4, 30, tzinfo=datetime.timezone.utc)
FATHER = 302


def with_father():
    school = tables()
    school["users"].append({"sourcedId": str(FATHER), "role": "guardian", "familyName": "Мусаев", "givenName": "Аслан"})
    next(user for user in school["users"] if user["sourcedId"] == str(UMAR))["agentSourcedIds"].append(str(FATHER))
    return school


if __name__ == "__main__":
    sys.exit(main("first_screen.js", MORNING, with_father, father=FATHER))
