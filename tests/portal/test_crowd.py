#!/usr/bin/env python3
"""Who goes first in a crowd. While the order is tested, the clocks of portal and node stand still."""
import contextlib
import http.client
import itertools
import json
import os
import pathlib
import signal
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import CLASS, DEPUTY, FIRST_DAY, HEAD, PUPIL, SECRETARY, TEACHER, Count, Node, append  # noqa: E402
from google.protobuf import json_format  # noqa: E402
from passwords import use_real_password_cost  # noqa: E402
from ports import free_port  # noqa: E402
from preloads import preload  # noqa: E402
from test_district import metrics_of  # noqa: E402
from test_overload import send  # noqa: E402
from test_portal import PASSWORD, Browser, Portal  # noqa: E402
from waits import wait_for  # noqa: E402

NEVER = {"minIndex": "1000000"}
READS_OF_SCREEN = 16  # READ_PRIORITY_OF_SCREEN
PLACES_OF_ADDRESS = 16  # Half of HASHES_OF_STRANGERS.
count = Count()


@contextlib.contextmanager
def stopped(portal):
    """All that is sent meanwhile arrives at once."""
    portal.process.send_signal(signal.SIGSTOP)
    try:
        yield
    finally:
        portal.process.send_signal(signal.SIGCONT)


def save_of(node):
    request = node.mark(5)
    request.draft.school = request.draft.actor.person = 0
    return json_format.MessageToDict(request)


def use_up_priority(browser, login):
    """A sign-in gives the whole priority anew, whatever time has passed since the last one."""
    assert browser.sign_in(login, PASSWORD)[0] == 200
    for _ in range(READS_OF_SCREEN):
        assert browser.call("JournalService/GetAccess")[0] == 200


def order_of_reads(node, portal, metrics_port, still):
    """Reads that never end fill all places but one. If a read in the wrong order took that one, no other would end."""
    def waiting():
        Browser(portal.port).ask("GET", "/api/school")  # The portal has then taken all that was sent before.
        return metrics_of(metrics_port)["zhurnal_portal_reads_waiting"]

    teacher = portal.signed_in(TEACHER, "teacher")
    others = [portal.signed_in(person, f"person{person}") for person in (HEAD, DEPUTY, SECRETARY, PUPIL)]
    newcomer = portal.signed_in(PUPIL + 1, "newcomer")
    still.touch()
    use_up_priority(teacher, "teacher")
    use_up_priority(newcomer, "newcomer")
    use_up_priority(others[0], f"person{HEAD}")
    assert others[0].call("JournalService/GetAccess")[0] == 200  # Her screen begins.
    gate = node.last_index() + 10
    held = [send(others[1], "GetAccess", {"minIndex": gate})]
    for browser in itertools.islice(itertools.cycle(others), 400):
        held.append(send(browser, "GetAccess", NEVER))
        if waiting():
            break
    held.pop().close()
    held.append(send(newcomer, "GetAccess", NEVER))
    of_screen = send(others[0], "GetAccess", {})
    count.expect("a save does not wait, although it calls itself background",
                 send(teacher, "Append", save_of(node), Background="1").getresponse().status == 200)
    after_save = send(teacher, "GetAccess", {})
    assert waiting() == 4
    while node.last_index() < gate:
        append(node.channel("frontend"), node.mark(4))
    count.expect("the read after a save passes a new screen", after_save.getresponse().status == 200)
    count.expect("so does a screen that has begun, and no read begins for the caller who has left",
                 of_screen.getresponse().status == 200)
    still.unlink()
    for each in held:
        each.close()
    return teacher


def callers_who_leave(node, portal, teacher):
    before = node.last_index()
    with stopped(portal):
        send(teacher, "Append", save_of(node)).close()
    count.expect("a save is finished, although its caller has left", wait_for(lambda: node.last_index() > before))
    with stopped(portal):
        leaving = http.client.HTTPConnection("127.0.0.1", portal.port)
        leaving.request("DELETE", "/api/session", headers={"Cookie": teacher.cookie})
        leaving.close()
    count.expect("so is a sign-out", wait_for(lambda: teacher.call("JournalService/GetAccess")[0] == 401))


def begin_sign_in(portal, address, pupil, code):
    connection = http.client.HTTPConnection("127.0.0.1", portal.port, timeout=120, source_address=(address, 0))
    connection.request("POST", "/api/session", json.dumps({"login": f"pupil{pupil}", "password": code}),
                       {"Content-Type": "application/json"})
    return connection


def is_refused_as_busy(connection):
    answer = connection.getresponse()
    body = json.loads(answer.read())
    assert answer.status == 200 or body["overloaded"], body
    return answer.status != 200


def first_of_september(node, portal, metrics_port):
    pupils = range(1000, 1000 + 3 * PLACES_OF_ADDRESS)
    at_home = pupils[::4]
    enrolled = node.persons(pupils)
    for pupil in pupils:
        enrolled.draft.events.add(day=FIRST_DAY, pupil_enrolled=dict(pupil=pupil, class_id=CLASS))
    append(node.channel("frontend"), enrolled)
    codes = {pupil: portal.code(pupil, f"pupil{pupil}") for pupil in pupils}
    with stopped(portal):
        asked = {pupil: begin_sign_in(portal, "127.0.0.3" if pupil in at_home else "127.0.0.2", pupil, codes[pupil])
                 for pupil in pupils}
    count.expect("a school's address leaves turns to families at home",
                 not any(is_refused_as_busy(asked.pop(pupil)) for pupil in at_home))
    refusals = 0
    for _ in range(3):
        refused = [pupil for pupil, connection in asked.items() if is_refused_as_busy(connection)]
        refusals += len(refused)
        asked = {pupil: begin_sign_in(portal, "127.0.0.2", pupil, codes[pupil]) for pupil in refused}
    count.expect("the whole school gets in when it asks again", not asked, list(asked))
    count.expect("the portal counts the refusals",
                 0 < refusals == metrics_of(metrics_port)["zhurnal_portal_hash_refusals_total"], refusals)


def main():
    metrics_port = free_port()
    metrics = f"[metrics]\nlisten = 127.0.0.1:{metrics_port}\n"
    with tempfile.TemporaryDirectory() as directory:
        still = pathlib.Path(directory, "still")
        os.environ.update(LD_PRELOAD=preload("still_clock.so"), STILL_CLOCK=str(still),
                          ASAN_OPTIONS="verify_asan_link_order=0")
        with Node(f"{directory}/data") as node:
            with Portal(node, directory, metrics) as portal:
                callers_who_leave(node, portal, order_of_reads(node, portal, metrics_port, still))
                count.expect("the portal exports the CPU time of its loop",
                             metrics_of(metrics_port)["zhurnal_portal_loop_cpu_seconds_total"] > 0)
            use_real_password_cost()
            with Portal(node, directory, metrics) as portal:
                first_of_september(node, portal, metrics_port)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
