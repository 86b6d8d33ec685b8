#!/usr/bin/env bash
# deploy/alerts.yml: promtool accepts it, and each alert of alerts.yml here fires when it should and not before.
set -uo pipefail
cd "$(dirname "$0")" || exit 1
packages=$(../unpack 'promtool|prometheus') || exit
PATH=$packages/usr/bin:$PATH
promtool check rules ../../deploy/alerts.yml && promtool test rules alerts.yml
