#!/usr/bin/env python3
"""Somebody uses a teacher's password, in the school of test_evening.py."""
import sys

from test_evening import main

if __name__ == "__main__":
    sys.exit(main("sessions.js"))
