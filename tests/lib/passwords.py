"""tests/run makes passwords cheap to hash, by tests/process/cheap_hash.c."""
import os


def use_real_password_cost():
    """For tests that need a queue of hashes. It holds for all programs that are started afterwards."""
    os.environ.pop("LD_PRELOAD", None)
