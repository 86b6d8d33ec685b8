"""`zhurnalctl witness` in everyday use: its key, its certificate, the statements that it hands to the nodes, and what
it says when something is missing. test_forgeries.py has its alarms."""
import fcntl
import json
import os
import pathlib
import shutil
import stat
import subprocess
import sys
import tempfile

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
import clocks  # noqa: E402
from alone import WAIT_S, Count, append_surely, refused  # noqa: E402
from cluster import await_leader, ctl, found, wait_for  # noqa: E402
from witnesses import Witness, await_proofs, endpoints_of, get_proof  # noqa: E402

Code = grpc.StatusCode
NOBODY = 65534


def run(*arguments):
    done = subprocess.run(["zhurnalctl", *map(str, arguments)], stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          text=True, timeout=WAIT_S)
    return done.returncode, done.stdout


def write_mark(nodes):
    answer = append_surely(nodes[0].channel("frontend"), nodes[0].mark(4))
    await_proofs(nodes)
    return answer


def first_looks(count, nodes, region):
    code, said = region.run()
    count.expect("the first run needs nothing but the directory, and prints the key for the head",
                 code == 0 and region.key() in said and "«Подлинность»" in said and "school 77: first check" in said
                 and "school 0: first check" in said, said)
    count.expect("only the owner reads the private key",
                 stat.S_IMODE((region.dir / "signing.key").stat().st_mode) == 0o600)
    write_mark(nodes)
    code, said = region.run()
    count.expect("the next run counts the new entry, and prints only OK lines",
                 code == 0 and ", 1 new" in said and all(line.startswith("OK: ") for line in said.splitlines()), said)
    held = (region.dir / "77" / "checkpoint").read_text()
    count.expect("it holds all leaves",
                 (region.dir / "77" / "leaves").read_bytes() == get_proof(nodes[0], leaves_from=1).leaves)
    count.expect("each node returns the cosigned checkpoint",
                 all(region.statement_at(node).cosigned == held for node in nodes) and "— region " in held
                 and held.startswith(get_proof(nodes[0]).checkpoint))


def statements(count, nodes, region, parents):
    node = nodes[0]
    older = region.statement_at(node).cosigned
    last_index = node.last_index()
    code, school = parents.look("--school", 77)
    count.expect("a witness may look at one school only",
                 code == 0 and school["word"] == "same" and not (parents.dir / "0").exists(), school)
    region.run()
    newer = region.statement_at(node).cosigned
    count.expect("a look at once after another is still newer", newer != older)
    count.expect("statements are no entries",
                 not any(piece.records for piece in node.replay(from_index=last_index + 1, schools=[77])))
    count.expect_refused("an older statement does not replace a newer one", Code.FAILED_PRECONDITION, "newer",
                         refused(region.put, node, region.key(), older))
    count.expect("the same statement may come twice", refused(region.put, node, region.key(), newer)[0] == Code.OK)
    count.expect_refused("a witness cannot speak for another", Code.PERMISSION_DENIED, "the key belongs to region",
                         refused(parents.put, node, region.key(), newer))
    count.expect_refused("a note that its key has not signed is refused", Code.INVALID_ARGUMENT, "cosignature",
                         refused(parents.put, node, parents.key(), newer))
    count.expect_refused("a long note is refused", Code.INVALID_ARGUMENT, "1024",
                         refused(region.put, node, region.key(), newer + "x" * 1024))
    code, said = region.run(before=clocks.prefix("+2h"))
    count.expect("a statement from a clock that is ahead is refused, and the witness warns",
                 code == 1 and "set the clock" in said and region.statement_at(node).cosigned == newer, said)
    # Looks within one second get later times than the clock shows, so the nodes may be a few seconds ahead.
    count.expect("with the right clock, it need not wait for the wrong time", wait_for(lambda: region.run()[0] == 0))
    kept = [each.statement_at(node) for each in (region, parents)]
    node.kill()
    code, said = region.run()
    count.expect("a node that is off is a warning", code == 1 and f"WARNING: node 127.0.0.1:{node.port}" in said, said)
    node.start()
    await_proofs(nodes)
    count.expect("after kill -9, a node has the statements of both witnesses",
                 None not in kept and [each.statement_at(node) for each in (region, parents)] == kept)
    code, said = region.run("--endpoint", endpoints_of(nodes[:2]))
    count.expect("a witness that lacks an address says so", code == 1 and "has 3 nodes" in said, said)


def receipts(count, nodes, region, parents, college):
    def signers(index, with_cosignatures=True):
        """The size of the receipt's checkpoint, and the witnesses that have signed it."""
        receipt = get_proof(nodes[0], receipt_of=index, with_cosignatures=with_cosignatures).receipt
        (nodes[0].tls / "receipt").write_text(receipt)
        assert run("receipt", "verify", nodes[0].tls / "receipt", "--keys", nodes[0].tls / "log.pub")[0] == 0
        _, checkpoint, lines = receipt.split("\n\n")
        for line in lines.splitlines()[1:]:
            witness = next(each for each in (region, parents, college) if each.name == line.split()[1])
            cosigned = witness.statement_at(nodes[0]).cosigned
            assert cosigned.startswith(checkpoint) and line in cosigned
        return int(checkpoint.split()[1]), sorted(line.split()[1] for line in lines.splitlines()[1:])

    first = write_mark(nodes)
    parents.run("--school", 77)
    college.run()
    second = write_mark(nodes)
    region.run()
    third = write_mark(nodes)
    size = third.verdict.school_index
    count.expect("a receipt has the checkpoint that most witnesses have cosigned",
                 signers(first.index) == (size - 2, ["college", "parents"]))
    count.expect("  of those that have its entry",
                 [signers(second.index), signers(third.index)] == [(size - 1, ["region"]), (size, [])])
    count.expect("  but only if it is asked for that", signers(first.index, with_cosignatures=False) == (size, []))
    college.run()
    count.expect("  and the largest of equal ones", signers(first.index) == (size, ["college"]))
    parents.run("--school", 77)
    command = ["--tls", nodes[0].tls, "--endpoint", endpoints_of(nodes), "receipt", "--school", 77, first.index]
    said = [run(*command, *more)[1] for more in (["--cosigned"], [])]
    count.expect("zhurnalctl asks for them with --cosigned alone",
                 "— parents " in said[0] and said[1].count("\n— ") == 1, said)


def certificate(count, nodes, region, parents):
    district = ["--tls", nodes[0].tls, "--endpoint", endpoints_of(nodes)]
    for command in (["replay"], ["call", "Status"], ["backup", "save", region.dir / "backup"]):
        code, said = run("--tls", region.dir, *command)
        count.expect(f"the certificate does not allow {command[0]}", code != 0 and "proofs and nothing else" in said,
                     said)
    code, said = run(*district, "witness", region.dir.parent / "other", "--as", "auditor")
    count.expect("another certificate does not make a witness", code == 3 and "--witness NAME" in said, said)
    listed = [json.loads(line) for line in run(*district, "cert", "list", "-o", "json")[1].splitlines()]
    count.expect("cert list names it", any((each.get("kind"), each.get("name")) == ("witness", "region")
                                           for each in listed))
    code, said = run(*district, "status")
    count.expect("status has nothing to say against it", "region" not in said and "a1" in said, said)
    said = run(*district, "cert", "renew")[1]
    count.expect("cert renew says how it is renewed", "only cert issue renews a witness" in said, said)
    ctl(*district, "cert", "revoke", "witness", "parents")
    code, said = parents.run()
    count.expect("a revoked witness checks nothing, and says so", code == 3 and "nothing is checked" in said, said)
    count.expect("its last statement stays", parents.statement_at(nodes[0]) is not None)
    receipt = get_proof(nodes[0], receipt_of=get_proof(nodes[0], old_size=1).old_index, with_cosignatures=True).receipt
    count.expect("  but stands in no new receipt", "— college " in receipt and "— parents " not in receipt, receipt)


def new_log_key(count, nodes, region):
    before = get_proof(nodes[0]).keys[-1]
    ctl("--tls", nodes[0].tls, "--endpoint", endpoints_of(nodes), "cert", "log-key", "--new")
    assert wait_for(lambda: all(get_proof(node).keys[-1] != before for node in nodes))
    code, school = region.look()
    count.expect("a new log key is one warning, and the history is still compared",
                 code == 1 and school["word"] == "same" and "new key" in school["messages"][0]
                 and region.run()[0] == 0, school)


def its_directory(count, here, nodes, region):
    with open(region.dir / "lock", "a") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        code, said = region.run()
    count.expect("two runs do not share a directory", code == 3 and "another witness check" in said, said)
    leaves = region.dir / "77" / "leaves"
    good, cosigned = leaves.read_bytes(), region.statement_at(nodes[0]).cosigned
    leaves.write_bytes(bytes([good[0] ^ 1]) + good[1:])
    code, said = region.run()
    count.expect("damage on the witness's own disk accuses nobody, and confirms nothing",
                 code == 3 and "77/leaves is damaged" in said and "CRITICAL" not in said
                 and region.statement_at(nodes[0]).cosigned == cosigned, said)
    leaves.write_bytes(good)
    code, said = region.run("--school", 78)
    count.expect("a school that does not exist is a warning", code == 1 and "check its id" in said, said)
    for arguments, words in (([], "give a directory"), ([here / "empty"], "which nodes"),
                             ([region.dir, "--school", "x"], "--school"),
                             ([region.dir, "--compare", here / "none"], "cannot read"),
                             ([region.dir, "--compare", nodes[0].tls], "no school in common"),
                             ([region.dir, "--compare", region.dir, "--accept"], "changes nothing")):
        code, said = run("witness", *arguments)
        count.expect(f"wrong use is UNKNOWN: {words}", code == 3 and words in said, said)
    if os.geteuid() == 0:
        with tempfile.TemporaryDirectory(dir="/tmp") as top:
            os.chmod(top, 0o755)
            copy = shutil.copytree(region.dir, pathlib.Path(top) / "witness")
            if subprocess.run(["chown", "-R", str(NOBODY), copy]).returncode == 0:
                code, said = run("witness", copy)
                count.expect("root leaves no file that the owner of the directory cannot write",
                             code == 0 and all(path.stat().st_uid == NOBODY for path in copy.rglob("*")), said)
                return
    print("skipped: the directory of another user, because only root can make one")


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as here:
        here = pathlib.Path(here)
        nodes = found(here)
        with nodes[0], nodes[1], nodes[2]:
            await_leader(nodes).found_school()
            write_mark(nodes)
            region, parents = Witness(here, "region", nodes), Witness(here, "parents", nodes)
            first_looks(count, nodes, region)
            statements(count, nodes, region, parents)
            receipts(count, nodes, region, parents, Witness(here, "college", nodes))
            certificate(count, nodes, region, parents)
            new_log_key(count, nodes, region)
            its_directory(count, here, nodes, region)
        code, said = region.run()
        count.expect("without a node it is UNKNOWN", code == 3 and said.startswith("UNKNOWN: no node"), said)
    return count.end()


sys.exit(main())
