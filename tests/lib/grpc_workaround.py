"""Importing this keeps Debian's gRPC for Python from giving up a good connection with "Invalid argument".

gRPC 1.51 locks mutexes after connect(), and reads errno only then: https://github.com/grpc/grpc/pull/35064
Debian builds Abseil with its deadlock detector, which takes memory for each new mutex. Abseil names new memory by
prctl(), and a kernel without CONFIG_ANON_VMA_NAME answers with EINVAL. So the detector is turned off here."""
import ctypes
import pathlib
import re

import grpc  # noqa: F401. It loads Abseil.

ON_DEADLOCK_CYCLE_IGNORE = 0


def turn_off_deadlock_detector():
    library = re.search(r"/\S*/libabsl_synchronization\.so\S*", pathlib.Path("/proc/self/maps").read_text())
    if not library:  # A gRPC from pip has its own Abseil, without the detector.
        return
    # The name of the C++ function differs between releases of Debian.
    name = re.search(rb"_ZN4absl\w+SetMutexDeadlockDetectionMode\w+", pathlib.Path(library[0]).read_bytes())[0]
    ctypes.CDLL(library[0])[name.decode()](ON_DEADLOCK_CYCLE_IGNORE)


turn_off_deadlock_detector()
