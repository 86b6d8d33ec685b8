"""Counts the e-mails of one school day of the realistic school, with and without digests. Finds the programs in PATH.

One guardian of each child subscribes to all topics, at once and in a digest. The node's clock shows that day, so that
its homework is not past. The count is that of the messages which a portal makes of the answers of ListNotices."""
import collections
import datetime
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
import clocks  # noqa: E402
from alone import Node, entry_pb2, journal_pb2, school_pb2  # noqa: E402
from google.protobuf.internal import decoder, encoder  # noqa: E402

DAY, HOUR = 20261124, 18
SCHOOL = ["--seed", "7", "--date", str(DAY), "--parallels", "2", "--fill", "24"]
AFTER_LESSONS = datetime.datetime(2026, 11, 24, 14, tzinfo=datetime.timezone.utc)
TOPICS = range(1, 6)


def generated(part):
    return subprocess.run(["school_day", "--part", part, *SCHOOL], check=True, stdout=subprocess.PIPE).stdout


def guardians_of(stream):
    """The first guardian of each pupil."""
    found, at = {}, 0
    while at < len(stream):
        size, at = decoder._DecodeVarint(stream, at)
        for event in journal_pb2.AppendRequest.FromString(stream[at:at + size]).draft.events:
            if event.HasField("guardian_linked") and not event.guardian_linked.restricted:
                found.setdefault(event.guardian_linked.pupil, event.guardian_linked.guardian)
        at += size
    return found


def subscription(node, guardian):
    request = node.request(guardian, school_pb2.ROLE_GUARDIAN)
    wish = request.draft.events.add(day=DAY).subscription_set
    wish.channel, wish.address_part, wish.digest_hour = 1, 1, HOUR
    wish.topics.extend(TOPICS)
    wish.digest_topics.extend(TOPICS)
    request.personal.add(subject=guardian, basis=entry_pb2.BASIS_CONSENT, text=f"{guardian}@example.org")
    return encoder._VarintBytes(request.ByteSize()) + request.SerializeToString()


def notices(front, school, **asked):
    """Returns them all, and the index of the last entry."""
    found = []
    while True:
        request = json.dumps({"school": school, "withAllTopics": True, **asked})
        reply = json.loads(subprocess.run([*front, "call", "NoticeService/ListNotices", request, "-o", "json"],
                                          check=True, stdout=subprocess.PIPE).stdout)
        found += reply.get("notices", [])
        if reply["throughIndex"] == reply["index"]:
            return found, reply["index"]
        asked["afterIndex"] = reply["throughIndex"]


def main():
    os.environ.update(clocks.moved(f"{int(AFTER_LESSONS.timestamp() - time.time()):+}"))
    with tempfile.TemporaryDirectory() as directory, Node(pathlib.Path(directory) / "node", empty=True) as node:
        here, school = pathlib.Path(directory), generated("show").split()[0].decode()
        ctl = ["zhurnalctl", "--endpoint", f"127.0.0.1:{node.port}", "--tls"]
        own, front = [*ctl, node.data / "tls"], [*ctl, here / "front"]
        subprocess.run([*own, "cert", "issue", "--frontend", "f", "--school", school, "--out", here / "front"],
                       check=True, stdout=subprocess.DEVNULL)
        node.school, setup = int(school), generated("setup")
        guardians = guardians_of(setup)
        subscriptions = b"".join(subscription(node, guardian) for guardian in set(guardians.values()))
        for entries, caller in ((generated("founding"), [*own, "--as", "founder"]), (setup, front),
                                (subscriptions, front), (generated("day"), front)):
            subprocess.run([*caller, "append", "--delimited"], input=entries, check=True, stdout=subprocess.DEVNULL)
        at_once, index = notices(front, school)
        in_digests, _ = notices(front, school, digest={"hour": HOUR, "throughIndex": index})
    print(f"{len(guardians)} pupils, {len(set(guardians.values()))} subscribers")
    print(f"at once: {len(at_once)} e-mails", dict(collections.Counter(notice["topic"] for notice in at_once)))
    print(f"in digests: {len({notice['ref']['person'] for notice in in_digests})} e-mails, of {len(in_digests)} facts")


if __name__ == "__main__":
    main()
