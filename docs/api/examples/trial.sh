#!/bin/sh
# Runs one node with a little school, to try a front end. Its data stays in the folder trial, for the next time.
#
#   sh trial.sh
set -eu
die() { echo "trial.sh: $*" >&2 && exit 1; }
[ $# = 0 ] || { sed -n '2,4s/^# \{0,1\}//p' "$0" && exit; }
command -v zhurnald >/dev/null || die "zhurnald is not in your PATH. Add the folder that has it"

mkdir -p trial
: >trial/greeting
zhurnald --data trial/node --listen 127.0.0.1:0 >trial/greeting 2>>trial/log &
node=$!
trap 'kill $node 2>/dev/null && wait $node' EXIT
trap 'exit 0' INT TERM HUP
until school=$(sed -n 's/.*of school \([0-9]*\).*/\1/p' trial/greeting) && [ -n "$school" ]; do
    kill -0 $node 2>/dev/null || die "the node has not started: $(tail -n 1 trial/log)"
    sleep 0.1
done
ZHURNAL_ENDPOINTS=$(sed -n 's/.*127\.0\.0\.1\(:[0-9]*\).*/localhost\1/p' trial/greeting) ZHURNAL_TLS=trial/node/tls
export ZHURNAL_ENDPOINTS ZHURNAL_TLS

first=$(date -d '-7 days' +%F) last=$(date -d '+300 days' +%F)
offset=$(date +%:z | awk -F: '{ print $1 * 60 + (/^-/ ? -$2 : $2) }')
[ -e trial/school.json ] || cat >trial/school.json <<END
{"orgs": [{"sourcedId": "$school", "name": "Пробная школа", "utcOffsetMinutes": $offset}],
 "academicSessions": [
  {"sourcedId": "year", "type": "schoolYear", "title": "Пробный год", "startDate": "$first", "endDate": "$last"},
  {"sourcedId": "term", "type": "term", "title": "1 четверть", "startDate": "$first", "endDate": "$last"}],
 "courses": [{"sourcedId": "mathematics", "title": "Математика"}],
 "users": [{"sourcedId": "head", "role": "head", "familyName": "Образцова", "givenName": "Анна"},
  {"sourcedId": "teacher", "role": "teacher", "familyName": "Примерова", "givenName": "Ольга"},
  {"sourcedId": "pupil", "role": "student", "familyName": "Пробин", "givenName": "Иван"}],
 "classes": [{"sourcedId": "5a", "classType": "homeroom", "title": "5А"},
  {"sourcedId": "page", "classType": "scheduled", "courseSourcedId": "mathematics", "classSourcedId": "5a"}],
 "enrollments": [{"classSourcedId": "5a", "userSourcedId": "pupil", "role": "student"},
  {"classSourcedId": "page", "userSourcedId": "teacher", "role": "teacher"}]}
END
{
    zhurnalctl status --wait 60 && zhurnalctl --as founder import trial/school.json --found &&
        zhurnalctl --as frontend import trial/school.json
} >>trial/log 2>&1 || die "the school is not recorded. See trial/log"
teacher=$(zhurnalctl --as auditor -o json call ListPersons "{\"school\": \"$school\", \"surname\": \"Примерова\"}" |
    grep -o '"person": *"[0-9]*' | grep -o '[0-9]*$')

echo "export ZHURNAL_ENDPOINTS=$ZHURNAL_ENDPOINTS ZHURNAL_TLS=\"\$PWD\"/$ZHURNAL_TLS" \
    "ZHURNAL_SCHOOL=$school ZHURNAL_TEACHER=$teacher" >trial/env
echo "The school runs until Ctrl-C. In another terminal, in this folder, run: . trial/env"
wait $node
