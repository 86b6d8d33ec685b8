"""Libraries that a test loads into the programs that it starts."""
import os
import pathlib

BUILD = os.environ.get("ZHURNAL_BUILD", pathlib.Path(__file__).resolve().parents[2] / "build/debug")


def preload(*libraries):
    """The value for LD_PRELOAD. A name without a folder is that of a library in the build directory.

    It keeps the cheap password hash of tests/run, and no other library of the test's own process."""
    kept = [path for path in os.environ.get("LD_PRELOAD", "").split(":") if path.endswith("/cheap_hash.so")]
    return ":".join([*(os.path.join(BUILD, library) for library in libraries), *kept])
