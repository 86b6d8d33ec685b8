"""Ports of loopback for servers that a test starts later, or stops and starts again."""
import os
import random
import socket

first, last = map(int, os.environ.get("ZHURNAL_PORTS", "12000-31999").split("-"))
unused = random.SystemRandom().sample(range(first, last + 1), last + 1 - first)


def is_port_free(port):
    with socket.socket() as trial:
        trial.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)  # As servers do: closed connections do not count.
        try:
            trial.bind(("127.0.0.1", port))
        except OSError:
            return False
    return True


def free_port():
    """The kernel may give any of its own ports to somebody else while a server is off. So this port is one of those
    that tests/run has reserved for the test, and the test gets it only once."""
    while unused:
        if is_port_free(port := unused.pop()):
            return port
    raise OSError(f"the test has used all its ports, {first} to {last}")
