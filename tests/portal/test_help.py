#!/usr/bin/env python3
"""The portal serves the Russian manual as «Помощь», and the manual names only what the portal really shows."""
import html.parser
import pathlib
import re
import sys
import tempfile
import urllib.parse

from test_portal import Browser, Count, Node, Portal

ROOT = pathlib.Path(__file__).resolve().parents[2]
MANUAL = ROOT / "docs/ru"
# The files whose Russian texts people see in the portal, and the page of an inspector.
SOURCES = ("portal/web/**/*.js", "portal/api/*.c", "portal/auth/*.c", "proto/words/*", "journal/reports/sql/**/*.sql",
           "journal/rules/refusals.def", "journal/reads/calls.def", "node/erasure/sheets.c",
           "documents/import/guardians.c", "documents/import/model/shown.c", "cli/audit/inspection/*.c")
COMMENT = re.compile(r"/\*.*?\*/|(?:^|(?<=\s))(?://|--) (?!title:)[^\n]*", re.DOTALL)


class Page(html.parser.HTMLParser):
    """The anchors of a page, the addresses that it names, and its text."""

    def __init__(self, text):
        super().__init__()
        self.anchors, self.addresses, self.text, self.has_inline = set(), [], "", False
        self.last_link, self.unlinked_pictures = None, []
        self.feed(text)

    def handle_starttag(self, tag, attrs):
        said = dict(attrs)
        self.anchors.add(said.get("id"))
        self.addresses += [said[key] for key in ("href", "src") if key in said]
        if tag == "img" and said["src"] != self.last_link:
            self.unlinked_pictures.append(said["src"])
        self.last_link = said.get("href")
        self.has_inline |= tag in ("script", "style") or "style" in said

    def handle_data(self, data):
        self.text += data


def path_of(source):
    return "/help/" if source.name == "README.md" else f"/help/{source.stem}.html"


def letters(text):
    return "".join(re.findall("[а-яё]", text.lower()))


def is_shown(name, sources):
    """Whether the name is a whole text or a whole sentence of the sources, and not only some words of a longer one.
    A lone … stands for a value, and a number may come from printf()."""
    before = r"""(?:['"`>]|[.:] |\t|\\n|[{,] ?(?=\w+:))"""
    after = "[$«]" if name.endswith(" …") else r"""(?:['"`<.:,\n]|\\n|\$\{)"""
    text = re.escape(re.sub("(?<= )…$", "", name)).replace(r"\ …\ ", r" \$\{\w+\} ")
    return re.search(before + re.sub(r"\d+", r"(?:\g<0>|%[0-9]*d)", text) + after, sources)


def names(count):
    files = [path for pattern in SOURCES for path in ROOT.glob(pattern) if path.suffix != ".md"]
    sources = "\n".join(COMMENT.sub("", path.read_text()) for path in files)
    count.expect("a part of a button's name is not taken for the name",
                 is_shown("Записать урок", sources) and not is_shown("Записать уро", sources) and
                 not is_shown("Исправить тему", sources))
    for source in sorted(MANUAL.glob("*.md")):
        quoted = {" ".join(name.split()) for name in re.findall("«([^»]*)»", source.read_text())}
        stale = sorted(name for name in quoted if not is_shown(name, sources))
        count.expect(f"the portal shows all that {source.name} quotes", quoted and not stale, stale)


def serving(count, portal):
    browser, pages = Browser(portal.port), {}
    for source in sorted(MANUAL.glob("*.md")):
        status, body = browser.ask("GET", path_of(source))
        page = pages[path_of(source)] = Page(body.decode())
        count.expect(f"{source.name} is served without a session, under the portal's policy",
                     status == 200 and browser.headers["Content-Type"].startswith("text/html") and
                     "default-src 'none'" in browser.headers["Content-Security-Policy"] and not page.has_inline, status)
        # What Markdown has in brackets is an address, or the text of a picture.
        blocks = re.sub(r"!\[.*?\]|(?<=\])\(.*?\)", "", source.read_text()).split("\n\n")
        lost = [block for block in blocks if letters(block) not in letters(page.text)]
        count.expect(f"{source.name} is served whole", not lost, lost)
    reached = set()
    for path, page in pages.items():
        links = [urllib.parse.urlsplit(urllib.parse.urljoin(path, address)) for address in page.addresses]
        broken = [link.geturl() for link in links if link.netloc or browser.ask("GET", link.path)[0] != 200 or
                  (link.fragment and urllib.parse.unquote(link.fragment) not in pages[link.path].anchors)]
        count.expect(f"each link of {path} leads to something in this portal", not broken, broken)
        count.expect(f"each picture of {path} opens at full size", not page.unlinked_pictures, page.unlinked_pictures)
        count.expect(f"{path} links to all other pages", set(pages) <= {link.path for link in links})
        reached |= {link.path for link in links}
    pictures = sorted(MANUAL.glob("pictures/*"))
    for picture in pictures:
        path = f"/help/pictures/{picture.name}"
        answer = browser.ask("GET", path, headers={"Accept-Encoding": "gzip"})
        count.expect(f"a page shows {picture.name}, and it is served as it is", path in reached and
                     answer == (200, picture.read_bytes()) and browser.headers["Content-Type"] == "image/png")
    size = sum(picture.stat().st_size for picture in pictures)
    count.expect("the pictures have at most 1 MB together", 0 < size <= 1000000, size)


def from_a_directory(count, node, directory):
    pathlib.Path(directory, "web").mkdir()
    pathlib.Path(directory, "web/app.js").write_text("// changed")
    with Portal(node, directory, f"[portal]\nweb = {directory}/web\n") as portal:
        browser = Browser(portal.port)
        count.expect("the setting web serves the files of its directory",
                     browser.ask("GET", "/app.js") == (200, b"// changed"))
        count.expect("and the help from the program", browser.ask("GET", "/help/teacher.html")[0] == 200)
        count.expect("and nothing else", browser.ask("GET", "/help/nobody.html")[0] == 404)


def main():
    count = Count()
    names(count)
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data") as node:
        with Portal(node, directory) as portal:
            serving(count, portal)
        from_a_directory(count, node, directory)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
