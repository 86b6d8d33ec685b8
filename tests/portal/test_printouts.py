#!/usr/bin/env python3
"""The QR code of a paper leads to the true paper, and to nothing for a stranger. tests/browser/genuine.js shows that
a scanner reads the text which this test takes from the markup."""
import html
import pathlib
import re
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import CLASS, DEPUTY, FIRST_DAY, HEAD, PAGE_ID, PUPIL, SECOND_PUPIL, SECRETARY, TEACHER, YEAR  # noqa: E402
from alone import YEAR_BEGINS, YEAR_ENDS, Count, append_surely, day_in, entry_pb2, lesson_pb2, school_pb2  # noqa: E402
from auditing import caller  # noqa: E402
from cluster import await_leader, found, wait_for  # noqa: E402
from restores import restore, save, start_alone  # noqa: E402
from test_portal import GUARDIAN, PASSWORD, Portal, register_guardian  # noqa: E402
from witnesses import forge  # noqa: E402
from zhurnal.v1 import erasure_pb2  # noqa: E402

ADDRESS = "http://journal.example/"
QUARTER, DAY = 30, day_in(-1)
ROLES = {HEAD: school_pb2.ROLE_HEAD, DEPUTY: school_pb2.ROLE_DEPUTY, SECRETARY: school_pb2.ROLE_SECRETARY,
         TEACHER: school_pb2.ROLE_SUBJECT_TEACHER}
count = Count()


class School:
    def __init__(self, here, node, portal):
        self.here, self.node = here, node
        self.head, self.parent = portal.signed_in(HEAD, "head"), portal.signed_in(GUARDIAN, "parent")
        self.teacher = portal.signed_in(TEACHER, "teacher")

    def send(self, request):
        append_surely(self.node.channel("frontend"), request)
        return request

    def record(self, who, kind, texts=(), day=FIRST_DAY, **fields):
        request = self.node.request(who, ROLES[who])
        request.draft.events.add(day=day, **{kind: fields})
        for text in texts:
            request.personal.add(subject=fields["person"], basis=entry_pb2.BASIS_LAW, text=text)
        return self.send(request)

    def correct(self, former, number):
        request = self.node.request(TEACHER, ROLES[TEACHER])
        event = request.draft.events.add()
        event.CopyFrom(former.draft.events[-1])
        event.replaces.entry_id, event.replaces.event = former.draft.entry_id, len(former.draft.events)
        event.correction_reason = 1
        getattr(event, event.WhichOneof("kind")).mark.number = number
        return self.send(request)

    def print(self, order):
        """The text of each document's QR code, with its markup."""
        status, page = self.head.ask("GET", f"/paper/{order}/ROLE_HEAD")
        assert status == 200, (order, page)
        found_ = re.findall(r"(?s)<article.*?<desc>(.*?)</desc>.*?</figure>(.*?</article>)", page.decode())
        return [(html.unescape(code), markup) for code, markup in found_]

    def code(self, order):
        return self.print(order)[0][0]

    def check(self, code, who=None):
        status, answer = (who or self.head).ask("POST", "/api/genuine/printout", {"text": code})
        assert status == 200, answer
        return answer


def edited(code, place, value):
    line, rest = code.split("\n", 1)
    start, name = line.split("paper=")
    parts = name.split(".")
    parts[("kind", "id", "when", "index").index(place)] = str(value)
    return f"{start}paper={'.'.join(parts)}\n{rest}"


def changes(answer):
    return answer["paper"]["changedMarks"], answer["paper"]["addedMarks"]


def each_kind(school):
    mark = school.send(school.node.mark(3))
    final = school.record(TEACHER, "final_mark_set", day=day_in(0), pupil=PUPIL, page=PAGE_ID, period=QUARTER,
                          mark={"mark_kind": lesson_pb2.MARK_KIND_NUMBER, "number": 3})
    school.record(SECRETARY, "printout_requested", pupil=PUPIL)
    changed = {f"page/{PAGE_ID}/{QUARTER}": [2], f"diary/{PUPIL}/{DAY}": [1], f"diaries/{CLASS}/{DAY}": [1, 0],
               f"asked/0/{DAY}": [1], f"list/{CLASS}/0": [0], f"sheet/{CLASS}/{QUARTER}": [1],
               f"journal/{CLASS}/{QUARTER}": [2], f"card/{PUPIL}/0": [1], f"cards/{CLASS}/0": [1, 0],
               f"leaver/{PUPIL}/0": [1], f"council/{YEAR}/0": [0]}
    printed = {order: school.print(order) for order in changed}
    for order, documents in printed.items():
        count.expect(f"{order}: each code is a link, and nothing has changed", all(
            code.startswith(f"{ADDRESS}#/check?paper=") and school.check(code)["paper"]["differs"] is False
            for code, _ in documents))
    school.correct(mark, 4)
    school.correct(final, 4)
    school.record(SECRETARY, "person_updated", ["Бакаева", "Зарема"], person=SECOND_PUPIL,
                  surname_part=1, given_name_part=2)
    for order, documents in printed.items():
        answers = [school.check(code) for code, _ in documents]
        count.expect(f"{order}: whoever checks sees the paper as it was printed, and how many marks were corrected",
                     all(markup in answer["paper"]["html"] for (_, markup), answer in zip(documents, answers)) and
                     [changes(answer) for answer in answers] == [(n, 0) for n in changed[order]])
    return printed[f"diary/{PUPIL}/{DAY}"][0][0]


def forgeries(school, before_correction):
    own, other = school.code(f"diary/{PUPIL}/{DAY}"), school.code(f"diary/{SECOND_PUPIL}/{DAY}")
    true = school.check(own, school.parent)
    count.expect("a parent notices false marks, because the true ones are shown",
                 true["word"] == "same" and '"got">4<' in true["paper"]["html"] and "Алиева" in true["paper"]["title"])
    count.expect("the head notices the code of another pupil, by the name",
                 "Бакаева" in school.check(other)["paper"]["title"])
    count.expect("and that of another week, by the days",
                 school.check(school.code(f"diary/{PUPIL}/{day_in(-8)}"))["paper"]["period"] != true["paper"]["period"])
    index = school.check(before_correction)["paper"]["index"]
    for how, code in (("copied", before_correction), ("edited", edited(own, "index", index))):
        answer = school.check(code, school.parent)
        count.expect(f"a parent notices the {how} code from before a correction",
                     changes(answer) == (1, 0) and '"got">4<' in answer["paper"]["htmlNow"], changes(answer))
    withheld = {"word": "same", "size": true["size"], "paper": {"state": "withheld"}}
    for what, code, who in (
        ("another child's diary", other, school.parent),
        ("an edited id", edited(own, "id", SECOND_PUPIL), school.parent),
        ("a pupil who does not exist", edited(own, "id", 4711), school.parent),
        ("the sheet of the class", school.code(f"sheet/{CLASS}/{QUARTER}"), school.parent),
        ("the council's lists", school.code(f"council/{YEAR}/0"), school.teacher),
        ("a moment that has not come", edited(own, "index", 10 ** 9), school.head),
    ):
        count.expect(f"nothing is told of {what}", school.check(code, who) == withheld)
    line, checkpoint = own.split("\n", 1)
    answer = school.check(line, school.parent)
    count.expect("the link alone shows the paper", answer == {"word": "unreadable", "paper": true["paper"]})
    count.expect("an old printout is checked as before",
                 school.check(checkpoint) == {"word": "same", "size": true["size"]})
    count.expect("a code of another school shows nothing", "paper" not in school.check(own.replace("/77/", "/78/")))
    school.send(school.node.mark(5))
    count.expect("a new mark is no correction", changes(school.check(own)) == (0, 1))


def who_may_read(school):
    school.record(DEPUTY, "class_teacher_assigned", teacher=TEACHER, class_id=CLASS, from_day=FIRST_DAY)
    school.record(SECRETARY, "guardian_linked", guardian=TEACHER, pupil=PUPIL, guardian_kind=1)
    codes = [school.code(f"sheet/{CLASS}/{QUARTER}"), school.code(f"diary/{PUPIL}/{DAY}")]

    def states():
        return [school.check(code, school.teacher)["paper"]["state"] for code in codes]
    count.expect("a class teacher checks the sheet that the head has printed", states() == ["shown", "shown"])
    school.teacher.ask("POST", "/api/session", {"login": "teacher", "password": PASSWORD, "stay": True})
    count.expect("but not in a parent's session", states() == ["withheld", "shown"])


def the_auditor(school, code):
    ctl, file = caller([school.node]), school.here / "again.html"
    ended = ctl("print", "--code", code, "--school", school.node.school, "-o", file)
    count.expect("the auditor notices false marks in the paper that zhurnalctl makes again",
                 ended[0] == 0 and "Алиева" in ended[1] and '"got">3<' in file.read_text(encoding="utf-8"), ended)
    count.expect("a text without a name is wrong use",
                 ctl("print", "--code", "zhurnal/", "--school", 77, "-o", file)[0] == 2)
    ended = ctl("verify", "--school", school.node.school, "--against", "-", text=f"QR-Code:{code}")
    count.expect("verify --against takes the whole code", ended[0] == 0, ended[2])


def after_a_restore(school):
    backup = save(school.node, school.here / "backup")
    for other in range(80, 88):  # The restore gives these indexes to other entries.
        append_surely(school.node.channel("founder"), school.node.registration(other))
    [(kept, markup)] = school.print(f"diary/{PUPIL}/{DAY}")
    school.send(school.node.mark(2))
    lost = school.code(f"diary/{PUPIL}/{DAY}")
    restore(school.node, backup)
    assert wait_for(lambda: school.head.sign_in("head", PASSWORD)[0] == 200 or time.sleep(0.2))
    school.send(school.node.mark(2))
    answer = school.check(kept)
    count.expect("a paper that the restore has spared shows no later mark",
                 markup in answer["paper"].get("html", "") and changes(answer) == (0, 1))
    answers = [school.check(lost), school.check(lost.split("\n")[0])]
    count.expect("a paper with lost marks is called so, also by its link alone",
                 (answers[0]["word"], answers[0].get("paper"), answers[1]["paper"]) ==
                 ("lost", None, {"state": "lost"}), answers)


def after_a_block(school):
    code = school.code(f"card/{SECOND_PUPIL}/0")
    before = school.check(code)["paper"]
    school.record(SECRETARY, "pupil_left", day=day_in(-2), pupil=SECOND_PUPIL, class_id=CLASS, leaving_reason=1)
    school.record(HEAD, "texts_blocked", person=SECOND_PUPIL, categories=[erasure_pb2.TEXT_CATEGORY_NAME],
                  reason=erasure_pb2.ERASURE_REASON_EXPIRED)
    after = school.check(code)["paper"]
    count.expect("an old code does not bring back a hidden name, and the answer says that it is hidden",
                 not before["hasHidden"] and after["hasHidden"] and "Бакаева" not in str(after), after["title"])


def who_has_checked(school):
    def report():
        return school.head.ask("GET", "/api/genuine")[1]
    began = time.time()
    count.expect("the report says when the servers have compared their entries",
                 wait_for(lambda: report()["selfCheck"]["at"] >= int(began)) and not report()["selfCheck"]["differs"])
    for agreed in (False, True):
        school.record(HEAD, "audit_recorded", day=DAY, title="Колледж", agreed=agreed)
    count.expect("a later audit does not hide one that has found differences",
                 [(each["title"], each["day"], each["agreed"]) for each in report()["audits"]] ==
                 [("Колледж", DAY, False), ("Колледж", DAY, True)])


def under_the_old_tree(school):
    marked = append_surely(school.node.channel("frontend"), school.node.mark(3))
    school.node.stop()
    forge("mark", marked.index, "--log", school.node.data)
    start_alone(school.node)
    count.expect("the node notices a mark that was changed under the old tree, and the head's report says so",
                 wait_for(lambda: school.head.ask("GET", "/api/genuine")[1].get("selfCheck", {}).get("differs")))


def main():
    with tempfile.TemporaryDirectory() as directory:
        here = pathlib.Path(directory)
        (node,) = found(here, ids=("a1",))
        with node:
            await_leader([node]).found_school()
            register_guardian(node)
            with Portal(node, here, f"[portal]\naddress = {ADDRESS}\n") as portal:
                school = School(here, node, portal)
                school.record(DEPUTY, "period_defined", period=QUARTER, year=YEAR, number=1, first_day=YEAR_BEGINS,
                              last_day=YEAR_ENDS, period_kind=school_pb2.PERIOD_KIND_QUARTER)
                for pupil, name in ((PUPIL, ["Алиева", "Марьям"]), (SECOND_PUPIL, ["Бакаева", "Зара"])):
                    school.record(SECRETARY, "person_updated", name, person=pupil, surname_part=1, given_name_part=2)
                code = each_kind(school)
                forgeries(school, code)
                who_may_read(school)
                the_auditor(school, code)
                who_has_checked(school)
                after_a_block(school)
                after_a_restore(school)
                under_the_old_tree(school)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
