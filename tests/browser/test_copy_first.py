#!/usr/bin/env python3
"""When an own device shows its stored first screen, in the school of test_evening.py."""
import sys

from test_evening import main

if __name__ == "__main__":
    sys.exit(main("copy_first.js"))
