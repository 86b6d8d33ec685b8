"""Today's portal writes at the newest level, and a client of each release reads that by its own contract. A fact that
moves to a new event must still reach the readers of the old one."""
import contextlib
import itertools
import pathlib
import subprocess
import sys
import tempfile

from record import MOMENT, PASSWORD, SCHOOL, TODAY, issue, school_part
from record_level_11 import about, mark
from release import APPEND, HERE, Contract, Node, Programs, clocks, entry_id, folders, found, number_of
from release import portal_configuration, start_portal
from test_releases import Count
from week import open_browser

SOURCE = HERE.parents[1]
LESSON, WORK, NEXT_WEEK = 1001, 1002, {"fromDay": TODAY + 3, "toDay": TODAY + 7}
FORMAT_OF_ANNOUNCEMENTS = 4  # The first release whose diary shows announced works.
FORMAT_OF_PLANNED_WORKS = 5

# What a reader of release 0.3.0 gets in place of each later event. A new event needs a row here, and a check below
# if the portal used to record the same fact by another event.
LATER_EVENTS = {
    "work_planned": "homework whose text is the name of the work",
    "message_withdrawn": "the message, with a text that says that it is withdrawn",
    "reminder_sent": "the message, which is still unread",
    "choice_made": "the question's text as a plain message, without its choices and answers",
    "homework_handed_in": "the homework as plain text, and no comment for a work that is only accepted",
    "school_renamed": "the new name in GetPage; SchoolRegistered stays as it was recorded",
    "half_year_marks_set": "the means of the half-year in quarters II and IV, and no final mark in I and III",
    "class_shift_set": "the new times of the lessons; ClassFormed stays as it was recorded",
    "lesson_room_set": "the new room of the lesson",
    "days_progress": "nothing: an older portal goes on with the notices of cancelled and moved lessons",
    "families_unreached": "nothing: it is only about notices that an older portal does not send",
}


def compile_contract(image):
    protos = [str(path.relative_to(SOURCE / "proto")) for path in SOURCE.glob("proto/zhurnal/**/*.proto")]
    subprocess.run(["protoc", f"-I{SOURCE}/proto", "--include_imports", f"--descriptor_set_out={image}", *protos],
                   check=True)
    return Contract(image)


def events_of(contract):
    event = contract.pool.FindMessageTypeByName("zhurnal.v1.Event")
    return {field.name for field in event.oneofs_by_name["kind"].fields}


def role_of(who):
    return "ROLE_SUBJECT_TEACHER" if who == "teacher" else f"ROLE_{who.upper()}"


class School:
    def __init__(self, here, today):
        self.programs, self.here, self.numbers = Programs(moment=MOMENT.timestamp()), here, itertools.count(1)
        self.school = self.programs.run("school_day", "--part", "show", *SCHOOL).stdout.decode().split()[0]
        people = self.programs.run("school_day", "--part", "people", *SCHOOL).stdout.decode()
        self.people, self.tls = dict(map(str.split, people.splitlines())), here / "tls"
        issue(self.programs, self.tls, self.school)
        found(self.programs, here / "data", self.tls)
        configuration = (SOURCE / "deploy/zhurnald.conf").read_text(encoding="utf-8")
        self.node = Node(self.programs, today, configuration, here / "data", self.tls)

    def set_up(self):
        for who, part in (("founder", "founding"), ("frontend", "setup")):
            for request in school_part(self.programs, part):
                assert self.node.send(who, APPEND, request)["status"] == "OK", self.node.sentence
        pages = self.ask("ListPages", "head", pupil=self.people["pupil"])
        self.page = next(each["page"] for each in pages["pages"] if len(each.get("teachers", [])) == 1)
        self.people["teacher"] = self.ask("GetPage", "head", page=self.page)["teachers"][0]["person"]

    def ask(self, method, who, **request):
        answers = self.node.ask("frontend", f"JournalService/{method}", school=self.school,
                                actor={"person": self.people[who], "role": role_of(who)}, **request)
        assert answers, (method, self.node.sentence)
        return answers[0]

    @contextlib.contextmanager
    def portal(self):
        self.programs.run("zhurnal-portal", "init", self.tls / "portal.key")
        config, shipped = self.here / "portal.conf", (SOURCE / "deploy/zhurnal-portal.conf").read_text(encoding="utf-8")
        port = portal_configuration(shipped, config, [self.node.port], self.tls, self.school)
        process, self.browsers = start_portal(self.programs, config, port), {}
        for who in ("teacher", "head", "guardian"):
            code = self.programs.run("zhurnal-portal", "code", "--config", config, self.people[who], who)
            browser = self.browsers[who] = open_browser(port)
            assert browser.sign_in(who, code.stdout.decode().strip())[0] == 200
            assert browser.ask("POST", "/api/session/password", {"password": PASSWORD})[0] == 200
        yield
        process.terminate()
        process.wait()

    def write(self, who, *events, personal=()):
        """Returns the reference to the first event."""
        draft = {"entryId": entry_id(next(self.numbers)), "events": [{"day": TODAY, **event} for event in events],
                 "actor": {"role": role_of(who)}}
        answer = self.browsers[who].call(APPEND, draft=draft, personal=list(personal))
        assert answer[0] == 200, (events, answer)
        return {"entryId": draft["entryId"], "event": 1}

    def write_as_the_screens_do(self):
        def plan(days, kind):
            return {"workPlanned": {"page": self.page, "dueDay": TODAY + days, "workKind": f"WORK_KIND_{kind}",
                                    "title": "Дроби"}}

        def letter(text):
            return self.write("teacher", {"messageSent": {"pupils": [pupil], "textPart": 1}},
                              personal=[about(pupil, text)])
        pupil = self.people["pupil"]
        self.write("teacher", {"lessonHeld": {"lesson": LESSON, "page": self.page, "slot": 8, "topic": "Повторение"}},
                   {"markSet": {"pupil": pupil, "lesson": LESSON, "slot": 1, "mark": mark(4)}},
                   {"workSet": {"work": WORK, "lesson": LESSON, "workKind": "WORK_KIND_HOMEWORK"}},
                   {"homeworkSet": {"lesson": LESSON, "dueDay": TODAY + 3, "text": "№ 5", "work": WORK}},
                   {"homeworkSet": {"lesson": LESSON, "dueDay": TODAY + 4, "pupils": [pupil], "textPart": 1}},
                   personal=[about(pupil, "Карточка 3")])
        self.write("teacher", plan(3, "TEST"))
        moved, cancelled = (self.write("teacher", plan(5, kind)) for kind in ("COMPOSITION", "ESSAY"))
        self.write("teacher", {"replaces": moved, **plan(6, "COMPOSITION")})
        self.write("teacher", {"entryVoided": {"ref": cancelled}})
        self.write("teacher", {"reminderSent": {"ref": letter("Принесите циркуль")}})
        self.write("teacher", {"messageWithdrawn": {"ref": letter("Экскурсии не будет")}})
        question = self.write("teacher", {"messageSent": {
            "pupils": [pupil], "textPart": 1, "choices": [{"textPart": 2, "places": 1}], "answerByDay": TODAY + 3}},
            personal=[about(pupil, "Едете в музей?"), about(pupil, "Да")])
        self.write("guardian", {"choiceMade": {"ref": question, "pupil": pupil, "choice": 1}})
        self.write("head", {"schoolRenamed": {"name": "Гимназия № 7"}})
        self.send_photo(pupil)

    def send_photo(self, pupil):
        status, stored = self.browsers["guardian"].ask("POST", "/api/files/ROLE_GUARDIAN", b"\xff\xd8\xff photo",
                                                       {"Content-Type": "application/octet-stream"})[:2]
        assert status == 200, stored
        files = [{"sha256": stored["sha256"], "size": stored["size"], "namePart": 1}]
        name = [about(pupil, "1.jpg")]
        work = self.write("guardian", {"homeworkHandedIn": {"pupil": pupil, "work": WORK, "attachments": files}},
                          personal=name)
        self.write("teacher", {"commentAdded": {"pupil": pupil, "lesson": LESSON, "answers": work}})
        self.write("guardian", {"messageSent": {"staff": [self.people["teacher"]], "about": pupil,
                                                "attachments": files}}, personal=name)


class Reader:
    """It has only the calls and the fields of its release."""

    def __init__(self, count, school, folder):
        self.count, self.school, self.name, self.format = count, school, folder.name, number_of(folder)
        school.node.contract = Contract(folder / "contract.binpb")

    def expect(self, name, got, wanted):
        self.count.expect(f"{self.name}: {name}", got == wanted, *([] if got == wanted else [got]))

    def diary(self, **flags):
        return self.school.ask("GetDiary", "guardian", pupil=self.school.people["pupil"], **NEXT_WEEK, **flags)

    def reads_page(self):
        page = self.school.ask("GetPage", "head", page=self.school.page, fromDay=TODAY, toDay=TODAY)
        (lesson,) = page["lessons"]
        self.expect("the page has the lesson, its mark and homework, and the school's new name",
                    [lesson["topic"], lesson["marks"][0]["mark"], [each["text"] for each in lesson["homework"]],
                     page["schoolName"]], ["Повторение", mark(4), ["№ 5", "Карточка 3"], "Гимназия № 7"])
        self.expect("an accepted work is no comment", lesson.get("comments", []), [])

    def reads_messages(self):
        messages = self.school.ask("ListMessages", "guardian")["messages"]
        self.expect("a withdrawn message says so, a question is its text, and a reminder or an answer doubles nothing",
                    sorted(each["text"] for each in messages),
                    ["Едете в музей?", "Принесите циркуль", "Сообщение отозвано", "Сообщение с файлом"])

    def reads_diary(self):
        def shown(lines):
            return sorted((each["dueDay"] - TODAY, each["text"]) for line in lines for each in line.get("due", []))
        wanted = [(3, "Контрольная работа"), (3, "№ 5"), (4, "Карточка 3"), (6, "Сочинение")]
        self.expect("the diary has the homework and the planned works", shown(self.diary()["lessons"]), wanted)
        if self.format >= FORMAT_OF_ANNOUNCEMENTS:
            diary = self.diary(withHours=True)
            lines = [diary["lessons"][hour["dueLine"] - 1] for hour in diary["hours"] if "dueLine" in hour]
            self.expect("  and so have its hours", shown(lines), wanted)

    def shows_works_once(self):
        for flag in ("withHours", "withPlannedWorks"):
            diary = self.diary(**{flag: True})
            due = [each for line in diary["lessons"] for each in line.get("due", [])]
            tasks = [each["text"] for each in due if flag == "withPlannedWorks" or not each.get("isAnnouncement")]
            days = [work["day"] - TODAY for work in diary["plannedWorks"]]
            self.expect(f"{flag}: each work is planned, and none is a task", [tasks, days],
                        [["№ 5", "Карточка 3"], [3, 6]])

    def run(self):
        self.reads_page()
        if self.format > 1:  # The first release has no other call.
            self.reads_messages()
            self.reads_diary()
        if self.format >= FORMAT_OF_PLANNED_WORKS:
            self.shows_works_once()


def main():
    if not clocks.PRELOAD or Programs(moment=1).run("zhurnald", "--version", check=False).returncode != 0:
        print("the package faketime is missing, or does not go with a sanitizer")
        return 77
    count = Count()
    with tempfile.TemporaryDirectory() as temporary:
        here = pathlib.Path(temporary)
        today = compile_contract(here / "contract.binpb")
        later = events_of(today) - events_of(Contract(HERE / f"format-{FORMAT_OF_ANNOUNCEMENTS}/contract.binpb"))
        count.expect("LATER_EVENTS says what old readers get in place of each later event", later == set(LATER_EVENTS),
                     *(later ^ set(LATER_EVENTS)))
        school = School(here, today)
        with school.node:
            school.set_up()
            with school.portal():
                school.write_as_the_screens_do()
            for folder in folders():
                Reader(count, school, folder).run()
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
