"""zhurnalctl import takes a table of the council's decisions as a deputy would type it, and takes it back."""
import pathlib
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import Count, Node  # noqa: E402
from lists import BASE, School  # noqa: E402

TABLE = """ФИО;Класс;Решение педсовета;Новый класс;Выбытие;Куда
Громов Фёдор Ильич;6А;переведён;;;
Ежикова Зоя;6 а;Перевести условно;7Б;;
Соколов Матвей;;оставлен;;;
Ершова Таисия;6Б;переведена;;в другую школу;Лицей № 2
"""


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as temporary, Node(pathlib.Path(temporary) / "node", empty=True) as node:
        school = School(node, BASE)
        answers = {"year": school.events("school_year_opened")[0].label, "protocol": "7", "order": "77"}
        school.as_head({"school_year_opened": {"year": 5, "label": "2026/27", "first_day": 20260901,
                                               "last_day": 20270531, "week_days": 5}})
        before = school.holds()
        result = school.load(TABLE, **answers)
        count.expect("four decisions, three classes, three moves and a leaving are recorded",
                     result.recorded == 11 and not result.json["warnings"], result)
        count.expect("  with the order", school.lines("pupil_moved 20260901", "Зоя", "7Б", "77"), school.holds())
        count.expect("the same table records nothing", school.load(TABLE, **answers).recorded == 0)
        count.expect("the load is taken back whole", school.undo().code == 0 and school.holds() == before)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
