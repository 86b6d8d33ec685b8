"""Import and export agree with the node on who is where."""
import pathlib
import subprocess
import sys
import tempfile
import zipfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import WAIT_S, Count, Node, school_pb2  # noqa: E402
from lists import BASE, School, changed, today  # noqa: E402


def exported(school, name):
    path = school.here / f"{name}.zip"
    subprocess.run(["zhurnalctl", "--endpoint", f"127.0.0.1:{school.node.port}", "--tls", school.node.data / "tls",
                    "--as", "auditor", "export", "--school", str(school.number), "--zip", path],
                   check=True, capture_output=True, timeout=WAIT_S)
    return zipfile.ZipFile(path).read(f"{name}.csv").decode().splitlines()


def load_mark(school, title, day):
    """Returns whether the mark is recorded, and the result."""
    result = school.load(f"{title}\nФИО;{day}\nГромов Фёдор;5\n", **{"kept-from": f"01.12.{day[-4:]}"})
    return result.code == 0 and result.has("new", "Громов", "marks 1"), result


def merged_pupil(count, node):
    """He left in September, and was registered a second time when he came back."""
    school = School(node, changed(
        users="+old,student,Прежний,Фёдор,Ильич,2014-03-08,",
        enrollments=("6a,p1,student,,\n", "6a,p1,student,2025-10-01,\n6b,old,student,,2025-09-15\n")))
    school.as_head({"day": today(),
                    "persons_merged": {"person": school.person("Громов"), "dropped": school.person("Прежний")}})
    result = school.load("ФИО;Класс;Дата рождения\nГромов Фёдор Ильич;6А;07.03.2014\n")
    count.expect("a list finds a merged pupil in his class",
                 result.code == 0 and result.recorded == 0 and not result.open, result)
    count.expect("  and takes his old marks there", *load_mark(school, "6А История", "07.10.2025"))


def later_role(count, node):
    school = School(node, BASE)
    role = {"person": school.person("Нечаева"), "role": school_pb2.ROLE_DEPUTY}
    school.as_head({"day": today(), "role_granted": {**role, "from_day": 20250901, "to_day": 20251001}},
                   {"day": today(), "role_granted": {**role, "from_day": 20251101}},
                   {"day": today(), "role_revoked": {**role, "last_day": 20250915}})
    [row] = [row for row in exported(school, "users") if "Нечаева" in row]
    count.expect("the end of a role leaves a later one", "deputy" in row, row)


def teach_at_home(school, **days):
    [history] = [subject.subject for subject in school.events("subject_defined") if subject.name == "История"]
    school.as_head({"day": days["from_day"],
                    "individual_plan_set": {"pupil": school.person("Громов"), "subject": history, **days}})


def days_away(count, node):
    school = School(node, BASE)
    teach_at_home(school, from_day=20251014, to_day=20251020)
    rows = [row for row in exported(school, "enrollments") if "2025-10-14" in row or "2025-10-21" in row]
    count.expect("an export has each stay on a page", len(rows) == 2, rows)


def plan_of_last_year(count, node):
    school = School(node, BASE)
    school.as_head({"day": today(),
                    "school_year_opened": {"year": 24, "first_day": 20240901, "last_day": 20250526, "week_days": 5}})
    teach_at_home(school, from_day=20241014)
    count.expect("a plan without an end is over in the next year", *load_mark(school, "6А История", "07.10.2025"))


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as temporary, Node(pathlib.Path(temporary) / "node", empty=True) as node:
        for check in merged_pupil, later_role, days_away, plan_of_last_year:
            check(count, node)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
