# shellcheck shell=bash
# The year before the demo's: its final marks and last lessons, and then its summer.
# run.sh sources this file after next_day.sh.

# write_last_year OPTION...: registers the school. The options are those of school_day.
write_last_year() {
    school_day --part roster --last-year "$@" >"${home:?}/last.json" &&
        ctl --as founder import "$home/last.json" --found &&
        ctl --as frontend import "$home/last.json" &&
        { school_day --part plans --last-year "$@" && school_day --part day --last-year "$@" --days 3; } |
        ctl --as frontend append --delimited --in-flight 8
}

# write_summer SCHOOL OPTION...: the council decides, graduates leave, and so does a teacher. This year's classes must exist.
write_summer() {
    local school=$1 id year head teacher
    shift
    read -r id year < <(sed -n 's/.*"sourcedId": \([0-9]*\), "type": "schoolYear".*"endDate": "\(....\).*/\1 \2/p' "$home/last.json")
    read -r head teacher < <(school_day --part people --last-year "$@" | awk '/^head/ { head = $2 } /^former/ { print head, $2 }')
    school_day --part decisions --last-year "$@" >"$home/decisions.csv" &&
        ctl --as frontend import "$home/decisions.csv" --school "$school" --answer kind=decisions --answer "year=$id" \
            --answer "protocol=7 от 27.05.$year" --answer "order=77 от 25.06.$year" --answer "day=$year-06-25" &&
        record_once 5 "$school" "$head" ROLE_HEAD \
            "{\"day\": ${year}0630, \"staffDismissed\": {\"person\": \"$teacher\", \"lastDay\": ${year}0630}}"
}
