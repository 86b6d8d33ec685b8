#!/usr/bin/env python3
"""A teacher announces, moves and cancels a work, in the school of test_evening.py."""
import sys

from test_evening import main

if __name__ == "__main__":
    sys.exit(main("planning.js"))
