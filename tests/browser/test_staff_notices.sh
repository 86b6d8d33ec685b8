#!/usr/bin/env bash
# A teacher subscribes to her messages and substitutions in a real browser.
OF_STAFF=1 exec /usr/bin/python3 -Bu "$(dirname "$0")/test_notices.py"
