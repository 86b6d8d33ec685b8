""".ci/untyped-reads.cjs in a small project: what it counts, and that only a higher count fails."""
import json
import pathlib
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/lib"))
from npm import skip_without_package  # noqa: E402
from paired import Count  # noqa: E402

CHECKED = """/** @param {any} loose @param {Record<string, any>} json @param {{name: string}} typed */
export const read = (loose, json, typed) => [loose.first, json?.second, typed.name];
"""
OLD = "// @ts-nocheck\nexport const read = loose => loose.exempt;\n"
OPTIONS = {"allowJs": True, "checkJs": True, "strict": True, "noEmit": True, "noLib": True, "types": []}

skip_without_package("typescript")
here = pathlib.Path(tempfile.mkdtemp())
(here / "portal/web").mkdir(parents=True)
(here / "portal/web/checked.js").write_text(CHECKED)
(here / "portal/web/old.js").write_text(OLD)
(here / "tsconfig.json").write_text(json.dumps({"compilerOptions": OPTIONS}))

count = Count()
for limit, code, words in (("2", 0, ""),
                           ("3", 0, "Lower the number in limit from 3 to 2"),
                           ("1", 1, "2 of 3 property reads"),
                           ("two", 1, "2 of 3 property reads")):
    (here / "limit").write_text(f"# A comment with the number 9.\n{limit}\n")
    ended = subprocess.run(["node", ROOT / ".ci/untyped-reads.cjs", "tsconfig.json", "limit"], cwd=here, text=True,
                           capture_output=True)
    count.expect(f"two untyped reads end with {code} if the limit is {limit}",
                 ended.returncode == code and words in ended.stdout, ended)
listed = (here / "untyped-reads.txt").read_text()
count.expect("the list names each of them",
             listed == "portal/web/checked.js:2: first\nportal/web/checked.js:2: second\n", listed)
sys.exit(count.end())
