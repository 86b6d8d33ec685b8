#!/usr/bin/env python3
"""The head corrects the weekly timetable by hand, in the school of test_families.py."""
import sys

from test_families import main

if __name__ == "__main__":
    sys.exit(main("weekly.js"))
