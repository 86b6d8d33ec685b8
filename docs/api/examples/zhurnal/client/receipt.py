"""Checks that a receipt is of one's own draft. docs/internals/formats.md#hashes defines the hashes."""
import hashlib
import struct
from base64 import b64decode
from typing import Any

from google.protobuf.message import DecodeError
from zhurnal.client import Failure, Frontend, encode, kind

try:
    from cryptography.exceptions import InvalidSignature
    from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey
except ImportError as lack:
    raise ImportError(f"{lack}. Install python3-cryptography") from None

GROUP, COMMAND = 1, 1


def sha256(*parts: bytes) -> bytes:
    return hashlib.sha256(b"".join(parts)).digest()


def draft_of(encoded: bytes) -> bytes:
    """The exact bytes of the draft in an Entry or an AppendRequest. Both have it as field 1."""
    try:
        return bytes(kind("Entry").FromString(encoded).draft)
    except DecodeError:
        return b""


def leaf_data(draft: bytes, added: bytes, answer: Any) -> bytes:
    """What the entry's leaf hashes: made of the own draft, what the leader has added, and the answer of Append."""
    bare = encode("Entry", draft=draft) + added
    if draft_of(bare) != draft:  # Of two fields with one number the last counts.
        raise Failure("what the node has added is damaged, or has a second draft. Tell the auditor")
    v = answer.verdict
    verdict = struct.pack(">BIIQQ32sQI", v.outcome, v.rule, v.event, v.school, v.school_index, v.school_chain,
                          v.first_index, len(v.events))
    events = [struct.pack(">BqI", each.timeliness, each.due_at_ms, each.warnings) for each in v.events]
    return struct.pack(">IQB", GROUP, answer.index, COMMAND) + sha256(bare) + sha256(verdict, *events)


def root_of(data: bytes, position: int, size: int, path: list[bytes]) -> bytes | None:
    """RFC 9162, section 2.1.3.2. None: the path does not fit a tree of this size."""
    root, last = sha256(b"\0", data), size - 1
    for other in path:
        if last == 0:
            return None
        while position == last and position % 2 == 0:
            position, last = position // 2, last // 2
        root = sha256(b"\1", other, root) if position % 2 else sha256(b"\1", root, other)
        position, last = position // 2, last // 2
    return root if last == 0 else None


def is_signed(checkpoint: str, signatures: str, keys: str) -> bool:
    """By a key of log.pub that has the name of the checkpoint's cluster. Other lines are those of witnesses."""
    for name, key_id, key in (line.split("+", 2) for line in keys.splitlines() if line.startswith("zhurnal/")):
        for _, signer, text in (line.split(" ") for line in signatures.splitlines()):
            signature = b64decode(text)
            if checkpoint.startswith(f"{name}/") and (signer, signature[:4].hex()) == (name, key_id):
                try:
                    Ed25519PublicKey.from_public_bytes(b64decode(key)[1:]).verify(signature[4:], checkpoint.encode())
                    return True
                except InvalidSignature:
                    return False
    return False


def check_receipt(receipt: str, data: bytes, school: int, keys: str) -> None:
    """Needs no node. `data` is from leaf_data(), and `keys` is the text of log.pub."""
    try:
        proof, checkpoint, signatures = receipt.split("\n\n")
        (form, extra, index, *path), (origin, size, root) = proof.split("\n"), checkpoint.split("\n")
        position, hashes = int(index.removeprefix("index ")), [b64decode(each) for each in path]
        if form != "c2sp.org/tlog-proof@v1" or b64decode(extra.removeprefix("extra ")) != data:
            raise Failure("the receipt is not of this draft. Keep both, and tell the auditor")
        if not 0 <= position < int(size) or root_of(data, position, int(size), hashes) != b64decode(root):
            raise Failure("the path of the receipt does not lead to its checkpoint. Ask another node")
        if origin.split("/")[2] != str(school) or not is_signed(checkpoint + "\n", signatures, keys):
            raise Failure("no key of log.pub has signed the receipt for this school. Is your log.pub the newest?")
    except (ValueError, IndexError) as error:
        raise Failure("the receipt is damaged. Ask another node") from error


def get_receipt(frontend: Frontend, entry: str, keys: str) -> str:
    """Returns the receipt of an entry of the outbox, after it has checked it."""
    answer = frontend.answer(entry)
    proof = frontend.read("GetProof", receipt_of=answer.index, with_added=True, with_cosignatures=True)
    draft = draft_of((frontend.outbox / f"{entry}.request").read_bytes())
    check_receipt(proof.receipt, leaf_data(draft, proof.added, answer), frontend.who["school"], keys)
    return str(proof.receipt)
