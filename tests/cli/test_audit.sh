#!/usr/bin/env bash
# What an inspector asks a node, and then its stopped data directory: report, export and verify.
set -uo pipefail

home=$(mktemp -d)
. "$(dirname "$0")/../demo/cluster.sh"
nodes=(a1)
trap 'stop_cluster; rm -rf "$home"' EXIT
unset ZHURNAL_ENDPOINTS ZHURNAL_TLS ZHURNAL_AS
passed=0 failed=0

# expect CODE NAME COMMAND...: the command must end with this code. Keeps its output in $home/out.
expect() {
    local wanted=$1 name=$2
    shift 2
    "$@" >"$home/out" 2>&1
    holds "$name" $? = "$wanted"
}

# holds NAME CONDITION...: the condition must be true, as in test(1).
holds() {
    if test "${@:2}"; then
        passed=$((passed + 1)) && echo "ok   $1"
    else
        failed=$((failed + 1)) && echo "FAIL $1" && cat "$home/out"
    fi
}

shows() { holds "  shows $1" "$(grep -cE -- "$1" "$home/out")" -ge 1; }

# ---- a school day ----

found_cluster >/dev/null
school=(--seed 7 --date 20261123 --grades 5 --fill 8)
read -r school_id _ < <(school_day --part show "${school[@]}")
zhurnalctl cert issue --tls "$home/ca" --frontend portal --school "$school_id" >/dev/null
know_cluster
start_node a1
await_leader
school_day --part founding "${school[@]}" | ctl --as founder append --delimited >/dev/null
school_day --part setup "${school[@]}" | ctl --as frontend append --delimited >/dev/null
school_day --part day "${school[@]}" | ctl --as frontend append --delimited >/dev/null

# ---- report ----

ctl --as auditor report --school "$school_id" >"$home/out" 2>&1
shows '^movements +from=… to=… +Движение учеников'
ctl --as auditor report --school "$school_id" -o json >"$home/out" 2>&1
shows '^\{.*"name":"movements"'
expect 0 "report movements" ctl --as auditor report --school "$school_id" movements from=20260801 to=20270531
shows ' зачислен +5А '
pupils=$(($(wc -l <"$home/out") - 1))
expect 0 "report of a class" ctl --as auditor report --school "$school_id" sheet class=5А period=quarter-2
holds "  has the class's pupils" "$(wc -l <"$home/out")" -gt 5
expect 0 "report of a class, typed in lower case" \
    ctl --as auditor report --school "$school_id" sheet class=5а period=quarter-2
expect 2 "report of no class" ctl --as auditor report --school "$school_id" sheet class=5Я period=quarter-2
shows "no '5Я' this school year, only 5А"
expect 2 "report with an unknown argument" ctl --as auditor report --school "$school_id" sheet klass=5А
shows 'report lists the arguments'
expect 2 "pages of a school that is not here" ctl --as auditor page --school 1 --class 5А
shows "the school has none this year"
expect 0 "pages of a class" ctl --as auditor page --school "$school_id" --class 5А
shows '^ *[0-9]+ +5А +Математика +[^ ]+ '
expect 0 "print of a class" ctl --as auditor print list 5А --school "$school_id" -o "$home/list.txt"
holds "  names the class" "$(grep -c 'Список класса 5А' "$home/list.txt")" = 1
expect 0 "report -o csv" ctl --as auditor report --school "$school_id" movements from=20260801 to=20270531 -o csv
holds "  begins with a byte order mark" "$(head -c 3 "$home/out" | od -An -tx1)" = " ef bb bf"
holds "  has the same rows" "$(grep -c 'зачислен' "$home/out")" = "$pupils"
expect 1 "report without an argument" ctl --as auditor report --school "$school_id" movements from=20260801
shows "needs the argument 'to'"
expect 1 "report without any argument" ctl --as auditor report --school "$school_id" movements
shows "needs the arguments 'from', 'to'"
expect 1 "report that does not exist" ctl --as auditor report --school "$school_id" nothing
shows 'there is no such report'
expect 1 "report of an unknown school" ctl --as auditor report --school 78 movements from=20260801 to=20270531
shows 'there is no school 78'
expect 2 "report with another date" ctl --as auditor report --school "$school_id" movements from=2026-08-01 to=20270531
shows 'a day is written 20261123'
expect 1 "report for an operator" ctl --as operator report --school "$school_id"

# ---- export ----

tables() {
    /usr/bin/python3 -c '
import sqlite3, sys
file = sqlite3.connect(sys.argv[1])
for query in sys.argv[2:]:
    print(file.execute(query).fetchone()[0])' "$@"
}

expect 0 "export" ctl --as auditor export --school "$school_id" --sqlite "$home/plain.db"
expect 0 "  counts the pupils" tables "$home/plain.db" 'SELECT count(*) FROM member'
shows "^$pupils\$"
holds "  is for its owner alone" "$(stat -c %a "$home/plain.db")" = 600
expect 1 "  has no names" tables "$home/plain.db" 'SELECT surname FROM person'

# A teacher corrects a mark, so that there is something to ask for.
/usr/bin/python3 -c '
import json, sqlite3, sys
entry_id, event, day, pupil, lesson, slot, person, role, was = sqlite3.connect(sys.argv[1]).execute("""
    SELECT hex(e.entry_id), m.id & 1023, m.day, m.pupil, m.lesson, m.slot, m.actor, m.acted_as, m.number
    FROM mark_set m JOIN entry e ON e.entry = m.id >> 10 WHERE m.lesson > 0 AND m.number > 0 LIMIT 1""").fetchone()
mark = {"pupil": str(pupil), "lesson": str(lesson), "slot": slot,
        "mark": {"markKind": "MARK_KIND_NUMBER", "number": 7 - was}}
print(json.dumps({"draft": {"school": sys.argv[2], "actor": {"person": str(person), "role": f"ROLE_{role}"}, "events": [
    {"day": day, "replaces": {"entryId": entry_id, "event": event}, "correctionReason": "CORRECTION_REASON_REASSESSED",
     "markSet": mark}]}}))' "$home/plain.db" "$school_id" >"$home/correction"
expect 0 "a mark is corrected" ctl --as frontend append "$home/correction"
printf '{"draft": {"school": "%s", "actor": {"person": "1", "role": "ROLE_SUBJECT_TEACHER"}, "events": [
    {"day": 20261123, "noteAdded": {"lesson": "1", "text": "?"}}]}}' "$school_id" >"$home/attempt"
expect 1 "somebody tries what he may not" ctl --as frontend append "$home/attempt"
shows 'refused by rule [0-9]+: event 1, NoteAdded: '
expect 0 "export --with-texts" ctl --as auditor export --school "$school_id" --sqlite "$home/full.db" --with-texts
expect 0 "  has names" tables "$home/full.db" \
    'SELECT count(*) FROM member m JOIN person p ON p.person = m.pupil WHERE length(p.surname) > 2'
shows "^$pupils\$"
# Prints how many rows each query of the document returns.
expect 0 "the queries in docs/audit.md" /usr/bin/python3 -c '
import re, sqlite3, sys
file = sqlite3.connect(sys.argv[1])
queries = re.findall("```sql\n(.*?)```", open(sys.argv[2]).read(), re.S)
print(len(queries), "queries", *[len(file.execute(query).fetchall()) > 0 for query in queries])' \
    "$home/full.db" "$(dirname "$0")/../../docs/audit.md"
shows '^6 queries True True True True True True$'
expect 1 "export over a file" ctl --as auditor export --school "$school_id" --sqlite "$home/full.db"

# ---- a page of the past ----

# Worked case 11: before the mark was corrected, and after.
marks_of() { ctl --as auditor page --school "$school_id" --page "$page" "$@"; }
read -r page corrected < <(tables "$home/full.db" "
    SELECT l.page || ' ' || (m.gone >> 10) FROM mark_set_all m JOIN lesson_held l USING (lesson) WHERE m.gone > 0
    ORDER BY m.gone DESC LIMIT 1")
expect 0 "page --as-of" marks_of --as-of $((corrected - 1))
cp "$home/out" "$home/before"
expect 0 "page" marks_of
holds "  shows what stood there then" "$(cmp "$home/before" "$home/out" >/dev/null && echo same)" = ""

# ---- verify ----

expect 0 "verify a node that runs" ctl --as auditor verify
shows '^Расхождений +нет'
number() { sed -nE "s/^$1 +([0-9]+).*/\1/p" "$home/out"; }
holds "  counts every entry once" "$(number Записей)" = \
    $(($(number Принято) + $(number Отклонено) + $(number Повторов) + $(number Служебных)))
holds "  says that this old day was recorded by a longer time limit" "$(number 'С продлением срока')" -gt 0
digest=$(sed -n 's/^Контрольная сумма *//p' "$home/out")
expect 1 "verify for an operator" ctl --as operator verify
expect 3 "verify with a node that is off" ctl --as auditor verify --endpoint "$endpoints,127.0.0.1:1"
shows '^zhurnalctl: 127.0.0.1:1 cannot be verified: '
shows 'to verify the other nodes without it'
read -r _ entry index _ < <(ctl --as auditor replay --ids | sed -n 9p)
stop_cluster
expect 0 "verify the directory of a stopped node" zhurnalctl verify --data "$home/a1/data" --by Инспектор
shows "^Контрольная сумма +$digest"
shows '^Кем +Инспектор'

# A node that stops at once after an entry knows that it counts. An attempt that is refused is recorded too.
start_node a1
await_leader
expect 1 "an attempt just before the stop" ctl --as frontend append "$home/attempt"
last=$(ctl status -o json | sed -nE 's/.*"lastIndex":"?([0-9]+).*/\1/p')
stop_cluster
trap 'rm -rf "$home"' EXIT
expect 0 "verify the directory again" zhurnalctl verify --data "$home/a1/data"
shows "^Записей +$last,"

# R05: one bit of a stored entry, in the database and in the write-ahead file. Which of them has the entry depends on how
# much was written after it. A damaged write-ahead file names the last index before the damage.
/usr/bin/python3 -c '
import sys
entry = bytes.fromhex(sys.argv[1].replace("-", ""))
for path in sys.argv[2:]:
    data = bytearray(open(path, "rb").read())
    at = data.find(entry)
    while at >= 0:
        data[at + len(entry) + 20] ^= 1
        at = data.find(entry, at + 1)
    open(path, "r+b").write(data)' "$entry" "$home"/a1/data/log/{data.mdb,ahead}
expect 1 "verify a log with a flipped bit" zhurnalctl verify --data "$home/a1/data"
shows "index ($index: |[0-9]+: its write-ahead file does not verify)"

# Byte 40 of each of the two slots.
for at in 40 4136; do
    printf '\377' | dd of="$home/a1/data/state" bs=1 seek=$at conv=notrunc status=none
done
expect 1 "verify a directory whose state is damaged" zhurnalctl verify --data "$home/a1/data"
shows 'state is damaged'

echo "$passed passed, $failed failed"
[ "$failed" = 0 ]
