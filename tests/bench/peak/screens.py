"""What the screens ask for on the evening of 30 December, and how often they are opened at the usual peak.

A plan is a request, a list of plans that go one after another, a tuple of plans that go at the same time, an If, or
DRAWN. "$name" stands for a value of the person, or of this visit. The browser has stored the portal's own files."""
import collections
import json
import re

from peak.machines import TODAY, YESTERDAY

# `kind` counts the refusals. `index`: the answer's index becomes $index. `status`: what a right answer has.
Request = collections.namedtuple("Request", "method path body kind index status")
# Only a visit that has this value plays the plan.
If = collections.namedtuple("If", "value plan")
# When a plan gets here, the screen is drawn, though parts of it still wait.
DRAWN = object()
# `shown` is what the person waits for, and nobody waits for `then`. `tab` stays open. `follows` has the seconds until
# the same person opens another screen, and that screen. `drawn` names the time until DRAWN.
Screen = collections.namedtuple("Screen", "name shown then tab follows drawn", defaults=((), None, None, None))
# `watch` names what a tab follows, and `reads` is its request after a change. Unless that is known to be of a lesson,
# `more_reads` go beside it. `then` follows each successful read. With `repeats`, a failed read is tried again later.
Tab = collections.namedtuple("Tab", "watch reads more_reads then repeats", defaults=((), (), False))


def request(method, path, body="", kind="screen", index=False, status=200):
    texts = (re.sub(r"\$(\w+)", r"%(\1)s", text) for text in (path, body and json.dumps(body, separators=(",", ":"))))
    return Request(method, *texts, kind, index, status)


def call(method, **fields):
    return request("POST", f"api/JournalService/{method}", {"minIndex": "$index", **fields})


def report(name, arguments):
    named = [{"name": key, "value": str(value)} for key, value in arguments.items()]
    return request("POST", "api/ReportService/RunReport",
                   {"actor": DEPUTY, "minIndex": "$index", "name": name, "arguments": named})


def background(*requests):
    return [each._replace(kind="background") for each in requests]


def on_own_device(*requests):
    return If("is_own", background(*requests))


def by_version(current=(), release=()):
    """Plays one plan with the portal of this tree, and the other with that of the release, commit df373487."""
    return If("is_current", current), If("is_release", release)


def diary_with_hours(first_day, last_day, **how):
    """`how` has fields of the Request."""
    fields = {"pupil": "$pupil", "fromDay": first_day, "toDay": last_day, "withHours": True}
    return by_version(call("GetDiary", **fields, withHandedIn=True)._replace(**how),
                      call("GetDiary", **fields)._replace(**how))


GUARDIAN, TEACHER, DEPUTY = ({"role": f"ROLE_{role}"} for role in ("GUARDIAN", "SUBJECT_TEACHER", "DEPUTY"))
PERIOD = {"fromDay": "$period_begins", "toDay": TODAY}

START = request("GET", "api/session?start")
MESSAGES = call("ListMessages", unreadOnly=True, limit=100)
PROOF = background(request("POST", "api/genuine/proof", {"oldSize": 1}))
# An own device renews its stored pages. These plans are those of its first start of a day.
NEWS = call("GetAccess", changesAfter="$last_run")

# ---- families ----

WEEKS, WEEKS_ANEW = (diary_with_hours(20261214, 20270117, index=True, kind=kind) for kind in ("screen", "background"))
WEEK = diary_with_hours(20261228, 20270103)
MARKS = call("GetDiary", pupil="$pupil", **PERIOD, withPlannedWorks=True)
ABSENCES = call("ListAbsences", pupil="$pupil", fromDay=20261201)

FAMILY_TAB = Tab({"actor": GUARDIAN}, WEEKS_ANEW, background(MESSAGES, ABSENCES), repeats=True)
FAMILY = Screen("A family's first screen", [START, (MESSAGES, call("GetPerson", person="$pupil"), ABSENCES, WEEKS)],
                then=(PROOF, on_own_device(NEWS, MARKS, call("ListMessages", limit=100))), tab=FAMILY_TAB)
DIARY = Screen("A diary", (MESSAGES, WEEK), tab=FAMILY_TAB)
SUBJECTS = Screen("Marks by subject", (MESSAGES, MARKS))

# ---- teachers ----

PAGE = call("GetPage", page="$page", **PERIOD)
GAPS = call("GetTimetable", fromDay=20261207, toDay=20270110, withGaps=True)
GAPS_AHEAD = call("GetTimetable", fromDay=20261207, toDay=20270131, withGaps=True)
PLANNED = call("GetTimetable", fromDay=20261120, toDay=20270120)
AROUND_PAGE = (PAGE, call("GetControl", page="$page"), PLANNED,
               call("GetTimetable", classId="$class", fromDay=TODAY, toDay=TODAY))
OTHER_WORKS = call("ListOtherWorks", page="$page", fromDay=20270112, toDay=20270326)
PAGE_CHANGES = call("GetControl", page="$page", withChanges=True)
# A page that is signed for any period asks after each read whether it differs from what was signed.
SIGNATURE = If("is_signed", PAGE_CHANGES)
SESSIONS = call("ListSessions")
BADGES = (MESSAGES, If("own_class", call("ListAbsences", classId="$own_class", fromDay=20261201)))

TEACHER_TAB = Tab({"pages": ["$page"]}, PAGE, then=SIGNATURE)
TEACHERS_WEEK = Screen("A teacher's week",
                       [START, (BADGES, GAPS, call("ListPages"), call("GetControl", actor=TEACHER), SESSIONS)],
                       then=(AROUND_PAGE, PROOF, on_own_device(NEWS, GAPS_AHEAD, PLANNED, PAGE, OTHER_WORKS)))
TEACHERS_PAGE = Screen("A teacher's page", [(BADGES, call("ListPages")), AROUND_PAGE],
                       then=(SIGNATURE, call("ListAbsences", page="$page")), tab=TEACHER_TAB)
AFTER_SAVE = Screen("The read after a save", PAGE, then=(SIGNATURE, on_own_device(GAPS_AHEAD)))
SAVE = Screen("A save", Request("POST", "api/JournalService/Append", "%(entry)s", "save", True, 200),
              follows=(0, AFTER_SAVE))

# ---- the office ----


def for_both_periods(name):
    return report(name, {"period": "$period"}), report(name, {"period": "$half_year"})


PUPILS_RESULTS = report("results_pupils", {"period": "$period"})
SCHOOL = request("GET", "api/school")
RESULTS = Screen("«Успеваемость»", [(MESSAGES, SCHOOL, report("results", {"period": "$period"})), PUPILS_RESULTS])
CONTROL = call("GetControl")
CHANGED_PAGES = background(call("GetControl", withChanges=True))
CONFLICTS = call("GetTimetable", conflicts=True, fromDay=TODAY, toDay=20270112)
ROOM_FOR_PHOTOS = request("POST", "api/FileService/ListFiles", {"actor": DEPUTY, "skip": 2 ** 32 - 1})
# control() of portal/web/screens/control.js draws when it has these. Each other answer fills a section later.
DESK = (call("GetTimetable", away=True, fromDay=TODAY, toDay=20270112),
        call("GetTimetable", wholeSchool=True, fromDay=TODAY, toDay=TODAY),
        call("ListPersons", role="ROLE_SUBJECT_TEACHER", limit=1000), CONTROL)
SECTIONS = (MESSAGES, call("ListAbsences", fromDay=20261202),
            call("ListPersons", role="ROLE_CLASS_TEACHER", limit=1000),
            report("attendance", {"from": 20261217, "to": TODAY}), report("absent", {"day": TODAY}),
            report("gaps", {"from": 20261216, "to": YESTERDAY}), for_both_periods("results_counts"), SCHOOL, SESSIONS,
            report("silent_days", {"from": 20261125, "to": YESTERDAY}), by_version((CONFLICTS, ROOM_FOR_PHOTOS)))
SCHOOL_TODAY = Screen("«Школа сегодня», complete", [START, ([DESK, DRAWN], SECTIONS)], then=(CHANGED_PAGES, PROOF),
                      follows=(3, RESULTS), drawn="«Школа сегодня», drawn")
# The deputy selects one page in the table.
PAGE_PANEL = (PAGE_CHANGES, report("gaps", {"from": "$period_begins", "to": TODAY}),
              call("GetPage", page="$page", fromDay=TODAY, toDay=TODAY))
JOURNALS = Screen("«Журналы»", (MESSAGES, SCHOOL, for_both_periods("journals")), then=PAGE_PANEL)
PRINT = Screen("A class's journal on paper", request("GET", "paper/journal/$class/0/ROLE_DEPUTY"))
ARCHIVE = Screen("The year's archive", request("POST", "api/archive", {"year": "$year"}, "file"))

# ---- signing in ----


def sign_in(secret, status=200):
    return request("POST", "api/session?start", {"login": "$person", "password": secret}, "sign-in", status=status)


NEW_PASSWORD = request("POST", "api/session/password", {"password": "$password"}, "sign-in")
SIGN_IN = Screen("A sign-in", sign_in("$password"))
FIRST_SIGN_IN = Screen("A first sign-in", [sign_in("$code"), NEW_PASSWORD])
MISTYPED = Screen(FIRST_SIGN_IN.name, [sign_in("0000-0000-0000", 401), FIRST_SIGN_IN.shown])

# ---- the mix ----

# A screen, who opens it, and how often a second. These grow with the load, and so do the open tabs.
GROWING = [(FAMILY, "families", 12.5), (DIARY, "families", 8.5), (SUBJECTS, "families", 4),
           (TEACHERS_WEEK, "teachers", 0.5), (TEACHERS_PAGE, "teachers", 2), (SAVE, "teachers", 8),
           (SIGN_IN, "returning", 1)]
STEADY = [(SCHOOL_TODAY, "deputies", 1 / 3), (JOURNALS, "deputies", 0.1), (PRINT, "deputies", 0.1)]
OPEN_TABS = [(FAMILY_TAB, "families", 2000), (TEACHER_TAB, "teachers", 400)]
