#!/usr/bin/env python3
"""Walks all rows of findings.def, and compares the manual's two pages with them. --write writes those pages."""
import pathlib
import re
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/lib"))

TABLE = ROOT / "rpc/cluster/health/findings.def"
STRING = r'"(?:[^"\\]|\\.)*"'
ARGUMENT = re.compile(r"\{(\w+)(\.\.\.|\?[^{}|]*\|[^{}|]*)?\}")
MACHINES = {"host", "portal", "endpoint", "copy"}
# These name no machine by such an argument. They concern the whole district, or list places of several sorts.
OF_NO_MACHINE = """
    ADDRESS_FAILS ADDRESS_REQUIRED ADMIN_REQUIRED ALERT_SENDER_REQUIRED ALL_LOST CALLER_UNTRUSTED CA_EXPIRES
    CLOCKS_PARTED CLOCK_JUMPED COPY_REQUIRED DIRECTORY_CERTIFICATE ENDING_CERTIFICATES ENTRY_AHEAD FEW_VOTERS
    IGNORED_REVOCATION LACKS_SCHOOL LEFT_BACKUPS LEFT_IN_COPY LOW_LEVEL MAIL_WAITS NO_ADDRESS NO_ADMIN
    NO_ALERT_SENDER NO_BACKUPS NO_COPY NO_DETAILS NO_LEADER NO_NODE NO_WRITES ONE_PORTAL OVERDUE
    OVERRIDDEN_SETTINGS OWN_CLOCK_DIFFERS PENDING_SETTINGS PORTAL_UNTRUSTED
    UNKNOWN_REFUSAL UNPROVEN_ADDRESS UNRECORDED_SETTINGS UNSIGNED_REFUSAL WITNESS_CERTIFICATE
""".split()
ORIGIN = "<!-- tests/docs/test_findings.py --write makes this page from rpc/cluster/health/findings.def. -->"
ENGLISH_HEAD = """# What `status`, `check` and the alerts can say

This page lets an administrator look up a line. Each line has a cause and an action. [Repair](repair.md) has the longer
steps. Capitals such as `HOST` stand for what varies. Equal lines about several machines or schools are printed as one.
Some lines are joined from parts, so search for the first or last few words of a line.
After `zhurnalctl set language ru`, the lines are [in Russian](../guide/ru/findings.md).
"""
RUSSIAN_HEAD = """# Сообщения `status`, `check` и писем о неполадках

На этой странице администратор может найти любое сообщение. В каждом названы причина и то, что нужно сделать.
Частые случаи разобраны в [ежедневной проверке](daily-check.md), редкие – в [справочнике](../../operating/repair.md),
на английском. Заглавными буквами, например `HOST`, обозначено то, что меняется. Одинаковые сообщения о нескольких
машинах или школах печатаются одной строкой. Русский язык включает команда `zhurnalctl set language ru`. Без неё
сообщения выводятся [по-английски](../../operating/findings.md).
"""
# Each page has its beginning, and the cause and the action among the texts of a row.
PAGES = {"docs/operating/findings.md": (ENGLISH_HEAD, slice(0, 2)),
         "docs/guide/ru/findings.md": (RUSSIAN_HEAD, slice(2, 4))}


def read_rows():
    """Each is its macro, its key and its texts."""
    source = re.sub(r"/\*.*?\*/", "", TABLE.read_text(encoding="utf-8"), flags=re.S)
    rows = []
    for macro, key, texts in re.findall(rf"^(FINDING|PHRASE|SENT)\((?:(\w+),)?((?:\s|,|{STRING})+)\)", source, re.M):
        columns = re.findall(rf"(?:{STRING}\s*)+", texts)
        rows.append((macro, key, ["".join(part[1:-1] for part in re.findall(STRING, one)) for one in columns]))
    assert len(rows) == len(re.findall(r"^[A-Z]+\(", source, re.M)), "a row cannot be read"
    return rows


def languages(texts):
    return " ".join(texts[:len(texts) // 2]), " ".join(texts[len(texts) // 2:])


def arguments(text):
    """Those that are shown, with the mark of a list."""
    return {name + form for name, form in ARGUMENT.findall(text) if not form.startswith("?")}


def names(text):
    return {name for name, _ in ARGUMENT.findall(text)}


def commands(text):
    return set(re.findall(r"zhurnalctl (?:set \w+|(?:cert|member|portal|copy|backup|school) \w+)", text))


def faults_of(macro, key, texts):
    english, russian = languages(texts)
    if not all(texts):
        yield "has an empty text"
    if arguments(english) != arguments(russian) or names(english) != names(russian):
        yield "has other arguments in Russian"
    if re.search("[{}]", ARGUMENT.sub("", english + russian)) or len(names(english)) > 5:
        yield "has a broken argument, or more than five"
    if re.search("[а-я]", english):
        yield "has Russian in its English"
    for one, other in zip(texts, texts[len(texts) // 2:]):
        if re.search("[a-z]{2}", ARGUMENT.sub("", one)) and not re.search("[а-яА-Я]", other):
            yield "is not translated"
    if macro == "FINDING" and not commands(english) <= commands(russian):
        yield "lacks a command in Russian"
    if macro == "FINDING" and bool(names(english) & MACHINES) == (key in OF_NO_MACHINE):
        yield "must have an argument `host` or `portal`, or else be in OF_NO_MACHINE"


def count_arguments(source, at):
    """Of a call, from behind its key."""
    depth = commas = 0
    for token in re.finditer(rf"{STRING}|'[^']+'|[(),]", source[at:]):
        depth += {"(": 1, ")": -1}.get(token[0], 0)
        commas += token[0] == "," and depth == 0
        if depth < 0:
            break
    return commas


def check_calls(count, rows):
    source = "".join(path.read_text(encoding="utf-8") for folder in ("rpc", "cli", "portal")
                     for path in (ROOT / folder).rglob("*.c"))
    wanted = {f"{macro}_{key}": len(names(languages(texts)[0])) for macro, key, texts in rows if key}
    unused = set(wanted) - set(re.findall(r"\w+", source))
    count.expect("each row is used", not unused, *unused)
    calls = list(re.finditer(r"(?:warning|problem|critical|notice_add|say|FINDING_OF|detail_phrase)\("
                             r"(?:\s*(?:health|notice|text, language),)?"
                             r"\s*((?:FINDING|PHRASE)_\w+)(?=[,)])", source))
    wrong = [call[1] for call in calls if count_arguments(source, call.end()) != wanted[call[1]]]
    count.expect("each call has the arguments of its row", len(calls) > 100 and not wrong, *wrong)


def shown(cause, action):
    line = cause + ("" if action[0] == "," else ". " if action[0].isupper() else ": ") + action
    line = ARGUMENT.sub(lambda one: one[2][1:].split("|")[0] if "?" in one[0] else one[1].upper().join("  "), line)
    return "`" + re.sub(r" (?=[ ,.:)])|(?<=\() ", "", line).strip() + "`"


def page_of(rows, head, language):
    lines = dict.fromkeys(f"- {shown(*texts[language])}\n" for macro, _, texts in rows if macro == "FINDING")
    return f"{head}\n{ORIGIN}\n\n{''.join(lines)}"


def main():
    rows = read_rows()
    pages = {path: page_of(rows, *form) for path, form in PAGES.items()}
    if sys.argv[1:] == ["--write"]:
        for path, page in pages.items():
            (ROOT / path).write_text(page, encoding="utf-8")
        return 0
    from alone import Count  # It needs the packages of the tests, and --write does not.
    count = Count()
    faults = [f"{row[1] or row[2][0]} {fault}" for row in rows for fault in faults_of(*row)]
    count.expect("each row has both languages, and names its machine", not faults, *faults)
    check_calls(count, rows)
    for path, page in pages.items():
        count.expect(f"{path} has each finding", (ROOT / path).read_text(encoding="utf-8") == page,
                     "run tests/docs/test_findings.py --write")
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
