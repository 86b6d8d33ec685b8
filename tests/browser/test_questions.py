#!/usr/bin/env python3
"""An announcement that asks: three kinds of question, the families' answers, the table and its printout."""
import sys

from test_divorced import FATHER
from test_families import main

if __name__ == "__main__":
    sys.exit(main("questions.js", [FATHER], father=302, pupil=101))
