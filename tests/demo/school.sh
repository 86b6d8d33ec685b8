# shellcheck shell=bash
# A realistic school on the cluster of cluster.sh, for `make run` and for the tests in a browser. The caller sets home,
# and the array school with the options of school_day.

# shellcheck source=tests/demo/cluster.sh
. "$(dirname "${BASH_SOURCE[0]}")/cluster.sh"
declare -a school

# step NAME COMMAND...: keeps the output in a file, and ends the script if the command fails.
step() { "${@:2}" >"${home:?}/$1.output" 2>&1 || die "$(tail -n 5 "$home/$1.output"); see $home/$1.output"; }

# person NAME [OPTION]: prints the id of the head, the teacher, and so on.
person() { school_day --part people "${school[@]}" "${@:2}" | awk -v name="$1" '$1 == name { print $2 }'; }

# Sets school_id, and the page, class and subject that are worth a look.
know_school() {
    # shellcheck disable=SC2034 # The caller prints them.
    read -r school_id page _ class subject < <(school_day --part show "${school[@]}")
}

# Founds the cluster and the portal. Nothing runs yet.
found_all() {
    found_cluster &&
        know_cluster &&
        issue_certificate --frontend portal --school "$school_id" &&
        found_portal "$school_id" &&
        printf 'orders = %s\n' "$home/portal.orders" >>"$home/portal.conf" &&
        printf '%s\n' "${school[*]}" >"$home/school"
}

# Without backups `check` warns, and the portal tells the head that the journal needs attention.
configure_backups() {
    printf '[backup]\ndirectory = %s\nevery = 24 h\nkeep = 1\n' "$home/backups" >>"$home/a3/zhurnald.conf"
    mkdir -m 0700 "$home/backups"
}

# Founds the cluster and starts its nodes, for the tests that record all at the present time.
start_empty_school() {
    local node
    know_school
    step founding found_all
    configure_backups
    for node in "${nodes[@]}"; do start_node "$node"; done
    step status ctl status --wait 60
}

# import_roster FILE [OPTION]: saves the lists of a year in this file, and imports them. The first import registers the school.
import_roster() {
    school_day --part roster "${school[@]}" "${@:2}" >"$1" &&
        ctl --as founder import "$1" --found &&
        ctl --as frontend import "$1"
}

# record_once NUMBER SCHOOL PERSON ROLE EVENT: the same number is recorded once.
record_once() {
    printf '{"draft": {"entryId": "%032x", "school": "%s", "actor": {"person": "%s", "role": "%s"}, "events": [%s]}}\n' \
        "$((0xfa00 + $1))" "$2" "$3" "$4" "$5" | ctl --as frontend append --acknowledged "$home/acknowledged"
}

# write_part PART [OPTION...]: records this part of school_day, all at the present time.
write_part() { school_day "${school[@]}" --part "$@" | ctl --as frontend append --delimited --in-flight 8; }

# Prints the id of the school year in last.json, and the calendar year in which it ends.
last_year() {
    sed -n 's/.*"sourcedId": \([0-9]*\), "type": "schoolYear".*"endDate": "\(....\).*/\1 \2/p' "$home/last.json"
}

# The council decides, graduates leave, and so does a teacher. Needs last.json, and the classes of the new year.
end_last_year() {
    local id year
    read -r id year < <(last_year)
    school_day --part decisions --last-year "${school[@]}" >"$home/decisions.csv" &&
        ctl --as frontend import "$home/decisions.csv" --school "$school_id" --answer kind=decisions --answer "year=$id" \
            --answer "protocol=7 от 27.05.$year" --answer "order=77 от 27.05.$year" --answer "day=$year-05-27" &&
        record_once 5 "$school_id" "$(person head)" ROLE_HEAD "{\"day\": ${year}0527, \"staffDismissed\":
            {\"person\": \"$(person former-teacher --last-year)\", \"lastDay\": ${year}0630}}"
}

# A real witness looks each hour, from a machine outside the district.
let_witness_look() { zhurnalctl --tls "$home/witness" witness "$home/witness" >"$home/look.output" 2>&1 || true; }

# add_witness DAY: the head records a witness.
add_witness() {
    issue_certificate --endpoint "${endpoints:?}" --witness college.example --out "$home/witness" &&
        let_witness_look &&
        record_once 6 "$school_id" "$(person head)" ROLE_HEAD "{\"day\": $1, \"witnessRecorded\":
            {\"key\": \"$(<"$home/witness/witness.pub")\", \"title\": \"Педагогический колледж\"}}"
}

has_password() {
    [ -e "$home/code.output" ] &&
        [[ $(ctl --as auditor call -o json GetPerson "{\"school\": \"$school_id\", \"person\": \"$1\"}") = *'"hasPassword":true'* ]]
}

# Gives one person of each kind a one-time code, and prints a line with the login and the code for each. A code would
# replace the password of an earlier run, and the portal would warn of that.
give_codes() {
    local login id code
    while read -r login id; do
        if has_password "$id"; then
            code='use your password'
        # Whoever has left the school since the last run gets no code, and the others still need theirs.
        elif ! code=$(zhurnal-portal code --config "$home/portal.conf" "$id" "$login" 2>"$home/code.output"); then
            grep -q 'has no role' "$home/code.output" || die "$(cat "$home/code.output")"
            code='has left the school'
        fi
        printf '  %-15s %s\n' "$login" "$code"
    done < <(school_day --part people "${school[@]}")
}
