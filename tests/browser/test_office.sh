#!/usr/bin/env bash
# The office at work in a real browser, and what it prints: sheets are counted, and each must say what it belongs to.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
. "$here/school.sh"
. "$here/../lib/waits.sh"
start_school

# ---- paper: a quarter of lessons, which needs several sheets ----
read -ra of <"$ZHURNAL_RUN/school"
read -r id page _ class subject < <(school_day --part show "${of[@]}")
endpoints=$(sed -nE 's/.*ZHURNAL_ENDPOINTS=([^ ]+) .*/\1/p' "$output")
# The browser that makes the PDF keeps the machine's clock.
mkdir "$TMPDIR/bin"
printf '#!/bin/sh\nexec env -u LD_PRELOAD %s --disable-component-update --no-first-run "$@"\n' "$(command -v chromium)" \
    >"$TMPDIR/bin/chromium"
chmod +x "$TMPDIR/bin/chromium"
ctl() { PATH=$TMPDIR/bin:$PATH env $SCHOOL_CLOCK zhurnalctl --endpoint "$endpoints" --tls "$ZHURNAL_RUN/ca" "$@"; }
# A follower applies an entry a moment after the leader. Both prints must show the same entries.
nodes_are_alike() { [ "$(ctl status | awk '$1 ~ /^127/ { print $6 }' | sort -u | wc -l)" = 1 ]; }
await "the same entries on all nodes" nodes_are_alike
ctl --as auditor print page "$page" --school "$id" --day 20261217 -o "$TMPDIR/page.pdf"
ctl --as auditor print page "$page" --school "$id" --day 20261217 -o "$TMPDIR/page.txt"
hash=$(sha256sum "$TMPDIR/page.txt" | cut -c 1-64)
sheets=$(pdfinfo "$TMPDIR/page.pdf" | sed -n 's/^Pages: *//p')
[ "$sheets" -ge 2 ] || { echo "FAIL a quarter on $sheets sheet"; exit 1; }
for sheet in $(seq "$sheets"); do
    text=$(pdftotext -f "$sheet" -l "$sheet" "$TMPDIR/page.pdf" -)
    for part in "$class, $subject. II четверть" "$hash" "Лист $sheet из $sheets"; do
        [[ $text = *"$part"* ]] || { printf 'FAIL sheet %s lacks «%s»:\n%s\n' "$sheet" "$part" "$text"; exit 1; }
    done
done
echo "ok   a quarter stands on $sheets sheets, each with its head, number and hash"

node "$here/office.js" "$output"
