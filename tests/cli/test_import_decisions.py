"""zhurnalctl import takes a table of the council's decisions as a deputy would type it, and takes it back."""
import itertools
import pathlib
import subprocess
import sys
import tempfile
import zipfile

import openpyxl

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import Count, Node  # noqa: E402
from lists import BASE, School, changed  # noqa: E402

TABLE = """ФИО;Класс;Решение педсовета;Новый класс;Выбытие;Куда
Громов Фёдор Ильич;6А;переведён;;;
Ежикова Зоя;6 а;Перевести условно;7Б;;
Соколов Матвей;;оставлен;;;
Ершова Таисия;6Б;переведена;;в другую школу;Лицей № 2
"""


def open_next_year(school):
    """Returns the answers for the year before it."""
    [year] = school.events("school_year_opened")
    first = year.last_day // 10000 * 10000 + 901
    school.as_head({"day": first, "school_year_opened": {"year": 5, "label": "next", "first_day": first,
                                                         "last_day": year.last_day + 10000, "week_days": 5}})
    return {"year": year.label, "protocol": "7", "order": "77", "from": f"{first // 10000}-09-01"}


def exported_decisions(school):
    path = school.here / f"{next(school.files)}.zip"
    subprocess.run(["zhurnalctl", "--endpoint", f"127.0.0.1:{school.node.port}", "--tls", school.node.data / "tls",
                    "--as", "auditor", "export", "--school", str(school.number), "--zip", path],
                   check=True, capture_output=True)
    with zipfile.ZipFile(path) as export:
        books = [openpyxl.load_workbook(export.open(name)) for name in export.namelist() if name.endswith(".xlsx")]
    return sorted(row[:2] + row[3:] for book in books if "Решения педсовета" in book
                  for row in book["Решения педсовета"].iter_rows(min_row=2, values_only=True))


def typed(count, node):
    school = School(node, BASE)
    answers = open_next_year(school)
    before = school.holds()
    result = school.load(TABLE, **answers)
    count.expect("four decisions, three classes, three moves and a leaving are recorded",
                 result.recorded == 11 and not result.json["warnings"], result)
    count.expect("  with the order", school.lines("pupil_moved", "Зоя", "7Б", "77"), school.holds())
    count.expect("the school's export has them", exported_decisions(school) == sorted([
        ("6А", "Громов Фёдор Ильич", "переведён", "7", "7А", "77"),
        ("6А", "Ёжикова Зоя Андреевна", "переведён условно", "7", "7Б", "77"),
        ("6А", "Соколов Матвей Олегович", "оставлен", "7", "6А", "77"),
        ("6Б", "Ершова Таисия Романовна", "переведён", "7", None, "77")]), exported_decisions(school))
    count.expect("the same table records nothing", school.load(TABLE, **answers).recorded == 0)
    count.expect("the load is taken back whole", school.undo().code == 0 and school.holds() == before)
    count.expect("  also from the export", exported_decisions(school) == [])


def large(count, node):
    """The judge limits what one entry may read, and taking back fills its entries."""
    names = ["Ко" + "".join(letters) + "ов" for letters in itertools.product(("ба", "ве", "ги", "до", "жу"), repeat=4)]
    school = School(node, changed(
        users="+" + "\n".join(f"n{i},student,{name},Ян,,," for i, name in enumerate(names)),
        classes="+" + "\n".join(f"c{i},homeroom,{2 + i % 7}{'ВГД'[i // 7]},," for i in range(21)),
        enrollments="+" + "\n".join(f"c{i // 30},n{i},student,," for i in range(len(names)))))
    answers = open_next_year(school)
    held = []
    for decision in ("PROMOTED", "KEPT"):
        held.append(school.holds())
        result = school.load("name;decision;nextClass\n" + "".join(f"{name} Ян;{decision};\n" for name in names),
                             **answers)
        count.expect(f"625 pupils are {decision}",
                     result.code == 0 and len(school.events("pupil_moved")) == 625, result)
    for before in reversed(held):
        result = school.undo()
        count.expect("  and a load is taken back", result.code == 0 and school.holds() == before, result)


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as temporary, Node(pathlib.Path(temporary) / "node", empty=True) as node:
        typed(count, node)
        large(count, node)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
