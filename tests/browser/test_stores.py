#!/usr/bin/env python3
"""A browser's store that stays silent, and the browser's own files, in the school of test_evening.py."""
import sys

import test_evening

if __name__ == "__main__":
    sys.exit(test_evening.main("stores.js"))
