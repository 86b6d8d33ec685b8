"""Seeded: the journal gets exactly the marks and absences that the sheet draws, and each other filled cell is shown as
not read. The tables are random: their texts are odd, days, pupils and whole tables repeat, and some values cannot be
recorded. SEEDS=FROM-TO runs other seeds."""
import collections
import os
import pathlib
import random
import re
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import Node  # noqa: E402
from lists import write_xlsx  # noqa: E402
from test_import_tables import KEPT, QuietCount, marks, old_events, school_of  # noqa: E402

FINAL = "1 четверть"
DAYS = ["02.09", "03.09", "04.09", "02.02"]  # The last one is kept here, so it takes no old marks.
NAMES = ["Громов Ф.", "Соколов М.", "Ёжикова Зоя 12.10.2025"]
PLAIN = ["", "", "5", "4", "3", "2", "н", "н", "б", "уп", "нп", "оп"]
ODD = ["7", "10", "1", "0", "4,33", "4,5", "10,5", "4.00", "5/4", "5/7", "4 4", "5,4,3", "5-", "4+", "4×2", "5₃", "33",
       "н н", "НН", "н б", "б нп", "оп н", "н 3", "Н5", "5б", "н/б", "не был", "болел", "зач", "н/а", "осв", ".", "•",
       "5·2", "·", "-", "нет", "n/a", "О", "!", "2!3", "85%", "отл.", "Повторение", "2025-04-05", "=5", "<b>5", "5 5 5"]
WORDS = {"code": {"ATTENDANCE_CODE_ABSENT": "н", "ATTENDANCE_CODE_LATE": "оп"},
         "absence_reason": {"ABSENCE_REASON_ILLNESS": "б", "ABSENCE_REASON_VALID": "уп",
                            "ABSENCE_REASON_NOT_VALID": "нп"},
         "mark_kind": {"MARK_KIND_DEBT": "•", "MARK_KIND_NOT_ASSESSED": "н/а", "MARK_KIND_EXEMPT": "осв"}}


def word_of(message, field):
    return WORDS[field][message.DESCRIPTOR.fields_by_name[field].enum_type.values_by_number[
        getattr(message, field)].name]


def held(school):
    """Counts the tuples (surname, day, value) of the journal. The reason for a day is a value too.
    An absence from a later lesson than the day's first has that lesson's number."""
    names, events = old_events(school)
    weights = {event.work_set.work: event.work_set.weight for event in events}
    slots = {event.lesson_held.lesson: event.lesson_held.slot for event in events}
    found = collections.Counter()
    for event in events:
        day = f"{event.day % 100:02}.{event.day // 100 % 100:02}"
        for given, when in (event.mark_set, day), (event.final_mark_set, FINAL):
            if given.pupil:
                weight = when != FINAL and (weights[given.work] if given.work else given.weight)
                text = str(given.mark.number or word_of(given.mark, "mark_kind"))
                found[names[given.pupil], when, f"{text}, weight {weight}" if weight > 1 else text] += 1
        if event.HasField("absence_excused"):
            found[names[event.absence_excused.pupil], day, word_of(event.absence_excused, "absence_reason")] += 1
        slot = slots.get(event.attendance_taken.lesson, 1)
        found.update((names[each.pupil], day, word_of(each, "code") + (f", lesson {slot}" if slot > 1 else ""))
                     for each in event.attendance_taken.exceptions)
    return found


def random_sheet(chance):
    """The rows, and the surname and day of each filled cell of values, by its row and column."""
    oddness = chance.choice([0.1, 0.3, 0.6])

    def text():
        return chance.choice(ODD if chance.random() < oddness else PLAIN)

    if chance.random() < 0.25:
        rows = [["ФИО", "Дата", "Оценка"], *([chance.choice(NAMES), chance.choice(DAYS), text()] for _ in range(12))]
        return rows, {(number, 3): (row[0].split()[0], row[1]) for number, row in enumerate(rows[1:], 2) if row[2]}
    header = ["ФИО", *sorted(chance.choices(DAYS, k=6), key=DAYS.index), FINAL]
    pupils = [[name, *(text() for _ in header[1:])] for name in NAMES]
    rows = [header, *pupils, *chance.choice([[], [], pupils[:1], [header, *pupils]])]
    return rows, {(number, column): (row[0].split()[0], header[column - 1]) for number, row in enumerate(rows, 1)
                  for column in range(2, len(row) + 1) if row != header and row[column - 1]}


def drawn(view, places):
    """Reads the sheet as a person does: a cell that is read means its text, unless something stands below it."""
    cells = {(row["number"], cell["column"]): cell for row in view["rows"] for cell in row["cells"]}
    found = collections.Counter()
    for place, (surname, when) in places.items():
        cell = cells[place]
        for text in (cell["results"] or [cell["text"]]) if (cell["role"], cell["state"]) == ("value", "used") else []:
            value, comma, rest = text.lower().replace(", lesson 1", "").partition(",")
            if value in WORDS["absence_reason"].values():
                found[surname, when, value] = 1
                value = "н"
            if "left out" not in text:
                found[surname, when, value + comma + rest] += 1
    return found


def unnamed(result):
    """The cells that are left out although no note names them or their column."""
    notes = " ".join(f"{note['where']} {note['text']}" for note in result.json["kept"])
    columns = " ".join(re.findall(r"no marks: ([A-Z, ]+)", notes))
    left_out = {f"{' ABCDEFGH'[at['column']]}{at['row']}" for at in result.json["markup"]["view"]["records"]
                if at["left_out"]}
    return [cell for cell in left_out if cell[0] not in columns and not re.search(rf"\b{cell}\b", notes)]


def random_table(count, node, seed):
    """Returns how many values the journal has got."""
    chance, school = random.Random(seed), school_of(node)
    rows, places = random_sheet(chance)
    path = write_xlsx(school.here / "Журнал.xlsx", {"6А История": rows})
    answers = {"kind": "marks", "view": "1", "numbers": chance.choice(["omit", "marks"]), **KEPT}
    for _ in range(2):
        for note in school.load(path, "--dry-run", **answers).json["questions"]:
            if note["open"] or (note["key"].startswith("sign-") and chance.random() < 0.5):
                true = [at for at in note["choices"] if at["text"] in ("6А", "История")]
                answers[note["key"]] = chance.choice(true or note["choices"])["value"]
    for load in ("first", "second"):
        result = school.load(path, **answers)
        journal, what = held(school), (rows, answers, result)
        if not result.json["ready"]:
            count.expect(f"seed {seed}: an import that stops records nothing", not journal, *what)
            return 0
        sheet = drawn(result.json["markup"]["view"], places)
        count.expect(f"seed {seed}, {load} import: the journal has what the sheet draws",
                     result.code == 0 and sheet == journal, sheet - journal, journal - sheet, *what)
        values = sum(n for (_, _, text), n in journal.items() if text not in WORDS["absence_reason"].values())
        count.expect("  and what the tables count",
                     sum(table["tally"]["recorded"] for table in result.json["tables"]) == values, values, *what)
        count.expect("  and a note names what is left out", not unnamed(result), unnamed(result), *what)
    count.expect("  the second import records nothing", result.recorded == 0, *what)
    return values


def details(count, node):
    school = school_of(node)
    result = school.load("Класс: 6А\nУченик: Громов Фёдор\nПредмет;02.09;03.09;03.09\nИстория;б;н;б\nМатематика;нп\n",
                         **KEPT)
    count.expect("a second reason for one day is named", result.has("kept", ":5, column B", "another reason"), result)
    result = school.load("6А, История\nФИО;05.09\nСоколов М.;н\nСоколов М.;б\n")
    count.expect("an absence that is left out gives its day no reason",
                 not any(event.absence_excused.from_day == 20250905 for event in old_events(school)[1]), result)
    count.expect("a second absence gives the day its reason",
                 any(event.absence_excused.from_day == 20250903 for event in old_events(school)[1]), result)
    path = write_xlsx(school.here / "Веса.xlsx", {
        name: [["6А, История"], ["ФИО", "09.09 к/р"], [name, text]]
        for name, text in (("Громов Ф.", "5×2"), ("Соколов М.", "4×3"))})
    result = school.load(path)
    count.expect("a mark does not take the weight of another pupil's",
                 {mark[3:] for mark in marks(school)} == {(5, 2), (4, 3)}, result, marks(school))


def main():
    count = QuietCount()
    first, last = map(int, os.environ.get("SEEDS", "1-25").split("-"))
    with tempfile.TemporaryDirectory() as temporary, Node(pathlib.Path(temporary) / "node", empty=True) as node:
        values = [random_table(count, node, seed) for seed in range(first, last + 1)]
        count.expect("most files record something", 2 * values.count(0) < len(values), values)
        details(count, node)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
