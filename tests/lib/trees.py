"""The trees of schools, computed from the answers of Replay as docs/internals/formats.md describes them."""
import base64
import collections
import hashlib
import struct

from alone import entry_pb2

GROUP = 1


def sha(data):
    return hashlib.sha256(data).digest()


def bare(payload):
    """A node writes the fields of an entry in order, as protobuf does. Only an erasure puts its hash last."""
    entry = entry_pb2.Entry.FromString(payload)
    trailer = entry_pb2.Entry(first_hash=entry.first_hash).SerializeToString()
    entry.ClearField("first_hash")
    assert entry.SerializeToString() + trailer == payload
    for part in entry.sealed:
        if part.alg == 0:
            part.sealed = sha(part.sealed[:16] + struct.pack(">QB", part.subject, part.basis) + part.sealed[16:])
            part.alg = 1
    return entry.SerializeToString()


def verdict_hash(verdict):
    events = b"".join(struct.pack(">BqI", each.timeliness, each.due_at_ms, each.warnings) for each in verdict.events)
    return sha(
        struct.pack(
            ">BIIQQ32sQI",
            verdict.outcome,
            verdict.rule,
            verdict.event,
            verdict.school,
            verdict.school_index,
            verdict.school_chain,
            verdict.first_index,
            len(verdict.events),
        )
        + events
    )


def leaves_by_school(records):
    leaves = collections.defaultdict(list)
    for record in records:
        head = struct.pack(">BIQB", 0, GROUP, record.index, 1)
        leaves[record.verdict.school].append(sha(head + sha(bare(record.entry)) + verdict_hash(record.verdict)))
    return leaves


def root(leaves):
    if len(leaves) < 2:
        return leaves[0] if leaves else sha(b"")
    half = 1 << (len(leaves) - 1).bit_length() - 1
    return sha(b"\1" + root(leaves[:half]) + root(leaves[half:]))


def has_leaves(proof, leaves):
    """Whether an answer to GetProof with leaves_from 1 has these leaves, and their size and root in its checkpoint."""
    return proof.leaves == b"".join(leaves) and proof.checkpoint.split("\n")[1:3] == [
        str(len(leaves)),
        base64.b64encode(root(leaves)).decode(),
    ]
