#!/usr/bin/env python3
"""A teacher has far more reads open than may be under way. They wait for an entry that never comes."""
import http.client
import json
import pathlib
import re
import select
import signal
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import HEAD, TEACHER, Count, Node  # noqa: E402
from ports import free_port  # noqa: E402
from test_district import metrics_of  # noqa: E402
from test_portal import Portal  # noqa: E402
from waits import wait_for  # noqa: E402

REFUSALS = 'zhurnal_portal_overload_refusals_total{kind="%s"}'


def send(browser, method, body, **headers):
    connection = http.client.HTTPConnection("127.0.0.1", browser.port, timeout=60)
    connection.request("POST", f"/api/JournalService/{method}", json.dumps(body),
                       {"Content-Type": "application/json", "Cookie": browser.cookie, **headers})
    return connection


def flood(browser, count, **headers):
    return [send(browser, "GetAccess", {"minIndex": "1000000"}, **headers) for _ in range(count)]


def first_refusal(connections):
    def refusal():
        for each in [each for each in connections if each.sock and select.select([each.sock], [], [], 0)[0]]:
            answer = each.getresponse()
            body = json.loads(answer.read())
            each.close()
            if body.get("overloaded"):
                return answer.status, answer.headers["Retry-After"], body["retryMs"], "перегружен" in body["ru"]
        return None
    return wait_for(refusal)


def main():
    count, metrics_port = Count(), free_port()
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data") as node, \
            Portal(node, directory, f"[metrics]\nlisten = 127.0.0.1:{metrics_port}\n") as portal:
        teacher, head = portal.signed_in(TEACHER, "teacher"), portal.signed_in(HEAD, "head")
        portal.process.send_signal(signal.SIGSTOP)  # So all arrive at once, however slow this test is.
        polls, screens = flood(teacher, 35, Background="1"), flood(teacher, 75)
        portal.process.send_signal(signal.SIGCONT)
        status, said = teacher.call("JournalService/Append", draft={"actor": {"role": "ROLE_SUBJECT_TEACHER"}})
        count.expect("her save passes them, and the node judges its form",
                     status == 400 and "entry_id" in said["message"], said)
        count.expect("another person's poll passes them too",
                     send(head, "GetAccess", {}, Background="1").getresponse().status == 200)
        count.expect("a poll is told to stay away for long", first_refusal(polls) == (429, "30", 30000, True))
        count.expect("a screen is told to ask again soon", first_refusal(screens) == (429, "2", 2000, True))
        numbers = metrics_of(metrics_port)
        count.expect("the metrics count both", numbers[REFUSALS % "screen"] and numbers[REFUSALS % "background"])
        count.expect("but her own excess is no failure of the portal",
                     numbers["zhurnal_portal_request_failures_total"] == 0, numbers)
        count.expect("the log says it", "overload" in pathlib.Path(portal.errors.name).read_text(encoding="utf-8"))
        waiting = flood(head, 80)
        teacher.ask("GET", "/health")  # The portal has taken the connections before this one.
        portal.process.terminate()
        count.expect("reads that wait do not keep a portal from stopping", portal.process.wait(60) == 0)
        told = re.findall(r"(\d+) reads for users' screens",
                          pathlib.Path(portal.errors.name).read_text(encoding="utf-8"))
        count.expect("the log has told of all refusals in the end", int(told[-1]) >= numbers[REFUSALS % "screen"], told)
        for each in polls + screens + waiting:
            each.close()
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
