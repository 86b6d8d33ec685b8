#!/usr/bin/env python3
"""A family and a class teacher clear up absences, in the school of test_evening.py."""
import sys

from test_evening import main

if __name__ == "__main__":
    sys.exit(main("illness.js"))
