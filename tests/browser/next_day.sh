# shellcheck shell=bash
# What the family of the lifelike school sees on the next school day: a cancelled lesson, a substitute, and homework with lines, a
# link and a photo. lifelike.sh sources this file after tests/demo/school.sh.

# last_lesson SCHOOL PAGE INDEX: prints the id and the day of the page's last lesson, once the node has that index.
last_lesson() {
    ctl --as auditor call -o json JournalService/GetPage "{\"school\": \"$1\", \"page\": \"$2\", \"minIndex\": \"$3\"}" |
        tr ',' '\n' | awk -F '"' '{ for (i = 2; i < NF; i++) {
            if ($i == "lesson") { lesson = $(i + 2); day = "" }
            if ($i == "day" && lesson != "" && day == "") { day = $(i + 1); gsub(/[^0-9]/, "", day) } } }
            END { print lesson, day }'
}

# change_next_day SCHOOL DEPUTY AWAY OPTION...: the lessons of the teacher AWAY stay without a substitute. The options are
# those of school_day. Between two school years there is no next school day, and nothing is recorded.
change_next_day() {
    local school=$1 deputy=$2 away=$3 hours day slot page teacher free lesson given index text file
    shift 3
    hours=$(school_day --part next "$@")
    [ -n "$hours" ] || return 0

    read -r day slot page _ <<<"$hours"
    record_once 1 "$school" "$deputy" ROLE_DEPUTY "{\"day\": $day, \"lessonCancelled\": {\"page\": \"$page\", \"slot\": $slot}}" ||
        return
    read -r day slot page teacher free _ < <(awk -v away="$away" 'NR == 2 || (NR > 2 && $4 != away) { last = $0 } END { print last }' <<<"$hours")
    record_once 2 "$school" "$deputy" ROLE_DEPUTY "{\"day\": $day, \"substitutionSet\": {\"absent\": \"$teacher\",
        \"substitute\": \"$free\", \"fromDay\": $day, \"toDay\": $day, \"page\": \"$page\", \"slot\": $slot}}" || return

    # In the first days of September a page may have no lesson yet.
    index=$(awk 'END { print $3 }' "${home:?}/acknowledged")
    while read -r day _ page teacher _; do
        read -r lesson given < <(last_lesson "$school" "$page" "$index")
        [ -n "$lesson" ] || continue
        text='1) Повторить главное по теме.\n2) Посмотреть видео и ответить на вопросы: https://example.org/urok/15'
        file=$(ctl --as frontend files put "$(dirname "${BASH_SOURCE[0]}")/../demo/board.jpg" --school "$school" --person "$teacher") ||
            return
        record_once 3 "$school" "$teacher" ROLE_SUBJECT_TEACHER \
            "{\"day\": $given, \"homeworkSet\": {\"lesson\": \"$lesson\", \"dueDay\": $day, \"text\": \"$text\",
            \"attachments\": [${file/board.jpg/Фото доски.jpg}]}}"
        return
    done < <(tail -n +2 <<<"$hours" | sort -s -k 6,6nr)
}
