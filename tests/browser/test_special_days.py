#!/usr/bin/env python3
"""What the deputy sees of the special days of single classes, in the school of test_evening.py."""
import sys

from test_evening import main

if __name__ == "__main__":
    sys.exit(main("special_days.js"))
