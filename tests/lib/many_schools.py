"""Schools with pupils, marks and today's roll call, in a district of paired.py: for the department's table."""
import datetime
import itertools
import json

# In this zone it is about noon, so the schools' day lasts as long as a test.
HOURS = 12 - datetime.datetime.now(datetime.timezone.utc).hour
ZONE = f"{HOURS:+03}:00"
TODAY = datetime.datetime.now(datetime.timezone(datetime.timedelta(hours=HOURS))).date()
SURNAME = "Тайнова"  # Of all pupils.
HEAD, CLASS, PAGE, PERIOD, FIRST_PUPIL = 1, 2, 4, 5, 100
numbers = itertools.count(1)


def day(days):
    return int((TODAY + datetime.timedelta(days=days)).strftime("%Y%m%d"))


def draft(school, role, days, events, person=0):
    entry = {"entryId": f"{next(numbers):032}", "school": school, "events": [{"day": day(days), **e} for e in events]}
    personal = [{"subject": person, "basis": "BASIS_LAW", "text": SURNAME}] if person else []
    return json.dumps({"draft": entry | ({"actor": {"person": HEAD, "role": f"ROLE_{role}"}} if role else {}),
                       "personal": personal})


def append(district, caller, lines):
    said = district("--as", caller, "append", input="\n".join(lines))
    assert said.code == 0, said


def school_entries(school, pupils, ill):
    everybody = range(FIRST_PUPIL, FIRST_PUPIL + pupils)
    for person in (HEAD, *everybody):
        yield draft(school, "HEAD", -30, [{"personRegistered": {"person": person, "surnamePart": 1}}], person)
    yield draft(school, "HEAD", -30, [
        {"schoolYearOpened": {"year": 1, "firstDay": day(-30), "lastDay": day(30), "weekDays": 6}},
        {"periodDefined": {"period": PERIOD, "year": 1, "periodKind": "PERIOD_KIND_QUARTER", "number": 1,
                           "firstDay": day(-30), "lastDay": day(-2)}},
        {"classFormed": {"classId": CLASS, "year": 1, "grade": 5}},
        {"subjectDefined": {"subject": 3, "name": "Алгебра", "marked": True, "scale": 1}},
        {"pageOpened": {"page": PAGE, "classId": CLASS, "subject": 3, "year": 1}},
        {"classTeacherAssigned": {"teacher": HEAD, "classId": CLASS, "fromDay": day(-30)}},
        {"teachingAssigned": {"teacher": HEAD, "page": PAGE, "fromDay": day(-30)}}])
    yield draft(school, "HEAD", -30, [{"pupilEnrolled": {"pupil": p, "classId": CLASS}} for p in everybody])
    for days, absent in ((-7, everybody[:1]), (0, everybody[:ill])):
        lesson = day(days)
        events = [{"lessonHeld": {"lesson": lesson, "page": PAGE, "slot": 1}}]
        if days < 0 or ill is not None:
            exceptions = [{"pupil": p, "code": "ATTENDANCE_CODE_ABSENT"} for p in absent]
            events.append({"attendanceTaken": {"lesson": lesson, "exceptions": exceptions}})
        if days < 0:
            events += [{"markSet": {"pupil": p, "lesson": lesson, "mark": {"markKind": 1, "number": 5 - p % 3}}}
                       for p in everybody]
        yield draft(school, "SUBJECT_TEACHER", days, events)
    for pupil in everybody[:ill or 0]:
        yield draft(school, "CLASS_TEACHER", 0, [{"absenceExcused": {
            "pupil": pupil, "fromDay": day(-7), "toDay": day(0), "absenceReason": "ABSENCE_REASON_ILLNESS"}}])


def add_schools(district, schools):
    """schools: {number: (name, pupils, how many are ill)}. None are ill: there is no roll call today."""
    append(district, "founder", [line for number, (name, *_) in schools.items() for line in (
        draft(0, "", -30, [{"schoolRegistered": {"school": number, "name": name, "utcOffsetMinutes": HOURS * 60}}]),
        draft(number, "", -30, [{"roleGranted": {"person": HEAD, "role": "ROLE_HEAD"}}]))])
    said = district("cert", "issue", "--frontend", "schools", "--name", "schools",
                    *(word for number in schools for word in ("--school", number)))
    assert said.code == 0, said
    append(district, "schools", [line for number, (_, *sizes) in schools.items()
                                 for line in school_entries(number, *sizes)])
