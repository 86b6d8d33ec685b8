#!/usr/bin/env bash
# Makes one offence of each kind in a copy of the sources, and expects `make layers` to name each.
set -euo pipefail
project=$(cd "$(dirname "$0")/../.." && pwd)
copy=$(mktemp -d)
trap 'rm -rf "$copy"' EXIT
cp -r "$project"/{.ci,base,proto,storage,rpc,journal,documents,node,portal,cli} "$copy"
cd "$copy"
git init --quiet

echo '#include "journal/rules/validator.h"' >>node/consensus/driver.c
echo '#include "node/upkeep/memory.h"' >>node/members/join.c
echo '#include "journal/journal.h"' >>portal/main.c
echo '#include "proto/codec/wire.h"' >>base/hex.c
echo '#include <lmdb.h>' >>cli/main.c
echo 'fsync(fd);' >>portal/main.c
echo 'fdatasync(fd);' >>node/main.c
echo '#include "base/wall_clock.h"' >>journal/rules/deadlines.c
echo '#include "base/steady_clock.h"' >>journal/rules/legal_days.c
printf 'struct arena {\n};\nint hex_encode(void);\n' >>storage/log.h
echo 'int on_paper, JUDGED, mend_row, gestures, refill, is_calm;' >>base/uuid.c
echo 'char *amended = "paper"; /* judge */ bool quiet = status->refills;' >>base/base64.c
touch rpc/tls/unlisted.c
seq 1001 >rpc/long.c
seq 1000 >rpc/fits.c
echo '#include "storage/members.h"' >>rpc/cluster/health/health.c
echo '#include "proto/codec/wire.h"' >>storage/state.c
echo "import {a} from '../screens/home.js';" >>portal/web/people/names.js
printf "import {\n\ta\n} from '../desk/late.js';\n" >>portal/web/lib/mean.js
echo "const later = () => import('../setup/step.js');" >>portal/web/teaching/cell.js
echo "export * from '../app.js';" >>portal/web/screens/year.js
echo "/** @type {import('../desk/late.js').A} */ import('../lib/ui.js');" >>portal/web/today/clock.js
echo 'diary page' >>.ci/web-walls
# permit TABLE ROW: adds a row to a table of the check.
permit() { sed -i "/^$1=\"\$/a $2" .ci/check; }
permit walls 'rpc/cluster/health storage' # The table of top folders still forbids it.
permit walls 'node/group node/peers'
permit walls 'node/peers node/common'
permit walls 'node/common node/group'
permit tops 'storage journal'
permit tops 'cli portal'
permit tops 'documents node'

said=$(.ci/check 2>&1) && { echo "the check has passed" && exit 1; }
passed=0 failed=0
for offence in \
    'node/consensus/driver.c:.*walls' \
    'node/members/join.c:.*walls' \
    'portal/main.c:.*walls' \
    'base/hex.c:.*walls' \
    'cli/main.c:.*lmdb' \
    'portal/main.c:.*flush by' \
    'node/main.c:.*flush by' \
    'journal/rules/deadlines.c:.*no clock' \
    'journal/rules/legal_days.c:.*no clock' \
    'storage/log.h:.*type arena of base/arena.h' \
    'storage/log.h:.*hex_encode of base/hex.h' \
    'rpc/cluster/health/health.c:.*walls' \
    'storage/state.c:.*walls' \
    'check:\( node/\(group\|peers\|common\)\)\{3\} .*circle' \
    'check:\( storage\| journal\)\{2\} .*circle' \
    portal/web/{people/names,lib/mean,teaching/cell,screens/year}'.js:.*web-walls' \
    'check:\( diary\| page\| queue\)\{2,3\} .*web-walls.*circle' \
    'check: cli portal .*a program' \
    'check: documents node .*a program' \
    base/uuid.c:.\*{on_paper,JUDGED,mend_row,gestures,refill,is_calm}': write' \
    'unlisted' \
    'rpc/long.c .*1,000 lines'; do
    if grep -q "$offence" <<<"$said"; then
        passed=$((passed + 1))
    else
        echo "not named: $offence"
        failed=$((failed + 1))
    fi
done
if grep -E 'rpc/fits.c .*1,000 lines|base/base64.c|today/clock.js' <<<"$said"; then
    failed=$((failed + 1))
fi
echo "$passed passed, $failed failed"
[ "$failed" = 0 ]
