#!/usr/bin/env bash
# The runner itself: a test that fails is counted, and takes no other one with it.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
# shellcheck source=tests/browser/school.sh
. "$here/school.sh"
if env -u ZHURNAL_CASE -u FRESH node "$here/broken.js" >"$TMPDIR/said"; then
    echo "FAIL the exit code hides the failures"
    exit 1
fi
sed -nE 's/ \([0-9.]+ s\)$//; /^(ok|FAIL|skip|[0-9]+ passed)/p' "$TMPDIR/said" >"$TMPDIR/verdicts"
diff - "$TMPDIR/verdicts" <<'END' || { cat "$TMPDIR/said"; echo "FAIL other verdicts than expected"; exit 1; }
FAIL fails in disorder
ok   finds order after a failure
skip builds on the failure: it needs «fails in disorder»
ok   passes in disorder
ok   finds order in the same window
FAIL fails by an error in the page
FAIL fails in the handler of a route
ok   gets a request that came before it asked, and waits until the answer is drawn
4 passed, 3 failed
END
echo "ok   a test that fails takes no other one with it"
