"""A stolen laptop is revoked, and stays out: on nodes that were off, after a rebuild, and after a restore.
The capitals name the rules of rpc/cluster/signed_settings/README.md."""
import pathlib
import shutil
import signal
import sys
import tempfile
import threading

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import Count, append, append_surely, refused  # noqa: E402
from cluster import Member, agree, await_leader, ctl, found, free_ports, wait_for  # noqa: E402
from health import is_check_well  # noqa: E402
from orders import exchange, fetch_all, operate, order_pb2, run  # noqa: E402

count = Count()


def issue(here, kind, name, *more):
    ctl("cert", "issue", "--tls", here / "tls", f"--{kind}", name, "--name", name, *more)


def admits(node, name):
    said = operate([node], "--as", name, "status")
    assert said.code != 3 or "refuses" in said, said
    return said.code != 3


def await_start(node):
    node.start()
    assert wait_for(node.status)


def revoked_at(node):
    return list(node.status().orders.revoked)


def is_recorded(nodes):
    return wait_for(lambda: agree(nodes) and all(node.status().orders.unrecorded == 0 for node in nodes))


def follow_log(node, name):
    """Opens a stream that stays open. Returns an event that is set when it ends."""
    stream = node.replay(name, follow=True)
    next(stream)
    ended = threading.Event()
    threading.Thread(target=lambda: (refused(list, stream), ended.set()), daemon=True).start()
    return ended


def revoking(here, nodes):
    for name in ("laptop", "second"):
        issue(here, "auditor", name)
    streams = [follow_log(node, "laptop") for node in nodes[:2]]
    nodes[2].stop()
    said = operate(nodes, "cert", "revoke", "auditor", "Laptop")
    count.expect("a wrong name is not revoked", said.code == 1 and "but one of auditor laptop" in said, said)
    said = operate(nodes, "cert", "revoke", "operator", "o")
    count.expect("nobody shuts himself out", said.code == 1 and "lock yourself out" in said, said)
    said = operate(nodes[:1], "cert", "revoke", "auditor", "laptop", "--why", "left in a bus")
    count.expect("cert revoke finds the other members", said.code == 0 and "2 of 3 nodes" in said, said)
    count.expect("CLOSE: open connections end", all(wait_for(ended.is_set) for ended in streams))
    count.expect("the nodes refuse him, and name him", not admits(nodes[0], "laptop")
                 and wait_for(lambda: nodes[0].said("because it is revoked") and nodes[0].said("name=laptop")))
    count.expect("another caller works", admits(nodes[0], "second"))
    said = run("cert", "issue", "--tls", here / "tls", "--auditor", "laptop", "--name", "again")
    count.expect("his name gets no new certificate", said.code == 1 and "revoked permanently" in said, said)
    ctl("cert", "issue", "--tls", here / "spare", "--auditor", "laptop", "--name", "again", "--out", here / "tls")
    count.expect("BY_NAME: nor does one work that an old copy of the directory signs", not admits(nodes[0], "again"))
    await_start(nodes[2])
    count.expect("a node that was off learns it", is_recorded(nodes) and not admits(nodes[2], "laptop"))
    said = operate(nodes, "cert", "list")
    count.expect("cert list tells it", said.code == 0 and "left in a bus" in said and "in use" in said, said)


def forging(here, nodes):
    ctl("cert", "init", "--tls", here / "other")
    run("cert", "revoke", "--tls", here / "other", "operator", "o", "--anyway")
    genuine = next(order for order in fetch_all(nodes[0].channel("frontend")) if order.statement)
    statement = order_pb2.OrderStatement.FromString(genuine.statement)
    statement.revoked.name = "second"
    forged = order_pb2.Order(statement=statement.SerializeToString(), signature=genuine.signature)
    count.expect_refused("SIGNED: an operator cannot revoke without the authority's key",
                         grpc.StatusCode.INVALID_ARGUMENT, "no valid signature",
                         refused(lambda: exchange(nodes[0].channel("operator"), orders=[forged])))
    nodes[0].stop()
    with (nodes[0].data / "orders").open("a", encoding="utf-8") as file:
        file.write((here / "other" / "orders").read_text(encoding="utf-8"))
    await_start(nodes[0])
    count.expect("nor does another authority's line in the file count",
                 revoked_at(nodes[0]) == ["auditor laptop"] and nodes[0].said("damaged or forged"))


def alone(nodes):
    """One node starts without the others, so it has only what is on its own disk."""
    for node in nodes:
        node.stop()
    node = nodes[0]
    (node.data / "orders").unlink()
    await_start(node)
    count.expect("a lost file is filled from the log", not admits(node, "laptop"))
    wait_for((node.data / "orders").exists)
    node.stop()
    shutil.rmtree(node.data / "views")
    await_start(node)
    count.expect("a revocation holds while the views are rebuilt", not admits(node, "laptop"))
    said = operate([node], "cert", "revoke", "auditor", "second")
    count.expect("cert revoke needs no leader", said.code == 0 and not admits(node, "second"), said)
    node.kill()
    await_start(node)
    count.expect("FILE: an order that is in no log outlives a crash", not admits(node, "second"))
    node.stop()
    for other in nodes[1:]:
        other.start()
    await_leader(nodes[1:])
    node.start()
    count.expect("RELOG: it gets from a follower into the log",
                 wait_for(lambda: all("auditor second" in revoked_at(each) for each in nodes)) and is_recorded(nodes))


def restore(here, name, *options, node="a1"):
    restored = Member(here, name, free_ports(1)[0])
    said = run("backup", "restore", here / "backup", "--data", restored.data, "--node", node, "--address",
               f"127.0.0.1:{restored.port}", *options)
    if said.code == 0:
        shutil.copytree(here / "a1" / "tls", restored.data / "tls")
        restored.config.write_text(f"[node]\ndata = {restored.data}\nlisten = 127.0.0.1:{restored.port}\n",
                                   encoding="utf-8")
        await_start(restored)
    return restored, said


def restoring(here, nodes, before):
    said = operate(nodes, "--as", "auditor", "backup", "save", "--clear", here / "backup", "--after", here / "full")
    assert said.code == 0 and "a chain of 2 backups" in said, said  # So the revocations stand in an increment.
    issue(here, "auditor", "late")
    assert operate(nodes, "cert", "revoke", "auditor", "late").code == 0
    kept_by_portal = [order for order in fetch_all(nodes[0].channel("frontend")) if order.statement]
    node, said = restore(here, "whole", "--until", before)
    with node:
        count.expect("WHOLE: a revoked laptop is refused after a restore to the time before",
                     not admits(node, "laptop") and not admits(node, "second"))
        count.expect("the restore prints whom it will admit, and what it cannot know",
                     "admit these callers:\n    auditor a\n" in said and "revoked:\n    auditor laptop\n" in said
                     and "Revocations after this backup are missing" in said, said)
        count.expect("the restored log gets the orders again", is_recorded([node]))
        was_admitted = admits(node, "late")
        exchange(node.channel("frontend"), orders=kept_by_portal)
        count.expect("GIVE_BACK: a portal gives back what the backup lacks", was_admitted and not admits(node, "late"))
    node, said = restore(here, "with-directory", "--tls", here / "tls", "-o", "json")
    with node:
        count.expect("DIRECTORY: so does the authority's directory, before the first start",
                     not admits(node, "late") and "auditor late" in said.objects()[0]["revoked"], said)


def looking(here, nodes):
    node, said = restore(here, "copy", "--look")
    with node:
        count.expect("a copy for looking answers reads", wait_for(lambda: len(list(node.replay())) > 0), said)
        last = node.last_index()
        count.expect_refused("it takes no write", grpc.StatusCode.FAILED_PRECONDITION, "accepts no writes",
                             refused(append, node.channel("founder"), node.registration(99)))
        said = operate([node], "member", "add", "b1=127.0.0.1:1")
        count.expect("nor a member", "accepts no writes" in said and node.last_index() == last, said)
        said = operate(nodes + [node], "check")
        count.expect("check names the copy, and does not tell to stop the cluster",
                     "is a read-only restore" in said and "Stop" not in said and said.code == 1, said)


def recipients(here, nodes):
    node = nodes[0]
    node.stop()
    with node.config.open("a", encoding="utf-8") as config:
        config.write(f"[backup]\ndirectory = {here}/backups\n")
    await_start(node)
    assert wait_for(lambda: node.status().backup_ms)
    for name in ("first.key", "second.key"):
        ctl("backup", "key", here / name)
    assert operate(nodes, "backup", "recipient", here / "first.key").code == 0
    first = node.status().backup_recipient
    said = operate(nodes, "backup", "recipient", here / "second.key")
    saved = operate([node], "backup", "save", here / "sealed")
    count.expect("backups are encrypted for the recipient of the newest order", said.code == 0 and saved.code == 0
                 and run("backup", "verify", here / "sealed", "--backup-key", here / "second.key").code == 0, said)
    count.expect("the node makes an encrypted backup at once", wait_for(lambda: any(
        ", encrypted" in run("backup", "verify", path) for path in (here / "backups").glob("*.backup"))))
    count.expect("check names the one that is not encrypted",
                 wait_for(lambda: "a1 still has 1 backups that are not encrypted" in operate(nodes, "check")))
    min((here / "backups").glob("*.backup")).unlink()
    count.expect("and says OK when it is deleted",
                 wait_for(lambda: is_check_well((said := operate(nodes, "check")).code, said.out)),
                 operate(nodes, "check"))
    said = run("check", "--config", node.config)
    count.expect("on a node, check calls with the node's certificate",
                 is_check_well(said.code, said.out) and (said.code != 0 or "3 of 3 nodes" in said), said)
    return first


def reloading(here, nodes, key):
    issue(here, "auditor", "duty")
    ended = follow_log(nodes[0], "duty")
    for node in nodes:
        with node.config.open("a", encoding="utf-8") as config:
            config.write("[tls]\nrefuse = auditor duty\nrefuse = operator O\n")
            config.write(f"[backup]\nrecipient = {key.hex()}\n" if node is nodes[0] else "")
        node.process.send_signal(signal.SIGHUP)
    count.expect("SIGHUP reads refuse", wait_for(ended.is_set) and not admits(nodes[0], "duty"))
    count.expect("and recipient, which wins over the order", nodes[0].status().backup_recipient == key)
    count.expect("a refuse that matches nobody is logged", nodes[0].said("Names are case-sensitive, and it knows o"))
    wait_for(lambda: operate(nodes, "status").code == 0)
    said = operate(nodes, "status", "-o", "json")
    count.expect("status names the differences, as notices", said.code == 0
                 and {notice["kind"] for notice in said.objects()[0]["notices"]} - {"clear-disk", "no-copy"}
                 == {"unknown-refusal", "unsigned-refusal", "mixed-recipients"}, operate(nodes, "status"))
    good = nodes[0].config.read_text(encoding="utf-8")
    nodes[0].config.write_text("[tls]\nrefuse = nonsense\n", encoding="utf-8")
    nodes[0].process.send_signal(signal.SIGHUP)
    count.expect("a configuration with a fault changes nothing",
                 wait_for(lambda: nodes[0].said("stay as they were")) and not admits(nodes[0], "duty"))
    nodes[0].config.write_text(good, encoding="utf-8")


def revoking_a_node(here, nodes):
    portal = "portal-00000000000000a3"
    issue(here, "frontend", portal, "--school", 77)
    said = operate(nodes, "cert", "revoke", "node", "a3")
    count.expect("a member is not revoked by mistake", said.code == 1 and "Nothing was revoked" in said, said)
    for other in nodes[1::-1] * 10:  # Each stop hands leadership over.
        if await_leader(nodes) is not nodes[2]:
            other.stop()
            await_start(other)
    said = operate(nodes, "cert", "revoke", "node", "a3", "--anyway")
    count.expect("a revoked leader hands leadership over", wait_for(lambda: await_leader(nodes) is not nodes[2]))
    count.expect("BOTH: a node takes the portal of its machine with it",
                 f"frontend {portal} is revoked" in said and not admits(nodes[1], portal), said)
    said = operate(nodes[2:], "status")
    count.expect("CLIENTS: zhurnalctl does not talk to a revoked node", said.code == 3 and "is revoked" in said, said)
    append_surely(nodes[1].channel("founder"), nodes[1].registration(78))
    count.expect("membership goes by the log alone, and check says so", wait_for(lambda: agree(nodes))
                 and "a3 is revoked, but is still a member" in operate(nodes, "check"))
    _, said = restore(here, "never", "--tls", here / "tls", node="a3")
    count.expect("no backup is restored under its id", said.code == 1 and not (here / "never").exists(), said)


def main():
    with tempfile.TemporaryDirectory() as temporary:
        here = pathlib.Path(temporary)
        nodes = found(here)
        with nodes[0], nodes[1], nodes[2]:
            shutil.copytree(here / "tls", here / "spare")
            append_surely(await_leader(nodes).channel("founder"), nodes[0].registration(77))
            assert wait_for(lambda: agree(nodes))
            before = nodes[0].last_index()
            assert operate(nodes, "--as", "auditor", "backup", "save", "--clear", here / "full").code == 0
            revoking(here, nodes)
            forging(here, nodes)
            alone(nodes)
            restoring(here, nodes, before)
            looking(here, nodes)
            reloading(here, nodes, recipients(here, nodes))
            revoking_a_node(here, nodes)
    return count.end()


sys.exit(main())
