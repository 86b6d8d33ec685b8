#!/usr/bin/env python3
"""A family hands in homework as photos, and sends files in messages, in the school of test_evening.py."""
import sys

from test_evening import main

if __name__ == "__main__":
    sys.exit(main("handing_in.js"))
