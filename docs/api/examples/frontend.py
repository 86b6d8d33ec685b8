"""The name that zhurnal.client had in release 0.3.0."""
import sys

from zhurnal.client import *  # noqa: F401, F403

# A program that sets a constant here must reach the package.
sys.modules[__name__] = sys.modules["zhurnal.client"]
