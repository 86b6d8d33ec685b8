#!/usr/bin/env python3
"""When 30 families book the last place at once, at several portals and while the leader dies, exactly one has it, and
each is told the truth."""
import concurrent.futures
import contextlib
import pathlib
import signal
import sys
import tempfile
import threading
import uuid

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import CLASS, FIRST_DAY, SECOND_PUPIL, TEACHER, WAIT_S  # noqa: E402
from alone import Count, append_surely, call, day_in, journal_pb2, school_pb2  # noqa: E402
from cluster import agree, await_leader, found, wait_for  # noqa: E402
from test_portal import PASSWORD, Browser, Portal  # noqa: E402
from waits import watch_for  # noqa: E402

CHILD_OF = {100 + number: 200 + number for number in range(30)}  # By guardian.
TRY_AGAIN = (429, 503, 504)
ACCEPTED = (200, None, None)
FULL = (409, "RULE_CHOICE_FULL", "Ответ на вопрос: мест больше нет: выберите другой вариант")
count = Count()


def enrol_families(node):
    request = node.persons([*CHILD_OF, *CHILD_OF.values()])
    for guardian, pupil in CHILD_OF.items():
        request.draft.events.add(day=FIRST_DAY, pupil_enrolled=dict(pupil=pupil, class_id=CLASS))
        request.draft.events.add(day=FIRST_DAY, guardian_linked=dict(guardian=guardian, pupil=pupil, guardian_kind=1))
    append_surely(node.channel("frontend"), request)


def sign_in(portal, person):
    """It begins again with a new code if an election comes between its steps."""
    def once():
        browser = Browser(portal.port, f"127.0.0.{person}")
        browser.sign_in(f"user{person}", portal.code(person, f"user{person}"))
        return browser.ask("POST", "/api/session/password", {"password": PASSWORD})[0] == 200 and browser
    return wait_for(once)


def ask_class(node):
    """Of two places, the teacher gives one away herself. Returns the id of the question's entry."""
    question, answer = (node.request(TEACHER, school_pb2.ROLE_SUBJECT_TEACHER) for _ in range(2))
    question.draft.events.add(day=day_in(0), message_sent=dict(
        class_id=CLASS, text_part=1, choices=[dict(text_part=2, places=2)], answer_by_day=day_in(7)))
    for text in "Кто поедет в музей?", "Поедем":
        question.personal.add(subject=TEACHER, text=text, basis="BASIS_LAW")
    answer.draft.events.add(day=day_in(0), choice_made=dict(
        ref=dict(entry_id=question.draft.entry_id, event=1), pupil=SECOND_PUPIL, choice=1))
    for request in question, answer:
        append_surely(node.channel("frontend"), request)
    return uuid.UUID(bytes=question.draft.entry_id)


def book(browser, guardian, question):
    """Sends the same entry until the answer is final, as a page does."""
    def once():
        status, answer = browser.call("JournalService/Append", draft=draft)
        return status not in TRY_AGAIN and (status, answer.get("rule"), answer.get("ru"))
    made = {"ref": {"entryId": str(question), "event": 1}, "pupil": str(CHILD_OF[guardian]), "choice": 1}
    draft = {"entryId": str(uuid.uuid5(question, str(guardian))), "actor": {"role": "ROLE_GUARDIAN"},
             "events": [{"day": day_in(0), "choiceMade": made}]}
    return wait_for(once)


def race(nodes, browsers, question, answers_before_kill):
    """Returns what each family is told. For a kill before any answer, the followers stand still until then. So the
    leader dies with bookings in its log whose fate nobody knows."""
    leader, start = await_leader(nodes), threading.Barrier(len(browsers) + 1)
    stopped = [node for node in nodes if node is not leader and answers_before_kill == 0]
    last_index = leader.last_index()

    def family(guardian):
        start.wait(WAIT_S)
        return book(browsers[guardian], guardian, question)
    with concurrent.futures.ThreadPoolExecutor(len(browsers)) as pool:
        bookings = {guardian: pool.submit(family, guardian) for guardian in browsers}
        for node in stopped:
            node.process.send_signal(signal.SIGSTOP)
        start.wait(WAIT_S)
        if stopped:
            watch_for(lambda: leader.last_index() > last_index + 1, 3)  # A leader that is alone may resign first.
        for _ in zip(range(answers_before_kill), concurrent.futures.as_completed(bookings.values())):
            pass
        leader.kill()
        waiting = sum(not booking.done() for booking in bookings.values())
        print(f"the leader is killed while {waiting} families wait")
        if stopped:
            count.expect("no family is told anything without a majority", waiting == len(browsers))
        for node in stopped:
            node.process.send_signal(signal.SIGCONT)
        told = {guardian: booking.result() for guardian, booking in bookings.items()}
    leader.start()
    return told


def shown(channel, school, person, role, question):
    """The places that are left, and the answers that this person sees."""
    request = journal_pb2.ListMessagesRequest(school=school, actor=dict(person=person, role=role), with_persons=True)
    answer = wait_for(lambda: call(channel, "/zhurnal.v1.JournalService/ListMessages", request))
    seen, = (message.question for message in journal_pb2.ListMessagesResponse.FromString(answer).messages
             if message.ref.entry_id == question.bytes)
    return seen.choices[0].places_left, {pupil.pupil: pupil.choice for pupil in seen.pupils}


def one_round(nodes, browsers, answers_before_kill):
    question = ask_class(await_leader(nodes))
    told = race(nodes, browsers, question, answers_before_kill)
    answers = list(told.values())
    count.expect("one family is told that it has the place, and all others that none is left",
                 (answers.count(ACCEPTED), answers.count(FULL)) == (1, len(told) - 1), set(answers))
    count.expect("a family that has lost this answer gets the same one again",
                 told == {guardian: book(browser, guardian, question) for guardian, browser in browsers.items()})
    wait_for(lambda: agree(nodes))
    choices = {CHILD_OF[guardian]: int(answer == ACCEPTED) for guardian, answer in told.items()}
    for node in nodes:
        channel = node.channel("frontend")
        wrong = [guardian for guardian, pupil in CHILD_OF.items()
                 if shown(channel, node.school, guardian, "ROLE_GUARDIAN", question) != (0, {pupil: choices[pupil]})]
        count.expect(f"{node.id} shows each family what it was told, and no other family's answer", not wrong, *wrong)
        left, seen = shown(channel, node.school, TEACHER, "ROLE_SUBJECT_TEACHER", question)
        count.expect("  and the same to the author",
                     left == 0 and seen.items() >= {**choices, SECOND_PUPIL: 1}.items() and sum(seen.values()) == 2)


def main():
    with tempfile.TemporaryDirectory() as directory, contextlib.ExitStack() as stack:
        nodes = found(pathlib.Path(directory))
        for node in nodes:
            stack.push(node)
        await_leader(nodes).found_school()
        enrol_families(await_leader(nodes))
        wait_for(lambda: agree(nodes))
        portals = [stack.enter_context(Portal(node, directory, others=[each for each in nodes if each is not node]))
                   for node in nodes]
        browsers = {guardian: sign_in(portals[guardian % len(portals)], guardian) for guardian in CHILD_OF}
        for answers_before_kill in 1, 0, 5, 0:
            one_round(nodes, browsers, answers_before_kill)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
