#!/usr/bin/env bash
# The last year of the lifelike school ends with every kind of decision. The school of `make run` has no debtors, and the
# pictures of the manual need some.
set -euo pipefail
if [ -z "${SCHOOL_CLOCK:-}" ]; then
    # shellcheck source=tests/lib/school_clock.sh
    . "$(dirname "$0")/../lib/school_clock.sh"
    set_school_clock
    # shellcheck disable=SC2086 # It holds several words.
    exec env $SCHOOL_CLOCK bash "$0"
fi
home=$TMPDIR
school=(--seed 7 --date "$(date +%Y%m%d)" --grades 1-11 --parallels 1 --fill 12)
# shellcheck source=tests/demo/school.sh
. "$(dirname "$0")/../demo/school.sh"
trap stop_cluster EXIT

start_empty_school
write_last_year
step import import_roster "$home/school.json"
step council end_last_year

read -r year _ < <(last_year)
results=$(ctl --as auditor call -o json GetYearResults "{\"school\": \"$school_id\", \"year\": \"$year\"}")
for word in '"debts"' '"decision":"YEAR_DECISION_CONDITIONAL"' KEPT GRADUATED; do
    [[ $results = *"$word"* ]] || die "the results of the year have no $word: ${results:0:2000}"
done
for word in UNDECIDED WAITING; do
    [[ $results != *"$word"* ]] || die "somebody is left behind as $word: ${results:0:2000}"
done
