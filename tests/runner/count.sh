# shellcheck shell=bash
# Adds up the tests of several commands. .ci/run and tests/run-steps source this file.
passed=0 failed=0

# run_and_count LOG COMMAND...: shows the command's output, keeps it in LOG, and returns its exit code. Its last line
# "N passed, N failed" is not shown, but added to the two sums. A failed command without a failed test counts as one.
run_and_count() {
    local pattern='^([0-9]+) passed, ([0-9]+) failed$' status failed_here=0
    "${@:2}" 2>&1 | tee "$1" | grep --line-buffered -avE "$pattern"
    status=${PIPESTATUS[0]}
    if [[ $(grep -aE "$pattern" "$1" | tail -n 1) =~ $pattern ]]; then
        passed=$((passed + BASH_REMATCH[1])) failed_here=${BASH_REMATCH[2]}
    fi
    [ "$status" = 0 ] || failed=$((failed + (failed_here > 0 ? failed_here : 1)))
    return "$status"
}
