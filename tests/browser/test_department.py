#!/usr/bin/env python3
"""The department in a real browser: its table on screen, on paper and in a workbook, and a new colleague."""
import os
import pathlib
import subprocess
import sys
import tempfile

here = pathlib.Path(__file__).resolve().parent
sys.path[:0] = [str(here.parent / "lib")]
from little_school import SKIPPED, has_browser  # noqa: E402
from many_schools import ZONE, add_schools  # noqa: E402
from paired import Browser, District, Machine  # noqa: E402
from waits import wait_for  # noqa: E402

SCHOOLS = {1: ("Школа № 10", 12, 3), 2: ("Школа № 2", 20, 1), 3: ("<b>Горная</b>", 15, None), 4: ("Хуторская", 7, 1)}
# With PICTURES=DIR the script saves what it sees, and then the district has its real size.
MORE = {n: (f"СОШ № {n + 6}", 14 + n, n % 7 + 1) for n in range(5, 41)} if os.environ.get("PICTURES") else {}


def main():
    if not has_browser():
        return SKIPPED
    home = pathlib.Path(tempfile.mkdtemp())
    district, machine = District(home / "district"), Machine(home / "a")
    assert district("setup", machine, "--portal", "journal.example").code == 0
    add_schools(district, SCHOOLS | MORE)
    code = district("department", "add", "--name", "Заречное роно", "--zone", ZONE, "--head",
                    "Корнеева Татьяна Михайловна", "-o", "json").json()["code"]
    assert district("school", "change", "--school", "1000", "--name", "Заречный район").code == 0
    wait_for(lambda: Browser(machine.portal_port, "/s/1000").ask("/health")[0] == 200)
    return subprocess.call(["node", here / "department.js", f"http://127.0.0.1:{machine.portal_port}/s/1000/", code])


if __name__ == "__main__":
    sys.exit(main())
