#!/usr/bin/env bash
# fill() of lib/ui.js alone, without a school.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
# shellcheck source=tests/browser/school.sh
. "$here/school.sh"
node "$here/redraw.js" "$here/../../portal/web" "$ZHURNAL_BUILD/../gen/web"
