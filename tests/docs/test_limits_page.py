"""Each limit in a document has the value that its constant has in the code.

The comment <!--file.h:NAME--> follows the number. Several comments follow a number that several constants have.
A name in small letters is a key of the configuration, and stands for its default."""
import pathlib
import re
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
PRODUCT = ("base", "journal", "documents", "proto", "storage", "rpc", "node", "portal", "cli")
CONSTANT = r"[\w/]+\.\w+:\w+"
NUMBER = r"2\^\d+ − 1|(?:less than )?\d[\d,.]*(?: \w+)?"
UNITS = (ROOT / "base/time_units.h").read_text(encoding="utf-8")
BYTES = {"KiB": 1 << 10, "MiB": 1 << 20, "GiB": 1 << 30}
MILLISECONDS = {"ms": 1, "s": 1000, "second": 1000, "minute": 60_000, "h": 3_600_000, "hour": 3_600_000,
                "day": 86_400_000, "секунд": 1000, "час": 3_600_000}
# A constant that ends so counts time in units of so many milliseconds.
TIME_SUFFIXES = {"_US": 0.001, "_MS": 1, "_S": 1000, "old_data": 1}


def value_in(source, name):
    """The value of an enumerator or a macro, or None. It may use constants of the same file, and units of time."""
    found = re.search(rf"\b{name} = ([^,;}}\n]+)|#define {name} (.+)", source)
    if not found:
        return None
    expression = re.sub(r"/\*.*|U?INT64_C", "", found[1] or found[2])
    expression = re.sub(r"[A-Z][A-Z0-9_]+", lambda other: str(value_in(source + UNITS, other[0])), expression)
    assert re.fullmatch(r"[0-9e. ()<*/+-]+", expression), f"{name} is {expression}"
    return eval(expression.replace("/", "//"))


def default_in(source, key):
    """The default of a key of the configuration, in bytes or milliseconds, or None."""
    found = re.search(rf'"{key}", CONFIG_[^}}]*\.otherwise = "(\d+) ?(\w*)"', source)
    if not found:
        return None
    return int(found[1]) * (BYTES["MiB"] if key.endswith("_mib") else MILLISECONDS[found[2]])


def values_in_code(file, name):
    sources = (path.read_text(encoding="utf-8") for folder in PRODUCT for path in (ROOT / folder).rglob(file))
    return {(default_in if name.islower() else value_in)(source, name) for source in sources} - {None}


def values_in_words(words, name):
    """The numbers that the words state, in the unit of the constant."""
    unit_ms = next((ms for end, ms in TIME_SUFFIXES.items() if name.endswith(end) and "_PER_" not in name), None)
    values = {(1 << int(bits)) - 1 for bits in re.findall(r"2\^(\d+) − 1", words)}
    for below, digits, unit in re.findall(r"(less than )?(\d+(?:,\d{3})*)(?: (\w+))?", words):
        number = int(digits.replace(",", ""))
        if unit_ms is None:
            values.add(number * BYTES.get(unit, 1) - bool(below))
        elif ms := MILLISECONDS.get(unit) or MILLISECONDS.get(unit.removesuffix("s")):
            values.add(round(number * ms / unit_ms))
    return values


def stated_limits():
    """Yields the place, the words with the number, and the constant."""
    pages = (page for folder in ("docs", *PRODUCT) for page in (ROOT / folder).rglob("*.md"))
    for page in (ROOT / "README.md", *pages):
        for number, line in enumerate(page.read_text(encoding="utf-8").splitlines(), 1):
            place = f"{page.relative_to(ROOT)}:{number}"
            # Only the number right before the comment counts, so that no other one of the sentence stands in for it.
            for words, marks in re.findall(rf"({NUMBER})? *((?:<!-- *{CONSTANT} *-->)+)", line):
                for constant in re.findall(CONSTANT, marks):
                    yield place, words, constant


def main():
    passed = failed = 0
    for place, words, constant in stated_limits():
        file, name = constant.split(":")
        values = values_in_code(file, name)
        if len(values) == 1 and values <= values_in_words(words, name):
            passed += 1
        else:
            failed += 1
            print(f"FAILED: {place} says {words!r}, but {constant} is {sorted(values) or 'not there'}")
    print(f"{passed} passed, {failed} failed")
    return 1 if failed or not passed else 0


if __name__ == "__main__":
    sys.exit(main())
