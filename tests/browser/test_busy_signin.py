#!/usr/bin/env python3
"""The sign-in page while the portal is busy, in the school of test_evening.py."""
import sys

from test_evening import main

if __name__ == "__main__":
    sys.exit(main("busy_signin.js"))
