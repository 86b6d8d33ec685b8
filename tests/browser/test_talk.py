#!/usr/bin/env python3
"""Conversations and announcements of two teachers, two parents and a pupil, also without a network."""
import sys

from test_families import main

if __name__ == "__main__":
    sys.exit(main("talk.js", pupil=101))
