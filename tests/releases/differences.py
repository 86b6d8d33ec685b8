"""Where an answer may differ from the recorded one, each with its reason. Everything else that differs is a broken
promise: mend the program, and add no row here."""
import collections

# What may differ: the whole value, the order of a list, or a time of the day in a text.
VALUE, ORDER, TIME = "value", "order", "time"
# formats: empty for all. path: a regular expression for the name of the call, and the fields that lead to the value.
Difference = collections.namedtuple("Difference", "formats what path")

PAGE = r"(GetPage\.messages|zhurnalctl page\.lines)"

ALWAYS = [
    # A read says how far the node has applied its log, and the node adds a record at each start.
    Difference([], VALUE, r"((Get|List|Count|Preview|RunReport)[^.]*\.messages|zhurnalctl page\.lines)\.index"),
    # A stream says how many milliseconds old its data are.
    Difference([], VALUE, r"(Replay|RunReport [^.]*)\.messages\.ageMs"),
    # A newer node knows a higher level.
    Difference([], VALUE, r"Get(Roster|Person)\.messages\.knownLevel"),
    # An act says when it was printed.
    Difference([], TIME, r"GetAct\.messages\.sheets\.rows\.label"),
    # These answers say what the node's clock shows, and when the node has counted.
    Difference([], VALUE, r"ListSubscriptions\.messages\.schoolTimeMs|zhurnalctl department\.lines\.asOfMs"),
    # The marks of one lesson have no promised order, and format 2 gave them another one.
    Difference([1], ORDER, PAGE + r"\.lessons\.marks"),

    # ---- Wrong results that were corrected ----
    # The page of a pupil who is taught alone did not say whose it is.
    Difference([1], VALUE, PAGE + r"\.className"),
    # The report was sorted by a constant. The teachers with most late and missing entries stand first.
    Difference([2], ORDER, r"RunReport timeliness\.messages\.rows"),
]

# A restore records that it was made, and this command prints the log to its end. It also begins an epoch.
RESTORED = [Difference([], VALUE, r"zhurnalctl replay\.lines|Replay\.messages\.epoch")]
# After a restore each card skips 20 numbers, which the lost entries may have drawn.
RESTORED_READS = [Difference([], VALUE, r".*\.card\.codesLeft")]

RAISED = [Difference([], VALUE, r"(Get\w+\.messages|zhurnalctl page\.lines)\.level")]

# The same request is recorded at the newest level, and at another place and time.
RECORDED_ANEW = RAISED + [
    Difference([], VALUE, r".*\.(index|recordedAtMs)|Append\.messages\.verdict\.schoolChain"),
    # Level 1 judges no time limits.
    Difference([1], VALUE, r"Append\.messages\.verdict\.events\.(timeliness|dueAtMs)"),
]

# All requests are recorded anew, and nothing else is: no level is raised, and nobody uses a portal.
NEW_CLUSTER = RECORDED_ANEW + [
    Difference([], VALUE, r"Append\.messages\.verdict\.schoolIndex|ListPersons\.messages\.persons\.hasPassword"),
    Difference([], TIME, r"RunReport (corrections|readiness)\.messages\.rows\.values\.text"),
    # From level 2 on a page counts its lessons. The front end had numbered them from a September that it did not send.
    Difference([1], VALUE, PAGE + r"\.lessons\.number"),
    # From level 7 on a correction stands in the place of the mark that it corrects.
    Difference([2, 3, 4, 5], ORDER, PAGE + r"\.lessons\.marks"),
    # These are the times and indexes of entries too.
    Difference([4, 5], VALUE, r".*\.(card\.issuedAtMs|readAtMs|acknowledgedAtMs)"),
    Difference([5], VALUE, r"ListMessages\.messages\.messages\.(withdrawnAtMs|withdrawUntilMs|remindedAtMs)"),
    Difference([4, 5], TIME, r"RunReport documents\.messages\.rows\.values\.text"),
    Difference([4, 5], VALUE, r"RunReport documents\.messages\.rows\.values\.number"),
    # The report has a row for the code that the portal has given.
    Difference([4, 5], VALUE, r"RunReport access\.messages\.rows"),
]


def has_grown(old, new):
    return new[:len(old)] == old


def keeps_rows(old, new):
    """Each old row is still there, in its order, and has only gained cells at its end."""
    rest = iter(new)
    return all(any(has_grown(row["values"], other["values"]) for other in rest) for row in old)


def gains_only_today(old, new):
    """The first cell of a row is its day. The recorded journals end on 22 December."""
    return old == [row for row in new if row in old or row["values"][0]["text"] != "22.12.2023"]


# Corrected results that may differ in one way only: the path, and what must hold of the old and the new value.
# The erased pupil of format 3 has an own page, whose plan stands in a draft. It is hidden now, and the act says that it stays.
ONLY_SO = {
    "GetPage.messages.plan.topic": lambda _, new: new == "Текст скрыт",
    "GetAct.messages.sheets.rows": lambda old, new: old == [row for row in new if row["label"] != "Не уничтожено"],
    # An act did not say what stays in the journal, and on devices.
    "GetAct.messages.sheets.footer": lambda old, new: new.startswith(old),
    # The register of corrections named no class and no subject, and lacked most changes of signed results.
    **{f"RunReport corrections.messages.{field}": has_grown for field in ("columns", "columnNames", "rows.values")},
    "RunReport corrections.messages.rows": keeps_rows,
    # A lesson of today that had ended was no gap until somebody recorded a later one.
    "RunReport gaps.messages.rows": gains_only_today,
    # The pay sheet has further columns at its end, for clubs and other kinds of subjects.
    **{f"RunReport workload.messages.{field}": has_grown for field in ("columns", "columnNames", "rows.values")},
    "ListReports.messages.reports.summedColumns": has_grown,
}
