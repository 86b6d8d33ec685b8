#!/usr/bin/env python3
"""The tabs of one browser follow its session, in the school of test_evening.py."""
import sys

from test_evening import main

if __name__ == "__main__":
    sys.exit(main("tabs.js"))
