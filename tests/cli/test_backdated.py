"""An audit or a witness has seen a size at a time. So it finds an entry that is dated earlier, and accuses no honest
cluster. With ZHURNAL_PAGES=DIR it saves the pages in DIR."""
import datetime
import json
import pathlib
import re
import sys
import tempfile
import threading

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
import clocks  # noqa: E402
import served  # noqa: E402
from alone import PUPIL, Count, append_surely, day_in  # noqa: E402
from cluster import SCHOOL, await_leader, found, kill_all, wait_for  # noqa: E402
from restores import restore, save  # noqa: E402
from visits import DAY_S, District, Visitor, lacks  # noqa: E402
from witnesses import Witness, await_proofs, get_proof  # noqa: E402
from zhurnal.v1 import erasure_pb2  # noqa: E402

DOUBTS, RESET = "ЧТО УТОЧНИТЬ", "перевёл время журнала назад"
TWIN, WRITES_MAX = 40, 500
count = Count()


def date_in(days):
    """A pattern for the page's time on that day. The school is east of UTC, so its day may be the next one."""
    dates = (datetime.datetime.strptime(str(day_in(each)), "%Y%m%d") for each in (days, days + 1))
    return "(" + "|".join(f"{date:%d.%m.%Y}" for date in dates) + ") .{17}"


def expect(name, result, *wanted, **more):
    faults = lacks(result, *wanted, **more)
    count.expect(name, not faults, *faults)
    return result


def indexes(result, confirmed=True):
    return [each["index"] for each in result.get("backdated", [])
            if each["school"] == SCHOOL and each["confirmed"] == confirmed]


def look(district, witness):
    return district.run("witness", witness.dir)[0]


def verify(district, *evidence):
    code, said, errors = district.call("auditor", "verify", "--compare", "none", "-o", "json",
                                       *(f"--against={each}" for each in evidence))
    return code, json.loads(said), errors


def cut_off(district, visitor):
    """A node without a majority lacks entries, so its size says nothing about their time."""
    witness = Witness(district.here, "lonely", district.nodes[2:])
    district.nodes[2].stop()
    every, district.nodes = district.nodes, district.nodes[:2]
    _, index = district.give_mark(4)
    for node in district.nodes:
        node.stop()
    district.offset_s = DAY_S
    every[2].environment = district.environment()
    every[2].start()
    visitor.calls(every[2:])
    assert wait_for(lambda: get_proof(every[2]))
    look(district, witness)
    expect("an audit of a node that is cut off says that nothing has confirmed it", visitor.visit(), "first",
           "большинство серверов этого не подтвердило")
    district.nodes = every
    district.at(2)
    visitor.calls(every)
    result = expect("  the next one only warns", visitor.visit(), "same", DOUBTS, "это не доказано", "отставший сервер")
    count.expect("  of the entry that the node lacked", (indexes(result), indexes(result, False)) == ([], [index]))
    expect("  and only once", visitor.visit(), "same", without=[DOUBTS, "ПРЕЖНИЕ"])
    code, report, errors = verify(district, witness.dir)
    count.expect("a witness that reached only that node gives a warning",
                 (code, indexes(report, False)) == (0, [index]) and "this is no proof" in errors, errors)


def wrong_auditor(district):
    visitor = Visitor(district, "hasty")
    result = visitor.visit(offset_s=district.offset_s + 3 * DAY_S)
    expect("an auditor whose clock is ahead is told so", result, "first", "Часы расходятся", "часовой пояс")
    count.expect("  also in JSON", abs(result["clock_ahead_s"] - 3 * DAY_S) < 60)
    district.give_mark(5)
    slow = Visitor(district, "slow")
    slow.visit()
    expect("  nor does a clock that is behind accuse anybody", slow.visit(offset_s=DAY_S), "same",
           "Часы расходятся", "ещё не наступило")
    district.at(6)
    expect("  later he gets a warning, and what to check", visitor.visit(), "same", "спешили часы компьютера")


def honest_reset(district, both):
    district.at(9)
    district.give_mark(3)
    for visitor in both:
        visitor.visit(offset_s=7 * DAY_S)
    district.at(7, 60)
    district.reset_clock("NTP спешил")
    district.give_mark(4)
    district.at(10)
    result = expect("after an honest reset the page says what happened", both[0].visit(), "same", RESET,
                    "«NTP спешил»")
    count.expect("  with both times", bool(re.search(f"с {date_in(9)} на {date_in(7)}", result["text"])))
    count.expect("  and lists no entry as a finding", not indexes(result))
    expect("  so does the page of one school", both[1].visit(), "same", RESET)
    expect("  once", both[0].visit(), "same", without=[DOUBTS])


def forgery(district, both):
    witness = Witness(district.here, "region", district.nodes)
    three, _ = district.give_mark(3)
    district.at(20)
    district.give_mark(4)
    look(district, witness)
    report = district.here / "report.json"
    report.write_text(json.dumps(verify(district)[1]))
    for visitor in both:
        expect(f"{visitor.name}: the visit before the forgery", visitor.visit(), "same", without=[DOUBTS])
    district.at(10, 600)
    district.reset_clock("NTP")
    _, forged = district.correct(three, 5)
    district.at(20, -1800)
    district.give_mark(4)
    district.at(27)
    district.give_mark(5)
    for visitor in both:
        result = expect(f"{visitor.name}: a backdated mark is found", visitor.visit(), "backdated",
                        "ЗАПИСИ ВНЕСЕНЫ ЗАДНИМ ЧИСЛОМ", "(исправление): Щукина Эвридика – 5.", RESET)
        count.expect("  with both dates, and no entry within the tolerance", indexes(result) == [forged] and re.search(
            f"№ {forged} помечена {date_in(10)}, но {date_in(20)} её ещё не было", result["text"]))
        expect("  the next page only refers to it", visitor.visit(), "same", "ПРЕЖНИЕ ПРОВЕРКИ", "«ЗАПИСИ ВНЕСЕНЫ",
               without=["Щукина"])
    code, said, errors = verify(district, witness.dir)
    count.expect("a witness finds it too", (code, indexes(said)) == (1, [forged]) and "was not there yet" in errors)
    result = Visitor(district, "new").visit("--against", witness.dir, "--no-names")
    expect("  also at a first visit, without names", result, "backdated", "по данным из", without=["Щукина"])
    (witness.dir / f"{SCHOOL}/current").unlink()
    (witness.dir / "0/current").unlink()
    for name, evidence in (("a witness of release 0.4.0", witness.dir), ("a report", report),
                           ("a cosigned checkpoint", witness.dir / f"{SCHOOL}/checkpoint")):
        code, said, errors = verify(district, evidence)
        count.expect(f"{name} gives a warning", (code, indexes(said, False)) == (0, [forged]), errors)
    for since in (0, 20):
        rows = district.call("auditor", "report", "corrections", "--school", SCHOOL, f"from={day_in(since)}",
                             f"to={day_in(27)}")[1]
        count.expect(f"the register from day {since} on flags it", "часы переводили назад" in rows, rows)


def honest_life(district, both):
    """Each mark here is for a lesson of weeks ago, as one that has waited in a browser."""
    witness = Witness(district.here, "steady", district.nodes)

    def expect_honest(what):
        look(district, witness)
        for visitor in both:
            result = visitor.visit("--against", witness.dir, compare="none" if visitor is both[1] else "sample")
            expect(f"{visitor.name}: nobody is accused {what}", result, "same", without=[DOUBTS])

    node, is_done = await_leader(district.nodes), threading.Event()

    def write():
        for _ in range(WRITES_MAX):
            append_surely(node.channel("frontend"), node.mark(4))
            if is_done.wait(0.02):
                return
    writer = threading.Thread(target=write)
    writer.start()
    expect_honest("under writes")
    is_done.set()
    writer.join()

    append_surely(node.channel("frontend"), node.persons([TWIN]))
    served.as_head(node, [(TWIN, "Щукинна")], person_updated={"person": TWIN, "surname_part": 1})
    blocked = served.as_head(node, texts_blocked={
        "person": TWIN, "categories": [erasure_pb2.TEXT_CATEGORY_NAME], "reason": erasure_pb2.ERASURE_REASON_WITHDRAWN})
    district.at(19)
    node = await_leader(district.nodes)
    served.as_head(node, texts_erased={"blocked": blocked, "act_number": "1"})
    append_surely(node.channel("frontend"), node.persons([TWIN + 1]))
    served.as_head(node, persons_merged={"person": PUPIL, "dropped": TWIN + 1})
    await_proofs(district.nodes)
    expect_honest("after an erasure and a merge")


def restores(district, visitor):
    older = save(await_leader(district.nodes), district.here / "older.backup")
    for number in (3, 4, 5):
        district.give_mark(number)
    newer = save(await_leader(district.nodes), district.here / "newer.backup")
    kill_all(district.nodes[1:])
    district.nodes = [node] = district.nodes[:1]
    visitor.calls([node])
    restore(node, older)
    district.at(28)
    expect("an audit after a restore", visitor.visit(), "same", "восстанавливали", without=["не доказано"])
    restore(node, newer)
    result = visitor.visit("--accept")
    result = visitor.visit() if result["conclusion"] == "lost" else result
    expect("  a second restore brings older entries back, and accuses nobody", result, "same")

    district.at(30)
    district.give_mark(4)
    district.give_mark(4)
    visitor.visit()
    district.offset_s = 29 * DAY_S
    node.environment = district.environment()
    restore(node, newer)
    _, forged = district.give_mark(2)
    district.at(31)
    visitor.visit("--accept")
    result = expect("an entry in the place of a lost one is named", visitor.visit(), "same", "это не доказано")
    count.expect("  it is that entry", indexes(result, False) == [forged])

    local = Visitor(district, "local", SCHOOL)
    district.give_mark(4)
    for each in (visitor, local):
        each.visit()
    restore(node, save(node, district.here / "cover.backup"))
    district.at(30)
    district.reset_clock("NTP")
    _, forged = district.give_mark(5)
    district.at(32)
    for each in (visitor, local):
        result = expect(f"{each.name}: a restore hides no clocks that were set back", each.visit(), "backdated")
        count.expect("  it is that entry", indexes(result) == [forged])


def main():
    if not clocks.can_move():
        print("the package faketime is missing, or does not go with a sanitizer")
        return 77
    with tempfile.TemporaryDirectory() as directory:
        nodes = found(pathlib.Path(directory))
        with nodes[0], nodes[1], nodes[2]:
            district = District(pathlib.Path(directory), nodes)
            both = Visitor(district, "all"), Visitor(district, "one", SCHOOL)
            cut_off(district, both[0])
            wrong_auditor(district)
            honest_reset(district, both)
            honest_life(district, both)
            forgery(district, both)
            restores(district, both[0])
    return count.end()


sys.exit(main())
