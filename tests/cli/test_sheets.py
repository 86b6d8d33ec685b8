"""What an inspector brings to an audit, and what he comes for: printouts as evidence of the past, and the changes of
signed results. With ZHURNAL_PAGES=DIR it saves the pages in DIR."""
import datetime
import html
import pathlib
import re
import shutil
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
import served  # noqa: E402
from alone import HEAD, PAGE_ID, PUPIL, TEACHER, Count, append_surely, day_in, lesson_pb2, school_pb2  # noqa: E402
from cluster import IDS, SCHOOL, found  # noqa: E402
from restores import restore, save  # noqa: E402
from visits import District, Visitor, lacks, mark  # noqa: E402
from witnesses import forge  # noqa: E402

CHANGES = "ЧТО ИЗМЕНИЛИ ПОСЛЕ ПОДПИСИ"
TODAY, TOMORROW, LONG_AGO = (datetime.datetime.strptime(str(day_in(days)), "%Y%m%d").strftime("%d.%m.%Y")
                             for days in (0, 1, -30))
MATCHES = f"совпадает с ведомостью, полученной {TODAY}"
count = Count()


def expect(name, result, *wanted, **more):
    faults = lacks(result, *wanted, **more)
    count.expect(name, not faults, *faults)
    return result


def printed(district, name):
    """Returns the file of a journal page, and the text of its QR code."""
    file = district.here / name
    code, _, errors = district.call("auditor", "print", "page", PAGE_ID, "--school", SCHOOL, "--period", served.PERIOD,
                                    "-o", file)
    assert code == 0, errors
    return file, html.unescape(re.search(r"(?s)<desc>(.*?)</desc>", file.read_text(encoding="utf-8"))[1])


def sheet(source, day=TODAY):
    return "--sheet", source, "--received", day


def first_visits(district, file, code):
    visitor = Visitor(district, "all")
    result = expect("a sheet gives a first visit a past", visitor.visit(*sheet(file), compare="sample"), "same",
                    MATCHES, "до печати вашей ведомости", without=["С прошлым не сверялось"])
    count.expect("  JSON has it", [(each["received"], each["result"]) for each in result["sheets"]]
                 == [(day_in(0), "same")])
    kept = "".join(path.read_text(encoding="utf-8") for path in (visitor.dir / "audit/sheets").iterdir())
    count.expect("  the evidence keeps no name", "zhurnal/" in kept and "Щукина" not in kept
                 and "Щукина" in file.read_text(encoding="utf-8"))
    expect("  the next visit still has it", visitor.visit(), "same", MATCHES, "Её добавили")
    (district.here / "scanned.txt").write_bytes(code.replace("\n", "\r\n").encode("utf-16"))
    for name, source, text in (("as an argument", code, None), ("in one line", code.replace("\n", " "), None),
                               ("on standard input", "-", code),
                               ("saved by Windows", district.here / "scanned.txt", None)):
        fresh = Visitor(district, f"one-{name.split()[-1].lower()}", SCHOOL)
        expect(f"the text of its code {name}", fresh.visit(*sheet(source), text=text), "same", MATCHES)
    expect("a day before its printing is doubted", fresh.visit(*sheet(file, LONG_AGO)), "same", "напечатана позже")
    expect("  and can be corrected", fresh.visit(*sheet(file)), "same", MATCHES, without=["напечатана позже"])


def refusals(district, file, code):
    visitor = Visitor(district, "careless")
    shutil.copy(file, visitor.dir / "sheet.html")
    (district.here / "link.html").symlink_to(visitor.dir / "sheet.html")
    (district.here / "sheet.pdf").write_bytes(b"%PDF-1.7")
    size = re.search(r"(?m)^\d+$", code)
    for name, options, words in (
        ("a file from the administrator", sheet(visitor.dir / "sheet.html"), "ничего не доказывает"),
        ("a link to it", sheet(district.here / "link.html"), "ничего не доказывает"),
        ("no day", ("--sheet", file), "назовите день"),
        ("a day without its year", sheet(file, "30.10"), "день полностью"),
        ("a day in the future", sheet(file, "01.01.2100"), "не наступил"),
        ("a file that is not there", sheet("typo.html"), "Файла «typo.html» нет"),
        ("a PDF", sheet(district.here / "sheet.pdf"), "прочитайте телефоном"),
        ("a mistyped code", sheet(f"{code[:size.start()]}1{code[size.end():]}"), "с ошибкой"),
        ("a code without its end", sheet(code[:-30]), "не полностью"),
        ("a code of another cluster", sheet(re.sub("[0-9a-f]{32}", 32 * "a", code)), "из другого журнала"),
    ):
        ended = district.run("audit", visitor.dir, *options)
        count.expect(f"{name} is refused, and accuses nobody", ended[:2] == (2, "") and words in ended[2]
                     and not (visitor.dir / "audit").exists(), *([] if words in ended[2] else ended))
    expect("a sheet that only lies in that folder is not used", visitor.visit(), "first", without=["ведомост"])


def change_final(district, old, number):
    node = district.nodes[0]
    return served.record(node, TEACHER, school_pb2.ROLE_SUBJECT_TEACHER, [(PUPIL, "По апелляции")], day=day_in(-1),
                         replaces=old, correction_reason=lesson_pb2.CORRECTION_REASON_OTHER, correction_reason_part=1,
                         final_mark_set={"pupil": PUPIL, "page": PAGE_ID, "period": served.PERIOD,
                                         "mark": mark(number)})[1]


def listed(result):
    return next(each.get("signed_changes") for each in result["schools"] if each["school"] == SCHOOL)


def signed_results(district):
    visitor = Visitor(district, "curious")
    district.correct(district.give_mark(3)[0], 4)
    district.sign()
    expect("a correction before the signing is no change of a signed result", visitor.visit(compare="sample"), "first",
           f"{CHANGES} – Подписанные результаты не менялись за всё время")
    served.as_head(district.nodes[0], [(HEAD, "Апелляция")], day=day_in(0), unlock_granted={
        "page": PAGE_ID, "period": served.PERIOD, "to_day": day_in(2), "reason_part": 1})
    ref = change_final(district, district.final, 5)
    expect("a run that rebuilds no tables says so", visitor.visit(), "same", "Список не составлен")
    result = expect("  and the next one lists the change", visitor.visit(compare="sample"), "same", "изменений 1.",
                    "5А, Математика, Щукина Эвридика", "Было: 3. Стало: 5.", "Причина: По апелляции")
    count.expect("  also in JSON", listed(result) == 1)
    expect("  the one after it does not", visitor.visit(compare="sample"), "same",
           "Подписанные результаты не менялись после проверки от")
    for number in range(12):
        ref = change_final(district, ref, 3 + number % 2)
    result = expect("a long list is cut", visitor.visit(compare="sample"), "same", "показано 10 из 12")
    full = pathlib.Path(result["page"].replace(".txt", ".full.txt"))
    count.expect("  and a file has all of it", full.name in result["text"]
                 and full.read_text(encoding="utf-8").count("Стало:") == 12)
    served.as_head(district.nodes[0], [(PUPIL, "Соседкина")], person_updated={"person": PUPIL, "surname_part": 1})
    expect("a new name of a pupil with a signed result is listed", visitor.visit(compare="sample"), "same",
           "имя ученика. Было: Щукина Эвридика. Стало: Соседкина Эвридика.")
    expect("--no-names hides the people", Visitor(district, "timer").visit("--no-names", compare="sample"), "first",
           "изменений 14.", without=["Щукина", "апелляции"])
    expect("an auditor of one school is told why he gets none", Visitor(district, "local", SCHOOL).visit(), "first",
           "нужен сертификат на все школы")


def differences(district, early):
    node = district.nodes[0]
    _, index = district.give_mark(3)
    backup = save(node, district.here / "true.backup")
    late, _ = printed(district, "late.html")
    forge("mark", index, "--backup", backup, district.here / "forged.backup")
    restore(node, district.here / "forged.backup")
    visitor = Visitor(district, "sharp")
    expect("a first visit finds a mark that was rewritten", visitor.visit(*sheet(early), *sheet(late, TOMORROW)),
           "changed", MATCHES, f"расходится с ведомостью, полученной {TOMORROW}",
           f"Более ранние записи подтверждает ведомость, полученная {TODAY}")
    expect("  and so does the next, without the options", visitor.visit(), "changed", "расходится с ведомостью")

    restore(node, backup)
    district.give_mark(4)
    cut, _ = printed(district, "cut.html")
    whole = save(node, district.here / "whole.backup")
    restore(node, backup, "--why", "сгорел диск")
    visitor = Visitor(district, "patient")
    expect("a sheet that an honest restore has cut is reported", visitor.visit(*sheet(early), *sheet(cut, TOMORROW)),
           "lost", "Последняя уцелевшая запись помечена", "«сгорел диск»", MATCHES, without=["--accept", "ПЕРЕПИСАН"])
    expect("  once", visitor.visit(compare="sample"), "same", "ПРЕЖНИЕ ПРОВЕРКИ", "только об уцелевших записях",
           without=["расходится", "ЧТО УТОЧНИТЬ"])
    expect("  also if it is given again", visitor.visit(*sheet(cut, TOMORROW)), "same", "уже сообщила")
    expect("an auditor of one school is told of the restore", Visitor(district, "narrow", SCHOOL).visit(), "first",
           "Журнал восстанавливали после сбоя")
    restore(node, whole)
    expect("a further restore brings that sheet back", visitor.visit(*sheet(cut, TOMORROW), "--accept"), "lost",
           f"совпадает с ведомостью, полученной {TOMORROW}")
    expect("  for good", visitor.visit(), "same", f"совпадает с ведомостью, полученной {TOMORROW}")


def second_school(district, file):
    node = district.nodes[0]
    appointed = node.request()
    appointed.draft.school = SCHOOL + 1
    node.grant(appointed, HEAD, school_pb2.ROLE_HEAD)
    for request in (node.registration(SCHOOL + 1), appointed):
        append_surely(node.channel("founder"), request)
    expect("a sheet vouches only for its own school", Visitor(district, "wide").visit(*sheet(file)), "first", MATCHES,
           "не для всех школ", f"({SCHOOL + 1}): с прошлым не сверялось")


def main():
    with tempfile.TemporaryDirectory() as directory:
        nodes = found(pathlib.Path(directory), IDS[:1])
        with nodes[0]:
            district = District(pathlib.Path(directory), nodes)
            file, code = printed(district, "early.html")
            district.give_mark(5)
            first_visits(district, file, code)
            refusals(district, file, code)
            differences(district, file)
            signed_results(district)
            second_school(district, file)
    return count.end()


sys.exit(main())
