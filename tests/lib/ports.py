"""Ports of loopback for servers that a test starts later, or stops and starts again."""
import os
import random
import socket

first, last = map(int, os.environ.get("ZHURNAL_PORTS", "12000-31999").split("-"))
unused = random.SystemRandom().sample(range(first, last + 1), last + 1 - first)


def free_port():
    """The kernel may give any of its own ports to somebody else while a server is off. So this port is one of those
    that tests/run has reserved for the test, and the test gets it only once."""
    while unused:
        port = unused.pop()
        with socket.socket() as trial:
            try:
                trial.bind(("127.0.0.1", port))
            except OSError:
                continue
        return port
    raise OSError(f"the test has used all its ports, {first} to {last}")
