#!/usr/bin/env python3
"""Three portals serve one name, and each is lost in turn while people work in a real browser."""
import json
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

from little_school import SKIPPED, has_browser, here  # First: it finds the others.
from alone import append_surely
from cluster import await_leader, found
from portals import District
from restores import start_alone
from three_portals import SCHOOL, browse, three_portals
from witnesses import forge


def main():
    if not has_browser():
        return SKIPPED
    with tempfile.TemporaryDirectory() as directory:
        (node,) = found(pathlib.Path(directory), ids=("a1",))
        with await_leader([node]):
            district = District(pathlib.Path(directory), [node])
            school = district.found_school(SCHOOL, "Школа")

            def mark():
                return append_surely(school.channel("frontend"), school.mark(3)).index

            def marks_of(lesson):
                """Refused entries count too."""
                log = subprocess.check_output(["zhurnalctl", "--endpoint", f"127.0.0.1:{node.port}", "--tls", node.tls,
                                               "--as", "auditor", "replay", "-o", "json"])
                drafts = (json.loads(line)["draft"] or {} for line in log.splitlines())
                events = (event for draft in drafts for event in draft.get("events", []))
                return sum(event.get("markSet", {}).get("lesson") == lesson for event in events)

            def forge_unseen_by(*machines):
                node.stop()
                forge("mark", 1, "--data", node.data)
                for machine in machines:
                    portals[machine].stop()
                    shutil.rmtree(portals[machine].directory / "orders.seen")
                start_alone(node)
                for machine, portal in portals.items():
                    (portal.start() if machine in machines else portal).await_health(f"/s/{SCHOOL}")

            def set_sub_names(state):
                """Of the first portal."""
                portal = portals["a"]
                portal.more = re.sub(r"(?m)^#?(?=\w*sub_name)", "" if state == "on" else "#", portal.more)
                assert "were read again" in portal.reload()

            mark()
            deeds = {"mark": mark, "count": marks_of, "forge": forge_unseen_by, "sub-names": set_sub_names}
            with three_portals(district) as (portals, plan):
                return browse(here / "turn.js", plan, deeds)


if __name__ == "__main__":
    sys.exit(main())
