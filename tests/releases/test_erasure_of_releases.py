"""An erasure reaches the texts that a release has written: in its log, its write-ahead file and its backups."""
import base64
import json
import pathlib
import re
import shutil
import sys
import tempfile

from release import Programs, clocks, folders, wait_for
from test_releases import LATER_S, Count, Release
from byte_search import all_found, figures, search
from zhurnal.v1 import entry_pb2, school_pb2

BLOCK_ID, DAY_S = bytes(range(16)), 24 * 3600


class Erasure:
    """Erases all contacts and notes of the school."""

    def __init__(self, release):
        self.release, self.school = release, str(release.recorded["school"])
        self.node = release.node("killed")
        self.backups = pathlib.Path(f"{self.node.data}.backups")
        self.node.config.write_text(re.sub(r"(?m)^keep = \d+", "keep = 1", self.node.config.read_text()))

    def entries(self):
        records = self.node.ask("auditor", "LogService/Replay", schools=[self.school])
        return [entry_pb2.Entry.FromString(base64.b64decode(record["entry"])) for record in records]

    def find_texts(self):
        """The salts of all comments and messages, and those of their texts that stand nowhere else in the journal."""
        self.needles, others, heads = set(), b"", []
        for entry in self.entries():
            draft = entry_pb2.Draft.FromString(entry.draft)
            parts = {getattr(event, kind).text_part for event in draft.events
                     if (kind := event.WhichOneof("kind")) in ("comment_added", "message_sent")}
            others += entry.draft
            for number, part in enumerate(entry.sealed, 1):
                if number in parts:
                    self.needles |= {part.sealed[:16], part.sealed[16:]}
                else:
                    others += part.sealed
            heads += [event.role_granted.person for event in draft.events
                      if event.role_granted.role == school_pb2.ROLE_HEAD]
        self.head = heads[0]
        self.needles = {needle for needle in self.needles if len(needle) >= 16 and needle not in others}

    def record(self, name, event, entry_id=None):
        draft = {"school": self.school, "actor": {"person": str(self.head), "role": "ROLE_HEAD"},
                 "events": [{"day": 20231222, **event}], **({"entryId": entry_id.hex()} if entry_id else {})}
        file = self.release.here / "request.json"
        file.write_text(json.dumps({"draft": draft}))
        done = self.node.command("--as", "frontend", "append", file)
        self.release.expect(name, done["exit"] == 0, done, self.node.sentence)

    def state(self):
        lines = self.node.command("--as", "operator", "erasures", "-o", "json")["lines"]
        return lines[0] if lines else {"complete": False, "missing": []}

    def named(self):
        return [reason.get("path") for member in self.state()["missing"] for reason in member["reasons"]]

    def run(self):
        release, node = self.release, self.node
        with node:
            self.find_texts()
            assert node.command("--as", "operator", "level", "raise")["exit"] == 0
            self.record("the head blocks", {"textsBlocked": {
                "beforeIndex": node.group()["lastIndex"], "reason": "ERASURE_REASON_EXPIRED",
                "categories": ["TEXT_CATEGORY_CONTACT", "TEXT_CATEGORY_NOTE"]}}, BLOCK_ID)
            node.stop()
        old = [pathlib.Path(shutil.copy(file, self.backups)) for file in release.here.glob("*.backup")]
        before = search(self.needles, node.data, self.backups)
        release.expect(f"the search finds the texts {figures(before, self.needles)}",
                       self.needles and all_found(before) == self.needles)
        node.programs = Programs(moment=release.recorded["moment"] + LATER_S + 4 * DAY_S)
        with node:
            blocked = {"entryId": base64.b64encode(BLOCK_ID).decode(), "event": 1}
            self.record("the head erases", {"textsErased": {"blocked": blocked, "actNumber": "1"}})
            group = node.group()
            node.stop()
        with node:
            wait_for(lambda: self.named() == sorted(map(str, old)), "erasures does not name the backups of the release")
            for file in old:
                file.unlink()
            wait_for(lambda: self.state()["complete"], "the act does not complete")
            after = search(self.needles, node.data, self.backups)
            release.expect(f"no text and no salt is left {figures(after, self.needles)}", not after.hits, *after.hits)
            release.expect("the digest is the same", release.has_digest(node, group["appliedIndex"], group["digest"]))
            done = node.command("--as", "auditor", "verify")
            release.expect("verify passes", done["exit"] == 0, done, node.sentence)


def main():
    if not clocks.PRELOAD or Programs(moment=1).run("zhurnald", "--version", check=False).returncode != 0:
        print("the package faketime is missing, or does not go with a sanitizer")
        return 77
    count = Count()
    for folder in folders()[1:]:  # Format 1 has no write-ahead file and no backups.
        with tempfile.TemporaryDirectory() as temporary:
            Erasure(Release(count, folder, pathlib.Path(temporary))).run()
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
