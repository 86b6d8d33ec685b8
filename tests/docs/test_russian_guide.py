"""The Russian pages of the administrator's guide have the commands of the English ones, on the same machines and in
the same order. They are not a part of the schools' help. The messages in the table of the daily check are real."""
import os
import pathlib
import re
import sys

from test_manual import ROOT

sys.path.insert(0, str(ROOT / "tests/lib"))
from guide import PAGES, steps_of  # noqa: E402
from paired import Count  # noqa: E402

GUIDE = ROOT / "docs/guide"
HELP = pathlib.Path(os.environ["ZHURNAL_BUILD"]).parent / "gen/web/help"
# A command inside a sentence has one of these programs, and arguments.
IN_PROSE = re.compile(r"`((?:systemctl|journalctl|clevis|lsblk|make|set) [^`]+|--[a-z][^`]*|http://[^`]+)`")


def commands_of(text):
    """Only the command that chooses the language may differ."""
    lines = text.replace("set language ru", "set language en").splitlines()
    steps = steps_of(lines)
    covered = {step.line + offset for step in steps for offset in range(len(step.shown) + 1)}
    others = [(number, line) for number, line in enumerate(lines, 1) if number not in covered]
    return {"with a prompt": [(step.machines, step.command) for step in steps],
            "in a file to write": [step.shown for step in steps if step.command.startswith("cat ")],
            "without a prompt": [line.strip() for _, line in others if line.startswith("    ")],
            "in sentences": sorted(set(IN_PROSE.findall(" ".join(line for _, line in others))))}


def invented_messages(page):
    """In a quoted message, an ellipsis, a number or the type A of a record stands for what varies."""
    rows = re.sub(r'"\s+"', "", (ROOT / "rpc/cluster/health/findings.def").read_text(encoding="utf-8"))
    rows = re.sub(r"\{\w+\?([^|]*)\|[^}]*\}", r"\1", rows)
    table = re.search(r"(?m)^\|.*`status`.*\|\n(\|.*\n)+", page.read_text(encoding="utf-8").split("\n## ")[3])[0]
    quoted = [quote for row in table.splitlines()[2:] for quote in re.findall(r"`([^`]+)`", row.split("|")[1])]
    assert quoted, f"{page} has no table of messages"
    return [quote for quote in quoted if not re.search(".*".join(map(re.escape, re.split(r"…|\d|\bA\b", quote))), rows)]


def main():
    count = Count()
    russian_pages = {*PAGES, "findings"}  # test_findings.py checks the list of messages.
    count.expect("each page has a translation", {path.stem for path in GUIDE.glob("ru/*.md")} == russian_pages)
    for page in PAGES:
        english, russian = ((GUIDE / folder / f"{page}.md").read_text(encoding="utf-8") for folder in (".", "ru"))
        ours, theirs = commands_of(english), commands_of(russian)
        for kind, commands in ours.items():
            count.expect(f"{page}.md has the same commands {kind}", commands == theirs[kind],
                         [each for each in commands + theirs[kind] if (each in commands) != (each in theirs[kind])])
        count.expect("  and the same levels of headings",
                     re.findall(r"(?m)^#+ ", english) == re.findall(r"(?m)^#+ ", russian))
        count.expect("  and each links to the other", f"](ru/{page}.md)" in english and f"](../{page}.md)" in russian)
    for folder in ".", "ru":
        invented = invented_messages(GUIDE / folder / "daily-check.md")
        count.expect(f"{folder}/daily-check.md quotes real messages", not invented, invented)
    help_pages = {path.stem for path in HELP.glob("*.html")}
    count.expect("the schools' help has none of them", help_pages and help_pages.isdisjoint(russian_pages), help_pages)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
