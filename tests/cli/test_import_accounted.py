"""Each mark or absence of a table becomes one value of the journal, or the preview names its cell. The tables are
random: days, pupils and whole tables repeat, and some values cannot be recorded."""
import collections
import pathlib
import random
import re
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import Node, lesson_pb2  # noqa: E402
from lists import write_xlsx  # noqa: E402
from test_import_tables import KEPT, QuietCount, marks, old_events, school_of  # noqa: E402

SEEDS = 8
DAYS = ["02.09", "03.09", "04.09", "02.02"]  # The last one is kept here, so it takes no old marks.
TEXTS = ["", "5", "4 4", "7", "н", "б", "оп", "н н", "н б", "оп н", "н 3"]
CODES = {lesson_pb2.ATTENDANCE_CODE_ABSENT: "н", lesson_pb2.ATTENDANCE_CODE_LATE: "оп"}


def held(school):
    """Counts the tuples (surname, day, value) of the journal."""
    names, events = old_events(school)
    found = collections.Counter()
    for event in events:
        day = f"{event.day % 100:02}.{event.day // 100 % 100:02}"
        if event.HasField("mark_set"):
            found[names[event.mark_set.pupil], day, str(event.mark_set.mark.number)] += 1
        found.update((names[each.pupil], day, CODES[each.code]) for each in event.attendance_taken.exceptions)
    return found


def random_table(count, node, seed):
    chance, school = random.Random(seed), school_of(node)
    days = sorted(chance.choices(DAYS, k=4), key=DAYS.index)
    pupils = [[name, *chance.choices(TEXTS, k=len(days))] for name in ("Громов Ф.", "Соколов М.")]
    header = ["ФИО", *days]
    rows = [header, *pupils, *chance.choice([[], pupils[:1], [header, *pupils]])]
    path = write_xlsx(school.here / "Журнал.xlsx", {"6А История": rows})
    written = sum(len(text.split()) for row in rows if row != header for text in row[1:])
    for load in ("first", "second"):
        result = school.load(path, view="1", numbers="marks", **KEPT)
        records = result.json["markup"]["view"]["records"]
        promised = collections.Counter(
            (at["where"].split()[0], days[at["column"] - 2], at["text"].lower().replace("б", "н"))
            for at in records if not at["left_out"])
        count.expect(f"seed {seed}, {load} load: the journal has what the sheet promises",
                     len(records) == written and promised == held(school), rows, promised, held(school), result)
        named = {cell for note in result.json["kept"]
                 for cell in re.findall(r"\b[A-E]\d\b", f"{note['where']} {note['text']}")}
        left_out = {f"{' ABCDE'[at['column']]}{at['row']}" for at in records if at["left_out"]}
        count.expect("  and each other cell is named", named == left_out, rows, left_out, result.json["kept"])


def details(count, node):
    school = school_of(node)
    result = school.load("Класс: 6А\nУченик: Громов Фёдор\nПредмет;02.09;03.09;03.09\nИстория;б;н;б\nМатематика;нп\n",
                         **KEPT)
    count.expect("a second reason for one day is named", result.has("kept", ":5, column B", "another reason"), result)
    count.expect("a second absence still gives the day its reason",
                 any(event.absence_excused.from_day == 20250903 for event in old_events(school)[1]), result)
    path = write_xlsx(school.here / "Веса.xlsx", {
        name: [["6А, История"], ["ФИО", "09.09 к/р"], [name, text]]
        for name, text in (("Громов Ф.", "5×2"), ("Соколов М.", "4×3"))})
    result = school.load(path)
    count.expect("a mark does not take the weight of another pupil's",
                 {mark[3:] for mark in marks(school)} == {(5, 2), (4, 3)}, result, marks(school))


def main():
    count = QuietCount()
    with tempfile.TemporaryDirectory() as temporary, Node(pathlib.Path(temporary) / "node", empty=True) as node:
        for seed in range(SEEDS):
            random_table(count, node, seed)
        details(count, node)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
