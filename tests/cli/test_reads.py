"""zhurnalctl replay, page and call against faulty nodes: when they call another node, and how they end."""
import json
import os
import pathlib
import subprocess
import sys
import threading
import time

import grpc

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/lib"))
from fake_node import SCHOOL, WAIT_S, Tests, delimited, fail_first, fixed64, nested, number, records, request, run
from waits import wait_for


def hang(_, context):
    """Until the caller gives up."""
    wait_for(lambda: not context.is_active())
    return b""


class Reads(Tests):
    def replay_goes_on_elsewhere(self):
        first, second = self.nodes(2)
        first.replay = records(1, 3, grpc.StatusCode.UNAVAILABLE)
        second.replay = records(4, 6)
        result = self.ctl("replay", "--kind", "barrier")
        shown = [int(line.split()[0]) for line in result.stdout.splitlines()]
        self.expect("replay: after a lost connection it continues at the next node",
                    result.returncode == 0 and shown == [1, 2, 3, 4, 5, 6], result)
        self.expect("replay: it asks the next node only for the missing records",
                    number(2, 1) in first.asked[0] and number(2, 4) in second.asked[0])

    def replay_goes_on_behind_a_pause(self):
        """A node ends a call if its client takes nothing for 30 s, as in 'replay | less'."""
        (node,) = self.nodes(1)
        full = grpc.StatusCode.RESOURCE_EXHAUSTED
        calls = iter([records(1, 3, full), records(4, 6)])
        node.replay = lambda *call: next(calls)(*call)
        result = self.ctl("replay", "--kind", "barrier")
        shown = [int(line.split()[0]) for line in result.stdout.splitlines()]
        self.expect("replay: after a pause of its reader it continues", shown == [1, 2, 3, 4, 5, 6], result)
        node.replay = records(1, 0, full)
        node.asked.clear()
        result = self.ctl("replay", "--kind", "barrier")
        self.expect("replay: a node that has no room is asked once", (result.returncode, len(node.asked)) == (1, 1), result)

    def the_journal_is_read_over_a_lost_connection(self):
        """Such as one that was closed while verify judged another copy."""
        (node,) = self.nodes(1)
        node.replay = fail_first(1, records(1, 0))
        result = self.ctl("export", "--school", 77, "--sqlite", self.tls.parent / "first.db")
        self.expect("a call that ends before the first record is made again", result.returncode == 0, result)
        node.replay = records(1, 3, grpc.StatusCode.UNAVAILABLE)
        result = self.ctl("export", "--school", 77, "--sqlite", self.tls.parent / "later.db")
        self.expect("  and not if it ends later", result.returncode == 3, result)

    def a_limit_holds_over_a_break(self):
        (node,) = self.nodes(1)
        node.replay = records(1, 3, grpc.StatusCode.UNAVAILABLE)
        result = self.ctl("replay", "--kind", "barrier", "--limit", 3)
        self.expect("replay --limit: when the limit is reached, a lost connection does not matter",
                    result.returncode == 0 and len(node.asked) == 1, result)
        calls = iter([records(1, 3, grpc.StatusCode.UNAVAILABLE), records(4, 5)])
        node.replay = lambda *call: next(calls)(*call)
        node.asked.clear()
        result = self.ctl("replay", "--kind", "barrier", "--limit", 5)
        self.expect("replay --limit: it asks the next node only for the rest", result.returncode == 0 and
                    [number(5, 5) in node.asked[0], number(5, 2) in node.asked[1]] == [True] * 2,
                    (result, node.asked))

    def a_limit_holds_against_a_node_that_ignores_it(self):
        (node,) = self.nodes(1)
        node.replay = records(1, 10**9)
        result = self.ctl("replay", "--kind", "barrier", "--limit", 3)
        self.expect("replay --limit: it ends even if the node ignores the limit", result.returncode == 0 and
                    result.stdout == b"1  barrier\n2  barrier\n3  barrier\n", result)

        def quiet(_, context):
            yield from records(1, 3)(_, context)
            hang(_, context)
        node.replay = quiet
        result = self.ctl("replay", "--kind", "barrier", "--limit", 3, "--timeout", 10 * WAIT_S)
        self.expect("replay --limit: it ends even if the node does not end its answer", result.returncode == 0, result)

    def a_backup_ends(self):
        (node,) = self.nodes(1)
        node.backup = lambda *_: (nested(1, bytes(100)) for _ in range(10**6))
        result = self.ctl("backup", "save", self.here / "endless.backup")
        self.expect("backup save: it ends if the node sends blocks without records", result.returncode == 1 and
                    b"without records" in result.stderr and not list(self.here.glob("endless*")), result)

    def a_reader_may_leave(self):
        (node,) = self.nodes(1)
        node.replay = records(1, 10**9)
        unread, output = os.pipe()
        os.close(unread)
        result = self.ctl("status", stdout=output)
        os.close(output)
        self.expect("status without a reader is no error", result.returncode == 0 and result.stderr == b"", result)
        for command, lines in (("replay --kind barrier", 1), ("replay --kind barrier --follow", 1)):
            result = subprocess.run(
                ["bash", "-c", f"set -o pipefail; zhurnalctl --endpoint {node.address} --tls {self.tls} "
                 f"{command} | head -n {lines}"], capture_output=True, timeout=WAIT_S)
            self.expect(f"{command} | head -n {lines} is no error", result.returncode == 0 and
                        result.stderr == b"" and result.stdout.count(b"\n") == lines, result)
        left = threading.Event()

        def one_record_and_silence(*call):
            yield from records(1, 1)(*call)
            left.wait(2 * WAIT_S)

        node.replay = one_record_and_silence
        result = subprocess.run(
            ["bash", "-c", f"set -o pipefail; zhurnalctl --endpoint {node.address} --tls {self.tls} "
             "replay --kind barrier --follow | head -n 1"], capture_output=True, timeout=WAIT_S)
        left.set()
        self.expect("replay --follow ends when its reader has left, also if nothing is written any more",
                    result.returncode == 0 and result.stderr == b"", result)
        result = self.ctl("status", stdout=open("/dev/full", "wb"))
        self.expect("a full disk is an error", result.returncode == 1 and
                    b"standard output cannot be written" in result.stderr, result)

    def replay_gives_up(self):
        (node,) = self.nodes(1)
        node.replay = records(1, 0, grpc.StatusCode.UNAVAILABLE)
        result = self.ctl("replay", "--timeout", 1)
        self.expect("replay: without an answer it ends with 3", result.returncode == 3, result)
        node.replay = records(1, 0, grpc.StatusCode.OUT_OF_RANGE)
        result = self.ctl("replay", "--timeout", 5)
        self.expect("replay: after a refusal it ends at once with 1", result.returncode == 1)

    def replay_waits_no_longer_than_it_is_told(self):
        (node,) = self.nodes(1)
        node.replay = records(1, 0, grpc.StatusCode.UNAVAILABLE)
        begun = time.monotonic()
        result = self.ctl("replay", "--timeout", 4)
        # It pauses for 200 ms after each call. A busy machine only makes the calls fewer.
        self.expect("replay: it ends after --timeout seconds", result.returncode == 3 and
                    time.monotonic() - begun >= 4 and len(node.asked) <= 4000 // 200 + 2, (result, len(node.asked)))

    def following_outlives_a_second_loss(self):
        (node,) = self.nodes(1)

        def quiet(_, context):
            time.sleep(6)
            yield from records(1, 0, grpc.StatusCode.UNAVAILABLE)(_, context)
        calls = iter([records(1, 0, grpc.StatusCode.UNAVAILABLE), quiet, records(1, 1)])
        node.replay = lambda *call: next(calls)(*call)
        result = self.ctl("replay", "--kind", "barrier", "--follow", "--timeout", 2)
        self.expect("replay --follow: the time-out begins anew after each connection",
                    result.returncode == 0 and result.stdout == b"1  barrier\n", result)

    def raw_is_what_came(self):
        (node,) = self.nodes(1)
        node.replay = lambda *_: iter([number(1, 7) + number(2, 1) + nested(3, b"\x00\xffany"),
                                       number(1, 258) + number(2, 77) + nested(3, b"")])
        raw = self.here / "raw"
        result = self.ctl("replay", "--kind", "all", "--raw", raw)
        self.expect("replay --raw: the bytes are those that the node sent", result.returncode == 0 and
                    raw.read_bytes() == bytes(7) + b"\x07\x01\0\0\0\x05\x00\xffany" +
                    bytes(6) + b"\x01\x02\x4d\0\0\0\0", raw.read_bytes())
        self.expect("replay --raw: only the owner can read a new file",
                    raw.stat().st_mode & 0o777 == 0o600, oct(raw.stat().st_mode))
        raw.chmod(0o644)
        self.ctl("replay", "--kind", "all", "--raw", raw)
        self.expect("replay --raw: only the owner can read an old file", raw.stat().st_mode & 0o777 == 0o600)
        result = self.ctl("replay", "--kind", "all", "--raw", "/dev/full")
        self.expect("replay --raw: a full disk is an error", result.returncode == 1, result)
        result = self.ctl("replay", "--kind", "all")
        self.expect("replay: unknown kinds and entries are shown as unknown",
                    b"7  command that does not decode\n258  unknown kind\n" == result.stdout, result)
        result = self.ctl("replay", "--kind", "all", "-o", "json")
        lines = [json.loads(line) for line in result.stdout.splitlines()]
        self.expect("replay -o json: unknown kinds and entries are shown too",
                    [line["record"]["kind"] for line in lines] ==
                    ["RECORD_KIND_COMMAND", 77] and lines[0]["record"]["entry"] == "AP9hbnk=" and
                    lines[0]["entry"] is None, result)

    def records_are_shown_by_what_is_in_them(self):
        (node,) = self.nodes(1)
        draft = nested(1, bytes(16)) + fixed64(2, SCHOOL) + nested(
            4, nested(207, b"")) + nested(4, nested(207, b"")) + nested(4, nested(1999, b""))
        entry = (nested(1, draft) + number(4, 1795526222742) +
                 nested(5, number(1, 2) + nested(2, b"portal")))
        refused = nested(4, number(1, 2) + number(2, 9) + fixed64(4, SCHOOL))
        members = nested(3, fixed64(1, 0xa1) + nested(2, b"one:7400")) + nested(4, b"founding")
        node.replay = lambda *_: iter([
            number(1, 1) + number(2, 3) + nested(3, members), number(1, 2) + number(2, 2),
            number(1, 3) + number(2, 1) + nested(3, entry) + nested(4, number(1, 1)),
            number(1, 4) + number(2, 1) + refused,
            number(1, 5) + number(2, 1) + nested(4, number(1, 1))])
        result = self.ctl("replay", "--kind", "all")
        self.expect("replay: a line shows what a record contains", result.stdout.decode().splitlines() == [
            "1  membership  a1=one:7400  by founding",
            "2  barrier",
            f"3  2026-11-24T13:17:02.742Z  school {SCHOOL}  portal  accepted  class_closed ×2, "
            "unknown_event",
            f"4  command, not shown to this caller  school {SCHOOL}  refused by rule 9",
            "5  command, not shown to this caller  -  accepted"], result)
        result = self.ctl("replay", "--kind", "all", "-o", "json")
        lines = [json.loads(line) for line in result.stdout.splitlines()]
        self.expect("replay -o json: a line shows what a record contains", len(lines) == 5 and
                    lines[0]["membership"]["members"][0]["address"] == "one:7400" and
                    lines[2]["entry"]["principal"]["name"] == "portal" and
                    lines[2]["draft"]["events"][0] == {"classClosed": {}} and
                    [lines[3][part] for part in ("entry", "draft", "membership")] == [None] * 3, lines)

    def nothing_steers_the_terminal(self):
        (node,) = self.nodes(1)
        wild = "\x1b[2J\x7f\x9b2J\u202e"
        node.status = node.page = fail_first(1000, None, sentence=wild)
        entry = nested(1, nested(1, bytes(16))) + nested(5, nested(2, wild.encode()))
        members = nested(3, fixed64(1, 0xa1) + nested(2, wild.encode())) + nested(4, wild.encode())
        node.replay = lambda *_: iter([number(1, 1) + number(2, 1) + nested(3, entry),
                                       number(1, 2) + number(2, 3) + nested(3, members)])
        for command in (["status"], ["page", "--school", 1, "--page", 1], ["replay", "--kind", "all"]):
            for how in ([], ["-o", "json"]):
                result = self.ctl(*command, *how)
                said = (result.stdout + result.stderr).decode()
                self.expect(f"{command[0]} {' '.join(how)}: no control character reaches the terminal",
                            "2J" in said and not set(wild) - set("[2J") & set(said), result)

    def a_summary_counts(self):
        (node,) = self.nodes(1)

        def command(index, outcome, name):
            entry = request(name)[: -len(nested(3, b"signature"))]
            return number(1, index) + number(2, 1) + nested(3, entry) + nested(4, number(1, outcome))
        node.replay = lambda *_: iter([
            command(1, 1, "a"), command(2, 2, "b"), command(3, 3, "a"), command(4, 1, "c"),
            command(5, 1, "a"), number(1, 6) + number(2, 2), number(1, 7) + number(2, 3),
            number(1, 8) + number(2, 1) + nested(4, number(1, 1)), number(1, 9) + number(2, 99)])
        result = self.ctl("replay", "--kind", "all", "--summary", "-o", "json")
        self.expect("replay --summary: it counts records, verdicts and accepted entries",
                    result.returncode == 0 and json.loads(result.stdout) == {
                        "records": 9, "commands": 6, "barriers": 1, "memberships": 1, "erased": 0,
                        "accepted": 4, "refused": 1, "duplicates": 1, "effects": 2, "doubled": 1,
                        "hidden": 1}, result)
        for form in (["--ids"], ["--raw", self.here / "x"]):
            result = self.ctl("replay", "-o", "json", *form)
            self.expect(f"-o json {form[0]} is wrong use", result.returncode == 2, result)
        for wrong in (["--ids"], ["--raw", self.here / "x"], ["--follow"]):
            result = self.ctl("replay", "--summary", *wrong)
            self.expect(f"--summary {wrong[0]} is wrong use", result.returncode == 2, result)

    def a_page_comes_in_pieces(self):
        (node,) = self.nodes(1)
        pages = iter([number(11, 20261201), b""])
        node.page = lambda *_: next(pages)
        result = self.ctl("page", "--school", SCHOOL, "--page", 1)
        self.expect("page: it asks for the rest of a long page",
                    result.returncode == 0 and number(4, 20261201) in node.asked[1], result)
        node.page = lambda *_: number(11, 20261201)
        node.asked.clear()
        result = self.ctl("page", "--school", SCHOOL, "--page", 1)
        self.expect("page: it ends if the node sends the same part again",
                    result.returncode == 1 and len(node.asked) == 2, result)

    def a_page_is_read_elsewhere(self):
        first, second = self.nodes(2)
        first.page = fail_first(1, first.page)
        result = self.ctl("page", "--school", SCHOOL, "--page", 1, "--person", 7, "--role", "head")
        self.expect("page: if a node does not answer, it asks the next",
                    result.returncode == 0 and first.asked == second.asked, result)
        self.expect("page: the request names the person", nested(1, fixed64(1, 7) + number(2, 1)) in
                    second.asked[0], second.asked)

    def a_page_that_does_not_come_has_no_outcome(self):
        (node,) = self.nodes(1)
        node.page = hang
        result = self.ctl("page", "--school", 1, "--page", 1, "--timeout", 1)
        self.expect("page: without an answer in time it ends with 3", result.returncode == 3 and
                    b"no page came within 1 s" in result.stderr and b"outcome" not in result.stderr,
                    result)
        result = self.ctl("page", "--school", 1, "--page", 1, "--timeout", 5, "--min-index", 9)
        self.expect("page --min-index: it says how far the node is", result.returncode == 1 and
                    f"{node.address} has applied index 5, not yet 9".encode() in result.stderr, result)

    def a_sentence_names_the_options(self):
        (node,) = self.nodes(1)
        for sentence, words in (
                ("a front end reads for a person: name him in actor.person", b"by --person and --role"),
                ("from_day 1, to_day 2: use min_index",
                 b"--from-day 1, --to-day 2: use --min-index")):
            node.page = fail_first(1, None, grpc.StatusCode.INVALID_ARGUMENT, sentence)
            result = self.ctl("page", "--school", 1, "--page", 1)
            self.expect("page: it names the options instead of the fields", words in result.stderr, result)

    def any_method_can_be_called(self):
        first, second = self.nodes(2)
        first.page = fail_first(1, first.page)
        second.page = lambda *_: nested(3, b"of one tab:\t.") + nested(
            9, fixed64(1, 9) + nested(2, b"one")) + nested(9, fixed64(1, 10))
        asked = '{"school": "77", "page": 5, "actor": {"role": "ROLE_HEAD"}}'
        table = self.ctl("call", "GetPage", asked)
        self.expect("call: a request in JSON, sent to the next endpoint where one does not answer",
                    table.returncode == 0 and table.stdout.splitlines()[1:] == [
                        b"schoolName  of one tab: .", b"", b"pupils:", b"person  name", b"9       one", b"10"] and
                    first.asked == second.asked == [
                        nested(1, number(2, 1)) + fixed64(2, 77) + fixed64(3, 5)], (table, first.asked))
        from_input = self.ctl("call", "JournalService/GetPage", "-", "-o", "json", given=asked.encode())
        self.expect("call: from standard input, with the answer in JSON",
                    from_input.returncode == 0 and second.asked[-1] == first.asked[0] and
                    isinstance(json.loads(from_input.stdout), dict), from_input)
        first.replay = second.replay = records(1, 3)
        result = self.ctl("call", "Replay", "-o", "json")
        self.expect("call: a stream has a line for each message",
                    [json.loads(line)["index"] for line in result.stdout.splitlines()] == ["1", "2", "3"], result)
        first.page = second.page = fail_first(9, None, grpc.StatusCode.NOT_FOUND, "no such page")
        result = self.ctl("call", "GetPage")
        self.expect("call: a refusal is one", result.returncode == 1 and b"no such page" in result.stderr, result)

    def a_stream_is_shown_as_it_comes(self):
        node, = self.nodes(1)
        was_read, seen = threading.Event(), []

        def replay(*_):
            yield number(1, 7) + number(2, 2)
            seen.append(was_read.wait(WAIT_S / 3))
        node.replay = replay
        command = ["zhurnalctl", "--endpoint", node.address, "--tls", self.tls, "call", "Replay", "-o", "json"]
        with subprocess.Popen(command, stdout=subprocess.PIPE) as reader:
            line = reader.stdout.readline()
            was_read.set()
        self.expect("call: into a pipe, a message comes before the next one", b'"7"' in line and seen == [True], seen)

    def nobody_answers(self):
        self.nodes(1)
        self.fakes[0].server.stop(None).wait()
        for command in (["status"], ["page", "--school", 1, "--page", 1],
                        ["replay", "--timeout", 1]):
            result = self.ctl(*command)
            self.expect(f"{command[0]}: if no node answers it ends with 3",
                        result.returncode == 3, result)

    def only_a_node_of_the_cluster_is_believed(self):
        (node,) = self.nodes(1)
        other = self.here / "other"
        for arguments in (["init"], ["issue", "--operator", "o"]):
            subprocess.run(["zhurnalctl", "cert", *arguments, "--tls", other], check=True,
                           stdout=subprocess.DEVNULL, timeout=WAIT_S)
        patience = 10 * WAIT_S  # ctl() fails long before that.
        result = self.ctl("--tls", other, "append", "--delimited", "--retry", patience,
                          given=delimited(*(request(str(i)) for i in range(100))))
        self.expect("append: it sends nothing to a node of another cluster",
                    result.returncode == 3 and node.asked == [], result)
        self.expect("append: it says once that it does not trust the node", result.stderr.count(b"not our CA") == 1 and
                    b"stopped after entry 1 of standard input" in result.stderr, result)
        result = self.ctl("--tls", other, "replay", "--timeout", patience)
        self.expect("replay: it sends nothing to a node of another cluster", result.returncode == 3 and
                    b"not our CA" in result.stderr and node.asked == [], result)


sys.exit(run(Reads))
