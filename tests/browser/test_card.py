#!/usr/bin/env python3
"""A head prints cards and switches the protection on, and a teacher signs in by hers, in a real browser."""
import pathlib
import sys
import tempfile

from little_school import SKIPPED, has_browser, here  # First: it finds the others.
from alone import FIRST_DAY, HEAD, SECRETARY, TEACHER, append_surely, entry_pb2, school_pb2
from cluster import agree, await_leader, found, wait_for
from portals import PASSWORD, District
from three_portals import SCHOOL, browse


def name_head(school):
    request = school.request(SECRETARY, school_pb2.ROLE_SECRETARY)
    for text in ("Исаева", "Малика"):
        request.personal.add(subject=HEAD, basis=entry_pb2.BASIS_LAW, text=text)
    registered = request.draft.events.add(day=FIRST_DAY).person_registered
    registered.person, registered.surname_part, registered.given_name_part = HEAD, 1, 2
    append_surely(school.channel("frontend"), request)


def main():
    if not has_browser():
        return SKIPPED
    with tempfile.TemporaryDirectory() as directory:
        nodes = found(pathlib.Path(directory))
        await_leader(nodes)
        district = District(pathlib.Path(directory), nodes)
        name_head(district.found_school(SCHOOL, "Школа № 77"))
        with nodes[0], nodes[1], nodes[2], district.own_portal("front", SCHOOL) as portal:
            def kill_two():
                wait_for(lambda: agree(nodes))
                for node in nodes[1:]:
                    node.kill()
                wait_for(lambda: portal.health()[0] == 503)

            def start_two():
                for node in nodes[1:]:
                    node.start()
                portal.await_health()

            for person, login in ((HEAD, "head"), (TEACHER, "teacher")):
                portal.give_password(SCHOOL, person, login)
            plan = {"address": f"http://127.0.0.1:{portal.port}/", "password": PASSWORD}
            deeds = {"kill": kill_two, "start": start_two, "code": lambda: portal.code(SCHOOL, TEACHER, "teacher")}
            return browse(here / "card.js", plan, deeds)


if __name__ == "__main__":
    sys.exit(main())
