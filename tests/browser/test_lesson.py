#!/usr/bin/env python3
"""The teacher's lesson and the warnings of first screens, in the school of test_evening.py."""
import sys

from test_evening import main

if __name__ == "__main__":
    sys.exit(main("lesson.js"))
