"""zhurnalctl as an auditor runs it, for the tests of verify --against, receipts and archives."""
import subprocess

from alone import WAIT_S


def run(*words, text=None):
    """Returns the exit code, the output and the errors. No directory or address comes from the environment."""
    done = subprocess.run(
        ["env", "-u", "ZHURNAL_TLS", "-u", "ZHURNAL_ENDPOINTS", "zhurnalctl", *map(str, words)],
        input=text,
        capture_output=True,
        text=True,
        timeout=10 * WAIT_S,  # `verify --compare all` takes minutes on a busy machine.
        check=False,
    )
    return done.returncode, done.stdout, done.stderr


def caller(nodes, tls=None, who="auditor"):
    """A function like run() that calls these nodes with this certificate."""
    endpoints = ",".join(f"127.0.0.1:{node.port}" for node in nodes)
    tls = tls or getattr(nodes[0], "tls", nodes[0].data / "tls")
    return lambda *words, **more: run("--endpoint", endpoints, "--tls", tls, "--as", who, *words, **more)


def output(ended):
    """The output of a command that must succeed."""
    assert ended[0] == 0, ended
    return ended[1]
