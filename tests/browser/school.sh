# Starts the lifelike school with its portal, by lifelike.sh. The scripts in this folder source this file.

if ! { command -v chromium && command -v faketime && command -v pdftotext && node -e 'require.resolve("playwright-core")'; } >/dev/null 2>&1; then
    echo "no browser, or no npm packages: make test-browser installs them"
    exit 77
fi

# The browser goes by the clock of the portal.
# shellcheck source=tests/lib/school_clock.sh
. "$(dirname "${BASH_SOURCE[0]}")/../lib/school_clock.sh"
school_script=$(dirname "${BASH_SOURCE[0]}")/lifelike.sh

stop_school() { kill -TERM "$SCHOOL_PID" 2>/dev/null && wait "$SCHOOL_PID" || true; }

# start_school: sets output, the file with the address and the codes. The school stops when the script ends. Whatever calls
# its nodes starts by `env $SCHOOL_CLOCK`: by another clock their certificates may have expired.
start_school() {
    set_school_clock
    export ZHURNAL_RUN=$TMPDIR/run
    output=$TMPDIR/output
    rm -f "$output"
    env $SCHOOL_CLOCK bash "$school_script" >"$output" 2>&1 &
    export SCHOOL_PID=$!
    trap stop_school EXIT
    for _ in $(seq 2400); do
        grep -qs 'Three nodes run' "$output" && return
        kill -0 $SCHOOL_PID 2>/dev/null || break
        sleep 0.25
    done
    cat "$output"
    echo "waited in vain for the school to start"
    exit 1
}
