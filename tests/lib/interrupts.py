"""zhurnalctl, killed at a chosen step by tests/process/interrupt.c."""
import os
import signal

from paired import run
from preloads import preload

KILLER = {**os.environ, "LD_PRELOAD": preload("interrupt.so")}
STRIDE = int(os.environ.get("ZHURNAL_INTERRUPT_STRIDE", 13))  # With 1 no step is left out.


def insist(district, *command):
    """Kills the command at later and later steps, until it ends by itself."""
    can_kill = run("zhurnalctl", "--version", env=KILLER).code == 0
    step = 1
    while True:
        result = district(*command, env={**KILLER, "INTERRUPT_AT": str(step)} if can_kill else None)
        # join may still be busy with the message of the run that was killed.
        if result.code != -signal.SIGKILL and not (result.code == 3 and step < 500):
            return result
        step += STRIDE
