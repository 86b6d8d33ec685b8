#!/usr/bin/env python3
"""Finds the conditions in a file of rules, and prints the file with a switch around each.

    tests/plants/conditions.py journal/events/finals.c

A condition is an operand of && or ||, the test of an `if` or of a `?`, the answer of a function that returns bool, the
roles in `.by` of a row, or the test in FOR_EACH_FACT whether a fact is in force. Its name says what stands in its place
when it is removed."""
import collections
import dataclasses
import pathlib
import re
import sys
import zlib
from collections.abc import Iterator

TOKEN = re.compile(r"""(?P<skip>/\*.*?\*/|//[^\n]*|^\#(?:\\\n|[^\n])*)|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'"""
                   r"|\w+|&&|\|\||->|[-+*/%&|^!=<>]=|\S", re.S | re.M)
ENDS_EXPRESSION = {";", ",", "?", ":", "{", "return", "else", "=", "+=", "-=", "|=", "&="}
# Functions with these types store a fact, or say who reads it. They validate nothing.
NOT_OF_RULES = re.compile(r"struct (derivation|fact_rows|event_scope)\b")

# A statement with one of these words is about a right or a lock.
OF_RIGHTS = re.compile(
    r"RULE_(NOT_OWN|ROLE_|MAY_NOT|FOUNDER|NOT_THE_HEAD|NOT_AUTHOR|NOT_VOIDED|NO_RECIPIENT|RIGHT_|TAKEN_OVER|PAGE_LOCKED"
    r"|PAGE_CHANGED|SIGNED|NOT_SIGNED|UNLOCK|BLOCK_|KEPT_HERE|PERSON_DISMISSED|NO_CARD|CARD_|HEAD_|TOO_LATE"
    r"|HAS_POSTS|ERASED|CONVERSATION|ABOUT_ANOTHER)"
    r"|\b(rights|locks|protection|corrections|dismissals|blocks|guardians|conversations|imports)_\w+\("
    r"|LOCK_|ROLE|_may_|\bmay_|\b(actor|author|principal)\b"
    r"|known_as_employed|lessons_(open|validate_time)|people_(rank|role)")


@dataclasses.dataclass
class Token:
    """A word or a sign. A bracket reaches to its end, and has the tokens between them."""
    text: str
    start: int
    end: int
    inside: list["Token"] = dataclasses.field(default_factory=list)


@dataclasses.dataclass
class Condition:
    name: str
    function: str
    line: int
    start: int
    end: int
    without: str
    statement: str
    is_of_rights: bool = False

    @property
    def number(self) -> int:
        return zlib.crc32(self.name.encode())

    @property
    def is_of_row(self) -> bool:
        return self.without == "everybody"


def read_tokens(source: str) -> list[Token]:
    brackets = [Token("", 0, len(source))]
    for match in TOKEN.finditer(source):
        if match[0] in (")", "]", "}"):
            brackets.pop().end = match.end()
        elif not match["skip"]:
            token = Token(match[0], match.start(), match.end())
            brackets[-1].inside.append(token)
            if match[0] in ("(", "[", "{"):
                brackets.append(token)
    return brackets[0].inside


def split(tokens: list[Token], signs: set[str]) -> Iterator[tuple[str, list[Token], str]]:
    """Gives each run of tokens between the signs, with the sign before it and the sign after it."""
    before, run = "", list[Token]()
    for token in [*tokens, Token("", 0, 0)]:
        if token.text in signs or not token.text:
            if run:
                yield before, run, token.text
            before, run = token.text, []
        else:
            run.append(token)


def is_refusal(tokens: list[Token]) -> bool:
    return len(tokens) == 2 and tokens[0].text.startswith("validator_refuse")


def find_removals(tokens: list[Token], returns_bool: bool) -> Iterator[tuple[list[Token], str]]:
    """Gives each condition among the tokens and inside their brackets, with the value that replaces it."""
    for before, expression, after in split(tokens, ENDS_EXPRESSION):
        signs = {token.text for token in expression}
        if after == "?":
            yield from ((expression, "true"), (expression, "false"))
        elif before == "return" and returns_bool and not is_refusal(expression) and not signs & {"true", "false"}:
            if "||" in signs or "&&" not in signs:
                yield expression, "true"
        for _, choice, _ in split(expression, {"||"}):
            if "||" in signs and not is_refusal(choice):
                yield choice, "false"
            if any(token.text == "&&" for token in choice):
                yield from ((part, "true") for _, part, _ in split(choice, {"&&"}))
    for i, token in enumerate(tokens):
        if i > 0 and tokens[i - 1].text == "if" and all(inner.text != "||" for inner in token.inside):
            yield token.inside, "false"
        if token.text.startswith("FOR_EACH_FACT") and not token.text.endswith("WITH_HISTORY"):
            yield tokens[i:i + 2], "with history"
        yield from find_removals(token.inside, returns_bool)


def statement_at(tokens: list[Token], position: int) -> tuple[int, int]:
    """Returns the start and the end of the innermost statement there. An `if` has its block."""
    start = tokens[0].start
    for i, token in enumerate(tokens):
        is_block = token.text == "{" and any(inner.text in (";", "{") for inner in token.inside)
        if is_block and token.start < position < token.end:
            return statement_at(token.inside, position)
        if is_block or token.text == ";":
            if position < token.end:
                return start, token.end
            start = token.end
    return start, tokens[-1].end


def mark_rights(conditions: list[Condition], bodies: dict[str, str]) -> None:
    """Marks the conditions in statements about rights and locks. From each it goes on to the variables and functions
    that it asks, and to the conditions that call its own function."""
    waiting = [c for c in conditions if c.is_of_row or c.function.startswith("may_") or OF_RIGHTS.search(c.statement)]
    while waiting:
        marked = waiting.pop()
        if marked.is_of_rights:
            continue
        marked.is_of_rights = True
        words = set() if marked.is_of_row else set(re.findall(r"\w+", marked.name.partition(": ")[2]))
        for other in conditions:
            variable = re.search(r"(\w+) =\s", other.statement)
            is_asked = other.function in words and not re.search(r"validator_refuse|known_value",
                                                                 bodies[other.function])
            is_variable = other.function == marked.function and variable and variable[1] in words
            is_caller = f"{marked.function}(" in other.name and OF_RIGHTS.search(bodies[marked.function])
            if is_asked or is_variable or is_caller:
                waiting.append(other)


def find_conditions(path: pathlib.Path) -> list[Condition]:
    source = path.read_text(encoding="utf-8")
    conditions: list[Condition] = []
    bodies = {}
    uses = collections.Counter[str]()

    def add(function: str, run: list[Token], without: str, body: list[Token]) -> None:
        start, end = run[0].start, run[-1].end
        name = f"{path.name} {function}: {' '.join(source[start:end].split())} => {without}"
        uses[name] += 1
        name += f" ({uses[name]})" if uses[name] > 1 else ""
        statement = source[slice(*statement_at(body, start))]
        conditions.append(Condition(name, function, source.count("\n", 0, start) + 1, start, end, without, statement))

    tokens = read_tokens(source)
    for _, head, after in split(tokens, {";", "{"}):
        if after != "{" or len(head) < 2:
            continue
        body = tokens[tokens.index(head[-1]) + 1].inside
        bodies[head[-2].text] = source[body[0].start:body[-1].end]
        declared = source[head[0].start:head[-1].end]
        if head[-1].text == "(" and not NOT_OF_RULES.search(declared):
            for run, without in find_removals(body, head[-3].text == "bool"):
                add(head[-2].text, run, without, body)
        elif declared.startswith("const struct event_row "):
            roles = next(field[3:] for _, field, _ in split(body, {","}) if field[1].text == "by")
            add(head[-2].text, roles, "everybody", body)
    mark_rights(conditions, bodies)
    return conditions


def add_switches(path: pathlib.Path) -> str:
    source = path.read_text(encoding="utf-8")
    insertions = []
    rows = ""
    for condition in find_conditions(path):
        if condition.is_of_row:
            rows += f"SWITCH_ROLES({condition.number}U, {condition.function})\n"
        elif condition.without == "with history":
            insertions.append((condition.start, 0, f"\n#undef SWITCH_LOOP\n#define SWITCH_LOOP {condition.number}U\n"))
        else:
            # Of two conditions that begin at one place, the longer one holds the other.
            insertions.append((condition.start, -condition.end, f"SWITCH({condition.number}U, {condition.without}, ("))
            insertions.append((condition.end, 0, "))"))
    for place, _, text in sorted(insertions, reverse=True):
        source = source[:place] + text + source[place:]
    source = re.sub(r"^const (?=struct event_row )", "", source, flags=re.M)
    return f'#include "tests/plants/switch.h"\n{source}{rows}'


if __name__ == "__main__":
    print(add_switches(pathlib.Path(sys.argv[1])), end="")
