"""Waits for a condition. Needs only Python's own modules."""
import inspect
import os
import time

# Programs are much slower under ThreadSanitizer, so the time limits of the tests grow by this factor.
SLOWDOWN = 4 if os.environ.get("ZHURNAL_BUILD", "").endswith("/tsan") else 1
PATIENCE_S = 120 * SLOWDOWN  # Only a test that fails waits so long.


def watch_for(condition, seconds):
    """For what need not happen. Returns the first true value of the condition, or its last one after this time."""
    end = time.monotonic() + seconds
    while True:
        is_last = time.monotonic() >= end  # Read first: a slow call may return what was true long ago.
        if (value := condition()) or is_last:
            return value
        time.sleep(0.05)


def describe_condition(condition):
    if getattr(condition, "__name__", "") == "<lambda>":
        return " ".join(inspect.getsource(condition).split())
    return repr(condition)


def wait_for(condition, seconds=PATIENCE_S, ignoring=(), explain=None):
    """Returns the first true value of the condition, or raises TimeoutError. The exceptions in `ignoring` count as
    false. explain() returns more for the text of the error."""
    failure = None

    def try_condition():
        nonlocal failure
        failure = None
        try:
            return condition()
        except ignoring as error:
            failure = error
            return None

    if value := watch_for(try_condition, seconds):
        return value
    more = f"\n{explain()}" if explain else ""
    raise TimeoutError(f"waited {seconds} s in vain for: {describe_condition(condition)}{more}") from failure
