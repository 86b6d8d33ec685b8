"""A node without other members is killed while it scrubs its log, or its power fails (power_cut.c). The next start must
find every entry, and finish the scrub. No mark may claim a scrub while a file still has an erased text.

    ZHURNAL_CUTS=n  at least so many kills and power cuts; 12 by default
    ZHURNAL_SEED=n  the same choices again"""
import collections
import os
import pathlib
import random
import shutil
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
import power  # noqa: E402
import scrubs  # noqa: E402
from alone import WAIT_S, Count  # noqa: E402
from cluster import wait_for  # noqa: E402

CUTS = int(os.environ.get("ZHURNAL_CUTS", "12"))
SEED = int(os.environ.get("ZHURNAL_SEED", "1"))
STEPS_MAX = 1024  # A start with a scrub has fewer writes and flushes.
NEAR = 12  # So many steps before and after the mark finish the copy, put it in place, and open it.
ENDS = (None, power.ALL_OLD, power.ALL_GARBAGE, power.TORN, power.MIXED)  # None: only the process ends.
BAD_WORDS = ("does not verify", "damaged", "uncertain", "not scrubbed")
chance = random.Random(SEED)


def copy(source, target):
    shutil.rmtree(target, ignore_errors=True)
    subprocess.run(["cp", "-a", "--sparse=always", source, target], check=True, timeout=WAIT_S)


class Trial:
    """Begins each cut with the same directory, which is due for a scrub."""

    def __init__(self, here, count):
        (self.node,), _ = scrubs.found_blocked(here, ["a1"])
        self.count, self.due, self.left = count, here / "due", collections.Counter()
        scrubs.add_to_log(self.node, "acts")
        copy(self.node.data, self.due)
        self.act, self.entries = self.finish()
        self.secrets = scrubs.secrets_of(self.entries)
        count.expect("a scrub leaves no salt of an erased text", not scrubs.kept(self.node, self.secrets))
        copy(self.due, self.node.data)
        count.expect("which were all there before", scrubs.kept(self.node, self.secrets) == self.secrets)

    def finish(self):
        """Starts the node as usual. Returns its mark and its entries."""
        said = scrubs.start(self.node)
        if self.node.process.poll() is not None or any(word in said for word in BAD_WORDS):
            self.node.kill()
            return 0, said
        wait_for(lambda: not self.node.group().rebuilding and self.node.status().erasure.log_index)
        mark = self.node.status().erasure.log_index
        found = mark, [entry for entry in scrubs.entries(self.node) if entry[0] <= mark]  # A start adds its own.
        self.node.kill()
        return found

    def stage(self):
        """How far the scrub has come, as the files show it."""
        log = self.node.data / "log"
        if (log / "scrubbed").exists():
            return "marked"
        if not (log / "new").exists():
            return "not begun"
        return "moving" if (log / "new/scrubbed").exists() and not (log / "new/data.mdb").exists() else "copying"

    def cut(self, step):
        """Ends the node before this write or flush. Returns True if the new mark was not in place by then."""
        copy(self.due, self.node.data)
        before = scrubs.output(self.node)
        power.start(self.node, at=step)
        scrubs.await_start(self.node, before.count("the node starts:"))
        self.node.kill()
        if "the log is scrubbed" in scrubs.output(self.node).removeprefix(before):
            return False
        end, stage = chance.choice(ENDS), self.stage()
        if end is not None:
            power.lose(self.node, end, chance)
        self.left[stage, "power cut" if end else "kill"] += 1
        lies = self.stage() == "marked" and scrubs.kept(self.node, self.secrets)
        mark, entries = self.finish()
        is_clean = not (self.node.data / "log/new").exists() and not scrubs.kept(self.node, self.secrets)
        is_whole = mark == self.act and entries == self.entries
        self.count.expect(
            f"step {step}, {stage}, sectors {end}: nothing is lost, and the next start scrubs",
            is_whole and is_clean and not lies,
            mark if isinstance(entries, list) else entries,
        )
        return stage != "marked"

    def last_step(self):
        """Searches for the last write or flush before the mark is in place. Each try that comes in time is a cut."""
        low, high = 0, STEPS_MAX
        while high - low > 1:
            middle = (low + high) // 2
            low, high = (middle, high) if self.cut(middle) else (low, middle)
        return low


def main():
    count = Count()
    print(f"ZHURNAL_SEED={SEED}")
    with tempfile.TemporaryDirectory(dir=power.quick_folder()) as here:
        trial = Trial(pathlib.Path(here), count)
        last = trial.last_step()
        count.expect("the search has found the end of the scrub", NEAR < last < STEPS_MAX - 1, last)
        trial.cut(last - 1)
        for turn in range(2 * CUTS):
            if sum(trial.left.values()) >= CUTS:
                break
            # Most steps only fill the new write-ahead file, so the first and the last ones are preferred.
            anywhere = chance.randint(1, chance.choice((last, min(last, 6 * NEAR))))
            trial.cut(anywhere if turn % 3 == 2 else last + chance.randint(-NEAR, NEAR))
        stages = {stage for stage, _ in trial.left}
        count.expect("the cuts came in each stage", stages >= {"copying", "moving", "marked"}, dict(trial.left))
        trial.node.errors.close()
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
