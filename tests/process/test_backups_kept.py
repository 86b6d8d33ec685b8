"""Real nodes keep each backup that may be needed, and a restore says what it is about to lose. Arguments name cases."""
import contextlib
import os
import pathlib
import re
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
import clocks  # noqa: E402
import files  # noqa: E402
from alone import WAIT_S, Count  # noqa: E402
from cluster import Member, await_leader, ctl, found, kill_all, member, wait_for  # noqa: E402
from restores import command, restore, start_alone  # noqa: E402
from scrubs import output  # noqa: E402

count = Count()
running = contextlib.ExitStack()


def ask(node, *arguments):
    done = subprocess.run(command(node, *arguments), capture_output=True, text=True, env=node.environment,
                          timeout=WAIT_S, check=False)
    return done.returncode, " ".join((done.stdout + done.stderr).split())


def settings(here, keep=2):
    return f"[backup]\ndirectory = {here}/backups\nfull_every = 30 d\nkeep = {keep}\n"


def saved(node, attempts):
    wait_for(lambda: output(node).count("a backup was made") + output(node).count("backup failed") >= attempts)
    return sorted(node.data.parent.glob(f"backups/zhurnal-{node.id}-*.backup"))


def begin(here, text, ids=("a1",)):
    nodes = [running.enter_context(node) for node in found(here, ids, text)]
    files.record.index = 0
    files.found_school(await_leader(nodes))
    for node in nodes:
        saved(node, 1)
    return nodes


def start_on_day(node, day):
    node.stop()
    node.environment = {**os.environ, **clocks.moved(f"+{25 * day}h")}
    start_alone(node)


def marks(node, number):
    return [files.record(node, node.mark(3)) for _ in range(number)][-1]


def restore_beside(node, *arguments):
    return ask(node, "backup", "restore", *arguments, "--node", node.id,
               "--data", tempfile.mkdtemp(dir=node.data.parent))


def a_restore_is_tried_twice(here):
    node, = begin(here, settings(here, keep=1))
    early = marks(node, 1)
    marks(node, 8)
    start_on_day(node, 1)
    chain = saved(node, 2)
    restore(node, here / "backups", "--until", early)
    short = saved(node, 3)[-1]
    count.expect("the chain with the entries that were left out stays", all(link.exists() for link in chain))
    count.expect("status names it", f"{chain[-1].name} on a1 (has entries" in ask(node, "status")[1])
    code, said = restore_beside(node, here / "backups")
    count.expect("a restore shows both ends", code == 1 and f"{short}: " in said and f"{chain[-1]}: " in said, said)
    files.record.index = 0
    marks(node, 12)
    start_on_day(node, 2)
    saved(node, 4)
    code, said = restore_beside(node, here / "backups")
    count.expect("also when the new history is longer", code == 1 and f"{chain[-1]}: " in said, said)
    code, said = ask(node, "backup", "verify", here / "backups")
    count.expect("verify says so too", code == 0 and f"{chain[-1]}: " in said, said)
    code, said = restore_beside(node, chain[-1])
    count.expect("it takes a file, and warns of erasures",
                 code == 0 and "undoes all processing blocks and erasures" in said, said)


def a_chain_is_damaged(here):
    node, = begin(here, settings(here))
    start_on_day(node, 31)
    good, newer = saved(node, 2)
    files.damage(newer)
    start_on_day(node, 62)
    count.expect("a damaged chain pushes no good one out", good in saved(node, 3))
    count.expect("check names it", f"damaged chain of backups, up to {newer.name}" in ask(node, "check")[1])
    code, said = ask(node, "backup", "verify", here / "backups")
    count.expect("so does verify, beside a whole one", code == 0 and f"{newer} is damaged" in said
                 and "Other backups: 2. Unusable among them (damaged, or an earlier file is missing): 1" in said, said)


def a_record_is_changed(here):
    node, = begin(here, settings(here, keep=1))
    index = marks(node, 1)
    start_on_day(node, 1)
    chain = saved(node, 2)
    node.stop()
    subprocess.run(["forge", "mark", str(index), "--log", node.data], check=True, timeout=WAIT_S)
    start_on_day(node, 31)
    code, said = ask(node, "backup", "save", here / "by-hand", "--clear")
    count.expect("no full backup is saved of a changed log", code != 0 and "differs from its hashes" in said, said)
    count.expect("the node keeps its chain, and begins none", saved(node, 3)[:2] == chain
                 and list(here.glob("backups/*Z.backup")) == chain[:1])
    count.expect("which can be restored", restore_beside(node, here / "backups")[0] == 0)
    count.expect("check fails", "hashes" in ask(node, "check")[1])


def the_hashes_are_changed_too(here):
    node, = begin(here, settings(here, keep=1))
    first, second = marks(node, 1), marks(node, 1)
    start_on_day(node, 31)
    true, = saved(node, 2)
    node.stop()
    subprocess.run(["forge", "mark", str(first), "--data", node.data], check=True, timeout=WAIT_S)
    start_on_day(node, 62)
    count.expect("a log that differs from its backup gets no full one", saved(node, 3) == [true])
    count.expect("nor by hand", ask(node, "backup", "save", here / "by-hand", "--clear")[0] != 0)
    code, said = ask(node, "check")
    count.expect("and check fails", code == 2 and "differs from its hashes" in said, said)
    for index in first, second:
        subprocess.run(["forge", "mark", str(index), "--backup", true, here / f"backups/{index}"], check=True)
    for wanted, (code, said) in enumerate([ask(node, "backup", "verify", true.parent),
                                           restore_beside(node, true.parent)]):
        count.expect("verify and restore tell three histories apart", code == wanted and "more than one history" in said
                     and len(set(re.findall(r"digest (\w{16})", said))) == 3, said)


def a_list_is_lost_and_the_keys_lie_on_a_stick(here):
    recipient = subprocess.check_output(["zhurnalctl", "backup", "key", here / "key"], text=True).split()[-1]
    node, = begin(here, f"{settings(here)}recipient = {recipient}\n")
    for day in (1, 2):
        files.give(node, files.content(day))
        start_on_day(node, day)
        words = f"file={saved(node, 1 + day)[-1]} files={day} "
        wait_for(lambda: node.said(words))
    node.stop()
    count.expect("the chain is whole", ask(node, "backup", "verify", here / "backups")[0] == 0)
    max(here.glob("backups/zhurnal-files/*/*.list")).unlink()
    code, said = ask(node, "backup", "verify", here / "backups")
    count.expect("without the key, verify misses a list", code == 1 and "it is missing" in said, said)
    for key in (here / "key", node.tls / "ca.key"):
        key.chmod(0o755)
    code, said = restore_beside(node, here / "backups", "--backup-key", here / "key")
    count.expect("restore takes a key that others may read, and warns", code == 0 and "umask=077" in said, said)
    code, said = ask(node, "cert", "issue", "--operator", "duty", "--out", here / "duty")
    count.expect("and so does cert issue", code == 0 and "umask=077" in said, said)


def a_clock_is_wrong_and_a_member_leaves(here):
    nodes = begin(here, settings(here, keep=1), ("a1", "a2", "a3"))
    *others, node = nodes
    first, = saved(node, 1)
    start_on_day(node, 100)
    count.expect("one clock deletes no backup", first in saved(node, 2))
    member(others, "remove", node.id)
    kill_all(nodes)
    node.environment = None
    ask(node, "--timeout", 1, "cert", "revoke", "node", node.id)
    cluster = next(line.split()[-1] for line in (here / "founding").read_text().splitlines() if line.startswith("id"))
    code, said = ask(node, "recover", "--data", node.data, "--yes", cluster)
    count.expect("recover warns that a node is revoked", code == 0 and "this node is revoked" in said, said)
    before = set(saved(node, 2))
    node.start()
    last, = set(saved(node, 3)) - before
    node.stop()
    heir = running.enter_context(Member(here, "d1", node.port))
    ctl("backup", "restore", last, "--data", heir.data, "--node", heir.id, "--address", f"127.0.0.1:{heir.port}")
    heir.configure()
    heir.config.write_text(heir.config.read_text() + settings(here, keep=1))
    start_alone(heir)
    count.expect("the way that it names works", ask(heir, "replay")[0] == 0)
    count.expect("the backups of former members go", saved(heir, 1) == list(here.glob("backups/*.backup")))
    count.expect("and the log says so", heir.said(f"a backup was deleted: file={last} "))


def main():
    moved = {**os.environ, **clocks.moved("+1")}
    if not clocks.PRELOAD or subprocess.run(["zhurnald", "--version"], env=moved, capture_output=True).returncode != 0:
        print("the package faketime is missing, or does not go with a sanitizer")
        return 77
    for case in (a_restore_is_tried_twice, a_chain_is_damaged, a_record_is_changed, the_hashes_are_changed_too,
                 a_list_is_lost_and_the_keys_lie_on_a_stick, a_clock_is_wrong_and_a_member_leaves):
        if case.__name__ in sys.argv or len(sys.argv) == 1:
            with tempfile.TemporaryDirectory() as directory, running:
                case(pathlib.Path(directory))
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
