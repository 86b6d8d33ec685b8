"""A little school whose days pass while a script of this folder keeps its browser open.

A node that runs alone believes no jump of its clock. So later_days.js asks for a later day by the file that
ZHURNAL_LATER names, and node and portal start again on that day."""
import concurrent.futures
import datetime
import os
import pathlib
import tempfile

from little_school import SKIPPED, has_browser, run, set_clock
from alone import Node
from test_portal import Portal


def await_later_day(script, later):
    """Gives the time that the script has asked for, or None when it has ended."""
    while not later.exists():
        if concurrent.futures.wait([script], timeout=0.05).done:
            return None
    return datetime.datetime.fromtimestamp(int(later.read_text(encoding="utf-8")) / 1000, datetime.timezone.utc)


def run_over_days(name, beginning, found):
    """Runs the script of this name. found(node, directory) fills the school, and gives its people's ids by login."""
    if not has_browser():
        return SKIPPED
    set_clock(beginning)
    with tempfile.TemporaryDirectory() as directory, concurrent.futures.ThreadPoolExecutor() as pool:
        later = pathlib.Path(directory, "later")
        os.environ["ZHURNAL_LATER"] = str(later)
        with Node(f"{directory}/data", empty=True) as node:
            people = found(node, directory)
            with Portal(node, directory) as portal:
                script = pool.submit(run, name, directory, portal, **people)
                moment = await_later_day(script, later)
            node.stop()
        config = pathlib.Path(portal.config)
        while moment:
            set_clock(moment)
            before = f"node = 127.0.0.1:{node.port}"
            with Node(f"{directory}/data", empty=True) as node:
                text = config.read_text(encoding="utf-8").replace(before, f"node = 127.0.0.1:{node.port}")
                config.write_text(text, encoding="utf-8")
                with portal:
                    later.unlink()
                    moment = await_later_day(script, later)
                node.stop()
        return script.result()
