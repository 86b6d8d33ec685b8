#!/usr/bin/env python3
"""department add, table and withdraw, with a node and a portal. tests/journal/test_totals.c checks the counts."""
import concurrent.futures
import io
import itertools
import json
import pathlib
import subprocess
import sys
import tempfile

import grpc
import openpyxl

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from all_methods import ask, methods, requests_for  # noqa: E402
from cluster import found  # noqa: E402
from many_schools import CLASS, FIRST_PUPIL, HEAD, PAGE, PERIOD, SURNAME, ZONE, add_schools, day  # noqa: E402
from paired import PASSWORD, Browser, Count, District, Machine  # noqa: E402
from waits import wait_for  # noqa: E402

count = Count()
NAME = "Управление образования"
ADD = ["department", "add", "--name", NAME, "--zone", ZONE, "--head", "Корнеева Татьяна Михайловна"]
FORMULA = "=1+1\t\x1b[31m<b>"
# These tell a person without a role that he has nothing here, or give what is public.
FOR_STRANGERS = {"GetAccess", "GetProof"}
INDEX_SIZE = 3  # An answer with nothing but its index.
SCHOOLS = {1: ("Школа № 1", 12, 3), 2: (FORMULA, 30, None), 3: ("Хуторская", 7, 1)}


def public(machine):
    return [each["school"] for each in Browser(machine.portal_port).ask("/api/schools")[1]["schools"]]


def add(district, machine):
    for words in (ADD[:1], ADD[:2], ADD[:6], [*ADD, "--day", "2027-02-10"], [*ADD, "-o", "xlsx"],
                  ["department", "table", "--day", "2027-02-30"], ["department", "table", "-o", "pdf"],
                  ["department", "withdraw", "--new-code"]):
        count.says(f"{' '.join(words)} is wrong use", district(*words), 2)
    district("school", "add", "--school", 1, "--new-code", "--head", HEAD, "--login", "boss")
    count.says("a school with pupils is refused", district(*ADD[:2], "--school", 1, "--new-code"), 1, "had pupils")
    added = district(*ADD)
    count.says("one command gives the first account", added, 0, "/s/1000/", "login director", "colleagues")
    code = district(*ADD, "-o", "json").json()["code"]
    browser = Browser(machine.portal_port, "/s/1000")
    count.expect("a repetition keeps the code", code in added.out and browser.choose_password("director", code))
    count.says("  and the password", district(*ADD[:2]), 0, "department already", "signs in as before")
    count.says("there is one department", district(*ADD, "--name", "Другое"), 1, "department withdraw")
    count.expect("families do not find it", wait_for(lambda: public(machine) == ["1"]))
    count.says("the administrator does", district("school", "list"), 0, f"{NAME} (the department)")
    return browser, int(browser.sign_in("director", PASSWORD)["person"])


def read_table(district, browser):
    def table(_):
        return [json.loads(line) for line in district("department", "table", "-o", "json").out.splitlines()]
    with concurrent.futures.ThreadPoolExecutor() as pool:
        lines, *others = [[(row["school"], row["values"], row["hidden"]) for row in one]
                          for one in pool.map(table, range(4))]
    count.expect("callers who come together get the same table", all(one == lines for one in others), others)
    ill = {school: (values["ill_percent"], "ill_percent" in hidden) for school, values, hidden in lines}
    count.expect("JSON tells unknown from hidden",
                 ill == {None: (25, False), "1": (25, False), "2": (None, False), "3": (None, True)}, ill)
    shown = district("department", "table")
    count.says("the terminal has all sections", shown, 0, NAME, "Готовность к году", "25,0", "скрыто", "=1+1  [31m<b>")
    count.says("  and the headings above groups of columns", shown, 0, "За 30 дней", "Последний законченный период")
    book = openpyxl.load_workbook(io.BytesIO(subprocess.check_output(
        ["zhurnalctl", "--tls", district.path, "department", "table", "-o", "xlsx"])))
    head, *rows = book["Сегодня"].values
    cells = [row[head.index("Болеют, %")] for row in rows]
    count.expect("so has the workbook", len(book.sheetnames) == 6 and cells == [25, "?", "скрыто", 25], cells)
    count.expect("  where a sign stands under the numbers, and not against the one on its left",
                 [book["Сегодня"][at].alignment.horizontal for at in ("A3", "E3", "E4")] == [None, "right", "right"])
    count.expect("  and a name stays text there", book["Сегодня"]["A3"].data_type == "s")
    count.says("a day before 2000 is refused", district("department", "table", "--day", "1999-12-31"), 1, "year 2000")
    status, answer = browser.ask("/api/ReportService/GetTotals", {"day": day(-7)})
    count.expect("the portal gives the table, without a name",
                 status == 200 and len(answer["rows"]) == 3 and SURNAME not in json.dumps(answer, ensure_ascii=False))
    count.says("a school's head does not get it",
               district("--as", "schools", "department", "table", "--school", 1, "--person", HEAD), 1, "department's")
    count.says("nor by naming the department",
               district("--as", "schools", "department", "table", "--school", 1000, "--person", HEAD), 1, "certificate")


def channel_of(district, machine, caller):
    files = [(district.path / name).read_bytes() for name in ("ca.pem", f"{caller}.key", f"{caller}.pem")]
    return grpc.secure_channel(machine.address, grpc.ssl_channel_credentials(*files),
                               [("grpc.enable_http_proxy", 0)])


def requests_of(kind, school, reports):
    yield from requests_for(kind, [school], [], 1)
    fields = kind.DESCRIPTOR.fields_by_name
    for name, value in (("page", PAGE), ("pupil", FIRST_PUPIL), ("person", FIRST_PUPIL), ("class_id", CLASS)):
        if name in fields and "school" in fields:
            yield kind(school=school, **{name: value})
    values = {"from": day(-30), "to": day(0), "day": day(0), "class": CLASS, "period": PERIOD, "person": FIRST_PUPIL}
    for report in reports if "arguments" in fields else ():
        yield kind(school=school, name=report, arguments=[{"name": k, "value": v} for k, v in values.items()])


def read_as(channel, person, schools):
    """The calls that answer about school 1, and those whose answer has a pupil's name."""
    reports = [path.stem for path in (pathlib.Path(__file__).parents[2] / "journal/reports/sql").glob("*.sql")]
    answered, naming = set(), set()
    for (name, path, kind), school in itertools.product(methods(), schools):
        for request in requests_of(kind, school, reports) if "actor" in kind.DESCRIPTOR.fields_by_name else ():
            request.actor.person = person
            if name not in ("WatchChanges", "Status"):  # One has no end, and the other is about the node.
                code, answer = ask(channel, path, request)
                tells = code == grpc.StatusCode.OK and school == 1 and len(answer) > INDEX_SIZE
                answered |= {name} if tells else set()
                naming |= {name} if SURNAME.encode() in answer else set()
    return answered, naming


def read_all_else(district, machine, person):
    with channel_of(district, machine, "school-1000") as channel:
        got = read_as(channel, person, (0, 1, 1000))
    count.expect("its front end gets no other call or report about a school", got == (set(), set()), got)
    with channel_of(district, machine, "schools") as channel:
        answered, naming = read_as(channel, person, (1,))
        # Replay gives a front end the schools of its certificate, and no portal offers it.
        count.expect("nor does its head, at a front end that serves the school too",
                     naming <= {"Replay"} and answered <= {"Replay", *FOR_STRANGERS}, answered, naming)
        naming = read_as(channel, HEAD, (1,))[1]
    count.expect("  though the school's head gets names", naming >= {"GetPage", "RunReport", "GetRoster"}, naming)


def withdraw(district, browser):
    count.says("the department is withdrawn", district("department", "withdraw"), 0, "school close --school 1000")
    count.says("  and that can be repeated", district("department", "withdraw"), 0, "nothing has changed")
    count.expect("its head gets no table", browser.ask("/api/ReportService/GetTotals", {"day": 0})[0] == 403)
    count.says("another one takes its place", district(*ADD, "--name", "Другое"), 0, "/s/1001/")
    count.says("the log verifies", district("verify"), 0)


def at_level_10(here):
    here.mkdir()
    node, = found(here, ids=["a1"], level=10)
    (here / "tls/endpoints").write_text(f"127.0.0.1:{node.port}\n")
    district = District(here / "tls")
    count.says("below level 11 the command says what to do", district(*ADD), 1, "zhurnalctl level raise")
    count.says("  and an auditor gets the table", district("department", "table"), 0, "Весь район")


def main():
    here = pathlib.Path(tempfile.mkdtemp())
    district, machine = District(here / "district"), Machine(here / "a")
    count.says("a cluster is set up", district("setup", machine, "--portal", "journal.example"), 0)
    add_schools(district, SCHOOLS)
    browser, person = add(district, machine)
    read_table(district, browser)
    read_all_else(district, machine, person)
    withdraw(district, browser)
    at_level_10(here / "old")
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
