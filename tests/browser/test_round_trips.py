#!/usr/bin/env python3
"""How many round trips a first screen needs, in the school of test_evening.py."""
import sys

from test_evening import main

if __name__ == "__main__":
    sys.exit(main("round_trips.js"))
