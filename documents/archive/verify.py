#!/usr/bin/env python3
"""Checks the archive of a school year. It needs Python 3.8 or later, and nothing else. README.txt has the formats."""
from __future__ import annotations

import argparse
import base64
import datetime
import hashlib
import os
import re
import struct
import sys
from pathlib import Path
from typing import Any, Iterator

P = 2**255 - 19  # Ed25519, RFC 8032: the field, the order of the group, and the constant of the curve.
L = 2**252 + 27742317777372353535851937790883648493
D = -121665 * pow(121666, P - 2, P) % P
LOG, WITNESS = 1, 4  # The types of keys.
NUMBER = rb"(0|[1-9][0-9]{0,19})"
CHECKPOINT = rb"((zhurnal/[0-9a-f]{32})/%s/%s\n%s\n(\S{44})\n)\n((?:\xe2\x80\x94 [!-*,-~]+ \S+\n)+)" % (3 * (NUMBER,))


def need(condition: object, sentence: str) -> None:
    if not condition:
        raise ValueError(sentence)


def sha(data: bytes) -> bytes:
    return hashlib.sha256(data).digest()


def unbase64(text: bytes) -> bytes:
    need(base64.b64encode(base64.b64decode(text)) == text, "a key, a root or a signature is no base64")
    return base64.b64decode(text)


def moment(seconds: float) -> str:
    return f"{datetime.datetime(1970, 1, 1) + datetime.timedelta(seconds=seconds):%Y-%m-%d %H:%M:%S} UTC"


def add(a: tuple[int, int], b: tuple[int, int]) -> tuple[int, int]:
    t = D * a[0] * b[0] * a[1] * b[1]
    return (a[0] * b[1] + b[0] * a[1]) * pow(1 + t, -1, P) % P, (a[1] * b[1] + a[0] * b[0]) * pow(1 - t, -1, P) % P


def times(n: int, point: tuple[int, int]) -> tuple[int, int]:
    result = (0, 1)
    for bit in bin(n)[2:]:
        result = add(add(result, result), point) if bit == "1" else add(result, result)
    return result


def point_of(encoded: bytes) -> tuple[int, int] | None:
    sign, y = divmod(int.from_bytes(encoded, "little"), 2**255)
    square = (y * y - 1) * pow(D * y * y + 1, -1, P) % P
    x = pow(square, (P + 3) // 8, P)
    x = x if x * x % P == square else x * pow(2, (P - 1) // 4, P) % P
    point = (P - x if x % 2 != sign else x, y)
    return point if y < P and x * x % P == square and times(8, point) != (0, 1) else None


def is_signature(signature: bytes, message: bytes, key: bytes) -> bool:
    base, a, r = point_of(b"\x58" + 31 * b"\x66"), point_of(key), point_of(signature[:32])
    s = int.from_bytes(signature[32:], "little")
    h = int.from_bytes(hashlib.sha512(signature[:32] + key + message).digest(), "little") % L
    return bool(len(signature) == 64 and base and a and r and s < L and times(s, base) == add(r, times(h, a)))


def root_of(leaves: bytes) -> bytes:
    if len(leaves) <= 32:  # RFC 6962, section 2.1.
        return leaves or sha(b"")
    left = 32 << (len(leaves) // 32 - 1).bit_length() - 1
    return sha(b"\1" + root_of(leaves[:left]) + root_of(leaves[left:]))


def varint(n: int) -> bytes:
    return bytes([n]) if n < 128 else bytes([n & 127 | 128]) + varint(n >> 7)


def number_at(data: bytes, at: int) -> tuple[int, int]:
    value = 0
    for i in range(10):
        value |= (data[at + i] & 127) << 7 * i
        if data[at + i] < 128:
            return value, at + i + 1
    raise IndexError


def fields(data: bytes) -> Iterator[tuple[int, Any, bytes]]:
    """Protocol Buffers: the number, the value and all bytes of each field. What does not parse has the number 0."""
    at = 0
    while at < len(data):
        try:
            tag, start = number_at(data, at)
            number, start = number_at(data, start) if tag & 7 in (0, 2) else (0, start)
            end = start + {0: 0, 1: 8, 2: number, 5: 4}.get(tag & 7, len(data))
        except IndexError:
            end = len(data) + 1
        if end > len(data):
            yield 0, None, data[at:]
            return
        value, whole, at = data[start:end], data[at:end], end
        yield tag >> 3, value if tag & 7 == 2 else number + int.from_bytes(value, "little"), whole


def last_values(message: bytes) -> dict[int, Any]:
    return {number: value for number, value, _ in fields(message)}


def sealed(subject: int, basis: int, alg: int, content: bytes) -> bytes:
    inner = (b"\x09" + struct.pack("<Q", subject) if subject else b"") + (b"\x10" + varint(basis) if basis else b"")
    inner += (b"\x18" + varint(alg) if alg else b"") + b"\x2a" + varint(len(content)) + content
    return b"\x1a" + varint(len(inner)) + inner


def bare(payload: bytes) -> bytes:
    """The payload with the hash of each personal text in the place of that text."""
    pieces = []
    for number, value, whole in fields(payload):
        part = last_values(value) if number == 3 and isinstance(value, bytes) else {}
        subject, basis, text = part.get(1, 0), part.get(2, 0), part.get(5)
        is_part = isinstance(subject, int) and isinstance(basis, int) and isinstance(text, bytes)
        if text and is_part and len(text) >= 16 and basis < 256 and whole == sealed(subject % 2**64, basis, 0, text):
            whole = sealed(subject, basis, 1, sha(text[:16] + struct.pack(">QB", subject, basis) + text[16:]))
        pieces.append(whole if number != 12 else b"")
    return b"".join(pieces)


def messages(message: bytes, wanted: int) -> list[bytes]:
    return [value for number, value, _ in fields(message) if number == wanted and isinstance(value, bytes)]


def records(data: bytes, name: str) -> Iterator[tuple[int, int, bytes, bytes]]:
    """The number in the school, the index in the log, the payload and the verdict of each entry."""
    at = 0
    while at < len(data):
        payload_end = at + 12 + int.from_bytes(data[at + 8:at + 12], "big")
        end = payload_end + 4 + int.from_bytes(data[payload_end:payload_end + 4], "big")
        index, payload, verdict = data[at:at + 8], data[at + 12:payload_end], data[payload_end + 4:end]
        need(end <= len(data) and len(verdict) >= 69 and len(verdict) % 13 == 4, f"the file {name} is cut or damaged")
        yield int.from_bytes(verdict[17:25], "big"), int.from_bytes(index, "big"), payload, verdict
        at = end


def keys_of(text: bytes) -> dict[str, tuple[bytes, bytes]]:
    """For each line of a file of keys: the name, and the type with the public key."""
    keys = {}
    for line in (line.strip() for line in text.replace(b"\xef\xbb\xbf", b"", 1).split(b"\n")):
        if line and not line.startswith(b"#"):
            need(re.fullmatch(rb"[!-*,-~]+\+[0-9a-f]{8}\+[^=]{44}", line), "a key is damaged")
            name, key_id, encoded = line.split(b"+", 2)
            key = unbase64(encoded)
            need(key[0] in (LOG, WITNESS) and sha(name + b"\n" + key)[:4].hex() == key_id.decode(), "a key is damaged")
            keys[line.decode()] = name, key
    need(keys, "a file of keys is empty")
    return keys


class Archive:
    def __init__(self, directory: Path) -> None:
        self.paths = {p.relative_to(directory).as_posix(): p for p in sorted(directory.rglob("*")) if p.is_file()}
        ignored = r"SHA256SUMS.*|__pycache__/.*|(.*/)?(\.[^/]*|Thumbs\.db|desktop\.ini)"
        self.names = [name for name in self.paths if not re.fullmatch(ignored, name)]
        self.signers: dict[str, tuple[int, int]] = {}  # For each key: how many entries it has signed, and when.

    def read(self, name: str) -> bytes:
        need(name in self.paths, f"the file {name} is missing")
        return self.paths[name].read_bytes()

    def check_sums(self, fingerprint: str | None) -> list[str]:
        sums, listed = self.read("SHA256SUMS"), []
        need(fingerprint in (None, sha(sums).hex()), "SHA256SUMS has another fingerprint than the one that you gave")
        for n, line in enumerate(re.findall(rb"[^\n]*\n|[^\n]+", sums), 1):
            need(re.fullmatch(rb"[0-9a-f]{64}  .*\n", line), f"line {n} of SHA256SUMS is damaged")
            listed.append(line[66:-1].decode(errors="replace"))
            is_same = sha(self.read(listed[-1])).hex() == line[:64].decode()
            need(is_same, f"the file {listed[-1]} is not the one that SHA256SUMS lists")
        for name in self.names:
            need(name in listed, f"the file {name} is not in SHA256SUMS")
        return [f"Files           {len(listed)}", f"Fingerprint     {sha(sums).hex()}"]

    def check_note(self, name: str, needed: int) -> tuple[bytes, int, int]:
        """Returns the cluster, the school and the number of entries."""
        match = re.fullmatch(CHECKPOINT, self.read(name))
        if match is None:
            raise ValueError(f"{name} is no signed checkpoint")
        text, cluster, school, _, size, root, lines = match.groups()
        types = set()
        for _, signer, encoded in (line.split(b" ") for line in lines.split(b"\n")[:-1]):
            signature = unbase64(encoded)
            for line, (key_name, key) in keys_of(self.read("keys")).items():
                if key_name == signer and sha(signer + b"\n" + key)[:4] == signature[:4]:
                    start = 12 if key[0] == WITNESS else 4
                    time = int.from_bytes(signature[4:start], "big")
                    message = b"cosignature/v1\ntime %d\n" % time + text if key[0] == WITNESS else text
                    is_right = is_signature(signature[start:], message, key[1:])
                    need(is_right, f"{name}: the signature of {signer.decode()} is wrong")
                    if key[0] == WITNESS or signer == cluster:
                        self.signers[line] = max(self.signers.get(line, (0, 0)), (int(size), time))
                        types.add(key[0])
        need(needed in types, f"{name}: no {'cluster' if needed == LOG else 'witness'} of the file keys has signed it")
        leaves = self.read("leaves")[:32 * int(size)]
        is_root = len(leaves) == 32 * int(size) and root_of(leaves) == unbase64(root)
        need(is_root, f"the file leaves does not give the root of {name}")
        return cluster, int(school), int(size)

    def check_checkpoints(self, trusted: dict[str, tuple[bytes, bytes]]) -> list[str]:
        cluster, school, size = self.check_note("checkpoint", LOG)
        need(len(self.read("leaves")) == 32 * size, f"the file leaves must have {size} hashes")
        for name in (name for name in self.names if name.startswith("cosigned/")):
            is_ours = self.check_note(name, WITNESS)[:2] == (cluster, school)
            need(is_ours, f"{name} is about other entries than those of the archive")
        for line, (signer, key) in trusted.items():
            need(key[0] == LOG or line in self.signers, f"the witness {signer.decode()} has not signed this archive")
        sizes = [self.signers.get(line, (0, 0))[0] for line, (_, key) in trusted.items() if key[0] == LOG]
        need(not sizes or size in sizes, "none of the cluster's keys that you gave has signed the checkpoint")
        said = [f"Cluster         {cluster[8:].decode()}", f"School          {school}"]
        for line, (count, time) in self.signers.items():
            witnessed = f"Witnessed       {count} entries on {moment(time)}, by\n{'':16}"
            said.append(("Signed by       " if keys_of(line.encode())[line][1][0] == LOG else witnessed) + line)
        return said

    def check_entries(self) -> list[str]:
        leaves, year, first, label, omitted, recorded = self.read("leaves"), self.read("year"), 0, "", 0, 0
        need(re.fullmatch(NUMBER + rb"\n", year), "the file year is damaged")
        files = {name: records(self.read(name), name) for name in ("omitted", "entries")}
        heads, erased, blocked = {name: next(rest, None) for name, rest in files.items()}, [], set()
        for n in range(1, len(leaves) // 32 + 1):
            found = [(name, head) for name, head in heads.items() if head and head[0] == n]
            need(found, f"entry {n} is missing or moved")
            name, (_, index, payload, verdict) = found[0]
            of_payload = payload if name == "omitted" else sha(bare(payload))
            leaf = sha(struct.pack(">BIQB", 0, 1, index, 1) + of_payload + sha(verdict))
            need(leaf == leaves[32 * n - 32:32 * n], f"entry {n} was changed")
            if name == "omitted":
                sets_nothing_up = verdict[0] != 1 or all(timeliness > 1 for timeliness in verdict[69::13])
                need(not first and sets_nothing_up, f"entry {n} is omitted, but the year needs it")
                omitted += 1
            else:
                recorded, kinds = last_values(payload).get(4, 0), (103, 110, 115, 157, 215, 415)
                gone = {k + 1 for k, part in enumerate(messages(payload, 3)) if last_values(part).get(3)}
                for event in messages(messages(payload, 1)[0], 4) if verdict[0] == 1 else []:
                    for kind, said in ((k, last_values(v)) for k, v, _ in fields(event) if k in kinds):
                        if kind in (103, 110) and said.get(1 if kind == 103 else 6) == int(year):
                            first, label = first or n, said.get(2, b"").decode() if kind == 103 else label
                        erased += [(n, said.get(1)) for k in (2, 3, 4, 5) if kind in (115, 215) and said.get(k) in gone]
                        blocked |= {said.get(k) for k in {157: (1,), 415: (1, 2)}.get(kind, ())}
            heads[name] = next(files[name], None)
        need(not any(heads.values()), "the archive has more entries than its checkpoint")
        for n, person in erased:
            need(person in blocked, f"a name was erased from entry {n}")
        need(first, "no entry opens the year that the file year names")
        count = f"{len(leaves) // 32}; the year begins with entry {first}; {omitted} before it are omitted"
        return [f"Year            {label}", f"Entries         {count}", f"Last recorded   {moment(recorded // 1000)}"]

    def show(self, message: bytes, kind: str, schema: str, indent: str = "") -> Iterator[str]:
        """Writes a message with the names that the schema gives its fields and values."""
        body = re.search(rf"^message {kind} {{.*?^}}", schema, re.S | re.M)
        known = {int(n): (t, name) for t, name, n in re.findall(r"(\w+) (\w+) = (\d+)", body[0] if body else "")}
        for number, value, _ in fields(message):
            of, name = ("Draft", "draft") if (kind, number) == ("Entry", 1) else known.get(number, ("", str(number)))
            if isinstance(value, bytes) and f"\nmessage {of} {{" in schema:
                yield from [f"{indent}{name}", *self.show(value, of, schema, indent + "  ")]
            elif of == "string" or (kind, number) == ("Sealed", 5) and not last_values(message).get(3):
                yield f"{indent}{name}: {value[0 if of == 'string' else 16:].decode(errors='replace')!r}"
            else:
                word = re.search(rf"^enum {of} {{[^}}]*?(\w+) = {value};", schema, re.M) if type(value) is int else None
                yield f"{indent}{name}: {word[1] if word else value.hex() if isinstance(value, bytes) else value}"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("directory", nargs="?", type=Path, default=Path(os.path.abspath(__file__)).parent)
    parser.add_argument("--keys", type=Path, help="keys that you have from elsewhere: log.pub, witness.pub")
    parser.add_argument("--fingerprint", type=str.lower, help="the SHA-256 of SHA256SUMS that you have from elsewhere")
    parser.add_argument("--show", type=int, metavar="N", help="prints entry N, or all with 0, and checks nothing")
    given = parser.parse_args()
    sys.stdout.reconfigure(errors="backslashreplace")  # type: ignore
    try:
        archive = Archive(given.directory)
        if given.show is not None:
            schema = re.sub("//.*", "", "".join(archive.read(n).decode() for n in archive.names if ".proto" in n))
            for n, index, payload, verdict in records(archive.read("entries"), "entries"):
                if given.show in (0, n):
                    print(f"Entry {n}, index {index}, {'accepted' if verdict[0] == 1 else 'without effect'}")
                    print(*archive.show(payload, "Entry", schema, "  "), sep="\n")
            return 0
        sums = archive.check_sums(given.fingerprint) + ["Tables not compared: zhurnalctl archive verify does that."]
        signed = archive.check_checkpoints(keys_of(given.keys.read_bytes()) if given.keys else {})
        lines = signed[:2] + archive.check_entries() + signed[2:] + sums
    except (ValueError, OSError) as error:
        print(ascii(f"verify.py: the archive does not verify: {error}")[1:-1], file=sys.stderr)
        return 1
    print(*(re.sub("[\0-\t\v-\x1f\x7f-\x9f]", " ", line) for line in lines), "The archive is whole.", sep="\n")
    return 0


if __name__ == "__main__":
    sys.exit(main())
