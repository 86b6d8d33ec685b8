"""A cluster whose nodes reach each other through wires that a test can cut. Clients reach every node directly."""
import contextlib
import os
import pathlib
import socket
import threading

from cluster import agree, await_leader, found, wait_for


def socket_name(connection):
    """What /proc calls the other end of a connection on this machine."""
    ends = [f"0100007F:{port:04X}" for _, port in (connection.getpeername(), connection.getsockname())]
    rows = (line.split() for line in pathlib.Path("/proc/net/tcp").read_text(encoding="ascii").splitlines())
    return next((f"socket:[{row[9]}]" for row in rows if row[1:3] == ends), None)


def has_open(process, name):
    with contextlib.suppress(OSError):
        for descriptor in pathlib.Path(f"/proc/{process.pid}/fd").iterdir():
            with contextlib.suppress(OSError):
                if os.readlink(descriptor) == name:
                    return True
    return False


class Wires:
    """A cut wire says nothing, as a real one. What was on its way arrives late, when the wire is whole again."""

    def __init__(self):
        self.nodes, self.cuts, self.changed = [], set(), threading.Condition()
        self.refused, self.open = set(), {}

    def way_to(self, port):
        server = socket.create_server(("127.0.0.1", 0))
        threading.Thread(target=self.accept, args=(server, port), daemon=True).start()
        return server.getsockname()[1]

    def accept(self, server, port):
        while True:
            threading.Thread(target=self.join, args=(server.accept()[0], port), daemon=True).start()

    def join(self, near, port):
        """All nodes have one address, so the caller is the one whose process has the socket."""
        with near, contextlib.suppress(OSError):
            name = socket_name(near)
            caller = next((node for node in self.nodes if has_open(node.process, name)), None)
            if caller is None:  # The node tries again.
                return
            wire = frozenset((caller.port, port))
            with self.changed:
                if wire in self.refused:
                    return
                self.open.setdefault(wire, []).append(near)
            with socket.create_connection(("127.0.0.1", port)) as far:
                back = threading.Thread(target=self.carry, args=(far, near, wire), daemon=True)
                back.start()
                self.carry(near, far, wire)
                back.join()

    def carry(self, source, sink, wire):
        with contextlib.suppress(OSError):
            sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while data := source.recv(1 << 16):
                with self.changed:
                    self.changed.wait_for(lambda: wire not in self.cuts)
                sink.sendall(data)
        with contextlib.suppress(OSError):
            sink.shutdown(socket.SHUT_RDWR)

    def cut(self, node, others=None):
        """Cuts the node off from these others, or from all."""
        with self.changed:
            self.cuts |= {frozenset((node.port, other.port)) for other in others or self.nodes}

    def refuse(self, node, others=None):
        """As a firewall or a proxy does: the connections of these wires end, and so does each new one."""
        with self.changed:
            for wire in (frozenset((node.port, other.port)) for other in others or self.nodes):
                self.refused.add(wire)
                for near in self.open.pop(wire, []):
                    with contextlib.suppress(OSError):
                        near.shutdown(socket.SHUT_RDWR)

    def heal(self):
        with self.changed:
            self.refused.clear()
            self.cuts.clear()
            self.changed.notify_all()


@contextlib.contextmanager
def wired_school(directory, settings=""):
    """Three running nodes with the little school of alone.py. Yields their Wires."""
    wires = Wires()
    wires.nodes = found(pathlib.Path(directory), settings=settings, way_to=wires.way_to)
    try:
        leader = await_leader(wires.nodes)
        leader.found_school()
        wait_for(lambda: agree(wires.nodes))
        yield wires
    finally:
        for node in wires.nodes:
            node.__exit__()
