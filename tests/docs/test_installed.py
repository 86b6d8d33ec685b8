"""`make install` installs the man pages, and a manual whose links all lead to an installed page and heading."""
import pathlib
import subprocess
import sys
import tempfile

from test_manual import ROOT, broken_links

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


def main():
    with tempfile.TemporaryDirectory() as destination:
        subprocess.run(["make", "-s", "-C", ROOT, "install-docs", "DEPS=none", f"DESTDIR={destination}"], check=True)
        found = list(faults(pathlib.Path(destination) / "usr" / "local" / "share"))
    for fault in found:
        print("FAILED:", fault)
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
