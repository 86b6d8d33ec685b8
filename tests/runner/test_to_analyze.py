""".ci/to-analyze in a small repository: no change that the analyzers could see escapes them."""
import pathlib
import shutil
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/lib"))
from paired import Count  # noqa: E402

FILES = {"a/deep.def": "deep", "a/near.h": '#include "a/deep.def"', "a/user.c": '#include "a/near.h"',
         "a/other.c": "other", "a/table.c": "#include <event_kinds.def>",
         "a/call.h": "#include <a/b.pb-c.h>", "a/caller.c": '#include "a/call.h"',
         "proto/a/b.proto": 'import "a/c.proto";',
         "Makefile": "SEEN_CFLAGS = -I. $(MORE)\nW = -Wall"}
COMMIT = "git add -A && git -c user.name=test -c user.email=test@example.org commit -qm change"
ALL = None


def choose_files(change):
    here = pathlib.Path(tempfile.mkdtemp())
    for folder in "a", ".ci", "proto/a":
        (here / folder).mkdir(parents=True)
    for name, text in FILES.items():
        (here / name).write_text(f"{text}\n")
    shutil.copy(ROOT / ".ci/to-analyze", here / ".ci")
    plain = {"cwd": here, "env": {"PATH": "/usr/bin:/bin"}, "text": True, "capture_output": True}
    subprocess.run(f"git init -q && {COMMIT} && git rev-parse HEAD >.ci/analyzed && {change}", shell=True, check=True,
                   **plain)
    ended = subprocess.run([".ci/to-analyze"], **plain)
    return ALL if ended.returncode else [pathlib.Path(file).stem for file in ended.stdout.split()]


count = Count()
for change, wanted in (("touch README.md", ["table"]),
                       ("echo >>a/other.c", ["other", "table"]),
                       ("touch a/new.c", ["new", "table"]),
                       ("rm a/other.c", ["table"]),
                       ("echo >>a/deep.def", ["table", "user"]),
                       ("mv a/near.h a/moved.h", ["table", "user"]),
                       ("echo >>proto/a/b.proto", ["caller", "table"]),
                       ("echo '  // why' >>proto/a/b.proto", ["table"]),
                       ("sed -i 's|^|// |' proto/a/b.proto", ["caller", "table"]),
                       ("touch proto/a/c.proto", ["caller", "table"]),
                       ("touch proto/a/unused.proto", ["table"]),
                       ("echo 0123abcd >.ci/analyzed", ALL),
                       ("echo 'other: ; true' >>Makefile", ["table"]),
                       *((f"echo '{line}' >>Makefile", ALL)
                         for line in ("W += -Wextra", "MORE = -DX", "a.ok: SEEN_CFLAGS += -DX")),
                       *((f"touch {file}", ALL) for file in (".ci/lint.mk", ".clang-tidy"))):
    got = [choose_files(change), choose_files(f"{change} && {COMMIT}")]
    count.expect(f"the files after `{change}`, also if it is committed", got == [wanted, wanted], got)
sys.exit(count.end())
