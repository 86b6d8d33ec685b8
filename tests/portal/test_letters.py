#!/usr/bin/env python3
"""What a mother of two and a teacher really get on one Tuesday: the digest, late homework, one SMS for a missed day,
nothing of a withdrawn message, and the news of a question. DIGEST=FILE saves the digest."""
import hashlib
import os
import pathlib
import re
import struct
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import BEGAN, CLASS, DEPUTY, FIRST_DAY, PAGE_ID, PUPIL, SECOND_PUPIL, SECRETARY, TEACHER, YEAR  # noqa: E402
from alone import Count, Node, append_surely, day_in  # noqa: E402
from post_office import MailServer, Provider  # noqa: E402
from test_digests import Clock, await_digests, restart, spooled  # noqa: E402
from test_notices import ADDRESS, EMAIL, NUMBER, SMS, await_rest, events_of, is_taken_over, settings  # noqa: E402
from test_portal import GUARDIAN, Browser, Portal, register_guardian  # noqa: E402
from waits import wait_for  # noqa: E402

TUESDAY = 8 - BEGAN.weekday()  # In days from today.
TODAY, TOMORROW = day_in(TUESDAY), day_in(TUESDAY + 1)
SAID, EIGHTH, FATHER, NEIGHBOUR = 90, 91, 92, 93
HISTORY, PHYSICS, ALGEBRA, ENGLISH, RUSSIAN = range(101, 106)
MARK, ABSENCE, HOMEWORK, MESSAGE, TIMETABLE, SUBSTITUTION = range(1, 7)
ROLES = {DEPUTY: "ROLE_DEPUTY", SECRETARY: "ROLE_SECRETARY", TEACHER: "ROLE_SUBJECT_TEACHER"}
DIGEST = """Subject: Саид пропустил день. Завтра у него контрольная

САИД, 8А
Сегодня: пропущен весь день, причина неизвестна.
Завтра, в среду: школа с 9:15, 1-й урок отменён.
  Физика, контрольная работа: § 14, задания 5–8
  Английский язык: § 26, задания 2–5
  Алгебра: задание ещё не записано

МАНСУР, 5А
Сегодня: русский язык, диктант: 2/4.
Завтра, в среду: школа с 8:30.
  Русский язык: Сочинение «Зимний день»
  Математика: § 25, задания 1–4

Вам 1 сообщение.

Открыть дневник: https://journal.example/

--\x20
Школа. Отписаться: https://journal.example/unsubscribe/"""
count = Count()


class School:
    def __init__(self, node):
        self.node, self.index = node, 0

    def record(self, person, day=TODAY, texts=(), **events):
        """Returns the reference to the first event."""
        request = self.node.request(person)
        request.draft.actor.MergeFrom(type(request.draft.actor)(role=ROLES.get(person, "ROLE_GUARDIAN")))
        for kind, fields in events.items():
            request.draft.events.add(day=day, **{kind: fields})
        for subject, text in texts:
            request.personal.add(subject=subject, text=text,
                                 basis="BASIS_CONSENT" if subject == person else "BASIS_LAW")
        self.index = append_surely(self.node.channel("frontend"), request).index
        return {"entry_id": request.draft.entry_id, "event": 1}

    def set_up(self):
        register_guardian(self.node)
        self.record(DEPUTY, FIRST_DAY, class_formed=dict(class_id=EIGHTH, year=YEAR, grade=8, letter="А"))
        self.record(SECRETARY, FIRST_DAY, person_registered=dict(person=SAID),
                    pupil_enrolled=dict(pupil=SAID, class_id=EIGHTH),
                    guardian_linked=dict(guardian=GUARDIAN, pupil=SAID, guardian_kind=1))
        for pupil, name in (SAID, "Саид"), (PUPIL, "Мансур"):
            self.record(SECRETARY, FIRST_DAY, [(pupil, text) for text in ("Алиев", name, "Русланович")],
                        person_updated=dict(person=pupil, surname_part=1, given_name_part=2, patronymic_part=3))
        bells = [dict(slot=i + 1, from_minute=510 + 45 * i, to_minute=550 + 45 * i) for i in range(4)]
        self.record(DEPUTY, day_in(-9), bell_schedule_set=dict(weekdays=[2, 3], bells=bells))
        for page, name in enumerate(("История", "Физика", "Алгебра", "Английский язык", "Русский язык"), HISTORY):
            self.record(DEPUTY, FIRST_DAY,
                        subject_defined=dict(subject=page + 10, name=name, marked=True, homework=True,
                                             scale="SCALE_FIVE"),
                        page_opened=dict(page=page, class_id=CLASS if page == RUSSIAN else EIGHTH,
                                         subject=page + 10, year=YEAR),
                        teaching_assigned=dict(teacher=TEACHER, page=page, from_day=FIRST_DAY))
        for page, slot in (HISTORY, 1), (PHYSICS, 2), (ALGEBRA, 3), (ENGLISH, 4), (RUSSIAN, 1), (PAGE_ID, 2):
            self.record(DEPUTY, timetable_set=dict(page=page, hours=[dict(weekday=day, slot=slot) for day in (2, 3)]))
            self.record(TEACHER, lesson_held=dict(lesson=1000 + page, page=page, slot=slot))
        for page, text in ((PHYSICS, "§ 14, задания 5–8"), (ENGLISH, "§ 26, задания 2–5"),
                           (RUSSIAN, "Сочинение «Зимний день»"), (PAGE_ID, "§ 25, задания 1–4")):
            self.set_homework(page, text)
        self.record(TEACHER, work_planned=dict(page=PHYSICS, due_day=TOMORROW, work_kind="WORK_KIND_TEST"))
        self.record(DEPUTY, TOMORROW, lesson_cancelled=dict(page=HISTORY, slot=1))

    def set_homework(self, page, text):
        self.record(TEACHER, homework_set=dict(lesson=1000 + page, due_day=TOMORROW, text=text))

    def write(self):
        return self.record(TEACHER, texts=[(SAID, "Зайдите в школу")], message_sent=dict(pupils=[SAID], text_part=1))

    def subscribe(self, portal, person, channel, address, read_text, **wishes):
        portal.signed_in(person, f"user{person}").ask("POST", "/api/notices", {"channel": channel, "address": address})
        code = re.search(r"\d{6}", read_text())[0]
        self.record(person, texts=[(person, address)],
                    subscription_set=dict(channel=channel, address_part=1, code=code, **wishes))


def hold_mail(mail):
    tried = []
    mail.answer = lambda command, to: "450 4.2.0 later" if command == "RCPT" and not tried.append(to) else None
    return tried


def a_missed_day(school, portal, provider):
    for page in ALGEBRA, HISTORY, ENGLISH, PHYSICS:
        school.record(TEACHER, attendance_taken=dict(lesson=1000 + page, exceptions=[dict(pupil=SAID, code=1)]))
        if page == ALGEBRA:
            await_rest(school.node, school.index, portal)
            restart(portal)
    school.write()
    await_rest(school.node, school.index, portal)
    count.expect("a missed day is one SMS, also across a restart",
                 ["отсутствие" in sms["text"] for sms in provider.requests] == [True, False], provider.requests)
    provider.requests.clear()


def the_digest(school, here, clock, mail, provider):
    school.record(TEACHER,
                  work_set=dict(work=2000, lesson=1000 + RUSSIAN, work_kind="WORK_KIND_DICTATION", weight=1, marks=2))
    for slot, number in (2, 4), (1, 2):
        school.record(TEACHER, mark_set=dict(pupil=PUPIL, work=2000, slot=slot, mark=dict(mark_kind=1, number=number)))
    clock.set(TUESDAY, 17)
    slip = school.write()
    wait_for(lambda: is_taken_over(school.node, school.index))
    tried = hold_mail(mail)
    clock.set(TUESDAY, 18)
    wait_for(lambda: tried)
    school.record(TEACHER, message_withdrawn=dict(ref=slip))
    tried.clear()
    wait_for(lambda: tried)  # This attempt may have begun before the withdrawal.
    mail.answer = lambda command, argument: None
    clock.set(TUESDAY, 19)
    await_digests(school.node, here, 1)
    count.expect("a withdrawal cancels the SMS that waits in the quiet hours", not provider.requests, provider.requests)
    digest, = mail.messages
    text = f"Subject: {digest['Subject']}\n\n{digest.text}".replace("\r\n", "\n")
    count.expect("the digest says what happened and what is due, without the withdrawn message",
                 text.startswith(DIGEST), text)
    pathlib.Path(os.environ.get("DIGEST", os.devnull)).write_text(text, encoding="utf-8")
    mail.messages.clear()


def late_homework(school, portal, mail):
    school.set_homework(ALGEBRA, "№ 312")
    await_rest(school.node, school.index, portal)
    text = mail.messages.pop().text
    count.expect("homework after the digest comes at once, with the link",
                 "№ 312" in text and "Открыть дневник: https://journal.example/" in text, text)


def a_teacher(school, portal, mail):
    school.subscribe(portal, TEACHER, EMAIL, "teacher@example.org", lambda: mail.messages.pop().text,
                     topics=[MESSAGE, SUBSTITUTION])
    school.record(GUARDIAN, texts=[(GUARDIAN, "Саид болеет")], message_sent=dict(staff=[TEACHER], text_part=1))
    await_rest(school.node, school.index, portal)
    text = mail.messages.pop().text
    count.expect("a teacher hears of a parent's message, and of no diary",
                 "Открыть журнал: https://journal.example/" in text and "дневник" not in text, text)
    Browser(portal.port).ask("POST", re.search(r"/unsubscribe/\S+", text)[0], {})
    count.expect("her link ends the subscription", len(events_of(school.node, "subscription_ended")) == 1)


def an_older_spool(school, here, clock, portal, mail):
    """A portal that knows no outlooks has sent the digest of its one notice, and was killed."""
    school.record(TEACHER, homework_set=dict(lesson=1000 + HISTORY, due_day=day_in(TUESDAY + 2), text="§ 3"))
    tried = hold_mail(mail)
    clock.set(TUESDAY + 1, 18)
    wait_for(lambda: tried)
    portal.__exit__()
    notice = hashlib.sha256(struct.pack(">QQIQQI", school.node.school, school.index, 1, SAID, GUARDIAN, 1)).hexdigest()
    spooled(here)[0].write_text(f"{notice[:32]} d 250 \n", encoding="utf-8")
    mail.answer = lambda command, argument: None
    portal.__enter__()
    await_digests(school.node, here, 2)
    count.expect("a digest that an older portal has sent does not come again", not mail.messages)


def a_question(school, portal, provider):
    def sms_after(person, texts=(), **events):
        ref = school.record(person, texts=texts, **events)
        await_rest(school.node, school.index, portal)
        sent = sorted((sms["to"], sms["text"]) for sms in provider.requests)
        provider.requests.clear()
        return ref, sent
    for guardian, pupil in (FATHER, PUPIL), (NEIGHBOUR, SECOND_PUPIL):
        school.record(SECRETARY, FIRST_DAY, person_registered=dict(person=guardian),
                      guardian_linked=dict(guardian=guardian, pupil=pupil, guardian_kind=1))
    other = "+79287654321"
    school.subscribe(portal, NEIGHBOUR, SMS, other, lambda: provider.requests.pop()["text"], topics=[MESSAGE])
    ref, _ = sms_after(TEACHER, [(TEACHER, text) for text in ("Едете в музей?", "Да", "Нет")], message_sent=dict(
        class_id=CLASS, text_part=1, choices=[dict(text_part=2), dict(text_part=3)], answer_by_day=day_in(TUESDAY + 7)))
    school.record(FATHER, choice_made=dict(ref=ref, pupil=PUPIL, choice=1))
    _, sent = sms_after(FATHER, choice_made=dict(ref=ref, pupil=PUPIL, choice=2))
    count.expect("the mother hears of the father's answer only when he changes it",
                 sent == [(NUMBER, "Записан новый ответ вашей семьи. Он в дневнике.")], sent)
    school.record(NEIGHBOUR, message_read=dict(ref=ref))
    _, sent = sms_after(TEACHER, reminder_sent=dict(ref=ref))
    count.expect("a reminder goes only to the family without an answer, though it has read the question",
                 sent == [(other, "Школа напоминает о своём сообщении. Оно в дневнике.")], sent)


def main():
    mail, provider = MailServer(), Provider()
    with tempfile.TemporaryDirectory() as directory:
        here = pathlib.Path(directory)
        clock = Clock(here)
        more = f"sms = {provider.url}\nsms_quiet = 17:00-19:00\n[portal]\naddress = https://journal.example/\n"
        with Node(here / "data") as node, Portal(node, directory, settings(here / "spool-0", mail, more)) as portal:
            clock.set(TUESDAY, 14)
            school = School(node)
            school.set_up()
            school.subscribe(portal, GUARDIAN, EMAIL, ADDRESS, lambda: mail.messages.pop().text,
                             topics=[TIMETABLE], digest_topics=[MARK, ABSENCE, HOMEWORK, MESSAGE], digest_hour=18)
            school.subscribe(portal, GUARDIAN, SMS, NUMBER, lambda: provider.requests.pop()["text"],
                             topics=[ABSENCE, MESSAGE])
            await_rest(node, 1, portal)
            a_missed_day(school, portal, provider)
            the_digest(school, here, clock, mail, provider)
            late_homework(school, portal, mail)
            a_teacher(school, portal, mail)
            an_older_spool(school, here, clock, portal, mail)
            clock.set(TUESDAY + 1, 19)
            a_question(school, portal, provider)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
