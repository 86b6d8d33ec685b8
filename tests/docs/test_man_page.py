"""The page that deploy/make-man generates is valid, and has every command and option in the sources of zhurnalctl."""
import re
import subprocess
import sys

from test_manual import ROOT

sys.path.insert(0, str(ROOT / "tests/lib"))
from paired import Count  # noqa: E402
from waits import PATIENCE_S  # noqa: E402

COMMAND = re.compile(r"^const struct command (\w+)_command = ", re.MULTILINE)
OPTION_ROW = re.compile(r'\{(?:\.name = )?"([a-z][a-z-]+)",\s+\.(?:flag|text|number|take)\b')


def output(*words, given=None):
    return subprocess.run(words, input=given, stdout=subprocess.PIPE, encoding="utf-8", check=True,
                          timeout=PATIENCE_S).stdout


def missing_options(source, text):
    return set(OPTION_ROW.findall(source)) - set(re.findall(r"--([a-z][a-z-]+)", text))


def check_width(count, name, text):
    wide = [line for line in text.splitlines() if len(line) > 80]
    count.expect(f"{name} fits into 80 columns", not wide, *wide)


def check_command(count, command, source, page):
    helped = output("zhurnalctl", "help", command)
    check_width(count, f"the help of {command}", helped)
    found = re.search(rf"^   {command}\n((?: {{4}}.*\n|\n)*)", page, re.MULTILINE)
    section = found[1] if found else ""
    count.expect(f"the page has the whole help of {command}", section.split() == helped.split(), section)
    missing = missing_options(source, section + output("zhurnalctl", "--help"))
    count.expect(f"the page has each option of {command}", not missing, *missing)


def main():
    count = Count()
    roff = output(ROOT / "deploy/make-man", "zhurnalctl")
    lint = subprocess.run(["mandoc", "-Tlint", "-Wwarning"], input=roff, capture_output=True, encoding="utf-8",
                          timeout=PATIENCE_S)
    count.expect("mandoc has no warning", lint.returncode == 0, lint.stdout, lint.stderr)
    page = re.sub(".\b", "", output("mandoc", "-Tutf8", given=roff))
    check_width(count, "the page", page)
    for program in "zhurnalctl", "zhurnald", "zhurnal-portal":
        check_width(count, f"the help of {program}", output(program, "--help"))

    sources = [path.read_text(encoding="utf-8") for path in sorted((ROOT / "cli").rglob("*.[ch]"))]
    commands = {command: source for source in sources for command in COMMAND.findall(source)}
    count.expect("the test finds commands and their options", "wait" in missing_options(commands["status"], ""))
    for command, source in commands.items():
        check_command(count, command, source, page)
    missing = missing_options("".join(sources), page)
    count.expect("the page has the options that other files define", not missing, *missing)

    hints = re.findall(r'^    \{"([a-z-]+)",', (ROOT / "rpc/cluster/health/health_hint.c").read_text(), re.MULTILINE)
    missing = set(hints) - set(page.split())
    count.expect("the page has each kind of hint", bool(hints) and not missing, *missing)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
