"""Each command that writes, against faulty nodes: an unknown outcome ends with 3 until OK or a verdict comes, and is
never called refused."""
import json
import pathlib
import sys

import grpc

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/lib"))
from fake_node import SCHOOL, Tests, fail_first, fixed64, nested, number, run, standing  # noqa: E402

Code = grpc.StatusCode
REFUSED, UNKNOWN = 1, 3
CHECK_ONLY, LEVEL_MAX, LEVEL, MEMBERS = 4, 9, 10, 13  # Fields of AppendRequest, StatusResponse and GroupStatus.
ENTRY = json.dumps({"draft": {"entryId": "AAAAAAAAAAAAAAAAAAAAAQ==", "school": SCHOOL, "events": [{"day": 20261123}]}})
WRITES = {
    "clock reset": ["clock", "reset", "--why", "a test"],
    "level raise": ["level", "raise"],
    "call Append": ["call", "Append", ENTRY],
    "import": ["import", ROOT / "deploy/school.json", "--school", SCHOOL, "--found"],
    "append": ["append", "--retry", 5, "-"],
    "member add": ["member", "add", "a4=127.0.0.1:7404", "--timeout", 5],
}


def fails(code):
    return lambda _, context: context.abort(code, "so says the node")


def judges(_, context):
    """Refuses with a verdict."""
    refused = number(1, 2) + number(2, 16) + fixed64(4, SCHOOL) + fixed64(5, 1) + nested(6, bytes(32))
    verdict = nested(1, b"type.googleapis.com/zhurnal.v1.Verdict") + nested(2, refused)
    context.set_trailing_metadata([("grpc-status-details-bin", number(1, 7) + nested(3, verdict))])
    context.abort(Code.PERMISSION_DENIED, "so says the journal")


class Outcomes(Tests):
    def _write(self, name, answer):
        """Two nodes share the function that answers writes. They refuse what is only to be checked."""
        def write(request, context):
            return (fails(Code.NOT_FOUND) if request.endswith(number(CHECK_ONLY, 1)) else answer)(request, context)

        for node in self.nodes(2):
            node.append = node.change_member = write
            node.status = lambda *_, at=node.address: standing(
                0xa1, group=number(LEVEL, 1) + nested(MEMBERS, fixed64(1, 0xa1) + nested(2, at.encode())),
                node=number(LEVEL_MAX, 2))
        return self.ctl(*WRITES[name], given=ENTRY.encode())

    def _expect(self, name, what, answer, code):
        result = self._write(name, answer)
        denies = b"not recorded" in result.stderr
        self.expect(f"{name}: {what}", result.returncode == code and not (denies and code == UNKNOWN), result)

    def a_node_that_cannot_read_its_data_leaves_the_outcome_open(self):
        self._expect("import", "DEADLINE_EXCEEDED is not a refusal", fails(Code.DEADLINE_EXCEEDED), UNKNOWN)
        for name in sorted(set(WRITES) - {"import"}):  # It would try for ten seconds.
            self._expect(name, "INTERNAL is not a refusal", fails(Code.INTERNAL), UNKNOWN)
        self._expect("append", "UNKNOWN is not a refusal", fails(Code.UNKNOWN), UNKNOWN)
        for code in (Code.DATA_LOSS, Code.CANCELLED, Code.UNKNOWN, Code.DEADLINE_EXCEEDED):
            for name in ("clock reset", "call Append"):
                self._expect(name, f"{code.name} is not a refusal", fails(code), UNKNOWN)

    def a_later_error_says_nothing_of_the_attempts_before(self):
        for name in WRITES:
            self._expect(name, "unknown, then no room", fail_first(1, fails(Code.RESOURCE_EXHAUSTED)), UNKNOWN)

    def a_verdict_ends_the_doubt(self):
        for name in sorted(set(WRITES) - {"member add"}):
            self._expect(name, "unknown, then a verdict", fail_first(1, judges), REFUSED)
        self._expect("member add", "unknown, then the leader refuses", fail_first(1, fails(Code.INVALID_ARGUMENT)),
                     REFUSED)

    def another_node_may_record_it(self):
        for name in ("clock reset", "call Append", "import", "append"):
            self._expect(name, "INTERNAL, then OK", fail_first(1, lambda *_: number(1, 5), Code.INTERNAL), 0)

    def a_first_attempt_that_is_refused_has_recorded_nothing(self):
        for name in WRITES:
            self._expect(name, "refused at once", fails(Code.PERMISSION_DENIED), REFUSED)

    def a_read_that_fails_has_no_outcome(self):
        (node,) = self.nodes(1)
        node.page = node.append = fails(Code.DATA_LOSS)
        for method, request in (("GetPage", "{}"), ("Append", '{"checkOnly": true}')):
            result = self.ctl("call", method, request)
            self.expect(f"call {method} {request}: DATA_LOSS is a failure", result.returncode == REFUSED, result)


sys.exit(run(Outcomes))
