"""The gRPC client of the tests reports what really happened to each connection. Without lib/grpc_workaround.py, about
one in 2,000 ends with "Invalid argument" on Debian 13, and then any test in Python may fail."""
import collections
import pathlib
import socket
import sys

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import STATUS, Count, call, refused  # noqa: E402

CONNECTIONS = 4000
OPTIONS = [("grpc.enable_http_proxy", 0), ("grpc.use_local_subchannel_pool", 1),
           ("grpc.initial_reconnect_backoff_ms", 120_000)]


def main():
    count = Count()
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))  # It does not listen, so no connection holds a file descriptor.
        # The fault needs memory that grows, so all channels stay open.
        channels, reasons = [], collections.Counter()
        for _ in range(CONNECTIONS):
            channels.append(grpc.insecure_channel(f"127.0.0.1:{closed.getsockname()[1]}", OPTIONS))
            reasons[refused(call, channels[-1], STATUS, b"")[1].rpartition(": ")[2]] += 1
    count.expect("each connection to a closed port is refused", reasons == {"Connection refused": CONNECTIONS}, reasons)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
