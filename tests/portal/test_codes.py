#!/usr/bin/env python3
"""The office sees who has a valid code, and a portal with too many hashes tells it to ask again."""
import http.client
import json
import pathlib
import signal
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import FIRST_DAY, HEAD, PUPIL, SECOND_PUPIL, SECRETARY, TEACHER, Count, Node  # noqa: E402
from alone import append_surely, day_in, school_pb2  # noqa: E402
from passwords import use_real_password_cost  # noqa: E402
from test_portal import PASSWORD, Browser, Portal  # noqa: E402

DAY_MS = 24 * 3600 * 1000
CODES_OF_A_PERSON = 5  # At the same time.
HASHES_OF_AN_ADDRESS = 32


def account(browser, person, index=0):
    """hasPassword, hasCode and codeExpiresMs, as ListPersons gives them."""
    _, answer = browser.call("JournalService/ListPersons", minIndex=index)
    found = next(each for each in answer["persons"] if each["person"] == str(person))
    return found.get("hasPassword", False), found.get("hasCode", False), int(found.get("codeExpiresMs", 0))


def give(browser, person, login):
    status, given = browser.ask("POST", "/api/codes", {"person": str(person), "login": login})
    assert status == 200, given
    return given


def record(node, **event):
    request = node.request(HEAD, school_pb2.ROLE_HEAD)
    request.draft.events.add(day=FIRST_DAY, **event)
    if "credential_set" in event:
        request.personal.add(subject=event["credential_set"]["person"], basis="BASIS_SERVICE", text="sealed")
    append_surely(node.channel("frontend"), request)
    return node.last_index()


def seeing_codes(count, node, portal):
    secretary, teacher = portal.signed_in(SECRETARY, "secretary"), portal.signed_in(TEACHER, "teacher")
    count.expect("at first a pupil has nothing", account(secretary, PUPIL) == (False, False, 0))
    given = give(secretary, PUPIL, "pupil")
    count.expect("the answer names the code's entry", int(given["index"]) == node.last_index(), given)
    has_password, has_code, expires_ms = account(secretary, PUPIL, given["index"])
    count.expect("the office sees the code, and that it has 30 days",
                 (has_password, has_code, round((expires_ms - time.time() * 1000) / DAY_MS)) == (False, True, 30))
    count.expect("a teacher does not", account(teacher, PUPIL, given["index"]) == (False, False, 0))
    pupil = Browser(portal.port)
    pupil.sign_in("pupil", given["code"])
    pupil.ask("POST", "/api/session/password", {"password": PASSWORD})
    count.expect("a password ends the code", account(secretary, PUPIL, node.last_index()) == (True, False, 0))

    portal.code(SECOND_PUPIL, "second")
    count.expect("the administrator's code has no end",
                 account(secretary, SECOND_PUPIL, node.last_index()) == (False, True, 0))
    index = record(node, credential_set={"person": SECOND_PUPIL, "login_hmac": bytes(32), "secret_part": 1,
                                         "one_time": True, "expires_ms": int(time.time() * 1000) - DAY_MS})
    count.expect("an expired code is none", account(secretary, SECOND_PUPIL, index) == (False, False, 0))
    give(secretary, TEACHER, "teacher")
    index = record(node, role_granted={"person": TEACHER, "role": "ROLE_DEPUTY", "from_day": day_in(10)})
    count.expect("nor is the secretary's code of a future deputy",
                 account(secretary, TEACHER, index) == (False, False, 0))


def full_of_hashes(count, node, portal):
    """Several people at one address ask at once, each within his own limit."""
    people = range(100, 100 + 2 * HASHES_OF_AN_ADDRESS // CODES_OF_A_PERSON)
    for person in people:
        record(node, person_registered={"person": person})
        record(node, role_granted={"person": person, "role": "ROLE_SECRETARY", "from_day": FIRST_DAY})
    browsers, waiting = [portal.signed_in(person, f"secretary {person}") for person in people], []
    before = node.last_index()
    portal.process.send_signal(signal.SIGSTOP)  # So all arrive at once, however slow this test is.
    for browser in browsers * CODES_OF_A_PERSON:
        waiting.append(http.client.HTTPConnection("127.0.0.1", portal.port, timeout=120))
        waiting[-1].request("POST", "/api/codes", json.dumps({"person": str(PUPIL), "login": "pupil"}),
                            {"Content-Type": "application/json", "Cookie": browser.cookie})
    portal.process.send_signal(signal.SIGCONT)
    answers = [connection.getresponse() for connection in waiting]
    answers = [(answer.status, json.loads(answer.read())) for answer in answers]
    for connection in waiting:
        connection.close()
    refused = [(status, body) for status, body in answers if status != 200]
    count.expect("beyond the places of hashes, a code is refused as overloaded, with the time to wait",
                 refused and all(status == 429 and body["overloaded"] and body["retryMs"] for status, body in refused),
                 refused[:1])
    count.expect("and nothing is recorded for it", node.last_index() - before == len(answers) - len(refused))
    count.expect("afterwards codes are given again", "code" in give(browsers[0], PUPIL, "pupil"))


def main():
    use_real_password_cost()
    count = Count()
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data") as node, \
            Portal(node, directory) as portal:
        seeing_codes(count, node, portal)
        full_of_hashes(count, node, portal)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
