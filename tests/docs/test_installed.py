"""`make install` installs the man pages, and a manual whose links all lead to an installed page and heading. An
ordinary user installs into a folder of his own, and can follow the tutorial from there."""
import contextlib
import datetime
import os
import pathlib
import re
import signal
import subprocess
import sys
import tempfile

from test_manual import ROOT, broken_links

sys.path.insert(0, str(ROOT / "tests/lib"))
from paired import Count  # noqa: E402
from waits import PATIENCE_S  # noqa: E402

BUILD = pathlib.Path(os.environ["ZHURNAL_BUILD"])
NOBODY = dict(user=65534, group=65534, extra_groups=[]) if os.getuid() == 0 else {}
# Administrators have these paths in their scripts and in the configuration of Prometheus.
EXAMPLES = ("zhurnald.conf", "zhurnal-portal.conf", "school.json", "alerts.yml")
MAN_PAGES = ("man1/zhurnalctl.1", "man8/zhurnald.8", "man8/zhurnal-portal.8")


def faults(share):
    manual = share / "doc" / "zhurnal"
    tree = {str(path.relative_to(manual)): path.read_text(encoding="utf-8") if path.suffix == ".md" else ""
            for path in manual.rglob("*") if path.is_file()}
    pages = [str(page.relative_to(ROOT)) for page in (ROOT / "docs").rglob("*.md")]
    yield from (f"{name} is not installed" for name in MAN_PAGES if not (share / "man" / name).is_file())
    yield from (f"{name} is not installed" for name in (*EXAMPLES, *pages) if name not in tree)
    yield from (f"{fault} after `make install`. Name a source file in backquotes" for fault in broken_links(tree))


def install(*variables, **user):
    """The second make builds nothing. Paths are relative, because the user may be unable to look above the clone."""
    return subprocess.run(
        ["make", "-s", "install", "DEPS=none", f"O={os.path.relpath(BUILD.parent, ROOT)}", f"VARIANT={BUILD.name}",
         "MAKE=make --old-file=all", *variables], cwd=ROOT, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
        env={"PATH": "/usr/bin:/bin"}, timeout=PATIENCE_S, **user)


def for_the_system(count, destination):
    done = install(f"DESTDIR={destination}", "PREFIX=/opt/a b")
    count.expect("with DESTDIR it installs units, users and a configuration, and says nothing",
                 done.returncode == 0 and not done.stdout and (destination / "etc/zhurnal/zhurnald.conf").exists()
                 and (destination / "opt/a b/lib/sysusers.d/zhurnal.conf").exists(), done.stdout)
    unit = (destination / "opt/a b/lib/systemd/system/zhurnald.service").read_text()
    count.expect("a unit names its program", 'ExecStart="/opt/a b/bin/zhurnald" --config' in unit)
    found = list(faults(destination / "opt/a b/share"))
    count.expect("the manual is whole", not found, *found)


def for_a_user(count, home, prefix):
    prefix.mkdir(mode=0o555)
    done = install(f"PREFIX={prefix}", **NOBODY)
    prefix.rmdir()
    count.expect("a user who names a foreign folder learns what to do",
                 done.returncode != 0 and "make install PREFIX=DIR" in done.stdout, done.stdout)
    done = install(f"PREFIX={prefix}", **NOBODY)
    count.expect("a user installs into his own, and learns what is left out and how to go on",
                 done.returncode == 0 and all(words in done.stdout for words in (
                     "systemd", "/etc/zhurnal", f'export PATH="{prefix}/bin:$PATH"')), done.stdout)
    count.expect("it has no units, and nothing stands beside it",
                 list(home.iterdir()) == [prefix] and {path.name for path in prefix.iterdir()} == {"bin", "share"})


def follow_tutorial(count, folder, prefix):
    """Types its commands. Those that run until Ctrl-C get a terminal of their own."""
    doc = prefix / "share/doc/zhurnal"
    prose = re.sub(r"```.*?```", "", (doc / "docs/api/tutorial.md").read_text(encoding="utf-8"), flags=re.DOTALL)
    typed = re.findall(r"^    (.*)", prose, re.MULTILINE)
    trial, follow = typed.index("sh trial.sh"), typed.index("python3 lesson.py follow")
    hours = 12 - datetime.datetime.now(datetime.timezone.utc).hour  # It is noon at the school, so its day stays.
    options = dict(cwd=folder, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, **NOBODY, env={
        "PATH": f"{prefix}/bin:/usr/bin:/bin", "doc": str(doc), "LC_ALL": "C.UTF-8", "TZ": f"ZZZ{-hours:+}"})

    def type_lines(lines):
        done = subprocess.run(["sh", "-ec", "\n".join(lines)], timeout=PATIENCE_S, **options)
        count.expect(f"it runs: {lines[-1]}", done.returncode == 0, done.stdout)
        return done.stdout

    @contextlib.contextmanager
    def terminal(line):
        with subprocess.Popen(["sh", "-ec", line], start_new_session=True, **options) as process:
            try:
                yield process.stdout
            finally:
                with contextlib.suppress(ProcessLookupError):
                    os.killpg(process.pid, signal.SIGTERM)

    type_lines(typed[:trial])
    with terminal(typed[trial]) as school:
        count.expect("the trial school runs", "trial/env" in (said := school.readline()), said)
        settings, *day = typed[trial + 1:follow]
        count.expect("the page has the lesson", "1. Проценты 4 задачи.txt" in type_lines([settings, *day]))
        with terminal(f"{settings}; {typed[follow]}") as feed:
            feed.readline()
            type_lines([settings, day[1]])
            count.expect("the feed tells of the next", "132" in (said := feed.readline()), said)
        count.expect("it has a receipt", "tlog-proof" in type_lines([settings, *typed[follow + 1:]]))


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as destination:
        for_the_system(count, pathlib.Path(destination))
    with tempfile.TemporaryDirectory(dir="/tmp") as home:  # Another user cannot reach the test's own folder.
        home = pathlib.Path(home)
        prefix, folder = home / "Anna's own programs", home / "my front end"
        home.chmod(0o777)
        for_a_user(count, home, prefix)
        subprocess.run(["mkdir", folder], check=True, **NOBODY)
        follow_tutorial(count, folder, prefix)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
