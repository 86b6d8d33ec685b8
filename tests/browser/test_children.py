#!/usr/bin/env python3
"""«Все», missed days and planned works on the family's screens, in the school of test_evening.py."""
import sys

from test_evening import main

if __name__ == "__main__":
    sys.exit(main("children.js"))
