"""One test as a process, with its own directory and ports."""
import contextlib
import itertools
import os
import pathlib
import signal
import socket
import subprocess
import tempfile
import time

INTERPRETERS = {".sh": ["bash"], ".py": ["/usr/bin/python3", "-Bu"]}
SANITIZERS = {
    "ASAN_OPTIONS": "detect_stack_use_after_return=1",
    "UBSAN_OPTIONS": "print_stacktrace=1",
    # A node that must end at once does not wait for the thread of a handshake.
    "TSAN_OPTIONS": "second_deadlock_stack=1:report_thread_leaks=0:"
                    f"suppressions='{pathlib.Path(__file__).resolve().with_name('tsan.supp')}'",
}
NOT_INHERITED = (
    "MAKEFLAGS", "MAKELEVEL",  # A test calls make as a user does.
    "T", "TIERS", "LEFT_OUT",  # They would choose the tests of that make.
    "PREFIX", "DESTDIR", "SYSTEMD",  # `make install` would write outside the test's own directories.
    "ZHURNAL_ENDPOINTS", "ZHURNAL_TLS", "ZHURNAL_AS",  # They may name a real cluster.
    "JOURNAL_STREAM", "NOTIFY_SOCKET", "STATE_DIRECTORY",  # They belong to the service that runs the tests.
)
MEMORY = "/dev/shm"
# Above the ports that browsers refuse, and below those that the kernel gives away.
PORT_RANGES = range(12000, 32000, 500)
ranges_in_turn = itertools.cycle(PORT_RANGES)


def reserve_ports() -> socket.socket | None:
    """A range belongs to whoever has bound its first port. So two runs on one machine share no range either."""
    for first in itertools.islice(ranges_in_turn, len(PORT_RANGES)):
        reservation = socket.socket()
        try:
            reservation.bind(("127.0.0.1", first))
            return reservation
        except OSError:
            reservation.close()
    return None


class Job:
    def __init__(self, path: pathlib.Path, build: pathlib.Path, limit_s: int) -> None:
        self.path, self.build, self.limit_s = path, build, limit_s
        self.name = f"{path.parent.name}/{path.name}"
        self.is_script = path.suffix in INTERPRETERS

    def start(self, reservation: socket.socket) -> int:
        """Returns the id of the process."""
        self.reservation, self.directory, self.log = reservation, tempfile.mkdtemp(), tempfile.TemporaryFile()
        self.memory = tempfile.mkdtemp(dir=MEMORY if os.access(MEMORY, os.W_OK) else None)
        first = reservation.getsockname()[1]
        environment = {**SANITIZERS, **os.environ, "LC_ALL": "C.UTF-8", "TMPDIR": self.directory,
                       "PATH": f"{self.build}:{os.environ['PATH']}", "ZHURNAL_BUILD": str(self.build),
                       "ZHURNAL_PORTS": f"{first + 1}-{first + PORT_RANGES.step - 1}", "ZHURNAL_MEMORY": self.memory}
        # A test may kill a server and never read its log. Servers of other users write here too.
        self.reports = pathlib.Path(tempfile.mkdtemp())
        self.reports.chmod(0o1733)
        environment["TSAN_OPTIONS"] += f":log_path='{self.reports}/tsan'"
        if self.is_script and (cheap_hash := self.build / "cheap_hash.so").exists():
            environment["LD_PRELOAD"] = str(cheap_hash)
        for variable in NOT_INHERITED:
            environment.pop(variable, None)
        self.began = time.monotonic()
        self.process = subprocess.Popen(
            ["timeout", "--kill-after=10", str(self.limit_s), *INTERPRETERS.get(self.path.suffix, []), self.path],
            stdin=subprocess.DEVNULL, stdout=self.log, stderr=self.log, env=environment, process_group=0)
        return self.process.pid

    def kill_detached(self) -> None:
        """Ends the servers that the test has started by setsid. Only its own processes have this variable."""
        own = f"ZHURNAL_MEMORY={self.memory}".encode()
        for process in filter(str.isdecimal, os.listdir("/proc")):
            with contextlib.suppress(OSError):  # It has ended, or is another user's.
                if own in pathlib.Path("/proc", process, "environ").read_bytes().split(b"\0"):
                    os.kill(int(process), signal.SIGKILL)

    def finish(self) -> None:
        """Waits for the end, and sets code, output, tsan_output, wall_s and cpu_s."""
        # Until the process is reaped, the id of its group can be nobody else's.
        os.waitid(os.P_PID, self.process.pid, os.WEXITED | os.WNOWAIT)
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self.process.pid, signal.SIGKILL)  # A failed test may leave its servers behind.
        _, status, usage = os.wait4(self.process.pid, 0)
        self.code = self.process.returncode = os.waitstatus_to_exitcode(status)
        self.wall_s, self.cpu_s = time.monotonic() - self.began, usage.ru_utime + usage.ru_stime
        if self.code != 0:
            self.kill_detached()
        with self.log, self.reservation:
            self.log.seek(0)
            self.output = self.log.read().decode(errors="replace")
        self.tsan_output = "".join(path.read_text(errors="replace") for path in sorted(self.reports.iterdir()))
        subprocess.run(["rm", "-rf", "--one-file-system", self.directory, self.memory, self.reports], check=False)
