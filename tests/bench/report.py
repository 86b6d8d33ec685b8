"""Writes the report of `make bench` from the results of its parts, with a chart of the writes."""
import json
import textwrap
from xml.sax.saxutils import escape

HEAD = """# Benchmarks

![Writes of zhurnal, etcd and PostgreSQL](benchmarks.svg)

`make bench` writes most of this page. It runs zhurnal and etcd alternately on one machine, each with three nodes and
mutual TLS. Both get the same bytes from the same client: entries as teachers write them, each of them once. zhurnal
also validates every entry by the rules of the school journal, and updates its *views*, the database that a node
computes from its log. PostgreSQL gets the same entries through libpq.

All nodes share the processors here, and followers of zhurnal apply entries with a lower priority. What followers still
have to do after the last answer is added to the time. On three machines the ratios will differ.

A cell such as **2.00** (10 : 5) has the ratio first, then the figures of zhurnal and of etcd. Each round measures both
and gives one ratio. All three numbers are medians of the rounds, so the first may differ a little from the quotient of
the others.

`make bench ONLY="PART..."` measures only some parts, and `ROUNDS=2` makes a run shorter. [The last
part](#other-figures) has the figures for ten years of a district, and those that other commands measure.
"""
BY_HAND = "\n## Other figures\n"

# Readable on white and on black.
TEXT, OURS, THEIRS = "#6e7781", "#2f81f7", "#8c959f"
WIDTH, LEFT, BAR, ROW = 720, 230, 330, 52
CHARTED = {"writes": "etcd", "postgresql": "PostgreSQL"}  # Parts, and what they measure beside zhurnal.


def chart(rows):
    """An SVG picture: for each row of (other, label, load, form, ours, theirs, ratio) two bars."""
    parts = []
    for number, (other, label, load, form, ours, theirs, ratio) in enumerate(rows):
        top = 10 + number * ROW
        parts.append(f'<text x="{LEFT - 90}" y="{top + 15}" text-anchor="end">{escape(label)}</text>'
                     f'<text x="{LEFT - 90}" y="{top + 31}" text-anchor="end" class="load">{escape(load)}</text>'
                     f'<text x="{LEFT - 12}" y="{top + 24}" text-anchor="end" class="ratio">'
                     f"{ratio:.{1 if ratio >= 1 else 2}f} ×</text>")
        for place, (name, value, colour) in enumerate((("zhurnal", ours, OURS), (other, theirs, THEIRS))):
            width = max(2, BAR * value / max(ours, theirs))
            y = top + place * 19
            parts.append(f'<rect x="{LEFT}" y="{y}" width="{width:.0f}" height="16" rx="2" fill="{colour}"/>'
                         f'<text x="{LEFT + width + 8:.0f}" y="{y + 13}">{name} {escape(form.format(value))}</text>')
    return (f'<svg xmlns="http://www.w3.org/2000/svg" width="{WIDTH}" height="{ROW * len(rows) + 10}" '
            f'viewBox="0 0 {WIDTH} {ROW * len(rows) + 10}" role="img">\n'
            f'<title>zhurnal compared with etcd and PostgreSQL</title>\n<style>text {{ font: 14px sans-serif; fill: {TEXT} }} '
            f'.ratio {{ font: bold 18px sans-serif; fill: {OURS} }} .load {{ font-size: 12px }}</style>\n'
            + "\n".join(parts) + "\n</svg>\n")


def wrapped(line):
    """Tables stay as they are."""
    return line if line.startswith("|") else textwrap.fill(line, 120)


def origin(result):
    return f"commit {result['commit']}, on {result['machine']}"


def section(name, result, with_origin=True):
    source = f"`make bench ONLY={name} ROUNDS={result['rounds']}` takes {result['seconds'] / 60:.1f} minutes"
    source += f", with {result['beside']}." if "beside" in result else "."
    if with_origin:
        source += f" These figures are of {origin(result)}."
    if not result["quiet"]:
        source += " **Other programs used this machine: trust ratios only.**"
    return f"## {result['title']}\n\n" + "\n".join(map(wrapped, result["lines"])) + f"\n\n{wrapped(source)}\n"


def write(output, names, docs):
    """Writes report.md and its chart into `output`. If all parts were measured in full, with one commit on one quiet
    machine, also into the documentation."""
    results = {name: json.loads((output / f"{name}.json").read_text(encoding="utf-8"))
               for name in names if (output / f"{name}.json").exists()}
    origins = {origin(result) for result in results.values()}
    is_one = len(origins) == 1
    complete = is_one and len(results) == len(names) and all(r["full"] and r["quiet"] for r in results.values())
    head = HEAD + ("\n" + wrapped(f"The figures are of the release build of {origins.pop()}.") + "\n" if is_one else "")
    text = "\n".join([head, *(section(*item, with_origin=not is_one) for item in results.items())])
    text += BY_HAND + (docs / "benchmarks.md").read_text(encoding="utf-8").split(BY_HAND)[1]
    bars = [(other, *row) for name, other in CHARTED.items() if name in results for row in results[name]["chart"]]
    for directory, page in [(output, "report.md")] + ([(docs, "benchmarks.md")] if complete else []):
        (directory / page).write_text(text, encoding="utf-8")
        if bars:
            (directory / "benchmarks.svg").write_text(chart(bars), encoding="utf-8")
    return text
