#!/usr/bin/env python3
"""A portal goes on after a restore without a restart, and never calls a write refused that may have been recorded."""
import http.client
import json
import pathlib
import sys
import tempfile
import uuid

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import APPEND, YEAR_BEGINS, TEACHER, WAIT_S, Count, append, call  # noqa: E402
from alone import journal_pb2  # noqa: E402
from cluster import await_leader, found, wait_for  # noqa: E402
from post_office import MailServer  # noqa: E402
from restores import restore, save  # noqa: E402
from relay import stand_in  # noqa: E402
from test_notices import ADDRESS, EMAIL, is_taken_over, settings, subscribe, todays_mark  # noqa: E402
from test_portal import GUARDIAN, PASSWORD, Browser, Portal, register_guardian  # noqa: E402

Code = grpc.StatusCode
count = Count()


def mark(node, number):
    return append(node.channel("frontend"), todays_mark(node, number)).index


def first_line(browser, **request):
    connection = http.client.HTTPConnection("127.0.0.1", browser.port, timeout=WAIT_S)
    connection.request("POST", "/api/JournalService/WatchChanges", json.dumps(request),
                       {"Content-Type": "application/json", "Cookie": browser.cookie})
    line = connection.getresponse().readline()
    connection.close()
    return json.loads(line) if line.strip() else None


def marks_in(mail):
    return [number for message in mail.messages for number in range(2, 6) if f"отметка {number}" in message.text]


def subscribed(node, portal, mail):
    parent = portal.signed_in(GUARDIAN, "parent")
    wait_for(lambda: is_taken_over(node, 1))
    subscribe(parent, EMAIL, ADDRESS, lambda: mail.wait_for(1) and mail.messages.pop().text)


def across_a_restore(node, portal, mail, here):
    teacher = portal.signed_in(TEACHER, "teacher")
    mail.answer = lambda command, _: "451 not now" if command == "END" else None
    kept = mark(node, 5)
    wait_for(lambda: is_taken_over(node, kept))
    backup = save(node, here / "backup")
    lost = [mark(node, 2) for _ in range(12)][-1]
    wait_for(lambda: is_taken_over(node, lost))
    teacher.call("JournalService/GetAccess")
    epoch = teacher.headers["Epoch"]
    count.expect("answers and changes name the epoch",
                 epoch == first_line(teacher, afterIndex=str(kept - 1), epoch=epoch)["epoch"] == "1", epoch)

    def question():
        return teacher.ask("POST", "/api/changes", {"afterIndex": str(lost), "epoch": epoch})[1].get("changed")
    count.expect("a page that asks is told of nothing", question() is False)

    report = restore(node, backup)
    wait_for(lambda: teacher.call("JournalService/GetAccess") and teacher.headers["Epoch"] != epoch)
    status, answer = teacher.ask("POST", "/api/JournalService/GetAccess", {"minIndex": str(lost)}, {"Epoch": epoch})
    count.expect("a read does not wait for an index of the old epoch, and is told the new one",
                 status == 200 and int(answer["index"]) < lost and teacher.headers["Epoch"] == report["epoch"], answer)
    told = wait_for(lambda: first_line(teacher, afterIndex=str(lost), epoch=epoch))
    count.expect("a watch is told up to where it is right",
                 told == {"epochChanged": {"epoch": report["epoch"], "certainIndex": str(report["records"])}}, told)
    count.expect("and a page that asks reads anew", wait_for(question))

    mail.answer = lambda *_: None
    new = mark(node, 4)
    count.expect("a new mark below the old index is announced", new < lost and wait_for(lambda: 4 in marks_in(mail)))
    wait_for(lambda: not any((here / "spool").iterdir()))
    count.expect("and of those that waited, only the one that is still there", sorted(marks_in(mail)) == [4, 5],
                 marks_in(mail))


def same_index_again(node, mail, here):
    """A mail program shows only one of two messages with the same Message-ID."""
    def announced(number):
        mail.messages.clear()
        index = mark(node, number)
        wait_for(lambda: number in marks_in(mail) and not any((here / "spool").iterdir()))
        return index, mail.messages[0]["Message-ID"]

    backup = save(node, here / "second-backup")
    restore(node, backup)
    first = announced(2)
    restore(node, backup)
    second = announced(5)
    count.expect("another mark at the same index has another Message-ID",
                 first[0] == second[0] and first[1] != second[1], (first, second))


def is_sign_in(request):
    """The portal records a sign-in after it has answered, so this entry comes at any time."""
    return journal_pb2.AppendRequest.FromString(request).draft.events[0].HasField("session_begun")


class Unsure(grpc.GenericRpcHandler):
    """Passes calls on to a node. For each code in `faults` one Append ends with it, and the first is recorded."""

    def __init__(self, node):
        self.node, self.faults, self.records = node.channel("frontend"), [], False
        self.data, self.school, self.tls = node.data, node.school, node.tls
        tls = node.data / "tls"
        self.server = stand_in(8, self)
        self.port = self.server.add_secure_port("127.0.0.1:0", grpc.ssl_server_credentials(
            [((tls / "node.key").read_bytes(), (tls / "node.pem").read_bytes())]))
        self.server.start()

    def fail(self, *faults):
        self.faults, self.records = list(faults), True

    def service(self, handler_call_details):
        return grpc.unary_unary_rpc_method_handler(lambda *each: self.answer(handler_call_details.method, *each))

    def answer(self, method, request, context):
        if method == APPEND and self.faults and not is_sign_in(request):
            if self.records:
                call(self.node, method, request)
            self.records = False
            context.abort(self.faults.pop(0), "so says the node")
        try:
            return call(self.node, method, request)
        except grpc.RpcError as error:
            context.set_trailing_metadata(error.trailing_metadata())
            return context.abort(error.code(), error.details())


def unknown_outcomes(node, mail, here):
    unsure = Unsure(node)
    with Portal(unsure, here, others=[unsure]) as portal:
        teacher = portal.signed_in(TEACHER, "teacher")
        unsure.fail(Code.UNAVAILABLE, Code.RESOURCE_EXHAUSTED, Code.PERMISSION_DENIED)
        status, answer = teacher.ask("POST", "/api/session/password", {"old": PASSWORD, "password": PASSWORD + "!"})
        count.expect("a new password is sent until its outcome is known", status == 200
                     and Browser(portal.port).sign_in("teacher", PASSWORD + "!")[0] == 200, answer)
        unsure.fail(Code.INTERNAL, Code.PERMISSION_DENIED)
        status, answer = teacher.call("JournalService/Append", draft={
            "entryId": str(uuid.uuid4()), "actor": {"role": "ROLE_SUBJECT_TEACHER"},
            "events": [{"day": YEAR_BEGINS, "lessonHeld": {"lesson": "99", "page": "3", "slot": 1}}]})
        count.expect("an entry that one node may have recorded is not refused by the next",
                     (status, answer["code"]) == (503, 14) and "Неизвестно" in answer["ru"], answer)
    with Portal(unsure, here, settings(here / "spool", mail)):
        unsure.fail(Code.UNAVAILABLE, Code.PERMISSION_DENIED)
        mark(node, 3)
        count.expect("notices that may have been taken over are not given up", wait_for(lambda: 3 in marks_in(mail)))
    unsure.server.stop(None)


def main():
    mail = MailServer()
    with tempfile.TemporaryDirectory() as here:
        here = pathlib.Path(here)
        (node,) = found(here, ids=("a1",))
        with node:
            await_leader([node]).found_school()
            register_guardian(node)
            with Portal(node, here, settings(here / "spool", mail)) as portal:
                subscribed(node, portal, mail)
                across_a_restore(node, portal, mail, here)
                same_index_again(node, mail, here)
            unknown_outcomes(node, mail, here)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
