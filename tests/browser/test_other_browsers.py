#!/usr/bin/env python3
"""The main steps in WebKitGTK and in Firefox, in the school of test_evening.py."""
import glob
import os
import shutil
import sys

from little_school import SKIPPED
from ports import free_port
import test_evening


def main():
    binaries = glob.glob("/usr/lib/*/webkit2gtk-4.1/MiniBrowser")
    if not binaries or not all(map(shutil.which, ("WebKitWebDriver", "Xvfb", "firefox-esr"))):
        print("no WebKitGTK or no Firefox: deploy/deps other-browsers installs them")
        return SKIPPED
    os.environ.update(MINI_BROWSER=binaries[0], DRIVER_PORT=str(free_port()))
    return test_evening.main("other_browsers.js")


if __name__ == "__main__":
    sys.exit(main())
