"""Measures `zhurnalctl verify` without the comparison, with its sample, and with everything, in one run.

    verify.py FOLDER [SCHOOLS]

One node gets a year of a district: 40 schools have 1.2 million entries. FOLDER keeps it for later runs. Finds the
programs in PATH, and needs room in TMPDIR."""
import json
import pathlib
import resource
import shutil
import subprocess
import sys
import time

from districts import LAST_DAY, REBUILD_S, District


def own_cpu_s():
    return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])


def measure(district, scope):
    """Returns the seconds, those of the auditor's and of the node's CPU, and the report."""
    began, own, node = time.monotonic(), own_cpu_s(), district.node.cpu_us()
    done = subprocess.run(["zhurnalctl", "--endpoint", f"127.0.0.1:{district.node.port}", "--tls", district.tls, "--as",
                           "auditor", "verify", "--compare", scope, "--seed", "1", "-o", "json"],
                          check=True, stdout=subprocess.PIPE)
    report = json.loads(done.stdout)
    assert scope == "none" or report["comparison"]["complete"], report["comparison"]
    return time.monotonic() - began, own_cpu_s() - own, (district.node.cpu_us() - node) / 1e6, report


def drop_older_tables(home):
    """A node renews the tables of reports that another build has filled. That work would run beside the benchmark."""
    built_s = pathlib.Path(shutil.which("zhurnald")).stat().st_mtime
    if any(made.stat().st_mtime < built_s for made in home.glob("*/views/*/reports-*-made")):
        for table in home.glob("*/views/*/reports-*"):
            table.unlink()


def main():
    home = pathlib.Path(sys.argv[1]).resolve()
    drop_older_tables(home)
    with District(home, 1, *map(int, sys.argv[2:])) as district:
        for school in district.schools:  # A node that has run for a night has these tables.
            district.control("auditor", "--timeout", REBUILD_S, "report", "--school", school.id, "absent",
                             f"day={LAST_DAY}")
        print("| `--compare` | Rows | Time | Ratio | CPU of the auditor | CPU of the node |")
        print("|---|---|---|---|---|---|")
        plain = None
        for scope in ("none", "sample", "all"):
            seconds, own, node, report = measure(district, scope)
            plain = plain or seconds
            rows = sum(each["rows"] for each in report["comparison"].get("nodes", []))
            print(f"| `{scope}` | {rows:,} | {seconds:.1f} s | **{seconds / plain:.1f}** | {own:.1f} s | "
                  f"{node:.1f} s |", flush=True)
        print(f"\n{report['records']:,} entries of {len(district.schools)} schools, on one node")


main()
