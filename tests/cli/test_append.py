"""zhurnalctl append against faulty nodes: when it sends an entry again, and how it ends."""
import collections
import pathlib
import signal
import subprocess
import sys
import threading
import time

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from fake_node import REQUEST_A, SCHOOL, WAIT_S, Tests, delimited, fail_first, number, request, run
from waits import wait_for


class Append(Tests):
    def what_gets_no_answer_is_sent_again(self):
        first, second = self.nodes(2)
        first.append = fail_first(1, first.append)
        second.append = fail_first(1, second.append)
        result = self.ctl("append", "--delimited", given=delimited(request("a")))
        self.expect("append: after UNAVAILABLE it calls the next endpoint, then the first again",
                    result.returncode == 0 and len(first.asked) == 2 and len(second.asked) == 1,
                    result)
        self.expect("append: it sends the same bytes each time", {*first.asked, *second.asked} == {request("a")})

    def entries_are_listed_and_counted(self):
        (node,) = self.nodes(1)
        indexes = iter(range(5, 100))
        node.append = lambda *_: number(1, next(indexes))
        listed = self.here / "acknowledged"
        result = self.ctl("append", "--delimited", "--acknowledged", listed,
                          given=delimited(request("a"), request("b")))
        lines = [f"{SCHOOL} {name.rjust(16).encode().hex()} {index}\n"
                 for name, index in (("a", 5), ("b", 6))]
        self.expect("append: --acknowledged lists the recorded entries", listed.read_text() == "".join(lines), result)
        self.expect("append: the summary counts them", b"2 recorded, 0 refused, 0 without an answer" in result.stdout,
                    result)
        self.expect("append: they are sent in their order", node.asked == [request("a"), request("b")])

    def many_are_in_flight(self):
        (node,) = self.nodes(1)
        result = self.ctl("append", "--delimited", "--in-flight", 8,
                          given=delimited(*(request(str(i)) for i in range(200))))
        self.expect("append --in-flight: each entry is sent once",
                    result.returncode == 0 and sorted(node.asked) ==
                    sorted(request(str(i)) for i in range(200)), result)

    def later_entries_wait_for_one_that_is_sent_again(self):
        """They may refer to it."""
        (node,) = self.nodes(1)
        answer, failing = node.append, fail_first(3, node.append)
        node.append = lambda each, context: (failing if each == REQUEST_A else answer)(each, context)
        later = [request(str(i)) for i in range(100)]
        result = self.ctl("append", "--delimited", "--in-flight", 2, given=delimited(REQUEST_A, *later))
        sent = [number for number, each in enumerate(node.asked) if each == REQUEST_A]
        self.expect("append --in-flight: later entries wait for one that is sent again",
                    result.returncode == 0 and len(sent) == 4 and sent[-1] - sent[1] <= 3, (sent, result))

    def what_is_sent_again_keeps_its_order(self):
        """An entry may refer to the one before it."""
        (node,) = self.nodes(1)
        entries = [request(str(i)) for i in range(8)]
        asked, recorded = collections.Counter(), []

        def answer(each, context):
            asked[each] += 1
            if asked[each] <= (3 if each == entries[0] else 1):
                context.abort(grpc.StatusCode.UNAVAILABLE, "outcome unknown")
            recorded.append(each)
            return number(1, 5)
        node.append = answer
        result = self.ctl("append", "--delimited", "--in-flight", 8, given=delimited(*entries))
        self.expect("append --in-flight: entries that are sent again keep their order",
                    result.returncode == 0 and recorded == entries, (recorded, result))

    def a_rate_is_kept(self):
        self.nodes(1)
        begun = time.monotonic()
        result = self.ctl("append", "--delimited", "--rate", 20, "--in-flight", 4,
                          given=delimited(*(request(str(i)) for i in range(10))))
        self.expect("append --rate: the rate is kept", result.returncode == 0 and time.monotonic() - begun > 0.4,
                    result)

    def _interrupted(self, node, sent, sure):
        """Interrupts append when sure() is true, while its source is still open. Returns its exit code, its
        messages and how many entries were recorded."""
        listed = self.here / "interrupted"
        listed.unlink(missing_ok=True)
        command = ["zhurnalctl", "--endpoint", node.address, "--tls", self.tls, "append",
                   "--delimited", "--acknowledged", listed]
        with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                              stderr=subprocess.PIPE) as process:
            process.stdin.write(sent)
            process.stdin.flush()
            wait_for(lambda: sure(listed))
            process.send_signal(signal.SIGINT)
            self.signalled.set()
            code = process.wait(WAIT_S)
            return code, process.stderr.read(), len(listed.read_text().splitlines())

    def ctrl_c_ends_in_order(self):
        (node,) = self.nodes(1)
        answer = node.append
        self.signalled = threading.Event()
        node.append = lambda *call: (wait_for(self.signalled.is_set), answer(*call))[1]
        result = self._interrupted(node, delimited(request("a"), request("b")),
                                   lambda listed: len(node.asked) == 1)
        self.expect("Ctrl-C: append waits for the entry that it sent, and sends no more",
                    result[0] == 1 and result[2] == 1 and node.asked == [request("a")]
                    and b"stopped after entry 1 of" in result[1], result)
        node.append = answer
        result = self._interrupted(node, delimited(request("a")),
                                   lambda listed: listed.exists() and listed.read_text())
        self.expect("Ctrl-C: append does not wait for its source", result[0] == 1 and result[2] == 1, result)

    def a_refusal_is_not_sent_again(self):
        (node,) = self.nodes(1)
        node.append = fail_first(
            1, node.append, grpc.StatusCode.PERMISSION_DENIED, "use another certificate")
        result = self.ctl("append", "--delimited", given=delimited(request("a"), request("b")))
        self.expect("append: after a refused entry it sends the rest, and ends with 1",
                    result.returncode == 1 and node.asked == [request("a"), request("b")], result)
        self.expect("append: it prints the reason of the refusal",
                    b"use another certificate" in result.stderr, result)

    def a_full_queue_is_waited_for(self):
        (node,) = self.nodes(1)
        node.append = fail_first(3, node.append, grpc.StatusCode.RESOURCE_EXHAUSTED, "too much")
        result = self.ctl("append", "--delimited", given=delimited(request("a")))
        self.expect("append: it waits while the queue of the node is full",
                    result.returncode == 0 and len(node.asked) == 4, result)

    def a_later_error_does_not_make_an_unknown_outcome_a_refusal(self):
        (node,) = self.nodes(1)
        for code in (grpc.StatusCode.RESOURCE_EXHAUSTED, grpc.StatusCode.UNAUTHENTICATED):
            node.append = fail_first(1, fail_first(1000, None, code, "not now"))
            result = self.ctl("append", "--delimited", "--retry", 5, given=delimited(request("a")))
            self.expect(f"append: after an unknown outcome, {code.name} is no refusal",
                        result.returncode == 3 and b"0 refused, 1 without an answer" in result.stdout, result)
            self.expect("append: it says that the entry may be recorded, and under which id",
                        b"an attempt may have recorded it" in result.stderr and
                        b"a".rjust(16).hex().encode() in result.stderr, result)

    def a_damaged_node_is_passed_over(self):
        first, second = self.nodes(2)
        for code in (grpc.StatusCode.INTERNAL, grpc.StatusCode.DATA_LOSS):
            first.append = fail_first(1000, None, code, "the disk fails")
            result = self.ctl("append", "--delimited", given=delimited(request("a")))
            self.expect(f"append: after {code.name} it calls the next endpoint",
                        result.returncode == 0 and second.asked[-1:] == [request("a")], result)

    def what_a_node_says_is_what_is_said(self):
        first, gone = self.nodes(2)
        gone.server.stop(None).wait()
        first.append = first.page = fail_first(1000, None, sentence="no leader just now")
        for command in (["append", "--delimited", "--retry", 5], ["page", "--school", 1, "--page", 1]):
            result = self.ctl(*command, given=delimited(request("a")))
            self.expect(f"{command[0]}: it prints the answer of a node rather than a refused connection",
                        result.returncode == 3 and b"no leader just now" in result.stderr, result)

    def retrying_has_an_end(self):
        (node,) = self.nodes(1)
        node.append = fail_first(1000, node.append)
        result = self.ctl("append", "--delimited", "--retry", 4, given=delimited(request("a")))
        self.expect("append --retry: without an answer it ends with 3",
                    result.returncode == 3 and 2 < len(node.asked) < 1000, result)
        self.expect("append --retry: it says that the outcome is unknown",
                    b"outcome unknown" in result.stderr, result)

    def nobody_leads_and_append_ends(self):
        (node,) = self.nodes(1)
        answer = node.append
        node.append = lambda request, context: (
            answer if request == REQUEST_A else fail_first(1, None, sentence="No leader"))(request, context)
        source = self.here / "many"
        source.write_bytes(delimited(REQUEST_A, *(request(str(i)) for i in range(100))))
        result = self.ctl("append", "--delimited", "--retry", 2, source)
        # It pauses for 50 ms after each attempt. A busy machine only makes them fewer.
        self.expect("append without a leader: the run ends after --retry seconds, not each entry",
                    result.returncode == 3 and
                    set(node.asked) == {REQUEST_A, request("0")} and len(node.asked) <= 50, (result, len(node.asked)))
        said = result.stderr.decode()
        self.expect("append without a leader: it says why it ends", "entry 2: No leader (UNAVAILABLE)" in said, said)
        self.expect("append without a leader: it says after which entry it stopped",
                    f"stopped after entry 2 of {source}: the rest was not sent" in said, said)
        self.expect("append without a leader: it says what was recorded",
                    b"1 recorded, 0 refused, 1 without an answer" in
                    result.stdout and b"index 5  recorded" in result.stdout, result)

    def no_list_is_written_to_a_full_disk(self):
        self.nodes(1)
        result = self.ctl("append", "--delimited", "--acknowledged", "/dev/full",
                          given=delimited(request("a")))
        self.expect("append --acknowledged: a full disk is an error", result.returncode == 1, result)

    def what_cannot_be_read_is_a_failure(self):
        (node,) = self.nodes(1)
        for how in ([], ["--delimited"]):
            result = self.ctl("append", self.here, *how)
            self.expect("append: a directory is an error, not an empty source",
                        result.returncode == 1 and node.asked == [] and
                        result.stderr.decode() == f"zhurnalctl: {self.here} cannot be read: Is a "
                    f"directory\nzhurnalctl: stopped: no entry of {self.here} was sent\n", result)

    def what_is_wrong_in_a_source_ends_it(self):
        (node,) = self.nodes(1)
        good = b'{"draft": {"school": 77, "events": [{"day": 20261123}]}}\n'
        source = self.here / "entries.json"
        source.write_bytes(good + b'{"draft":\n  {"school": 77,}}\n' + good)
        result = self.ctl("append", source)
        self.expect("append: after a wrong entry nothing is sent", result.returncode == 1 and
                    len(node.asked) == 1 and f"zhurnalctl: stopped after entry 1 of {source}: the "
                    "rest was not sent\n" in result.stderr.decode(), result)
        self.expect("append: the message names the line of the wrong entry", b"entry 2: this is not JSON: line 3, "
                    b"column 17" in result.stderr, result)
        self.expect("append: the summary counts the entries before it",
                    b"1 recorded, 0 refused" in result.stdout, result)
        node.asked.clear()
        source.write_bytes(b"[" + good + b"]")
        result = self.ctl("append", source)
        self.expect("append: a JSON list is refused, with advice", result.returncode == 1 and node.asked == [] and
                    result.stdout == b"" and b"without [ ]" in result.stderr and
                    f"stopped: no entry of {source} was sent\n" in result.stderr.decode(), result)

    def a_long_list_is_cut(self):
        (node,) = self.nodes(1)
        result = self.ctl("append", "--delimited",
                          given=delimited(*(request(str(i)) for i in range(25))))
        lines = result.stdout.decode().splitlines()
        self.expect("append: after 20 lines it only counts the entries", len(lines) == 24 and
                    lines[20] == "… and 5 more; all: --acknowledged FILE", result)
        self.expect("append: no line is wider than 80 columns", max(map(len, lines)) <= 80, lines)
        node.append = fail_first(10, node.append, grpc.StatusCode.PERMISSION_DENIED, "no")
        result = self.ctl("append", "--delimited",
                          given=delimited(*(request(str(i)) for i in range(40))))
        self.expect("append: refused entries are not counted there",
                    "  recorded\n… and 10 more" in result.stdout.decode(), result)

    def what_is_only_judged_has_no_index(self):
        (node,) = self.nodes(1)
        node.append = lambda *_: b""
        result = self.ctl("append", "--check-only", "--delimited", given=delimited(request("a")))
        self.expect("append --check-only: the output has no index", result.stdout.decode() ==
                    f"{'a'.rjust(16).encode().hex()}  would be recorded\n", result)


sys.exit(run(Append))
